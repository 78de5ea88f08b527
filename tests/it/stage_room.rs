//! The picture gets the room: the ring is wider than any node's card.

use crate::stage_boxes::{faults, stages};
use quorumscope::app::{FileMsg, Model, TimeMsg, ViewMsg, update};
use quorumscope::scene::{Size, Stage, StageNeeds};

/// Returns the stage at the end of a scene's first cue.
fn after_cue(scene: &str, (size, is_large, needs): (Size, bool, StageNeeds)) -> Stage {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(format!("example={scene}")));
    update(&mut model, ViewMsg::FitStage(size, needs));
    update(&mut model, ViewMsg::Enlarge(is_large));
    update(&mut model, TimeMsg::Cue);
    update(&mut model, TimeMsg::Cue);
    model.scene().stage.clone()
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
        let (ring, card) = (2 * stage.band.radius, stage.nodes[0].area.width);
        assert!(ring > card, "{scene} on {room:?}: {ring} and {card}");
        assert_eq!(faults(&stage), [""; 0], "{scene} on {room:?}");
    }
}
