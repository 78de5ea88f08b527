//! The facts behind a successful request.

use super::candidates::Candidates;
use super::evidence::Scripted;
use super::{Cargo, Change, Fact, Rule};
use crate::dynamo::ids::{Endpoint, NodeId, by_number};
use crate::dynamo::message::MessageRole;
use crate::dynamo::note::Note;
use crate::dynamo::precedence::remembered;
use crate::dynamo::version::{Record, Version};
use crate::sim::command::Command;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::TraceKind;
use std::rc::Rc;

fn has_read_siblings(request: &OpRecord) -> bool {
    let has_siblings = |copy: &Rc<Record>| copy.siblings.len() > 1 && !copy.is_deleted();
    request.is_acknowledged()
        && !request.is_write()
        && request.record.as_ref().is_some_and(has_siblings)
}

impl<'a> Candidates<'a> {
    pub fn explain_reply(&mut self, request: &OpRecord) {
        if self.explain_empty_remove(request).is_some() {
            return;
        }
        // The headline of a read with siblings is about the conflict, and so is its explanation.
        let tells_delay = self.run.is_about_delay || !has_read_siblings(request);
        match (request.is_acknowledged(), request.is_write()) {
            _ if self.explain_decision(request) => {}
            (true, false) => self.explain_read(request),
            (true, true) => self.explain_write(request),
            (false, _) => self.explain_failure(request),
        }
        self.add_empty_delete(request);
        self.add_election(request);
        self.add_split_brain(self.decided_at(request));
        if request.is_acknowledged() && tells_delay {
            self.add_longest_wait(request);
        }
    }

    fn add_empty_delete(&mut self, delete: &OpRecord) {
        let is_own = |note: &Note| matches!(note, Note::HasRead { op, .. } if *op == delete.op);
        if delete.found_nothing
            && delete.is_acknowledged()
            && let Some((event, node, _)) =
                self.notes(delete.invoked_event..self.end).rfind(|it| is_own(it.2))
        {
            self.add(event, node, Fact::NothingToDelete, []);
        }
    }

    /// Adds the fact that `write` was acknowledged, with the number of answers that it needed. If it wasn't acknowledged,
    /// adds why it failed instead.
    pub fn add_acknowledgment(&mut self, write: &OpRecord) {
        self.write = Some(write.op);
        let is_ok = write.is_acknowledged() && write.completed_event < Some(self.end);
        let Some(needed) = self.needed(write).filter(|_| is_ok) else {
            return self.add_unacknowledged(write);
        };
        if let Some((event, _)) = self.fallback(write).filter(|it| it.0 > write.invoked_event) {
            self.add(event, Endpoint::Client(write.client), Fact::WaitedInVain(write.op), []);
            return;
        }
        let (fact, tests) = (Fact::Acknowledged { write: write.op, needed }, self.larger(write));
        self.add(write.invoked_event, Endpoint::Client(write.client), fact, tests);
        self.add_semi_sync(write);
    }

    /// Adds an unacknowledged write to the explanation's possible steps, along with why it failed.
    pub fn add_unacknowledged(&mut self, write: &OpRecord) {
        let (client, end) = (Endpoint::Client(write.client), self.end);
        let Some(reply) =
            write.completed_event.filter(|reply| *reply < end && !write.is_acknowledged())
        else {
            return self.add_write(write.op);
        };
        self.add(write.invoked_event, client, Fact::Unacknowledged(write.op), []);
        self.add_fate_of_proposal(write);
        self.end = reply + 1;
        self.explain_failure(write);
        self.end = end;
        // The first step says who stored it.
        self.list.retain(|it| match it.step.fact {
            Fact::TooFew { .. } => write.stores_before(reply).next().is_none(),
            Fact::KeptAnyway | Fact::NoReply(_) | Fact::Without(_) => false,
            _ => true,
        });
    }

