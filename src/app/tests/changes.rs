//! Dropping or delaying a message that has arrived.

mod rules;

use super::lecture::{after_cues, demo_named};
use super::live::{ALICE, BOB, click, replicas, request};
use crate::app::change::{ChangeLine, ChangeMsg, ChangePanel, Picked};
use crate::app::lectures::state::DemoState;
use crate::app::state::run::played;
use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, FileMsg, MessageMsg, Model, Msg, TimeMsg, update,
};
use crate::depiction::CardTone;
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::{MessageKind, Outcome};
use crate::effort;
use crate::scenario;
use crate::sim::flight::FlightId;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::story::FinishedFlight;
use crate::sim::trace::TraceEvent;
use std::rc::Rc;

const SECOND_PUT: u32 = 1;
const GET: u32 = 2;

/// Makes Alice put twice and Bob get. If messages are delivered by hand, those for Bob's coordinator arrive first.
fn two_puts_and_a_get(model: &mut Model) {
    let bobs = Endpoint::Node(NodeId(replicas(model)[1]));
    let act = |model: &mut Model, msg: Msg| {
        update(model, msg);
        let is_manual = model.history().world().is_manual();
        click(model, if is_manual { TimeMsg::JumpToEnd } else { TimeMsg::Frame(0) });
    };
    for (client, msg) in [(ALICE, ClientMsg::Put), (ALICE, ClientMsg::Put), (BOB, ClientMsg::Get)] {
        act(model, Msg::Client(client, msg));
        while let Some(next) =
            model.history().world().held().min_by_key(|it| it.envelope.to != bobs).map(|it| it.id)
        {
            act(model, Msg::Message(next.0, MessageMsg::Deliver));
        }
    }
}

fn with_quorum(mut model: Model, r: u8, w: u8) -> Model {
    click(&mut model, ClusterMsg::SetQuorum { n: 3, r, w });
    two_puts_and_a_get(&mut model);
    model
}

pub(super) fn opened(text: String) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(text));
    assert_eq!(model.notices(), []);
    model
}

/// Returns three clusters with strict quorums. One has a normal network, one holds all messages while its timers run, and
/// one uses manual delivery.
fn deliveries() -> [Model; 3] {
    let manual = r#"{"version": 1, "cluster": {"nodes": ["A", "B", "C"]}, "network": "manual", "clients": ["Alice", "Bob"]}"#;
    let mut all = [Model::new(), Model::new(), opened(manual.to_owned())];
    click(&mut all[1], ClusterMsg::hold_all(true));
    all.iter_mut().for_each(|model| click(model, ClusterMsg::SetSloppy(false)));
    all
}

fn record(model: &Model, op: u32) -> OpRecord {
    Ledger::of(model.history().trace()).get(OpId(op)).expect("the request").clone()
}

/// Returns the ID of a put's message to the replica at this index of the preference list. Bob's coordinator is at index
/// 1.
fn copy(model: &Model, op: u32, replica: usize) -> u64 {
    let wanted = (Some(OpId(op)), MessageKind::Put, NodeId(replicas(model)[replica]).into());
    let mut flights = model.history().trace().iter().filter_map(TraceEvent::flight);
    let found = flights.find(|it| {
        (it.envelope.message.op(), it.envelope.message.kind(), it.envelope.to) == wanted
    });
    found.expect("the copy").id.0
}

fn finished(model: &Model, message: u64) -> FinishedFlight<'_> {
    FinishedFlight::of(model.history(), FlightId(message)).expect("a finished message")
}

pub(super) fn pick(model: &mut Model, message: u64) -> Option<Rc<Picked>> {
    update(model, ChangeMsg::Pick(message, None));
    ChangePanel::of(model.run())?.picked
}

fn delay_bobs_copy(model: &mut Model, until: u32) {
    let message = copy(model, SECOND_PUT, 1);
    let after = record(model, until).completed_event.expect("a reply");
    assert!(pick(model, message).expect("a menu").places.iter().any(|it| it.0 == after));
    update(model, ChangeMsg::Delay { message, after });
    assert!(Some(finished(model, message).end.number) > record(model, until).completed_event);
}

fn drop_copy(model: &mut Model, op: u32, replica: usize) {
    let message = copy(model, op, replica);
    update(model, ChangeMsg::Drop(message));
}

/// Returns true if a get missed a put that was saved before the get began. Assumes that only Alice puts, one put at a time.
fn has_stale_read(model: &Model) -> bool {
    let ledger = Ledger::of(model.history().trace());
    let done = || ledger.iter().filter(|it| it.is_acknowledged());
    done().filter(|it| !it.is_write()).any(|get| {
        let newest = get.record.iter().flat_map(|it| &it.siblings).map(|it| it.origin).max();
        done().any(|put| {
            put.is_write() && put.completed_event < Some(get.invoked_event) && newest < Some(put.op)
        })
    })
}

