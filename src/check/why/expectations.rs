//! Compares what a request found with what its client expected: its own last write, its last read and each
//! acknowledged write. Forks can't find a missed write, because leaving it out changes nothing.

use super::Fact;
use super::candidates::Candidates;
use super::evidence::{includes, last_read};
use crate::check::{judge, staleness};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::membership::ChangePhase;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::sim::ledger::OpRecord;
use crate::sim::world::Health;

impl<'a> Candidates<'a> {
    /// Returns the newest write that `request` should have found at `event`, but didn't. `request` is a read, or a
    /// conditional put that checks its condition.
    pub fn missed_by(
        &self,
        request: &OpRecord,
        found: Option<&Record>,
        event: u32,
    ) -> Option<&'a OpRecord> {
        let initial =
            judge::initial(self.history.commands(), self.run.world.names().key(request.key));
        if let Some(missed) = staleness::missed_by(self.ledger, request.op, initial.as_ref()) {
            return self.ledger.get(missed.write);
        }
        let newest = self.newest_write(request.invoked_event).filter(|_| !request.is_partial)?;
        let is_missed = |write: &OpRecord| {
            write.made.is_some_and(|(_, made)| made < event)
                && !found.map_or(write.is_delete(), |copy| includes(self.ledger, copy, write))
        };
        if is_missed(newest) {
            return Some(newest);
        }
        let own = self.own_write(request).map(|write| write.op);
        let seen = last_read(self.ledger, request).and_then(|read| read.record.as_ref());
        // A later write can come from a history that lacks an earlier one, as after a failover.
        let is_expected = |write: &OpRecord| match write.is_acknowledged() {
            true => {
                self.policy.has_leaders() && write.completed_event < Some(request.invoked_event)
            }
            false => {
                own == Some(write.op)
                    || seen.is_some_and(|copy| copy.siblings.iter().any(|it| it.origin == write.op))
            }
        };
        let earlier =
            self.ledger.before(newest.op).rev().filter(|op| op.key == request.key && op.is_write());
        earlier
            .take_while(|write| found.is_some() && !write.is_delete())
            .find(|write| is_expected(write) && is_missed(write))
    }

    fn own_write(&self, request: &OpRecord) -> Option<&'a OpRecord> {
        self.ledger
            .before(request.op)
            .rfind(|op| (op.client, op.key) == (request.client, request.key) && op.is_write())
    }

    /// Adds a fact about a write that failed before any node created its version. It checks the key's last write before
    /// `request`, and then the client's own last write.
    pub fn add_failed_writes(&mut self, request: &OpRecord) {
        let last =
            self.ledger.before(request.op).rfind(|op| op.key == request.key && op.is_write());
        let end = self.end;
        let has_failed = |write: &&OpRecord| {
            write.made.is_none_or(|(_, made)| made >= end) && !write.is_acknowledged()
        };
        if let Some(write) = last.into_iter().chain(self.own_write(request)).find(has_failed) {
            self.add_unacknowledged(write);
        }
    }

    /// Adds the reading client's own last write to the explanation, if it was acknowledged and isn't mentioned yet. That
    /// happens when a later write has replaced it. Skips updates of a set or a counter.
    pub fn add_own_write(&mut self, read: &OpRecord) {
        let own = self.own_write(read).filter(|it| it.is_acknowledged() && it.update().is_none());
        if let Some(own) = own.filter(|own| !self.has(|fact| fact.names_request(own.op))) {
            self.add_write(own.op);
        }
    }

    /// Adds the fact that the last read before `request` missed the earlier write `unseen`, and the reasons why. That read
    /// is by the same client. Returns `None` if it didn't miss the write.
    pub fn add_stale_basis(&mut self, request: &OpRecord, unseen: &OpRecord) -> Option<()> {
        let read = last_read(self.ledger, request)
            .filter(|read| unseen.made_event() < read.invoked_event && !read.is_partial)?;
        if read
            .record
            .as_ref()
            .map_or(unseen.is_delete(), |copy| includes(self.ledger, copy, unseen))
        {
            return None;
        }
        let fact = Fact::ReadMissed { read: read.op, write: unseen.op };
        self.add(read.invoked_event, Endpoint::Client(read.client), fact, []);
        for replica in &read.told_by {
            self.explain_absence(replica.holder, unseen, self.read_at(read, replica.holder));
        }
        Some(())
    }

    /// Explains a failed conditional put by adding the read that gave its client the expected value.
    pub fn add_basis_of_condition(&mut self, put: &OpRecord, found: Option<&Record>) -> Option<()> {
        let (read, condition) = (last_read(self.ledger, put)?, put.condition()?);
        let writer = found.and_then(|copy| self.ledger.get(copy.siblings.last()?.origin));
        if condition.holds_for(read.record.as_deref())
            && writer.and_then(|write| self.add_stale_basis(put, write)).is_none()
        {
            self.add(
                read.invoked_event,
                Endpoint::Client(read.client),
                Fact::ReadBefore(read.op),
                [],
            );
        }
        Some(())
    }

    /// Adds a fact for each future replica of the key. At `event`, such a node is still waiting for a membership change to
    /// finish.
    pub fn add_future_replicas(&mut self, event: u32) -> Option<()> {
        let (world, key) = (self.history.world_with_events(event + 1), self.run.key?);
        let view = &world.cluster().view;
        let mut down = view
            .change
            .as_ref()
            .filter(|it| it.stage == ChangePhase::Transferring)?
            .awaited
            .clone();
        down.retain(|node| world.hosts()[usize::from(node.0)].health == Health::Down);
        for node in view.besides(key, self.policy.quorum.n) {
            let has_copy = world.node(node)?.store().get(key.id, Replica::own(node)).is_some();
            self.add(event, node, Fact::NotServing { has_copy, down: down.clone() }, []);
        }
        Some(())
    }
}
