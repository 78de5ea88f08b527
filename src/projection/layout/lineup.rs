//! Nodes in rows that wrap.

use super::Layout;
use crate::checked::narrow;
use crate::depiction::Area;
use crate::dynamo::ids::NodeId;
use crate::projection::block::Block;
use std::ops::RangeInclusive;

#[derive(Default)]
pub(crate) struct Lineup(pub Vec<(NodeId, Area)>);

impl Lineup {
    pub(crate) fn add(&mut self, node: NodeId, width: i32, height: i32) {
        self.0.push((node, Area { left: 0, top: 0, width, height }));
    }

    /// Lines up the discs of all nodes that aren't in `shown`. The discs shrink to avoid a third row.
    pub(crate) fn of_others(layout: &Layout, shown: &[NodeId], room: i32) -> Self {
        let count = narrow::<i32>(layout.nodes.len() - shown.len());
        let gap = layout.units(4.0);
        let disc = (2 * room / (count + 2) - gap).clamp(2 * gap, layout.units(26.0));
        let mut all = Self::default();
        for node in (0..).map(NodeId).take(layout.nodes.len()).filter(|it| !shown.contains(it)) {
            all.add(node, disc, disc);
        }
        all
    }

    /// Returns the width of a single row.
    pub(crate) fn width(&self, gap: i32) -> i32 {
        self.0.iter().map(|(_, place)| place.width + gap).sum::<i32>() - gap
    }

    /// Lays out the items in rows. Each row is at most `room` wide, and `down` is the gap between rows. A single row
    /// spreads out as far as `gaps` allows.
    pub(crate) fn block(&mut self, room: i32, gaps: RangeInclusive<i32>, down: i32) -> Block<'_> {
        let spread = (room - self.width(0)) / (narrow::<i32>(self.0.len()) - 1).max(1);
        let gap = spread.clamp(*gaps.start(), *gaps.end());
        let (mut rows, mut row, mut free) = (Vec::new(), Vec::new(), room);
        for (_, place) in &mut self.0 {
            if place.width > free {
                rows.push(Block::row(gap, std::mem::take(&mut row)));
                free = room;
            }
            free -= place.width + gap;
            row.push(Block::fixed(place.width, place.height).at(place).at_top());
        }
        rows.push(Block::row(gap, row));
        Block::column(down, rows)
    }

    /// Copies the arranged discs into the layout.
    pub(crate) fn place(&self, layout: &mut Layout) {
        for (node, disc) in &self.0 {
            layout.nodes[usize::from(node.0)] = *disc;
        }
    }
}
