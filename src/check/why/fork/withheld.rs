//! The held messages that a fork may not deliver, although a request waits for them.

use super::Fork;
use crate::check::why::Question;
use crate::check::why::evidence::Evidence;
use crate::sim::command::Command;
use crate::sim::flight::Flight;

impl Fork {
    /// Returns true if the fork must not deliver a held message: either the script drops the message later, or the question
    /// being explained asks what the message's receiver got. Delivering the message would change the answer to that
    /// question, and the change that the fork tests would wrongly look like the cause.
    pub(super) fn is_withheld(&self, flight: &Flight, run: &Evidence) -> bool {
        let is_in_question = matches!(
            run.question,
            Question::CatchUp { node, .. } | Question::Missing { node, .. } | Question::Copy { node, .. }
                if flight.envelope.to == node.into()
        );
        let mut drops =
            run.script[self.next..].iter().filter(|it| matches!(*it.command, Command::Drop(_)));
        is_in_question || drops.any(|it| self.translate(it) == Some(Command::Drop(flight.id)))
    }
}
