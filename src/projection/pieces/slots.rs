//! A quorum's slots: one for each answer that it needs, filled with the nodes that counted.

use super::disc::{circle, name};
use super::{GAP_SMALL, TEXT_SMALL};
use crate::checked::narrow;
use crate::depiction::{
    Anchor, Area, CardTone, Label, Mark, Piece, Point, QuorumResult, Role, Subject,
};
use crate::dynamo::ids::NodeId;
use crate::projection::facts::Facts;
use crate::projection::layout::Layout;
use crate::projection::request::{Condition, QuorumProgress};
use crate::text::page::pieces as words;
use crate::text::short_names::ShortNames;

/// The most slots in a row, where each slot stands for one answer that a quorum needs. A larger quorum is shown as a count.
const SLOTS_MAX: u8 = 5;
/// The smallest diameter at which a quorum slot can hold a letter.
pub(crate) const DIAMETER_MIN: f64 = 15.0;

#[derive(Clone, Debug, Default)]
pub(crate) struct Slots {
    pub pieces: Vec<Piece>,
    /// The rows' names, and the counts that replace long rows.
    pub labels: Vec<Label>,
}

pub(crate) const fn tone(result: QuorumResult) -> CardTone {
    match result {
        QuorumResult::Waiting => CardTone::Active,
        QuorumResult::Met
        | QuorumResult::Saved
        | QuorumResult::Deleted
        | QuorumResult::Found(_) => CardTone::Good,
        _ if result.has_failed() => CardTone::Bad,
        _ => CardTone::Warning,
    }
}

/// Draws a quorum's slots (one per required answer), centered in `room`. Each of the quorum's conditions gets a row. If the
/// rows don't fit, draws a single count of answers instead.
pub(in crate::projection) fn draw(
    layout: &Layout,
    facts: &Facts,
    quorum: &QuorumProgress,
    room: Area,
) -> Slots {
    let mut slots = Slots::default();
    let gap = layout.units(GAP_SMALL) / 2;
    let pitch = (room.height + gap) / narrow::<i32>(quorum.conditions.len());
    if pitch < layout.units(DIAMETER_MIN) {
        slots.count(layout, &words::count(quorum.filled.into(), quorum.needed), room);
        return slots;
    }
    let font = layout.font(TEXT_SMALL, 600);
    let names = quorum.conditions.iter().filter_map(|it| it.name.as_ref());
    let short = ShortNames::of(names.clone().map(|it| &**it));
    let names_width =
        names.map(|it| font.width(it) + 2 * gap).max().unwrap_or(0).min(room.width / 2);
    for (condition, row) in quorum.conditions.iter().zip(0..) {
        let line = Area {
            left: room.left + names_width,
            top: room.top + pitch * i32::from(row),
            width: room.width - names_width,
            height: pitch - gap,
        };
        if let Some(name) = &condition.name {
            let at = Point { x: room.left, ..line.middle() };
            slots.labels.push(font.label(
                &font.name_among(name, &short, names_width),
                at,
                Anchor::Start,
                Role::KeptBy,
            ));
        }
        slots.add_row(layout, facts, condition, line, Tally::of(quorum, row));
    }
    slots
}

/// The inputs for drawing one row of slots, where each slot is an answer that a quorum needs.
#[derive(Clone, Copy, Default)]
pub(crate) struct Tally {
    pub row: u8,
    pub has_failed: bool,
    /// The request's coordinator. An answer counts once it reaches the coordinator, so its animation runs from this node to
    /// its slot.
    pub coordinator: Option<NodeId>,
}

impl Tally {
    pub fn of(quorum: &QuorumProgress, row: u8) -> Self {
        Self { row, has_failed: quorum.result.has_failed(), coordinator: quorum.coordinator }
    }
}

/// Returns the width of a row of `needed` quorum slots, in a line of this height.
pub(crate) fn row_width(layout: &Layout, needed: u8, height: i32) -> i32 {
    if needed > SLOTS_MAX { layout.units(52.0) } else { i32::from(needed) * (height * 8 / 7) }
}

pub(in crate::projection) fn slot(
    layout: &Layout,
    facts: &Facts,
    node: Option<NodeId>,
    area: Area,
    tally: Tally,
) -> Piece {
    let role = match node {
        Some(_) => Role::QuorumSlotFilled,
        None if tally.has_failed => Role::QuorumSlotMissed,
        None => Role::QuorumSlot,
    };
    let letter = node.and_then(|it| name(layout, facts.name(it), area, Role::DiscNameOnFill));
    Piece {
        subject: Subject::Slot { row: tally.row, node: node.map(|it| it.0) },
        area,
        marks: [circle(role, area)].into_iter().chain(letter.map(Mark::Text)).collect(),
        origin: node.and(tally.coordinator).map(|it| layout.area(it.into()).middle()),
    }
}

fn row_of(layout: &Layout, condition: &Condition, line: Area) -> Option<Vec<Area>> {
    let count = i32::from(condition.needed);
    let pitch = (line.width / count.max(1)).min(line.height * 8 / 7);
    if condition.needed > SLOTS_MAX || pitch < layout.units(DIAMETER_MIN) {
        return None;
    }
    let diameter = (pitch * 7 / 8).max(layout.units(DIAMETER_MIN) * 19 / 20);
    let middle = line.middle();
    let slot = |at| Point { x: middle.x + pitch * (2 * at + 1 - count) / 2, ..middle };
    Some((0..count).map(|at| Area::around(slot(at), diameter, diameter)).collect())
}

impl Slots {
    pub(in crate::projection) fn add_row(
        &mut self,
        layout: &Layout,
        facts: &Facts,
        condition: &Condition,
        line: Area,
        tally: Tally,
    ) {
        let Some(areas) = row_of(layout, condition, line) else {
            return self.count(
                layout,
                &words::count(condition.counted.len(), condition.needed),
                line,
            );
        };
        for (at, area) in areas.into_iter().enumerate() {
            let node = condition.counted.get(at).copied();
            self.pieces.push(slot(layout, facts, node, area, tally));
        }
    }

    fn count(&mut self, layout: &Layout, text: &str, room: Area) {
        let large = layout.font(18.0, 700);
        let fits = large.width(text) <= room.width && room.height >= layout.units(20.0);
        let font = if fits { large } else { layout.font(TEXT_SMALL, 700) };
        self.labels.push(font.label(text, room.middle(), Anchor::Middle, Role::Keepers));
    }
}
