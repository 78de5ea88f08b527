//! The Versions view: the key's history above, and the cards below, so that no message crosses the picture.
//!
//! A history is drawn as boxes with a comparison below them. Where boxes don't fit, it becomes one table. Last
//! write wins gets two time axes instead.

pub(super) mod cards;
mod gap;
mod graph;
pub(crate) mod lanes;
mod lineage;
mod merging;
mod seat;
pub(super) mod sheet;
mod table;
mod times;
mod verdict;

use super::{Arranged, Moment};
use crate::projection::layout::Layout;
use crate::scene::{Anchor, Area, Drawing, Order};
use crate::text::page::{labels, version_view as words};
use lineage::Lineage;
use sheet::{NOTE, Sheet, Slot};
use verdict::Comparison;

/// The least height for a picture above the verdict, in unscaled CSS pixels.
const HEIGHT_LEAST: f64 = 104.0;
/// The preferred size of a picture with few parts, in the same unit. On a larger sheet, its text grows.
const SPARSE: (f64, f64) = (520.0, 300.0);
const ZOOM_MAX: f64 = 1.4;

pub(super) fn draw(moment: Moment<'_>, stage: &Layout) -> Option<Arranged> {
    let least = HEIGHT_LEAST.max(table::least_height(stage.contents.most_siblings()));
    let (layout, room, ground) =
        cards::place(moment, stage, &|width| least + verdict::height(width))?;
    let drawing = picture(moment, &layout, room);
    Some(Arranged::new(layout, drawing, ground))
}

fn picture(moment: Moment<'_>, layout: &Layout, room: Area) -> Drawing {
    let Slot { width, height, .. } = Sheet::new(layout, room).whole();
    let zoom = (width / SPARSE.0).min(height / SPARSE.1).clamp(1.0, ZOOM_MAX);
    let zoomed = Layout { scale: layout.scale * zoom, ..layout.clone() };
    let blank = || Sheet::new(&zoomed, room);
    if let Some(drawing) = merging::draw(moment, blank()).or_else(|| seat::draw(moment, blank())) {
        return drawing;
    }
    let lineage = Lineage::of(moment);
    let comparison = match moment.selection.hides_verdict {
        true => Comparison::default(),
        false => Comparison::of_merge(&lineage).unwrap_or_else(|| Comparison::of(&lineage)),
    };
    let is_sparse = lineage.order == Order::Time || moment.selection.withheld.is_some();
    let mut sheet = Sheet::new(if is_sparse { &zoomed } else { layout }, room);
    let whole = sheet.whole();
    if moment.selection.withheld.is_some() {
        let description = table::draw_unjudged(&mut sheet, lineage);
        return sheet.finish(description);
    }
    if lineage.written == 0 {
        let slot = whole.band(whole.height / 2.0 - 8.0, 16.0);
        sheet.text(slot, Anchor::Middle, NOTE, &[labels::VERSIONS_EMPTY, words::EMPTY]);
    } else if lineage.order == Order::Time {
        times::draw(&mut sheet, &lineage, &comparison);
    } else if let Some(graph) = graph::Graph::fit(&sheet, &lineage) {
        graph.draw(&mut sheet, &lineage, &comparison);
    } else {
        table::draw_history(&mut sheet, &lineage, &comparison);
    }
    sheet.finish(describe(&lineage, &comparison))
}

/// How many versions the description lists.
const DESCRIBED_MAX: usize = 8;

fn describe(lineage: &Lineage<'_>, comparison: &Comparison) -> String {
    if lineage.written == 0 {
        return labels::VERSIONS_EMPTY.to_owned();
    }
    let listed = lineage.window(DESCRIBED_MAX);
    let mut parts = Vec::from_iter(words::earlier(lineage.left_out(&listed)));
    parts.extend(listed.iter().filter(|entry| entry.is_written).map(|entry| lineage.spoken(entry)));
    let versions = parts.join(". ");
    format!("{versions}. {} {}", comparison.title, comparison.reason)
}