    fn explain_write(&mut self, write: &OpRecord) {
        let (event, needed) = (self.decided_at(write), self.needed(write).unwrap_or(1));
        self.write = Some(write.op);
        let copy = write.record.as_ref().filter(|copy| copy.siblings.len() > 1);
        if let Some(copy) = copy
            && !self.run.is_about_delay
        {
            self.add_origins(copy);
        }
        if !self.has(|fact| matches!(fact, Fact::Concurrent { write: of, .. } if *of == write.op)) {
            self.add_write(write.op);
        }
        self.add_semi_sync(write);
        let fact = match self.is_all_stored(write) {
            true => Fact::Stored { needed },
            false => Fact::Confirmed { needed },
        };
        let tests = self.larger(write);
        for replica in &write.told_by {
            self.add(event, replica.holder, fact.clone(), tests.clone());
        }
        if let Some(coordinator) = write.coordinator
            && write.told_by.is_empty()
            && !write.hinted.is_empty()
            && write.condition().is_none()
        {
            self.add(event, coordinator, Fact::HintCounted, []);
        }
        match write.update() {
            _ if self.run.is_about_delay => {}
            Some(_) => _ = self.add_effect(write),
            None => self.add_overwrite(write, None),
        }
        let stand_ins = write.told_by.iter().filter(|replica| replica.is_stand_in());
        let mut skipped: Vec<NodeId> = stand_ins.map(|replica| replica.primary).collect();
        let is_unreachable = |node: &NodeId| {
            let from = write.coordinator.unwrap_or(*node).into();
            self.fault(from, (*node).into(), Cargo::Copy, write.made_event()).is_some()
                && !write.was_stored_on(*node, self.end)
        };
        skipped.extend(self.replicas(event).into_iter().filter(is_unreachable));
        skipped.extend(write.hinted.iter().filter(|_| write.told_by.is_empty()));
        for target in by_number(skipped) {
            // A coordinator that needs only itself replies before it sends the copies.
            let sent = self.history.world_with_events(event + 1).trace_length();
            self.explain_first_copy(target, write, sent.min(self.end));
            self.add_hint(target, write, self.run.world.trace_length());
        }
    }

    /// Returns true if every node that confirmed `write` also stored it. A node may confirm a write without storing it, for
    /// example if the write's timestamp is older than that of the node's copy.
    fn is_all_stored(&self, write: &OpRecord) -> bool {
        write.told_by.iter().all(|replica| write.was_stored_on(replica.holder, self.end))
    }

    fn explain_read(&mut self, read: &OpRecord) {
        let (event, needed) = (self.decided_at(read), self.needed(read).unwrap_or(1));
        let copy = read.record.as_ref().filter(|copy| !copy.siblings.is_empty());
        if !self.run.is_about_delay {
            self.missed = self.missed_by(read, copy.map(Rc::as_ref), self.end);
        }
        let mut fact = Fact::Answered { needed, behind: Vec::new() };
        let mut tests = self.larger(read);
        match (self.missed, copy) {
            (Some(write), _) => {
                self.explain_miss(read, write);
                if let Some((gap, overlaps)) = self.gap(read, write, needed) {
                    (fact, tests) = (gap, overlaps);
                }
            }
            (None, Some(_)) if self.run.is_about_delay => _ = self.add_extra_rounds(read),
            (None, Some(copy)) => {
                self.add_hidden_cells(read, copy);
                let hides_cells = self.has(|fact| matches!(fact, Fact::HiddenByExpired { .. }));
                let is_plain = !hides_cells && !copy.is_deleted() && !has_read_siblings(read);
                self.add_origins(copy);
                self.add_earlier_lost_update(read, copy);
                self.add_own_write(read);
                self.add_remembered(read, copy);
                let behind = self.behind(read, copy);
                let newest = copy.siblings.last().and_then(|it| self.ledger.get(it.origin));
                if is_plain
                    && self.add_extra_rounds(read)
                    && let Some(write) = newest
                {
                    for node in &behind {
                        self.explain_absence(*node, write, read.invoked_event);
                    }
                }
                let source = read.told_by.iter().find(|it| !behind.contains(&it.holder));
                if let (Some(source), [only], None) = (source, &copy.siblings[..], &copy.crdt) {
                    self.add_detour(source.holder, only.origin, read.invoked_event);
                }
                if !behind.is_empty() {
                    tests = self.smaller(read);
                }
                fact = Fact::Answered { needed, behind };
            }
            (None, None) => {
                self.explain_emptiness(Endpoint::Client(read.client), read.invoked_event)
            }
        }
        if self.missed.is_none() {
            self.add_failed_writes(read);
        }
        self.add_withholding(read);
        if copy.is_none() && self.add_uncounted(read, needed) {
            return;
        }
        let fact = self.explain_lead(read).or_else(|| self.role_in_read(read)).unwrap_or(fact);
        let is_current = self.missed.is_none() && matches!(fact, Fact::FromFollower { .. });
        let fact = if is_current { Fact::FromCurrentFollower } else { fact };
        for replica in &read.told_by {
            self.add(event, replica.holder, fact.clone(), tests.clone());
        }
    }

