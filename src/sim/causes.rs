//! An event's secondary causes. `TraceEvent::cause` only records the trigger, such as the reply that
//! completed a quorum. Other causes are derived from the trace on demand, so they add no overhead to a run.

use super::trace::{TraceEvent, TraceKind, find, place};
use crate::dynamo::ids::{Endpoint, KeyId, NodeId, OpId};
use crate::dynamo::message::{Envelope, Message};
use crate::dynamo::node::Timer;
use crate::dynamo::note::{HintFate, Note};
use crate::dynamo::version::Record;

impl TraceEvent {
    /// Returns the event numbers of all causes other than `cause`, oldest first.
    /// `trace` must contain this event.
    ///
    /// | event | further causes |
    /// |---|---|
    /// | a quorum is met | the answers, repairs and confirmations that counted |
    /// | a quorum fails | the answers, refusals and time-outs |
    /// | a read repairs, finds that digests differ, or serves a delete | the answers it compared |
    /// | a peer times out | where the request or its answer was last seen |
    /// | a peer is suspected | its time-out, or the last gossip with it unless that was thinned out |
    /// | a stored copy is sent or replaced | the event that stored it |
    pub fn further_causes(&self, trace: &[Self]) -> Vec<u32> {
        let past = &trace[..place(trace, self.number)];
        let mut causes = match &self.kind {
            TraceKind::Noted(
                node,
                decision @ (Note::QuorumMet { op, .. }
                | Note::QuorumFailed { op, .. }
                | Note::Repairs { op, .. }
                | Note::DigestsDiffer { op }
                | Note::HasRead { op, .. }
                | Note::HasReadBack { op, .. }
                | Note::Reaps { op, .. }),
            ) => answers(past, *node, *op, decision),
            _ => Vec::from_iter(self.second_cause(past).map(|event| event.number)),
        };
        causes.retain(|cause| Some(*cause) != self.cause);
        causes
    }

    fn second_cause<'a>(&self, past: &'a [Self]) -> Option<&'a Self> {
        match &self.kind {
            TraceKind::Noted(node, Note::Silent { op, replica }) => {
                last_message(past, *node, replica.holder, |message| {
                    message.op() == Some(*op) && !matches!(message, Message::ForwardAck { .. })
                })
            }
            TraceKind::Noted(node, Note::Unheard { op, peer }) => {
                last_message(past, *node, *peer, |message| message.op() == Some(*op))
            }
            TraceKind::Noted(node, Note::ExchangeGivenUp(peer)) => {
                last_message(past, *node, *peer, |message| {
                    matches!(message, Message::Compare { .. })
                })
            }
            TraceKind::Noted(node, Note::Suspects(peer)) => self.silence(past, *node, *peer),
            TraceKind::Noted(node, Note::Stored { key, before, .. }) => {
                stored(past, (*node).into(), *key, before.as_ref()?)
            }
            TraceKind::Sent(flight) => {
                let Envelope { from, message, .. } = &flight.envelope;
                stored(past, *from, message.key()?.id, message.record()?)
            }
            _ => None,
        }
    }

    /// Returns the time-out, or the last gossip message, that led `node` to suspect `peer` in this event.
    fn silence<'a>(&self, past: &'a [Self], node: NodeId, peer: NodeId) -> Option<&'a Self> {
        let trigger = find(past, self.cause?)?;
        if trigger.kind == TraceKind::Fired(node, Timer::Gossip) {
            let past = &past[..place(past, trigger.number)];
            let last = last_message(past, node, peer, |message| message.kind().is_background())?;
            // A gap in the numbers means that later gossip may have been thinned out.
            let since = past.len() - place(past, last.number);
            return (since == (trigger.number - last.number) as usize).then_some(last);
        }
        let mut step = past.iter().rev().take_while(|event| event.number > trigger.number);
        step.find(|event| match &event.kind {
            TraceKind::Noted(_, Note::Silent { replica, .. }) => replica.holder == peer,
            TraceKind::Noted(
                _,
                Note::Unheard { peer: silent, .. } | Note::ExchangeGivenUp(silent),
            ) => *silent == peer,
            _ => false,
        })
    }
}

/// Returns the numbers of the trace events that led to a coordinator's `decision`, oldest first.
fn answers(past: &[TraceEvent], node: NodeId, request: OpId, decision: &Note) -> Vec<u32> {
    let is_start = |event: &TraceEvent| match &event.kind {
        TraceKind::Invoked(asked, _) => asked.op == request,
        TraceKind::Noted(at, Note::Coordinates { request: asked, .. }) => {
            (*at, asked.op) == (node, request)
        }
        _ => false,
    };
    let is_met = matches!(decision, Note::QuorumMet { .. });
    let has_failed = matches!(decision, Note::QuorumFailed { .. });
    // A hint can satisfy a write at ANY, and "not found" can end a read, though neither counts toward the
    // quorum.
    let none_counted = matches!(decision, Note::QuorumMet { filled: 0, .. });
    let mut causes = Vec::new();
    for event in &past[past.iter().rposition(is_start).unwrap_or(0)..] {
        let (op, replica, is_cause) = match &event.kind {
            TraceKind::Delivered(flight) if flight.envelope.to == node.into() => {
                let Message::Confirmed { op, .. } = &flight.envelope.message else { continue };
                (op, None, is_met || has_failed)
            }
            TraceKind::Noted(at, note) if *at == node => match note {
                Note::Answered { op, replica, counts, .. }
                | Note::HeardDigest { op, replica, counts, .. } => {
                    (op, Some(replica), *counts || !is_met || none_counted)
                }
                Note::Mended { op, replica, .. } => (op, Some(replica), is_met || has_failed),
                Note::Silent { op, replica } | Note::Refused { op, replica } => {
                    (op, Some(replica), has_failed)
                }
                Note::SettlesFor { op, .. } => (op, None, is_met),
                Note::Hint { op: Some(op), fate: HintFate::Kept, .. } => (op, None, none_counted),
                // The coordinator discards earlier replies when it retries after a digest mismatch or a ring
                // change.
                Note::DigestsDiffer { op } if *op == request => {
                    causes.clear();
                    continue;
                }
                Note::GoesOn { op, kept, .. } if *op == request => {
                    causes.retain(|(_, from)| kept.iter().any(|kept| Some(kept) == *from));
                    continue;
                }
                _ => continue,
            },
            _ => continue,
        };
        if *op == request && is_cause {
            causes.push((event.number, replica));
        }
    }
    causes.into_iter().map(|(number, _)| number).collect()
}

/// Returns the latest event about a message between the two nodes, in either direction, for which `fits` is true.
fn last_message(
    past: &[TraceEvent],
    one: NodeId,
    other: NodeId,
    fits: impl Fn(&Message) -> bool,
) -> Option<&TraceEvent> {
    let ends = (one.into(), other.into());
    past.iter().rfind(|event| {
        event.flight().is_some_and(|flight| {
            let Envelope { from, to, message } = &flight.envelope;
            ((*from, *to) == ends || (*to, *from) == ends) && fits(message)
        })
    })
}

/// Returns the last event in `past` in which the node `holder` stored `copy` for the key `of`.
fn stored<'a>(
    past: &'a [TraceEvent],
    holder: Endpoint,
    of: KeyId,
    copy: &Record,
) -> Option<&'a TraceEvent> {
    past.iter().rfind(|event| match &event.kind {
        TraceKind::Noted(
            node,
            Note::Stored { key, record, .. } | Note::Expired { key, record, .. },
        ) => holder == (*node).into() && *key == of && **record == *copy,
        _ => false,
    })
}
