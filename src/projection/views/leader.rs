//! The picture of a single leader, which hashes nothing: the leader above its followers, each with its log.

use super::sheet::{arrow, polyline, take_top};
use super::{Arranged, ViewMoment};
use crate::checked::{narrow, saturate};
use crate::depiction::{Anchor, Area, Drawing, Hue, Mark, Point, Role, Shape};
use crate::dynamo::ids::NodeId;
use crate::projection::block::{ALL, Block};
use crate::projection::facts::{Facts, stored};
use crate::projection::layout::{ClientStyle, Layout, Lineup, Stall};
use crate::projection::pieces::cart_stack::Flank;
use crate::text::page::ring::{self as words, LogState};

/// The height of a log. Like all sizes here, it's in unscaled CSS pixels.
const LOG: f64 = 22.0;
/// The minimum and maximum width of a follower's stall: the area for its disc, cart and note. In a wide stall, the cart can
/// go beside the disc.
const STALL: (f64, f64) = (68.0, 200.0);
const WIDE_STALL: f64 = 150.0;
/// The minimum and maximum space for messages between the leader and its followers.
const BETWEEN: (f64, f64) = (22.0, 110.0);

#[derive(Clone, Copy)]
struct Detail {
    clients: ClientStyle,
    disc: f64,
    cart_stack: f64,
}

const DETAILS: [Detail; 5] = [
    Detail { clients: ClientStyle::Left, disc: 42.0, cart_stack: 60.0 },
    Detail { clients: ClientStyle::Short, disc: 38.0, cart_stack: 60.0 },
    Detail { clients: ClientStyle::Short, disc: 32.0, cart_stack: 48.0 },
    Detail { clients: ClientStyle::Line, disc: 32.0, cart_stack: 48.0 },
    Detail { clients: ClientStyle::Line, disc: 26.0, cart_stack: 45.0 },
];

pub(super) fn draw(moment: ViewMoment<'_>, facts: &Facts, stage: &Layout) -> Option<Arranged> {
    let world = moment.history.world();
    let leader = world.newest_leader().unwrap_or(NodeId(0));
    let first = facts.replicas.first().copied().unwrap_or(leader);
    // A promoted node trades places with the first leader, and the others stay.
    let mut order: Vec<NodeId> = (0..).map(NodeId).take(stage.nodes.len()).collect();
    order.swap(first.0.into(), leader.0.into());
    order[..=first.0.into()].rotate_right(1);
    let (layout, logs) = stage.fit(&DETAILS, 2, |layout, detail| place(layout, &order, detail))?;
    let mut drawing = Drawing::default();
    let mut sentences = Vec::new();
    for (host, room) in world.hosts().iter().zip(logs) {
        let id = host.node.id();
        let (position, state) = stored::log(&host.node, world.node(leader)?);
        sentences.push(words::log_description(facts.name(id), position, state));
        drawing.above.extend(log(&layout, room, position, state));
        if id != leader && !host.node.leads() {
            drawing.below.push(replication_arrow(&layout, &order, id));
        }
    }
    drawing.description = sentences.join(" ").into();
    Some(Arranged::new(layout, drawing))
}

/// Draws the arrow from the leader to a follower. An arrow to a lower row passes between the followers above it.
fn replication_arrow(layout: &Layout, order: &[NodeId], follower: NodeId) -> Shape {
    let gap = layout.units(5.0);
    let [leader, disc] = [order[0], follower].map(|it| layout.area(it.into()));
    let from = Point { y: leader.bottom() + gap, ..leader.middle() };
    let first = layout.ground(order[1].0.into());
    let marks = if disc.top < first.bottom() {
        arrow(layout, from, Point { y: disc.top - gap, ..disc.middle() }, Role::ThinLine).into()
    } else {
        let x = first.left + (disc.middle().x + gap - first.left) / first.width * first.width;
        let bend = Point { x, y: disc.top - 3 * gap };
        let mut marks = vec![polyline([from, Point { x, y: first.top }, bend], Role::ThinLine)];
        marks.extend(arrow(layout, bend, disc.grown(gap / 2).nearest(bend), Role::ThinLine));
        marks
    };
    Shape { hue: Hue::Neutral, marks }
}

