//! A changed rule replays a demo from the start, as Setup does.

use super::super::lecture::{after_cues, demo_named, open};
use super::super::live::{ALICE, BOB, click, request, workbench};
use crate::app::examples::LECTURE;
use crate::app::lectures::state::DemoState;
use crate::app::{ClientMsg, ClusterMsg, Model, Msg, TeachMsg, TimeMsg, update};
use crate::check::why::{Answer, Change, Inquiry, Question};
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::{Knob, KnobValue, QuorumCount};
use crate::dynamo::quorum::level::Level;
use crate::effort;
use crate::sim::latency::Latency;
use crate::sim::ledger::Ledger;

fn play_to_end(model: &mut Model) {
    while model.demo_panel().expect("a demo").state != DemoState::Over {
        update(model, TimeMsg::Cue);
    }
}

fn answers(model: &Model) -> Vec<Answer> {
    let (ledger, world) = (Ledger::of(model.history().whole_trace()), model.history().edge_world());
    ledger.iter().map(|it| Question::Reply(it.op).answer(&ledger, world, world.now())).collect()
}

/// Opens a demo's file in the workbench, makes `change` in Setup, and returns the results.
fn through_setup(number: usize, change: &ClusterMsg) -> Vec<Answer> {
    let mut model = workbench(LECTURE[number].example.text);
    update(&mut model, TimeMsg::JumpToEnd);
    update(&mut model, Msg::from(change.clone()).for_setup());
    answers(&model)
}

fn scenes_without_traffic() -> impl Iterator<Item = (usize, Model)> {
    let all = (0..LECTURE.len()).filter(|it| !LECTURE[*it].example.text.contains("\"traffic\""));
    all.map(|number| (number, after_cues(number, LECTURE[number].labels.len())))
}

#[test]
fn a_what_if_of_r_or_w_gives_the_results_of_setup() {
    let mut changed = 0;
    for (number, ended) in scenes_without_traffic() {
        let quorum = ended.header().setup.policy.quorum;
        let levels = [QuorumCount::R, QuorumCount::W]
            .into_iter()
            .flat_map(|count| (1..=quorum.n).map(Level::Count).map(move |level| (count, level)));
        let levels = levels.filter(|(count, level)| {
            count.level(quorum).is_some_and(|it| it.of(quorum.n) != level.of(quorum.n))
        });
        for (turn, (count, level)) in effort::thinned(levels.enumerate(), 2) {
            let change = ClusterMsg::SetCount(count, Some(level));
            let mut model = after_cues(number, turn % 2 * LECTURE[number].labels.len());
            update(&mut model, change.clone());
            let place = format!("{}: {change:?}", LECTURE[number].example.name);
            assert_eq!(count.level(model.header().setup.policy.quorum), Some(level), "{place}");
            play_to_end(&mut model);
            assert_eq!(answers(&model), through_setup(number, &change), "{place}");
            changed += usize::from(answers(&model) != answers(&ended));
        }
    }
    assert!(changed > 2, "only {changed} what-ifs changed a result");
}

#[test]
fn a_what_if_in_why_gives_the_result_of_setup() {
    let mut compared = 0;
    for (number, model) in scenes_without_traffic() {
        let network = model.header().setup.network.as_ref().expect("a network");
        if ![&network.latency, &network.client_latency]
            .iter()
            .all(|it| matches!(it, Latency::Fixed(_)))
        {
            continue;
        }
        for request in Ledger::of(model.history().trace()).iter() {
            let Some(inquiry) =
                Inquiry::explain(model.history(), model.time(), Question::Reply(request.op))
            else {
                continue;
            };
            for (change, trial) in inquiry.alternatives() {
                let (Change::Quorum(op, count), Some(trial)) = (change, trial) else { continue };
                let is_write = inquiry.ledger().get(*op).expect("a request").is_write();
                let kind = if is_write { QuorumCount::W } else { QuorumCount::R };
                let setting = ClusterMsg::SetCount(kind, Some(Level::Count(*count)));
                let place =
                    format!("{}, {:?}: {change:?}", LECTURE[number].example.name, request.op);
                let at = inquiry.ledger().before(request.op).count();
                assert_eq!(
                    trial.answer.as_ref(),
                    through_setup(number, &setting).get(at),
                    "{place}"
                );
                compared += 1;
            }
        }
    }
    assert!(compared > 5, "only {compared} what-ifs");
}

