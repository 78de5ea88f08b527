//! The words about the shop's traffic: its headline, its strip and its card.

use super::compare::levels;
use super::keys::{number, part};
use super::level;
use crate::check::sweep::Setting;
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::level::Level;
use crate::sim::command::{Area, Command};
use crate::sim::names::Names;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::traffic::{Fate, Percentiles, Totals};
use crate::text::log;
use crate::time::SimDuration;
use std::ops::Range;
use std::rc::Rc;

pub(crate) const SHOPPERS: &str = "Shoppers";
pub(crate) const CLOSED: &str = "closed";
pub(crate) const NOTHING_YET: &str = "–";
pub(crate) const NEEDS_NETWORK: &str =
    "The shop can't open while you deliver messages by hand. Switch to automatic delivery first.";
pub(crate) const RUN_IS_FULL: &str =
    "The shop closed, because this run is almost out of memory. Start over to open it again.";
pub(crate) const KILLS_ENDED: &str =
    "Random kills stopped, so that this run still fits in a link. Start over for more.";

fn amount(count: u32) -> String {
    number(count as usize)
}

pub(crate) fn rate(visits_per_second: u16) -> [String; 3] {
    let (count, visits) = (amount(visits_per_second.into()), visits(visits_per_second.into()));
    [format!("{count} {visits} a second"), format!("{count} {visits}/s"), format!("{count}/s")]
}

const fn visits(count: u32) -> &'static str {
    if count == 1 { "visit" } else { "visits" }
}

fn carts(count: usize) -> String {
    format!("{} {}", number(count), super::keys::carts(count))
}

/// Labels a node's share of the messages, in three wordings, longest first. The Load view shows a different figure, because
/// it counts queued jobs, and coordinating a request isn't a job.
pub(crate) fn load(percent: u32) -> [String; 3] {
    [format!("{percent}% of messages"), format!("{percent}% share"), format!("{percent}%")]
}

pub(crate) fn keeps_for(nodes: &[Rc<str>]) -> [String; 4] {
    let all = log::list(nodes);
    [
        format!("keeps copies for {all}"),
        format!("copies for {all}"),
        format!("for {all}"),
        "hints".to_owned(),
    ]
}

/// Formats a share as a percentage. It's rounded to 0% or 100% only if that's exact.
pub(crate) fn percent(count: u32, of: u32) -> String {
    match (u64::from(count) * 100 + u64::from(of) / 2).checked_div(of.into()) {
        None => NOTHING_YET.to_owned(),
        Some(0) if count > 0 => "<1%".to_owned(),
        Some(100) if count < of => ">99%".to_owned(),
        Some(percent) => format!("{percent}%"),
    }
}

/// Formats a latency, rounded to whole milliseconds, or to tenths of a millisecond if it's below 10 ms.
pub(crate) fn latency(length: SimDuration) -> String {
    let unit = if length < SimDuration::from_ms(10) { 100 } else { 1_000 };
    log::length(SimDuration::from_us((length.as_us() + unit / 2) / unit * unit))
}

/// Returns the two lines in the middle of the ring: "shoppers visit", and the number of carts.
pub(crate) fn visited(count: usize) -> [String; 2] {
    ["shoppers visit".to_owned(), carts(count)]
}

pub(crate) fn describe(all: usize, failing: usize) -> String {
    format!(
        "Shoppers visit {} around the ring. With too few nodes up: {}.",
        carts(all),
        number(failing)
    )
}

