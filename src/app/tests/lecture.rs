//! Checks that each demo makes a different point, and that a lecturer can leave its script and come back.

use crate::app::examples::LECTURE;
use crate::app::visit::WatchedVisit;
use crate::app::{BranchMsg, ClientMsg, ClusterMsg, FileMsg, Model, Msg, TimeMsg, ViewMsg, update};
use crate::depiction::{
    End, Hue, Mark, ReplicaAnswer, RequestOutcome, Size, StageNeeds, StageView,
};
use crate::dynamo::message::Outcome;
use crate::effort;
use crate::sim::ledger::Ledger;
use crate::text::page::gossip;
use crate::text::page::workbench::split;
use std::collections::BTreeMap;

pub(super) fn open(model: &mut Model, link: String) {
    update(model, FileMsg::OpenText(link));
    while model.run().is_opening() {
        update(model, TimeMsg::Frame(0));
    }
}

/// Opens the lecture scene `number` and skips to the end of its first `cues` cues. A cue is the part that one press plays.
pub(super) fn after_cues(number: usize, cues: usize) -> Model {
    let mut model = Model::new();
    open(&mut model, format!("example={}", LECTURE[number].example.name));
    for _ in 0..2 * cues {
        update(&mut model, TimeMsg::Cue);
    }
    model
}

#[test]
fn any_what_if_leads_back_to_where_the_demo_was() {
    let what_ifs: [Msg; 4] = [
        ClusterMsg::CutOff(vec![0]).into(),
        BranchMsg::Undo.into(),
        FileMsg::ChoosePreset("riak").into(),
        FileMsg::StartOver.into(),
    ];
    let place = |model: &Model| (model.run().cues().lecture(), model.time(), model.saved_run());
    for (number, demo) in effort::thinned(LECTURE.iter().enumerate(), 40) {
        for cues in 0..=demo.labels.len() {
            // Each stop tries two of them, in turn.
            for what_if in what_ifs.iter().skip((number + cues) % 2).step_by(2) {
                let mut model = after_cues(number, cues);
                let before = place(&model);
                assert_eq!(model.way_back(), None);
                update(&mut model, what_if.clone());
                update(&mut model, TimeMsg::Tick);
                if let Some(bookmark) = model.way_back() {
                    open(&mut model, bookmark.link());
                }
                assert_eq!(place(&model), before, "demo {number}, {cues} cues, {what_if:?}");
                assert!(model.way_back().is_none() && !model.is_moving());
            }
        }
    }
}

#[test]
fn opening_another_run_ends_the_demo() {
    let mut model = after_cues(0, 1);
    open(&mut model, "example=two-carts".to_owned());
    assert_eq!(model.way_back(), None);
}

#[test]
fn no_two_demos_open_with_the_same_point() {
    let mut points = BTreeMap::new();
    for (number, demo) in LECTURE.iter().enumerate() {
        let text = after_cues(number, 1).depiction().headline.clone().expect("a headline").text;
        assert_eq!(points.insert(split(&text).0.to_owned(), number), None, "{}", demo.example.name);
    }
}

#[test]
fn a_demo_makes_its_point_only_while_it_is_as_written() {
    for (number, demo) in LECTURE.iter().enumerate() {
        for (cue, point) in demo.points.iter().enumerate().filter(|(_, it)| it.is_some()) {
            let shows =
                |model: &Model| model.depiction().headline.as_ref().map(|it| &*it.text) == *point;
            for msg in [Msg::from(TimeMsg::StepBack), ClusterMsg::wipe(1).into()] {
                let mut model = after_cues(number, cue + 1);
                assert!(shows(&model), "demo {number}");
                update(&mut model, msg);
                assert!(!shows(&model), "demo {number}");
            }
        }
    }
}

