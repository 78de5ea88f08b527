//! Playback goes on after an outage, and Play runs to the next repair.

use super::live::{ALICE, BOB, click, last_notice, replicas, request, workbench};
use crate::app::{ClientMsg, ClusterMsg, Model, Msg, ShopMsg, TimeMsg, update};
use crate::check::forecast::Forecast;
use crate::check::why::Question;
use crate::depiction::{End, LinkChange, NodeState, NodeStatus};
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::{Knob, KnobValue};
use crate::sim::traffic::Traffic;
use crate::sim::world::RECOVERY_MAX;
use crate::text::log;
use crate::text::page::ring::Errand;
use crate::text::page::switched_off;

const STRICT: &str = "preset=dynamo&nodes=6&n=3&r=2&w=2&sloppy=off";

/// Returns a model in which two of the key's three replicas have crashed, and a put has then failed.
fn without_quorum(link: &str) -> Model {
    let mut model = workbench(link);
    request(&mut model, ALICE, ClientMsg::Put);
    for node in replicas(&model).split_off(1) {
        click(&mut model, ClusterMsg::Crash(node));
    }
    assert_ne!(request(&mut model, ALICE, ClientMsg::Put), Outcome::Ok);
    model
}

fn is_suspected(model: &Model) -> bool {
    let mut nodes = model.history().world().hosts().iter().map(|host| &host.node);
    nodes.any(|node| node.failure_detector().suspected(model.time()).next().is_some())
}

#[test]
fn a_put_works_after_restart_all_however_playback_runs() {
    let ways: [fn(&mut Model); 3] = [
        |model| click(model, TimeMsg::Frame(0)),
        |model| drop(update(model, TimeMsg::JumpToEnd)),
        |model| (0..50).for_each(|_| drop(update(model, TimeMsg::Tick))),
    ];
    for link in [STRICT, "preset=riak&sloppy=off", "preset=cassandra", "sloppy=off"] {
        for play in ways {
            let mut model = without_quorum(link);
            click(&mut model, TimeMsg::LetPass(RECOVERY_MAX));
            request(&mut model, ALICE, ClientMsg::Put);
            let before = model.time();
            update(&mut model, ClusterMsg::RestartAll);
            play(&mut model);
            assert!(!model.is_moving() && !is_suspected(&model), "{link}");
            assert!(model.depiction().stage.nodes.iter().all(|node| node.state == NodeState::Up));
            assert!(model.time() == before || last_notice(&model).is_some(), "{link}");
            assert_eq!(request(&mut model, ALICE, ClientMsg::Put), Outcome::Ok, "{link}");
        }
    }
}

#[test]
fn a_link_and_a_reload_keep_the_time_that_passed() {
    let mut model = without_quorum("sloppy=off");
    click(&mut model, ClusterMsg::RestartAll);
    let mut reloaded = workbench(&model.snapshot().text());
    update(&mut reloaded, crate::app::FileMsg::ReturnTo(model.place()));
    for opened in [workbench(&model.link()), reloaded] {
        assert_eq!(opened.time(), model.time());
        assert!(!is_suspected(&opened));
    }
}

#[test]
fn someone_who_pauses_can_act_before_the_others_notice() {
    let mut model = without_quorum("sloppy=off");
    update(&mut model, ClusterMsg::RestartAll);
    update(&mut model, TimeMsg::Pause);
    assert!(is_suspected(&model));
    assert_eq!(request(&mut model, ALICE, ClientMsg::Put), Outcome::Unavailable);
    assert_eq!(request(&mut model, ALICE, ClientMsg::Put), Outcome::Ok);
}

#[test]
fn a_recovery_that_cannot_end_stops_after_two_minutes() {
    let mut model = workbench("preset=dynamo");
    let victim = replicas(&model)[2];
    click(&mut model, ClusterMsg::Crash(victim));
    request(&mut model, ALICE, ClientMsg::Put);
    for from in (0..6).filter(|node| *node != victim).map(End::Node) {
        let (to, change) = (End::Node(victim), LinkChange::Drop);
        click(&mut model, ClusterMsg::ChangeLink { from, to, change, text: String::new() });
    }
    let before = model.time();
    click(&mut model, ClusterMsg::restart(victim));
    assert_eq!(model.time(), before + RECOVERY_MAX);
    assert_eq!(last_notice(&model), Some(&*log::not_recovered_after(RECOVERY_MAX)));
}

