//! Turns a run's commands into steps.

use super::timing::{Aftermath, End, Settling, Start, last_reply, pending, sets_own_pace};
use super::{
    Basis, Blocker, CartChange, Cues, Origin, PlayedStep, PlayedStory, RecordedStep, StepId, Story,
    Target, commands_of_step,
};
use crate::dynamo::ids::OpId;
use crate::dynamo::intent::Condition;
use crate::dynamo::value::seat_number;
use crate::sim::command::{ClientOp, Command, Invocation, MergeRule, Seed, WriteContext};
use crate::sim::fill;
use crate::sim::flight::Flight;
use crate::sim::history::{Cursor, History, Logged};
use crate::sim::ledger::Ledger;
use crate::sim::setup::Setup;
use crate::sim::trace::{Trace, TraceEvent, place};
use crate::sim::translator::has_unfit_contact;
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Where a command came from, which decides how it's interpreted as a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Author {
    /// A script. Its steps keep their timing and their values, whatever the clients read.
    Script,
    /// A file that has only commands. Its editable steps weren't saved, so they're guessed from the commands.
    File,
    /// The user, through the control bar or the stage.
    User,
}

/// Records one run's commands, in order.
#[derive(Debug)]
pub(crate) struct Recorder {
    preset: &'static str,
    pub(super) author: Author,
    ledger: Ledger,
    requests: BTreeMap<OpId, StepId>,
    /// The start time and ID of each step recorded so far, except for steps that act on messages.
    starts: Vec<(SimTime, StepId)>,
    /// The time at which the previous step or cue started.
    previous: SimTime,
}

impl Recorder {
    pub fn of_script(preset: &'static str) -> Self {
        let (ledger, requests, starts) = Default::default();
        Self { preset, author: Author::Script, ledger, requests, starts, previous: SimTime::ZERO }
    }

    /// Creates a recorder that continues after the first `commands` commands of `run`. `played` holds that run's recorded
    /// steps.
    pub(super) fn after(played: &PlayedStory, run: &History, commands: usize) -> Self {
        let mut recorder = Self { author: Author::User, ..Self::of_script(played.story.preset) };
        for (step, played) in played.iter().filter(|(step, _)| step.target().is_none()) {
            if let Some(command) = played.command.filter(|it| *it < commands) {
                recorder.note(step.id, run.commands()[command].at, played.op);
            }
        }
        recorder
    }

    fn note(&mut self, id: StepId, at: SimTime, op: Option<OpId>) {
        self.requests.extend(op.map(|op| (op, id)));
        self.starts.push((at, id));
        self.previous = at;
    }

    /// Records the run's command at `index` as an editable step.
    pub fn record(
        &mut self,
        run: &History,
        index: usize,
        id: StepId,
    ) -> (RecordedStep, PlayedStep) {
        self.ledger.catch_up(run.whole_trace());
        let logged = &run.commands()[index];
        let world = run.world_at(logged.after);
        let mut origin = self.origin(run, logged, &world);
        let first = *commands_of_step(run.commands(), index).start();
        if matches!(*logged.command, Command::Fill(_)) && self.author != Author::Script {
            origin.basis = Basis::OwnCarts(own_carts(&run.commands()[..index], first));
        }
        let start = match &origin.basis {
            // A message that was held on its own stays behind the replies that it followed. Any other may be just
            // what a request now needs.
            Basis::Message(it) if world.in_hand(it.id).is_some_and(|it| it.due_at.is_some()) => {
                self.scheduled(&world, logged.at)
            }
            Basis::Message(_) => Start::Timed(logged.at.since(self.previous)),
            Basis::OwnCarts(_) => {
                self.start(run, &run.world_at(run.commands()[first].after), logged.at)
            }
            _ => self.start(run, &world, logged.at),
        };
        let op = logged.command.takes_op().then(|| world.next_op());
        let step = RecordedStep { id, command: Rc::clone(&logged.command), origin, start };
        if step.target().is_none() {
            self.note(id, logged.at, op);
        }
        let guess =
            logged.command.request().and_then(|it| CartChange::guess(it, &self.ledger, &world));
        let is_guessable = guess.as_ref() == step.cart_change();
        (step, PlayedStep { command: Some(index), op, blocker: None, is_guessable })
    }

