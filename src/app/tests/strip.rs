//! Tests how the page displays the shop's traffic.

use crate::depiction::{CardTone, Depiction, Hue};
use crate::projection::shop::Outage;
use crate::projection::{DepictionCache, Selection, View, depiction};
use crate::scenario;
use crate::sim::history::History;
use crate::sim::traffic::{Fate, Phase};
use crate::time::SimTime;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Plays five seconds of shop traffic, at 50 shopper visits a second, on a ring of six equal arcs. The script's `steps`
/// happen during the traffic.
fn shop(cluster: Value, steps: Value) -> History {
    shop_until("5s", cluster, steps)
}

fn shop_until(end: &str, mut cluster: Value, steps: Value) -> History {
    cluster["nodes"] = json!(6);
    cluster["virtual_nodes"] = json!(1);
    cluster["ring"] = json!({"from": 0, "to": 359});
    let mut script = vec![json!({"traffic": {"keys": 60}})];
    script.extend(steps.as_array().expect("a list").iter().cloned());
    script.push(json!({"run_until": {"time": end}}));
    let file = json!({"version": 1, "cluster": cluster, "clients": ["Alice"], "script": script});
    scenario::play(&scenario::parse(&file.to_string()).expect("a well-formed file")).history
}

fn now(history: &History) -> Depiction {
    let selection = Selection { key: "cart:42".into(), ..Selection::default() };
    depiction(&View { history, time: history.world().now(), selection: &selection })
}

#[test]
fn the_marked_carts_are_those_whose_visits_fail() {
    let cases = [
        (json!({"quorum_mode": "strict"}), json!(["B", "C"]), true),
        (json!({"quorum_mode": "strict", "quorum": {"n": 3, "r": 1, "w": 3}}), json!(["B"]), true),
        (json!({"quorum": {"n": 3, "r": 2, "w": 2, "pw": 2}}), json!(["B", "C"]), true),
        (json!({"preset": "dynamodb"}), json!(["B", "C"]), true),
        (json!({"preset": "cassandra"}), json!(["B", "D"]), true),
        (json!({}), json!(["B", "C"]), false),
        (json!({}), json!(["A", "B", "C", "D", "E"]), true),
    ];
    for (cluster, down, has_failures) in cases {
        let name = format!("{cluster} without {down}");
        let history = shop(cluster, json!([{"crash": down}]));
        let (world, mut seen) = (history.world(), BTreeMap::new());
        for trip in world.shop().expect("a shop").trips() {
            if trip.fate == Fate::NotSaved || trip.phase == Phase::Save {
                seen.insert(trip.key, trip.fate == Fate::NotSaved);
            }
        }
        assert!(seen.len() > 10, "{name}");
        for (key, has_failed) in seen {
            let is_marked = Outage::of(world).fails(&world.cluster().view.ring, key);
            assert_eq!(is_marked, has_failed, "{name}: {key:?}");
        }
        let arcs = &now(&history).stage.drawing.below;
        assert_eq!(arcs.iter().any(|shape| shape.hue == Hue::Bad), has_failures, "{name}");
    }
}

#[test]
fn in_a_partition_the_ring_marks_the_carts_that_no_side_serves() {
    let split = json!({"partition": [["A"], ["B", "C", "D", "E", "F"]]});
    for (down, has_failures) in [(json!(["B"]), true), (json!(["D"]), false)] {
        let history = shop(json!({"quorum_mode": "strict"}), json!([{"crash": down}, split]));
        let (world, arcs) = (history.world(), now(&history).stage.drawing.below.clone());
        assert_eq!(arcs.iter().any(|shape| shape.hue == Hue::Bad), has_failures, "{down}");
        let (sides, ring) = (Outage::by_side(world), &world.cluster().view.ring);
        for trip in world.shop().expect("a shop").trips().filter(|it| it.phase == Phase::Save) {
            let is_marked = sides.iter().all(|side| side.fails(ring, trip.key));
            assert!(!is_marked || trip.fate == Fate::NotSaved, "{down}: {:?}", trip.key);
        }
    }
}

#[test]
fn the_figures_count_the_whole_seconds_since_the_last_change() {
    let steps = json!([{"at": "500ms", "crash": ["B"]}, {"at": "1500ms", "crash": ["C"]}]);
    let history = shop(json!({"quorum_mode": "strict"}), steps);
    let (depiction, seconds) = (now(&history), history.world().shop().expect("a shop").seconds());
    let strip = depiction.strip.expect("a strip");
    let counts = strip.figures.as_ref().expect("figures").counts.each_ref().map(|it| it.count);
    let (third, fourth) = (&seconds[2].totals, &seconds[3].totals);
    assert_eq!(counts, [third.saved + fourth.saved, third.not_saved + fourth.not_saved, 0, 0]);
    assert_eq!(strip.marks.iter().map(|mark| mark.place).collect::<Vec<_>>(), [75, 25]);
    assert_eq!(strip.worst, Some((4, Fate::NotSaved)));
    assert_eq!(depiction.headline.expect("a headline").tone, CardTone::Warning);
}

