//! The stage says what really happened. `tests/cli` checks the same runs' exports.

use crate::depiction::{CardTone, Depiction, Hue, Mark, Size, StageView};
use crate::export::Picture;
use crate::projection::{Selection, View, depiction};
use crate::scenario;
use crate::tests::scripts::{run, two_keys, two_reads};
use crate::tests::snapshot;
use serde_json::{Value, json};

fn depiction_of(text: &str, view: StageView) -> Depiction {
    let history = scenario::play(&scenario::parse(text).expect("a run")).history;
    let selection = Selection { key: "x".into(), view, ..Selection::default() };
    depiction(&View { history: &history, time: history.world().now(), selection: &selection })
}

#[test]
fn a_read_with_a_verdict_has_the_tone_of_a_warning() {
    for (name, reader) in [("back in time", "Bob"), ("not linearizable", "Carol")] {
        let text = two_reads(reader, "A");
        for view in [StageView::Ring, StageView::Quorum, StageView::Versions] {
            let depiction = depiction_of(&text, view);
            let headline = depiction.headline.expect("a headline");
            assert_eq!(headline.tone, CardTone::Warning, "{name}");
            assert_eq!(depiction.stage.clients[1].tone, CardTone::Warning, "{name}");
            snapshot::sentence(&format!("headlines: {name}"), &headline.text, &["Bob", "old"]);
        }
    }
    let headline = depiction_of(&two_reads("Bob", "B"), StageView::Ring).headline;
    assert_eq!(headline.map(|it| it.tone), Some(CardTone::Idle));
}

#[test]
fn where_every_node_is_a_replica_the_quorum_view_keeps_the_clusters_order() {
    for nodes in 3..=6 {
        let cluster = json!({"nodes": nodes, "quorum": {"n": nodes, "r": 2, "w": 2}});
        let text = run(&cluster, &[json!({"put": {"key": "x", "value": "1"}})]);
        let stage = depiction_of(&text, StageView::Quorum).stage;
        assert!(stage.nodes.is_sorted_by_key(|it| it.area.left), "{nodes} nodes");
    }
}

#[test]
fn a_red_arrow_leaves_a_seed_that_a_truncated_clock_no_longer_covers() {
    let has_red_arrow = |limit: Value| {
        let cluster = json!({"nodes": 3, "versioning": "vector-clock", "clock_limit": limit});
        let steps = [
            json!({"seed": {"key": "x", "value": "old", "clock": {"B": 1, "C": 4}}}),
            json!({"get": {"key": "x", "via": "A"}}),
            json!({"put": {"key": "x", "via": "A", "value": "new"}}),
        ];
        let drawing = depiction_of(&run(&cluster, &steps), StageView::Versions).stage.drawing;
        let red = drawing.below.iter().chain(&drawing.above).filter(|it| it.hue == Hue::Bad);
        red.flat_map(|it| &it.marks).any(|it| matches!(it, Mark::Path { .. }))
    };
    assert_eq!([json!(2), json!(3)].map(has_red_arrow), [true, false]);
}

#[test]
fn on_the_page_a_headline_about_another_key_names_the_pictures_too() {
    let history = scenario::play(&scenario::parse(&two_keys()).expect("a run")).history;
    let headline = |key: &str, view| {
        let selection = Selection { key: key.into(), view, ..Selection::default() };
        let view = View { history: &history, time: history.world().now(), selection: &selection };
        depiction(&view).headline.expect("a headline").text
    };
    let own = headline("pears", StageView::Sequence);
    assert!(!own.contains("apples") && headline("apples", StageView::Gossip) == own, "{own}");
    let other = headline("apples", StageView::Sequence);
    snapshot::sentence("headlines: about another key", &other, &[&own, "apples"]);
}

#[test]
fn a_huge_picture_is_scaled_down_and_keeps_its_shape() {
    let size = Size { width: 76_160, height: 42_840 };
    let [width, height] =
        Picture { size, title: String::new(), page_width: None, elements: Vec::new() }.png_size();
    assert!((16_600_000..=16_700_000).contains(&(width * height)), "{width} × {height}");
    assert!((width * 9 / 16).abs_diff(height) <= 1, "{width} × {height}");
}
