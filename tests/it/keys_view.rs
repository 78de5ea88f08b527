//! The Keys view shows what the nodes store, and a preview shows what doing it for real gives.

use crate::app::{BranchMsg, ClusterMsg, FileMsg, Model, Request, TimeMsg, ViewMsg, update};
use crate::depiction::{CardTone, Copies, Drawing, KeysChoice, StageView};
use crate::dynamo::ids::NodeId;
use crate::projection::{Selection, View, depiction};
use crate::scenario;
use crate::sim::history::History;
use crate::tests::it::stage_boxes::{STAGES, faults};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

fn file(seed: u64, cluster: &Value, script: &[Value]) -> String {
    json!({"version": 1, "seed": seed, "cluster": cluster, "clients": ["Alice"], "script": script})
        .to_string()
}

fn played(text: &str) -> History {
    let mut history = scenario::play(&scenario::parse(text).expect("a well-formed file")).history;
    history.seek(history.edge());
    history
}

fn drawing(history: &History, keys: KeysChoice) -> Rc<Drawing> {
    let selection = Selection { view: StageView::Keys, keys, ..Selection::default() };
    depiction(&View { history, time: history.world().now(), selection: &selection }).stage.drawing
}

/// Returns the nodes that store each key, read from their disks. Unless `copies` is `All`, only a key's first replica
/// counts: the owner of the nearest token clockwise.
fn holders(history: &History, copies: Copies) -> BTreeMap<Rc<str>, BTreeSet<NodeId>> {
    let world = history.world();
    let mut holders: BTreeMap<Rc<str>, BTreeSet<NodeId>> = BTreeMap::new();
    for node in world.hosts().iter().map(|host| &host.node) {
        for (key, _) in node.store().placed() {
            let tokens = world.cluster().view.ring.tokens().iter();
            let first = tokens.min_by_key(|token| token.position.0.wrapping_sub(key.position.0));
            if copies == Copies::All || first.is_some_and(|token| token.owner == node.id()) {
                holders.entry(world.names().key(key.id).clone()).or_default().insert(node.id());
            }
        }
    }
    holders
}

fn moved(drawing: &Drawing) -> BTreeSet<Rc<str>> {
    drawing.dots.iter().filter(|dot| dot.is_moved).map(|dot| dot.key.clone()).collect()
}

fn loads(drawing: &Drawing) -> Vec<usize> {
    drawing.bars.iter().map(|bar| bar.keys).collect()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn moved_keys_and_bars_match_the_disks(
        seed in 0_u64..1_000,
        nodes in 5_u16..9,
        tokens in prop::sample::select(vec![1, 4, 32]),
        n in 1_u8..4,
        placement in prop::sample::select(vec!["random-tokens", "equal-partitions"]),
        keys in 20_u16..80,
        changes in prop::sample::subsequence(
            vec![json!({"join": ["X"]}), json!({"leave": ["B"]}), json!({"join": ["Y", "Z"]}), json!({"leave": ["D"]})],
            1..4,
        ),
    ) {
        let quorum = json!({"n": n, "r": 1, "w": 1});
        let cluster = json!({"nodes": nodes, "virtual_nodes": tokens, "placement": placement, "quorum": quorum});
        let mut script = vec![json!({"fill": keys})];
        for change in changes {
            let before = played(&file(seed, &cluster, &script));
            script.extend([change, json!({"run_until": "idle"})]);
            let after = played(&file(seed, &cluster, &script));
            for copies in [Copies::First, Copies::All] {
                let shown = drawing(&after, KeysChoice { copies, ..KeysChoice::default() });
                let (old, new) = (holders(&before, copies), holders(&after, copies));
                let changed = new.keys().filter(|key| old[*key] != new[*key]).cloned();
                prop_assert_eq!(moved(&shown), changed.collect());
                prop_assert_eq!(shown.dots.len(), usize::from(keys));
                for bar in &shown.bars {
                    let stored = new.values().filter(|nodes| nodes.contains(&NodeId(bar.node)));
                    prop_assert_eq!(bar.keys, stored.count());
                }
            }
        }
    }
}

#[test]
fn the_marked_keys_are_those_whose_reads_fail() {
    let cluster = json!({"nodes": 6, "virtual_nodes": 4, "quorum_mode": "strict"});
    let mut script = vec![json!({"fill": 60}), json!({"crash": ["B", "C"]})];
    let shown = drawing(&played(&file(3, &cluster, &script)), KeysChoice::default());
    assert!((1..60).contains(&shown.dots.iter().filter(|dot| dot.lacks_quorum).count()));
    for (id, dot) in shown.dots.iter().enumerate() {
        let (op, outcome) = (format!("g{id}"), json!({"op": format!("g{id}"), "outcome": "ok"}));
        script.extend([
            json!({"get": {"id": op, "client": "Alice", "key": &*dot.key, "via": "A"}}),
            json!({"run_until": "idle"}),
            json!({"expect": if dot.lacks_quorum { json!({"not": outcome}) } else { outcome }}),
        ]);
    }
    let played =
        scenario::play(&scenario::parse(&file(3, &cluster, &script)).expect("a well-formed file"));
    assert!(played.held());
}

