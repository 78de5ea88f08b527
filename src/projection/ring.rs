//! Facts about the ring that several parts of the scene share.

use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Topology;
use crate::scene::NodeColor;
use crate::sim::world::World;

/// Number of node colors in the style sheet.
const HUES: u16 = 8;

/// Returns false with a single leader: every node stores every key, so nothing is hashed.
pub fn has_ring(world: &World) -> bool {
    world.cluster().policy.topology != Topology::SingleLeader
}

#[must_use]
pub fn color(node: NodeId) -> NodeColor {
    NodeColor(u8::try_from(node.0 % HUES).unwrap_or(0))
}
