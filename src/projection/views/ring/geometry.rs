//! The places of the discs and the clients. Everything else is drawn around them.

use super::frame::{self, BENCH_CARD, CORNERS, Corners, Frame};
use super::lanes::Lanes;
use super::placement::{Placement, shorter_way};
use super::sectors::Sectors;
use crate::checked::narrow;
use crate::depiction::{Area, ClientForm, PowerButton, Size};
use crate::projection::facts::RingFacts;
use crate::projection::layout::{Layout, tenths};
use crate::projection::pieces::GAP;
use crate::projection::pieces::disc::{TARGET, power_button};
use std::f64::consts::TAU;

/// Two discs are close if their middles are less than this many radii apart.
const CLOSE: f64 = 4.8;
/// The margin on each side of the ring's band of tokens, in unscaled CSS pixels. It leaves room for the round marks on that
/// band.
const BAND_MARGIN: f64 = 12.0;

#[derive(Debug)]
pub(in crate::projection) struct Geometry {
    /// The stage's layout. A client's card may fill its area in this layout, but no more.
    pub(super) layout: Layout,
    pub(super) frame: Frame,
    pub(super) placement: Placement,
    pub(super) sectors: Sectors,
    pub(super) client_forms: Vec<ClientForm>,
    pub(super) lanes: Lanes,
}

#[derive(Clone, Copy, PartialEq)]
enum Corner {
    TopLeft,
    BottomLeft,
    TopRight,
    BottomRight,
}

impl Geometry {
    pub(super) fn of(facts: &RingFacts, blank: &Layout) -> Self {
        let (frame, mut layout) = frame::divide(facts, blank);
        let placement = Placement::of(facts, &frame, &layout);
        let discs = placement.nodes.iter().map(|placed| {
            Area::around(layout.at(placed.turn, layout.radius).point(), 0, 0)
                .grown(tenths(placed.radius))
        });
        layout.nodes = discs.collect();
        let sectors = Sectors::of(facts, &placement);
        let mut geometry = Self {
            layout,
            frame,
            placement,
            sectors,
            client_forms: Vec::new(),
            lanes: Lanes::default(),
        };
        geometry.place_clients(facts);
        geometry.lanes = Lanes::of(facts, &geometry);
        geometry
    }

    /// Returns the area of the stage in which the nodes are drawn, below the banner if there is one.
    pub(super) fn field(&self) -> Area {
        let region = self.layout.region;
        let top = self.frame.banner.map_or(0, |it| it.bottom() + self.layout.units(GAP) / 2);
        Area { left: 0, top, width: region.width, height: region.height - top }
    }

    /// Returns the distance from the ring's center to an area, in CSS pixels.
    pub(super) fn distance_to(&self, area: Area) -> f64 {
        self.layout.center.distance(area.nearest(self.layout.center.point()).into())
    }

    /// Returns the radius of the circle that has the tokens, in CSS pixels.
    pub(in crate::projection) fn token_radius(&self) -> f64 {
        match self.placement.has_band() {
            true => self.layout.radius - (self.frame.disc + BAND_MARGIN * self.layout.scale),
            false => self.layout.radius,
        }
    }

    fn room_in(&self, corner: Corner, Size { width, height }: Size) -> Area {
        let inner = self.layout.region.grown(-self.layout.units(GAP));
        let is_left = matches!(corner, Corner::TopLeft | Corner::BottomLeft);
        let is_top = matches!(corner, Corner::TopLeft | Corner::TopRight);
        Area {
            left: if is_left { inner.left } else { inner.right() - width },
            top: if is_top { inner.top } else { inner.bottom() - height },
            width,
            height,
        }
    }