fn assert_link_replays(model: &Model) {
    let other = opened(model.link());
    assert_eq!(
        other.history().fingerprint(),
        model.history().fingerprint(),
        "{}",
        model.saved_run()
    );
}

/// Drops or delays a random message. Returns true if the run changed, since not every message can be dropped or delayed.
fn change_at_random(model: &mut Model, random: &mut Stream) -> bool {
    let message = random.below(model.history().world().next_flight().0.max(1));
    let Some(picked) = pick(model, message) else { return false };
    let place = picked.places.get(random.next_u32() as usize % (picked.places.len() + 1));
    let branch = model.history().current();
    update(
        model,
        place.map_or(ChangeMsg::Drop(message), |it| ChangeMsg::Delay { message, after: it.0 }),
    );
    model.history().current() != branch
}

#[test]
fn one_delay_makes_bobs_read_stale_in_a_new_workbench_and_by_hand() {
    for model in [Model::new()].into_iter().chain(deliveries()) {
        let mut model = with_quorum(model, 1, 2);
        assert!(!has_stale_read(&model));
        delay_bobs_copy(&mut model, GET);
        assert!(has_stale_read(&model), "{}", model.saved_run());
        assert!(ChangeLine::of(model.run()).is_some_and(|it| it.text.contains("Bob")));
        assert_link_replays(&model);
    }
}

#[test]
fn the_headline_has_the_changed_result() {
    let tone = |model: &Model| model.depiction().headline.as_ref().map(|it| it.tone);
    let mut model = with_quorum(Model::new(), 1, 2);
    delay_bobs_copy(&mut model, GET);
    let mut shared = opened(model.link());
    update(&mut shared, TimeMsg::JumpToEnd);
    assert_eq!([tone(&model), tone(&shared)], [Some(CardTone::Warning); 2]);
    update(&mut model, BranchMsg::Undo);
    request(&mut model, ALICE, ClientMsg::Put);
    delay_bobs_copy(&mut model, GET);
    assert_eq!(tone(&model), Some(CardTone::Warning), "although a later put was saved");
}

#[test]
fn a_put_that_needs_the_message_times_out_before_the_get_begins() {
    for model in deliveries() {
        let mut model = with_quorum(model, 1, 3);
        delay_bobs_copy(&mut model, GET);
        let (put, get) = (record(&model, SECOND_PUT), record(&model, GET));
        assert_eq!((put.outcome, get.outcome), (Some(Outcome::Unknown), Some(Outcome::Ok)));
        assert!(put.completed_event < Some(get.invoked_event));
        assert_link_replays(&model);
    }
}

#[test]
fn a_delayed_message_can_be_moved_back() {
    let mut model = with_quorum(Model::new(), 1, 2);
    delay_bobs_copy(&mut model, GET);
    delay_bobs_copy(&mut model, SECOND_PUT);
    assert!(!has_stale_read(&model));
}

#[test]
fn a_change_survives_an_earlier_drop() {
    for model in deliveries() {
        let mut model = with_quorum(model, 1, 2);
        delay_bobs_copy(&mut model, GET);
        for replica in 1..3 {
            drop_copy(&mut model, 0, replica);
            assert!(finished(&model, copy(&model, 0, replica)).is_lost());
            let ledger = Ledger::of(model.history().trace());
            assert_eq!(ledger.iter().count(), 3);
            if replica == 1 {
                assert!(has_stale_read(&model), "{}", model.saved_run());
            }
            assert_link_replays(&model);
        }
    }
}

#[test]
fn undo_and_redo_take_one_press_for_each_change() {
    let mut model = with_quorum(Model::new(), 1, 2);
    // This leaves a fork that the next one discards.
    request(&mut model, BOB, ClientMsg::Get);
    update(&mut model, BranchMsg::Undo);
    let state = |model: &Model| (model.history().fingerprint(), ChangeLine::of(model.run()));
    let mut states = vec![state(&model)];
    delay_bobs_copy(&mut model, GET);
    states.push(state(&model));
    drop_copy(&mut model, 0, 2);
    states.push(state(&model));
    assert_eq!(request(&mut model, BOB, ClientMsg::Get), Outcome::Ok);
    assert_eq!(ChangeLine::of(model.run()), None);
    states.push(state(&model));
    for (msg, order) in [(BranchMsg::Undo, [2, 1, 0]), (BranchMsg::Redo, [1, 2, 3])] {
        for at in order {
            update(&mut model, msg.clone());
            assert_eq!(state(&model), states[at], "{msg:?} to {at}");
        }
    }
}

