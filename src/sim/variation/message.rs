//! Replays a run with one message dropped or late. That shifts other messages, so a command that names one follows
//! its message rather than the clock.

use super::{IDLE_WAIT, Milestone, Stop, Variation};
use crate::dynamo::ids::OpId;
use crate::sim::command::Command;
use crate::sim::flight::{Flight, FlightId, Handling};
use crate::sim::history::{Cursor, History, Logged};
use crate::sim::port::Port;
use crate::sim::trace::{TraceEvent, TraceKind, place};
use crate::sim::world::World;
use crate::time::SimTime;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(crate) enum Fate {
    Dropped,
    After(Milestone),
}

/// The original's command about a message.
struct Order {
    logged: Logged,
    flight: Rc<Flight>,
}

/// What a variation still has to do with messages.
#[derive(Default)]
pub(super) struct Steering {
    held: Option<(FlightId, Milestone)>,
    /// Messages below this ID are the same in both runs.
    first_new: FlightId,
    /// Orders whose time hasn't come. They apply early if their message would get away.
    ahead: Vec<Order>,
    /// Orders whose time has come. They wait for their message to be sent.
    due: Vec<Order>,
    /// The commands that applied early.
    done: Vec<Cursor>,
}

impl Order {
    fn of(run: &History, logged: &Logged) -> Option<Self> {
        let flight = Rc::clone(run.world_at(logged.after).in_hand(named_message(logged)?)?);
        Some(Self { logged: logged.clone(), flight })
    }

    /// Returns true if its message travels by itself, and no earlier one could be mistaken for it.
    fn may_apply_early(&self, run: &History) -> bool {
        let name = |Flight { envelope: it, .. }: &Flight| {
            (it.from, it.to, it.message.op(), it.message.kind())
        };
        let trace = run.whole_trace();
        let mut earlier =
            trace[..place(trace, self.flight.event)].iter().filter_map(TraceEvent::flight);
        self.flight.ends_at.is_some() && !earlier.any(|it| name(it) == name(&self.flight))
    }

    fn command(&self, id: FlightId, now: SimTime) -> Command {
        match *self.logged.command {
            Command::Handle(_, Handling::Delay(until)) => {
                Command::Handle(id, Handling::Delay(now + until.since(self.logged.at)))
            }
            Command::Handle(_, handling) => Command::Handle(id, handling),
            Command::Drop(_) => Command::Drop(id),
            _ => Command::Deliver(id),
        }
    }
}

fn named_message(logged: &Logged) -> Option<FlightId> {
    match *logged.command {
        Command::Deliver(id) | Command::Drop(id) | Command::Handle(id, _) => Some(id),
        _ => None,
    }
}

impl Variation {
    /// Plays the rest of `run` on a new branch of `history`, which must have room for one. The two are the same up
    /// to `catch`, which comes from [`super::Journey::catch`].
    pub fn of_message(
        run: &History,
        mut history: History,
        catch: Stop,
        id: FlightId,
        fate: Fate,
    ) -> Self {
        history.seek(catch.cursor);
        history.leave_future();
        let rest = &run.commands()[history.commands().len()..];
        let port = Port::within(run, &history);
        let mut varied = Self::new(history, port);
        varied.stops.push(catch);
        varied.steering.first_new = varied.history.world().next_flight();
        let command = match fate {
            Fate::Dropped => Some(Command::Drop(id)),
            Fate::After(milestone) => {
                varied.steering.held = Some((id, milestone));
                // Manual delivery holds it anyway, and its files have no such step.
                (!run.world().is_manual()).then_some(Command::Handle(id, Handling::Hold))
            }
        };
        if let Some(command) = command {
            varied.history.act(catch.at, command);
        }
        varied.steer(catch.at);
        varied.repeat_all(run, rest, &|logged| named_message(logged) == Some(id));
        varied
    }

    /// Plays `rest`, which are the last commands of `run`, and ends as `run` does.
    pub(super) fn repeat_all(
        &mut self,
        run: &History,
        rest: &[Logged],
        is_overruled: &dyn Fn(&Logged) -> bool,
    ) {
        let order_of = |logged| Order::of(run, logged).filter(|_| !is_overruled(logged));
        self.steering.ahead =
            rest.iter().filter_map(order_of).filter(|it| it.may_apply_early(run)).collect();
        for logged in rest {
            if named_message(logged).is_none() && !is_overruled(logged) {
                self.repeat_step(run, logged);
                continue;
            }
            self.port.skip();
            if let Some(order) = order_of(logged) {
                self.repeat_order(run, order);
            }
        }
        self.end_like(run.edge_world());
    }

    fn repeat_step(&mut self, run: &History, logged: &Logged) {
        self.time_out_by_hand(run, logged);
        self.repeat(run, logged);
        if matches!(&self.steering.held, Some((_, Milestone::Fault(it))) if Rc::ptr_eq(it, &logged.command))
        {
            self.release();
        }
        self.steer(self.history.world().now());
    }

