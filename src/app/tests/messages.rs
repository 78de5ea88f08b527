//! Tests hold-all: holding, delivering and retroactively dropping messages.

use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, FileMsg, MessageMsg, Model, Msg, TimeMsg, update,
};
use crate::depiction::{FlightStatus, MessageEnd, RequestOutcome};
use crate::text::{log, page};
use crate::time::SimTime;

fn frames(model: &mut Model) {
    for _ in 0..3_000 {
        if !model.is_moving() {
            return;
        }
        update(model, TimeMsg::Frame(50_000));
    }
    panic!("playback never stopped");
}

fn waiting(model: &Model) -> Vec<u64> {
    let depiction = model.depiction();
    let held = depiction.stage.flights.iter().filter(|flight| flight.status == FlightStatus::Held);
    held.map(|flight| flight.id).collect()
}

/// Returns a model that holds every message for the user to deliver. Alice's put is waiting to be delivered.
fn in_hand() -> Model {
    let mut model = Model::new();
    update(&mut model, ClusterMsg::hold_all(true));
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    frames(&mut model);
    model
}

#[test]
fn time_stands_still_until_the_next_message_is_delivered() {
    let mut model = in_hand();
    let (now, first) = (model.time(), waiting(&model));
    assert!(!first.is_empty() && now < SimTime(100_000), "{first:?} wait at {now:?}");
    update(&mut model, ClusterMsg::DeliverNext);
    frames(&mut model);
    assert!(!waiting(&model).contains(&first[0]), "the one that has waited longest goes first");
    assert!(model.time() < SimTime(100_000), "nothing has timed out");
    for _ in 0..9 {
        update(&mut model, ClusterMsg::DeliverNext);
        frames(&mut model);
    }
    let request = model.depiction().request.clone().expect("a put");
    assert_eq!(request.outcome, RequestOutcome::Ok);
}

#[test]
fn play_advances_time_during_manual_delivery() {
    let mut model = in_hand();
    let now = model.time();
    update(&mut model, TimeMsg::Play);
    frames(&mut model);
    assert!(model.time() > now);
}

#[test]
fn ending_manual_delivery_releases_held_messages() {
    let mut model = in_hand();
    let saved = model.saved_run();
    assert!(saved.contains(r#""hold": "all""#) || saved.contains(r#""hold":"all""#), "{saved}");
    update(&mut model, ClusterMsg::hold_all(false));
    assert_eq!(waiting(&model), [0_u64; 0]);
    assert!(model.depiction().in_flight > 0, "released messages still take time to arrive");
    frames(&mut model);
    assert_eq!(model.depiction().request.clone().expect("a put").outcome, RequestOutcome::Ok);
    let mut other = Model::new();
    update(&mut other, FileMsg::OpenText(model.saved_run()));
    update(&mut other, TimeMsg::JumpToEnd);
    assert_eq!(other.history().fingerprint_when_over(), model.history().fingerprint_when_over());
}

#[test]
fn in_a_read_only_run_dropping_a_past_message_creates_a_branch() {
    let mut model = Model::new();
    for holds in [true, false] {
        update(&mut model, ClusterMsg::hold_all(holds));
    }
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    frames(&mut model);
    let (end, events) = (model.time(), model.history().whole_trace().len());
    let sent = model.depiction().timeline.strokes[1].id;
    update(&mut model, super::ViewMsg::SelectMessage(Some(sent)));
    assert!(model.depiction().message.as_ref().is_some_and(|message| message.has_happened));
    update(&mut model, Msg::Message(sent, MessageMsg::NeverHappened));
    let message = model.depiction().message.clone().expect("the message is still selected");
    assert!(matches!(message.end, MessageEnd::Lost(_)), "{message:?}");
    assert!(model.time() < end && message.sent <= model.time());
    let branches = model.branches().branches;
    let is_named = log::branch_without("*").split('*').all(|part| branches[1].name.contains(part));
    assert!(branches[1].is_shown && is_named, "{branches:?}");
    assert_eq!(model.history().commands().len(), 4, "the hold, its end, the put and the loss");
    update(&mut model, BranchMsg::Switch(0));
    assert_eq!(model.history().whole_trace().len(), events);
}

#[test]
fn changing_branches_deselects_a_reused_message_id() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    frames(&mut model);
    let last =
        model.depiction().timeline.strokes.last().map(|stroke| stroke.id).expect("a put sends");
    update(&mut model, super::ViewMsg::SelectMessage(Some(last)));
    assert!(model.depiction().message.is_some());
    update(&mut model, TimeMsg::JumpToStart);
    update(&mut model, Msg::Client(1, ClientMsg::Put));
    frames(&mut model);
    let sent = |model: &Model| model.depiction().timeline.strokes.iter().any(|one| one.id == last);
    assert!(sent(&model), "another message has its number");
    assert!(model.depiction().message.is_none());
    update(&mut model, super::ViewMsg::SelectMessage(Some(last)));
    update(&mut model, BranchMsg::Switch(0));
    assert!(sent(&model) && model.depiction().message.is_none());
}

#[test]
fn arrival_times_can_be_relative_or_absolute() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    update(&mut model, TimeMsg::StepForward);
    let id = model.depiction().stage.flights[0].id;
    update(&mut model, super::ViewMsg::SelectMessage(Some(id)));
    let end = |model: &Model| model.depiction().message.as_ref().map(|message| message.end);
    let Some(MessageEnd::Arrives(before)) = end(&model) else {
        panic!("expected a message in flight")
    };
    let mut type_arrival = |text: &str| {
        update(&mut model, Msg::Message(id, MessageMsg::TypeArrival(text.to_owned())));
        let said = model.notices().last().map(|notice| notice.text.to_string());
        (end(&model), said.unwrap_or_default())
    };
    let later = SimTime(before.as_us() + 20_000);
    assert_eq!(type_arrival("+20 ms").0, Some(MessageEnd::Arrives(later)));
    assert_eq!(type_arrival("0.25 s").0, Some(MessageEnd::Arrives(SimTime(250_000))));
    let (end, said) = type_arrival("soon");
    assert_eq!(end, Some(MessageEnd::Arrives(SimTime(250_000))));
    assert_eq!(said, log::no_arrival("soon"));
    let (_, said) = type_arrival("0 s");
    assert_eq!(said, log::arrival_is_past("0 s", &page::time(model.time())));
}
