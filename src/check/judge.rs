//! Connects a run to the checkers: builds a key's history from the ledger, and its final state from the
//! world.

use super::returned::{returned, writes_of};
use super::rows::{Rows, cell_names, row};
use crate::check::{
    self, Ending, HistoryError, KeyHistory, Moment, Operation, OperationId, OperationKind, ValueId,
    Verdict, VersionOrder,
};
use crate::checked::narrow;
use crate::dynamo::clock::Dot;
use crate::dynamo::ids::{Key, OpId};
use crate::dynamo::message::Outcome;
use crate::dynamo::paxos::writer_of;
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile;
use crate::dynamo::value::Value;
use crate::dynamo::version::Record;
use crate::sim::command::{Command, Seed};
use crate::sim::fill::{self, Filled};
use crate::sim::history::Logged;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::world::{Health, World};
use crate::sort::{Gather, Sorted};
use crate::time::SimTime;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Checks a key's history up to time `at`. `initial` is its value before the first operation. Returns `None`
/// if the ledger is inconsistent, which would be a simulator bug.
pub fn judge(
    ledger: &Ledger,
    world: &World,
    at: SimTime,
    key: Key,
    initial: Option<&Value>,
) -> Option<Verdict> {
    try_judge(ledger, world, at, key, initial).ok()
}

/// Works like [`judge`], but returns the error.
///
/// # Errors
/// Fails if the ledger is inconsistent, which would be a simulator bug.
pub fn try_judge(
    ledger: &Ledger,
    world: &World,
    at: SimTime,
    key: Key,
    initial: Option<&Value>,
) -> Result<Verdict, HistoryError> {
    if ledger.is_merging(key.id) {
        return Ok(super::merging::verdict(ledger, world, at, key));
    }
    let mut ops: Vec<&OpRecord> =
        ledger.iter().filter(|op| op.key == key.id && !op.is_partial && may_count(op)).collect();
    ops.order_by_key(|op| op.began().1);
    let held = held(world, at, key, &ops);
    let seeds: Vec<Dot> = match held.holds_seed() {
        true => held.seeds,
        false => ledger.seeds(world.names().key(key.id)).collect(),
    };
    let mut values = Values::default();
    let history = numbered_history(ledger, &ops, &seeds, initial, &mut values)?;
    let conditions = ops.iter().filter(|op| op.is_write()).filter_map(|op| {
        let expected = op.condition()?.expected();
        Some((OperationId(op.op.0), expected.and_then(|value| values.number(value))))
    });
    let history =
        history.with_conditions(conditions.collect()).with_rows(values.rows(&ops, initial));
    let order = version_order(world);
    let has_converged = has_converged(world, key);
    let mut verdict =
        check::verdict(&history, &Ending { surviving: held.writes, has_converged, order });
    // Name a retry's read by its request.
    for stale in &mut verdict.stale_reads {
        stale.read = OperationId(OpId(stale.read.0).split_attempt().0.0);
    }
    Ok(verdict)
}

/// Converts `ops`, a subset of one key's requests, into the checkers' input. It leaves out the conditions of conditional
/// writes, because the writes that satisfied them may not be in `ops`.
pub(super) fn key_history(
    ledger: &Ledger,
    ops: &[&OpRecord],
    seeds: &[Dot],
    initial: Option<&Value>,
) -> Result<KeyHistory, HistoryError> {
    let mut values = Values::default();
    let history = numbered_history(ledger, ops, seeds, initial, &mut values)?;
    Ok(history.with_rows(values.rows(ops, initial)))
}

fn numbered_history(
    ledger: &Ledger,
    ops: &[&OpRecord],
    seeds: &[Dot],
    initial: Option<&Value>,
    values: &mut Values,
) -> Result<KeyHistory, HistoryError> {
    let initial = initial.and_then(|value| values.number(value));
    let asked = ops.iter().map(|op| operation(op, ops, seeds, values));
    let mut operations: Vec<Operation> = asked.collect();
    operations.extend(ops.iter().filter_map(|op| read_of_retry(op, values)));
    operations.extend(ops.iter().filter_map(|op| expiry(op)));
    operations.order_by_key(|operation| operation.invoked.sequence);
    let reads = ops.iter().filter(|op| !op.is_write() && op.outcome == Some(Outcome::Ok));
    let all_writes = ops.first().map(|op| writes_of(ledger, op.key)).unwrap_or_default();
    let versions = reads.filter_map(|read| {
        let writes =
            returned(ledger, &all_writes, read)?.filter_map(|write| Some(OperationId(write.0)));
        Some((OperationId(read.op.0), writes))
    });
    Ok(KeyHistory::new(initial, operations)?.with_versions(versions.collect()))
}

pub(super) fn version_order(world: &World) -> VersionOrder {
    order_under(&world.cluster().policy)
}

