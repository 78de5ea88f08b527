//! Processes the next event, runs the node that it concerns, and executes that node's effects.

use super::queue::Due;
use super::{Event, Health, World};
use crate::dynamo::capacity::JobKind;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId, OpId};
use crate::dynamo::message::{Envelope, Message};
use crate::dynamo::node::{Effect, Input, Timer};
use crate::dynamo::note::Reason;
use crate::sim::job::Work;
use crate::sim::trace::{Trace, TraceKind};
use crate::sim::traffic::Shop;
use crate::time::SimTime;
use std::rc::Rc;

impl World {
    /// Processes the next event and returns its time, or `None` if no events are left.
    pub(crate) fn step(&mut self, trace: &mut Trace) -> Option<SimTime> {
        loop {
            let Due { at, event } = self.queue.pop()?;
            if self.is_canceled(&event) {
                continue;
            }
            self.now = self.now.max(at);
            self.steps += 1;
            match self.wait {
                Some(_) => self.process_in_wait(event, trace),
                None => self.process(event, trace),
            }
            self.count_losses();
            return Some(self.now);
        }
    }

    /// Returns true if `event` is a timer or time-out that is no longer needed.
    pub(super) fn is_canceled(&self, event: &Event) -> bool {
        match event {
            Event::Flight(_) | Event::Reload { .. } | Event::JobDone(_) => false,
            Event::Wake | Event::WaitEnds => false,
            Event::Visit { opening } => self.shop().and_then(Shop::opening) != Some(*opening),
            Event::Timer { node, timer, .. } if node.client().is_some() => {
                self.node(*node).is_none_or(|node| !node.awaits(*timer))
            }
            Event::Timer { node, incarnation, timer, .. } => {
                self.hosts.get(usize::from(node.0)).is_none_or(|host| {
                    host.incarnation != *incarnation
                        || host.health == Health::Down
                        || !host.node.awaits(*timer)
                })
            }
            Event::ClientTimeout { client, op, attempt, .. } => {
                !self.is_trying(*client, *op, u32::from(*attempt))
            }
            Event::Unconnected { connection, count, .. } => match connection.from {
                Endpoint::Client(client) => !self.is_trying(client, connection.op, *count),
                Endpoint::Node(node) => self
                    .hosts
                    .get(usize::from(node.0))
                    .is_none_or(|host| host.incarnation != *count),
            },
        }
    }

    /// Returns true if the client is still on this attempt.
    pub(super) fn is_trying(&self, client: ClientId, op: OpId, attempt: u32) -> bool {
        let pending = self.pending(client, op);
        pending.is_some_and(|pending| u32::from(pending.request.attempt) == attempt)
    }

    pub(super) fn process(&mut self, event: Event, trace: &mut Trace) {
        match event {
            Event::Flight(flight) => self.arrive(&flight, trace),
            Event::Visit { opening } => self.begin_visit(opening, trace),
            Event::Reload { visit, event } => self.reload(visit, event, trace),
            Event::JobDone(node) => self.end_job(node, trace),
            Event::Wake => self.wait.iter_mut().for_each(|wait| wait.stir(self.now)),
            Event::WaitEnds => self.end_wait(trace),
            Event::Timer { node, event: cause, timer, .. } => {
                let at = usize::from(node.0);
                if self.hosts.get(at).is_some_and(|host| host.health == Health::Paused) {
                    let incarnation = self.hosts[at].incarnation;
                    let waiting = Event::Timer { node, incarnation, timer, event: cause };
                    return Rc::make_mut(&mut self.hosts[at].backlog).push(waiting);
                }
                let fired = self.record(cause, TraceKind::Fired(node, timer), trace);
                let input = match timer {
                    Timer::Gossip => Input::Gossip(self.hosts[at].gossip_stream.next_u128()),
                    _ => Input::Fired(timer),
                };
                self.run_node(node, input, fired, trace);
                if timer == Timer::Gossip {
                    self.drop_silent_joiners(node, fired, trace);
                }
            }
            Event::ClientTimeout { client, op, event: cause, .. } => {
                self.attempt_timed_out(client, op, cause, trace);
            }
            Event::Unconnected { connection, count, event } => {
                if let Endpoint::Node(node) = connection.from
                    && self.hosts[usize::from(node.0)].health == Health::Paused
                {
                    let backlog = &mut self.hosts[usize::from(node.0)].backlog;
                    let waiting = Event::Unconnected { connection, count, event };
                    return Rc::make_mut(backlog).push(waiting);
                }
                self.not_connected(*connection, event, trace);
            }
        }
    }

    /// Runs a node on one input and executes its effects.
    pub(super) fn run_node(
        &mut self,
        node: NodeId,
        input: Input<'_>,
        cause: u32,
        trace: &mut Trace,
    ) {
        let mut effects = std::mem::take(&mut trace.effects);
        let (mut incarnation, mut published) = (0, Vec::new());
        if let Some(host) = self.hosts.get_mut(usize::from(node.0)) {
            Rc::make_mut(&mut host.node).step(self.now, &self.cluster, input, &mut effects);
            incarnation = host.incarnation;
        } else if let Some(client) = node.client() {
            self.step_client(client, input, &mut effects);
        }
        for effect in effects.0.drain(..) {
            match effect {
                // A client's own coordinator needs no message to reply.
                Effect::Send(Envelope {
                    from: Endpoint::Client(client),
                    message: Message::Reply(reply),
                    ..
                }) => {
                    self.answer(client, &reply, cause, trace);
                }
                Effect::Send(envelope) => self.send(envelope, cause, trace),
                Effect::HandOn(request, to, patience) => {
                    self.forward(node, request, to, patience, cause, trace);
                }
                Effect::SetTimer(timer, after) => {
                    let event = Event::Timer { node, incarnation, timer, event: Some(cause) };
                    self.schedule(after, event);
                }
                Effect::BackOff(op) => self.back_off(node, op, cause),
                Effect::Queue(write) => {
                    self.enqueue(node, Work::Own(write), JobKind::Write, cause, trace);
                }
                Effect::Publish(view) => published.push(view),
                Effect::Note { note, reason } => {
                    let event = self.record(Some(cause), TraceKind::Noted(node, note), trace);
                    if let Some(reason) = reason {
                        trace.give_reason(event, reason);
                    }
                }
                Effect::HidTombstone => {
                    trace.give_reason(self.next_event - 1, Reason::TombstoneExpired);
                }
            }
        }
        trace.effects = effects;
        // Publishing can re-enter this node, so finish its other effects first.
        for view in &published {
            self.publish(view, cause, trace);
        }
        self.notice_view(node, cause, trace);
    }
}