#[test]
fn keys_stored_after_a_join_did_not_move() {
    let script = [json!({"join": ["G"]}), json!({"fill": 50})];
    let shown = drawing(&played(&file(1, &json!({"nodes": 6}), &script)), KeysChoice::default());
    assert_eq!((shown.dots.len(), moved(&shown).len()), (50, 0));
}

fn filled(carts: u16) -> Model {
    let mut model = Model::new();
    update(&mut model, ViewMsg::ShowView(StageView::Keys));
    update(&mut model, ClusterMsg::Fill(carts));
    model
}

fn shown(model: &Model) -> Rc<Drawing> {
    model.depiction().stage.drawing.clone()
}

#[test]
fn using_a_preview_gives_its_picture() {
    let all = KeysChoice { copies: Copies::All, ..KeysChoice::default() };
    for (tokens, nodes) in [(None, Some(8)), (None, Some(4)), (Some(64), None), (Some(3), Some(9))]
    {
        let mut model = filled(120);
        let (run, saved) = (loads(&shown(&model)), model.saved_run());
        update(&mut model, ViewMsg::ChooseKeys(KeysChoice { tokens, nodes, ..all }));
        let preview = shown(&model);
        assert_eq!(model.saved_run(), saved);
        update(&mut model, ClusterMsg::UsePreview);
        update(&mut model, TimeMsg::JumpToEnd);
        assert_eq!(loads(&shown(&model)), loads(&preview), "{tokens:?} tokens, {nodes:?} nodes");
        assert_ne!(loads(&preview), run);
        if tokens.is_none() {
            assert_eq!(moved(&shown(&model)), moved(&preview));
        }
    }
}

#[test]
fn hash_mod_n_cannot_be_used_and_acting_ends_a_preview() {
    let mut model = filled(50);
    let (run, saved) = (shown(&model), model.saved_run());
    let choice = KeysChoice { is_modulo: true, nodes: Some(7), ..KeysChoice::default() };
    update(&mut model, ViewMsg::ChooseKeys(choice));
    update(&mut model, ClusterMsg::UsePreview);
    assert_eq!(model.saved_run(), saved);
    update(&mut model, ViewMsg::ChooseKeys(choice));
    update(&mut model, ClusterMsg::Crash(0));
    assert_eq!(shown(&model).bars, run.bars);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(shown(&model), run);
}

#[test]
fn one_undo_takes_back_used_previews() {
    let mut model = filled(30);
    update(&mut model, ClusterMsg::Crash(2));
    let saved = model.saved_run();
    for tokens in [Some(4), Some(8)] {
        update(&mut model, ViewMsg::ChooseKeys(KeysChoice { tokens, ..KeysChoice::default() }));
        update(&mut model, ClusterMsg::UsePreview);
        assert_ne!(model.saved_run(), saved);
    }
    update(&mut model, BranchMsg::Undo);
    assert_eq!(model.saved_run(), saved);
}

#[test]
fn previews_used_in_a_hurry_give_a_run_that_reopens() {
    let mut model = filled(60);
    for nodes in [7, 6, 6, 5, 8] {
        let choice = KeysChoice { nodes: Some(nodes), ..KeysChoice::default() };
        update(&mut model, ViewMsg::ChooseKeys(choice));
        update(&mut model, ClusterMsg::UsePreview);
        scenario::parse(&model.saved_run()).expect("a valid run");
    }
}

#[test]
fn reduced_motion_keeps_a_preview_while_it_plays() {
    let mut model = filled(60);
    update(&mut model, ClusterMsg::AddNode);
    update(
        &mut model,
        ViewMsg::ChooseKeys(KeysChoice { tokens: Some(8), ..KeysChoice::default() }),
    );
    let preview = shown(&model);
    update(&mut model, TimeMsg::Tick);
    assert_eq!(shown(&model).bars, preview.bars);
}

