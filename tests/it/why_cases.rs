//! Runs with one cause planted in them. Each case in `why/` names the step that a fork must confirm.

use crate::snapshot;
use quorumscope::check::durability::lost_writes;
use quorumscope::check::why::{Fact, Inquiry, Question, Step};
use quorumscope::dynamo::ids::NodeId;
use quorumscope::scenario::{self, Played};
use quorumscope::sim::history::History;
use quorumscope::sim::ledger::Ledger;
use quorumscope::sim::names::Names;
use quorumscope::text::why::Wording;
use serde::Deserialize;
use serde_json::{Map, Value, json};

#[derive(Deserialize)]
struct Case {
    name: String,
    /// The kind of question, and the node that it's about.
    ask: String,
    /// The kind of fact or obstacle, and its places.
    cause: String,
    cluster: Map<String, Value>,
    script: Value,
}

impl Case {
    fn play(&self) -> Played {
        let mut cluster = self.cluster.clone();
        let nodes = cluster.entry("nodes").or_insert(json!(3)).as_u64().expect("a number of nodes");
        if !cluster.contains_key("leader") {
            let order = &["A", "B", "C", "D", "E"][..nodes as usize];
            cluster.insert("preference".into(), json!({"cart": order}));
        }
        let network = json!({"latency": {"fixed": "5ms"}, "client_latency": {"fixed": "5ms"}});
        let file = json!({"version": 1, "cluster": cluster, "network": network,
            "clients": ["Alice", "Bob"], "script": self.script});
        scenario::play(&scenario::parse(&file.to_string()).expect(&self.name))
    }

    fn question(&self, history: &History) -> Option<Question> {
        let (world, ledger) = (history.world(), Ledger::of(history.trace()));
        let key = world.names().find_key("cart")?;
        match self.ask.split_once(' ') {
            None if self.ask == "reply" => Some(Question::Reply(ledger.iter().next_back()?.op)),
            None => lost_writes(&ledger, world, world.now(), key).pop().map(Question::LostWrite),
            Some((kind, name)) => {
                let node = NodeId((name.as_bytes()[0] - b'A').into());
                let offered = Question::about(node, key, &ledger, world, world.now());
                offered.into_iter().find(|question| <&str>::from(question) == kind)
            }
        }
    }
}

fn cause(step: &Step, names: &Names) -> String {
    let kind: &str = match &step.fact {
        Fact::Unreached { obstacle, .. } => obstacle.into(),
        fact => fact.into(),
    };
    step.places.iter().fold(kind.to_owned(), |text, end| format!("{text} {}", names.endpoint(*end)))
}

fn check(topic: &str) {
    let path = format!("{}/tests/it/why/{topic}.json", env!("CARGO_MANIFEST_DIR"));
    let cases: Vec<Case> = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    let mut wrong = Vec::new();
    for case in cases {
        let Played { history, ended_at, .. } = case.play();
        let (world, question) = (history.world(), case.question(&history).expect(&case.name));
        let mut inquiry = Inquiry::new(&history, ended_at, question).expect(&case.name);
        while !inquiry.is_done() {
            inquiry.advance(&history, 7);
        }
        let words = Wording { names: world.names(), ledger: inquiry.ledger() };
        let steps = inquiry.steps().unwrap();
        let mut lines = vec![words.question(question, inquiry.answer())];
        lines.extend(steps.iter().map(|step| {
            format!(
                "{} {}",
                if step.proof.is_some() { "cause:" } else { "background:" },
                words.step(step)
            )
        }));
        lines.extend(inquiry.alternatives().map(|(change, trial)| {
            format!(
                "{} → {}",
                words.change(change, history.trace()),
                words.result(&inquiry, trial.unwrap())
            )
        }));
        snapshot::sentence(&format!("why: {topic}, {}", case.name), &lines.join("\n"), &[]);
        if !steps
            .iter()
            .any(|step| step.proof.is_some() && cause(step, world.names()) == case.cause)
        {
            wrong.push(case.name);
        }
    }
    assert!(wrong.is_empty(), "the planted cause wasn't found in {wrong:?}");
}

#[test]
fn stale_reads_name_their_cause() {
    check("stale-reads");
}

#[test]
fn lost_writes_name_their_cause() {
    check("lost-writes");
}

#[test]
fn siblings_name_their_cause() {
    check("siblings");
}

#[test]
fn refusals_name_their_cause() {
    check("refusals");
}

#[test]
fn missing_copies_name_their_cause() {
    check("missing");
}

#[test]
fn hints_suspicions_and_copies_name_their_cause() {
    check("beliefs");
}
