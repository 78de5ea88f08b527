//! The one way to change a document's story.

use super::{Document, Original, Revised};
use crate::app::Tone;
use crate::app::document::StoredBranch;
use crate::app::outbox::{Outbox, Refusal};
use crate::limits::BRANCHES_MAX;
use crate::notation::{Reading, TypedText};
use crate::scenario::{LecturePart, Performance};
use crate::sim::command::Command;
use crate::sim::history::BranchId;
use crate::text::log;
use crate::text::page::steps;
use crate::time::SimTime;
use std::rc::Rc;

/// A change of the story. A press, a typed line, a changed row and a what-if all end as one of these.
pub(in crate::app) enum Edit<'a> {
    /// Applies commands at the playhead. Before the run's end, that begins a branch.
    Act(Vec<Command>),
    /// Removes the last command for good, because the next one replaces it.
    Retract,
    /// Plays an edit of the original story as a new edition. Undo leads back to the old one.
    Replay(&'a Original, Box<Revised>),
    /// Plays a typed story as a new edition. A step that takes too long ends it, and becomes an error of the reading.
    PlayText(&'a mut Reading),
    /// Goes back to before the last edition, and forgets it.
    DiscardReplay,
    /// Takes the last edition back.
    UndoReplay,
    /// Takes the last step before the playhead back.
    UndoStep,
    Redo,
    SwitchBranch(BranchId),
    /// Gives a branch the name that the user chose.
    RenameBranch(BranchId, &'a str),
    /// Replaces the name that the current branch was given automatically.
    NameBranch(&'a str),
    DeleteBranch(BranchId),
    /// Keeps the story's text as the user typed it.
    SetText(TypedText),
    /// Adds a client that has been idle from the start, on every branch, so no event changes.
    AddClient(Rc<str>),
    /// Says which part of a lecture's draft the story is saved to.
    SetPart(Option<Rc<LecturePart>>),
    /// Leaves the events after the playhead on their branch, so that a script can begin.
    LeaveFuture,
    /// Plays a lesson's script up to this time.
    Perform(&'a mut Performance, SimTime),
    /// Takes the story that is saved in the opened file.
    RestoreStory,
    /// Brings back what the browser stored beside the file.
    Reopen {
        /// How many commands the run had right after its last edit.
        edited: Option<usize>,
        branches: Vec<StoredBranch>,
    },
}

pub(super) fn no_more_branches() -> Refusal {
    Refusal::warning(log::no_more_branches(BRANCHES_MAX))
}

impl Document {
    /// Applies `edit`. Returns false if there was nothing to change.
    ///
    /// # Errors
    /// If the run has reached a limit, or the edit isn't valid.
    pub(in crate::app) fn apply(&mut self, edit: Edit<'_>) -> Result<bool, Refusal> {
        if !matches!(edit, Edit::Act(_)) {
            self.named_files.get_mut().clear();
        }
        match edit {
            Edit::Act(commands) => self.act(commands)?,
            Edit::Retract => return Ok(self.history.retract()),
            Edit::Replay(original, revised) => self.replay(original, *revised)?,
            Edit::PlayText(reading) => self.play_text(reading)?,
            Edit::DiscardReplay => return Ok(self.discard_replay().is_some()),
            Edit::UndoReplay => self.undo_replay().ok_or_else(no_more_branches)?,
            Edit::UndoStep => self.undo_step().ok_or_else(no_more_branches)?,
            Edit::Redo => self.redo().ok_or_else(no_more_branches)?,
            Edit::SwitchBranch(branch) => return Ok(self.switch_branch(branch)),
            Edit::RenameBranch(branch, name) => return self.rename_branch(branch, name),
            Edit::NameBranch(name) => self.name_branch(name),
            Edit::DeleteBranch(branch) => return Ok(self.delete_branch(branch)),
            Edit::SetText(text) => {
                self.editions.set_text(self.history.root(), &mut self.header, text)
            }
            Edit::AddClient(name) => self.add_client(&name),
            Edit::SetPart(part) => self.set_part(part.as_ref()),
            Edit::LeaveFuture => return Ok(self.history.leave_future()),
            Edit::Perform(performance, until) => _ = performance.go_on(&mut self.history, until),
            Edit::RestoreStory if !self.header.scenario().has_story() => return Ok(false),
            Edit::RestoreStory => {
                self.restore_story().ok_or_else(|| Refusal::warning(steps::STORY_IS_OUTDATED))?
            }
            Edit::Reopen { edited, branches } => {
                self.editions.edited_before_reload = edited;
                branches.into_iter().for_each(|branch| _ = self.restore_branch(branch));
            }
        }
        Ok(true)
    }

    /// Works like [`Self::apply`], but tells the user about a refusal.
    pub(in crate::app) fn edit(&mut self, edit: Edit<'_>, outbox: &mut Outbox) -> bool {
        outbox.accept(self.apply(edit)).unwrap_or(false)
    }

    fn act(&mut self, commands: Vec<Command>) -> Result<(), Refusal> {
        let branch = self.history.current();
        let has_room = self.history.is_at_edge() || !self.history.has_all_branches();
        let has_acted = commands.into_iter().all(|it| self.history.act(self.time, it));
        self.time = self.time.max(self.history.world().now());
        if self.history.current() != branch {
            self.name_branch(&log::branch_with(&self.last_command_name()));
        }
        if !has_acted {
            let text =
                if has_room { log::full().to_owned() } else { log::no_more_branches(BRANCHES_MAX) };
            return Err(Refusal { tone: Tone::Error, text });
        }
        self.undone.clear();
        Ok(())
    }

    fn add_client(&mut self, name: &Rc<str>) {
        for header in self.editions.headers_mut().chain([&mut self.header]) {
            Rc::make_mut(header).add_client(name);
        }
        // Another edition may have other names.
        self.history.add_names(&|names| {
            if !names.clients.contains(name) {
                names.clients.push(Rc::clone(name));
            }
        });
    }

    fn set_part(&mut self, part: Option<&Rc<LecturePart>>) {
        for header in self.editions.headers_mut().chain([&mut self.header]).map(Rc::make_mut) {
            header.first_system.iter_mut().for_each(|it| Rc::make_mut(it).part = part.cloned());
            header.part = part.cloned();
        }
    }
}
