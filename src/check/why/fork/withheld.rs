//! The held messages that a fork may not deliver, although a request waits for them.

use super::Fork;
use crate::check::why::Question;
use crate::check::why::evidence::Evidence;
use crate::sim::command::Command;
use crate::sim::flight::Flight;

impl Fork {
    /// Returns true if this fork must not deliver a held message. That's so if the script drops the message later, or if
    /// the user's question is about what its receiver got. Delivering it would change the answer, and the change under test
    /// would wrongly look like the cause.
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
