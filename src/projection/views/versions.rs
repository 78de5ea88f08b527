//! The Versions view: the key's history above the cluster.
//!
//! A history is a graph, with a pin on what each client has read. Last write wins gets two time axes instead.

mod bracket;
mod captions;
mod entry;
mod family;
mod figure;
mod graph;
pub(crate) mod lanes;
mod lineage;
mod merging;
mod pins;
mod seat;
mod table;
mod times;
mod verdict;

use super::sheet::{NOTE, Sheet, Slot};
use super::{Arranged, ViewMoment, footer};
use crate::depiction::{Anchor, Area, Drawing, Omit, Order};
use crate::projection::facts::Facts;
use crate::projection::layout::{Layout, MARGIN};
use crate::text::page::{labels, version_view as words};
use figure::WholeGraph;
use graph::Graph;
use lineage::Lineage;
use verdict::Comparison;

/// The minimum height of the picture above the comparison of two versions, in unscaled CSS pixels.
const HEIGHT_LEAST: f64 = 110.0;
/// The preferred width and height of the Versions view's picture, in unscaled CSS pixels. If there's more room, the picture
/// is zoomed, so its text grows.
const SPARSE: (f64, f64) = (520.0, 280.0);
const ZOOM_MAX: f64 = 1.3;

pub(super) fn draw(moment: ViewMoment<'_>, facts: &Facts, stage: &Layout) -> Option<Arranged> {
    let lineage = Lineage::of(moment, facts);
    let least = HEIGHT_LEAST.max(match lineage.order {
        _ if moment.index.ledger.is_merging(moment.key.id) => 0.0,
        Order::Time => times::least_height(&lineage),
        _ => graph::least_height(&lineage),
    });
    if moment.extras.purpose.is_figure() {
        return for_figure(lineage, stage, least);
    }
    let (layout, room) =
        footer::place(moment, facts, stage, &|width| least + below_graph(&lineage, width))?;
    let drawing = picture(lineage, &layout, room, least);
    Some(Arranged { has_arrows: true, ..Arranged::new(layout, drawing) })
}

/// Draws the history without the cluster. `least` is its least height, unless it's a graph.
fn for_figure(lineage: Lineage<'_>, stage: &Layout, least: f64) -> Option<Arranged> {
    let (moment, mut layout) = (lineage.moment, stage.clone());
    layout.nodes.clear();
    layout.stalls.clear();
    let below = below_graph(&lineage, layout.unscaled(layout.size.width));
    layout.size.height = layout.size.height.max(layout.units(least + below + 2.0 * MARGIN));
    let room = layout.stage().grown(-layout.units(MARGIN));
    let is_merging = moment.index.ledger.is_merging(moment.key.id);
    if is_merging
        || lineage.order == Order::Time
        || lineage.written == 0
        || lineage.lined_up.is_some()
    {
        let drawing = picture(lineage, &layout, room, least);
        return Some(Arranged::new(layout, drawing));
    }
    let mut sheet = Sheet::new(&layout, room);
    let graph = WholeGraph::fit(&sheet, &lineage)?;
    graph.draw(&mut sheet, &lineage);
    let drawing = sheet.finish(describe(&lineage, &Comparison::default()));
    layout.size.height = layout.units(graph.height + 2.0 * MARGIN);
    Some(Arranged::new(layout, drawing))
}

fn below_graph(lineage: &Lineage<'_>, width: f64) -> f64 {
    if lineage.compares_counters() {
        table::comparison_height(lineage, width)
    } else if lineage.moment.index.ledger.is_merging(lineage.moment.key.id) {
        // Sets and counters use this room for their rows.
        verdict::height(lineage, width)
    } else {
        verdict::room(lineage, width)
    }
}

