//! The Sequence view: a space-time diagram whose lanes carry the data. Its horizontal axis is the order of events.
//! Lengths are in unscaled CSS pixels.

mod arrows;
mod bands;
mod bars;
mod captions;
mod excerpt;
mod heads;
mod in_flight;
mod labels;
mod lanes;
mod painter;
mod sides;
mod spacing;
mod story;
mod window;

use super::{Moment, notice};
use crate::dynamo::ids::KeyId;
use crate::projection::cast::TEXT;
use crate::projection::clocks;
use crate::projection::facts::Facts;
use crate::projection::facts::chronicle::Reader;
use crate::projection::layout::{LETTERS_LEAST, Layout};
use crate::projection::picture::Picture;
use crate::scene::{Order, Sequence};
use crate::sim::history::BranchId;
use crate::sim::traffic::Sample;
use crate::text::page::{export, sequence as words};
use excerpt::Excerpt;
use heads::Heads;
use labels::Labels;
use lanes::Lanes;
use painter::Painter;
use spacing::Spacing;
use std::rc::Rc;
use window::Window;

/// The shares of its usual type size that the presenter view may use. They are few, so the picture rarely moves.
const ZOOMS: [f64; 3] = [1.0, 0.86, 0.73];

#[derive(Debug)]
pub(in crate::projection) struct Diagram {
    pub parts: Rc<Sequence>,
    in_flight: Vec<in_flight::InFlight>,
}

/// Everything that a chronicle and its spacing depend on, besides the trace's length.
#[derive(Debug, PartialEq)]
struct Source {
    branch: BranchId,
    key: (KeyId, Rc<str>),
    visit: Option<Sample>,
    order: Order,
}

#[derive(Debug, Default)]
pub(super) struct SequenceCache(Option<(Source, Reader, Spacing)>);

impl SequenceCache {
    pub fn draw(&mut self, moment: Moment<'_>, facts: &Rc<Facts>, stage: &Layout) -> Rc<Picture> {
        let Moment { history, selection, extras, .. } = moment;
        let world = history.world();
        // The key may not be in use yet at the cursor.
        let key = history.edge_world().names().key_or_unused(&selection.key).id;
        let source = Source {
            branch: history.current(),
            key: (key, Rc::clone(&selection.key)),
            visit: history.watched_visit().map(|(_, sample)| sample),
            order: clocks::order(world),
        };
        self.0.take_if(|(known, ..)| *known != source);
        let (_, reader, spacing) = self.0.get_or_insert_with(|| {
            (source, Reader::new(history.beginning(), key), Spacing::default())
        });
        reader.catch_up(moment);
        let chronicle = &reader.chronicle;
        let past = chronicle.columns.partition_point(|it| it.events.end <= world.trace_length());
        let has_calls = chronicle.calls.first().is_some_and(|it| it.span.start < past);
        if world.shop().is_some() && !(has_calls && reader.agrees_with(world)) {
            let text = if extras.is_export { export::NO_TRAFFIC } else { words::NEEDS_A_VISIT };
            return Rc::new(Picture::of(notice::draw(stage, text), facts));
        }
        let excerpt = Excerpt::of(moment, chronicle, past);
        let labels = Labels { moment, chronicle, layout: stage, excerpt };
        spacing.catch_up(labels);

        let mut layout = stage.without_controls();
        let heads = Heads::of(moment, stage);
        let is_still =
            extras.is_export && excerpt.is_none() && extras.sequence.series_start.is_none();
        let still = is_still.then(|| Window::still(&layout, labels, spacing, past, heads.width));
        let mut lanes = Lanes::of(labels, facts, past, still);
        if layout.presents && !extras.is_export {
            fit_lanes(&mut layout, &heads, &lanes);
        }
        let window = if let Some(Excerpt { first, .. }) = excerpt {
            Window::of_excerpt(&mut layout, labels, spacing, first..past, heads.width)
        } else if extras.is_export {
            Window::of_last_requests(
                &mut layout,
                labels,
                spacing,
                past,
                (heads.width, lanes.least_height()),
            )
        } else {
            Window::scrolled(&mut layout, spacing, past, heads.width, extras.sequence.offset)
        };
        heads.place(&mut layout, &mut lanes);
        let mut painter =
            Painter::new(Labels { layout: &layout, ..labels }, facts, &lanes, &window);
        let split = painter.draw_sides();
        let bands = painter.draw_bands();
        let (arrows, in_flight) = painter.draw_arrows();
        painter.draw_bars();
        painter.draw_notes();
        painter.label_slow_copies(&in_flight);
        let parts = Rc::new(Sequence { bands, arrows, story: painter.story(), ..painter.frame() });
        let drawing = painter.finish(&parts);
        let picture = heads.picture(layout, facts, &lanes, drawing);
        Rc::new(Picture { split, sequence: Some(Diagram { parts, in_flight }), ..picture })
    }
}

/// Shrinks the type if all lanes then fit. The last lane has a client's result, and a clicker can't scroll to it.
fn fit_lanes(layout: &mut Layout, heads: &Heads, lanes: &Lanes) {
    let sizes = ZOOMS.map(|zoom| (zoom * layout.least_letters).max(LETTERS_LEAST));
    let fits = |letters: &f64| {
        let mut trial = Layout { scale: letters / TEXT, ..layout.clone() };
        heads.place(&mut trial, &mut lanes.clone());
        trial.size == layout.size
    };
    layout.least_letters = sizes.into_iter().find(fits).unwrap_or(sizes[0]);
}