    fn repeat_order(&mut self, run: &History, order: Order) {
        let Logged { after, at, .. } = order.logged;
        // A message that was held on its own stays behind the replies that it followed. Any other may be just what
        // a request now needs.
        let at = if order.flight.due_at.is_some() {
            self.time_out_by_hand(run, &order.logged);
            self.reach(&run.world_at(after), at)
        } else {
            self.run_to(at + self.delay)
        };
        if !self.steering.done.contains(&after) {
            self.steering.ahead.retain(|it| it.logged.after != after);
            self.steering.due.push(order);
            self.steer(at);
        }
    }

    fn end_like(&mut self, original: &World) {
        if original.is_manual() {
            self.time_out_overdue(original);
        }
        self.reach(original, original.now());
        // Its milestone may not happen in this run.
        self.release();
        let now = self.history.world().now();
        self.steer(now);
        if original.is_quiet() || !original.faults().holds_all {
            self.run_until(now + IDLE_WAIT, &World::is_quiet);
        }
        // A saved run ends with all the events of its last instant.
        self.run_to(self.history.world().now());
    }

    /// Manual delivery has no timers, so a request that lacks its message would wait forever.
    fn time_out_by_hand(&mut self, run: &History, next: &Logged) {
        if self.history.world().is_manual() {
            self.time_out_overdue(&run.world_at(next.after));
        }
    }

    fn time_out_overdue(&mut self, original: &World) {
        let now = self.run_to(self.history.world().now());
        let in_time: Vec<OpId> = pending(original).filter_map(|op| self.port.op(op)).collect();
        for op in Vec::from_iter(pending(self.history.world())) {
            if !in_time.contains(&op) && pending(self.history.world()).any(|it| it == op) {
                self.history.act(now, Command::TimeOut(op));
                self.steer(now);
                self.run_to(now);
            }
        }
    }

    /// Simulates one event, and does what was waiting for it.
    pub(super) fn step(&mut self) -> bool {
        let (now, next) = (self.history.world().now(), self.history.next_at());
        if let Some((at, id)) = self.find(&self.steering.ahead, &|it| it.ends_at == next) {
            let order = self.steering.ahead.remove(at);
            self.steering.done.push(order.logged.after);
            return self.history.act(now, order.command(id, now));
        }
        let has_stepped = self.history.step();
        self.steer(self.history.world().now());
        has_stepped
    }

    /// Releases the changed message after its milestone, and applies the due orders whose message exists.
    fn steer(&mut self, now: SimTime) {
        loop {
            if self.steering.held.as_ref().is_some_and(|(_, it)| self.has_passed(it)) {
                self.release();
            }
            let Some((at, id)) = self.find(&self.steering.due, &|_| true) else { return };
            let order = self.steering.due.remove(at);
            self.history.act(now, order.command(id, now));
        }
    }

    fn release(&mut self) {
        let world = self.history.world();
        // A crash may have lost it.
        if let Some((id, _)) = self.steering.held.take()
            && world.in_hand(id).is_some()
        {
            self.history.act(world.now(), Command::Deliver(id));
        }
    }

    fn has_passed(&self, milestone: &Milestone) -> bool {
        let world = self.history.world();
        match milestone {
            Milestone::Reply(op) => {
                self.port.op(*op).is_some_and(|op| pending(world).all(|it| it != op))
            }
            Milestone::Arrival(flight) => {
                let mut latest =
                    self.history.trace().iter().rev().take_while(|it| it.at == world.now());
                latest.any(
                    |it| matches!(&it.kind, TraceKind::Delivered(own) if self.is_twin(flight, own)),
                )
            }
            Milestone::Fault(_) => false,
        }
    }

    /// Returns the index of the first order whose message can be caught and fits, and that message.
    fn find(&self, orders: &[Order], fits: &dyn Fn(&Flight) -> bool) -> Option<(usize, FlightId)> {
        let world = self.history.world();
        orders.iter().enumerate().find_map(|(at, order)| {
            let moving = world.flights().filter(|it| it.ends_at > Some(world.now()));
            let own = world
                .held()
                .chain(moving)
                .find(|it| self.is_twin(&order.flight, it) && fits(it))?;
            Some((at, own.id))
        })
    }

    fn is_twin(&self, original: &Flight, own: &Flight) -> bool {
        if original.id.min(own.id) < self.steering.first_new {
            return original.id == own.id;
        }
        let (one, other) = (&original.envelope, &own.envelope);
        (one.from, one.to, one.message.kind()) == (other.from, other.to, other.message.kind())
            && one.message.op().map(|op| self.port.op(op)) == other.message.op().map(Some)
    }
}

fn pending(world: &World) -> impl Iterator<Item = OpId> {
    world.clients().iter().flat_map(|client| client.pending.keys().copied())
}
