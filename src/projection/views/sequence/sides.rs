//! Draws partitions: each lane has its side's tint, and a line runs between neighbors of different sides.

use super::context::DiagramContext;
use super::labels::{PADDING, SMALL, width};
use super::lanes::Lane;
use super::painter::Painter;
use super::window::overlaps;
use crate::depiction::{Hue, Role};
use crate::projection::facts::key_trace::Partition;
use crate::projection::layout::{MARGIN, PointF};
use crate::projection::partition::{Split, ground};
use crate::projection::why::end;

/// A run of adjacent lanes that are on the same side of a partition.
struct Stripe {
    side: u16,
    top: f64,
    bottom: f64,
}

impl<'a> Painter<'a> {
    fn partitions(&self) -> Vec<&'a Partition> {
        self.context
            .key_trace
            .partitions
            .iter()
            .filter(|it| overlaps(it.span, &self.visible))
            .collect()
    }

    fn stripes(&self, partition: &Partition) -> Vec<Stripe> {
        let side_of = |lane: &Lane| {
            let mut sides = partition.sides.iter().zip(1..);
            sides
                .find(|(side, _)| side.iter().any(|it| end(*it) == lane.owner))
                .map(|(_, number)| number)
        };
        let (mut stripes, mut above) = (Vec::new(), None);
        let mut groups =
            self.lanes.all.chunk_by(|one, next| side_of(one) == side_of(next)).peekable();
        while let Some(group) = groups.next() {
            let edge = group[group.len() - 1].bottom();
            let bottom = groups.peek().map_or(edge + MARGIN, |next| edge.midpoint(next[0].top()));
            let top = above.replace(bottom).unwrap_or(group[0].top() - MARGIN);
            stripes.extend(side_of(&group[0]).map(|side| Stripe { side, top, bottom }));
        }
        stripes
    }

    /// Returns the y coordinates of a partition's lines, from the top down.
    pub fn lines(&self, partition: &Partition) -> Vec<f64> {
        self.stripes(partition)
            .windows(2)
            .filter(|pair| pair[0].side != pair[1].side)
            .map(|pair| pair[0].bottom)
            .collect()
    }

    pub fn draw_sides(&mut self) -> Split {
        let mut split = Split::default();
        for partition in self.partitions() {
            let (left, right) = self.window.clipped(partition.span);
            for Stripe { side, top, bottom } in self.stripes(partition) {
                let corners = [(left, top), (right, top), (right, bottom), (left, bottom)];
                let corners = corners.map(|it| PointF::from(self.ground.point(it)));
                split.grounds.push(ground(split.grounds.len(), side, &corners));
            }
            for y in self.lines(partition) {
                self.ground.line(&[(left, y), (right, y)], Role::DashedLine, Hue::Bad);
            }
        }
        split
    }

    pub fn label_partitions(&mut self) {
        for partition in self.partitions() {
            let (left, right) = self.window.clipped(partition.span);
            let text = self.context.partition(partition);
            let (width, lines) = (width(SMALL, &text), self.lines(partition));
            // Lost messages have their crosses on the line, so it takes the last free place.
            let mut start = right - PADDING - width;
            while start >= left && !self.note(&text, SMALL.hued(Hue::Bad), start, &lines) {
                start -= PADDING;
            }
        }
    }
}

impl DiagramContext<'_> {
    pub fn partition(self, partition: &Partition) -> String {
        self.layout.with_short_names(&partition.label)
    }
}
