//! The Setup panel, and the words for what a setting changed.

use super::{count_choice, knob, knob_value, network_preset, preset, quorum_count_name};
use crate::depiction::CountRow;
use crate::dynamo::policy::{Knob, KnobValue, Policy, QuorumCount, QuorumMode, System, Topology};
use crate::dynamo::quorum::level::Level;
use crate::sim::ledger::Resolution;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::setup::Setup;
use crate::text::log;
use crate::time::SimDuration;

pub(crate) const TITLE: &str = "Setup";
pub(crate) const FROM_START: &str = "from the start";
pub(crate) const FROM_NOW: &str = "from now on";
pub(crate) const REPLAYS: &str = "A change here replays your steps.";
pub(crate) const CANNOT_REPLAY: &str =
    "Settings hold from now on. Another system or cluster starts a new run.";
pub(crate) const NEW_RUN: &str = "(starts a new run)";
pub(crate) const EXPLAIN: &str = "Explain";
pub(crate) const NODES: &str = "Nodes";
pub(crate) const TOKENS: &str = "Tokens for each";
pub(crate) const ANSWERS: &str = "W, R";
pub(crate) const VALUES: &str = "Values";
pub(crate) const CLOCKS: &str = "Clocks";
pub(crate) const ANTI_ENTROPY: &str = "Anti-entropy";
pub(crate) const NETWORK: &str = "Network";
pub(crate) const NAMES: &str = "Names, racks and your own ring";
pub(crate) const MORE_RULES: &str = "More rules";
pub(crate) const NODES_ABOUT: &str =
    "The machines in the cluster. A node can also join or leave as a step.";
pub(crate) const TOKENS_ABOUT: &str =
    "A node's places on the ring (virtual nodes). More of them spread keys more evenly.";
pub(crate) const PARTITIONS: &str = "Ring partitions";
pub(crate) const PARTITIONS_ABOUT: &str =
    "The ring has this many equal parts, and the nodes take turns to claim them.";
pub(crate) const N_ABOUT: &str = "How many nodes store each key.";
pub(crate) const ANSWERS_ABOUT: &str = "How many replicas must answer a put (W) and a get (R).";
pub(crate) const VALUES_ABOUT: &str =
    "Carts can be merged. Numbers are simpler: each put replaces the last.";
pub(crate) const CLOCKS_ABOUT: &str = "A client with a fast clock wins, even against later writes.";
pub(crate) const SIDE_BY_SIDE: &str = "Side by side";
pub(crate) const FROM_THE_START: &str = "From the start";
pub(crate) const ONLY_FROM_NOW: &str = "Only from now on";
pub(crate) const SIDES: [&str; 2] = ["Before", "Now"];
pub(crate) const SIDES_TITLE: &str = "Before and after your change";

/// Labels a plus or minus button in Setup, so that it differs from the same button in the bar.
pub(crate) fn stepper(name: &str, is_up: bool) -> String {
    format!("{name} in Setup: one {}", if is_up { "more" } else { "fewer" })
}

pub(crate) fn count(letter: &str, count: u8) -> String {
    format!("{letter} = {count}")
}

pub(crate) fn fast_clock(client: &str) -> String {
    format!("{client}'s runs fast")
}

pub(crate) fn network(own: Option<NetworkPreset>) -> String {
    own.map_or("custom", |it| network_preset(it).0).to_ascii_lowercase()
}

/// Formats a wait's length, using the Wait menu's label if the menu has that length.
pub(crate) fn length(length: SimDuration) -> String {
    let usual = super::WAITS.iter().find(|it| it.0 == length);
    usual.map_or_else(|| log::length(length), |it| it.1.to_owned())
}

/// Says what is wrong, and in which of the form's fields.
pub(crate) fn in_field(field: Option<&str>, problem: &str) -> String {
    field.map_or_else(|| problem.to_owned(), |field| format!("in {field}, {problem}"))
}

/// Converts a number of answers to the equal named level among `n` replicas: quorum, one or all. Returns `level` itself
/// if there's none.
pub(crate) fn named_level(level: Level, n: u8) -> Level {
    let named = [Level::Quorum, Level::One, Level::All].into_iter();
    let is_number = matches!(level, Level::Count(_));
    named.filter(|_| is_number).find(|it| it.of(n) == level.of(n)).unwrap_or(level)
}

