//! Which edits the open run allows, and what they start from.

use super::OpenRun;
use crate::app::document::editions::PastEdit;
use crate::app::document::{Document, Original};
use crate::app::lectures::progress::Cues;
use crate::app::mode::Mode;
use crate::app::state::header::Reader;
use crate::app::story::teacher_lines::follow;
use crate::depiction::{Lock, StageView};
use crate::limits::CLIENTS_MAX;
use crate::notation;
use crate::notation::TypedText;
use crate::scenario::LineLabel;
use crate::sim::history::Logged;
use crate::sim::story::{Author, PlayedRun, PlayedStory, with_replies};
use std::rc::Rc;

/// What the user may do to the document, and what an edit starts from.
#[derive(Clone, Copy)]
pub(in crate::app) struct Editing<'a> {
    pub document: &'a Document,
    pub mode: &'a Mode,
    /// Whether another run is loading, to replace this one.
    pub is_opening: bool,
}

impl<'a> Editing<'a> {
    pub fn cues(&self) -> Cues<'a> {
        Cues::of(self.mode, self.document)
    }

    /// Says why the steps can't be edited, if they can't.
    pub fn lock(&self) -> Option<Lock> {
        match self.document.lock_of_run() {
            Some(Lock::Traffic) => Some(Lock::Traffic),
            _ if self.cues().has_unplayed_cue() => Some(Lock::Scene),
            lock => lock,
        }
    }

    pub fn can_edit(&self) -> bool {
        !self.mode.is_lesson()
            && !self.mode.is_first_minute()
            && !self.is_opening
            && self.lock().is_none()
    }

    /// Returns true if the user's actions, such as a put or a kill, add steps to the list of steps. In an unedited lecture
    /// scene, an action starts a what-if run instead.
    pub fn adds_steps(&self) -> bool {
        !self.cues().is_scene_as_opened() && self.can_edit()
    }

    /// Returns true if no step has happened yet, so that changing a setting edits the setup instead of adding a step.
    pub fn is_before_first_step(&self) -> bool {
        self.document.history().last_done().is_none() && self.adds_steps()
    }

    /// Returns true if the user may drop or delay, in hindsight, a message that already arrived or was lost. They can't in
    /// a lesson, whose questions depend on its script. Nor can they with shopper traffic, whose messages aren't in the
    /// trace.
    pub fn offers_changes(&self) -> bool {
        !self.mode.is_lesson()
            && self.document.history().edge_world().shop().is_none()
            && !self.is_opening
    }

    pub fn can_add_client(&self) -> bool {
        !self.mode.is_lesson()
            && !self.is_opening
            && self.document.world().clients().len() < usize::from(CLIENTS_MAX)
    }

    /// Copies the current branch and its list of steps, as the starting point of an edit. The unplayed parts of a lecture
    /// scene are left out, so that they stay a surprise.
    pub fn original(&self) -> Option<Original> {
        let run = match self.cues().has_unplayed_cue() && self.cues().has_cue_ahead() {
            true => self.document.history().aside(),
            false => self.document.history().copy_of(self.document.history().position())?,
        };
        let is_by_hand = run.world().held().next().is_some();
        let run = if is_by_hand { run } else { with_replies(run) };
        let mut story = self.document.story_of(&run);
        // A message can be changed in a run whose steps can't.
        if story.commands < run.commands().len() {
            Rc::make_mut(&mut story).record(&run, run.commands().len(), Author::File);
        }
        let played = story.until_end_of(&run, &self.document.header().setup);
        let mut header = Rc::clone(self.document.header());
        let has_new_waits = played.steps.len() != story.steps.len();
        if has_new_waits && !header.lines().is_empty() {
            header = Rc::new(header.with_lines(follow(
                header.lines(),
                [&story.story, &played.story],
                None,
            )));
        }
        Some(Original { run: PlayedRun::recorded(run, played), header, has_new_waits })
    }

    /// Returns the edit that Undo would take back.
    pub fn edit_to_undo(&self) -> Option<&'a Rc<PastEdit>> {
        let edit = self.document.editions().last_action(self.document.history())?;
        let is_newest = !self.adds_steps()
            || self.document.history().commands().len() == edit.story.played.commands;
        let has_branch = self.document.history().name_of(edit.before.position.branch()).is_some();
        if has_branch && is_newest { Some(edit) } else { None }
    }

    /// Returns the command that Undo would take back. Normally that's the last command before the moment on screen. While
    /// the user's actions go into the list of steps, it's the run's very last command.
    pub fn command_to_undo(&self) -> Option<&'a Logged> {
        let history = self.document.history();
        if self.adds_steps() {
            let last = history.commands().last()?;
            if self.document.ends_with_lost_edit() { None } else { Some(last) }
        } else {
            let last = history.last_done()?;
            let is_scripted = self.cues().written_demo().is_some();
            if self.mode.may_undo(history) && !is_scripted { Some(last) } else { None }
        }
    }
}

