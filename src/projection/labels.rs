//! The labels in and around the hash ring, cleared of each other, and what no message's label may cover.

use super::layout::Layout;
use super::partition::{self, Groups};
use super::{links, ring::RingDrawing};
use crate::scene::{Area, KeyMark, Label, LinkMark, PartitionTag};
use crate::sim::world::World;
use std::rc::Rc;

/// The labels of one step.
pub struct Labels {
    /// The key at its point; nothing where no key is shown.
    pub key: Option<Rc<KeyMark>>,
    /// Who keeps the key, in the middle of the ring.
    pub middle: Rc<Vec<Label>>,
    pub partition: Option<PartitionTag>,
    pub links: Vec<LinkMark>,
    /// What no message's label may cover.
    pub obstacles: Vec<Area>,
}

impl Labels {
    /// Arranges the labels of a step. A partition's tag takes the middle of the ring, and the key's own
    /// labels give way to it.
    #[must_use]
    pub fn of(
        world: &World,
        layout: &Layout,
        ring: &RingDrawing,
        groups: &Groups,
        has_key: bool,
    ) -> Self {
        let mut key = has_key.then(|| Rc::clone(&ring.mark));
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
        let mut obstacles: Vec<Area> = texts.chain(cards).chain(numbers).chain(tag).collect();
        let links = links::marks(world, layout, &mut obstacles);
        // The words in the ring give way to a passing message.
        obstacles.drain(..words);
        Self { key, middle, partition, links, obstacles }
    }
}
