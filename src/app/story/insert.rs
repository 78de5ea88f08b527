//! Inserts a step at the playhead when the user acts in the past, and plays only that step.

use super::Description;
use crate::app::state::steps::Progress;
use crate::app::{Model, Playback, Tone};
use crate::dynamo::policy::Policy;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::story::{PlayedStory, Stop};
use crate::text::log;
use crate::time::SimTime;
use std::mem::discriminant;
use std::rc::Rc;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    AtPlayhead,
    InsteadOfLast,
    /// At the moment on screen, right after a new step that heals the network.
    AfterHeal,
}

/// Returns true if two policies are equal apart from their quorum and quorum mode. Those are the two settings in the page's
/// bar.
fn differ_in_quorum(one: &Policy, other: &Policy) -> bool {
    *other == Policy { quorum: other.quorum, quorum_mode: other.quorum_mode, ..one.clone() }
}

/// Returns true if `command` changes the same thing as the last command, at the same moment. That can be the quorum, one
/// clock or the network.
fn continues_setting(run: &History, now: SimTime, command: &Command) -> bool {
    let Some(last) = run.last_done().filter(|it| it.at == now) else { return false };
    match (&*last.command, command) {
        (Command::Set(earlier), Command::Set(new)) => {
            differ_in_quorum(earlier, new)
                && differ_in_quorum(&run.world_at(last.after).cluster().policy, new)
        }
        (earlier, new) => {
            new.is_setting()
                && discriminant(earlier) == discriminant(new)
                && earlier.clock_owner() == new.clock_owner()
        }
    }
}

pub(in crate::app) fn changes_nothing(command: &Command, run: &History) -> bool {
    let world = run.world();
    match command {
        Command::Set(policy) => **policy == world.cluster().policy,
        Command::Network(network) => Some(&**network) == world.network(),
        Command::Skew(of, us) => {
            world.clock(*of).is_some_and(|it| !it.drifts() && it.skew_us == *us)
        }
        Command::Drift(of, rate) => world.clock(*of).is_some_and(|it| it.drift.us_per_day == *rate),
        _ => false,
    }
}

impl Model {
    /// Inserts the command as a step, and returns whether the run changed. Returns `None` if the caller should apply the
    /// command as usual. That happens at the run's end, and for commands such as starting traffic, which begin a stretch
    /// that can't be replayed.
    pub(in crate::app) fn add_step(&mut self, command: &Command) -> Option<bool> {
        if !self.adds_steps() || matches!(command, Command::HoldAll | Command::Traffic(_)) {
            return None;
        }
        self.selection.request = None;
        let run = &self.history;
        let replaces_last = continues_setting(run, self.time, command);
        let replayed = self
            .editions
            .first_story(run)
            .map_or(0, |it| it.played.commands.min(it.shared_with(run)));
        if run.done().len() < run.commands().len() || replaces_last && run.done().len() <= replayed
        {
            let place = if replaces_last { Place::InsteadOfLast } else { Place::AtPlayhead };
            return Some(self.insert_step(command, place).is_some());
        }
        self.steps.open = None;
        if replaces_last && self.history.retract() && changes_nothing(command, &self.history) {
            return Some(true);
        }
        None
    }

    /// Counts the steps before the moment on screen. If the user has opened a skipped step at that very moment, the count
    /// includes it and the skipped steps before it.
    pub(super) fn steps_before_playhead(&self, played: &PlayedStory) -> usize {
        let done = played.steps_before(self.history.done().len());
        let open =
            self.steps.open.and_then(|id| played.story.index_of(id)).filter(|at| *at >= done);
        let is_skipped =
            |last: &usize| played.steps[done..=*last].iter().all(|it| it.command.is_none());
        open.filter(is_skipped).map_or(done, |last| last + 1)
    }

    pub(super) fn insert_step(&mut self, command: &Command, place: Place) -> Option<()> {
        let (original, mut past) = (self.original()?, self.history.aside());
        let at = self.steps_before_playhead(&original.played);
        let last = past
            .commands()
            .len()
            .checked_sub(1)
            .filter(|_| place == Place::InsteadOfLast && past.retract());
        let replaced = original
            .played
            .iter()
            .find(|it| last.is_some() && it.1.command == last)
            .map(|it| it.0.id);
        let is_undone = changes_nothing(command, &past);
        let mut commands = self.own_carts(command).into_iter().chain([command.clone()]);
        if !commands.all(|it| past.act(self.time, it)) {
            self.notify(Tone::Error, log::full());
            return None;
        }
        let (mut story, id) = original.played.with_last_of(&past, at)?;
        for id in replaced.into_iter().chain(is_undone.then_some(id)) {
            story.remove(id);
        }
        if place == Place::AfterHeal {
            story.heal_before(id)?;
        }
        let message = story.index_of(id).and_then(|at| story.steps()[at].message());
        let name = log::step_name(past.world().names(), command, message);
        let mut description = Description::new(name);
        description.shown = Some(id);
        let (header, time) = (Rc::clone(&self.header), self.time);
        self.steps.open = None;
        self.replay_story(&original, story, header, description)?;
        if is_undone {
            self.history.seek(
                self.history.commands().get(last?).map_or(self.history.edge(), |it| it.after),
            );
            self.time =
                time.min(self.history.next_at().unwrap_or(time)).max(self.history.world().now());
        } else if !command.is_setting() {
            let mut later = self.history.done().len()..self.history.commands().len();
            self.play_until_command(
                later.find(|it| self.history.commands()[*it].command.is_numbered()),
            );
        }
        Some(())
    }

    /// Plays until just before the command at `index`, or to the run's end if `index` is `None`.
    pub(super) fn play_until_command(&mut self, index: Option<usize>) {
        let next = index.map(|it| Stop::before(&self.history.commands()[it]));
        self.steps.until = Some(next.unwrap_or_else(|| Stop::at_edge(&self.history)));
        self.playback.continue_in(Playback::Playing, false);
    }

    pub(in crate::app) fn has_finished_step(&self) -> bool {
        self.steps.until.is_some_and(|until| self.history.cursor() >= until.cursor)
    }

    /// Goes to the end of the inserted step that is playing. Returns false if none is.
    pub(in crate::app) fn finish_step(&mut self) -> bool {
        self.steps.until.take().map(|until| self.seek_to_stop(until)).is_some()
    }

    /// Stops playback at the end of an inserted step. Also updates each client's cart to match the moment on screen.
    pub(in crate::app) fn follow_story(&mut self) {
        if self.playback.is_paused() {
            self.steps.until = None;
        } else if self.has_finished_step() {
            self.finish_step();
        }
        if self.has_scripted_carts() {
            self.steps.followed = None;
            return;
        }
        let run = &self.history;
        let progress = Progress::of(run, run.world(), run.done().len());
        if self.steps.followed.replace(progress) != Some(progress) {
            self.editor.follow_values(&self.history);
            self.follow_carts();
        }
    }

    pub(in crate::app) fn follow_carts(&mut self) {
        self.editor.follow_run(self.cache.get_mut().ledger(&self.history), self.history.world());
    }
}