pub(super) fn order_under(policy: &Policy) -> VersionOrder {
    if policy.has_clocks() { VersionOrder::Causal } else { VersionOrder::LastWriteWins }
}

/// Returns a key's initial value: the newest one that a `Seed` command stored before the key's first request. Later seeds
/// count as restored copies. A `Fill` (a bulk load of keys) counts as a seed, and reads before it are ignored.
pub fn initial(commands: &[Logged], key: &str) -> Option<Value> {
    let is_of_key = |command: &Command| match command {
        Command::Invoke(invocation) => invocation.key.as_ref() == key,
        _ => false,
    };
    let (from, filled) = fill_of(commands, key).unzip();
    let before = commands[from.unwrap_or(0)..].iter().map(|logged| logged.command.as_ref());
    let seeds =
        before.take_while(|command| !is_of_key(command)).filter_map(|command| match command {
            Command::Seed(seed) if seed.key.as_ref() == key => Some(seed),
            _ => None,
        });
    let newest: Option<&Seed> = filled
        .iter()
        .chain(seeds)
        .reduce(|newest, seed| if seed.is_newer_than(newest) { seed } else { newest });
    newest.map(|seed| seed.value.clone())
}

/// Returns the index of the `Fill` command (a bulk load of keys) that stored `key`, and the data that it stored.
fn fill_of(commands: &[Logged], key: &str) -> Option<(usize, Seed)> {
    let (cart, mut filled) = (fill::number(key)?, Filled::default());
    let stores = |logged: &Logged| {
        filled.note(&logged.command);
        filled.has(key)
    };
    Some((commands.iter().position(stores)?, fill::seed(cart, true)))
}

/// Interns values as IDs.
#[derive(Default)]
struct Values(BTreeMap<Value, ValueId>);

impl Values {
    fn number(&mut self, value: &Value) -> Option<ValueId> {
        let value = value.living()?;
        let next = ValueId(narrow(self.0.len()));
        Some(*self.0.entry(value.clone()).or_insert(next))
    }

    fn rows(&self, ops: &[&OpRecord], initial: Option<&Value>) -> Option<Rows> {
        let names = cell_names(&mut ops.iter().copied().filter(|op| op.is_write()), initial)?;
        let mut values = vec![Rc::default(); self.0.len()];
        for (value, id) in &self.0 {
            values[id.0 as usize] = Rc::clone(row(value)?);
        }
        Some(Rows { names, values })
    }

    fn read_by(&mut self, op: &OpRecord) -> OperationKind {
        let read = op.record.iter().flat_map(|record| record.values());
        OperationKind::Read { values: read.filter_map(|value| self.number(value)).collect() }
    }
}

fn operation(op: &OpRecord, all: &[&OpRecord], seeds: &[Dot], values: &mut Values) -> Operation {
    let kind = if op.is_write() {
        OperationKind::Write { value: op.value.as_ref().and_then(|value| values.number(value)) }
    } else {
        values.read_by(op)
    };
    let covered =
        all.iter().filter(|other| other.is_write() && !was_refused(other) && op.covers(other));
    let covers_seed = seeds.iter().any(|dot| op.context.contains(*dot));
    let initial = covers_seed.then_some(OperationId::INITIAL);
    Operation {
        id: OperationId(op.op.0),
        client: u32::from(op.client.0),
        kind,
        invoked: moment(op.began()),
        made: moment(op.place()),
        completed: op.completed_at.zip(op.completed_event).map(moment),
        outcome: match op.outcome {
            None => check::OperationOutcome::Pending,
            Some(Outcome::Refused) if op.is_write() => check::OperationOutcome::Unknown,
            Some(Outcome::Ok | Outcome::Refused) => check::OperationOutcome::Ok,
            Some(Outcome::Unknown) => check::OperationOutcome::Unknown,
            Some(Outcome::Unavailable | Outcome::NotLeader) => check::OperationOutcome::Unavailable,
        },
        context: covered.map(|other| OperationId(other.op.0)).chain(initial).collect(),
    }
}

/// Models a conditional write whose condition failed on a retry. The checkers see it as two operations: a write with an
/// unknown outcome for the earlier attempt, and a read for the last one. Returns that read.
fn read_of_retry(op: &OpRecord, values: &mut Values) -> Option<Operation> {
    (op.has_failed_condition() && op.is_write()).then(|| Operation {
        id: OperationId(op.op.with_attempt(1).0),
        client: u32::from(op.client.0),
        kind: values.read_by(op),
        invoked: moment((op.invoked_at, op.invoked_event)),
        made: moment(op.began()),
        completed: op.completed_at.zip(op.completed_event).map(moment),
        outcome: check::OperationOutcome::Ok,
        context: Vec::new(),
    })
}