#[test]
fn a_depiction_is_the_same_however_it_was_reached() {
    let steps = json!([
        {"at": "1s", "set": {"quorum": {"n": 3, "r": 1, "w": 1}}},
        {"at": "1500ms", "crash": ["B"]},
        {"at": "2500ms", "put": {"client": "Alice", "key": "cart:42", "value": ["tea"]}},
        {"at": "3s", "restart": ["B"]},
        {"at": "4200ms", "traffic": false},
    ]);
    let (mut history, mut cache) = (shop(json!({}), steps), DepictionCache::default());
    let selection = Selection { key: "cart:42".into(), ..Selection::default() };
    for ms in (0..5_000).step_by(130).chain([900, 4_900, 0, 2_510]) {
        let time = SimTime(ms * 1_000);
        history.seek_time(time);
        let view = View { history: &history, time, selection: &selection };
        assert!(cache.depiction(&view) == depiction(&view), "at {ms} ms");
    }
}

#[test]
fn cutting_off_a_client_changes_no_headline() {
    let headline = |cut: Value| {
        let steps = json!([{"crash": ["B", "C"]}, cut]);
        now(&shop(json!({"quorum_mode": "strict"}), steps)).headline.expect("a headline").text
    };
    let nodes = ["A", "B", "C", "D", "E", "F"];
    let usual = headline(json!({"advance": "0s"}));
    assert_eq!(headline(json!({"partition": [["Alice"], nodes]})), usual);
    assert_ne!(headline(json!({"partition": [["A"], nodes[1..]]})), usual);
}

#[test]
fn a_closed_shop_counts_the_visits_since_it_last_opened() {
    let steps = json!([{"at": "1s", "traffic": false}, {"at": "2s", "traffic": true}, {"at": "4s", "traffic": false}]);
    let strip = now(&shop(json!({}), steps)).strip.expect("a strip");
    assert_eq!(strip.figures.as_ref().expect("figures").counts[0].count, 100);
    assert_eq!((strip.bars.len(), strip.marks.len()), (3, 0));
}

#[test]
fn headlines_with_data_centers_blame_the_right_place() {
    let (east, west) = (["A", "B", "C"], ["D", "E", "F"]);
    let cut = json!({"partition": [["A", "B", "C", "Alice"], ["D", "E", "F", "Bob"]]});
    // The level, the fault, whether visits are saved, and the names in the headline.
    let cases = [
        ("local_quorum", json!({"crash": west}), true, &["West", "East"][..]),
        ("local_quorum", json!({"crash": east}), false, &["East"]),
        ("local_quorum", json!({"crash": ["A"]}), true, &[]),
        ("local_quorum", json!({"crash": ["A", "B"]}), false, &["LOCAL_QUORUM"]),
        ("local_quorum", cut.clone(), true, &["East"]),
        ("quorum", json!({"crash": west}), false, &["West", "East", "QUORUM"]),
        ("quorum", cut.clone(), false, &["East", "QUORUM"]),
        ("each_quorum", json!({"crash": ["D", "E"]}), false, &["EACH_QUORUM"]),
        ("each_quorum", cut, false, &["East", "EACH_QUORUM"]),
    ];
    for (level, fault, is_saved, names) in cases {
        let centers = json!({
            "East": {"n": 3, "racks": {"r1": ["A"], "r2": ["B"], "r3": ["C"]}},
            "West": {"n": 3, "racks": {"r1": west}, "clients": ["Bob"]},
        });
        let file = json!({
            "version": 1,
            "cluster": {"preset": "cassandra", "data_centers": centers, "quorum": {"r": level, "w": level}},
            "clients": ["Alice", "Bob"],
            "script": [{"traffic": {"visits_per_second": 10, "keys": 3000}}, fault, {"run_until": {"time": "6s"}}],
        });
        let history = scenario::play(&scenario::parse(&file.to_string()).expect("a file")).history;
        let totals = history.world().shop().expect("a shop").totals();
        let text = now(&history).headline.expect("a headline").text;
        assert_eq!((totals.saved > 0, totals.not_saved == 0), (is_saved, is_saved), "{text}");
        let words: Vec<&str> = text.split([' ', '.', ',', ':']).collect();
        let all = ["West", "East", "QUORUM", "LOCAL_QUORUM", "EACH_QUORUM"];
        let named: Vec<&str> = all.into_iter().filter(|name| words.contains(name)).collect();
        println!("{text}");
        assert_eq!(named, names, "{level}, {fault}: {text}");
    }
}

#[test]
fn the_figures_leave_out_seconds_whose_slow_visits_have_yet_to_fail() {
    let steps = json!([{"at": "500ms", "pause": ["B"]}]);
    let [history, whole] = ["6200ms", "12s"]
        .map(|end| shop_until(end, json!({"quorum_mode": "strict"}), steps.clone()));
    let figures = now(&history).strip.expect("a strip").figures.clone().expect("figures");
    let [saved, failed, ..] = figures.counts.each_ref().map(|it| it.count);
    let later = &whole.world().shop().expect("a shop").seconds()[1..];
    let mut sums = later.iter().scan((0, 0), |sum, second| {
        *sum = (sum.0 + second.totals.saved, sum.1 + second.totals.not_saved);
        Some(*sum)
    });
    assert!(failed > 0 && sums.any(|sum| sum == (saved, failed)), "{}", figures.counted);
}

#[test]
fn only_a_change_of_the_quorum_puts_r_and_w_in_the_headline() {
    let names_r = |set: Value| {
        let history = shop(json!({}), json!([{"at": "1s", "set": set}]));
        now(&history).headline.expect("a headline").text.starts_with("R ")
    };
    assert!(names_r(json!({"quorum": {"n": 3, "r": 3, "w": 2}})));
    assert!(!names_r(json!({"capacity": 500})));
}
