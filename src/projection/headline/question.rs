//! Turns a headline's subject into the question that explains it.

use super::Headlines;
use crate::check::durability::lost_writes;
use crate::check::why::{Answer, Question, key_of};
use crate::dynamo::ids::{KeyId, NodeId};
use crate::projection::trace_index::Subject;
use crate::sim::ledger::OpRecord;

/// How many recent writes to search when **Why?** looks for the write that a node lost or caught up on.
const WRITES_MAX: usize = 64;

impl<'a> Headlines<'a> {
    /// Returns the question that the **Why?** button asks about `subject`, the event that the page is announcing. Returns
    /// `None` if there's nothing to explain at this point of the run.
    pub(super) fn question(self, subject: Subject) -> Option<Question> {
        let world = self.history.world();
        match subject {
            Subject::Request(op) => Some(Question::Reply(op)),
            Subject::Merge(op) => Some(Question::Merge(op)),
            Subject::LostUpdate(write) => Some(Question::LostUpdate(write)),
            Subject::LostWrite(write) => Some(Question::LostWrite(write))
                .filter(|it| self.holds(*it))
                .or(Some(Question::Reply(write))),
            Subject::Siblings(node, key) => Some(Question::Copy { node, key: key_of(world, key)? }),
            Subject::CatchUp(node, key) => self.catch_up(node, key),
            Subject::Standing(node) => {
                let replicas =
                    world.cluster().view.ring.primaries(self.key, world.cluster().policy.quorum.n);
                let write =
                    self.writes().find(|op| op.key == self.key.id && self.was_stored(op))?;
                Some(Question::Missing { node, write: write.op })
                    .filter(|it| replicas.contains(&node) && self.holds(*it))
            }
            Subject::Loss(node) => {
                let write = self.lacked(node, node)?;
                let lost =
                    lost_writes(&self.index.ledger, world, world.now(), key_of(world, write.key)?);
                Some(match lost.contains(&write.op) {
                    true => Question::LostWrite(write.op),
                    false => Question::Missing { node, write: write.op },
                })
            }
            Subject::Divergence { node, leader } => {
                Some(Question::Missing { node: leader, write: self.lacked(node, leader)?.op })
            }
            Subject::Members => {
                let node = self.index.members.subject(self.key.id, world.trace_length())?;
                Some(Question::Replica { node, key: self.key })
            }
            Subject::Suspicion { node, peer } => {
                Some(Question::Suspicion { node, peer }).filter(|it| self.holds(*it))
            }
        }
    }

    pub(super) fn holds(self, question: Question) -> bool {
        let world = self.history.world();
        question.answer(&self.index.ledger, world, world.now()) == Answer::Holds(true)
    }

    /// Returns the writes up to the cursor, the newest first.
    fn writes(self) -> impl Iterator<Item = &'a OpRecord> {
        self.index.ledger.before(self.history.world().next_op()).rev().filter(|op| op.is_write())
    }

    fn was_stored(self, write: &OpRecord) -> bool {
        write.stores.first().is_some_and(|store| store.event < self.history.world().trace_length())
    }

    /// Returns the newest write that `holder` once stored and `node` doesn't have.
    fn lacked(self, holder: NodeId, node: NodeId) -> Option<&'a OpRecord> {
        let happened = self.history.world().trace_length();
        let stored = self.writes().filter(|write| write.was_stored_on(holder, happened));
        stored
            .take(WRITES_MAX)
            .find(|write| self.holds(Question::Missing { node, write: write.op }))
    }

    fn catch_up(self, node: NodeId, key: KeyId) -> Option<Question> {
        let happened = self.history.world().trace_length();
        let writes = self.writes().filter(|write| write.key == key).take(WRITES_MAX);
        let stores =
            writes.filter_map(|write| Some((write.last_store_on(node, happened)?.event, write.op)));
        match stores.max() {
            Some((_, write)) => {
                Some(Question::CatchUp { node, write }).filter(|it| self.holds(*it))
            }
            None => Some(Question::Copy { node, key: key_of(self.history.world(), key)? }),
        }
    }
}
