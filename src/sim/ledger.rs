//! The ledger: one record per operation, built from the trace. Exports, expectations and checkers all read
//! it, so they see the same history.

mod decision;
mod frontier;
mod holders;
mod initial;
mod notes;
mod resolution;
mod skips;
mod updates;

pub(crate) use resolution::Resolution;
pub(crate) use skips::Skip;
pub(crate) use updates::Run;

use super::client::OpKind;
use super::command::Command;
use super::trace::{TraceEvent, TraceKind, place};
use crate::dynamo::clock::{Dot, VectorClock};
use crate::dynamo::ids::{ClientId, KeyId, NodeId, OpId};
use crate::dynamo::intent::Intent;
use crate::dynamo::message::{ClientRequest, Message, Outcome, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::sort::Sorted;
use crate::time::{SimDuration, SimTime};
use std::collections::BTreeMap;

use std::rc::Rc;

/// Everything the trace records about one operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpRecord {
    /// Operations are numbered from 0, in the order they were invoked.
    pub op: OpId,
    pub client: ClientId,
    pub kind: OpKind,
    pub key: KeyId,
    /// The value to write. `None` for a read.
    pub value: Option<Value>,
    /// Whether the result can't be checked as the key's whole value. That's true for a read of selected cells, and for a
    /// read of a cart that a fill command stored only later. It's also true for a named client's request for one of the
    /// shop's carts, since the ledger lacks the shoppers' writes.
    pub is_partial: bool,
    /// The context that a write sent.
    pub context: VectorClock,
    /// The dot that the coordinator assigned to the write.
    pub dot: Option<Dot>,
    /// The write's version, once a coordinator has created it.
    pub written: Option<Rc<Version>>,
    /// The time and trace event at which a coordinator created the write's version. That moment determines which versions
    /// the write replaces. If the version was created more than once, this is the first time. With leaders, each new
    /// creation overwrites it, until the write reaches a quorum or another write builds on it.
    pub made: Option<(SimTime, u32)>,
    /// The writes that this write's leader accepted before it. Used when leaders order writes without clocks.
    pub follows: Vec<OpId>,
    /// True if a delete's initial read found nothing, so no tombstone was written.
    pub found_nothing: bool,
    /// The nodes the client tried, in order.
    pub asked: Vec<NodeId>,
    /// The forwarding hops as (from, to), in order, including failed connections.
    pub path: Vec<(NodeId, NodeId)>,
    /// The coordinator. If there are several, the first to reach a quorum, or else the last to start.
    pub coordinator: Option<NodeId>,
    pub invoked_at: SimTime,
    pub invoked_event: u32,
    /// The time and trace event at which a replica first saw any part of the write expire.
    pub expired: Option<(SimTime, u32)>,
    /// The time and trace event of the first request message. The operation can't take effect earlier. `None`
    /// until the client connects to a node.
    pub sent: Option<(SimTime, u32)>,
    /// When the client got its reply or gave up.
    pub completed_at: Option<SimTime>,
    pub completed_event: Option<u32>,
    /// How the operation ended. `None` while the client is waiting.
    pub outcome: Option<Outcome>,
    /// The result of a get, or the coordinator's copy after a put.
    pub record: Option<Rc<Record>>,
    /// The replicas that answered the coordinator, in order of arrival.
    pub answered: Vec<Replica>,
    /// The replicas that had answered when the coordinator replied. The reply is based only on these.
    pub told_by: Vec<Replica>,
    /// The replies received by all coordinators, as (coordinator, replica).
    heard: Vec<(NodeId, Replica)>,
    /// The trace event at which a coordinator first reached a quorum.
    pub(crate) met_event: Option<u32>,
    /// Whether a leader has accepted another write after this one.
    is_followed: bool,
    /// The nodes for which the coordinator stored a hint.
    pub hinted: Vec<NodeId>,
    /// The write's hints, as (target replica, trace event). A hint counts once a coordinator has stored it or a stand-in
    /// has confirmed it.
    hints: Vec<(NodeId, u32)>,
    /// How conflicts were resolved when the write's version was created.
    pub(crate) resolution: Option<Resolution>,
    pub(crate) ttl: Option<SimDuration>,
    /// Whether the limit on a clock's entries dropped part of the context that the client sent.
    pub(crate) is_truncated: bool,
    /// A write that replaced this write, although its client had never seen this write.
    pub(crate) skipped: Option<Skip>,
    /// Each time that a node's copy gained the write, in order.
    pub(crate) stores: Vec<Store>,
    /// Every dot that the write was given. A request that is coordinated twice gets two.
    dots: Vec<Dot>,
    pub(crate) intent: Option<Rc<Intent>>,
    updating: Option<Box<updates::UpdateRecord>>,
    /// Whether the client or a forwarding node sent the request again after it got no answer.
    pub(crate) is_repeated: bool,
    /// The earlier writes that satisfied this write's condition. Under Paxos, this write is ordered after them.
    checked: Vec<OpId>,
}

