//! Explains the dots' looks in one line above the ring.

use super::dots::Look;
use super::place::LETTERS;
use super::stats::KeyStats;
use crate::depiction::{Anchor, Area, Drawing, Hue, Mark, Point, Role, Shape};
use crate::projection::layout::Layout;
use crate::projection::ring::HUES;
use crate::text::page::keys as words;

/// Draws a legend entry for each of `looks` that needs explaining, as many as fit into `line`.
pub(super) fn draw(
    stats: &KeyStats<'_>,
    looks: &[Look],
    (layout, line): (&Layout, Area),
    drawing: &mut Drawing,
) {
    let find = |is_kind: fn(&Look) -> bool| looks.iter().copied().find(is_kind);
    let faint = find(|it| matches!(it, Look::Faint(_)));
    let has_outage = stats.shown_outage().is_some_and(|it| it.count > 0);
    let [strong, pale] = match has_outage {
        true => [words::ON_STAND_INS, words::ENOUGH_UP],
        false => words::MOVED_OR_NOT,
    };
    let full = find(|it| matches!(it, Look::Full(_))).filter(|_| has_outage || faint.is_some());
    // The first entries get the room.
    let marked = [
        (find(|it| *it == Look::Cross), words::NO_QUORUM),
        (find(|it| matches!(it, Look::Hollow(_))), words::COPY_MISSING),
        (faint, pale),
        (full, strong),
    ];
    let names = &stats.placed.names;
    let repeats = names.get(usize::from(HUES)).map(|name| words::colors_repeat(name));
    let entries = marked.into_iter().filter(|(look, _)| look.is_some());
    let entries = entries.chain(repeats.as_deref().map(|text| (None, text)));
    let (font, gap) = (layout.font(LETTERS, 500), layout.units(12.0));
    let width = |(look, text): &(Option<Look>, &str)| {
        font.width(text) + if look.is_some() { 2 * gap } else { gap }
    };
    let (mut shown, mut room) = (Vec::new(), line.width + gap);
    for entry in entries {
        if width(&entry) <= room {
            room -= width(&entry);
            shown.push(entry);
        }
    }
    let mut at = Point { x: line.left + room / 2, ..line.middle() };
    for (look, text) in shown {
        if let Some(look) = look {
            let mut path = String::new();
            look.push(&mut path, Point { x: at.x + gap / 3, ..at }, &Look::outlines(gap / 3));
            drawing.above.push(look.shape(path));
            at.x += gap;
        }
        let label = font.label(text, at, Anchor::Start, Role::Muted);
        drawing.above.push(Shape { hue: Hue::Neutral, marks: vec![Mark::Text(label)] });
        at.x += font.width(text) + gap;
    }
}
