//! Turns a run's commands into steps.

use super::timing::{Aftermath, End, Settling, Start, last_reply, pending};
use super::what_if::Cue;
use super::{
    Basis, Cues, Hindrance, Origin, PlayedStep, PlayedStory, Step, StepId, Stop, Story, Target,
    carts,
};
use crate::dynamo::ids::OpId;
use crate::dynamo::intent::Condition;
use crate::dynamo::value::seat_number;
use crate::sim::command::{ClientOp, Command, Invocation, MergeRule, WriteContext};
use crate::sim::flight::Flight;
use crate::sim::history::{Cursor, History, Logged};
use crate::sim::ledger::Ledger;
use crate::sim::setup::Setup;
use crate::sim::trace::{Trace, TraceEvent, place};
use crate::sim::traffic::Shop;
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};
use std::collections::BTreeMap;
use std::rc::Rc;

/// An idle gap of this length becomes a wait, which has a row and skips the background rounds.
const LONG_GAP: SimDuration = SimDuration::from_s(60);

/// Records one run's commands, in order.
#[derive(Debug)]
pub(crate) struct Recorder {
    preset: &'static str,
    /// A script keeps its pace and its values, whatever its clients read.
    is_script: bool,
    ledger: Ledger,
    requests: BTreeMap<OpId, StepId>,
    /// When each step so far began, except those about messages.
    starts: Vec<(SimTime, StepId)>,
    /// The start of the previous step or cue.
    previous: SimTime,
}

impl Recorder {
    pub fn of_script(preset: &'static str) -> Self {
        let (ledger, requests, starts) = Default::default();
        Self { preset, is_script: true, ledger, requests, starts, previous: SimTime::ZERO }
    }

