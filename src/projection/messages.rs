//! Labels, roles and explanations for messages.

use super::trace_index::{RequestRecord, TraceIndex};
use crate::checked::narrow;
use crate::depiction::{FlightLabel, FlightRole, RequestKind, RequestOutcome};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::merkle::{Answer, TreeQuestion};
use crate::dynamo::message::{self, Envelope, ExchangeStep, Message, MessageKind, Purpose};
use crate::sim::names::Names;
use crate::text::terms::LOG_ENTRY;
use crate::text::{log, page};
use std::rc::Rc;

/// Returns the role that determines how a message is drawn.
pub fn role(message: &Message) -> FlightRole {
    match message {
        // A copy sent by a leaving node counts as a transfer, but is drawn as a write.
        Message::ReplicaPut { purpose: Purpose::Write | Purpose::Entrust(_), replica, .. } => {
            if replica.is_stand_in() {
                FlightRole::Hint
            } else {
                FlightRole::Request
            }
        }
        Message::ReplicaPutDone { purpose: Purpose::Entrust(_), .. } => FlightRole::Reply,
        _ => message.kind().role(),
    }
}

pub const fn outcome(outcome: message::Outcome) -> RequestOutcome {
    RequestOutcome::of(outcome)
}

pub fn label(index: &TraceIndex, names: &Names, envelope: &Envelope) -> FlightLabel {
    let kind_of =
        |op: OpId| index.operations.get(&op).map_or(RequestKind::Get, RequestRecord::kind);
    match envelope.message.without_relay() {
        Message::Request(request) => {
            let kind = kind_of(request.op);
            match envelope.from {
                Endpoint::Client(_) => FlightLabel::Client(kind),
                Endpoint::Node(_) => FlightLabel::Forward(kind),
            }
        }
        Message::Reply(reply) => {
            FlightLabel::ClientReply(kind_of(reply.op), outcome(reply.outcome))
        }
        Message::ReplicaPut { purpose: Purpose::Repair, .. } => FlightLabel::Repair,
        Message::ReplicaPut { purpose: Purpose::Replay(_), .. } if index.has_log() => {
            FlightLabel::Other(Rc::from(LOG_ENTRY))
        }
        Message::ReplicaPut { purpose: Purpose::Handoff | Purpose::Replay(_), .. } => {
            FlightLabel::Handoff
        }
        Message::ReplicaPut { purpose: Purpose::Write | Purpose::Entrust(_), replica, .. } => {
            if replica.is_stand_in() {
                FlightLabel::HintedPut(Rc::clone(names.node(replica.primary)))
            } else {
                FlightLabel::ReplicaPut
            }
        }
        Message::Paxos(message) if message.is_rejection() => {
            FlightLabel::Other(Rc::from(page::conditions::REJECTED))
        }
        Message::ReplicaPutDone { .. } => FlightLabel::Stored,
        Message::ReplicaGet { digest: false, .. } => FlightLabel::ReplicaGet,
        Message::ReplicaGetDone { record, .. } => {
            let siblings = record.as_ref().map_or(0, |record| record.siblings.len());
            FlightLabel::Copy(narrow(siblings))
        }
        Message::Compare { step, .. } => FlightLabel::Other(Rc::from(step_label(step))),
        other => FlightLabel::Other(Rc::from(other.kind().label())),
    }
}

/// Returns the label for an anti-entropy message.
fn step_label(step: &ExchangeStep) -> String {
    match step {
        ExchangeStep::Ask(TreeQuestion::Hash { level, index }) => log::hash_asked(*level, *index),
        ExchangeStep::Ask(TreeQuestion::Keys { leaf }) => log::keys_asked(*leaf),
        ExchangeStep::Answer(_, Answer::Hash(hash)) => log::short_hash(*hash),
        ExchangeStep::Answer(_, Answer::Keys(keys)) => log::keys_sent(keys.len()),
        ExchangeStep::Copy(_, record) => log::copy_sent(record.is_some()).to_owned(),
        ExchangeStep::CopyDone(_, record) => log::copy_merged(record.is_some()).to_owned(),
    }
}

/// Returns the node that the sender tried before this message's receiver, if any.
fn asked_before(operation: &RequestRecord, envelope: &Envelope) -> Option<NodeId> {
    let Endpoint::Node(to) = envelope.to else { return None };
    match envelope.from {
        Endpoint::Client(_) => operation.asked_before(to),
        Endpoint::Node(from) => operation.forwarded_before(from, to),
    }
}

/// Explains a replica write that isn't part of a client request.
fn why_kept(purpose: Purpose, is_stand_in: bool, from: &str, to: &str) -> Option<String> {
    Some(match purpose {
        Purpose::Entrust(_) if is_stand_in => log::why_entrust(from, to),
        Purpose::Handoff | Purpose::Replay(_) | Purpose::Entrust(_) => log::why_handoff(from, to),
        Purpose::Transfer => log::why_transfer(from, to),
        Purpose::CatchUp => log::why_catch_up(from, to),
        Purpose::Write | Purpose::Repair | Purpose::Commit(_) => return None,
    })
}

