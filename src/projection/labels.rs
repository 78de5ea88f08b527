//! Places the labels in and around the hash ring without overlaps.

use super::layout::Layout;
use super::partition::{self, Groups};
use super::{links, ring::RingDrawing};
use crate::scene::{Area, Drawing, KeyMark, Label, LinkMark, Mark, PartitionTag};
use crate::sim::world::World;
use std::rc::Rc;

pub struct Labels {
    pub key: Option<Rc<KeyMark>>,
    /// The list of replicas in the middle of the ring.
    pub middle: Rc<Vec<Label>>,
    pub partition: Option<PartitionTag>,
    pub links: Vec<LinkMark>,
    /// Areas that message labels must not cover.
    pub obstacles: Vec<Area>,
}

impl Labels {
    /// Arranges the labels for one step. A partition tag takes the middle of the ring and hides any key
    /// labels it overlaps.
    #[must_use]
    pub fn of(
        world: &World,
        layout: &Layout,
        ring: &RingDrawing,
        drawing: &Drawing,
        groups: &Groups,
        has_key: bool,
    ) -> Self {
        let mut key = ring.mark.clone().filter(|_| has_key);
        let numbers: Vec<Area> = ring.band.numbers.iter().map(|number| number.area).collect();
        let partition = partition::tag(world, layout, groups, &numbers);
        let is_free = partition.is_none() && has_key;
        let middle = if is_free { Rc::clone(&ring.kept_by) } else { Rc::default() };
        if let (Some(key), Some(tag)) = (&mut key, &partition)
            && key.labels.iter().any(|label| label.area.meets(tag.area))
        {
            Rc::make_mut(key).labels.clear();
        }
        let cards = layout.nodes.iter().chain(&layout.clients).copied();
        let texts = key.iter().flat_map(|key| &key.labels).chain(&*middle).map(|text| text.area);
        let tag = partition.as_ref().map(|tag| tag.area);
        let words = texts.clone().count();
        let mut obstacles: Vec<Area> =
            texts.chain(cards).chain(numbers).chain(tag).chain(solid_parts(drawing)).collect();
        let links = links::marks(world, layout, &mut obstacles);
        // The ring's labels aren't obstacles: they're hidden while a message passes.
        obstacles.drain(..words);
        Self { key, middle, partition, links, obstacles }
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
