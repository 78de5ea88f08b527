//! The work whose cost is compared between 400 and 4,000 keys: time in `benches/keys.rs`, memory in
//! `tests/hostile`.

#![allow(dead_code, reason = "each test program uses a part")]

use quorumscope::Run;
use std::hint::black_box;

pub const FEW: u16 = 400;
pub const MANY: u16 = 4_000;
/// The most that a run with [`MANY`] keys may cost, as a multiple of the cost with [`FEW`] keys.
pub const RATIO_MAX: u32 = 15;

/// The workloads, each as (name, steps to run once the cluster is filled with keys).
pub const WORKLOADS: [(&str, &str); 4] = [
    ("fill", r#"{"run_until": "idle"}"#),
    ("join", r#"{"join": ["G"]}, {"run_until": "idle"}"#),
    ("leave", r#"{"leave": ["B"]}, {"run_until": "idle"}"#),
    (
        "repair",
        r#"{"wipe": {"nodes": ["B"]}}, {"anti_entropy": {"between": ["B", "A"]}}, {"run_until": "idle"}"#,
    ),
];

/// Returns the scenario of a workload on six nodes.
pub fn file(carts: u16, steps: &str) -> String {
    format!(
        r#"{{"version": 1, "cluster": {{"nodes": 6, "virtual_nodes": 64}},
            "script": [{{"fill": {carts}}}, {steps}]}}"#
    )
}

/// Parses and plays a workload, and draws its end.
pub fn run(carts: u16, steps: &str) {
    let run = Run::from_json(&file(carts, steps)).expect("a well-formed file");
    black_box(run.svg("cart:1", "ring").expect("a picture"));
}
