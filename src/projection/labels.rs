//! Places the labels of partitions and links where they cover nothing.

use super::links;
use super::partition::{Groups, Split};
use super::route::Route;
use super::views::Arranged;
use crate::scene::{Area, CutLine, Drawing, GroupArea, LinkMark, Mark, PartitionTag};
use crate::sim::world::World;

#[derive(Default)]
pub(super) struct Labels {
    pub partition: Option<PartitionTag>,
    pub grounds: Vec<GroupArea>,
    /// The lines under the dashes of `cuts`.
    pub cut: Vec<Route>,
    pub cuts: Vec<CutLine>,
    pub links: Vec<LinkMark>,
    /// Areas that message labels must not cover.
    pub obstacles: Vec<Area>,
}

impl Labels {
    pub fn of(world: &World, arranged: &Arranged, groups: &Groups) -> Self {
        let mut labels = match &arranged.ring {
            Some(ring) => Self {
                partition: ring.tag.clone(),
                grounds: ring.backdrop.grounds.clone(),
                cuts: ring.cuts.clone(),
                obstacles: ring.obstacles.clone(),
                ..Self::default()
            },
            None => Self::among_cards(world, arranged, groups),
        };
        labels.links = links::marks(world, arranged, &mut labels.obstacles);
        labels
    }

    fn among_cards(world: &World, arranged: &Arranged, groups: &Groups) -> Self {
        let Arranged { layout, drawing, .. } = arranged;
        let cards = layout.nodes.iter().chain(&layout.clients).copied();
        let mut obstacles: Vec<Area> = cards.chain(solid_parts(drawing)).collect();
        let split = Split::of(layout, groups, arranged.ground);
        let partition = split.tag(&obstacles);
        let cuts = split.cuts(world, &obstacles);
        obstacles.extend(partition.as_ref().map(|tag| tag.area));
        Self {
            partition,
            grounds: split.grounds,
            cut: split.cut,
            cuts,
            links: Vec::new(),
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
