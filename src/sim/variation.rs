//! Replays a run with extra commands. A step that came after a client's reply still waits for that reply, so
//! that a slower quorum doesn't turn "then" into "meanwhile".

mod journey;
mod message;
mod premise;

pub(crate) use journey::{Journey, Milestone};
pub(crate) use message::Fate;
pub(crate) use premise::Premise;

use super::command::Command;
use super::history::{Cursor, History, Logged};
use super::port::{Misfit, Port, Rules};
use super::world::{Health, RECOVERY_MAX, World};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::time::{SimDuration, SimTime};
use message::Steering;
use std::rc::Rc;

/// How long a step waits for replies. Every preset's time-outs are shorter.
const REPLY_WAIT: SimDuration = SimDuration::from_ms(180_000);
/// How long the end waits for repairs and transfers, which a dead node can hold up for good.
const IDLE_WAIT: SimDuration = SimDuration::from_ms(1_000);
const WAIT_STEPS_MAX: usize = 50_000;

/// A position in a run. Many steps can share a time, and time passes between steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Stop {
    pub at: SimTime,
    pub cursor: Cursor,
}

impl Stop {
    pub fn before(logged: &Logged) -> Self {
        Self { at: logged.at, cursor: logged.after }
    }

    pub fn at_edge(run: &History) -> Self {
        Self { at: run.edge_world().now(), cursor: run.edge() }
    }
}

/// A command to add to the run.
#[derive(Clone, Debug)]
pub(crate) struct Insertion {
    /// The index of the stop at which it's due.
    pub stop: usize,
    command: Rc<Command>,
    /// It waits until this many nodes exist, because it may name one that joins later.
    nodes: usize,
}

impl Insertion {
    /// Returns false for requests, and for commands that belong to one moment or message.
    pub fn can_move(command: &Command) -> bool {
        use Command::{
            Deliver, Drop, Finish, Handle, HoldAll, Invoke, ReleaseAll, Restore, TimeOut, Wait,
        };
        !matches!(
            command,
            Invoke(_)
                | Deliver(_)
                | Drop(_)
                | Handle(..)
                | TimeOut(_)
                | Finish(_)
                | Restore(_)
                | HoldAll
                | ReleaseAll
                | Wait(_)
        )
    }

    /// Returns the clock that this sets. It holds for the whole run, because a timestamp outlives the clock that
    /// gave it.
    pub fn clock(&self) -> Option<Endpoint> {
        if let Command::Skew(clock, _) = *self.command { Some(clock) } else { None }
    }

    /// Returns true if the other one would never take effect. A policy replaces the whole of the one before it.
    pub fn overrides(&self, other: &Self) -> bool {
        (self.stop, self.nodes) == (other.stop, other.nodes)
            && matches!((&*self.command, &*other.command), (Command::Set(_), Command::Set(_)))
    }

    pub fn new(stop: usize, run: &History, logged: &Logged) -> Self {
        let all = run.world_at(logged.after).hosts().len();
        let nodes = match &*logged.command {
            Command::Crash(nodes)
            | Command::Kill(nodes)
            | Command::Restart(nodes)
            | Command::Pause(nodes)
            | Command::Resume(nodes) => {
                nodes.iter().map(|node| usize::from(node.0) + 1).max().unwrap_or(0)
            }
            Command::Set(policy) => all.min(policy.quorum.n.into()),
            Command::Skew(Endpoint::Node(node), _) => usize::from(node.0) + 1,
            Command::Network(_) | Command::Traffic(_) | Command::Skew(..) => 0,
            _ => all,
        };
        Self { stop, command: Rc::clone(&logged.command), nodes }
    }
}

/// A step that couldn't be done as written.
#[derive(Clone, Debug)]
pub(crate) struct Deviation {
    /// The index of the last stop before it.
    pub stop: usize,
    pub command: Rc<Command>,
    pub hindrance: Hindrance,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Hindrance {
    /// The request went to another coordinator. In every other case, the step was skipped.
    Rerouted {
        from: NodeId,
        to: NodeId,
    },
    NotRunning(NodeId),
    /// The cluster is in that state already.
    Done,
    NoSiblings,
    Unfit,
}

pub(crate) struct Variation {
    pub history: History,
    /// One for each of the original's stops.
    pub stops: Vec<Stop>,
    pub deviations: Vec<Deviation>,
    /// The time that passed after the inserted restarts and heals, until the cluster had recovered.
    pub recovery: SimDuration,
    /// How much later than the original it runs.
    delay: SimDuration,
    waiting: Vec<Insertion>,
    port: Port,
    steering: Steering,
}

impl Variation {
    fn new(history: History, port: Port) -> Self {
        Self {
            history,
            stops: Vec::new(),
            deviations: Vec::new(),
            recovery: SimDuration::ZERO,
            delay: SimDuration::ZERO,
            waiting: Vec::new(),
            port,
            steering: Steering::default(),
        }
    }

