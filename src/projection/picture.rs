//! One step's picture: a view's own shapes, and the pieces at the positions that the view chose.

use super::facts::{ClientRow, Facts, Hop};
use super::layout::Layout;
use super::partition::Split;
use super::pieces::cart_stack::{CartStacks, Flank};
use super::pieces::note::Remark;
use super::pieces::slots::Slots;
use super::pieces::{arrow, client, disc};
use super::views::Backdrop;
use super::ways::{Arcs, Ways};
use crate::checked::narrow;
use crate::depiction::{
    Area, ClientGlyph, Drawing, Headline, Label, Mark, NodeGlyph, Piece, PowerButton, StagePieces,
};
use crate::dynamo::ids::{Endpoint, NodeId};
use std::rc::Rc;

#[derive(Debug)]
pub(super) struct Picture {
    pub setting: Setting,
    pub drawing: Rc<Drawing>,
    pub nodes: Rc<[Rc<NodeGlyph>]>,
    pub clients: Rc<[Rc<ClientGlyph>]>,
    pub pieces: Rc<StagePieces>,
    /// The labels around the quorum counter, which has one slot per answer.
    pub middle: Rc<Vec<Label>>,
    pub split: Split,
    /// The areas that a message's label must not cover.
    pub obstacles: Vec<Area>,
    /// A headline from the view, shown instead of the run's own.
    pub headline: Option<Headline>,
    pub sequence: Option<super::views::sequence::Diagram>,
    /// Whether the view doesn't fit the stage's width.
    pub lacks_room: bool,
}

#[derive(Debug)]
pub(super) enum Setting {
    Ring(Rc<Backdrop>),
    Open(Arcs),
}

/// The layout and drawing of one view of the cluster. Every view except the ring produces one.
pub(super) struct Arranged {
    pub layout: Layout,
    pub drawing: Drawing,
    pub slots: Slots,
    /// Extra texts to show in the note beside a node, each with that node's ID.
    pub remarks: Vec<(NodeId, Remark)>,
    /// Whether the messages of the request being shown stay on the stage as arrows.
    pub has_arrows: bool,
    pub headline: Option<Headline>,
}

impl Arranged {
    pub fn new(layout: Layout, drawing: Drawing) -> Self {
        Self {
            layout,
            drawing,
            slots: Slots::default(),
            remarks: Vec::new(),
            has_arrows: false,
            headline: None,
        }
    }
}

impl Picture {
    pub fn of(arranged: Arranged, facts: &Rc<Facts>) -> Self {
        let Arranged { layout, drawing, slots, remarks, has_arrows, headline } = arranged;
        let arcs = Arcs { layout: Rc::new(layout), facts: Rc::clone(facts) };
        let layout = &*arcs.layout;
        let cart_stacks = CartStacks { layout, facts, remarks: &remarks }.draw();
        let mut obstacles = solid_parts(&drawing);
        obstacles.extend(cart_stacks.iter().flatten().chain(&slots.pieces).map(|it| it.area));
        obstacles.extend(slots.labels.iter().map(|it| it.area));
        obstacles.extend(&layout.clients);
        let power_buttons = power_buttons(layout, &obstacles);
        obstacles.extend(power_buttons.iter().map(|it| it.area));
        obstacles.extend(&layout.nodes);
        let split = Split::behind_nodes(layout, facts, &obstacles);
        obstacles.extend(split.tag.as_ref().map(|it| it.area));
        // A client's way crosses the picture, and its card says how the request ended.
        let is_kept = |hop: &Hop| {
            has_arrows
                && (hop.loss.is_some()
                    || matches!((hop.from, hop.to), (Endpoint::Node(_), Endpoint::Node(_))))
        };
        let hops: Vec<Hop> = facts.hops.iter().copied().filter(is_kept).collect();
        let mut all_pieces = StagePieces {
            nodes: Vec::new(),
            arrows: arrow::draw_all(&arcs, &hops).into(),
            hub: slots.pieces.into(),
            power_buttons: power_buttons.into(),
        };
        Self {
            drawing: Rc::new(drawing),
            nodes: add_nodes(&mut all_pieces, layout, facts, cart_stacks),
            clients: clients(layout, facts),
            pieces: Rc::new(all_pieces),
            middle: Rc::new(slots.labels),
            split,
            obstacles,
            headline,
            sequence: None,
            lacks_room: false,
            setting: Setting::Open(arcs),
        }
    }

