//! Makes the ring as large as the cards' values allow. Where room is short, empty nodes are only discs.

use super::Facts;
use super::discs::TOKENS_MAX;
use super::seats::Order;
use crate::projection::layout::nodes::{self, Placed};
use crate::projection::layout::{Layout, Need, Strip, clients, tenths};
use crate::projection::partition::{has_cut_across_ring, has_straight_cut};
use crate::scene::{Area, CardForm};
use std::f64::consts::TAU;
use std::rc::Rc;

/// Forms and widths, largest first. Like the lengths below, they're in unscaled CSS pixels.
const CARDS: [(CardForm, f64); 8] = [
    (CardForm::Card, 164.0),
    (CardForm::Card, 150.0),
    (CardForm::Card, 138.0),
    (CardForm::Card, 124.0),
    (CardForm::Small, 116.0),
    (CardForm::Small, 104.0),
    (CardForm::Small, 94.0),
    (CardForm::Small, 86.0),
];
/// A small card of this height has a whole line for its status.
const TALL: f64 = 55.6;
const RADIUS_MAX: f64 = 125.0;
/// The space outside the ring: for its discs, and for their numbers too.
const RIM: (f64, f64) = (20.0, 36.0);
/// A narrower stage draws no empty cards.
const NARROW: f64 = 600.0;
/// A larger cluster doesn't search for a straight cut, and the stage doesn't grow for more cards.
const NODES_MAX: usize = 24;

#[derive(Clone, Copy)]
struct Detail {
    card: (CardForm, f64),
    /// The ring's least radius where room is short, in CSS pixels. It's always wider than a card.
    radius: f64,
    /// Whether there's room for messages between the cards.
    is_airy: bool,
    has_full_clients: bool,
    /// Nodes that need less than this get no seat. With a seat for each, a new stand-in moves nothing.
    seated: Need,
}

const LARGE_RADIUS: f64 = 80.0;
const LEAST_RADIUS: f64 = 50.0;

fn details(has_traffic: bool) -> Vec<Detail> {
    let airy = Detail {
        card: CARDS[0],
        radius: LEAST_RADIUS,
        is_airy: true,
        has_full_clients: true,
        seated: Need::Nothing,
    };
    let mut all = vec![airy, Detail { card: CARDS[1], ..airy }];
    for radii in [&[LARGE_RADIUS, 64.0][..], &[LEAST_RADIUS]] {
        let sparse = if radii.len() > 1 { Need::Status } else { Need::Replica };
        for (seated, has_full_clients) in
            [(Need::Nothing, true), (Need::Nothing, false), (sparse, true), (sparse, false)]
        {
            let level = Detail { is_airy: false, has_full_clients, seated, ..airy };
            all.extend(
                radii.iter().flat_map(|&radius| CARDS.map(|card| Detail { card, radius, ..level })),
            );
        }
    }
    // Under traffic, a card's data is one percentage.
    all.extend(has_traffic.then_some(Detail {
        card: (CardForm::Count, 62.0),
        is_airy: false,
        has_full_clients: false,
        ..airy
    }));
    all
}

struct Seater<'a> {
    facts: &'a Facts,
    order: Order,
    /// The least need among the nodes that no token can stand for.
    tokenless: Option<Need>,
    needs_cut: bool,
}

/// Returns the layout. A node without an area is to be drawn as its token.
pub(super) fn place(facts: &Facts, stage: &Layout) -> Layout {
    let count = stage.nodes.len();
    let tokens = facts.ring.tokens();
    // A partition needs each node on its own ground.
    let has_token = |node: &usize| {
        !stage.sides.is_split()
            && tokens.len() <= count.max(TOKENS_MAX)
            && tokens.iter().filter(|it| usize::from(it.owner.0) == *node).count() == 1
    };
    let tokenless =
        (0..count).filter(|node| !has_token(node)).map(|node| stage.contents.needs[node]).min();
    // Outside a partition, the cards belong next to their tokens.
    let sides = if facts.is_split { Rc::clone(&stage.sides) } else { Rc::default() };
    let (stage, details) =
        (Layout { sides, ..stage.clone() }, details(stage.contents.has_shoppers));
    let mut seater = Seater { facts, order: Order::of(facts, &stage), tokenless, needs_cut: false };
    for needs_cut in [true, false]
        .into_iter()
        .skip(usize::from(stage.sides.last() != Some(1) || count > NODES_MAX))
    {
        seater.needs_cut = needs_cut;
        if let Some((layout, ())) =
            stage.fit(&details, 1, |layout, detail| seater.seat(layout, detail))
        {
            return layout;
        }
    }
    let as_discs = stage.fit(&[Strip::Line], 1, |layout, strip| {
        layout.seat_clients(strip, false)?;
        layout.grow((layout.units(3.0 * LEAST_RADIUS) - layout.region.height).max(0));
        (layout.form, layout.center) = (CardForm::Dot, layout.region.middle().into());
        let free = seater.circle(layout, layout.region);
        seater.size_ring(layout, free, true);
        Some(())
    });
    as_discs.map_or(stage, |(layout, ())| layout)
}

