//! Replays a run with one change, starting just before the change first has an effect.

mod basis;
mod pace;
mod reading;
mod start;
mod withheld;

use super::aftermath::{Aftermath, fit_contact};
use super::draws::{Draws, repeat_pick};
use super::evidence::{Evidence, Scripted};
use super::joins::Absentees;
use super::{Answer, Change, Origin, Question, Rule};
use crate::check::staleness::missed_by;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::message::Outcome;
use crate::sim::command::Command;
use crate::sim::flight::{Flight, FlightId, Handling};
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::setup::{Network, Probability};
use crate::sim::trace::{Trace, place};
use crate::sim::traffic::visit_of;
use crate::sim::world::{Health, World};
use crate::time::{SimDuration, SimTime};
use pace::Pace;
use reading::Reading;
use start::{first_change, undoes_backed_up_write};
use std::collections::BTreeMap;
use std::rc::Rc;

/// A fork may take twice as many simulator steps as the original run, plus this many. Then it gives up, because a change
/// can start retries that never end.
const EXTRA_STEPS_MAX: u64 = 50_000;
/// The most events to replay for a what-if in a run with shop traffic: about two minutes at 50 shopper visits a second.
const TRAFFIC_EVENTS_MAX: u32 = 600_000;
/// Reading this many trace events into the ledger takes about as long as one simulator step. A fork uses it to count that
/// reading as work.
pub(super) const EVENTS_PER_STEP: u32 = 10;

/// The result of a fork: a replay of the run with one change.
#[derive(Clone, Debug)]
pub struct Trial {
    pub change: Change,
    /// The outcome being explained, as it turned out in the fork. `None` if the fork gave up.
    pub answer: Option<Answer>,
    pub differs: bool,
    /// The "why?" question, with the replay's IDs. `None` if the replay lacks what it asks about.
    pub question: Option<Question>,
    /// All commands of the fork. Playing them from the start until `end` gives `answer`.
    pub commands: Vec<(SimTime, Rc<Command>)>,
    pub end: SimTime,
    /// Maps each request's ID in the original run to its ID in the fork.
    pub ops: BTreeMap<OpId, OpId>,
    /// The requests that succeeded by `end` in the original run, but not in the fork.
    pub failed: Vec<OpId>,
    /// How much longer the request being explained took in the fork than in the original run. Measured only if the fork
    /// changes that request's quorum or undoes an action.
    pub(crate) slower_by: SimDuration,
    /// How much sooner the request being explained ended in the fork than in the original run.
    pub(crate) faster_by: SimDuration,
    /// The leader that got the explained request in the replay, if the replay rerouted it from the node that it named.
    pub(crate) rerouted_to: Option<NodeId>,
    /// An earlier request that held up later commands, because the change made it slower. `None` if no command had to wait.
    pub(crate) awaited: Option<OpId>,
    /// How much later the fork issued its last command than the original run did. The lag comes from waiting for slower
    /// requests.
    pub(crate) delay: SimDuration,
    /// Whether the request being explained is a shopper's read, and is stale in the fork.
    pub(crate) is_stale: bool,
    /// Whether the explained request's client couldn't reach any node in the replay.
    pub(crate) is_unsent: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Progress {
    Running,
    Finished,
    GaveUp,
}

/// The next action of a fork.
enum Move<'a> {
    /// Runs the simulator's next event.
    Step,
    /// Delivers a held message that a request needs in this replay. The original run didn't need the message, so its script
    /// never delivers it.
    Deliver(FlightId),
    /// Delivers or drops a replayed message. Holds (the original's index in `Fork::awaited`, the replayed message).
    Handle(usize, Rc<Flight>),
    /// Lets time pass, without an event, until a moment at which the cluster may have settled.
    Rest(SimTime),
    /// Sets the time of the next command.
    Schedule(SimTime),
    Replay(&'a Scripted, SimTime),
    /// Drops or delays a replayed message, so that it's lost or arrives just as in the original run. This repeats that
    /// run's random draw.
    RepeatDraw,
}

/// A replay of the run with one change.
#[derive(Debug)]
pub(super) struct Fork {
    change: Change,
    aftermath: Aftermath,
    absentees: Absentees,
    /// The original run's random delays and losses, for this replay to repeat. `None` if it makes its own random draws.
    draws: Option<Draws>,
    world: World,
    ledger: Ledger,
    reading: Reading,
    /// This replay's own unread events. The ledger reads them after the events shared with the original run.
    trace: Trace,
    /// Whether this replay gives up before its first step, for example because the run has too much traffic.
    is_hopeless: bool,
    /// The unread events that this replay shares with the original run. The replay's ledger has yet to read them.
    unread: std::ops::Range<u32>,
    /// The index of the next command to replay in the original run's script.
    next: usize,
    commands: Vec<(SimTime, Rc<Command>)>,
    ops: BTreeMap<OpId, OpId>,
    pace: Pace,
    /// The original run's messages that this replay must still deliver or drop, as part of its change.
    awaited: Vec<Rc<Flight>>,
}

impl Fork {
    pub fn new(history: &History, run: &Evidence, change: Change) -> Self {
        let awaited = match &change {
            Change::Deliver(flights) => flights.clone(),
            Change::Drop(flight) => vec![Rc::clone(flight)],
            _ => Vec::new(),
        };
        let first = first_change(run, &change, &awaited);
        let prelude_at = run.prelude_time(&change);
        let world = Rc::unwrap_or_clone(match prelude_at {
            Some(at) => history.world_at_time(at),
            None => history.world_with_events(first),
        });
        let shoppers = run.ledger.iter().map(|it| it.op).filter(|op| visit_of(*op).is_some());
        let events = run.last_event().saturating_sub(world.trace_length());
        let next = run.script.partition_point(|one| one.event < world.trace_length());
        let shared = &run.script[..next];
        let reading = Reading::of(run, world.trace_length());
        let mut fork = Self {
            unread: reading.first_event()..world.trace_length(),
            reading,
            commands: shared.iter().map(|one| (one.at, Rc::clone(&one.command))).collect(),
            ops: shared
                .iter()
                .filter_map(|one| one.op)
                .chain(shoppers)
                .map(|op| (op, op))
                .collect(),
            trace: history.new_trace(),
            is_hopeless: run.world.shop().is_some() && events > TRAFFIC_EVENTS_MAX
                || undoes_backed_up_write(run, &change),
            ledger: Ledger::default(),
            pace: Pace::after(shared, run.script.get(next), world.trace_length()),
            aftermath: Aftermath::of(history, run, &change),
            absentees: Absentees::of(history, &run.script, &change),
            draws: (change.undo().filter(|undo| undo.keeps_draws))
                .map(|undo| Draws::of(history, run, undo, world.trace_length())),
            change,
            world,
            next,
            awaited,
        };
        match prelude_at {
            Some(at) => fork.apply(at, run.prelude(&fork.change, &fork.world.cluster().policy)),
            None => fork.opening().into_iter().for_each(|command| fork.apply_now(command)),
        }
        fork
    }

