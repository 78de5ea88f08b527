//! Reads a transaction's round trips from the whole branch, and gives each a column.

use super::ViewMoment;
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::note::{DecisionStep, Note};
use crate::dynamo::paxos::{Ballot, Phase, writer_of};
use crate::dynamo::value::Value;
use crate::projection::trace_index::Track;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceEvent, TraceKind, find, place as place_of_event};
use crate::sort::Sorted;
use crate::time::{SimDuration, SimTime};

/// The most round trips shown for one transaction. A longer transaction shows those around the cursor.
const ROUNDS_MAX: usize = 9;
/// The width reserved for a client's request before its first round trip, in columns.
pub(super) const LEAD: f64 = 0.4;
/// The gap between two events that happen at different times, in columns.
const APART: f64 = 0.2;

pub(crate) struct Transaction<'a> {
    pub record: &'a OpRecord,
    pub rounds: Vec<Round<'a>>,
    /// How many round trips the transaction has, including those that aren't shown.
    pub count: usize,
    /// When the transaction's first round trip began.
    pub began: Option<SimTime>,
    /// The position of the transaction's first column, in columns from the picture's left.
    pub left: f64,
    /// The leftmost position at which the reply to the client may be drawn. It keeps the reply to the right of the other
    /// transaction's round trips that ended earlier.
    pub replies_after: f64,
    /// The gap between the two transactions shown: from the earlier one's last round trip to this one's start. `None` if
    /// this is the earlier one, or if they overlap.
    pub pause: Option<SimDuration>,
}

pub(crate) struct Round<'a> {
    pub node: NodeId,
    pub phase: Phase,
    pub ballot: Ballot,
    pub needed: u8,
    pub asked: &'a [NodeId],
    pub value: Option<&'a Value>,
    /// The put whose unfinished Paxos proposal is carried by this round trip, if any.
    pub inherited: Option<OpId>,
    /// The number and the time of the trace event that began this round trip.
    pub began: (u32, SimTime),
    /// The last answer that this round trip counted, as (trace event number, time).
    ended: (u32, SimTime),
    pub answers: Vec<Vote>,
    /// Each replica that accepted this round trip's proposal, as (trace event, node). Its answer may never arrive.
    pub acceptors: Vec<(u32, NodeId)>,
    pub messages: Vec<&'a Track>,
    /// The round trip's left edge, in columns from the picture's left.
    pub left: f64,
    pub right: f64,
}

#[derive(Clone, Copy)]
pub(crate) struct Vote {
    pub event: u32,
    pub from: NodeId,
    /// The competing request that the replica preferred, if this answer is a rejection.
    pub rival: Option<OpId>,
}

impl Round<'_> {
    pub fn answers(&self, now: u32) -> impl Iterator<Item = &Vote> {
        self.answers.iter().filter(move |answer| answer.event < now)
    }

    pub fn filled(&self, now: u32) -> u8 {
        crate::checked::saturate(self.answers(now).filter(|it| it.rival.is_none()).count())
    }

    /// Returns the competing request that made replicas reject this round trip. Returns `None` if the round trip succeeded
    /// anyway.
    pub fn rival(&self, now: u32) -> Option<OpId> {
        self.answers(now).find_map(|it| it.rival).filter(|_| self.filled(now) < self.needed)
    }

    pub fn message_to(&self, node: NodeId) -> Option<&Track> {
        self.messages.iter().copied().find(|track| track.to == Endpoint::Node(node))
    }
}

impl<'a> Transaction<'a> {
    pub fn of(moment: ViewMoment<'a>, record: &'a OpRecord) -> Option<Self> {
        let trace = moment.history.whole_trace();
        let (mut rounds, mut open): (Vec<Round<'a>>, Vec<NodeId>) = (Vec::new(), Vec::new());
        let events = moment.index.operations.get(&record.op)?.events.iter();
        for event in events.filter_map(|event| find(trace, *event)) {
            let TraceKind::Noted(node, note) = &event.kind else { continue };
            let (from, rival) = match note {
                Note::Decides(_, decision) => match decision.0 {
                    DecisionStep::Counts { from, .. } => (from, None),
                    DecisionStep::Rejected { from, rival } => (from, Some(rival)),
                    DecisionStep::Accepts { .. } => {
                        let carrier = event.cause.and_then(|it| find(trace, it)?.flight());
                        let track = carrier.and_then(|it| moment.index.track_of(it.id.0));
                        let sent = |round: &&mut Round<'_>| {
                            round
                                .messages
                                .iter()
                                .any(|it| track.is_some_and(|track| std::ptr::eq(*it, track)))
                        };
                        if let Some(round) = rounds.iter_mut().rfind(sent) {
                            round.acceptors.push((event.number, *node));
                        }
                        continue;
                    }
                    ref step => {
                        rounds.extend(
                            begun(moment, event, *node, step).inspect(|_| open.push(*node)),
                        );
                        continue;
                    }
                },
                Note::Answered { replica, counts: true, .. } => (replica.holder, None),
                Note::QuorumMet { .. } | Note::QuorumFailed { .. } => {
                    open.retain(|other| other != node);
                    continue;
                }
                _ => continue,
            };
            if let Some(round) =
                rounds.iter_mut().rfind(|it| it.node == *node && open.contains(node))
            {
                round.answers.push(Vote { event: event.number, from, rival });
                round.ended = (event.number, event.at);
            }
        }
        let (count, began) = (rounds.len(), rounds.first().map(|first| first.began.1));
        let now = moment.history.world().trace_length();
        let past = rounds.partition_point(|round| round.began.0 < now);
        rounds.drain(..past.saturating_sub(ROUNDS_MAX));
        rounds.truncate(ROUNDS_MAX);
        Some(Self { record, rounds, count, began, left: LEAD, replies_after: 0.0, pause: None })
    }

