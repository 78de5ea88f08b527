//! Arranges the cards by place: one band for each data center, with its racks side by side. Clients sit beside
//! their own band, or in its title line if the stage is narrow.

use crate::checked::narrow;
use crate::dynamo::data_centers::{CenterId, DataCenters};
use crate::dynamo::ids::NodeId;
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{Layout, Lineup, Need, Strip, client_end, clients};
use crate::scene::{Area, CardForm, ClientForm};

/// Card forms and their widths in unscaled CSS pixels, largest first.
const CARDS: [(CardForm, f64); 8] = [
    (CardForm::Card, 164.0),
    (CardForm::Card, 146.0),
    (CardForm::Card, 124.0),
    (CardForm::Small, 128.0),
    (CardForm::Small, 108.0),
    (CardForm::Small, 86.0),
    (CardForm::Small, 60.0),
    (CardForm::Count, 50.0),
];
/// The heights of a band's title line and of a rack's, in the same unit: plain, and with buttons or clients.
const TITLE: (f64, f64) = (22.0, 28.0);
const LABEL: (f64, f64) = (16.0, 26.0);
/// The least and the preferred space around a card, and between two bands.
const GAP: (f64, f64) = (4.0, 16.0);
const LINK: (f64, f64) = (26.0, 130.0);
/// The width that a title keeps for itself, and the least that a client in its line needs.
const NAME: f64 = 78.0;
const CLIENT: f64 = 88.0;

pub(super) struct Seats {
    pub layout: Layout,
    /// Indexed by data center.
    pub bands: Vec<Band>,
    /// Each rack that has nodes, with its index.
    pub racks: Vec<(usize, Band)>,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Band {
    pub area: Area,
    /// The free part of its first line.
    pub title: Area,
}

#[derive(Clone, Copy)]
struct Detail {
    card: (CardForm, f64),
    /// `None` puts the clients into the title lines.
    strip: Option<Strip>,
    /// A node that needs less is only a disc. If none is, there's also room for messages between the cards.
    carded: Need,
}

/// Returns the largest arrangement that fits, if the stage is wide enough for any.
pub(super) fn arrange(stage: &Layout, all: &DataCenters, has_buttons: bool) -> Option<Seats> {
    let mut details =
        vec![Detail { card: CARDS[0], strip: Some(Strip::Left), carded: Need::Nothing }];
    let cards = CARDS[..6]
        .iter()
        .map(|it| (*it, Need::Status))
        .chain(CARDS[3..].iter().map(|it| (*it, Need::Replica)));
    // Under traffic, a card's data is one percentage.
    for (card, carded) in
        cards.filter(|(it, _)| it.0 != CardForm::Count || stage.contents.has_shoppers)
    {
        details.extend([Some(Strip::Left), Some(Strip::NarrowLeft), None].map(|strip| Detail {
            card,
            strip,
            carded,
        }));
    }
    let found = stage.fit(&details, 1, |layout, detail| {
        match detail.strip {
            Some(strip) => layout.seat_clients(strip, false)?,
            None if layout.has_controls() => return None,
            None => layout.client_form = ClientForm::Row,
        }
        let mut seats = fill(layout, all, detail, has_buttons && layout.has_controls())?;
        match detail.strip {
            Some(_) => seats.seat_beside(all),
            None => seats.seat_in_titles(all)?,
        }
        Some(seats)
    });
    found.map(|(_, seats)| seats)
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
    detail: Detail,
    has_buttons: bool,
) -> Option<Seats> {
    let pick = |(plain, more), is_more| layout.units(if is_more { more } else { plain });
    let (title, label) =
        (pick(TITLE, has_buttons || detail.strip.is_none()), pick(LABEL, has_buttons));
    let (edge, gap) = (layout.units(GAP.0), pick(GAP, detail.carded == Need::Nothing));
    let link = pick((LINK.0, 72.0), detail.carded == Need::Nothing)..=layout.units(LINK.1);
    let card = layout.card_size(detail.card.0, detail.card.1);
    let mut racks =
        Vec::from_iter((0..all.racks.len()).map(|id| (id, Band::default(), Lineup::default())));
    for (node, need) in (0..).map(NodeId).zip(&layout.contents.needs) {
        let size = if *need >= detail.carded { card } else { layout.name_size() };
        racks[all.rack_of(node)].2.add(layout, node.into(), size);
    }
    racks.retain(|(.., nodes)| nodes.width(0) > 0);
    let centers = Vec::from_iter(racks.iter().map(|(id, ..)| usize::from(all.racks[*id].center)));
    let mut rows = Vec::from_iter(all.centers.iter().map(|_| Vec::new()));
    for ((_, band, nodes), center) in racks.iter_mut().zip(&centers) {
        let beside = narrow::<i32>(centers.iter().filter(|it| *it == center).count());
        let room = (layout.region.width - edge) / beside - 3 * edge;
        let air = || Block::leaf(room..=room, 0..=layout.units(GAP.1) / 2);
        let nodes = Block::column(0, vec![air(), nodes.block(room, gap..=4 * gap, gap), air()]);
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
    (layout.form, layout.center) = (detail.card.0, layout.region.middle().into());
    racks.iter().for_each(|(.., nodes)| nodes.seat(layout));
    Some(Seats {
        layout: layout.clone(),
        bands,
        racks: racks.iter().map(|it| (it.0, it.1)).collect(),
    })
}

impl Seats {
    /// Returns the data center of each client's card, or `None` for the shoppers'.
    fn homes(&self, all: &DataCenters) -> Vec<Option<CenterId>> {
        let named =
            (0..self.layout.contents.is_idle.len()).map(|id| Some(all.center_of(client_end(id))));
        named.chain([None]).collect()
    }
    /// Returns the space below a band, if another follows.
    pub fn link(&self, band: usize) -> Option<Area> {
        let (above, below) = (self.bands.get(band)?.area, self.bands.get(band + 1)?.area);
        Some(Area { top: above.bottom(), height: below.top - above.bottom(), ..above })
    }

    /// Moves the cards of a column as near to their bands as they get without touching.
    fn seat_beside(&mut self, all: &DataCenters) {
        let (column, homes) = (&self.layout.clients, self.homes(all));
        let (Some(card), region) = (column.first(), self.layout.region) else { return };
        let pitch = card.height + self.layout.units(2.0 * GAP.0);
        let middle = |card: usize| match homes[card] {
            Some(center) => self.bands[usize::from(center)].area.middle().y,
            None => region.middle().y,
        };
        let (mut cards, mut free, mut left) =
            (column.to_vec(), region.top, Vec::from_iter(0..column.len()));
        while let Some(at) = (0..left.len()).min_by_key(|at| middle(left[*at])) {
            let next = left.remove(at);
            let beside =
                narrow::<i32>(left.iter().filter(|other| middle(**other) == middle(next)).count());
            let lowest = region.bottom() - card.height - narrow::<i32>(left.len()) * pitch;
            cards[next].top =
                (middle(next) - (card.height + beside * pitch) / 2).min(lowest).max(free);
            free = cards[next].top + pitch;
        }
        self.layout.clients = cards;
    }

    /// Puts each client at the end of its band's title line, and the shoppers on the first link.
    fn seat_in_titles(&mut self, all: &DataCenters) -> Option<()> {
        let homes = self.homes(all);
        let [name, least, most, height, gap] =
            [NAME, CLIENT, clients::ROW.0, clients::ROW.1 - 2.0, GAP.0]
                .map(|it| self.layout.units(it));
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
