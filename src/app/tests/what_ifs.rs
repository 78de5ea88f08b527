//! Checks that a demo's what-if ends by saying how the result changed.

mod rules;

use super::lecture::{after_cues, demo_named};
use super::live::click;
use crate::app::examples::LECTURE;
use crate::app::lectures::state::DemoState;
use crate::app::state::run::played;
use crate::app::{ClusterMsg, FileMsg, Model, TimeMsg, update};
use crate::check::contrast::{Contrast, Ending};
use crate::check::why::Answer;
use crate::depiction::End;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::sim::ledger::Ledger;
use crate::text::page::contrast::line;

/// Plays a demo to its end, and makes a change.
fn changed(name: &str, change: ClusterMsg) -> Model {
    let number = demo_named(name);
    let mut model = after_cues(number, LECTURE[number].labels.len());
    update(&mut model, change);
    model
}

/// Plays a changed demo to its end, and returns how its result differs from the original's. Asserts that the demo's card
/// ends by saying so.
fn ending(mut model: Model) -> Contrast {
    while model.demo_panel().expect("a demo").state != DemoState::Over {
        update(&mut model, TimeMsg::Cue);
    }
    let original = played(model.run.mode.demo().expect("a demo").written.scenario());
    let runs = [&original, model.history()];
    let ledgers = runs.map(|it| Ledger::of(it.whole_trace()));
    let [original, changed] = [0, 1].map(|at| Ending {
        world: runs[at].edge_world(),
        ledger: &ledgers[at],
        counterparts: None,
    });
    let contrast = original.contrast(&changed);
    assert_eq!(
        model.demo_panel().expect("a demo").remarks.last(),
        Some(&line(&contrast, &original))
    );
    contrast
}

fn saved_instead_of(before: Outcome) -> Contrast {
    let answers = [before, Outcome::Ok].map(|it| Answer::Outcome(Some(it)));
    Contrast::Answer { op: OpId(1), answers }
}

#[test]
fn a_larger_w_says_how_much_longer_the_put_took() {
    let contrast = ending(changed("quorum", ClusterMsg::SetQuorum { n: 3, r: 2, w: 3 }));
    let Contrast::Copies { nodes, delay, .. } = contrast else { panic!("{contrast:?}") };
    assert_eq!(nodes, ["C".into()], "the original ends before C has the write");
    assert!(matches!(delay, Some((_, [before, now])) if now > before));
}

#[test]
fn a_change_without_effect_says_so() {
    let change = ClusterMsg::SetQuorum { n: 3, r: 2, w: 3 };
    assert_eq!(ending(changed("fast-clock", change)), Contrast::Same);
}

#[test]
fn killing_the_stand_in_says_that_the_replica_never_gets_the_write() {
    let number = demo_named("handoff");
    let mut model = after_cues(number, LECTURE[number].labels.len() - 1);
    let hosts = model.history().world().hosts();
    let stand_in = hosts.iter().find(|it| it.node.store().hinted().next().is_some());
    let stand_in = stand_in.expect("a stand-in").node.id();
    update(&mut model, ClusterMsg::Crash(stand_in.0));
    let contrast = ending(model);
    assert!(
        matches!(&contrast, Contrast::Copies { nodes, .. } if *nodes == ["C".into()]),
        "{contrast:?}"
    );
}

#[test]
fn a_smaller_w_or_a_restart_saves_the_refused_put() {
    for change in [ClusterMsg::SetQuorum { n: 3, r: 1, w: 2 }, ClusterMsg::restart(2)] {
        assert_eq!(ending(changed("write-all", change)), saved_instead_of(Outcome::Unavailable));
    }
}

#[test]
fn a_corrected_clock_replays_the_write_that_it_stamped() {
    let mut model = changed("fast-clock", ClusterMsg::set_clock(End::Node(0), 0));
    update(&mut model, TimeMsg::Cue);
    assert_eq!(model.history().world().next_op(), OpId(0), "Alice hasn't put yet");
    click(&mut model, TimeMsg::Frame(0));
    assert_eq!(ending(model), Contrast::Loss { op: OpId(2), is_lost: false });
}

#[test]
fn a_drifting_clock_is_corrected_after_the_wait() {
    for cues in [1, 2] {
        let mut model = after_cues(demo_named("drift"), cues);
        update(&mut model, ClusterMsg::set_clock(End::Node(0), 0));
        assert_eq!(ending(model), Contrast::Loss { op: OpId(3), is_lost: false }, "{cues}");
    }
}

#[test]
fn the_headline_says_what_ending_the_drift_changed() {
    let headline = |model: &Model| model.depiction().headline.clone().expect("a headline").text;
    let mut model = after_cues(demo_named("drift"), 0);
    update(&mut model, ClusterMsg::TypeDrift(End::Node(0), String::new()));
    click(&mut model, TimeMsg::Cue);
    assert!(headline(&model).ends_with("No clock drifted."), "{}", headline(&model));
    click(&mut model, TimeMsg::Cue);
    assert!(headline(&model).starts_with("Bob's put is no longer lost."), "{}", headline(&model));
    let picture = crate::export::transparent(&model.depiction(), crate::export::Look::White);
    let texts = Vec::from_iter(picture.labels().iter().map(|it| it.text.to_string()));
    assert!(!texts.iter().any(|it| it.contains("lost") || it.contains("+0.0")), "{texts:?}");
}

#[test]
fn setup_calls_the_clocks_correct_only_if_they_are() {
    let scenes = [("drift", "A's drifts"), ("fast-clock", "A's is off"), ("quorum", "all correct")];
    for (name, clocks) in scenes {
        assert_eq!(
            after_cues(demo_named(name), 0).run().outline().setup_panel().no_fast_clock,
            clocks
        );
    }
}

#[test]
fn a_demo_with_traffic_compares_its_visits() {
    let contrast = ending(changed("shop", ClusterMsg::SetSloppy(true)));
    assert!(matches!(contrast, Contrast::Visits(both) if both[1].not_saved < both[0].not_saved));
}

#[test]
fn a_scene_never_offers_an_action_that_has_happened() {
    let state = |at: u64| {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(format!("example=handoff&at={at}")));
        let is_up = model.history().world().hosts()[2].health == crate::sim::world::Health::Up;
        (is_up, model.demo_panel().expect("a demo").state)
    };
    let [(was_up, before), (is_up, after)] = [299_000, 400_000].map(state);
    assert!(!was_up && is_up);
    assert!(
        matches!((&before, &after), (DemoState::Waiting(one), DemoState::Waiting(two)) if one != two)
    );
}
