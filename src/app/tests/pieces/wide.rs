//! The picture on a laptop's wide stage, and in the presenter view.

use super::runs::{self, Dice};
use super::{KEY, Survey, play, put, shape, stage_of};
use crate::app::tests::lecture::{after_cues, demo_named};
use crate::app::{ViewMsg, update};
use crate::depiction::{
    End, FlightShape, Mark, Point, Size, Stage, StageNeeds, StageView, Subject,
};
use crate::effort;
use crate::projection::{DepictionCache, Selection, View};
use crate::sim::history::Cursor;
use crate::text::page::{pieces, ring::Errand};
use crate::time::SimDuration;
use serde_json::{Value, json};

/// A stage's width and height, and the presenter view's minimum font size, all in tenths of a CSS pixel.
pub(super) type Room = (i32, i32, i32);

pub(super) const LAPTOP: Room = (10_220, 4_200, 0);
pub(super) const PRESENTER: Room = (12_800, 5_560, 189);
/// The size of the drawing area in the presenter view during a lecture scene. It's shorter than usual, because the scene's
/// current cue takes up a row.
const DEMO: Room = (12_800, 5_250, 189);
const ROOMS: [Room; 5] = [PRESENTER, LAPTOP, DEMO, (9_300, 5_560, 189), (10_240, 5_700, 201)];
const CLIENTS: [&str; 4] = ["Alice", "Bob", "Carol", "Dave"];

pub(super) fn on((width, height, least_letters): Room) -> Selection {
    Selection {
        key: KEY.into(),
        stage: Size { width, height },
        is_large: least_letters > 0,
        needs: StageNeeds { controls: least_letters == 0, least_letters },
        ..Selection::default()
    }
}

/// Returns a scenario file with the default cluster, in which B, C and D keep the cart.
fn file(clients: usize, script: &[Value]) -> Value {
    let cluster = json!({"preset": "dynamo", "nodes": 6, "ring": {"from": 0, "to": 359}, "positions": {KEY: 25}});
    let script = [script, &[wait()]].concat();
    json!({"version": 1, "cluster": cluster, "clients": CLIENTS[..clients], "script": script})
}

fn wait() -> Value {
    json!({"advance": "400ms"})
}

fn put_by(client: &str, via: &str, items: &[&str]) -> Value {
    json!({"put": {"client": client, "key": KEY, "value": items, "via": via}})
}

fn get(client: &str, via: &str) -> Value {
    json!({"get": {"client": client, "key": KEY, "via": via}})
}

fn still(file: &Value, selection: &Selection) -> Stage {
    let stage = stage_of(&mut DepictionCache::default(), &play(file), selection);
    assert_eq!(shape::faults(&stage), [""; 0]);
    stage
}

fn distance(from: Point, to: Point) -> f64 {
    f64::from(from.x - to.x).hypot(f64::from(from.y - to.y)) / 10.0
}

fn says<'a>(marks: impl IntoIterator<Item = &'a Mark>, text: &str) -> bool {
    marks.into_iter().any(|it| matches!(it, Mark::Text(label) if label.text.contains(text)))
}

fn arrows(stage: &Stage) -> impl Iterator<Item = (End, &[Point])> {
    stage.pieces.arrows.iter().filter_map(|it| match &it.subject {
        Subject::Arrow { to, points, .. } => Some((*to, &points[..])),
        _ => None,
    })
}

#[test]
fn the_ring_takes_the_height() {
    for (room, least) in [(PRESENTER, 420.0), (DEMO, 420.0), (LAPTOP, 330.0)] {
        let stage = still(&file(2, &[]), &on(room));
        let diameter = distance(stage.nodes[0].area.middle(), stage.nodes[3].area.middle());
        assert!(diameter >= least && stage.overflow == 0, "{diameter} on {room:?}");
        assert_eq!(stage.pieces.power_buttons.len(), 6);
    }
}

#[test]
fn the_marks_agree_with_the_trace() {
    let mut survey = Survey::default();
    for (seed, room) in (0..effort::small_or(1, 40)).zip(ROOMS.into_iter().cycle()) {
        let file = runs::file(&mut Dice::new(seed));
        for view in [StageView::Ring, StageView::Quorum, StageView::Versions] {
            let run = format!("seed {seed}, {}", file["cluster"]);
            survey.check(&mut play(&file), &Selection { view, ..on(room) }, &run);
        }
    }
    assert!(survey.faults.is_empty(), "{:#?}", survey.faults);
}

#[test]
fn a_new_client_leaves_the_others_their_places() {
    let split = [json!({"partition": [["Alice", "A", "B", "C"], ["Bob", "D", "E", "F"]]})];
    for room in [PRESENTER, LAPTOP, (10_960, 6_760, 0), (15_760, 8_560, 0)] {
        for view in [StageView::Ring, StageView::Quorum, StageView::Versions] {
            let mut before = Vec::new();
            for clients in 2..=4 {
                let stage = still(&file(clients, &split), &Selection { view, ..on(room) });
                let now = Vec::from_iter(stage.clients.iter().map(|it| it.area));
                assert!(now.starts_with(&before), "{clients} in {view:?} on {room:?}");
                before = now;
            }
        }
    }
}