    /// Goes on after the first `commands` of a run that `played` describes.
    pub(super) fn after(played: &PlayedStory, run: &History, commands: usize) -> Self {
        let mut recorder = Self { is_script: false, ..Self::of_script(played.story.preset) };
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

    /// Records the run's command at `index`. Also returns its request.
    pub fn record(&mut self, run: &History, index: usize, id: StepId) -> (Step, Option<OpId>) {
        self.ledger.catch_up(run.whole_trace());
        let logged = &run.commands()[index];
        let world = run.world_at(logged.after);
        let origin = self.origin(run, logged, &world);
        let start = match &origin.basis {
            // A message that was held on its own stays behind the replies that it followed. Any other may be just
            // what a request now needs.
            Basis::Message(it) if it.flight.due_at.is_some() => self.scheduled(&world, logged.at),
            Basis::Message(_) => Start::Timed(logged.at.since(self.previous)),
            _ => self.start(run, &world, logged.at),
        };
        let op = logged.command.takes_op().then(|| world.next_op());
        let step = Step { id, command: Rc::clone(&logged.command), origin, start };
        if step.target().is_none() {
            self.note(id, logged.at, op);
        }
        (step, op)
    }

    /// Lists the steps that are under way.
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

    /// Describes the moment `at`, whose world is `world`.
    fn start(&self, run: &History, world: &World, at: SimTime) -> Start {
        let sets_own_pace = world.is_manual()
            || world.faults().holds_all
            || world.shop().is_some_and(Shop::is_busy);
        if self.is_script || sets_own_pace {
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
        let gap = at.since(last_reply(trace, self.previous, &|_| true));
        Start::After { overlaps: self.overlaps(world), gap }
    }

    pub(super) fn target(&self, run: &History, flight: &Rc<Flight>) -> Target {
        let name = |Flight { envelope: it, .. }: &Flight| {
            (it.from, it.to, it.message.op(), it.message.kind())
        };
        let trace = run.whole_trace();
        let mut earlier = trace[..place(trace, flight.event)].iter().filter_map(TraceEvent::flight);
        Target {
            flight: Rc::clone(flight),
            request: flight.envelope.message.op().and_then(|op| self.requests.get(&op).copied()),
            can_catch_early: flight.ends_at.is_some()
                && !earlier.any(|it| name(it) == name(flight)),
        }
    }

    /// Returns the origin of a step that builds on nothing.
    pub(super) fn plain_origin(&self, world: &World, at: SimTime) -> Origin {
        Origin {
            at,
            preset: self.preset,
            names: Rc::clone(world.names()),
            cluster: Rc::clone(world.cluster()),
            source: None,
            basis: Basis::Nothing,
            expects_last_seen: false,
            was_hindered: false,
        }
    }

    fn origin(&self, run: &History, logged: &Logged, world: &World) -> Origin {
        let mut origin = self.plain_origin(world, logged.at);
        origin.was_hindered = Hindrance::of(&logged.command, world).is_some();
        match &*logged.command {
            Command::Invoke(request) => self.describe_request(&mut origin, request, run, world),
            Command::Seed(own) => {
                let seeds = run.commands().iter().filter_map(|it| match &*it.command {
                    Command::Seed(seed) if seed.key == own.key => Some(seed.clone()),
                    _ => None,
                });
                origin.basis = Basis::Seeds(seeds.collect());
            }
            Command::TimeOut(op) | Command::Finish(op) => {
                origin.source = self.requests.get(op).copied();
            }
            Command::Restore(backup) if !self.is_script => {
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
            ClientOp::Merge(MergeRule::Keep(kept)) if !self.is_script => {
                siblings.iter().find(|it| it.value == *kept).map(|it| it.origin)
            }
            _ => None,
        };
        origin.source = source.and_then(|op| self.requests.get(&op).copied());
        if let ClientOp::Merge(_) = request.operation {
            origin.basis = Basis::Versions(siblings.len());
        }
        if self.is_script {
            return;
        }
        if let Some(cart) = carts::before(request, &self.ledger, world) {
            origin.basis = Basis::Cart(cart);
        }
        origin.expects_last_seen = seat_number(&request.key).is_none()
            && matches!(&request.operation, ClientOp::PutIf { condition, .. } if *condition == Condition::of(held));
    }
}

/// Returns when the cluster settled after the last command before `world`, unless that's later than `at`.
fn settled_by(run: &History, world: &World, at: SimTime) -> Option<SimTime> {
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

    /// Records a scene, which stops before each cue. The last of `stops` is the run's end.
    pub fn of_scene(preset: &'static str, setup: &Setup, run: &History, stops: &[Stop]) -> Self {
        let (mut story, mut recorder) = (Self::empty(preset, setup), Recorder::of_script(preset));
        for stop in stops {
            while run.commands().get(story.steps.len()).is_some_and(|it| it.after < stop.cursor) {
                let id = story.new_id();
                story.steps.push(recorder.record(run, story.steps.len(), id).0);
            }
            let start = recorder.scheduled(&run.world_at(stop.cursor), stop.at);
            story.cues.all.push(Cue { steps_before: story.steps.len(), start });
            recorder.previous = stop.at;
        }
        let is_quiet = run.edge_world().is_quiet();
        let aftermath = if is_quiet { Aftermath::Messages } else { Aftermath::Nothing };
        story.end = End { start: Start::Timed(SimDuration::ZERO), aftermath };
        story
    }
}

impl PlayedStory {
    /// Records a run's current branch. If it began as a replay, `kept` has the story so far, with its skipped steps.
    pub fn of(preset: &'static str, setup: &Setup, run: &History, kept: Option<&Self>) -> Self {
        let mut played =
            kept.cloned().unwrap_or_else(|| Self::unplayed(Story::empty(preset, setup)));
        played.story.setup = setup.clone();
        let mut recorder = Recorder::after(&played, run, played.commands);
        for index in played.commands..run.commands().len() {
            let (step, op) = recorder.record(run, index, played.story.new_id());
            played.story.steps.push(step);
            played.steps.push(PlayedStep { command: Some(index), op, hindrance: None });
        }
        let world = run.edge_world();
        let start = recorder.start(run, world, world.now());
        let aftermath = match start {
            Start::Scheduled { .. } if world.faults().holds_all && !world.is_quiet() => {
                Aftermath::Nothing
            }
            Start::Scheduled { .. } => Aftermath::Messages,
            _ => Aftermath::Settling,
        };
        played.story.end = End { start, aftermath };
        (played.commands, played.ends_at) = (run.commands().len(), world.now());
        played.turn_gaps_into_waits(&recorder.plain_origin(world, world.now()));
        played
    }

    pub(super) fn unplayed(story: Story) -> Self {
        Self {
            steps: vec![PlayedStep::default(); story.steps.len()],
            story,
            commands: 0,
            ends_at: SimTime::ZERO,
            stops: Vec::new(),
            deviations: Vec::new(),
            recovery: SimDuration::ZERO,
        }
    }

    fn turn_gaps_into_waits(&mut self, origin: &Origin) {
        for at in (0..=self.steps.len()).rev() {
            let story = &mut self.story;
            let start = story.steps.get_mut(at).map_or(&mut story.end.start, |it| &mut it.start);
            let Start::Quiet(gap) = *start else { continue };
            if gap >= LONG_GAP {
                *start = Start::WHEN_QUIET;
                // The gap lacks the moment in which the cluster settled.
                let seconds = gap.as_us().div_ceil(1_000_000);
                let command = Rc::new(Command::Wait(SimDuration::from_s(seconds)));
                let (id, origin) = (story.new_id(), origin.clone());
                story.steps.insert(at, Step { id, command, origin, start: Start::WHEN_QUIET });
                self.steps.insert(at, PlayedStep::default());
            }
        }
    }
}