#[test]
fn traffic_and_held_messages_keep_their_own_pace() {
    for msg in [Msg::from(ClusterMsg::hold_all(true)), ShopMsg::Open(Traffic::default()).into()] {
        let mut model = without_quorum("sloppy=off");
        update(&mut model, msg);
        update(&mut model, ClusterMsg::RestartAll);
        assert!(model.run.playback.hurry.is_none());
    }
}

/// Returns a cluster in which a replica is down and has missed a put, and that replica's number.
fn with_stale_replica(link: &str) -> (Model, u16) {
    let mut model = workbench(link);
    let victim = replicas(&model)[2];
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::Crash(victim));
    update(&mut model, Msg::Client(ALICE, ClientMsg::AddItem("eggs".to_owned())));
    request(&mut model, ALICE, ClientMsg::Put);
    (model, victim)
}

#[test]
fn play_waits_for_the_next_repair_and_names_it() {
    let (mut model, victim) = with_stale_replica(STRICT);
    click(&mut model, TimeMsg::Play);
    assert_eq!(last_notice(&model), Some(&*log::no_repair(Forecast::OutOfReach)));
    click(&mut model, ClusterMsg::restart(victim));
    click(&mut model, TimeMsg::Play);
    let headline = model.depiction().headline.clone().expect("a headline");
    assert!(matches!(headline.question, Some(Question::CatchUp { node, .. }) if node.0 == victim));
    let name = |node: &u16| model.history().world().names().node(NodeId(*node)).to_string();
    let repair = log::with_repair("", Errand::AntiEntropy, &[name(&victim)]).expect("a repair");
    assert!(headline.text.ends_with(&repair), "{}", headline.text);
    assert_eq!(request(&mut model, BOB, ClientMsg::Get), Outcome::Ok);
    click(&mut model, TimeMsg::Play);
    assert_eq!(last_notice(&model), Some(&*log::no_repair(Forecast::Agreed)));
}

#[test]
fn play_offers_the_anti_entropy_that_we_switched_off() {
    let (mut model, victim) = with_stale_replica("sloppy=off&anti_entropy=off");
    click(&mut model, ClusterMsg::restart(victim));
    click(&mut model, TimeMsg::Play);
    assert_eq!(last_notice(&model), Some(&*switched_off::no_repair("dynamo")));
    let knobs = |model: &Model| Vec::from_iter(model.system().switched_off.iter().map(|it| it.0));
    assert_eq!(knobs(&model), [Knob::AntiEntropy, Knob::Gossip]);
    let mut messages = model.notice_button().expect("an offer").messages;
    let last = messages.pop().expect("a message");
    messages.into_iter().for_each(|msg| drop(update(&mut model, msg)));
    click(&mut model, last);
    let headline = model.depiction().headline.clone().expect("a headline");
    assert!(matches!(headline.question, Some(Question::CatchUp { node, .. }) if node.0 == victim));
    assert_eq!((model.notice_button(), knobs(&model)), (None, vec![Knob::Gossip]));
}

#[test]
fn play_says_when_only_a_read_would_repair() {
    let (mut model, victim) = with_stale_replica("preset=riak&sloppy=off");
    click(&mut model, ClusterMsg::SetKnob(Knob::AntiEntropy, KnobValue::Duration(None)));
    click(&mut model, ClusterMsg::restart(victim));
    let before = model.time();
    click(&mut model, TimeMsg::Play);
    assert_eq!(last_notice(&model), Some(&*log::no_repair(Forecast::OnlyByRead)));
    assert_eq!(model.time(), before);
    request(&mut model, BOB, ClientMsg::Get);
    click(&mut model, TimeMsg::Play);
    assert_eq!(last_notice(&model), Some(&*log::no_repair(Forecast::Agreed)));
}

#[test]
fn a_failures_note_goes_with_the_next_action() {
    let has_note = |model: &Model| {
        let is_note =
            |it: &NodeStatus| matches!(it, NodeStatus::Handles(..) | NodeStatus::Refused { .. });
        model.depiction().stage.nodes.iter().any(|node| node.status.as_ref().is_some_and(is_note))
    };
    for link in [STRICT, "preset=cassandra"] {
        let mut model = without_quorum(link);
        assert!(has_note(&model), "{link}");
        update(&mut model, ClusterMsg::RestartAll);
        assert!(!has_note(&model), "{link}");
    }
}

#[test]
fn a_class_isnt_told_how_much_time_passed() {
    let mut model = workbench("preset=dynamo");
    let replica = replicas(&model)[1];
    click(&mut model, ClusterMsg::Crash(replica));
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::RestartAll);
    assert_eq!(model.notices().len(), 1);
    assert_eq!(model.presenter_notices(), []);
}
