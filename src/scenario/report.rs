//! The JSON report printed by `replay` and `run --json`.

pub(crate) mod traffic;

use super::format::{Clock, Expect, Value};
use super::play::Played;
use crate::check::judge;
use crate::check::lost_updates::count_lost_updates;
use crate::dynamo::cell::{Cell, Row};
use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::version::Record;
use crate::sort::Gather;

use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::names::Names;
use crate::sim::trace::name;
use crate::sim::world::Health;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use traffic::TrafficReport;

/// The full results of a run.
#[derive(Debug, Serialize)]
pub struct Report {
    ops: Vec<OpReport>,
    nodes: BTreeMap<String, NodeReport>,
    verdicts: BTreeMap<String, VerdictReport>,
    #[serde(skip_serializing_if = "Option::is_none")]
    traffic: Option<TrafficReport>,
    expectations: Vec<ExpectationReport>,
    warnings: Vec<String>,
    messages: BTreeMap<&'static str, u64>,
    events: u64,
    fingerprint: String,
}

#[derive(Debug, Serialize)]
struct OpReport {
    id: String,
    client: String,
    kind: &'static str,
    key: String,
    asked: Vec<String>,
    path: Vec<[String; 2]>,
    coordinator: Option<String>,
    invoked_us: u64,
    completed_us: Option<u64>,
    outcome: &'static str,
    values: Vec<Value>,
    clock: Clock,
    acks: Vec<String>,
    hints: Vec<String>,
}

#[derive(Debug, Serialize)]
struct NodeReport {
    up: bool,
    keys: BTreeMap<String, Vec<VersionReport>>,
    hints: Vec<HintReport>,
}

#[derive(Debug, Serialize)]
struct VersionReport {
    value: Option<Value>,
    clock: Clock,
    /// The write's actor and counter. It's separate from `past` because the writer may not have seen the actor's
    /// previous writes.
    #[serde(skip_serializing_if = "Option::is_none")]
    dot: Option<(String, u64)>,
    /// The vector clock of the writes that this version's writer had seen.
    #[serde(skip_serializing_if = "Option::is_none")]
    past: Option<Clock>,
    timestamp: i64,
    /// The origin of each cell, if the row combines several writes.
    #[serde(skip_serializing_if = "Option::is_none")]
    cells: Option<BTreeMap<String, CellReport>>,
}

#[derive(Debug, Serialize)]
struct CellReport {
    op: String,
    timestamp: i64,
}

#[derive(Debug, Serialize)]
struct HintReport {
    #[serde(rename = "for")]
    primary: String,
    key: String,
}

/// The results of one key's consistency checks. The fields that only apply to a register are left out for a set or a
/// counter.
#[serde_with::apply(Option => #[serde(skip_serializing_if = "Option::is_none")])]
#[derive(Debug, Serialize)]
struct VerdictReport {
    linearizable: Option<bool>,
    regular: Option<bool>,
    stale_reads: u32,
    lost_acknowledged_writes: u32,
    lost_updates: usize,
    lost_value_updates: usize,
    read_your_writes: Option<u32>,
    monotonic_reads: Option<u32>,
    monotonic_writes: Option<u32>,
    writes_follow_reads: Option<u32>,
    resurrected_deletes: u32,
    converged: bool,
}

#[derive(Debug, Serialize)]
struct ExpectationReport {
    step: usize,
    held: bool,
    expected: Option<Expect>,
    found: String,
}

/// Collects the requests, the nodes' data and the verdicts. Serialize the result to read it.
pub fn report(played: &Played) -> Report {
    let history = &played.history;
    let ledger = Ledger::of(history.whole_trace());
    let summary = history.summary();
    let messages: BTreeMap<_, _> =
        summary.sent().iter().map(|(kind, count)| (kind.name(), *count)).gather();
    debug_assert!(messages.len() <= MessageKind::ALL.len(), "every kind has one name");
    let mut warnings = played.warnings.iter().map(ToString::to_string).collect();
    Report {
        ops: ledger.iter().map(|op| op_report(played, op)).collect(),
        nodes: nodes(played),
        verdicts: verdicts(played, &ledger, &mut warnings),
        traffic: TrafficReport::of(history.edge_world()),
        expectations: expectations(played),
        warnings,
        messages,
        events: history.edge().0,
        fingerprint: format!("{:016x}", summary.fingerprint()),
    }
}

fn op_report(played: &Played, op: &OpRecord) -> OpReport {
    let names = played.history.edge_world().names();
    let record = op.record.as_deref();
    let name_of = |node: NodeId| names.node(node).to_string();
    OpReport {
        id: op_name(played, op.op),
        client: names.client(op.client).to_string(),
        kind: op.kind.name(),
        key: names.key(op.key).to_string(),
        asked: op.asked.iter().map(|node| name_of(*node)).collect(),
        path: op.path.iter().map(|(from, to)| [name_of(*from), name_of(*to)]).collect(),
        coordinator: op.coordinator.map(name_of),
        invoked_us: op.invoked_at.as_us(),
        completed_us: op.completed_at.map(crate::time::SimTime::as_us),
        outcome: op.outcome.map_or("pending", name),
        values: record.into_iter().flat_map(Record::values).filter_map(Value::of).collect(),
        clock: record.map(|record| clock(names, &record.clock)).unwrap_or_default(),
        acks: op.answered.iter().map(|replica| names.node(replica.holder).to_string()).collect(),
        hints: op.hinted().map(|node| names.node(node).to_string()).collect(),
    }
}

