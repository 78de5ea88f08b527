//! The rows of one cluster's chart, and each node's column in them.

use super::{Detail, LINE};
use crate::checked::narrow;
use crate::depiction::Area;
use crate::projection::block::{ALL, Block};
use crate::projection::layout::Layout;

/// A full queue is a square with this many dots on each side.
pub(super) const DOTS_IN_A_ROW: i32 = 5;
const BAR_MAX: f64 = 96.0;
/// The (minimum, preferred) heights of the row for dropped jobs. `QUEUE` and `DISC` give such pairs for the rows of queues
/// and node discs. The smallest disc is still large enough to press.
const DROPPED: (f64, f64) = (13.0, 17.0);
const QUEUE: (f64, f64) = (15.0, 45.0);
const DISC: (f64, f64) = (24.0, 28.0);
const TAG: f64 = 15.0;
/// The width of the legend beside the bars. The legend is shown only if the columns are at least `PITCH_WITH_KEY` apart.
const KEY: f64 = 62.0;
const PITCH_WITH_KEY: f64 = 30.0;

/// The areas of one chart's rows. Each row spans all columns. The row of an omitted caption has no height.
#[derive(Clone, Debug, Default)]
pub(super) struct Columns {
    pub title: Area,
    pub reason: Area,
    pub dropped: Area,
    pub queue: Area,
    pub bars: Area,
    names: Area,
    pub tags: Area,
    pub footer: Area,
    /// The width of the legend beside the rows, if there is room for it.
    pub key: Option<i32>,
    /// Whether the nodes' discs stand below the bars.
    pub has_discs: bool,
    pitch: i32,
    pub bar_width: i32,
}

impl Columns {
    pub(crate) fn with_discs() -> Self {
        Self { has_discs: true, ..Self::default() }
    }

    pub(crate) fn block(&mut self, layout: &Layout, detail: Detail, has_title: bool) -> Block<'_> {
        let row = |(least, most)| Block::leaf(0..=ALL, layout.units(least)..=layout.units(most));
        let caption = |is_shown| row(if is_shown { (LINE - 2.0, LINE + 3.0) } else { (0.0, 0.0) });
        let rows = vec![
            caption(has_title).at(&mut self.title),
            caption(detail.has_reason).at(&mut self.reason),
            row(DROPPED).at(&mut self.dropped),
            row(QUEUE).at(&mut self.queue),
            row((1.0, 3.0)),
            Block::leaf(0..=ALL, layout.units(detail.bars)..=ALL).at(&mut self.bars),
            row((2.0, 4.0)),
            row(if self.has_discs { DISC } else { (TAG, LINE) }).at(&mut self.names),
            row((TAG, LINE)).at(&mut self.tags),
            caption(detail.has_footer && self.has_discs).at(&mut self.footer),
        ];
        Block::column(0, rows)
    }

    /// Divides the chart's width into columns for `count` nodes, once its rows have been placed.
    pub(crate) fn divide(&mut self, layout: &Layout, count: usize) {
        let (count, width) = (narrow::<i32>(count).max(1), self.bars.width);
        self.key = Some(layout.units(KEY))
            .filter(|key| width - key >= count * layout.units(PITCH_WITH_KEY));
        self.pitch = ((width - self.key.unwrap_or(0)) / count).max(1);
        self.bar_width = (self.pitch * 3 / 4).clamp(1, layout.units(BAR_MAX));
    }

    /// Returns a column's part of a row.
    pub fn cell(&self, row: Area, column: i32) -> Area {
        Area { left: row.left + column * self.pitch, width: self.pitch, ..row }
    }

    pub fn bar(&self, column: i32) -> Area {
        let left = self.cell(self.bars, column).left + (self.pitch - self.bar_width) / 2;
        Area { left, width: self.bar_width, ..self.bars }
    }

    /// Returns the square below a bar, for its node's disc or name.
    pub fn name(&self, column: i32) -> Area {
        let side = self.names.height.min(self.pitch - self.pitch / 14);
        Area::around(self.cell(self.names, column).middle(), side, side)
    }
}
