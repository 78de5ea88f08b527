//! Watches visits of every fate on every preset, and asks why.

use crate::app::tests::run_forks;
use crate::app::visit::WatchedVisit;
use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, FileMsg, Model, Msg, PageView, Playback, Speed, TimeMsg,
    ViewMsg, VisitMsg, WhyMsg, update,
};
use crate::check::why::{Change, Fact, Inquiry, Obstacle, Question, Step};
use crate::depiction::{CardTone, End, Mark};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::policy::PRESETS;
use crate::sim::command::Command;
use crate::sim::ledger::Ledger;
use crate::sim::traffic::{FIRST_SHOPPER, Fate, Phase, Sample, visit_of};
use crate::time::SimTime;
use std::rc::Rc;

const LOOSE: &str = r#", "quorum": {"n": 3, "r": 1, "w": 1}"#;
const STRICT: &str = r#", "quorum_mode": "strict""#;
const CALM: &str = r#"{"traffic": {"visits_per_second": 20, "keys": 30}}"#;
const HOT: &str = r#"{"traffic": {"visits_per_second": 20, "keys": 2}}"#;
const TWO_DOWN: &str =
    r#"{"traffic": {"visits_per_second": 20, "keys": 30}}, {"at": "500ms", "crash": ["B", "C"]}"#;
const WIPED: &str = r#"{"traffic": {"visits_per_second": 10, "keys": 300, "pause": "300ms"}},
    {"at": "1500ms", "wipe": {"nodes": ["A", "B", "C", "D", "E", "F"]}}"#;
const LEADER_DOWN: &str =
    r#"{"traffic": {"visits_per_second": 20, "keys": 30}}, {"at": "500ms", "crash": ["A"]}"#;

fn open(preset: &str, rules: &str, script: &str) -> Model {
    let text = format!(
        r#"{{"version": 1, "seed": 3, "clients": ["Alice"], "cluster": {{"preset": "{preset}", "nodes": 6{rules}}},
        "network": {{"latency": {{"uniform": ["2ms", "40ms"]}}, "client_latency": {{"uniform": ["1ms", "4ms"]}}}},
        "script": [{script}, {{"at": "3s", "traffic": false}}]}}"#
    );
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(text));
    while model.run().is_opening() {
        update(&mut model, TimeMsg::Tick);
    }
    assert!(model.history().edge_world().shop().is_some(), "{:?}", model.notices());
    update(&mut model, TimeMsg::JumpToEnd);
    model
}

/// Returns each second of the run whose worst outcome is `fate`. Each comes with a sample visit.
fn seconds(model: &Model, fate: Fate) -> Vec<(u64, Sample)> {
    let all = model.history().edge_world().shop().unwrap().seconds().iter();
    let fitting = all.filter(|second| second.worst() == Some(fate));
    fitting.map(|second| (second.number, second.sample(fate).unwrap())).collect()
}

/// Plays one visit to its end. The visit began in the given `second`. Calls `look` before and after each tick.
fn watch(model: &mut Model, second: u64, mut look: impl FnMut(&mut Model)) {
    update(model, VisitMsg::Watch(second));
    while !model.run.playback.is_paused() {
        look(model);
        update(model, TimeMsg::Tick);
    }
    look(model);
}

fn ask(model: &mut Model) -> &Inquiry {
    update(model, WhyMsg::AskAboutStage);
    run_forks(model);
    &model.run.overlays.why.as_ref().expect("the headline has a question").inquiry
}