impl OpenRun {
    /// Returns true if the current run was opened with a script and isn't a lesson.
    pub(crate) fn can_replay(&self) -> bool {
        self.document.header().has_script && !self.mode.is_lesson()
    }

    /// Returns the last edit, if the caption should say what it changed. That's once the edited run has played to its end,
    /// and only in the Ring, Sequence, Quorum and Versions views. Other views may have a headline of their own.
    pub(in crate::app) fn compared_edit(&self) -> Option<&PastEdit> {
        use StageView::{Quorum, Ring, Sequence, Versions};
        let edit = self.document.editions().last_action(self.document.history())?;
        if self.playback.until.is_some() {
            return None;
        }
        let has_played = self.document.history().done().len() == edit.story.played.commands
            && edit.summary.ending.contains(&self.document.time());
        let is_view_of_steps = matches!(self.selection.view, Ring | Sequence | Quorum | Versions);
        if has_played && is_view_of_steps { Some(edit) } else { None }
    }

    /// Returns the story to save with the run. A lesson and the intro have none, because their scripts list the steps.
    pub(in crate::app) fn story_to_save(&self) -> Option<Rc<PlayedStory>> {
        match self.mode {
            Mode::Lesson(_) | Mode::FirstMinute(_) => None,
            Mode::Workbench | Mode::Demo(_) => self.document.story_to_save(),
        }
    }

    /// Returns the run as a story's text, or `None` if a story can't say all that it does.
    pub(in crate::app) fn story_text(&self) -> Option<String> {
        let Original { run: PlayedRun { history: run, played, .. }, header, .. } =
            self.editing().original()?;
        let printed = match &header.text {
            Some(typed) => typed.for_run(header.scenario(), &run, &played),
            None => notation::print(header.scenario(), &run, &played, notation::Ending::ForEditing),
        };
        printed.into_whole_text()
    }

    /// Returns true if the run's link holds speaker notes or typed comments.
    pub(in crate::app) fn has_private_words(&self) -> bool {
        if let Some(lesson) = self.mode.lesson() {
            return lesson.link_without_notes().is_some();
        }
        let header = self.document.header();
        header.lines().iter().any(|it| it.label == LineLabel::Note)
            || header.text.as_ref().is_some_and(TypedText::has_comments)
    }

    /// Returns the `step=` of a lecture's link that leads to this step of a lesson, or to this stop of a story.
    pub(in crate::app) fn lecture_step(&self) -> Option<usize> {
        match self.mode.lesson() {
            Some(lesson) => Some(lesson.at + 1),
            None => Some(self.mode.demo()?.screens.stops_reached()).filter(|it| *it > 0),
        }
    }

    /// Serializes the current branch as a scenario.
    pub(in crate::app) fn saved_run(&self) -> String {
        self.document.file(self.story_to_save().as_deref(), Reader::Anyone)
    }
}
