//! Tests the timeline and its export on runs with awkward timing or names.

use crate::depiction::Timeline;
use crate::export::{Content, Element, FORMATS, Look};
use crate::projection::{DepictionCache, Selection, Stretch, TimeWindow, View, depiction};
use crate::scenario;
use crate::sim::history::History;
use crate::sort::Sorted;
use crate::text::excerpt::could_mean;
use crate::text::page::timeline::LaneLabels;
use serde_json::{Value, json};
use std::rc::Rc;

fn played(nodes: &Value, network: &Value, script: &Value) -> History {
    let file = json!({
        "version": 1, "cluster": {"nodes": nodes}, "clients": ["Ann"], "network": network, "script": script
    });
    scenario::play(&scenario::parse(&file.to_string()).expect("a valid file")).history
}

/// Returns a run with manual delivery and one put that takes five messages. The message to C is dropped after the delay
/// `after`. Its arrow, if drawn in full, would cross B's lane halfway.
fn by_hand(after: &str) -> History {
    let script = json!([
        {"put": {"id": "p", "client": "Ann", "via": "A", "value": "jam"}},
        {"after": after, "drop": {"op": "p", "to": ["C"]}},
        {"crash": ["C"]},
        {"deliver": {"op": "p", "to": ["B"]}}
    ]);
    played(&json!(3), &json!("manual"), &script)
}

fn view<'a>(history: &'a History, selection: &'a Selection) -> View<'a> {
    View { history, time: history.world().now(), selection }
}

fn strip(history: &History) -> Rc<Timeline> {
    depiction(&view(history, &Selection::default())).timeline
}

/// Returns the texts of `timeline.svg`, each with its y coordinate.
fn exported(history: &History) -> Vec<(String, i32)> {
    let format = FORMATS.iter().find(|it| it.name == "timeline.svg").expect("a format");
    let Content::Svg(picture) =
        (format.render)(&view(history, &Selection::default()), Look::default())
    else {
        panic!("not an SVG");
    };
    let text = |element| match element {
        Element::Text(label, _) => Some((label.text.to_string(), label.place.y)),
        _ => None,
    };
    picture.elements.into_iter().filter_map(text).collect()
}

#[test]
fn manual_delivery_draws_every_message_in_order() {
    for after in ["0ms", "3ms", "1s"] {
        let strip = strip(&by_hand(after));
        let mut strokes = strip.strokes.to_vec();
        strokes.order_by_key(|it| it.events.1);
        assert_eq!(strokes.len(), 5, "{after}");
        assert!(strokes.iter().all(|it| it.to.x - it.from.x > 200), "{strokes:?}");
        assert!(strokes.windows(2).all(|pair| pair[1].to.x - pair[0].to.x > 200), "{strokes:?}");
        assert_eq!(strip.lanes[3].outages[0].0, strokes[1].to.x, "C crashes after the drop");
        assert_eq!(strip.step_near(strokes[4].to.x - 30), strokes[4].events.1);
    }
}

#[test]
fn the_playhead_moves_within_an_instant() {
    let (mut history, mut cache) = (by_hand("0ms"), DepictionCache::default());
    let mut places = Vec::new();
    for event in 0..history.world().trace_length() {
        history.seek_event(event);
        let depiction = cache.depiction(&view(&history, &Selection::default()));
        places.push(depiction.timeline.scale.x_of(depiction.now));
    }
    places.dedup();
    assert!(places.len() == 6 && places.is_sorted(), "{places:?}");
}

#[test]
fn a_window_can_start_within_an_instant() {
    let (history, mut cache) = (by_hand("0ms"), DepictionCache::default());
    let time = cache.folded_time(&view(&history, &Selection::default()));
    let (stretch, now) = (Stretch { from: 12_345, length: 20_000 }, history.world().now());
    assert_eq!(TimeWindow::of(stretch, &time, 5_000).stretch(&time, 5_000, now, now), stretch);
}

#[test]
fn messages_get_more_room_than_a_pause_at_any_speed() {
    for latency in ["20us", "500us", "3ms", "10ms"] {
        let script = json!([
            {"at": "2s", "put": {"id": "p", "client": "Ann", "via": "A", "value": "jam"}},
            {"run_until": {"op": "p"}}
        ]);
        let strip = strip(&played(&json!(3), &json!({"latency": {"fixed": latency}}), &script));
        assert!(strip.strokes[0].from.x * 2 < strip.scale.x_of(strip.edge), "{latency}");
        assert!(strip.strokes.iter().all(|it| it.to.x - it.from.x > 200), "{latency}");
    }
}

#[test]
fn crosses_and_labels_stay_off_other_lanes() {
    let strip = strip(&by_hand("0ms"));
    let cross = strip.strokes.iter().find(|it| it.lost).expect("a lost copy").to;
    assert!(strip.lanes[2].y + 40 < cross.y && cross.y < strip.lanes[3].y);
    let script = json!([{"put": {"client": "Ann", "via": "B", "value": "jam"}}]);
    let texts = exported(&played(&json!(3), &json!("manual"), &script));
    let y_of = |is_it: fn(&str) -> bool| texts.iter().find(|it| is_it(&it.0)).expect("a text").1;
    assert!((y_of(|it| it.contains("jam")) - y_of(|it| it == "A")).abs() > 150, "{texts:?}");
}

#[test]
fn no_lane_can_be_taken_for_another() {
    let patterns = [
        "Replica #",
        "10.200.30.#",
        "riak@db#.eu-west.example.org",
        "A rather long name, number #",
    ];
    for pattern in patterns {
        let names = ["1", "2", "3"].map(|number| Rc::<str>::from(pattern.replace('#', number)));
        let labels = LaneLabels::of(&names, 7.0);
        assert!(labels.widest <= 70);
        for (text, own) in labels.texts.iter().zip(&names) {
            assert!(names.iter().all(|name| could_mean(text, name) == (name == own)), "{text}");
        }
    }
    let names = ["10.200.30.41", "10.200.30.42", "10.200.30.43"];
    let texts = exported(&played(&json!(names), &json!("manual"), &json!([])));
    assert!(names.iter().all(|name| texts.iter().any(|it| it.0 == *name)), "{texts:?}");
}
