//! Controls playback speed in lessons and the first-minute intro. Messages move slowly enough to follow. Idle
//! stretches are fast-forwarded, with a caption showing the time skipped.

use super::state::open::ScriptState;
use super::state::{Pace, Stretch};
use crate::app::time_travel::motion::Motion;
use crate::projection::CROSS;
use crate::sim::history::History;
use crate::sim::trace::{TraceEvent, TraceKind, place};
use crate::text::page::lesson as words;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// The most real time, in microseconds, that playback spends on a stretch with no visible event.
const IDLE_US_MAX: u64 = 1_200_000;
/// Playback speeds up a lone slow message so that it takes as long on screen as a message with this latency.
const HOP: SimDuration = SimDuration::from_ms(15);
/// The shortest idle period that gets a "time passes" caption.
const CAPTION_MIN: SimDuration = SimDuration::from_ms(100);
/// The number of idle periods after which playback doubles its speed again. The doubling starts after `SPEED_UP_AFTER` idle
/// periods.
const TWICE_AS_FAST_EVERY: u32 = 5;
const SPEED_UP_AFTER: u32 = 12;
/// The extra speed multiplier during a puzzle's test. The test can play faster because it only repeats what the lesson's
/// steps have already shown slowly.
const TEST_PACE: u64 = 3;
/// The most simulator steps to run ahead when looking for the next visible event.
const LOOK_AHEAD_MAX: u32 = 50_000;

impl Stretch {
    fn length(&self) -> SimDuration {
        self.until.since(self.from)
    }

    /// Measures the stretch of time from the playhead to the next visible event, and picks the speed at which to play it.
    pub(super) fn ahead(motion: &Motion<'_>, usual: u64) -> Self {
        let (history, time) = (motion.document.history(), motion.document.time());
        let until = next_seen(motion);
        let is_test = motion.mode.lesson().is_some_and(|open| open.test().is_some());
        let pace = pace_until(motion, until, usual) * if is_test { TEST_PACE } else { 1 };
        Self { branch: history.current(), done: history.done().len(), from: time, until, pace }
    }
}

impl Pace {
    /// Resets the speed-up that playback builds up over many idle stretches. Called after a user action.
    pub(in crate::app) fn reset(&mut self) {
        self.stretches = 0;
    }

    /// Returns the speed multiplier that was computed for the current idle period, or `None` if the playhead has left that
    /// period.
    pub(super) fn known(&self, history: &History, time: SimTime) -> Option<u64> {
        let stretch = self.stretch?;
        let is_here = (stretch.branch, stretch.done) == (history.current(), history.done().len())
            && (stretch.from..stretch.until).contains(&time);
        is_here.then_some(stretch.pace)
    }

    /// Starts playing an idle stretch, and speeds it up if many came before it. Returns its speed multiplier.
    pub(super) fn begin(&mut self, mut stretch: Stretch) -> u64 {
        self.stretches += 1;
        let repeated = self.stretches.saturating_sub(SPEED_UP_AFTER);
        stretch.pace *= 1 << (repeated / TWICE_AS_FAST_EVERY).min(20);
        self.stretch = Some(stretch);
        stretch.pace
    }

    /// Returns the caption for the stretch being fast-forwarded.
    pub(super) fn caption(&self, time: SimTime) -> Option<Rc<str>> {
        let stretch = self.stretch?;
        let is_here = (stretch.from..stretch.until).contains(&time);
        (is_here && stretch.pace > 1 && stretch.length() >= CAPTION_MIN)
            .then(|| words::passes(stretch.length()).into())
    }
}

/// Returns the speed multiplier to use from the playhead to `until`, the time of the next visible event.
fn pace_until(motion: &Motion<'_>, until: SimTime, usual: u64) -> u64 {
    let length = until.since(motion.document.time()).as_us();
    if !motion.is_waiting() {
        // Don't speed up while the learner can still act on a message.
        let pace = if motion.mode.is_learners_turn(motion.document.history()) {
            1
        } else {
            length / HOP.as_us()
        };
        return pace.max(usual);
    }
    let idle = (motion.playback.speed().us_a_second() * IDLE_US_MAX / 1_000_000).max(1);
    if length >= CAPTION_MIN.as_us() { length.div_ceil(idle) } else { usual }
}

/// Returns the time of the next visible event. If the playhead is at the run's end, simulates a copy of the run to find it.
fn next_seen(motion: &Motion<'_>) -> SimTime {
    let cross_shown_until = |event: &TraceEvent| match event.kind {
        TraceKind::Lost(..) if event.at + CROSS > motion.document.time() => Some(event.at + CROSS),
        _ => None,
    };
    let recent = motion
        .document
        .history()
        .trace()
        .iter()
        .rev()
        .take_while(|event| event.at + CROSS > motion.document.time());
    if let Some(until) = recent.filter_map(cross_shown_until).min()
        && motion.shows_loss()
    {
        return until;
    }
    if !motion.document.history().is_at_edge() {
        let events = motion.document.history().whole_trace();
        let ahead = &events[place(events, motion.document.history().world().trace_length())..];
        let next = ahead.iter().find(|event| is_seen(motion, event));
        return next.map_or(motion.document.history().edge_world().now(), |event| event.at);
    }
    let mut history = motion.document.history().aside();
    let mut performance = motion.mode.lesson().and_then(|open| match &open.script_state {
        ScriptState::Plays(performance, _) if motion.is_performing() => Some(performance.clone()),
        _ => None,
    });
    let mut until = motion.document.time();
    for _ in 0..LOOK_AHEAD_MAX {
        let known = history.world().trace_length();
        let next = match &performance {
            Some(performance) => performance.next_at(&history),
            None => history.next_at(),
        };
        let Some(next) = next else { break };
        until = until.max(next);
        let is_over = match &mut performance {
            Some(performance) => performance.go_on(&mut history, next),
            None => !history.step(),
        };
        let events = history.trace();
        let mut news = events[place(events, known)..].iter();
        if is_over || news.any(|event| is_seen(motion, event)) {
            break;
        }
    }
    until
}

/// Returns true if the event is visible on the stage.
fn is_seen(motion: &Motion<'_>, event: &TraceEvent) -> bool {
    match &event.kind {
        TraceKind::Sent(flight) | TraceKind::Delivered(flight) | TraceKind::Lost(flight, _) => {
            motion.shows(flight) && flight.envelope.from != flight.envelope.to
        }
        TraceKind::Fired(..) | TraceKind::Noted(..) => false,
        _ => true,
    }
}
