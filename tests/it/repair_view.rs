//! The Repair view draws what the engine's messages say, and its controls reach the exercises of courses.

use crate::app::{ClusterMsg, FileMsg, LessonMsg, Model, TimeMsg, ViewMsg, update};
use crate::depiction::{Hue, Size, SpotTarget, Stage, StageView, TreePlace};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::merkle::{Answer, TreeQuestion};
use crate::dynamo::message::{ExchangeStep, Message};
use crate::dynamo::policy::{Knob, KnobValue};
use crate::effort;
use crate::projection::{DepictionCache, Selection, View};
use crate::scenario;
use crate::sim::history::{Cursor, History};
use crate::sim::trace::TraceKind;
use crate::tests::it::app_lessons::{onward, open, reveal};
use crate::tests::it::playing::{opened, play, walk_both_ways};
use crate::tests::it::stage_boxes::{STAGES, faults, texts};
use proptest::prelude::*;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

const SHAPES: [&str; 6] =
    ["four-way-16", "binary-4", "binary-8", "binary-16", "binary-1024", "binary-million"];
/// A stage size that is wide enough to show the hash digits of a Merkle tree with 16 leaves.
const WIDE: Size = Size { width: 20_000, height: 8_000 };

/// Returns the texts that the picture shows for each hash, by (level, index): the left tree's text, then the right tree's.
fn hashes(stage: &Stage) -> BTreeMap<(u8, u32), Vec<String>> {
    let mut found: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for spot in &stage.drawing.spots {
        let SpotTarget::Hash(place) = spot.target else { continue };
        let mut labels = stage.drawing.above.iter().flat_map(|shape| texts(&shape.marks));
        let label = labels.find(|label| spot.area.nearest(label.place) == label.place);
        found
            .entry((place.level, place.index))
            .or_default()
            .extend(label.map(|it| it.text.to_string()));
    }
    found
}

/// Returns the numbers in the picture's top line.
fn counts(stage: &Stage) -> Vec<usize> {
    let labels = stage.drawing.above.iter().flat_map(|shape| texts(&shape.marks));
    let top = labels.min_by_key(|label| label.area.top).expect("a title");
    top.text.split(' ').filter_map(|word| word.parse().ok()).collect()
}

/// What nodes A and B have told each other so far while comparing their Merkle trees.
#[derive(Default)]
struct Said {
    hashes: BTreeMap<(u8, u32), u64>,
    /// The positions in the Merkle tree that node A has expanded, as (level, index). A expands a hash by asking for its
    /// children or keys.
    opened: BTreeSet<(u8, u32)>,
    carts: BTreeSet<u32>,
}

fn said(history: &History, width: u32, depth: u8) -> Said {
    let mut said = Said::default();
    for event in history.trace() {
        let (flight, has_arrived) = match &event.kind {
            TraceKind::Sent(flight) => (flight, false),
            TraceKind::Delivered(flight) => (flight, true),
            _ => continue,
        };
        let Message::Compare { step, .. } = &flight.envelope.message else { continue };
        // The picture is A's: it counts what A has sent and what has reached it.
        if has_arrived != (flight.envelope.to == Endpoint::Node(NodeId(0))) {
            continue;
        }
        match *step {
            ExchangeStep::Answer(TreeQuestion::Hash { level, index }, Answer::Hash(hash)) => {
                said.hashes.insert((level, index), hash);
            }
            ExchangeStep::Ask(TreeQuestion::Hash { level: level @ 1.., index }) => {
                said.opened.insert((level - 1, index / width));
            }
            ExchangeStep::Ask(TreeQuestion::Keys { leaf }) => _ = said.opened.insert((depth, leaf)),
            ExchangeStep::Copy(key, Some(_)) | ExchangeStep::CopyDone(key, Some(_)) => {
                said.carts.insert(key.id.0);
            }
            _ => {}
        }
    }
    said
}

/// Returns a run in which A compares its Merkle tree with B's, after some carts were wiped or changed. `then` is a step to
/// run 25 ms into the comparison.
fn compared(shape: &str, carts: u16, damage: &[(u16, u8)], then: Option<Value>) -> History {
    let mut script = vec![json!({"fill": carts})];
    script.extend(damage.iter().map(|(cart, how)| {
        let (key, node) = (format!("cart:{}", cart % carts + 1), ["A", "B"][usize::from(how % 2)]);
        match how / 2 {
            0 => json!({"wipe": {"nodes": [node], "key": key}}),
            _ => json!({"seed": {"key": key, "value": ["eggs"], "on": [node]}}),
        }
    }));
    script.extend([json!({"anti_entropy": {"between": ["A", "B"]}}), json!({"advance": "25ms"})]);
    script.extend(then.into_iter().chain([json!({"run_until": "idle"})]));
    let file = json!({"version": 1, "cluster": {"nodes": 3, "merkle_tree": shape}, "clients": ["Alice"],
        "network": {"latency": {"uniform": ["5ms", "15ms"]}}, "script": script});
    scenario::play(&scenario::parse(&file.to_string()).expect("a well-formed file")).history
}

