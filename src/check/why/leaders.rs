//! The facts about who led a key, and what a leader did with a write.

use super::candidates::Candidates;
use super::evidence::includes;
use super::{Cargo, Change, Fact};
use crate::dynamo::ids::NodeId;
use crate::dynamo::note::Note;
use crate::dynamo::policy::Topology;
use crate::dynamo::quorum::plan::Replica;
use crate::sim::command::Command;
use crate::sim::ledger::OpRecord;
use crate::sim::world::Health;

impl Candidates<'_> {
    /// Returns the key's leader at an event. After a promotion without fencing, there can be several.
    pub fn leaders(&self, event: u32) -> Vec<NodeId> {
        match self.policy.topology {
            Topology::Masterless => Vec::new(),
            Topology::LeaderPerPartition => {
                self.elections(event + 1).next_back().map(|(_, node)| node).into_iter().collect()
            }
            Topology::SingleLeader => {
                let world = self.history.world_with_events(event + 1);
                let all = || world.hosts().iter().filter(|host| host.node.leads());
                let has_live_one = all().any(|host| host.health != Health::Down);
                let acting = all().filter(|host| !has_live_one || host.health != Health::Down);
                acting.map(|host| host.node.id()).collect()
            }
        }
    }

    /// Lists each time a node became the key's leader before event `until`, as (trace event, node).
    fn elections(&self, until: u32) -> impl DoubleEndedIterator<Item = (u32, NodeId)> {
        let of = self.run.key.map(|key| key.id);
        self.notes(0..until).filter_map(move |(event, node, note)| {
            matches!(note, Note::LeadsKey { key, .. } if Some(*key) == of).then_some((event, node))
        })
    }

    /// Adds the last change of leader, if the request had to wait for it or the old leader is still unreachable.
    pub fn add_election(&mut self, request: &OpRecord) {
        let mut elections = self.elections(self.end).rev();
        let Some((event, new)) = elections.next() else { return };
        let Some((_, old)) = elections.next().filter(|(_, old)| *old != new) else { return };
        drop(elections);
        if self.has(|fact| matches!(fact, Fact::ElectedWithout(_))) {
            return;
        }
        let is_awaited = event > request.invoked_event;
        if is_awaited || self.fault_at(new.into(), old.into(), self.end - 1).is_some() {
            self.add_untold_fault(new, old, Cargo::Request, event);
            let election = self.add(event, new, Fact::Elected { old }, []);
            if is_awaited && request.is_acknowledged() && request.coordinator == Some(new) {
                election.step.confirm(None);
            }
        }
    }

    /// Adds a fact for an election or promotion, before event `until`, whose new leader didn't have `write`.
    pub fn add_leaders_without(&mut self, write: &OpRecord, until: u32) {
        if !self.policy.has_leaders() || self.has(|fact| matches!(fact, Fact::PromotedWithout(_))) {
            return;
        }
        let elected =
            self.elections(until).rev().take_while(|(event, _)| *event > write.made_event());
        if let Some((event, leader)) =
            elected.filter(|(event, leader)| self.lacks(*leader, write, *event)).last()
        {
            self.add(event, leader, Fact::ElectedWithout(write.op), []);
        }
        let mut later =
            self.run.commands_until(until).take_while(|one| one.event > write.invoked_event);
        let promoted = later.find_map(|one| match *one.command {
            Command::Promote(leader, _) if self.lacks(leader, write, one.event) => {
                Some((one.event, leader))
            }
            _ => None,
        });
        if let Some((event, leader)) = promoted {
            let mut holders = write.stores_before(event).map(|store| store.node);
            let better = holders.find(|it| {
                Some(*it) != write.coordinator && self.outage((*it).into(), event).is_none()
            });
            let instead = better.map(|it| Change::PromoteInstead(event, it));
            let tests = instead.into_iter().chain([Change::Skip(vec![event])]);
            self.add(event, leader, Fact::PromotedWithout(write.op), tests);
        }
    }

    /// Returns true if `leader` leads the key just after `event`, but doesn't have the earlier `write`.
    fn lacks(&self, leader: NodeId, write: &OpRecord, event: u32) -> bool {
        let world = self.history.world_with_events(event + 1);
        world
            .node(leader)
            .filter(|node| node.leads() || node.leads_in(write.key).is_some())
            .is_some_and(|node| {
                let copy = node.store().get(write.key, Replica::own(leader));
                write.made_event() < event
                    && copy.is_none_or(|copy| !includes(self.ledger, copy, write))
            })
    }

    /// Adds the promotion that left two leaders at an event.
    pub fn add_split_brain(&mut self, event: u32) {
        let leaders = self.leaders(event);
        let promotion = self.run.commands_until(event).find_map(|one| match *one.command {
            Command::Promote(node, false) if leaders.contains(&node) => Some((one.event, node)),
            _ => None,
        });
        if let Some((event, new)) = promotion
            && let Some(&old) = leaders.iter().find(|old| **old != new)
        {
            self.add(
                event,
                new,
                Fact::Unfenced { old },
                [Change::PromoteInstead(event, new), Change::Skip(vec![event])],
            );
        }
    }

    /// Adds the fact that the leader had stopped waiting for followers when it acknowledged `write`.
    pub fn add_semi_sync(&mut self, write: &OpRecord) {
        if let Some((event, node)) = self.fallback(write) {
            self.add(event, node, Fact::StoppedWaiting, []);
        }
    }

    /// Adds the fact that `node` was up at event `at`, but couldn't follow `leader`.
    pub fn add_detachment(&mut self, node: NodeId, leader: NodeId, at: u32) -> Option<()> {
        let (event, ..) = self.notes(0..at).rfind(|(_, by, note)| {
            *by == node && matches!(note, Note::Detaches { leader: of, .. } if *of == leader)
        })?;
        let world = self.history.world_with_events(at + 1);
        let is_left_out = world.node(node)?.leadership().is_detached();
        (is_left_out && self.outage(node.into(), at).is_none()).then_some(())?;
        self.add(event, node, Fact::Detached(leader), []);
        Some(())
    }

    /// Finds when the coordinator of `write` fell back from semi-sync to asynchronous replication. Returns (trace event,
    /// coordinator). Returns `None` if semi-sync was on when the write was decided.
    pub fn fallback(&self, write: &OpRecord) -> Option<(u32, NodeId)> {
        if !self.policy.has_leaders() {
            return None;
        }
        let (event, node, note) =
            self.notes(0..self.decided_at(write)).rfind(|(_, node, note)| {
                Some(*node) == write.coordinator && matches!(note, Note::SemiSync { .. })
            })?;
        // A restart turns it on again without a note.
        let is_off = || {
            self.history
                .world_with_events(self.decided_at(write) + 1)
                .node(node)
                .is_some_and(|it| it.semi_sync().is_off())
        };
        (matches!(note, Note::SemiSync { is_on: false })
            && (event > write.invoked_event || is_off()))
        .then_some((event, node))
    }

    /// Adds a fact to the explanation for each leader that withheld a newer write from `read`.
    pub fn add_withholding(&mut self, read: &OpRecord) {
        for (event, node, note) in self.notes(read.invoked_event..self.end) {
            if matches!(note, Note::Withholds { op, .. } if *op == read.op) {
                self.add(event, node, Fact::Withheld, []);
            }
        }
    }

    /// Explains a `read` that a follower answered with a write that the leader lacks. Adds the reason why the leader lacks
    /// it to the explanation, and returns a fact saying that the follower was ahead. Returns `None` for any other read.
    pub fn explain_lead(&mut self, read: &OpRecord) -> Option<Fact> {
        let Fact::FromFollower { leader } = self.role_in_read(read)? else { return None };
        let write = self.ledger.get(read.record.as_ref()?.siblings.last()?.origin)?;
        let event = self.decided_at(read);
        if self.missed.is_some() || write.is_delete() || !self.lacks(leader, write, event) {
            return None;
        }
        self.explain_absence(leader, write, event);
        Some(Fact::AheadOfLeader(leader))
    }

    /// Returns a fact that says whether the node that answered `read` was the leader or a follower. Returns `None` unless
    /// the key had a leader and exactly one node answered.
    pub fn role_in_read(&self, read: &OpRecord) -> Option<Fact> {
        let ([only], leaders) = (&read.told_by[..], self.leaders(self.decided_at(read))) else {
            return None;
        };
        let leader = *leaders.first()?;
        let is_strong = self.notes(read.invoked_event..self.end).any(|(.., note)| {
            let Note::Coordinates { request, .. } = note else { return false };
            request.op == read.op && request.reads_from_leader(&self.policy)
        });
        Some(match is_strong || leaders.contains(&only.holder) {
            true => Fact::FromLeader { is_strong },
            false => Fact::FromFollower { leader },
        })
    }
}