    pub fn ways(&self) -> &dyn Ways {
        match &self.setting {
            Setting::Ring(ring) => &ring.geometry,
            Setting::Open(arcs) => arcs,
        }
    }

    pub fn layout(&self) -> &Layout {
        self.ways().layout()
    }

    pub fn ring(&self) -> Option<&Backdrop> {
        if let Setting::Ring(ring) = &self.setting { Some(ring) } else { None }
    }
}

/// Adds each node's disc and its stack of stored carts to `all_pieces`. Returns the nodes' glyphs.
pub(super) fn add_nodes(
    all_pieces: &mut StagePieces,
    layout: &Layout,
    facts: &Facts,
    cart_stacks: Vec<Vec<Piece>>,
) -> Rc<[Rc<NodeGlyph>]> {
    let mut nodes = Vec::new();
    for ((row, area), cart_stack) in facts.nodes.iter().zip(&layout.nodes).zip(cart_stacks) {
        let mut pieces = disc::pieces(layout, *area, row);
        pieces.extend(cart_stack);
        nodes.push(row.drawn(*area, pieces.iter().flat_map(|piece| piece.marks.clone()).collect()));
        all_pieces.nodes.push(pieces.into());
    }
    nodes.into()
}

fn clients(layout: &Layout, facts: &Facts) -> Rc<[Rc<ClientGlyph>]> {
    let glyph = |(row, room): (&ClientRow, &Area)| {
        let (area, marks) = client::draw(layout, facts, row, *room, layout.client_form);
        row.drawn(area, marks)
    };
    facts.clients.iter().zip(&layout.clients).map(glyph).collect()
}

/// Puts a power button beside each disc that has room for one. Nodes without a `Stall` (a reserved area around the disc)
/// get a button only if every node has room.
fn power_buttons(layout: &Layout, taken: &[Area]) -> Vec<PowerButton> {
    let mut buttons = Vec::new();
    if !layout.is_desk {
        return buttons;
    }
    let mut is_crowded = false;
    for (node, own) in layout.nodes.iter().enumerate() {
        let is_right = layout.is_circle && own.left > layout.center.point().x;
        let area = disc::power_button(layout, *own, if is_right { 0.25 } else { 0.75 });
        // Between close neighbors, it would be unclear whose button it is.
        let is_unclear = layout.nodes.iter().any(|other| {
            other != own
                && other.meets(Area::around(area.middle(), area.width * 3 / 2, area.height))
        });
        // Beside another node's carts, too.
        let is_foreign = layout.stalls[node]
            .is_some_and(|it| it.flank == Flank::Right && area.middle().x < it.ground.left);
        let is_free = !is_foreign
            && layout.stage().contains(area)
            && !taken.iter().any(|other| other.meets(area.grown(-area.width / 8)));
        if is_free && !is_unclear && f64::from(own.width) >= 10.0 * disc::TARGET {
            buttons.push(PowerButton { node: narrow(node), area });
        } else {
            is_crowded = true;
        }
    }
    buttons.retain(|it| !is_crowded || layout.stalls[usize::from(it.node)].is_some());
    buttons
}

/// Returns the areas of a view that nothing may cover: its texts, its buttons, and the boxes in its upper layer.
fn solid_parts(drawing: &Drawing) -> Vec<Area> {
    let mut parts: Vec<Area> = drawing.buttons.iter().map(|button| button.area).collect();
    for (shapes, is_above) in [(&drawing.below, false), (&drawing.above, true)] {
        for mark in shapes.iter().flat_map(|shape| &shape.marks) {
            match mark {
                Mark::Text(label) => parts.push(label.area),
                Mark::Box { area, .. } if is_above => parts.push(*area),
                Mark::Box { .. } | Mark::Path { .. } => {}
            }
        }
    }
    parts
}
