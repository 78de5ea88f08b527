//! Spot-checks that labels match the state of the run.

use crate::app::lessons::lesson_mode;
use crate::app::tests::run_forks;
use crate::app::{
    ClientMsg, ClusterMsg, FileMsg, LessonFile, LessonMsg, Model, Msg, TimeMsg, ViewMsg, WhyMsg,
    update,
};
use crate::depiction::{End, LessonPart, Mark, Size, StageView};
use crate::dynamo::paxos::Phase;
use crate::dynamo::policy::QuorumMode::{Sloppy, Strict};
use crate::dynamo::policy::{Knob, KnobValue};
use crate::sim::world::Health;
use crate::text::page::{self, conditions, lesson, workbench};

fn in_lesson(name: &str, text: &str, step: usize) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(format!("lesson={name}&step={step}")));
    update(&mut model, LessonMsg::Fetched(LessonFile::Lesson(name.into()), Some(text.to_owned())));
    assert!(model.is_in_lesson());
    model
}

fn explain_stage(model: &mut Model) {
    update(model, WhyMsg::AskAboutStage);
    run_forks(model);
}

#[test]
fn the_quorum_mode_is_the_one_in_effect() {
    let mut model = Model::new();
    for (preset, mode) in [("cassandra", Some(Strict)), ("mysql", None), ("dynamo", Some(Sloppy))] {
        update(&mut model, FileMsg::ChoosePreset(preset));
        assert_eq!(model.system().mode, mode, "{preset}");
    }
    update(&mut model, ClusterMsg::SetKnob(Knob::HintedHandoff, KnobValue::Flag(false)));
    assert_eq!(model.system().mode, Some(Strict));
}

#[test]
fn a_preset_describes_only_a_cluster_with_its_rules() {
    for (link, is_described) in [
        ("preset=dynamo&n=3&r=1&w=1", true),
        ("preset=dynamo&sloppy=off", false),
        ("preset=riak&sloppy=off", false),
        ("preset=cassandra", true),
    ] {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(link.to_owned()));
        let about = page::preset(model.system().preset).1;
        assert_eq!(workbench::cluster(&model.system()).contains(about), is_described, "{link}");
    }
}

#[test]
fn a_lesson_shows_the_quorum_mode_once_it_has_named_it() {
    let cap =
        |step| lesson_mode(in_lesson("cap", include_str!("../../../lessons/cap.json"), step).run());
    assert_eq!([2, 3, 5].map(cap), [Some(Strict), Some(Sloppy), Some(Strict)]);
    let early = in_lesson("quorum", include_str!("../../../lessons/quorum.json"), 4);
    assert_eq!(lesson_mode(early.run()), None);
}

#[test]
fn an_accepted_proposal_is_marked_on_a_phone_too() {
    let mut model = in_lesson("paxos", include_str!("../../../lessons/paxos.json"), 3);
    update(&mut model, LessonMsg::Onward);
    update(&mut model, TimeMsg::JumpToEnd);
    let short = conditions::done(Phase::Propose);
    let marked = [(1_040, 720), (390, 420)].map(|(width, height)| {
        model.resize_stage(Size { width: width * 10, height: height * 10 });
        let is_note = |mark: &&Mark| matches!(mark, Mark::Text(it) if it.text.starts_with(short));
        model.depiction().stage.drawing.marks().filter(is_note).count()
    });
    assert!(marked[0] > 0 && marked[0] == marked[1], "{marked:?}");
}

#[test]
fn a_lesson_explains_only_its_own_result() {
    let answer = |model: &mut Model| {
        update(model, LessonMsg::Choose(0));
        update(model, LessonMsg::Onward);
        update(model, LessonMsg::Onward);
        let LessonPart::Reveals(told) = &model.lesson().expect("a lesson").card.part else {
            panic!("no result");
        };
        (told.was.clone(), told.after.as_deref() == Some(lesson::OFF_SCRIPT))
    };
    let cap = || in_lesson("cap", include_str!("../../../lessons/cap.json"), 1);
    let own = answer(&mut cap());
    // B is one of Alice's two replicas, and E has no copy.
    for (node, changes_result) in [(1, true), (4, false)] {
        let mut model = cap();
        update(&mut model, ClusterMsg::Crash(node));
        let (was, is_off_script) = answer(&mut model);
        assert_eq!((was != own.0, is_off_script), (changes_result, changes_result));
        update(&mut model, LessonMsg::Again);
        assert_eq!(answer(&mut model), own);
    }

    let mut model = cap();
    update(&mut model, ClusterMsg::Crash(1));
    answer(&mut model);
    update(&mut model, LessonMsg::Onward);
    update(&mut model, LessonMsg::Again);
    assert!(model.history().world().hosts().iter().all(|host| host.health == Health::Up));
}

#[test]
fn every_view_knows_of_a_partition() {
    let mut model = Model::new();
    update(&mut model, ClusterMsg::CutOff(vec![0]));
    for view in [StageView::Ring, StageView::Quorum, StageView::Keys, StageView::Load] {
        model.run.show_view(view);
        model.run.refresh();
        assert!(model.depiction().stage.is_partitioned, "{view:?}");
    }
}

#[test]
fn no_node_is_called_a_stand_in_for_work_from_before_a_join() {
    let model = in_lesson("hot-cart", include_str!("../../../lessons/hot-cart.json"), 3);
    let load = crate::projection::load::load(model.history());
    assert!(load.nodes.iter().any(|node| node.is_full));
    assert!(load.nodes.iter().all(|node| !node.is_hot));
}

#[test]
fn an_explanation_draws_only_messages_that_were_tried() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("preset=dynamo&nodes=5&sloppy=off".to_owned()));
    update(&mut model, Msg::Client(0, ClientMsg::ChooseCoordinator(Some(3))));
    for msg in
        [ClusterMsg::Crash(1).into(), ClusterMsg::Crash(2).into(), Msg::Client(0, ClientMsg::Put)]
    {
        update(&mut model, msg);
    }
    update(&mut model, TimeMsg::JumpToEnd);
    explain_stage(&mut model);
    let panel = model.run().overlays().why().expect("an explanation");
    let senders = panel.light.story.iter().filter(|it| it.to == End::Node(2)).map(|it| it.from);
    assert_eq!(Vec::from_iter(senders), [End::Node(3)]);
}

#[test]
fn a_fork_merges_only_after_the_read_of_the_siblings() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("preset=riak&nodes=5".to_owned()));
    let groups = vec![
        vec![End::Node(0), End::Node(1), End::Node(4), End::Client(0)],
        vec![End::Node(2), End::Node(3), End::Client(1)],
    ];
    for msg in [
        ClusterMsg::Partition { groups, one_way: false }.into(),
        Msg::Client(0, ClientMsg::Put),
        Msg::Client(1, ClientMsg::Put),
        ClusterMsg::heal().into(),
        Msg::Client(0, ClientMsg::Get),
        Msg::Client(0, ClientMsg::Merge(crate::app::MergeChoice::Union)),
    ] {
        update(&mut model, msg);
        update(&mut model, TimeMsg::JumpToEnd);
    }
    explain_stage(&mut model);
    let panel = model.run().overlays().why().expect("an explanation");
    let lead = panel.lead.as_deref().expect("a lead");
    assert!(!lead.contains("partition"), "{lead}");
}
