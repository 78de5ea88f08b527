//! Draws the ring of virtual nodes and the key's walk (Dynamo paper, section 4.3): clockwise from the key's
//! hash until N distinct nodes are found.

use super::layout::{Layout, PointF, sine_cosine, tenths};
use super::typeset::Font;
use crate::dynamo::ids::{Key, NodeId, Position};
use crate::dynamo::policy::Topology;
use crate::dynamo::ring::Ring;
use crate::scene::{
    Anchor, Arc, ArcNumber, ArcPart, Area, Band, KeyMark, Label, NodeColor, Point, Role,
    point_attr, px,
};
use crate::sim::names::Names;
use crate::sim::world::World;
use crate::text::page;
use std::f64::consts::TAU;
use std::fmt::Write;
use std::rc::Rc;

/// Number of node colors in the style sheet.
const HUES: u16 = 8;
/// Half the gap between two arcs, in turns.
const GAP: f64 = 0.0016;
/// Minimum ring radius for showing replica numbers, in CSS pixels.
const NUMBERED: f64 = 34.0;

#[derive(Clone, Debug)]
pub struct RingDrawing {
    pub band: Rc<Band>,
    /// `None` if keys aren't hashed.
    pub mark: Option<Rc<KeyMark>>,
    /// The list of replicas in the middle of the ring.
    pub kept_by: Rc<Vec<Label>>,
}

/// Returns false with a single leader: every node stores every key, so nothing is hashed.
pub fn has_ring(world: &World) -> bool {
    world.cluster().policy.topology != Topology::SingleLeader
}

/// Draws a plain disc in place of the ring, and says that every node stores the key.
pub fn disc(key: &str, layout: &Layout) -> RingDrawing {
    let band = Band {
        center: layout.center.point(),
        radius: tenths(layout.radius),
        thickness: tenths(layout.thickness),
        arcs: Vec::new(),
        owners: Vec::new(),
        numbers: Vec::new(),
    };
    let [words, keepers] = page::kept_by_all(key);
    let mut labels = vec![
        middle_line(layout, &words, (12.0, 500), -9.0, Role::KeptBy),
        middle_line(layout, &keepers, (15.0, 700), 9.0, Role::Keepers),
    ];
    if !labels.iter().all(|label| is_inside_ring(layout, label.area)) {
        labels.clear();
    }
    RingDrawing { band: Rc::new(band), mark: None, kept_by: Rc::new(labels) }
}

/// Places the longest text that fits, `y` CSS pixels below the center.
fn middle_line(
    layout: &Layout,
    texts: &[String],
    (size, weight): (f64, u16),
    y: f64,
    role: Role,
) -> Label {
    let scale = layout.scale.max(0.9);
    let font = Font { size: size * scale, weight };
    let at = PointF { x: layout.center.x, y: layout.center.y + y * scale };
    let text = font.fitted(texts, tenths(layout.inner_radius() * 1.5));
    font.label(&text, at.point(), Anchor::Middle, role)
}

fn number_radius(layout: &Layout) -> f64 {
    (9.5 * layout.scale).min(layout.radius * 0.17).max(7.0)
}

#[must_use]
pub fn color(node: NodeId) -> NodeColor {
    NodeColor(u8::try_from(node.0 % HUES).unwrap_or(0))
}

/// An arc visited by the walk, with its badge position in turns.
#[derive(Clone, Copy, Debug)]
struct Visited {
    token: usize,
    part: ArcPart,
    badge: f64,
}

#[derive(Clone, Debug, Default)]
pub struct Walk {
    met: Vec<Visited>,
    begins: f64,
    /// Where the walk ends. `None` if the preference list is set explicitly.
    ends: Option<f64>,
}