fn picture(lineage: Lineage<'_>, layout: &Layout, room: Area, least: f64) -> Drawing {
    let Lineage { moment, facts, .. } = lineage;
    let Slot { width, height, .. } = Sheet::new(layout, room).whole();
    let wanted = SPARSE.1.max(least + below_graph(&lineage, SPARSE.0));
    let zoom = (width / SPARSE.0).min(height / wanted).clamp(1.0, ZOOM_MAX);
    let zoomed = Layout { scale: layout.scale * zoom, ..layout.clone() };
    let blank = || Sheet::new(&zoomed, room);
    if let Some(drawing) =
        merging::draw(moment, facts, blank()).or_else(|| seat::draw(moment, blank()))
    {
        return drawing;
    }
    let mut sheet = blank();
    let whole = sheet.whole();
    if moment.omitted.answer.is_some() {
        let description = table::draw_unjudged(&mut sheet, lineage);
        return sheet.finish(description);
    }
    let comparison = match moment.omitted.has(Omit::Verdict) || lineage.written == 0 {
        true => Comparison::default(),
        false if moment.extras.focus.compares_clocks || lineage.lined_up.is_some() => {
            Comparison::of(&lineage)
        }
        false => Comparison::of_merge(&lineage).unwrap_or_else(|| Comparison::of(&lineage)),
    };
    if moment.extras.focus.compares_clocks {
        table::draw_comparison(&mut sheet, whole, &lineage, &comparison);
    } else if lineage.written == 0 && !lineage.readings.iter().any(|it| it.is_writing) {
        let slot = whole.band(whole.height / 2.0 - 8.0, 16.0);
        sheet.text(slot, Anchor::Middle, NOTE, &[empty(moment), words::EMPTY]);
    } else if lineage.order == Order::Time {
        times::draw(&mut sheet, &lineage, &comparison);
    } else {
        draw_history(&mut sheet, &lineage, &comparison);
    }
    sheet.finish(describe(&lineage, &comparison))
}

/// Draws the graph of versions, and below it the comparison of two versions. In a lesson, the graph shrinks to make room
/// for the comparison, so that the cluster's nodes don't move.
fn draw_history(sheet: &mut Sheet<'_>, lineage: &Lineage<'_>, comparison: &Comparison) {
    let mut room = sheet.whole();
    let has_table = lineage.compares_counters() || lineage.lined_up.is_some();
    let reserved = below_graph(lineage, room.width);
    let below = if has_table {
        table::comparison_height(lineage, room.width)
    } else if lineage.moment.omitted.has(Omit::Panels) && verdict::defies_counters(lineage) {
        // Unexplained, this pair would break the rule that the lessons teach.
        verdict::height(lineage, room.width)
    } else {
        reserved
    };
    // Only a table can do without the graph, because it has the clocks too.
    if !has_table || below <= reserved || room.height - below >= graph::least_height(lineage) {
        let graph = Graph::fit(sheet, lineage, room.band(0.0, room.height - below));
        graph.draw(sheet, lineage);
        room = room.band(graph.room.bottom(), below);
    }
    if has_table {
        table::draw_comparison(sheet, room, lineage, comparison);
    } else {
        comparison.draw(sheet, room);
    }
}

const fn empty(moment: ViewMoment<'_>) -> &'static str {
    if moment.extras.purpose.is_export() { words::EMPTY } else { labels::VERSIONS_EMPTY }
}

/// The most versions that the description for screen readers lists.
const DESCRIBED_MAX: usize = 8;

fn describe(lineage: &Lineage<'_>, comparison: &Comparison) -> String {
    if lineage.written == 0 {
        return empty(lineage.moment).to_owned();
    }
    let listed = lineage.window(DESCRIBED_MAX);
    let mut parts = Vec::from_iter(words::earlier(lineage.left_out(&listed)));
    parts.extend(listed.iter().filter(|entry| entry.is_written).map(|entry| lineage.spoken(entry)));
    for reading in lineage.readings.iter().filter(|it| !it.versions.is_empty()) {
        let values: Vec<String> =
            reading.versions.iter().map(|it| crate::text::log::value(&it.value)).collect();
        parts.push(words::context_covers(&reading.client, &values));
    }
    let versions = parts.join(". ");
    format!("{versions}. {} {}", comparison.title, comparison.reason)
}
