//! Checks expectations against the run so far.

use super::comparison::FieldComparison;
use super::{
    Expected, ExpectedRecord, Finding, Observed, Subject, VerdictClaim, Work, cluster, judged,
    keys, nested, operations, ring, traffic,
};
use crate::check::Judgement;
use crate::check::lost_updates::count_lost_updates;
use crate::dynamo::clock::Relation;
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::Outcome;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::limits::CHOICES_MAX;
use crate::scenario::format::{Amount, Bounds, OutcomeWord, RelationWord, Value};
use crate::scenario::play;
use crate::sort::Sorted;
use std::collections::BTreeSet;

impl Expected {
    /// Checks the expectation, and returns the result and the work spent. The result is a failure if the search for `as`
    /// bindings exceeds its limit.
    pub fn finding(&self, run: Observed<'_>) -> (Finding, Work) {
        let work = Work::default();
        let finding = self.verify(Observed { work: Some(&work), ..run });
        if work.tried.get() <= CHOICES_MAX {
            return (finding, work);
        }
        let found = format!("gave up after trying {CHOICES_MAX} candidate operations");
        (Finding::failed(found), work)
    }

    pub(super) fn verify(&self, run: Observed<'_>) -> Finding {
        let mut comparison = FieldComparison::default();
        match self {
            Self::Operation { op, outcome, record, acks } => {
                operation(run, *op, *outcome, record, acks.as_deref(), &mut comparison);
            }
            Self::Node { .. } => self.verify_node(run, &mut comparison),
            Self::Plan { via, key, serves } => {
                let found = pairs(run, &run.plan(*via, key));
                comparison.of("serves", &found, Some(&pairs(run, serves)));
            }
            Self::PreferenceList { key, nodes } => {
                let found = run.names(&run.primaries(key));
                comparison.of("nodes", &found, Some(&run.names(nodes)));
            }
            Self::Agreement { key, converged } => {
                comparison.of("converged", &run.has_converged(key), Some(converged));
            }
            Self::Relation { a, b, is } => match relation(run, *a, *b) {
                Some(found) => comparison.of("is", &RelationWord::from(found), Some(is)),
                None => comparison.fail("one of the operations has no known version"),
            },
            Self::Verdict { key, verdict } => self::verdict(run, key, verdict, &mut comparison),
            Self::LiveVersions { key, is } => {
                comparison.amount("is", run.live_versions(key), Some(*is));
            }
            Self::MostSiblings { watch, at_most } => {
                let bounds = Bounds { at_least: None, at_most: Some(*at_most) };
                if let Some(watch) = run.watches.get(*watch) {
                    watch.verify_most(Amount::Within(bounds), &mut comparison);
                }
            }
            Self::Some { filter, count } => {
                comparison.amount("count", filter.of(run).count() as u64, Some(*count));
            }
            Self::Stored { op, nodes } => operations::stored(run, *op, nodes, &mut comparison),
            Self::Written { op, clock } => operations::written(run, *op, clock, &mut comparison),
            Self::Order { first, second } => {
                operations::order(run, *first, *second, &mut comparison);
            }
            Self::Messages { kind, count } => {
                cluster::messages(run, *kind, *count, &mut comparison);
            }
            Self::Members(nodes) => cluster::members(run, nodes, &mut comparison),
            Self::Quorum(expected) => cluster::quorum(run, expected, &mut comparison),
            Self::Knows { node, peer, is } => {
                cluster::knows(run, (*node, *peer), *is, &mut comparison);
            }
            Self::Session { client, key, holds } => {
                judged::session(run, *client, key.as_deref(), holds, &mut comparison);
            }
            Self::Resurrected { key, count } => {
                judged::resurrected(run, key.as_deref(), *count, &mut comparison);
            }
            Self::Ring { claim, copies, is } => {
                ring::measured(run, *claim, *copies, *is, &mut comparison);
            }
            Self::Keys(counts) => keys::counts(run, *counts, &mut comparison),
            Self::NodesDown(count) => cluster::nodes_down(run, *count, &mut comparison),
            Self::Traffic(counts) => traffic::counts(run, counts, &mut comparison),
            Self::All(all) => return all.verify(run),
            Self::Any(forms) => nested::any(run, forms, &mut comparison),
            Self::Trial(trial) => return play::trial(run, trial),
            Self::Watched(watch) => {
                if let Some(watch) = run.watches.get(*watch) {
                    return watch.verify(run);
                }
            }
            Self::Not(form) => nested::not(run, form, &mut comparison),
        }
        comparison.finding()
    }

    fn verify_node(&self, run: Observed<'_>, comparison: &mut FieldComparison) {
        let Self::Node { node, key, hint_for, record, absent, tombstone, hints } = self else {
            return;
        };
        if let Some(key) = key {
            let replica = Replica { holder: *node, primary: hint_for.unwrap_or(*node) };
            let held = run.held(key, replica).map(AsRef::as_ref);
            self::record(run, held, record, comparison);
            comparison.of("absent", &held.is_none(), absent.as_ref());
            let found = held.is_some_and(Record::has_tombstone);
            comparison.of("tombstone", &found, tombstone.as_ref());
        }
        if let Some(expected) = hints {
            let found = sorted(run.names(&run.hints(*node)));
            comparison.of("hints", &found, Some(&sorted(run.names(expected))));
        }
    }
}

