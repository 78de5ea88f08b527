//! Explains a name such as "E#2" in the picture that first shows it.

use super::Headlines;
use crate::dynamo::clock::Actor;
use crate::text::{log, page};

impl Headlines<'_> {
    /// Adds a sentence to the headline `text` if the last request made its coordinator start a new epoch.
    pub(super) fn with_new_epoch(self, text: &str) -> Option<String> {
        let world = self.history.world();
        self.history.last_command()?.request()?;
        let write = self.index.ledger.before(world.next_op()).next_back()?;
        let dot = write.dot.filter(|_| write.made_event() < world.trace_length())?;
        let (Actor::Node(node, 1..), 1) = (dot.actor, dot.counter) else { return None };
        let names = world.names();
        let (first, rest) = page::workbench::split(text);
        Some(format!("{first} {}{rest}", log::new_epoch(names.node(node), &names.actor(dot.actor))))
    }
}
