//! Places the cards below the picture: the clients, a lane for messages, the nodes that store the key, and
//! others as discs. Sizes are in unscaled CSS pixels.

use super::Moment;
use crate::checked::narrow;
use crate::dynamo::ids::NodeId;
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{Layout, Lineup, Need, Strip, client_end, node_end};
use crate::projection::partition::Ground;
use crate::scene::{Area, CardForm};

/// Wide gaps leave room for the messages between neighbors.
const GAPS: (f64, f64) = (6.0, 44.0);
/// The least width of a picture between two columns of clients.
const BETWEEN_LEAST: f64 = 480.0;
const CLIENT_LEAST: f64 = 144.0;

/// How much the cards say.
#[derive(Clone, Copy)]
struct Detail {
    /// A replica's form, with its least and its preferred width.
    node: (CardForm, f64, f64),
    strip: Strip,
    lane: f64,
    /// The height that the picture must keep.
    picture: f64,
}

const FULL: Detail = Detail {
    node: (CardForm::Card, 128.0, 190.0),
    strip: Strip::Cards,
    lane: 36.0,
    picture: 410.0,
};
const DETAILS: [Detail; 4] = [
    FULL,
    Detail { strip: Strip::Short, picture: 350.0, ..FULL },
    Detail { strip: Strip::Line, picture: 270.0, ..FULL },
    Detail { node: (CardForm::Small, 86.0, 150.0), strip: Strip::Line, lane: 26.0, picture: 0.0 },
];

/// Returns the layout, the area left for the picture, and the cards' ground. `least` gives the picture's least
/// height for a width.
pub(in crate::projection::views) fn place(
    moment: Moment<'_>,
    stage: &Layout,
    least: &dyn Fn(f64) -> f64,
) -> Option<(Layout, Area, Ground)> {
    let cluster = moment.history.world().cluster();
    let replicas = cluster.view.ring.primaries(moment.key, cluster.policy.quorum.n);
    // With a shop, every node has values, but of other keys.
    let needs = (0..).map(NodeId).zip(&stage.contents.needs);
    let holders = needs.filter(|(node, need)| {
        replicas.contains(node) || **need == Need::Value && !stage.contents.has_shoppers
    });
    let holders = Vec::from_iter(holders.map(|(node, _)| node));
    let fit = |nodes: &[NodeId]| {
        stage.fit(&DETAILS, 3, |layout, detail| arrange(layout, nodes, detail, least))
    };
    // A clicker can't scroll, so a projector shows the other holders only if they fit.
    let is_usable = |layout: &Layout| !stage.is_large || layout.size == stage.size;
    let (layout, picture) =
        fit(&holders).filter(|it| is_usable(&it.0)).or_else(|| fit(&replicas))?;
    // The history belongs to no side. Only a column of clients reaches up beside it.
    let top =
        layout.clients.iter().map(|it| it.top + it.height / 3).fold(picture.bottom(), i32::min);
    Some((layout, picture, Ground::Columns(top)))
}

fn arrange(
    layout: &mut Layout,
    replicas: &[NodeId],
    detail: Detail,
    least: &dyn Fn(f64) -> f64,
) -> Option<Area> {
    let whole = layout.region;
    layout.seat_clients_by_side(detail.strip)?;
    layout.region = Area { top: whole.top, height: whole.height, ..layout.region };
    let (room, lowest) = (
        layout.region.width,
        layout.clients.iter().map(|it| it.bottom()).max().unwrap_or(whole.top),
    );
    if layout.region.right() < whole.right() && room < layout.units(BETWEEN_LEAST) {
        return None;
    }
    let [mut first, mut second] = line_up(layout, replicas, detail)?;
    // A partition's tag stands in the lane.
    let lane = detail.lane.max(if layout.sides.is_split() { 32.0 } else { 0.0 });
    let least = least(f64::from(room) / 10.0 / layout.scale).max(detail.picture);
    let [gap, widest, lane, least] = [GAPS.0, GAPS.1, lane, least].map(|it| layout.units(it));
    let [mut picture, mut between] = [Area::default(); 2];
    let rows = vec![
        Block::leaf(0..=ALL, least..=ALL).at(&mut picture),
        Block::line(gap + if layout.has_controls() { 0 } else { lowest - whole.top }),
        Block::line(lane).at(&mut between),
        Block::column(
            gap,
            vec![first.block(room, gap..=widest, gap), second.block(room, gap..=gap, gap)],
        ),
    ];
    layout.arrange(Block::column(0, rows))?;
    [first, second].iter().for_each(|row| row.seat(layout));
    let foot = if layout.has_controls() { layout.region.bottom() } else { between.top };
    layout.clients.iter_mut().for_each(|card| card.top += foot - lowest);
    (layout.form, layout.center) = (detail.node.0, between.middle().into());
    if let Some(aligned) = above_their_sides(layout).filter(|_| !layout.has_controls()) {
        layout.clients = aligned;
    }
    Some(picture)
}

/// Puts each client above its side's nodes, if they stay apart. That straightens the cut.
fn above_their_sides(layout: &Layout) -> Option<Vec<Area>> {
    let mut cards: Vec<Area> = Vec::new();
    for (id, card) in layout.clients.iter().enumerate() {
        let side = layout.sides.side(client_end(id))?;
        let own =
            (0..).zip(&layout.nodes).filter(|it| layout.sides.side(node_end(it.0)) == Some(side));
        let (left, right) =
            (own.clone().map(|it| it.1.left).min()?, own.map(|it| it.1.right()).max()?);
        let (width, room) =
            (card.width.min((right - left).max(layout.units(CLIENT_LEAST))), layout.region);
        let card = Area {
            left: ((left + right - width) / 2).min(room.right() - width).max(room.left),
            width,
            ..*card
        };
        cards.push(Some(card).filter(|it| cards.iter().all(|other| !other.meets(*it)))?);
    }
    Some(cards)
}

/// Returns the replicas, and the discs that don't fit beside them. Full cards don't wrap.
fn line_up(layout: &Layout, replicas: &[NodeId], detail: Detail) -> Option<[Lineup; 2]> {
    let ((form, least, most), gap, disc) =
        (detail.node, layout.units(GAPS.0), layout.name_size().1);
    let (least, count) = (layout.card_size(form, least).0, narrow::<i32>(replicas.len()));
    let share =
        |discs: i32| (layout.region.width + gap - discs * (disc + gap)) / count.max(1) - gap;
    let beside =
        Some(share(narrow::<i32>(layout.nodes.len()) - count)).filter(|width| *width >= least);
    let for_cut = if layout.sides.is_split() { gap } else { 0 };
    let width = (beside.unwrap_or(share(0)) - for_cut).min(layout.units(most)).max(least);
    let (card, mut rows) =
        ((width, layout.card_height(form, width)), [Lineup::default(), Lineup::default()]);
    let nodes = |is_replica| {
        (0..)
            .map(NodeId)
            .take(layout.nodes.len())
            .filter(move |it| replicas.contains(it) == is_replica)
    };
    nodes(true).for_each(|node| rows[0].add(layout, node.into(), card));
    nodes(false).for_each(|node| {
        rows[usize::from(beside.is_none())].add(layout, node.into(), (disc, disc))
    });
    (form == CardForm::Small || share(0) >= least).then_some(rows)
}
