//! The picture gets the room: the ring is wider than any node's card, and a partition is one clean cut.

use crate::app::{ClusterMsg, FileMsg, Model, TimeMsg, ViewMsg, update};
use crate::depiction::{Area, End, Size, Stage, StageNeeds};
use crate::tests::it::stage_boxes::{STAGES, faults, stages, texts};

/// Returns the stage after the first cue of a lecture scene. A cue is the part that one press plays.
fn after_cue(scene: &str, (size, is_large, needs): (Size, bool, StageNeeds)) -> Stage {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(format!("example={scene}")));
    update(&mut model, ViewMsg::FitStage(size, needs));
    update(&mut model, ViewMsg::Enlarge(is_large));
    update(&mut model, TimeMsg::Cue);
    update(&mut model, TimeMsg::Cue);
    model.depiction().stage.clone()
}

#[test]
fn the_ring_is_wider_than_a_card_with_the_shop_or_the_timeline_open() {
    let above_timeline = (
        Size { width: 7_280, height: 3_400 },
        false,
        StageNeeds { controls: true, least_letters: 0 },
    );
    let shops = stages(|row| vec![row.above_strip]).into_iter().map(|room| ("shop", room));
    for (scene, room) in shops.chain([("handoff", above_timeline)]) {
        let stage = after_cue(scene, room);
        let (ring, card) = (2 * stage.circle.1, stage.nodes[0].area.width);
        assert!(ring > card, "{scene} on {room:?}: {ring} and {card}");
        assert_eq!(faults(&stage), [""; 0], "{scene} on {room:?}");
    }
}

/// Returns true if some straight line separates the cards of the partition's two sides.
fn has_clean_cut(stage: &Stage) -> bool {
    let nodes = stage.nodes.iter().map(|it| (it.area, it.group));
    let cards: Vec<_> = nodes.chain(stage.clients.iter().map(|it| (it.area, it.group))).collect();
    (0..360).any(|degrees| {
        let (sine, cosine) = f64::from(degrees).to_radians().sin_cos();
        let corners = |card: Area| {
            let xs = [card.left, card.right()].into_iter();
            xs.flat_map(move |x| {
                [card.top, card.bottom()].map(|y| f64::from(x) * cosine + f64::from(y) * sine)
            })
        };
        let side = |number| {
            cards.iter().filter(move |it| it.1 == Some(number)).flat_map(|it| corners(it.0))
        };
        side(1).fold(f64::MIN, f64::max) < side(2).fold(f64::MAX, f64::min)
    })
}

#[test]
fn half_of_the_ring_is_one_cut_away_from_the_rest() {
    let lessons = stages(|row| vec![row.lesson[0]]).into_iter();
    let lessons = lessons.map(|(size, is_large, _)| (size, is_large, StageNeeds::default()));
    let mut wrong = Vec::new();
    for (size, is_large, needs) in STAGES.iter().copied().chain(lessons) {
        for first in 0..6 {
            let mut model = Model::new();
            update(&mut model, ViewMsg::FitStage(size, needs));
            update(&mut model, ViewMsg::Enlarge(is_large));
            let side = |client: u16| {
                let nodes = (0..3).map(|at| End::Node((first + 3 * client + at) % 6));
                nodes.chain([End::Client(client)]).collect()
            };
            update(
                &mut model,
                ClusterMsg::Partition { groups: vec![side(0), side(1)], one_way: false },
            );
            let stage = &model.depiction().stage;
            // A client's card has its side's tint, and needs no corner of that side.
            let mut discs = stage.clone();
            discs.clients = [].into();
            let has_tints = stage.clients.iter().map(|it| it.group).eq([Some(1), Some(2)]);
            if !has_clean_cut(&discs) || !has_tints || !faults(stage).is_empty() {
                wrong.push(format!("from node {first} on {size:?}: {:?}", faults(stage)));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn with_two_regions_no_node_is_beyond_the_quorum_views_verdict() {
    for &(size, is_large, needs) in STAGES.iter() {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText("example=regions&view=quorum&at=165000".to_owned()));
        update(&mut model, ViewMsg::FitStage(size, needs));
        update(&mut model, ViewMsg::Enlarge(is_large));
        let stage = &model.depiction().stage;
        let verdict = stage.drawing.above.iter().flat_map(|shape| texts(&shape.marks));
        let lowest = verdict.map(|text| text.area.top).max().expect("a verdict");
        assert!(stage.nodes.iter().all(|node| node.area.bottom() < lowest), "{size:?}");
        assert_eq!(faults(stage), [""; 0], "{size:?}");
    }
}

#[test]
fn on_a_small_projector_the_slow_copy_passes_clear_of_its_links_label() {
    let stage = after_cue("stale-read", STAGES[1]);
    let label = texts(&stage.links[0].word).next().expect("a label").area;
    assert!(!stage.places.is_empty());
    assert!(stage.places.iter().all(|place| place.y - stage.letters > label.bottom()), "{label:?}");
}
