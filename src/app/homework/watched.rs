//! The runs of the problems that a student has answered. They show the right answers, so the browser doesn't store them,
//! and they leave the workbench with the student.

use super::HomeworkMsg;
use super::state::Homework;
use crate::app::open_run::OpenRun;
use crate::app::state::header::Header;
use crate::app::state::run::ReplacedRun;
use std::rc::Rc;

#[derive(Debug, Default)]
pub(in crate::app) struct WatchedRuns(Vec<Rc<Header>>);

impl WatchedRuns {
    /// Returns true if `run` is one of them, however the student has changed it.
    pub(in crate::app) fn has(&self, run: &OpenRun) -> bool {
        self.0.iter().any(|it| it.is_of_same_run(run.document.header()))
    }

    /// Takes them off the workbench, whose `run` has `replaced` another, and out of undo's reach.
    pub(in crate::app) fn put_away(&self, run: &mut OpenRun, replaced: &mut Option<ReplacedRun>) {
        replaced.take_if(|it| self.has(&it.run));
        if self.has(run) {
            let mut other = replaced.take().map_or_else(OpenRun::of_default_cluster, |it| it.run);
            run.return_from_visit();
            std::mem::swap(run, &mut other);
            run.take_over_from(&mut other);
            run.assign_coordinators();
            run.close_panels();
        }
    }
}

impl Homework {
    /// Notes that `run` is the open problem's. Outside an assignment, nobody's marks depend on it.
    pub(in crate::app) fn note_watched(&mut self, run: &OpenRun) {
        if self.problem.as_ref().is_some_and(|it| it.part.is_some()) {
            self.watched.0.push(Rc::clone(run.document.header()));
        }
    }
}

impl HomeworkMsg {
    pub(in crate::app) fn changes_student(&self) -> bool {
        matches!(self, Self::SetStudent(_) | Self::ForgetStudent | Self::ContinueReceived)
    }
}
