//! Zooming, panning and paging on the timeline.

use super::FoldedTime;
use crate::checked::saturate;
use crate::time::SimTime;

/// Minimum length of the whole-run view, in microseconds.
const WHOLE_MIN: u64 = 100_000;
/// The minimum length of a range that is fitted around two times, in microseconds.
const AROUND_MIN: u64 = 10_000;
/// The margin of a range that is fitted around two times, in percent.
const AROUND_MARGIN: u64 = 10;

/// The timeline's scale, in nanoseconds per pixel. Idle periods count with their compressed length.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Zoom(pub u64);

impl Zoom {
    /// The default zoom. It fits several requests on a desktop screen, or two on a phone.
    pub const COMMON: Self = Self(250_000);
    /// The closest zoom: one microsecond per tenth of a pixel.
    pub const CLOSEST: Self = Self(10_000);

    /// Returns the duration that fits in `width`, in microseconds.
    fn length(self, width: i32) -> u64 {
        (u64::from(width.max(1).unsigned_abs()).saturating_mul(self.0) / 10_000).max(1)
    }
}

/// The part of the run shown in the lanes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeWindow {
    Whole,
    /// The fixed-length section of the run (a "page") that contains the playhead. The page depends only on the playhead's
    /// time, not on how the playhead got there.
    Page(Zoom),
    /// A range with a fixed start.
    From(SimTime, Zoom),
    /// The range between two times, in either order, plus a margin. It's fitted to whatever width the timeline has.
    Around(SimTime, SimTime),
    /// A time range that starts between two deliveries with the same simulated time, so a time alone can't give its start.
    Steps(StepWindow),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StepWindow {
    From { instant: SimTime, offset: u64, zoom: Zoom },
}

/// A range on the timeline's axis, in microseconds. Idle periods are compressed on that axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub from: u64,
    pub length: u64,
}

impl TimeWindow {
    /// Returns the visible range when the playhead is at `now` and the run ends at `edge`.
    pub fn stretch(
        self,
        time: &FoldedTime<'_>,
        width: i32,
        now: SimTime,
        edge: SimTime,
    ) -> Stretch {
        match self {
            Self::Whole => Stretch::whole(time, now.max(edge)),
            Self::Around(from, to) => {
                let from = time.start_of(from);
                Stretch::around(from, time.end_of(to).max(from + AROUND_MIN), AROUND_MARGIN)
            }
            Self::Page(zoom) => Stretch::page(zoom.length(width), time.place_of(now)),
            Self::Steps(StepWindow::From { instant, offset, zoom }) => {
                Stretch { from: time.start_of(instant) + offset, length: zoom.length(width) }
            }
            Self::From(from, zoom) => {
                Stretch { from: time.start_of(from), length: zoom.length(width) }
            }
        }
    }

    /// Returns the window that fits `stretch` into `width`.
    pub fn of(stretch: Stretch, time: &FoldedTime<'_>, width: i32) -> Self {
        let width = u128::from(width.max(1).unsigned_abs());
        let zoom = (u128::from(stretch.length) * 10_000).div_ceil(width);
        let zoom = Zoom(saturate::<u64>(zoom).max(Zoom::CLOSEST.0));
        let instant = time.time_at(stretch.from);
        match stretch.from.min(time.end_of(instant)).saturating_sub(time.start_of(instant)) {
            0 => Self::From(instant, zoom),
            offset => Self::Steps(StepWindow::From { instant, offset, zoom }),
        }
    }

    /// Switches to following the playhead, keeping the zoom.
    #[must_use]
    pub fn pages(self) -> Self {
        match self {
            Self::From(_, zoom) | Self::Steps(StepWindow::From { zoom, .. }) => Self::Page(zoom),
            Self::Around(..) => Self::Page(Zoom::COMMON),
            Self::Whole | Self::Page(_) => self,
        }
    }
}

impl Stretch {
    /// Returns a time range that covers the whole run. The range grows by half its length at a time, so that the timeline
    /// isn't constantly rescaled.
    pub fn whole(time: &FoldedTime<'_>, edge: SimTime) -> Self {
        let edge = time.end_of(edge);
        let needed = edge.saturating_add(edge / 16);
        let mut length = WHOLE_MIN;
        while length < needed {
            length = length.saturating_add(length / 2);
        }
        Self { from: 0, length }
    }

    /// Returns the page that contains `place`, a position on the timeline's axis. A page is a range of the given `length`.
    /// Pages overlap by half, so recent events stay visible when the page turns.
    fn page(length: u64, place: u64) -> Self {
        let half = (length / 2).max(1);
        let page = place.saturating_sub(length / 10 * 4) / half;
        Self { from: page * half, length }
    }

