//! Keeps a learner's answers and puzzle solution, so that a lesson resumes with them.

use super::state::Lessons;
use crate::app::lessons::state::open::OpenLesson;
use crate::app::{Keep, Request};

impl Lessons {
    /// Continues `open` with an attempt from another tab.
    pub(super) fn claim(&mut self, id: u32, open: &mut OpenLesson, requests: &mut Vec<Request>) {
        self.kept.claim(id, open);
        requests.push(Request::Keep(Keep::Answers));
    }

    pub(super) fn keep_answers(&mut self, open: &OpenLesson, requests: &mut Vec<Request>) {
        if open.keeps_answers() {
            self.kept.keep(open);
            requests.push(Request::Keep(Keep::Answers));
        }
    }
}
