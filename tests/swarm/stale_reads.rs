//! Stale reads in random workloads, against two rules that need no checker.

use crate::effort;
use crate::scenario;
use rand_core::RngCore;
use rand_pcg::Pcg32;
use serde_json::{Value, json};

const RUNS: u64 = 200;
pub const CLIENTS: [&str; 3] = ["Alice", "Bob", "Carol"];
pub const NODES: [&str; 5] = ["A", "B", "C", "D", "E"];

pub struct Dice(Pcg32);

impl Dice {
    pub fn new(seed: u64) -> Self {
        Self(Pcg32::new(seed, 1))
    }

    pub fn below(&mut self, limit: u32) -> u32 {
        self.0.next_u32() % limit
    }

    pub fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len() as u32) as usize]
    }

    /// Returns a random pause between two requests. It may let them overlap, run one after the other, or be further apart
    /// than a tombstone lasts.
    fn pause(&mut self) -> String {
        let longest_us = self.pick(&[5_000, 60_000, 60_000, 400_000, 6_000_000]);
        format!("{}us", 1 + self.below(longest_us))
    }
}

fn report(seed: u64, cluster: &Value, mut script: Vec<Value>) -> Value {
    script.push(json!({"advance": "3s"}));
    let file = json!({"version": 1, "seed": seed, "cluster": cluster, "clients": CLIENTS, "script": script});
    let played = scenario::play(&scenario::parse(&file.to_string()).expect("a valid file"));
    serde_json::to_value(scenario::report(&played)).unwrap()
}

#[test]
fn a_healthy_strict_cluster_with_overlapping_quorums_has_no_stale_read() {
    let mut reads_of_siblings = 0;
    for seed in effort::thinned(0..3 * RUNS, 20) {
        let mut dice = Dice::new(seed);
        let n = 1 + dice.below(5);
        let r = 1 + dice.below(n);
        let preset = ["dynamo", "riak", "cassandra"][seed as usize % 3];
        let quorum = json!({"n": n, "r": r, "w": n + 1 - r});
        let cluster =
            json!({"preset": preset, "nodes": 5, "quorum_mode": "strict", "quorum": quorum});
        let step = |_| {
            let (after, client) = (dice.pause(), dice.pick(&CLIENTS));
            let value = [dice.pick(&["milk", "eggs", "jam", "tea"])];
            match dice.below(7) {
                0 | 1 => json!({"after": after, "put": {"client": client, "value": value}}),
                2 => {
                    json!({"after": after, "put": {"client": client, "value": value, "context": "none"}})
                }
                3 => json!({"after": after, "delete": {"client": client}}),
                _ => json!({"after": after, "get": {"client": client}}),
            }
        };
        let report = report(seed, &cluster, (0..24).map(step).collect());
        let verdict = &report["verdicts"]["x"];
        assert_eq!([&verdict["stale_reads"], &verdict["read_your_writes"]], [0, 0], "seed {seed}");
        let ops = report["ops"].as_array().unwrap().iter();
        reads_of_siblings +=
            ops.filter(|op| op["kind"] == "get" && op["values"][1].is_array()).count();
    }
    assert!(reads_of_siblings > effort::small_or(0, 100), "{reads_of_siblings}");
}

#[test]
fn with_blind_unique_puts_the_replies_alone_give_the_stale_count() {
    let mut all_stale = 0;
    for seed in 0..RUNS {
        let mut dice = Dice(Pcg32::new(seed, 2));
        let quorum = json!({"n": 3, "r": 1 + dice.below(2), "w": 1 + dice.below(2)});
        let cluster =
            json!({"preset": dice.pick(&["dynamo", "riak"]), "nodes": 5, "quorum": quorum});
        let step = |number| {
            let (after, client, id) = (dice.pause(), dice.pick(&CLIENTS), format!("v{number}"));
            let side = 1 + dice.below(4) as usize;
            match dice.below(10) {
                0 | 1 => json!({"after": after, "partition": [NODES[..side], NODES[side..]]}),
                2 => json!({"after": after, "heal": true}),
                3..6 => {
                    json!({"after": after, "put": {"id": id, "client": client, "value": id, "context": "none"}})
                }
                _ => json!({"after": after, "get": {"client": client}}),
            }
        };
        let mut script = vec![json!({"get": {"client": "Alice"}})];
        script.extend((0..24).map(step));
        let report = report(seed, &cluster, script);
        let done = |kind: &'static str| {
            let ops = report["ops"].as_array().unwrap().iter();
            ops.filter(move |op| op["kind"] == kind && op["outcome"] == "ok")
        };
        let misses = |get: &Value, put: &Value| {
            put["completed_us"].as_u64() <= get["invoked_us"].as_u64()
                && !get["values"].as_array().unwrap().contains(&put["id"])
        };
        let stale = done("get").filter(|get| done("put").any(|put| misses(get, put))).count();
        assert_eq!(report["verdicts"]["x"]["stale_reads"], stale, "seed {seed}");
        all_stale += stale;
    }
    assert!(all_stale > 100, "{all_stale}");
}
