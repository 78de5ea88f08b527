//! Runs with one cause planted in them. Each case in `why/` names the step that a fork must confirm.

use crate::check::durability::lost_writes;
use crate::check::why::{Inquiry, Question, Step};
use crate::dynamo::ids::NodeId;
use crate::scenario::{self, Played};
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::names::Names;
use crate::tests::snapshot;
use crate::text::why::Wording;
use serde::Deserialize;
use serde_json::{Map, Value, json};

#[derive(Deserialize)]
struct Case {
    name: String,
    /// The kind of question, and the node that it's about.
    ask: String,
    /// The expected cause: the kind of fact or obstacle, followed by the names of the nodes or clients where it happened.
    cause: String,
    /// Whether a what-if replay must prove the expected cause. Set it to false for a cause that only the trace shows, such
    /// as a wait.
    has_proof: Option<bool>,
    /// A kind of fact that the explanation must not contain.
    without: Option<String>,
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
    let kind = step.fact.kind();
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
        let words = Wording::new(world, inquiry.ledger());
        let steps = inquiry.steps().unwrap();
        let mut lines = vec![words.question(question, inquiry.answer())];
        lines.extend(steps.iter().map(|step| {
            format!(
                "{} {}",
                if step.is_background() { "background:" } else { "cause:" },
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
        let is_cause = |step: &Step| {
            step.proof.is_some() || case.has_proof == Some(false) && !step.is_background()
        };
        let is_ruled_out = |step: &Step| case.without.as_deref() == Some((&step.fact).into());
        if !steps.iter().any(|step| is_cause(step) && cause(step, world.names()) == case.cause)
            || steps.iter().any(is_ruled_out)
        {
            let found: Vec<_> = steps.iter().map(|step| cause(step, world.names())).collect();
            wrong.push((case.name, found));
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
fn conditions_name_their_cause() {
    check("conditions");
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

#[test]
fn actions_and_settings_are_named() {
    check("actions");
}

#[test]
fn durations_name_their_longest_wait() {
    check("waits");
}

/// Checks the explanation of the last request in each file in `tests/explained`. The file's `about` field lists the kinds
/// of step that the explanation must have. The prefix "no" forbids a kind, and "cause" or "background" requires that role.
#[test]
fn a_client_hears_about_what_it_expected() {
    let mut wrong = Vec::new();
    for path in crate::tests::scenarios::files_of("tests/explained") {
        let text = std::fs::read_to_string(&path).unwrap();
        let played = scenario::play(&scenario::parse(&text).unwrap());
        let last = Ledger::of(played.history.trace()).iter().next_back().unwrap().op;
        let inquiry =
            Inquiry::explain(&played.history, played.ended_at, Question::Reply(last)).unwrap();
        snapshot::sentence(
            &format!("why: {}", path.file_stem().unwrap().display()),
            &inquiry.to_string(),
            &[],
        );
        let told = Vec::from_iter(inquiry.steps().unwrap().iter().flat_map(|step| {
            let kind = cause(step, inquiry.world().names());
            let role = if step.is_background() { "background" } else { "cause" };
            [format!("{role} {kind}"), kind]
        }));
        let file: Value = serde_json::from_str(&text).unwrap();
        for claim in file["about"].as_str().unwrap().split(", ") {
            let (is_wanted, start) =
                claim.strip_prefix("no ").map_or((true, claim), |rest| (false, rest));
            if told.iter().any(|it| it.starts_with(start)) != is_wanted {
                wrong.push(format!("{}: {claim}, in {told:?}", path.display()));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Carol's put to another key shifts the random draws on every link from A, which can decide whether Bob's read is stale.
/// The explanation still mustn't name her put as a cause.
#[test]
fn a_shifted_random_draw_is_no_cause() {
    let explain = |seed: u64, has_bystander: bool| {
        let other = json!({"put": {"client": "Carol", "key": "other", "value": "x", "via": "A"}});
        let script = [other].into_iter().filter(|_| has_bystander).chain([
            json!({"at": "200ms", "put": {"client": "Alice", "key": "cart", "value": "milk", "via": "A"}}),
            json!({"at": "210ms", "get": {"client": "Bob", "key": "cart", "via": "B"}}),
            json!({"advance": "1s"}),
        ]);
        let file = json!({"version": 1, "seed": seed, "clients": ["Alice", "Bob", "Carol"],
            "cluster": {"nodes": 3, "quorum": {"n": 3, "r": 1, "w": 1}}, "script": Vec::from_iter(script)});
        let played = scenario::play(&scenario::parse(&file.to_string()).unwrap());
        let read = Ledger::of(played.history.trace()).iter().next_back().unwrap().op;
        Inquiry::explain(&played.history, played.ended_at, Question::Reply(read)).unwrap()
    };
    let mut shifted = 0;
    for seed in 0..60 {
        let inquiry = explain(seed, true);
        shifted += u32::from(inquiry.answer() != explain(seed, false).answer());
        assert!(!inquiry.to_string().contains("Carol"), "seed {seed}: {inquiry}");
    }
    assert!(shifted > 0, "Carol's put never changed the answer");
}
