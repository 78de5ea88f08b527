//! Drawing primitives for the stage. They're fully positioned, so renderers do no layout. Each has a `role`,
//! which is its CSS class.

use super::Point;
use crate::checked::narrow;
use std::rc::Rc;

/// An axis-aligned rectangle, in tenths of a CSS pixel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Area {
    pub left: i32,
    pub top: i32,
    pub width: i32,
    pub height: i32,
}

impl Area {
    /// Returns a rectangle centered on `middle`.
    pub const fn around(middle: Point, width: i32, height: i32) -> Self {
        Self { left: middle.x - width / 2, top: middle.y - height / 2, width, height }
    }

    pub const fn right(self) -> i32 {
        self.left + self.width
    }

    pub const fn bottom(self) -> i32 {
        self.top + self.height
    }

    pub const fn middle(self) -> Point {
        Point { x: self.left + self.width / 2, y: self.top + self.height / 2 }
    }

    /// Expands the rectangle on all sides.
    #[must_use]
    pub const fn grown(self, by: i32) -> Self {
        Self {
            left: self.left - by,
            top: self.top - by,
            width: self.width + 2 * by,
            height: self.height + 2 * by,
        }
    }

    /// Returns true if the rectangles overlap. Touching edges don't count.
    pub const fn meets(self, other: Self) -> bool {
        self.left < other.right()
            && other.left < self.right()
            && self.top < other.bottom()
            && other.top < self.bottom()
    }

    pub const fn contains(self, other: Self) -> bool {
        self.left <= other.left
            && self.top <= other.top
            && other.right() <= self.right()
            && other.bottom() <= self.bottom()
    }

    /// Returns the point in the rectangle closest to `to`.
    pub fn nearest(self, to: Point) -> Point {
        Point { x: to.x.min(self.right()).max(self.left), y: to.y.min(self.bottom()).max(self.top) }
    }

    /// Returns where the line from the center to `to` crosses the edge, or `to` if it's inside.
    pub fn edge_towards(self, to: Point) -> Point {
        let middle = self.middle();
        let (x, y) = (i64::from(to.x - middle.x), i64::from(to.y - middle.y));
        let (half_width, half_height) = (i64::from(self.width / 2), i64::from(self.height / 2));
        // The fraction of the line at which it first hits an edge.
        let (part, whole) = if x.abs() * half_height > y.abs() * half_width {
            (half_width, x.abs())
        } else {
            (half_height, y.abs())
        };
        if part >= whole {
            return to;
        }
        let along = |offset: i64| narrow::<i32>(offset * part / whole);
        Point { x: middle.x + along(x), y: middle.y + along(y) }
    }
}

/// Horizontal text alignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

impl Anchor {
    /// Returns the value for SVG's `text-anchor`.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Middle => "middle",
            Self::End => "end",
        }
    }
}

/// A line of text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    /// The label's text, already shortened to fit.
    pub text: Rc<str>,
    /// The anchor point, on the baseline.
    pub place: Point,
    pub anchor: Anchor,
    /// Font size in tenths of a CSS pixel.
    pub size: i32,
    /// CSS font weight.
    pub weight: u16,
    /// The bounding box.
    pub area: Area,
    pub role: &'static str,
}

/// One element of a drawing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mark {
    Box {
        area: Area,
        /// Corner radius.
        corner: i32,
        role: &'static str,
    },
    Path {
        /// An SVG path in CSS pixels.
        path: Rc<str>,
        role: &'static str,
    },
    Text(Label),
}

#[cfg(test)]
mod tests {
    use super::*;

    const CARD: Area = Area { left: 100, top: 100, width: 400, height: 200 };

    #[test]
    fn boxes_that_share_a_side_do_not_overlap() {
        let beside = Area { left: 500, ..CARD };
        assert!(!CARD.meets(beside) && CARD.meets(Area { left: 499, ..CARD }));
        assert!(
            CARD.contains(CARD) && !CARD.contains(CARD.grown(1)) && CARD.grown(1).contains(CARD)
        );
    }

    #[test]
    fn a_line_leaves_a_box_at_its_edge() {
        let towards = |x, y| CARD.edge_towards(Point { x, y });
        assert_eq!(CARD.middle(), Point { x: 300, y: 200 });
        assert_eq!(towards(900, 200), Point { x: 500, y: 200 });
        assert_eq!(towards(300, -800), Point { x: 300, y: 100 });
        assert_eq!(towards(700, 400), Point { x: 500, y: 300 });
        assert_eq!(towards(310, 210), Point { x: 310, y: 210 }, "a point inside the box");
    }
}
