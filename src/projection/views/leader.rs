//! The picture of a single leader, which hashes nothing: the leader above its followers, each with its log.

use super::Moment;
use super::sketch::arrow;
use crate::checked::saturate;
use crate::dynamo::ids::NodeId;
use crate::dynamo::store::Store;
use crate::projection::layout::Layout;
use crate::projection::ring::color;
use crate::scene::{Anchor, Area, CardForm, Drawing, Hue, Mark, Point, Role, Shape};
use crate::text::page::ring::{self as words, LogState};

/// Card forms and their widths in unscaled CSS pixels, largest first.
const CARDS: [(CardForm, f64); 7] = [
    (CardForm::Card, 178.0),
    (CardForm::Card, 150.0),
    (CardForm::Card, 120.0),
    (CardForm::Small, 116.0),
    (CardForm::Small, 88.0),
    (CardForm::Count, 64.0),
    (CardForm::Count, 50.0),
];
/// The height of a log, the space between cards, and the least and most space for messages, in the same unit.
const LOG: f64 = 24.0;
const GAP: f64 = 8.0;
const BETWEEN: (f64, f64) = (34.0, 130.0);

pub(super) fn draw(moment: Moment<'_>, around_ring: &Layout) -> (Layout, Drawing) {
    let world = moment.history.world();
    let leader = world.newest_leader().unwrap_or(NodeId(0));
    let first = world.cluster().view.ring.walk(moment.key).next().unwrap_or(leader);
    let arranged = arrange(around_ring, [first, leader].map(|node| usize::from(node.0)));
    let has_logs = arranged.is_some();
    let layout = arranged.unwrap_or_else(|| around_ring.clone());
    let (mut drawing, mut sentences) = (Drawing::default(), Vec::new());
    let (Some(leading), Some(top)) = (world.node(leader), layout.nodes.get(usize::from(leader.0)))
    else {
        return (layout, drawing);
    };
    let (end, first_row) = (
        position(leading.store()),
        layout.nodes.iter().map(|card| card.top).filter(|y| *y > top.top).min(),
    );
    for (host, card) in world.hosts().iter().zip(&layout.nodes) {
        let (id, store) = (host.node.id(), host.node.store());
        let own = position(store);
        let state = match store.writes_beyond(leading.store()) {
            _ if id == leader => LogState::Leads,
            0 if own < end => LogState::Behind(end - own),
            0 => LogState::UpToDate,
            extra => LogState::Diverged(extra),
        };
        sentences.push(words::log_description(world.names().node(id), own, state));
        if !has_logs {
            continue;
        }
        let height = layout.units(LOG);
        let y = if id == leader { card.top - height } else { card.bottom() };
        drawing.above.extend(log(&layout, Area { top: y, height, ..*card }, id, (own, state)));
        let to = Point { y: card.top - layout.units(3.0), ..card.middle() };
        let from = Point { x: (top.middle().x * 3 + to.x) / 4, y: top.bottom() };
        // A follower in the second row gets its arrow if that passes straight between two cards.
        let is_clear = from.x.abs_diff(to.x) <= 10
            && layout.nodes.iter().all(|other| {
                !(top.bottom()..card.top).contains(&other.top)
                    || !(other.left..=other.right()).contains(&to.x)
            });
        if (Some(card.top) == first_row || is_clear) && id != leader && !host.node.leads() {
            let marks = arrow(&layout, top.nearest(from), to, Role::ThinLine).into();
            drawing.below.push(Shape { hue: Hue::Neutral, marks });
        }
    }
    drawing.description = sentences.join(" ").into();
    (layout, drawing)
}

/// Returns the position of the newest log entry that a node has applied.
fn position(store: &Store) -> u64 {
    store.own().map(|(_, record)| record.log_position).max().unwrap_or(0)
}

