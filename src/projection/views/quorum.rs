//! The Quorum view: the key's replicas in a row, between a put's bar and a get's. A node that counted for a request is
//! a filled column from that request's bar.

mod band;
mod bar;
mod centers;
mod notes;
mod outline;
mod paint;
mod place;
mod verdict;

use super::{Arranged, ViewMoment};
use crate::depiction::{Drawing, Omit};
use crate::projection::facts::{Facts, stored};
use crate::projection::layout::Layout;
use crate::projection::pieces::cart_stack::CartStacks;
use crate::projection::pieces::slots::Slots;
use crate::projection::request::QuorumProgress;
use band::Bands;
use paint::Painter;
use verdict::Conclusion;

/// Returns the quorum of the get that the Quorum view explains. Unlike the Ring view, the Quorum view keeps showing that
/// get after the user's next action.
pub(in crate::projection) fn shown_read(moment: ViewMoment<'_>) -> Option<QuorumProgress> {
    let bands = Bands::of(moment);
    if bands.is_read_first() { None } else { Some(bands.read?.quorum) }
}

pub(super) fn draw(moment: ViewMoment<'_>, facts: &Facts, stage: &Layout) -> Option<Arranged> {
    let bands = Bands::of(moment);
    let verdict = Conclusion::of(moment, facts, &bands);
    let row = stored::holders(moment, facts);
    let (mut layout, mut places) = place::arrange(stage, &row, moment)?;
    let mut remarks = notes::remarks(facts, &bands, &row);
    if moment.omitted.has(Omit::Sentences) {
        remarks.extend(notes::reason_for_overlap(facts, &bands));
    }
    if moment.extras.purpose.is_figure() {
        remarks.extend(notes::later_outages(facts, &bands, &row));
    }
    let lacking = CartStacks { layout: &layout, facts, remarks: &remarks }.lacking_height();
    layout.deepen_stalls(lacking);
    // Behind the whole stall, a side's tint would look like a counted column.
    for stall in layout.stalls.iter_mut().flatten() {
        stall.ground.height = stall.cart_stack.top - stall.ground.top;
    }
    places.read_bar.top += lacking;
    places.verdict.top += lacking;
    let mut painter = Painter {
        moment,
        facts,
        layout: &layout,
        places: &places,
        row: &row,
        bands: &bands,
        drawing: Drawing::default(),
        slots: Slots::default(),
    };
    painter.paint(&verdict);
    let Painter { drawing, slots, .. } = painter;
    Some(Arranged { slots, remarks, has_arrows: true, ..Arranged::new(layout, drawing) })
}
