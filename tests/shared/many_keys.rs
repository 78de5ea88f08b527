//! The work whose cost is compared between 400 and 4,000 keys: time in `benches/keys.rs`, memory in
//! `tests/hostile`.

use quorumscope::projection::{self, Selection, View};
use quorumscope::scenario;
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

/// Parses and plays a workload on six nodes, and builds the scene at its end.
pub fn run(carts: u16, steps: &str) {
    let text = format!(
        r#"{{"version": 1, "cluster": {{"nodes": 6, "virtual_nodes": 64}},
            "script": [{{"fill": {carts}}}, {steps}]}}"#
    );
    let history = scenario::play(&scenario::parse(&text).expect("a well-formed file")).history;
    let world = history.world();
    assert!(!history.is_full() && world.is_quiet() && world.cluster().view.is_settled());
    let selection = Selection { key: "cart:1".into(), node: Some(0), ..Selection::default() };
    black_box(projection::scene(&View {
        history: &history,
        time: world.now(),
        selection: &selection,
    }));
}