#[test]
fn a_clients_arrow_enters_by_the_gap_that_faces_it() {
    for room in [PRESENTER, LAPTOP] {
        for client in CLIENTS {
            let stage = still(&file(4, &[put_by(client, "B", &["milk"])]), &on(room));
            let (_, way) = arrows(&stage).find(|(to, _)| matches!(to, End::Client(_))).unwrap();
            let (door, radius) = (way[way.len() - 1], f64::from(stage.circle.1) / 10.0);
            let gate = way.iter().rfind(|it| distance(**it, stage.circle.0) < radius).unwrap();
            let detour = distance(door, *gate) + radius - distance(door, stage.circle.0);
            assert!(detour < 0.15 * radius, "{client} on {room:?}: {detour}");
        }
    }
}

#[test]
fn presented_messages_keep_their_labels() {
    let script =
        [put("B", &["milk", "eggs"]), put_by("Bob", "D", &["jam"]), wait(), get("Bob", "C")];
    let mut history = play(&file(2, &script));
    for view in [StageView::Ring, StageView::Quorum] {
        let (selection, mut cache) =
            (Selection { view, ..on(PRESENTER) }, DepictionCache::default());
        for step in 0..history.edge().0 {
            history.seek(Cursor(step));
            for time in [0, 2].map(|ms| history.world().now() + SimDuration::from_ms(ms)) {
                let stage = cache.stage(&View { history: &history, time, selection: &selection });
                let mut traveling = stage.flights.iter().filter(|it| it.from != it.to);
                assert!(traveling.all(|it| it.shape == FlightShape::Pill), "{view:?}, step {step}");
            }
        }
    }
}

#[test]
fn four_siblings_are_all_shown_and_keep_away_from_the_neighbors() {
    let items = ["milk", "bread", "eggs", "jam"];
    let puts =
        [0, 1, 2, 3].map(|at| put_by(CLIENTS[at], ["B", "C", "D", "E"][at], &items[at..=at]));
    for count in [3, 4] {
        let mut file = file(count, &puts[..count]);
        file["cluster"]["quorum"] = json!({"n": 4, "r": 2, "w": 2});
        let stage = still(&file, &on(PRESENTER));
        let carts = |node: usize| {
            stage.pieces.nodes[node].iter().filter(|it| matches!(it.subject, Subject::Cart { .. }))
        };
        for node in 1..=4 {
            assert!(
                items[..count].iter().all(|it| says(&stage.nodes[node].marks, it)),
                "{count} at {node}"
            );
            assert!(
                carts(node)
                    .all(|own| carts(node + 1).all(|it| !it.area.meets(own.area.grown(180))))
            );
        }
    }
}

#[test]
fn the_hub_says_whose_of_two_requests_it_counts() {
    let file = file(2, &[put("B", &["milk"]), put_by("Bob", "D", &["jam"])]);
    for room in [PRESENTER, LAPTOP, (7_280, 4_240, 0), (3_900, 4_110, 0)] {
        assert!(
            still(&file, &on(room)).middle.iter().any(|it| it.text.contains("Bob")),
            "{room:?}"
        );
    }
}

#[test]
fn the_still_after_a_join_shows_what_moved() {
    let stage =
        still(&file(2, &[put("B", &["milk"]), wait(), json!({"join": ["G"]})]), &on(PRESENTER));
    for (node, errand) in [(6, Errand::Join), (6, Errand::Transfer), (3, Errand::Release)] {
        assert!(
            pieces::errand(errand).iter().any(|it| says(&stage.nodes[node].marks, it)),
            "{errand:?}"
        );
    }
    assert!(arrows(&stage).any(|(to, _)| to == End::Node(6)));
}

#[test]
fn the_presented_sequence_shows_the_lanes_of_six_nodes_and_two_clients() {
    let split = json!({"partition": [["Alice", "A", "B", "F"], ["Bob", "C", "D", "E"]]});
    let file = file(2, &[split, put("B", &["milk"]), wait(), get("Bob", "C")]);
    let stage = still(&file, &Selection { view: StageView::Sequence, ..on(PRESENTER) });
    assert_eq!(stage.overflow, 0);
}

#[test]
fn a_presented_demo_ends_on_its_cause() {
    for (name, cues, view, text) in [
        ("figure-3", 2, StageView::Versions, "D1"),
        ("new-then-old", 1, StageView::Sequence, "eggs"),
    ] {
        let (mut model, selection) = (after_cues(demo_named(name), cues), on(DEMO));
        update(&mut model, ViewMsg::Enlarge(true));
        update(&mut model, ViewMsg::FitStage(selection.stage, selection.needs));
        let stage = &model.depiction().stage;
        assert_eq!((stage.view, stage.overflow), (view, 0));
        assert!(says(stage.drawing.marks(), text), "{name}");
    }
}

#[test]
fn a_presented_card_shows_the_value_of_each_sibling() {
    let script = [put("B", &[]), put_by("Bob", "C", &["milk", "eggs"]), wait(), get("Alice", "B")];
    let stage = still(&file(2, &script), &on(PRESENTER));
    assert_eq!(stage.nodes[1].holds.len(), 2);
    assert!(says(&stage.clients[0].marks, "milk, eggs"));
}

#[test]
fn both_of_two_pending_puts_have_their_coordinator_marked() {
    let mut file = file(2, &[]);
    file["network"] = json!({"latency": {"fixed": "50ms"}, "client_latency": {"fixed": "5ms"}});
    file["script"] =
        json!([put("B", &["milk"]), put_by("Bob", "C", &["jam"]), {"advance": "20ms"}]);
    let stage = still(&file, &on(PRESENTER));
    for pieces in &stage.pieces.nodes[1..=2] {
        assert!(pieces.iter().any(|it| it.subject == Subject::Coordinator));
    }
}