#[test]
fn drops_and_delays_make_reads_stale_only_without_overlap() {
    for (r, w) in [(1, 1), (2, 2), (1, 3), (3, 1)] {
        let mut model = Model::new();
        click(&mut model, ClusterMsg::SetSloppy(false));
        let mut model = with_quorum(model, r, w);
        two_puts_and_a_get(&mut model);
        assert!(!has_stale_read(&model));
        let (original, seeds) = (model.history().aside(), effort::small_or(12, 500));
        let (mut changes, mut stale) = (0, 0);
        for seed in 0..seeds {
            let mut random = Stream::new(seed, StreamPurpose::Link(0, 0));
            model.load(original.aside());
            for _ in 0..4 {
                changes += u64::from(change_at_random(&mut model, &mut random));
                stale += u32::from(has_stale_read(&model));
                assert!(record(&model, 5).outcome.is_some(), "the last request still happens");
            }
        }
        assert!(changes >= 3 * seeds, "R = {r}, W = {w}: only {changes} changes");
        assert_eq!(stale > 0, r + w <= 3, "R = {r}, W = {w}: {stale} stale");
    }
}

#[test]
fn changed_scenarios_are_saved_exactly() {
    let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/scenarios"));
    let paths: std::collections::BTreeSet<_> =
        folder.expect("the folder").flatten().map(|it| it.path()).collect();
    let (mut files, mut changes) = (0, 0);
    for path in effort::thinned(paths.iter().filter(|it| it.is_file()), 12) {
        let mut model = Model::new();
        click(&mut model, FileMsg::OpenText(std::fs::read_to_string(path).expect("a file")));
        update(&mut model, TimeMsg::JumpToEnd);
        let mut random = Stream::new(1, StreamPurpose::Link(0, 0));
        files += 1;
        changes += (0..3).filter(|_| change_at_random(&mut model, &mut random)).count();
        let saved =
            scenario::parse(&model.saved_run()).unwrap_or_else(|it| panic!("{path:?}: {it:?}"));
        assert_eq!(
            played(&saved).fingerprint(),
            model.history().fingerprint_when_over(),
            "{path:?}"
        );
    }
    assert!(changes > files, "only {changes} changes in {files} files");
}

#[test]
fn undo_returns_to_a_demos_script() {
    let mut model = after_cues(demo_named("quorum"), 1);
    let state = |model: &Model| model.demo_panel().expect("a demo").state;
    let before = state(&model);
    update(&mut model, ChangeMsg::Drop(0));
    assert_eq!(state(&model), DemoState::Left);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(state(&model), before);
}

#[test]
fn traffic_offers_no_changes() {
    assert_eq!(ChangePanel::of(after_cues(demo_named("shop"), 0).run()), None);
}

/// Returns a model with R = 1, in which Alice puts her cart, adds eggs and puts it again. Bob then reads it.
pub(super) fn bob_reads_two_items() -> Model {
    let mut model = Model::new();
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 2 });
    request(&mut model, ALICE, ClientMsg::Put);
    update(&mut model, Msg::Client(ALICE, ClientMsg::AddItem("eggs".into())));
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Get);
    model
}

#[test]
fn a_readers_cart_follows_the_change_its_undo_and_its_redo() {
    let mut model = bob_reads_two_items();
    let items = |model: &Model| model.drafts()[usize::from(BOB)].items.len();
    delay_bobs_copy(&mut model, GET);
    assert_eq!(items(&model), 1);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(items(&model), 2);
    update(&mut model, BranchMsg::Redo);
    assert_eq!(items(&model), 1);
    update(&mut model, BranchMsg::Undo);
    update(&mut model, Msg::Client(BOB, ClientMsg::AddItem("jam".into())));
    update(&mut model, BranchMsg::Redo);
    assert_eq!(model.drafts()[usize::from(BOB)].items.join(", "), "milk, jam", "an addition stays");
}

#[test]
fn a_link_s_rule_names_its_messages_in_the_terms_of_the_system() {
    for (preset, noun) in [("mysql", "log entry"), ("cassandra", "hinted copy")] {
        let link = serde_json::json!({"from": "A", "to": "B", "kind": "handoff", "drop": true});
        let run = serde_json::json!({"version": 1, "cluster": {"preset": preset}, "script": [{"link": link}]});
        let mut model = opened(run.to_string());
        update(&mut model, TimeMsg::JumpToEnd);
        assert!(model.depiction().network.links[0].effects[0].contains(noun), "{preset}");
        let row = &model.run().outline().step_list().rows[0];
        assert!(format!("{row:?}").contains(noun), "{row:?}");
    }
}

#[test]
fn a_menu_and_its_step_name_a_message_in_the_terms_of_the_system() {
    for (system, noun) in [("MySQL", "log entry"), ("Cassandra", "hinted copy")] {
        let mut model =
            opened(format!("story={system};Kill C;Alice puts 1;Restart C;Wait 1 min;Bob gets"));
        let mut flights = model.history().trace().iter().filter_map(TraceEvent::flight);
        let late = flights.rfind(|it| it.envelope.message.kind() == MessageKind::Handoff);
        let message = late.expect("a missed write").id.0;
        assert!(pick(&mut model, message).expect("a menu").name.contains(noun), "{system}");
        update(&mut model, ChangeMsg::Drop(message));
        let text = model.run().story_text().expect("a story");
        assert!(text.contains(noun) && !text.contains('{'), "{text}");
    }
}
