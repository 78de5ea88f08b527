//! Chooses what **Why?** explains after a lesson's question.

use super::state::open::{OpenLesson, Part};
use crate::check::why::Question;
use crate::lesson::{Act, NarratedStep};
use crate::sim::history::History;
use crate::time::SimTime;

impl OpenLesson {
    pub(super) fn why_question(&self, history: &History, time: SimTime) -> Option<Question> {
        let Part::Step(NarratedStep { act: Act::Ask(question), .. }) = self.part() else {
            return None;
        };
        question.why(&self.moment(history, time))
    }
}
