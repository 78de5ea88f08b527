//! Compares every view's marks with the trace and the nodes' stores, over seeded random runs and stage sizes.

mod joins;
mod proofs;
mod runs;
mod sequence;
mod shape;
mod stills;
mod tokens;
mod truth;
mod views;
mod wide;

use crate::depiction::{
    Mark, NodeLook, NodeStatus, Piece, Size, Stage, StageNeeds, StageView, Subject,
};
use crate::effort;
use crate::projection::{DepictionCache, Selection, View};
use crate::scenario;
use crate::sim::history::{Cursor, History};
use runs::Dice;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::rc::Rc;

const KEY: &str = "cart";

fn play(file: &Value) -> History {
    let scenario =
        scenario::parse(&file.to_string()).unwrap_or_else(|error| panic!("{error:?} in {file}"));
    let mut history = scenario::play(&scenario).history;
    history.seek(history.edge());
    history
}

fn stage_of(cache: &mut DepictionCache, history: &History, selection: &Selection) -> Stage {
    cache.stage(&View { history, time: history.world().now(), selection })
}

/// Returns a selection with a random stage size: that of a phone, a laptop or a projector, or any size in between.
fn selection(dice: &mut Dice) -> Selection {
    let usual = [
        (390, 411),
        (360, 307),
        (360, 213),
        (431, 253),
        (390, 320),
        (728, 424),
        (1096, 676),
        (934, 574),
    ];
    let any = (360 + dice.below(900), 213 + dice.below(600));
    let (width, height) = usual.get(dice.below(12)).copied().unwrap_or(any);
    let is_large = (width, height) == (934, 574);
    let [width, height] = [width, height].map(|it| i32::try_from(10 * it).unwrap());
    let needs =
        StageNeeds { controls: width >= 7_000, least_letters: if is_large { 189 } else { 0 } };
    Selection {
        key: KEY.into(),
        stage: Size { width, height },
        is_large,
        needs,
        ..Selection::default()
    }
}

/// Returns the inputs that decide where the nodes' discs go. While they stay the same, the discs must not move.
fn placement(history: &History, stage: &Stage) -> impl PartialEq + use<> {
    let holds = |node: usize| {
        stage.nodes[node].replica.is_some() || truth::holds_a_copy(history.world(), node)
    };
    let follows_holders = stage.nodes.len() > 12 || !stage.is_ring;
    let holders: Vec<bool> =
        (0..stage.nodes.len()).map(|node| follows_holders && holds(node)).collect();
    // Many siblings make the graph above the nodes higher.
    let siblings = if stage.view == StageView::Versions {
        stage.drawing.buttons.iter().map(|it| Rc::clone(&it.label)).collect()
    } else {
        Vec::new()
    };
    let pair = stage.drawing.trees.as_ref().map(|it| it.pair);
    (
        Rc::clone(&history.world().cluster().view.ring),
        holders,
        if siblings.len() > 2 { siblings } else { Vec::new() },
        pair,
    )
}

/// The results of checking many runs' pictures: the defects found, and how often each kind of moment was checked.
#[derive(Default)]
struct Survey {
    faults: BTreeMap<String, Vec<String>>,
    seen: [u64; 4],
}

impl Survey {
    fn check(&mut self, history: &mut History, selection: &Selection, run: &str) {
        let mut cache = DepictionCache::default();
        let mut before = None;
        let mut first_steps = BTreeMap::new();
        let steps = if selection.view == StageView::Ring { 60 } else { 24 };
        for step in (0..=history.edge().0).step_by(1 + history.edge().0 as usize / steps) {
            history.seek(Cursor(step));
            let stage = stage_of(&mut cache, history, selection);
            let mut faults = [truth::faults(history, &stage), shape::faults(&stage)].concat();
            let now =
                (placement(history, &stage), Vec::from_iter(stage.nodes.iter().map(|it| it.area)));
            if before.is_some_and(|(placement, discs)| now.0 == placement && now.1 != discs) {
                faults.push("a disc moved");
            }
            before = Some(now);
            for fault in faults {
                first_steps.entry(fault).or_insert(step);
            }
            let cases = [
                !truth::counted(&stage).is_empty(),
                stage
                    .pieces
                    .nodes
                    .iter()
                    .any(|it| it[0].subject == Subject::Disc(NodeLook::StandIn)),
                stage.is_partitioned,
                stage.nodes.iter().any(|it| it.holds.len() == 2),
            ];
            self.seen
                .iter_mut()
                .zip(cases)
                .for_each(|(count, is_case)| *count += u64::from(is_case));
        }
        for (fault, step) in first_steps {
            let place = format!(
                "step {step} on {} x {} of {run}",
                selection.stage.width / 10,
                selection.stage.height / 10
            );
            self.faults.entry(format!("{:?}: {fault}", selection.view)).or_default().push(place);
        }
    }
}

