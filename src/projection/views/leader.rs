//! The picture of a single leader, which hashes nothing: the leader above its followers, each with its log.

use super::sketch::{arrow, line};
use super::{Arranged, Moment};
use crate::checked::saturate;
use crate::dynamo::ids::NodeId;
use crate::dynamo::store::Store;
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{Layout, Lineup, Strip, node_end};
use crate::projection::partition::Ground;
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
    (CardForm::Small, 64.0),
    (CardForm::Count, 56.0),
];
/// In a larger cluster, the logs alone may show who is behind.
const NODES_MAX: usize = 12;
/// The height of a log, the space between cards, and the least and most space for messages, in the same unit.
const LOG: f64 = 24.0;
const GAP: f64 = 8.0;
const BETWEEN: (f64, f64) = (34.0, 130.0);

pub(super) fn draw(moment: Moment<'_>, stage: &Layout) -> Option<Arranged> {
    let world = moment.history.world();
    let leader = world.newest_leader().unwrap_or(NodeId(0));
    let first = world.cluster().view.ring.walk(moment.key).next().unwrap_or(leader);
    // A promoted node trades places with the first leader, and the others stay.
    let mut order = Vec::from_iter(0..stage.nodes.len());
    order.swap(first.0.into(), leader.0.into());
    order[..=first.0.into()].rotate_right(1);
    let details = CARDS.map(|card| [(card, true), (card, false)]);
    let (layout, ()) =
        stage.fit(details.as_flattened(), 1, |layout, (card, has_full_clients)| {
            let strips = if has_full_clients { layout.full_strips() } else { &[Strip::Line] };
            *layout =
                strips.iter().find_map(|strip| place(layout.clone(), &order, card, *strip))?;
            Some(())
        })?;
    let (mut drawing, mut sentences) = (Drawing::default(), Vec::new());
    let (leading, top) = (world.node(leader)?, layout.nodes[order[0]]);
    let end = position(leading.store());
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
        let height = layout.units(LOG);
        let y = if id == leader { card.top - height } else { card.bottom() };
        drawing.above.extend(log(&layout, Area { top: y, height, ..*card }, id, (own, state)));
        if id != leader && !host.node.leads() {
            let marks = replication_arrow(&layout, top, *card).unwrap_or_default();
            drawing.below.push(Shape { hue: Hue::Neutral, marks });
        }
    }
    drawing.description = sentences.join(" ").into();
    Some(Arranged::new(layout, drawing, Ground::Columns(0)))
}

/// Returns an arrow from the leader's card. It reaches a lower row through a gap between the cards above, if
/// there is one.
fn replication_arrow(layout: &Layout, leader: Area, card: Area) -> Option<Vec<Mark>> {
    let above = layout.nodes.iter().filter(|it| (leader.bottom()..card.top).contains(&it.top));
    let clear = layout.units(3.0);
    let gaps = above.clone().flat_map(|it| [it.left - clear, it.right() + clear]);
    let is_open = |x: &i32| {
        (card.left + 3 * clear..card.right() - 3 * clear).contains(x)
            && above.clone().all(|it| !(it.left..=it.right()).contains(x))
    };
    let x = gaps.chain([card.middle().x]).filter(is_open);
    let x = x.min_by_key(|x| x.abs_diff(card.middle().x))?;
    let from = leader.nearest(Point { x: (leader.middle().x * 3 + x) / 4, y: leader.bottom() });
    let to = Point { x, y: card.top - clear };
    let Some(row) = above.map(|it| it.top).min() else {
        return Some(arrow(layout, from, to, Role::ThinLine).into());
    };
    let bend = Point { x, y: row - clear };
    let [down, head] = arrow(layout, bend, to, Role::ThinLine);
    Some(vec![line(from, bend, Role::ThinLine), down, head])
}

/// Returns the position of the newest log entry that a node has applied.
fn position(store: &Store) -> u64 {
    store.own().map(|(_, record)| record.log_position).max().unwrap_or(0)
}

/// Puts the first node of `order` above the others.
fn place(
    mut layout: Layout,
    order: &[usize],
    (form, width): (CardForm, f64),
    strip: Strip,
) -> Option<Layout> {
    layout.seat_clients_by_side(strip)?;
    let [gap, log, least, most] = [GAP, LOG, BETWEEN.0, BETWEEN.1].map(|it| layout.units(it));
    let (card, room, mut followers) =
        (layout.card_size(form, width), layout.region.width, Lineup::default());
    order[1..].iter().for_each(|node| followers.add(&layout, node_end(*node), card));
    let needs_values = order.len() <= NODES_MAX && !layout.contents.has_shoppers;
    if form == CardForm::Count && needs_values || width > 120.0 && followers.width(gap) > room {
        return None;
    }
    let [mut top, mut between] = [Area::default(); 2];
    let rows = vec![
        Block::line(log),
        Block::fixed(card.0, card.1).at(&mut top),
        Block::leaf(0..=ALL, least..=most).at(&mut between),
        followers.block(room, gap..=9 * gap, log + gap),
        Block::line(log),
    ];
    layout.arrange(Block::column(0, rows))?;
    followers.seat(&mut layout);
    layout.nodes[order[0]] = top;
    Some(Layout { form, center: between.middle().into(), ..layout })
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
