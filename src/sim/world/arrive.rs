//! Message arrival: a message is delivered, queued as a job, kept at a paused node, or lost.

use super::{Event, Health, World};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::dynamo::message::{ClientReply, Message};
use crate::dynamo::node::Input;
use crate::dynamo::note::Reason;
use crate::sim::flight::{Flight, Loss};
use crate::sim::job::Work;
use crate::sim::trace::{Trace, TraceKind};
use crate::sim::traffic::is_shopper;
use std::rc::Rc;

impl World {
    pub(super) fn arrive(&mut self, flight: &Rc<Flight>, trace: &mut Trace) {
        let (from, to) = (flight.envelope.from, flight.envelope.to);
        if let Some(loss) = flight.drop_reason {
            return self.lose(flight, loss, trace);
        }
        if self.faults.blocks(from, to) {
            return self.lose(flight, Loss::Partition, trace);
        }
        match to {
            Endpoint::Node(node) => self.arrive_at_node(node, flight, trace),
            Endpoint::Client(client) => self.arrive_at_client(client, flight, trace),
        }
    }

    fn arrive_at_node(&mut self, node: NodeId, flight: &Rc<Flight>, trace: &mut Trace) {
        let Some(host) = self.hosts.get_mut(usize::from(node.0)) else { return };
        match host.health {
            Health::Down => self.lose_to_crash(flight, node, trace),
            Health::Paused => {
                Rc::make_mut(&mut host.backlog).push(Event::Flight(Rc::clone(flight)));
            }
            Health::Up => {
                if self.wait_in_stream(flight) {
                    return;
                }
                self.leave_stream(flight);
                let host = &self.hosts[usize::from(node.0)];
                // A queue that outlasts its capacity keeps its order.
                if (self.cluster.capacity_of(node).is_some() || !host.jobs.is_empty())
                    && let Some(kind) = host.jobs.kind_of(&flight.envelope.message)
                {
                    let work = Work::Message(Rc::clone(flight));
                    return self.enqueue(node, work, kind, flight.event, trace);
                }
                self.deliver(node, flight, trace);
            }
        }
    }

    #[inline]
    pub(super) fn deliver(&mut self, node: NodeId, flight: &Rc<Flight>, trace: &mut Trace) {
        let kind = TraceKind::Delivered(Rc::clone(flight));
        let cause = self.record(Some(flight.event), kind, trace);
        self.run_node(node, Input::Delivered(&flight.envelope), cause, trace);
    }

    fn arrive_at_client(&mut self, client: ClientId, flight: &Rc<Flight>, trace: &mut Trace) {
        let kind = TraceKind::Delivered(Rc::clone(flight));
        let cause = self.record(Some(flight.event), kind, trace);
        match &flight.envelope.message {
            Message::Reply(reply) => self.answer(client, reply, cause, trace),
            _ => self.run_node(
                NodeId::of_client(client),
                Input::Delivered(&flight.envelope),
                cause,
                trace,
            ),
        }
    }

    pub(super) fn answer(
        &mut self,
        client: ClientId,
        reply: &Rc<ClientReply>,
        cause: u32,
        trace: &mut Trace,
    ) {
        let now = self.now;
        let Some(state) = self.client_mut(client) else { return };
        if let Some(request) = state.pending.get(&reply.op).map(|it| Rc::clone(&it.request)) {
            state.end_write(&request, now);
        }
        let asked = is_shopper(client).then(|| Some(state.pending.get(&reply.op)?.asked));
        let awaited = state.take(reply);
        let kind = TraceKind::Answered(client, Rc::clone(reply), awaited);
        let cause = self.record(Some(cause), kind, trace);
        if let Some(node) = asked.flatten().filter(|_| awaited) {
            self.continue_visit((reply.op, node), Some(reply), cause, trace);
        }
    }

    pub(super) fn lose_to_crash(&mut self, flight: &Rc<Flight>, node: NodeId, trace: &mut Trace) {
        let event = self.next_event;
        self.lose(flight, Loss::Down, trace);
        trace.give_reason(event, Reason::Down(node));
    }

    pub(super) fn lose(&mut self, flight: &Rc<Flight>, loss: Loss, trace: &mut Trace) {
        self.leave_stream(flight);
        #[cfg(test)]
        if crate::dynamo::planted::Fault::HidesLostMessages.is_planted() {
            return;
        }
        self.record(Some(flight.event), TraceKind::Lost(Rc::clone(flight), loss), trace);
    }
}