#[test]
fn a_link_keeps_the_preview_and_the_key() {
    let mut model = filled(60);
    let choice =
        KeysChoice { tokens: Some(64), nodes: Some(7), is_modulo: true, copies: Copies::All };
    update(&mut model, ViewMsg::ChooseKeys(choice));
    let [Request::CopyLink(link)] = &update(&mut model, FileMsg::Share)[..] else {
        panic!("no link")
    };
    let mut opened = Model::new();
    update(&mut opened, FileMsg::OpenText(link.clone()));
    assert_eq!((shown(&opened), opened.notices()), (shown(&model), &[][..]));
    update(&mut opened, FileMsg::OpenText(link.replace("tokens:64", "tokens:0")));
    assert_eq!(opened.notices().iter().filter(|it| it.text.contains("tokens:0")).count(), 1);
}

#[test]
fn wiping_every_replica_of_some_carts_is_reported_as_a_loss() {
    let mut model = filled(90);
    for (node, tone) in [(1, CardTone::Warning), (2, CardTone::Warning), (3, CardTone::Bad)] {
        update(&mut model, ClusterMsg::wipe(node));
        assert_eq!(model.depiction().headline.as_ref().map(|headline| headline.tone), Some(tone));
    }
    let (gone, depiction) = (90 - shown(&model).dots.len(), model.depiction());
    assert!(
        gone > 0
            && depiction
                .headline
                .as_ref()
                .is_some_and(|it| it.text.contains(&format!("{gone} of 90")))
    );
}

/// Checks a claim from Xu, System Design Interview, chapter 5: from ten servers to eleven, 10 keys in 11 move under hash
/// mod N, and about 1 in 11 on a ring.
#[test]
fn ten_servers_become_eleven() {
    let mut model = filled(1_000);
    let ten = KeysChoice { tokens: Some(64), nodes: Some(10), ..KeysChoice::default() };
    update(&mut model, ViewMsg::ChooseKeys(ten));
    update(&mut model, ClusterMsg::UsePreview);
    for (is_modulo, expected) in [(false, 1_000 / 11), (true, 10_000 / 11)] {
        let eleven = KeysChoice { nodes: Some(11), is_modulo, ..KeysChoice::default() };
        update(&mut model, ViewMsg::ChooseKeys(eleven));
        let count = moved(&shown(&model)).len();
        assert!(count.abs_diff(expected) <= 30, "{count} moved, not about {expected}");
    }
}

#[test]
fn a_selected_key_is_every_clients_key() {
    let mut model = filled(20);
    let key = shown(&model).dots[7].key.clone();
    update(&mut model, ViewMsg::SelectKey(key.clone()));
    assert!(model.drafts().iter().all(|draft| draft.key == key));
    assert_eq!(model.depiction().replicas.key, key);
}

#[test]
fn many_keys_have_room_at_every_size() {
    let any = KeysChoice::default();
    let choices = [
        any,
        KeysChoice { tokens: Some(64), ..any },
        KeysChoice { copies: Copies::All, nodes: Some(12), ..any },
        KeysChoice { tokens: Some(1), nodes: Some(3), ..any },
        KeysChoice { tokens: Some(256), nodes: Some(38), is_modulo: true, ..any },
    ];
    let acts = [
        json!({"join": ["storage-17"]}),
        json!({"crash": ["B", "C"]}),
        json!({"partition": [["A"], ["D"]]}),
    ];
    for (act, carts) in acts.into_iter().zip([300, 4_096, 1_000]) {
        let mut model = Model::new();
        let cluster = json!({"nodes": 6, "virtual_nodes": 2});
        update(&mut model, FileMsg::OpenText(file(1, &cluster, &[json!({"fill": carts}), act])));
        update(&mut model, TimeMsg::JumpToEnd);
        update(&mut model, ViewMsg::ShowView(StageView::Keys));
        for (&(size, is_large, needs), choice) in
            STAGES.iter().flat_map(|it| choices.map(|choice| (it, choice)))
        {
            update(&mut model, ViewMsg::FitStage(size, needs));
            update(&mut model, ViewMsg::Enlarge(is_large));
            update(&mut model, ViewMsg::ChooseKeys(choice));
            assert_eq!(shown(&model).dots.len(), carts);
            assert_eq!(
                faults(&model.depiction().stage),
                [""; 0],
                "{carts} carts on {size:?}, {choice:?}"
            );
        }
    }
}

/// Checks that moving the tokens slider keeps every shape at its position in the list. The page matches shapes by position,
/// and rebuilds those that shift.
#[test]
fn the_tokens_slider_shifts_no_shape() {
    let history = played(&file(42, &json!({"nodes": 4}), &[json!({"fill": 400})]));
    let hues = |tokens| {
        let drawing = drawing(&history, KeysChoice { tokens, ..KeysChoice::default() });
        Vec::from_iter(drawing.below.iter().map(|shape| shape.hue))
    };
    for tokens in [2, 3, 8, 64, 256] {
        assert_eq!(hues(Some(tokens)), hues(None), "{tokens} tokens");
    }
}
