//! Draws each client's context as a pin on the versions that it covers. Sizes are in unscaled CSS pixels.

use super::graph::Graph;
use crate::projection::cast::TEXT_SMALL;
use crate::projection::cast::client::person;
use crate::projection::facts::Reading;
use crate::projection::views::sheet::{NAME, Sheet, Slot, Style};
use crate::scene::{Anchor, Hue, Role};
use crate::text::page::version_view::{self as words, Knowledge};

pub(super) const HEIGHT: f64 = 19.0;
/// How far from a cart's left edge a pin is stuck into it.
pub(super) const STEM: f64 = 8.0;
/// The room before a pin's words, with its icon, and after them.
const BEFORE: f64 = 20.0;
const AFTER: f64 = 7.0;
const GAP: f64 = 3.0;
const WORDS: Style = Style { size: TEXT_SMALL, role: Role::OnSolid, ..NAME };

#[derive(Clone)]
struct Pin<'a> {
    clients: Vec<&'a str>,
    knowledge: Knowledge,
    /// The cart that it hangs from.
    first: usize,
    /// The sibling right below, if it spans that too.
    second: Option<usize>,
}

fn pins<'a>(graph: &Graph<'_>, readings: &'a [Reading]) -> Vec<Pin<'a>> {
    let mut pins: Vec<Pin<'a>> = Vec::new();
    for reading in readings {
        let read = graph.read_by(reading);
        let knowledge = reading.knowledge;
        let is_above = |upper: usize, lower: usize| {
            let from = graph.boxes[upper];
            let to = graph.boxes[lower];
            let between =
                Slot { top: from.bottom() + 1.0, height: to.top - from.bottom() - 2.0, ..from };
            from.left == to.left
                && between.height >= HEIGHT
                && !graph.boxes.iter().any(|it| it.meets(between))
        };
        // Pins that share a cart with a spanning one stand in a row, which holds few.
        let may_span = reading.versions.len() == 2
            && readings.iter().filter(|it| !it.versions.is_empty()).count() <= 3;
        let spans = match read[..] {
            [one, other] if may_span && is_above(one, other) => vec![(one, Some(other))],
            [one, other] if may_span && is_above(other, one) => vec![(other, Some(one))],
            _ => read.iter().map(|at| (*at, None)).collect(),
        };
        for (first, second) in spans {
            match pins.iter_mut().find(|it| {
                it.first == first
                    && it.second == second
                    && (it.knowledge == knowledge || second.is_some())
            }) {
                Some(pin) => {
                    pin.clients.push(&reading.client);
                    pin.knowledge =
                        if pin.knowledge == knowledge { knowledge } else { Knowledge::Seen };
                }
                // The stem runs through the first pin.
                None => pins.insert(
                    if second.is_some() { 0 } else { pins.len() },
                    Pin { clients: vec![&reading.client], knowledge, first, second },
                ),
            }
        }
    }
    pins
}

#[derive(Clone, Copy, PartialEq)]
enum Arrangement {
    Stacked,
    InRow,
    /// In a row at the cart's right.
    Beside,
}

/// Returns each pin's place and words. `length` picks among its wordings.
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
        let text = words::pin(&pin.clients, pin.knowledge, pin.second.is_some())[length].clone();
        let slot =
            Slot { width: BEFORE + sheet.width(WORDS, &text) + AFTER, height: HEIGHT, ..next };
        match arrangement {
            Arrangement::Stacked => next.top = slot.bottom() + GAP,
            _ => next.left = slot.right() + GAP,
        }
        (slot, text)
    };
    pins.iter().map(place).collect()
}

/// Draws the pins where they cover nothing, and adds them to `taken`.
pub(super) fn draw(
    sheet: &mut Sheet<'_>,
    graph: &Graph<'_>,
    readings: &[Reading],
    taken: &mut Vec<Slot>,
) {
    let all = pins(graph, readings);
    for (at, cart) in graph.boxes.iter().enumerate() {
        let own: Vec<Pin<'_>> = all.iter().filter(|it| it.first == at).cloned().collect();
        let Some(first) = own.first() else { continue };
        let is_last = graph.boxes.iter().all(|it| it.left <= cart.left || it.bottom() < cart.top);
        let fits = |(slot, _): &(Slot, String)| {
            graph.is_free(*slot, taken)
                && (is_last || slot.right() <= cart.left + graph.column - 4.0)
        };
        let shared = [Pin {
            clients: own.iter().flat_map(|it| it.clients.clone()).collect(),
            knowledge: Knowledge::Seen,
            ..*first
        }];
        let mut options = Vec::new();
        for length in 0..words::PIN_LENGTHS {
            options.push((&own[..], Arrangement::InRow, length));
            if first.second.is_none() {
                options.insert(options.len() - 1, (&own[..], Arrangement::Stacked, length));
                options.push((&own[..], Arrangement::Beside, length));
                options.extend((length > 1).then_some((&shared[..], Arrangement::InRow, length)));
            }
        }
        let mut arranged = options
            .into_iter()
            .map(|(pins, how, length)| (how, arrange(sheet, *cart, pins, how, length)));
        let Some((how, placed)) = arranged.find(|(_, placed)| placed.iter().all(fits)) else {
            continue;
        };
        let end =
            first.second.map_or(placed[placed.len() - 1].0.middle().1, |it| graph.boxes[it].top);
        // In line with a spanning stem, a single one would seem to continue it.
        let x = cart.left
            + if first.second.is_some() { STEM } else { 3.0 * STEM }.min(cart.width / 2.0);
        let stem = match how {
            Arrangement::Beside => Slot::around((cart.right() + GAP, end), 2.0 * GAP, 3.0),
            _ => {
                Slot { left: x - 1.0, top: cart.bottom(), width: 2.0, height: end - cart.bottom() }
            }
        };
        sheet.boxed(stem, 0.0, Role::Pin, Hue::Neutral);
        for (slot, text) in placed {
            sheet.boxed(slot, HEIGHT / 2.0, Role::Pin, Hue::Neutral);
            sheet.cast(
                person(
                    sheet.layout,
                    sheet.point((slot.left + 6.0, slot.middle().1)),
                    Role::Backing,
                )
                .into(),
            );
            sheet.text(slot.column(BEFORE, slot.width - BEFORE), Anchor::Start, WORDS, &[text]);
            taken.push(slot);
        }
    }
}
