//! Divides the stage among the ring, its hub, the carts around it and the clients. No stored value has a say, so
//! a new one moves nothing. Lengths are in unscaled CSS pixels, unless a field says otherwise.

use super::placement::FULL_DISCS_MAX;
use crate::checked::truncate;
use crate::depiction::{Area, ClientForm, Point, Size};
use crate::projection::facts::{RingFacts, Tokens};
use crate::projection::layout::{Layout, PointF};
use crate::projection::pieces::GAP;

/// The width reserved for carts to the left and right of the ring.
const CART_STACK_WIDTH: f64 = 76.0;
/// The height reserved for carts above and below the ring.
const CART_STACK_HEIGHT: f64 = 63.0;
/// The least radius that the ring must keep for carts to be placed above and below it.
const ROUND_RADIUS_MIN: f64 = 96.0;
/// The margins around the ring on a wide stage: `x` left and right, `y` above and below. A node that joins at the top or
/// bottom needs the `y` margin for its cart.
const WIDE_MARGIN: PointF = PointF { x: 120.0, y: 12.0 };
/// The least gain that justifies the wide layout, as a factor. The ring takes a wide stage's full height only if it grows
/// by this much.
const WIDE_GAIN: f64 = 1.1;
/// The most initial nodes that the wide layout allows. With more, some nodes would be at the ring's top or bottom.
const WIDE_FOUNDERS_MAX: usize = 8;
/// The smallest ring radius that leaves room inside for the quorum counter and the messages' paths.
const HUB_RING_MIN: f64 = 84.0;
const HUB_MIN: f64 = 46.0;
const HUB_SHARE: f64 = 0.43;
/// The height of the row above the ring, in unscaled CSS pixels. The quorum counter moves there if the ring is too small to
/// hold it.
const BANNER: f64 = 50.0;
/// The size of a client's card if it isn't placed in one of the stage's corners.
pub(super) const BENCH_CARD: PointF = PointF { x: 64.0, y: 23.0 };
pub(super) const CORNERS: usize = 4;

/// Which of the stage's corners may hold a client's full-size card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Corners {
    All,
    Top,
}

#[derive(Clone, Debug)]
pub(super) struct Frame {
    /// The radius of a node's full-size disc, in CSS pixels.
    pub disc: f64,
    /// The radius of the hub, in CSS pixels.
    pub hub: f64,
    /// Whether carts are drawn only to the left and right of the ring, and never above or below it.
    pub is_flat: bool,
    /// Why `is_flat` is set: true if there's plenty of room beside the ring, and false if there's too little above it.
    pub is_wide: bool,
    /// The area above the ring that shows the quorum counter, or `None` if the counter fits inside the ring.
    pub banner: Option<Area>,
    pub corners: Corners,
    /// The size of a client's card, in tenths of a CSS pixel.
    pub card: Size,
}

/// One way to divide the stage.
#[derive(Clone, Copy)]
struct Plan {
    form: ClientForm,
    corners: Corners,
    card: PointF,
    center: PointF,
    radius: f64,
    is_flat: bool,
    is_wide: bool,
    has_banner: bool,
}

/// Divides the stage for the Ring view. Returns the sizes of its parts (`Frame`), and a layout with the ring's center,
/// radius and scale.
pub(super) fn divide(facts: &RingFacts, blank: &Layout) -> (Frame, Layout) {
    let mut layout = Layout { scale: blank.full_scale(), ..blank.clone() };
    if layout.is_large && layout.least_letters == 0.0 {
        layout.least_letters = 12.0 * layout.scale;
    }
    let scale = layout.scale;
    let unscaled = |length: i32| f64::from(length) / 10.0 / scale;
    let width = unscaled(layout.size.width);
    let benched = facts.client_sides.len().saturating_sub(CORNERS);
    let bench = benched.div_ceil(bench_columns(&layout)) as f64 * (BENCH_CARD.y + GAP);
    layout.size.height = layout.size.height.max(layout.units(least_height(facts, blank) + bench));
    let room = PointF { x: width, y: unscaled(layout.size.height) - bench };
    let plan = plan(facts, room, blank);
    layout.client_form = plan.form;
    layout.center = PointF { x: plan.center.x * scale, y: plan.center.y * scale };
    layout.radius = plan.radius * scale;
    layout.thickness = (plan.radius / 20.0).clamp(4.0, 7.0) * scale;
    layout.region = Area { height: layout.size.height - layout.units(bench), ..layout.stage() };
    let hub =
        if plan.has_banner { 0.25 * plan.radius } else { HUB_MIN.max(HUB_SHARE * plan.radius) };
    let banner_width = (width - 2.0 * plan.card.x - 4.0 * GAP).min(200.0);
    let banner_middle =
        Point { x: layout.size.width / 2, y: layout.units(GAP + plan.card.y / 2.0) };
    let card = Size { width: layout.units(plan.card.x), height: layout.units(plan.card.y) };
    let frame = Frame {
        disc: disc_radius(plan.radius) * scale,
        hub: hub * scale,
        is_flat: plan.is_flat,
        is_wide: plan.is_wide,
        banner: plan
            .has_banner
            .then(|| Area::around(banner_middle, layout.units(banner_width), card.height)),
        corners: plan.corners,
        card,
    };
    (frame, layout)
}