#[test]
fn siblings_without_room_show_what_differs() {
    let mut model = after_cues(demo_named("vector-clocks"), 1);
    let projector = StageNeeds { controls: true, least_letters: 189 };
    for (width, height, needs, expected) in [
        (9_600, 5_320, projector, ["milk, tea, eggs", "milk, tea, jam"]),
        (3_600, 2_600, StageNeeds::default(), ["+eggs", "+jam"]),
    ] {
        update(&mut model, ViewMsg::Enlarge(needs == projector));
        update(&mut model, ViewMsg::FitStage(Size { width, height }, needs));
        for node in model.depiction().stage.nodes.iter() {
            let shows = |text: &str| {
                node.marks.iter().any(|mark| matches!(mark, Mark::Text(it) if &*it.text == text))
            };
            assert!(expected.into_iter().all(shows), "{:?}", node.marks);
        }
    }
}

pub(super) fn demo_named(name: &str) -> usize {
    LECTURE.iter().position(|demo| demo.example.name == name).expect("a demo")
}

#[test]
fn going_back_undoes_one_cue_at_a_time() {
    for (number, demo) in effort::thinned(LECTURE.iter().enumerate(), 8) {
        let mut model = after_cues(number, demo.labels.len());
        for cues in (0..demo.labels.len()).rev() {
            let link = model.run().cues().earlier_stop().expect("an earlier stop").link();
            open(&mut model, link);
            assert_eq!(model.time(), after_cues(number, cues).time(), "demo {number}");
        }
        assert_eq!(model.run().cues().earlier_stop(), None);
    }
}

#[test]
fn going_back_from_a_question_shows_the_previous_demos_end() {
    for (number, demo) in effort::thinned(LECTURE.iter().enumerate().take(LECTURE.len() - 1), 8) {
        let mut model = after_cues(number + 1, 0);
        let link = model.demo_panel().unwrap().slot.end_of_previous().unwrap();
        open(&mut model, link);
        assert_eq!(model.notices(), []);
        assert_eq!(model.demo_panel(), after_cues(number, demo.labels.len()).demo_panel());
    }
}

#[test]
fn a_new_rule_holds_for_every_request_after_the_question() {
    let number = demo_named("partition");
    let outcomes = |cues| {
        let mut model = after_cues(number, cues);
        update(&mut model, ClusterMsg::SetSloppy(false));
        update(&mut model, TimeMsg::Cue);
        update(&mut model, TimeMsg::JumpToEnd);
        Vec::from_iter(Ledger::of(model.history().trace()).iter().map(|it| it.outcome))
    };
    assert!(outcomes(0).contains(&Some(Outcome::Unknown)));
    for cues in 1..=LECTURE[number].labels.len() {
        assert_eq!(outcomes(cues), outcomes(0), "after {cues} cues");
    }
}

/// Plays the lecture scene about a partition with nodes C and D crashed, so that stand-ins still hold siblings at the end.
fn with_stand_ins(view: StageView) -> Model {
    let mut model = after_cues(demo_named("partition"), 0);
    model.resize_stage(Size { width: 9_000, height: 5_000 });
    for node in [2, 3] {
        update(&mut model, ClusterMsg::Crash(node));
    }
    update(&mut model, TimeMsg::Cue);
    update(&mut model, TimeMsg::JumpToEnd);
    update(&mut model, ViewMsg::ShowView(view));
    model
}

#[test]
fn the_versions_view_shows_the_cart_of_each_node_with_a_copy() {
    let model = with_stand_ins(StageView::Versions);
    let depiction = model.depiction();
    let holders = Vec::from_iter(depiction.stage.nodes.iter().filter(|it| !it.holds.is_empty()));
    assert!(holders.len() > 3);
    assert!(holders.iter().all(|it| {
        it.marks.iter().any(|mark| matches!(mark, Mark::Text(label) if label.role == "value"))
    }));
}

