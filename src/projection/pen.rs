//! Draws boxes and text on a card. Text that doesn't fit at all is skipped.

use super::layout::Layout;
use super::typeset::Font;
use crate::scene::{Anchor, Area, Mark, Point, Role, VersionLetter};

/// The drawing context for one card.
pub struct Pen<'a> {
    pub layout: &'a Layout,
    pub area: Area,
    pub marks: Vec<Mark>,
}

impl<'a> Pen<'a> {
    #[must_use]
    pub const fn new(layout: &'a Layout, area: Area) -> Self {
        Self { layout, area, marks: Vec::new() }
    }

    /// Scales a length in CSS pixels and converts it to tenths.
    #[must_use]
    pub fn units(&self, length: f64) -> i32 {
        self.layout.units(length)
    }

    /// Returns a scaled font, no smaller than the layout's minimum.
    #[must_use]
    pub fn font(&self, size: f64, weight: u16) -> Font {
        Font { size: (size * self.layout.scale).max(self.layout.least_letters), weight }
    }

    /// Draws the card's background.
    pub fn ground(&mut self, corner: f64) {
        let (area, corner) = (self.area, self.units(corner));
        self.marks.push(Role::Card.boxed(area, corner));
    }

    pub(crate) fn text(&mut self, font: Font, text: &str, at: Point, anchor: Anchor, role: Role) {
        if !text.is_empty() && text != "…" {
            self.marks.push(Mark::Text(font.label(text, at, anchor, role)));
        }
    }

    /// Returns the width reserved for a version's letter.
    #[must_use]
    pub fn letter_room(&self, font: Font, letter: Option<VersionLetter>) -> i32 {
        let width = |letter: VersionLetter| font.width(&letter.letter().to_string());
        letter.map_or(0, |letter| width(letter) + self.units(8.0))
    }

    /// Draws a version's letter on a badge, so it doesn't read as "a milk".
    pub fn letter(&mut self, font: Font, letter: Option<VersionLetter>, at: Point) {
        if let Some(letter) = letter {
            let text = letter.letter().to_string();
            let (width, height) = (font.width(&text) + self.units(5.0), self.units(13.0));
            let area = Area { left: at.x, top: at.y - height / 2, width, height };
            self.marks.push(letter_role(letter).boxed(area, self.units(4.0)));
            let middle = Point { y: at.y - self.units(0.6), ..area.middle() };
            self.text(font, &text, middle, Anchor::Middle, Role::LetterText);
        }
    }
}

fn letter_role(VersionLetter(at): VersionLetter) -> Role {
    const ROLES: [Role; 4] = [Role::Letter0, Role::Letter1, Role::Letter2, Role::Letter3];
    ROLES[usize::from(at) % ROLES.len()]
}
