//! Draws each link that has a fault rule as a labeled arrow.

use super::flights::pill_font;
use super::layout::{Layout, PointF};
use super::route::{Route, area};
use super::views::Arranged;
use crate::dynamo::ids::Endpoint;
use crate::scene::{Anchor, Area, FlightRole, LinkFate, LinkMark, Mark, Role, point_attr};
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::world::World;
use crate::text::page;
use std::rc::Rc;

/// Sideways offset that leaves room for the reverse link, in CSS pixels.
const ASIDE: f64 = 6.0;
/// Gap at each end of an arrow, and the length of its head, in CSS pixels.
const GAP: f64 = 8.0;
const HEAD: f64 = 9.0;
const LINKS_MAX: usize = 40;
/// Candidate label positions along the arrow, best first.
const PLACES: [f64; 11] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.1, 0.9];

/// Returns the link arrows in rule order. Labels avoid the areas in `taken` and are added to it.
pub(super) fn marks(world: &World, arranged: &Arranged, taken: &mut Vec<Area>) -> Vec<LinkMark> {
    let layout = &*arranged.layout;
    let mut links: Vec<(Endpoint, Endpoint, LinkFate)> = Vec::new();
    for rule in &world.faults().rules {
        let Some(fate) = fate(rule) else { continue };
        let is_it =
            |(from, to, _): &(Endpoint, Endpoint, LinkFate)| (*from, *to) == (rule.from, rule.to);
        match links.iter().position(is_it) {
            Some(at) => links[at].2 = fate.max(links[at].2),
            None if links.len() < LINKS_MAX => links.push((rule.from, rule.to, fate)),
            None => {}
        }
    }
    let mark = |((from, to, fate), id): ((Endpoint, Endpoint, LinkFate), u32)| {
        let (path, word) = if let Some(geometry) = arranged.geometry() {
            // The two directions of a link get different lanes.
            let way = geometry.way(
                from,
                to,
                if from < to { FlightRole::Request } else { FlightRole::Reply },
            );
            let hub = geometry.hub_area();
            let taken = [&taken[..], &[hub.grown(-hub.height / 12)]].concat();
            let mut words =
                PLACES.iter().map(|part| word(layout, fate, &taken, way.piece(*part), false));
            (way.arrow(HEAD), words.find(|marks| !marks.is_empty()).unwrap_or_default())
        } else {
            let [from, to] = [from, to].map(|end| area(layout, end));
            let lane = lane(layout, from, to);
            let route = lane.unwrap_or_else(|| Route::direct(from, to)).aside(ASIDE, GAP);
            (arrow(route), word(layout, fate, taken, route, lane.is_some()))
        };
        taken.extend(word.iter().filter_map(|mark| match mark {
            Mark::Box { area, .. } => Some(*area),
            _ => None,
        }));
        LinkMark { id, fate, path: Rc::from(path), word }
    };
    links.into_iter().zip(0..).map(mark).collect()
}

/// Returns a line above a row of cards, if the direct one would seem to end at a card in between.
fn lane(layout: &Layout, from: Area, to: Area) -> Option<Route> {
    let direct = Route::direct(from, to);
    let is_hidden = layout.nodes.iter().any(|card| direct.part_within(card.grown(-10)).is_some());
    let is_row = layout.nodes.iter().all(|card| card.top >= from.top) && from.top == to.top;
    let above = |card: Area| PointF { y: layout.center.y, ..card.middle().into() };
    (is_hidden && is_row && layout.center.point().y < from.top)
        .then(|| Route { from: above(from), to: above(to) })
}

/// Classifies a rule's effect. Returns `None` for normal delivery.
fn fate(rule: &LinkRule) -> Option<LinkFate> {
    Some(match &rule.effect {
        LinkEffect::Usual => return None,
        LinkEffect::Drop => LinkFate::Silent,
        LinkEffect::Hold => LinkFate::Held,
        LinkEffect::Travel(conditions) if conditions.loss.is_some() => LinkFate::Lossy,
        LinkEffect::Travel(conditions) if conditions.latency.is_none() => LinkFate::Twice,
        LinkEffect::Delay(_) | LinkEffect::Travel(_) => LinkFate::Slow,
    })
}

/// Places the label so that it touches its arrow: on the side without messages if there's room, or else on it.
/// Above a row it prefers the arrow, because messages pass below.
fn word(layout: &Layout, fate: LinkFate, taken: &[Area], route: Route, is_lane: bool) -> Vec<Mark> {
    let (font, text) = (pill_font(layout), page::link_fate(fate));
    let (width, height) = (font.width(text) + layout.units(14.0), layout.units(21.0));
    let (_, y) = route.direction();
    let half = |size: i32| f64::from(size) / 20.0;
    // The distance from the arrow at which a box with round ends touches it.
    let aside = (half(width - height) * y).abs() + half(height);
    let places = if is_lane { [0.0, aside, -aside] } else { [aside, 0.0, -aside] }
        .into_iter()
        .flat_map(|aside| PLACES.map(|part| route.beside(route.at(part), 0.0, aside).point()));
    let mut boxes = places.map(|place| Area::around(place, width, height));
    let is_free = |area: &Area| {
        layout.stage().contains(*area) && !taken.iter().any(|other| other.meets(*area))
    };
    let Some(area) = boxes.find(is_free) else { return Vec::new() };
    let label = font.label(text, area.middle(), Anchor::Middle, Role::LinkText);
    vec![Role::LinkWord.boxed(area, height / 2), Mark::Text(label)]
}

/// Returns the SVG path of an arrow.
fn arrow(route: Route) -> String {
    let wing = |side: f64| point_attr(route.beside(route.to, -HEAD, HEAD * 0.55 * side).point());
    let (begin, tip) = (point_attr(route.from.point()), point_attr(route.to.point()));
    format!("M{begin}L{tip}M{}L{tip}L{}", wing(1.0), wing(-1.0))
}
