//! A still of the Sequence view has the whole story, or says what it leaves out.

use crate::pictures::Still;
use crate::scripts::run;
use crate::{effort, scenarios, snapshot};
use quorumscope::dynamo::ids::NodeId;
use quorumscope::scenario::{self, Played};
use quorumscope::sim::command::Command;
use quorumscope::sim::history::History;
use quorumscope::sim::trace::TraceKind;
use rand_core::{RngCore, SeedableRng};
use rand_pcg::Pcg32;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const SEQUENCE: &str = "--view sequence --no-caption";
/// How far a text on a lane can be from the lane's name, in pixels.
const LANE_REACH: f64 = 40.0;

fn commands(history: &History) -> impl Iterator<Item = &Command> {
    history.trace().iter().filter_map(|event| match &event.kind {
        TraceKind::Commanded(command) => Some(&**command),
        _ => None,
    })
}

fn requests(history: &History) -> usize {
    commands(history).filter(|it| matches!(it, Command::Invoke(_))).count()
}

/// Counts the keys that a request asked for, or that a node holds at the end.
fn keys(played: &Played) -> usize {
    let report = json!(scenario::report(played));
    let asked =
        report["ops"].as_array().expect("a list").iter().filter_map(|it| it["key"].as_str());
    let nodes = report["nodes"].as_object().expect("the nodes").values();
    let held = nodes.flat_map(|it| it["keys"].as_object().expect("the keys").keys());
    BTreeSet::from_iter(asked.chain(held.map(String::as_str))).len()
}

/// Returns true if one of `words` appears on the lane of the node `name`, or in a note that names that node.
fn is_said_of(still: &Still, name: &str, words: &[&str]) -> bool {
    let heads = still.texts.iter().filter(|it| it.words == name);
    let head = heads.min_by(|one, other| one.x.total_cmp(&other.x));
    still.texts.iter().filter(|it| words.iter().any(|word| it.words.contains(word))).any(|it| {
        head.is_some_and(|head| (head.y - it.y).abs() < LANE_REACH)
            || it.words.split([' ', ',', ':']).any(|word| word == name)
    })
}

fn assert_whole(text: &str) {
    let scenario = scenario::parse(text).expect(text);
    let (history, still) = (scenario::play(&scenario).history, Still::of(text, SEQUENCE));
    let place = format!("{text}\n{:?}", still.words());
    assert_eq!(still.warnings, "", "{place}");
    assert_eq!(still.requests(), requests(&history), "{place}");
    for text in &still.texts {
        assert!(text.x <= still.width && text.y <= still.height, "{text:?} in {place}");
    }
    let names = &scenario.setup().names.nodes;
    let on = |nodes: &[NodeId], words: &[&str]| {
        nodes.iter().all(|node| is_said_of(&still, &names[usize::from(node.0)], words))
    };
    let mut partitions = 0;
    for command in commands(&history) {
        let is_shown = match command {
            Command::Kill(nodes) | Command::Crash(nodes) => on(nodes, &["down"]),
            Command::Pause(nodes) => on(nodes, &["paused"]),
            Command::Wipe(nodes, _) => on(nodes, &["wiped"]),
            Command::Promote(node, _) => on(&[*node], &["lead"]),
            Command::Suspect(node, _) => on(&[*node], &["suspect"]),
            Command::Skew(..) => still.shows("clock"),
            Command::Link(_) => still.shows("link"),
            Command::Partition(_) | Command::Cut(..) => {
                partitions += 1;
                true
            }
            _ => true,
        };
        assert!(is_shown, "{command:?} in {place}");
    }
    let is_partition =
        |it: &&str| (it.contains("partition") || it.contains("one way")) && !it.contains("healed");
    assert!(still.words().into_iter().filter(is_partition).count() >= partitions, "{place}");
}

#[test]
fn each_short_example_with_one_key_exports_all_its_requests_and_faults() {
    let mut checked = 0;
    for path in scenarios::files_of("runs") {
        let text = scenarios::read(&path);
        if text.contains(r#""traffic""#) {
            continue;
        }
        let played = scenario::play(&scenario::parse(&text).expect(&text));
        if keys(&played) == 1 && requests(&played.history) <= 12 {
            assert_whole(&text);
            checked += 1;
        }
    }
    assert!(checked >= 15, "{checked}");
}

