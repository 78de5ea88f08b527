//! Writes the Keys view's main statistic in the middle of the ring.

use super::dots::{MIDDLE, marker};
use super::place::LETTERS;
use super::stats::KeyStats;
use crate::depiction::{Anchor, Copies, Drawing, Hue, Label, Mark, Point, Role, Shape};
use crate::projection::layout::{Layout, tenths};
use crate::projection::ring::color;
use crate::projection::typeset::Font;
use crate::text::page::keys as words;

/// The largest font size of the number in the middle of the ring, in unscaled CSS pixels.
const NUMBER: f64 = 30.0;

pub(super) fn draw(
    stats: &KeyStats<'_>,
    layout: &Layout,
    current: Option<usize>,
    names_tokens: bool,
    drawing: &mut Drawing,
) {
    let (placed, small) = (stats.placed, layout.font(LETTERS, 500));
    let medium =
        layout.font(if layout.radius > 130.0 * layout.scale { 15.0 } else { LETTERS }, 500);
    let mut write = |hue, label: Option<Label>| {
        drawing.below.push(Shape { hue, marks: Vec::from_iter(label.map(Mark::Text)) });
    };
    if placed.keys.is_empty() && stats.missing.is_none() {
        let none = stats.values.about_keys(words::NO_CARTS);
        return write(Hue::Neutral, fitted(layout, medium, 0.0, &[none], Role::Muted));
    }
    let (hue, mut number, mut caption) = content(stats);
    if stats.counts_carts && stats.moves.is_some() && stats.shown_outage().is_none() {
        number =
            words::part(drawing.dots.iter().filter(|dot| dot.is_moved).count(), drawing.dots.len());
        caption = words::MOVE_A_COPY.map(|text| stats.values.about_keys(text)).into();
    }
    let bold = Font { size: 10.0, weight: 700 };
    let filling = layout.radius * MIDDLE * 1.6 * 100.0 / f64::from(bold.width(&number));
    let big = Font {
        size: filling.min(NUMBER * layout.scale).min(layout.radius / 4.0).max(small.size),
        ..bold
    };
    let (above, role) = (-big.size * 0.3, if hue == Hue::Neutral { Role::Ink } else { Role::Hued });
    write(hue, fitted(layout, big, above, &[number], role));
    let below = above + big.size * 0.55 + medium.size * 0.75;
    write(Hue::Neutral, fitted(layout, medium, below, &caption, Role::Muted));
    let y = above - big.size * 0.55 - small.size * 0.8;
    if placed.choice.is_preview() {
        let modulo = words::modulo(placed.members.nodes.len());
        let tags = match placed.choice.tokens.filter(|_| names_tokens) {
            _ if placed.choice.is_modulo => vec![modulo],
            Some(tokens) => words::if_tokens(tokens.into(), placed.members.nodes.len()).into(),
            None => vec![words::PREVIEW.to_owned()],
        };
        write(Hue::Accent, fitted(layout, Font { weight: 650, ..small }, y, &tags, Role::Hued));
    } else if placed.world.shop().is_some() {
        // The Ring view counts all of the shop's carts, even those that nobody has visited yet.
        write(Hue::Neutral, fitted(layout, small, y, &words::STORED, Role::Muted));
    } else {
        // This keeps the other shapes in position, as in `bars::draw`.
        write(Hue::Accent, None);
    }
    if let Some(count) = stats.own_outage {
        return write(
            Hue::Neutral,
            fitted(
                layout,
                Font { weight: 650, ..small },
                below + small.size * 1.25,
                &words::before(count),
                Role::Ink,
            ),
        );
    }
    let Some(at) = current else { return };
    let replicas = placed.spread.replicas(at, Copies::All).iter().map(|node| stats.name(*node));
    let texts =
        words::key_on(placed.world.names().key(placed.keys[at].id), &Vec::from_iter(replicas));
    let label =
        fitted(layout, small, below + (medium.size + small.size) * 0.85, &texts, Role::Hued);
    let gap = tenths(small.size * 0.7);
    let legend = label.as_ref().map(|it| Point { x: it.area.left - gap, ..it.area.middle() });
    write(Hue::Accent, label);
    drawing.below.extend(legend.map(|place| marker(place, tenths(small.size * 0.75))));
}

/// Returns the statistic in the middle of the Keys view's ring, as (hue, text, wordings of its caption in several lengths).
fn content(stats: &KeyStats<'_>) -> (Hue, String, Vec<String>) {
    let placed = stats.placed;
    let is_calm = stats.moves.is_none() && stats.shown_outage().is_none_or(|it| it.count == 0);
    if let Some(missing) = stats.missing.filter(|_| is_calm) {
        let hue = if missing.gone > 0 { Hue::Bad } else { Hue::Warning };
        return (
            hue,
            words::part(missing.count(), missing.of),
            missing.caption().map(str::to_owned).into(),
        );
    }
    if let Some(outage) = stats.shown_outage() {
        let hue = if outage.count > 0 { Hue::Warning } else { Hue::Neutral };
        return (hue, outage.number(), outage.caption().map(str::to_owned).into());
    }
    let (Some(moves), Some(change)) = (&stats.moves, &placed.change) else {
        let count = placed.keys.len();
        let carts = stats.values.about_keys(words::carts(count));
        let mut caption = Vec::from_iter(
            stats.copies_each.into_iter().flat_map(|it| words::times_copies(&carts, it)),
        );
        caption.push(carts);
        return (Hue::Neutral, words::number(count), caption);
    };
    let hue = match *change.joins {
        _ if placed.choice.is_modulo => Hue::Warning,
        [node] => Hue::Node(color(node)),
        _ => Hue::Neutral,
    };
    (
        hue,
        words::part(moves.moved.count, moves.moved.of),
        moves.caption(placed.choice.is_modulo).into(),
    )
}

/// Returns a label for the middle of the ring, `y` CSS pixels below the center. Uses the first of `texts` that fits inside
/// the circle of key dots.
fn fitted(
    layout: &Layout,
    font: Font,
    y: f64,
    texts: &[impl AsRef<str>],
    role: Role,
) -> Option<Label> {
    let (radius, reach) = (layout.radius * MIDDLE, y.abs() + font.size * 0.3);
    let room = tenths(2.0 * (radius * radius - reach * reach).max(0.0).sqrt());
    let text = texts.iter().map(AsRef::as_ref).find(|text| font.width(text) <= room)?;
    let center = layout.center.point();
    Some(font.label(text, Point { y: center.y + tenths(y), ..center }, Anchor::Middle, role))
}