    /// The last of `stops` is the run's end.
    pub fn play(run: &History, preset: &str, stops: &[Stop], insertions: &[Insertion]) -> Self {
        let port = Port::new(run, Rules::new(preset, preset), &[]);
        let mut varied = Self { waiting: insertions.to_vec(), ..Self::new(run.restarted(), port) };
        varied.set_clocks();
        let mut commands = run.commands().iter().peekable();
        for stop in stops {
            while let Some(logged) = commands.next_if(|logged| logged.after < stop.cursor) {
                let is_overruled = matches!(*logged.command, Command::Skew(clock, _)
                    if insertions.iter().any(|it| it.clock() == Some(clock)));
                if is_overruled {
                    varied.port.skip();
                } else {
                    varied.repeat(run, logged);
                }
            }
            let at = varied.reach(&run.world_at(stop.cursor), stop.at);
            let at = varied.insert(varied.stops.len(), at);
            varied.stops.push(Stop { at, cursor: varied.history.cursor() });
        }
        if run.edge_world().is_quiet() {
            let last = varied.history.world().now() + IDLE_WAIT;
            varied.run_until(last, &World::is_quiet);
        }
        let end = Stop::at_edge(&varied.history);
        varied.stops.pop();
        varied.stops.iter_mut().for_each(|stop| *stop = end.min(*stop));
        varied.stops.push(end);
        varied
    }

    fn repeat(&mut self, run: &History, logged: &Logged) {
        let original = run.world_at(logged.after);
        let (at, remarks) = (self.reach(&original, logged.at), self.port.remarks.len());
        let translated = self.port.translate(run, &self.history);
        let Some(stop) = self.stops.len().checked_sub(1) else {
            self.history.act(at, Command::clone(&logged.command));
            return;
        };
        let hindrance = match translated {
            // What was in the way in the original is part of its story.
            Some(command) if hindrance(&command, &original).is_some() => {
                self.act(at, command, None)
            }
            Some(command) => self.attempt(at, command),
            None => self.port.remarks.get(remarks).map(|it| {
                if it.misfit == Misfit::NoSiblings {
                    Hindrance::NoSiblings
                } else {
                    Hindrance::Unfit
                }
            }),
        };
        self.deviations.extend(hindrance.map(|hindrance| Deviation {
            stop,
            command: Rc::clone(&logged.command),
            hindrance,
        }));
        self.insert(stop, at);
    }

    /// Sets the inserted clocks before anything else happens, unless their node joins later.
    fn set_clocks(&mut self) {
        let nodes = self.history.world().hosts().len();
        let is_due = |it: &mut Insertion| it.clock().is_some() && it.nodes <= nodes;
        for insertion in self.waiting.extract_if(.., is_due) {
            self.history.act(SimTime::ZERO, Command::clone(&insertion.command));
        }
    }

    /// Applies the insertions that are due, and returns the time at which the run goes on.
    fn insert(&mut self, stop: usize, mut at: SimTime) -> SimTime {
        while self
            .waiting
            .first()
            .is_some_and(|it| it.stop <= stop && it.nodes <= self.history.world().hosts().len())
        {
            let command = self.waiting.remove(0).command;
            match self.attempt(at, Command::clone(&command)) {
                Some(hindrance) => self.deviations.push(Deviation { stop, command, hindrance }),
                None if command.ends_outage() => at = self.recover(at),
                None => {}
            }
        }
        at
    }

