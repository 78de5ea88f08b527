//! Divides the stage into a heading, a circle of discs and a panel. The places depend only on the stage and
//! on the numbers of nodes and clients, so nothing moves when the topic changes.

use crate::projection::layout::nodes::Placed;
use crate::projection::layout::{Layout, MARGIN, PointF, clients, tenths};
use crate::projection::typeset::Font;
use crate::scene::{Area, CardForm, Point};
use std::f64::consts::TAU;

/// The stage at which the scale is 1. Like all sizes below, it's in unscaled CSS pixels.
const ORDINARY: (f64, f64) = (560.0, 390.0);
const SCALE_MAX: f64 = 1.6;
/// The view's smallest font size, and the height of a line in it.
pub(super) const LETTERS: f64 = 12.0;
pub(super) const LINE: f64 = 16.0;
pub(super) const TITLE: f64 = 25.0;
/// The length of the longest rule under the title.
const RULE: f64 = 560.0;
const HALO: f64 = 5.0;
/// The discs' largest size, and the size below which they get another circle.
const DISC: (f64, f64) = (32.0, 6.0);
const CIRCLES_MAX: usize = 5;
/// The widths to try for the captions.
const CAPTIONS: [f64; 3] = [68.0, 54.0, 44.0];
const PANEL_MAX: (f64, f64) = (270.0, 290.0);

pub(super) struct Places {
    pub title: Area,
    pub rule: Area,
    pub panel: Area,
    /// The width of a halo around a disc.
    pub halo: i32,
    /// By node ID. Empty if the discs are too close together.
    pub captions: Vec<Area>,
}

pub(super) fn caption_font(layout: &Layout) -> Font {
    layout.font(LETTERS, 650)
}

/// Cuts `height` off the top of `room` and returns it.
pub(super) fn take_top(room: &mut Area, height: i32) -> Area {
    let taken = Area { height: height.min(room.height), ..*room };
    *room = Area { top: taken.bottom(), height: room.height - taken.height, ..*room };
    taken
}

pub(super) fn place(around_ring: &Layout, count: usize) -> (Layout, Places) {
    let mut layout = Layout { form: CardForm::Dot, ..around_ring.clone() };
    let mut room = layout.stage().grown(-tenths(MARGIN));
    let grown = (f64::from(room.width) / ORDINARY.0).min(f64::from(room.height) / ORDINARY.1);
    layout.scale = (grown / 10.0).clamp(1.0, SCALE_MAX).max(layout.least_letters / LETTERS);
    if let Some(strip) = clients::in_rows(room, layout.clients.len(), layout.scale) {
        (layout.client_form, layout.clients, room) = (strip.form, strip.clients, strip.rest);
    }
    let margin = layout.units(MARGIN) - tenths(MARGIN);
    room = Area { left: room.left + 2 * margin, width: room.width - 4 * margin, ..room };
    let lines = match room.height < layout.units(230.0) {
        true => 1,
        false => (layout.units(RULE) / room.width.max(1) + 1).min(3),
    };
    let title = take_top(&mut room, layout.units(TITLE));
    let rule = take_top(&mut room, lines * layout.units(LINE));
    take_top(&mut room, layout.units(6.0));
    let (circle, panel) = split(&layout, room);
    let with_captions = CAPTIONS.iter().find_map(|width| captioned(&layout, circle, count, *width));
    let halo = layout.units(HALO);
    let (discs, captions) =
        with_captions.unwrap_or_else(|| (discs(&layout, circle.grown(-halo), count), Vec::new()));
    let gap = match discs.cards[..] {
        [one, next, ..] => {
            tenths(PointF::from(one.middle()).distance(next.middle().into())) - one.width
        }
        _ => 2 * halo,
    };
    layout.nodes.iter_mut().zip(discs.cards).for_each(|(card, disc)| *card = disc);
    (layout.region, layout.center, layout.radius) = (circle, discs.center, discs.radius);
    (layout, Places { title, rule, panel, halo: (gap / 2).max(halo / 3).min(halo), captions })
}

/// Returns the circle's room and the panel.
fn split(layout: &Layout, mut room: Area) -> (Area, Area) {
    let gap = layout.units(12.0);
    if room.height * 10 > room.width * 11 {
        let height = room.height * 52 / 100;
        let circle = take_top(&mut room, height);
        take_top(&mut room, gap / 2);
        return (circle, room);
    }
    let panel = (room.width * 39 / 100).min(layout.units(PANEL_MAX.0));
    let width = (room.width - panel - gap).min(room.height * 13 / 10);
    let left = room.left + (room.width - width - gap - panel) / 2;
    let middle = Point { x: left + width + gap + panel / 2, ..room.middle() };
    let panel = Area::around(middle, panel, room.height.min(layout.units(PANEL_MAX.1)));
    (Area { left, width, ..room }, panel)
}

/// Places the nodes clockwise from the top. Large clusters alternate between concentric circles.
fn discs(layout: &Layout, room: Area, count: usize) -> Placed {
    let center = PointF::from(room.middle());
    let half = f64::from(room.width.min(room.height).max(1)) / 20.0;
    // The innermost circle limits the size: its discs take 80% of its length.
    let size = |circles: usize| {
        let share = 0.8 * TAU / count.div_ceil(circles).max(3) as f64;
        share * half / (1.0 + share * (1.15 * circles as f64 - 0.65))
    };
    let circles = (1..CIRCLES_MAX).find(|circles| size(*circles) >= DISC.1).unwrap_or(CIRCLES_MAX);
    let (size, slots) = (size(circles).min(DISC.0 * layout.scale), count.next_multiple_of(circles));
    // A disc at the very left or right would have no room for its caption.
    let first = if count.is_multiple_of(4) { 0.5 } else { 0.0 };
    let cards = (0..count).map(|node| {
        let distance = half - size * (0.5 + 1.15 * (node % circles) as f64);
        let place = center.at_turn((first + node as f64) / slots as f64, distance);
        Area::around(place.point(), tenths(size), tenths(size))
    });
    Placed { cards: cards.collect(), center, radius: half - size * 1.15 * circles as f64 }
}

/// Places the discs with a caption outside each, or returns `None` if a caption would cover something.
fn captioned(layout: &Layout, room: Area, count: usize, width: f64) -> Option<(Placed, Vec<Area>)> {
    let (width, line, halo) = (layout.units(width), layout.units(LINE), layout.units(HALO));
    let inner = Area::around(room.middle(), room.width - 2 * halo, room.height - 2 * (line + halo));
    let discs = discs(layout, inner, count);
    let mut captions: Vec<Area> = Vec::new();
    for disc in &discs.cards {
        let (middle, center) = (disc.middle(), room.middle());
        let beyond = disc.height / 2 + halo + line / 2 + 1;
        let y = if middle.y <= center.y + 1 { middle.y - beyond } else { middle.y + beyond };
        let outward = (middle.x - center.x) * width / inner.height.min(inner.width).max(1) * 2 / 3;
        let x = (middle.x + outward).min(room.right() - width / 2).max(room.left + width / 2);
        let caption = Area::around(Point { x, y }, width, line);
        let is_covered = discs.cards.iter().any(|other| other.grown(halo / 2).meets(caption))
            || captions.iter().any(|other| other.meets(caption));
        if is_covered || !room.grown(halo).contains(caption) {
            return None;
        }
        captions.push(caption);
    }
    Some((discs, captions))
}
