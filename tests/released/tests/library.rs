//! Client code for the library. It stops compiling if a name it uses moves or disappears.

use crate::held::hold;
use crate::{read, read_json};
use quorumscope::check::{KeyHistory, OperationId, ValueId};
use quorumscope::dynamo::crdt::Update;
use quorumscope::dynamo::ids::{Endpoint, NodeId};
use quorumscope::dynamo::intent::Condition;
use quorumscope::link::{self, LinkFault, Opens, PageLink, Theme};
use quorumscope::scenario::{self, Played, Problem, ProblemKind, Scenario};
use quorumscope::sim::client::{Client, OpKind};
use quorumscope::sim::command::{ClientOp, Command};
use quorumscope::sim::history::{BranchId, Cursor, History};
use quorumscope::sim::job::JobStep;
use quorumscope::sim::trace::{TraceEvent, TraceKind};
use quorumscope::time::{SimDuration, SimTime};
use std::collections::BTreeMap;
use std::error::Error;

const CARTS: &str = "scenarios/two-carts-at-a-fixed-pace.json";

fn parsed(text: &str) -> Result<Scenario, Box<dyn Error>> {
    // `Problem` implements `Error`.
    Ok(scenario::parse(text)?)
}

#[test]
fn a_file_is_parsed_played_and_reported() -> Result<(), Box<dyn Error>> {
    let carts: Scenario = parsed(&read(CARTS))?;
    assert!(carts.title().starts_with("Two carts") && carts.about().is_empty());
    assert!(carts.warnings().is_empty());
    assert_eq!(carts.setup().seed, 42);
    let played: Played = scenario::play(&carts);
    assert!(played.held() && played.warnings.is_empty());
    assert!(played.checked.iter().all(|checked| checked.finding.held && checked.step > 0));
    assert!(played.op_names.values().any(|name| name == "merged"));
    assert_eq!(played.ended_at, played.history.world().now());
    let report = serde_json::to_value(scenario::report(&played))?;
    hold(CARTS, &read_json("results/two-carts-at-a-fixed-pace.json"), &report);

    // The seed determines the run, and `play_until` stops it at the given time.
    let again = scenario::play(&parsed(&read(CARTS))?.with_seed(42));
    assert_eq!(again.history.fingerprint(), played.history.fingerprint());
    let half = scenario::play_until(&carts, SimTime::ZERO + SimDuration::from_ms(100));
    assert_eq!(half.ended_at.as_us(), 100_000);
    assert!(half.history.edge() < played.history.edge());

    // A saved run replays identically.
    let saved = scenario::save(&carts, &played.history);
    let reopened = scenario::play(&parsed(&saved)?);
    assert_eq!(reopened.history.fingerprint(), played.history.fingerprint());
    Ok(())
}

#[test]
fn a_run_is_stepped_branched_and_walked_back() -> Result<(), Box<dyn Error>> {
    let carts = parsed(&read(CARTS))?;
    let mut history: History = scenario::play(&carts).history;
    let (edge, end) = (history.edge(), history.world().now());
    assert!(history.is_at_edge() && history.cursor() == edge);
    history.seek(Cursor(0));
    assert_eq!((history.cursor(), history.world().now()), (Cursor(0), SimTime::ZERO));
    while history.cursor() < edge {
        assert!(history.step());
    }
    assert_eq!(history.world().now(), end);

    // Acting in the past creates a new branch and keeps the old one.
    let commands = history.commands().len();
    history.seek_time(SimTime(0));
    let first: BranchId = history.current();
    assert!(history.act(SimTime(150_000), Command::Crash(vec![NodeId(1)])));
    assert_ne!(history.current(), first);
    assert!(history.commands().len() < commands);
    assert_eq!(history.branches().count(), 2);
    assert!(history.switch(first));
    assert_eq!((history.edge(), history.commands().len()), (edge, commands));

    // A run can also start without a script.
    let mut fresh = History::new(carts.setup());
    assert!(fresh.act(SimTime(0), Command::Crash(vec![NodeId(0)])));
    assert!(fresh.act(SimTime(5_000), Command::Restart(vec![NodeId(0)])));
    assert_eq!(fresh.commands()[1].at, SimTime(5_000));
    Ok(())
}