/// A record that one node stored the write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Store {
    pub node: NodeId,
    pub event: u32,
    /// Whether the write reached the node directly. False if it came in a hint, a repair or a transfer, or along with
    /// another write.
    pub is_direct: bool,
}

impl OpRecord {
    pub fn is_delete(&self) -> bool {
        self.kind == OpKind::Delete
    }

    /// Returns true for a put or delete. A delete that found nothing counts as an empty read, but only once
    /// it completes, since a retry could still find a value. A failed condition is a read too.
    pub fn is_write(&self) -> bool {
        let has_ended = self.completed_event.is_some();
        self.kind != OpKind::Get && !(self.found_nothing && has_ended) && !self.only_read()
    }

    /// Returns true if the client gave up without connecting to any node, so nobody refused the request.
    pub(crate) fn is_unsent(&self) -> bool {
        self.outcome == Some(Outcome::Unavailable) && self.sent.is_none()
    }

    /// Returns the earliest time and trace event at which the operation could take effect. For a write, that
    /// is when the client sent it.
    pub fn began(&self) -> (SimTime, u32) {
        let sent = self.sent.filter(|_| self.is_write());
        sent.unwrap_or((self.invoked_at, self.invoked_event))
    }

    /// Returns the time and trace event by which this write is ordered. That's its creation or its acknowledgment,
    /// whichever came first. The acknowledgment comes first if a delete finds nothing, and a duplicate of the request later
    /// writes a tombstone.
    pub fn place(&self) -> (SimTime, u32) {
        let made = self.made.filter(|_| self.is_write()).unwrap_or_else(|| self.began());
        let acknowledged = self.completed_at.zip(self.completed_event);
        acknowledged.filter(|_| self.outcome == Some(Outcome::Ok)).map_or(made, |end| made.min(end))
    }

    /// Returns the trace event that orders this write among the others. See [`Self::place`].
    pub(crate) fn made_event(&self) -> u32 {
        self.place().1
    }

    /// Returns true if this write supersedes `other`: its client or coordinator had read `other`, or its
    /// leader accepted `other` first.
    pub fn covers(&self, other: &Self) -> bool {
        self.made_event() > other.made_event()
            && match other.dot {
                Some(_) => other.dots().any(|dot| self.context.contains(dot)),
                None => self.follows.contains(&other.op),
            }
    }

    /// Returns true if the client was told that the request succeeded.
    pub(crate) fn is_acknowledged(&self) -> bool {
        self.outcome == Some(Outcome::Ok)
    }

    /// Returns this write's own version in the copy that its reply carried.
    pub(crate) fn acknowledged_version(&self) -> Option<&Version> {
        self.record.as_ref()?.siblings.iter().find(|it| it.origin == self.op).map(AsRef::as_ref)
    }

