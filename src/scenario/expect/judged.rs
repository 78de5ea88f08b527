//! Checks expectations about session guarantees and resurrected deletes.

use super::Observed;
use super::comparison::FieldComparison;
use super::operations::described;
use crate::check::consistency::{Consistency, RunHistory, Unfit};
use crate::check::{OperationId, SessionGuarantees, Verdict};
use crate::dynamo::ids::{ClientId, OpId};
use crate::scenario::format::{Amount, Session};
use crate::sim::ledger::OpRecord;

pub(super) const NO_REGISTER: &str = "this only applies to plain values; for a set or a counter, check \
    stale_reads and lost_acknowledged_writes in a verdict";

/// Checks whether the key is sequentially consistent, with the same checker as the History view.
pub(super) fn sequential(
    run: Observed<'_>,
    key: &str,
    expected: bool,
    comparison: &mut FieldComparison,
) {
    let id = run.world().names().key_or_unused(key).id;
    let rungs = RunHistory::of(run.history(), &|it| it == id, None).rungs;
    match rungs.map(|rungs| rungs[Consistency::Sequential as usize].holds()) {
        Ok(Some(holds)) => comparison.of("sequential", &holds, Some(&expected)),
        Ok(None) | Err(Unfit::TooLong) => {
            comparison.leave_undecided(true);
            comparison.fail("sequential isn't decided: there are too many orders to try");
        }
        Err(_) => {
            comparison.fail("sequential doesn't apply: the key doesn't act as one plain value")
        }
    }
}

pub(super) fn session(
    run: Observed<'_>,
    client: Option<ClientId>,
    key: Option<&str>,
    expected: &Session,
    comparison: &mut FieldComparison,
) {
    if run.has_merging(key) {
        return comparison.fail(NO_REGISTER);
    }
    let Some(verdicts) = verdicts(run, key, comparison) else { return };
    let is_meant = |op: &OpRecord| client.is_none_or(|client| op.client == client);
    // Collects the operations that violated a guarantee.
    let broken = |of: fn(&SessionGuarantees) -> Vec<OperationId>| -> Vec<&OpRecord> {
        let ops = verdicts.iter().flat_map(|verdict| of(&verdict.sessions));
        ops.filter_map(|op| run.ledger.get(OpId(op.0))).filter(|op| is_meant(op)).collect()
    };
    let mut guarantee = |name: &str, expected: Option<bool>, broken: Vec<&OpRecord>| {
        comparison.of(name, &broken.is_empty(), expected.as_ref());
        if let Some(op) = broken.first().filter(|_| expected.is_some()) {
            comparison.part(true, format!("broken by {}", described(run, op)));
        }
    };
    let forgotten = broken(|found| found.read_your_writes.iter().map(|it| it.read).collect());
    guarantee("read_your_writes", expected.read_your_writes, forgotten);
    let backwards = broken(|found| found.monotonic_reads.iter().map(|it| it.later).collect());
    guarantee("monotonic_reads", expected.monotonic_reads, backwards);
    let detached = broken(|found| found.monotonic_writes.iter().map(|it| it.write).collect());
    guarantee("monotonic_writes", expected.monotonic_writes, detached);
    let detached = broken(|found| found.writes_follow_reads.iter().map(|it| it.write).collect());
    guarantee("writes_follow_reads", expected.writes_follow_reads, detached);
}

pub(super) fn resurrected(
    run: Observed<'_>,
    key: Option<&str>,
    count: Amount,
    comparison: &mut FieldComparison,
) {
    let Some(verdicts) = verdicts(run, key, comparison) else { return };
    let found: Vec<OpId> = verdicts
        .iter()
        .flat_map(|verdict| &verdict.resurrected_deletes)
        .map(|back| OpId(back.read.0))
        .collect();
    comparison.amount("count", found.len() as u64, Some(count));
    if let Some(op) = found.first().and_then(|op| run.ledger.get(*op)) {
        comparison.part(true, format!("read by {}", described(run, op)));
    }
}

/// Returns the verdicts for `key`, or for all keys. Records a failure for each key that has no verdict.
fn verdicts(
    run: Observed<'_>,
    key: Option<&str>,
    comparison: &mut FieldComparison,
) -> Option<Vec<Verdict>> {
    let mut judge = |key: &str| {
        let verdict = run.verdict(key);
        if verdict.is_none() {
            comparison.fail(why_no_verdict(run, key));
        }
        verdict
    };
    match key {
        Some(key) => judge(key).map(|verdict| vec![verdict]),
        None => {
            let keys = run.world().names().keys().filter(|(_, key)| !run.is_of_shop(*key));
            Some(keys.filter_map(|(name, _)| judge(name)).collect())
        }
    }
}

pub(super) fn why_no_verdict(run: Observed<'_>, key: &str) -> &'static str {
    match run.world().names().find_key(key) {
        Some(key) if run.is_of_shop(key) => {
            "the run doesn't keep the shoppers' requests, so their carts have no verdict; use another key"
        }
        Some(_) => "internal error: the key's history contradicts itself",
        None => "the key has not been used yet",
    }
}