    /// Lets time pass until the cluster has recovered from an outage that ended at `since`. Returns that time.
    fn recover(&mut self, since: SimTime) -> SimTime {
        let mut now = since;
        for _ in 0..WAIT_STEPS_MAX {
            let world = self.history.world();
            let is_waiting = world.may_wait_for_recovery() && world.is_recovering(since, now);
            if !is_waiting || now >= since + RECOVERY_MAX {
                break;
            }
            let limit = since + RECOVERY_MAX;
            now = world.next_trial(now).map_or(limit, |trial| trial.min(limit));
            if let Some(next) = self.history.next_at().filter(|next| *next <= now) {
                now = next;
                self.history.step();
            }
        }
        self.recovery = self.recovery + now.since(since);
        self.delay = self.delay + now.since(since);
        now
    }

    fn attempt(&mut self, at: SimTime, command: Command) -> Option<Hindrance> {
        let hindrance = hindrance(&command, self.history.world());
        self.act(at, command, hindrance)
    }

    fn act(
        &mut self,
        at: SimTime,
        mut command: Command,
        hindrance: Option<Hindrance>,
    ) -> Option<Hindrance> {
        match (&mut command, hindrance) {
            (Command::Invoke(request), Some(Hindrance::Rerouted { to, .. })) => {
                request.via = Some(to)
            }
            (_, Some(_)) => return hindrance,
            (Command::Join(names), None) => {
                names.retain(|name| !self.history.world().names().nodes.contains(name))
            }
            (_, None) => {}
        }
        if self.history.act(at, command) { hindrance } else { Some(Hindrance::Unfit) }
    }

    /// Runs to the moment that corresponds to the original's, and returns its time.
    fn reach(&mut self, original: &World, at: SimTime) -> SimTime {
        let due = self.run_to(at + self.delay);
        let has_replies = |world: &World| {
            world
                .clients()
                .iter()
                .zip(original.clients())
                .all(|(now, then)| now.pending.len() <= then.pending.len())
        };
        self.run_until(due + REPLY_WAIT, &has_replies);
        let reached = due.max(self.history.world().now());
        self.delay = reached.since(at);
        reached
    }

    /// Runs the events that are due by a time, and returns it.
    fn run_to(&mut self, due: SimTime) -> SimTime {
        while self.history.next_at().is_some_and(|next| next <= due) && self.step() {}
        due
    }

    fn run_until(&mut self, last: SimTime, is_done: &dyn Fn(&World) -> bool) {
        for _ in 0..WAIT_STEPS_MAX {
            let is_over = self.history.next_at().is_none_or(|next| next > last);
            if is_done(self.history.world()) || is_over || !self.step() {
                break;
            }
        }
    }
}

/// Continues a run past its live edge until no client waits.
pub(crate) fn with_replies(mut run: History) -> History {
    run.seek(run.edge());
    let (last, port) = (run.world().now() + REPLY_WAIT, Port::within(&run, &run));
    let mut rest = Variation::new(run, port);
    rest.run_until(last, &|world| world.clients().iter().all(|it| it.pending.is_empty()));
    rest.history
}

fn hindrance(command: &Command, world: &World) -> Option<Hindrance> {
    let is = |node: NodeId, health| {
        world.hosts().get(usize::from(node.0)).is_some_and(|it| it.health == health)
    };
    let members = &world.cluster().view.members;
    let stopped = |node: NodeId| {
        (!is(node, Health::Up) || !members.contains(&node)).then_some(Hindrance::NotRunning(node))
    };
    let is_done = match command {
        Command::Invoke(request) => {
            let from =
                request.via.filter(|node| !request.fails_over && stopped(*node).is_some())?;
            let center = |node| world.names().several_centers().map(|all| all.center_of(node));
            let can_serve = |node: &&NodeId| {
                is(**node, Health::Up)
                    && center(**node) == center(from)
                    && !world.faults().blocks(Endpoint::Client(request.client), (**node).into())
            };
            return members.iter().find(can_serve).map(|to| Hindrance::Rerouted { from, to: *to });
        }
        Command::Promote(node, _) => return stopped(*node),
        Command::AntiEntropy(one, other) | Command::Follow(one, other) => {
            return stopped(*one).or(stopped(*other));
        }
        Command::Crash(nodes) | Command::Kill(nodes) => {
            nodes.iter().all(|node| is(*node, Health::Down))
        }
        Command::Restart(nodes) => !nodes.iter().any(|node| is(*node, Health::Down)),
        Command::Join(names) => names.iter().all(|name| world.names().nodes.contains(name)),
        Command::Heal => world.faults().cuts.is_empty(),
        _ => false,
    };
    is_done.then_some(Hindrance::Done)
}
