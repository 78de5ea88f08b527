//! Seats each node's card next to its token, and each client on its side of a partition.

use super::Facts;
use super::walk::turn;
use crate::checked::truncate;
use crate::dynamo::ids::Endpoint;
use crate::dynamo::ring::Ring;
use crate::projection::layout::Layout;
use crate::projection::partition::{Groups, widest_gap};
use crate::scene::Area;
use crate::sim::world::World;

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

/// Returns the cards by node ID. With several tokens per node, they stay in the order of their names.
pub(super) fn by_token(facts: &Facts, layout: &Layout) -> Vec<Area> {
    let (seats, count) = (&layout.nodes, layout.nodes.len());
    let Some(now) = lowest_tokens(&facts.ring, count) else { return seats.clone() };
    let later = lowest_tokens(&facts.last_ring, count).unwrap_or_else(|| now.clone());
    // A node that has left keeps its place behind the node before it.
    let mut before = 0.0;
    let mut order: Vec<(f64, usize)> = Vec::new();
    for (node, (now, later)) in now.iter().zip(later).enumerate() {
        before = now.or(later).unwrap_or(before);
        order.insert(order.partition_point(|(turn, _)| *turn <= before), (before, node));
    }
    let angles: Vec<f64> = seats.iter().map(|seat| layout.turn_of(seat.middle().into())).collect();
    let strain = |shift: &usize| {
        let aside = order.iter().zip(*shift..).map(|((turn, _), seat)| turn - angles[seat % count]);
        // Rounding lets the first of two equally good rotations win on every platform.
        let squares: f64 = aside.map(|aside| (aside - aside.round()).powi(2)).sum();
        truncate::<i64>((squares * 200.0).round())
    };
    let shift = (0..count).min_by_key(strain).unwrap_or(0);
    let mut cards = seats.clone();
    for ((_, node), seat) in order.iter().zip(shift..) {
        cards[*node] = seats[seat % count];
    }
    cards
}

/// A partition that separates the first client from another.
#[derive(Debug, PartialEq)]
pub(super) struct Sides {
    /// The groups of those two clients.
    pair: [u16; 2],
    /// The group of each node, and then of each client.
    groups: Vec<Option<u16>>,
}

impl Sides {
    pub fn of(world: &World) -> Option<Self> {
        world.faults().cuts.first()?;
        let groups = Groups::of(world);
        let clients = || world.clients().iter().map(|it| groups.number(Endpoint::Client(it.id)));
        let first = clients().next()??;
        let other = clients().flatten().find(|group| *group != first)?;
        let nodes = world.hosts().iter().map(|it| groups.number(Endpoint::Node(it.node.id())));
        Some(Self { pair: [first, other], groups: nodes.chain(clients()).collect() })
    }

    /// Returns a layout in which a straight cut separates the two groups, if there is one.
    pub fn part(&self, facts: &Facts, layout: &Layout) -> Option<Layout> {
        let is_clean = |layout: &Layout| {
            let nodes = by_token(facts, layout);
            let [one, other] = self.pair.map(|side| {
                let cards = nodes.iter().chain(&layout.clients).zip(&self.groups);
                let own = cards.filter(|(_, group)| **group == Some(side));
                own.map(|(card, _)| *card).collect::<Vec<Area>>()
            });
            widest_gap(&one, &other).is_some()
        };
        let clients = self.groups[layout.nodes.len()..].iter();
        let is_with_first: Vec<bool> = clients.map(|group| *group == Some(self.pair[0])).collect();
        layout.parted(&is_with_first, &is_clean)
    }
}