fn stage(history: &History, selection: Selection, cache: &mut DepictionCache) -> Stage {
    let selection = Selection { view: StageView::Repair, key: "cart:1".into(), ..selection };
    cache.depiction(&View { history, time: history.world().now(), selection: &selection }).stage
}

proptest! {
    #![proptest_config(ProptestConfig {
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        ..ProptestConfig::with_cases(effort::small_or(4, 40))
    })]

    #[test]
    fn hashes_and_counts_are_those_of_the_messages_at_every_step(
        shape in 0..SHAPES.len(),
        carts in 1u16..40,
        damage in prop::collection::vec((0u16..40, 0u8..4), 0..4),
        writes in any::<bool>(),
    ) {
        let (width, depth) = [(4, 2), (2, 2), (2, 3), (2, 4), (2, 10), (2, 20)][shape];
        let put = json!({"put": {"client": "Alice", "key": "cart:1", "value": ["jam"]}});
        let mut history = compared(SHAPES[shape], carts, &damage, writes.then_some(put));
        let (mut cache, mut checked) = (DepictionCache::default(), 0);
        for step in 0..=history.edge().0 {
            history.seek(Cursor(step));
            let stage = stage(&history, Selection { stage: WIDE, ..Selection::default() }, &mut cache);
            // After its end, a later write brings back the current trees.
            let is_running = stage.drawing.trees.as_ref().expect("two trees").is_comparing;
            let said = said(&history, width, depth);
            if !is_running && (writes || said.hashes.is_empty()) {
                continue;
            }
            prop_assert_eq!(counts(&stage), [said.hashes.len(), said.carts.len()]);
            for (place, shown) in hashes(&stage) {
                let Some(hash) = said.hashes.get(&place) else { continue };
                let digits = u16::from_str_radix(&shown[1], 16).unwrap_or(0);
                prop_assert_eq!(u64::from(digits), hash >> 48);
                prop_assert_eq!(shown[0] != shown[1], said.opened.contains(&place));
            }
            checked += 1;
        }
        prop_assert!(checked > 0);
    }
}

#[test]
fn every_shape_has_room_at_every_step() {
    for shape in effort::thinned(SHAPES, 8) {
        let mut history = compared(shape, 30, &[(3, 1), (9, 2)], None);
        for &(size, is_large, needs) in STAGES.iter() {
            let mut cache = DepictionCache::default();
            for step in 0..=history.edge().0 {
                history.seek(Cursor(step));
                let mut selection =
                    Selection { stage: size, is_large, needs, ..Selection::default() };
                selection.repair.pointed =
                    (step % 2 == 0).then_some(TreePlace { level: 1, index: 1 });
                let stage = stage(&history, selection, &mut cache);
                assert_eq!(faults(&stage), [""; 0], "{shape} at step {step} on {size:?}");
            }
        }
    }
}

#[test]
fn a_mended_cart_says_what_the_trees_still_stand_for() {
    let phone = Size { width: 3_900, height: 3_000 };
    // B's carts are wiped.
    for damage in [&[(3, 1)][..], &[(3, 1), (4, 1)]] {
        let history = compared("binary-8", 8, damage, None);
        for size in [phone, WIDE] {
            let selection = Selection { stage: size, ..Selection::default() };
            let stage = stage(&history, selection, &mut DepictionCache::default());
            let labels = stage.drawing.above.iter().flat_map(|shape| texts(&shape.marks));
            let missing = Vec::from_iter(labels.filter(|it| it.text.contains("missing")));
            assert_eq!(missing.len(), damage.len(), "{size:?}");
            assert!(missing.iter().all(|it| it.place.x > size.width / 2), "only B lacked them");
        }
    }
}

#[test]
fn a_list_with_no_room_for_a_cart_counts_them_all() {
    let cart = ["apples", "bananas", "butter", "cheese", "coffee", "flour"];
    let script = ["cart:1", "cart:2"].map(|key| json!({"seed": {"key": key, "value": cart}}));
    let file = json!({"version": 1, "cluster": {"nodes": 3, "merkle_tree": "binary-8"}, "clients": ["Alice"], "script": script});
    let history = scenario::play(&scenario::parse(&file.to_string()).unwrap()).history;
    let selection =
        Selection { stage: Size { width: 3_900, height: 3_000 }, ..Selection::default() };
    let stage = stage(&history, selection, &mut DepictionCache::default());
    let labels = stage.drawing.above.iter().flat_map(|shape| texts(&shape.marks));
    assert_eq!(labels.filter(|it| &*it.text == "2 carts").count(), 2);
}

/// Returns the default cluster with 100 carts, in the Repair view.
fn with_carts() -> Model {
    let mut model = Model::new();
    model.resize_stage(WIDE);
    update(&mut model, ViewMsg::ShowView(StageView::Repair));
    update(&mut model, ClusterMsg::Fill(100));
    model
}

