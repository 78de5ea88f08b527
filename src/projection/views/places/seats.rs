//! Arranges the cards by place: one band for each data center, with its racks side by side. Clients sit beside
//! their own band, or in its title line if the stage is narrow.

use crate::checked::narrow;
use crate::dynamo::data_centers::{CenterId, DataCenters};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::projection::layout::{Layout, MARGIN, clients};
use crate::scene::{Area, CardForm, ClientForm, Point};

/// Card forms and their widths in unscaled CSS pixels, largest first.
const CARDS: [(CardForm, f64); 8] = [
    (CardForm::Card, 164.0),
    (CardForm::Card, 146.0),
    (CardForm::Card, 124.0),
    (CardForm::Small, 128.0),
    (CardForm::Small, 108.0),
    (CardForm::Small, 86.0),
    (CardForm::Count, 64.0),
    (CardForm::Count, 50.0),
];
/// The heights of a band's title line and of a rack's, in the same unit: plain, and with buttons or clients.
const TITLE: (f64, f64) = (22.0, 28.0);
const LABEL: (f64, f64) = (16.0, 26.0);
/// The least space around a card and between two bands: on an ordinary stage, and on an enlarged one.
const GAP: (f64, f64) = (4.0, 16.0);
const LINK: (f64, f64) = (24.0, 72.0);
/// The most that spare room adds to a column, to a row and to a link.
const SPARE: (f64, f64, f64) = (70.0, 24.0, 110.0);
/// The width that a title keeps for itself, and the least that a client in its line needs.
const NAME: f64 = 78.0;
const CLIENT: f64 = 88.0;
/// The most cards side by side in one rack.
const ACROSS_MAX: i32 = 4;

pub(super) struct Seats {
    pub layout: Layout,
    /// Indexed by data center.
    pub bands: Vec<Band>,
    /// Each rack that has nodes, with its index.
    pub racks: Vec<(usize, Band)>,
}

#[derive(Clone, Copy)]
pub(super) struct Band {
    pub area: Area,
    /// The free part of its first line.
    pub title: Area,
}

pub(super) struct Wanted<'a> {
    pub all: &'a DataCenters,
    /// The number of named clients. One more card stands for the shoppers.
    pub clients: usize,
    pub has_buttons: bool,
    pub is_large: bool,
}

/// Returns the largest arrangement that fits, if any does.
pub(super) fn arrange(around_ring: &Layout, wanted: &Wanted<'_>) -> Option<Seats> {
    let least = if wanted.is_large { around_ring.scale } else { 1.0 };
    let enlarged = (1..=5).rev().map(|step| (least + 0.1 * f64::from(step), CARDS[0]));
    enlarged.chain(CARDS.map(|card| (least, card))).find_map(|(scale, (form, width))| {
        let mut layout = Layout { scale, form, ..around_ring.clone() };
        let (stage, count) = (layout.stage().grown(-layout.units(MARGIN)), layout.clients.len());
        let has_controls = layout.client_form == ClientForm::Controls;
        let mut strips = match has_controls {
            true => Vec::from_iter(clients::with_controls(stage, count, scale)),
            false => clients::left(stage, count, scale),
        };
        // Full cards for the clients matter more than the widest ones for the nodes.
        if !has_controls && width < CARDS[0].1 {
            strips.push(clients::Strip { form: ClientForm::Row, clients: Vec::new(), rest: stage });
        }
        strips.into_iter().find_map(|strip| {
            (layout.client_form, layout.region) = (strip.form, strip.rest);
            let is_in_title = strip.clients.len() < count;
            let grid =
                Grid { wanted, width: layout.units(width), is_roomy: scale > least, is_in_title };
            let mut seats = (1..=ACROSS_MAX).find_map(|across| grid.fill(&layout, across))?;
            match is_in_title {
                true => seats.seat_in_titles(wanted)?,
                false => seats.seat_beside(wanted, &strip.clients),
            }
            Some(seats)
        })
    })
}

struct Grid<'a> {
    wanted: &'a Wanted<'a>,
    /// A card's width, in tenths of a CSS pixel.
    width: i32,
    is_roomy: bool,
    is_in_title: bool,
}

