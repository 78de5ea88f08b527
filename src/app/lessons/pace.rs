//! Controls playback speed in lessons and the first-minute intro. Messages move slowly enough to follow. Idle
//! stretches are fast-forwarded, with a caption showing the time skipped.

use super::state::Stretch;
use super::state::open::{Part, ScriptState};
use crate::app::Model;
use crate::lesson::Act;
use crate::projection::CROSS;
use crate::sim::trace::{TraceEvent, TraceKind, place};
use crate::text::page::lesson as words;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// The maximum real time spent playing an idle stretch.
const IDLE_US_MAX: u64 = 1_200_000;
/// A lone slow message is sped up to look as if it had this latency.
const HOP: SimDuration = SimDuration::from_ms(15);
/// The shortest stretch that gets a "time passes" caption.
const CAPTION_MIN: SimDuration = SimDuration::from_ms(100);
/// The number of stretches between speed doublings, once `SPEED_UP_AFTER` is reached.
const TWICE_AS_FAST_EVERY: u32 = 5;
const SPEED_UP_AFTER: u32 = 12;
/// A puzzle's test repeats what the steps have shown slowly, and plays after every move.
const TEST_PACE: u64 = 3;
/// The look-ahead limit, in simulation steps.
const LOOK_AHEAD_MAX: u32 = 50_000;

impl Stretch {
    fn length(&self) -> SimDuration {
        self.until.since(self.from)
    }
}

impl Model {
    /// Returns the speed multiplier at the playhead, or `usual` outside lessons and the first minute.
    pub(in crate::app) fn lesson_pace(&mut self, usual: u64) -> u64 {
        if !self.is_in_lesson() && !self.is_in_first_minute() {
            return usual;
        }
        let here = (self.history.current(), self.history.done().len());
        let known = self.lessons.pace.stretch.filter(|stretch| {
            (stretch.branch, stretch.done) == here
                && (stretch.from..stretch.until).contains(&self.time)
        });
        let stretch = known.unwrap_or_else(|| {
            let until = self.next_seen();
            self.lessons.pace.stretches += 1;
            let repeated = self.lessons.pace.stretches.saturating_sub(SPEED_UP_AFTER);
            let hurry = 1 << (repeated / TWICE_AS_FAST_EVERY).min(20);
            let is_test =
                self.lessons.current.open.as_ref().is_some_and(|open| open.test().is_some());
            let pace = self.pace_until(until, usual) * hurry * if is_test { TEST_PACE } else { 1 };
            Stretch { branch: here.0, done: here.1, from: self.time, until, pace }
        });
        if known.is_none() {
            self.lessons.pace.stretch = Some(stretch);
            self.lesson_changed();
        }
        stretch.pace
    }

    /// Resets the speed-up after a user action.
    pub(in crate::app) fn reset_pace(&mut self) {
        self.lessons.pace.stretches = 0;
    }

    /// Returns the caption for the stretch being fast-forwarded.
    pub(super) fn fast_forward_caption(&self) -> Option<Rc<str>> {
        let stretch = self.lessons.pace.stretch.filter(|_| self.is_moving())?;
        let is_here = (stretch.from..stretch.until).contains(&self.time);
        (is_here && stretch.pace > 1 && stretch.length() >= CAPTION_MIN)
            .then(|| words::passes(stretch.length()).into())
    }

    /// Returns the speed multiplier up to the next visible event.
    fn pace_until(&self, until: SimTime, usual: u64) -> u64 {
        let length = until.since(self.time).as_us();
        if !self.is_waiting() {
            // Don't speed up while the learner can still act on a message.
            let pace = if self.is_learners_turn() { 1 } else { length / HOP.as_us() };
            return pace.max(usual);
        }
        let idle = (self.playback.speed().us_a_second() * IDLE_US_MAX / 1_000_000).max(1);
        if length >= CAPTION_MIN.as_us() { length.div_ceil(idle) } else { usual }
    }

    /// Returns true if the learner may act while messages are in flight.
    pub(super) fn is_learners_turn(&self) -> bool {
        let Some(open) = &self.lessons.current.open else { return false };
        match (&open.script_state, open.part()) {
            _ if open.review.is_some() => false,
            (ScriptState::Ready, Part::Puzzle(puzzle)) => {
                self.moves_made() < usize::from(puzzle.moves)
            }
            (ScriptState::Ready, Part::Step(step)) => matches!(step.act, Act::You(_)),
            _ => false,
        }
    }

    /// Returns the time of the next visible event. At the live edge, simulates a copy of the run to find it.
    fn next_seen(&self) -> SimTime {
        let crossed = |event: &TraceEvent| match event.kind {
            TraceKind::Lost(..) => Some(event.at + CROSS).filter(|until| *until > self.time),
            _ => None,
        };
        let recent =
            self.history.trace().iter().rev().take_while(|event| event.at + CROSS > self.time);
        if let Some(until) = recent.filter_map(crossed).min().filter(|_| self.shows_loss()) {
            return until;
        }
        if !self.history.is_at_edge() {
            let events = self.history.whole_trace();
            let ahead = &events[place(events, self.history.world().trace_length())..];
            let next = ahead.iter().find(|event| self.is_seen(event));
            return next.map_or(self.history.edge_world().now(), |event| event.at);
        }
        let mut history = self.history.aside();
        let mut performance =
            self.lessons.current.open.as_ref().and_then(|open| match &open.script_state {
                ScriptState::Plays(performance, _) if self.is_performing() => {
                    Some(performance.clone())
                }
                _ => None,
            });
        let mut until = self.time;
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
            if is_over || news.any(|event| self.is_seen(event)) {
                break;
            }
        }
        until
    }

    /// Returns true if the event is visible on the stage.
    fn is_seen(&self, event: &TraceEvent) -> bool {
        match &event.kind {
            TraceKind::Sent(flight) | TraceKind::Delivered(flight) | TraceKind::Lost(flight, _) => {
                self.shows(flight) && flight.envelope.from != flight.envelope.to
            }
            TraceKind::Fired(..) | TraceKind::Noted(..) => false,
            _ => true,
        }
    }
}
