//! Reads the ring out of a stage's drawing.

use crate::depiction::{Hue, Mark, Point, Role, SpotTarget, Stage};
use std::collections::BTreeSet;

impl Stage {
    /// Returns the middle of the dot that marks the key on the ring. It is drawn after the tokens.
    pub(crate) fn key_dot(&self) -> Option<Point> {
        let shapes = self.drawing.above.iter().filter(|it| self.is_ring && it.hue == Hue::Accent);
        shapes.flat_map(|it| &it.marks).rev().find_map(|mark| match mark {
            Mark::Box { area, role, .. } if *role == Role::Solid.class() => Some(area.middle()),
            _ => None,
        })
    }

    /// Returns true if the walk from the key to its replicas is drawn.
    pub(crate) fn has_walk(&self) -> bool {
        let walk = Role::KeyWalk.class();
        self.drawing.marks().any(|it| matches!(it, Mark::Path { role, .. } if *role == walk))
    }

    /// Returns the nodes that have a token on the ring.
    pub(crate) fn token_owners(&self) -> BTreeSet<u16> {
        let owners = self.drawing.spots.iter().filter_map(|spot| match spot.target {
            SpotTarget::Node(node) => Some(node),
            _ => None,
        });
        owners.collect()
    }
}
