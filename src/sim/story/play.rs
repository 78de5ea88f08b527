//! Plays a story. A step that came after a client's reply still waits for that reply, so that a slower quorum doesn't
//! turn "then" into "meanwhile".

use super::name_lookup::NameLookup;
use super::steer::Steering;
use super::timing::{Aftermath, REPLY_WAIT, Settling, Start, WAIT_STEPS_MAX, last_reply, pending};
use super::{
    Basis, Blocker, CartChange, PlayedStep, PlayedStory, RecordedStep, StepId, Stop, Story, WhatIf,
};
use crate::dynamo::ids::OpId;
use crate::sim::command::{Command, Seed};
use crate::sim::fill;
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::translator::Translator;
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};
use std::cell::OnceCell;

/// The longest that a script's end waits for repairs and transfers. A dead node can hold them up forever.
const IDLE_WAIT: SimDuration = SimDuration::from_ms(1_000);

/// A story together with the run that it gives. Whatever needs a story's results reads this, and doesn't play it again.
#[derive(Debug)]
pub(crate) struct PlayedRun {
    pub history: History,
    pub played: PlayedStory,
    ledger: OnceCell<Ledger>,
}

impl PlayedRun {
    /// Pairs a run with the story that was recorded from it.
    pub fn recorded(history: History, played: PlayedStory) -> Self {
        Self { history, played, ledger: OnceCell::new() }
    }

    /// Returns the requests of the whole run.
    pub fn ledger(&self) -> &Ledger {
        self.ledger.get_or_init(|| Ledger::of(self.history.whole_trace()))
    }

    pub fn end(&self) -> Stop {
        Stop { at: self.played.ends_at, cursor: self.history.edge() }
    }
}

pub(super) struct Player<'a> {
    pub story: &'a Story,
    pub played: PlayedStory,
    pub history: History,
    pub translator: Translator,
    pub steering: Steering,
    /// The what-if changes of a lecture's scene that haven't been applied yet.
    pub waiting: Vec<WhatIf>,
    /// The current time in the story, which can be later than the last event.
    pub now: SimTime,
    /// When the previous step or cue started.
    pub previous: SimTime,
    /// The latest wait step.
    wait: Option<StepId>,
    ledger: Ledger,
}

impl Story {
    /// Plays the story from its start, in at most `steps_max` steps of the simulator.
    pub fn play(&self, steps_max: u64) -> PlayedRun {
        let mut setup = self.setup.clone();
        // An initial value that had a timestamp may now need a clock.
        let has_seeds = self.steps.iter().any(|it| matches!(*it.command, Command::Seed(_)));
        if has_seeds && setup.names.actors.iter().all(|it| **it != *Seed::WRITER) {
            setup.names.actors.push(Seed::WRITER.into());
        }
        let mut player = Player {
            story: self,
            played: PlayedStory::unplayed(self.clone()),
            history: History::new(&setup).at_most(steps_max),
            translator: Translator::new(self.preset),
            steering: Steering::of(self),
            waiting: self.cues.what_ifs.clone(),
            now: SimTime::ZERO,
            previous: SimTime::ZERO,
            wait: None,
            ledger: Ledger::default(),
        };
        player.set_clocks();
        for index in 0..self.steps.len() {
            player.play_step(index);
        }
        player.finish();
        let Player { history, played, mut ledger, .. } = player;
        ledger.catch_up(history.whole_trace());
        PlayedRun { history, played, ledger: ledger.into() }
    }
}

