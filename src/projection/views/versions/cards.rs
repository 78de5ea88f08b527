//! Places the cards at the bottom of the stage: the key's replicas in a row, other nodes as discs, and the
//! clients above them. Messages travel in the lane between the two.

use super::Moment;
use crate::checked::narrow;
use crate::projection::layout::{Layout, clients, nodes};
use crate::scene::{Area, CardForm, ClientForm, Point};

/// The stage size at which the scale is 1, in CSS pixels.
const ORDINARY: (f64, f64) = (740.0, 530.0);
const SCALE_MAX: f64 = 1.6;
/// The view's smallest font size. Like all sizes below, it's in unscaled CSS pixels.
const LETTERS: f64 = 12.0;
/// Stage heights from which cards get more detail.
const ROOMY: f64 = 420.0;
const MEDIUM: f64 = 520.0;
const TALL: f64 = 600.0;
/// Below this stage height, cards shrink before discs get a row of their own.
const LOW: f64 = 320.0;
const GAP: f64 = 5.0;
/// Each card form with its least and greatest width.
const FORMS: [(CardForm, f64, f64); 3] =
    [(CardForm::Card, 128.0, 190.0), (CardForm::Small, 86.0, 150.0), (CardForm::Count, 40.0, 60.0)];

/// Returns the layout and the area left for the picture.
pub(in crate::projection::views) fn place(
    moment: Moment<'_>,
    around_ring: &Layout,
) -> (Layout, Area) {
    let mut layout = Layout { radius: 0.0, ..around_ring.clone() };
    let has_controls = layout.client_form == ClientForm::Controls;
    if !has_controls {
        let (width, height) = (f64::from(layout.size.width), f64::from(layout.size.height));
        let grown = (width / ORDINARY.0).min(height / ORDINARY.1) / 10.0;
        let most = if moment.selection.is_large { f64::MAX } else { SCALE_MAX };
        layout.scale = grown.clamp(1.0, most).max(layout.least_letters / LETTERS);
    }
    let is_roomy = layout.size.height >= layout.units(ROOMY);
    let mut room = layout.stage().grown(-layout.units(if is_roomy { 8.0 } else { 5.0 }));
    if has_controls {
        let left = layout.clients[0].right() + layout.units(18.0);
        room = Area { left, width: room.right() - left, ..room };
        lower(&mut layout.clients, room.bottom());
    }
    let cluster = moment.history.world().cluster();
    let replicas = cluster.view.ring.primaries(moment.key, cluster.policy.quorum.n);
    let mut replicas: Vec<usize> = replicas.iter().map(|node| usize::from(node.0)).collect();
    replicas.sort_unstable();
    let lane = layout.units(if is_roomy { 36.0 } else { 26.0 });
    let top = place_nodes(&mut layout, room, &replicas, is_roomy) - lane;
    layout.center = Point { x: room.middle().x, y: top + lane / 2 }.into();
    room.height = top - room.top;
    if !has_controls && !layout.clients.is_empty() {
        room.height = place_clients(&mut layout, room) - layout.units(GAP) - room.top;
    }
    (layout, room)
}

/// Moves cards together, so that the lowest ends at `bottom`.
fn lower(cards: &mut [Area], bottom: i32) {
    let by = bottom - cards.iter().map(|card| card.bottom()).max().unwrap_or(bottom);
    cards.iter_mut().for_each(|card| card.top += by);
}

