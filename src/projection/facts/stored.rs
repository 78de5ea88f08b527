//! Reads the store and ring data that only some views need. It's read on demand, and only here.

use super::Facts;
use crate::dynamo::ids::{Key, KeyId, NodeId};
use crate::dynamo::node::Node;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::projection::views::ViewMoment;
use crate::sim::world::World;
use crate::sort::Sorted;
use crate::text::page::ring::LogState;
use std::rc::Rc;

/// Returns a key's replicas in order of preference.
pub(crate) fn replicas(world: &World, key: Key) -> Vec<NodeId> {
    let cluster = world.cluster();
    cluster.view.ring.primaries(key, cluster.policy.quorum.n)
}

/// Returns the key's replicas, and every other node that ever stores the key or answers for it on this branch. That
/// includes the future, so that the nodes don't move in the picture between steps. They're in ring order, grouped by data
/// center.
pub(in crate::projection) fn holders(moment: ViewMoment<'_>, facts: &Facts) -> Vec<NodeId> {
    let ViewMoment { index, history, selection, .. } = moment;
    let edge = history.edge_world();
    // The key may not be in use yet at the cursor.
    let key = edge.names().key_or_unused(&selection.key);
    let mut holders = Vec::new();
    let mut add = |node: NodeId| {
        if usize::from(node.0) < facts.nodes.len() && !holders.contains(&node) {
            holders.push(node);
        }
    };
    moment.extras.focus.holders.iter().copied().for_each(&mut add);
    for world in [history.beginning(), edge, history.world()] {
        replicas(world, key).into_iter().for_each(&mut add);
    }
    for request in index.ledger.iter().filter(|it| it.key == key.id) {
        request.stores.iter().for_each(|it| add(it.node));
        request.answered.iter().for_each(|it| add(it.holder));
        if let Some(node) = request.coordinator
            && !request.hinted.is_empty()
        {
            add(node);
        }
    }
    facts.nodes.iter().filter(|row| row.is_holder()).for_each(|row| add(NodeId(row.glyph.id)));
    let walk: Vec<NodeId> = edge.cluster().view.ring.walk(key).collect();
    holders.order_by_key(|node| walk.iter().position(|it| it == node).unwrap_or(usize::MAX));
    // Where every node is a replica, the hash would only shuffle the order in which the author named them.
    if replicas(edge, key).len() == edge.hosts().len() && !moment.extras.purpose.is_lesson() {
        holders.order();
    }
    if let Some(all) = edge.several_centers() {
        holders.order_by_key(|node| all.center_of(*node));
    }
    holders
}

pub(crate) fn own_copy(world: &World, node: NodeId, key: KeyId) -> Option<&Rc<Record>> {
    world.node(node)?.store().get(key, Replica::own(node))
}

/// Returns a node's copies of a key: the one that it answers with, and the hinted ones that it keeps for other nodes.
pub(crate) fn copies(world: &World, node: NodeId, key: KeyId) -> Vec<&Rc<Record>> {
    let Some(node) = world.node(node) else { return Vec::new() };
    let hinted = node.store().hinted().filter(|(_, of, _)| *of == key).map(|(.., copy)| copy);
    world.copy_in_use(node, key).into_iter().chain(hinted).collect()
}

/// Returns the Paxos proposal that a node has accepted, but not seen committed.
pub(in crate::projection) fn unfinished_on(
    moment: ViewMoment<'_>,
    node: NodeId,
) -> Option<&Record> {
    let acceptor = moment.history.world().node(node)?.store().acceptor(moment.key.id)?;
    acceptor.unfinished().map(AsRef::as_ref)
}

/// Returns the position of the newest log entry that a node has applied, and how that compares with the leader's.
pub(crate) fn log(node: &Node, leader: &Node) -> (u64, LogState) {
    let [own, end] = [node, leader]
        .map(|it| it.store().own().map(|(_, copy)| copy.log_position).max().unwrap_or(0));
    let state = match node.store().writes_beyond(leader.store()) {
        _ if node.id() == leader.id() => LogState::Leads,
        0 if own < end => LogState::Behind(end - own),
        0 => LogState::UpToDate,
        extra => LogState::Diverged(extra),
    };
    (own, state)
}
