//! Checks that the stage still shows a request's result and its cause after a repair changes the copies.

use super::live::{ALICE, BOB, click, replicas, request, workbench};
use crate::app::{ClientMsg, ClusterMsg, Model, Msg, ViewMsg, update};
use crate::depiction::{Mark, Size, StageView, Subject};
use crate::dynamo::message::Outcome;
use crate::dynamo::value::Value;
use crate::text::log;
use crate::text::page::{pieces, ring::Errand};

/// Crashes a replica while Alice puts eggs, and restarts it. Bob then reads with that replica as coordinator. Returns the
/// model and the replica's index.
fn read_after_outage(r: u8) -> (Model, usize) {
    let mut model = workbench("workbench");
    click(&mut model, ClusterMsg::SetSloppy(false));
    click(&mut model, ClusterMsg::SetQuorum { n: 3, r, w: 1 });
    let behind = replicas(&model)[1];
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::Crash(behind));
    update(&mut model, Msg::Client(ALICE, ClientMsg::AddItem("eggs".to_owned())));
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::RestartAll);
    request(&mut model, BOB, ClientMsg::AskOnce(behind, Box::new(ClientMsg::Get)));
    (model, behind.into())
}

fn words_on(model: &Model, node: usize, is_meant: fn(&Subject) -> bool) -> String {
    let depiction = model.depiction();
    let pieces = depiction.stage.pieces.nodes[node].iter().filter(|it| is_meant(&it.subject));
    let marks = pieces.flat_map(|it| &it.marks);
    let texts =
        marks.filter_map(|it| if let Mark::Text(label) = it { Some(&*label.text) } else { None });
    Vec::from_iter(texts).join(" ")
}

#[test]
fn a_repaired_node_shows_what_it_answered_beside_what_it_holds() {
    for r in [1, 3] {
        let (mut model, behind) = read_after_outage(r);
        for view in [StageView::Ring, StageView::Quorum] {
            for (width, height) in [(3_900, 4_110), (7_280, 4_240), (10_960, 6_760)] {
                update(&mut model, ViewMsg::ShowView(view));
                model.resize_stage(Size { width, height });
                let place = format!("R = {r}, {view:?}, {width}");
                for node in 0..6 {
                    let expected = if node == behind {
                        format!("{} milk", pieces::ANSWERED)
                    } else {
                        String::new()
                    };
                    assert_eq!(
                        words_on(&model, node, |it| *it == Subject::Answered),
                        expected,
                        "{place}"
                    );
                }
                let copy = words_on(&model, behind, |it| matches!(it, Subject::Cart { .. }));
                let repair = pieces::errand(Errand::ReadRepair);
                assert!(
                    repair.iter().any(|it| copy == format!("milk, eggs {it}")),
                    "{place}: {copy}"
                );
                assert!(!words_on(&model, behind, |it| *it == Subject::Note).contains(&repair[1]));
            }
        }
    }
}

#[test]
fn the_result_stays_the_headline_and_the_repair_follows_it() {
    for r in [1, 2, 3] {
        let (model, behind) = read_after_outage(r);
        let depiction = model.depiction();
        let headline = &depiction.headline.as_ref().expect("a headline").text;
        let repair =
            log::with_repair("", Errand::ReadRepair, &[&depiction.stage.nodes[behind].name]);
        let result = headline.strip_suffix(&repair.expect("a sentence"));
        assert!(result.is_some_and(|it| it.contains("Bob")), "R = {r}: {headline}");
    }
}

#[test]
fn a_get_says_that_it_read_a_put_which_had_timed_out() {
    let mut model = workbench("nodes=3");
    for node in replicas(&model).split_off(1) {
        click(&mut model, ClusterMsg::Crash(node));
    }
    assert_eq!(request(&mut model, ALICE, ClientMsg::Put), Outcome::Unknown);
    click(&mut model, ClusterMsg::RestartAll);
    click(&mut model, ClusterMsg::SetQuorum { n: 3, r: 3, w: 2 });
    request(&mut model, BOB, ClientMsg::Get);
    let headline = model.depiction().headline.clone().expect("a headline").text;
    assert!(
        headline.starts_with(&log::read_unconfirmed("Bob", &Value::cart(["milk"]))),
        "{headline}"
    );
}
