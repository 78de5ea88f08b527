//! Puts one random action or setting into a random script. If the script ends differently without it, the
//! explanation must name it. Both scripts are played in full, so the judgment doesn't rely on forks.

use crate::check::why::{Answer, Fact, Inquiry, Obstacle, Question, Step};
use crate::dynamo::policy::PRESETS;
use crate::scenario::{self, Played};
use crate::sim::ledger::Ledger;
use crate::sim::random::{Stream, StreamPurpose};
use crate::text::why::Wording;
use serde_json::{Value, json};

const SEEDS: u64 = 5_000;
const NODES: [&str; 5] = ["A", "B", "C", "D", "E"];

/// A step or a cluster field that the test adds to a scenario, with the phrases that an explanation could use for it.
struct Planted {
    json: Value,
    names: Vec<String>,
}

fn planted(json: Value, names: &[&str]) -> Planted {
    Planted { json, names: names.iter().map(|name| name.to_lowercase()).collect() }
}

struct Dice {
    stream: Stream,
    nodes: usize,
}

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.stream.below(bound as u64) as usize
    }

    fn node(&mut self) -> &'static str {
        NODES[self.below(self.nodes)]
    }

    fn two_nodes(&mut self) -> (&'static str, &'static str) {
        let (first, step) = (self.below(self.nodes), 1 + self.below(self.nodes - 1));
        (NODES[first], NODES[(first + step) % self.nodes])
    }

    fn request(&mut self, client: &str, item: &str) -> Value {
        let via = self.node();
        match self.below(6) {
            0 => json!({"delete": {"client": client, "key": "cart", "via": via}}),
            1 | 2 => json!({"get": {"client": client, "key": "cart", "via": via}}),
            _ => json!({"put": {"client": client, "key": "cart", "value": [item], "via": via}}),
        }
    }

    fn action(&mut self) -> Planted {
        let (a, b) = self.two_nodes();
        let rest: Vec<_> = NODES[..self.nodes].iter().filter(|node| **node != a).collect();
        match self.below(16) {
            0 | 1 => planted(json!({"crash": [a]}), &["crash", " down"]),
            2 => planted(json!({"restart": [a]}), &["restart"]),
            3 => planted(json!({"pause": [a]}), &["pause"]),
            4 => planted(json!({"wipe": {"nodes": [a]}}), &["wipe"]),
            5 => planted(json!({"partition": [[a], rest]}), &["partition"]),
            6 => planted(json!({"heal": true}), &["heal"]),
            7 => planted(json!({"link": {"from": a, "to": b, "drop": true}}), &["link"]),
            8 => planted(json!({"link": {"from": a, "to": b, "delay": "700ms"}}), &["link"]),
            9 => planted(json!({"skew": {"node": a, "offset": "5s"}}), &["clock"]),
            10 => planted(json!({"join": ["X"]}), &["join", "added"]),
            11 => planted(json!({"leave": [a]}), &["leaving", "removed"]),
            12 => planted(json!({"promote": {"node": a}}), &["promot"]),
            13 => planted(json!({"network": {"latency": {"fixed": "400ms"}}}), &["network"]),
            14 => planted(self.request("Carol", "figs"), &["Carol"]),
            _ => {
                let setting = self.setting();
                Planted { json: json!({"set": setting.json}), ..setting }
            }
        }
    }

    fn setting(&mut self) -> Planted {
        let quorum = |n, r, w| json!({"quorum": {"n": n, "r": r, "w": w}});
        let counts = ["R =", "W =", "N =", " R ", " W ", " N ", "asynchronous"];
        match self.below(11) {
            0 => planted(quorum(3, 1, 1), &counts),
            1 => planted(quorum(3, 3, 2), &counts),
            2 => planted(quorum(3, 2, 3), &counts),
            3 => planted(quorum(2, 2, 2), &counts),
            4 => planted(json!({"hinted_handoff": false}), &["handoff"]),
            5 => planted(json!({"quorum_mode": "strict"}), &["strict"]),
            6 => planted(json!({"read_repair": "none"}), &["repair"]),
            7 => planted(json!({"request_timeout": "25ms"}), &["time-out"]),
            8 => planted(json!({"replica_timeout": "15ms"}), &["time-out"]),
            9 => planted(json!({"notfound_ok": false}), &["notfound_ok"]),
            _ => planted(json!({"versioning": "last-write-wins"}), &["conflicts"]),
        }
    }
}

