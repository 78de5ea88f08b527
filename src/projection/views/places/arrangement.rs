//! Arranges the nodes by place: one band for each data center, with its racks side by side. Clients without
//! controls sit in their own band's title line. Sizes are in unscaled CSS pixels.

use crate::checked::narrow;
use crate::depiction::{Area, ClientForm};
use crate::dynamo::data_centers::{CenterId, DataCenters};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{ClientStyle, Layout, Lineup, clients};
use crate::projection::pieces::cart_stack::Flank;
use crate::projection::pieces::client::ONE_LINE;
use crate::sort::Sorted;

/// The minimum and maximum width of a stall, the area around a node that holds the key. In a wide stall, the cart is drawn
/// beside the node's disc.
const STALL: (f64, f64) = (56.0, 170.0);
const WIDE_STALL: f64 = 96.0;
/// The height of a data center's title line, as (text only, with buttons or clients in it).
const TITLE: (f64, f64) = (22.0, 30.0);
/// The height of a rack's title line, as (text only, with buttons or clients in it).
const LABEL: (f64, f64) = (16.0, 26.0);
/// The space around a node, as (least, preferred).
const GAP: (f64, f64) = (4.0, 16.0);
/// The space between two data centers' bands, as (least, preferred).
const LINK: (f64, f64) = (26.0, 130.0);
/// The width reserved for the title of a data center's band.
const NAME: f64 = 78.0;
/// The minimum width of a client's card on a data center's title line.
const CLIENT: f64 = 88.0;

