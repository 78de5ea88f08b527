//! Keeps the messages of a single leader's log in order, as MySQL's one connection to each follower does. A message that
//! would bring a follower a write which is still on its way waits for the message that carries that write. So neither a
//! resent write nor a later one overtakes a slow or held write.
//!
//! That covers each key. The follower itself orders the writes to different keys (`dynamo/node/log_order.rs`).

use super::{Event, World};
use crate::dynamo::ids::{Endpoint, KeyId, NodeId};
use crate::dynamo::message::{Envelope, Message, MessageKind, Purpose};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::sim::flight::{Flight, FlightId};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The writes to one key that one leader sends to one follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Stream {
    leader: NodeId,
    follower: NodeId,
    key: KeyId,
}

/// Returns the message's stream and its copy, if it carries an entry of a single leader's log.
fn log_entry(envelope: &Envelope) -> Option<(Stream, &Record)> {
    let Message::ReplicaPut { key, record, purpose: Purpose::Write | Purpose::Replay(_), .. } =
        &envelope.message
    else {
        return None;
    };
    let (Endpoint::Node(leader), Endpoint::Node(follower)) = (envelope.from, envelope.to) else {
        return None;
    };
    if record.log_position == 0 {
        return None;
    }
    Some((Stream { leader, follower, key: key.id }, record.as_ref()))
}

/// The log entries that followers haven't taken yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LogStreams {
    under_way: BTreeSet<(Stream, FlightId)>,
    /// The messages that have arrived, and wait for an earlier one.
    waiting: Vec<Rc<Flight>>,
}

impl LogStreams {
    pub fn add(&mut self, flight: &Flight) {
        if let Some((stream, _)) = log_entry(&flight.envelope) {
            self.under_way.insert((stream, flight.id));
        }
    }

    pub fn waiting(&self) -> impl Iterator<Item = &Rc<Flight>> {
        self.waiting.iter()
    }

    /// Removes and returns the waiting messages that match.
    pub fn take_waiting(&mut self, is_match: impl Fn(&Flight) -> bool) -> Vec<Rc<Flight>> {
        self.waiting.extract_if(.., |flight| is_match(flight)).collect()
    }

    /// Returns true if the message resends a write that already waits at the follower. A leader's retries would otherwise
    /// pile up there for as long as the delay lasts.
    pub fn is_redundant(&self, envelope: &Envelope) -> bool {
        let write = |envelope: &Envelope| {
            log_entry(envelope).map(|(stream, copy)| (stream, copy.log_position))
        };
        self.waiting.iter().any(|flight| {
            let kinds = [&flight.envelope, envelope].map(|it| it.message.kind());
            kinds == [MessageKind::Handoff; 2] && write(&flight.envelope) == write(envelope)
        })
    }
}

impl World {
    /// Makes an arriving message wait if it would overtake a write. Returns true if it waits. With manual delivery, the
    /// script decides the order.
    pub(super) fn wait_in_stream(&mut self, flight: &Rc<Flight>) -> bool {
        let waits = !self.is_manual() && self.writes_ahead_of(flight).next().is_some();
        if waits {
            self.log_streams.waiting.push(Rc::clone(flight));
        }
        waits
    }

    /// Lists the earlier messages, in flight or held, whose write `flight` would be the first to bring to the follower.
    fn writes_ahead_of(&self, flight: &Flight) -> impl Iterator<Item = &Rc<Flight>> {
        log_entry(&flight.envelope).into_iter().flat_map(move |(stream, copy)| {
            let earlier = (stream, FlightId(0))..(stream, flight.id);
            let ahead = self.log_streams.under_way.range(earlier);
            ahead.filter_map(|(_, id)| self.in_hand(*id)).filter(move |other| {
                let entry = log_entry(&other.envelope).map(|(_, entry)| entry);
                let entry = entry.filter(|it| it.log_position <= copy.log_position);
                let own = self.node(stream.follower);
                let own = own.and_then(|it| it.store().get(stream.key, Replica::own(it.id())));
                let is_new = |write| !own.is_some_and(|own| own.has_taken(write));
                other.drop_reason.is_none()
                    && entry.and_then(Record::last_taken).is_some_and(is_new)
            })
        })
    }

    /// Notes that a message was taken or lost. The messages that waited behind it arrive again.
    pub(super) fn leave_stream(&mut self, flight: &Flight) {
        let Some((stream, _)) = log_entry(&flight.envelope) else { return };
        self.log_streams.under_way.remove(&(stream, flight.id));
        let is_behind = |it: &Flight| log_entry(&it.envelope).is_some_and(|it| it.0 == stream);
        for behind in self.log_streams.take_waiting(is_behind) {
            self.queue.insert(self.now, Event::Flight(behind));
        }
    }

    /// Returns true if a held write blocks the leader's log, so that resending can't help the follower.
    pub(super) fn is_log_held(&self, leader: NodeId, follower: NodeId) -> bool {
        self.log_streams.waiting().any(|flight| {
            (flight.envelope.from, flight.envelope.to) == (leader.into(), follower.into())
                && self.writes_ahead_of(flight).any(|ahead| ahead.ends_at.is_none())
        })
    }
}
