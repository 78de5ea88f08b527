//! Turns a run's requests into a history of registers. Trace events are its times, so no two are equal.

use super::{Access, INITIAL, PAGE_STEPS_MAX, REQUESTS_MAX, Request, Rung, Span, judge};
use crate::check::judge::{initial, key_history, may_count, version_order, was_refused};
use crate::check::rows::row;
use crate::check::staleness::missed_by;
use crate::check::{OperationId, session_guarantees};
use crate::dynamo::ids::{KeyId, OpId};
use crate::dynamo::message::Outcome;
use crate::dynamo::value::Value;
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sort::Sorted;

/// Why the four consistency models (linearizable, sequential, causal and PRAM) don't apply to a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unfit {
    Siblings,
    /// The key holds a set or a counter.
    Merging,
    /// Puts change different cells of a row.
    Cells,
    Expiry,
    /// A read is stale, although the value that it returned fits a valid order. The read missed a sibling, or another write
    /// of the same value.
    HiddenWrite,
    TooLong,
}

/// The requests of a run up to its cursor.
#[derive(Debug)]
pub(crate) struct RunHistory {
    /// The requests' records, in the order in which they began. If there are too many, only the last ones are kept.
    pub ops: Vec<OpRecord>,
    /// Each record in `ops`, converted for the consistency checkers. A request that had no effect or result becomes an
    /// unanswered read.
    pub requests: Vec<Request>,
    pub rungs: Result<[Rung; 4], Unfit>,
    /// The first violation of each session guarantee, if any: read your writes at index 0, and monotonic reads at index 1.
    /// A violation holds two request indexes: the earlier request and the read. The whole field is `None` if the guarantees
    /// don't apply.
    pub sessions: Option<[Option<[usize; 2]>; 2]>,
    /// Whether only one key's requests were judged, because the models don't apply to the whole run.
    pub is_narrowed: bool,
}

struct Keys<'a> {
    history: &'a History,
    ledger: &'a Ledger,
    /// The keys in ascending order, each with its initial value.
    all: Vec<(KeyId, Option<Value>)>,
}

impl RunHistory {
    /// Builds one history from the requests for every key that `is_meant` accepts, and checks its consistency. If the
    /// consistency models don't apply to that history, checks only the requests for the key `fallback`.
    pub fn of(
        history: &History,
        is_meant: &dyn Fn(KeyId) -> bool,
        fallback: Option<KeyId>,
    ) -> Self {
        let (ledger, world) = (Ledger::of(history.trace()), history.world());
        // The ledger lacks most requests for a shop's cart.
        let is_known = |op: &&OpRecord| {
            !op.is_partial && is_meant(op.key) && !world.shop().is_some_and(|it| it.has_key(op.key))
        };
        let mut ops = Vec::from_iter(ledger.iter().filter(is_known));
        ops.order_by_key(|op| op.began().1);
        let whole = Keys::of(history, &ledger, &ops).judge(&ops);
        let own = Vec::from_iter(ops.iter().copied().filter(|op| Some(op.key) == fallback));
        if whole.rungs.is_ok() || own.is_empty() || own.len() == ops.len() {
            return whole;
        }
        Self { is_narrowed: true, ..Keys::of(history, &ledger, &own).judge(&own) }
    }
}

impl<'a> Keys<'a> {
    fn of(history: &'a History, ledger: &'a Ledger, ops: &[&OpRecord]) -> Self {
        let mut all = Vec::new();
        for op in ops.iter().rev().take(REQUESTS_MAX) {
            if let Err(at) = all.binary_search_by_key(&op.key, |(key, _)| *key) {
                let name = history.world().names().key(op.key);
                all.insert(at, (op.key, initial(history.commands(), name)));
            }
        }
        Self { history, ledger, all }
    }

    fn place(&self, key: KeyId) -> usize {
        self.all.partition_point(|it| it.0 < key)
    }

    fn initial(&self, key: KeyId) -> Option<&Value> {
        self.all[self.place(key)].1.as_ref()
    }

