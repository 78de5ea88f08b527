//! Draws a node's copy of the key in the rows beside its name. A cart wraps onto as many rows as the card has.

use super::CardContent;
use crate::checked::{narrow, saturate};
use crate::projection::chip::CART_LINES_MAX;
use crate::projection::layout::{nodes, tenths};
use crate::projection::pen::Pen;
use crate::projection::typeset::Font;
use crate::scene::{Anchor, Area, CardForm, HeldValue, Mark, NodeStatus, Point, Role};
use crate::text::page;
use std::rc::Rc;

/// The lengths of a card that shows values, in unscaled CSS pixels.
pub(crate) struct Metrics {
    /// The height of the lowest card.
    pub height: f64,
    /// Whether the rows are below the name instead of beside it.
    pub(super) is_upright: bool,
    /// The sizes of the name's badge and of its letters.
    pub(super) name: (f64, f64),
    /// The space on both sides of the badge together.
    around_name: f64,
    pub(super) right: f64,
    top: f64,
    /// The rows of the lowest card, and the height that each further one adds.
    pub rows: usize,
    pub pitch: f64,
    gap: f64,
}

/// What a leader's crown takes from the rows, at most.
const CROWN: f64 = 20.0;
/// A narrower card is upright.
const BESIDE_LEAST: f64 = 80.0;

impl Metrics {
    pub(super) const CARD: Self = Self {
        height: nodes::height(CardForm::Card),
        is_upright: false,
        name: (27.0, 14.5),
        around_name: 15.0,
        right: 8.0,
        top: 5.0,
        rows: 2,
        pitch: 19.5,
        gap: 2.5,
    };
    pub(super) const SMALL: Self = Self {
        height: nodes::height(CardForm::Small),
        is_upright: false,
        name: (22.0, 12.5),
        around_name: 8.0,
        right: 4.0,
        top: 3.5,
        rows: 1,
        pitch: 17.5,
        gap: 1.0,
    };

    pub(crate) const UPRIGHT: Self =
        Self { height: 62.0, is_upright: true, right: 3.0, top: 27.5, ..Self::SMALL };

    /// `width` is in tenths of a CSS pixel.
    pub(crate) fn of(form: CardForm, width: i32, scale: f64) -> Option<Self> {
        match form {
            CardForm::Small if width < tenths(BESIDE_LEAST * scale) => Some(Self::UPRIGHT),
            CardForm::Card => Some(Self::CARD),
            CardForm::Small => Some(Self::SMALL),
            CardForm::Count | CardForm::Dot => None,
        }
    }

    /// Returns the width of the rows on a card of this width, both in tenths of a CSS pixel.
    pub(crate) fn value_width(&self, card: i32, scale: f64, name: &str, leads: bool) -> i32 {
        if self.is_upright {
            return card - 2 * tenths(self.right * scale);
        }
        let letters = Font { size: self.name.1 * scale, weight: 700 }.width(name);
        let badge =
            (letters + tenths(10.0 * scale)).min(card * 38 / 100).max(tenths(self.name.0 * scale));
        // Half a pixel covers rounding, and names that are a little wider.
        let rest = self.around_name + self.right + 0.5 + if leads { CROWN } else { 0.0 };
        card - badge - tenths(rest * scale)
    }
}