/// Walks the ring until it has passed the key's `n` replicas and all of `stand_ins`.
#[must_use]
pub fn walk(ring: &Ring, layout: &Layout, key: Key, n: u8, stand_ins: &[NodeId]) -> Walk {
    let tokens = ring.tokens();
    let begins = turn(key.position);
    let first = ring.first_token(key.position) as usize;
    let primaries = ring.primaries(key, n);
    let is_fixed = ring.fixed_walk(key.id).is_some();
    let mut walk = Walk { met: Vec::new(), begins, ends: None };
    let mut met: Vec<NodeId> = Vec::new();
    let mut waiting: Vec<NodeId> = stand_ins.to_vec();
    let apart = 2.4 * number_radius(layout) / (layout.radius * TAU);
    let mut free_from = begins + apart;
    for step in 0..tokens.len() {
        if met.len() == primaries.len() && waiting.is_empty() {
            break;
        }
        let token = (first + step) % tokens.len();
        let owner = tokens[token].owner;
        let replica = primaries.iter().position(|primary| *primary == owner);
        let part = if met.contains(&owner) {
            if met.len() == primaries.len() || is_fixed {
                ArcPart::Outside
            } else {
                ArcPart::Skipped
            }
        } else if let Some(at) = replica {
            met.push(owner);
            ArcPart::Replica(u8::try_from(at + 1).unwrap_or(u8::MAX))
        } else if let Some(at) = waiting.iter().position(|node| *node == owner) {
            waiting.remove(at);
            ArcPart::StandIn
        } else {
            ArcPart::Outside
        };
        // On the first arc, the walk covers only the part after the key.
        let (from, to) = range(ring, token);
        let upto = begins + (to - begins).rem_euclid(1.0);
        let mut badge = (upto + begins.max(upto - (to - from))) / 2.0;
        if matches!(part, ArcPart::Replica(_) | ArcPart::StandIn) {
            badge = badge.max(free_from);
            free_from = badge + apart;
            walk.ends = (!is_fixed).then_some(badge);
        }
        if part != ArcPart::Outside {
            walk.met.push(Visited { token, part, badge });
        }
    }
    walk
}

/// Draws the band, highlighting the walk. Nodes that are down get broken arcs.
#[must_use]
#[expect(deprecated, reason = "fills in released fields")]
pub fn band(
    ring: &Ring,
    names: &Names,
    layout: &Layout,
    walk: Option<&Walk>,
    down: &[NodeId],
) -> Band {
    let arc_of = |token: usize| {
        let owner = ring.tokens()[token].owner;
        let (from, to) = range(ring, token);
        let met = walk.and_then(|walk| walk.met.iter().find(|met| met.token == token));
        let gap = GAP.min((to - from) / 4.0);
        Arc {
            id: u32::try_from(token).unwrap_or(u32::MAX),
            node: owner.0,
            color: color(owner),
            owner: Rc::clone(names.node(owner)),
            path: Rc::from(arc(layout, from + gap, to - gap, layout.radius)),
            part: met.map_or(ArcPart::Outside, |met| met.part),
            is_broken: down.contains(&owner),
            middle: layout.at((from + to) / 2.0, layout.radius).point(),
        }
    };
    let (radius, thickness) = (tenths(layout.radius), tenths(layout.thickness));
    // Ring order is meaningless if the preference list is set explicitly.
    let met = walk.filter(|walk| walk.ends.is_some()).map_or(&[][..], |walk| &walk.met);
    let numbers: Vec<ArcNumber> = met.iter().filter_map(|met| number(ring, layout, met)).collect();
    let key = walk.map(|walk| {
        Area::around(layout.at(walk.begins, layout.radius).point(), thickness, thickness)
    });
    let taken: Vec<Area> = numbers.iter().map(|number| number.area).chain(key).collect();
    Band {
        owners: (0..ring.tokens().len())
            .map(|token| owner(ring, names, layout, token, &taken))
            .collect(),
        center: layout.center.point(),
        radius,
        thickness,
        arcs: (0..ring.tokens().len()).map(arc_of).collect(),
        numbers,
    }
}

/// Labels an arc with its owner's name, if there is enough free space.
fn owner(
    ring: &Ring,
    names: &Names,
    layout: &Layout,
    token: usize,
    taken: &[Area],
) -> Option<Label> {
    let (from, to) = range(ring, token);
    let font = Font { size: layout.thickness * 0.78, weight: 700 };
    let name = names.node(ring.tokens()[token].owner);
    let length = (to - from) * TAU * layout.radius;
    if font.size < layout.least_letters.max(9.0)
        || length < font.size
        || font.width(name) > tenths(layout.thickness.min(length))
    {
        return None;
    }
    let at = |part: f64| layout.at(from + (to - from) * part, layout.radius).point();
    let end = font.size / length;
    let parts = [0.5, end.min(0.5), (1.0 - end).max(0.5)];
    let mut labels =
        parts.into_iter().map(|part| font.label(name, at(part), Anchor::Middle, Role::ArcOwner));
    labels.find(|label| !taken.iter().any(|other| other.meets(label.area)))
}

