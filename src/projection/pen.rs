//! Draws boxes and text on a card. Text that doesn't fit at all is skipped.

use super::layout::Layout;
use super::typeset::Font;
use crate::scene::{Anchor, Area, Mark, Point, Role};

/// The drawing context for one card.
pub struct Pen<'a> {
    pub layout: &'a Layout,
    pub area: Area,
    pub marks: Vec<Mark>,
}

impl<'a> Pen<'a> {
    pub const fn new(layout: &'a Layout, area: Area) -> Self {
        Self { layout, area, marks: Vec::new() }
    }

    /// Scales a length in CSS pixels and converts it to tenths.
    pub fn units(&self, length: f64) -> i32 {
        self.layout.units(length)
    }

    /// Returns a scaled font, no smaller than the layout's minimum.
    pub fn font(&self, size: f64, weight: u16) -> Font {
        self.layout.font(size, weight)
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
}
