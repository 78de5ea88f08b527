//! The wording of Compare settings, in the page and on the command line.

pub(crate) mod levels;

use super::keys;
use super::network::{network_preset, share_field};
use crate::check::sweep::{Rate, Setting, Tally};
use crate::dynamo::quorum::level::Level;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::setup::Network;
use crate::sim::traffic::{Percentiles, Traffic};
use crate::text::log;
use crate::time::{SimDuration, SimTime};

#[cfg(target_arch = "wasm32")]
pub(crate) mod labels {
    pub(crate) const TITLE: &str = "Compare settings";
    pub(crate) const TIP: &str = "Count failures and stale reads with each R and W";
    pub(crate) const START: &str = "Compare";
    pub(crate) const AGAIN: &str = "Run again";
    pub(crate) const CANCEL: &str = "Cancel";
    pub(crate) const IDLE: &str = "See how often visits fail or read stale data.";
    pub(crate) const RUNNING: &str = "Replaying…";
    pub(crate) const CANCELED: &str = "Canceled before the end.";
    pub(crate) const DONE: &str = "Whole run. Click to use a cell.";
    pub(crate) const DONE_BY_LEVEL: &str = "Click a row to use its level.";
    pub(crate) const OUTDATED: &str = "Out of date: the run has changed.";
    pub(crate) const MEASURE: &str = "The large number in each cell";
    /// The caption for a setting whose reads can never be stale, and a shorter form for a narrow cell.
    pub(crate) const NEVER_STALE: [&str; 2] = ["by guarantee", "proven"];
    pub(crate) const NONE_SEEN: [&str; 2] = ["seen, but possible", "so far"];
    pub(crate) const PENDING: &str = "…";
    pub(crate) const REQUESTS: [&str; 2] = ["put", "get"];
    pub(crate) const MS: &str = " ms";
    pub(crate) const LEGEND: &str =
        "A visit fails if its cart isn't saved. Times are medians in ms.";
}

/// Extends a table cell's `description` with the `reason` that no read can be stale.
pub(crate) fn guaranteed(description: &str, reason: &str) -> String {
    format!("{description} No read can be stale. {reason}")
}

#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod program {
    pub(crate) const ABOUT: &str =
        "Replay a run's traffic with each R and W, and compare failures, stale reads and latency";
    pub(crate) const JSON: &str = "Print the table as one JSON object";
    pub(crate) const LATENCIES: [&str; 2] = ["put ms (p99)", "get ms (p99)"];
    pub(crate) const LEGEND: &str =
        "* marks the run's own setting. A visit fails if its cart isn't saved.";
    pub(crate) const LEVEL_LEGEND: &str = "* marks the run's own setting.";
}

pub(crate) const STALE: &str = "stale";
pub(crate) const FAILED: &str = "failed";
pub(crate) const LOST: &str = "lost";
pub(crate) const MEASURES: [&str; 3] = [FAILED, STALE, LOST];
pub(crate) const ALL_FAILED: &str = "all failed";
const NO_NUMBER: &str = "–";

pub(crate) const MANUAL: &str =
    "Shoppers can't visit a run with manual delivery. Compare a run with a timed network instead.";
pub(crate) const FAULTS_STAY: &str =
    "The added visits meet the faults as they stand at the run's end.";
pub(crate) const LIMIT: &str = "A limit stopped some replays, so their numbers of visits differ.";
pub(crate) const LARGE_N: &str =
    "N is large, so the table has 1, a majority, N and your own setting.";
pub(crate) const LEADER_PER_PARTITION: &str =
    "In DynamoDB you can't choose W. A read asks any one replica, or the leader.";
pub(crate) const SINGLE_LEADER: &str =
    "A read asks any one server, or the leader. W above 1 means semi-synchronous replication.";
pub(crate) const N_CHANGED: &str =
    "N changed during the run. R and W were capped at the N of the moment.";
pub(crate) const LOSSES: &str =
    "Lost: a saved item vanished, as when two shoppers overwrite each other.";
pub(crate) const CHANCE: &str = "A difference of a few reloads between cells is chance.";
pub(crate) const LINK_FAULTS: &str = "Some links have their own delays or losses.";
pub(crate) const PRIMARIES_STAY: &str = "PR, PW and DW stay as they are in the run.";
pub(crate) const SINGLE_MESSAGES: &str =
    "A replay skips actions on single messages once it differs from the run.";