    pub fn begun(&self, now: u32) -> &[Round<'a>] {
        &self.rounds[..self.rounds.partition_point(|round| round.began.0 < now)]
    }

    /// Returns how many columns the transaction needs, with room for the phases that it hasn't reached.
    pub fn width(&self) -> f64 {
        let planned = |round: &Round<'_>| round.right + f64::from(3 - round.phase as u8);
        self.rounds.iter().map(planned).fold(self.left + 4.0, f64::max)
    }
}

fn begun<'a>(
    moment: ViewMoment<'a>,
    event: &TraceEvent,
    node: NodeId,
    step: &'a DecisionStep,
) -> Option<Round<'a>> {
    let DecisionStep::Begins { phase, ballot, asked, needed, update, is_inherited, .. } = step
    else {
        return None;
    };
    let trace = moment.history.whole_trace();
    let later = trace[place_of_event(trace, event.number + 1)..].iter();
    let effects = later.take_while(|it| it.cause == event.cause);
    let sent = effects.filter_map(|it| moment.index.track_of(it.flight()?.id.0));
    Some(Round {
        node,
        phase: *phase,
        ballot: *ballot,
        needed: *needed,
        asked,
        value: update.as_ref().and_then(|update| update.values().next()),
        inherited: update.as_deref().filter(|_| *is_inherited).and_then(writer_of),
        began: (event.number, event.at),
        ended: (event.number, event.at),
        answers: Vec::new(),
        acceptors: Vec::new(),
        messages: sent.collect(),
        left: 0.0,
        right: 0.0,
    })
}

/// Returns a ballot's rank among the key's ballots, to show as its number. A real ballot is a timestamp, too long to
/// compare at a glance.
pub(super) fn number(moment: ViewMoment<'_>, ballot: Ballot) -> usize {
    let requests = moment.index.ledger.iter().filter(|it| it.key == moment.key.id);
    let events =
        requests.filter_map(|it| moment.index.operations.get(&it.op)).flat_map(|it| &it.events);
    let lower = events.filter_map(|event| find(moment.history.whole_trace(), *event)).filter(|event| {
        matches!(&event.kind, TraceKind::Noted(_, Note::Decides(_, step))
            if matches!(step.0, DecisionStep::Begins { phase: Phase::Prepare, ballot: other, .. } if other < ballot))
    });
    1 + lower.count()
}

/// Assigns columns to each round trip. If the first transaction ended before the second began, the second is drawn to the
/// right of the first. Otherwise their round trips are interleaved.
pub(super) fn place(transactions: &mut [Transaction<'_>]) {
    if let [first, second] = transactions
        && first.record.completed_event.is_some_and(|end| end < second.record.invoked_event)
        && first.rounds.iter().all(|round| round.ended.0 < second.record.invoked_event)
    {
        second.pause = first
            .rounds
            .last()
            .map(|last| last.ended.1)
            .or(first.record.completed_at)
            .map(|end| second.record.invoked_at.since(end));
        interleave(std::slice::from_mut(first), LEAD);
        return interleave(std::slice::from_mut(second), first.width() + 2.0 * LEAD);
    }
    interleave(transactions, LEAD);
    if let [first, second] = transactions {
        let waited = |own: &Transaction<'_>, other: &Transaction<'_>| {
            let reply = own.record.met_event.or(own.record.completed_event);
            let earlier = other.rounds.iter().filter(|it| Some(it.ended.0) < reply);
            earlier.map(|it| it.right).fold(0.0, f64::max)
        };
        (first.replies_after, second.replies_after) =
            (waited(first, second), waited(second, first));
    }
}

/// Gives every round trip at least one column, and keeps the order in which they began and ended.
fn interleave(transactions: &mut [Transaction<'_>], left: f64) {
    let mut edges = Vec::new();
    for (transaction, of) in transactions.iter().zip(0..) {
        for (round, at) in transaction.rounds.iter().zip(0..) {
            // One that nobody has answered stays open until its coordinator's next.
            let next = transaction.rounds.get(at + 1).map(|next| (next.began.0 - 1, next.began.1));
            let ended = next.map_or(round.ended, |next| next.min(round.ended)).max(round.began);
            edges.extend([(round.began, false, of, at), (ended, true, of, at)]);
        }
    }
    edges.order();
    let (mut x, mut last): (f64, _) = (left, edges.first().map(|((_, time), ..)| *time));
    let mut free = [left; 2];
    for ((_, time), is_end, of, at) in edges {
        let round: &mut Round<'_> = &mut transactions[of].rounds[at];
        let is_later = last.replace(time) != Some(time);
        x += if is_later { APART } else { 0.0 };
        if !is_end {
            x = x.max(free[of]);
            round.left = x;
            continue;
        }
        round.right = x.max(round.left + 1.0);
        free[of] = round.right;
        // The other request may begin while this one still waits for a majority.
        if round.filled(u32::MAX) >= round.needed || round.rival(u32::MAX).is_some() {
            x = round.right;
        }
    }
    for (transaction, unbegun) in transactions.iter_mut().zip([left, x]) {
        transaction.left = transaction.rounds.first().map_or(unbegun, |first| first.left);
    }
}
