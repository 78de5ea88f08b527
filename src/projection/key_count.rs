//! Counts a node's keys in runs that have too many to name.

use crate::depiction::KeyCount;
use crate::dynamo::ids::NodeId;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::world::{Host, World};

/// Counts the keys that a node stores for itself, leaving out those that it keeps for other nodes. Returns `None` in a run
/// with few keys.
pub(super) fn of(world: &World, host: &Host) -> Option<KeyCount> {
    let are_carts = world.filled().is_used() || world.shop().is_some();
    world
        .names()
        .has_many_keys()
        .then(|| KeyCount { keys: host.node.store().own_count(), are_carts })
}

/// Returns how many keys a wiped node stores, and how many keys it's a replica of. Returns `None` once it has them all
/// again.
pub(super) fn after_wipe(history: &History, node: NodeId) -> Option<(usize, usize)> {
    let world = Some(history.world()).filter(|world| world.names().has_many_keys())?;
    let wipes =
        |command: &Command| matches!(command, Command::Wipe(nodes, None) if nodes.contains(&node));
    history.done().iter().find(|logged| wipes(&logged.command))?;
    let (stored, cluster) = (world.stored_keys(), world.cluster());
    // A filled cart counts even if every copy is gone.
    let existing = world.names().keys().filter(|(name, key)| {
        world.filled().covers(name) || stored.binary_search_by_key(&key.id, |it| it.id).is_ok()
    });
    let replicas =
        existing.map(|(_, key)| cluster.view.ring.primaries(key, cluster.policy.quorum.n));
    let due = replicas.filter(|replicas| replicas.contains(&node)).count();
    let has = world.node(node)?.store().own_count();
    (has < due).then_some((has, due))
}