/// Explains why a message was sent.
pub fn why(index: &TraceIndex, names: &Names, envelope: &Envelope) -> Option<String> {
    let (from, to) = (names.endpoint(envelope.from), names.endpoint(envelope.to));
    let message = &envelope.message;
    match message {
        Message::ReplicaPut { purpose: Purpose::Replay(_), .. } if index.has_log() => {
            return Some(page::why_log_entry(from, to));
        }
        Message::ReplicaPut { op: None, purpose, replica, .. } => {
            return why_kept(*purpose, replica.is_stand_in(), from, to);
        }
        Message::Gossip(news) => {
            return Some(match news.kind() {
                MessageKind::StaleRing => log::why_refused(from, to),
                MessageKind::Ring => log::why_ring(from, to),
                _ => log::why_gossip(from, to),
            });
        }
        Message::Paxos(message) => return Some(log::conditions::why(&message.step, from, to)),
        Message::ReplicaPut { purpose: Purpose::Commit(_), .. } => {
            return Some(log::conditions::why_commit(from, to));
        }
        Message::ReplicaPutDone { .. } => return Some(log::why_stored(from, to)),
        Message::ReplicaGetDone { .. } => return Some(log::why_copy(from, to)),
        Message::ForwardAck { .. } => return Some(log::why_heard(from, to)),
        Message::LeaderAnnounce { leader, .. } if envelope.from != Endpoint::Node(*leader) => {
            return Some(log::why_follower_tells(from, to, names.node(*leader)));
        }
        Message::LeaderAnnounce { .. } => return Some(log::why_lead(from, to)),
        Message::LeaderAnnounceAck { .. } => return Some(log::why_lead_done(from, to)),
        Message::FollowRequest { .. } => return Some(log::why_follow(from, to)),
        Message::TakeOver { key, .. } => {
            return Some(log::why_take_over(from, to, names.key(key.id)));
        }
        Message::Promise { .. } => return Some(log::why_promise(from, to)),
        Message::Deposed { .. } => return Some(log::why_deposed(from, to)),
        Message::Confirm { .. } => return Some(log::why_confirm(from, to)),
        Message::Confirmed { .. } => return Some(log::why_confirmed(from, to)),
        Message::ReplicaDigest { .. } => return Some(log::why_digest(from, to)),
        Message::Compare { step, .. } => {
            let key = step.key().map_or("", |key| names.key(key.id));
            return Some(match step {
                ExchangeStep::Ask(_) => log::why_asked(from, to),
                ExchangeStep::Answer(..) => log::why_asked(to, from),
                ExchangeStep::Copy(..) => log::why_copy_sent(from, to, key),
                ExchangeStep::CopyDone(..) => log::why_copy_merged(from, to, key),
            });
        }
        _ => {}
    }
    why_of_request(index.operations.get(&message.op()?)?, names, envelope)
}

/// Explains a message that belongs to a client's request.
fn why_of_request(operation: &RequestRecord, names: &Names, envelope: &Envelope) -> Option<String> {
    let (from, to) = (names.endpoint(envelope.from), names.endpoint(envelope.to));
    let ask = operation.ask(names);
    Some(match &envelope.message {
        Message::Request(_) => match envelope.from {
            Endpoint::Client(_) => match asked_before(operation, envelope) {
                Some(before) => log::why_request_again(ask, names.node(before), to),
                None => log::why_request(ask, to),
            },
            Endpoint::Node(_) => match asked_before(operation, envelope) {
                Some(before) => log::why_forward_again(from, ask, names.node(before), to),
                None => log::why_forward(from, ask, to),
            },
        },
        Message::Reply(_) if matches!(envelope.to, Endpoint::Node(_)) => {
            log::why_refusal(from, ask, to)
        }
        Message::Reply(_) => log::why_reply(from, ask),
        Message::ReplicaPut { purpose: Purpose::Repair, .. } => log::why_repair(from, ask, to),
        Message::ReplicaPut { replica, .. } if replica.is_stand_in() => {
            log::why_hinted_write(from, to, names.node(replica.primary))
        }
        Message::Relay(relayed) if relayed.others.is_empty() => {
            log::why_passed_on(from, ask, names.node(relayed.coordinator), to)
        }
        Message::Relay(_) => log::why_across(from, ask, to),
        Message::Reap { .. } => log::why_reap(from, ask),
        Message::ReplicaGet { digest: true, .. } => log::why_digest_read(from, ask, to),
        Message::ReplicaPut { .. } => log::why_write(from, ask, to),
        Message::ReplicaGet { .. } => log::why_read(from, ask, to),
        _ => return None,
    })
}
