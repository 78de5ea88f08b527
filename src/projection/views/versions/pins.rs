//! Draws each client's context as a pin on each version that it covers. Sizes are in unscaled CSS pixels.

use super::graph::Graph;
use crate::depiction::{Anchor, Hue, Role};
use crate::projection::facts::Reading;
use crate::projection::pieces::TEXT_SMALL;
use crate::projection::pieces::client::person;
use crate::projection::views::sheet::{NAME, Sheet, Slot, Style};
use crate::text::page::version_view::{self as words, Knowledge};

pub(super) const HEIGHT: f64 = 19.0;
/// The distance from a cart's left edge to the stem of its pin. A pin is a label that names the clients that know a
/// version.
const STEM: f64 = 24.0;
/// The space before the text of a pin (a label on a version), including room for the icon.
const BEFORE: f64 = 20.0;
/// The space after the text of a pin (a label on a version).
const AFTER: f64 = 7.0;
const GAP: f64 = 3.0;
const WORDS: Style = Style { size: TEXT_SMALL, role: Role::OnSolid, ..NAME };

/// A label on a version that names the clients that know it. Clients that know the same versions share one pin.
pub(super) struct Pin<'a> {
    clients: Vec<&'a str>,
    knowledge: Knowledge,
}

impl<'a> Pin<'a> {
    pub fn shared_by(readings: &[&'a Reading]) -> Self {
        let common = |one, other| if one == other { one } else { Knowledge::Seen };
        let knowledge = readings.iter().map(|it| it.knowledge).reduce(common);
        Self {
            clients: readings.iter().map(|it| &*it.client).collect(),
            knowledge: knowledge.unwrap_or(Knowledge::Seen),
        }
    }

    /// Returns the text and width of a pin (a label that names the clients that know a version). The pin covers `versions`
    /// versions, and `length` is the index of the wording to use.
    pub fn measure(&self, sheet: &Sheet<'_>, versions: usize, length: usize) -> (String, f64) {
        let text = words::pin(&self.clients, &sheet.layout.client_names, self.knowledge, versions)
            [length]
            .clone();
        let width = BEFORE + sheet.width(WORDS, &text) + AFTER;
        (text, width)
    }
}

/// Groups the clients by how they came to know a version. Each group shares one pin, a label beside that version.
fn by_knowledge<'a>(readings: &[&'a Reading]) -> Vec<Pin<'a>> {
    let mut pins: Vec<Pin<'a>> = Vec::new();
    for reading in readings {
        match pins.iter_mut().find(|it| it.knowledge == reading.knowledge) {
            Some(pin) => pin.clients.push(&reading.client),
            None => pins.push(Pin::shared_by(&[reading])),
        }
    }
    pins
}

#[derive(Clone, Copy, PartialEq)]
enum Arrangement {
    Stacked,
    InRow,
    /// The pins form a row at the cart's right.
    Beside,
}

/// Returns the position and text of each pin, a label that names the clients who know a version. `length` is the index of
/// the wording to use.
fn arrange(
    sheet: &Sheet<'_>,
    cart: Slot,
    pins: &[Pin<'_>],
    arrangement: Arrangement,
    length: usize,
) -> Vec<(Slot, String)> {
    let mut next = match arrangement {
        Arrangement::Beside => {
            Slot { left: cart.right() + GAP, top: cart.middle().1 - HEIGHT / 2.0, ..cart }
        }
        _ => Slot { left: cart.left - 2.0, top: cart.bottom() + GAP, ..cart },
    };
    let place = |pin: &Pin<'_>| {
        let (text, width) = pin.measure(sheet, 1, length);
        let slot = Slot { width, height: HEIGHT, ..next };
        match arrangement {
            Arrangement::Stacked => next.top = slot.bottom() + GAP,
            _ => next.left = slot.right() + GAP,
        }
        (slot, text)
    };
    pins.iter().map(place).collect()
}

/// Draws the pins, the labels that say which clients know a version, where they cover nothing. Adds their areas to `taken`.
pub(super) fn draw(
    sheet: &mut Sheet<'_>,
    graph: &Graph<'_>,
    readings: &[&Reading],
    taken: &mut Vec<Slot>,
) {
    for (at, cart) in graph.boxes.iter().enumerate() {
        let mut readers = readings.to_vec();
        readers.retain(|it| graph.read_by(it).contains(&at));
        if readers.is_empty() {
            continue;
        }
        let is_last = graph.boxes.iter().all(|it| it.left <= cart.left || it.bottom() < cart.top);
        let fits = |(slot, _): &(Slot, String)| {
            graph.is_free(*slot, taken)
                && (is_last || slot.right() <= cart.left + graph.column - 4.0)
        };
        let own = by_knowledge(&readers);
        let shared = [Pin::shared_by(&readers)];
        let mut options = Vec::new();
        for length in 0..words::PIN_LENGTHS {
            for how in [Arrangement::Stacked, Arrangement::InRow, Arrangement::Beside] {
                options.push((&own[..], how, length));
            }
            options.extend((length > 1).then_some((&shared[..], Arrangement::InRow, length)));
        }
        let mut arranged = options
            .into_iter()
            .map(|(pins, how, length)| (how, arrange(sheet, *cart, pins, how, length)));
        let Some((how, placed)) = arranged.find(|(_, placed)| placed.iter().all(fits)) else {
            continue;
        };
        let end = placed[placed.len() - 1].0.middle().1;
        let x = cart.left + STEM.min(cart.width / 2.0);
        let stem = match how {
            Arrangement::Beside => Slot::around((cart.right() + GAP, end), 2.0 * GAP, 3.0),
            _ => {
                Slot { left: x - 1.0, top: cart.bottom(), width: 2.0, height: end - cart.bottom() }
            }
        };
        sheet.boxed(stem, 0.0, Role::Pin, Hue::Neutral);
        for (slot, text) in placed {
            draw_head(sheet, slot, &text);
            taken.push(slot);
        }
    }
}

pub(super) fn draw_head(sheet: &mut Sheet<'_>, slot: Slot, text: &str) {
    sheet.boxed(slot, HEIGHT / 2.0, Role::Pin, Hue::Neutral);
    let start = sheet.point((slot.left + 6.0, slot.middle().1));
    sheet.add_piece(person(sheet.layout, start, Role::Backing).into());
    sheet.text(slot.column(BEFORE, slot.width - BEFORE), Anchor::Start, WORDS, &[text]);
}