impl Seater<'_> {
    /// Tries the places for the clients, and if the stage may grow, its heights.
    fn seat(&self, layout: &mut Layout, detail: Detail) -> Option<()> {
        let is_lowest = detail.radius == LEAST_RADIUS
            && !detail.has_full_clients
            && detail.card.0 != CardForm::Card;
        let seats = layout.contents.needs.iter().filter(|need| **need >= detail.seated).count();
        // An audience needs full cards more than it needs the buttons.
        let yields_controls = layout.may_grow || layout.is_large && detail.card.0 != CardForm::Card;
        if layout.has_controls() && yields_controls
            || layout.may_grow && (!is_lowest || seats > NODES_MAX)
        {
            return None;
        }
        if !detail.has_full_clients && !layout.contents.has_senders && !layout.has_controls() {
            layout.clients.clear();
        }
        let card = self.card(layout, detail);
        let strips = if detail.has_full_clients { layout.full_strips() } else { &[Strip::Line] };
        let ways = [(false, false), (true, false), (false, true), (true, true)];
        for more in (0..=if layout.may_grow { 3_000 } else { 0 }).step_by(150) {
            for (swaps, crosses) in ways.into_iter().take(if self.needs_cut { 4 } else { 1 }) {
                for strip in strips {
                    let mut next = Layout { form: detail.card.0, ..layout.clone() };
                    next.grow(more);
                    if swaps {
                        next.sides = next.sides.reversed().into();
                    }
                    if let Some(found) = next
                        .seat_clients(*strip, crosses)
                        .and_then(|()| self.around(&next, detail, card, seats))
                    {
                        *layout = found;
                        return Some(());
                    }
                }
            }
        }
        None
    }

    /// Returns a card's width and height, and the least gap between two.
    fn card(&self, layout: &Layout, detail: Detail) -> (i32, i32, i32) {
        let (width, height) = layout.card_size(detail.card.0, detail.card.1);
        let is_tall =
            detail.radius > LEAST_RADIUS && !layout.contents.has_shoppers && !self.facts.hides_walk;
        let least = if is_tall { layout.units(TALL) } else { 0 };
        (width, height.max(least), layout.units(if detail.is_airy { 24.0 } else { 7.0 }))
    }

    fn around(
        &self,
        layout: &Layout,
        detail: Detail,
        card: (i32, i32, i32),
        seats: usize,
    ) -> Option<Layout> {
        let mut region = layout.region;
        if layout.has_controls() && layout.clients.iter().all(|it| it.left < region.left) {
            // Spare width makes the requests to the nearest node readable.
            let spare = layout.size.width - layout.units(clients::CONTROLS_STAGE + 76.0);
            let padding = (spare / 4).clamp(0, layout.units(56.0));
            (region.left, region.width) = (region.left + padding, region.width - padding);
        }
        let is_wide = layout.size.width >= tenths(NARROW);
        let least = if layout.form == CardForm::Card && is_wide { 0.0 } else { detail.radius };
        let least = least.max(f64::from(card.0) / 20.0 + 0.1);
        let has_cut = if is_wide { has_straight_cut } else { has_cut_across_ring };
        let suits = |placed: &Placed| {
            placed.radius > least && {
                let filled = self.fill(layout, detail, placed);
                filled.radius >= least && (!self.needs_cut || has_cut(&filled))
            }
        };
        // Spare seats keep neighbors on the ring together.
        let mut counts = (seats.max(1)..=seats.max(layout.nodes.len().min(8))).rev();
        let placed = counts.find_map(|count| nodes::around(region, count, card, &suits))?;
        Some(self.fill(layout, detail, &placed))
    }

    /// Gives each node its seat, a disc in its seat, its token, or a disc on an inner circle.
    fn fill(&self, stage: &Layout, detail: Detail, placed: &Placed) -> Layout {
        let mut layout = Layout { center: placed.center, ..stage.clone() };
        self.size_ring(&mut layout, placed.radius, detail.is_airy);
        let (needs, (width, height)) = (&stage.contents.needs, stage.name_size());
        let tokens = 1.25 * f64::from(height) / 10.0 * (self.facts.ring.tokens().len() + 1) as f64;
        let is_token = self.tokenless.is_none_or(|need| need >= detail.seated.max(Need::Status))
            && width == height
            && tokens < TAU * layout.radius;
        if !is_token && needs.iter().any(|need| *need < detail.seated) {
            let side = tenths(2.0 * (placed.radius - 6.0 * stage.scale));
            let free = self.circle(&mut layout, Area::around(placed.center.point(), side, side));
            self.size_ring(&mut layout, free, false);
        }
        let is_short = stage.form != CardForm::Card || stage.size.width < stage.units(NARROW);
        for (node, seat) in self.order.assign(&layout, &placed.cards, detail.seated) {
            layout.nodes[node] = match is_short && needs[node] == Need::Nothing {
                false
                    if is_short
                        && needs[node] < Need::Value
                        && seat.height > stage.units(1.2 * TALL) =>
                {
                    Area::around(
                        seat.middle(),
                        seat.width,
                        stage.units(TALL.max(nodes::height(stage.form))),
                    )
                }
                false => seat,
                true if is_token => Area::default(),
                true => Area::around(seat.middle(), width, height),
            };
        }
        layout
    }

    /// Draws every node as a disc, and returns the radius that they leave free.
    fn circle(&self, layout: &mut Layout, room: Area) -> f64 {
        let discs =
            nodes::discs(room, layout.nodes.len(), nodes::height(CardForm::Dot) * layout.scale);
        for (node, disc) in self.order.assign(layout, &discs.cards, Need::Nothing) {
            layout.nodes[node] = disc;
        }
        discs.radius
    }

    fn size_ring(&self, layout: &mut Layout, free: f64, is_airy: bool) {
        let rim = layout.scale * if self.facts.numbered.is_some() { RIM.1 } else { RIM.0 };
        let rim = if is_airy { rim.max(0.12 * free + 17.0 * layout.scale) } else { rim };
        layout.radius = (free - rim).clamp(12.0, RADIUS_MAX * layout.scale);
        layout.thickness = (layout.radius * 0.065).clamp(4.0, 9.0 * layout.scale);
    }
}