/// Returns the `[holder, primary]` names of each replica.
fn pairs(run: Observed<'_>, plan: &[Replica]) -> Vec<[String; 2]> {
    let pair = |replica: &Replica| [replica.holder, replica.primary];
    plan.iter().map(|replica| pair(replica).map(|node| run.name(node))).collect()
}

fn operation(
    run: Observed<'_>,
    op: Subject,
    outcome: Option<OutcomeWord>,
    record: &ExpectedRecord,
    acks: Option<&[NodeId]>,
    comparison: &mut FieldComparison,
) {
    let Some(operation) = run.meant(op) else {
        return comparison.fail("the operation never started");
    };
    comparison.of("outcome", &OutcomeWord::from(operation.outcome), outcome.as_ref());
    let mut reply = FieldComparison::default();
    self::record(run, operation.record.as_deref(), record, &mut reply);
    // Empty values would read as "not found".
    match (reply.finding().held || operation.record.is_some(), operation.outcome) {
        (true, _) | (_, Some(Outcome::Ok)) => {
            self::record(run, operation.record.as_deref(), record, comparison)
        }
        (false, None) => {
            comparison.fail("the operation is still pending, so it has returned nothing yet")
        }
        (false, Some(_)) => comparison.fail("the operation didn't succeed, so it returned nothing"),
    }
    if let Some(expected) = acks {
        let once = |nodes: &[NodeId]| {
            let mut names = sorted(run.names(nodes));
            names.dedup();
            names
        };
        let found: Vec<NodeId> = operation.answered.iter().map(|replica| replica.holder).collect();
        comparison.of("acks", &once(&found), Some(&once(expected)));
    }
}

fn record(
    run: Observed<'_>,
    record: Option<&Record>,
    claim: &ExpectedRecord,
    comparison: &mut FieldComparison,
) {
    comparison.of("values", &values(record), claim.values.as_ref());
    let clock = record.map(|record| run.clock(&record.clock)).unwrap_or_default();
    comparison.of("clock", &clock, claim.clock.as_ref());
}

/// Returns a copy's values in serializable form.
pub(super) fn values(record: Option<&Record>) -> BTreeSet<Value> {
    let values = record.into_iter().flat_map(Record::values).filter_map(Value::of);
    values.map(Value::sorted).collect()
}

fn verdict(run: Observed<'_>, key: &str, claim: &VerdictClaim, comparison: &mut FieldComparison) {
    let verdict = match &claim.initial {
        Some(initial) => run.verdict_from(key, initial.as_ref()),
        None => run.verdict(key),
    };
    let Some(verdict) = verdict else {
        return comparison.fail(judged::why_no_verdict(run, key));
    };
    if claim.linearizable.or(claim.regular).is_some() && run.has_merging(Some(key)) {
        return comparison.fail(judged::NO_REGISTER);
    }
    let counts = verdict.counts();
    if claim.linearizable.is_some() && verdict.linearizability.judgement == Judgement::Undecided {
        comparison.leave_undecided(true);
        return comparison.fail("linearizability isn't decided: there are too many orders to try");
    }
    let linearizable = verdict.linearizability.holds();
    comparison.of("linearizable", &linearizable, claim.linearizable.as_ref());
    if let Some(expected) = claim.sequential {
        judged::sequential(run, key, expected, comparison);
    }
    comparison.of("regular", &verdict.regularity.holds(), claim.regular.as_ref());
    comparison.amount("stale_reads", counts.stale_reads.into(), claim.stale_reads);
    let lost = counts.lost_acknowledged_writes.into();
    comparison.amount("lost_acknowledged_writes", lost, claim.lost_acknowledged_writes);
    if let Some(key) = run.world().names().find_key(key).filter(|_| claim.lost_updates.is_some()) {
        let found = count_lost_updates(run.ledger, key.id, run.world().trace_length());
        comparison.amount("lost_updates", found.of_carts as u64, claim.lost_updates);
    }
}

/// Returns the causal order of two writes' versions.
fn relation(run: Observed<'_>, a: Subject, b: Subject) -> Option<Relation> {
    let (a, b) = (run.meant(a)?.acknowledged_version()?, run.meant(b)?.acknowledged_version()?);
    a.relation(b, run.world().cluster().policy.versioning)
}

fn sorted(mut names: Vec<String>) -> Vec<String> {
    names.order();
    names
}

/// Checks a `finish` step's expected repairs and purge, if any. Each tuple is (actual, expected).
pub(in crate::scenario) fn finished(
    run: Observed<'_>,
    (repaired, repairs): (&[NodeId], Option<&[NodeId]>),
    (reaped, reaps): (bool, Option<bool>),
) -> Option<Finding> {
    if repairs.is_none() && reaps.is_none() {
        return None;
    }
    let mut comparison = FieldComparison::default();
    let expected = repairs.map(|nodes| sorted(run.names(nodes)));
    comparison.of("repairs", &sorted(run.names(repaired)), expected.as_ref());
    comparison.of("reaps", &reaped, reaps.as_ref());
    Some(comparison.finding())
}
