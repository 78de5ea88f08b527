//! Divides the stage between the ring and the bars. Each node's card becomes the disc at the start of its bar.

use crate::checked::narrow;
use crate::projection::layout::{Layout, MARGIN, clients, tenths};
use crate::scene::{Area, CardForm, Point};

/// The ring's and the bars' room at which the scale is 1. Like all sizes below, it's in unscaled CSS pixels.
const ORDINARY: (f64, f64) = (660.0, 440.0);
const SCALE_MAX: f64 = 1.35;
/// The view's smallest font size.
pub(super) const LETTERS: f64 = 12.0;
/// The space outside the ring, for the tokens' letters.
pub(super) const RIM: f64 = 22.0;
/// The space left of the discs, where messages between nodes travel.
const LANE: f64 = 22.0;
/// The height of the title above the bars, and of the fair share's label below them.
pub(super) const LINE: f64 = 20.0;
const NOTE: f64 = 46.0;
const ROW_MAX: f64 = 44.0;
const DISC_MAX: f64 = 30.0;
const COLUMN_LEAST: f64 = 84.0;
/// The lowest row whose disc is large enough to press, in tenths of a CSS pixel.
const ROW_LEAST: i32 = 260;

/// The bars' part of the stage.
pub(super) struct Chart {
    pub title: Area,
    /// By node ID. Each starts with the node's disc.
    pub rows: Vec<Area>,
    pub disc: i32,
    /// The space for a comparison, if the rows leave any.
    pub note: Option<Area>,
}

impl Chart {
    pub(super) fn disc(&self, row: Area) -> Area {
        Area::around(Point { x: row.left + self.disc / 2, ..row.middle() }, self.disc, self.disc)
    }
}

/// Also returns the legend's line.
pub(super) fn place(around_ring: &Layout, rows: usize) -> (Layout, Chart, Area) {
    // Any form but `Dot` lets messages go around the discs between their ends.
    let mut layout = Layout { form: CardForm::Count, ..around_ring.clone() };
    let room = below_clients(&mut layout);
    let rows = narrow::<i32>(rows);
    let (ring, bars) = if room.height * 10 > room.width * 11 {
        let wanted = rows * layout.units(30.0) + layout.units(2.0 * LINE + NOTE);
        let height = wanted.min(room.height / 2);
        let below = Area { top: room.bottom() - height, height, ..room };
        (Area { height: room.height - height, ..room }, below)
    } else {
        let width = room.height.min(room.width * 57 / 100);
        let rest = (room.width - width).min(layout.units(420.0));
        let left = room.left + (room.width - width - rest) / 2;
        (Area { left, width, ..room }, Area { left: left + width, width: rest, ..room })
    };
    let height = layout.units(LINE).min(ring.height / 8);
    let ring = Area { height: ring.height - height, ..ring };
    let legend = Area { top: ring.bottom(), height, ..ring };
    let outer = f64::from(ring.width.min(ring.height)) / 20.0 - RIM * layout.scale;
    layout.thickness = (outer * 0.055).clamp(4.0, 12.0 * layout.scale);
    (layout.center, layout.radius) =
        (ring.middle().into(), (outer - layout.thickness / 2.0).max(8.0));
    let lane = layout.units(LANE);
    let chart =
        chart(&layout, Area { left: bars.left + lane, width: bars.width - lane, ..bars }, rows);
    for (card, row) in layout.nodes.iter_mut().zip(&chart.rows) {
        *card = chart.disc(*row);
    }
    (layout, chart, legend)
}

/// Sets the scale, lines the clients up at the top, and returns the room below them. Their buttons move to the
/// side panel, because the ring needs the width.
fn below_clients(layout: &mut Layout) -> Area {
    let stage = layout.stage().grown(-tenths(MARGIN));
    let grown = (f64::from(stage.width) / ORDINARY.0).min(f64::from(stage.height) / ORDINARY.1);
    layout.scale = (grown / 10.0).clamp(1.0, SCALE_MAX).max(layout.least_letters / LETTERS);
    let Some(strip) = clients::in_rows(stage, layout.clients.len(), layout.scale) else {
        return stage;
    };
    (layout.client_form, layout.clients) = (strip.form, strip.clients);
    strip.rest
}

/// Lays the rows out in as few columns as keep them large enough. They shrink in large clusters.
fn chart(layout: &Layout, room: Area, count: i32) -> Chart {
    let (line, least) = (layout.units(LINE), ROW_LEAST.max(layout.units(LINE)));
    let height = room.height - 2 * line;
    let has_note = count * least <= height - layout.units(NOTE);
    let note = if has_note { layout.units(NOTE) } else { 0 };
    let deep = |columns: i32| (count + columns - 1) / columns;
    let wide = (room.width / layout.units(COLUMN_LEAST)).max(1);
    let columns =
        (1..=wide).find(|columns| deep(*columns) * least <= height).unwrap_or_else(|| {
            // A bar needs at least twice its disc's width.
            let fits =
                |columns: &i32| 3 * (height / deep(*columns + 1)) <= room.width / (*columns + 1);
            (wide..count).find(|columns| !fits(columns)).unwrap_or(wide)
        });
    let pitch = ((height - note) / deep(columns)).clamp(1, layout.units(ROW_MAX));
    let rows_height = pitch * deep(columns);
    let top = room.top + (height - note - rows_height) / 2 + line;
    let gap = if columns > 1 { (room.width / columns / 12).min(layout.units(8.0)) } else { 0 };
    let width = (room.width + gap) / columns;
    let row = |at: i32| Area {
        left: room.left + at / deep(columns) * width,
        top: top + at % deep(columns) * pitch,
        width: width - gap,
        height: pitch,
    };
    Chart {
        title: Area { top: top - line, height: line, ..room },
        rows: (0..count).map(row).collect(),
        disc: (pitch - (pitch / 13).max(1)).min(layout.units(DISC_MAX)).min(width / 2),
        note: has_note.then_some(Area { top: top + rows_height + line, height: note, ..room }),
    }
}
