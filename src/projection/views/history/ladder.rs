//! Draws the ladder of consistency guarantees: a column beside the lanes on a wide stage, or stairs below them on a
//! narrow one. Sizes are in unscaled CSS pixels.

use super::Subject;
use super::proof::Row;
use crate::checked::narrow;
use crate::depiction::{
    Anchor, Area, Drawing, Guarantee, HistoryAction, Hue, Mark, Point, Role, RungChoice,
    StageAction, StageButton,
};
use crate::projection::layout::Layout;
use crate::projection::typeset::Font;
use crate::projection::views::sheet::{add, line};
use crate::text::page::history::{self as words, RungAnswer};

const COLUMN: f64 = 206.0;
/// The least stage width at which the list of consistency models becomes a column beside the clients' lanes.
const WIDE: f64 = 640.0;
/// The height of a consistency model's box when it has one line of text.
const LOW: f64 = 28.0;
/// The height of a consistency model's box with two lines of text, which is large enough to tap.
const HIGH: f64 = 44.0;
const GAP: f64 = 4.0;
/// How much taller the ladder of consistency models is when it's drawn as stairs instead of a flat row.
const RISE: f64 = 13.0;
/// How far the stairs descend from the first consistency model to the last.
const DESCENT: f64 = 21.0;

/// The height of the note below each pair of consistency models. The note says what they allow during a partition.
const NOTE: f64 = 18.0;

/// The space that the list of consistency models takes from the clients' lanes, in tenths of a pixel.
#[derive(Default)]
pub(super) struct Size {
    pub beside: i32,
    pub below: i32,
    /// The least height of the ladder (the list of consistency models) when it stands beside the clients' lanes.
    pub height: i32,
}

fn is_column(layout: &Layout) -> bool {
    layout.region.width >= layout.units(WIDE)
}

pub(super) fn is_model(guarantee: Guarantee) -> bool {
    matches!(guarantee, Guarantee::Model(_))
}

/// Splits the rows into groups: the four consistency models, and the other guarantees.
fn groups(rows: &[Row]) -> impl Iterator<Item = &[Row]> {
    rows.chunk_by(|one, other| is_model(one.guarantee) == is_model(other.guarantee))
}

/// Returns how many consistency models are drawn as descending stairs. That's 0 if they're drawn in a column, or if there
/// are fewer than two.
fn stairs(layout: &Layout, rows: &[Row]) -> usize {
    let count = rows.iter().filter(|row| is_model(row.guarantee)).count();
    if is_column(layout) || count < 2 { 0 } else { count }
}

fn rise(layout: &Layout, rows: &[Row]) -> i32 {
    if stairs(layout, rows) > 0 { layout.units(RISE) } else { 0 }
}

fn note_height(layout: &Layout, subject: &Subject) -> i32 {
    if subject.is_about_partition { layout.units(NOTE) } else { 0 }
}

pub(super) fn size(layout: &Layout, subject: &Subject) -> Size {
    let rows = &subject.rows;
    let note = note_height(layout, subject);
    let count = narrow::<i32>(rows.len());
    let groups = narrow::<i32>(groups(rows).count());
    let [column, low, high, gap] = [COLUMN, LOW, HIGH, GAP].map(|it| layout.units(it));
    match is_column(layout) && count > 0 {
        true => Size {
            beside: column + 5 * gap,
            below: 0,
            height: count * (low + gap) + groups * 2 * gap + 2 * note,
        },
        false => {
            Size { below: groups * (high + gap) + rise(layout, rows) + note, ..Size::default() }
        }
    }
}

/// Returns the index of the strongest consistency model that holds, if all stronger models are known to fail.
fn reached(rows: &[Row]) -> Option<usize> {
    let at = rows.iter().position(|row| row.answer != RungAnswer::No)?;
    (rows[at].answer == RungAnswer::Yes && is_model(rows[at].guarantee)).then_some(at)
}

