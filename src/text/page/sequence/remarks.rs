//! What the Sequence view says above its lanes: waits, partitions, and changes that belong to no lane.

use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::MessageKind;
use crate::dynamo::policy::{Knob, Policy, Quorum};
use crate::sim::faults::LinkEffect;
use crate::sim::names::Names;
use crate::text::terms::Terms;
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
/// The most names or rules that a remark lists. If there are more, it counts them.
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

/// Says what happened to the nodes that have no lane of their own in the sequence diagram.
pub(crate) fn of_nodes(nodes: &[Rc<str>], note: &str) -> String {
    format!("{}: {note}", some(nodes))
}

pub(crate) fn one_way(from: &[Rc<str>], to: &[Rc<str>]) -> String {
    format!("one way: {} can't reach {}", some(from), some(to))
}

/// Describes a partition by naming the side that is cut off. Used when no line between two lanes of the diagram can show
/// it.
pub(crate) fn partition_of(side: &[Rc<str>]) -> String {
    format!("{PARTITION}: {} cut off", some(side))
}

pub(crate) const fn shop(is_open: bool) -> &'static str {
    if is_open { "shop open" } else { "shop closed" }
}

/// Describes what a network rule does to `links`, such as dropping their messages. Names the links if they all have the
/// same sender, and otherwise only counts them.
pub(crate) fn links(names: &Names, links: &[[Endpoint; 2]], effect: &LinkEffect) -> String {
    let effect = match (effect, links.len()) {
        (LinkEffect::Delay(more), _) => format!("{} slower", log::length(*more)),
        (LinkEffect::Drop, 1) => "drops messages".to_owned(),
        (LinkEffect::Drop, _) => "drop messages".to_owned(),
        (LinkEffect::Hold, 1) => "holds messages".to_owned(),
        (LinkEffect::Hold, _) => "hold messages".to_owned(),
        (LinkEffect::Travel(_), _) => "changed".to_owned(),
        (LinkEffect::Usual, _) => "as usual".to_owned(),
    };
    match links {
        [[from, _], others @ ..] if others.iter().all(|[other, _]| other == from) => {
            let noun = if others.is_empty() { "link" } else { "links" };
            let receivers = links.iter().map(|[_, to]| Rc::clone(names.endpoint(*to)));
            let receivers = some(&Vec::from_iter(receivers));
            format!("{noun} {} → {receivers}: {effect}", names.endpoint(*from))
        }
        _ => format!("{} links: {effect}", links.len()),
    }
}

/// Returns a suffix, such as " (some messages)", for a network fault that affects only some messages. `kind` is their kind,
/// or `None` for several kinds.
pub(crate) fn only_for(kind: Option<MessageKind>, terms: &Terms) -> String {
    kind.map_or_else(
        || " (some messages)".to_owned(),
        |it| format!(" ({} only)", terms.message(it)),
    )
}

/// Names the settings that changed, or returns `None` if none did. A quorum count also shows its old value, as in "R: 2 →
/// 1", because the diagram's caption has only the latest value.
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
        1..=NAMED_MAX => Some(changes.join(page::pieces::BETWEEN_NOTES)),
        count => Some(format!("{count} settings changed")),
    }
}
