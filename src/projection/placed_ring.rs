//! Draws the ring of a problem's statement, at a width that fits a phone.
//!
//! Marks that would touch move apart along the ring. So their order is exact, and their angles are only close.

use super::layout::{PointF, sine_cosine, tenths};
use super::typeset::Font;
use crate::depiction::{
    Anchor, Area, Hue, Mark, PlacedRing, Point, Role, Shape, Size, Sketch, point_attr, px,
};
use crate::dynamo::policy::Boundary;
use crate::dynamo::ring::given::GivenRing;
use crate::sort::Sorted;
use crate::text::page::statement as words;
use std::f64::consts::TAU;
use std::rc::Rc;

/// The picture's width, in tenths of a pixel. On paper, that's 90 mm.
const WIDTH: i32 = 3_400;
const MARGIN: i32 = 40;
/// The most tokens and keys in a picture.
const STOPS_MAX: usize = 32;
/// The least distance between a label and anything of another stop, in tenths of a pixel.
const CLEARANCE: i32 = 30;

const FONT: Font = Font { size: 13.0, weight: 600 };
// These lengths are in pixels.
const LINE: f64 = 15.0;
const TRACK: f64 = 6.0;
const DISC: f64 = 14.0;
const DOT: f64 = 5.5;
const GAP: f64 = 4.0;

/// How far two stops that touch move in one round, in turns.
const NUDGE: f64 = 0.002;
const ROUNDS_MAX: usize = 300;

#[derive(Clone, Copy)]
struct Style {
    radius: f64,
    /// Whether a node is a disc with its name. Otherwise it's a dot with a label, like a key.
    has_discs: bool,
    /// Whether a label has the position below the name, instead of after it.
    is_stacked: bool,
}

/// The styles to try, the plainest first.
const STYLES: [Style; 6] = [
    Style { radius: 92.0, has_discs: true, is_stacked: false },
    Style { radius: 120.0, has_discs: true, is_stacked: true },
    Style { radius: 92.0, has_discs: false, is_stacked: false },
    Style { radius: 92.0, has_discs: false, is_stacked: true },
    Style { radius: 120.0, has_discs: false, is_stacked: true },
    Style { radius: 60.0, has_discs: false, is_stacked: true },
];

/// A token or a key.
#[derive(Clone, Copy)]
struct Stop<'a> {
    name: &'a str,
    position: i64,
    is_key: bool,
}

/// Returns the picture and the table of `ring`, with the tokens of `nodes` only.
pub(crate) fn placed_ring(ring: &GivenRing, nodes: &[Rc<str>]) -> PlacedRing {
    let (mut rows, mut stops) = (Vec::new(), Vec::new());
    for (name, tokens) in nodes.iter().filter_map(|it| ring.tokens.iter().find(|own| own.0 == *it))
    {
        rows.push([words::node(name), words::positions(tokens)]);
        stops.extend(tokens.iter().map(|it| Stop { name, position: *it, is_key: false }));
    }
    for (name, position) in &ring.positions {
        rows.push([words::key(name), words::positions(&[*position])]);
        stops.push(Stop { name, position: *position, is_key: true });
    }
    // A key at a token's position stands before the token that owns it.
    stops.order_by_key(|it| (it.position, it.is_key == (ring.boundary == Boundary::Next)));
    let turn = |it: &Stop<'_>| it.position.abs_diff(ring.from) as f64 / ring.size() as f64;
    let draw = |style: &Style| {
        let glyphs = stops.iter().map(|it| Glyph::of(*it, turn(it), *style));
        let mut glyphs = glyphs.collect::<Option<Vec<Glyph<'_>>>>()?;
        spread(&mut glyphs, style.radius)?;
        sketch(&glyphs, style.radius)
    };
    let sketch = if stops.len() <= STOPS_MAX { STYLES.iter().find_map(draw) } else { None };
    PlacedRing { rows, sketch }
}

/// A stop as it's drawn. Its coordinates count from the ring's center.
struct Glyph<'a> {
    stop: Stop<'a>,
    /// Its angle, clockwise from the top.
    turn: f64,
    is_disc: bool,
    /// The label's lines. A disc has its label inside the ring, and a dot outside.
    lines: Vec<String>,
    label_width: i32,
}

impl<'a> Glyph<'a> {
    /// Returns `None` if a node's name doesn't fit its disc.
    fn of(stop: Stop<'a>, turn: f64, style: Style) -> Option<Self> {
        let (is_disc, number) = (style.has_discs && !stop.is_key, stop.position.to_string());
        if is_disc && FONT.width(stop.name) > tenths(2.0 * DISC - GAP) {
            return None;
        }
        let lines = match (is_disc, style.is_stacked) {
            (true, _) => vec![number],
            (false, true) => vec![stop.name.to_owned(), words::at(&number)],
            (false, false) => vec![words::placed(stop.name, &number)],
        };
        let label_width = lines.iter().map(|it| FONT.width(it)).max()?;
        Some(Self { stop, turn, is_disc, lines, label_width })
    }

    fn radius(&self) -> f64 {
        if self.is_disc { DISC } else { DOT }
    }

