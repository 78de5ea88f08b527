//! What the Sequence view says above its lanes: waits, partitions, and changes that belong to no lane.

use crate::dynamo::policy::{Knob, Policy, Quorum};
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::names::Names;
use crate::text::{log, page};
use crate::time::SimDuration;
use std::rc::Rc;

pub(crate) const PARTITION: &str = "partition";
pub(crate) const HEALED: &str = "partition healed";
pub(crate) const RESTARTED: &str = "restarted";
pub(crate) const RESUMED: &str = "resumed";
pub(crate) const HOLDS_ALL: &str = "messages held";
pub(crate) const RELEASES_ALL: &str = "messages released";
pub(crate) const NETWORK: &str = "network changed";
pub(crate) const TIME_OUT: &str = "forced time-out";
/// More names, or more rules, are only counted.
const NAMED_MAX: usize = 3;

pub(crate) fn later(passed: SimDuration) -> String {
    format!("{} later", log::length(passed))
}

pub(crate) fn wait_cut_short(passed: SimDuration) -> String {
    format!("wait ended after {}", log::length(passed))
}

fn some(names: &[Rc<str>]) -> String {
    match names.len() {
        0..=NAMED_MAX => names.join(", "),
        count => {
            format!("{} and {} more", names[..NAMED_MAX - 1].join(", "), count + 1 - NAMED_MAX)
        }
    }
}

/// Says what happened to nodes that have no lane.
pub(crate) fn of_nodes(nodes: &[Rc<str>], note: &str) -> String {
    format!("{}: {note}", some(nodes))
}

pub(crate) fn one_way(from: &[Rc<str>], to: &[Rc<str>]) -> String {
    format!("one way: {} can't reach {}", some(from), some(to))
}

/// Names a partition that runs between no two lanes.
pub(crate) fn partition_of(side: &[Rc<str>]) -> String {
    format!("{PARTITION}: {} cut off", some(side))
}

pub(crate) const fn shop(is_open: bool) -> &'static str {
    if is_open { "shop open" } else { "shop closed" }
}

pub(crate) fn link(names: &Names, rule: &LinkRule) -> String {
    let effect = match &rule.effect {
        LinkEffect::Delay(more) => format!("{} slower", log::length(*more)),
        LinkEffect::Drop => "drops messages".to_owned(),
        LinkEffect::Hold => "holds messages".to_owned(),
        LinkEffect::Travel(_) => "changed".to_owned(),
        LinkEffect::Usual => "as usual".to_owned(),
    };
    format!("link {} → {}: {effect}", names.endpoint(rule.from), names.endpoint(rule.to))
}

pub(crate) fn link_too(names: &Names, rule: &LinkRule) -> String {
    format!("{} → {} too", names.endpoint(rule.from), names.endpoint(rule.to))
}

/// Names the changed settings. A quorum keeps its old value, since the caption has only the last one.
pub(crate) fn settings(before: &Policy, after: &Policy) -> Option<String> {
    let counts = |quorum: Quorum| {
        let others = [("PR", quorum.pr), ("PW", quorum.pw), ("DW", quorum.dw)];
        let own = [("R", Some(quorum.r)), ("W", Some(quorum.w))].into_iter().chain(others);
        let levels = own.map(|(name, level)| (name, page::count_choice(level).into_owned()));
        [("N", quorum.n.to_string())].into_iter().chain(levels)
    };
    let both = counts(before.quorum).zip(counts(after.quorum)).filter(|(old, new)| old != new);
    let counts = both.map(|((name, old), (_, new))| format!("{name}: {old} → {new}"));
    let knobs = Knob::ALL.iter().filter(|knob| knob.value(before) != knob.value(after));
    let knobs = knobs.map(|knob| format!("from now, {}", log::rule(*knob, knob.value(after))));
    let mut changes = Vec::from_iter(counts.chain(knobs));
    changes.extend((before.capacity != after.capacity).then(|| "capacity changed".to_owned()));
    match changes.len() {
        0 => None,
        1..=NAMED_MAX => Some(changes.join(page::cast::BETWEEN_NOTES)),
        count => Some(format!("{count} settings changed")),
    }
}
