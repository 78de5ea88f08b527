//! Looks ahead from the current state: which messages will be lost and when time-outs will fire. The
//! projection reads this instead of guessing.

use super::{Event, World};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId, OpId};
use crate::dynamo::node::Timer;
use crate::sim::flight::{Flight, FlightId, Loss};
use crate::sim::trace::Connection;
use crate::time::SimTime;
use std::rc::Rc;

/// The pending timers and time-outs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ahead {
    /// Node timers, in firing order.
    pub timers: Vec<(SimTime, NodeId, Timer)>,
    /// When each client request times out, as (deadline, client, request).
    pub patience: Vec<(SimTime, ClientId, OpId)>,
    /// Connection attempts in progress that will fail.
    pub connecting: Vec<Connection>,
}

impl Ahead {
    /// Returns when a node's timer fires, if it is pending.
    pub fn fires_at(&self, node: NodeId, timer: Timer) -> Option<SimTime> {
        let is_match = |(_, of, other): &&(SimTime, NodeId, Timer)| (*of, *other) == (node, timer);
        self.timers.iter().find(is_match).map(|(at, ..)| *at)
    }

    /// Returns when the client's current attempt times out, waiting for either a reply or a connection.
    pub fn gives_up_at(&self, client: ClientId, op: OpId) -> Option<SimTime> {
        let is_match = |(_, of, other): &&(SimTime, ClientId, OpId)| (*of, *other) == (client, op);
        let answer = self.patience.iter().find(is_match).map(|(at, ..)| *at);
        let connection = self.connects(Endpoint::Client(client), op);
        answer.into_iter().chain(connection.map(|one| one.until)).min()
    }

    /// Returns the endpoint's failing connection attempt for this operation, if any.
    pub fn connects(&self, from: Endpoint, op: OpId) -> Option<Connection> {
        self.connecting.iter().find(|one| one.from == from && one.op == op).copied()
    }
}

impl World {
    /// Collects the pending timers and time-outs. This scans the whole queue, so reuse the result.
    pub(crate) fn ahead(&self) -> Ahead {
        let mut ahead = Ahead::default();
        for due in self.queue.iter() {
            match &due.event {
                Event::Flight(_)
                | Event::Visit { .. }
                | Event::Reload { .. }
                | Event::JobDone(_)
                | Event::Wake
                | Event::WaitEnds => {}
                event if self.is_canceled(event) => {}
                Event::Timer { node, timer, .. } => ahead.timers.push((due.at, *node, *timer)),
                Event::ClientTimeout { client, op, .. } => {
                    ahead.patience.push((due.at, *client, *op))
                }
                Event::Unconnected { connection, .. } => ahead.connecting.push(**connection),
            }
        }
        ahead
    }

    /// Returns true if the client will try another node when its current attempt times out.
    pub(crate) fn asks_another_next(&self, ahead: &Ahead, client: ClientId, op: OpId) -> bool {
        match ahead.connects(Endpoint::Client(client), op) {
            Some(_) => self.can_ask_another(client, op),
            None => self.may_ask_another(client, op),
        }
    }

    /// Returns why an in-flight or held message will be lost if nothing changes.
    pub(crate) fn loss_ahead(&self, flight: &Flight) -> Option<Loss> {
        let (from, to) = (flight.envelope.from, flight.envelope.to);
        if flight.drop_reason.is_some() {
            return flight.drop_reason;
        }
        if self.faults.blocks(from, to) {
            return Some(Loss::Partition);
        }
        let is_down = matches!(to, Endpoint::Node(node) if self.is_down(node));
        is_down.then_some(Loss::Down)
    }

    /// Returns the unread messages: those at paused nodes, and log entries that wait for an earlier one.
    pub(crate) fn stalled(&self) -> impl Iterator<Item = &Rc<Flight>> {
        let backlogs = self.hosts.iter().flat_map(|host| host.backlog.iter());
        let unread = backlogs.filter_map(|event| match event {
            Event::Flight(flight) => Some(flight),
            _ => None,
        });
        unread.chain(self.log_streams.waiting())
    }

    /// Returns true if the message is a log entry that waits at its follower for an earlier one.
    pub(crate) fn waits_in_stream(&self, id: FlightId) -> bool {
        self.log_streams.waiting().any(|flight| flight.id == id)
    }
}