    fn judge(&self, all: &[&OpRecord]) -> RunHistory {
        let ops = &all[all.len().saturating_sub(REQUESTS_MAX)..];
        let mut values = Vec::new();
        let requests = Vec::from_iter(ops.iter().map(|op| self.request(op, &mut values)));
        let unfit = if ops.len() < all.len() { Some(Unfit::TooLong) } else { self.unfit(ops) };
        let is_stale =
            |op: &&OpRecord| missed_by(self.ledger, op.op, self.initial(op.key)).is_some();
        let rungs = match unfit.ok_or_else(|| judge(&requests, PAGE_STEPS_MAX)) {
            Ok(unfit) => Err(unfit),
            Err([Rung::Holds(_), ..]) if ops.iter().any(is_stale) => Err(Unfit::HiddenWrite),
            Err(rungs) => Ok(rungs),
        };
        let has_sessions = !matches!(unfit, Some(Unfit::Merging | Unfit::Cells | Unfit::TooLong));
        RunHistory {
            sessions: has_sessions.then(|| self.sessions(ops)).flatten(),
            ops: ops.iter().copied().cloned().collect(),
            requests,
            rungs,
            is_narrowed: false,
        }
    }

    fn unfit(&self, ops: &[&OpRecord]) -> Option<Unfit> {
        let is_whole = |op: &OpRecord, other: &Value| {
            let rows = op.value.as_ref().and_then(row).zip(row(other));
            rows.is_none_or(|(own, other)| own.keys().eq(other.keys()))
        };
        let has_cells = |op: &&OpRecord| {
            let written =
                ops.iter().filter(|it| it.key == op.key).filter_map(|it| it.value.as_ref());
            !written.chain(self.initial(op.key)).all(|other| is_whole(op, other))
        };
        let has_siblings = |op: &&OpRecord| {
            !op.is_write() && op.record.as_ref().is_some_and(|it| it.siblings.len() > 1)
        };
        let found = [
            (Unfit::Merging, ops.iter().any(|op| self.ledger.is_merging(op.key))),
            (Unfit::Cells, ops.iter().any(has_cells)),
            (Unfit::Siblings, ops.iter().any(has_siblings)),
            (Unfit::Expiry, ops.iter().any(|op| op.expired.is_some())),
        ];
        found.into_iter().find(|it| it.1).map(|it| it.0)
    }

    /// Converts an operation's record into a request for the checker, replacing each value with a number. `values` lists
    /// the values that already have numbers, with `None` for "no value".
    fn request(&self, op: &OpRecord, values: &mut Vec<Option<Value>>) -> Request {
        let mut number = |value: Option<&Value>| {
            let value = value.and_then(Value::living);
            if value == self.initial(op.key).and_then(Value::living) {
                return INITIAL;
            }
            let known = values.iter().position(|it| it.as_ref() == value);
            values.extend(known.is_none().then(|| value.cloned()));
            INITIAL + 1 + known.unwrap_or(values.len() - 1)
        };
        let (access, is_answered) = match (op.is_write(), op.condition()) {
            (true, _) if was_refused(op) || !may_count(op) => (Access::OpenRead, false),
            (true, None) => (Access::Write(number(op.value.as_ref())), op.is_acknowledged()),
            (true, Some(condition)) => {
                let (from, to) = (number(condition.expected()), number(op.value.as_ref()));
                (Access::Swap { from, to }, op.is_acknowledged())
            }
            (false, _) if op.outcome.is_some_and(Outcome::is_answer) => {
                (Access::Read(number(op.record.iter().flat_map(|it| it.values()).next())), true)
            }
            (false, _) => (Access::OpenRead, false),
        };
        let reply = op.completed_event.filter(|_| is_answered).map(u64::from);
        let span = Some(Span { call: op.began().1.into(), reply });
        Request { client: op.client.0.into(), key: self.place(op.key), access, span }
    }

    fn sessions(&self, ops: &[&OpRecord]) -> Option<[Option<[usize; 2]>; 2]> {
        let world = self.history.world();
        let place =
            |id: OperationId| ops.iter().position(|it| it.op == OpId(id.0).split_attempt().0);
        let (mut forgotten, mut backward) = (None, None);
        for (key, initial) in &self.all {
            let own =
                Vec::from_iter(ops.iter().copied().filter(|op| op.key == *key && may_count(op)));
            let seeds = Vec::from_iter(self.ledger.seeds(world.names().key(*key)));
            let history = key_history(self.ledger, &own, &seeds, initial.as_ref()).ok()?;
            let found = session_guarantees(&history, version_order(world));
            let pair = |earlier, later| Some([place(earlier)?, place(later)?]);
            forgotten = forgotten
                .or_else(|| found.read_your_writes.iter().find_map(|it| pair(it.write, it.read)));
            backward = backward
                .or_else(|| found.monotonic_reads.iter().find_map(|it| pair(it.earlier, it.later)));
        }
        Some([forgotten, backward])
    }
}