    /// Lists the recorded steps that are still under way in `world`: those with a pending request, and a wait that hasn't
    /// ended.
    pub(super) fn overlaps(&self, world: &World) -> Rc<[StepId]> {
        let wait = self.starts.last().filter(|_| world.wait_end().is_some()).map(|it| it.1);
        pending(world).filter_map(|op| self.requests.get(&op).copied()).chain(wait).collect()
    }

    fn scheduled(&self, world: &World, at: SimTime) -> Start {
        Start::Scheduled { overlaps: self.overlaps(world), distance: at.since(self.previous) }
    }

    pub(super) fn since_previous(&self, at: SimTime) -> SimDuration {
        at.since(self.previous)
    }

    /// Returns the start condition of a step, which says what the step waits for in a replay. The step originally began at
    /// time `at`, in the state `world`.
    pub(super) fn start(&self, run: &History, world: &World, at: SimTime) -> Start {
        if self.author == Author::Script || sets_own_pace(world) {
            return self.scheduled(world, at);
        }
        if let Some(settled) = settled_by(run, world, at) {
            return Start::Quiet(at.since(settled));
        }
        self.after_replies(run, world, at)
    }

    pub(super) fn after_replies(&self, run: &History, world: &World, at: SimTime) -> Start {
        let trace = run.whole_trace();
        let trace = &trace[..place(trace, world.trace_length())];
        let (reply, overlaps) = (last_reply(trace, self.previous, &|_| true), self.overlaps(world));
        match reply == self.previous && !overlaps.is_empty() {
            true => Start::Timed(at.since(reply)),
            false => Start::After { overlaps, gap: at.since(reply) },
        }
    }

    pub(super) fn target(&self, run: &History, flight: &Rc<Flight>) -> Target {
        let name = |it: &Flight| (it.name(), it.envelope.message.op());
        let trace = run.whole_trace();
        let mut earlier = trace[..place(trace, flight.event)].iter().filter_map(TraceEvent::flight);
        let op = flight.envelope.message.op();
        Target {
            id: flight.id,
            name: flight.name(),
            op,
            request: op.and_then(|op| self.requests.get(&op).copied()),
            can_catch_early: flight.ends_at.is_some()
                && !earlier.any(|it| name(it) == name(flight)),
            typed: None,
        }
    }

    /// Returns the `Origin` (the circumstances at recording time) for a step that doesn't depend on any earlier step.
    pub(super) fn plain_origin(&self, world: &World, at: SimTime) -> Origin {
        Origin {
            at,
            preset: self.preset,
            names: Rc::clone(world.names()),
            policy: Rc::new(world.cluster().policy.clone()),
            members: world.cluster().view.members.len(),
            source: None,
            basis: Basis::Nothing,
            expects_last_seen: false,
            was_blocked: false,
        }
    }

    fn origin(&self, run: &History, logged: &Logged, world: &World) -> Origin {
        let mut origin = self.plain_origin(world, logged.at);
        origin.was_blocked = Blocker::of(&logged.command, world).is_some();
        match &*logged.command {
            Command::Invoke(request) => self.describe_request(&mut origin, request, run, world),
            Command::Seed(own) => {
                let seeds = run.commands().iter().filter_map(|it| match &*it.command {
                    Command::Seed(seed) if seed.key == own.key => Some(seed.clone()),
                    _ => None,
                });
                origin.basis = Basis::Seeds(seeds.collect());
            }
            Command::Network(_) => {
                let before = world.network().cloned().map(Box::new);
                origin.basis = before.map_or(Basis::Nothing, Basis::Network);
            }
            Command::TimeOut(op) | Command::Finish(op) => {
                origin.source = self.requests.get(op).copied();
            }
            Command::Restore(backup) if self.author != Author::Script => {
                if let Some((at, id)) = self.starts.iter().rfind(|it| it.0 <= backup.as_of) {
                    (origin.source, origin.basis) =
                        (Some(*id), Basis::Backup(backup.as_of.since(*at)));
                }
            }
            Command::Deliver(id) | Command::Drop(id) | Command::Handle(id, _) => {
                if let Some(flight) = world.in_hand(*id) {
                    origin.basis = Basis::Message(self.target(run, flight));
                }
            }
            _ => {}
        }
        origin
    }