#[test]
fn the_history_colors_a_value_like_its_version() {
    let model = with_stand_ins(StageView::History);
    let depiction = model.depiction();
    let holds = with_stand_ins(StageView::Ring).depiction().stage.nodes[0].holds.clone();
    assert_eq!(holds.len(), 2);
    for held in holds {
        let says = |mark: &Mark| matches!(mark, Mark::Text(it) if it.text.ends_with(&*held.text));
        let shapes = depiction.stage.drawing.above.iter().filter(|it| it.marks.iter().any(says));
        assert_eq!(Vec::from_iter(shapes.map(|it| it.hue)), [Hue::Version(held.color.unwrap())]);
    }
}

#[test]
fn a_stale_read_is_drawn_against_the_write_that_it_missed() {
    let mut model = after_cues(demo_named("partition"), 1);
    update(&mut model, Msg::Client(1, ClientMsg::Get));
    assert!(model.notices().is_empty(), "nobody went back in time");
    update(&mut model, TimeMsg::JumpToEnd);
    update(&mut model, ViewMsg::ShowView(StageView::Quorum));
    let said = model.depiction().stage.drawing.description.clone();
    assert!(said.contains("Alice") && !said.contains("both groups"), "{said}");
}

#[test]
fn a_client_never_sees_the_cart_that_beat_its_put() {
    let model = after_cues(demo_named("fast-clock"), 1);
    assert!(model.drafts()[1].items.iter().map(|it| &**it).eq(["milk", "bread", "jam"]));
}

#[test]
fn a_demo_asks_before_it_tells() {
    for (number, demo) in LECTURE.iter().enumerate() {
        let panel = after_cues(number, 0).demo_panel().expect("a demo");
        assert!(
            panel.question.is_some_and(|it| it.ends_with('?'))
                && !panel.title.contains(demo.example.title)
        );
    }
    let said = |cues| {
        after_cues(demo_named("merging"), cues).depiction().stage.drawing.description.clone()
    };
    assert_eq!([1, 2].map(|cues| said(cues).ends_with("?.")), [true, false], "{}", said(1));
}

#[test]
fn no_view_calls_a_request_refused_that_reached_no_node() {
    use crate::text::page::history::REFUSED;
    for name in ["stale-read", "one-seat"] {
        let mut model = after_cues(demo_named(name), 0);
        let nodes = model.history().world().hosts().iter().map(|it| it.node.id().0).collect();
        update(&mut model, ClusterMsg::CutOff(nodes));
        (0..2).for_each(|_| drop(update(&mut model, TimeMsg::Cue)));
        let ledger = Ledger::of(model.history().trace());
        assert!(ledger.iter().any(|it| it.is_unsent()), "{name}");
        for view in [StageView::Ring, StageView::Quorum, StageView::Versions, StageView::History] {
            update(&mut model, ViewMsg::ShowView(view));
            let depiction = model.depiction();
            let shown = format!("{:?} {:?}", depiction.stage, depiction.headline).to_lowercase();
            assert!(!shown.contains(REFUSED), "{name} in {view:?}");
        }
    }
}

#[test]
fn a_transaction_that_timed_out_awaits_no_replica() {
    let mut model = after_cues(demo_named("one-seat"), 1);
    update(&mut model, ClusterMsg::CutOff(vec![1, 2]));
    (0..2).for_each(|_| drop(update(&mut model, TimeMsg::Cue)));
    let ledger = Ledger::of(model.history().trace());
    let mut unanswered = 0;
    for op in ledger.iter().map(|it| it.op.0) {
        model.run.selection.request = Some(op);
        model.run.refresh();
        let card = model.depiction().request.clone().expect("a card");
        let failed = card.coordinations.iter().filter(|it| it.outcome == RequestOutcome::Unknown);
        for replica in failed.flat_map(|it| &it.replicas) {
            assert_ne!(replica.answer, ReplicaAnswer::Awaited);
            unanswered += usize::from(replica.answer == ReplicaAnswer::Silent);
        }
    }
    assert!(unanswered > 0);
}

