//! A message's curved path, as evenly spaced points.

use super::layout::PointF;
use super::route::Route;
use crate::checked::truncate;
use crate::depiction::{Point, curved_line, polyline};
use std::rc::Rc;

/// The distance between two points, in CSS pixels. At this length, the corners between them don't show.
const STEP: f64 = 6.0;

/// A path as a list of at least two evenly spaced points.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Curve(pub Rc<[Point]>);

/// Returns points along a cubic Bézier curve.
pub(crate) fn bezier([start, first, second, end]: [PointF; 4]) -> impl Iterator<Item = PointF> {
    (0..=48).map(move |at| {
        let part = f64::from(at) / 48.0;
        let between = first.towards(second, part);
        let early = start.towards(first, part).towards(between, part);
        early.towards(between.towards(second.towards(end, part), part), part)
    })
}

impl Curve {
    /// Follows a line of at least two points at constant speed.
    pub fn through(points: &[PointF]) -> Self {
        let length: f64 = points.windows(2).map(|pair| pair[0].distance(pair[1])).sum();
        let step = length / (length / STEP).ceil().max(1.0);
        let mut even = vec![points[0].point()];
        let mut gone = 0.0;
        let mut next = step;
        for pair in points.windows(2) {
            let piece = pair[0].distance(pair[1]);
            while next < gone + piece && next < length - step / 2.0 {
                even.push(pair[0].towards(pair[1], (next - gone) / piece).point());
                next += step;
            }
            gone += piece;
        }
        even.push(points[points.len() - 1].point());
        Self(even.into())
    }

    fn steps(&self) -> f64 {
        (self.0.len() - 1) as f64
    }

    /// Converts a `length` in CSS pixels to a fraction of the curve's length.
    pub fn part_for(&self, length: f64) -> f64 {
        length / (STEP * self.steps())
    }

    /// Returns the straight segment at the fraction `part` of the way along the curve.
    pub fn piece(&self, part: f64) -> Route {
        let at = self.index(part);
        Route { from: self.0[at].into(), to: self.0[at + 1].into() }
    }

    fn index(&self, part: f64) -> usize {
        truncate::<usize>(part.max(0.0) * self.steps()).min(self.0.len() - 2)
    }

    pub fn at(&self, part: f64) -> PointF {
        self.piece(part).at(part * self.steps() - self.index(part) as f64)
    }

    /// Finds the first point for which `is_meant` is true. Returns the position of the point before it, as a fraction of
    /// the curve's length.
    pub fn find(&self, is_meant: &dyn Fn(Point) -> bool) -> Option<f64> {
        let at = self.0.iter().position(|point| is_meant(*point))?;
        Some(at.saturating_sub(1) as f64 / self.steps())
    }

    #[must_use]
    pub fn until(&self, part: f64) -> Self {
        Self([&self.0[..=self.index(part)], &[self.at(part).point()]].concat().into())
    }

    /// Returns the longest stretch of the curve whose points all pass `is_clear`. Its start and end are fractions of the
    /// way along the curve.
    pub fn longest_run(&self, is_clear: &dyn Fn(Point) -> bool) -> Option<(f64, f64)> {
        let mut longest = 0..0;
        let mut first = 0;
        for (at, point) in self.0.iter().enumerate() {
            if !is_clear(*point) {
                first = at + 1;
            } else if at - first > longest.len() {
                longest = first..at;
            }
        }
        (!longest.is_empty())
            .then(|| (longest.start as f64 / self.steps(), longest.end as f64 / self.steps()))
    }

    /// Returns the SVG path, with an open arrowhead of this length in CSS pixels.
    pub fn arrow(&self, head: f64) -> String {
        let last = self.piece(1.0);
        let barb = |side: f64| last.beside(last.to, -head, 0.5 * head * side).point();
        curved_line(&self.0) + &polyline(&[barb(1.0), last.to.point(), barb(-1.0)])
    }
}