    fn describe_request(
        &self,
        origin: &mut Origin,
        request: &Invocation,
        run: &History,
        world: &World,
    ) {
        let (op, key) = (world.next_op(), world.names().key_or_unused(&request.key).id);
        let client = world.clients().get(usize::from(request.client.0));
        let held = client.and_then(|it| it.held.get(&key)).map(Rc::as_ref);
        let siblings = held.map_or(&[][..], |it| &it.siblings);
        let source = match &request.operation {
            ClientOp::Put { context: WriteContext::Given(clock), .. } => {
                let mut replies =
                    self.ledger.before(op).filter(|it| it.key == key && !clock.is_empty());
                let same =
                    replies.rfind(|it| it.record.as_ref().is_some_and(|it| it.clock == *clock));
                run.named_contexts().source(op, request).or(same.map(|it| it.op))
            }
            ClientOp::Merge(MergeRule::Keep(kept)) if self.author != Author::Script => {
                siblings.iter().find(|it| it.value == *kept).map(|it| it.origin)
            }
            _ => None,
        };
        origin.source = source.and_then(|op| self.requests.get(&op).copied());
        if let ClientOp::Merge(_) = request.operation {
            origin.basis = Basis::Versions(siblings.len());
        }
        if has_unfit_contact(request, world) {
            origin.basis = Basis::UnfitContact;
        }
        let change = match self.author {
            Author::Script => return,
            Author::File => CartChange::guess(request, &self.ledger, world),
            Author::User => CartChange::of(request, &self.ledger, world),
        };
        if let Some(change) = change {
            origin.basis = Basis::Cart(change);
        }
        origin.expects_last_seen = seat_number(&request.key).is_none()
            && matches!(&request.operation, ClientOp::Put { condition: Some(condition), .. } if *condition == Condition::of(held));
    }
}

/// Lists the carts that belong to named clients when a fill command (a bulk insert) runs. A cart counts if a client had
/// already written to it, or if a command from index `first` on seeds it.
fn own_carts(earlier: &[Logged], first: usize) -> Vec<Seed> {
    let mut carts: Vec<Seed> = Vec::new();
    for (index, logged) in earlier.iter().enumerate() {
        let cart = match &*logged.command {
            Command::Seed(seed) if index >= first => Some(seed.clone()),
            Command::Invoke(it) if !it.operation.is_read() => {
                fill::number(&it.key).map(fill::own_cart)
            }
            _ => None,
        };
        carts.extend(cart.filter(|new| carts.iter().all(|it| it.key != new.key)));
    }
    carts
}

/// Returns the time at which the cluster settled after the last command applied to `world`. Returns `None` if it hadn't
/// settled by `at`.
pub(crate) fn settled_by(run: &History, world: &World, at: SimTime) -> Option<SimTime> {
    let commands = run.commands();
    let commands = &commands[..commands.partition_point(|it| it.after.0 < world.steps())];
    let settling = Settling::after(commands);
    let mut earlier = run.world_at(Cursor(commands.last().map_or(0, |it| it.after.0 + 1)));
    let mut now = earlier.now();
    while let Some(look) = settling.next_look(&earlier, now) {
        let next = earlier.next_event_at().filter(|next| *next <= look);
        now = next.unwrap_or(look).max(now);
        if now > at || next.is_some() && earlier.steps() >= world.steps() {
            return None;
        }
        if next.is_some() {
            Rc::make_mut(&mut earlier).step(&mut Trace::muted());
        }
    }
    Some(now)
}

impl Story {
    pub(super) fn empty(preset: &'static str, setup: &Setup) -> Self {
        Self {
            preset,
            setup: setup.clone(),
            steps: Vec::new(),
            end: End { start: Start::WHEN_QUIET, aftermath: Aftermath::Settling },
            cues: Cues::default(),
            next_id: StepId(0),
        }
    }
}
