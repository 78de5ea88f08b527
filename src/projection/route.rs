//! Geometry for directed line segments.

use super::layout::PointF;
use crate::depiction::Area;

/// A directed line segment.
#[derive(Clone, Copy, Debug)]
pub struct Route {
    pub from: PointF,
    pub to: PointF,
}

impl Route {
    fn length(self) -> f64 {
        self.from.distance(self.to).max(1.0)
    }

    /// Returns the unit direction vector.
    pub fn direction(self) -> (f64, f64) {
        let length = self.length();
        ((self.to.x - self.from.x) / length, (self.to.y - self.from.y) / length)
    }

    /// Returns `place` moved by `onward` in the route's direction, and by `right` to the right of that direction.
    pub fn beside(self, place: PointF, onward: f64, right: f64) -> PointF {
        let (x, y) = self.direction();
        PointF { x: place.x + x * onward - y * right, y: place.y + y * onward + x * right }
    }

    /// Returns the point at a fraction of the route.
    pub fn at(self, part: f64) -> PointF {
        self.from.towards(self.to, part)
    }

    /// Returns where the route enters and leaves `area`, as fractions of its length, or `None` if it misses `area`.
    pub fn part_within(self, area: Area) -> Option<(f64, f64)> {
        let tenths = |length: i32| f64::from(length) / 10.0;
        let (mut first, mut last) = (0.0_f64, 1.0_f64);
        for (from, to, low, high) in [
            (self.from.x, self.to.x, tenths(area.left), tenths(area.right())),
            (self.from.y, self.to.y, tenths(area.top), tenths(area.bottom())),
        ] {
            let length = to - from;
            if length.abs() < 1e-9 {
                if from <= low || from >= high {
                    return None;
                }
                continue;
            }
            let (one, other) = ((low - from) / length, (high - from) / length);
            (first, last) = (first.max(one.min(other)), last.min(one.max(other)));
        }
        (first < last).then_some((first, last))
    }
}
