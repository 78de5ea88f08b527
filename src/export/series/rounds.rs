//! Divides requests into rounds, as a lecturer reveals them: requests out, answers back, repair. A round is a
//! request's messages at one depth of causes.

use super::shots::{ExportedStep, Shot};
use crate::dynamo::ids::OpId;
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::Note;
use crate::sim::flight::FlightId;
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::trace::{TraceEvent, TraceKind, find, place};
use crate::sort::Sorted;
use std::collections::BTreeMap;

/// One round's messages, each with the trace event that ended its flight, if any.
type Round = BTreeMap<FlightId, Option<u32>>;

/// Returns true for a message that the diagram has no arrow for.
fn is_unseen(event: &TraceEvent, request: &OpRecord) -> bool {
    event.flight().is_some_and(|flight| {
        let envelope = &flight.envelope;
        match envelope.message.kind() {
            MessageKind::ForwardAck => true,
            // A coordinator's repair of itself is drawn as a loop.
            kind if envelope.from == envelope.to => kind != MessageKind::Repair,
            // Only a blocking repair is waited for.
            MessageKind::RepairAck => request.completed_event.is_some_and(|it| it < flight.event),
            _ => false,
        }
    })
}

fn rounds_of_requests(trace: &[TraceEvent], ledger: &Ledger) -> BTreeMap<OpId, Vec<Round>> {
    // For each event that a request led to: that request, and how many of its messages came in between.
    let mut depths = BTreeMap::<u32, (OpId, usize)>::new();
    let mut all = BTreeMap::<OpId, Vec<Round>>::new();
    for event in trace {
        let cause = match &event.kind {
            TraceKind::Invoked(request, _) => Some((request.op, 0)),
            TraceKind::Delivered(flight) | TraceKind::Lost(flight, _) => {
                depths.get(&flight.event).copied()
            }
            _ => event.cause.and_then(|it| depths.get(&it).copied()),
        };
        let Some((op, mut depth)) = cause else { continue };
        let rounds = all.entry(op).or_default();
        let is_seen = ledger.get(op).is_some_and(|request| !is_unseen(event, request));
        match &event.kind {
            TraceKind::Sent(flight) if flight.envelope.message.op() != Some(op) => continue,
            TraceKind::Sent(flight) if is_seen => {
                depth += 1;
                rounds.resize_with(rounds.len().max(depth), Round::new);
                rounds[depth - 1].insert(flight.id, None);
            }
            TraceKind::Delivered(flight) | TraceKind::Lost(flight, _) if is_seen => {
                rounds[depth - 1].insert(flight.id, Some(event.number));
            }
            _ => {}
        }
        depths.insert(event.number, (op, depth));
    }
    all
}

/// Returns (end, hidden) for each of the request's rounds of messages. `end` is the trace event at which the round's
/// picture ends. `hidden` lists the messages of later rounds. A picture ends before any hidden message arrives, so a slow
/// message of its own round may still be in flight.
fn cuts(rounds: &[Round], request: &OpRecord) -> Vec<(u32, Vec<FlightId>)> {
    let cut = |at: usize| {
        let later = rounds.iter().skip(at + 1).flatten();
        let next = later.clone().filter_map(|it| *it.1).min().unwrap_or(u32::MAX);
        let ends = rounds.iter().take(at + 1).flat_map(Round::values).flatten().copied();
        let last = ends.chain(request.completed_event).filter(|it| *it < next).max();
        (last.unwrap_or(request.invoked_event), later.map(|it| *it.0).collect())
    };
    // A request that is refused at once sends nothing, but has a result.
    (0..rounds.len().max(1)).map(cut).collect()
}