fn check_views(model: &mut Model) {
    let key = model.history().watched().unwrap().key;
    let ledger = Ledger::of(model.history().whole_trace());
    for view in [PageView::Quorum, PageView::Versions, PageView::Keys, PageView::Ring] {
        update(model, ViewMsg::ShowView(view));
        let depiction = model.depiction();
        for flight in depiction.stage.flights.iter() {
            let mut flights = model.history().whole_trace().iter().filter_map(|it| it.flight());
            let message = &flights.find(|it| it.id.0 == flight.id).unwrap().envelope.message;
            assert!(message.op().is_none_or(|op| ledger.get(op).unwrap().key == key));
        }
        assert!(depiction.versions.versions.iter().all(|it| it.author.contains("Shopper")));
        assert!(depiction.timeline.strokes.iter().all(|it| it.lanes.0 != it.lanes.1));
    }
    _ = model.timeline_overlay(true);
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn every_fate_plays_to_a_headline_that_can_be_explained() {
    let mut seen = Vec::new();
    for preset in PRESETS.map(|preset| preset.name) {
        let loose = if preset == "dynamodb" { "" } else { LOOSE };
        let down = if preset == "mysql" { LEADER_DOWN } else { TWO_DOWN };
        for (rules, script) in [(loose, CALM), ("", HOT), (STRICT, down), ("", WIPED)] {
            let mut model = open(preset, rules, script);
            let fingerprint = model.history().fingerprint();
            for fate in [Fate::Saved, Fate::Stale, Fate::NotSaved, Fate::Lost] {
                let Some((second, sample)) = seconds(&model, fate).pop() else { continue };
                watch(&mut model, second, check_views);
                let (depiction, case) = (model.depiction(), format!("{preset} {fate:?} {script}"));
                let headline = depiction.headline.as_ref().unwrap();
                assert_eq!(model.time(), sample.ended, "{case}");
                assert_eq!(depiction.request.as_ref().unwrap().op, sample.op.0, "{case}");
                assert_eq!(headline.tone == CardTone::Idle, fate == Fate::Saved, "{case}");
                assert!(!ask(&mut model).steps().unwrap().is_empty(), "{case}");
                for format in crate::export::FORMATS {
                    let (history, selection) = (model.history(), &model.run.selection);
                    let view = crate::projection::View { history, time: model.time(), selection };
                    (format.render)(&view, crate::export::Look::White);
                }
                assert_eq!(model.history().fingerprint(), fingerprint);
                seen.push(fate);
            }
        }
    }
    seen.sort();
    seen.dedup();
    assert_eq!(seen.len(), 4);
}

fn steps_about(inquiry: &Inquiry, fits: impl Fn(&Fact) -> bool) -> Vec<&Step> {
    inquiry.steps().unwrap().iter().filter(|step| fits(&step.fact)).collect()
}

#[test]
fn a_failed_visit_names_the_dead_replicas_and_the_quorum() {
    let mut model = open("dynamo", STRICT, TWO_DOWN);
    for (second, _) in seconds(&model, Fate::NotSaved) {
        watch(&mut model, second, |_| ());
        let inquiry = ask(&mut model);
        let down = |fact: &Fact| matches!(fact, Fact::Unreached { obstacle: Obstacle::Down, .. });
        let [down] = steps_about(inquiry, down)[..] else { panic!("{:?}", inquiry.steps()) };
        assert_eq!(down.places, [1, 2].map(|node| Endpoint::Node(NodeId(node))));
        assert!(matches!(down.proof, Some(Change::KeepUp(_))));
        let quorum = steps_about(inquiry, |fact| matches!(fact, Fact::TooFew { needed: 2, .. }));
        assert!(matches!(quorum[0].proof, Some(Change::Quorum(_, 1))));
    }
    assert!(WatchedVisit::of(model.run()).is_some());
}

#[test]
fn a_stale_reload_names_the_replica_that_was_behind_and_no_lucky_change() {
    let mut model = open("dynamo", LOOSE, CALM);
    for (second, sample) in seconds(&model, Fate::Stale) {
        update(&mut model, VisitMsg::Watch(second));
        let put = Phase::Save.op(visit_of(sample.op).unwrap().0);
        assert_eq!(model.depiction().request.as_ref().unwrap().op, put.0);
        watch(&mut model, second, |_| ());
        let inquiry = ask(&mut model);
        let answered = inquiry.ledger().get(sample.op).unwrap().told_by[0].holder;
        let late = |fact: &Fact| matches!(fact, Fact::Unreached { obstacle: Obstacle::Late, .. });
        assert_eq!(steps_about(inquiry, late)[0].places, [Endpoint::Node(answered)]);
        assert!(steps_about(inquiry, |fact| matches!(fact, Fact::Without(_))).is_empty());
        for change in [Change::Quorum(sample.op, 3), Change::Quorum(put, 3)] {
            let trial = inquiry.trial(&change).unwrap();
            assert!(trial.differs && !trial.failed.contains(&put));
        }
        assert!(inquiry.trial(&Change::Quorum(sample.op, 2)).is_none());

        let no_change = Change::Quorum(sample.op, 1);
        let inquiry = &mut model.run.overlays.why.as_mut().unwrap().inquiry;
        inquiry.suggest(no_change.clone());
        while !inquiry.is_done() {
            inquiry.advance(model.run.document.history(), u32::MAX);
        }
        assert!(inquiry.trial(&no_change).is_some_and(|trial| trial.is_stale && !trial.differs));
    }
    assert!(WatchedVisit::of(model.run()).is_some());
}

#[test]
fn a_lost_update_names_the_other_shoppers_put() {
    let mut model = open("cassandra", "", HOT);
    for (second, _) in seconds(&model, Fate::Lost) {
        watch(&mut model, second, |_| ());
        let inquiry = ask(&mut model);
        let unseen = steps_about(inquiry, |fact| matches!(fact, Fact::Unseen { .. }));
        let Fact::Unseen { put, write, ref items } = unseen[0].fact else { unreachable!() };
        let [put, write] = [put, write].map(|op| inquiry.ledger().get(op).unwrap());
        assert_ne!(put.client, write.client);
        assert!(write.value.as_ref().unwrap().items().contains(&items[0]));
        assert!(!put.value.as_ref().unwrap().items().contains(&items[0]));
    }
    assert!(WatchedVisit::of(model.run()).is_some());
}

#[test]
fn a_forks_script_played_from_the_start_gives_its_answer() {
    let mut model = open("dynamo", LOOSE, CALM);
    let (second, sample) = seconds(&model, Fate::Stale)[0];
    watch(&mut model, second, |_| ());
    let trials: Vec<_> = ask(&mut model).alternatives().filter_map(|it| it.1.cloned()).collect();
    assert!(!trials.is_empty());
    for trial in trials {
        let mut run = model.history().restarted();
        for (at, command) in &trial.commands {
            run.act(*at, Command::clone(command));
        }
        while run.next_at().is_some_and(|next| next <= trial.end) && run.step() {}
        let answer =
            Question::Reply(sample.op).answer(&Ledger::of(run.trace()), run.world(), trial.end);
        assert_eq!(Some(answer), trial.answer);
    }
}

#[test]
fn a_named_clients_request_is_explained_next_to_traffic() {
    let mut model = open("dynamo", STRICT, CALM);
    update(&mut model, TimeMsg::SeekTo(SimTime(1_000_000)));
    let key = model.history().world().names().key_or_unused("cart:42");
    update(&mut model, Msg::Client(0, ClientMsg::TypeKey("cart:42".into())));
    for node in &model.history().world().cluster().view.ring.primaries(key, 3)[1..] {
        update(&mut model, ClusterMsg::Crash(node.0));
    }
    update(&mut model, Msg::Client(0, ClientMsg::Get));
    update(&mut model, crate::app::ShopMsg::Close);
    update(&mut model, TimeMsg::JumpToEnd);
    let inquiry =
        Inquiry::explain(model.history(), model.time(), Question::Reply(OpId(0))).unwrap();
    let down = |fact: &Fact| matches!(fact, Fact::Unreached { obstacle: Obstacle::Down, .. });
    assert!(matches!(steps_about(&inquiry, down)[0].proof, Some(Change::KeepUp(_))));
}

#[test]
fn leaving_returns_to_where_the_user_was() {
    let mut model = open("dynamo", LOOSE, CALM);
    for msg in [TimeMsg::SeekTo(SimTime(2_500_000)), TimeMsg::SetSpeed(Speed(5)), TimeMsg::Play] {
        update(&mut model, msg);
    }
    let before = (model.position(), model.run.selection.clone(), model.depiction());
    watch(&mut model, 0, |_| ());
    watch(&mut model, 1, |model| assert_eq!(model.run.playback.speed(), Speed::COMMON));
    ask(&mut model);
    update(&mut model, VisitMsg::Leave);
    assert!(before == (model.position(), model.run.selection.clone(), model.depiction()));
    assert!(model.run().overlays().why().is_none());
}

#[test]
fn frames_skip_the_wait_for_a_loss() {
    let mut model = open("dynamo", "", WIPED);
    let (second, sample) = seconds(&model, Fate::Lost)[0];
    update(&mut model, VisitMsg::Watch(second));
    for _ in 0..200 {
        update(&mut model, TimeMsg::Frame(100_000));
    }
    assert_eq!((model.time(), model.run.playback.mode), (sample.ended, Playback::Paused));
}

#[test]
fn acting_or_moving_on_ends_the_visit() {
    let ways: [Msg; 5] = [
        ClusterMsg::Crash(0).into(),
        BranchMsg::Undo.into(),
        FileMsg::StartOver.into(),
        TimeMsg::Play.into(),
        TimeMsg::JumpToEnd.into(),
    ];
    for msg in ways {
        let mut model = open("dynamo", "", r#"{"traffic": {"visits_per_second": 2}}"#);
        watch(&mut model, 0, |_| ());
        let cart = Rc::clone(&model.run.selection.key);
        update(&mut model, msg.clone());
        assert!(
            WatchedVisit::of(model.run()).is_none() && model.history().watched().is_none(),
            "{msg:?}"
        );
        assert_ne!(model.run.selection.key, cart, "{msg:?}");
    }
}

#[test]
fn the_sequence_view_has_a_visits_requests_apart_on_its_first_lane() {
    let mut model = open("dynamo", "", CALM);
    update(&mut model, ViewMsg::ShowView(PageView::Sequence));
    assert_eq!(model.depiction().stage.sequence, None);
    let (second, _) = seconds(&model, Fate::Saved)[0];
    watch(&mut model, second, |_| ());
    let stage = &model.depiction().stage;
    assert_eq!(stage.sequence.as_ref().unwrap().lanes[0].0, End::Client(FIRST_SHOPPER.0));
    let bar = |mark: &Mark| {
        if let Mark::Box { area, role: "frame", .. } = mark { Some(*area) } else { None }
    };
    let bars = Vec::from_iter(stage.drawing.marks().filter_map(bar));
    assert!(bars.len() >= 2 && bars.windows(2).all(|pair| !pair[0].meets(pair[1])), "{bars:?}");
}
