//! The versions of a run's story, called editions. Each edit plays a new edition as a branch, and that branch's forks
//! belong to it too.

use super::Summary;
use crate::app::state::header::Header;
use crate::notation::TypedText;
use crate::sim::command::Command;
use crate::sim::history::{BranchId, History, Logged, TakenBack};
use crate::sim::story::PlayedStory;
use crate::time::SimTime;
use std::rc::Rc;

/// What Undo or Redo restores: the position in the run, and the time.
#[derive(Clone, Copy, Debug)]
pub(in crate::app) struct Return {
    pub position: TakenBack,
    pub time: SimTime,
}

/// A story, with the commands that playing it produced. If a run has only the first few of these commands, only the story's
/// first steps apply to that run.
#[derive(Clone, Debug)]
pub(in crate::app) struct KeptStory {
    pub played: Rc<PlayedStory>,
    /// The run's commands. A run from a file may have extra commands that belong to none of the story's steps.
    commands: Vec<Rc<Command>>,
}

impl KeptStory {
    pub fn new(played: Rc<PlayedStory>, commands: &[Logged]) -> Self {
        Self { played, commands: commands.iter().map(|it| Rc::clone(&it.command)).collect() }
    }

    /// Returns the length of the common prefix of `run`'s commands and this story's commands. Compares them by pointer.
    pub fn shared_with(&self, run: &History) -> usize {
        let both = self.commands.iter().zip(run.commands());
        both.take_while(|(own, other)| Rc::ptr_eq(own, &other.command)).count()
    }
}

/// An edit of a run, with the resulting story.
#[derive(Debug)]
pub(in crate::app) struct PastEdit {
    pub story: KeptStory,
    pub before: Return,
    pub summary: Summary,
}

#[derive(Debug)]
struct Edition {
    root: BranchId,
    header: Rc<Header>,
    edit: Option<Rc<PastEdit>>,
    /// The story of an edition that came from the browser's storage, and not from an edit.
    restored: Option<KeptStory>,
}

#[derive(Debug, Default)]
pub(in crate::app) struct Editions {
    /// The run's editions: each edit of its setup or steps makes one. Empty until the first edit.
    all: Vec<Edition>,
    /// The run's story and its commands, as they were when the run was opened.
    pub opened: Option<KeptStory>,
    /// How many commands the run had right after its last edit, if the page has been reloaded since. The run as it was
    /// before that edit is no longer available.
    pub edited_before_reload: Option<usize>,
}

impl Editions {
    fn of(&self, root: BranchId) -> Option<&Edition> {
        self.all.iter().find(|it| it.root == root)
    }

    pub fn header(&self, root: BranchId) -> Option<&Rc<Header>> {
        self.of(root).map(|it| &it.header)
    }

    /// Gives the edition at `root` this typed text, without making a new edition. `header` is that edition's header.
    pub(super) fn set_text(&mut self, root: BranchId, header: &mut Rc<Header>, text: TypedText) {
        Rc::make_mut(header).text = Some(text);
        if let Some(edition) = self.all.iter_mut().find(|it| it.root == root) {
            edition.header = Rc::clone(header);
        }
    }

    pub(super) fn headers_mut(&mut self) -> impl Iterator<Item = &mut Rc<Header>> {
        self.all.iter_mut().map(|it| &mut it.header)
    }

    /// Records an edition by its first branch `root` and its `header`. Does nothing if it's already recorded.
    pub(super) fn add(&mut self, root: BranchId, header: &Rc<Header>) {
        if self.of(root).is_none() {
            self.all.push(Edition { root, header: Rc::clone(header), edit: None, restored: None });
        }
    }

    /// Records the edit that made the current branch. Also forgets each edition whose branch is gone.
    pub(super) fn describe(&mut self, run: &History, edit: PastEdit) {
        self.all.retain(|it| run.has_root(it.root));
        if let Some(edition) = self.all.iter_mut().find(|it| it.root == run.root()) {
            edition.edit = Some(Rc::new(edit));
        }
    }

    /// Returns the run's story as it was right after the current branch's last edit. Without an edit, returns the story as
    /// it was opened.
    pub fn first_story(&self, run: &History) -> Option<&KeptStory> {
        self.first_story_of(run.root())
    }

    pub(super) fn first_story_of(&self, root: BranchId) -> Option<&KeptStory> {
        let Some(edition) = self.of(root) else { return self.opened.as_ref() };
        let edited = edition.edit.as_ref().map(|edit| &edit.story);
        edited.or(edition.restored.as_ref()).or(self.opened.as_ref())
    }

    /// Records an edition that came from the browser's storage.
    pub(super) fn restore(&mut self, root: BranchId, header: Rc<Header>, story: KeptStory) {
        self.all.push(Edition { root, header, edit: None, restored: Some(story) });
    }

    /// Returns the latest edit of the run's setup or steps. Returns `None` if the current branch no longer begins with the
    /// commands that this edit produced.
    pub fn latest(&self, run: &History) -> Option<&Rc<PastEdit>> {
        let edit = self.of(run.root())?.edit.as_ref()?;
        let Some(last) = edit.story.commands.last() else { return Some(edit) };
        let own = run.commands().get(edit.story.commands.len() - 1)?;
        Rc::ptr_eq(&own.command, last).then_some(edit)
    }

    /// Returns how many commands the run had right after its last edit. Only later commands can be undone one by one.
    pub fn commands_at_edit(&self, run: &History) -> Option<usize> {
        match self.of(run.root()).and_then(|it| it.edit.as_ref()) {
            Some(_) => self.latest(run).map(|it| it.story.played.commands),
            None => self.edited_before_reload,
        }
    }

    /// Returns the latest edit. Returns `None` if a command was added after that edit and the playhead has passed it.
    pub fn last_action(&self, run: &History) -> Option<&Rc<PastEdit>> {
        self.latest(run).filter(|it| run.done().len() <= it.story.played.commands)
    }
}
