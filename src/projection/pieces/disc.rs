//! Draws a node as a disc, whose fill and outline show its role for the key.

use crate::depiction::{Anchor, Area, Label, Mark, NodeLook, Piece, Point, Role, Subject};
use crate::projection::facts::NodeRow;
use crate::projection::layout::{LETTERS_LEAST, Layout, PointF, sine_cosine, tenths};
use crate::projection::typeset::Font;

/// The gap between a coordinator's disc and the circle around it, in unscaled CSS pixels.
pub(crate) const HALO: f64 = 3.5;

/// The smallest click target that WCAG 2.5.8 allows, in CSS pixels.
pub(crate) const TARGET: f64 = 24.0;

/// Returns the area of the power button on a node's disc. `turn` is the button's angle, clockwise from the disc's top, as a
/// fraction of a full turn.
pub(crate) fn power_button(layout: &Layout, disc: Area, turn: f64) -> Area {
    let side = TARGET.max(18.0 * layout.scale);
    let radius = f64::from(disc.width) / 20.0;
    // The disc is a button too, and must keep a whole target uncovered.
    let (sine, cosine) = sine_cosine(turn);
    let least = (TARGET + 1.0 + side / 2.0 - radius) / sine.abs().max(cosine.abs());
    let middle = PointF::from(disc.middle()).at_turn(turn, least.max(radius + 0.3 * side));
    Area::around(middle.point(), tenths(side), tenths(side))
}

pub(in crate::projection) fn pieces(layout: &Layout, area: Area, row: &NodeRow) -> Vec<Piece> {
    let look = row.look();
    let mut marks = marks(layout, area, row);
    if row.glyph.role.leads {
        let top = Point { y: area.top + area.height / 16, ..area.middle() };
        marks.push(Role::Crown.path(crown_path(Area::around(
            top,
            area.width * 2 / 5,
            area.width * 3 / 10,
        ))));
    }
    let mut pieces = vec![Piece::new(Subject::Disc(look), area, marks)];
    if row.coordinates {
        let around = area.grown(layout.units(HALO));
        pieces.push(Piece::new(
            Subject::Coordinator,
            around,
            vec![circle(Role::CoordinatorRing, around)],
        ));
    }
    pieces
}

/// Draws only a node's disc and its name, for use as the label of a lane or a column.
pub(in crate::projection) fn marks(layout: &Layout, area: Area, row: &NodeRow) -> Vec<Mark> {
    let look = row.look();
    let (fill, ink) = match look {
        NodeLook::Plain => (Role::Disc, Role::DiscName),
        NodeLook::Replica => (Role::DiscReplica, Role::DiscNameOnFill),
        NodeLook::StandIn => (Role::DiscStandIn, Role::DiscNameStandIn),
        NodeLook::Down => (Role::DiscDown, Role::DiscNameDown),
        NodeLook::Paused => (Role::DiscPaused, Role::DiscNameOnFill),
        NodeLook::Left => (Role::DiscLeft, Role::DiscName),
    };
    let is_bystander =
        look == NodeLook::Plain && !row.coordinates && area.width > layout.units(28.0);
    let drawn = if is_bystander { area.grown(-area.width / 14) } else { area };
    let mut marks = vec![circle(fill, drawn)];
    marks.extend(name(layout, &row.glyph.name, area, ink).map(Mark::Text));
    marks
}

pub(crate) fn circle(role: Role, area: Area) -> Mark {
    role.boxed(area, area.height / 2)
}

/// Returns the label for a node's disc: as much of `name` as fits, in a font size that suits every node's name. Returns
/// `None` if nothing fits, as on a disc that is only a dot.
pub(crate) fn name<'a>(layout: &'a Layout, name: &'a str, disc: Area, role: Role) -> Option<Label> {
    let least = layout.least_letters.max(LETTERS_LEAST);
    let diameter = f64::from(disc.width) / 10.0;
    if diameter < 1.25 * least {
        return None;
    }
    let fonts =
        [0.46, 0.38, 0.0].map(|share| Font { size: least.max(share * diameter), weight: 700 });
    let names = &*layout.node_names;
    let size = |text: &str| fonts.iter().position(|font| font.width(text) <= disc.width * 4 / 5);
    let written = |name: &'a str| {
        let with_size = |text: &'a str| Some((text, size(text)?));
        with_size(name).or_else(|| names.forms(name).iter().find_map(|it| with_size(it)))
    };
    let (text, own) = written(name)?;
    let smallest = names.all().iter().filter_map(|it| Some(written(it)?.1)).fold(own, usize::max);
    Some(fonts[smallest].label(text, disc.middle(), Anchor::Middle, role))
}

/// Returns the SVG path of the leader's crown.
fn crown_path(area: Area) -> String {
    let at = |x: i32, y: i32| {
        crate::depiction::point_attr(Point {
            x: area.left + area.width * x / 12,
            y: area.top + area.height * y / 12,
        })
    };
    let corners = [(1, 12), (0, 2), (4, 6), (6, 0), (8, 6), (12, 2), (11, 12)];
    let corners: Vec<String> = corners.into_iter().map(|(x, y)| at(x, y)).collect();
    format!("M{}z", corners.join("L"))
}