/// Returns (a random scenario file, the same file with one step or setting planted in it, the planted part).
fn files(seed: u64) -> (Value, Value, Planted) {
    let mut dice = Dice { stream: Stream::new(seed, StreamPurpose::Practice), nodes: 0 };
    dice.nodes = 3 + dice.below(3);
    let preset = PRESETS[seed as usize % PRESETS.len()].name;
    let mut script = Vec::new();
    for item in &["milk", "eggs", "tea", "jam", "rice"][..2 + dice.below(4)] {
        let client = ["Alice", "Bob"][dice.below(2)];
        let fault = (dice.below(3) == 0).then(|| dice.action().json);
        script.extend(fault.filter(|it| !it.to_string().contains("Carol")));
        script.push(dice.request(client, item));
        script.push(json!({"advance": (["15ms", "200ms", "2s"][dice.below(3)])}));
    }
    let last = match dice.below(4) {
        0 => {
            json!({"put": {"client": "Dave", "key": "cart", "value": ["oil"], "via": dice.node()}})
        }
        _ => json!({"get": {"client": "Dave", "key": "cart", "via": dice.node()}}),
    };
    let place = dice.below(script.len() + 1);
    script.extend([last, json!({"advance": "3s"})]);
    let without = json!({"version": 1, "cluster": {"preset": preset, "nodes": dice.nodes},
        "network": {"latency": {"fixed": "10ms"}}, "clients": ["Alice", "Bob", "Carol", "Dave"],
        "script": script});
    let (mut with, is_setting) = (without.clone(), dice.below(5) == 0);
    let part = if is_setting { dice.setting() } else { dice.action() };
    match part.json.as_object().filter(|_| is_setting) {
        Some(fields) => with["cluster"].as_object_mut().unwrap().extend(fields.clone()),
        None => with["script"].as_array_mut().unwrap().insert(place, part.json.clone()),
    }
    (without, with, part)
}

/// Plays a scenario file. Returns the run, a question that asks to explain its last request (Dave's), and that request's
/// result. Returns `None` if the file uses a step or setting that its system doesn't have.
fn play(file: &Value) -> Option<(Played, Question, Answer)> {
    let played = scenario::play(&scenario::parse(&file.to_string()).ok()?);
    let ledger = Ledger::of(played.history.trace());
    let question = Question::Reply(ledger.iter().next_back()?.op);
    let answer = question.answer(&ledger, played.history.world(), played.ended_at);
    Some((played, question, answer))
}

/// Returns true if `step` names a fault as a cause, although no replay without the fault confirms it. A fault that only
/// made the request slow needs no confirmation.
fn is_refuted(step: &Step, all: &[Step]) -> bool {
    let is_about_time = |step: &Step| ["waited", "extra-rounds"].contains(&(&step.fact).into());
    let is_fault = matches!(
        step.fact,
        Fact::Unreached { .. } | Fact::Commanded(_) | Fact::LeaderOut(_) | Fact::PromotedWithout(_)
    );
    let is_decision = matches!(step.fact, Fact::Unreached { obstacle: Obstacle::Suspected, .. });
    is_fault
        && !is_decision
        && !step.is_background()
        && step.proof.is_none()
        && !all.iter().any(is_about_time)
}

/// Returns true if the two answers differ. If `answer` has several siblings, compares only their number, because an
/// explanation of siblings is about how many there are.
fn differs(answer: &Answer, other: &Answer) -> bool {
    match (answer, other) {
        (Answer::Values(all), Answer::Values(others)) if all.len() > 1 => all.len() != others.len(),
        _ => answer != other,
    }
}

#[test]
fn an_action_that_changes_the_answer_is_named() {
    let (mut wrong, mut played_count, mut decisive) = (Vec::new(), 0, 0);
    let seeds = crate::tests::swarm::how_many(SEEDS).max(20);
    for seed in 0..seeds {
        let (without, with, part) = files(seed);
        let (Some((_, _, usual)), Some((run, question, answer))) = (play(&without), play(&with))
        else {
            continue;
        };
        let inquiry = Inquiry::explain(&run.history, run.ended_at, question).expect("a request");
        let (steps, text) = (inquiry.steps().unwrap(), inquiry.to_string());
        let words = Wording::new(run.history.world(), inquiry.ledger());
        let names =
            |step: &Step| part.names.iter().any(|it| words.step(step).to_lowercase().contains(it));
        played_count += 1;
        decisive += u64::from(answer != usual);
        if differs(&answer, &usual) && !steps.iter().any(names) {
            wrong.push(format!("seed {seed} doesn't name {}:\n{text}\n{with}", part.json));
        }
        for step in steps {
            let trial = step.proof.as_ref().map(|proof| inquiry.trial(proof).unwrap());
            if is_refuted(step, steps)
                || trial.is_some_and(|it| {
                    !differs(&answer, &crate::tests::swarm::why::replay(&run.history, it))
                })
            {
                wrong.push(format!("seed {seed} blames “{}”:\n{text}\n{with}", words.step(step)));
            }
        }
    }
    println!("{played_count} of {seeds} scripts played; the planted part decided {decisive}");
    assert!(wrong.is_empty(), "{} are wrong:\n{}", wrong.len(), wrong.join("\n\n"));
    assert!(decisive > seeds / 10, "only {decisive} of {seeds} planted parts mattered");
}
