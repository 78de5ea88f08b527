//! Checks expectations about messages, membership, quorums and failure detection.

use super::Observed;
use super::comparison::FieldComparison;
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::MessageKind;
use crate::scenario::format::{Amount, BeliefWord, QuorumInForce};
use crate::sim::world::Health;
use std::collections::BTreeSet;

pub(super) fn messages(
    run: Observed<'_>,
    kind: Option<MessageKind>,
    count: Amount,
    comparison: &mut FieldComparison,
) {
    let summary = run.history.summary();
    let sent = summary.sent().iter();
    let counted = sent.filter(|(sent, _)| kind.is_none_or(|kind| **sent == kind));
    comparison.amount("count", counted.map(|(_, count)| *count).sum(), Some(count));
}

/// Checks that exactly `nodes` own tokens on the ring.
pub(super) fn members(run: Observed<'_>, nodes: &[NodeId], comparison: &mut FieldComparison) {
    let ring = &run.world().cluster().view.ring;
    let names = |nodes: BTreeSet<NodeId>| run.names(&nodes.into_iter().collect::<Vec<NodeId>>());
    let found = names(ring.tokens().iter().map(|token| token.owner).collect());
    comparison.of("members", &found, Some(&names(nodes.iter().copied().collect())));
}

pub(super) fn nodes_down(run: Observed<'_>, count: Amount, comparison: &mut FieldComparison) {
    let members = &run.world().cluster().view.members;
    let hosts = run.world().hosts().iter();
    let down =
        hosts.filter(|host| host.health == Health::Down && members.contains(&host.node.id()));
    comparison.amount("nodes_down", down.count() as u64, Some(count));
}

pub(super) fn quorum(
    run: Observed<'_>,
    expected: &QuorumInForce,
    comparison: &mut FieldComparison,
) {
    let quorum = run.world().cluster().policy.quorum;
    comparison.amount("n", quorum.n.into(), expected.n);
    comparison.amount("r", quorum.reads().into(), expected.r);
    comparison.amount("w", quorum.writes().into(), expected.w);
    comparison.of("overlap", &(quorum.overlap() > 0), expected.overlap.as_ref());
}

pub(super) fn knows(
    run: Observed<'_>,
    (node, peer): (NodeId, NodeId),
    is: BeliefWord,
    comparison: &mut FieldComparison,
) {
    let Some(node) = run.world().node(node) else {
        return comparison.fail("the node hasn't joined yet");
    };
    let host = run.world().hosts().iter().find(|host| host.node.id() == node.id());
    if host.is_some_and(|host| host.health == Health::Down) {
        return comparison.fail("the node is down");
    }
    let found = if !node.view().members.contains(&peer) {
        BeliefWord::NoMember
    } else if node.failure_detector().trusts(peer, run.at) {
        BeliefWord::Up
    } else {
        BeliefWord::Down
    };
    comparison.of("is", &found, Some(&is));
}
