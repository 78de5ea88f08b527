//! A put replaces what its client has seen, and nothing else. The oracle keeps sets of writes, and reads no clock.

use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::dynamo::note::Note;
use crate::dynamo::version::Record;
use crate::effort;
use crate::scenario;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::trace::TraceKind;
use crate::tests::swarm::stale_reads::{CLIENTS, Dice, NODES};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

type Writes = BTreeSet<OpId>;

fn file(seed: u64) -> Value {
    let mut dice = Dice::new(seed);
    let nodes = &NODES[..dice.pick(&[3, 3, 5])];
    let mut script = Vec::new();
    for number in 0..30 {
        let (client, via) = (dice.pick(&CLIENTS), dice.pick(nodes));
        script.push(match dice.below(10) {
            0..=5 => json!({"put": {"client": client, "via": via, "value": format!("v{number}")}}),
            6 => json!({"get": {"client": client, "via": via}}),
            7 => json!({"heal": true}),
            _ => {
                let rest = Vec::from_iter(nodes.iter().filter(|node| **node != via));
                json!({"partition": [[via], rest]})
            }
        });
        script.push(json!({"advance": dice.pick(&["5ms", "200ms", "200ms", "2s"])}));
    }
    let quorum = json!({"n": 3, "r": 1 + dice.below(2), "w": 1 + dice.below(2)});
    let cluster =
        json!({"nodes": nodes, "quorum": quorum, "quorum_mode": "strict", "hinted_handoff": false});
    json!({"version": 1, "seed": seed, "cluster": cluster, "clients": CLIENTS, "script": script})
}

fn writes_in(copy: Option<&Record>) -> Writes {
    copy.iter().flat_map(|it| &it.siblings).map(|version| version.origin).collect()
}

/// What a put's client knew when it sent the put.
#[derive(Default)]
struct Knowledge {
    /// The writes that the client had read or made, and the writes that their writers had seen.
    seen: Writes,
    /// The writes that the client's previous get returned.
    last_read: Writes,
}

fn ends_before(one: &OpRecord, other: &OpRecord) -> bool {
    one.completed_event.is_some_and(|end| end < other.invoked_event)
}

fn knowledge(ledger: &Ledger) -> BTreeMap<OpId, Knowledge> {
    let mut all: BTreeMap<OpId, Knowledge> = BTreeMap::new();
    for put in ledger.iter().filter(|it| it.is_write()) {
        let own = || ledger.iter().filter(|it| it.client == put.client && it.op < put.op);
        let mut known = Knowledge::default();
        for earlier in own() {
            if earlier.is_write() {
                known.seen.insert(earlier.op);
            } else if earlier.outcome == Some(Outcome::Ok) && ends_before(earlier, put) {
                known.last_read = writes_in(earlier.record.as_deref());
                known.seen.extend(&known.last_read);
                // Overlapping requests of one client have no order, so none of them is the preceding one.
                let overlaps =
                    |it: &OpRecord| !ends_before(it, earlier) && !ends_before(earlier, it);
                if own().any(|it| it.op != earlier.op && overlaps(it)) {
                    known.last_read.clear();
                }
            }
        }
        for write in known.seen.clone() {
            known.seen.extend(&all[&write].seen);
        }
        all.insert(put.op, known);
    }
    all
}

#[test]
fn a_put_replaces_exactly_what_its_writer_had_seen() {
    let runs = effort::small_or(300, 3_000) / effort::stride();
    let mut faults = BTreeMap::new();
    let (mut replacements, mut informed_puts) = (0, 0);
    for seed in (0..).take(runs) {
        let played = scenario::play(&scenario::parse(&file(seed).to_string()).unwrap());
        let trace = played.history.trace();
        let knowledge = knowledge(&Ledger::of(trace));
        informed_puts += knowledge.values().filter(|it| !it.last_read.is_empty()).count();
        for event in trace {
            let TraceKind::Noted(node, Note::Stored { before, record, .. }) = &event.kind else {
                continue;
            };
            let held = writes_in(Some(record));
            for gone in writes_in(before.as_deref()).difference(&held) {
                replacements += 1;
                if !held.iter().any(|put| knowledge[put].seen.contains(gone)) {
                    faults.insert(seed, format!("{node} drops {gone}, which no writer had seen"));
                }
            }
            for put in held.iter().filter(|put| !knowledge[put].last_read.is_disjoint(&held)) {
                faults.insert(seed, format!("{node} holds {put}, and what its writer had read"));
            }
        }
    }
    assert!(faults.is_empty(), "{} of {runs} runs: {faults:#?}", faults.len());
    assert!(replacements > 5 * runs && informed_puts > runs, "the runs are too tame");
}