/// Lays out the leader, which is the first node of `order`, above its followers. Returns the area for each node's log,
/// indexed by node ID.
fn place(layout: &mut Layout, order: &[NodeId], detail: Detail) -> Option<Vec<Area>> {
    layout.place_clients(detail.clients)?;
    let [log, disc, cart_stack, gap] =
        [LOG, detail.disc, detail.cart_stack, 6.0].map(|it| layout.units(it));
    let room = layout.region.width;
    let width = (room / narrow::<i32>(order.len() - 1).max(1))
        .clamp(layout.units(STALL.0), layout.units(STALL.1));
    let is_low = layout.region.height < 2 * (cart_stack + disc + log);
    let (flank, height) = if is_low && width >= layout.units(WIDE_STALL) {
        (Flank::Right, cart_stack)
    } else {
        (Flank::Below, disc + gap + cart_stack)
    };
    let mut followers = Lineup::default();
    order[1..].iter().for_each(|node| followers.add(*node, width, height + log));
    let mut top = Area::default();
    let mut between = Area::default();
    let rows = vec![
        Block::leaf(0..=layout.units(2.0 * STALL.1), cart_stack..=cart_stack).at(&mut top),
        Block::leaf(0..=ALL, layout.units(BETWEEN.0)..=layout.units(BETWEEN.1)).at(&mut between),
        followers.block(room, 0..=0, 2 * gap),
    ];
    layout.arrange(Block::column(0, rows))?;
    layout.headroom = between.height;
    let mut logs = vec![Area::default(); order.len()];
    for (node, area) in followers.0 {
        layout.place_in_stall(node, area, disc, flank);
        logs[usize::from(node.0)] =
            take_top(&mut layout.stalls[usize::from(node.0)].as_mut()?.cart_stack, log);
    }
    // The leader has its log on the left and its cart on the right, so that messages leave freely below it.
    let leader_disc =
        Area::around(Point { y: top.bottom() - disc / 2, ..top.middle() }, disc, disc);
    let beside = (top.width - disc) / 2 - gap;
    let leader = usize::from(order[0].0);
    layout.nodes[leader] = leader_disc;
    layout.stalls[leader] = Some(Stall {
        ground: top.grown(gap * 2 / 3),
        cart_stack: Area { left: leader_disc.right() + gap, width: beside, ..top },
        flank: Flank::Right,
    });
    let width = (beside - 3 * gap).min(layout.units(STALL.1 / 2.0));
    logs[leader] = Area {
        left: leader_disc.left - 4 * gap - width,
        ..Area::around(leader_disc.middle(), width, log)
    };
    Some(logs)
}

/// Draws the newest entries of a node's log as numbered boxes, with a note on how this log compares with the leader's.
fn log(layout: &Layout, room: Area, position: u64, state: LogState) -> [Shape; 2] {
    let plain = layout.font(12.0, 500);
    let bold = layout.font(12.0, 650);
    let gap = layout.units(3.0);
    let pitch = bold.width(&position.to_string()) + 7 * gap / 2;
    let mut free = room.width - if position == 0 { 0 } else { pitch };
    let note = words::log_note(state).into_iter().find(|text| bold.width(text) + gap <= free);
    free -= note.as_ref().map_or(0, |text| bold.width(text) + gap);
    let titles: &[&str] =
        if position == 0 { &[words::EMPTY_LOG, words::LOG] } else { &[words::LOG] };
    let title = titles.iter().find(|text| plain.width(text) + gap <= free);
    let indent = title.map_or(0, |text| plain.width(text) + gap);
    let older = saturate::<u64>((free - indent) / pitch).min(position.saturating_sub(1));
    let mut at = Point {
        x: room.left + (free - indent - pitch * narrow::<i32>(older)) / 2,
        ..room.middle()
    };
    let mut marks = Vec::from_iter(
        title.map(|text| Mark::Text(plain.label(text, at, Anchor::Start, Role::Muted))),
    );
    at.x += indent;
    for entry in (position - older).max(1)..=position {
        let area = Area::around(
            Point { x: at.x + pitch / 2, ..at },
            pitch - gap / 2,
            room.height - 3 * gap / 2,
        );
        marks.push(Role::Solid.boxed(area, gap));
        marks.push(Mark::Text(bold.label(
            &entry.to_string(),
            area.middle(),
            Anchor::Middle,
            Role::OnSolid,
        )));
        at.x += pitch;
    }
    let note = note.map(|text| {
        Mark::Text(bold.label(&text, Point { x: at.x + gap, ..at }, Anchor::Start, Role::Hued))
    });
    [
        Shape { hue: Hue::Neutral, marks },
        Shape { hue: Hue::Warning, marks: note.into_iter().collect() },
    ]
}