#[test]
fn watching_a_visit_leaves_the_demo_where_it_was() {
    let mut model = after_cues(demo_named("shop"), 2);
    let before = model.demo_panel().expect("a demo").state;
    let (second, _) = model.depiction().strip.as_ref().and_then(|it| it.worst).expect("a failure");
    update(&mut model, crate::app::VisitMsg::Watch(second));
    assert!(WatchedVisit::of(model.run()).is_some());
    assert_eq!(model.demo_panel().expect("a demo").state, before);
}

#[test]
fn a_node_without_a_majority_wears_no_crown() {
    let mut model = Model::new();
    open(&mut model, "preset=dynamodb&nodes=3".to_owned());
    let crowned = |model: &Model| {
        Vec::from_iter(
            model.depiction().stage.nodes.iter().filter(|it| it.role.leads).map(|it| it.id),
        )
    };
    let leader = crowned(&model);
    let alone = (leader[0] + 1) % 3;
    let sides = [
        vec![End::Node(alone), End::Client(1)],
        [leader[0], (alone + 1) % 3].map(End::Node).to_vec(),
    ];
    update(&mut model, ClusterMsg::Partition { groups: sides.to_vec(), one_way: false });
    for client in [1, 1, 0] {
        update(&mut model, Msg::Client(client, ClientMsg::Put));
        update(&mut model, TimeMsg::JumpToEnd);
        assert_eq!(crowned(&model), leader);
    }
}

#[test]
fn a_follower_in_the_second_row_has_an_arrow() {
    let mut model = Model::new();
    model.resize_stage(Size { width: 4_000, height: 5_000 });
    open(&mut model, "preset=mysql&nodes=8".to_owned());
    let stage = &model.depiction().stage;
    assert!(stage.nodes[7].area.top > stage.nodes[1].area.bottom());
    assert_eq!(stage.drawing.below.iter().filter(|it| !it.marks.is_empty()).count(), 7);
}

#[test]
fn a_node_that_was_told_of_a_failure_never_gave_up_waiting() {
    let mut model = after_cues(demo_named("write-all"), 1);
    update(&mut model, ViewMsg::ShowView(StageView::Gossip));
    let says = |text: &str| super::focus::labels(&model).iter().any(|it| *it.text == *text);
    assert!(gossip::WAS_TOLD.into_iter().any(says) && !says(gossip::GAVE_UP));
}

#[test]
fn a_partitions_tag_never_stands_among_the_nodes_of_one_side() {
    for width in (6_000..=10_000).step_by(500) {
        let mut model = Model::new();
        model.resize_stage(Size { width, height: 5_000 });
        let script = r#"[{"partition": [["A"], ["B", "C", "D", "E", "F", "Alice", "Bob"]]}, {"promote": {"node": "B", "fence": false}}]"#;
        let cluster = r#"{"preset": "mysql", "nodes": 6}"#;
        let clients = r#"["Alice", "Bob"]"#;
        open(
            &mut model,
            format!(
                r#"{{"version": 1, "cluster": {cluster}, "clients": {clients}, "script": {script}}}"#
            ),
        );
        update(&mut model, TimeMsg::JumpToEnd);
        let stage = &model.depiction().stage;
        assert_ne!(stage.nodes[0].group, stage.nodes[1].group);
        let Some(tag) = stage.partition_tag.as_ref().map(|it| it.area.middle()) else { continue };
        let row = stage.nodes.iter().map(|it| it.area.top).filter(|top| *top > tag.y).min();
        assert!(row.is_none_or(|top| top >= stage.nodes[0].area.top), "{width}");
    }
}

#[test]
fn a_hint_that_would_lose_keeps_no_delete_alive() {
    let lost = |dead: &[u16]| {
        let mut model = after_cues(demo_named("fast-clock"), 1);
        dead.iter().for_each(|node| drop(update(&mut model, ClusterMsg::Crash(*node))));
        update(&mut model, Msg::Client(1, ClientMsg::Delete));
        for _ in 0..200 {
            update(&mut model, TimeMsg::Frame(100_000));
        }
        model.depiction().versions.lost.len()
    };
    assert_eq!([lost(&[]), lost(&[2])], [2, 2]);
}
