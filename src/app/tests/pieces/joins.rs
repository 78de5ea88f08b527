//! A joining node appears at its token, and moves another disc only if it doesn't fit otherwise.

use super::runs::Dice;
use super::{KEY, play, selection, shape, stage_of};
use crate::depiction::{Area, Size, Stage, StageNeeds};
use crate::projection::{DepictionCache, Selection};
use crate::sim::history::Cursor;
use serde_json::{Value, json};

/// The least distance between the centers of two nodes' discs that leaves room for the key's dot, in disc diameters.
const CROWDED: f64 = 1.6;

fn distance(one: Area, other: Area) -> f64 {
    let (from, to) = (one.middle(), other.middle());
    f64::from(from.x - to.x).hypot(f64::from(from.y - to.y))
}

fn discs(stage: &Stage) -> Vec<Area> {
    stage.nodes.iter().map(|node| node.area).collect()
}

fn is_crowded(discs: &[Area], node: usize) -> bool {
    let reach = CROWDED * f64::from(discs[node].width);
    discs.iter().filter(|it| distance(**it, discs[node]) < reach).count() > 1
}

/// Returns a scenario in which two nodes join, and the second has to wait for the first. `after` is how long the run
/// continues once the second node is added.
fn file(seed: u64, cluster: &Value, after: &str) -> Value {
    json!({"version": 1, "seed": seed, "cluster": cluster, "clients": ["Alice"],
        "network": {"latency": {"fixed": "10ms"}},
        "script": [{"put": {"key": KEY, "value": ["milk"]}}, {"at": "100ms", "join": ["X"]},
            {"after": "1ms", "join": ["Y"]}, {"advance": after}]})
}

#[test]
fn a_join_moves_only_the_discs_that_are_in_its_way() {
    let mut stayed = 0;
    for seed in 0..48 {
        let mut dice = Dice::new(seed);
        let mut cluster = match seed % 4 {
            0 => json!({"ring": {"from": 0, "to": 359}}),
            1 => json!({"preset": "cassandra", "virtual_nodes": 1}),
            _ => json!({"placement": "random-tokens", "virtual_nodes": 1}),
        };
        cluster["nodes"] = (3 + dice.below(8)).into();
        let mut selection = selection(&mut dice);
        // A lower stage grows for a seventh node.
        selection.stage.height = selection.stage.height.max(3_000);
        let mut before: Vec<Area> = Vec::new();
        let mut from = 0;
        // The short run is a live one, which doesn't know yet how the joins end.
        for after in ["1ms", "500ms"] {
            let (mut history, mut cache) =
                (play(&file(seed, &cluster, after)), DepictionCache::default());
            let edge = history.edge().0;
            for step in (from..edge).step_by(if from == 0 { 1 } else { 8 }).chain([edge]) {
                history.seek(Cursor(step));
                let stage = stage_of(&mut cache, &history, &selection);
                let (now, place) = (discs(&stage), format!("seed {seed}, step {step}"));
                assert_eq!(shape::faults(&stage), [""; 0], "{place}");
                let has_joined = now.len() > before.len();
                for (node, was) in before.iter().enumerate() {
                    let stays = was.middle() == now[node].middle();
                    let is_pushed =
                        has_joined && is_crowded(&now, node) && is_crowded(&now, now.len() - 1);
                    assert!(stays || is_pushed, "{place}: node {node} moved");
                    stayed += u32::from(has_joined && stays);
                }
                before = now;
            }
            from = edge;
        }
    }
    assert!(stayed > 400, "only {stayed} discs stayed");
}

#[test]
fn a_joining_disc_stands_at_its_token_from_the_start() {
    for seed in 0..12 {
        let mut dice = Dice::new(seed);
        let tokens = [0, 120, 180, 240, 45 + dice.below(30), 285 + dice.below(30)];
        let named = ["A", "B", "C", "D", "X", "Y"].into_iter().zip(tokens.map(|it| vec![it]));
        let cluster =
            json!({"nodes": 4, "ring": {"from": 0, "to": 359}, "tokens": Value::from_iter(named)});
        let history = play(&file(seed, &cluster, "1ms"));
        let discs =
            discs(&stage_of(&mut DepictionCache::default(), &history, &selection(&mut dice)));
        let diameter = distance(discs[0], discs[2]);
        for (joiner, other) in [(4, 0), (4, 1), (5, 0), (5, 1)] {
            let angle = (tokens[joiner].abs_diff(tokens[other]) as f64).to_radians();
            let error = distance(discs[joiner], discs[other]) - diameter * (angle / 2.0).sin();
            assert!(
                error.abs() < 5.0,
                "seed {seed}: node {joiner} is {error} tenths of a pixel off"
            );
        }
    }
}

#[test]
fn joins_in_the_workbench_leave_every_node_its_power_button() {
    let cluster = json!({"nodes": 6, "ring": {"from": 0, "to": 359}, "positions": {KEY: 25}});
    let history = play(&file(0, &cluster, "500ms"));
    for (width, height, least_letters) in
        [(7_280, 4_240, 0), (10_960, 6_760, 0), (9_340, 5_740, 189)]
    {
        let selection = Selection {
            key: KEY.into(),
            stage: Size { width, height },
            is_large: least_letters > 0,
            needs: StageNeeds { controls: true, least_letters },
            ..Selection::default()
        };
        let stage = stage_of(&mut DepictionCache::default(), &history, &selection);
        assert_eq!(stage.pieces.power_buttons.len(), 8, "{width} x {height}");
    }
}
