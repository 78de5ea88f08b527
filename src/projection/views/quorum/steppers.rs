//! The buttons that change W and R for the next requests.

use crate::dynamo::policy::{Quorum, QuorumCount};
use crate::dynamo::quorum::counting::Counting;
use crate::dynamo::quorum::level::Level;
use crate::limits::REPLICAS_MAX;
use crate::projection::layout::Layout;
use crate::projection::typeset::Font;
use crate::projection::views::sketch::line;
use crate::scene::{
    Anchor, Area, Drawing, Hue, Mark, Point, Role, Shape, StageAction, StageButton,
};
use crate::text::page::{self, quorum as words, quorum_centers};

/// The space between the two steppers, and around a value, in unscaled CSS pixels.
const GAP: f64 = 10.0;

fn value_font(layout: &Layout) -> Font {
    layout.font(13.0, 700)
}

fn value_width(layout: &Layout) -> i32 {
    value_font(layout).width(&words::level('W', REPLICAS_MAX)) + layout.units(GAP / 2.0)
}

/// Returns the width of both steppers, with square buttons of this size.
pub(super) fn width(layout: &Layout, button: i32) -> i32 {
    2 * (2 * button + value_width(layout)) + layout.units(GAP)
}

pub(super) fn add(layout: &Layout, area: Area, quorum: Quorum, drawing: &mut Drawing) {
    let Quorum { n, .. } = quorum;
    let (r, w) = (quorum.reads(), quorum.count(quorum.w));
    let each = 2 * area.height + value_width(layout);
    let steppers = [('W', w, Hue::Accent, area.left), ('R', r, Hue::Good, area.right() - each)];
    for (letter, value, hue, left) in steppers {
        let middle = Area { left, width: each, ..area }.middle();
        let text = words::level(letter, value);
        let label = value_font(layout).label(&text, middle, Anchor::Middle, Role::Hued);
        drawing.above.push(Shape { hue, marks: vec![Mark::Text(label)] });
        for (is_up, left) in [(false, left), (true, left + each - area.height)] {
            let area = Area { left, width: area.height, ..area };
            let (is_enabled, next) = match is_up {
                true => (value < n.min(REPLICAS_MAX), value.saturating_add(1)),
                false => (value > 1, value.saturating_sub(1)),
            };
            let (r, w) = if letter == 'W' { (r, next) } else { (next, w) };
            drawing.buttons.push(StageButton {
                area,
                label: page::stepper(&letter.to_string(), is_up).into(),
                face: vec![face(layout, area, is_up, if is_enabled { hue } else { Hue::Neutral })],
                is_pressed: None,
                is_enabled,
                action: StageAction::SetQuorum { n, r, w },
            });
        }
    }
}

/// Returns the width of a button that shows a level.
fn level_width(layout: &Layout) -> i32 {
    layout.font(12.0, 700).width(&quorum_centers::setting('W', Level::LocalQuorum))
        + layout.units(2.0 * GAP)
}

pub(super) fn levels_width(layout: &Layout) -> i32 {
    2 * level_width(layout) + layout.units(GAP / 2.0)
}

/// Adds one button each for W and R, which switches to the next level. A number can't say where answers
/// must come from.
pub(super) fn add_levels(layout: &Layout, area: Area, quorum: Quorum, drawing: &mut Drawing) {
    let width = level_width(layout);
    for (letter, count, level, hue, left) in [
        ('W', QuorumCount::W, quorum.w, Hue::Accent, area.left),
        ('R', QuorumCount::R, quorum.r, Hue::Good, area.right() - width),
    ] {
        let (area, text) = (Area { left, width, ..area }, quorum_centers::setting(letter, level));
        let at = Counting::LEVELS.iter().position(|it| *it == level);
        let next = Counting::LEVELS[at.map_or(0, |at| (at + 1) % Counting::LEVELS.len())];
        let label = layout.font(12.0, 700).label(&text, area.middle(), Anchor::Middle, Role::Hued);
        let back = Role::Panel.boxed(area.grown(-area.height / 16), layout.units(7.0));
        drawing.buttons.push(StageButton {
            area,
            label: quorum_centers::switch(&text, next).into(),
            face: vec![Shape { hue, marks: vec![back, Mark::Text(label)] }],
            is_pressed: None,
            is_enabled: true,
            action: StageAction::SetLevel(count, next),
        });
    }
}

fn face(layout: &Layout, area: Area, is_up: bool, hue: Hue) -> Shape {
    let (Point { x, y }, arm) = (area.middle(), layout.units(5.0));
    let mut marks = vec![
        Role::Panel.boxed(area.grown(-area.height / 16), layout.units(7.0)),
        line(Point { x: x - arm, y }, Point { x: x + arm, y }, Role::Line),
    ];
    marks.extend(is_up.then(|| line(Point { x, y: y - arm }, Point { x, y: y + arm }, Role::Line)));
    Shape { hue, marks }
}
