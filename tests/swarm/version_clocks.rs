//! With a clock per version, a replica keeps exactly the versions that no other one it received outranks. The oracle
//! numbers the writes itself, and compares plain arrays.

use crate::dynamo::clock::{Actor, VectorClock};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::{Message, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::version::Record;
use crate::effort;
use crate::scenario;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::tests::swarm::stale_reads::{CLIENTS, Dice, NODES};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// One counter for each of the three nodes.
type Counters = [u64; 3];

fn file(seed: u64) -> Value {
    let mut dice = Dice::new(seed);
    let nodes = &NODES[..3];
    let mut script = Vec::new();
    for number in 0..30 {
        let (client, via, value) = (dice.pick(&CLIENTS), dice.pick(nodes), format!("v{number}"));
        script.push(match dice.below(12) {
            0..=3 => json!({"put": {"client": client, "via": via, "value": value}}),
            4 => json!({"put": {"client": client, "via": via, "value": value, "context": "none"}}),
            5 => json!({"delete": {"client": client, "via": via}}),
            6..=8 => json!({"get": {"client": client, "via": via}}),
            9 => json!({"heal": true}),
            _ => {
                let rest = Vec::from_iter(nodes.iter().filter(|node| **node != via));
                json!({"partition": [[via], rest]})
            }
        });
        script.push(json!({"advance": dice.pick(&["5ms", "200ms", "200ms", "2s"])}));
    }
    let quorum = json!({"n": 3, "r": 1 + dice.below(2), "w": 1 + dice.below(2)});
    let cluster = json!({"nodes": nodes, "quorum": quorum, "versioning": "clock-per-version",
        "anti_entropy": {"every": "3s"}});
    json!({"version": 1, "seed": seed, "cluster": cluster, "clients": CLIENTS, "script": script})
}

fn counters(clock: &VectorClock) -> Counters {
    [0, 1, 2].map(|node| clock.counter(Actor::Node(NodeId(node), 0)))
}

fn outranks(one: Counters, other: Counters) -> bool {
    one != other && one.iter().zip(other).all(|(mine, theirs)| *mine >= theirs)
}

fn writes_in(copy: &Record) -> BTreeSet<OpId> {
    copy.siblings.iter().map(|version| version.origin).collect()
}

#[derive(Default)]
struct Oracle {
    contexts: BTreeMap<OpId, Counters>,
    clocks: BTreeMap<OpId, Counters>,
    /// The last number that each node gave out.
    numbers: Counters,
    received: [BTreeSet<OpId>; 3],
    /// The writes in the message that is being handled.
    arriving: BTreeSet<OpId>,
    unseen_replaced: usize,
    siblings: usize,
}

impl Oracle {
    fn read(&mut self, event: &TraceEvent) {
        match &event.kind {
            TraceKind::Invoked(request, _) => {
                if let RequestBody::Put { context, .. } = &request.ask {
                    self.contexts.insert(request.op, counters(context));
                }
            }
            TraceKind::Delivered(flight) if matches!(flight.envelope.to, Endpoint::Node(_)) => {
                self.arriving = match &flight.envelope.message {
                    Message::ReplicaPut { record, .. } => writes_in(record),
                    _ => BTreeSet::new(),
                };
            }
            TraceKind::Noted(node, Note::Stored { record, .. }) => {
                self.check(usize::from(node.0), record);
            }
            _ => {}
        }
    }

    fn check(&mut self, node: usize, copy: &Record) {
        let held = writes_in(copy);
        for write in &held {
            self.clocks.entry(*write).or_insert_with(|| {
                self.numbers[node] += 1;
                let mut clock = self.contexts[write];
                self.unseen_replaced += usize::from(clock[node] + 1 < self.numbers[node]);
                clock[node] = self.numbers[node];
                clock
            });
        }
        for version in &copy.siblings {
            assert_eq!(counters(&version.clock()), self.clocks[&version.origin]);
        }
        self.received[node].extend(std::mem::take(&mut self.arriving).iter().chain(&held));
        let (all, clocks) = (&self.received[node], &self.clocks);
        let is_newest = |one: &&OpId| !all.iter().any(|other| outranks(clocks[other], clocks[one]));
        assert_eq!(held, all.iter().filter(is_newest).copied().collect());
        self.siblings += usize::from(held.len() > 1);
    }
}

#[test]
fn a_replica_keeps_exactly_the_versions_that_nothing_it_received_outranks() {
    let runs = effort::small_or(100, 1_000) / effort::stride();
    let (mut skipped, mut siblings) = (0, 0);
    for seed in (0..).take(runs) {
        println!("seed {seed}");
        let played = scenario::play(&scenario::parse(&file(seed).to_string()).unwrap());
        let mut oracle = Oracle::default();
        played.history.trace().iter().for_each(|event| oracle.read(event));
        skipped += oracle.unseen_replaced;
        siblings += oracle.siblings;
    }
    assert!(skipped > runs && siblings > runs, "the runs are too tame");
}
