//! Facts about the ring that several parts of the depiction share.

use crate::checked::narrow;
use crate::depiction::NodeColor;
use crate::dynamo::ids::{NodeId, Position};
use crate::dynamo::policy::Topology;
use crate::sim::world::World;

/// Number of node colors in the style sheet.
pub(super) const HUES: u16 = 8;

/// Returns true if keys are placed on a ring. They aren't with a single leader, because every node then stores every key
/// and nothing is hashed.
pub fn has_ring(world: &World) -> bool {
    world.cluster().policy.topology != Topology::SingleLeader
}

pub fn color(node: NodeId) -> NodeColor {
    NodeColor(narrow(node.0 % HUES))
}

/// Converts a ring position to turns, from 0 to 1.
pub(crate) fn turn(position: Position) -> f64 {
    // An `f64` has only 53 bits of precision.
    (position.0 >> 75) as f64 / (1_u64 << 53) as f64
}
