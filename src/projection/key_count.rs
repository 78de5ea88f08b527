//! Counts a node's keys in runs that have too many to name.

use crate::limits::KEYS_NAMED_MAX;
use crate::scene::KeyCount;
use crate::sim::world::{Host, World};

pub(super) fn has_many(world: &World) -> bool {
    world.names().key_count() > KEYS_NAMED_MAX
}

/// Counts the node's own copies, without those that it keeps for others. `None` in a run with few keys.
pub(super) fn of(world: &World, host: &Host) -> Option<KeyCount> {
    let are_carts = world.filled().is_used();
    has_many(world).then(|| KeyCount { keys: host.node.store().own_count(), are_carts })
}
