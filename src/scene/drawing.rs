//! What the cards of the stage are drawn with: boxes, discs, lines and texts in their places. Each names
//! its role, a class of the style sheets. Whoever draws them computes nothing.

use super::Point;
use std::rc::Rc;

/// A box with upright sides, in tenths of a CSS pixel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Area {
    /// Its left side.
    pub left: i32,
    /// Its upper side.
    pub top: i32,
    /// Its width.
    pub width: i32,
    /// Its height.
    pub height: i32,
}

impl Area {
    /// Returns the box of this size around a place.
    #[must_use]
    pub const fn around(middle: Point, width: i32, height: i32) -> Self {
        Self { left: middle.x - width / 2, top: middle.y - height / 2, width, height }
    }

    /// Returns its right side.
    #[must_use]
    pub const fn right(self) -> i32 {
        self.left + self.width
    }

    /// Returns its lower side.
    #[must_use]
    pub const fn bottom(self) -> i32 {
        self.top + self.height
    }

    /// Returns its middle.
    #[must_use]
    pub const fn middle(self) -> Point {
        Point { x: self.left + self.width / 2, y: self.top + self.height / 2 }
    }

    /// Returns the box that reaches so much further on all sides.
    #[must_use]
    pub const fn grown(self, by: i32) -> Self {
        Self {
            left: self.left - by,
            top: self.top - by,
            width: self.width + 2 * by,
            height: self.height + 2 * by,
        }
    }

    /// Returns true if the two overlap. Boxes that share a side alone don't.
    #[must_use]
    pub const fn meets(self, other: Self) -> bool {
        self.left < other.right()
            && other.left < self.right()
            && self.top < other.bottom()
            && other.top < self.bottom()
    }

    /// Returns true if all of the other is inside.
    #[must_use]
    pub const fn contains(self, other: Self) -> bool {
        self.left <= other.left
            && self.top <= other.top
            && other.right() <= self.right()
            && other.bottom() <= self.bottom()
    }

    /// Returns the place in the box that is nearest to another.
    #[must_use]
    pub fn nearest(self, to: Point) -> Point {
        Point { x: to.x.min(self.right()).max(self.left), y: to.y.min(self.bottom()).max(self.top) }
    }

    /// Returns the place where a line from the middle to another place leaves the box.
    #[must_use]
    pub fn edge_towards(self, to: Point) -> Point {
        let middle = self.middle();
        let (x, y) = (i64::from(to.x - middle.x), i64::from(to.y - middle.y));
        let (half_width, half_height) = (i64::from(self.width / 2), i64::from(self.height / 2));
        // The side that the line meets first, as a part of the line.
        let (part, whole) = if x.abs() * half_height > y.abs() * half_width {
            (half_width, x.abs())
        } else {
            (half_height, y.abs())
        };
        if part >= whole {
            return to;
        }
        let along = |way: i64| i32::try_from(way * part / whole).unwrap_or(0);
        Point { x: middle.x + along(x), y: middle.y + along(y) }
    }
}

/// Where a text is held.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// At its beginning.
    Start,
    /// In its middle.
    Middle,
    /// At its end.
    End,
}

impl Anchor {
    /// Returns its word in SVG's `text-anchor`.
    #[must_use]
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
    /// What it says; it fits where it stands.
    pub text: Rc<str>,
    /// Where it is held, on its baseline.
    pub place: Point,
    /// How it is held there.
    pub anchor: Anchor,
    /// The size of its letters, in tenths of a CSS pixel.
    pub size: i32,
    /// The weight of its letters, as CSS counts it.
    pub weight: u16,
    /// The room that it takes.
    pub area: Area,
    /// Its role.
    pub role: &'static str,
}

/// A part of a drawing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mark {
    /// A box with round corners.
    Box {
        /// Where.
        area: Area,
        /// The radius of its corners.
        corner: i32,
        /// Its role.
        role: &'static str,
    },
    /// A line or a shape.
    Path {
        /// An SVG path in CSS pixels.
        path: Rc<str>,
        /// Its role.
        role: &'static str,
    },
    /// A text.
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
        assert_eq!(towards(310, 210), Point { x: 310, y: 210 }, "a place inside");
    }
}
