//! Seats each node's card next to its token, unless that would scatter a side of a partition.

use super::Facts;
use super::walk::turn;
use crate::checked::truncate;
use crate::dynamo::ring::Ring;
use crate::projection::layout::{Layout, Need, node_end};
use crate::scene::Area;

/// Returns each node's lowest token in turns, or `None` if so many have several that cards can't follow them.
pub(super) fn lowest_tokens(ring: &Ring, nodes: usize) -> Option<Vec<Option<f64>>> {
    if ring.tokens().len() * 2 > nodes * 3 {
        return None;
    }
    let mut turns = vec![None; nodes];
    for token in ring.tokens() {
        if let Some(own) = turns.get_mut(usize::from(token.owner.0)) {
            own.get_or_insert(turn(token.position));
        }
    }
    Some(turns)
}

/// The nodes clockwise, each with the direction in which it wants to sit, in turns.
pub(super) struct Order(Vec<(f64, usize)>);

impl Order {
    /// With several tokens per node, the nodes stay in the order of their names.
    pub fn of(facts: &Facts, layout: &Layout) -> Self {
        let count = layout.nodes.len();
        let evenly = || (0..count).map(|node| Some(node as f64 / count as f64)).collect();
        let now: Vec<Option<f64>> = lowest_tokens(&facts.ring, count).unwrap_or_else(evenly);
        let ends = facts.end_rings.each_ref().map(|ring| lowest_tokens(ring, count));
        // A node that came and went sits behind the node before it.
        let mut before = 0.0;
        let mut order: Vec<(f64, usize)> = Vec::new();
        for (node, now) in now.iter().enumerate() {
            before = now
                .or_else(|| ends.iter().flatten().find_map(|turns| turns[node]))
                .unwrap_or(before);
            order.insert(order.partition_point(|(turn, _)| *turn <= before), (before, node));
        }
        let side = |it: &(f64, usize)| layout.sides.side(node_end(it.1));
        // Starting at a border leaves a side that is already together as it is.
        let border = order.iter().position(|it| side(it) != side(&order[0]));
        let first = order.first().copied();
        order.rotate_left(border.unwrap_or(0));
        let mut together = Vec::new();
        for next in order {
            let last = together.iter().rposition(|it| side(it) == side(&next));
            together.insert(last.map_or(together.len(), |at| at + 1), next);
        }
        // The first node breaks ties between seatings, so it must stay the same.
        let first = together.iter().position(|it| Some(*it) == first);
        together.rotate_left(first.unwrap_or(0));
        Self(together)
    }

    /// Gives consecutive seats to the nodes that need at least `least`.
    pub fn assign(&self, layout: &Layout, seats: &[Area], least: Need) -> Vec<(usize, Area)> {
        let mut order = self.0.clone();
        order.retain(|(_, node)| layout.contents.needs[*node] >= least);
        // Spare seats go into the widest gap.
        let gap = |at: &usize| order[*at].0 - order[(at + order.len() - 1) % order.len()].0;
        let first =
            (0..order.len()).max_by_key(|at| truncate::<i64>(gap(at).rem_euclid(1.0) * 1_000.0));
        let first = first.filter(|_| order.len() < seats.len());
        order.rotate_left(first.unwrap_or(0));
        let count = seats.len();
        let angles: Vec<f64> =
            seats.iter().map(|seat| layout.turn_of(seat.middle().into())).collect();
        // Many seats are evenly spaced, so one node decides for all.
        let order_sample = &order[..order.len().min(if count > 32 { 1 } else { count })];
        let strain = |shift: &usize| {
            let aside = order_sample
                .iter()
                .zip(*shift..)
                .map(|((turn, _), seat)| turn - angles[seat % count]);
            // Rounding lets the first of two equally good rotations win on every platform.
            let squares: f64 = aside.map(|aside| (aside - aside.round()).powi(2)).sum();
            truncate::<i64>((squares * 200.0).round())
        };
        let shift = (0..count).min_by_key(strain).unwrap_or(0);
        order.iter().zip(shift..).map(|((_, node), seat)| (*node, seats[seat % count])).collect()
    }
}
