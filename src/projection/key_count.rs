//! Counts a node's keys in runs that have too many to name.

use crate::scene::KeyCount;
use crate::sim::world::{Host, World};

/// Counts the node's own copies, without those that it keeps for others. `None` in a run with few keys.
pub(super) fn of(world: &World, host: &Host) -> Option<KeyCount> {
    let are_carts = world.filled().is_used() || world.shop().is_some();
    world
        .names()
        .has_many_keys()
        .then(|| KeyCount { keys: host.node.store().own_count(), are_carts })
}
