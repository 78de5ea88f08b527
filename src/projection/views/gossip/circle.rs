//! Arranges the nodes' discs on one or more circles.

use crate::depiction::Area;
use crate::projection::layout::{PointF, tenths};
use std::f64::consts::TAU;

#[derive(Clone, Debug)]
pub struct Placed {
    pub areas: Vec<Area>,
    pub center: PointF,
    /// The radius of the largest inner circle that touches no disc, in CSS pixels.
    pub radius: f64,
}

/// If discs would be smaller than this many CSS pixels, they're spread over one more circle.
const DISC_LEAST: f64 = 6.0;
const CIRCLES_MAX: usize = 5;

/// Places `count` discs in a circle, clockwise from the top. Each is at most `most` CSS pixels wide. In a large cluster,
/// neighboring discs alternate between concentric circles.
pub(crate) fn discs(room: Area, count: usize, most: f64) -> Placed {
    let center = PointF::from(room.middle());
    let half = f64::from(room.width.min(room.height).max(1)) / 20.0;
    // The innermost circle limits the size: its discs take 80% of its length.
    let size = |circles: usize| {
        let share = 0.8 * TAU / count.div_ceil(circles).max(3) as f64;
        share * half / (1.0 + share * (1.15 * circles as f64 - 0.65))
    };
    let circles =
        (1..CIRCLES_MAX).find(|circles| size(*circles) >= DISC_LEAST).unwrap_or(CIRCLES_MAX);
    let (size, slots) = (size(circles).min(most), count.next_multiple_of(circles));
    // A disc at the very left or right would have no room for a caption.
    let first = if count.is_multiple_of(4) { 0.5 } else { 0.0 };
    let areas = (0..count).map(|node| {
        let distance = half - size * (0.5 + 1.15 * (node % circles) as f64);
        let place = center.at_turn((first + node as f64) / slots as f64, distance);
        Area::around(place.point(), tenths(size), tenths(size))
    });
    Placed { areas: areas.collect(), center, radius: half - size * 1.15 * circles as f64 }
}
