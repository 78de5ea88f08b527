//! Racks and data centers in the page: choosing them, their picture, and one action on a whole place.

use crate::app::{BranchMsg, ClientMsg, ClusterMsg, FileMsg, Model, Msg, ShopMsg, ViewMsg, update};
use crate::depiction::Place::{DataCenter, Rack};
use crate::depiction::PlaceAction::{self, CutOff, Kill, Reconnect, Restart};
use crate::depiction::{Area, NodeState, NodeStatus, Places, RequestOutcome, Route, StageAction};
use crate::dynamo::policy::QuorumCount;
use crate::dynamo::quorum::level::Level;
use crate::scenario;
use crate::sim::traffic::Traffic;
use crate::tests::it::playing::{opened, play};
use crate::tests::it::stage_boxes::{STAGES, faults, faults_of_run, stages};
use serde_json::json;
use std::collections::BTreeMap;

fn with(places: Places) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::ChoosePlaces(places));
    model
}

fn down(model: &Model) -> String {
    let depiction = model.depiction();
    depiction
        .stage
        .nodes
        .iter()
        .filter(|node| node.state == NodeState::Down)
        .map(|it| &*it.name)
        .collect()
}

/// Returns the actions that have a button, on the stage or beside it.
fn offered(model: &Model) -> Vec<PlaceAction> {
    let drawing = &model.depiction().stage.drawing;
    let on_stage = drawing.buttons.iter().filter_map(|button| match button.action {
        StageAction::AtPlace(action) => Some(action),
        _ => None,
    });
    on_stage.chain(drawing.place_buttons.iter().map(|button| button.action)).collect()
}

fn put_succeeds(model: &mut Model, client: u16) -> bool {
    update(model, Msg::Client(client, ClientMsg::Put));
    play(model);
    model.depiction().request.as_ref().expect("a request").outcome == RequestOutcome::Ok
}

#[test]
fn the_system_panel_switches_between_all_places() {
    let mut model = Model::new();
    let cases =
        [(Places::TwoRegions, 12, 6), (Places::ThreeRacks, 6, 3), (Places::OneDataCenter, 6, 3)];
    for (places, nodes, n) in cases.into_iter().chain(cases.into_iter().rev()) {
        update(&mut model, FileMsg::ChoosePlaces(places));
        let (system, depiction) = (model.system(), model.depiction());
        assert_eq!((system.places, system.preset, system.changes), (Some(places), "cassandra", 0));
        assert_eq!((depiction.stage.nodes.len(), depiction.quorum.n), (nodes, n));
        assert!(put_succeeds(&mut model, 1), "{places:?}");
    }
}

#[test]
fn one_action_takes_a_whole_place_down_and_brings_it_back() {
    for (place, nodes) in [(Rack(0), "AD"), (Rack(5), "IL"), (DataCenter(1), "GHIJKL")] {
        let mut model = with(Places::TwoRegions);
        update(&mut model, ClusterMsg::AtPlace(Kill(place)));
        assert_eq!(down(&model), nodes);
        assert!(offered(&model).contains(&Restart(place)) && put_succeeds(&mut model, 0));
        update(&mut model, ClusterMsg::AtPlace(Restart(place)));
        assert_eq!(down(&model), "");
        update(&mut model, BranchMsg::Undo);
        assert_eq!(down(&model), nodes);
    }
    let mut model = with(Places::TwoRegions);
    let before = model.saved_run();
    for action in [Kill(Rack(6)), Kill(DataCenter(2)), Restart(Rack(0)), CutOff(7), Reconnect(1)] {
        update(&mut model, ClusterMsg::AtPlace(action));
    }
    assert_eq!(model.saved_run(), before);
}

#[test]
fn a_cut_link_stops_only_the_levels_that_cross_it() {
    for (level, works) in
        [(Level::LocalQuorum, true), (Level::Quorum, false), (Level::EachQuorum, false)]
    {
        let mut model = with(Places::TwoRegions);
        update(&mut model, ClusterMsg::SetCount(QuorumCount::W, Some(level)));
        update(&mut model, ClusterMsg::AtPlace(CutOff(1)));
        assert_eq!([0, 1].map(|client| put_succeeds(&mut model, client)), [works; 2], "{level:?}");
        assert!(offered(&model).contains(&Reconnect(1)));
        update(&mut model, ClusterMsg::AtPlace(Reconnect(1)));
        assert!(model.depiction().stage.partition_tag.is_none());
    }
}

#[test]
fn default_time_outs_follow_a_typed_distance() {
    let mut model = with(Places::TwoRegions);
    update(&mut model, ClusterMsg::SetCount(QuorumCount::W, Some(Level::All)));
    update(
        &mut model,
        ClusterMsg::TypeLatency { route: Route::DataCenters, place: 0, text: "600ms".into() },
    );
    assert!(put_succeeds(&mut model, 0));
}

