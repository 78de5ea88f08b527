//! Chooses the nodes that a coordinator contacts (sections 4.3 and 4.6). Each suspected primary is replaced
//! by the next healthy node on the ring, which stores the copy with a hint naming the primary. As in
//! `riak_core_apl.erl`, live primaries come first, followed by stand-ins in the order of their primaries.
//! Riak can pick the same node twice, so losing one machine can lose two copies.

use crate::dynamo::failure_detector::Beliefs;
use crate::dynamo::ids::{Key, NodeId};
use crate::dynamo::policy::Repeats;
use crate::dynamo::quorum::put::AskedReplica;
use crate::dynamo::ring::Ring;
use crate::sort::Sorted;

/// The target of a replica request: either a primary or its stand-in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Replica {
    /// The node that holds the copy.
    pub holder: NodeId,
    /// The primary that the copy belongs to.
    pub primary: NodeId,
}

impl Replica {
    /// Creates a `Replica` for a primary that holds its own copy, with no stand-in.
    pub(crate) const fn own(node: NodeId) -> Self {
        Self { holder: node, primary: node }
    }

    pub(crate) fn is_stand_in(self) -> bool {
        self.holder != self.primary
    }
}

/// Returns the replicas to contact. `trusts` is the coordinator's failure detector. If `stand_ins` is `None`,
/// suspected primaries are left out instead of replaced.
pub(crate) fn plan(
    ring: &Ring,
    key: Key,
    n: u8,
    stand_ins: Option<Repeats>,
    trusts: impl Fn(NodeId) -> bool,
) -> Vec<Replica> {
    plan_avoiding(ring, key, n, stand_ins, trusts, None)
}

/// Returns the replicas to contact, like [`plan`]. Peers that `avoided` records as silent are the last choice for
/// stand-ins.
pub(crate) fn plan_avoiding(
    ring: &Ring,
    key: Key,
    n: u8,
    stand_ins: Option<Repeats>,
    trusts: impl Fn(NodeId) -> bool,
    avoided: Option<&Beliefs>,
) -> Vec<Replica> {
    let mut plan = Vec::with_capacity(usize::from(n));
    let mut missing = Vec::new();
    for primary in ring.primaries(key, n) {
        if trusts(primary) {
            plan.push(Replica::own(primary));
        } else {
            missing.push(primary);
        }
    }
    if let (Some(repeats), false) = (stand_ins, missing.is_empty()) {
        let healthy = ring.stand_ins(key, n, repeats).filter(|node| trusts(*node));
        let missing = missing.into_iter().zip(failed_last(healthy, avoided));
        plan.extend(missing.map(|(primary, holder)| Replica { holder, primary }));
    }
    plan
}

/// Picks a stand-in like [`next_stand_in`], but avoids the peers that `avoided` marks as silent. It picks one of those only
/// if no other is left.
pub(crate) fn next_stand_in_avoiding(
    ring: &Ring,
    key: Key,
    n: u8,
    (primary, repeats): (NodeId, Repeats),
    asked: &[AskedReplica],
    trusts: impl Fn(NodeId) -> bool,
    avoided: Option<&Beliefs>,
) -> Option<Replica> {
    if repeats == Repeats::Kept {
        let plan = plan_avoiding(ring, key, n, Some(repeats), trusts, avoided);
        return plan.into_iter().find(|replica| {
            replica.primary == primary && asked.iter().all(|one| one.replica != *replica)
        });
    }
    let is_free = |node: &NodeId| asked.iter().all(|one| one.replica.holder != *node);
    let free = ring.walk(key).skip(usize::from(n)).filter(|node| trusts(*node) && is_free(node));
    failed_last(free, avoided).next().map(|holder| Replica { holder, primary })
}

/// Moves the nodes that `avoided` records as silent to the end of `nodes`. Among them, the longest silent comes first. That
/// way, successive requests try each silent node in turn.
fn failed_last(
    mut nodes: impl Iterator<Item = NodeId>,
    avoided: Option<&Beliefs>,
) -> impl Iterator<Item = NodeId> {
    let mut sorted = Vec::new();
    if let Some(beliefs) = avoided {
        sorted.extend(&mut nodes);
        sorted.order_by_key(|node| beliefs.silent_since(*node));
    }
    sorted.into_iter().chain(nodes)
}
