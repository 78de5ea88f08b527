//! How fast a lesson or the first minute plays. Messages move slowly enough to follow. Where nothing new can be seen for a
//! while, time runs fast, and the page says how much passes.

use super::open::{Course, Part};
use super::state::Stretch;
use crate::app::Model;
use crate::lesson::Act;
use crate::projection::CROSS;
use crate::sim::trace::{TraceEvent, TraceKind, place};
use crate::text::page::lesson as words;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// What is idle takes this long on the screen at most.
const IDLE_US_MOST: u64 = 1_200_000;
/// A message that is alone on its way takes as long as one of this latency.
const HOP: SimDuration = SimDuration::from_ms(15);
/// From this length on the page says that time passes.
const TOLD: SimDuration = SimDuration::from_ms(100);
/// What repeats itself for long plays twice as fast after every so many stretches, once it has been seen
/// this often.
const TWICE_AS_FAST_EVERY: u32 = 5;
const SEEN_CALMLY: u32 = 12;
/// Steps that are looked ahead at most.
const STEPS_MOST: u32 = 50_000;

impl Stretch {
    fn length(&self) -> SimDuration {
        self.until.since(self.from)
    }
}

impl Model {
    /// Returns how many times as fast as usual a lesson plays here, at least this.
    pub(in crate::app) fn lesson_pace(&mut self, usual: u64) -> u64 {
        if !self.is_in_lesson() && !self.is_in_first_minute() {
            return usual;
        }
        let here = (self.history.current(), self.history.done().len());
        let known = self.lessons.stretch.filter(|stretch| {
            (stretch.branch, stretch.done) == here
                && (stretch.from..stretch.until).contains(&self.time)
        });
        let stretch = known.unwrap_or_else(|| {
            let until = self.next_seen();
            self.lessons.stretches += 1;
            let repeated = self.lessons.stretches.saturating_sub(SEEN_CALMLY);
            let hurry = 1 << (repeated / TWICE_AS_FAST_EVERY).min(20);
            let pace = self.pace_until(until, usual) * hurry;
            Stretch { branch: here.0, done: here.1, from: self.time, until, pace }
        });
        if known.is_none() {
            self.lessons.stretch = Some(stretch);
            self.lesson_changed();
        }
        stretch.pace
    }

    /// Begins anew with the usual pace, because somebody did something.
    pub(in crate::app) fn calm_down(&mut self) {
        self.lessons.stretches = 0;
    }

    /// Returns what is said of the time that runs fast now.
    pub(super) fn passing(&self) -> Option<Rc<str>> {
        let stretch = self.lessons.stretch.filter(|_| self.is_moving())?;
        let is_here = (stretch.from..stretch.until).contains(&self.time);
        (is_here && stretch.pace > 1 && stretch.length() >= TOLD)
            .then(|| words::passes(stretch.length()).into())
    }

    /// Returns how fast time runs up to the next thing that can be seen.
    fn pace_until(&self, until: SimTime, usual: u64) -> u64 {
        let length = until.since(self.time).as_us();
        if !self.is_waiting() {
            // A learner who can still act needs the time that a message takes.
            let pace = if self.is_learners_turn() { 1 } else { length / HOP.as_us() };
            return pace.max(usual);
        }
        let idle = (self.speed.us_a_second() * IDLE_US_MOST / 1_000_000).max(1);
        if length >= TOLD.as_us() { length.div_ceil(idle) } else { usual }
    }

    /// Whether the learner may act while messages are under way.
    fn is_learners_turn(&self) -> bool {
        let Some(open) = &self.lessons.open else { return false };
        match (&open.course, open.part()) {
            _ if open.review.is_some() => false,
            (Course::Ready, Part::Puzzle(puzzle)) => self.moves_made() < usize::from(puzzle.moves),
            (Course::Ready, Part::Step(step)) => matches!(step.act, Act::You(_)),
            _ => false,
        }
    }

    /// Returns when something new can be seen next: read from the run, or, at its end, found in a copy.
    fn next_seen(&self) -> SimTime {
        let crossed = |event: &TraceEvent| match event.kind {
            TraceKind::Lost(..) => Some(event.at + CROSS).filter(|until| *until > self.time),
            _ => None,
        };
        let recent =
            self.history.trace().iter().rev().take_while(|event| event.at + CROSS > self.time);
        if let Some(until) = recent.filter_map(crossed).min() {
            return until;
        }
        if !self.history.is_at_edge() {
            let events = self.history.whole_trace();
            let ahead = &events[place(events, self.history.world().trace_length())..];
            let next = ahead.iter().find(|event| self.is_seen(event));
            return next.map_or(self.history.edge_world().now(), |event| event.at);
        }
        let mut history = self.history.aside();
        let mut performance = self.lessons.open.as_ref().and_then(|open| match &open.course {
            Course::Plays(performance, _) if self.is_performing() => Some(performance.clone()),
            _ => None,
        });
        let mut until = self.time;
        for _ in 0..STEPS_MOST {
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

    /// Whether this can be seen on the stage.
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
