//! The Keys view: every stored key as a dot inside the ring, and each node's load as a bar (Dynamo paper,
//! sections 4.2 and 6.2).

mod band;
mod bars;
mod dots;
mod legend;
mod middle;
mod place;
mod stats;

use super::{Arranged, ViewMoment};
use crate::depiction::{Drawing, Hue, Mark, Omit, Role};
use crate::projection::layout::Layout;
use crate::sim::preview::{Placed, TypicalLoads};
use stats::KeyStats;

pub(super) fn draw(
    moment: ViewMoment<'_>,
    stage: &Layout,
    typical: &mut TypicalLoads,
) -> Option<Arranged> {
    let ViewMoment { history, selection, .. } = moment;
    let mut placed = Placed::of(history, selection.keys);
    placed.change.take_if(|_| moment.omitted.has(Omit::Verdict) || placed.keys.is_empty());
    let stats = KeyStats::of(&placed, moment, typical);
    // One spare row keeps the bars in place when a node is added.
    let rows = history.edge_world().hosts().len().max(history.beginning().hosts().len() + 1);
    let rows = rows.max(placed.names.len());
    // The workbench's headline repeats the note. A lesson keeps its room, so that no disc moves.
    let needs_note = moment.omitted.has(Omit::Sentences)
        || !selection.offers_settings
            && (stats.by_modulo.is_some()
                || stats.with_one_token.is_some()
                || stats.typical.is_some());
    let (layout, chart) = place::place(stage, rows, needs_note)?;
    let mut drawing = Drawing::default();
    // Lessons are about all keys, so they don't single one out.
    let current = placed.keys.iter().position(|key| key.id == moment.key.id);
    let current = current.filter(|_| selection.offers_settings);
    band::draw(&stats, &layout, &mut drawing);
    let looks = dots::draw(&stats, &layout, current, &mut drawing);
    legend::draw(&stats, &looks, (&layout, chart.legend), &mut drawing);
    if layout.presents && stats.moves.is_some() {
        gray_out_unchanged(&mut drawing);
    }
    middle::draw(&stats, &layout, current, moment.omitted.has(Omit::Panels), &mut drawing);
    bars::draw(&stats, &layout, &chart, &mut drawing);
    drawing.description = stats.description().into();
    Some(Arranged { headline: stats.headline(moment), ..Arranged::new(layout, drawing) })
}

/// Turns the faint shapes gray, such as the dots of the keys that didn't move. From a distance, even pale colors would hide
/// the few keys that moved.
fn gray_out_unchanged(drawing: &mut Drawing) {
    for shape in drawing.below.iter_mut().chain(&mut drawing.above) {
        if matches!(shape.marks[..], [Mark::Path { role, .. }] if role == Role::Faint.class()) {
            shape.hue = Hue::Neutral;
        }
    }
}
