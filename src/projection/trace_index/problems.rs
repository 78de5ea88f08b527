//! Log lines that stay in the headline, because routine steps after them would hide what went wrong.

use super::TraceIndex;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::scene::CardTone;
use std::rc::Rc;

/// A refusal, a time-out, a stale read, a conflict or a lost write.
#[derive(Clone, Debug)]
pub struct Problem {
    pub event: u32,
    /// The event of the next command.
    pub until: Option<u32>,
    pub op: Option<OpId>,
    pub text: Rc<str>,
    pub tone: CardTone,
}

impl TraceIndex {
    /// Marks the last line as a problem.
    pub(super) fn flag(&mut self, op: Option<OpId>, tone: CardTone) {
        let Some(line) = self.lines.last() else { return };
        let (event, text) = (line.event, Rc::clone(&line.text));
        self.problems.push(Problem { event, until: None, op, text, tone });
    }

    pub(super) fn flag_if_failed(&mut self, op: OpId, outcome: Outcome) {
        match outcome {
            Outcome::Ok => {}
            Outcome::Unknown => self.flag(Some(op), CardTone::Warning),
            _ => self.flag(Some(op), CardTone::Bad),
        }
    }

    pub(super) fn clear_problem(&mut self, event: u32) {
        if let Some(last) = self.problems.last_mut() {
            last.until.get_or_insert(event);
        }
    }
}