    /// Returns the areas of the mark and of its label, on a ring of this `radius`.
    fn areas(&self, radius: f64) -> [Area; 2] {
        let at = |distance: f64| PointF::default().at_turn(self.turn, distance).point();
        let side = if self.is_disc { -1.0 } else { 1.0 };
        let anchor = at(radius + side * (self.radius() + GAP));
        let (sine, cosine) = sine_cosine(self.turn);
        // The label touches the anchor with a corner. Near an axis, it slides to the middle of an edge.
        let shift =
            |share: f64, length: f64| tenths(side * (3.0 * share).clamp(-1.0, 1.0) * length / 2.0);
        let height = LINE * self.lines.len() as f64;
        let middle = Point {
            x: anchor.x + shift(sine, f64::from(self.label_width) / 10.0),
            y: anchor.y - shift(cosine, height),
        };
        let diameter = tenths(2.0 * self.radius());
        [
            Area::around(at(radius), diameter, diameter),
            Area::around(middle, self.label_width, tenths(height)),
        ]
    }

    fn shape(&self, [mark, label]: [Area; 2]) -> Shape {
        let (hue, fill, ink) = match self.stop.is_key {
            true => (Hue::Accent, Role::Solid, Role::Hued),
            false => (Hue::Neutral, Role::Disc, Role::Ink),
        };
        let text = |text: &str, at: Point| Mark::Text(FONT.label(text, at, Anchor::Middle, ink));
        let mut marks = vec![fill.boxed(mark, mark.width / 2)];
        marks.extend(self.is_disc.then(|| text(self.stop.name, mark.middle())));
        for (line, row) in self.lines.iter().zip(0..) {
            let y = label.top + tenths(LINE * (f64::from(row) + 0.5));
            marks.push(text(line, Point { y, ..label.middle() }));
        }
        Shape { hue, marks }
    }
}

/// Moves the glyphs apart until none touches another. Returns `None` if the ring is too crowded for that.
fn spread(glyphs: &mut [Glyph<'_>], radius: f64) -> Option<()> {
    for _ in 0..ROUNDS_MAX {
        let areas = Vec::from_iter(glyphs.iter().map(|it| it.areas(radius)));
        let (mut moves, mut is_clear) = (vec![0.0; glyphs.len()], true);
        for (later, second) in glyphs.iter().enumerate() {
            for (earlier, first) in glyphs[..later].iter().enumerate() {
                let least = (first.radius() + second.radius() + GAP / 2.0) / (TAU * radius);
                let apart = second.turn - first.turn;
                let ([mark, label], [other_mark, other_label]) = (areas[earlier], areas[later]);
                let touches = [(label, other_label), (label, other_mark), (other_label, mark)]
                    .iter()
                    .any(|(label, other)| label.grown(CLEARANCE).meets(*other));
                if touches || apart.min(1.0 - apart) < least {
                    let nudge = if apart < 0.5 { NUDGE } else { -NUDGE };
                    moves[earlier] -= nudge;
                    moves[later] += nudge;
                    is_clear = false;
                }
            }
        }
        if is_clear {
            return Some(());
        }
        glyphs.iter_mut().zip(moves).for_each(|(glyph, by)| glyph.turn += by);
    }
    None
}

/// Returns `None` if a label crosses the track, or the picture is too wide.
fn sketch(glyphs: &[Glyph<'_>], radius: f64) -> Option<Sketch> {
    let areas = Vec::from_iter(glyphs.iter().map(|it| it.areas(radius)));
    let (inner, outer) = (tenths(radius - TRACK / 2.0), tenths(radius + TRACK / 2.0));
    let track = Area::around(Point { x: 0, y: 0 }, 2 * outer, 2 * outer);
    let least =
        |edge: fn(&Area) -> i32| areas.iter().flatten().map(edge).fold(edge(&track), i32::min);
    let (left, right) = (least(|it| it.left) - MARGIN, MARGIN - least(|it| -it.right()));
    let (top, bottom) = (least(|it| it.top) - MARGIN, MARGIN - least(|it| -it.bottom()));
    if right - left > WIDTH || areas.iter().any(|it| crosses(it[1], inner, outer)) {
        return None;
    }
    let center = Point { x: (WIDTH / 2).clamp(-left, WIDTH - right), y: -top };
    let moved = |it: Area| Area { left: it.left + center.x, top: it.top + center.y, ..it };
    let band = Role::RingTrack.path(circle(center, outer, 1) + &circle(center, inner, 0));
    let mut shapes = vec![Shape { hue: Hue::Neutral, marks: vec![band] }];
    shapes.extend(glyphs.iter().zip(areas).map(|(glyph, areas)| glyph.shape(areas.map(moved))));
    Some(Sketch { size: Size { width: WIDTH, height: bottom - top }, shapes })
}

/// Returns true if a part of `area` is between the distances `inner` and `outer` from the center.
fn crosses(area: Area, inner: i32, outer: i32) -> bool {
    let distance = |point: Point| tenths(PointF::from(point).distance(PointF::default()));
    let farthest = Point { x: area.right().max(-area.left), y: area.bottom().max(-area.top) };
    distance(area.nearest(Point { x: 0, y: 0 })) < outer && distance(farthest) > inner
}

/// Returns a circle's path. Two circles with opposite `sweep` flags make a band.
fn circle(center: Point, radius: i32, sweep: u8) -> String {
    let [top, bottom] =
        [-radius, radius].map(|it| point_attr(Point { y: center.y + it, ..center }));
    let arc = format!("A{0} {0} 0 0 {sweep} ", px(radius));
    format!("M{top}{arc}{bottom}{arc}{top}z")
}