#[test]
fn cards_are_grouped_by_place_and_every_action_is_offered_at_every_size() {
    let around = |model: &Model, names: &str| {
        let depiction = model.depiction();
        let cards = depiction.stage.nodes.iter().filter(|node| names.contains(&*node.name));
        let join = |one: Area, other: Area| {
            let (left, top) = (one.left.min(other.left), one.top.min(other.top));
            let (right, bottom) =
                (one.right().max(other.right()), one.bottom().max(other.bottom()));
            Area { left, top, width: right - left, height: bottom - top }
        };
        cards.map(|node| node.area).reduce(join).expect("cards")
    };
    for &(size, is_large, needs) in STAGES.iter() {
        let mut model = with(Places::TwoRegions);
        update(&mut model, ViewMsg::FitStage(size, needs));
        update(&mut model, ViewMsg::Enlarge(is_large));
        assert!(put_succeeds(&mut model, 0));
        for groups in [&["ABCDEF", "GHIJKL"][..], &["AD", "BE", "CF", "GJ", "HK", "IL"]] {
            for (at, one) in groups.iter().enumerate() {
                let meets = |other: &&str| around(&model, one).meets(around(&model, other));
                assert!(!groups[at + 1..].iter().any(meets), "{one} on {size:?}");
            }
        }
        assert!(
            model.depiction().stage.nodes.iter().all(|node| node.replica.is_none()
                || crate::tests::it::stage_boxes::texts(&node.marks).any(|it| &*it.text == "milk")),
            "values show on {size:?}"
        );
        let places = (0..6).map(Rack).chain([DataCenter(0), DataCenter(1)]);
        assert!(
            places.map(Kill).chain([CutOff(1)]).all(|it| offered(&model).contains(&it)),
            "{size:?}"
        );
    }
}

#[test]
fn two_regions_of_six_nodes_have_room_at_every_size() {
    let mut model = opened("example=regions");
    let mut history = scenario::play(&scenario::parse(&model.saved_run()).expect("a run")).history;
    assert_eq!(faults_of_run(&mut history, "the scene"), BTreeMap::new());
    model = with(Places::TwoRegions);
    let sizes: Vec<_> = STAGES.iter().copied().chain(stages(|row| vec![row.above_strip])).collect();
    let acts: [Msg; 4] = [
        ClusterMsg::AtPlace(CutOff(1)).into(),
        ClusterMsg::AtPlace(Kill(DataCenter(1))).into(),
        ShopMsg::Open(Traffic::default()).into(),
        ClusterMsg::AddNode.into(),
    ];
    for act in acts {
        update(&mut model, act.clone());
        for &(size, is_large, needs) in &sizes {
            update(&mut model, ViewMsg::FitStage(size, needs));
            update(&mut model, ViewMsg::Enlarge(is_large));
            assert_eq!(faults(&model.depiction().stage), [""; 0], "{act:?} on {size:?}");
        }
    }
}

#[test]
fn any_shape_of_places_has_room() {
    for (centers, racks, nodes, clients) in
        [(1, 3, 10, 2), (3, 3, 1, 3), (3, 1, 3, 0), (2, 6, 1, 5), (8, 1, 2, 1), (2, 2, 30, 2)]
    {
        let center = |center: u8| {
            let rack = |rack: u8| {
                let names: Vec<_> =
                    (0..nodes).map(|node| format!("{center}.{rack}.{node}")).collect();
                (format!("availability-zone-{rack}"), json!(names))
            };
            let racks: serde_json::Map<_, _> = (0..racks).map(rack).collect();
            (format!("ap-southeast-{center}"), json!({"n": 2, "racks": racks}))
        };
        let all: serde_json::Map<_, _> = (0..centers).map(center).collect();
        let clients = &["Alice", "Bob", "Carol", "Dan", "Eve"][..clients];
        let cluster = json!({"preset": "cassandra", "data_centers": all});
        let mut model =
            opened(&json!({"version": 1, "cluster": cluster, "clients": clients}).to_string());
        assert_eq!(model.depiction().quorum.n, 2 * centers);
        for &(size, is_large, needs) in STAGES.iter() {
            update(&mut model, ViewMsg::FitStage(size, needs));
            update(&mut model, ViewMsg::Enlarge(is_large));
            let shape = format!("{centers} x {racks} x {nodes} on {size:?}");
            assert_eq!(faults(&model.depiction().stage), [""; 0], "{shape}");
            assert!(offered(&model).contains(&Kill(Rack(0))), "{shape}");
        }
    }
}

#[test]
fn a_copy_that_a_relay_will_pass_on_counts_as_on_its_way() {
    let depiction = opened("example=regions&at=174000").depiction();
    let lacks = depiction.stage.nodes.iter().filter_map(|node| match node.status {
        Some(NodeStatus::Lacks { is_coming, .. }) => Some(is_coming),
        _ => None,
    });
    assert_eq!(lacks.collect::<Vec<_>>(), [true; 3]);
}