/// Generates a random scenario of up to twelve requests. Between the requests, faults begin and are healed.
fn random_run(preset: &str, seed: u64) -> String {
    let mut random = Pcg32::seed_from_u64(seed);
    let mut below = |end: usize| random.next_u32() as usize % end;
    let nodes = &["A", "B", "C", "D", "E"][..3 + below(3)];
    let (mut steps, mut cure) = (Vec::new(), None::<Value>);
    for number in 0..=below(12) {
        let (client, node) = (["Alice", "Bob"][below(2)], nodes[below(nodes.len())]);
        let others = Vec::from_iter(nodes.iter().filter(|it| **it != node));
        match (below(2), cure.take()) {
            (0, kept) => cure = kept,
            (_, Some(step)) => steps.push(step),
            (_, None) => {
                let faults = [
                    (json!({"kill": [node]}), json!({"restart": [node]})),
                    (json!({"pause": [node]}), json!({"resume": [node]})),
                    (json!({"partition": [[node], others]}), json!({"heal": true})),
                    (json!({"partition": {"from": [node], "to": others}}), json!({"heal": true})),
                ];
                let (fault, end) = faults[below(faults.len())].clone();
                steps.push(fault);
                cure = Some(end);
            }
        }
        steps.push(match below(5) {
            0 | 1 => json!({"get": {"client": client, "key": "x"}}),
            2 if number > 0 => json!({"delete": {"client": client, "key": "x"}}),
            _ => json!({"put": {"client": client, "key": "x", "value": number.to_string()}}),
        });
    }
    run(&json!({"preset": preset, "nodes": nodes.len()}), &steps)
}

#[test]
fn random_runs_export_all_their_requests_and_faults_on_every_preset() {
    let seeds = effort::small_or(6, 30);
    for (preset, turn) in ["dynamo", "riak", "cassandra", "dynamodb", "mysql"].iter().zip(0..) {
        (0..seeds).for_each(|seed| assert_whole(&random_run(preset, 5 * seed + turn)));
    }
}

fn puts(count: usize) -> String {
    let put = |number| json!({"put": {"key": "x", "value": format!("value{number}")}});
    run(&json!({"nodes": 3}), &Vec::from_iter((1..=count).map(put)))
}

#[test]
fn a_still_widens_with_its_caption_only_if_it_must() {
    let [short, long] = [2, 12].map(|count| Still::of(&puts(count), "--view sequence"));
    assert_eq!((short.width * 9.0, long.height), (short.height * 16.0, short.height));
    assert!(long.width > short.width && long.requests() == 12, "{:?}", long.words());
    let margin = |still: &Still| {
        still.width - still.texts.iter().find(|it| it.words.contains("N = 3")).expect("N").x
    };
    assert_eq!(margin(&long), margin(&short));
}

#[test]
fn a_still_begins_at_the_first_chosen_step() {
    let still = Still::of(&puts(20), "--view sequence --steps 4-15");
    assert_eq!((still.requests(), still.warnings.as_str()), (12, ""));
    let has_put = |number| {
        let value = format!("value{number}");
        still.words().iter().any(|it| it.starts_with("put") && it.ends_with(&value))
    };
    assert_eq!([3, 4, 15, 16].map(has_put), [false, true, true, false], "{:?}", still.words());
}

#[test]
fn the_program_counts_the_chosen_requests_that_a_still_leaves_out() {
    for (steps, chosen) in [("1-", 20), ("3-", 18)] {
        let still = Still::of(&puts(20), &format!("{SEQUENCE} --steps {steps}"));
        let counts = format!("{} of {chosen}", chosen - still.requests());
        assert!(still.warnings.contains(&counts), "{counts}: {}", still.warnings);
    }
    let warning = Still::of(&puts(20), SEQUENCE).warnings.replace(char::is_numeric, "#");
    snapshot::sentence("program: export of a long story", &warning, &["--steps"]);
}
