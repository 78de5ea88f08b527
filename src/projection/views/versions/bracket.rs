//! Draws a context that covers several siblings as a bracket at their right. It touches no cart, because a line
//! between two carts means descent. Sizes are in unscaled CSS pixels.

use super::graph::Graph;
use super::pins::{self, Pin};
use crate::depiction::{Hue, Role};
use crate::projection::facts::Reading;
use crate::projection::views::sheet::{Sheet, Slot};
use crate::text::page::version_view::PIN_LENGTHS;

const STROKE: f64 = 2.0;
/// The length of the bracket's two ends, and of the stem to its pin.
const ARM: f64 = 8.0;
/// The space reserved to the right of a cart for the word "sibling".
const FATE: f64 = 52.0;

pub(super) struct Bracket {
    /// The bracket's vertical line.
    spine: Slot,
    head: Slot,
    text: String,
}

impl Bracket {
    /// Finds the first client context that covers several siblings, and places a bracket around them. Removes the clients
    /// with that context from `readings`. Returns `None` if there's no room. Those clients then keep a separate marker on
    /// each sibling.
    pub fn fit(
        sheet: &Sheet<'_>,
        graph: &Graph<'_>,
        readings: &mut Vec<&Reading>,
        taken: &[Slot],
    ) -> Option<Self> {
        let (read, span) = readings.iter().find_map(|reading| {
            let read = graph.read_by(reading);
            let is_whole = read.len() > 1 && read.len() == reading.versions.len();
            let span = if is_whole { span(graph, &read) } else { None };
            span.map(|span| (read, span))
        })?;
        let (readers, others): (Vec<_>, Vec<_>) = readings
            .iter()
            .copied()
            .partition(|it| it.versions.len() == read.len() && graph.read_by(it) == read);
        let pin = Pin::shared_by(&readers);
        // Other clients' pins hang between the siblings.
        let is_crowded = others
            .iter()
            .flat_map(|it| graph.read_by(it))
            .any(|at| read.contains(&at) && graph.boxes[at].bottom() < span.bottom() - 1.0);
        let within = taken.iter().filter(|it| it.meets(span));
        let edge = within.map(|it| it.right()).fold(span.right(), f64::max);
        for length in 0..PIN_LENGTHS {
            let (text, width) = pin.measure(sheet, read.len(), length);
            for left in [edge.max(span.right() + FATE), edge] {
                let spine = Slot { left: left + ARM + 3.0, width: STROKE, ..span };
                let outside = Slot::around(
                    (spine.right() + ARM + width / 2.0, span.middle().1),
                    width,
                    pins::HEIGHT,
                );
                let inside = Slot { left: spine.left - ARM - width, ..outside };
                let is_free = |slot: &Slot| graph.is_free(*slot, taken);
                let may_be_inside = !is_crowded && inside.left >= span.left - ARM;
                let mut heads = [outside].into_iter().chain(may_be_inside.then_some(inside));
                if is_free(&spine)
                    && let Some(head) = heads.find(is_free)
                {
                    *readings = others;
                    return Some(Self { spine, head, text });
                }
            }
        }
        None
    }

    pub fn draw(&self, sheet: &mut Sheet<'_>, taken: &mut Vec<Slot>) {
        let Self { spine, head, .. } = *self;
        let arm = |top| Slot { left: spine.left - ARM, top, width: ARM + STROKE, height: STROKE };
        let stem = arm(head.middle().1 - STROKE / 2.0);
        // It reaches into the head, so that rounding leaves no gap.
        let left = if head.left > spine.left { spine.left } else { stem.left - STROKE };
        let stem = Slot { left, width: stem.width + STROKE, ..stem };
        for stroke in [spine, arm(spine.top), arm(spine.bottom() - STROKE), stem] {
            sheet.boxed(stroke, 0.0, Role::Pin, Hue::Neutral);
            taken.push(stroke);
        }
        pins::draw_head(sheet, head, &self.text);
        taken.push(head);
    }
}

/// Returns the bounding box of the versions whose indexes are in `read`. Returns `None` if a bracket around them would
/// cross an arrow or enclose another sibling.
fn span(graph: &Graph<'_>, read: &[usize]) -> Option<Slot> {
    let family = &graph.family;
    let span = read.iter().map(|at| graph.boxes[*at]).reduce(|one, other| {
        let (left, top) = (one.left.min(other.left), one.top.min(other.top));
        let width = one.right().max(other.right()) - left;
        Slot { left, top, width, height: one.bottom().max(other.bottom()) - top }
    })?;
    let rows = Slot { left: graph.room.left, width: graph.room.width, ..span };
    let mut level =
        (0..graph.boxes.len()).filter(|at| family.is_drawn(*at) && graph.boxes[*at].meets(rows));
    level.all(|at| read.contains(&at) != family.has_child(at)).then_some(span)
}
