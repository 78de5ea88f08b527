//! What the page says about racks and data centers: the Quorum view, the failures that a level survives,
//! headlines and explanations.

use crate::check::why::{Change, Fact, Inquiry, Obstacle, Question};
use crate::depiction::{Depiction, Stage};
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::dynamo::quorum::level::Level;
use crate::projection::{Selection, View, depiction};
use crate::scenario;
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::tests::it::playing::named;
use crate::tests::it::quorum_view::{bands, each_step, selection, selections, stage};
use crate::tests::it::stage_boxes::{faults, texts};
use crate::tests::snapshot;
use crate::text::why::Wording;
use crate::time::SimDuration;
use serde_json::{Value, json};

const LEVELS: [&str; 5] = ["local_one", "local_quorum", "quorum", "each_quorum", "all"];
const FRANKFURT: [&str; 6] = ["A", "B", "C", "D", "E", "F"];
const VIRGINIA: [&str; 6] = ["G", "H", "I", "J", "K", "L"];

fn play(file: &str) -> History {
    scenario::play(&scenario::parse(file).expect("a valid file")).history
}

fn run(centers: &Value, (w, r): (&str, &str), script: Value) -> History {
    let cluster =
        json!({"preset": "cassandra", "quorum": {"r": r, "w": w}, "data_centers": centers});
    let network = json!({"latency": {"fixed": "1ms"}, "client_latency": {"fixed": "1ms"}, "remote_latency": {"fixed": "45ms"}});
    let file = json!({"version": 1, "cluster": cluster, "network": network, "clients": ["Alice", "Bob"], "script": script});
    play(&file.to_string())
}

fn two_regions() -> Value {
    let racks = |[a, b, c, d, e, f]: [&str; 6]| json!({"rack 1": [a, d], "rack 2": [b, e], "rack 3": [c, f]});
    json!({"Frankfurt": {"n": 3, "racks": racks(FRANKFURT)}, "Virginia": {"n": 3, "racks": racks(VIRGINIA), "clients": ["Bob"]}})
}

fn put() -> Value {
    json!({"put": {"id": "put", "client": "Alice", "key": "cart", "value": ["milk"]}})
}

/// Alice writes in Frankfurt, and Bob reads in Virginia as soon as she has her reply.
fn write_then_read(levels: (&str, &str)) -> History {
    let get = json!({"get": {"id": "get", "client": "Bob", "key": "cart"}});
    run(
        &two_regions(),
        levels,
        json!([put(), {"run_until": {"op": "put"}}, {"advance": "1ms"}, get, {"run_until": {"op": "get"}}]),
    )
}

fn depiction_of(history: &History) -> Depiction {
    depiction(&View { history, time: history.world().now(), selection: &selection(history) })
}

fn words(stage: &Stage) -> Vec<&str> {
    stage.drawing.above.iter().flat_map(|shape| texts(&shape.marks)).map(|it| &*it.text).collect()
}

#[test]
fn every_stage_has_room_for_each_data_center_in_both_bands() {
    let two = ["Frankfurt", "Virginia"];
    let runs = [
        (write_then_read(("local_quorum", "local_quorum")), &two[..]),
        (write_then_read(("quorum", "each_quorum")), &two),
        (play(&named("a-local-quorum-can-miss-a-quorum-write")), &["east", "west", "south"]),
    ];
    for (mut history, centers) in runs {
        for selection in selections(&history) {
            let selection = Selection {
                key: if centers.len() == 3 { "x".into() } else { selection.key.clone() },
                ..selection
            };
            let check = |_: &History, stage: &Stage| {
                let said = words(stage);
                assert_eq!(faults(stage), [""; 0], "{:?}", stage.size);
                for center in centers {
                    let labels = said.iter().filter(|it| it.split(':').next() == Some(center));
                    assert_eq!(labels.count(), 2, "{center} on {:?}: {said:?}", stage.size);
                }
            };
            match centers.len() {
                2 => each_step(&mut history, &selection, check),
                _ => check(&history, &stage(&history, &selection)),
            }
        }
    }
}