/// Returns the numbered badge for a replica's arc.
fn number(ring: &Ring, layout: &Layout, met: &Visited) -> Option<ArcNumber> {
    let ArcPart::Replica(number) = met.part else { return None };
    let radius = number_radius(layout);
    if layout.radius < NUMBERED || radius * 1.7 < layout.least_letters {
        return None;
    }
    let (owner, at) = (ring.tokens()[met.token].owner, layout.at(met.badge, layout.radius).point());
    let font = Font { size: (radius * 1.3).max(layout.least_letters), weight: 700 };
    Some(ArcNumber {
        node: owner.0,
        color: color(owner),
        area: Area::around(at, tenths(2.0 * radius), tenths(2.0 * radius)),
        label: font.label(&number.to_string(), at, Anchor::Middle, Role::NumberText),
    })
}

#[must_use]
#[expect(deprecated, reason = "fills in released fields")]
pub fn key_mark(name: &Rc<str>, key: Key, layout: &Layout, walk: &Walk, band: &Band) -> KeyMark {
    let hash = format!("{:04x}", key.position.0 >> 112);
    let path = walk.ends.map(|ends| {
        let from = walk.begins + 0.004;
        arc(layout, from, ends.max(from + 0.01), layout.walk_radius())
    });
    let place = layout.at(walk.begins, layout.radius).point();
    let labels = key_labels(name, &page::hash(&hash), walk.begins, layout, band);
    KeyMark {
        name: Rc::clone(name),
        label: labels.first().map_or(place, |label| label.place),
        anchor: Anchor::Middle,
        labels,
        hash: Rc::from(hash),
        place,
        walk: Rc::from(path.unwrap_or_default()),
    }
}

/// Gap between the key's name and the band, in CSS pixels.
const PADDING: f64 = 5.0;

/// Places the key's name inside the ring near its position, with the hash below if it fits. Shifts the labels
/// counterclockwise to avoid replica numbers.
fn key_labels(name: &str, hash: &str, turn: f64, layout: &Layout, band: &Band) -> Vec<Label> {
    let inner_radius = layout.inner_radius() - PADDING;
    let fonts = [(13.0, 700), (11.0, 500)];
    let fonts = fonts.map(|(size, weight)| Font {
        size: (size * layout.scale.max(0.9)).max(layout.least_letters),
        weight,
    });
    let short = fonts[0].fitted_name(name, tenths(inner_radius * 1.25));
    let place = |lines: &[&str], turn: f64, part: f64| {
        let (line, widths) = (fonts[0].size * 1.25, lines.iter().zip(fonts));
        let width = widths.map(|(text, font)| font.width(text)).max().unwrap_or(0);
        let (half_width, half_height) = (f64::from(width) / 20.0, line * lines.len() as f64 / 2.0);
        let (sine, cosine) = sine_cosine(turn);
        let reach = (sine * half_width).abs() + (cosine * half_height).abs();
        let middle = layout.at(turn, (inner_radius - reach) * part);
        let labels = lines.iter().zip(fonts).zip([Role::KeyName, Role::KeyHash]).zip(0..);
        let labels = labels.map(|(((text, font), role), row)| {
            let y = middle.y - half_height + line * (f64::from(row) + 0.5);
            font.label(text, PointF { x: middle.x, y }.point(), Anchor::Middle, role)
        });
        labels.collect::<Vec<Label>>()
    };
    let is_free = |labels: &Vec<Label>| {
        labels.iter().all(|label| {
            is_inside_ring(layout, label.area)
                && !band.numbers.iter().any(|one| one.area.meets(label.area))
        })
    };
    let back = |lines: &'_ [&str]| {
        let turns =
            |part: f64| (0..40).map(move |step| place(lines, turn - f64::from(step) / 160.0, part));
        [1.0, 0.6, 0.2].into_iter().flat_map(turns).find(is_free)
    };
    let both = if layout.radius >= 80.0 { back(&[name, hash]) } else { None };
    both.or_else(|| back(&[name])).or_else(|| back(&[&short])).unwrap_or_default()
}

