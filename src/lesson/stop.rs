//! Finds the message that decides a step, and the moment to show it.

use super::{Lesson, LessonRun, Text};
use crate::dynamo::ids::Endpoint;
use crate::scenario::{OpIndex, Place, Scope, Script, ScriptMoment, format};
use crate::sim::flight::{Flight, FlightId};
use crate::sim::trace::{TraceKind, place};
use crate::time::SimTime;

#[derive(Clone, Debug)]
pub(crate) struct Stop {
    /// The message's sender. `None` means any node.
    from: Option<Endpoint>,
    to: Endpoint,
    op: Option<OpIndex>,
    pub say: Text,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct DecidingMessage {
    pub id: FlightId,
    /// When to show the message. That's when it's lost, or else halfway through its flight. Only the flight time within the
    /// lesson's step counts.
    pub at: SimTime,
}

impl Stop {
    pub(super) fn compile(scope: &mut Scope<'_>, given: &format::Stop, place: &Place<'_>) -> Self {
        Self {
            from: given.from.as_ref().map(|name| scope.endpoint(name, &place.field("from"))),
            to: scope.endpoint(&given.to, &place.field("to")),
            op: given.op.as_ref().map(|name| scope.op(name, &place.field("op"))),
            say: Text::brief(&given.say, scope, &place.field("say")),
        }
    }

    /// Finds the message at which a lesson's playback should pause, by playing `script` in a copy of the run. Returns
    /// `None` if no message fits this `Stop`.
    pub fn find(
        &self,
        lesson: &Lesson,
        script: &Script,
        start: &ScriptMoment<'_>,
    ) -> Option<DecidingMessage> {
        let mut run = LessonRun::aside(start);
        let first = run.history.world().trace_length();
        run.play(lesson, script);
        let op = self.op.and_then(|index| run.operations.get(index as usize).copied());
        let halfway = |flight: &Flight, end: SimTime| {
            SimTime(flight.sent_at.max(start.at()).0.midpoint(end.0))
        };
        let trace = run.history.trace();
        let ended = trace[place(trace, first)..].iter().filter_map(|event| match &event.kind {
            TraceKind::Delivered(flight) => Some((flight, halfway(flight, event.at))),
            TraceKind::Lost(flight, _) => Some((flight, event.at)),
            _ => None,
        });
        let flying = run.history.world().flights().map(|flight| (flight, halfway(flight, run.at)));
        let (flight, at) = ended.chain(flying).find(|(flight, at)| {
            let is_of_op = op.is_none() || flight.envelope.message.op() == op;
            self.is_on_route(flight) && is_of_op && start.at() < *at && *at < run.at
        })?;
        Some(DecidingMessage { id: flight.id, at })
    }

    fn is_on_route(&self, flight: &Flight) -> bool {
        let envelope = &flight.envelope;
        let is_from = self
            .from
            .map_or(matches!(envelope.from, Endpoint::Node(_)), |from| from == envelope.from);
        is_from
            && envelope.to == self.to
            && flight.takes_time()
            && !envelope.message.kind().is_background()
    }
}
