//! The facts and changes that are particular to several data centers: levels and relays.

use super::candidates::Candidates;
use super::{Cargo, Change, Fact};
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::message::Message;
use crate::dynamo::note::Note;
use crate::dynamo::policy::Quorum;
use crate::dynamo::quorum::counting::Counting;
use crate::dynamo::quorum::level::Level;
use crate::sim::flight::Flight;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::TraceKind;
use crate::time::SimDuration;
use std::rc::Rc;

/// Returns how long a message travels, unless it's held or lost.
fn travel_time(flight: &Flight) -> Option<SimDuration> {
    Some(flight.ends_at.filter(|_| flight.drop_reason.is_none())?.since(flight.sent_at))
}

impl Candidates<'_> {
    /// Returns how a request counts its answers: its consistency level, its quorum and its local data center. Returns
    /// `None` unless there are several data centers.
    pub fn counting(&self, op: OpId) -> Option<Counting> {
        let (all, record) = (self.run.world.several_centers()?, self.ledger.get(op)?);
        let (start, decided) = (record.invoked_event, self.decided_at(record));
        let sent = self.sent(record)?;
        let accepted = self.notes(start..decided + 1).rev().find_map(|(.., note)| match note {
            Note::Coordinates { request, .. } if request.op == op => Some(request),
            _ => None,
        });
        let at = record.coordinator.or(record.asked.last().copied())?.into();
        match accepted {
            Some(request) => Counting::of(Some(all), request, &self.policy, at),
            None => {
                let then = self.history.world_with_events(decided);
                Counting::of(Some(all), sent, &then.cluster().policy, at)
            }
        }
    }

    /// Returns false if the request's level ignores the node's data center.
    pub fn counts_for(&self, request: &OpRecord, node: NodeId) -> bool {
        let local = self.counting(request.op).filter(|it| it.is_local());
        let all = self.run.world.several_centers();
        local.zip(all).is_none_or(|(it, all)| all.center_of(node) == it.local)
    }

    /// Returns a change for each consistency level that is stronger than the request's own, or weaker if `is_stronger` is
    /// false. The level closest to the request's own comes first.
    pub fn other_levels(&self, request: &OpRecord, is_stronger: bool) -> Option<Vec<Change>> {
        let own = self.counting(request.op)?;
        // QUORUM and EACH_QUORUM can need the same number, but EACH_QUORUM has less choice.
        let strength = |level| (Counting { level, ..own }.total(), level == Level::EachQuorum);
        let mut changes = Vec::new();
        for level in Counting::LEVELS {
            let change = Change::Level(request.op, level);
            if is_stronger
                && strength(level) > strength(own.level)
                && self.overlaps(request, level) != Some(false)
            {
                changes.push(change);
            } else if !is_stronger && strength(level) < strength(own.level) {
                changes.insert(0, change);
            }
        }
        Some(changes)
    }

    /// Returns true if `level` would force the quorums of a stale read and of the missed write to overlap. `request` is the
    /// one of the two that would use `level`. A level that doesn't force an overlap could only prevent the stale read by
    /// luck.
    fn overlaps(&self, request: &OpRecord, level: Level) -> Option<bool> {
        let (write, read) =
            (self.counting(self.missed?.op)?, self.counting(self.run.question.op()?)?);
        let (w, r) = if request.is_write() { (level, read.level) } else { (write.level, level) };
        Some(Quorum { r, w, ..read.quorum }.overlap_between(write.local, read.local) > 0)
    }

    /// Adds a step to the explanation if a relay message, `flight`, didn't arrive. A relay is the single copy sent for
    /// several replicas in one data center.
    pub fn add_failed_relay(&mut self, flight: &Rc<Flight>, until: u32) {
        if matches!(&flight.envelope.message, Message::Relay(relayed) if !relayed.others.is_empty())
            && self.undelivered(flight, Cargo::Copy, until).is_some()
        {
            let (relay, one_way) = (flight.envelope.to, travel_time(flight));
            self.add(flight.event - 1, relay, Fact::Relayed { one_way, relay }, []);
        }
    }

    /// Adds steps that explain why `write` didn't reach the data center of `node`. Only one copy of a write is sent to each
    /// remote data center. Returns `None` if that copy arrived, if none was sent, or if `node` couldn't have received it
    /// anyway.
    pub fn add_crossing(
        &mut self,
        node: NodeId,
        write: &OpRecord,
        cargo: Cargo,
        until: u32,
    ) -> Option<()> {
        self.run.world.several_centers()?;
        let flight = self.events(write.invoked_event..until).iter().find_map(|event| {
            let TraceKind::Sent(flight) = &event.kind else { return None };
            let Message::Relay(relayed) = &flight.envelope.message else { return None };
            let is_for_node = relayed.others.contains(&node)
                || (flight.envelope.to == node.into() && !relayed.others.is_empty());
            (is_for_node && relayed.put.op() == Some(write.op)).then_some(flight)
        })?;
        if self.fault(flight.envelope.from, node.into(), cargo, flight.event).is_some() {
            return None;
        }
        let blockage = self.undelivered(flight, cargo, until)?;
        self.add_failed_relay(flight, until);
        self.add_blockage(blockage);
        Some(())
    }
}
