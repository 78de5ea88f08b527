//! A cart: a chip in its version's color, or a gray one if it's old. A sibling's clock and a copy's state are
//! part of the chip.

use super::listing::item_lines;
use super::note::{self, Remark};
use super::{GAP_SMALL, TEXT_SMALL};
use crate::checked::narrow;
use crate::depiction::{Anchor, Area, HeldValue, Mark, Point, Role, Size, VersionLetter, polyline};
use crate::projection::layout::{Layout, tenths};
use crate::projection::typeset::Font;
use crate::text::page::pieces as words;

pub(crate) const CART_LINES_MAX: usize = 3;

/// The styles for each version color, as (the style of the version's label, the style of its clock).
const COLORS: [(Role, Role); 4] = [
    (Role::Chip0, Role::Letter0),
    (Role::Chip1, Role::Letter1),
    (Role::Chip2, Role::Letter2),
    (Role::Chip3, Role::Letter3),
];

/// How many of a cart's items appear in its small label.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Listing {
    /// Up to three lines of items. A sibling that needs more lines lists only how it differs from the other siblings. The
    /// last line counts any items left out.
    Whole,
    /// Up to two lines. A sibling lists only how it differs from the others.
    Difference,
    /// Only the version's clock if it has one, and otherwise one line of items.
    Least,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct ChipStyle {
    pub letters: f64,
    /// The width at which the chip's lines wrap.
    pub width: f64,
    pub listing: Listing,
    /// Whether the clock stands beside the items, instead of below them.
    pub is_flat: bool,
}

impl ChipStyle {
    /// Returns a style that lists all of a cart's items in a label at most `width` wide. `letters` is the font size.
    pub fn within(width: f64, letters: f64) -> Self {
        Self {
            letters,
            width: width - 2.0 * side_padding(letters) - 0.3,
            listing: Listing::Whole,
            is_flat: false,
        }
    }
}

fn side_padding(letters: f64) -> f64 {
    letters - 6.5
}

/// A chip (a small label that shows a cart) whose size has been measured. Its parts are positioned relative to its top left
/// corner.
#[derive(Clone)]
pub(crate) struct Chip {
    pub size: Size,
    role: Role,
    corner: i32,
    lines: Vec<Line>,
    /// The lines under the counters on which siblings disagree.
    underlines: Vec<Area>,
}

#[derive(Clone)]
struct Line {
    text: String,
    font: Font,
    role: Role,
    start: Point,
}

/// Returns the lines of small print below a cart's items. They show the version's clock, its writer's context, and the
/// status labels in `states`.
fn small_print(
    layout: &Layout,
    value: &HeldValue,
    states: &[&Remark],
    font: Font,
    room: i32,
) -> Vec<String> {
    let clock = value.clock.iter().flat_map(|clock| [Some(clock), value.saw.as_ref()]).flatten();
    let mut lines = Vec::new();
    for text in clock.map(|text| layout.with_short_names(text)) {
        lines.extend(
            font.lines(&text, room).into_iter().take(CART_LINES_MAX + 1).map(str::to_owned),
        );
    }
    for text in states.iter().filter_map(|state| state.worded(font, room)) {
        let text = layout.with_short_names(text);
        if !lines.last_mut().is_some_and(|line| note::join(line, &text, font, room)) {
            lines.push(text);
        }
    }
    lines
}

impl Chip {
    pub fn of(layout: &Layout, value: &HeldValue, is_old: bool, style: ChipStyle) -> Self {
        Self::with_states(layout, value, is_old, &[], style)
    }

    /// Returns the chip for a node's copy. It shows the value, followed by the remarks in `states`.
    pub fn with_states(
        layout: &Layout,
        value: &HeldValue,
        is_old: bool,
        states: &[&Remark],
        style: ChipStyle,
    ) -> Self {
        let roles = match value.color {
            _ if is_old => (Role::ChipOld, Role::Why),
            None => (Role::ChipPlain, Role::Why),
            Some(VersionLetter(at)) => COLORS[usize::from(at) % COLORS.len()],
        };
        Self::measure(layout, None, value, states, roles, style)
    }

