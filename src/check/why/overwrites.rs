//! The facts behind one write winning over another, in a store that keeps only one of them.

use super::candidates::Candidates;
use super::{Change, Fact, Rule};
use crate::check::lost_updates::{LostUpdate, lost_updates_of, recent_lost_updates};
use crate::checked::saturate;
use crate::dynamo::clock::{Actor, Dot, VectorClock};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::RequestBody;
use crate::dynamo::value::Value;
use crate::dynamo::version::Record;
use crate::dynamo::wall_clock::WallClock;
use crate::sim::command::{ClientOp, Command};
use crate::sim::ledger::{Ledger, OpRecord, Resolution};
use crate::sim::trace::TraceKind;
use std::rc::Rc;

/// Returns the write at which a client's clock set the timestamp of `write`. That's an earlier one if the clock was
/// fast then, and the client has only counted up since.
fn first_with_timestamp_of<'w>(ledger: &'w Ledger, write: &'w OpRecord) -> &'w OpRecord {
    let stamp = |write: &OpRecord| Some(write.written.as_ref()?.timestamp_us);
    let own = ledger.before(write.op).rev().filter(|it| it.client == write.client);
    own.fold(write, |later, earlier| {
        let is_ahead = stamp(later) > Some(saturate(later.invoked_at.as_us()));
        let counts_up = stamp(earlier).map(|us| us.saturating_add(1)) == stamp(later);
        if is_ahead && counts_up { earlier } else { later }
    })
}

