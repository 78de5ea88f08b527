//! The Load view, its controls and its plot, and what the page says under overload.

use crate::app::tests::run_forks;
use crate::app::{
    BranchMsg, ClientMsg, CompareMsg, FileMsg, LoadMsg, Model, Msg, ReplayMsg, ShopMsg, TimeMsg,
    ViewMsg, VisitMsg, WhyMsg, update,
};
use crate::check::leader_replay::LeaderReplay;
use crate::check::why::{Fact, Inquiry, Question};
use crate::depiction::{Bottleneck, Focus, Mark, Size, StageView};
use crate::dynamo::ids::OpId;
use crate::dynamo::policy::{Knob, KnobValue};
use crate::limits::RUN_BYTES_MAX;
use crate::projection::load::{load, scored};
use crate::sim::traffic::{Closing, Shop, Totals, Traffic};
use crate::time::SimDuration;

pub(super) fn pass(model: &mut Model, ms: u64) {
    update(model, TimeMsg::LetPass(SimDuration::from_ms(ms)));
    while model.run.playback.fast_forward_end().is_some() && !model.run.playback.is_paused() {
        update(model, TimeMsg::Frame(16_000));
    }
}

pub(super) fn visits(visits_per_second: u16, hot_percent: u8) -> Msg {
    ShopMsg::Open(Traffic { visits_per_second, keys: 1_000, hot_percent, ..Traffic::default() })
        .into()
}

