//! The lines of a value on a chip. A long value wraps, and one that is cut keeps what tells it from the others.

use super::cart::{CART_LINES_MAX, ChipStyle, Listing};
use crate::depiction::HeldValue;
use crate::projection::layout::Layout;
use crate::projection::typeset::Font;
use crate::text::excerpt::{could_mean, excerpt};
use crate::text::page::{self, carts};
use std::rc::Rc;

/// The greatest width to which a value's box grows to show one item in full. A longer item is truncated.
const ITEM_MAX: f64 = 110.0;

pub(super) fn item_lines(
    layout: &Layout,
    font: Font,
    value: &HeldValue,
    style: ChipStyle,
) -> Vec<String> {
    if value.items.is_empty() {
        return vec![page::held(value).into_owned()];
    }
    let (room, item_max) = (layout.units(style.width), layout.units(ITEM_MAX));
    if style.listing == Listing::Whole
        && let Some(line) = carts::equation(value).filter(|line| font.width(line) <= room)
    {
        return vec![line];
    }
    let widened = |items: &[Rc<str>], most: usize| {
        let widest = items.iter().take(most).map(|item| font.width(item) + font.width(",")).max();
        room.max(widest.unwrap_or(0).min(item_max))
    };
    let listed = |items: &[Rc<str>], most| font.cart_lines(items, widened(items, most), most);
    let (all, telling) = (&value.items[..], value.telling_items());
    let (items, most) = match style.listing {
        Listing::Whole if listed(all, CART_LINES_MAX + 1).len() <= CART_LINES_MAX => {
            (all, CART_LINES_MAX)
        }
        Listing::Whole => (telling, CART_LINES_MAX),
        Listing::Difference if all.len() <= value.difference.len() => (all, 2),
        Listing::Difference => (telling, 2),
        Listing::Least if value.clock.is_some() => return Vec::new(),
        Listing::Least if all.len() > 1 && font.width(&value.text) > room => {
            return vec![carts::item_count(value)];
        }
        Listing::Least => {
            let line = [font.fitted_version(value, room)];
            return clarified(value, &line, &|it| font.width(it) <= room)
                .map_or(line.into(), |it| vec![it]);
        }
    };
    let (mut lines, mut width) = (listed(items, most), widened(items, most));
    if lines.iter().any(|line| line.ends_with(carts::REST)) {
        // Widening didn't save the item, so the last style with items stays narrow.
        if style.listing == Listing::Difference {
            (lines, width) = (font.cart_lines(items, room, most), room);
        }
        let mut ways =
            [(items, room), (items, width), (telling, room), (telling, width)].into_iter();
        lines = ways.find_map(|(items, room)| broken(font, items, room, most)).unwrap_or(lines);
    }
    let wrapped = |text: &str| broken(font, &[text.into()], width, 2);
    match clarified(value, &lines, &|text| wrapped(text).is_some()) {
        Some(text) => wrapped(&text).unwrap_or_else(|| vec![text]),
        None => lines,
    }
}

/// Breaks the items into at most `most` lines of width `room`. Each item starts a new line, and a long one wraps between
/// words. Returns `None` unless everything fits.
fn broken(font: Font, items: &[Rc<str>], room: i32, most: usize) -> Option<Vec<String>> {
    let mut lines = Vec::new();
    for at in 0..items.len() {
        let mut line = String::new();
        for word in carts::line(&items[at..], 1).split_inclusive([' ', '=', '@', '/']) {
            if font.width(format!("{line}{word}").trim_end()) > room {
                lines.push(std::mem::take(&mut line).trim_end().to_owned());
            }
            if lines.len() >= most || font.width(word.trim_end()) > room {
                return None;
            }
            line += word;
        }
        // An ellipsis alone would look like an item of its own.
        if line == carts::REST {
            return None;
        }
        lines.push(line);
    }
    Some(lines)
}

/// Returns a more distinctive excerpt of `value`, if its shortened text `lines` could be mistaken for another of the key's
/// values. Otherwise returns `None`.
pub(in crate::projection) fn clarified(
    value: &HeldValue,
    lines: &[String],
    fits: &dyn Fn(&str) -> bool,
) -> Option<String> {
    let mut shown =
        Vec::from_iter(lines.iter().flat_map(|it| it.trim_end_matches(',').split(", ")));
    let is_counted = shown.pop_if(|last| carts::is_count_of_rest(last)).is_some();
    if !is_counted && !shown.iter().any(|part| part.ends_with(carts::REST)) {
        return None;
    }
    let has = |text: &str, part: &str| {
        let starts = text.match_indices(", ").map(|(at, _)| at + 2).chain([0]);
        starts.map(|at| &text[at..]).any(|rest| {
            let is_it = |part| could_mean(part, rest) || rest.split(", ").next() == Some(part);
            is_it(part) || part.strip_prefix('+').is_some_and(is_it)
        })
    };
    // What a sibling lacks is no part of its text.
    shown.retain(|part| has(&value.text, part));
    let is_alike = |(text, count): &(Rc<str>, usize)| {
        *text != value.text
            && (!is_counted || *count == value.items.len())
            && shown.iter().all(|part| has(text, part))
    };
    let all = Vec::from_iter(value.peers.iter().map(|(text, _)| &**text));
    value.peers.iter().any(is_alike).then(|| excerpt(&value.text, &all, fits))
}
