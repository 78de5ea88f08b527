//! Remembers which request a script named as a write's context. The command holds only that request's clock, but a
//! fork has to look the clock up again.

use super::History;
use crate::dynamo::ids::OpId;
use crate::sim::command::Invocation;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub(crate) struct NamedContexts(Vec<Rc<NamedContext>>);

#[derive(Debug)]
struct NamedContext {
    op: OpId,
    /// The write itself. `op` alone doesn't identify it, because another branch of the run can reuse that ID for another
    /// request.
    write: Invocation,
    source: OpId,
}

impl History {
    /// Notes that the next request, `write`, takes its context from the reply to `source`.
    pub(crate) fn name_context(&mut self, write: Invocation, source: OpId) {
        let op = self.here.next_op();
        self.contexts.0.push(Rc::new(NamedContext { op, write, source }));
    }

    pub(crate) fn named_contexts(&self) -> &NamedContexts {
        &self.contexts
    }
}

impl NamedContexts {
    /// Returns the earlier request whose reply supplied the context of `write`, if the write named one.
    pub(crate) fn source(&self, op: OpId, write: &Invocation) -> Option<OpId> {
        let named = self.0.iter().rfind(|it| it.op == op && it.write == *write)?;
        Some(named.source)
    }
}
