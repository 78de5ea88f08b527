//! Checks that each lesson's picture supports its text, and that no mark is misleading.

use super::{KEY, play, shape, stage_of};
use crate::app::tests::course::open;
use crate::app::tests::focus::{labels, played};
use crate::app::{ClientMsg, Model, Msg, TimeMsg, ViewMsg, update};
use crate::depiction::{Area, End, Mark, Point, Role, Size, Stage, Subject};
use crate::projection::{DepictionCache, Selection};
use crate::text::page::ring::{self, Errand};
use crate::text::page::version_view::{self as words, Fate, VersionRelation};
use crate::text::page::{pieces, quorum};
use serde_json::{Value, json};

const PHONE: Size = Size { width: 3_900, height: 3_200 };
const SMALL: Size = Size { width: 3_600, height: 2_570 };
const LAPTOP: Size = Size { width: 9_700, height: 5_200 };

fn at(name: &str, step: usize, size: Size) -> Model {
    let mut model = open(name, step);
    model.resize_stage(size);
    model
}

fn says<'a>(marks: impl IntoIterator<Item = &'a Mark>, text: &str) -> bool {
    marks.into_iter().any(|it| matches!(it, Mark::Text(label) if label.text.contains(text)))
}

fn shows(model: &Model, text: &str) -> bool {
    says(model.depiction().stage.drawing.marks(), text)
}

/// Returns the numbers among the stage's labels, which are the counters of the clock table, row by row.
fn counters(model: &Model) -> Vec<u8> {
    labels(model).iter().filter_map(|it| it.text.parse().ok()).collect()
}

#[test]
fn a_step_about_two_clocks_lines_their_counters_up() {
    for (name, step, expected) in [
        ("vector-clocks", 3, [1, 0, 0, 1, 1, 0]),
        ("vector-clocks", 6, [2, 1, 0, 1, 1, 1]),
        ("vector-clocks", 7, [3, 1, 0, 1, 1, 1]),
        ("siblings", 7, [4, 1, 2, 0, 2, 0]),
    ] {
        for size in [PHONE, SMALL, LAPTOP] {
            let model = played(at(name, step, size));
            assert_eq!(counters(&model), expected, "{name} {step} on {size:?}");
            assert_eq!(
                shape::faults(&model.depiction().stage),
                [""; 0],
                "{name} {step} on {size:?}"
            );
        }
    }
}

#[test]
fn only_the_answer_says_sibling_or_who_is_ahead() {
    let tells = |model: &Model| {
        let drawing = &model.depiction().stage.drawing;
        let mut marks = drawing.marks();
        [
            drawing.description.contains(words::fate(Fate::Sibling)),
            marks.any(|it| matches!(it, Mark::Box { role, .. } if *role == Role::Soft.class())),
        ]
    };
    assert_eq!(tells(&played(at("vector-clocks", 5, LAPTOP))), [false; 2]);
    for step in [6, 7] {
        let model = at("vector-clocks", step, LAPTOP);
        assert_eq!((counters(&model).len(), tells(&model)), (6, [false; 2]));
        assert_eq!(tells(&played(model)), [true; 2]);
    }
}

#[test]
fn a_puzzle_explains_siblings_that_the_counters_would_order() {
    let mut model = at("vector-clocks", 9, PHONE);
    for client in [0, 1] {
        update(&mut model, Msg::Client(client, ClientMsg::AskOnce(2, Box::new(ClientMsg::Put))));
        while model.is_moving() {
            update(&mut model, TimeMsg::Frame(100_000));
        }
    }
    let names = ["Alice", "Bob"].map(words::by_writer);
    let (title, reason) =
        words::verdict(VersionRelation::ConcurrentByDots, &names, &[vec![], vec![]], "Sz:1");
    let drawn = Vec::from_iter(labels(&model).into_iter().map(|it| it.text)).join(" ");
    assert!(drawn.contains(&title) && drawn.contains(&reason), "{drawn}");
}

#[test]
fn a_truncated_clock_names_its_dropped_counters() {
    let model = played(at("siblings", 7, PHONE));
    let wordings = words::dropped(&["Sx".into(), "Sz".into()]);
    assert!(wordings.iter().any(|it| it.contains("Sx, Sz") && shows(&model, it)));
}

#[test]
fn a_merge_names_the_item_that_came_back() {
    let text = &pieces::came_back(&["milk".into()])[0];
    assert_eq!([4, 6].map(|step| shows(&played(at("siblings", step, PHONE)), text)), [false, true]);
}

#[test]
fn a_put_at_any_says_so_on_its_bar() {
    let model = at("hinted-handoff", 7, PHONE);
    assert!(shows(&model, quorum::W_ANY) && shows(&played(model), quorum::W_ANY));
}

