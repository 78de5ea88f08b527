//! Phrases for why a node decided as it did, such as "A thinks B is down". The headline, the log and "Why?" share these
//! phrases.

use super::answers::counted;
use super::{RequestSubject, list};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::note::{Goal, RollCall};
use crate::dynamo::quorum::plan::Replica;
use crate::sim::names::Names;

/// The most nodes that a sentence lists by name. If there are more, it gives their number.
const NAMED_MAX: usize = 4;

#[derive(Clone, Copy)]
pub(crate) enum Tense {
    Present,
    Past,
}

fn named(names: &Names, nodes: &[NodeId]) -> String {
    match nodes.len() {
        ..=NAMED_MAX => list(&Vec::from_iter(nodes.iter().map(|node| names.node(*node)))),
        count => format!("{count} nodes"),
    }
}

/// Says which nodes `by` suspects, as in "A thinks B is down". Returns `None` if it suspects nobody.
pub(crate) fn thinks_down(
    names: &Names,
    by: NodeId,
    roll: &RollCall,
    tense: Tense,
) -> Option<String> {
    let (thinks, is) = match (tense, roll.absent.len()) {
        (_, 0) => return None,
        (Tense::Present, 1) => ("thinks", "is"),
        (Tense::Present, _) => ("thinks", "are"),
        (Tense::Past, 1) => ("thought", "was"),
        (Tense::Past, _) => ("thought", "were"),
    };
    Some(format!("{} {thinks} {} {is} down", names.node(by), named(names, &roll.absent)))
}

/// Names the nodes that `roll` lists as present, as in "only A and B" or "nobody".
pub(crate) fn only_present(names: &Names, roll: &RollCall) -> String {
    let only = if roll.present.is_empty() { "" } else { "only " };
    format!("{only}{}", named(names, &roll.present))
}

pub(crate) fn refused_on_belief(ask: RequestSubject<'_>, roll: &RollCall, belief: &str) -> String {
    let replicas = counted(roll.needed, "replica", "replicas");
    let need = match roll.goal {
        Goal::Paxos(_) | Goal::BackOff => format!("Paxos needs {replicas}"),
        Goal::Leadership => format!("a leader needs {replicas}"),
        Goal::Read | Goal::Write | Goal::Repair | Goal::Forward => {
            format!("{} needed", counted(roll.needed, "copy", "copies"))
        }
    };
    format!("Refused: {need}, but {belief}. {} changed nothing.", ask.of())
}

/// Says why semi-synchronous replication timed out, without a full stop.
pub(crate) fn too_few_confirmed(names: &Names, roll: &RollCall) -> String {
    format!(
        "A write needed {} copies, and {} confirmed it in time",
        roll.needed,
        only_present(names, roll)
    )
}

pub(crate) fn stops_waiting(names: &Names, leader: &str, roll: &RollCall) -> String {
    format!("{leader} stops waiting for followers. {}.", too_few_confirmed(names, roll))
}

/// Names where a copy is, as in "B", or "E's copy for B" on a stand-in. Just "E" would mislead, because the stand-in's
/// own copy may be up to date.
pub(crate) fn copy_on(names: &Names, replica: Replica) -> String {
    match replica.is_stand_in() {
        true => {
            format!("{}'s copy for {}", names.node(replica.holder), names.node(replica.primary))
        }
        false => names.node(replica.holder).to_string(),
    }
}

/// Names a replica's node, as in "B", or a stand-in, as in "E (for B)".
pub(crate) fn holder(names: &Names, replica: Replica) -> String {
    match replica.is_stand_in() {
        true => format!("{} (for {})", names.node(replica.holder), names.node(replica.primary)),
        false => names.node(replica.holder).to_string(),
    }
}

pub(crate) fn connections_failed(
    names: &Names,
    ask: RequestSubject<'_>,
    from: Endpoint,
    failed: &[NodeId],
    next: NodeId,
) -> String {
    let from = names.endpoint(from);
    let failed = named(names, failed);
    format!("{from} couldn't connect to {failed}. {} goes to {} next.", ask.of(), names.node(next))
}

pub(crate) const NOT_COORDINATED: &str = "No node began to count a quorum.";

/// Returns a sentence for screen readers that says how many answers a request's quorum needed, and which replicas counted.
pub(crate) fn quorum_result(names: &Names, needed: u8, replicas: &[Replica]) -> String {
    let holders = Vec::from_iter(replicas.iter().map(|replica| holder(names, *replica)));
    let only = if (1..usize::from(needed)).contains(&holders.len()) { "only " } else { "" };
    format!("The quorum needed {needed}, and {only}{} counted.", list(&holders))
}
