//! Lays out rows and columns. A view says how small and how large each part may be, and flexbox places them, so
//! siblings never overlap. Lengths are tenths of a CSS pixel.

use crate::checked::truncate;
use crate::depiction::Area;
use std::ops::RangeInclusive;
use taffy::style_helpers::{TaffyMaxContent, length, percent};
use taffy::{
    AlignItems, FlexDirection, JustifyContent, NodeId, Size, Style, TaffyResult, TaffyTree,
};

/// A preferred length so large that a block takes all the room available.
pub(crate) const ALL: i32 = 100_000;
/// The most that a child block can claim when spare room is shared. Each child's share is proportional to how far it is
/// below its preferred length, up to this cap.
const WANT_MAX: i32 = 2_000;

#[derive(Clone, Copy)]
enum Axis {
    Across,
    Down,
}

/// A box in the layout: a leaf, or a row or column of child blocks. If the children leave spare room, they're centered.
pub(crate) struct Block<'a> {
    /// The block's least width and height, indexed by [`Axis`].
    least: [i32; 2],
    preferred: [i32; 2],
    axis: Axis,
    gap: i32,
    children: Vec<Self>,
    is_at_top: bool,
    area: Option<&'a mut Area>,
}

impl<'a> Block<'a> {
    /// Creates a block without children. Each range goes from the least to the preferred length.
    pub(crate) fn leaf(width: RangeInclusive<i32>, height: RangeInclusive<i32>) -> Self {
        let least = [*width.start(), *height.start()];
        let preferred = [least[0].max(*width.end()), least[1].max(*height.end())];
        Self {
            least,
            preferred,
            axis: Axis::Down,
            gap: 0,
            children: Vec::new(),
            is_at_top: false,
            area: None,
        }
    }

    pub(crate) fn fixed(width: i32, height: i32) -> Self {
        Self::leaf(width..=width, height..=height)
    }

    /// Creates a block without children that has this height, and is as wide as it can be.
    pub(crate) fn line(height: i32) -> Self {
        Self::leaf(0..=ALL, height..=height)
    }

    pub(crate) fn row(gap: i32, children: Vec<Self>) -> Self {
        Self::along(Axis::Across, gap, children)
    }

    pub(crate) fn column(gap: i32, children: Vec<Self>) -> Self {
        Self::along(Axis::Down, gap, children)
    }

    fn along(axis: Axis, gap: i32, mut children: Vec<Self>) -> Self {
        children.retain(|child| child.preferred != [0, 0]);
        let (main, cross) = (axis as usize, 1 - axis as usize);
        let total = |size: fn(&Self) -> [i32; 2]| {
            let mut total = [0, 0];
            for (child, at) in children.iter().zip(0..) {
                total[main] += size(child)[main] + gap * at.min(1);
                total[cross] = total[cross].max(size(child)[cross]);
            }
            total
        };
        let (least, preferred) = (total(|it| it.least), total(|it| it.preferred));
        Self { least, preferred, axis, gap, children, is_at_top: false, area: None }
    }

    /// Makes [`Self::arrange`] write this block's position and size to `area`.
    pub(crate) fn at(self, area: &'a mut Area) -> Self {
        Self { area: Some(area), ..self }
    }

    /// Aligns the block with the top of its row.
    pub(crate) fn at_top(self) -> Self {
        Self { is_at_top: true, ..self }
    }

    /// Lets the block take all spare room.
    pub(crate) fn filling(self) -> Self {
        Self { preferred: [ALL, ALL], ..self }
    }

    pub(crate) const fn least_width(&self) -> i32 {
        self.least[Axis::Across as usize]
    }

    /// Returns how much taller than `room` the block must be.
    pub(crate) fn overflow(&self, room: Area) -> i32 {
        (self.least[Axis::Down as usize] - room.height).max(0)
    }