/// Models a value's expiry as a delete that starts when the first replica expires it. The delete never
/// completes, because each replica uses its own clock and no client is notified.
fn expiry(op: &OpRecord) -> Option<Operation> {
    const EXPIRY_BIT: u32 = 1 << 31;
    let expired = op.expired.filter(|_| !was_refused(op))?;
    Some(Operation {
        id: OperationId(EXPIRY_BIT | op.op.0),
        client: EXPIRY_BIT | op.op.0,
        kind: OperationKind::Write { value: None },
        invoked: moment(expired),
        // A leader can create the write again in a later term, after its first copy has expired.
        made: moment(expired.max(op.place())),
        completed: None,
        outcome: check::OperationOutcome::ByItself,
        context: vec![OperationId(op.op.0)],
    })
}

/// Returns true if the client was told the request was refused. A duplicate of the request may still take
/// effect later.
pub(super) fn was_refused(op: &OpRecord) -> bool {
    matches!(op.outcome, Some(Outcome::Unavailable | Outcome::NotLeader))
}

/// Returns true if the checkers should consider `op`. That's every operation except a pending write that hasn't been sent
/// yet.
pub(super) fn may_count(op: &OpRecord) -> bool {
    !op.is_write() || op.sent.is_some() || op.outcome.is_some()
}

fn moment((at, event): (SimTime, u32)) -> Moment {
    Moment { at, sequence: u64::from(event) }
}

/// The writes that still exist in some copy or hint. Only nodes that are up or may restart count.
pub(super) struct Held {
    /// The IDs of the surviving writes. Seeded versions appear as [`OperationId::INITIAL`].
    pub writes: BTreeSet<OperationId>,
    /// The dots of the initial (seeded) versions that still survive.
    pub seeds: Vec<Dot>,
}

impl Held {
    pub(super) fn holds_seed(&self) -> bool {
        self.writes.contains(&OperationId::INITIAL)
    }
}

pub(super) fn held(world: &World, at: SimTime, key: Key, ops: &[&OpRecord]) -> Held {
    let written: BTreeSet<OpId> = ops.iter().map(|op| op.op).gather();
    let name = |origin: OpId| {
        if written.contains(&origin) { OperationId(origin.0) } else { OperationId::INITIAL }
    };
    let mut held = Held { writes: BTreeSet::new(), seeds: Vec::new() };
    // At ANY, a put is acknowledged before any replica has its commit. The next transaction would finish it.
    let is_chosen = |update: &&Rc<Record>| {
        ops.iter().any(|op| {
            Some(op.op) == writer_of(update)
                && op.is_acknowledged()
                && op.stores_before(world.trace_length()).next().is_none()
        })
    };
    let chosen = world.surviving_proposals(key.id).filter(is_chosen);
    for version in world.lasting_copies(key.id, at).chain(chosen).flat_map(|copy| &copy.siblings) {
        held.writes.extend(version.standing().into_iter().map(name));
        let is_seed = !written.contains(&version.origin);
        held.seeds.extend(version.dot.filter(|_| is_seed));
        // The store records only one origin for identical writes, so credit them all.
        let wrote =
            |op: &&&OpRecord| op.written.as_ref().is_some_and(|written| version.holds_of(written));
        held.writes.extend(ops.iter().filter(wrote).map(|op| OperationId(op.op.0)));
    }
    held
}

/// Returns true if the key's primaries hold equal copies, ignoring those that are down.
pub fn has_converged(world: &World, key: Key) -> bool {
    let n = world.cluster().policy.quorum.n;
    let primaries = world.cluster().view.ring.primaries(key, n);
    let hosts = primaries.iter().filter_map(|node| world.hosts().get(usize::from(node.0)));
    let up = hosts.filter(|host| host.health != Health::Down);
    let copies = up.map(|host| host.node.store().get(key.id, Replica::own(host.node.id())));
    check::converged(copies, |one, other| match (one, other) {
        (Some(one), Some(other)) => one.same_as(other),
        (None, None) => true,
        _ => false,
    })
}

/// Reconciles the key's copies on all nodes that aren't down, as a read from all of them would.
pub fn whole(world: &World, key: Key) -> Option<Rc<Record>> {
    let up = world.hosts().iter().filter(|host| host.health != Health::Down);
    let copies = up.flat_map(|host| {
        let store = host.node.store();
        let own = world.copy_in_use(&host.node, key.id).into_iter();
        let kept = store.hinted().filter(|(_, id, _)| *id == key.id).map(|(_, _, record)| record);
        own.chain(kept)
    });
    // Keep only the first of any equal copies.
    let mut different: Vec<&Rc<Record>> = Vec::new();
    for copy in copies {
        if !different.iter().any(|other| other.same_as(copy)) {
            different.push(copy);
        }
    }
    reconcile::of_answers(world.cluster().policy.versioning_of_copies(), different)
}