    /// Picks from a node's `notes` the copies that this read's reply is based on, each with the node that sent it.
    pub(crate) fn answers_among<'a>(
        &self,
        notes: impl Iterator<Item = &'a Note>,
    ) -> Vec<(NodeId, &'a Record)> {
        let answers = notes.filter_map(|note| match note {
            Note::Answered { op, replica, record: Some(copy), .. }
                if *op == self.op && self.told_by.contains(replica) =>
            {
                Some((replica.holder, &**copy))
            }
            _ => None,
        });
        answers.collect()
    }

    pub(crate) fn dots(&self) -> impl Iterator<Item = Dot> {
        self.dots.iter().copied()
    }

    pub(crate) fn stores_before(&self, until: u32) -> impl Iterator<Item = &Store> {
        self.stores.iter().take_while(move |store| store.event < until)
    }

    /// Returns true if `node` stored the write before trace event `until`.
    pub(crate) fn was_stored_on(&self, node: NodeId, until: u32) -> bool {
        self.stores_before(until).any(|store| store.node == node)
    }

    /// Returns the last time that `node` stored the write before trace event `until`.
    pub(crate) fn last_store_on(&self, node: NodeId, until: u32) -> Option<&Store> {
        self.stores_before(until).filter(|store| store.node == node).last()
    }

    /// Returns true if the write had a hint for `primary` before trace event `until`.
    pub(crate) fn was_hinted_for(&self, primary: NodeId, until: u32) -> bool {
        self.hints.iter().any(|(node, event)| *node == primary && *event < until)
    }

    /// Records that a coordinator created `copy`. Returns the writes ordered before this one.
    fn make(&mut self, at: SimTime, event: u32, copy: &Record) -> Vec<OpId> {
        self.writes(copy);
        let taken = copy.taken.as_deref().map_or(&[][..], Vec::as_slice);
        let has_clock = copy.siblings.iter().any(|version| version.dot.is_some());
        let taken: Vec<OpId> = taken.iter().map(|write| write.split_attempt().0).collect();
        let taken = taken.split_last().filter(|(last, _)| **last == self.op && !has_clock);
        let before = taken.map(|(_, before)| before);
        let is_made_anew = before.is_some_and(|before| before != self.follows);
        if self.made.is_none() || (is_made_anew && self.met_event.is_none() && !self.is_followed) {
            self.made = Some((at, event));
            self.follows = before.unwrap_or_default().to_vec();
        }
        self.follows.clone()
    }

    fn writes(&mut self, record: &Record) {
        for version in record.siblings.iter().filter(|version| version.origin == self.op) {
            self.written.get_or_insert_with(|| Rc::clone(version));
            self.resolution.get_or_insert(Resolution::of_write(record, version));
            self.dots.extend(version.dot.filter(|dot| !self.dots.contains(dot)));
        }
    }

    /// Replaces the client's context with the context of the written `version`. Also records whether the limit on a vector
    /// clock's size truncated it.
    fn adopt_context(&mut self, version: &Version) {
        self.is_truncated = self.resolution == Some(Resolution::Siblings)
            && !version.clock().descends(&self.context);
        self.context = version.context.clone();
    }

    /// Makes `node` the request's coordinator, and sets `answered` to the replicas that have answered `node`.
    fn coordinate(&mut self, node: NodeId) {
        if self.coordinator != Some(node) {
            self.coordinator = Some(node);
            let heard = self.heard.iter().filter(|(by, _)| *by == node);
            self.answered = heard.map(|(_, replica)| *replica).collect();
        }
    }

    /// Returns the primaries that have a hint for this write, on a stand-in or on the coordinator.
    pub fn hinted(&self) -> impl Iterator<Item = NodeId> + '_ {
        let stand_ins = self.answered.iter().filter(|replica| replica.is_stand_in());
        stand_ins.map(|replica| replica.primary).chain(self.hinted.iter().copied())
    }
}

/// All operations of a run so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ledger {
    ops: BTreeMap<OpId, OpRecord>,
    initial: initial::InitialData,
    /// For each key, the writes that no acknowledged write has replaced. See [`Self::frontier`].
    frontiers: BTreeMap<KeyId, Vec<OpId>>,
    /// The adds, removes and increments of each key.
    updates: BTreeMap<KeyId, Vec<OpId>>,
    /// The key and trace event of each tombstone's removal from a node.
    purges: Vec<(KeyId, u32)>,
    /// The node and trace event of each wipe.
    wipes: Vec<(NodeId, u32)>,
    read: u32,
}

impl Ledger {
    /// Collects the operations in a trace, such as [`History::trace`](super::history::History::trace).
    pub fn of(events: &[TraceEvent]) -> Self {
        let mut ledger = Self::default();
        ledger.catch_up(events);
        ledger
    }

    /// Processes the events added since the last call.
    pub fn catch_up(&mut self, events: &[TraceEvent]) {
        for event in &events[place(events, self.read)..] {
            self.read_event(event.number, event);
            self.read_update(event);
            self.read = event.number + 1;
        }
    }

    /// Returns an operation's record, or `None` if the trace has no such operation.
    pub fn get(&self, op: OpId) -> Option<&OpRecord> {
        self.ops.get(&op)
    }

