//! The part of a tree that fits on the stage. A deep tree shows four levels, which follow the comparison down.

use super::pair::Pair;
use crate::depiction::TreePlace;
use crate::dynamo::merkle::Shape;
use std::ops::Range;

/// The most leaves of a tree that is drawn whole.
const LEAVES_MAX: u32 = 16;
/// The number of levels shown of a Merkle tree that is too large to draw whole.
const LEVELS: u8 = 4;

pub(super) struct Window {
    pub shape: Shape,
    top: TreePlace,
    pub levels: Range<u8>,
}

impl Window {
    pub(super) fn of(pair: &Pair<'_>) -> Self {
        let shape = pair.shape();
        if shape.leaves() <= LEAVES_MAX {
            return Self { shape, top: TreePlace::default(), levels: 0..shape.levels() };
        }
        let opened = pair.comparison.and_then(|it| {
            let exchange = &it.state.exchange;
            let mut compared = exchange.compared().iter();
            compared.rfind(|it| it.remote != exchange.local().hash_at(it.level, it.index))
        });
        let (level, index) = opened.map_or((0, 0), |it| (it.level, it.index));
        let first = (level + 2).min(shape.levels()).saturating_sub(LEVELS);
        let top = TreePlace { level: first, index: index / shape.nodes_on(level - first) };
        Self { shape, top, levels: first..first + LEVELS }
    }

    /// Returns the indexes shown on a level.
    pub(super) fn row(&self, level: u8) -> Range<u32> {
        let count = self.shape.nodes_on(level - self.top.level);
        self.top.index * count..(self.top.index + 1) * count
    }

    pub(super) fn shows(&self, place: TreePlace) -> bool {
        self.levels.contains(&place.level) && self.row(place.level).contains(&place.index)
    }

    pub(super) fn places(&self) -> impl Iterator<Item = TreePlace> {
        let row = |level| self.row(level).map(move |index| TreePlace { level, index });
        self.levels.clone().flat_map(row)
    }

    pub(super) fn is_whole(&self) -> bool {
        self.levels == (0..self.shape.levels())
    }

    pub(super) fn is_leaf(&self, place: TreePlace) -> bool {
        place.level + 1 == self.shape.levels()
    }

    pub(super) fn parent(&self, place: TreePlace) -> Option<TreePlace> {
        let index = place.index / u32::from(self.shape.width());
        (place != self.top).then(|| TreePlace { level: place.level - 1, index })
    }
}