#[test]
fn the_marks_agree_with_the_trace_in_random_runs() {
    use StageView::{Gossip, Keys, Load, Quorum, Repair, Ring, Versions};
    let seeds = if effort::is_thorough() { 600 } else { effort::small_or(1, 150) };
    let mut survey = Survey::default();
    for seed in 0..seeds {
        let mut dice = Dice::new(seed);
        let mut file = runs::file(&mut dice);
        let mut history = play(&file);
        let selection = selection(&mut dice);
        let name = |file: &Value| format!("seed {seed}, {}", file["cluster"]);
        let other = [Keys, Repair, Gossip, Load, StageView::History][dice.below(5)];
        for view in [Ring, Quorum, Versions, other] {
            survey.check(&mut history, &Selection { view, ..selection.clone() }, &name(&file));
        }
        if let Some(cluster) = runs::without_ring(&mut dice, &file["cluster"]) {
            file["cluster"] = cluster;
            survey.check(&mut play(&file), &selection, &name(&file));
        }
    }
    let Survey { faults, seen } = survey;
    assert!(faults.is_empty(), "{faults:#?}");
    assert!(
        effort::is_small() || seen.iter().all(|count| *count > 2 * seeds),
        "the runs are too tame: {seen:?}"
    );
}

/// Plays a script on six evenly spaced nodes. B, C and D are the cart's replicas.
fn six_nodes(script: Value) -> (History, Stage) {
    let cluster = json!({"preset": "dynamo", "nodes": 6, "ring": {"from": 0, "to": 119}, "positions": {KEY: 10}});
    at_end(
        &json!({"version": 1, "cluster": cluster, "clients": ["Alice", "Bob"], "script": script}),
    )
}

fn at_end(file: &Value) -> (History, Stage) {
    let history = play(file);
    let stage = stage_of(
        &mut DepictionCache::default(),
        &history,
        &Selection { key: KEY.into(), ..Selection::default() },
    );
    (history, stage)
}

fn put(via: &str, items: &[&str]) -> Value {
    json!({"put": {"client": "Alice", "key": KEY, "value": items, "via": via}})
}

fn with_subject(pieces: &[Piece], at: usize, subject: Subject) -> Rc<[Piece]> {
    let mut pieces = pieces.to_vec();
    pieces[at].subject = subject;
    pieces.into()
}

#[test]
fn planted_faults_are_found() {
    let split = json!({"partition": [["A", "B", "C", "Bob"], ["D", "E", "F", "Alice"]]});
    let (history, stage) = six_nodes(json!([split, put("D", &["milk"]), {"advance": "400ms"}]));
    assert_eq!(truth::faults(&history, &stage), [""; 0]);

    let mut wrong = stage.clone();
    Rc::make_mut(&mut wrong.pieces).hub =
        with_subject(&stage.pieces.hub, 2, Subject::Slot { row: 0, node: Some(1) });
    assert_eq!(truth::faults(&history, &wrong), [truth::WRONG_SLOT]);

    let mut wrong = stage.clone();
    Rc::make_mut(&mut wrong.groups).iter_mut().for_each(|ground| ground.number = 3 - ground.number);
    assert_eq!(truth::faults(&history, &wrong), [truth::WRONG_SIDE]);

    let mut wrong = stage.clone();
    Rc::make_mut(&mut wrong.pieces).nodes[4] =
        with_subject(&stage.pieces.nodes[4], 0, Subject::Disc(NodeLook::Plain));
    assert_eq!(truth::faults(&history, &wrong), [truth::UNMARKED_STAND_IN]);
}

#[test]
fn a_stand_in_behind_a_dead_one_is_marked_although_a_get_leaves_it_no_copy() {
    let get = json!({"get": {"client": "Bob", "key": KEY, "via": "B"}});
    let (_, stage) = six_nodes(json!([{"crash": ["C", "D", "E"]}, get, {"advance": "400ms"}]));
    assert_eq!(stage.pieces.nodes[4][0].subject, Subject::Disc(NodeLook::Down));
    assert_eq!(stage.pieces.nodes[5][0].subject, Subject::Disc(NodeLook::StandIn));
}

#[test]
fn a_dead_nodes_copy_is_old_only_if_another_replaces_it() {
    let wait = json!({"advance": "400ms"});
    let (_, stage) = six_nodes(
        json!([put("B", &["milk"]), wait, {"crash": ["B"]}, put("C", &["milk", "eggs"]), wait, {"crash": ["C", "D", "E"]}]),
    );
    let is_old = |node: usize| {
        stage.pieces.nodes[node]
            .iter()
            .any(|it| matches!(it.subject, Subject::Cart { is_old: true, .. }))
    };
    assert_eq!([1, 2, 3, 4].map(is_old), [true, false, false, false]);
}

#[test]
fn a_later_crash_leaves_a_refusals_count_alone() {
    let cluster = json!({"preset": "cassandra", "nodes": 3, "quorum": {"n": 3, "r": 1, "w": 3}});
    let script = json!([{"crash": ["C"]}, put("A", &["milk"]), {"crash": ["B"]}]);
    let history = play(
        &json!({"version": 1, "cluster": cluster, "network": "manual", "clients": ["Alice"], "script": script}),
    );
    let selection = Selection { key: KEY.into(), request: Some(0), ..Selection::default() };
    let stage = stage_of(&mut DepictionCache::default(), &history, &selection);
    assert_eq!(stage.nodes[0].status, Some(NodeStatus::Refused { needed: 3, up: Some(2) }));
}

#[test]
fn an_old_copy_of_the_same_cart_shows_its_clock() {
    let wait = json!({"advance": "400ms"});
    let (_, stage) =
        six_nodes(json!([put("B", &["milk"]), wait, {"crash": ["C"]}, put("B", &["milk"]), wait]));
    for (node, clock) in [(1, "B:2"), (2, "B:1 · old")] {
        let mut marks = stage.nodes[node].marks.iter();
        assert!(
            marks.any(|it| matches!(it, Mark::Text(label) if *label.text == *clock)),
            "{clock}"
        );
    }
}