#[test]
fn each_data_center_shows_what_the_level_needs_there() {
    let cases = [
        (
            "local_quorum",
            [
                "Frankfurt: 2 of 2",
                "Virginia: not waited for",
                "Frankfurt: not asked",
                "Virginia: 2 of 2",
            ],
        ),
        (
            "each_quorum",
            ["Frankfurt: 2 of 2", "Virginia: 2 of 2", "Frankfurt: 2 of 2", "Virginia: 2 of 2"],
        ),
        (
            "quorum",
            [
                "Frankfurt: 3 counted",
                "Virginia: 1 counted",
                "Frankfurt: 1 counted",
                "Virginia: 3 counted",
            ],
        ),
    ];
    for (level, expected) in cases {
        let stage = depiction_of(&write_then_read((level, level))).stage;
        let mut said = words(&stage);
        said.retain(|it| it.starts_with("Frankfurt:") || it.starts_with("Virginia:"));
        assert_eq!(said, expected);
    }
}

/// A read asks the nearest replicas. Bob's read therefore misses the replicas that confirmed Alice's write whenever the
/// consistency levels allow that.
#[test]
fn a_promised_overlap_happens_for_every_pair_of_levels() {
    for (w, r) in LEVELS.into_iter().flat_map(|w| LEVELS.map(|r| (w, r))) {
        let written = run(&two_regions(), (w, r), json!([put(), {"run_until": {"op": "put"}}]));
        let said = words(&depiction_of(&written).stage).join(" ");
        let [write, read] = bands(&depiction_of(&write_then_read((w, r))).stage);
        let can_miss = said.contains("can miss");
        assert_ne!(can_miss, said.contains("must overlap"), "{w} {r}: {said}");
        assert!(can_miss || !write.is_disjoint(&read), "{w} {r}: {said}");
        if r.starts_with("local") && w != "quorum" && w != "each_quorum" {
            assert_eq!(can_miss, write.is_disjoint(&read), "{w} {r}: {said}");
        }
    }
}

/// Returns true if puts of several keys still succeed after the nodes in `down` crash. Each client writes through a
/// surviving node of its own data center, which knows of the crash. A client without such a node is skipped.
fn survives(centers: &Value, level: &str, down: &[&str]) -> bool {
    let mut script = vec![json!({"crash": down})];
    for (client, own) in [("Alice", FRANKFURT), ("Bob", VIRGINIA)] {
        let is_there = |node: &&str| centers.to_string().contains(&format!("\"{node}\""));
        let Some(via) = own.into_iter().filter(is_there).find(|it| !down.contains(it)) else {
            continue;
        };
        let put = |key: u8| json!({"put": {"client": client, "key": format!("k{key}"), "value": "v", "via": via}});
        script.extend(down.iter().map(|peer| json!({"suspect": {"node": via, "peer": peer}})));
        script.extend((0..12).map(put));
    }
    script.push(json!({"advance": "120ms"}));
    let history = run(centers, (level, level), script.into());
    Ledger::of(history.trace()).iter().all(|it| it.outcome == Some(Outcome::Ok))
}

#[test]
fn levels_survive_as_many_racks_and_data_centers_as_the_page_says() {
    let one = |n: u8, racks: Value| json!({"Frankfurt": {"n": n, "racks": racks}});
    // The racks are listed with the most harmful first.
    let clusters = [
        (
            two_regions(),
            vec![
                vec!["A", "D"],
                vec!["B", "E"],
                vec!["C", "F"],
                vec!["G", "J"],
                vec!["H", "K"],
                vec!["I", "L"],
            ],
        ),
        (
            one(3, json!({"1": ["A", "D"], "2": ["B", "E"], "3": ["C", "F"]})),
            vec![vec!["A", "D"], vec!["B", "E"], vec!["C", "F"]],
        ),
        (one(3, json!({"1": ["A", "B", "C"], "2": ["D"]})), vec![vec!["A", "B", "C"], vec!["D"]]),
    ];
    for ((centers, racks), level) in clusters.iter().flat_map(|it| LEVELS.map(|level| (it, level)))
    {
        let [writes, reads] = depiction_of(&run(centers, (level, level), json!([]))).quorum.outages;
        assert_eq!(writes, reads);
        let most = writes.racks.expect("several racks");
        assert!(
            most == 0 || survives(centers, level, &racks[..most].concat()),
            "{level} {centers}"
        );
        // A data center without nodes has no clients left to fail.
        let more = racks[..=most].concat();
        let is_all =
            FRANKFURT.iter().filter(|it| racks.concat().contains(it)).all(|it| more.contains(it));
        assert!(is_all || !survives(centers, level, &more), "{level} {centers}");
        if let Some(most) = writes.data_centers {
            assert_eq!(usize::from(survives(centers, level, &VIRGINIA)), most, "{level}");
        }
    }
}