/// Returns a lecture in which Alice's second put misses a dead node, and Bob then reads that node. The change `between`
/// comes after her first put.
fn lecture_about_a_stale_read(between: Option<ClusterMsg>) -> Model {
    let mut model = workbench("values=numbers&nodes=3&r=1&sloppy=off");
    let via = |node, msg| ClientMsg::AskOnce(node, Box::new(msg));
    request(&mut model, ALICE, via(0, ClientMsg::Put));
    between.into_iter().for_each(|it| click(&mut model, it));
    click(&mut model, ClusterMsg::Crash(2));
    request(&mut model, ALICE, via(0, ClientMsg::Put));
    click(&mut model, ClusterMsg::restart(2));
    request(&mut model, BOB, via(2, ClientMsg::Get));
    update(&mut model, crate::app::story::StoryMsg::Ask("What does Bob read?".to_owned(), None));
    update(&mut model, TeachMsg::AddShown);
    let mut hall = Model::new();
    open(&mut hall, model.desk.lecture().unwrap().link().unwrap());
    hall
}

fn is_stale(model: &Model) -> bool {
    model
        .run()
        .outline()
        .step_list()
        .rows
        .iter()
        .any(|it| it.verdict.as_ref().is_some_and(|it| it.kind == "stale-read"))
}

#[test]
fn a_higher_w_holds_for_the_puts_before_the_question() {
    let mut model = lecture_about_a_stale_read(None);
    let question = model.run().cues().demo_question();
    play_to_end(&mut model);
    assert!(is_stale(&model));
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 3 });
    assert!(!model.is_moving());
    let rule = model.run.mode.demo().unwrap().new_rule.as_ref().unwrap();
    assert_eq!(
        *model.run().cues().demo_question().unwrap(),
        format!("{} {}", rule.question, question.as_ref().unwrap())
    );
    assert!(
        rule.question.contains('3') && rule.earlier_change.is_some() && rule.overridden.is_none()
    );
    assert_eq!(
        model.demo_panel().unwrap().remarks.len(),
        2,
        "the change isn't saved, and a result changed"
    );
    play_to_end(&mut model);
    assert_eq!(answers(&model)[1], Answer::Outcome(Some(Outcome::Unknown)));
    assert!(!is_stale(&model));
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 2 });
    assert_eq!((model.run().cues().demo_question(), model.way_back()), (question, None));
}

#[test]
fn a_step_that_sets_the_rule_again_is_named() {
    let mut model = lecture_about_a_stale_read(Some(ClusterMsg::SetQuorum { n: 3, r: 1, w: 1 }));
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 3 });
    let rule = model.run.mode.demo().unwrap().new_rule.as_ref().unwrap();
    assert!(rule.overridden.as_ref().is_some_and(|it| it.contains("step 2")), "{rule:?}");
}

#[test]
fn a_fault_stays_at_its_cue_when_a_rule_changes() {
    let mut model = after_cues(demo_named("vector-clocks"), 1);
    let before = model.history().done().len();
    update(&mut model, ClusterMsg::Crash(2));
    update(&mut model, ClusterMsg::SetCount(QuorumCount::W, Some(Level::Count(1))));
    let kill = model.history().commands().iter().position(|it| it.command.request().is_none());
    assert_eq!(kill, Some(before));
    assert!(model.history().done().len() < before);
}

#[test]
fn blocking_repair_cures_new_then_old_while_the_put_still_runs() {
    let mut model = after_cues(demo_named("new-then-old"), 1);
    let written = answers(&model);
    update(&mut model, ClusterMsg::SetKnob(Knob::ReadRepair, KnobValue::Word("blocking")));
    play_to_end(&mut model);
    let all = Vec::from_iter(Ledger::of(model.history().trace()).iter().cloned());
    assert!(all[3].completed_event < all[1].completed_event, "the race is over too early");
    assert_ne!(written[3], written[2]);
    assert_eq!(answers(&model)[2..], [written[2].clone(), written[2].clone()]);
}