/// Returns a cluster of six evenly spaced nodes, shown in the Load view.
fn begun(preset: &'static str) -> Model {
    let mut model = Model::new();
    let cluster =
        format!(r#"{{"preset": "{preset}", "nodes": 6, "ring": {{"from": 0, "to": 359}}}}"#);
    let file = format!(r#"{{"version": 1, "clients": ["Alice"], "cluster": {cluster}}}"#);
    update(&mut model, FileMsg::OpenText(file.as_str().into()));
    update(&mut model, ViewMsg::ShowView(StageView::Load));
    assert!(!model.document().offers_load());
    update(&mut model, LoadMsg::Begin);
    model
}

fn shop(model: &Model) -> &Shop {
    model.history().world().shop().expect("a shop")
}

fn bottleneck(model: &Model) -> Option<Bottleneck> {
    load(model.history()).bottleneck
}

fn headline(model: &Model) -> String {
    model.depiction().headline.as_ref().expect("a headline").text.to_string()
}

#[test]
fn one_click_gives_busy_nodes_and_each_control_has_its_bottleneck() {
    let mut model = begun("dynamo");
    pass(&mut model, 3_100);
    assert!(
        matches!(bottleneck(&model), Some(Bottleneck::None { .. }))
            && model.document().offers_load()
    );
    update(&mut model, LoadMsg::ToggleSlow(1));
    assert_eq!(bottleneck(&model), None, "nothing is known right after a change");
    update(&mut model, visits(20, 0));
    pass(&mut model, 4_000);
    assert!(matches!(bottleneck(&model), Some(Bottleneck::Slow(nodes)) if nodes.len() == 1));
    update(&mut model, LoadMsg::ToggleSlow(1));
    pass(&mut model, 2_000);
    update(&mut model, visits(45, 50));
    pass(&mut model, 4_000);
    assert!(matches!(bottleneck(&model), Some(Bottleneck::HotCart(_))), "{}", headline(&model));
}

/// The overload lasts five seconds. Set `OVERLOAD_SECONDS=600` for a ten-minute overload.
#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_cluster_recovers_from_twice_its_ceiling() {
    let seconds = std::env::var("OVERLOAD_SECONDS").map_or(5, |it| it.parse().expect("seconds"));
    let only = std::env::var("OVERLOAD_PRESET").ok();
    let ceilings =
        [("dynamo", 67), ("riak", 67), ("cassandra", 86), ("dynamodb", 120), ("mysql", 75)];
    for (preset, ceiling) in
        ceilings.into_iter().filter(|it| only.as_ref().is_none_or(|only| only == it.0))
    {
        let mut model = begun(preset);
        update(&mut model, visits(2 * ceiling, 0));
        pass(&mut model, seconds * 1_000);
        assert!(model.history().bytes() <= RUN_BYTES_MAX && !model.history().is_full(), "{preset}");
        assert!(model.history().world().hosts().iter().all(|host| host.jobs.waiting() <= 25));
        println!("{preset}: {} MB. {}", model.history().bytes() >> 20, headline(&model));
        match shop(&model).closed() {
            None => assert!(load(model.history()).is_overloaded(), "{preset}"),
            Some((_, why)) => {
                assert!(
                    why == Closing::Backlog && headline(&model).contains("hints"),
                    "{preset}: {why:?}"
                );
                pass(&mut model, 60_000);
            }
        }
        update(&mut model, visits(ceiling / 2, 0));
        pass(&mut model, 9_000);
        let seconds = shop(&model).seconds();
        let Totals { visits, saved, .. } =
            Totals::of(&seconds[seconds.len() - 5..seconds.len() - 2]);
        println!("{preset}: {}", headline(&model));
        assert!(shop(&model).is_open() && saved == visits, "{preset}: {saved} of {visits}");
    }
}

#[test]
fn a_short_time_out_keeps_the_cluster_full_and_the_page_blames_retries() {
    for (ms, stays_full) in [(60, true), (400, false)] {
        let mut model = begun("dynamo");
        let timeout = KnobValue::Duration(Some(SimDuration::from_ms(ms)));
        update(&mut model, crate::app::ClusterMsg::SetKnob(Knob::ReplicaTimeout, timeout));
        update(&mut model, visits(100, 0));
        pass(&mut model, 3_000);
        update(&mut model, visits(45, 0));
        pass(&mut model, 15_000);
        let is_blamed =
            matches!(bottleneck(&model), Some(Bottleneck::Retries { each: 11.., usual: 9 }));
        assert_eq!((is_blamed, headline(&model).contains("Retries")), (stays_full, stays_full));
    }
}

fn names_a_queue(inquiry: &Inquiry) -> bool {
    let mut steps = inquiry.steps().expect("steps").iter();
    steps.any(|step| matches!(step.fact, Fact::Queue { waiting: 5.., .. }))
}

#[test]
fn the_log_and_why_show_the_waiting() {
    for preset in ["dynamo", "mysql"] {
        let mut model = begun(preset);
        update(&mut model, visits(200, 0));
        pass(&mut model, 2_500);
        update(&mut model, Msg::Client(0, ClientMsg::AddItem("milk".into())));
        update(&mut model, Msg::Client(0, ClientMsg::Put));
        pass(&mut model, 2_500);
        let inquiry = Inquiry::explain(model.history(), model.time(), Question::Reply(OpId(0)));
        assert!(names_a_queue(&inquiry.expect("an answer")), "{preset}");
        assert!(model.depiction().account.iter().any(|line| line.text.contains("jobs waiting")));
        // A failed visit has the same cause.
        update(&mut model, VisitMsg::Watch(2));
        update(&mut model, TimeMsg::JumpToEnd);
        update(&mut model, WhyMsg::AskAboutStage);
        run_forks(&mut model);
        assert!(
            format!("{:?}", model.run().overlays().why()).contains("jobs waiting"),
            "{preset}: {:?}",
            model.run().overlays().why()
        );
    }
}

#[test]
fn the_timeline_marks_the_lanes_of_the_nodes_that_had_a_job() {
    let mut model = Model::new();
    update(&mut model, LoadMsg::SetCapacity(Some(100)));
    update(&mut model, Msg::Client(0, ClientMsg::Get));
    update(&mut model, TimeMsg::JumpToEnd);
    let lanes = &model.depiction().timeline.lanes;
    assert_eq!(lanes.iter().filter(|lane| !lane.waits.is_empty()).count(), 3);
}

#[test]
fn a_replay_on_mysql_and_a_lessons_replay_put_the_same_load_on_one_leader() {
    let mut model = begun("dynamo");
    update(&mut model, visits(100, 0));
    pass(&mut model, 3_500);
    let mut leader_replay = LeaderReplay::new(model.history());
    leader_replay.follow(model.history(), model.time());
    leader_replay.follow(model.history(), crate::time::SimTime(1));
    let followed = load(leader_replay.follow(model.history(), model.history().world().now()));
    update(&mut model, ReplayMsg::On("mysql"));
    run_forks(&mut model);
    let replayed =
        load(&model.run.overlays.other_system.as_ref().expect("a replay").sides.runs[1].history);
    for side in [&followed, &replayed] {
        assert!(side.has_leader && side.is_overloaded());
        assert_eq!((side.capacity, side.visits[0]), (Some(100), 300));
        assert!(side.nodes.iter().all(|node| node.writes > 2 * node.reads), "{side:?}");
    }
    let stages = &model.run().overlays().comparison().expect("two stages").stages;
    assert!(stages.iter().all(|(stage, _)| stage.view == StageView::Load));
}

#[test]
fn the_plot_fits_every_stage_and_a_point_starts_its_run() {
    let mut model = begun("dynamo");
    // A fifth of the usual capacity takes a fifth of the time.
    update(&mut model, LoadMsg::SetCapacity(Some(20)));
    pass(&mut model, 2_100);
    update(&mut model, LoadMsg::Measure);
    let mut slices = 0;
    while model.run().is_measuring() {
        update(&mut model, CompareMsg::Work);
        slices += 1;
    }
    assert!(slices > 10);
    for (width, height) in [(1_090, 520), (720, 300), (390, 300), (560, 190), (320, 240)] {
        model.resize_stage(Size { width: width * 10, height: height * 10 });
        let stage = model.depiction().stage.clone();
        let texts = stage
            .drawing
            .marks()
            .filter_map(|it| if let Mark::Text(it) = it { Some(it) } else { None });
        let mut taken: Vec<_> = stage.nodes.iter().map(|node| node.area).collect();
        for label in texts {
            let is_inside = label.area.left >= 0
                && label.area.right() <= width * 10
                && label.area.bottom() <= stage.size.height;
            assert!(
                is_inside && taken.iter().all(|it| !it.meets(label.area)),
                "{width}: {label:?}"
            );
            taken.push(label.area);
        }
        assert!(stage.drawing.buttons.len() >= 4);
    }
    let rate = model.run.load.measurement.as_ref().expect("a plot").scaling.rates[7];
    update(&mut model, LoadMsg::RunPoint(7));
    let world = model.history().world();
    assert_eq!((model.header().preset, world.hosts().len()), ("mysql", 12));
    assert_eq!(
        (shop(&model).traffic().visits_per_second, world.cluster().policy.capacity),
        (rate, Some(20))
    );
    assert!(model.run.load.measurement.is_some());
    update(&mut model, BranchMsg::Undo);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(model.header().preset, "dynamo");
}

#[test]
fn a_lessons_bars_fill_with_the_first_visits() {
    let mut model = begun("dynamo");
    update(&mut model, ShopMsg::Close);
    pass(&mut model, 4_900);
    update(&mut model, visits(40, 0));
    for _ in 0..4 {
        pass(&mut model, 400);
        let nodes = scored(model.history(), &Focus::default()).nodes;
        // 40 visits make 360 jobs a second, and six nodes can do 600.
        let busy = nodes.iter().map(|node| node.busy()).sum::<u32>() / 6;
        assert!((350..=800).contains(&busy), "{busy} at {:?}", model.time());
    }
}