impl Grid<'_> {
    /// Places the nodes, with up to `across` of them side by side in each rack.
    fn fill(&self, layout: &Layout, across: i32) -> Option<Seats> {
        let Wanted { all, has_buttons, .. } = *self.wanted;
        let pick = |(plain, more), is_more| layout.units(if is_more { more } else { plain });
        let (title, label) =
            (pick(TITLE, has_buttons || self.is_in_title), pick(LABEL, has_buttons));
        let (gap, link) = (pick(GAP, self.is_roomy), pick(LINK, self.is_roomy));
        let (edge, height) = (layout.units(GAP.0), layout.card_height(layout.form, self.width));
        let mut counts = vec![0; all.racks.len()];
        let ids = || (0..).map(NodeId).take(layout.nodes.len());
        ids().for_each(|node| counts[all.rack_of(node)] += 1);
        // The columns and rows of each band.
        let mut sizes = vec![(0, 0); all.centers.len()];
        for (rack, count) in all.racks.iter().zip(&counts) {
            let (columns, rows) = &mut sizes[usize::from(rack.center)];
            (*columns, *rows) =
                (*columns + across.min(*count), (*rows).max((count + across - 1) / across));
        }
        let (region, links) = (layout.region, i32::try_from(sizes.len()).ok()? - 1);
        let (columns, rows) = sizes
            .iter()
            .fold((1, 0), |(most, sum), (columns, rows)| (most.max(*columns), sum + rows));
        let (column, row) = (self.width + gap + 2 * edge, height + gap);
        let spare =
            region.height - (links + 1) * (title + label + edge) - rows * row - links * link;
        if spare < 0 || columns * column + edge > region.width {
            return None;
        }
        let width = region.width.min(columns * (column + layout.units(SPARE.0)) + edge);
        let more = (spare / (rows + 2 * links).max(1)).min(layout.units(SPARE.1));
        let spare = spare - rows * more;
        let longer = spare.checked_div(links).unwrap_or(0).min(layout.units(SPARE.2));
        let (row, left) = (row + more, region.left + (region.width - width) / 2);
        let mut top = region.top + (spare - links * longer) / 2;
        let center = region.middle().into();
        let mut seats = Seats {
            layout: Layout { center, ..layout.clone() },
            bands: Vec::new(),
            racks: Vec::new(),
        };
        let band = |area: Area, height: i32| Band {
            area,
            title: Area {
                left: area.left + 2 * edge,
                width: area.width - 3 * edge,
                height,
                ..area
            },
        };
        for (id, (columns, rows)) in (0..).zip(sizes) {
            let area = Area { left, top, width, height: title + label + rows * row + edge };
            let (column, mut left) = ((width - edge) / columns.max(1), left + edge / 2);
            for rack in
                (0..counts.len()).filter(|it| all.racks[*it].center == id && counts[*it] > 0)
            {
                let across = across.min(counts[rack]);
                for (node, seat) in ids().filter(|node| all.rack_of(*node) == rack).zip(0..) {
                    let x = left + seat % across * column + column / 2;
                    let y = top + title + label + seat / across * row + (row - edge) / 2;
                    seats.layout.nodes[usize::from(node.0)] =
                        Area::around(Point { x, y }, self.width, height);
                }
                let (width, height) = (across * column - edge, label + rows * row);
                seats.racks.push((
                    rack,
                    band(Area { left: left + edge / 2, top: top + title, width, height }, label),
                ));
                left += across * column;
            }
            seats.bands.push(band(area, title));
            top = area.bottom() + link + longer;
        }
        Some(seats)
    }
}

impl Wanted<'_> {
    /// Returns the data center of a client's card, or `None` for the shoppers'.
    fn home(&self, card: usize) -> Option<CenterId> {
        let client = u16::try_from(card).ok().filter(|_| card < self.clients)?;
        Some(self.all.center_of(Endpoint::Client(ClientId(client))))
    }
}

impl Seats {
    /// Returns the space below a band, if another follows.
    pub fn link(&self, band: usize) -> Option<Area> {
        let (above, below) = (self.bands.get(band)?.area, self.bands.get(band + 1)?.area);
        Some(Area { top: above.bottom(), height: below.top - above.bottom(), ..above })
    }

    /// Moves the cards of a column as near to their bands as they get without touching.
    fn seat_beside(&mut self, wanted: &Wanted<'_>, column: &[Area]) {
        let (Some(card), region) = (column.first(), self.layout.region) else { return };
        let pitch = card.height + self.layout.units(2.0 * GAP.0);
        let middle = |card: usize| match wanted.home(card) {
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
    fn seat_in_titles(&mut self, wanted: &Wanted<'_>) -> Option<()> {
        let [name, least, most, height, gap] =
            [NAME, CLIENT, clients::ROW.0, clients::ROW.1 - 2.0, GAP.0]
                .map(|it| self.layout.units(it));
        let (count, link) = (self.layout.clients.len(), self.link(0));
        let home = |card: usize| wanted.home(card).or(link.is_none().then_some(0));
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