/// Puts the leader on top. A promoted node trades places with the first leader, and the others stay.
fn arrange(around_ring: &Layout, [first, leader]: [usize; 2]) -> Option<Layout> {
    let (region, count) = (around_ring.region, around_ring.nodes.len());
    let followers = i32::try_from(count).ok()? - 1;
    let units = |length| around_ring.units(length);
    let (gap, log) = (units(GAP), units(LOG));
    CARDS.into_iter().find_map(|(form, width)| {
        let (width, height) = (units(width), around_ring.card_height(form, units(width)));
        let in_row = ((region.width + gap) / (width + gap)).min(followers.max(1));
        let rows = (followers + in_row - 1).checked_div(in_row)?;
        let cards = (rows + 1) * (height + log) + (rows - 1).max(0) * gap;
        let between = (region.height - cards).min(units(BETWEEN.1));
        if between < units(BETWEEN.0)
            || (rows > 1 && form == CardForm::Card && width > units(120.0))
        {
            return None;
        }
        let top = region.top + (region.height - cards - between) / 2 + log;
        let step = ((region.width - width) / (in_row - 1).max(1)).min(width + units(70.0));
        let at =
            |x: i32, top: i32| Area { left: region.middle().x + x - width / 2, top, width, height };
        let below = top + height + between;
        let mut seats: Vec<Area> = (0..followers)
            .map(|seat| {
                let (row, column) = (seat / in_row, seat % in_row);
                let beside = in_row.min(followers - row * in_row) - 1;
                at(step * (2 * column - beside) / 2, below + row * (height + log + gap))
            })
            .collect();
        let first = first.min(count - 1);
        seats.insert(first, at(0, top));
        seats.swap(first, leader.min(count - 1));
        let center = Point { y: below - between / 2, ..region.middle() }.into();
        Some(Layout { form, nodes: seats, center, ..around_ring.clone() })
    })
}

/// Draws the newest entries of a node's log as numbered boxes, and how it compares with the leader's.
fn log(
    layout: &Layout,
    room: Area,
    node: NodeId,
    (position, state): (u64, LogState),
) -> [Shape; 3] {
    let (plain, bold) = (layout.font(12.0, 500), layout.font(12.0, 650));
    let (y, gap) = (room.middle().y, layout.units(3.0));
    let entry_width = |entry: u64| bold.width(&entry.to_string()) + 3 * gap;
    let note = words::log_note(state);
    let note =
        note.iter().find(|text| bold.width(text) + entry_width(position) + gap <= room.width);
    let note =
        note.map(|text| bold.label(text, Point { x: room.right(), y }, Anchor::End, Role::Hued));
    let right = note.as_ref().map_or(room.right(), |note| note.area.left - gap);
    let titles: &[&str] =
        if position == 0 { &[words::EMPTY_LOG, words::LOG] } else { &[words::LOG] };
    let reserved = if position == 0 { 0 } else { entry_width(position) + gap };
    let title = titles.iter().find(|text| room.left + plain.width(text) + reserved <= right);
    let title =
        title.map(|text| plain.label(text, Point { x: room.left, y }, Anchor::Start, Role::Muted));
    let mut left = title.as_ref().map_or(room.left, |title| title.area.right() + gap);
    let width = entry_width(position);
    let fitting = saturate::<u64>((right - left + gap / 2) / (width + gap / 2));
    let mut entries = Vec::new();
    for entry in position.saturating_sub(fitting) + 1..=position {
        let area = Area::around(Point { x: left + width / 2, y }, width, room.height - 2 * gap);
        entries.push(Role::Solid.boxed(area, gap));
        entries.push(Mark::Text(bold.label(
            &entry.to_string(),
            area.middle(),
            Anchor::Middle,
            Role::OnSolid,
        )));
        left += width + gap / 2;
    }
    [
        Shape { hue: Hue::Neutral, marks: title.into_iter().map(Mark::Text).collect() },
        Shape { hue: Hue::Node(color(node)), marks: entries },
        Shape { hue: Hue::Warning, marks: note.into_iter().map(Mark::Text).collect() },
    ]
}