/// Places the nodes at the bottom of `room` and returns their top.
fn place_nodes(layout: &mut Layout, room: Area, replicas: &[usize], is_roomy: bool) -> i32 {
    let all: Vec<usize> = (0..layout.nodes.len()).collect();
    let others: Vec<usize> = all.iter().copied().filter(|node| !replicas.contains(node)).collect();
    let (gap, disc, cards) =
        (layout.units(GAP), layout.units(26.0), narrow::<i32>(replicas.len()).max(1));
    let beside = narrow::<i32>(others.len()) * (disc + gap);
    let forms = FORMS.into_iter().skip(usize::from(!is_roomy));
    let mut choices: Vec<_> = forms.flat_map(|form| [(form, beside), (form, 0)]).collect();
    if layout.size.height < layout.units(LOW) {
        choices.sort_by_key(|(_, beside)| *beside == 0);
    }
    let share = |beside: i32| (room.width + gap - beside) / cards;
    let Some(((form, _, most), beside)) = choices
        .into_iter()
        .find(|((_, least, _), beside)| share(*beside) - gap >= layout.units(*least))
    else {
        layout.form = CardForm::Dot;
        return place_discs(layout, room, &all);
    };
    layout.form = form;
    let bottom = match beside {
        0 => place_discs(layout, room, &others),
        _ => room.bottom(),
    };
    let height = layout.units(nodes::height(form));
    // Wide gaps leave room for the messages between neighbors.
    let pitch = share(beside).min(layout.units(most + 44.0));
    let width = (pitch - gap).min(layout.units(most));
    let left = room.middle().x - (pitch * cards + beside) / 2;
    let y = bottom - height / 2;
    for (node, at) in replicas.iter().zip(0..) {
        let middle = Point { x: left + pitch * at + pitch / 2, y };
        layout.nodes[*node] = Area::around(middle, width, height);
    }
    for (node, at) in others.iter().zip(0..).filter(|_| beside > 0) {
        let x = left + pitch * cards + (disc + gap) * at + (disc + gap) / 2;
        layout.nodes[*node] = Area::around(Point { x, y }, disc, disc);
    }
    bottom - height
}

/// Places nodes as rows of discs at the bottom of `room` and returns their top. Discs shrink in large clusters.
fn place_discs(layout: &mut Layout, room: Area, discs: &[usize]) -> i32 {
    let grid = |pitch: i32| {
        let in_row = (room.width / pitch).min(narrow::<i32>(discs.len())).max(1);
        (pitch, in_row, (narrow::<i32>(discs.len()) + in_row - 1) / in_row)
    };
    let grids = [layout.units(30.0), 270, 180, 120].map(grid);
    let fitting = grids.into_iter().find(|(pitch, _, rows)| pitch * rows <= room.height / 4);
    let (pitch, in_row, rows) = fitting.unwrap_or(grids[3]);
    let (left, top) = (room.middle().x - pitch * in_row / 2, room.bottom() - pitch * rows);
    let size = pitch * 9 / 10;
    for (node, at) in discs.iter().zip(0..) {
        let (left, top) = (left + at % in_row * pitch, top + (at / in_row + 1) * pitch - size);
        layout.nodes[*node] = Area { left, top, width: size, height: size };
    }
    top
}

/// Places the clients at the bottom of `room` and returns their top.
fn place_clients(layout: &mut Layout, room: Area) -> i32 {
    let (gap, cards) = (layout.units(GAP), narrow::<i32>(layout.clients.len()));
    let pitch = ((room.width + gap) / cards).min(layout.units(280.0));
    let width = (pitch - gap).min(layout.units(236.0));
    if width >= layout.units(108.0) {
        let (form, height) = match layout.size.height {
            height if height >= layout.units(TALL) => (ClientForm::Card, 62.0),
            height if height >= layout.units(MEDIUM) => (ClientForm::Short, 44.0),
            _ => (ClientForm::Row, 26.0),
        };
        let left = room.middle().x - pitch * (cards - 1) / 2;
        let card =
            |at| Area::around(Point { x: left + pitch * at, y: 0 }, width, layout.units(height));
        (layout.client_form, layout.clients) = (form, (0..cards).map(card).collect());
    } else if let Some(strip) = clients::above(room, layout.clients.len(), layout.scale).pop() {
        (layout.client_form, layout.clients) = (strip.form, strip.clients);
    }
    lower(&mut layout.clients, room.bottom());
    layout.clients.iter().map(|card| card.top).min().unwrap_or(room.bottom())
}