/// Splits each request among `steps` into rounds of messages, and returns one picture (`Shot`) per round, in time order.
/// Each picture comes with the messages to hide, which are those of the request's later rounds. A step also gets a picture of
/// its result if no round has that, as after a fault or a handoff. The last picture is the last step's result.
pub(super) fn shots(history: &History, steps: &[ExportedStep]) -> Vec<(Shot, Vec<FlightId>)> {
    let (trace, first_event) = (history.trace(), steps[0].event(history));
    let ledger = Ledger::of(trace);
    let mut all = Vec::new();
    for (op, rounds) in rounds_of_requests(trace, &ledger) {
        let Some(request) = ledger.get(op).filter(|it| it.invoked_event >= first_event) else {
            continue;
        };
        all.extend(
            cuts(&rounds, request).into_iter().map(|(event, later)| (event, request.key, later)),
        );
    }
    all.order_by_key(|it| it.0);
    if all.is_empty() {
        return Vec::new();
    }
    let (mut rounds, mut shots, mut unshown) =
        (all.into_iter().peekable(), Vec::new(), first_event);
    for (at, step) in steps.iter().enumerate() {
        let end = history.world_at(step.end).trace_length();
        while let Some((event, key, later)) = rounds.next_if(|it| it.0 < end) {
            shots.extend(find(trace, event).map(|it| (Shot::after(it, key), later)));
            unshown = history.world_with_events(event + 1).trace_length();
        }
        let rest = &trace[place(trace, unshown.min(end))..place(trace, end)];
        let has_news = rest.iter().any(is_news);
        if has_news || at + 1 == steps.len() {
            // Without news, the result only completes the last round.
            shots.truncate(shots.len().saturating_sub(usize::from(!has_news)));
            shots.push((step.result(history), Vec::new()));
            unshown = end;
        }
    }
    shots
}

/// Returns true if the event is a step other than a request, or changes what a node holds.
fn is_news(event: &TraceEvent) -> bool {
    match &event.kind {
        TraceKind::Commanded(command) => {
            command.is_numbered() && command.request().is_none() && command.message().is_none()
        }
        TraceKind::Noted(_, Note::Stored { before, record, .. }) => {
            !before.as_ref().is_some_and(|it| it.same_as(record))
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Lists how many messages each round of each request has.
    fn sizes(history: &History) -> Vec<Vec<usize>> {
        let all = rounds_of_requests(history.trace(), &Ledger::of(history.trace()));
        all.values().map(|rounds| rounds.iter().map(Round::len).collect()).collect()
    }

    fn played(story: &str) -> History {
        crate::notation::read(story).play().history
    }

    #[test]
    fn the_textbooks_put_has_two_rounds_and_its_get_three() {
        let file = crate::scenario::parse(include_str!("../../../runs/textbook.json")).unwrap();
        let history = crate::scenario::play(&file).history;
        assert_eq!(sizes(&history), [vec![3, 2], vec![3, 3, 1]]);
        let all = shots(&history, &ExportedStep::all(&history, history.world().now()));
        // The kill and the restart have a slide each.
        assert_eq!(Vec::from_iter(all.iter().map(|it| it.1.len())), [0, 2, 0, 0, 4, 1, 0]);
        assert!(all.windows(2).all(|pair| pair[0].0.time < pair[1].0.time));
    }

    #[test]
    fn faults_repairs_and_handoffs_get_slides_and_the_last_is_the_end() {
        for (story, count) in [
            ("Alice puts 1 via A", 4),
            ("Alice puts 1 via A\nKill C", 5),
            ("4 nodes\nKill C\nAlice puts 1 via A\nRestart C", 1 + 4 + 1),
            ("R = 3, strict\nAlice puts 1 via A\nDrop the write to C\nBob gets via C", 4 + 4),
        ] {
            let mut history = played(story);
            let (end, steps) =
                (history.cursor(), ExportedStep::all(&history, history.world().now()));
            let (all, mut selection) = (shots(&history, &steps), Default::default());
            let (last, hidden) = all.last().expect("a slide");
            let shown = last.view(&mut history, &mut selection).history.cursor();
            assert_eq!((all.len(), shown, hidden.len()), (count, end, 0), "{story}");
        }
    }

    #[test]
    fn a_coordinator_adds_two_rounds_and_a_blocking_repair_one() {
        assert_eq!(sizes(&played("Alice puts 1 via A")), [[1, 2, 2, 1]]);
        let blocking = "clients ask the replicas, last write wins, blocking read repair, R = 3\n\
            Alice puts 1\nDrop the write to C\nBob gets";
        assert_eq!(sizes(&played(blocking)), [vec![3, 2], vec![3, 3, 1, 1]]);
    }
}