/// The most faults that the comparison's introduction names. Any further faults appear as a count, as in "3 more".
const FAULTS_NAMED: usize = 2;

/// Returns the introduction to the comparison of R and W settings, which says which faults are replayed. `named` has each
/// fault's name and time. The time is `None` if the fault is there from the start.
pub(crate) fn intro(
    has_faults: bool,
    named: &[(String, Option<SimTime>)],
    is_sloppy: bool,
) -> String {
    let fault = |(name, at): &(String, Option<SimTime>)| match at {
        Some(at) => format!("{name} at {}\u{a0}s", (at.as_us() + 500_000) / 1_000_000),
        None => format!("{name} first"),
    };
    let mut faults: Vec<String> = named.iter().map(fault).collect();
    faults.dedup();
    let more = faults.split_off(FAULTS_NAMED.min(faults.len())).len();
    faults.extend((more > 0).then(|| format!("{more} more")));
    let replayed = match (has_faults, faults.is_empty()) {
        (false, _) => return "The same shoppers with each R and W, and no faults.".to_owned(),
        (true, true) => "The same shoppers and faults, with each R and W".to_owned(),
        (true, false) => format!("Faults replayed: {}", faults.join("; ")),
    };
    let sloppy = if is_sloppy { " Sloppy quorums can be stale even where R + W > N." } else { "" };
    format!("{replayed}.{sloppy}")
}

fn number(count: u32) -> String {
    keys::number(count as usize)
}

pub(crate) fn level(level: Level) -> String {
    level.word().map_or_else(|| number(level.of(0).into()), str::to_owned)
}

/// Formats a rate as a percentage. Rounding never makes a small rate 0% or a large one 100%.
pub(crate) fn share(rate: Rate) -> String {
    match rate.thousandths() {
        _ if rate.of == 0 => NO_NUMBER.to_owned(),
        _ if rate.count == 0 => "none".to_owned(),
        0 => "<0.1%".to_owned(),
        995.. if rate.count < rate.of => ">99%".to_owned(),
        small @ ..100 => format!("{}.{}%", small / 10, small % 10),
        _ => format!("{}%", (rate.count * 100 + rate.of / 2) / rate.of),
    }
}

/// Returns the counts that follow [`share`], as in "3 in 200".
pub(crate) fn count(rate: Rate) -> String {
    match rate {
        Rate { of: 0, .. } => "no data".to_owned(),
        Rate { count: 0, of } => format!("in {}", number(of)),
        Rate { count, of } => format!("{} in {}", number(count), number(of)),
    }
}

pub(crate) fn rate(rate: Rate) -> String {
    match rate {
        Rate { of: 0, .. } => count(rate),
        Rate { count: 0, .. } => format!("{} {}", share(rate), count(rate)),
        _ => format!("{} ({})", share(rate), count(rate)),
    }
}

/// Formats the rate of stale reloads, followed by the number of failed reloads, if any. A failed reload can't be stale, so
/// it's counted separately.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn stale_rate(tally: &Tally) -> String {
    match tally.failed_reloads.count {
        0 => rate(tally.stale),
        _ if tally.stale.of == 0 => "all reloads failed".to_owned(),
        failed => format!("{}; {} failed", rate(tally.stale), number(failed)),
    }
}

pub(crate) fn whole_ms(latency: Option<SimDuration>) -> String {
    match latency.map(SimDuration::as_us) {
        None => NO_NUMBER.to_owned(),
        Some(1..500) => "<1".to_owned(),
        Some(us) => keys::number(((us + 500) / 1_000) as usize),
    }
}

pub(crate) fn description(setting: Setting, tally: Option<&Tally>) -> String {
    let name = format!("R = {}, W = {}", level(setting.r), level(setting.w));
    let Some(tally) = tally else { return name };
    let latency = |latency: Option<Percentiles>| match latency {
        Some(it) => {
            format!(
                "{} ms, 99th percentile {} ms",
                whole_ms(Some(it.typical)),
                whole_ms(Some(it.p99))
            )
        }
        None => "none succeeded".to_owned(),
    };
    let [stale, failed, lost] = [tally.stale, tally.failed, tally.lost].map(rate);
    let failed_reloads = match tally.failed_reloads {
        Rate { count: 0, .. } => String::new(),
        reloads => format!("\nFailed reloads: {}.", rate(reloads)),
    };
    format!(
        "{name}.\nStale reloads: {stale}.{failed_reloads}\nFailed visits: {failed}.\nSaved, then lost: {lost}.\nPuts: {}.\nGets: {}.",
        latency(tally.put),
        latency(tally.get)
    )
}

