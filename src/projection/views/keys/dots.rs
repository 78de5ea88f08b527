//! Draws each key as a dot at its position. Keys that are close stack toward the ring's center.

use super::stats::KeyStats;
use crate::checked::truncate;
use crate::depiction::{
    Area, Drawing, Hue, KeyDot, NodeColor, Point, Role, Shape, Spot, SpotTarget, push_point, px,
};
use crate::dynamo::ids::Key;
use crate::projection::layout::{Layout, tenths};
use crate::projection::ring::{color, turn};
use crate::text::page::keys::Reach;
use std::collections::BTreeMap;
use std::f64::consts::TAU;
use std::rc::Rc;

/// The share of the radius that stays free for the words in the middle.
pub(super) const MIDDLE: f64 = 0.6;
/// The (minimum, maximum) distance between dots, in CSS pixels. Only the maximum is multiplied by the drawing's scale.
const PITCH: (f64, f64) = (1.6, 10.0);

/// How a key's dot looks. The variants are listed in paint order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Look {
    /// Pale, because other dots are highlighted.
    Faint(NodeColor),
    /// Only an outline, because a replica doesn't have its copy of the key.
    Hollow(NodeColor),
    Full(NodeColor),
    /// A read or a write of the key would fail.
    Cross,
}

impl Look {
    /// Returns the paths of a disc and of a cross, relative to their middle.
    pub(super) fn outlines(radius: i32) -> [String; 2] {
        let (r, d) = (px(radius), px(2 * radius));
        // One arc with a tiny gap is half as much for the browser to parse as a true circle.
        [format!("m0-{r}a{r} {r} 0 1 0 .1 0z"), format!("m-{r}-{r}l{d} {d}m0-{d}l-{d} {d}")]
    }

    pub(super) fn push(self, path: &mut String, place: Point, [disc, cross]: &[String; 2]) {
        path.push('M');
        push_point(path, place);
        path.push_str(if self == Self::Cross { cross } else { disc });
    }

    pub(super) fn shape(self, path: String) -> Shape {
        let (hue, role) = match self {
            Self::Faint(color) => (Hue::Node(color), Role::Faint),
            Self::Hollow(color) => (Hue::Node(color), Role::ThinLine),
            Self::Full(color) => (Hue::Node(color), Role::Solid),
            Self::Cross => (Hue::Warning, Role::ThinLine),
        };
        Shape { hue, marks: vec![role.path(path)] }
    }
}

/// Draws a dot for each key. Returns the looks that it used, for the legend.
pub(super) fn draw(
    stats: &KeyStats<'_>,
    layout: &Layout,
    current: Option<usize>,
    drawing: &mut Drawing,
) -> Vec<Look> {
    let placed = stats.placed;
    let (places, pitch) = stack(&placed.keys, layout);
    let radius = tenths(pitch * 0.41);
    let (outlines, names) = (Look::outlines(radius), placed.world.names());
    let outage = stats.shown_outage().filter(|outage| outage.count > 0);
    let mut paths: BTreeMap<Look, String> = BTreeMap::new();
    for (at, (key, place)) in placed.keys.iter().zip(&places).enumerate() {
        let gainer = placed.gainers(at).next();
        let node = gainer.unwrap_or_else(|| stats.first_replica(at));
        let reach = stats.reaches.get(at).copied();
        let lacks_quorum = reach == Some(Reach::NoQuorum);
        let look = match placed.lacks_copy(at) {
            _ if lacks_quorum => Look::Cross,
            _ if reach == Some(Reach::StandIns) => Look::Full(color(node)),
            true => Look::Hollow(color(node)),
            false if outage.is_some() || (stats.moves.is_some() && gainer.is_none()) => {
                Look::Faint(color(node))
            }
            false => Look::Full(color(node)),
        };
        look.push(paths.entry(look).or_default(), *place, &outlines);
        let (key, is_moved) = (Rc::clone(names.key(key.id)), gainer.is_some());
        drawing.dots.push(KeyDot { key, place: *place, is_moved, lacks_quorum });
    }
    let looks = paths.keys().copied().collect();
    drawing.below.extend(paths.into_iter().map(|(look, path)| look.shape(path)));
    let marker = current.map(|at| marker(places[at], (2 * radius).max(tenths(4.0)) + tenths(6.0)));
    drawing.below.extend(marker);
    let across = tenths(2.0 * layout.radius);
    let area = Area::around(layout.center.point(), across, across);
    if !places.is_empty() {
        // The tokens' letters lie in this square's corners, and must stay on top.
        drawing.spots.insert(0, Spot { area, target: SpotTarget::Dots });
    }
    looks
}

/// Returns the circle that marks the current key.
pub(super) fn marker(place: Point, across: i32) -> Shape {
    let marks = vec![Role::Line.boxed(Area::around(place, across, across), across / 2)];
    Shape { hue: Hue::Accent, marks }
}

/// Returns the position of each key's dot, and the spacing between dots: the largest at which all of them fit.
fn stack(keys: &[Key], layout: &Layout) -> (Vec<Point>, f64) {
    let outer = layout.radius - layout.thickness / 2.0 - 2.0;
    let depth = (outer - layout.radius * MIDDLE).max(PITCH.0);
    // The tallest stack is about twice the average, so start with half of the room filled.
    let guess = (TAU * outer * depth / 2.0 / keys.len().max(1) as f64).sqrt();
    let mut pitch = guess.clamp(PITCH.0, PITCH.1 * layout.scale).min(depth);
    loop {
        let radii = (0..truncate::<u32>((depth / pitch).max(1.0)))
            .map(|row| outer - (f64::from(row) + 0.5) * pitch);
        let mut rows: Vec<(f64, Vec<bool>)> = radii
            .map(|radius| (radius, vec![false; truncate((TAU * radius / pitch).max(1.0))]))
            .collect();
        let (mut fits, last) = (true, rows.len() - 1);
        let mut take_cell = |key: &Key| {
            let cell_in =
                |cells: &[bool]| truncate::<usize>(turn(key.position) * cells.len() as f64);
            let free = rows.iter().position(|(_, cells)| !cells[cell_in(cells)]);
            fits &= free.is_some();
            let (radius, cells) = &mut rows[free.unwrap_or(last)];
            let cell = cell_in(cells);
            cells[cell] = true;
            (*radius, (cell as f64 + 0.5) / cells.len() as f64)
        };
        let cells: Vec<(f64, f64)> = keys.iter().map(&mut take_cell).collect();
        if fits || pitch <= PITCH.0 {
            let places = cells.iter().map(|(radius, turn)| layout.at(*turn, *radius).point());
            return (places.collect(), pitch);
        }
        pitch = (pitch * 0.92).max(PITCH.0);
    }
}
