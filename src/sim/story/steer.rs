//! Plays the steps about single messages. An edit shifts the messages, so such a step follows its message rather than
//! the clock.

use super::name_lookup::NameLookup;
use super::play::Player;
use super::timing::{REPLY_WAIT, Start};
use super::{Blocker, NamedEnds, RecordedStep, Story, Target};
use crate::dynamo::message::MessageKind;
use crate::sim::command::Command;
use crate::sim::flight::{Flight, FlightId, Handling};
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::traffic::visit_of;
use crate::sim::translator::Incompatibility;
use crate::time::SimTime;

/// The pending story steps that act on a message in the network. Each list holds indexes into the story's steps.
pub(super) struct Steering {
    /// The steps whose time hasn't come. One applies early if its message is about to arrive or be lost.
    ahead: Vec<usize>,
    /// The steps that are due, but whose message hasn't been sent yet.
    due: Vec<usize>,
    /// The steps that wait for their message to be halfway to its receiver.
    midway: Vec<usize>,
}

impl Steering {
    pub fn of(story: &Story) -> Self {
        let is_early = |at: &usize| story.steps[*at].target().is_some_and(|it| it.can_catch_early);
        let ahead = (0..story.steps.len()).filter(is_early).collect();
        Self { ahead, due: Vec::new(), midway: Vec::new() }
    }

    /// Returns true if a step may have to apply before the next event.
    pub fn may_interrupt(&self) -> bool {
        !self.ahead.is_empty() || !self.midway.is_empty()
    }
}

impl Player<'_> {
    /// Queues the story's step at `index`, which acts on a message. The step applies once its message is sent. A
    /// `Start::Midway` step waits until the message is halfway there. A step that already applied early isn't queued again.
    pub fn order(&mut self, index: usize) {
        if self.story.steps[index].start == Start::Midway {
            self.steering.midway.push(index);
        } else if self.played.steps[index].command.is_none() {
            self.steering.ahead.retain(|it| *it != index);
            self.steering.due.push(index);
            self.steer();
        }
    }

    /// Simulates the next event, or applies a step that drops, delays or otherwise acts on a message before that event.
    /// Returns false if there's nothing left to do.
    pub fn step(&mut self) -> bool {
        let next = self.history.next_at();
        if let Some((at, id)) = self.find(&self.steering.ahead, &|it| it.ends_at == next) {
            let index = self.steering.ahead.remove(at);
            self.apply(index, id);
            return true;
        }
        if let Some((time, at, id)) = self.first_midway().filter(|it| Some(it.0) < next) {
            let index = self.steering.midway.remove(at);
            self.now = self.now.max(time);
            self.apply(index, id);
            return true;
        }
        let has_stepped = self.history.step();
        self.now = self.now.max(self.history.world().now());
        self.steer();
        has_stepped
    }

    /// Finds which of the steps in `midway` is due first. Such a step is due when its message is halfway to the receiver.
    /// Returns that time, the step's position in `midway`, and the message's ID.
    fn first_midway(&self) -> Option<(SimTime, usize, FlightId)> {
        let halfway = |(at, index): (usize, &usize)| {
            let (_, id) = self.find(&[*index], &|_| true)?;
            let flight = self.history.world().in_hand(id)?;
            let end = flight.ends_at.unwrap_or(flight.sent_at);
            Some((SimTime(flight.sent_at.as_us().midpoint(end.as_us())), at, id))
        };
        self.steering.midway.iter().enumerate().filter_map(halfway).min_by_key(|it| it.0)
    }

    /// Applies each step that is due, if the message that it acts on exists by now.
    pub fn steer(&mut self) {
        while let Some((at, id)) = self.find(&self.steering.due, &|_| true) {
            let index = self.steering.due.remove(at);
            self.apply(index, id);
        }
    }

    pub fn give_up_orders(&mut self) {
        for index in self.steering.due.drain(..).chain(self.steering.midway.drain(..)) {
            self.played.steps[index].blocker =
                Some(Blocker::Incompatible(Incompatibility::NoMessage));
        }
    }

    /// Runs the simulation until the message `racer` has arrived or can no longer arrive. `step` acts on another message,
    /// which must arrive after `racer`.
    pub fn await_arrival(&mut self, step: &RecordedStep, racer: &Target) {
        let is_over = |player: &Self| {
            let is_arrival = |event: &TraceEvent| matches!(&event.kind, TraceKind::Delivered(own) if player.is_counterpart(step, racer, own));
            let trace = player.history.trace().iter().rev();
            player.history.world().is_quiet()
                || trace.take_while(|it| it.at >= player.previous).any(is_arrival)
        };
        self.run_until(self.now + REPLY_WAIT, &is_over);
    }

    fn apply(&mut self, index: usize, id: FlightId) {
        let step = &self.story.steps[index];
        let command = match *step.command {
            Command::Handle(_, Handling::Delay(until)) => {
                // A typed delay adds to the message's own.
                let own = self.history.world().in_hand(id).and_then(|it| it.ends_at);
                let from = own.filter(|_| step.target().is_some_and(|it| it.typed.is_some()));
                let until = from.unwrap_or(self.now) + until.since(step.origin.at);
                Command::Handle(id, Handling::Delay(until))
            }
            Command::Handle(_, handling) => Command::Handle(id, handling),
            Command::Drop(_) => Command::Drop(id),
            _ => Command::Deliver(id),
        };
        self.played.steps[index] = self.act(command, None);
    }

    /// Finds the first of `steps` whose message is still in the network, held or moving. The message must also satisfy
    /// `fits`. Returns the step's position in `steps`, and the message.
    fn find(&self, steps: &[usize], fits: &dyn Fn(&Flight) -> bool) -> Option<(usize, FlightId)> {
        let world = self.history.world();
        steps.iter().enumerate().find_map(|(at, index)| {
            let step = &self.story.steps[*index];
            let target = step.target()?;
            let moving = world.flights().filter(|it| it.ends_at > Some(world.now()));
            let counterparts =
                world.held().chain(moving).filter(|it| self.is_counterpart(step, target, it));
            // Of several alike, it's the very same one if the run hasn't changed so far.
            let own = counterparts.min_by_key(|it| it.id != target.id).filter(|it| fits(it))?;
            Some((at, own.id))
        })
    }

    fn is_counterpart(&self, step: &RecordedStep, target: &Target, own: &Flight) -> bool {
        let (then, now, lookup) = (target.name, own.name(), NameLookup::new(step, &self.history));
        let own_op = own.envelope.message.op();
        let [from, to] = [then.from, then.to].map(|end| lookup.end(end).unwrap_or(end));
        if let Some(named) = target.typed {
            let request = target.request.and_then(|it| self.translator.op(it));
            // Whether a replica is asked for its copy or for a digest is the coordinator's choice.
            let is_read = then.kind == MessageKind::Get && now.kind == MessageKind::Digest;
            return (own_op.is_none() || own_op == request)
                && (then.kind == now.kind || is_read && named != NamedEnds::Both)
                && (named == NamedEnds::Receiver || from == now.from)
                && (named == NamedEnds::Sender || to == now.to);
        }
        let is_same_request = match target.op {
            Some(op) if visit_of(op).is_none() && target.request.is_some() => target
                .request
                .and_then(|it| self.translator.op(it))
                .is_some_and(|it| own_op == Some(it)),
            op => own_op == op,
        };
        is_same_request && then.kind == now.kind && (from, to) == (now.from, now.to)
    }
}
