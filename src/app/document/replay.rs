//! Plays an edited story, and keeps its run as a new edition.

use super::edit::no_more_branches;
use super::editions::{KeptStory, PastEdit};
use super::summary::summarize;
use super::{Document, Summary};
use crate::app::Tone;
use crate::app::outbox::Refusal;
use crate::app::state::header::Header;
use crate::depiction::OldArrival;
use crate::dynamo::policy::Policy;
use crate::notation::Reading;
use crate::scenario::TeacherLine;
use crate::sim::command::Command;
use crate::sim::flight::Flight;
use crate::sim::history::Cursor;
use crate::sim::story::{EVENTS_MAX, Fate, PlayedRun, StepId, Stop, Story};
use crate::text::log;
use crate::text::page::{steps, story_text};
use std::rc::Rc;

/// The run that an edit starts from, with all its results.
pub(in crate::app) struct Original {
    pub run: PlayedRun,
    pub header: Rc<Header>,
    /// Whether a long pause in the run has become a step, which only a replay can play.
    pub has_new_waits: bool,
}

/// An edited story that is yet to be played.
pub(in crate::app) struct Revised {
    pub story: Story,
    pub header: Rc<Header>,
    pub description: Description,
}

/// The name of an edit to the run, and the place to show after the run is replayed.
pub(in crate::app) struct Description {
    /// The edit's name, used for Undo and for the new branch.
    pub name: String,
    /// The changed setting's old value, as text. Only set for an edit of the setup.
    pub was: Option<String>,
    /// The setup's rules before the edit. `None` if the edit switches to another system.
    pub old_rules: Option<Policy>,
    /// True if the edit changes the setup rather than a step. The text that reports the edit then begins with `name`.
    pub is_of_setup: bool,
    pub message: Option<(Rc<Flight>, Fate, Option<OldArrival>)>,
    pub from_now: Option<Command>,
    /// The step to show after the replay: the playhead moves to its start. With `None`, the playhead moves to the run's
    /// end.
    pub shown: Option<StepId>,
    /// True if the page doesn't report how the replay differs from the old run, such as when a step is added at the end.
    pub is_unspoken: bool,
    /// The teacher's lines after the edit. With `None`, they follow their steps.
    pub lines: Option<Vec<TeacherLine>>,
}

impl Description {
    pub fn new(name: String) -> Self {
        Self {
            name,
            was: None,
            old_rules: None,
            is_of_setup: false,
            message: None,
            from_now: None,
            shown: None,
            is_unspoken: false,
            lines: None,
        }
    }

    pub fn of_setup(difference: String) -> Self {
        Self { is_of_setup: true, ..Self::new(difference) }
    }
}

impl Original {
    pub fn story(&self) -> &Story {
        &self.run.played.story
    }

    /// Returns `story` as an edit that leaves the setup alone.
    pub fn revised(&self, story: Story, description: Description) -> Revised {
        Revised { story, header: Rc::clone(&self.header), description }
    }

    /// Returns the run of `story`. An edit of words alone leaves the story as it is, and needs no replay.
    fn run_of(&self, story: &Story) -> Result<PlayedRun, Refusal> {
        let PlayedRun { history, played, .. } = &self.run;
        if story == self.story() && !self.has_new_waits {
            return Ok(PlayedRun::recorded(history.aside(), played.clone()));
        }
        let run = story.play(2 * EVENTS_MAX.max(history.edge().0));
        if run.history.is_full() {
            let wait = run.history.edge_world().wait_progress();
            let text = wait.map_or(steps::TOO_LONG.to_owned(), |it| steps::wait_too_long(it.1));
            return Err(Refusal { tone: Tone::Error, text });
        }
        Ok(run)
    }
}

impl Document {
    /// Plays `revised`, an edit of `original`, and notes how the two runs differ.
    pub(super) fn replay(&mut self, original: &Original, revised: Revised) -> Result<(), Refusal> {
        let Revised { story, header, description } = revised;
        let run = original.run_of(&story)?;
        let shown = description.shown.and_then(|id| run.played.step(id)?.command);
        let stop = shown.map_or(run.end(), |index| {
            let logged = &run.history.commands()[index];
            Stop { at: logged.at, cursor: Cursor(logged.after.0 + 1) }
        });
        let summary = if description.is_unspoken {
            Summary::unspoken(description.name.into(), run.played.ends_at)
        } else {
            summarize(&original.run, &run, description)
        };
        self.add_edition(run, header, summary, stop)
    }

    /// Plays the setup and the steps that the user typed, and shows their end.
    pub(super) fn play_text(&mut self, reading: &mut Reading) -> Result<(), Refusal> {
        let run = reading.play();
        let mut header = self.header.with_scenario_and_lines(reading.scenario.clone());
        (header.more_nodes, header.setup) = (None, reading.story.setup.clone());
        let end = run.end();
        let summary = Summary::unspoken(story_text::TYPING.into(), end.at);
        self.add_edition(run, header.into(), summary, end)
    }

    fn add_edition(
        &mut self,
        run: PlayedRun,
        header: Rc<Header>,
        summary: Summary,
        shown: Stop,
    ) -> Result<(), Refusal> {
        let story = KeptStory::new(Rc::new(run.played), run.history.commands());
        let before = self.way_back();
        self.editions.add(self.history.root(), &self.header);
        if !self.history.adopt(run.history) {
            return Err(no_more_branches());
        }
        self.editions.add(self.history.root(), &header);
        self.history.seek(shown.cursor);
        (self.header, self.time) = (header, shown.at);
        self.undone.clear();
        self.name_branch(&log::branch_with(&summary.name));
        self.editions.describe(&self.history, PastEdit { story, before, summary });
        self.story.take();
        Ok(())
    }

    pub(super) fn discard_replay(&mut self) -> Option<()> {
        let branch = self.history.current();
        self.return_to(self.editions.latest(&self.history)?.before)?;
        self.history.delete(branch);
        Some(())
    }
}