    /// Adds the node that kept a version out of a read's result, if that version's clock alone would make it a sibling.
    fn add_remembered(&mut self, read: &OpRecord, result: &Record) {
        let event = self.decided_at(read);
        let answers = read.answers_among(self.notes(read.invoked_event..event).map(|it| it.2));
        if !self.policy.has_leaders()
            && let Some(left_out) = remembered(self.policy.versioning, &answers, result)
        {
            let fact = Fact::Remembered(left_out.version.origin);
            self.add(self.read_at(read, left_out.by), left_out.by, fact, []);
        }
    }

    /// Adds the fact that a read ended with fewer than R answers, because "not found" didn't count toward R. Returns true
    /// if it added the fact.
    fn add_uncounted(&mut self, read: &OpRecord, needed: u8) -> bool {
        let event = self.decided_at(read);
        let is_short =
            |note: &Note| matches!(note, Note::QuorumMet { filled, .. } if *filled < needed);
        if self.policy.notfound_ok || !self.notes(event..event + 1).any(|it| is_short(it.2)) {
            return false;
        }
        let empty = self.notes(read.invoked_event..event).filter_map(|(.., note)| match note {
            Note::Answered { op, replica, record: None, .. } if *op == read.op => {
                Some(replica.holder)
            }
            _ => None,
        });
        let empty = Vec::from_iter(empty);
        let left = usize::from(self.n_for(read)).saturating_sub(empty.len());
        let is_early = self.policy.basic_quorum && left >= usize::from(needed);
        for node in &empty {
            self.add(event, *node, Fact::Uncounted { needed, is_early }, []);
        }
        !empty.is_empty()
    }

    fn explain_miss(&mut self, read: &OpRecord, write: &OpRecord) {
        let event = self.decided_at(read);
        self.add_acknowledgment(write);
        for replica in &read.told_by {
            self.explain_absence(replica.holder, write, self.read_at(read, replica.holder));
        }
        self.add_leftovers(read, write);
        if let Some(copy) = &read.record {
            self.add_outranked_cells(write, copy);
        }
        self.add_future_replicas(event);
        if let Some(state) = read.record.as_ref().and_then(|copy| copy.crdt.as_ref()) {
            self.add_amounts(state);
        }
        let shown =
            read.record.iter().flat_map(|copy| &copy.siblings).map(|version| version.origin);
        if let Some(later) =
            shown.max().filter(|later| *later > write.op && write.update().is_none())
        {
            self.add_write(later);
        }
        let has_answered = |node| read.told_by.iter().any(|replica| replica.holder == node);
        let holders = write.stores.iter().filter(|it| it.event < event && !has_answered(it.node));
        // Where there are leaders, a read asks one node and doesn't miss the others.
        if let Some(coordinator) = read.coordinator.filter(|_| !self.policy.has_leaders()) {
            for store in holders {
                let is_replaced = |one: &&Scripted| matches!(*one.command, Command::Replace(old, _) if old == store.node);
                if let Some(replacement) = self.run.commands_until(event).find(is_replaced) {
                    self.add_command(replacement, store.node);
                } else if self.counts_for(read, store.node) {
                    self.add_untold_fault(coordinator, store.node, Cargo::Request, event);
                }
            }
        }
        let has_shown = |other: &&OpRecord| {
            let is_earlier = other.key == read.key
                && !other.is_write()
                && other.completed_event < Some(read.invoked_event);
            is_earlier
                && other.is_acknowledged()
                && other
                    .record
                    .as_ref()
                    .is_some_and(|copy| copy.siblings.iter().any(|it| it.origin == write.op))
        };
        // Somebody else's read matters only if no acknowledgment makes this one stale anyway.
        let is_stale = write.is_acknowledged() && write.completed_event < Some(read.invoked_event);
        let mut reads =
            self.ledger.before(read.op).filter(|it| it.client == read.client || !is_stale);
        if let Some(other) = reads.rfind(has_shown) {
            self.add(
                other.invoked_event,
                Endpoint::Client(other.client),
                Fact::ReadBefore(other.op),
                [],
            );
        }
        if write.is_delete() {
            self.add_purges(write);
            for replica in read.told_by.iter().filter(|it| write.was_stored_on(it.holder, event)) {
                if !self.has(|fact| *fact == Fact::Purged) {
                    self.add_missing_rule(Rule::KeepTombstones, event, replica.holder);
                }
            }
            if !self.policy.has_leaders() {
                self.add_survivors(read, write);
            }
        }
    }