#[test]
fn the_trace_tells_who_sent_what_and_why() -> Result<(), Box<dyn Error>> {
    let played = scenario::play(&parsed(&read(CARTS))?);
    let trace: &[TraceEvent] = played.history.trace();
    let world = played.history.world();
    let mut puts = Vec::new();
    for event in trace {
        assert!(event.cause.is_none_or(|cause| cause < event.number));
        if let TraceKind::Delivered(flight) = &event.kind {
            let envelope = &flight.envelope;
            assert!(flight.sent_at <= event.at);
            if let (Endpoint::Node(from), Endpoint::Node(to)) = (envelope.from, envelope.to)
                && envelope.message.kind().name() == "put"
            {
                let names = world.names();
                puts.push(format!("{}{}", names.node(from), names.node(to)));
            }
        }
    }
    assert_eq!(puts[..2], ["AB", "AC"]);
    assert!(trace.iter().any(|event| matches!(event.kind, TraceKind::Answered(..))));
    Ok(())
}

#[test]
fn a_client_picks_the_leader_that_refusals_named() -> Result<(), Box<dyn Error>> {
    let played = scenario::play(&parsed(
        r#"{"version": 1, "cluster": {"preset": "mysql", "nodes": 3, "leader": "C"}, "clients": ["Ann"],
            "script": [{"put": {"client": "Ann", "value": "v", "via": "A"}}, {"run_until": "idle"}]}"#,
    )?);
    let mut client = Client::clone(&played.history.world().clients()[0]);
    assert_eq!(client.leader, Some(NodeId(2)));
    assert_eq!(client.pick(OpKind::Put, 3, played.ended_at, |_| true), Some(NodeId(2)));
    Ok(())
}

#[test]
fn conditions_updates_and_capacities_are_commands() -> Result<(), Box<dyn Error>> {
    let mut history = scenario::play(&parsed(&read("7db9626f/scenarios/busy-seats.json"))?).history;
    let operations: Vec<&ClientOp> = (history.commands().iter())
        .filter_map(|logged| match &*logged.command {
            Command::Invoke(invocation) => Some(&invocation.operation),
            _ => None,
        })
        .collect();
    assert!(matches!(
        operations[..],
        [
            ClientOp::PutIf { condition: Condition::Absent, ttl: None, .. },
            ClientOp::PutIf { condition: Condition::Equals(_), .. },
            ClientOp::SerialGet { cells: None, .. },
            ClientOp::Update(Update::Increment(-2)),
            ClientOp::Get { .. },
        ]
    ));
    assert!(history.trace().iter().any(|it| matches!(it.kind, TraceKind::Job(_, JobStep::Served))));
    let now = history.world().now();
    assert!(history.act(now, Command::Capacity(NodeId(0), Some(20))));
    assert!(history.act(now, Command::Cleanup(vec![NodeId(0)])));

    let _: fn(KeyHistory, BTreeMap<OperationId, Option<ValueId>>) -> KeyHistory =
        KeyHistory::with_conditions;
    Ok(())
}

#[test]
fn a_problem_names_its_place() {
    let text =
        "{\"version\": 1,\n \"script\": [{\"put\": {\"client\": \"Alcie\", \"value\": \"v\"}}]}";
    let problem: Problem = scenario::parse(text).expect_err("there is no Alcie");
    assert_eq!(problem.kind(), ProblemKind::Error);
    assert_eq!((&*problem.place(), problem.line()), ("script[0].put.client", 2));
    assert!(problem.column() > 0 && !problem.sentence().is_empty());
    assert!(problem.to_string().contains(problem.sentence()));
    assert_eq!(scenario::check(text).len(), 1);
}

#[test]
fn a_link_is_written_and_read() {
    let run = read(CARTS);
    for text in ["{\"version\":1}", &*run] {
        let written = link::write(text, Some(SimTime(230_000)), Some(7));
        let read: PageLink = link::read(&written).expect("a link");
        assert_eq!(read.opens, Opens::Run(text.to_owned()));
        assert_eq!((read.at, read.fingerprint), (Some(SimTime(230_000)), Some(7)));
        assert_eq!((read.theme, read.presents, read.step), (None::<Theme>, false, None));
        assert!(read.left_out.is_empty());
    }
    assert_eq!(link::unpack(&link::pack(&run)), Ok(run));
    assert_eq!(link::read("z=AAAA"), Err(LinkFault::Damaged));
    assert_eq!(link::read("clocks=(1,0)").map(|it| it.opens), Ok(Opens::Clocks("(1,0)".into())));
    assert_eq!(link::to_lesson("siblings", 3), "lesson=siblings&step=3");
}
