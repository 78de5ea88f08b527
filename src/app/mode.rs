//! What a document on the stage is for. A mode belongs to its document, and leaves the stage with it.

use crate::app::lectures::state::OpenDemo;
use crate::app::lessons::state::open::OpenLesson;
use crate::app::state::first_minute::FirstMinute;
use crate::dynamo::ids::NodeId;
use crate::sim::command::Command;
use crate::sim::history::History;

#[derive(Debug, Default)]
pub(super) enum Mode {
    /// The user's own run, or an example that they may continue.
    #[default]
    Workbench,
    FirstMinute(Box<FirstMinute>),
    Lesson(Box<OpenLesson>),
    /// A lecture's scene, even one that the lecturer has changed.
    Demo(Box<OpenDemo>),
}

impl Mode {
    pub(super) fn is_workbench(&self) -> bool {
        matches!(self, Self::Workbench)
    }

    pub(super) fn is_lesson(&self) -> bool {
        matches!(self, Self::Lesson(_))
    }

    pub(super) fn is_first_minute(&self) -> bool {
        matches!(self, Self::FirstMinute(_))
    }

    pub(super) fn is_demo(&self) -> bool {
        matches!(self, Self::Demo(_))
    }

    /// Returns true if a script decides what the clients' carts hold. Otherwise they follow the run.
    pub(super) fn has_scripted_carts(&self, history: &History) -> bool {
        self.is_first_minute()
            || self.is_lesson()
            || self.demo().is_some_and(|demo| demo.is_on_script(history))
    }

    pub(super) fn lesson(&self) -> Option<&OpenLesson> {
        if let Self::Lesson(open) = self { Some(open) } else { None }
    }

    pub(super) fn lesson_mut(&mut self) -> Option<&mut OpenLesson> {
        if let Self::Lesson(open) = self { Some(open) } else { None }
    }

    pub(super) fn first_minute(&self) -> Option<&FirstMinute> {
        if let Self::FirstMinute(intro) = self { Some(intro) } else { None }
    }

    pub(super) fn demo(&self) -> Option<&OpenDemo> {
        if let Self::Demo(demo) = self { Some(demo) } else { None }
    }

    /// Turns the intro into the workbench, and returns its state. Any other mode stays.
    pub(super) fn take_first_minute(&mut self) -> Option<Box<FirstMinute>> {
        match std::mem::take(self) {
            Self::FirstMinute(intro) => return Some(intro),
            other => *self = other,
        }
        None
    }

    /// Turns a demo into the workbench, and returns its state. Any other mode stays.
    pub(super) fn take_demo(&mut self) -> Option<Box<OpenDemo>> {
        match std::mem::take(self) {
            Self::Demo(demo) => return Some(demo),
            other => *self = other,
        }
        None
    }

    /// Returns the command that the **Kill** button sends. Lessons use `Crash`, because puzzles and their marks depend on
    /// how it behaves.
    pub(super) fn kill(&self, nodes: Vec<NodeId>) -> Command {
        if self.is_lesson() { Command::Crash(nodes) } else { Command::Kill(nodes) }
    }
}
