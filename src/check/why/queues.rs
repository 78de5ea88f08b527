//! Finds what a node's queue did to a request: made it wait, or dropped one of its jobs.

use super::candidates::Candidates;
use super::{Fact, QueueEffect};
use crate::dynamo::ids::NodeId;
use crate::sim::flight::Flight;
use crate::sim::job::{Job, JobStep};
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use crate::time::SimDuration;

/// A delay in a node's queue, as (trace event number, node, what the queue did to the job).
pub(super) type Delay = (u32, NodeId, Fact);

fn delay(job: &Job, effect: QueueEffect) -> Delay {
    (job.event, job.node, Fact::Queue { waiting: job.waiting, kind: job.message_kind(), effect })
}

/// Describes the delay of a job whose last event left it queued or dropped. Returns `None` if it was served or its node
/// crashed.
fn unserved(job: &Job, step: JobStep) -> Option<Delay> {
    match step {
        JobStep::Queued => Some(delay(job, QueueEffect::Unserved)),
        JobStep::Dropped => Some(delay(job, QueueEffect::Dropped)),
        JobStep::Served | JobStep::Wiped => None,
    }
}

impl Candidates<'_> {
    /// Finds the last job that satisfies `fits` between the trace events `since` and `until`. Returns it with the last
    /// thing that happened to it.
    fn last_job(
        &self,
        since: u32,
        until: u32,
        fits: impl Fn(&Job) -> bool,
    ) -> Option<(&Job, JobStep)> {
        self.events(since..until).iter().rev().find_map(|event| match &event.kind {
            TraceKind::Job(job, step) if fits(job) => Some((job, *step)),
            _ => None,
        })
    }

    /// Returns the delay that a node's queue caused the message `flight`. Returns `None` unless the queue dropped the
    /// message, or still held it at the trace event `until`.
    pub fn queue_of(&self, flight: &Flight, until: u32) -> Option<Delay> {
        let is_its = |job: &Job| job.flight().is_some_and(|it| it.id == flight.id);
        let (job, step) = self.last_job(flight.event, until, is_its)?;
        let is_paused =
            step == JobStep::Queued && self.outage(job.node.into(), until - 1).is_some();
        unserved(job, step).filter(|_| !is_paused)
    }

    /// Adds a fact to the explanation if the coordinator's own queue kept it from storing the put `request` before the
    /// trace event `until`.
    pub fn add_unstored(&mut self, request: &OpRecord, until: u32) {
        let is_its = |job: &Job| job.flight().is_none() && job.op() == Some(request.op);
        let last = self.last_job(request.invoked_event, until, is_its);
        if let Some((event, node, fact)) = last.and_then(|(job, step)| unserved(job, step)) {
            self.add(event, node, fact, []);
        }
    }

    /// Returns the time that a job spent in a node's queue, if that explains at least half of a delay. The delay lasted
    /// `length` and ended with `event`. A job that found the queue empty counts only if `was_slow` is true.
    pub fn queue_behind(
        &self,
        event: &TraceEvent,
        length: SimDuration,
        was_slow: bool,
    ) -> Option<Delay> {
        let served = match event.kind {
            // A message is delivered right after its job is served.
            TraceKind::Delivered(_) => find(self.history.trace(), event.number.checked_sub(1)?)?,
            _ => event,
        };
        let TraceKind::Job(job, JobStep::Served) = &served.kind else { return None };
        let took = served.at.since(job.arrived);
        let is_cause = took + took >= length && (job.waiting > 0 || was_slow);
        is_cause.then(|| delay(job, QueueEffect::Took(took)))
    }
}
