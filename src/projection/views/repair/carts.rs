//! Lists the carts that matter beside each replica's disc, as that replica stores them now.

use super::pair::Pair;
use super::place::{LETTERS, LINE, Parts};
use crate::checked::narrow;
use crate::dynamo::ids::Key;
use crate::projection::layout::Layout;
use crate::scene::{Anchor, Area, Drawing, Hue, Mark, Point, Role, Shape, TreePlace};
use crate::text::page::repair as words;

pub(super) fn draw(
    pair: &Pair<'_>,
    pointed: Option<TreePlace>,
    (layout, parts): (&Layout, &Parts),
    drawing: &mut Drawing,
) {
    let (differing, changed) = (pair.differing(), pair.all_changed());
    let (keys, hue) = match pointed {
        Some(place) => (pair.keys_below(place), Hue::Accent),
        None if !differing.is_empty() => {
            let is_same = |key: &Key| match (pair.copy(0, *key), pair.copy(1, *key)) {
                (Some(left), Some(right)) => left.same_as(right),
                _ => false,
            };
            let hue = if differing.iter().all(is_same) { Hue::Good } else { Hue::Warning };
            (differing, hue)
        }
        None if !changed.is_empty() => (changed, Hue::Accent),
        None => (pair.keys_below(TreePlace::default()), Hue::Neutral),
    };
    for (side, area) in parts.lists.into_iter().enumerate() {
        let back = if hue == Hue::Neutral { Role::Panel } else { Role::Frame };
        let mut marks = vec![back.boxed(area, layout.units(9.0))];
        // A list of all carts counts only this replica's.
        let own = keys.iter().filter(|key| hue != Hue::Neutral || pair.copy(side, **key).is_some());
        marks.extend(lines(pair, side, &Vec::from_iter(own.copied()), layout, area));
        drawing.above.push(Shape { hue, marks });
    }
}

/// Lists the carts that fit, and counts the others. A single or a long cart wraps below its name.
fn lines(pair: &Pair<'_>, side: usize, keys: &[Key], layout: &Layout, area: Area) -> Vec<Mark> {
    let (line, padding) = (layout.units(LINE), layout.units(5.0));
    let (plain, bold) = (layout.font(LETTERS, 500), layout.font(LETTERS, 650));
    let (room, most) = (area.width - 2 * padding, narrow::<usize>(area.height / line));
    let items = |key: Key| words::items(pair.copy(side, key).map(AsRef::as_ref));
    let mut rows =
        Vec::from_iter(keys.is_empty().then(|| (words::NO_CARTS.to_owned(), String::new())));
    for (key, left) in keys.iter().zip((0..keys.len()).rev()) {
        let (name, items) = (pair.key_name(*key), items(*key));
        let free = most - rows.len() - usize::from(left > 0);
        let spaced = format!("{name} ");
        if free > 0 && keys.len() > 1 && plain.width(&spaced) + bold.width(&items) <= room {
            rows.push((spaced, items));
        } else if free > 1 {
            rows.push((name.to_string(), String::new()));
            let lines = bold.cart_lines(&Vec::from_iter(items.split(", ")), room, free - 1);
            rows.extend(lines.into_iter().map(|line| (String::new(), line)));
        } else {
            rows.push((words::more(left + 1), String::new()));
            break;
        }
    }
    let mut y = area.middle().y - line * (narrow::<i32>(rows.len()) - 1) / 2;
    let mut marks = Vec::new();
    for (name, items) in rows {
        let name = plain.shortened(&name, room);
        let items = bold.shortened(&items, room - plain.width(&name));
        let left = match keys.len() {
            0 | 1 => area.middle().x - (plain.width(&name) + bold.width(&items)) / 2,
            _ => area.left + padding,
        };
        let after = left + plain.width(&name);
        for (font, text, x, role) in
            [(plain, name, left, Role::Muted), (bold, items, after, Role::Ink)]
        {
            if !text.is_empty() && x + font.width(&text) <= area.right() {
                marks.push(Mark::Text(font.label(&text, Point { x, y }, Anchor::Start, role)));
            }
        }
        y += line;
    }
    marks
}
