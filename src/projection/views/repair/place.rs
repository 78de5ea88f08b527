//! Divides the stage from top to bottom: the counts, the trees, the replicas with their carts, and the rest of
//! the cluster. Messages travel between the replicas' discs, below the leaves.

use crate::checked::narrow;
use crate::depiction::Area;
use crate::dynamo::ids::NodeId;
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{ClientStyle, Layout, Lineup};

/// The view's smallest font size. Like all sizes below, it's in unscaled CSS pixels.
pub(super) const LETTERS: f64 = 12.0;
/// The height of a line of text.
pub(super) const LINE: f64 = 17.0;
const TITLE: f64 = 24.0;
const GAP: f64 = 4.0;
/// The diameter of the disc of each of the two replicas.
const DISC: f64 = 28.0;
/// The minimum width that the Repair view leaves for messages.
const LANE: f64 = 104.0;
/// The width of a list of carts.
const LIST: f64 = 190.0;
/// The minimum height of one level of a Merkle tree.
const LEVEL: f64 = 26.0;
/// The extra height for a Merkle tree's signs and captions.
const AROUND_LEVELS: f64 = 26.0;
const TREES_MAX: f64 = 330.0;

/// The areas of the view's parts. In each array, the left replica's comes first.
#[derive(Default)]
pub(super) struct Parts {
    pub title: Area,
    pub note: Option<Area>,
    pub trees: [Area; 2],
    pub lists: [Area; 2],
}

pub(super) fn place(stage: &Layout, pair: [NodeId; 2], levels: usize) -> Option<(Layout, Parts)> {
    stage.fit(&[(true, 3), (false, 3), (false, 2)], 1, |layout, (has_note, list_lines)| {
        layout.place_clients(ClientStyle::Line)?;
        let [title, line, gap, disc, lane, list] =
            [TITLE, LINE, GAP, DISC, LANE, LIST].map(|it| layout.units(it));
        let (mut parts, mut others, room) = (
            Parts::default(),
            Lineup::of_others(layout, &pair, layout.region.width),
            layout.region.width,
        );
        let mut discs = [Area::default(); 2];
        let mut note = Area::default();
        let level = layout.units(if has_note { 1.1 * LEVEL } else { LEVEL });
        let heights =
            narrow::<i32>(levels) * level + layout.units(AROUND_LEVELS)..=layout.units(TREES_MAX);
        let trees = parts.trees.each_mut().map(|it| Block::leaf(0..=ALL, heights.clone()).at(it));
        let [left, right] = discs.each_mut().map(|it| Block::fixed(disc, disc).at(it));
        let replicas = Block::row(0, vec![left, Block::leaf(lane..=room / 3, 1..=1), right]);
        // A power button stands left of a disc.
        let apart = if layout.is_desk { 6 * gap } else { gap };
        let beside =
            Some((room - replicas.least_width()) / 2 - apart).filter(|it| *it >= list * 4 / 5);
        let width = list.min(beside.unwrap_or(room / 2 - gap));
        let [left, right] = parts
            .lists
            .each_mut()
            .map(|it| Block::fixed(width, list_lines * line + 2 * gap).at(it));
        let replicas = match beside.is_some() {
            true => Block::row(apart, vec![left, replicas, right]),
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
            others.block(room, gap..=9 * gap, gap),
        ];
        layout.arrange(Block::column(0, rows))?;
        others.place(layout);
        pair.iter().zip(discs).for_each(|(node, disc)| layout.nodes[usize::from(node.0)] = disc);

        Some(Parts { note: has_note.then_some(note), ..parts })
    })
}
