//! Tests seat booking: a seat is never sold twice, and the Paxos picture shows who got it.

use super::focus::{at_step, labels, played};
use crate::app::{ClientMsg, FileMsg, Model, Msg, TimeMsg, update};
use crate::depiction::{Activity, Area, CardTone, RequestOutcome};
use crate::text::page::conditions::{AttemptEnd, ballot, unfinished};

fn names(model: &Model) -> Vec<String> {
    model.drafts().iter().map(|draft| draft.items.join(", ")).collect()
}

#[test]
fn no_retry_sells_a_seat_twice() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("example=one-seat".to_owned()));
    assert_eq!(names(&model), ["Alice", "Bob"]);
    (0..4).for_each(|_| _ = update(&mut model, TimeMsg::Cue));
    for msg in [ClientMsg::TryAgain, ClientMsg::Put] {
        let commands = model.history().commands().len();
        update(&mut model, Msg::Client(0, msg));
        update(&mut model, TimeMsg::JumpToEnd);
        let depiction = model.depiction();
        assert_eq!(model.history().commands().len(), commands + 1);
        assert!(matches!(
            depiction.clients[0].activity,
            Activity::Ended(_, RequestOutcome::Refused)
        ));
        assert!(depiction.stage.nodes.iter().all(|node| &*node.holds[0].text == "Bob"));
    }
    assert_eq!(names(&at_step("last-seat", 6)), ["Alice", "Bob"]);
}

#[test]
fn an_overwritten_booking_is_marked() {
    let depiction = played(at_step("last-seat", 2)).depiction();
    assert_eq!([0, 1].map(|at| depiction.stage.clients[at].tone), [CardTone::Bad, CardTone::Good]);
}

#[test]
fn ballots_overlap_only_if_their_requests_did() {
    let place = |model: &Model, number, end| -> Area {
        let texts = ballot(number, end);
        labels(model)
            .iter()
            .find(|it| texts.iter().any(|text| **text == *it.text))
            .expect("a ballot")
            .area
    };
    let race = played(at_step("paxos", 2));
    let [first, second, third] =
        [(1, AttemptEnd::Rejected), (2, AttemptEnd::Wins), (3, AttemptEnd::Empty)]
            .map(|(number, end)| place(&race, number, end));
    assert!(second.left < first.right() && first.right() < third.left && first.top < second.top);
    let later = played(at_step("paxos", 4));
    let (first, second) =
        (place(&later, 1, AttemptEnd::Open), place(&later, 2, AttemptEnd::Finishes("Alice")));
    let third = place(&later, 3, AttemptEnd::Empty);
    assert!(
        second.left - first.left > third.left - second.left,
        "both have three round trips, and a gap follows the first"
    );
}

#[test]
fn a_plain_put_leaves_the_puzzles_proposal_in_view() {
    let mut model = at_step("paxos", 6);
    update(&mut model, Msg::Client(1, ClientMsg::Put));
    update(&mut model, TimeMsg::JumpToEnd);
    assert!(model.depiction().stage.drawing.description.contains(&unfinished("Alice")));
}
