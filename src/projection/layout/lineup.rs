//! Cards in rows that wrap, with each side of a partition together.

use super::Layout;
use crate::checked::narrow;
use crate::dynamo::ids::Endpoint;
use crate::projection::block::Block;
use crate::scene::Area;
use std::ops::RangeInclusive;

#[derive(Default)]
pub(crate) struct Lineup(Vec<(Endpoint, Area)>);

impl Lineup {
    pub(crate) fn add(&mut self, layout: &Layout, end: Endpoint, (width, height): (i32, i32)) {
        let side = |end| layout.sides.side(end).unwrap_or(u16::MAX);
        let at = self.0.partition_point(|(other, _)| side(*other) <= side(end));
        self.0.insert(at, (end, Area { left: 0, top: 0, width, height }));
    }

    /// Returns the width of a single row.
    pub(crate) fn width(&self, gap: i32) -> i32 {
        self.0.iter().map(|(_, card)| card.width + gap).sum::<i32>() - gap
    }

    /// Describes rows no wider than `room`, `down` apart. A single row spreads out as far as `gaps` allows.
    pub(crate) fn block(&mut self, room: i32, gaps: RangeInclusive<i32>, down: i32) -> Block<'_> {
        let spread = (room - self.width(0)) / (narrow::<i32>(self.0.len()) - 1).max(1);
        let gap = spread.clamp(*gaps.start(), *gaps.end());
        let (mut rows, mut row, mut free) = (Vec::new(), Vec::new(), room);
        for (_, card) in &mut self.0 {
            if card.width > free {
                rows.push(Block::row(gap, std::mem::take(&mut row)));
                free = room;
            }
            free -= card.width + gap;
            row.push(Block::fixed(card.width, card.height).at(card));
        }
        rows.push(Block::row(gap, row));
        Block::column(down, rows)
    }

    /// Copies the arranged cards into the layout.
    pub(crate) fn seat(&self, layout: &mut Layout) {
        for (end, card) in &self.0 {
            match end {
                Endpoint::Node(node) => layout.nodes[usize::from(node.0)] = *card,
                Endpoint::Client(client) => layout.clients[usize::from(client.0)] = *card,
            }
        }
    }
}