    /// Returns a command that applies the change at the start of the replay. It's only for changes that can't be made by
    /// editing one of the run's commands.
    fn opening(&self) -> Option<Command> {
        let mut policy = self.world.cluster().policy.clone();
        match &self.change {
            Change::Rule(rule) => policy = rule.applied_to(&policy),
            Change::NoFaults => {
                let lossless = Network { loss: Probability::NONE, ..self.world.network()?.clone() };
                return Some(Command::Network(Box::new(lossless)));
            }
            change => {
                let all = change.undo()?.adjustments();
                let mut unscripted = all.filter(|it| it.origin != Origin::Command).peekable();
                unscripted.peek()?;
                unscripted.for_each(|it| it.put_back(&mut policy));
            }
        }
        Some(Command::Set(Box::new(policy)))
    }

    /// Advances the fork by at most `steps` steps. Returns its result if it has finished.
    pub fn advance(&mut self, history: &History, run: &Evidence, steps: u32) -> Option<Trial> {
        if !self.unread.is_empty() {
            let until = self.unread.start.saturating_add(steps.saturating_mul(EVENTS_PER_STEP));
            let trace = history.whole_trace();
            let from = place(trace, self.unread.start);
            self.unread.start = until.min(self.unread.end);
            self.reading.read(&trace[from..place(trace, self.unread.start)], &mut self.ledger);
            return None;
        }
        for _ in 0..steps {
            match self.make_move(run) {
                Progress::Running => {}
                end => return Some(self.finish(run, end)),
            }
        }
        None
    }

