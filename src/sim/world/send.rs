//! Sends messages. The link's random stream and the current faults decide each message's latency, loss and
//! duplication.

use super::{Event, World};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::Envelope;
use crate::sim::faults::LinkEffect;
use crate::sim::flight::{Flight, FlightId, Handling, Loss};
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::trace::{Trace, TraceKind};
use crate::sim::traffic::{FIRST_SHOPPER, is_shopper};
use crate::time::SimDuration;
use std::rc::Rc;

/// What the network does with a message.
enum Dispatch {
    /// The message is sent. Holds the delay until it arrives or is lost, the reason for any loss, and the delay of any
    /// duplicate.
    Flies(SimDuration, Option<Loss>, Option<SimDuration>),
    Waits,
}

impl World {
    pub(super) fn send(&mut self, envelope: Envelope, cause: u32, trace: &mut Trace) {
        if self.log_streams.is_redundant(&envelope) || self.repeats_late_copy(&envelope) {
            return;
        }
        match self.dispatch(&envelope) {
            Dispatch::Waits => self.launch(envelope, None, None, cause, trace),
            Dispatch::Flies(after, drop_reason, again) => {
                let copy = again.map(|after| (envelope.clone(), after));
                self.launch(envelope, Some(after), drop_reason, cause, trace);
                if let Some((envelope, after)) = copy {
                    self.launch(envelope, Some(after), None, cause, trace);
                }
            }
        }
    }

    fn launch(
        &mut self,
        envelope: Envelope,
        after: Option<SimDuration>,
        drop_reason: Option<Loss>,
        cause: u32,
        trace: &mut Trace,
    ) {
        let flight = Rc::new(Flight {
            id: FlightId(self.next_flight),
            envelope,
            sent_at: self.now,
            ends_at: after.map(|after| self.now + after),
            due_at: None,
            resumed: None,
            drop_reason,
            event: self.next_event,
        });
        self.next_flight += 1;
        self.log_streams.add(&flight);
        self.record(Some(cause), TraceKind::Sent(Rc::clone(&flight)), trace);
        match after {
            Some(after) => self.queue.insert(self.now + after, Event::Flight(flight)),
            None => {
                self.held.insert(flight.id, flight);
            }
        }
    }

    /// Ends `HoldAll` and sends the held messages under the current network conditions. Messages held
    /// individually or by a link rule stay held.
    pub(super) fn release_all(&mut self, cause: u32, trace: &mut Trace) {
        Rc::make_mut(&mut self.faults).holds_all = false;
        let waiting = self.held.values().filter(|flight| flight.due_at.is_none());
        let waiting: Vec<Rc<Flight>> = waiting.cloned().collect();
        for flight in waiting {
            if let Dispatch::Flies(after, drop_reason, again) = self.dispatch(&flight.envelope) {
                let flight = Flight { drop_reason, ..(*flight).clone() };
                let ends_at = Some(self.now + after);
                self.reschedule(&flight, ends_at, None, Handling::Release, cause, trace);
                if let Some(after) = again {
                    self.launch(flight.envelope, Some(after), None, cause, trace);
                }
            }
        }
    }

    fn dispatch(&mut self, envelope: &Envelope) -> Dispatch {
        let kind = envelope.message.kind();
        let (from, to) = (envelope.from, envelope.to);
        let Some(network) = self.network.as_deref() else {
            let now = Dispatch::Flies(SimDuration::ZERO, None, None);
            return if kind.is_immediate_if_manual() { now } else { Dispatch::Waits };
        };
        let effect = self.faults.effect(from, to, kind);
        if self.faults.holds_with(from, to, kind, effect) {
            return Dispatch::Waits;
        }
        if from == to {
            return Dispatch::Flies(SimDuration::ZERO, None, None);
        }
        let blocked = self.faults.blocks(from, to);
        let (longer, drops) = match effect {
            Some(LinkEffect::Delay(longer)) => (*longer, false),
            effect => (SimDuration::ZERO, effect == Some(&LinkEffect::Drop)),
        };
        let latency = match &network.remote_latency {
            Some(far) if self.are_apart(from, to) => far,
            _ => network.local_latency(from, to),
        };
        let links = match (from, &mut self.shop) {
            (Endpoint::Node(node), _) => Rc::make_mut(&mut self.hosts[usize::from(node.0)].links),
            (Endpoint::Client(client), Some(shop)) if is_shopper(client) => &mut shop.links,
            (Endpoint::Client(client), _) => {
                Rc::make_mut(&mut self.client_links[usize::from(client.0)])
            }
        };
        let new_stream = || Stream::new(self.seed, StreamPurpose::Link(number(from), number(to)));
        let stream = links.entry(number(to)).or_insert_with(new_stream);
        let travel = self.faults.conditions_at((from, to), kind, network, latency);
        let lag = self.faults.lag_of(envelope).unwrap_or_default();
        let after = travel.latency.draw(stream) + longer + lag;
        let lost = travel.loss.draw(stream);
        let again = if travel.duplicate.draw(stream) {
            Some(travel.latency.draw(stream) + lag)
        } else {
            None
        };
        let drop_reason = if blocked {
            Some(Loss::Partition)
        } else if drops {
            Some(Loss::Dropped)
        } else {
            lost.then_some(Loss::Chance)
        };
        // A lost message disappears halfway, so the user can see it happen.
        let until =
            if drop_reason.is_some() { SimDuration::from_us(after.as_us() / 2) } else { after };
        Dispatch::Flies(until, drop_reason, again)
    }
}

/// Returns a unique number for an endpoint: even for nodes, odd for clients. All shoppers share one.
fn number(endpoint: Endpoint) -> u32 {
    match endpoint {
        Endpoint::Node(node) => u32::from(node.0) * 2,
        Endpoint::Client(client) => u32::from(client.min(FIRST_SHOPPER).0) * 2 + 1,
    }
}