/// The cluster's state as described in the shop's headline, such as which nodes are down.
pub(crate) enum State<'a> {
    Down(Vec<&'a str>),
    Paused(Vec<&'a str>),
    DownOrPaused(Vec<&'a str>),
    /// The network is partitioned. Holds the nodes that are also down.
    Split(Vec<&'a str>),
    Back(Vec<&'a str>),
    Leaving(Vec<&'a str>),
    Left(Vec<&'a str>),
    Healed,
    Quorum {
        r: Level,
        w: Level,
    },
    /// R and W in a cluster with data centers.
    Levels(Setting),
    AllUp,
}

/// What happens to the shoppers' requests, as reported in the shop's headline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// Too few shoppers have finished since the last change to tell its effect.
    Unknown,
    Waiting,
    Fail {
        count: u32,
        of: u32,
    },
    /// `count` shoppers lost their saved item in the period `seconds`.
    Lost {
        count: u32,
        seconds: (u64, u64),
    },
    Stale {
        count: u32,
        of: u32,
    },
    AllSaved,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reason<'a> {
    /// Some carts have too few replicas up for a quorum. `carts` is their number, and `of` is the total.
    NoQuorum {
        carts: usize,
        of: usize,
        needed: u8,
    },
    TooFewNodes {
        needed: u8,
    },
    /// Some carts have too few replicas up in the data centers that `level` counts. `carts` is their number, and `of` is
    /// the total.
    ShortFor {
        carts: usize,
        of: usize,
        level: Level,
    },
    /// The shoppers' data center can't reach any other, but the consistency level needs replicas outside it. Holds the
    /// level and the data center's name.
    NeedsRemote(Level, &'a str),
    HomeDown(&'a str),
    StaysHome(&'a str),
    NoLeader,
    /// The network is partitioned, and without stand-ins a node has too few replicas on its own side for a quorum.
    OwnSide,
    /// A put was saved on one side of a partition, and the shopper's reload reads from the other side.
    OtherSide,
    PausedNode,
    StandIns,
    EnoughReplicas,
    NoOverlap,
    Followers,
    SloppyMiss,
    /// A put overwrites items that its shopper never saw. That can happen without any fault.
    Overwrites,
    /// A put overwrote a cart that its shopper never saw. Both versions were written through the same node, and without
    /// dots, the higher counter wins.
    HigherCounters,
    /// The totals don't show the reason, so the user has to look at one shopper's requests.
    AskVisit,
    Invitation,
}

impl State<'_> {
    fn clause(&self) -> String {
        let are = |nodes: &[&str], what: &str| match nodes {
            [one] => format!("{one} is {what}"),
            [_, _] | [_, _, _] => format!("{} are {what}", log::list(nodes)),
            _ => format!("{} nodes are {what}", nodes.len()),
        };
        match self {
            Self::Down(nodes) => are(nodes, "down"),
            Self::Paused(nodes) => are(nodes, "paused"),
            Self::DownOrPaused(nodes) => are(nodes, "down or paused"),
            Self::Back(nodes) => are(nodes, "back"),
            Self::Leaving(nodes) => are(nodes, "leaving"),
            Self::Left(nodes) if nodes.len() > 3 => format!("{} nodes left", nodes.len()),
            Self::Left(nodes) => format!("{} left", log::list(nodes)),
            Self::Split(down) if down.is_empty() => "The network is split".to_owned(),
            Self::Split(down) => format!("{} and the network is split", are(down, "down")),
            Self::Healed => "The network is whole again".to_owned(),
            Self::Quorum { r, w } => format!("R is {} and W is {}", level(*r), level(*w)),
            Self::Levels(setting) => levels::name(*setting),
            Self::AllUp => "All nodes are up".to_owned(),
        }
    }
}

/// Returns the headline of the shop's traffic: the cluster's state, its effect on the shoppers, and the reason. Pass
/// `state` only if it caused the effect, because readers will assume that it did.
pub(crate) fn headline(
    state: Option<&State<'_>>,
    effect: Effect,
    reason: Option<Reason<'_>>,
) -> String {
    let state = state.map(State::clause);
    let mut effect = match effect {
        Effect::Unknown => return format!("{}.", state.unwrap_or_default()),
        Effect::Waiting => "most shoppers are waiting".to_owned(),
        Effect::Fail { count: 1, of } if of > 1 => format!("1 visit in {} failed", amount(of)),
        Effect::Fail { count, of } if count == of => "every visit fails".to_owned(),
        Effect::Fail { count, of } => format!("{} of the visits fail", fraction(count, of)),
        Effect::Lost { count, seconds: (from, to) } => {
            let (items, were) = if count == 1 { ("item", "was") } else { ("items", "were") };
            let items = format!("{} saved {items}", amount(count));
            match reason {
                Some(Reason::Overwrites | Reason::HigherCounters) => {
                    format!("shoppers overwrote {items} from {from} to {to} s")
                }
                _ => format!("{items} {were} lost from {from} to {to} s"),
            }
        }
        Effect::Stale { count: 1, of } => format!("1 reload in {} was stale", amount(of)),
        Effect::Stale { count, of } => {
            format!("{} of the reloads are stale", fraction(count, of))
        }
        Effect::AllSaved => "every visit is saved".to_owned(),
    };
    if let (None, Some(first)) = (&state, effect.get_mut(..1)) {
        first.make_ascii_uppercase();
    }
    let state = state.map(|state| state + ": ").unwrap_or_default();
    let reason = reason.map(|reason| format!(" {}", why(reason))).unwrap_or_default();
    format!("{state}{effect}.{reason}")
}

/// Returns the headline while a sloppy quorum shrugs off random kills.
pub(crate) fn despite_kills(totals: &Totals) -> String {
    let saved = figure(Fate::Saved, totals.saved, totals);
    format!("Nodes die at random, but {saved} of visits are saved. {}", why(Reason::StandIns))
}

/// Formats `count` out of `of` in words, such as "about a third", if it's within four percentage points of a simple
/// fraction. Otherwise returns a percentage.
fn fraction(count: u32, of: u32) -> String {
    const WORDS: [(u64, &str); 5] = [
        (250, "a quarter"),
        (333, "a third"),
        (500, "half"),
        (667, "two thirds"),
        (750, "three quarters"),
    ];
    let thousandths = u64::from(count) * 1_000 / u64::from(of.max(1));
    match WORDS.iter().find(|(exact, _)| exact.abs_diff(thousandths) <= 41) {
        Some((_, words)) => format!("about {words}"),
        None if thousandths < 5 => "under 1%".to_owned(),
        None => percent(count, of),
    }
}

fn why(reason: Reason<'_>) -> String {
    match reason {
        Reason::NoQuorum { carts, of, needed } => {
            let replicas = if needed == 1 {
                "no replica".to_owned()
            } else {
                format!("fewer than {needed} replicas")
            };
            let have = if carts == 1 { "has" } else { "have" };
            return format!("{} carts {have} {replicas} up.", part(carts, of));
        }
        Reason::TooFewNodes { needed } => {
            return format!("A visit needs {needed} of the nodes up, even with stand-ins.");
        }
        Reason::ShortFor { carts, of, level } => {
            let (have, level) = (if carts == 1 { "has" } else { "have" }, log::level_name(level));
            return format!("{} carts {have} too few replicas up for {level}.", part(carts, of));
        }
        Reason::NeedsRemote(level, home) => {
            return format!("{} needs replicas outside {home}.", log::level_name(level));
        }
        Reason::HomeDown(home) => return format!("All shoppers use {home}, and don't fail over."),
        Reason::StaysHome(home) => return format!("Shoppers wait only for replicas in {home}."),
        Reason::NoLeader => "Only the leader takes writes. Restart it, or promote a follower.",
        Reason::OwnSide => "A node can't reach a quorum if too few replicas are on its side.",
        Reason::OtherSide => "A reload can't see a put that was saved on the other side.",
        Reason::PausedNode => {
            "A paused node accepts requests but doesn't answer, so they time out."
        }
        Reason::StandIns => "The quorum is sloppy, so other nodes stand in.",
        Reason::EnoughReplicas => "Every cart still has enough replicas up for a quorum.",
        Reason::NoOverlap => "R + W isn't above N, so a read can miss the write.",
        Reason::Followers => "A reload can reach a follower before the write does.",
        Reason::SloppyMiss => "With stand-ins, a write and a read may use different nodes.",
        Reason::Overwrites => {
            "Without siblings or conditional writes, that happens even with no fault."
        }
        Reason::HigherCounters => {
            "Without dots, a higher counter replaces a cart that it never saw."
        }
        Reason::AskVisit => "Pick a bad second below to find out why.",
        Reason::Invitation => "Click a node to break it.",
    }
    .to_owned()
}

pub(crate) fn closed(totals: &Totals) -> String {
    let Totals { visits: all, saved, stale, lost, .. } = *totals;
    let saved = part(saved as usize, all as usize);
    let (stale, lost) = (amount(stale), amount(lost));
    format!(
        "The shop is closed: it saved {saved} {}. Stale reloads: {stale}; saved, then lost: {lost}.",
        visits(all)
    )
}

/// Returns the short label that marks a command on the shop's traffic strip, such as "A dies", or `None` if the command
/// gets no mark. For a `Set` command, `before` is the policy that it replaces.
pub(crate) fn mark(names: &Names, command: &Command, before: &Policy) -> Option<String> {
    let does = |nodes: &[NodeId], verb: &str| match nodes {
        [one] => format!("{} {verb}s", names.node(*one)),
        [one, other] => format!("{}, {} {verb}", names.node(*one), names.node(*other)),
        _ => format!("{} nodes {verb}", nodes.len()),
    };
    Some(match command {
        Command::Crash(nodes) | Command::Kill(nodes) => does(nodes, "die"),
        Command::Restart(nodes) => does(nodes, "restart"),
        Command::Pause(nodes) => does(nodes, "pause"),
        Command::Resume(nodes) => does(nodes, "resume"),
        Command::Leave(nodes) => does(nodes, "leave"),
        Command::Promote(node, _) => does(&[*node], "lead"),
        Command::Follow(node, _) => does(&[*node], "follow"),
        Command::Capacity(node, Some(jobs)) if before.capacity.is_none_or(|all| *jobs < all) => {
            does(&[*node], "slow")
        }
        Command::Lag(node, Some(_)) => does(&[*node], "lag"),
        Command::Lag(_, None) => "catch-up".to_owned(),
        Command::Capacity(..) => "capacity".to_owned(),
        Command::Set(policy) if policy.capacity != before.capacity => "capacity".to_owned(),
        Command::Set(policy) => setting(before, policy),
        Command::Network(network) => NetworkPreset::of(network)
            .map_or("network", |it| super::network_preset(it).0)
            .to_ascii_lowercase(),
        command => match command {
            Command::Join(_) | Command::Replace(..) => "new node",
            Command::Wipe(..) => "wipe",
            Command::Restore(_) => "restore",
            Command::Partition(_) | Command::Cut(..) => "split",
            Command::Heal | Command::HealEnds(_) => "heal",
            Command::Link(_) | Command::ClearLink(..) => "link",
            Command::HoldAll | Command::ReleaseAll => "delivery",
            _ if command.area() == Area::Clock => "clock",
            Command::Traffic(Some(_)) => "traffic",
            _ => return None,
        }
        .to_owned(),
    })
}

fn setting(before: &Policy, after: &Policy) -> String {
    let counts =
        |it: &Policy| [("N", Level::Count(it.quorum.n)), ("R", it.quorum.r), ("W", it.quorum.w)];
    let changed = counts(after).into_iter().filter(|count| !counts(before).contains(count));
    let mut words: Vec<String> =
        changed.map(|(letter, count)| format!("{letter} = {}", level(count))).collect();
    if after.quorum.centers.has_any() && !words.is_empty() {
        return levels::name(Setting { r: after.quorum.r, w: after.quorum.w });
    }
    if before.quorum_mode != after.quorum_mode {
        words.push(super::quorum_mode(after.quorum_mode).into());
    }
    if words.is_empty() { "rules".to_owned() } else { words.join(", ") }
}

pub(crate) fn scale(top: SimDuration) -> String {
    format!("latency from 0 to {}", latency(top))
}

/// Says how many visits the shop's figures cover, and in which seconds. A visit is one shopper's read, put and reload.
/// Unfinished visits are counted separately.
pub(crate) fn counted(totals: &Totals, seconds: &Range<u64>) -> String {
    let ended = totals.saved + totals.not_saved;
    let waiting = match totals.visits - ended {
        0 => String::new(),
        count => format!(" ended, {} waiting", amount(count)),
    };
    format!("{} {}{waiting}, {}–{} s", amount(ended), visits(ended), seconds.start, seconds.end)
}

/// Describes one second of traffic: how many cart updates were saved, not saved, stale or lost, and the puts' latency.
pub(crate) fn second(number: u64, totals: &Totals, puts: Option<Percentiles>) -> String {
    let Totals { saved, not_saved, stale, lost, .. } = totals;
    let puts = puts.map(|it| {
        format!(
            ". Puts: {} typical, {} at the 99th percentile",
            latency(it.typical),
            latency(it.p99)
        )
    });
    format!(
        "{number} s: {saved} saved, {not_saved} not saved, {stale} stale, {lost} lost{}.",
        puts.unwrap_or_default()
    )
}

/// Formats the number of shoppers who had the outcome `fate`. It's a percentage of the finished shoppers, or of the reloads
/// if the outcome is a stale read. Lost writes are rare, so they get a plain count.
pub(crate) fn figure(fate: Fate, count: u32, totals: &Totals) -> String {
    let ended = totals.saved + totals.not_saved;
    match fate {
        // Two halves that both round up would make 101%.
        Fate::Saved
            if ended > 0 && u64::from(count) * 200 % (2 * u64::from(ended)) == u64::from(ended) =>
        {
            format!("{}%", u64::from(count) * 100 / u64::from(ended))
        }
        Fate::Saved | Fate::NotSaved => percent(count, ended),
        Fate::Stale => percent(count, totals.reloads),
        Fate::Lost if ended == 0 => NOTHING_YET.to_owned(),
        Fate::Lost => amount(count),
    }
}

#[cfg(target_arch = "wasm32")]
pub(crate) mod controls {
    use crate::sim::traffic::Fate;

    pub(crate) const TRAFFIC: &str = "Traffic";
    pub(crate) const START: &str = "Start traffic";
    pub(crate) const STOP: &str = "Stop traffic";
    pub(crate) const KILLS: &str = "Random kills";
    pub(crate) const KILLS_TIP: &str = "Kill and restart nodes every few seconds";
    pub(crate) const OPEN: &str = "Open the shop";
    pub(crate) const OPEN_TIP: &str = "Start a steady stream of shoppers, in real time";
    pub(crate) const CLOSE: &str = "Close the shop";
    pub(crate) const TITLE: &str = "Shop";
    pub(crate) const ABOUT: &str = "Each shopper reads a cart, changes it, saves it and reloads it. Crosses are failed requests, and circles stale ones.";
    pub(crate) const RATE: &str = "Visits a second";
    pub(crate) const CARTS: &str = "Carts";
    pub(crate) const PAUSE: &str = "Pause before the reload";
    pub(crate) const HOT: &str = "Visits to one hot cart";
    pub(crate) const NONE: &str = "none";
    pub(crate) const STRIP: &str = "Visits, second by second";
    pub(crate) const PUT: &str = "put";
    pub(crate) const TYPICAL: &str = "typical";
    pub(crate) const P99: [&str; 2] = ["99th percentile", "p99"];

    pub(crate) const fn fate(fate: Fate) -> (&'static str, &'static str) {
        match fate {
            Fate::Saved => ("saved", "The put was acknowledged"),
            Fate::NotSaved => ("not saved", "The first read or the put failed"),
            Fate::Stale => ("stale", "The reloads that missed the shopper's own put"),
            Fate::Lost => ("lost", "The put was acknowledged, and then its item vanished"),
        }
    }

    pub(crate) const fn watch(fate: Fate) -> &'static str {
        match fate {
            Fate::Saved => "Watch one visit",
            Fate::NotSaved => "Watch a failed visit",
            Fate::Stale => "Watch a stale reload",
            Fate::Lost => "Watch a lost put",
        }
    }

    pub(crate) fn more(hints: usize) -> String {
        format!("and {} more", super::number(hints))
    }

    pub(crate) fn tick(second: u64) -> String {
        format!("{second} s")
    }
}
