//! Every beat of the intro describes the run correctly, whichever replica the visitor kills.

use crate::app::{ClientMsg, FileMsg, FirstMinuteMsg, Model, Msg, Request, TimeMsg, update};
use crate::depiction::{Activity, Beat, NodeGlyph, NodeState, RequestKind, RequestOutcome};
use std::rc::Rc;

const FRAME_US: u64 = 20_000;
/// The ways to finish one step of the introduction: animation frames, reduced-motion ticks and skipping ahead.
const CLOCKS: [Msg; 3] = [
    Msg::Time(TimeMsg::Frame(FRAME_US)),
    Msg::Time(TimeMsg::Tick),
    Msg::FirstMinute(FirstMinuteMsg::Onward),
];

fn begun() -> Model {
    let mut model = Model::new();
    let requests = update(&mut model, FirstMinuteMsg::Begin);
    assert!(!requests.iter().any(|request| matches!(request, Request::Fetch(_))));
    model
}

fn beat(model: &Model) -> Beat {
    model.first_minute().expect("the first minute").beat
}

fn holders(model: &Model) -> Vec<Rc<NodeGlyph>> {
    model.depiction().stage.nodes.iter().filter(|node| !node.holds.is_empty()).cloned().collect()
}

/// Returns the number of items in each version on each node that has any.
fn items(model: &Model) -> Vec<Vec<usize>> {
    holders(model)
        .iter()
        .map(|node| node.holds.iter().map(|cart| cart.items.len()).collect())
        .collect()
}

fn names(model: &Model, node: &NodeGlyph) -> bool {
    let detail = model.first_minute().expect("the first minute").detail;
    detail.split(|letter: char| !letter.is_alphanumeric()).any(|word| *word == *node.name)
}

/// Sends `act`, plays until the introduction waits for input, and returns the step (`Beat`) at which it stopped. Playback
/// must get there within ten seconds.
fn play(model: &mut Model, act: FirstMinuteMsg, clock: &Msg) -> Beat {
    update(model, act);
    for _ in 0..10_000_000 / FRAME_US {
        if beat(model).waits() {
            break;
        }
        assert!(model.is_moving(), "{:?} stands still", beat(model));
        update(model, clock.clone());
    }
    beat(model)
}

#[test]
fn the_story_holds_for_every_replica() {
    for (victim, clock) in
        holders(&begun()).iter().flat_map(|node| CLOCKS.map(|clock| (node, clock)))
    {
        let mut model = begun();
        assert_eq!(items(&model), [[1]; 3]);
        assert_eq!(play(&mut model, FirstMinuteMsg::Kill(victim.id), &clock), Beat::Saved);
        let saved = Activity::Ended(RequestKind::Put, RequestOutcome::Ok);
        assert_eq!(model.depiction().stage.clients[0].activity, saved);
        let stand_in =
            holders(&model).into_iter().find(|node| node.replica.is_none()).expect("a stand-in");
        assert_eq!(stand_in.hints_for, [Rc::clone(&victim.name)]);
        assert!(names(&model, &stand_in) && names(&model, victim));
        assert_eq!(play(&mut model, FirstMinuteMsg::Onward, &clock), Beat::Returned);
        assert_eq!(items(&model), [[2]; 3]);
        let nodes = model.depiction().stage.nodes.clone();
        assert!(nodes.iter().all(|node| node.suspected_by.is_empty()), "the cards fit the text");
        assert_eq!(play(&mut model, FirstMinuteMsg::Onward, &clock), Beat::Conflict);
        let mut carts = holders(&model).into_iter().flat_map(|node| node.holds.to_vec());
        assert!(carts.all(|cart| cart.clock.is_none()), "nothing has explained clocks yet");
        assert_eq!(items(&model), [[3, 3]; 3]);
        assert_eq!(play(&mut model, FirstMinuteMsg::Onward, &clock), Beat::Merged);
        assert_eq!(items(&model), [[4]; 3]);
        let run = model.saved_run();
        let requests = update(&mut model, FirstMinuteMsg::Skip);
        assert!(matches!(requests[..], [Request::Remember(_)]) && !model.is_in_first_minute());
        assert_eq!((model.saved_run(), model.notices().len()), (run, 0));
    }
}

#[test]
fn the_story_ends_in_the_lessons_and_keeps_its_run() {
    let mut model = begun();
    while beat(&model) != Beat::Merged {
        update(&mut model, FirstMinuteMsg::Onward);
    }
    let run = model.saved_run();
    let requests = update(&mut model, FirstMinuteMsg::Onward);
    assert!(requests.iter().any(|request| matches!(request, Request::Remember(_))));
    assert!(model.shows_list() && !model.is_in_first_minute());
    assert_eq!(model.saved_run(), run);
}

#[test]
fn the_three_servers_after_the_cart_keep_it() {
    let holders: Vec<_> = holders(&begun()).iter().map(|node| (node.id, node.replica)).collect();
    assert_eq!(holders, [(1, Some(1)), (2, Some(2)), (3, Some(3))]);
}

#[test]
fn a_node_without_a_copy_stays_up_and_a_replica_is_suggested() {
    let mut model = begun();
    let depiction = model.depiction();
    let empty: Vec<_> = depiction.stage.nodes.iter().filter(|node| node.holds.is_empty()).collect();
    assert!(!empty.is_empty(), "every node has a copy");
    for node in empty {
        update(&mut model, FirstMinuteMsg::Kill(node.id));
        assert_eq!(beat(&model), Beat::Invite);
        assert!(names(&model, node) && holders(&model).iter().any(|one| names(&model, one)));
        assert!(model.depiction().stage.nodes.iter().all(|node| node.state == NodeState::Up));
    }
}

#[test]
fn a_replay_does_not_cost_the_users_own_run() {
    let skipped = vec![FirstMinuteMsg::Skip.into()];
    let linked = vec![FileMsg::OpenText("workbench".to_owned()).into()];
    let finished = vec![FirstMinuteMsg::Onward.into(); 8];
    for way_out in [skipped, linked, finished] {
        let mut model = Model::new();
        update(&mut model, Msg::Client(1, ClientMsg::Put));
        let own = model.saved_run();
        update(&mut model, FirstMinuteMsg::Replay);
        let victim = holders(&model)[0].id;
        assert_eq!(update(&mut model, FirstMinuteMsg::Kill(victim)), []);
        let mut requests = way_out.into_iter().flat_map(|msg: Msg| update(&mut model, msg));
        assert!(!requests.any(|request| matches!(request, Request::Remember(_))));
        assert!(!model.is_in_first_minute());
        assert_eq!(model.saved_run(), own);
    }
}
