//! Places the labels of partitions and links where they cover nothing.

use super::layout::tenths;
use super::links;
use super::partition::{Groups, Split};
use super::route::Route;
use super::views::Arranged;
use crate::scene::{Area, CutLine, Drawing, GroupArea, Label, LinkMark, Mark, PartitionTag, Role};
use crate::sim::world::World;
use std::rc::Rc;

#[derive(Default)]
pub(super) struct Labels {
    /// The words in the middle of the ring.
    pub middle: Rc<Vec<Label>>,
    pub partition: Option<PartitionTag>,
    pub grounds: Vec<GroupArea>,
    pub collar: Vec<GroupArea>,
    /// The lines under the dashes of `cuts`.
    pub cut: Vec<Route>,
    pub cuts: Vec<CutLine>,
    pub links: Vec<LinkMark>,
    /// Areas that message labels must not cover.
    pub obstacles: Vec<Area>,
}

impl Labels {
    /// Arranges the labels for one step. A partition's tag takes the middle of the ring, unless that has a warning.
    pub fn of(world: &World, arranged: &Arranged, groups: &Groups) -> Self {
        let Arranged { layout, drawing, ring, .. } = arranged;
        let cards = layout.nodes.iter().chain(&layout.clients).copied();
        let mut obstacles: Vec<Area> = cards.chain(solid_parts(drawing)).collect();
        let mut split = Split::of(layout, groups, arranged.ground);
        let collar = ring.collar.as_ref().map_or_else(Vec::new, |it| split.fit_collar(it));
        let warns = ring.middle.iter().any(|text| text.role == Role::StatusBad.class());
        let side = tenths(2.0 * layout.radius);
        let inside = warns.then(|| Area::around(layout.center.point(), side, side));
        let partition = split.tag(&[&obstacles[..], inside.as_slice()].concat());
        let cuts = split.cuts(world, &obstacles);
        obstacles.extend(partition.as_ref().map(|tag| tag.area));
        let middle =
            if warns || partition.is_none() { Rc::clone(&ring.middle) } else { Rc::default() };
        let words = obstacles.len()..obstacles.len() + middle.len();
        obstacles.extend(middle.iter().map(|text| text.area));
        let links = links::marks(world, layout, &mut obstacles);
        // The words in the middle are hidden while a message passes.
        obstacles.drain(words);
        Self {
            middle,
            partition,
            grounds: split.grounds,
            collar,
            cut: split.cut,
            cuts,
            links,
            obstacles,
        }
    }
}

/// Returns the parts of a view that nothing may cover: its texts, its buttons and its upper boxes.
fn solid_parts(drawing: &Drawing) -> impl Iterator<Item = Area> {
    let texts = drawing.marks().filter_map(|mark| match mark {
        Mark::Text(label) => Some(label.area),
        Mark::Box { .. } | Mark::Path { .. } => None,
    });
    let boxes = drawing.above.iter().flat_map(|shape| &shape.marks).filter_map(|mark| match mark {
        Mark::Box { area, .. } => Some(*area),
        Mark::Text(_) | Mark::Path { .. } => None,
    });
    texts.chain(boxes).chain(drawing.buttons.iter().map(|button| button.area))
}
