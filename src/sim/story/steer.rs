//! Plays the steps about single messages. An edit shifts the messages, so such a step follows its message rather than
//! the clock.

use super::cast::Cast;
use super::play::Player;
use super::timing::REPLY_WAIT;
use super::{Hindrance, Step, Story, Target};
use crate::sim::command::Command;
use crate::sim::flight::{Flight, FlightId, Handling};
use crate::sim::port::Misfit;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::traffic::visit_of;

/// The steps about messages that have yet to apply, by their index.
pub(super) struct Steering {
    /// Their time hasn't come. They apply early if their message would get away.
    ahead: Vec<usize>,
    /// Their time has come. They wait for their message to be sent.
    due: Vec<usize>,
}

impl Steering {
    pub fn of(story: &Story) -> Self {
        let is_early = |at: &usize| story.steps[*at].target().is_some_and(|it| it.can_catch_early);
        Self { ahead: (0..story.steps.len()).filter(is_early).collect(), due: Vec::new() }
    }
}

impl Player<'_> {
    /// Makes a step about a message due, unless it applied early.
    pub fn order(&mut self, index: usize) {
        if self.played.steps[index].command.is_none() {
            self.steering.ahead.retain(|it| *it != index);
            self.steering.due.push(index);
            self.steer();
        }
    }

    /// Simulates one event, and does what was waiting for it. Returns false if there's none.
    pub fn step(&mut self) -> bool {
        let next = self.history.next_at();
        if let Some((at, id)) = self.find(&self.steering.ahead, &|it| it.ends_at == next) {
            let index = self.steering.ahead.remove(at);
            self.apply(index, id);
            return true;
        }
        let has_stepped = self.history.step();
        self.now = self.now.max(self.history.world().now());
        self.steer();
        has_stepped
    }

    /// Applies the due steps whose message exists.
    pub fn steer(&mut self) {
        while let Some((at, id)) = self.find(&self.steering.due, &|_| true) {
            let index = self.steering.due.remove(at);
            self.apply(index, id);
        }
    }

    pub fn give_up_orders(&mut self) {
        for index in std::mem::take(&mut self.steering.due) {
            self.played.steps[index].hindrance = Some(Hindrance::Unfit(Misfit::NoMessage));
        }
    }

    /// Runs until the message that a step's own raced with has arrived, or can't arrive anymore.
    pub fn await_arrival(&mut self, step: &Step, racer: &Target) {
        let is_over = |player: &Self| {
            let is_arrival = |event: &TraceEvent| matches!(&event.kind, TraceKind::Delivered(own) if player.is_twin(step, racer, own));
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
                Command::Handle(id, Handling::Delay(self.now + until.since(step.origin.at)))
            }
            Command::Handle(_, handling) => Command::Handle(id, handling),
            Command::Drop(_) => Command::Drop(id),
            _ => Command::Deliver(id),
        };
        self.played.steps[index] = self.act(command, None);
    }

    /// Returns the place of the first of these steps whose message can be caught and fits, and that message.
    fn find(&self, steps: &[usize], fits: &dyn Fn(&Flight) -> bool) -> Option<(usize, FlightId)> {
        let world = self.history.world();
        steps.iter().enumerate().find_map(|(at, index)| {
            let step = &self.story.steps[*index];
            let target = step.target()?;
            let moving = world.flights().filter(|it| it.ends_at > Some(world.now()));
            let twins = world.held().chain(moving).filter(|it| self.is_twin(step, target, it));
            // Of several alike, it's the very same one if the run hasn't changed so far.
            let own = twins.min_by_key(|it| it.id != target.id).filter(|it| fits(it))?;
            Some((at, own.id))
        })
    }

    fn is_twin(&self, step: &Step, target: &Target, own: &Flight) -> bool {
        let (then, now, cast) = (target.name, own.name(), Cast::new(step, &self.history));
        let own_op = own.envelope.message.op();
        let is_same_request = match target.op {
            Some(op) if visit_of(op).is_none() && target.request.is_some() => {
                target.request.and_then(|it| self.port.op(it)).is_some_and(|it| own_op == Some(it))
            }
            op => own_op == op,
        };
        is_same_request
            && then.kind == now.kind
            && [then.from, then.to].map(|end| cast.end(end).unwrap_or(end)) == [now.from, now.to]
    }
}
