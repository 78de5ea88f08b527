//! A program that uses every name in the library's guide and in the manual, as another crate would. It stops compiling if
//! one of them moves or becomes private. Each test in this file is a row of the guide's table "Where to go next".

mod names;
mod run;

use quorumscope::Run;
use quorumscope::check::why::{Inquiry, Question};
use quorumscope::dynamo::clock::{Actor, Relation, VectorClock};
use quorumscope::dynamo::ids::{Key, KeyId, NodeId, Position};
use quorumscope::dynamo::policy::KeyHash;
use quorumscope::dynamo::ring::{self, Ring, Token};
use quorumscope::link;
use quorumscope::scenario::{self, Problem};
use quorumscope::sim::command::Command;
use quorumscope::sim::history::History;
use quorumscope::sim::trace::TraceKind;
use quorumscope::time::SimTime;
use serde_json::json;
use std::time::Duration;

/// Alice puts a cart while C is down, and reads it.
const FILE: &str = r#"{
    "version": 1, "cluster": {"nodes": ["A", "B", "C"]}, "clients": ["Alice"],
    "script": [
        {"crash": ["C"]},
        {"put": {"id": "write", "key": "cart", "value": ["milk"], "via": "A"}},
        {"advance": "1s"},
        {"get": {"id": "read", "key": "cart", "via": "A"}},
        {"advance": "1s"},
        {"expect": {"op": "read", "outcome": "ok"}}
    ]
}"#;

#[test]
fn a_file_chooses_the_quorum_and_the_system() -> Result<(), Problem> {
    let cluster = json!({"preset": "cassandra", "nodes": 3, "quorum": {"n": 3, "r": 1, "w": 3}});
    let file = json!({"version": 1, "seed": 7, "cluster": cluster, "clients": ["Alice"]});
    let mut run = Run::from_json(&file.to_string())?;
    assert!(run.put("Alice", "cart", &["milk"])?.is_ok());
    run.crash("C")?;
    assert!(!run.put("Alice", "cart", &["eggs"])?.is_ok());
    Ok(())
}

#[test]
fn a_step_deletes_a_key() -> Result<(), Problem> {
    let mut run = Run::from_json(FILE)?;
    run.step(r#"{"delete": {"id": "gone", "key": "cart", "via": "A"}}"#)?;
    run.wait(Duration::from_secs(1))?;
    assert!(run.request("gone")?.is_ok());
    run.connect("Alice", "A")?;
    assert!(run.get("Alice", "cart")?.siblings.iter().all(|it| it.items().is_empty()));
    Ok(())
}

#[test]
fn a_run_becomes_a_file_or_a_link() -> Result<(), Problem> {
    let file = Run::from_json(FILE)?.to_json()?;
    assert_eq!(Run::from_json(&file)?.stored("A", "cart")?[0].items(), ["milk"]);
    let link = link::write(&file, Some(SimTime(230_000)), None);
    let ended = std::process::Command::new(env!("CARGO_BIN_EXE_quorumscope"))
        .args(["run", "--json", &format!("#{link}")])
        .output()
        .expect("the program runs");
    assert!(ended.status.success() && String::from_utf8_lossy(&ended.stdout).contains("milk"));
    Ok(())
}

#[test]
fn playing_checks_the_expectations() -> Result<(), Problem> {
    assert!(scenario::play(&scenario::parse(FILE)?).held());
    let wrong = FILE.replace(r#""outcome": "ok""#, r#""outcome": "unknown""#);
    assert!(!scenario::play(&scenario::parse(&wrong)?).held());
    Ok(())
}

#[test]
fn a_report_has_the_results_and_the_verdicts() -> Result<(), Problem> {
    let report = json!(scenario::report(&scenario::play(&scenario::parse(FILE)?)));
    assert_eq!(report["ops"][1]["id"], "read");
    assert_eq!(report["ops"][1]["outcome"], "ok");
    assert_eq!(report["verdicts"]["cart"]["lost_acknowledged_writes"], 0);
    Ok(())
}

#[test]
fn the_trace_has_every_message_and_its_cause() -> Result<(), Problem> {
    let run = Run::from_json(FILE)?;
    let trace = run.history().trace();
    let delivered = trace.iter().filter(|it| matches!(it.kind, TraceKind::Delivered(..)));
    let delivered = Vec::from_iter(delivered);
    assert!(delivered.len() >= 8, "two requests take four messages each");
    assert!(delivered.iter().all(|it| it.cause.is_some_and(|cause| cause < it.number)));
    Ok(())
}

#[test]
fn a_history_rewinds_and_branches() -> Result<(), Problem> {
    let mut history = History::new(scenario::parse(FILE)?.setup());
    let start = history.cursor();
    assert!(history.act(SimTime(1_000), Command::Pause(vec![NodeId(0)])));
    let (first, trace) = (history.current(), history.trace().to_vec());

    history.seek(start);
    assert!(history.trace().len() < trace.len());
    assert!(history.act(SimTime(500), Command::Pause(vec![NodeId(1)])));
    assert_ne!(history.current(), first);
    assert_eq!(history.branches().count(), 2);

    assert!(history.switch(first));
    history.seek(history.edge());
    assert_eq!(history.trace(), trace);
    Ok(())
}

#[test]
fn an_inquiry_gives_the_causes_as_data() -> Result<(), Problem> {
    let played = scenario::play(&scenario::parse(FILE)?);
    let (&write, _) = played.op_names.iter().find(|(_, id)| *id == "write").expect("the put");
    let question = Question::Missing { node: NodeId(2), write };
    let inquiry = Inquiry::explain(&played.history, played.ended_at, question).expect("an answer");
    let steps = inquiry.steps().expect("a complete explanation");
    assert!(steps.iter().any(|step| step.proof.is_some()), "C would have it without the crash");
    Ok(())
}

#[test]
fn clocks_work_alone() {
    let (mut left, mut right) = (VectorClock::new(), VectorClock::new());
    left.increment(Actor::Named(0), SimTime(0));
    right.increment(Actor::Named(1), SimTime(0));
    assert_eq!(left.relation(&right), Relation::Concurrent);
    left.merge(&right);
    assert_eq!(left.relation(&right), Relation::After);
}

#[test]
fn the_ring_works_alone() {
    let token = |(position, owner)| Token { position: Position(position), owner: NodeId(owner) };
    let ring = Ring::new([(10, 0), (20, 1), (30, 2)].map(token).into());
    let replicas = |position| ring.primaries(Key { id: KeyId(0), position }, 2);
    assert_eq!(replicas(Position(25)), [NodeId(2), NodeId(0)]);
    // The hash lies beyond the last token, so the walk wraps around.
    assert_eq!(replicas(ring::position_of(KeyHash::Md5, "cart")), [NodeId(0), NodeId(1)]);
}