    fn place_clients(&mut self, facts: &RingFacts) {
        let count = facts.client_sides.len();
        self.client_forms = vec![ClientForm::Name; count];
        self.layout.clients = vec![Area::default(); count];
        for (client, corner) in facts.active_clients.iter().zip(self.choose_corners(facts)) {
            self.client_forms[*client] = self.layout.client_form;
            self.layout.clients[*client] = self.room_in(corner, self.frame.card);
        }
        let layout = &mut self.layout;
        let columns = frame::bench_columns(layout);
        for (at, client) in (0..count).filter(|it| !facts.active_clients.contains(it)).enumerate() {
            layout.clients[client] = Area {
                left: layout.units(GAP + (at % columns) as f64 * (BENCH_CARD.x + GAP)),
                top: layout.region.bottom()
                    + layout.units(GAP - 1.0 + (at / columns) as f64 * (BENCH_CARD.y + GAP)),
                width: layout.units(BENCH_CARD.x),
                height: layout.units(BENCH_CARD.y),
            };
        }
    }

    /// Returns a corner for each active client. A client leaves its usual corner only for one on its own side of a
    /// partition.
    fn choose_corners(&self, facts: &RingFacts) -> [Corner; CORNERS] {
        use Corner::{BottomLeft, BottomRight, TopLeft, TopRight};
        let (mut corners, usable) = match self.frame.corners {
            Corners::All if self.frame.banner.is_some() => {
                ([TopLeft, TopRight, BottomLeft, BottomRight], CORNERS)
            }
            Corners::All => ([TopLeft, BottomLeft, TopRight, BottomRight], CORNERS),
            Corners::Top => ([TopLeft, TopRight, BottomLeft, BottomRight], 2),
        };
        let is_home = |at: usize, corner: Corner| {
            let side = facts.active_clients.get(at).and_then(|client| facts.client_sides[*client]);
            side.is_some()
                && side == self.side_under(self.room_in(corner, self.frame.card).middle())
        };
        for at in 0..usable {
            let suits =
                |other: &usize| is_home(at, corners[*other]) && !is_home(*other, corners[*other]);
            // A client that is added during a partition has no side, and must not displace the first two.
            let is_taken = |other: &usize| {
                facts
                    .active_clients
                    .get(*other)
                    .is_some_and(|client| *other < 2 || facts.client_sides[*client].is_some())
            };
            if !is_home(at, corners[at])
                && let Some(other) = (0..usable).filter(suits).min_by_key(is_taken)
            {
                corners.swap(at, other);
            }
        }
        corners
    }

    /// Places a power button beside each disc that has room for one. It goes on the disc's clockwise side, unless the
    /// key is there.
    pub(super) fn power_buttons(&self) -> Vec<PowerButton> {
        let Self { layout, placement, .. } = self;
        let side = TARGET.max(18.0 * layout.scale);
        let circumference = TAU * layout.radius;
        let mut buttons: Vec<PowerButton> = Vec::new();
        // Nodes that have shrunk stand too close together.
        let least_radius = (TARGET / 2.0 + 2.0).max(0.8 * self.frame.disc);
        for (node, placed) in
            placement.nodes.iter().enumerate().filter(|(_, it)| it.radius >= least_radius)
        {
            let to_key = shorter_way(placed.turn, placement.key) * circumference;
            let is_key_there =
                !placement.has_band() && (0.0..placed.radius + 1.3 * side).contains(&to_key);
            // Between close neighbors, it would be unclear whose button it is.
            let is_crowded = circumference < CLOSE * self.frame.disc * placement.nodes.len() as f64
                || placement.nodes.iter().enumerate().any(|(other, it)| {
                    other != node
                        && shorter_way(placed.turn, it.turn).abs() * circumference
                            < CLOSE * self.frame.disc
                });
            let aside = if is_crowded { 0.15 } else { 0.24 };
            let turn = placed.turn + if is_key_there { -aside } else { aside };
            let area = power_button(layout, layout.nodes[node], turn);
            let mut others = layout.nodes.iter().enumerate().filter(|(other, _)| *other != node);
            let covers = |other: &Area| other.grown(-other.width / 6).meets(area);
            if !others.any(|(_, disc)| covers(disc)) && !buttons.iter().any(|it| covers(&it.area)) {
                buttons.push(PowerButton { node: narrow(node), area });
            }
        }
        buttons
    }
}
