//! Writes message positions directly to the DOM. Most frames change nothing else, and diffing hundreds of
//! elements would dominate the frame time.

use super::flights::is_apart;
use crate::depiction::{FlightGlyph, Point};
use crate::ui::attributes::translate;
use web_sys::Element;

/// A cache of each message's ID, last position and element.
#[derive(Default)]
pub(super) struct FlightPositions {
    known: Vec<(u64, Option<Point>, Element)>,
}

impl FlightPositions {
    /// Moves each message's element to its position in `places`. `layer` must already have one child per message, in order,
    /// except for messages that are drawn as dots.
    pub(super) fn write(&mut self, layer: &Element, flights: &[FlightGlyph], places: &[Point]) {
        let apart = || flights.iter().zip(places).filter(is_apart);
        if self.known.len() != apart().count() || self.known.iter().zip(apart()).any(is_another) {
            self.find(layer, apart());
        }
        for ((_, known, element), (_, place)) in self.known.iter_mut().zip(apart()) {
            if *known != Some(*place) {
                *known = Some(*place);
                // The attribute name is valid, so this can't fail.
                let _ = element.set_attribute("transform", &translate(*place));
            }
        }
    }

    /// Rebuilds the cache of each message's element, by pairing `flights` with the children of `layer` in order.
    fn find<'a>(
        &mut self,
        layer: &Element,
        flights: impl Iterator<Item = (&'a FlightGlyph, &'a Point)>,
    ) {
        self.known.clear();
        let mut next = layer.first_element_child();
        for (flight, _) in flights {
            let Some(element) = next else {
                return;
            };
            next = element.next_element_sibling();
            self.known.push((flight.id, None, element));
        }
    }
}

/// Returns true if the cached element belongs to a different message.
fn is_another(
    ((id, _, _), (flight, _)): (&(u64, Option<Point>, Element), (&FlightGlyph, &Point)),
) -> bool {
    *id != flight.id
}