    /// Lays out this block and its descendants in `room`. Returns how far they reach below `room`, which equals `overflow`.
    pub(crate) fn arrange(self, room: Area) -> i32 {
        let overflow = self.overflow(room);
        let size = [room.width, room.height + overflow];
        let (root, mut tree) = (Self { least: size, preferred: size, ..self }, TaffyTree::new());
        tree.disable_rounding();
        let placed = root.add_to(&mut tree, Axis::Down).and_then(|node| {
            tree.compute_layout(node, Size::MAX_CONTENT)?;
            root.read(&tree, node, room)
        });
        debug_assert!(placed.is_ok(), "taffy refuses only nodes of another tree");
        overflow
    }

    fn add_to(&self, tree: &mut TaffyTree, parent: Axis) -> TaffyResult<NodeId> {
        let size = |[width, height]: [i32; 2]| Size {
            width: length(width as f32),
            height: length(height as f32),
        };
        let (least, preferred) = (self.least[parent as usize], self.preferred[parent as usize]);
        let style = Style {
            flex_direction: match self.axis {
                Axis::Across => FlexDirection::Row,
                Axis::Down => FlexDirection::Column,
            },
            flex_basis: length(least as f32),
            flex_grow: (preferred - least).min(WANT_MAX) as f32,
            size: percent(1.0_f32),
            min_size: size(self.least),
            max_size: size(self.preferred),
            gap: length(self.gap as f32),
            align_items: AlignItems::CENTER,
            align_self: self.is_at_top.then_some(AlignItems::START),
            justify_content: JustifyContent::CENTER,
            ..Style::default()
        };
        let node = tree.new_leaf(style)?;
        for child in &self.children {
            let child = child.add_to(tree, self.axis)?;
            tree.add_child(node, child)?;
        }
        Ok(node)
    }

    fn read(self, tree: &TaffyTree, node: NodeId, parent: Area) -> TaffyResult<()> {
        let taffy::Layout { location, size, .. } = tree.layout(node)?;
        // Rounding down keeps neighbors apart. The small term absorbs the error of `f32`.
        let whole = |length: f32| truncate::<i32>(f64::from(length) + 0.01);
        let area = Area {
            left: parent.left + whole(location.x),
            top: parent.top + whole(location.y),
            width: whole(size.width),
            height: whole(size.height),
        };
        self.area.into_iter().for_each(|own| *own = area);
        for (at, child) in self.children.into_iter().enumerate() {
            child.read(tree, tree.child_at_index(node, at)?, area)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checked::narrow;
    use rand_core::RngCore;

    #[test]
    fn leaves_keep_their_sizes_and_stay_apart_inside_the_room() {
        let mut dice = rand_pcg::Pcg32::new(1, 1);
        let mut below = |end: u32| narrow::<i32>(dice.next_u32() % end);
        for _ in 0..300 {
            let (mut areas, mut sizes, mut rows) = ([Area::default(); 12], Vec::new(), Vec::new());
            for row in areas.chunks_mut(3) {
                let mut leaves = Vec::new();
                for area in row {
                    let [width, height] =
                        [1 + below(900), 1 + below(900)].map(|it| it..=it + below(3) * 700);
                    sizes.push((width.clone(), height.clone()));
                    leaves.push(Block::leaf(width, height).at(area));
                }
                rows.push(Block::row(below(50), leaves));
            }
            let mut room =
                Area { left: 30, top: 70, width: 3_000 + below(5_000), height: below(6_000) };
            room.height += Block::column(below(50), rows).arrange(room);
            for (at, (area, (width, height))) in areas.iter().zip(sizes).enumerate() {
                assert!(width.contains(&area.width) && height.contains(&area.height), "{area:?}");
                assert!(room.contains(*area) && areas[..at].iter().all(|it| !it.meets(*area)));
            }
        }
    }

    #[test]
    fn a_picture_takes_what_its_caption_leaves() {
        let (mut picture, room) =
            (Area::default(), Area { left: 0, top: 0, width: 900, height: 500 });
        let inner = Block::row(0, vec![Block::leaf(0..=ALL, 100..=ALL).at(&mut picture)]);
        assert_eq!(Block::column(10, vec![Block::line(40), inner]).arrange(room), 0);
        assert_eq!(picture, Area { top: 50, height: 450, ..room });
    }
}
