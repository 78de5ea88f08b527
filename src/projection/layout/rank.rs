//! Nodes in one row, with messages arcing above it. A holder's column has room for carts, and the other nodes stand
//! at the end. Sizes are in unscaled CSS pixels.

use super::{Layout, Lineup};
use crate::checked::narrow;
use crate::depiction::{Area, Point};
use crate::dynamo::ids::NodeId;
use crate::projection::pieces::cart_stack::Flank;
use crate::projection::pieces::{GAP, GAP_SMALL};

/// The minimum column width for a node that holds the key. If the column would get much narrower, the nodes without a copy
/// leave the row.
const COLUMN_MIN: f64 = 75.0;
/// The maximum column width for a node that holds the key.
const COLUMN_MAX: f64 = 190.0;
/// The column width of a node that doesn't hold the key.
const NARROW: f64 = 33.0;
/// The extra column width for a power button.
const BUTTON: f64 = 24.0;
/// The least width around a node's disc that has room for a power button. A narrower space is kept entirely for carts.
pub(crate) const STALL_WITH_BUTTON: f64 = 146.0;

/// The room reserved around one node's disc, for its carts and its note.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Stall {
    /// The area that is tinted in the color of the node's side during a partition.
    pub ground: Area,
    /// The room for the node's carts and its note.
    pub cart_stack: Area,
    pub flank: Flank,
}

pub(crate) struct Rank {
    holders: Vec<NodeId>,
    others: Vec<NodeId>,
    /// The nodes that are drawn above the row because it has no room for them. None of them holds the key.
    pub above: Lineup,
    /// The column width of a node that holds the key.
    pub pitch: i32,
    /// The column width of a node that doesn't hold the key.
    narrow: i32,
}

impl Rank {
    pub(crate) fn of(layout: &Layout, holders: &[NodeId]) -> Self {
        let room = layout.region.width;
        let mut above = Lineup::of_others(layout, holders, room);
        let share = |each: i32| {
            (room - each * narrow::<i32>(above.0.len())) / narrow::<i32>(holders.len()).max(1)
        };
        let [least, most] = [NARROW, NARROW + BUTTON].map(|it| layout.units(it));
        // A projector's smallest type is larger.
        let wanted = layout.units(if layout.is_large { COLUMN_MIN + 12.0 } else { COLUMN_MIN });
        let narrow = match share(least) >= wanted.min(share(0) * 9 / 10) {
            true if share(most) >= layout.units(104.0) => most,
            true => least,
            false => 0,
        };
        let pitch = share(narrow).min(layout.units(COLUMN_MAX));
        let others =
            if narrow > 0 { above.0.drain(..).map(|(node, _)| node).collect() } else { Vec::new() };
        Self { holders: holders.to_vec(), others, above, pitch, narrow }
    }

    pub(crate) fn width(&self) -> i32 {
        self.pitch * narrow::<i32>(self.holders.len())
            + self.narrow * narrow::<i32>(self.others.len())
    }

    /// Centers the row of nodes in `room`. The nodes' discs are at the top of `room`, and at most `disc` high.
    pub(crate) fn place(&self, layout: &mut Layout, room: Area, disc: i32, flank: Flank) {
        self.above.place(layout);
        let mut left = room.middle().x - self.width() / 2;
        for node in &self.holders {
            layout.place_in_stall(*node, Area { left, width: self.pitch, ..room }, disc, flank);
            left += self.pitch;
        }
        for node in &self.others {
            layout.place_in_stall(
                *node,
                Area { left, width: self.narrow, ..room },
                disc,
                Flank::Below,
            );
            let placed = &layout.nodes[usize::from(node.0)];
            let size = placed.width.min((self.narrow * 3 / 5).max(layout.units(28.0)));
            layout.nodes[usize::from(node.0)] = Area::around(placed.middle(), size, size);
            left += self.narrow;
        }
    }
}

impl Layout {
    /// Puts a node's disc at the top of `room`, and leaves the rest of `room` to the node's cart stack.
    pub(crate) fn place_in_stall(&mut self, node: NodeId, room: Area, disc: i32, flank: Flank) {
        let gap = self.units(GAP - 1.0);
        let edge = self
            .units(if room.width < self.units(COLUMN_MIN) { GAP_SMALL } else { GAP - 1.0 })
            .min(room.width / 12);
        let size = disc.min(room.width - 2 * edge);
        let mut middle = Point { y: room.top + disc / 2, ..room.middle() };
        let cart_stack = if flank == Flank::Below {
            Area {
                left: room.left + edge,
                top: room.top + disc + gap,
                width: room.width - 2 * edge,
                height: room.height - disc - gap,
            }
        } else {
            let has_button = self.is_desk && room.width >= self.units(STALL_WITH_BUTTON);
            middle.x = room.left
                + size / 2
                + self.units(if has_button { BUTTON } else { GAP_SMALL + 1.0 });
            let left = middle.x + size / 2 + self.units(GAP);
            Area { left, width: room.right() - left - self.units(GAP_SMALL), ..room }
        };
        let ground = Area { top: room.top - gap, height: room.height + gap * 3 / 2, ..room };
        self.nodes[usize::from(node.0)] = Area::around(middle, size, size);
        self.stalls[usize::from(node.0)] = Some(Stall { ground, cart_stack, flank });
    }

    /// Extends the stage and every stall (a node's room for its carts) downward by `by`. No disc moves.
    pub(crate) fn deepen_stalls(&mut self, by: i32) {
        for stall in self.stalls.iter_mut().flatten() {
            stall.cart_stack.height += by;
            stall.ground.height += by;
        }
        self.grow(by);
    }

    /// Returns the background area around a node. During a partition, it's tinted in the color of the node's side.
    pub(crate) fn ground(&self, node: usize) -> Area {
        let disc = self.nodes[node];
        self.stalls[node].map_or(disc.grown(disc.width / 6), |it| it.ground)
    }
}