/// A summary of which compared R and W settings had stale reads. If several variants apply, the one declared last is used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Staleness {
    NoReloads,
    Nowhere,
    FromFollowers,
    WithoutOverlap,
    DespiteOverlap,
    FromLeader,
}

/// Returns the summary of the table of R and W settings. `failed` is the highest rate of unsaved puts in any setting.
/// `failed_reloads` is the same for reloads.
pub(crate) fn finding(staleness: Staleness, failed: Rate, failed_reloads: Rate) -> String {
    let stale = match staleness {
        Staleness::NoReloads => return "No visit could reload its cart, with any setting.".into(),
        Staleness::Nowhere => "No setting had a stale reload",
        Staleness::FromFollowers => "Only reloads from followers were stale",
        Staleness::WithoutOverlap => "Reloads were stale only where R + W ≤ N",
        Staleness::DespiteOverlap => "Some reloads were stale even where R + W > N",
        Staleness::FromLeader => "Even some reloads from a leader were stale",
    };
    match (failed.count, failed_reloads.count) {
        (0, 0) => format!("{stale}, and no visit failed."),
        (0, _) => format!("{stale}, but at worst {} of reloads failed.", share(failed_reloads)),
        (_, 0) => format!("{stale}, and at worst {} of visits failed.", share(failed)),
        _ => format!(
            "{stale}. At worst, {} of visits and {} of reloads failed.",
            share(failed),
            share(failed_reloads)
        ),
    }
}

pub(crate) fn default_visits(all: u32) -> String {
    format!("The run has no traffic, so each setting gets {} default visits.", number(all))
}

/// Says that each setting is tested with `all` visits. `own` of them come from the run, and the rest are added.
pub(crate) fn visits(all: u32, own: u32) -> String {
    let source = match all - own {
        0 => "all from the run".to_owned(),
        _ if own == 0 => "all added after the run's end".to_owned(),
        more => format!("{} from the run, and {} added", number(own), number(more)),
    };
    format!("Each setting gets {}: {source}.", log::many(all as usize, "visit"))
}

pub(crate) fn not_counted(visits: u32, second: u64) -> String {
    format!("Not counted: the {} before {second} s.", number(visits))
}

fn heading(subject: &str, has_changed: bool) -> String {
    format!("{subject}{}", if has_changed { " at the end" } else { "" })
}

pub(crate) fn traffic(traffic: Traffic, has_changed: bool) -> String {
    let (pace, keys) = (number(traffic.visits_per_second.into()), number(traffic.keys.into()));
    let carts = match (traffic.keys, traffic.hot_percent) {
        (1, _) => "one cart".to_owned(),
        (_, 0) => format!("{keys} carts"),
        (_, hot) => format!("{keys} carts ({hot}% to one)"),
    };
    let reload = match traffic.pause {
        SimDuration::ZERO => "at once".to_owned(),
        pause => format!("after {}", log::length(pause)),
    };
    format!("{}: {pace} a second to {carts}, reloading {reload}.", heading("Visits", has_changed))
}

pub(crate) fn network(network: &Network, has_changed: bool, has_link_faults: bool) -> String {
    let heading = heading("Network", has_changed);
    match NetworkPreset::of(network).map(network_preset) {
        Some((name, _)) if has_link_faults => {
            format!("{heading}: {}. {LINK_FAULTS}", name.to_ascii_lowercase())
        }
        Some((name, meaning)) => format!("{heading}: {}. {meaning}", name.to_ascii_lowercase()),
        None => format!(
            "{heading}: {} between nodes, {} to shoppers. Message loss: {}.{}",
            log::delay(&network.latency),
            log::delay(&network.client_latency),
            share_field(network.loss),
            if has_link_faults { format!(" {LINK_FAULTS}") } else { String::new() }
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounding_never_hides_a_visit() {
        let cases = [
            (0, "none"),
            (1, "<0.1%"),
            (160, "3.2%"),
            (1_667, "33%"),
            (4_999, ">99%"),
            (5_000, "100%"),
        ];
        for (count, expected) in cases {
            assert_eq!(share(Rate { count, of: 5_000 }), expected);
        }
    }
}
