//! Logs anti-entropy exchanges.

use super::{EventContext, TraceIndex};
use crate::depiction::{Importance, LandmarkKind};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::{Message, MessageKind};
use crate::dynamo::note::Note;
use crate::limits::KEYS_NAMED_MAX;
use crate::sim::trace::TraceKind;
use crate::text::log;
use crate::text::page::ring::Errand;
use std::rc::Rc;

impl TraceIndex {
    pub(super) fn on_exchange(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        peer: NodeId,
        note: &Note,
    ) {
        if matches!(note, Note::Compares(_)) {
            if context.cause().is_some_and(|it| matches!(it.kind, TraceKind::Fired(..))) {
                self.routine_exchanges.insert(node);
            } else {
                self.routine_exchanges.remove(&node);
            }
        }
        // Rounds that find nothing would push everything else out of the log.
        let is_routine = self.routine_exchanges.contains(&node);
        let unless_routine = |usual| if is_routine { Importance::Detail } else { usual };
        let (node, peer) = (context.node(node), context.node(peer));
        let (importance, text) = match note {
            Note::Compares(_) => (unless_routine(Importance::Step), log::compares(node, peer)),
            Note::HashesDiffer { level, index, .. } => {
                (Importance::Detail, log::hashes_differ(node, peer, *level, *index))
            }
            Note::StreamsLeaves { keys, .. } => {
                (Importance::Step, log::streams_leaves(node, peer, *keys))
            }
            Note::KeysDiffer { keys, .. } if keys.is_empty() => {
                (unless_routine(Importance::Outcome), log::agree(node, peer))
            }
            Note::KeysDiffer { keys, .. } if keys.len() > KEYS_NAMED_MAX => {
                self.mended_in_bulk.extend(keys.iter());
                (Importance::Step, log::many_keys_differ(node, peer, keys.len()))
            }
            Note::ExchangeDone { keys, .. } if *keys as usize > KEYS_NAMED_MAX => {
                let text = log::exchange_done(node, peer, *keys);
                return self.push_landmark(
                    context,
                    Importance::Outcome,
                    LandmarkKind::Repaired,
                    text,
                );
            }
            Note::KeysDiffer { keys, .. } => {
                keys.iter().for_each(|key| _ = self.mended_in_bulk.remove(key));
                let keys: Vec<&Rc<str>> = keys.iter().map(|key| context.names.key(*key)).collect();
                (Importance::Step, log::keys_differ(node, peer, &keys))
            }
            Note::ExchangeDone { keys, .. } => {
                (Importance::Outcome, log::exchange_done(node, peer, *keys))
            }
            _ => (unless_routine(Importance::Outcome), log::exchange_given_up(node, peer)),
        };
        self.push_line(context, importance, text);
    }
}

impl EventContext<'_> {
    /// Returns the sender of the anti-entropy message that caused this event, if one did.
    pub(super) fn exchange_peer(&self) -> Option<Endpoint> {
        let TraceKind::Delivered(flight) = &self.cause()?.kind else { return None };
        matches!(flight.envelope.message, Message::Compare { .. }).then_some(flight.envelope.from)
    }

    /// Returns the sender of the hint or the resent write that caused this event, if one did.
    pub(super) fn handoff_sender(&self) -> Option<Endpoint> {
        let envelope = &self.cause()?.flight()?.envelope;
        (envelope.message.kind() == MessageKind::Handoff).then_some(envelope.from)
    }

    /// Returns the kind of repair whose message caused this event.
    pub(super) fn repair(&self) -> Option<Errand> {
        match self.cause()?.flight()?.envelope.message.kind() {
            MessageKind::Handoff => Some(Errand::Handoff),
            MessageKind::Repair => Some(Errand::ReadRepair),
            MessageKind::AntiEntropy | MessageKind::AntiEntropyReply => Some(Errand::AntiEntropy),
            _ => None,
        }
    }
}
