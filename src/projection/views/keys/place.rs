//! Divides the stage between the ring and the bars. Each node's disc stands at the start of its bar.

use crate::checked::narrow;
use crate::depiction::{Area, Point};
use crate::projection::block::Block;
use crate::projection::layout::{ClientStyle, Layout};

/// The Keys view's smallest font size, in unscaled CSS pixels. Those are this file's default unit.
pub(super) const LETTERS: f64 = 12.0;
/// The width of the margin around the ring, where the tokens' labels go.
pub(super) const RIM: f64 = 22.0;
/// The height of one line of text: the title above the bars, or the label of the fair share (an even load) below them.
pub(super) const LINE: f64 = 20.0;
const NOTE: f64 = 44.0;
/// The ring's minimum size. A smaller one has no room for the number in its middle.
const RING_LEAST: f64 = 180.0;
/// The minimum width of a column of bars: enough for a disc, a count and a short bar.
const COLUMN_LEAST: f64 = 96.0;
const DISC_MAX: f64 = 30.0;
/// The minimum height of a row whose disc is large enough to press, in tenths of a CSS pixel.
const ROW_LEAST: i32 = 250;
/// The most bars that get their full height. With more, the bars shrink to share the same total height, because their
/// overall shape matters more than each one's count.
const ROWS_MAX: i32 = 25;

#[derive(Default)]
pub(super) struct Chart {
    pub title: Area,
    pub legend: Area,
    /// Each node's row, by node ID. A row starts with the node's disc.
    pub rows: Vec<Area>,
    pub disc: i32,
    /// The area for the box that compares the loads with another placement, if the rows leave room for it.
    pub note: Option<Area>,
}

#[derive(Clone, Copy)]
struct Detail {
    has_note: bool,
    columns: i32,
    is_beside: bool,
}

pub(super) fn place(stage: &Layout, rows: usize, needs_note: bool) -> Option<(Layout, Chart)> {
    let (is_wide, mut details) = (stage.size.height * 10 <= stage.size.width * 11, Vec::new());
    for (columns, has_note) in (1..=3).flat_map(|it| [(it, true), (it, needs_note)]) {
        details.extend([is_wide, !is_wide].map(|is_beside| Detail {
            has_note,
            columns,
            is_beside,
        }));
    }
    stage.fit(&details, 1, |layout, detail| Chart::place(layout, narrow(rows), detail))
}

impl Chart {
    pub(super) fn disc(&self, row: Area) -> Area {
        Area::around(Point { x: row.left + self.disc / 2, ..row.middle() }, self.disc, self.disc)
    }

    fn place(
        layout: &mut Layout,
        count: i32,
        Detail { has_note, columns, is_beside }: Detail,
    ) -> Option<Self> {
        layout.place_clients(ClientStyle::Line)?;
        let (mut chart, [mut ring, mut bars, mut note]) = (Self::default(), [Area::default(); 3]);
        let [line, least, column, widest] =
            [LINE, RING_LEAST, COLUMN_LEAST, 400.0].map(|it| layout.units(it));
        let deep = (count.min(ROWS_MAX) + columns - 1) / columns;
        let side = least..=layout.region.width.min(layout.region.height);
        let part = |heights| Block::leaf((columns * column).max(column * 4 / 3)..=widest, heights);
        let mut rows = vec![
            part(line..=line).at(&mut chart.title),
            part(deep * ROW_LEAST.max(line)..=deep * layout.units(44.0)).at(&mut bars),
            part(line..=line),
        ];
        rows.extend(has_note.then(|| part(layout.units(NOTE)..=0).at(&mut note)));
        let dots = vec![
            Block::leaf(side.clone(), line..=line).at(&mut chart.legend),
            Block::leaf(side.clone(), side).at(&mut ring),
        ];
        // Messages between the nodes travel left of the discs.
        let both = vec![
            Block::column(0, dots),
            Block::row(
                0,
                vec![
                    Block::fixed(line + if layout.is_desk { line / 2 } else { 0 }, 0),
                    Block::column(0, rows),
                ],
            ),
        ];
        layout.arrange(if is_beside { Block::row(0, both) } else { Block::column(0, both) })?;
        let outer = f64::from(ring.width.min(ring.height)) / 20.0 - RIM * layout.scale;
        layout.thickness = (outer * 0.055).clamp(4.0, 12.0 * layout.scale);
        (layout.center, layout.radius) = (ring.middle().into(), outer - layout.thickness / 2.0);
        chart.legend.top += (ring.height - ring.width).max(0) / 2;
        chart.note = has_note.then_some(note);
        chart.divide(layout, bars, count, columns);
        Some(chart)
    }

    fn divide(&mut self, layout: &mut Layout, room: Area, count: i32, mut columns: i32) {
        let deep = |columns: i32| (count + columns - 1) / columns;
        // A bar needs at least twice its disc's width.
        while count > ROWS_MAX
            && columns < count
            && 3 * (room.height / deep(columns + 1)) <= room.width / (columns + 1)
        {
            columns += 1;
        }
        let gap = if columns > 1 { (room.width / columns / 12).min(layout.units(8.0)) } else { 0 };
        let (width, pitch) = ((room.width + gap) / columns, room.height / deep(columns));
        self.disc = (pitch - (pitch / 25).max(1)).min(layout.units(DISC_MAX)).min(width / 2);
        self.rows = vec![room; narrow(count)];
        for (node, at) in (0..).zip(0..count) {
            let (left, top) =
                (room.left + at / deep(columns) * width, room.top + at % deep(columns) * pitch);
            self.rows[node] = Area { left, top, width: width - gap, height: pitch };
        }
        layout.nodes.iter_mut().zip(&self.rows).for_each(|(card, row)| *card = self.disc(*row));
    }
}
