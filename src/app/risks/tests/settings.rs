//! The answers for settings that operators use, and whether their reasons agree with them.

use super::has_happened;
use crate::app::risks::RiskReport;
use crate::check::risks::{Assessment, Cause, Fault, Risk, RiskAnswer};
use crate::effort;
use crate::scenario;
use crate::sim::command::Command;
use crate::sim::world::World;
use serde_json::{Value, json};

fn report(cluster: &Value) -> RiskReport {
    let file = json!({"version": 1, "cluster": cluster}).to_string();
    let scenario = scenario::parse(&file).unwrap_or_else(|it| panic!("{file}: {it:?}"));
    RiskReport::begin(&scenario, &World::new(scenario.setup()), "x").expect("a start").finished()
}

/// Returns a Cassandra cluster with a one-rack data center for each pair in `sizes`, which gives its number of nodes
/// and its N.
fn centers(sizes: &[(usize, u8)], r: &str, w: &str) -> Value {
    let center = |(at, (nodes, n)): (usize, &(usize, u8))| {
        let nodes = Vec::from_iter((0..*nodes).map(|it| format!("n{at}{it}")));
        (format!("dc{at}"), json!({"n": n, "racks": {"r": nodes}}))
    };
    let all = serde_json::Map::from_iter(sizes.iter().enumerate().map(center));
    json!({"preset": "cassandra", "data_centers": all, "quorum": {"r": r, "w": w}})
}

fn clusters() -> Vec<Value> {
    let mut all = Vec::new();
    let shapes: [&[_]; 5] =
        [&[(3, 3); 2], &[(3, 3), (1, 1)], &[(4, 3), (3, 2)], &[(3, 3); 3], &[(2, 2), (5, 5)]];
    for sizes in shapes {
        for w in ["any", "local_one", "local_quorum", "quorum", "each_quorum", "all"] {
            all.extend(["local_one", "local_quorum", "quorum"].map(|r| centers(sizes, r, w)));
        }
    }
    for nodes in 1..=7 {
        for (n, r, w) in [(1, 1, 1), (2, 1, 2), (3, 2, 2), (3, 2, 3), (3, 1, 1), (5, 3, 3)] {
            let quorum = json!({"n": n, "r": r, "w": w});
            let presets = ["dynamo", "riak", "cassandra"].into_iter().filter(|_| n <= nodes);
            all.extend(presets.map(|it| json!({"preset": it, "nodes": nodes, "quorum": quorum})));
        }
    }
    for nodes in 2..=4 {
        let quorum = json!({"n": nodes, "r": "leader", "w": nodes});
        all.push(json!({"preset": "mysql", "nodes": nodes, "quorum": quorum}));
    }
    let quorum = json!({"n": 3, "r": 2, "w": 2, "pr": 1, "pw": 2});
    all.push(json!({"preset": "riak", "nodes": 5, "quorum": quorum}));
    all
}

/// Returns true if the numbers in a risk's cause agree with the assessment's `count` (of nodes down or disks lost) and with
/// its example run.
fn adds_up(it: &Assessment, members: usize) -> bool {
    let RiskAnswer::Yes(_, cause) = it.answer else { return true };
    let (run, _) = it.play().expect("an example");
    let wiped = run.commands().iter().find_map(|it| match &*it.command {
        Command::Wipe(nodes, _) => Some(nodes.len()),
        _ => None,
    });
    match cause {
        Cause::TooFewReplicas { needed, of }
        | Cause::TooFewPrimaries { needed, of }
        | Cause::TooFewInCenter { needed, of } => it.count == Some(of - needed + 1),
        Cause::TooFewNodes { needed, of } => of == members && it.count == Some(of - needed + 1),
        Cause::FewCopies(copies) => it.count == Some(copies) && wiped == it.count,
        Cause::OnlyNode => members == 1,
        Cause::StandIns | Cause::NodeCountsTwice | Cause::OnlyHint => members > 1,
        _ => true,
    }
}

#[test]
fn common_settings_get_answers_that_happen_and_reasons_that_add_up() {
    let mut wrong = Vec::new();
    for cluster in effort::thinned(clusters(), 3) {
        let report = report(&cluster);
        let members = report.start.setup().names.nodes.len();
        for it in report.assessments() {
            let is_right = match it.answer {
                RiskAnswer::Yes(..) => has_happened(it.risk, &it.play().expect("an example").0),
                RiskAnswer::No(_) => true,
                RiskAnswer::Unknown => false,
            };
            if !is_right || !adds_up(it, members) {
                wrong.push(format!("{cluster}: {:?} {:?} {:?}", it.risk, it.answer, it.count));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_put_at_any_needs_no_wrong_clock_to_be_missed_and_fails_after_the_hint_window() {
    let quorum = json!({"n": 2, "r": "all", "w": "any"});
    let cluster = json!({"preset": "cassandra", "nodes": 4, "quorum": quorum,
        "preference": {"x": ["A", "B"]}});
    let report = report(&cluster);
    let [put, _, stale, back, ..] = report.assessments() else { panic!("six answers") };
    assert_eq!(stale.answer, RiskAnswer::Yes(Fault::Mild, Cause::OnlyHint));
    assert!(has_happened(Risk::BackInTime, &back.play().expect("an example").0));
    assert_eq!(put.answer, RiskAnswer::Yes(Fault::NodesDown, Cause::NoHintHolder { replicas: 2 }));
    for (wait, fails) in [("2h", false), ("4h", true)] {
        let put = json!({"put": {"client": "Zoë", "key": "x", "value": "1", "via": "D"}});
        let script = json!([{"kill": ["A", "B"]}, {"wait": wait}, put, {"wait": "5s"}]);
        let scenario = scenario::parse(&super::file(&cluster, &script)).expect("a scenario");
        assert_eq!(has_happened(Risk::PutFails, &scenario::play(&scenario).history), fails);
    }
}

#[test]
fn the_notes_repeat_only_a_yes_and_count_no_rack_that_is_a_data_center() {
    let cassandra = report(&json!({"preset": "cassandra", "nodes": 5}));
    let strict = report(&json!({"quorum_mode": "strict", "nodes": 5}));
    assert_ne!(cassandra.panel().notes[0], strict.panel().notes[0]);
    let outages = report(&centers(&[(2, 2); 3], "local_one", "local_one")).survey.margins().outages;
    assert_eq!(outages.map(|it| (it.racks, it.data_centers)), [(None, Some(2)); 2]);
}