impl Player<'_> {
    fn play_step(&mut self, index: usize) {
        let step = &self.story.steps[index];
        self.reach(step);
        self.pass_cues(step.id);
        if step.target().is_some() {
            return self.order(index);
        }
        self.previous = self.now;
        if self.story.cues.overrules(step) {
            return;
        }
        let played = match self.translate(step) {
            Ok(command) => self.perform(step, command),
            Err(blocker) => PlayedStep { blocker: Some(blocker), ..PlayedStep::default() },
        };
        self.played.steps[index] = played;
        self.translator.note(step.id, self.now, played.op);
        if matches!(*step.command, Command::Wait(_)) {
            self.wait = Some(step.id);
        }
        self.note_deviation(&step.command, played.blocker);
        self.steer();
        self.apply_what_ifs();
    }

    fn translate(&mut self, step: &RecordedStep) -> Result<Command, Blocker> {
        let command = NameLookup::new(step, &self.history).command(step)?;
        let translated =
            self.translator.translate(step, command, (&self.history, self.now), &mut Vec::new());
        let mut command = translated.map_err(Blocker::Incompatible)?;
        if let (Command::Invoke(put), Some(change)) = (&mut command, step.cart_change()) {
            self.ledger.catch_up(self.history.whole_trace());
            change.apply(put, &self.ledger, self.history.world());
        }
        Ok(command)
    }

    fn perform(&mut self, step: &RecordedStep, command: Command) -> PlayedStep {
        let is_guessable = self.is_guessable(step, &command);
        if let (Command::Fill(count), Basis::OwnCarts(carts)) = (&command, &step.origin.basis)
            && self.history.world().has_keys_for(&command)
        {
            let missing = Vec::from_iter(self.history.world().filled().missing(*count));
            let is_missing =
                |it: &&Seed| fill::number(&it.key).is_some_and(|it| missing.contains(&it));
            for cart in carts.iter().filter(is_missing) {
                self.act(Command::Seed(cart.clone()), None);
            }
        }
        let played =
            if step.origin.was_blocked { self.act(command, None) } else { self.attempt(command) };
        PlayedStep { is_guessable: is_guessable && played.blocker.is_none(), ..played }
    }

    /// Returns true if `step` can be rebuilt from `command` alone. That means that recording `command` at this point of the
    /// run gives an equivalent step. The two must stay equivalent after any edit of the setup or steps.
    fn is_guessable(&mut self, step: &RecordedStep, command: &Command) -> bool {
        self.ledger.catch_up(self.history.whole_trace());
        let (world, origin) = (self.history.world(), &step.origin);
        let (names, policy) = (world.names(), &world.cluster().policy);
        let guess = command.request().and_then(|it| CartChange::guess(it, &self.ledger, world));
        let has_same_basis = match (&origin.basis, command) {
            (Basis::Nothing, Command::Set(_)) => *origin.policy == *policy,
            (Basis::Nothing | Basis::Cart(_), _) => guess.as_ref() == step.cart_change(),
            (Basis::Network(before), _) => Some(&**before) == world.network(),
            (Basis::Versions(count), _) => *count > 1,
            _ => false,
        };
        has_same_basis
            && matches!(step.start, Start::Quiet(_))
            && (*command == *step.command || step.cart_change().is_some())
            && (&origin.names.nodes, &origin.names.clients) == (&names.nodes, &names.clients)
            && self.translator.has_same_rules(step, policy)
            && origin.source.is_none()
            && !origin.was_blocked
    }

    pub fn attempt(&mut self, command: Command) -> PlayedStep {
        let blocker = Blocker::of(&command, self.history.world());
        self.act(command, blocker)
    }

    pub fn act(&mut self, mut command: Command, blocker: Option<Blocker>) -> PlayedStep {
        let world = self.history.world();
        let skipped = |blocker| PlayedStep { blocker, ..PlayedStep::default() };
        match (&mut command, blocker) {
            (Command::Invoke(request), Some(Blocker::Rerouted { to, .. })) => {
                request.via = Some(to)
            }
            (_, Some(_)) => return skipped(blocker),
            (Command::Join(names), None) => names.retain(|it| !world.names().nodes.contains(it)),
            (_, None) => {}
        }
        if !world.has_keys_for(&command) {
            return skipped(Some(Blocker::Full));
        }
        let (op, index) =
            (command.takes_op().then(|| world.next_op()), self.history.commands().len());
        if !self.history.act(self.now, command) {
            return skipped(Some(Blocker::Full));
        }
        PlayedStep { command: Some(index), op, blocker, is_guessable: false }
    }

    fn reach(&mut self, step: &RecordedStep) {
        match &step.start {
            Start::Behind(racer) => self.await_arrival(step, racer),
            start => self.run_to_start(start),
        }
    }

    /// Runs the simulation until `start`, the moment at which a step or a part of a lecture demo begins.
    pub fn run_to_start(&mut self, start: &Start) {
        match start {
            Start::Quiet(gap) => {
                self.settle();
                self.run_to(self.now + *gap);
            }
            Start::After { overlaps, gap } => {
                let overlapped = self.await_replies(overlaps);
                let is_awaited = |op| !overlapped.contains(&op);
                self.run_to(last_reply(self.history.trace(), self.previous, &is_awaited) + *gap);
            }
            Start::Scheduled { overlaps, distance } => {
                self.time_out_by_hand(overlaps);
                self.run_to(self.previous + *distance);
                self.await_replies(overlaps);
                self.run_to(self.now);
            }
            Start::Timed(distance) => self.run_to(self.previous + *distance),
            Start::Behind(_) | Start::Midway => {}
        }
    }

    fn requests_of(&self, steps: &[StepId]) -> Vec<OpId> {
        steps.iter().filter_map(|id| self.translator.op(*id)).collect()
    }

    /// Runs until the only steps still under way are those in `overlaps`. Returns the requests of those steps.
    fn await_replies(&mut self, overlaps: &[StepId]) -> Vec<OpId> {
        if let Some(end) = self.history.world().wait_end()
            && self.wait.is_some_and(|wait| !overlaps.contains(&wait))
        {
            self.run_to(end);
        }
        let overlapped = self.requests_of(overlaps);
        let has_replies =
            |it: &Self| pending(it.history.world()).all(|op| overlapped.contains(&op));
        self.run_until(self.now + REPLY_WAIT, &has_replies);
        overlapped
    }

    /// Under manual delivery, times out the pending requests, except those of the steps in `overlaps`. There are no
    /// timers, so a request that lacks its message would wait forever.
    fn time_out_by_hand(&mut self, overlaps: &[StepId]) {
        if !self.history.world().is_manual() {
            return;
        }
        self.run_to(self.now);
        let in_time = self.requests_of(overlaps);
        for op in Vec::from_iter(pending(self.history.world())) {
            if !in_time.contains(&op) && pending(self.history.world()).any(|it| it == op) {
                self.history.act(self.now, Command::TimeOut(op));
                self.steer();
                self.run_to(self.now);
            }
        }
    }

    fn settle(&mut self) {
        let settling = Settling::after(self.history.commands());
        loop {
            let (world, next) = (self.history.world(), self.history.next_at());
            // A step that acts on a message happens at the time of the last look.
            if self.steering.may_interrupt()
                || !next.is_some_and(|next| settling.has_work_until(world, next))
            {
                let Some(look) = settling.next_look(world, self.now) else { break };
                if next.is_none_or(|next| next > look) {
                    self.now = look;
                    continue;
                }
            }
            if !self.step() {
                break;
            }
        }
    }

    /// Runs the events that are due by a time.
    pub fn run_to(&mut self, due: SimTime) {
        let due = due.max(self.now);
        while self.history.next_at().is_some_and(|next| next <= due) && self.step() {}
        self.now = due;
    }

    pub fn run_until(&mut self, last: SimTime, is_done: &dyn Fn(&Self) -> bool) {
        for _ in 0..WAIT_STEPS_MAX {
            let is_over = self.history.next_at().is_none_or(|next| next > last);
            if is_done(self) || is_over || !self.step() {
                break;
            }
        }
    }

    fn finish(&mut self) {
        if self.story.cues.all.is_empty() {
            self.apply_due(0);
        }
        let end = &self.story.end;
        self.run_to_start(&end.start);
        match end.aftermath {
            Aftermath::Nothing => {}
            Aftermath::Messages => {
                self.run_until(self.now + IDLE_WAIT, &|it| World::is_quiet(it.history.world()));
            }
            Aftermath::Settling => self.settle(),
        }
        // A saved run ends with all the events of its last instant.
        self.run_to(self.now);
        self.give_up_orders();
        self.end_cues();
        (self.played.commands, self.played.ends_at) = (self.history.commands().len(), self.now);
    }
}
