//! Draws the node or client at the start of each lane. On the page, the nodes without a lane stand below the diagram,
//! so that they can be killed too.

use super::labels::{LARGE, SMALL, WORD_GAP, width};
use super::lanes::{Lanes, center_of};
use super::painter::LINE;
use crate::depiction::{
    Anchor, Area, ClientGlyph, Drawing, End, Mark, Piece, Point, PowerButton, Role, StagePieces,
    Subject,
};
use crate::projection::facts::{ClientRow, Facts, NodeRow};
use crate::projection::layout::{Layout, MARGIN};
use crate::projection::partition::Split;
use crate::projection::picture::{Picture, Setting};
use crate::projection::pieces::{client, disc};
use crate::projection::views::ViewMoment;
use crate::projection::views::sheet::Style;
use crate::projection::ways::Arcs;
use crate::sim::traffic::FIRST_SHOPPER;
use crate::text::page::{sequence as words, shop};
use crate::text::short_names::ShortNames;
use std::rc::Rc;

const DISC: f64 = 32.0;
/// The room for a power button, and for a client's icon.
const BUTTON: f64 = 22.0;
const PERSON: f64 = 15.0;
/// The spacing between the nodes that have no lane. The first value is for discs. The second is for dots, which are used if
/// the discs don't fit in one row.
const PITCHES: [f64; 2] = [30.0, 11.0];
/// The largest share of the picture's width that the lanes' labels may take. A longer node or client name is shortened.
const SHARE_MAX: f64 = 0.36;
const CLIENT: Style = Style { weight: 700, ..LARGE };

pub(super) struct Heads {
    /// The width of the labels at the start of the lanes. It's the same at every moment of the branch.
    pub width: f64,
    /// Whether the nodes' names are too long for their discs.
    has_names: bool,
    /// Each node's data center. Empty unless there are several.
    centers: Vec<Rc<str>>,
    center_names: ShortNames,
    is_export: bool,
}

fn disc_start(layout: &Layout) -> f64 {
    if layout.is_desk { MARGIN + BUTTON } else { MARGIN }
}

impl Heads {
    pub fn of(moment: ViewMoment<'_>, stage: &Layout) -> Self {
        let world = moment.history.edge_world();
        let names = world.names();
        let widest =
            |style, names: &[Rc<str>]| names.iter().map(|it| width(style, it)).fold(0.0, f64::max);
        let node = widest(SMALL, &names.nodes);
        let has_names = node > 0.8 * DISC;
        let disc = disc_start(stage) + DISC;
        let all = (0..).take(names.nodes.len().max(world.hosts().len()));
        let centers = Vec::from_iter(all.filter_map(|it| center_of(world, End::Node(it)).cloned()));
        let words = widest(SMALL, &centers).max(if has_names { node } else { 0.0 });
        let nodes = if words > 0.0 { disc + WORD_GAP + words } else { disc };
        let shoppers = if stage.has_shoppers { width(CLIENT, shop::SHOPPERS) } else { 0.0 };
        let clients = MARGIN + PERSON + widest(CLIENT, &names.clients).max(shoppers);
        let most = (SHARE_MAX * stage.unscaled(stage.size.width)).max(disc);
        Self {
            width: nodes.max(clients).min(most) + MARGIN,
            has_names,
            centers,
            center_names: ShortNames::of(
                world
                    .several_centers()
                    .iter()
                    .flat_map(|all| &all.centers)
                    .map(|it| Rc::clone(&it.name)),
            ),
            is_export: moment.extras.purpose.is_export(),
        }
    }

    /// Places the lanes and all discs. The stage grows if they need more height.
    pub fn place(&self, layout: &mut Layout, lanes: &mut Lanes) {
        let all = (0..).take(layout.nodes.len());
        let others: Vec<u16> =
            all.filter(|it| !self.is_export && lanes.of_owner(End::Node(*it)).is_none()).collect();
        let start = 2.0 * MARGIN + width(SMALL, words::OTHER_NODES);
        let room = layout.unscaled(layout.size.width) - MARGIN - start;
        let pitch = PITCHES[usize::from(others.len() as f64 * PITCHES[0] > room)];
        let per_row = crate::checked::truncate::<usize>(room / pitch).max(1);
        let rows = others.len().div_ceil(per_row) as f64;
        let footer = if others.is_empty() { 0.0 } else { rows * pitch + MARGIN };
        layout.grow((layout.units(lanes.least_height() + footer) - layout.size.height).max(0));
        let top = layout.unscaled(layout.size.height) - footer;
        lanes.spread(top);
        // A series leaves room for the nodes that have yet to join.
        lanes.all.retain(
            |it| !matches!(it.owner, End::Node(node) if usize::from(node) >= layout.nodes.len()),
        );
        let mut discs = Vec::new();
        for (at, node) in others.into_iter().enumerate() {
            let [x, y] = [at % per_row, at / per_row].map(|it| pitch * (it as f64 + 0.5));
            discs.push((node, start + x, top + y, 0.88 * pitch));
        }
        let has_words = self.has_names || !self.centers.is_empty();
        let x =
            DISC / 2.0 + if has_words { disc_start(layout) } else { self.width - MARGIN - DISC };
        for lane in &lanes.all {
            if let End::Node(node) = lane.owner {
                discs.push((node, x, lane.middle, DISC));
            }
        }
        for (node, x, y, side) in discs {
            let [x, y, side] = [x, y, side].map(|it| layout.units(it));
            layout.nodes[usize::from(node)] = Area::around(Point { x, y }, side, side);
        }
    }