pub(super) fn bench_columns(layout: &Layout) -> usize {
    let width = f64::from(layout.size.width) / 10.0 / layout.scale;
    truncate::<usize>((width - GAP) / (BENCH_CARD.x + GAP)).max(1)
}

/// Returns the stage's minimum height. If less room is available, the stage keeps this height and scrolls.
fn least_height(facts: &RingFacts, blank: &Layout) -> f64 {
    match facts.names.len() {
        // A clicker can't scroll.
        _ if blank.is_large => 170.0,
        _ if facts.numbered.is_some() && facts.tokens == Tokens::OnBand => 300.0,
        13.. => 300.0,
        _ if facts.has_shoppers => 170.0,
        _ if facts.client_sides.len() > 3 => 300.0,
        7.. => 245.0,
        _ if facts.client_sides.len() > 2 => 245.0,
        _ => 170.0,
    }
}

fn disc_radius(ring: f64) -> f64 {
    (7.0 + 0.1 * ring).clamp(13.0, 22.0)
}

/// Returns the ring radius that puts the outer edges of the nodes' discs at distance `reach` from the center.
fn radius_within(reach: f64) -> f64 {
    reach - disc_radius((reach - 7.0) / 1.1)
}

/// Divides the stage between the ring and the clients' cards. Picks the largest cards that still leave room inside the ring
/// for the quorum counter.
fn plan(facts: &RingFacts, room: PointF, blank: &Layout) -> Plan {
    // A ring that was typed in numbers keeps its lowest at the top.
    let may_widen = blank.is_desk
        && facts.numbered.is_none()
        && facts.founders <= WIDE_FOUNDERS_MAX
        && facts.names.len() <= FULL_DISCS_MAX;
    let least = HUB_RING_MIN
        + match (facts.tokens == Tokens::OnBand, facts.numbered.is_some()) {
            (true, true) => 44.0,
            (true, false) => 2.0,
            (false, true) => 12.0,
            (false, false) => 0.0,
        };
    let clients = facts.client_sides.len();
    let half = (room.y - 3.0 * GAP) / 2.0;
    let mut options = Vec::new();
    let mut offer = |form, width, height, least: f64| {
        options.push((around_hub(room, form, PointF { x: width, y: height }, may_widen), least));
    };
    // A presented card has room for two rows of siblings.
    let height = if blank.presents { 96.0 } else { 90.0 };
    offer(ClientForm::Card, 156.0, half.min(height), least.max(112.0));
    if blank.presents {
        offer(ClientForm::Short, 124.0, 72.0, least.max(112.0));
    }
    if room.y >= 310.0 || room.x >= 540.0 {
        // A band of tokens needs the room more than the cards need their third line.
        let least = if facts.tokens == Tokens::OnBand { least.max(100.0) } else { least };
        offer(ClientForm::Short, 106.0, 60.0, least);
    }
    offer(ClientForm::Row, 106.0, 39.0, least);
    let fitting = options.into_iter().find(|(plan, least)| plan.radius >= *least);
    fitting.map_or_else(|| under_banner(room, clients), |(plan, _)| plan)
}

fn around_hub(room: PointF, form: ClientForm, card: PointF, may_widen: bool) -> Plan {
    let center = PointF { x: room.x / 2.0, y: room.y / 2.0 };
    let to_card =
        PointF { x: (center.x - card.x - GAP).max(0.0), y: (center.y - card.y - GAP).max(0.0) };
    // Carts can stand between two cards only if those are far enough apart.
    let clearance = match form {
        _ if to_card.y < 56.0 => CART_STACK_WIDTH,
        ClientForm::Card => 46.0,
        _ => 14.0,
    };
    let across =
        (room.x - center.x - CART_STACK_WIDTH).min(to_card.distance(PointF::default()) - clearance);
    let round = radius_within(center.y - CART_STACK_HEIGHT);
    let wide = radius_within(across.min(center.x - WIDE_MARGIN.x).min(center.y - WIDE_MARGIN.y));
    let is_wide = may_widen && wide >= WIDE_GAIN * round.max(ROUND_RADIUS_MIN);
    let is_flat = is_wide || round < ROUND_RADIUS_MIN;
    let down = match (is_wide, is_flat) {
        (true, _) => wide,
        (false, true) => radius_within(center.y - GAP),
        (false, false) => round,
    };
    Plan {
        form,
        corners: Corners::All,
        card,
        center,
        radius: down.min(radius_within(across)),
        is_flat,
        is_wide,
        has_banner: false,
    }
}

fn under_banner(room: PointF, clients: usize) -> Plan {
    let center = PointF { x: room.x / 2.0, y: (room.y + BANNER) / 2.0 };
    let card = PointF { x: ((room.x - 160.0) / 2.0).clamp(40.0, 130.0), y: 39.0 };
    let mut reach = (room.y - center.y - 2.0).min(center.x - CART_STACK_WIDTH);
    if clients > 2 {
        reach =
            reach.min(center.distance(PointF { x: card.x + GAP, y: room.y - card.y - GAP }) - GAP);
    }
    let corners = if clients > 2 { Corners::All } else { Corners::Top };
    Plan {
        form: ClientForm::Row,
        corners,
        card,
        center,
        radius: radius_within(reach).max(36.0),
        is_flat: true,
        is_wide: false,
        has_banner: true,
    }
}
