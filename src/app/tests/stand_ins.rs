//! The headline names the rule that decided a result: a sloppy quorum, a new epoch, or a dot.

use super::live::{ALICE, BOB, click, headline, request, workbench};
use crate::app::{ClientMsg, ClusterMsg, Model, Msg};
use crate::dynamo::message::Outcome;
use crate::sim::ledger::Ledger;

fn last_outcome(model: &Model) -> Option<Outcome> {
    Ledger::of(model.history().whole_trace()).iter().next_back()?.outcome
}

#[test]
fn a_put_is_called_sloppy_exactly_if_a_strict_quorum_would_fail_it() {
    let dead: [&[u16]; 5] = [&[], &[3], &[2, 3], &[1, 2, 3], &[4]];
    for (w, dead) in (1..=3).flat_map(|w| dead.map(|dead| (w, dead))) {
        let [mut sloppy, strict] = ["on", "off"].map(|mode| {
            let mut model = workbench(&format!("w={w}&sloppy={mode}"));
            dead.iter().for_each(|node| click(&mut model, ClusterMsg::Crash(*node)));
            request(&mut model, ALICE, ClientMsg::Put);
            model
        });
        let case = format!("W = {w}, {dead:?} down: {}", headline(&sloppy));
        let is_decided = last_outcome(&sloppy) == Some(Outcome::Ok)
            && last_outcome(&strict) != Some(Outcome::Ok);
        assert_eq!(headline(&sloppy).contains("sloppy"), is_decided, "{case}");
        assert_eq!(sloppy.cure_offer().is_some(), is_decided, "{case}");
        if let Some(offer) = sloppy.cure_offer() {
            offer.messages.into_iter().for_each(|msg| click(&mut sloppy, msg));
            assert_eq!(last_outcome(&sloppy), last_outcome(&strict), "{case}");
            assert_eq!(sloppy.history().commands().len(), dead.len() + 1, "{case}");
        }
    }
}

fn after_get_from_stand_ins() -> Model {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    (1..=3).for_each(|node| click(&mut model, ClusterMsg::Crash(node)));
    request(&mut model, BOB, ClientMsg::Get);
    model
}

#[test]
fn a_stale_read_despite_the_overlap_is_called_sloppy() {
    let model = after_get_from_stand_ins();
    assert!(headline(&model).contains("sloppy") && model.cure_offer().is_some());
}

#[test]
fn the_first_picture_with_a_new_epoch_explains_it() {
    let mut model = after_get_from_stand_ins();
    let put = || Msg::Client(BOB, ClientMsg::Put);
    for msg in [put(), ClusterMsg::RestartAll.into(), ClusterMsg::CutOff(vec![1, 2, 3]).into()] {
        click(&mut model, msg);
        assert!(!headline(&model).contains('#'));
    }
    click(&mut model, put());
    let has_epoch = |it: &crate::depiction::Mark| matches!(it, crate::depiction::Mark::Text(it) if it.text.contains("#2:1"));
    assert!(super::calm::marks(&model).iter().any(has_epoch));
    assert!(headline(&model).contains("#2"), "{}", headline(&model));
}

#[test]
fn siblings_with_two_counters_of_one_node_are_explained() {
    let mut model = workbench("workbench");
    let via_b = |msg| ClientMsg::AskOnce(1, Box::new(msg));
    request(&mut model, ALICE, via_b(ClientMsg::Put));
    for msg in [ClientMsg::Put, ClientMsg::Get] {
        request(&mut model, BOB, via_b(msg));
        let text = headline(&model);
        assert!(["B:1", "B:2", "context"].iter().all(|it| text.contains(it)), "{text}");
    }
}