pub(super) struct Arrangement {
    pub layout: Layout,
    /// The area of the stage for each data center, indexed by data center.
    pub bands: Vec<Band>,
    /// Each rack that has nodes, with its index.
    pub racks: Vec<(usize, Band)>,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Band {
    pub area: Area,
    /// The part of the band's title line that is still free.
    pub title: Area,
}

#[derive(Clone, Copy)]
struct Detail {
    /// How the clients are drawn. `None` puts them into the title lines of their data centers' bands.
    clients: Option<ClientStyle>,
    disc: f64,
    cart_stack: f64,
    /// Whether a node that holds the key shares its row with the rack's other nodes. If so, the area for its disc and cart
    /// leaves room for them.
    shares_row: bool,
}

/// Lays out the data centers, racks and nodes at the largest size that fits the stage. Returns `None` if even the smallest
/// doesn't fit.
pub(super) fn arrange(
    stage: &Layout,
    all: &DataCenters,
    holders: &[NodeId],
    has_buttons: bool,
) -> Option<Arrangement> {
    let mut details = Vec::new();
    for clients in [None, Some(ClientStyle::Line)] {
        for (disc, cart_stack) in [(34.0, 50.0), (28.0, 45.0), (26.0, 33.0)] {
            details.extend([false, true].map(|shares_row| Detail {
                clients,
                disc,
                cart_stack,
                shares_row,
            }));
        }
    }
    let found = stage.fit(&details, 4, |layout, detail| {
        match detail.clients {
            Some(style) => layout.place_clients(style)?,
            None => layout.client_form = ClientForm::Row,
        }
        let mut arrangement =
            fill(layout, all, holders, detail, has_buttons && layout.has_mouse())?;
        if detail.clients.is_none() {
            arrangement.place_in_titles(all)?;
        }
        Some(arrangement)
    });
    found.map(|(_, arrangement)| arrangement)
}

impl Band {
    fn block<'a>(&'a mut self, edge: i32, title: i32, content: Block<'a>) -> Block<'a> {
        let side = |width| Block::fixed(width, 0);
        let title =
            Block::row(0, vec![side(2 * edge), Block::line(title).at(&mut self.title), side(edge)]);
        let content = Block::row(0, vec![side(edge), content, side(edge)]);
        Block::column(0, vec![title, content, Block::line(edge)]).at(&mut self.area).at_top()
    }
}

fn fill(
    layout: &mut Layout,
    all: &DataCenters,
    holders: &[NodeId],
    detail: Detail,
    has_buttons: bool,
) -> Option<Arrangement> {
    let pick = |(plain, more), is_more| layout.units(if is_more { more } else { plain });
    let (title, label) =
        (pick(TITLE, has_buttons || detail.clients.is_none()), pick(LABEL, has_buttons));
    let [edge, disc, cart_stack] =
        [GAP.0, detail.disc, detail.cart_stack].map(|it| layout.units(it));
    let link = layout.units(LINK.0)..=layout.units(LINK.1);
    let small = disc.min(layout.units(28.0));
    let mut racks =
        Vec::from_iter((0..all.racks.len()).map(|id| (id, Band::default(), Lineup::default())));
    let mut nodes: Vec<NodeId> = (0..).map(NodeId).take(layout.nodes.len()).collect();
    nodes.order_by_key(|node| !holders.contains(node));
    for node in nodes {
        racks[all.rack_of(node)].2.add(node, small, small);
    }
    racks.retain(|(.., nodes)| nodes.width(0) > 0);
    let centers = Vec::from_iter(racks.iter().map(|(id, ..)| usize::from(all.racks[*id].center)));
    let mut rows = Vec::from_iter(all.centers.iter().map(|_| Vec::new()));
    for ((_, band, nodes), center) in racks.iter_mut().zip(&centers) {
        let beside = narrow::<i32>(centers.iter().filter(|it| *it == center).count());
        let room = (layout.region.width - edge) / beside - 3 * edge;
        let count =
            narrow::<i32>(nodes.0.iter().filter(|(node, _)| holders.contains(node)).count());
        let spare = if detail.shares_row {
            (room - nodes.width(edge)) / count.max(1) + small
        } else {
            room
        };
        let width = spare.clamp(layout.units(STALL.0), layout.units(STALL.1));
        let height =
            if width >= layout.units(WIDE_STALL) { cart_stack } else { disc + edge + cart_stack };
        for (_, place) in nodes.0.iter_mut().filter(|(node, _)| holders.contains(node)) {
            *place = Area { width, height, ..*place };
        }
        let air = || Block::leaf(room..=room, edge / 2..=layout.units(GAP.1) / 2);
        let nodes = Block::column(0, vec![air(), nodes.block(room, edge..=8 * edge, edge), air()]);
        rows[*center].push(band.block(edge, label, nodes));
    }
    let (mut bands, mut parts) = (vec![Band::default(); rows.len()], Vec::new());
    for (band, row) in bands.iter_mut().zip(rows) {
        parts.extend([
            band.block(edge, title, Block::row(edge, row)),
            Block::leaf(0..=ALL, link.clone()),
        ]);
    }
    parts.pop();
    layout.arrange(Block::column(0, parts))?;
    for (node, place) in racks.iter().flat_map(|(.., nodes)| &nodes.0) {
        layout.nodes[usize::from(node.0)] = *place;
        if holders.contains(node) {
            layout.place_in_stall(
                *node,
                *place,
                disc,
                if place.height == cart_stack { Flank::Right } else { Flank::Below },
            );
        }
    }
    Some(Arrangement {
        layout: layout.clone(),
        bands,
        racks: racks.iter().map(|it| (it.0, it.1)).collect(),
    })
}

impl Arrangement {
    /// Returns the data center of each named client's card, followed by `None` for the shoppers' card.
    fn homes(&self, all: &DataCenters) -> Vec<Option<CenterId>> {
        let named = (0..self.layout.named_clients())
            .map(|id| Some(all.center_of(Endpoint::Client(ClientId(narrow(id))))));
        named.chain([None]).collect()
    }
    /// Returns the gap for the link between this data center's band and the next, or `None` for the last band.
    pub fn link(&self, band: usize) -> Option<Area> {
        let (above, below) = (self.bands.get(band)?.area, self.bands.get(band + 1)?.area);
        Some(Area { top: above.bottom(), height: below.top - above.bottom(), ..above })
    }

    /// Puts each client's card at the end of its data center's title line. The shoppers' card goes on the link between the
    /// first two data centers.
    fn place_in_titles(&mut self, all: &DataCenters) -> Option<()> {
        let homes = self.homes(all);
        let [name, least, most, height, gap] =
            [NAME, CLIENT, clients::WIDTH_MAX, ONE_LINE, GAP.0].map(|it| self.layout.units(it));
        let (count, link) = (self.layout.clients.len(), self.link(0));
        let home = |card: usize| homes[card].or(link.is_none().then_some(0));
        for card in (0..count).rev() {
            self.layout.clients[card] = match (home(card), link) {
                (None, Some(link)) => {
                    let width = most.min(link.width * 2 / 5);
                    Area { left: link.left, ..Area::around(link.middle(), width, height) }
                }
                (center, _) => {
                    let sharing =
                        narrow::<i32>((0..=card).filter(|other| home(*other) == center).count());
                    let title = &mut self.bands[usize::from(center?)].title;
                    let width = Some(((title.width - name) / sharing - gap).min(most))
                        .filter(|it| *it >= least)?;
                    title.width -= width + gap;
                    Area {
                        left: title.right() + gap,
                        ..Area::around(title.middle(), width, height)
                    }
                }
            };
        }
        Some(())
    }
}