    pub fn picture(
        &self,
        layout: Layout,
        facts: &Rc<Facts>,
        lanes: &Lanes,
        drawing: Drawing,
    ) -> Picture {
        let has_lane = |node| lanes.of_owner(End::Node(node)).is_some();
        let first_other = facts.nodes.iter().map(|row| row.glyph.id).find(|it| !has_lane(*it));
        let (mut all_pieces, mut nodes, mut buttons) =
            (StagePieces::default(), Vec::new(), Vec::new());
        for (row, &area) in facts.nodes.iter().zip(&layout.nodes) {
            let node = row.glyph.id;
            let mut pieces = Vec::new();
            if area.width > 0 {
                // The diagram has many requests, so no disc is marked as the coordinator.
                pieces.extend(disc::pieces(&layout, area, row).into_iter().take(1));
                if has_lane(node) {
                    pieces.extend(self.words(&layout, row, area));
                }
                pieces.extend((first_other == Some(node)).then(|| caption(&layout, area)));
            }
            if has_lane(node) && layout.is_desk {
                buttons.push(PowerButton { node, area: disc::power_button(&layout, area, 0.75) });
            }
            nodes.push(row.drawn(area, pieces.iter().flat_map(|it| it.marks.clone()).collect()));
            all_pieces.nodes.push(pieces.into());
        }
        Picture {
            drawing: Rc::new(drawing),
            nodes: nodes.into(),
            clients: facts.clients.iter().map(|row| self.client(&layout, row, lanes)).collect(),
            pieces: Rc::new(StagePieces { power_buttons: buttons.into(), ..all_pieces }),
            middle: Rc::default(),
            split: Split::default(),
            obstacles: Vec::new(),
            headline: None,
            sequence: None,
            lacks_room: false,
            setting: Setting::Open(Arcs { layout: Rc::new(layout), facts: Rc::clone(facts) }),
        }
    }

    /// Writes a node's long name and its data center beside its disc, one above the other.
    fn words(&self, layout: &Layout, row: &NodeRow, disc: Area) -> Vec<Piece> {
        let font = layout.font(SMALL.size, SMALL.weight);
        let x = disc.right() + layout.units(WORD_GAP);
        let room = layout.units(self.width - WORD_GAP) - x;
        let name =
            self.has_names.then(|| font.name_among(&row.glyph.name, &layout.node_names, room));
        let center = self.centers.get(usize::from(row.glyph.id));
        let center = center.map(|it| font.name_among(it, &self.center_names, room));
        let shift = if name.is_some() && center.is_some() { layout.units(LINE / 2.0) } else { 0 };
        let lines = [(name, -shift, Role::Ink), (center, shift, Role::Why)].into_iter();
        Vec::from_iter(lines.filter_map(|(text, shift, role)| {
            let start = Point { x, y: disc.middle().y + shift };
            let label = font.label(&text?, start, Anchor::Start, role);
            Some(Piece::new(Subject::Note, label.area, vec![Mark::Text(label)]))
        }))
    }

    fn client(&self, layout: &Layout, row: &ClientRow, lanes: &Lanes) -> Rc<ClientGlyph> {
        let Some(lane) = lanes.of_owner(End::Client(row.glyph.id)) else {
            return row.drawn(Area::default(), Vec::new());
        };
        let [left, right, y, height, icon] =
            [MARGIN, self.width - WORD_GAP, lane.middle, disc::TARGET, PERSON]
                .map(|it| layout.units(it));
        let font = layout.font(CLIENT.size, CLIENT.weight);
        let name = font.name_among(lane_name(row), &layout.client_names, right - left - icon);
        let mut marks = client::person(layout, Point { x: left, y }, Role::Person).to_vec();
        marks.push(Mark::Text(font.label(
            &name,
            Point { x: left + icon, y },
            Anchor::Start,
            Role::ClientName,
        )));
        row.drawn(Area { left, top: y - height / 2, width: right - left, height }.grown(2), marks)
    }
}

/// Returns the name of a client's lane. Shoppers (the clients that generate background traffic) share one lane with a
/// collective name, even when their card names the one being watched.
pub(super) fn lane_name(row: &ClientRow) -> &str {
    if row.glyph.id == FIRST_SHOPPER.0 { shop::SHOPPERS } else { &row.glyph.name }
}

/// Labels the row of nodes that have no lane. The label goes to the left of `first`, the first node's disc.
fn caption(layout: &Layout, first: Area) -> Piece {
    let start = Point { x: layout.units(MARGIN), ..first.middle() };
    let label =
        layout.font(SMALL.size, 500).label(words::OTHER_NODES, start, Anchor::Start, Role::Why);
    Piece::new(Subject::Note, label.area, vec![Mark::Text(label)])
}
