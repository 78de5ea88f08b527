//! The user's work: a setup, its steps, their text, the history that they play, the playhead and undo.
//!
//! The fields are private. [`Document::apply`] is the only way to change the story. Everything else reads the document,
//! or moves through it with a [`Playhead`].

mod branches;
mod edit;
pub(super) mod editions;
mod playhead;
mod replay;
mod rules;
mod story;
mod summary;

use crate::app::state::header::Header;
use crate::depiction::StageView;
use crate::sim::history::{BranchId, Cursor, History};
use crate::sim::key_types::KeyTypes;
use crate::sim::world::World;
use crate::text::{log, page};
use crate::time::SimTime;
use editions::{Editions, KeptStory, Return};
use std::cell::RefCell;
use std::rc::Rc;

pub(super) use branches::StoredBranch;
pub(super) use edit::Edit;
pub(super) use playhead::Playhead;
pub(super) use replay::{Description, Original, Revised};
pub(super) use rules::why_sloppy_is_idle;
pub(super) use summary::{Summary, overriding_step};

#[derive(Debug)]
pub(crate) struct Document {
    header: Rc<Header>,
    history: History,
    /// The playhead. Always between the world's time at the cursor and the next event.
    time: SimTime,
    editions: Editions,
    /// The redo stack.
    undone: Vec<Undone>,
    /// The cached story, with the root branch of the edition that it belongs to.
    story: RefCell<Option<(BranchId, KeptStory)>>,
    /// The cached files of the other branches that the user has named.
    named_files: RefCell<Vec<(BranchId, Rc<str>)>>,
}

/// An entry on the redo stack.
#[derive(Clone, Debug)]
pub(super) struct Undone {
    pub to: Return,
    /// The display name of the command that was undone.
    pub action: Rc<str>,
}

impl Document {
    /// Creates a document whose commands count as the user's own.
    pub(super) fn new(header: Rc<Header>, mut history: History, time: SimTime) -> Self {
        if history.branch_name().is_empty() {
            history.name_branch(log::first_branch().into());
        }
        Self {
            header,
            history,
            time,
            editions: Editions::default(),
            undone: Vec::new(),
            story: RefCell::default(),
            named_files: RefCell::default(),
        }
    }

    /// Creates a document whose commands come from a script, not from the user.
    pub(super) fn of_script(header: Rc<Header>, history: History, time: SimTime) -> Self {
        let mut document = Self::new(header, history, time);
        let commands = document.history.commands();
        if !commands.is_empty() {
            document.editions.opened = Some(KeptStory::new(document.empty_story(), commands));
        }
        document
    }

    pub(super) fn header(&self) -> &Rc<Header> {
        &self.header
    }

    pub(super) fn history(&self) -> &History {
        &self.history
    }

    pub(super) fn into_history(self) -> History {
        self.history
    }

    /// Returns the world at the playhead.
    pub(super) fn world(&self) -> &Rc<World> {
        self.history.world()
    }

    pub(super) fn time(&self) -> SimTime {
        self.time
    }

    pub(super) fn editions(&self) -> &Editions {
        &self.editions
    }

    pub(crate) fn title(&self) -> &str {
        match self.header.title.as_str() {
            "" => page::no_title(),
            title => title,
        }
    }

    /// Returns true if the run's author gave it a title.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn has_own_title(&self) -> bool {
        self.header.has_own_title
    }

    /// Returns the view in which the run opens if its link names none.
    pub(super) fn own_view(&self) -> StageView {
        self.header.scenario().view().unwrap_or_default()
    }

    /// Returns the title of the lecture part that the current run was opened from, if any.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn edited_part(&self) -> Option<Rc<str>> {
        self.header.part.as_ref().map(|it| it.title.as_str().into())
    }

    /// Returns true if nothing has happened in this run, on any branch.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn is_blank(&self) -> bool {
        self.history.edge() == Cursor(0)
            && self.time == SimTime::ZERO
            && !self.history.has_commands()
    }

    /// Returns true if `other` has the same setup, commands and words, and this has no further branch.
    pub(super) fn is_contained_in(&self, other: &Self) -> bool {
        let text = |it: &Self| it.header.text.as_ref().map(|it| Rc::clone(&it.text));
        self.history.branches().count() == 1
            && self.history.commands() == other.history.commands()
            && (&self.header.setup, self.header.lines())
                == (&other.header.setup, other.header.lines())
            && (&self.header.title, text(self)) == (&other.header.title, text(other))
            && self.header.part.is_none()
    }

    /// Returns what changes whenever the run gains or loses a command.
    pub(super) fn run_stamp(&self) -> (BranchId, usize) {
        (self.history.current(), self.history.commands().len())
    }

    pub(super) fn key_types(&self) -> KeyTypes {
        KeyTypes::of(self.history.done().iter().map(|logged| &*logged.command))
    }
}
