//! "Why?" after a lesson's question.

use super::state::open::Part;
use crate::app::Model;
use crate::check::why::Question;
use crate::lesson::{Act, Step};

impl Model {
    pub(super) fn toggle_why(&mut self) {
        if self.why.take().is_none() {
            if !self.history.is_at_edge() {
                self.jump_to_end();
            }
            self.ask_why(self.lesson_question());
        }
    }

    fn lesson_question(&self) -> Option<Question> {
        let Part::Step(Step { act: Act::Ask(question), .. }) =
            self.lessons.current.open.as_ref()?.part()
        else {
            return None;
        };
        question.why(&self.moment()?)
    }
}