impl Candidates<'_> {
    pub fn explain_lost_update(&mut self, update: &LostUpdate) {
        let (write, put) = (self.ledger.get(update.write), self.ledger.get(update.put));
        let Some((write, put)) = write.zip(put) else { return };
        self.remove_write(put.op);
        self.add_acknowledgment(write);
        let test = write.written.as_ref().map(|it| self.read_first(put, it, VectorClock::new()));
        let fact = Fact::Unseen { put: put.op, write: write.op, items: update.items.clone() };
        self.add(put.invoked_event, Endpoint::Client(put.client), fact, test);
        // A node that stored a sibling kept both. The later change of rule is the cause.
        let has_replaced = put.resolution != Some(Resolution::Siblings)
            || write.skipped.is_some_and(|it| it.by == put.op);
        for store in put.stores_before(self.end).filter(|_| has_replaced) {
            if write.was_stored_on(store.node, store.event)
                || write.told_by.iter().any(|replica| replica.holder == store.node)
            {
                self.add_ranking(store.node, write.op, put.op, store.event.max(write.made_event()));
            }
        }
        self.add_separation(put, write);
    }

    /// Adds a possible cause: `winner` replaced another write. Skips this if `winner` is just a later put by the same
    /// client. `standing` lists the writes that are still in effect in the row.
    pub fn add_overwrite(&mut self, winner: &OpRecord, standing: Option<&[OpId]>) {
        if let Some(update) =
            lost_updates_of(self.ledger, winner, self.end).find(|it| it.put == winner.op)
        {
            return self.explain_lost_update(&update);
        }
        if self.policy.has_leaders() {
            return self.add_replaced_cells(winner);
        }
        let is_rival = |op: &&OpRecord| {
            let is_made = op.made.is_some_and(|(_, event)| event < self.end);
            op.key == winner.key && op.op != winner.op && is_made && timestamp(op).is_some()
        };
        let Some(rival) = self.ledger.iter().rfind(is_rival) else { return };
        let is_gone = standing.map_or(winner.is_delete(), |all| !all.contains(&rival.op));
        let is_plain = !winner.is_delete() && rival.client == winner.client && rival.op < winner.op;
        if timestamp(rival) <= timestamp(winner) && is_gone && !is_plain {
            for store in winner.stores_before(self.end) {
                self.add_ranking(
                    store.node,
                    rival.op,
                    winner.op,
                    store.event.max(rival.made_event()),
                );
            }
        }
        if standing.is_none() {
            let end = self.end;
            let ignoring = winner.told_by.iter().filter(|it| !winner.was_stored_on(it.holder, end));
            for replica in ignoring.filter(|_| timestamp(winner).is_some()) {
                self.explain_first_copy(replica.holder, winner, self.end);
            }
        }
    }

    /// Adds an overwrite as a possible cause if `put` dropped cells of a row. A put through a leader replaces the whole
    /// row, so it drops the previous write's cells unless it names them.
    fn add_replaced_cells(&mut self, put: &OpRecord) {
        let cells = |write: &OpRecord| match &write.value {
            Some(Value::Row(cells)) => Some(Rc::clone(cells)),
            _ => None,
        };
        let before = self.ledger.before(put.op).rfind(|op| op.key == put.key && put.covers(op));
        if let Some((before, store)) = before.zip(put.stores.first())
            && let Some((old, new)) = cells(before).zip(cells(put))
            && old.keys().any(|name| !new.contains_key(name))
        {
            self.add_write(before.op);
            self.add_ranking(store.node, before.op, put.op, store.event);
        }
    }

    /// Adds the possible reasons why `node` holds the copy `kept` instead of the version from `write`.
    pub fn add_outranking(&mut self, node: NodeId, write: &OpRecord, kept: &Record, event: u32) {
        let Some(last) = kept.siblings.last().map(|version| version.origin) else { return };
        let is_kept = |op: &OpId| kept.siblings.iter().any(|version| version.origin == *op);
        let winner = write.skipped.map(|it| it.by).filter(is_kept).unwrap_or(last);
        let is_older = |own: i64| kept.siblings.iter().all(|version| version.timestamp_us < own);
        if timestamp(write).is_some_and(is_older) {
            // The write would have won, so the node took it for another replica, or not at all.
            self.add_ignored(node, write, event);
        } else {
            self.add_write(winner);
            self.add_ranking(node, write.op, winner, event);
        }
    }

    /// Adds possible causes of `node` preferring the write `winner` to `write`. They are the rule that ranked the two
    /// writes, and the clocks that gave them their timestamps.
    fn add_ranking(&mut self, node: NodeId, write: OpId, winner: OpId, event: u32) {
        let skip = self.run.command_of(winner).map(|one| Change::Skip(vec![one.event]));
        let Some(loser) = self.ledger.get(write).filter(|it| timestamp(it).is_some()) else {
            self.add(event, node, Fact::Overwritten { write, winner }, skip);
            self.add_reused_count(write, winner);
            return;
        };
        let tests = [Change::Rule(Rule::VectorClocks)].into_iter().chain(skip);
        self.add(event, node, Fact::OlderTimestamp { write, winner }, tests);
        let winner = self.ledger.get(winner);
        let is_reversed = winner.is_none_or(|winner| winner.made_event() < loser.made_event());
        for (writer, has_won) in winner.map(|it| (it, true)).into_iter().chain([(loser, false)]) {
            self.add_clock(writer, |offset_us| is_reversed && (offset_us > 0) == has_won);
        }
    }

    /// Adds a reused counter as a possible cause. That applies if the `earlier` write's clock already contained the dot
    /// that a node gave to `write`.
    fn add_reused_count(&mut self, write: OpId, earlier: OpId) -> Option<()> {
        let (write, earlier) = (self.ledger.get(write)?, self.ledger.get(earlier)?);
        let dot @ Dot { actor: Actor::Node(node, _), .. } = write.dot? else { return None };
        if earlier.made_event() < write.made_event()
            && earlier.written.as_ref()?.clock().contains(dot)
        {
            self.add(write.made_event(), node, Fact::ReusedCount(write.op), []);
        }
        Some(())
    }

    /// Adds an earlier lost update as a possible cause of `read`'s result, `copy`. It picks the last one whose items are
    /// still missing from `copy`, even if other puts followed it.
    pub fn add_earlier_lost_update(&mut self, read: &OpRecord, copy: &Record) {
        let is_gone = |item: &Rc<str>| !copy.values().any(|value| value.items().contains(item));
        let mut updates = recent_lost_updates(self.ledger, read.key, 0..read.invoked_event);
        if let Some(update) = updates.find(|it| it.items.iter().any(is_gone))
            && !copy.is_deleted()
            && !self.has(|fact| matches!(fact, Fact::Unseen { .. }))
        {
            self.explain_lost_update(&update);
        }
    }

    /// Adds the source of a write's timestamp as a possible cause, unless it was a correct clock. `matters` takes a clock's
    /// offset in microseconds, and returns true if the offset is certainly relevant. Otherwise a replay has to confirm that
    /// it is.
    pub fn add_clock(&mut self, write: &OpRecord, matters: impl Fn(i64) -> bool) {
        let (client, command) = (Endpoint::Client(write.client), self.run.command_of(write.op));
        if let Some(Command::Invoke(request)) = command.map(|one| &*one.command)
            && let ClientOp::Put { timestamp_us: Some(_), .. } = request.operation
        {
            self.add(
                write.invoked_event,
                client,
                Fact::OwnTimestamp(write.op),
                [Change::CorrectClocks],
            );
            return;
        }
        let is_from_client = write.condition().is_none()
            && self.sent(write).is_some_and(|request| {
                matches!(request.ask, RequestBody::Put { timestamp_us: Some(_), .. })
            });
        let write =
            if is_from_client { first_with_timestamp_of(self.ledger, write) } else { write };
        let clock =
            if is_from_client { Some(client) } else { write.coordinator.map(Endpoint::from) };
        let stamped = if is_from_client { write.invoked_event } else { write.made_event() };
        let set = self.run.commands_until(stamped).find_map(|one| match *one.command {
            Command::Skew(of, offset_us) if Some(of) == clock => Some((one, of, offset_us)),
            _ => None,
        });
        if let Some((scripted, clock, offset_us)) = set.filter(|(.., offset_us)| *offset_us != 0) {
            let candidate = self.add_command(scripted, clock);
            if !matters(offset_us) {
                candidate.mark_as_guess();
            }
        }
        clock.and_then(|of| self.add_drift(write.op, of, stamped, matters));
    }

    /// Adds the drift of a clock as a possible cause. `of` is the node or client whose clock gave `write` its timestamp, at
    /// the trace event `stamped`. The drift counts from when that clock was last set.
    fn add_drift(
        &mut self,
        write: OpId,
        of: Endpoint,
        stamped: u32,
        matters: impl Fn(i64) -> bool,
    ) -> Option<()> {
        let own =
            self.run.commands_until(stamped).filter(|it| it.command.clock_owner() == Some(of));
        let latest_first = Vec::from_iter(own);
        let cause = *latest_first
            .iter()
            .find(|it| matches!(*it.command, Command::Drift(_, rate) if rate != 0))?;
        let (set, set_us) = (latest_first.iter())
            .find_map(|it| match *it.command {
                Command::Skew(_, offset_us) => Some((it.event, offset_us)),
                _ => None,
            })
            .unwrap_or_default();
        let clock = (latest_first.iter())
            .rfold(WallClock::default(), |clock, it| it.command.applied_to(clock, it.at));
        let at = self.time_of(stamped);
        let gained_us = Some(clock.offset_us(at).saturating_sub(set_us)).filter(|it| *it != 0)?;
        let meanwhile = self.events(set.max(cause.event)..stamped).iter();
        let waits = meanwhile.filter_map(|it| match it.kind {
            TraceKind::Waited(passed) => Some(passed),
            _ => None,
        });
        let offset_us = clock.rounded_offset_us(at);
        let drifted = Fact::Drifted { write, offset_us, wait: waits.max() };
        let command = self.add_command(cause, of);
        if matters(gained_us) {
            self.add(stamped, of, drifted, [Change::Skip(vec![cause.event])]);
        } else {
            command.mark_as_guess();
        }
        Some(())
    }
}

/// Returns a write's timestamp, or `None` unless timestamps decide the write's conflicts.
fn timestamp(write: &OpRecord) -> Option<i64> {
    let version =
        write.written.as_ref().filter(|_| write.resolution == Some(Resolution::Timestamp));
    version.map(|version| version.timestamp_us)
}