/// Returns the widths of the boxes in one row of consistency models. They're usually equal. In a lesson, the strongest
/// model that holds may take the others' spare width, so that its explanation fits.
fn widths(layout: &Layout, group: &[Row], width: i32, stresses_reached: bool) -> Vec<i32> {
    let gap = layout.units(GAP);
    let count = narrow::<i32>(group.len());
    let even = vec![(width + gap) / count - gap; group.len()];
    if !stresses_reached {
        return even;
    }
    let Some(at) = reached(group) else { return even };
    let name = |row: &Row| name_font(layout).width(words::rung(row.guarantee)[0]) + 2 * gap;
    let mut tight = Vec::from_iter(group.iter().map(name));
    tight[at] += width + gap - count * gap - tight.iter().sum::<i32>();
    let meaning = meaning_font(layout).width(words::rung(group[at].guarantee)[1]) + 2 * gap;
    if (even[at]..=tight[at]).contains(&meaning) { tight } else { even }
}

fn name_font(layout: &Layout) -> Font {
    layout.font(12.0, 650)
}

fn meaning_font(layout: &Layout) -> Font {
    layout.font(11.5, 500)
}

/// Returns the area of each box that shows a consistency guarantee. The boxes go at the right or at the bottom of `body`.
pub(super) fn place(
    layout: &Layout,
    subject: &Subject,
    body: Area,
    stresses_reached: bool,
) -> Vec<Area> {
    let rows = &subject.rows;
    let note = note_height(layout, subject);
    let count = narrow::<i32>(rows.len());
    let number = narrow::<i32>(groups(rows).count());
    let [column, high, gap] = [COLUMN, HIGH, GAP].map(|it| layout.units(it));
    let mut areas = Vec::new();
    for (group, at) in groups(rows).zip(0..) {
        let mut left = body.left;
        for width in widths(layout, group, body.width, stresses_reached) {
            areas.push(if is_column(layout) {
                let room = body.height - number * 2 * gap - 2 * note;
                let row = narrow::<i32>(areas.len());
                let pitch = (room / count).min(high + 3 * gap);
                let top = body.top + (room - count * pitch) / 2 + gap;
                let top = top + row * pitch + at * 2 * gap + (row / 2).min(2) * note;
                Area { left: body.right() - column, top, width: column, height: pitch - gap }
            } else {
                let top = body.bottom() - (number - at) * (high + gap) + gap
                    - if at == 0 { note } else { 0 };
                let rise = rise(layout, group);
                Area { left, top: top - rise, width, height: high + rise }
            });
            left += width + gap;
        }
    }
    areas
}

pub(super) fn draw(layout: &Layout, subject: &Subject, areas: &[Area], drawing: &mut Drawing) {
    let reached = reached(&subject.rows);
    let stairs = stairs(layout, &subject.rows);
    // The room above the lowest stairs.
    let mut free: Option<Area> = None;
    for (at, (row, &area)) in subject.rows.iter().zip(areas).enumerate() {
        if row.answer == RungAnswer::Hidden && subject.fresh.contains(&row.guarantee) {
            continue;
        }
        let is_stair = at < stairs;
        let lower = if is_stair {
            layout.units(DESCENT) * narrow::<i32>(at) / narrow::<i32>(stairs - 1)
        } else {
            0
        };
        let corner = layout.units(if is_stair { 3.0 } else { 8.0 });
        if lower >= layout.units(DESCENT) * 2 / 3 {
            let above = free.unwrap_or(Area { height: lower, ..area });
            free = Some(Area { width: area.right() - above.left, ..above });
        }
        let face = Area { top: area.top + lower, height: area.height - lower, ..area };
        let chosen = subject.chosen.filter(|it| it.0 == at);
        let role = if chosen.is_some() { Role::Frame } else { Role::Panel };
        add(&mut drawing.above, Hue::Accent, role.boxed(face, corner));
        if reached == Some(at) {
            let inset = if chosen.is_some() { layout.units(1.5) } else { 0 };
            add(
                &mut drawing.above,
                Hue::Good,
                Role::Wash.boxed(face.grown(-inset), corner - inset),
            );
        }
        write(layout, row, reached == Some(at), face, drawing);
        let next = RungChoice { guarantee: row.guarantee, proof: chosen.map_or(0, |it| it.1 + 1) };
        drawing.buttons.push(StageButton {
            area,
            label: words::rung_button(row.guarantee, row.answer).into(),
            face: Vec::new(),
            is_pressed: Some(chosen.is_some()),
            is_enabled: row.answer != RungAnswer::Hidden,
            action: StageAction::History(HistoryAction::Choose(next)),
        });
    }
    let font = layout.font(11.0, 600);
    let label = free.and_then(|area| {
        let text = words::WEAKER.into_iter().find(|it| font.width(it) <= area.width)?;
        let at = Point { x: area.right(), y: area.middle().y };
        Some(font.label(text, at, Anchor::End, Role::Muted))
    });
    if let Some(label) = label {
        add(&mut drawing.above, Hue::Neutral, Mark::Text(label));
    }
    if subject.is_about_partition && subject.chosen.is_some() {
        write_limits(layout, areas, drawing);
    }
}