    /// Returns all operations in invocation order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &OpRecord> {
        self.ops.values()
    }

    /// Returns the operations that were invoked before `op`.
    pub(crate) fn before(&self, op: OpId) -> impl DoubleEndedIterator<Item = &OpRecord> {
        self.ops.range(..op).map(|(_, record)| record)
    }

    /// Returns true if a delete's tombstone may be gone by trace event `until`: a node has purged one for
    /// the key, or every node that stored it was wiped.
    pub(crate) fn is_forgotten(&self, delete: &OpRecord, until: u32) -> bool {
        let first = self.purges.partition_point(|(_, event)| *event < delete.made_event());
        let mut purges = self.purges[first..].iter().take_while(|(_, event)| *event < until);
        let is_wiped = |store: &Store| {
            self.wipes
                .iter()
                .any(|(node, event)| *node == store.node && (store.event..until).contains(event))
        };
        let mut stores = delete.stores_before(until).peekable();
        purges.any(|(key, _)| *key == delete.key) || stores.peek().is_some() && stores.all(is_wiped)
    }

    fn read_event(&mut self, number: u32, event: &TraceEvent) {
        match &event.kind {
            TraceKind::Invoked(request, node) => {
                let mut record = begin(request, number, event.at);
                record.asked.push(*node);
                record.sent = node.client().map(|_| (event.at, number));
                record.is_partial |= self.initial.note_request(request.op);
                if record.kind != OpKind::Get {
                    self.frontiers.entry(record.key).or_default().push(record.op);
                }
                self.ops.insert(request.op, record);
            }
            TraceKind::Answered(_, reply, true) => {
                self.complete(reply.op, number, event.at, reply.outcome);
                if let Some(record) = self.ops.get_mut(&reply.op) {
                    record.record = reply.record.clone();
                }
                self.advance_frontier(reply.op);
            }
            TraceKind::Sent(flight) => {
                if let Message::Request(request) = &flight.envelope.message
                    && let Some(record) = self.ops.get_mut(&request.op)
                {
                    record.sent = record.sent.or(Some((event.at, number)));
                }
            }
            TraceKind::AsksAnother(request, node) => {
                if let Some(record) = self.ops.get_mut(&request.op) {
                    record.asked.push(*node);
                    record.is_repeated |= request.may_have_begun;
                }
            }
            TraceKind::GaveUp(_, op, outcome) => self.complete(*op, number, event.at, *outcome),
            TraceKind::Noted(_, Note::Expired { writes, .. }) => {
                self.expire(writes.iter().copied(), (event.at, number));
            }
            TraceKind::Noted(_, Note::Purged { key } | Note::Reaped { key, .. }) => {
                self.purges.push((*key, number));
            }
            TraceKind::Noted(node, note) => {
                self.read_note(*node, (event.at, number), note);
                // A coordinator with a fast clock sees a value expire before any replica does.
                if let Note::Answered { record: Some(copy), .. } = note {
                    self.expire(copy.lapsed_writes(), (event.at, number));
                }
                if let Note::Stored { op, before, record, .. } = note
                    && record.crdt.is_none()
                {
                    self.read_store(*node, number, *op, before.as_deref(), record);
                    if let Some((op, before)) = op.zip(before.as_deref()) {
                        self.read_skips(op, number, before, record);
                    }
                }
            }
            TraceKind::Commanded(command) => {
                self.read_initial(command);
                if let Command::Wipe(nodes, _) = command.as_ref() {
                    self.wipes.extend(nodes.iter().map(|node| (*node, number)));
                }
            }
            _ => {}
        }
    }

    fn expire(&mut self, writes: impl Iterator<Item = OpId>, moment: (SimTime, u32)) {
        for write in writes {
            if let Some(record) = self.ops.get_mut(&write) {
                record.expired = record.expired.or(Some(moment));
            }
        }
    }

    fn complete(&mut self, op: OpId, event: u32, at: SimTime, outcome: Outcome) {
        if let Some(record) = self.ops.get_mut(&op) {
            record.completed_at = Some(at);
            record.completed_event = Some(event);
            record.outcome = Some(outcome);
        }
    }

    fn read_store(
        &mut self,
        node: NodeId,
        event: u32,
        op: Option<OpId>,
        before: Option<&Record>,
        record: &Record,
    ) {
        let writers = |copy: &Record| -> Vec<OpId> {
            copy.siblings.iter().flat_map(|version| version.standing()).collect()
        };
        let mut known = before.map(writers).unwrap_or_default();
        known.order();
        for writer in
            writers(record).into_iter().filter(|writer| known.binary_search(writer).is_err())
        {
            if let Some(write) = self.ops.get_mut(&writer) {
                write.stores.push(Store { node, event, is_direct: op == Some(writer) });
            }
        }
    }
}

fn begin(request: &ClientRequest, number: u32, at: SimTime) -> OpRecord {
    let kind = OpKind::of(&request.ask, request.update());
    let (value, context) = match &request.ask {
        RequestBody::Get { .. } => (None, VectorClock::new()),
        RequestBody::Put { value, context, .. } => (Some(value.clone()), context.clone()),
    };
    OpRecord {
        op: request.op,
        client: request.client,
        kind,
        key: request.key.id,
        value,
        is_partial: matches!(&request.ask, RequestBody::Get { cells: Some(_), .. }),
        is_truncated: false,
        context,
        dot: None,
        made: None,
        follows: Vec::new(),
        written: None,
        found_nothing: false,
        asked: Vec::new(),
        path: Vec::new(),
        coordinator: None,
        invoked_at: at,
        invoked_event: number,
        expired: None,
        sent: None,
        completed_at: None,
        completed_event: None,
        outcome: None,
        record: None,
        answered: Vec::new(),
        told_by: Vec::new(),
        heard: Vec::new(),
        met_event: None,
        is_followed: false,
        hinted: Vec::new(),
        hints: Vec::new(),
        resolution: None,
        ttl: if let RequestBody::Put { ttl, .. } = request.ask { ttl } else { None },
        skipped: None,
        stores: Vec::new(),
        dots: Vec::new(),
        intent: request.intent.clone(),
        updating: None,
        is_repeated: false,
        checked: Vec::new(),
    }
}
