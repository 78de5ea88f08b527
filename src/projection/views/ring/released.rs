//! The ring as values, for library users who draw it themselves. Only native builds have them.

use super::band::{along, hash};
use super::track::{Form, Track};
use crate::projection::layout::tenths;
use crate::projection::ring::color;
use crate::scene::{Anchor, Arc, ArcNumber, ArcPart, Band, KeyMark, Label, Role};
use std::rc::Rc;

#[expect(deprecated, reason = "fills in released fields")]
pub(super) fn band(track: &Track<'_>) -> Band {
    let Track { geometry, facts, walk, .. } = track;
    let layout = &geometry.layout;
    let radius = geometry.token_radius();
    let arcs = facts.ring.tokens().iter().zip(0..).map(|(token, id)| {
        let (from, to) = track.range(id as usize);
        Arc {
            id,
            node: token.owner.0,
            color: color(token.owner),
            owner: Rc::clone(facts.name(token.owner)),
            path: along(layout, 'M', (from, to), radius).into(),
            part: walk.part(id as usize),
            is_broken: facts.down.contains(&token.owner),
            middle: layout.at((from + to) / 2.0, radius).point(),
        }
    });
    let arcs: Vec<Arc> = arcs.collect();
    let (mut owners, mut numbers) = (vec![None; arcs.len()], Vec::new());
    for disc in &track.stops {
        let label = |text: &str, role| {
            layout.font(12.0, 700).label(text, disc.area.middle(), Anchor::Middle, role)
        };
        match disc.part {
            ArcPart::Replica(number) if !walk.is_fixed => numbers.push(ArcNumber {
                node: disc.owner.0,
                color: color(disc.owner),
                area: disc.area,
                label: label(&number.to_string(), Role::NumberText),
            }),
            _ if disc.form == Form::Dot => {}
            _ => owners[disc.token] = Some(label(facts.name(disc.owner), Role::ArcOwner)),
        }
    }
    let (radius, thickness) = (tenths(radius), tenths(layout.thickness));
    Band { center: layout.center.point(), radius, thickness, arcs, owners, numbers }
}

#[expect(deprecated, reason = "fills in released fields")]
pub(super) fn key_mark(track: &Track<'_>, labels: Vec<Label>) -> Option<KeyMark> {
    let Track { geometry, facts, .. } = track;
    let place = track.key_dot()?.middle();
    let path =
        track.walked().map(|turns| along(&geometry.layout, 'M', turns, geometry.token_radius()));
    Some(KeyMark {
        name: Rc::clone(&facts.key_name),
        hash: hash(facts).into(),
        place,
        label: labels.first().map_or(place, |label| label.place),
        anchor: Anchor::Middle,
        labels,
        walk: path.unwrap_or_default().into(),
    })
}