    fn make_move(&mut self, run: &Evidence) -> Progress {
        if self.is_hopeless || self.world.steps() > 2 * run.world.steps() + EXTRA_STEPS_MAX {
            return Progress::GaveUp;
        }
        match self.next_move(run) {
            Some(Move::Step) => self.step(),
            Some(Move::Rest(until)) => self.pace.rest_until(until),
            Some(Move::Schedule(at)) => self.pace.due = Some(at),
            Some(Move::Deliver(id)) => self.apply_now(Command::Deliver(id)),
            Some(Move::Handle(place, flight)) => self.handle_awaited(place, &flight),
            Some(Move::Replay(scripted, at)) => self.replay(scripted, at, run),
            Some(Move::RepeatDraw) => self.repeat_draw(),
            None => return Progress::Finished,
        }
        Progress::Running
    }

    /// Returns the next move of the fork, or `None` if it's finished.
    fn next_move<'a>(&self, run: &'a Evidence) -> Option<Move<'a>> {
        let now = self.world.now();
        if let Some(urgent) = self.step_by(now).or_else(|| self.awaited_move()) {
            return Some(urgent);
        }
        if self.draws.as_ref().is_some_and(|draws| !draws.corrections.is_empty()) {
            return Some(Move::RepeatDraw);
        }
        let asked = run.question.op().filter(|_| matches!(run.question, Question::Reply(_)));
        if asked.is_some_and(|op| self.outcome(op).is_some()) {
            return None;
        }
        let Some(next) = run.script.get(self.next) else {
            let slowed = self.change.slowed_request().filter(|op| visit_of(*op).is_none());
            let mut ended =
                slowed.into_iter().chain(asked).filter(|op| run.had_ended(*op, u32::MAX));
            return (self.step_by(run.now + self.pace.delay()))
                .or_else(|| ended.find_map(|op| self.move_toward_end(op, run)))
                .or_else(|| if asked.is_none() { self.move_toward_quiet(run) } else { None });
        };
        let Some(due) = self.pace.due else { return Some(self.move_toward_onset(next)) };
        if let Some(step) = self.step_by(due) {
            return Some(if self.is_about_to_miss_message(run) {
                Move::Replay(next, now)
            } else {
                step
            });
        }
        let had_ended = |op: &OpId| run.had_ended(*op, next.event);
        // Even where times are kept, a command needs the replies that it builds on.
        let slowed = (self.change.slowed_request().or(self.change.undo().and(next.after)))
            .filter(|op| visit_of(*op).is_none() && had_ended(op));
        let source = next.context_source.filter(had_ended);
        let mut needed = slowed.into_iter().chain(self.basis(next, run)).chain(source);
        needed
            .find_map(|op| self.move_toward_end(op, run))
            .or(Some(Move::Replay(next, due.max(now))))
    }

    /// Returns the next move that runs this replay until it's idle, or `None` if the original run didn't end idle. Also
    /// returns `None` when explaining why a node is suspected, because the suspicion would expire meanwhile.
    fn move_toward_quiet(&self, run: &Evidence) -> Option<Move<'static>> {
        if let Some(visit) = run.visit() {
            return self.move_through_visit(visit);
        }
        if matches!(run.question, Question::Suspicion { .. }) || !run.world.is_quiet() {
            return None;
        }
        let mut end = run.now + self.pace.delay();
        if let Change::Rule(Rule::AntiEntropy(every)) = self.change {
            // A quiet run stops at once, but every node needs a round with each of its peers.
            end += SimDuration::from_us(every.as_us() * (self.world.hosts().len() as u64 + 1));
        }
        let limit = end + self.world.cluster().policy.request_timeout;
        self.step_by(end).or_else(|| self.step_by(limit).filter(|_| !self.world.is_quiet()))
    }

    fn move_through_visit(&self, visit: u32) -> Option<Move<'static>> {
        self.step_by(SimTime(u64::MAX))
            .filter(|_| self.world.shop().is_some_and(|shop| shop.is_under_way(visit)))
    }

    /// Returns the next move toward the end of a request, or `None` if the request has ended or can't.
    fn move_toward_end(&self, op: OpId, run: &Evidence) -> Option<Move<'static>> {
        let own = *self.ops.get(&op).filter(|_| self.outcome(op).is_none())?;
        if let Some((visit, _)) = visit_of(own) {
            return self.move_through_visit(visit);
        }
        let delivers_held = self.world.is_manual() || run.world.faults().holds_all;
        let mut held = self.world.held().filter(|flight| flight.envelope.message.op() == Some(own));
        match held.find(|flight| delivers_held && !self.is_withheld(flight, run)) {
            Some(flight) => Some(Move::Deliver(flight.id)),
            None => self.step_by(SimTime(u64::MAX)).filter(|_| !self.world.is_manual()),
        }
    }

    fn repeat_draw(&mut self) {
        if let Some(command) = self.draws.as_mut().and_then(|it| it.corrections.pop_front()) {
            self.apply_now(command);
        }
    }

    fn replay(&mut self, scripted: &Scripted, at: SimTime, run: &Evidence) {
        self.next += 1;
        self.pace.pass(scripted, at);
        if let Change::Promote(op, node) = self.change
            && scripted.op == Some(op)
        {
            self.apply(at, Command::Promote(node, true));
            self.run_due_events();
        }
        if let Some(mut command) = self.translate(scripted) {
            if let (Some(draws), Command::Invoke(request)) = (&mut self.draws, &mut command)
                && let Some(in_run) = scripted.op.and_then(|op| run.ledger.get(op))
            {
                draws.renumber(self.world.next_op(), in_run.op);
                repeat_pick(request, in_run, &self.world, at);
            }
            self.ops.extend(scripted.op.map(|op| (op, self.world.next_op())));
            self.apply(at, command);
        }
    }

    /// Translates a command of the original run to the IDs of this fork. Returns `None` if the fork leaves the command out,
    /// or lacks what the command acts on.
    fn translate(&self, scripted: &Scripted) -> Option<Command> {
        let command =
            self.change.edit(scripted.event, scripted.op, &self.with_context(scripted))?;
        let mut command = self.absentees.edit(self.aftermath.edit(scripted.event, command)?)?;
        match &mut command {
            Command::Restart(nodes) => {
                let hosts = self.world.hosts();
                nodes.retain(|node| {
                    hosts.get(usize::from(node.0)).is_some_and(|it| it.health == Health::Down)
                });
                nodes.first()?;
            }
            Command::Invoke(read) if self.change.undo().is_some() => fit_contact(read, &self.world),
            Command::TimeOut(op) | Command::Finish(op) => *op = *self.ops.get(op)?,
            Command::Deliver(id) | Command::Drop(id) | Command::Handle(id, _) => {
                *id = self.counterpart(scripted.flight.as_ref()?)?.id;
            }
            _ => {}
        }
        Some(command)
    }

    /// Finds the first `awaited` message that this replay has already sent, and returns a move that delivers or drops it.
    fn awaited_move(&self) -> Option<Move<'static>> {
        self.awaited.iter().enumerate().find_map(|(place, flight)| {
            let is_sent =
                flight.envelope.message.op().is_some() || flight.sent_at <= self.world.now();
            Some(Move::Handle(place, self.counterpart(flight).filter(|_| is_sent)?))
        })
    }

    fn handle_awaited(&mut self, place: usize, flight: &Flight) {
        self.awaited.remove(place);
        let first_new = self.world.next_flight();
        self.apply_now(match (&self.change, flight.drop_reason.and(flight.ends_at)) {
            (Change::Drop(_), _) => Command::Drop(flight.id),
            // Messages are lost halfway.
            (_, Some(lost)) => {
                Command::Handle(flight.id, Handling::Delay(lost + lost.since(flight.sent_at)))
            }
            (_, None) => Command::Deliver(flight.id),
        });
        // With manual delivery, the script knows nothing of the answer to this message.
        let is_answer =
            |one: &&Rc<Flight>| one.id >= first_new && one.envelope.to == flight.envelope.from;
        self.awaited.extend(self.world.held().filter(is_answer).cloned());
    }

    /// Finds the replay's version of `original`, a message of the original run. Message IDs drift apart after the change.
    fn counterpart(&self, original: &Flight) -> Option<Rc<Flight>> {
        let route = |flight: &Flight| {
            (flight.envelope.from, flight.envelope.to, flight.envelope.message.kind())
        };
        let op = match original.envelope.message.op() {
            Some(op) => Some(*self.ops.get(&op)?),
            None => None,
        };
        let all = self.world.flights().chain(self.world.held());
        all.filter(|flight| route(flight) == route(original) && flight.envelope.message.op() == op)
            .min_by_key(|flight| flight.id.0.abs_diff(original.id.0))
            .cloned()
    }

    fn outcome(&self, op: OpId) -> Option<Outcome> {
        self.reading.outcome(*self.ops.get(&op)?, &self.ledger)
    }

    /// Returns `Move::Step` if the simulator has an event due by `limit`.
    fn step_by(&self, limit: SimTime) -> Option<Move<'static>> {
        self.world.next_event_at().filter(|next| *next <= limit).map(|_| Move::Step)
    }

    fn step(&mut self) {
        self.world.step(&mut self.trace);
        self.read_events();
    }

    fn read_events(&mut self) {
        if self.unread.is_empty() {
            self.reading.read(self.trace.events(), &mut self.ledger);
            self.draws.iter_mut().for_each(|draws| draws.read(self.trace.events()));
            self.trace.clear();
        }
    }

    fn run_due_events(&mut self) {
        while self.step_by(self.world.now()).is_some() {
            self.step();
        }
    }

    fn apply_now(&mut self, command: Command) {
        self.run_due_events();
        self.apply(self.world.now(), command);
    }

    fn apply(&mut self, at: SimTime, command: Command) {
        let command = Rc::new(command);
        self.world.apply(at, &command, &mut self.trace);
        self.read_events();
        self.pace.settling.note(self.world.now(), &command);
        self.commands.push((self.world.now(), command));
    }

    fn detour(&self, run: &Evidence) -> Option<NodeId> {
        let op = run.question.op()?;
        let asked = self.ledger.get(*self.ops.get(&op)?)?.asked.last();
        let is_other = asked != run.ledger.get(op)?.asked.last();
        let scripted = run.command_of(op)?;
        let names_node = matches!(&*scripted.command, Command::Invoke(it) if it.via.is_some());
        let is_sent_to_heir = names_node && matches!(self.change, Change::Promote(..));
        (is_other && (is_sent_to_heir || self.aftermath.has_detour(scripted.event)))
            .then_some(*asked?)
    }

    fn finish(&mut self, run: &Evidence, progress: Progress) -> Trial {
        let op = run.question.op().and_then(|op| self.ops.get(&op).copied());
        let question =
            run.question.in_fork(&self.world, op).and_then(|it| self.absentees.question(it));
        let end = match run.question {
            Question::Reply(_) => self.world.now(),
            _ => self.world.now().max(run.now + self.pace.delay()),
        };
        let answer =
            question.map_or(Answer::Absent, |it| it.answer(&self.ledger, &self.world, end));
        let succeeded = run.ledger.iter().filter(|op| op.outcome == Some(Outcome::Ok));
        let succeeded = succeeded.filter(|op| op.completed_at <= Some(end));
        let fails = |op: &OpId| self.outcome(*op) != Some(Outcome::Ok);
        let answer = (progress == Progress::Finished).then(|| self.absentees.answer(answer));
        let latency =
            |request: &OpRecord| Some(request.completed_at?.since(request.invoked_at).as_us());
        let slowed = self.change.slowed_request().or(self.change.undo().and(run.question.op()));
        let slowed = slowed.filter(|op| run.question == Question::Reply(*op));
        let both = slowed.and_then(|slowed| {
            latency(self.ledger.get(op?)?).zip(latency(run.ledger.get(slowed)?))
        });
        let (fork_us, run_us) = both.unwrap_or_default();
        let differs = |answer| {
            run.differs_for_shopper(answer, &self.ledger).unwrap_or_else(|| run.differs(answer))
        };
        Trial {
            change: self.change.clone(),
            differs: answer.as_ref().is_some_and(differs),
            is_stale: run
                .visit()
                .and(op)
                .is_some_and(|op| missed_by(&self.ledger, op, None).is_some()),
            answer,
            is_unsent: op.and_then(|op| self.ledger.get(op)).is_some_and(|it| it.sent.is_none()),
            slower_by: SimDuration::from_us(fork_us.saturating_sub(run_us)),
            faster_by: SimDuration::from_us(run_us.saturating_sub(fork_us)),
            rerouted_to: self.detour(run),
            delay: self.pace.delay(),
            awaited: self.change.slowed_request().filter(|op| {
                self.pace.delay() > SimDuration::ZERO && Some(*op) != run.question.op()
            }),
            failed: succeeded.map(|op| op.op).filter(fails).collect(),
            commands: std::mem::take(&mut self.commands),
            ops: std::mem::take(&mut self.ops),
            question,
            end,
        }
    }
}