/// Returns the indexes in `row.choices` of the levels that a menu lists by name, and the index of the chosen level. A level
/// such as TWO is left out if it needs as many answers as ONE, QUORUM or ALL.
pub(crate) fn listed_levels(row: &CountRow, n: u8) -> (Vec<usize>, usize) {
    let chosen = row.level.map(|it| named_level(it, n));
    let is_listed = |level: &Option<Level>| match *level {
        level if level == chosen => true,
        Some(Level::Count(_)) => false,
        Some(it @ (Level::Two | Level::Three)) => it.of(n) < n && it.of(n) != Level::Quorum.of(n),
        _ => true,
    };
    let places = || 0..row.choices.len();
    (
        places().filter(|it| is_listed(&row.choices[*it])).collect(),
        places().find(|it| row.choices[*it] == chosen).unwrap_or(0),
    )
}

pub(crate) fn nodes(count: usize) -> String {
    format!("{count} node{}", if count == 1 { "" } else { "s" })
}

pub(crate) const CLIENTS_ASK: &str = "Clients ask the replicas";
#[cfg(target_arch = "wasm32")]
pub(crate) const CLIENTS_ASK_ABOUT: &str =
    "As textbooks draw it: no node in between. The quorum is strict, and nobody keeps hints.";

/// Returns the two lines that summarize the setup above the list of steps.
pub(crate) fn summary(
    name: &str,
    node_count: usize,
    policy: &Policy,
    has_levels: bool,
) -> [String; 2] {
    let quorum = policy.quorum;
    let [w, r] = [quorum.w, quorum.r].map(|level| match has_levels {
        true => count_choice(Some(named_level(level, quorum.n))).to_ascii_uppercase(),
        false => count_choice(Some(level)).into_owned(),
    });
    let answers =
        if has_levels && w == r { w } else { format!("W\u{a0}=\u{a0}{w}, R\u{a0}=\u{a0}{r}") };
    let rule = match (Resolution::of_policy(policy), policy.effective_mode()) {
        (Resolution::Timestamp, _) => ", last write wins",
        (_, Some(QuorumMode::Sloppy)) => ", sloppy",
        (_, Some(QuorumMode::Strict)) if policy.topology != Topology::SingleLeader => ", strict",
        _ => "",
    };
    let mut usual = Policy::named(name).unwrap_or_default();
    let mut rule = rule.to_owned();
    if policy.clients_ask_replicas() {
        rule = format!("{rule}, {}", CLIENTS_ASK.to_lowercase());
        usual.hinted_handoff = false;
    }
    for knob in [Knob::ReadRepair, Knob::HintedHandoff] {
        if knob.value(policy) == off(knob) && knob.value(&usual) != off(knob) {
            rule = format!("{rule}, {}", self::rule(knob, knob.value(&usual), off(knob)));
        }
    }
    [
        format!("{}, {}", preset(name).0, nodes(node_count)),
        format!("N\u{a0}=\u{a0}{}, {answers}{rule}", quorum.n),
    ]
}

/// Returns the value that means "off" for a protocol setting. The switches in the Setup panel use it.
pub(crate) const fn off(knob: Knob) -> KnobValue {
    match knob {
        Knob::ReadRepair => KnobValue::Word("none"),
        Knob::AntiEntropy | Knob::Gossip => KnobValue::Duration(None),
        _ => KnobValue::Flag(false),
    }
}

fn rule(changed: Knob, before: KnobValue, now: KnobValue) -> String {
    let name = match changed {
        Knob::ReadRepair => "read repair",
        Knob::HintedHandoff => "hinted handoff",
        Knob::AntiEntropy => "anti-entropy",
        Knob::Gossip => "gossip",
        Knob::Versioning => return knob_value(changed, now).into_owned(),
        Knob::Topology if now == KnobValue::Word("client-coordinated") => {
            return "clients that ask the replicas".to_owned();
        }
        Knob::Topology if before == KnobValue::Word("client-coordinated") => {
            return "nodes that coordinate".to_owned();
        }
        Knob::QuorumMode => return format!("{} quorums", knob_value(changed, now)),
        _ => return format!("“{}: {}”", knob(changed).0, knob_value(changed, now)),
    };
    match (before == off(changed), now == off(changed)) {
        (_, true) => format!("no {name}"),
        (true, _) => name.to_owned(),
        _ => format!("“{}”", log::rule(changed, now)),
    }
}

