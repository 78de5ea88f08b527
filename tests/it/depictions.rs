//! A depiction's values, and a byte-exact snapshot of the exported stage.

use crate::app::{ClientMsg, ClusterMsg, MessageMsg, Model, Msg, TimeMsg, update};
use crate::depiction::{Depiction, FlightStatus, Point, QuorumVerdict};
use crate::export::svg;
use crate::tests::it::clusters;
use crate::tests::snapshot;
use crate::time::SimTime;

#[test]
fn a_hundred_nodes_do_not_break_the_picture() {
    let mut model = Model::new();
    update(&mut model, clusters::of_nodes(100));
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    for _ in 0..300 {
        update(&mut model, TimeMsg::Frame(16_667));
    }
    assert_eq!(model.depiction().stage.nodes.len(), 100);
    assert!(svg(&model.depiction()).ends_with("</svg>\n"));
}

#[test]
fn a_lost_message_leaves_a_cross_for_a_while() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    for _ in 0..12 {
        update(&mut model, TimeMsg::Frame(16_667));
    }
    let flight = model.depiction().stage.flights[0].clone();
    let place = model.depiction().stage.places[0];
    update(&mut model, Msg::Message(flight.id, MessageMsg::Drop));
    let crosses = |depiction: &Depiction| -> Vec<Point> {
        let flights = depiction.stage.flights.iter().zip(depiction.stage.places.iter());
        let lost = flights.filter(|(flight, _)| flight.status == FlightStatus::Lost);
        lost.map(|(_, place)| *place).collect()
    };
    assert_eq!(crosses(&model.depiction()), [place]);
    let dropped = model.position().now;
    while model.position().now < SimTime(dropped.as_us() + 14_000) {
        update(&mut model, TimeMsg::Frame(16_667));
        assert_eq!(crosses(&model.depiction()), [place]);
    }
    update(&mut model, TimeMsg::Frame(100_000));
    update(&mut model, TimeMsg::Frame(100_000));
    assert!(crosses(&model.depiction()).is_empty());
}

#[test]
fn the_verdict_says_overlap_and_never_more() {
    let mut model = Model::new();
    let verdict = |model: &Model| model.depiction().quorum.verdict;
    assert_eq!(verdict(&model), QuorumVerdict::SloppyOverlap { by: 1 });
    update(&mut model, ClusterMsg::SetSloppy(false));
    assert_eq!(verdict(&model), QuorumVerdict::Overlap { by: 1 });
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 3, w: 3 });
    assert_eq!(verdict(&model), QuorumVerdict::Overlap { by: 3 });
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 2 });
    assert_eq!(verdict(&model), QuorumVerdict::Gap);
}

#[test]
fn the_exported_stage_is_known_to_the_byte() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::ChooseCoordinator(Some(1))));
    update(&mut model, ClusterMsg::Crash(3));
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    while model.position().now < SimTime(72_000) {
        update(&mut model, TimeMsg::Frame(16_667));
    }
    let found = svg(&model.depiction());
    // The SVG depends on the wording, because labels are sized to fit their text.
    snapshot::file(snapshot::Kind::Wording, "it/stage.svg", &found);
}