    /// Returns the range `from..to`, extended on each side by `margin` percent of its length.
    pub fn around(from: u64, to: u64, margin: u64) -> Self {
        let margin = scaled(to.saturating_sub(from), margin, 100);
        let left = from.saturating_sub(margin);
        Self { from: left, length: (to.saturating_add(margin) - left).max(1) }
    }

    /// Converts `place`, a position on the timeline's axis, to an x coordinate on a timeline that is `width` wide. Returns
    /// `None` if `place` is out of view.
    pub fn place_in(self, place: u64, width: i32) -> Option<i32> {
        let offset = place.checked_sub(self.from).filter(|offset| *offset <= self.length)?;
        i32::try_from(scaled(u64::from(width.max(1).unsigned_abs()), offset, self.length)).ok()
    }

    /// Returns true if `place` is in the first 95% of the range.
    pub fn shows(self, place: u64) -> bool {
        let end = self.from.saturating_add(self.length - self.length / 20);
        (self.from..=end).contains(&place)
    }

    /// Zooms by a factor of `after / before`, keeping the time at `x` fixed.
    #[must_use]
    pub fn zoomed(self, x: i32, width: i32, before: u32, after: u32) -> Self {
        let width = u64::from(width.max(1).unsigned_abs());
        let x = u64::from(x.max(0).unsigned_abs()).min(width);
        let length = scaled(self.length, u64::from(before.max(1)), u64::from(after.max(1)));
        let length = length.max(scaled(width, Zoom::CLOSEST.0, 10_000)).max(1);
        let place = self.from.saturating_add(scaled(self.length, x, width));
        Self { from: place.saturating_sub(scaled(length, x, width)), length }
    }

    /// Shifts the time range by the distance `by` on a timeline that is `width` wide. Both are in tenths of a pixel.
    #[must_use]
    pub fn panned(self, by: i32, width: i32) -> Self {
        let offset = scaled(
            self.length,
            u64::from(by.unsigned_abs()),
            u64::from(width.max(1).unsigned_abs()),
        );
        let from = if by < 0 {
            self.from.saturating_sub(offset)
        } else {
            self.from.saturating_add(offset)
        };
        Self { from, ..self }
    }

    /// Shifts the range to earlier times if more than a quarter of it lies past `edge`.
    #[must_use]
    pub fn within(self, edge: u64) -> Self {
        Self { from: self.from.min(edge.saturating_sub(self.length / 4 * 3)), ..self }
    }
}

/// Computes `length * part / whole`, saturating on overflow.
pub fn scaled(length: u64, part: u64, whole: u64) -> u64 {
    let scaled = u128::from(length) * u128::from(part) / u128::from(whole.max(1));
    saturate(scaled)
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const WIDTH: i32 = 7_300;

    fn stretches() -> impl Strategy<Value = Stretch> {
        (0_u64..9_000_000, 40_000_u64..90_000_000)
            .prop_map(|(from, length)| Stretch { from, length })
    }

    proptest! {
        #[test]
        fn zoom_keeps_the_pointer_position_fixed(
            stretch in stretches(), x in 0..=WIDTH, after in 500_u32..2_000,
        ) {
            let place = stretch.from + scaled(stretch.length, x.unsigned_abs().into(), 7_300);
            let zoomed = stretch.zoomed( x, WIDTH, 1_000, after);
            // The range is clamped at the start of the run.
            if zoomed.from > 0 {
                let there = zoomed.place_in(place, WIDTH).expect("the point stays visible");
                prop_assert!((there - x).abs() <= 2, "{there} is not {x}");
            }
        }

        #[test]
        fn a_page_shows_the_playhead_and_recent_history(place in 0_u64..90_000_000, zoom in 10_000_u64..900_000) {
            let time = FoldedTime::new(&[], 1, None, SimTime::ZERO);
            let page = TimeWindow::Page(Zoom(zoom)).stretch(&time, WIDTH, SimTime(place), SimTime::ZERO);
            let x = page.place_in(place, WIDTH).expect("the playhead is visible");
            prop_assert!(x <= WIDTH / 10 * 9 + 10 && (page.from == 0 || x >= WIDTH / 10 * 4 - 10));
        }

        #[test]
        fn a_window_round_trips(stretch in stretches()) {
            let time = FoldedTime::new(&[], 1, None, SimTime::ZERO);
            let window = TimeWindow::of(stretch, &time, WIDTH);
            let again = window.stretch(&time, WIDTH, SimTime::ZERO, SimTime::ZERO);
            prop_assert_eq!(again.from, stretch.from);
            prop_assert!(again.length.abs_diff(stretch.length) <= 1);
        }
    }
}
