//! A node: one disc, whose fill and outline say what it is to the key.

use crate::projection::facts::NodeRow;
use crate::projection::layout::{LETTERS_LEAST, Layout};
use crate::projection::node_card::crown_path;
use crate::projection::typeset::Font;
use crate::scene::{Anchor, Area, Label, Mark, NodeLook, Piece, Point, Role, Subject};
use crate::text::page::cast as words;

/// How far a coordinator's circle stands off its disc.
pub(crate) const HALO: f64 = 3.5;

pub(in crate::projection) fn pieces(layout: &Layout, area: Area, row: &NodeRow) -> Vec<Piece> {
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

pub(crate) fn circle(role: Role, area: Area) -> Mark {
    role.boxed(area, area.height / 2)
}

/// Writes as much of a name as a disc has room for. A dot has room for nothing.
pub(crate) fn name(layout: &Layout, name: &str, disc: Area, role: Role) -> Option<Label> {
    let least = layout.least_letters.max(LETTERS_LEAST);
    let diameter = f64::from(disc.width) / 10.0;
    if diameter < 1.25 * least {
        return None;
    }
    let fonts =
        [0.46, 0.38, 0.0].map(|share| Font { size: least.max(share * diameter), weight: 700 });
    let fitted = |text: &str| {
        let font = fonts.iter().find(|font| font.width(text) <= disc.width * 4 / 5)?;
        Some(font.label(text, disc.middle(), Anchor::Middle, role))
    };
    fitted(name).or_else(|| words::abbreviations(name).iter().find_map(|text| fitted(text)))
}
