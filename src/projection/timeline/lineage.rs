//! Follows causes through the visible part of the trace, so the cost doesn't grow with the run.

use crate::depiction::{Cause, Lineage, Stroke};
use crate::dynamo::note::Note;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use crate::time::SimTime;
use std::collections::BTreeSet;

/// Returns the events numbered `first..=last`.
fn between(trace: &[TraceEvent], first: u32, last: u32) -> &[TraceEvent] {
    let trace = &trace[..trace.partition_point(|event| event.number <= last)];
    &trace[trace.partition_point(|event| event.number < first)..]
}

/// Returns the numbers of the events that directly caused `event`. For a sent message, they include the sender's latest
/// decisions, such as "quorum met". The trace itself records those as having the same cause as the message, not as causing
/// it.
fn direct_causes(trace: &[TraceEvent], event: &TraceEvent) -> Vec<u32> {
    let mut causes = event.further_causes(trace);
    causes.extend(event.cause);
    if let TraceKind::Sent(_) = event.kind {
        let step =
            between(trace, 0, event.number).iter().rev().take_while(|it| it.cause == event.cause);
        let is_decision = |it: &&TraceEvent| matches!(&it.kind, TraceKind::Noted(_, note) if !matches!(note, Note::Stored { .. }));
        causes.extend(step.filter(is_decision).map(|it| it.number));
    }
    causes
}

/// Finds a message's direct and indirect causes and effects among `strokes`, which are in sending order.
pub fn of_message(trace: &[TraceEvent], strokes: &[Stroke], message: u64) -> Option<Lineage> {
    let sent = strokes.iter().find(|stroke| stroke.id == message)?.events.0;
    let past = between(trace, strokes.first()?.events.0, sent);
    let mut causes = BTreeSet::from([sent]);
    for event in past.iter().rev() {
        if causes.contains(&event.number) {
            causes.extend(direct_causes(past, event));
        }
    }
    let future = between(trace, sent, strokes.last()?.events.0);
    let mut effects = BTreeSet::from([sent]);
    for event in future {
        if direct_causes(future, event).iter().any(|cause| effects.contains(cause)) {
            effects.insert(event.number);
        }
    }
    let among = |events: BTreeSet<u32>| {
        let others = strokes.iter().filter(|stroke| stroke.id != message);
        others.filter(|stroke| events.contains(&stroke.events.0)).cloned().collect()
    };
    Some(Lineage { causes: among(causes), effects: among(effects) })
}

/// Returns an event, the event that triggered it, that event's trigger and so on. Stops at a timer, because a periodic
/// timer's chain of triggers goes back to the start of the run.
fn triggers(trace: &[TraceEvent], event: u32) -> impl Iterator<Item = &TraceEvent> {
    std::iter::successors(find(trace, event), |event| match event.kind {
        TraceKind::Fired(..) => None,
        _ => find(trace, event.cause?),
    })
}

/// Returns the event that ends the request that `start` began.
fn ending(trace: &[TraceEvent], start: &TraceEvent) -> Option<u32> {
    let TraceKind::Invoked(request, _) = &start.kind else { return None };
    let end = between(trace, start.number, u32::MAX).iter().find(|event| match &event.kind {
        TraceKind::Answered(_, reply, _) => reply.op == request.op,
        TraceKind::GaveUp(_, op, _) => *op == request.op,
        _ => false,
    });
    Some(end?.number)
}

/// Returns the trace events that belong to an explanation's `steps`. They include the replies to the steps' requests, and
/// the events that triggered any of these.
pub fn of_steps<'a>(trace: &'a [TraceEvent], steps: &[Cause]) -> Vec<&'a TraceEvent> {
    let events = || steps.iter().flat_map(|step| triggers(trace, step.event));
    let endings = events().filter_map(|event| ending(trace, event));
    events().chain(endings.flat_map(|event| triggers(trace, event))).collect()
}

/// Returns the time range that shows a whole explanation.
pub fn times_of_steps(trace: &[TraceEvent], steps: &[Cause]) -> Option<(SimTime, SimTime)> {
    let events = of_steps(trace, steps).into_iter();
    let times: Vec<_> =
        events.map(|event| event.at).chain(steps.iter().map(|step| step.at)).collect();
    Some((*times.iter().min()?, *times.iter().max()?))
}