/// Writes a note below each pair of consistency models. It says whether a store that promises those models can always
/// answer during a partition (Bailis et al., "Highly available transactions", 2013).
fn write_limits(layout: &Layout, areas: &[Area], drawing: &mut Drawing) {
    let font = layout.font(11.0, 650);
    let gap = layout.units(GAP);
    let limits = [(Hue::Bad, &words::MUST_WAIT), (Hue::Good, &words::CAN_ANSWER)];
    for ([one, other], (hue, texts)) in areas.as_chunks().0.iter().zip(limits) {
        let y = other.bottom() + gap * 3 / 4;
        let width = other.right() - one.left;
        let [from, to] = [one.left, other.right()].map(|x| Point { x, y });
        add(&mut drawing.above, hue, line(from, to, Role::ThinLine));
        let at = Point { x: one.left + width / 2, y: y + layout.units(NOTE) / 2 };
        let label = font.label(&font.fitted(texts, width), at, Anchor::Middle, Role::Hued);
        add(&mut drawing.above, hue, Mark::Text(label));
    }
}

fn write(layout: &Layout, row: &Row, is_reached: bool, area: Area, drawing: &mut Drawing) {
    let [name, meaning] = words::rung(row.guarantee);
    let answer = words::answer(row.guarantee, row.answer);
    let (hue, role) = match row.answer {
        RungAnswer::Yes => (Hue::Good, Role::Hued),
        RungAnswer::No => (Hue::Warning, Role::Hued),
        RungAnswer::Undecided | RungAnswer::Inapplicable | RungAnswer::Hidden => {
            (Hue::Neutral, Role::Muted)
        }
    };
    let middle = area.middle();
    let padding = layout.units(10.0);
    let step = layout.units(8.0);
    let room = area.width - layout.units(GAP);
    let mut text = |font: Font, text: &str, (x, y), anchor, role| {
        let text = font.shortened(text, room);
        let at = Point { x, y: middle.y + y };
        add(&mut drawing.above, hue, Mark::Text(font.label(&text, at, anchor, role)));
    };
    if !is_column(layout) {
        let above = (middle.x, -step);
        let below = (middle.x, step);
        let bold = layout.font(12.5, 700);
        if is_reached && meaning_font(layout).width(meaning) <= room {
            text(bold, &words::rung_button(row.guarantee, row.answer), above, Anchor::Middle, role);
            return text(meaning_font(layout), meaning, below, Anchor::Middle, Role::Ink);
        }
        text(name_font(layout), name, above, Anchor::Middle, Role::Ink);
        return text(bold, answer, below, Anchor::Middle, role);
    }
    let has_meaning = area.height >= layout.units(HIGH - GAP);
    let left = area.left + padding;
    let y = if has_meaning { -step } else { 0 };
    text(layout.font(13.0, 700), name, (left, y), Anchor::Start, Role::Ink);
    let size = if answer.contains(' ') { 11.0 } else { 13.5 };
    text(layout.font(size, 700), answer, (area.right() - padding, y), Anchor::End, role);
    if has_meaning {
        text(meaning_font(layout), meaning, (left, step), Anchor::Start, Role::Muted);
    }
}