    /// Explains why the quorums of `read` and `write` had no node in common. Returns the reason, and the changes that would
    /// make them overlap. Returns `None` if that isn't what happened.
    fn gap(&self, read: &OpRecord, write: &OpRecord, r: u8) -> Option<(Fact, Vec<Change>)> {
        let (w, n) = (self.needed(write)?, self.policy.quorum.n);
        let confirmed = |node| write.told_by.iter().any(|replica| replica.holder == node);
        let has_stand_in = read.told_by.iter().chain(&write.told_by).any(|it| it.is_stand_in());
        let is_gap = !self.policy.has_leaders()
            && self.n_for(write) == n
            && write.is_acknowledged()
            && write.completed_event < Some(read.invoked_event)
            && !write.told_by.is_empty()
            && !read.told_by.iter().any(|replica| confirmed(replica.holder))
            && (r.saturating_add(w) <= n || has_stand_in);
        let is_counted = self.counting(read.op).is_none() && self.run.visit().is_none();
        let tests = match r.saturating_add(w) <= n && is_counted {
            true => vec![Change::Quorum(read.op, n - w + 1), Change::Quorum(write.op, n - r + 1)],
            false => self.larger(read),
        };
        is_gap.then_some((Fact::NoOverlap { r, w, n }, tests))
    }

    /// Returns the nodes whose answers differed from a read's result.
    fn behind(&self, read: &OpRecord, result: &Record) -> Vec<NodeId> {
        let notes = self.notes(read.invoked_event..self.decided_at(read));
        let behind =
            notes.filter(|(_, by, _)| read.coordinator == Some(*by)).filter_map(|(_, _, note)| {
                match note {
                    Note::Answered { op, replica, record, .. } if *op == read.op => record
                        .as_ref()
                        .is_none_or(|own| !own.same_as(result))
                        .then_some(replica.holder),
                    _ => None,
                }
            });
        by_number(behind.collect())
    }

    /// Adds the nodes that answered `read` from a leftover copy: they no longer owned the key's range, so they lacked
    /// the write `missed`.
    fn add_leftovers(&mut self, read: &OpRecord, missed: &OpRecord) {
        for (event, node, note) in self.notes(missed.invoked_event..self.decided_at(read)) {
            if *note == (Note::ServesLeftover { key: read.key })
                && read.told_by.iter().any(|replica| replica.holder == node)
            {
                self.add(event, node, Fact::Leftover, []);
            }
        }
    }

    /// Adds the nodes that answered a read with a value that had been deleted.
    fn add_survivors(&mut self, read: &OpRecord, delete: &OpRecord) {
        let was_deleted =
            |version: &Rc<Version>| version.dot.is_none_or(|dot| delete.context.contains(dot));
        for (event, _, note) in self.notes(read.invoked_event..self.decided_at(read)) {
            if let Note::Answered { op, replica, record: Some(copy), .. } = note
                && *op == read.op
                && !copy.has_tombstone()
                && copy.siblings.iter().any(was_deleted)
            {
                self.add(event, replica.holder, Fact::Survived, []);
            }
        }
    }

    /// Returns the number of the trace event at which `node` looked up its copy for `read`.
    pub fn read_at(&self, read: &OpRecord, node: NodeId) -> u32 {
        let mut events = self.events(read.invoked_event..self.decided_at(read)).iter();
        let asked = events.rfind(|event| match &event.kind {
            TraceKind::Delivered(flight) => {
                let (to, message) = (flight.envelope.to, &flight.envelope.message);
                (to, message.op(), message.kind().role())
                    == (node.into(), Some(read.op), MessageRole::Request)
            }
            _ => false,
        });
        asked.map_or_else(|| self.decided_at(read), |event| event.number)
    }
}
