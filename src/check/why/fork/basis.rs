//! Finds the request that a write depends on, and updates the write's cart and context in a fork.

use super::Fork;
use crate::check::why::Change;
use crate::check::why::evidence::{Evidence, Scripted};
use crate::dynamo::ids::OpId;
use crate::sim::command::{ClientOp, Command, WriteContext};

impl Fork {
    /// Returns the earlier request that the write `next` builds on. In the fork, the write must wait for that request's
    /// result.
    pub(super) fn basis(&self, next: &Scripted, run: &Evidence) -> Option<OpId> {
        let write = run.ledger.get(next.op?).filter(|it| it.is_write())?;
        match self.change {
            // Only a later timestamp shows that a writer came later.
            Change::ReadFirst { write: op, other, .. } if op == write.op => {
                (!run.world.cluster().policy.has_clocks()).then_some(other)
            }
            _ => {
                let last = run.ledger.before(write.op).rfind(|it| it.client == write.client)?;
                let had_ended = last.completed_event.is_some_and(|end| end < next.event);
                (had_ended && !last.is_write() && last.is_acknowledged()).then_some(last.op)
            }
        }
    }

    /// Returns the command to play in the fork. A put's cart is rebuilt from what its client has seen in the fork. A put
    /// may take its context from an earlier request. It then gets the clock of that request's reply in the fork, or an
    /// empty context if there was no reply.
    pub(super) fn with_context(&self, scripted: &Scripted) -> Command {
        let mut command = Command::clone(&scripted.command);
        if let (Command::Invoke(put), Some(change)) = (&mut command, &scripted.cart_change)
            && self.change.adapts_carts()
        {
            change.apply(put, &self.ledger, &self.world);
        }
        if let Some(source) = scripted.context_source
            && let Command::Invoke(write) = &mut command
            && let ClientOp::Put { context, condition: None, .. } = &mut write.operation
        {
            let reply = self.ops.get(&source).and_then(|op| self.ledger.get(*op)?.record.as_ref());
            *context = WriteContext::Given(reply.map(|it| it.clock.clone()).unwrap_or_default());
        }
        command
    }
}
