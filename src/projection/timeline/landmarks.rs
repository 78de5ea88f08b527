//! Finds the visible landmarks and merges those that are too close together.

use super::viewport::Viewport;
use crate::depiction::Landmark;
use crate::projection::trace_index::LandmarkEvent;
use std::rc::Rc;

/// The width of a landmark's button on the timeline, in tenths of a pixel.
pub const BUTTON_ROOM: i32 = 300;
/// The most log lines shown for a timeline marker that merges several events.
const LINES_MAX: usize = 4;

/// Returns the visible landmarks. Merges those that are less than `room` apart.
pub fn landmarks(viewport: &Viewport<'_>, room: i32) -> Vec<Landmark> {
    let moments = &viewport.index.moments;
    let x_of = |moment: &LandmarkEvent| viewport.x_of_event(moment.at, moment.event);
    let mut next = moments.partition_point(|moment| x_of(moment) < 0);
    let end = moments.partition_point(|moment| x_of(moment) <= viewport.width);
    let mut landmarks = Vec::new();
    while next < end {
        let x = x_of(&moments[next]);
        let is_near = |moment: &LandmarkEvent| x_of(moment) - x < room;
        let after = next + moments[next..end].partition_point(is_near).max(1);
        landmarks.push(joined(viewport, x, next, after));
        next = after;
    }
    landmarks
}

/// Merges the landmarks (timeline markers) at the indexes `first..after` into one. The most severe one sets the icon and
/// the jump target.
fn joined(viewport: &Viewport<'_>, x: i32, first: usize, after: usize) -> Landmark {
    let moments = &viewport.index.moments;
    let last_of = |places: &Vec<usize>| {
        let before = places.partition_point(|place| *place < after);
        before.checked_sub(1).map(|last| places[last]).filter(|place| *place >= first)
    };
    let most_severe = viewport.index.by_gravity.iter().rev().find_map(last_of).unwrap_or(first);
    let others = (first..after).filter(|place| *place != most_severe);
    let listed = [most_severe].into_iter().chain(others).take(LINES_MAX);
    let LandmarkEvent { event, at, kind, .. } = moments[most_severe];
    Landmark {
        x,
        kind,
        event,
        at,
        count: after - first,
        first: moments[first].at,
        last: moments[after - 1].at,
        texts: listed.map(|place| Rc::clone(&moments[place].text)).collect(),
    }
}
