//! Divides the stage from top to bottom: the counts, the trees, the replicas with their carts, and the rest of
//! the cluster. Messages travel between the replicas' discs, below the leaves.

use crate::checked::narrow;
use crate::dynamo::ids::NodeId;
use crate::projection::layout::{Layout, MARGIN, clients, tenths};
use crate::scene::{Area, CardForm, Point};

/// The stage at which the scale is 1. Like all sizes below, it's in unscaled CSS pixels.
const ORDINARY: (f64, f64) = (700.0, 450.0);
const SCALE_MAX: f64 = 1.45;
/// The view's smallest font size.
pub(super) const LETTERS: f64 = 12.0;
/// The height of a line of text.
pub(super) const LINE: f64 = 17.0;
const TITLE: f64 = 24.0;
const GAP: f64 = 8.0;
/// The disc of a shown replica, and the space for any other node.
const DISC: f64 = 32.0;
const OTHER: f64 = 29.0;
/// The space that a client needs beside the other nodes.
const CLIENT: f64 = 124.0;
/// The least width for messages, and the greatest for a list of carts.
const LANE: f64 = 104.0;
const LIST: f64 = 190.0;
/// The trees' height below which the note and the lists give up their room, and their greatest height.
const TREES: (f64, f64) = (118.0, 330.0);

/// Arrays hold the left replica's part first.
pub(super) struct Parts {
    pub title: Area,
    pub note: Option<Area>,
    pub trees: [Area; 2],
    pub lists: [Area; 2],
}

pub(super) fn place(around_ring: &Layout, pair: [NodeId; 2]) -> (Layout, Parts) {
    // Any form but `Dot` lets messages go around the discs between their ends.
    let mut layout = Layout { form: CardForm::Count, ..around_ring.clone() };
    let stage = layout.stage().grown(-tenths(MARGIN));
    let grown = (f64::from(stage.width) / ORDINARY.0).min(f64::from(stage.height) / ORDINARY.1);
    layout.scale = (grown / 10.0).clamp(1.0, SCALE_MAX).max(layout.least_letters / LETTERS);
    let bottom = place_others(&mut layout, stage, pair);
    let [title, line, gap, disc] = [TITLE, LINE, GAP, DISC].map(|length| layout.units(length));
    let spare = (bottom - stage.top - title - layout.units(TREES.0) - 3 * gap) / line;
    let (note, lines) = (if spare > 2 { line } else { 0 }, (spare - 1).clamp(2, 3));
    let row = lines * line + gap;
    let free = bottom - stage.top - title - note - row - gap;
    // The trees keep their distance from the title and the lists, unless they need the room.
    let air = ((free - layout.units(TREES.0 + 20.0)) / 10).clamp(0, 2 * gap);
    let height = (free - 3 * air).clamp(1, layout.units(TREES.1));
    let top = stage.top + (free - 3 * air - height).max(0) / 3;
    let width = (stage.width - (stage.width / 30).max(gap)) / 2;
    let trees = [stage.left, stage.right() - width].map(|left| Area {
        left,
        top: top + title + note + air,
        width,
        height,
    });
    let lane = layout.units(LANE).max(stage.width / 3);
    let list = ((stage.width - lane) / 2 - disc - gap / 2).clamp(1, layout.units(LIST));
    let middle = Point { y: trees[0].bottom() + air + row / 2, ..stage.middle() };
    let beside = |side: i32, apart: i32| Point { x: middle.x + side * apart, ..middle };
    for (node, side) in pair.into_iter().zip([-1, 1]) {
        let area = Area::around(beside(side, (lane + disc) / 2), disc, disc);
        layout.nodes.get_mut(usize::from(node.0)).into_iter().for_each(|card| *card = area);
    }
    layout.center = middle.into();
    let parts = Parts {
        title: Area { top, height: title, ..stage },
        note: (note > 0).then_some(Area { top: top + title, height: note, ..stage }),
        trees,
        lists: [-1, 1]
            .map(|side| Area::around(beside(side, (lane + gap + list) / 2 + disc), list, row)),
    };
    (layout, parts)
}

/// Lines the clients and the other nodes up at the bottom, in one row if they fit. Returns their top edge.
fn place_others(layout: &mut Layout, stage: Area, pair: [NodeId; 2]) -> i32 {
    let (others, pitch) = (narrow::<i32>(layout.nodes.len()) - 2, layout.units(OTHER));
    let wanted = narrow::<i32>(layout.clients.len()) * layout.units(CLIENT);
    let shared = (others * pitch + wanted <= stage.width).then_some(others * pitch);
    let for_clients = Area { width: stage.width - shared.unwrap_or(0), ..stage };
    let mut top = stage.bottom();
    if let Some(strip) = clients::in_rows(for_clients, layout.clients.len(), layout.scale) {
        let last = strip.clients.iter().map(|card| card.bottom()).max().unwrap_or(stage.top);
        let down = stage.bottom() - last;
        (layout.client_form, layout.clients) = (strip.form, strip.clients);
        layout.clients.iter_mut().for_each(|card| card.top += down);
        top = stage.top + down;
    }
    if others < 1 {
        return top;
    }
    let rows = if others * pitch * 2 > stage.width * 3 { 2 } else { 1 };
    let in_row = (others + rows - 1) / rows;
    let pitch = pitch.min(stage.width / in_row);
    let centered = stage.middle().x - in_row * pitch / 2;
    let (left, first) = match layout.clients.iter().map(|card| card.right()).max() {
        Some(right) if shared.is_some() => (right + pitch / 10, stage.bottom() - pitch * 9 / 10),
        _ => (centered, top - rows * pitch),
    };
    let cards = (0..).zip(&mut layout.nodes).filter(|(id, _)| !pair.contains(&NodeId(*id)));
    for (at, (_, card)) in (0..).zip(cards) {
        let (left, top) = (left + at % in_row * pitch, first + at / in_row * pitch);
        *card = Area { left, top, width: pitch * 9 / 10, height: pitch * 9 / 10 };
    }
    top.min(first)
}
