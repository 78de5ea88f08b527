//! Divides a chart's room into rows and columns. Rows of text give way first if the room is low.

use super::{LINE, take_bottom, take_top};
use crate::checked::narrow;
use crate::projection::layout::Layout;
use crate::scene::{Area, Point};

/// A full queue is a square with this many dots on each side.
pub(super) const DOTS_IN_A_ROW: i32 = 5;
const PITCH_MAX: f64 = 120.0;
const BAR_MAX: f64 = 76.0;
const DOT_PITCH_MAX: f64 = 9.0;
const DISC_MAX: f64 = 28.0;
/// The smallest disc that is large enough to press, in tenths of a CSS pixel.
const DISC_LEAST: i32 = 240;
/// The width of the words beside the bars, and the least pitch that leaves room for them.
const KEY: f64 = 62.0;
const PITCH_WITH_KEY: f64 = 30.0;

/// Each row spans all columns. A row without room has no height.
pub(super) struct Columns {
    pub headings: Vec<Area>,
    pub dropped: Area,
    pub queue: Area,
    pub bars: Area,
    names: Area,
    pub tags: Area,
    pub footer: Area,
    /// The width of the words beside the rows, if there is room for them.
    pub key: Option<i32>,
    /// Whether the nodes' cards stand below the bars.
    pub has_cards: bool,
    pitch: i32,
    pub bar_width: i32,
}

impl Columns {
    pub fn new(
        layout: &Layout,
        mut room: Area,
        count: usize,
        headings: i32,
        has_cards: bool,
    ) -> Self {
        let (count, line, whole) = (narrow::<i32>(count).max(1), layout.units(LINE), room.height);
        let given =
            |height: i32, least_lines: i32| if whole >= least_lines * line { height } else { 0 };
        let heading = |at: i32| take_top(&mut room, given(line * 9 / 8, 4 + 3 * at));
        let headings = (0..headings).map(heading).collect();
        let footer = take_bottom(&mut room, if has_cards { given(line, 10) } else { 0 });
        let has_key = room.width - layout.units(KEY) >= count * layout.units(PITCH_WITH_KEY)
            && whole >= 7 * line;
        let key_width = if has_key { layout.units(KEY) } else { 0 };
        let pitch = ((room.width - key_width) / count).clamp(1, layout.units(PITCH_MAX));
        let key = has_key.then_some(key_width);
        room.width = pitch * count;
        let tags = take_bottom(&mut room, given(line * 7 / 8, 7));
        let disc = layout.units(DISC_MAX).min(whole / 9).max(DISC_LEAST).min(pitch - pitch / 14);
        let names = take_bottom(&mut room, if has_cards { disc } else { line }.min(whole / 2));
        take_bottom(&mut room, layout.units(4.0).min(whole / 20));
        let bar_width = (pitch * 3 / 4).clamp(1, layout.units(BAR_MAX));
        let dropped = take_top(&mut room, given(line * 7 / 8, 6));
        let square =
            bar_width.min(DOTS_IN_A_ROW * layout.units(DOT_PITCH_MAX)).min(room.height * 2 / 7);
        let queue = take_top(&mut room, square);
        take_top(&mut room, square / 16);
        Self {
            headings,
            dropped,
            queue,
            bars: room,
            names,
            tags,
            footer,
            key,
            has_cards,
            pitch,
            bar_width,
        }
    }

    /// Returns a column's part of a row.
    pub fn cell(&self, row: Area, column: i32) -> Area {
        Area { left: row.left + column * self.pitch, width: self.pitch, ..row }
    }

    pub fn bar(&self, column: i32) -> Area {
        let left = self.cell(self.bars, column).left + (self.pitch - self.bar_width) / 2;
        Area { left, width: self.bar_width, ..self.bars }
    }

    /// Returns the square below a bar, for its node's card or name.
    pub fn name(&self, column: i32) -> Area {
        let middle: Point = self.cell(self.names, column).middle();
        let side = self.names.height.min(self.pitch);
        Area::around(middle, side, side)
    }
}