/// Explains the last request's reply, and compares the explanation's text with its snapshot.
fn explained(name: &str, history: &History) -> Inquiry {
    let (world, last) =
        (history.world(), Ledger::of(history.trace()).iter().next_back().map(|it| it.op));
    let question = Question::Reply(last.expect("a request"));
    let mut inquiry = Inquiry::new(history, world.now(), question).expect("an answer");
    while !inquiry.is_done() {
        inquiry.advance(history, u32::MAX);
    }
    let words = Wording::new(world, inquiry.ledger());
    let mut lines = vec![depiction_of(history).headline.expect("a headline").text.to_string()];
    lines.extend(inquiry.steps().into_iter().flatten().map(|step| words.step(step)));
    lines.extend(inquiry.alternatives().filter_map(|(change, trial)| {
        Some(format!(
            "{} → {}",
            words.change(change, history.trace()),
            words.result(&inquiry, trial?)
        ))
    }));
    snapshot::sentence(&format!("why: data centers, {name}"), &lines.join("\n"), &[]);
    assert!(!inquiry.alternatives().any(|(change, _)| matches!(change, Change::Quorum(..))));
    inquiry
}

fn has(inquiry: &Inquiry, fits: impl Fn(&Fact) -> bool) -> bool {
    inquiry.steps().into_iter().flatten().any(|step| fits(&step.fact))
}

#[test]
fn explanations_give_the_distance_and_try_other_levels() {
    let helps = |inquiry: &Inquiry, op, level| {
        inquiry.trial(&Change::Level(OpId(op), level)).map(|it| it.differs)
    };
    let end = json!({"run_until": {"op": "put"}});
    for level in ["local_quorum", "quorum", "each_quorum"] {
        let levels = (level, level);
        let saved = explained(level, &run(&two_regions(), levels, json!([put(), end])));
        let distant = Fact::Distant { op: OpId(0), one_way: SimDuration::from_ms(45) };
        assert_eq!(has(&saved, |fact| *fact == distant), level != "local_quorum");
        let alone = run(&two_regions(), levels, json!([{"crash": VIRGINIA}, put(), end]));
        let alone = explained(&format!("{level} without Virginia"), &alone);
        assert_eq!(helps(&alone, 0, Level::LocalQuorum), (level != "local_quorum").then_some(true));
    }
    let stale = explained("stale", &write_then_read(("local_quorum", "local_quorum")));
    assert!(has(&stale, |fact| matches!(fact, Fact::Unreached { obstacle: Obstacle::Late, .. })));
    assert!(!has(&stale, |fact| *fact == Fact::NotSent));
    assert_eq!(
        (helps(&stale, 1, Level::EachQuorum), helps(&stale, 0, Level::EachQuorum)),
        (Some(true), Some(true))
    );
}

#[test]
fn a_headline_says_which_data_center_lacks_a_write_until_it_arrives() {
    for (ms, is_lacking) in [("20ms", true), ("60ms", false)] {
        let history =
            run(&two_regions(), ("local_quorum", "local_quorum"), json!([put(), {"advance": ms}]));
        let text = depiction_of(&history).headline.expect("a headline").text;
        assert_eq!(
            &*text == "Saved in Frankfurt. Virginia doesn't have it yet.",
            is_lacking,
            "{text}"
        );
    }
}
