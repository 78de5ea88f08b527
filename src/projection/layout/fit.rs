//! Picks the size of the text and the level of detail, in the same way for every view.

use super::{Layout, MARGIN};
use crate::projection::block::Block;

/// The usual font size at scale 1, in CSS pixels.
const LETTERS: f64 = 12.0;

/// A function that lays out a view at the level of detail with the given index, and returns whether everything fits.
type Placer<'a> = dyn FnMut(&mut Layout, usize) -> bool + 'a;

impl Layout {
    /// Lays out the view at the first level of detail that fits. `place` tries one level from `details`, and its result is
    /// returned with the layout. Only the first `roomy` levels are tried with larger text. If no level fits, the stage
    /// grows taller by as little as it can. Returns `None` if the stage is too narrow.
    pub(crate) fn fit<D: Copy, T>(
        &self,
        details: &[D],
        roomy: usize,
        place: impl Fn(&mut Self, D) -> Option<T>,
    ) -> Option<(Self, T)> {
        let mut parts = None;
        let layout = self.search(details.len(), roomy, &mut |layout, at| {
            parts = place(layout, details[at]);
            parts.is_some()
        });
        layout.zip(parts)
    }

    /// Tries ever smaller scales with each of `count` levels of detail, and returns the first layout that fits. Above the
    /// preferred scale, it tries only the first `roomy` levels. The last call of `place` is always for the returned layout.
    fn search(&self, count: usize, roomy: usize, place: &mut Placer<'_>) -> Option<Self> {
        let mut attempt = |scale, at, may_grow| {
            let mut layout = Self { scale, may_grow, ..self.clone() };
            layout.region = layout.stage().grown(-layout.units(MARGIN));
            place(&mut layout, at).then_some(layout)
        };
        let [least, wanted, largest] = self.scales();
        let down = |from: f64, to: f64| {
            (0..).map(move |step| from - 0.1 * f64::from(step)).take_while(move |it| *it > to)
        };
        for scale in down(largest, wanted).chain(down(wanted, least)).chain([least]) {
            let mut tried = 0..if scale > wanted { roomy } else { count };
            if let Some(layout) = tried.find_map(|at| attempt(scale, at, false)) {
                return Some(layout);
            }
        }
        let grown = (0..count).filter_map(|at| Some((attempt(least, at, true)?.size.height, at)));
        let (_, at) = grown.min()?;
        attempt(least, at, true)
    }

    /// Returns the largest scale for text. It grows with the stage, and faster on a projector.
    pub(crate) fn full_scale(&self) -> f64 {
        let growth = |width: f64, height: f64| {
            (f64::from(self.size.width) / width).min(f64::from(self.size.height) / height) / 10.0
        };
        let wanted = if self.is_desk {
            growth(810.0, 470.0).min(1.8)
        } else if self.is_large && self.least_letters == 0.0 {
            growth(390.0, 380.0)
        } else {
            growth(560.0, 430.0).min(1.8)
        };
        wanted.max(self.least_letters / LETTERS).max(1.0)
    }

    /// Returns three scales: the smallest, the preferred one and the largest. Detail is dropped before the text shrinks
    /// below the preferred one.
    fn scales(&self) -> [f64; 3] {
        let least = (self.least_letters / LETTERS).max(1.0);
        let largest = self.full_scale();
        let is_free = self.is_large && self.least_letters == 0.0;
        [least, if is_free { least.max(0.9 * largest) } else { least }, largest]
    }

    /// Places a block in the region. Returns `None` if it doesn't fit.
    pub(crate) fn arrange(&mut self, block: Block<'_>) -> Option<()> {
        let is_low_enough = self.may_grow || block.overflow(self.region) == 0;
        (is_low_enough && block.least_width() <= self.region.width)
            .then(|| self.grow(block.arrange(self.region)))
    }

    pub(crate) fn grow(&mut self, by: i32) {
        self.size.height += by;
        self.region.height += by;
    }
}