    /// Returns a chip that shows the value that a node answered with.
    pub fn answered(layout: &Layout, value: &HeldValue, style: ChipStyle) -> Self {
        Self::measure(
            layout,
            Some(words::ANSWERED),
            value,
            &[],
            (Role::ChipAnswer, Role::Why),
            style,
        )
    }

    fn measure(
        layout: &Layout,
        heading: Option<&str>,
        value: &HeldValue,
        states: &[&Remark],
        (role, ink): (Role, Role),
        style: ChipStyle,
    ) -> Self {
        let font = layout.font(style.letters, 650);
        let small = layout.font((style.letters - 1.5).max(TEXT_SMALL), 700);
        let padding = Point {
            x: layout.units(side_padding(style.letters)),
            y: layout.units((style.letters - 8.0) * 0.7),
        };
        let items = item_lines(layout, font, value, style);
        let parts = [
            (Vec::from_iter(heading.map(str::to_owned)), small, ink),
            (items, font, Role::Value),
            (small_print(layout, value, states, small, layout.units(style.width)), small, ink),
        ];
        let mut chip = Self {
            size: Size::default(),
            role,
            corner: layout.units(5.5),
            lines: Vec::new(),
            underlines: Vec::new(),
        };
        for (lines, font, role) in parts {
            let next = match chip.size {
                Size { width: 0, .. } => padding,
                Size { width, .. } if style.is_flat => {
                    Point { x: width + layout.units(GAP_SMALL + 1.0), ..padding }
                }
                Size { height, .. } => Point { y: height, ..padding },
            };
            chip.write(lines, font, role, next);
        }
        for entry in value.clock.iter().flat_map(|_| &value.disputed) {
            chip.underlines.extend(chip.underline(&layout.with_short_names(entry), ink));
        }
        chip.size =
            Size { width: chip.size.width + padding.x, height: chip.size.height + padding.y };
        chip
    }

    /// Returns the area under the clock's `entry`, which is written in the role `ink`.
    fn underline(&self, entry: &str, ink: Role) -> Option<Area> {
        self.lines.iter().filter(|line| line.role == ink).find_map(
            |Line { text, font, start, .. }| {
                let at = format!(" {text} ").find(&format!(" {entry} "))?;
                let (right, width) =
                    (start.x + font.width(&text[..at + entry.len()]), font.width(entry));
                let top = start.y + tenths(0.46 * font.size);
                Some(Area { left: right - width, top, width, height: 0 })
            },
        )
    }

    /// Returns a small square in this label's color. It stands in for the label at a node with no room for words.
    pub fn swatch(self, layout: &Layout) -> Self {
        let side = layout.units(9.0);
        Self {
            size: Size { width: side, height: side },
            corner: side / 3,
            lines: Vec::new(),
            underlines: Vec::new(),
            ..self
        }
    }

    fn write(&mut self, texts: Vec<String>, font: Font, role: Role, corner: Point) {
        let pitch = tenths(font.size * 1.17);
        for (row, text) in texts.into_iter().enumerate() {
            let top = corner.y + pitch * narrow::<i32>(row);
            self.size.width = self.size.width.max(corner.x + font.width(&text));
            self.size.height = self.size.height.max(top + pitch);
            self.lines.push(Line {
                text,
                font,
                role,
                start: Point { y: top + pitch / 2, ..corner },
            });
        }
    }

    pub fn area(&self, corner: Point) -> Area {
        Area { left: corner.x, top: corner.y, width: self.size.width, height: self.size.height }
    }

    pub fn marks(&self, corner: Point) -> Vec<Mark> {
        let mut marks = vec![self.role.boxed(self.area(corner), self.corner)];
        for Line { text, font, role, start } in &self.lines {
            let at = Point { x: corner.x + start.x, y: corner.y + start.y };
            marks.push(Mark::Text(font.label(text, at, Anchor::Start, *role)));
        }
        for line in &self.underlines {
            let (left, y) = (corner.x + line.left, corner.y + line.top);
            let ends = [left, left + line.width].map(|x| Point { x, y });
            marks.push(Role::Disputed.path(polyline(&ends)));
        }
        marks
    }
}
