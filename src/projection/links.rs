//! Draws each link that has a fault rule as a labeled arrow.

use super::curve::Curve;
use super::flights::pill_font;
use super::layout::Layout;
use super::picture::Picture;
use crate::depiction::{Anchor, Area, LinkFate, LinkMark, Mark, Role, Subject};
use crate::dynamo::ids::Endpoint;
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::world::World;
use crate::text::page;
use std::rc::Rc;

/// The length of an arrow's head, in CSS pixels.
const HEAD: f64 = 9.0;
const LINKS_MAX: usize = 40;
/// Candidate label positions along the arrow, best first.
const PLACES: [f64; 11] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.1, 0.9];

/// Returns the link arrows in rule order. Labels avoid the areas in `taken` and are added to it.
pub(super) fn marks(world: &World, picture: &Picture, taken: &mut Vec<Area>) -> Vec<LinkMark> {
    let ways = picture.ways();
    let layout = ways.layout();
    let hub = picture
        .pieces
        .hub
        .iter()
        .find(|it| it.subject == Subject::Hub)
        .map(|it| it.area.grown(-it.area.height / 12));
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
        let way = ways.link(from, to);
        let path = way.arrow(HEAD);
        let word = word(layout, fate, &[taken, hub.as_slice()].concat(), &way);
        taken.extend(word.iter().filter_map(|mark| match mark {
            Mark::Box { area, .. } => Some(*area),
            _ => None,
        }));
        LinkMark { id, fate, path: Rc::from(path), word }
    };
    links.into_iter().zip(0..).map(mark).collect()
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

/// Returns the shapes and text of a link's label. The label touches the link's arrow, `way`. It goes beside the arrow if
/// there is room, or else on top of it.
fn word(layout: &Layout, fate: LinkFate, taken: &[Area], way: &Curve) -> Vec<Mark> {
    let (font, text) = (pill_font(layout), page::link_fate(fate));
    let (width, height) = (font.width(text) + layout.units(14.0), layout.units(21.0));
    let half = |size: i32| f64::from(size) / 20.0;
    let places = PLACES.into_iter().flat_map(|part| {
        let route = way.piece(part);
        let (x, y) = route.direction();
        // The distance from the arrow at which a box with round ends touches it.
        let aside = (half(width - height) * y).abs() + half(height);
        // Above a row, messages pass below the arrow.
        let aside = if layout.headroom > 0 { aside.copysign(-x) } else { aside };
        [aside, 0.0, -aside].map(|aside| route.beside(route.at(0.5), 0.0, aside).point())
    });
    let mut boxes = places.map(|place| Area::around(place, width, height));
    let is_free = |area: &Area| {
        layout.stage().contains(*area) && !taken.iter().any(|other| other.meets(*area))
    };
    let Some(area) = boxes.find(is_free) else { return Vec::new() };
    let label = font.label(text, area.middle(), Anchor::Middle, Role::LinkText);
    vec![Role::LinkWord.boxed(area, height / 2), Mark::Text(label)]
}