/// Names the settings that changed from `before` to `after`, with their new values.
pub(crate) fn changes(before: &Policy, after: &Policy) -> String {
    let mut all = Vec::new();
    all.extend(
        (before.quorum.n != after.quorum.n).then(|| format!("N\u{a0}=\u{a0}{}", after.quorum.n)),
    );
    for count in
        QuorumCount::ALL.into_iter().filter(|it| it.level(before.quorum) != it.level(after.quorum))
    {
        let level = count.level(after.quorum);
        let text = if level.is_some() {
            count_choice(level).to_ascii_uppercase()
        } else {
            count_choice(level).into_owned()
        };
        all.push(format!("{}\u{a0}=\u{a0}{text}", quorum_count_name(count).0));
    }
    let knobs = Knob::ALL.iter().filter(|it| it.value(before) != it.value(after));
    all.extend(knobs.map(|it| rule(*it, it.value(before), it.value(after))));
    all.extend((before.capacity != after.capacity).then(|| "another capacity".to_owned()));
    match all.len() {
        0 => "the same rules".to_owned(),
        1..=4 => all.join(", "),
        count => format!("{count} other settings"),
    }
}

/// Names what sets a setup apart from the one before it, as in "R = 2" or "Cassandra".
pub(crate) fn difference((old_name, old): (&str, &Setup), (name, new): (&str, &Setup)) -> String {
    let (before, after) = (&old.names, &new.names);
    match () {
        () if System::named(old_name) != System::named(name) => preset(name).0.to_owned(),
        () if before.nodes.len() != after.nodes.len() => {
            let quorum = Policy { quorum: new.policy.quorum, ..old.policy.clone() };
            let count = nodes(after.nodes.len());
            if quorum == old.policy {
                count
            } else {
                format!("{count}, {}", changes(&old.policy, &quorum))
            }
        }
        () if old.policy.virtual_nodes != new.policy.virtual_nodes => {
            let tokens = new.policy.virtual_nodes;
            format!("{tokens} token{} for each node", if tokens == 1 { "" } else { "s" })
        }
        () if old.network != new.network => {
            format!("the {} network", network(new.network.as_ref().and_then(NetworkPreset::of)))
        }
        () if old.policy != new.policy => changes(&old.policy, &new.policy),
        () if old.seed != new.seed => format!("seed {}", new.seed),
        () if (&before.nodes, &before.clients) != (&after.nodes, &after.clients) => {
            "other names".to_owned()
        }
        () => {
            let placed =
                new.positions.keys().iter().filter(|it| !old.positions.keys().contains(it));
            match Vec::from_iter(placed)[..] {
                [(key, number)] if old.ring().0 == new.ring().0 => format!("{key} at {number}"),
                _ => "another ring".to_owned(),
            }
        }
    }
}

/// Says what a replay changed, and how its results compare.
pub(crate) fn replayed(difference: &str, comparison: &str) -> String {
    format!("Replayed with {difference}. {comparison}")
}

pub(crate) fn overridden(step: usize, changes: &str) -> String {
    format!("But step {step} changes that to {changes}.")
}

/// Returns the titles of the runs before and after an edit. `was` names the old setup, if the edit changed the setup.
pub(crate) fn sides(was: Option<&str>, edit: &str, is_of_setup: bool) -> [String; 2] {
    match (was, is_of_setup) {
        (Some(was), _) if was != edit => [format!("Before: {was}"), format!("Now: {edit}")],
        (_, true) => ["Before".to_owned(), format!("Now: {edit}")],
        _ => [format!("Before {edit}"), format!("After {edit}")],
    }
}

pub(crate) fn from_now_on(changes: &str) -> String {
    format!("From now on: {changes}.")
}

/// Names the choice of no fast client. It says which clock is wrong even so, since a step can set any clock.
pub(crate) fn no_fast_clock(world: &crate::sim::world::World) -> String {
    for (of, clock) in world.clocks() {
        let name = world.names().endpoint(of);
        let is_client = matches!(of, crate::dynamo::ids::Endpoint::Client(_));
        if clock.drift.us_per_day != 0 {
            return format!("{name}'s drifts");
        }
        let offset_us = clock.rounded_offset_us(world.now());
        if offset_us < 0 || (offset_us > 0 && !is_client) {
            return format!("{name}'s is off");
        }
    }
    "all correct".to_owned()
}

pub(crate) fn clock_change(client: Option<&str>) -> String {
    client.map_or_else(|| "correct clocks".to_owned(), |name| format!("{name}'s fast clock"))
}

/// Names an edit of a step, for Undo and for the new branch. `kind` is a noun such as "removal", which gives "the removal
/// of" and the step's name.
pub(crate) fn edit_of(kind: &str, step: &str) -> String {
    format!("the {kind} of {step}")
}

pub(crate) const REMOVAL: &str = "removal";
pub(crate) const MOVE: &str = "move";
pub(crate) const CHANGE: &str = "change";
pub(crate) const LATER_STEPS: &str = "the later steps";