fn pair(model: &Model) -> [u16; 2] {
    model.depiction().stage.drawing.trees.as_ref().expect("two trees").pair
}

fn compare(model: &mut Model) -> Vec<usize> {
    let [node, peer] = pair(model);
    update(model, ClusterMsg::Compare { node, peer });
    play(model);
    counts(&model.depiction().stage)
}

/// ETH Zurich, Big Data, exercise sheet 2, exercise 4: of eight blocks, the last two differ.
#[test]
fn the_last_two_of_eight_leaves_take_seven_hashes() {
    let mut model = with_carts();
    for index in [6, 7] {
        update(&mut model, ViewMsg::PinHash(Some(TreePlace { level: 3, index })));
        update(&mut model, ClusterMsg::WipeShownKey);
    }
    assert_eq!(counts(&model.depiction().stage), [2], "both wiped carts have changed");
    assert_eq!(compare(&mut model), [7, 2]);
    assert_eq!(compare(&mut model), [1, 0]);
    walk_both_ways(&mut model);
}

#[test]
fn a_change_reaches_exactly_the_hashes_above_its_leaf() {
    for preset in ["dynamo", "riak", "cassandra", "dynamodb"] {
        let mut model = with_carts();
        update(&mut model, FileMsg::ChoosePreset(preset));
        update(&mut model, ClusterMsg::Fill(300));
        update(&mut model, ViewMsg::PinHash(Some(TreePlace { level: 3, index: 5 })));
        for _ in 0..2 {
            let before = hashes(&model.depiction().stage);
            update(&mut model, ClusterMsg::ChangeShownKey);
            update(&mut model, TimeMsg::JumpToEnd);
            let after = hashes(&model.depiction().stage);
            let changed: Vec<_> =
                after.keys().filter(|at| after[at] != before[at]).copied().collect();
            assert_eq!(changed, [(0, 0), (1, 1), (2, 2), (3, 5)], "{preset}");
            assert!(after.values().all(|both| both[0] == both[1]), "{preset}");
        }
        let mut reopened = opened(&model.saved_run());
        update(&mut reopened, TimeMsg::JumpToEnd);
        assert_eq!(reopened.saved_run(), model.saved_run(), "{preset}");
    }
}

#[test]
fn hashes_that_differ_are_marked_before_a_comparison() {
    let mut model = with_carts();
    let marked = |model: &Model| {
        model.depiction().stage.drawing.above.iter().filter(|it| it.hue == Hue::Warning).count()
    };
    assert_eq!(marked(&model), 0);
    update(&mut model, ClusterMsg::WipeShownKey);
    // Another action ends the highlight of what has just changed.
    update(&mut model, ClusterMsg::SetSloppy(false));
    let differing = hashes(&model.depiction().stage).values().filter(|it| it[0] != it[1]).count();
    assert_eq!((differing, marked(&model)), (4, 8));
}

#[test]
fn the_view_follows_what_the_user_did_last() {
    let mut model = with_carts();
    update(&mut model, ViewMsg::ShowView(StageView::Ring));
    update(&mut model, ClusterMsg::Compare { node: 4, peer: 3 });
    assert_eq!(pair(&model), [4, 3]);
    update(&mut model, ViewMsg::ChoosePair([1, 2]));
    play(&mut model);
    assert_eq!(pair(&model), [1, 2]);
    update(&mut model, ClusterMsg::Compare { node: 2, peer: 1 });
    assert_eq!(pair(&model), [1, 2], "the trees keep their sides");
    update(&mut model, ViewMsg::ChoosePair([1, 60]));
    assert!(pair(&model)[1] < 6);
}

#[test]
fn changing_the_shape_during_a_comparison_starts_it_again() {
    let mut model = with_carts();
    update(&mut model, ClusterMsg::WipeShownKey);
    let [node, peer] = pair(&model);
    update(&mut model, ClusterMsg::Compare { node, peer });
    update(&mut model, ClusterMsg::SetKnob(Knob::MerkleTree, KnobValue::Word("binary-million")));
    play(&mut model);
    assert_eq!(counts(&model.depiction().stage), [41, 1]);
}

#[test]
fn files_keep_four_children_and_sixteen_leaves() {
    let mut model = opened(r#"{"version": 1, "view": "repair", "script": [{"fill": 9}]}"#);
    assert_eq!(hashes(&model.depiction().stage).len(), 1 + 4 + 16);
    update(&mut model, FileMsg::ChoosePreset("cassandra"));
    assert_eq!(hashes(&model.depiction().stage).len(), 1 + 2 + 4 + 8);
}

#[test]
fn a_count_of_hashes_has_no_request_to_explain_it() {
    let mut model = Model::new();
    open(&mut model, "lesson=merkle&step=4");
    update(&mut model, LessonMsg::TypeNumber("7".to_owned()));
    onward(&mut model);
    assert!(!reveal(&model).has_why);
}