impl Pen<'_> {
    pub(super) fn rows(&self, metrics: &Metrics) -> usize {
        let more = self.area.height - self.units(metrics.height);
        metrics.rows + saturate::<usize>(more / self.units(metrics.pitch))
    }

    pub(super) fn values(&mut self, content: &CardContent<'_>, metrics: &Metrics, left: i32) {
        let left =
            if metrics.is_upright { self.area.left + self.units(metrics.right) } else { left };
        let (top, width) = (
            self.area.top + self.units(metrics.top),
            self.area.right() - self.units(metrics.right) - left,
        );
        let (rows, pitch, gap) =
            (self.rows(metrics), self.units(metrics.pitch), self.units(metrics.gap));
        let span = |first: usize, count: usize| Area {
            left,
            top: top + pitch * narrow::<i32>(first),
            width,
            height: pitch * narrow::<i32>(count.max(1)) - gap,
        };
        match content.holds {
            [] => {}
            [only] => self.only_version(only, rows, &span),
            _ if rows == 1 => self.in_one_row(content, span(0, 1)),
            [first, ..] if content.more > 0 => {
                let (lines, font) =
                    (self.value_lines(first, width, rows - 1), self.font(12.0, 600));
                self.wrapped_chip(first, &lines, span(0, lines.len()));
                let text =
                    font.fitted(&page::more_rows(content.more + 1, first.writer.is_some()), width);
                let at = Point { x: left, ..span(lines.len().max(1), 1).middle() };
                self.text(font, &text, at, Anchor::Start, Role::Value);
            }
            [first, second, ..] => {
                let [first, second] = self.shortened_alike([first, second], width, rows);
                let below = self.value_lines(&second, width, CART_LINES_MAX.min(rows - 1));
                let above = self.value_lines(&first, width, rows - below.len().max(1));
                self.wrapped_chip(&first, &above, span(0, above.len()));
                self.wrapped_chip(&second, &below, span(above.len().max(1), below.len()));
            }
        }
    }

    /// Gives the card's last line to a clock that matters, or to what two siblings share, if that found no other
    /// room. Returns true if it did.
    pub(super) fn data_instead_of_badge(&mut self, content: &CardContent<'_>, at: Point) -> bool {
        let is_drawn = |text: &str| {
            self.marks.iter().any(|it| matches!(it, Mark::Text(label) if label.text.contains(text)))
        };
        let texts = match (content.holds, content.status) {
            (
                [HeldValue { clock: Some(clock), clock_matters: true, .. }],
                None | Some(NodeStatus::Answered(_) | NodeStatus::UpdatedSince),
            ) if !is_drawn(clock) => vec![clock.to_string()],
            (
                [one, other],
                None
                | Some(NodeStatus::Answered(_) | NodeStatus::UpdatedSince | NodeStatus::Suspected(_)),
            ) if content.more == 0 && !one.difference.is_empty() => {
                let shared = Vec::from_iter(
                    one.items.iter().filter(|it| other.items.contains(it)).map(|it| &**it),
                );
                if shared.iter().all(|it| is_drawn(it)) {
                    Vec::new()
                } else {
                    page::carts::in_both(&shared).into()
                }
            }
            _ => Vec::new(),
        };
        let (font, room) = (self.note_font(), self.area.right() - self.units(4.0) - at.x);
        let Some(text) = texts.iter().find(|it| font.width(it) <= room) else { return false };
        self.text(font, text, at, Anchor::Start, Role::Muted);
        true
    }

    /// Leaves the same parts out of two siblings. Otherwise one would seem to lack their common items.
    fn shortened_alike(&self, pair: [&HeldValue; 2], width: i32, rows: usize) -> [HeldValue; 2] {
        let lines = pair.map(|value| self.value_lines(value, width, rows).len().max(1));
        let mut pair = pair.map(|value| match lines[0] + lines[1] <= rows {
            true => HeldValue { difference: Vec::new(), ..value.clone() },
            false => as_difference(value),
        });
        self.annotate_alike(&mut pair, width);
        pair
    }

    /// Draws a card's only version, with its clock in a spare row. `span` takes a first row and a count.
    fn only_version(
        &mut self,
        value: &HeldValue,
        rows: usize,
        span: &dyn Fn(usize, usize) -> Area,
    ) {
        let (width, indent) = (span(0, 1).width, self.units(3.0));
        let (lines, font) = (self.value_lines(value, width, rows), self.note_font());
        let used = lines.len().max(1);
        let value = &self.whole_if_possible(std::slice::from_ref(value), width)[0];
        if let Some(clock) =
            value.clock.as_ref().filter(|it| used < rows && font.width(it) + indent <= width)
        {
            self.wrapped_chip(&HeldValue { clock: None, ..value.clone() }, &lines, span(0, used));
            let below = span(used, 1);
            let at = Point { x: below.left + indent, ..below.middle() };
            self.text(font, clock, at, Anchor::Start, Role::Muted);
        } else if used == 1 && rows > 1 {
            let large = self.font(13.5, 600).width(&page::held(value)) + self.units(12.0);
            let at = Area {
                left: span(0, 1).left,
                ..Area::around(span(0, 2).middle(), width, self.units(24.0))
            };
            self.chip(
                value,
                at,
                if value.writer.is_none() && large <= width { 13.5 } else { 12.0 },
            );
        } else {
            self.wrapped_chip(value, &lines, span(0, used));
        }
    }

    /// Draws several versions or cells side by side if they fit, or else their number.
    fn in_one_row(&mut self, content: &CardContent<'_>, at: Area) {
        let font = self.font(12.0, 600);
        let fits = |value| {
            2 * (font.width(&page::held(&as_difference(value))) + self.units(6.0)) <= at.width
        };
        if content.more == 0 && content.holds.iter().all(fits) {
            return self.chips_in_row(content.holds, at);
        }
        let count = content.holds.len() + narrow::<usize>(content.more);
        let text = match content.holds {
            [cell, ..] if cell.writer.is_none() => {
                font.fitted(&[format!("{}{}", cell.text, page::carts::REST)], at.width)
            }
            _ => font.fitted(&page::carts::version_count(count), at.width),
        };
        self.text(font, &text, Point { x: at.left, ..at.middle() }, Anchor::Start, Role::Value);
    }
}

/// Returns a sibling whose text is only what it adds to the common items, if it adds any.
fn as_difference(value: &HeldValue) -> HeldValue {
    let is_added = |change: &Rc<str>| value.items.iter().any(|item| change.ends_with(&**item));
    match value.difference.first().is_some_and(is_added) {
        true => HeldValue { text: value.difference.join(", ").into(), ..value.clone() },
        false => HeldValue { difference: Vec::new(), ..value.clone() },
    }
}