fn op_name(played: &Played, op: OpId) -> String {
    let named = played.op_names.get(&op).cloned();
    named.unwrap_or_else(|| format!("o{}", op.0))
}

fn nodes(played: &Played) -> BTreeMap<String, NodeReport> {
    let world = played.history.edge_world();
    let names = world.names();
    let report = |host: &crate::sim::world::Host| {
        let store = host.node.store();
        let keys = store
            .own()
            .map(|(key, record)| (names.key(key).to_string(), versions(played, names, record)));
        let copies = store.hinted().map(|(primary, key, _)| (primary, key));
        let hints = world.valid_hints(&host.node, played.ended_at);
        let messages = hints.map(|hint| (hint.target, hint.key.id));
        let all = copies.chain(messages);
        let hints = all.map(|(primary, key)| HintReport {
            primary: names.node(primary).to_string(),
            key: names.key(key).to_string(),
        });
        NodeReport { up: host.health != Health::Down, keys: keys.collect(), hints: hints.collect() }
    };
    let hosts = world.hosts().iter();
    hosts.map(|host| (names.node(host.node.id()).to_string(), report(host))).collect()
}

fn versions(played: &Played, names: &Names, record: &Record) -> Vec<VersionReport> {
    let versions = record.siblings.iter();
    versions
        .map(|version| VersionReport {
            value: Value::of(&version.value),
            clock: clock(names, &version.clock()),
            dot: version.dot.map(|dot| (names.actor(dot.actor).to_string(), dot.counter)),
            past: version.dot.map(|_| clock(names, version.past())),
            timestamp: version.timestamp_us,
            cells: version.row.as_deref().and_then(|row| cells(played, row)),
        })
        .collect()
}

fn clock(names: &Names, clock: &VectorClock) -> Clock {
    let entries = names.clock(clock).into_iter();
    entries.map(|(name, counter)| (name.to_string(), counter)).collect()
}

/// Returns the origin of each cell, or `None` unless the row combines several writes.
fn cells(played: &Played, row: &Row) -> Option<BTreeMap<String, CellReport>> {
    let report =
        |cell: &Cell| CellReport { op: op_name(played, cell.origin), timestamp: cell.timestamp_us };
    let cells = row.cells().iter().map(|(name, cell)| (name.to_string(), report(cell)));
    (row.writers().len() > 1).then(|| cells.collect())
}

fn verdicts(
    played: &Played,
    ledger: &Ledger,
    warnings: &mut Vec<String>,
) -> BTreeMap<String, VerdictReport> {
    let world = played.history.edge_world();
    let mut verdicts = BTreeMap::new();
    let asked: BTreeSet<_> = ledger.iter().map(|op| op.key).gather();
    // A filled cart that nobody asked for has no history to judge, and the shop keeps none for its carts.
    let is_of_shop = |key| world.shop().is_some_and(|shop| shop.has_key(key));
    let keys = world.names().keys().filter(|(_, key)| !is_of_shop(key.id));
    for (name, key) in
        keys.filter(|(name, key)| asked.contains(&key.id) || !world.filled().has(name))
    {
        let initial = judge::initial(played.history.commands(), name);
        let verdict = match judge::try_judge(ledger, world, played.ended_at, key, initial.as_ref())
        {
            Ok(verdict) => verdict,
            Err(error) => {
                warnings.push(format!("internal error: couldn't judge \"{name}\": {error}"));
                continue;
            }
        };
        let (counts, is_register) = (verdict.counts(), !ledger.is_merging(key.id));
        let lost = count_lost_updates(ledger, key.id, world.trace_length());
        let report = VerdictReport {
            linearizable: is_register.then(|| verdict.linearizability.holds()),
            regular: is_register.then(|| verdict.regularity.holds()),
            stale_reads: counts.stale_reads,
            lost_acknowledged_writes: counts.lost_acknowledged_writes,
            lost_updates: lost.of_carts,
            lost_value_updates: lost.of_values,
            read_your_writes: is_register.then_some(counts.read_your_writes),
            monotonic_reads: is_register.then_some(counts.monotonic_reads),
            monotonic_writes: is_register.then_some(counts.monotonic_writes),
            writes_follow_reads: is_register.then_some(counts.writes_follow_reads),
            resurrected_deletes: counts.resurrected_deletes,
            converged: verdict.converged,
        };
        verdicts.insert(name.to_string(), report);
    }
    verdicts
}

fn expectations(played: &Played) -> Vec<ExpectationReport> {
    let checked = played.checked.iter();
    checked
        .map(|checked| ExpectationReport {
            step: checked.step,
            held: checked.finding.held,
            expected: checked.expected.clone(),
            found: checked.finding.found.clone(),
        })
        .collect()
}