/// Returns true if `area` is entirely within the ring's inner radius.
pub fn is_inside_ring(layout: &Layout, area: Area) -> bool {
    let corners = [
        (area.left, area.top),
        (area.right(), area.top),
        (area.left, area.bottom()),
        (area.right(), area.bottom()),
    ];
    let inner_radius = layout.inner_radius();
    corners
        .into_iter()
        .all(|(x, y)| PointF::from(Point { x, y }).distance(layout.center) <= inner_radius)
}

/// Lists the key's replicas in the middle of the ring. On a small ring, the key's name moves there too.
#[must_use]
pub fn kept_by(names: &Names, layout: &Layout, band: &Band, mark: &mut KeyMark) -> Vec<Label> {
    let keepers = band.arcs.iter().filter_map(|arc| match arc.part {
        ArcPart::Replica(number) => Some((number, arc.node)),
        _ => None,
    });
    let mut keepers: Vec<(u8, u16)> = keepers.collect();
    keepers.sort_unstable();
    let keepers: Vec<Rc<str>> =
        keepers.into_iter().map(|(_, node)| Rc::clone(names.node(NodeId(node)))).collect();
    if keepers.is_empty() {
        return Vec::new();
    }
    let line = |texts: &[String], font, y, role| middle_line(layout, texts, font, y, role);
    let is_free = |label: &Label| {
        is_inside_ring(layout, label.area)
            && !band.numbers.iter().any(|one| one.area.meets(label.area))
    };
    let [words, keepers] = page::kept_by(&mark.name, &keepers);
    let large = [
        line(&words, (12.0, 500), -9.0, Role::KeptBy),
        line(&keepers, (15.0, 700), 9.0, Role::Keepers),
    ];
    let is_apart = |label: &Label| {
        !mark.labels.iter().any(|key| key.area.grown(layout.units(7.0)).meets(label.area))
    };
    if !mark.labels.is_empty() && large.iter().all(|label| is_free(label) && is_apart(label)) {
        return large.into();
    }
    let name = line(&[mark.name.to_string()], (12.5, 700), -15.0, Role::KeyName);
    let small = [
        line(&words[1..], (12.0, 500), 0.0, Role::KeptBy),
        line(&keepers, (12.5, 700), 15.0, Role::Keepers),
    ];
    if name.text != mark.name || !small.iter().chain([&name]).all(is_free) {
        return Vec::new();
    }
    let hash = line(&[page::hash(&mark.hash)], (11.0, 500), -29.0, Role::KeyHash);
    mark.labels = [name, hash].into_iter().filter(is_free).collect();
    small.into()
}

/// Converts a ring position to turns, from 0 to 1.
fn turn(position: Position) -> f64 {
    // An `f64` has only 53 bits of precision.
    (position.0 >> 75) as f64 / (1_u64 << 53) as f64
}

/// Returns the range ending at a token, in turns. The start is negative if the range wraps around.
fn range(ring: &Ring, token: usize) -> (f64, f64) {
    let tokens = ring.tokens();
    let to = turn(tokens[token].position);
    let before = if token == 0 { tokens.len() - 1 } else { token - 1 };
    let from = turn(tokens[before].position);
    (if token == 0 { from - 1.0 } else { from }, to)
}

/// Returns an SVG path along the ring.
fn arc(layout: &Layout, from: f64, to: f64, radius: f64) -> String {
    let r = px(tenths(radius));
    let mut path = format!("M{}", point_attr(layout.at(from, radius).point()));
    // A single SVG arc command can't draw a full circle.
    let pieces = if to - from > 0.9 { 2 } else { 1 };
    for piece in 1..=pieces {
        let upto = from + (to - from) * f64::from(piece) / f64::from(pieces);
        let end = point_attr(layout.at(upto, radius).point());
        let large = i32::from((to - from) / f64::from(pieces) > 0.5);
        // Writing to a string cannot fail.
        let _ = write!(path, "A{r} {r} 0 {large} 1 {end}");
    }
    path
}