#[test]
fn the_ring_shows_the_hash_and_the_one_copy_that_moved() {
    for size in [PHONE, LAPTOP] {
        let model = played(at("ring", 4, size));
        assert!(shows(&model, &ring::hashed("cart", "10")[0]), "{size:?}");
        for (node, errand) in [(0, Errand::Stay), (4, Errand::Stay), (2, Errand::Transfer)] {
            assert!(says(&model.depiction().stage.nodes[node].marks, &pieces::errand(errand)[1]));
        }
    }
}

#[test]
fn a_narrow_card_still_says_what_was_read() {
    let put = json!({"put": {"client": "Bob", "key": KEY, "value": ["milk", "eggs", "jam"]}});
    let get = json!({"after": "1s", "get": {"client": "Bob", "key": KEY}});
    assert!(says(&still(&[put, get], SMALL).clients[1].marks, "jam"));
}

#[test]
fn no_step_speaks_of_cassandra_over_vector_clocks() {
    let cap: Value = serde_json::from_str(include_str!("../../../../lessons/cap.json")).unwrap();
    assert!(!cap["lesson"].to_string().contains("Cassandra"));
}

#[test]
fn a_clocks_label_covers_no_lost_writes_line() {
    let model = played(at("clock-skew", 5, LAPTOP));
    let text = words::offset("A", 5_000_000, words::OffsetCause::Unknown);
    let (offsets, others): (Vec<_>, Vec<_>) =
        labels(&model).into_iter().partition(|it| *it.text == *text);
    // Bob's clock is right, so his lines run straight up from these.
    let lost = Vec::from_iter(others.iter().filter(|it| it.text.contains(words::fate(Fate::Lost))));
    assert!(!offsets.is_empty() && !lost.is_empty());
    for foot in lost {
        let line = Area { left: foot.area.middle().x, top: 0, width: 1, height: foot.area.top };
        assert!(!offsets.iter().any(|it| it.area.meets(line)));
    }
}

/// Plays `script` and draws the resulting ring. B, C and D are the cart's replicas.
fn still(script: &[Value], stage: Size) -> Stage {
    let cluster = json!({"nodes": 6, "ring": {"from": 0, "to": 119}, "positions": {KEY: 10}});
    let script = [script, &[json!({"advance": "2s"})]].concat();
    let file =
        json!({"version": 1, "cluster": cluster, "clients": ["Alice", "Bob"], "script": script});
    let selection = Selection { key: KEY.into(), stage, ..Selection::default() };
    stage_of(&mut DepictionCache::default(), &play(&file), &selection)
}

fn put(client: &str, item: &str) -> Value {
    json!({"put": {"client": client, "key": KEY, "value": ["milk", "tea", item], "via": "B"}})
}

#[test]
fn no_delivered_message_runs_under_a_cross() {
    for size in [Size { height: 4_400, ..PHONE }, LAPTOP] {
        let stage = still(&[json!({"crash": ["C"]}), put("Alice", "eggs")], size);
        let arrows = &stage.pieces.arrows;
        let cross = arrows.iter().find(|it| it.marks.len() > 1).expect("a cross").area;
        let distance = |it: &Point| {
            f64::from(it.x - cross.middle().x).hypot(f64::from(it.y - cross.middle().y))
        };
        for arrow in arrows.iter() {
            if let Subject::Arrow { is_lost: false, points, .. } = &arrow.subject {
                assert!(points.iter().all(|it| distance(it) >= f64::from(cross.width / 2)));
            }
        }
    }
}

#[test]
fn stand_ins_on_a_phone_leave_the_clocks_to_the_replica() {
    let script = [json!({"crash": ["C", "D"]}), put("Alice", "eggs"), put("Bob", "jam")];
    let stage = still(&script, Size { height: 4_110, ..PHONE });
    let has = |text| [1, 4, 5].map(|node| says(&stage.nodes[node].marks, text));
    assert_eq!([has("jam"), has("B:1")], [[true; 3], [true, false, false]]);
}

#[test]
fn the_shared_node_says_why_the_quorums_overlap() {
    let stage = played(at("quorum", 6, PHONE)).depiction().stage.clone();
    assert_eq!([0, 1, 2].map(|it| says(&stage.nodes[it].marks, "2 + 2 > 3")), [false, true, false]);
}

#[test]
fn before_quorums_are_taught_the_ring_draws_each_copy() {
    let stage = played(at("any-node", 2, PHONE)).depiction().stage.clone();
    let ends = Vec::from_iter(stage.pieces.arrows.iter().filter_map(|it| match it.subject {
        Subject::Arrow { from, to, .. } => Some((from, to)),
        _ => None,
    }));
    for replica in [1, 2] {
        assert!(ends.contains(&(End::Node(0), End::Node(replica))), "{ends:?}");
    }
}
