//! Picks the parts of the run that explain a visit's outcome.

use crate::app::Speed;
use crate::app::time_travel::play::WAITING;
use crate::dynamo::ids::OpId;
use crate::projection::CROSS;
use crate::sim::history::History;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use crate::sim::traffic::{Fate, Phase, Sample, request_of, visit_of};
use crate::time::{SimDuration, SimTime};
use std::iter::successors;

/// The longest wait that playback doesn't skip, between a shopper's put and the reload or the put's loss.
const GAP_MIN: SimDuration = SimDuration::from_ms(100);
/// Limits how far before a lost write its playback starts, in simulated time.
const LEAD_MAX: SimDuration = SimDuration::from_ms(80);
/// The most real time that playback spends on one wait while it follows a shopper. In seconds, at the default speed.
const WAIT_SECONDS_MAX: u64 = 3;

#[derive(Clone, Copy, Debug)]
pub(super) struct Clip {
    pub fate: Fate,
    pub sample: Sample,
    /// The first request that the replay of a shopper shows. It was invoked at the trace event `first_event`.
    first: OpId,
    pub first_event: u32,
    pub start: SimTime,
    /// The trace event at which the example request, `sample`, was invoked.
    sample_event: u32,
    /// The start and the end of the wait that playback skips, if any.
    pub gap: Option<(SimTime, SimTime)>,
}

impl Clip {
    pub fn of(fate: Fate, sample: Sample, events: &[TraceEvent]) -> Option<Self> {
        let first = match fate {
            Fate::Stale => Phase::Save.op(visit_of(sample.op)?.0),
            _ => sample.op,
        };
        let invocation = |op: OpId| {
            events
                .iter()
                .find(|event| matches!(&event.kind, TraceKind::Invoked(it, _) if it.op == op))
        };
        let start = invocation(first)?;
        let own = invocation(sample.op)?;
        let answer = events.iter().find(
            |event| matches!(&event.kind, TraceKind::Answered(_, it, true) if it.op == first),
        );
        let resumes = if fate == Fate::Lost { lead_up(events, sample.ended) } else { own.at };
        let gap = answer.filter(|it| it.at + GAP_MIN < resumes).map(|it| (it.at + CROSS, resumes));
        Some(Self {
            fate,
            sample,
            first,
            first_event: start.number,
            start: start.at,
            sample_event: own.number,
            gap,
        })
    }

    /// Returns the request that the page should select at the cursor. That's `first` until the example request, `sample`,
    /// has been invoked, and `sample` after that.
    pub fn request_at(self, history: &History) -> OpId {
        if history.world().trace_length() > self.sample_event { self.sample.op } else { self.first }
    }

    /// Returns the time of the next event that matters to the watched shopper, so that playback doesn't hurry past it. If
    /// there is none, returns the time when the request ended.
    pub fn next_at(self, history: &History) -> SimTime {
        let mut future = history.whole_trace()[history.trace().len()..].iter();
        let next = future.find(|event| match self.fate {
            Fate::NotSaved => request_of(event) == Some(self.sample.op),
            _ => super::is_step(history, event),
        });
        next.map_or(self.sample.ended, |event| event.at)
    }

    /// Returns the factor by which playback speeds up while no message is moving. It's large enough that even a long
    /// time-out passes in a few seconds.
    pub fn waiting_pace(self) -> u64 {
        let length = self.gap.map_or(self.sample.ended, |gap| gap.0).since(self.start);
        WAITING.max(length.as_us() / (WAIT_SECONDS_MAX * Speed::COMMON_US_A_SECOND))
    }

    /// Returns true if no message that matters to the watched shopper is in flight. If the shopper's put failed, only that
    /// put's messages matter.
    pub fn is_waiting(self, history: &History) -> bool {
        !history.world().flights().any(|flight| {
            let message = &flight.envelope.message;
            match self.fate {
                Fate::NotSaved => message.op() == Some(self.sample.op),
                _ => history.watched().is_some_and(|watch| watch.covers(message)),
            }
        })
    }
}

/// Returns the time at which the lead-up to `end` begins. Takes the last event at or before `end`, and follows its causes
/// back for at most `LEAD_MAX`.
fn lead_up(events: &[TraceEvent], end: SimTime) -> SimTime {
    let last = events.iter().rfind(|event| event.at <= end);
    let chain = successors(last, |event| find(events, event.cause?));
    let first = chain.take_while(|event| event.at + LEAD_MAX >= end).last();
    let just_before = SimTime(end.as_us().saturating_sub(CROSS.as_us()));
    first.map_or(just_before, |event| event.at.min(just_before))
}
