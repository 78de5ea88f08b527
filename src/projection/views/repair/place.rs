//! Divides the stage from top to bottom: the counts, the trees, the replicas with their carts, and the rest of
//! the cluster. Messages travel between the replicas' discs, below the leaves.

use crate::checked::narrow;
use crate::dynamo::ids::NodeId;
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{Layout, Lineup, client_end, clients};
use crate::scene::{Area, ClientForm};

/// The view's smallest font size. Like all sizes below, it's in unscaled CSS pixels.
pub(super) const LETTERS: f64 = 12.0;
/// The height of a line of text.
pub(super) const LINE: f64 = 17.0;
const TITLE: f64 = 24.0;
const GAP: f64 = 4.0;
/// The disc of a shown replica.
const DISC: f64 = 28.0;
/// The least width for messages, and the width of a list of carts.
const LANE: f64 = 104.0;
const LIST: f64 = 190.0;
/// A client's card of this width holds any result.
const CLIENT: f64 = 124.0;
/// The least height of a tree's level, and what its signs and captions add.
const LEVEL: f64 = 26.0;
const AROUND_LEVELS: f64 = 26.0;
const TREES_MAX: f64 = 330.0;

/// Arrays hold the left replica's part first.
#[derive(Default)]
pub(super) struct Parts {
    pub title: Area,
    pub note: Option<Area>,
    pub trees: [Area; 2],
    pub lists: [Area; 2],
}

pub(super) fn place(stage: &Layout, pair: [NodeId; 2], levels: usize) -> Option<(Layout, Parts)> {
    let mut stage = stage.without_controls();
    if stage.sides.side(pair[0].into()) > stage.sides.side(pair[1].into()) {
        stage.sides = stage.sides.reversed().into();
    }
    stage.fit(&[true, false], 1, |layout, has_note| {
        let [title, line, gap, disc, lane, list] =
            [TITLE, LINE, GAP, DISC, LANE, LIST].map(|it| layout.units(it));
        let (mut parts, mut others, room) =
            (Parts::default(), others(layout, pair), layout.region.width);
        let (mut discs, [mut note, mut between]) = ([Area::default(); 2], [Area::default(); 2]);
        let level = layout.units(if has_note { 1.1 * LEVEL } else { LEVEL });
        let heights =
            narrow::<i32>(levels) * level + layout.units(AROUND_LEVELS)..=layout.units(TREES_MAX);
        let trees = parts.trees.each_mut().map(|it| Block::leaf(0..=ALL, heights.clone()).at(it));
        let [left, right] = discs.each_mut().map(|it| Block::fixed(disc, disc).at(it));
        let replicas =
            Block::row(0, vec![left, Block::leaf(lane..=room / 3, 1..=1).at(&mut between), right]);
        let beside =
            Some((room - replicas.least_width()) / 2 - gap).filter(|it| *it >= list * 4 / 5);
        let width = list.min(beside.unwrap_or(room / 2 - gap));
        let [left, right] =
            parts.lists.each_mut().map(|it| Block::fixed(width, 3 * line + gap).at(it));
        let replicas = match beside.is_some() {
            true => Block::row(gap, vec![left, replicas, right]),
            false => Block::column(gap / 2, vec![replicas, Block::row(2 * gap, vec![left, right])]),
        };
        let air = |least| Block::leaf(0..=ALL, least..=4 * gap);
        let rows = vec![
            Block::line(title).at(&mut parts.title),
            Block::line(if has_note { line } else { 0 }).at(&mut note),
            air(0),
            Block::row((room / 30).max(gap), trees.into()),
            air(gap),
            replicas,
            air(gap),
            others.block(room, gap..=2 * gap, gap),
        ];
        layout.arrange(Block::column(0, rows))?;
        others.seat(layout);
        pair.iter().zip(discs).for_each(|(node, disc)| layout.nodes[usize::from(node.0)] = disc);
        layout.center = between.middle().into();
        Some(Parts { note: has_note.then_some(note), ..parts })
    })
}

/// Lines up the clients and the nodes that aren't compared. Their discs shrink before they take a third row.
fn others(layout: &mut Layout, pair: [NodeId; 2]) -> Lineup {
    let (mut all, room, gap) = (Lineup::default(), layout.region.width, layout.units(GAP));
    let nodes = narrow::<i32>(layout.nodes.len()) - 2;
    let disc = (2 * room / (nodes + 2) - gap).clamp(2 * gap, layout.name_size().1);
    let share = (room - nodes * (disc + gap)) / narrow::<i32>(layout.clients.len()).max(1) - gap;
    let width = share.clamp(layout.units(CLIENT), layout.units(clients::ROW.0));
    layout.client_form = ClientForm::Row;
    (0..layout.clients.len())
        .for_each(|id| all.add(layout, client_end(id), (width, layout.units(clients::ROW.1))));
    let ids = (0..).map(NodeId).take(layout.nodes.len()).filter(|node| !pair.contains(node));
    ids.for_each(|node| all.add(layout, node.into(), (disc, disc)));
    all
}
