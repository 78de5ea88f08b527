//! The stage shows the run that a puzzle's verdict is about, and the page offers only the puzzle's rules.

use super::{Learner, card, puzzle, read};
use crate::app::{BranchMsg, ClusterMsg, LessonMsg, Listed, Model, update};
use crate::depiction::{NodeState, Onward};
use crate::dynamo::policy::Knob;
use crate::lesson::{self, Rule};
use crate::scenario;
use crate::text::page::paper::TERMS;
use crate::text::page::{self};
use serde_json::{Value, json};

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Returns the names of the steps' actions, without waits. Each crash also comes with its nodes.
fn actions(steps: &[Value]) -> Vec<(&String, Option<&Value>)> {
    let fields = steps.iter().flat_map(|step| step.as_object().expect("a step"));
    let actions = fields
        .filter(|(name, _)| !["at", "after", "advance", "run_until"].contains(&name.as_str()));
    actions.map(|(name, what)| (name, (name == "crash").then_some(what))).collect()
}

/// Saves the run on screen as a scenario and replays it. Asserts that the lesson file's expectations agree with the
/// puzzle's verdict.
pub(super) fn assert_judged_run(model: &Model, name: &str, file: &Value) {
    let card = puzzle(model);
    let trials =
        list(&file["expect"]).iter().map(|it| (&it["trial"]["do"], &it["trial"]["expect"]));
    let against = list(&file["against"]).iter().map(|steps| (steps, &file["expect"]));
    let tests = Vec::from_iter(trials.chain(against).filter(|(steps, _)| !steps.is_null()));
    let Some(title) = &card.test else {
        let lesson = lesson::parse(&read(name)).expect("a lesson");
        let own = lesson.puzzle().expect("a puzzle");
        let moment = lesson.moment(model.history(), model.time(), &lesson.board(own).operations);
        return assert!(
            tests.is_empty() && own.judge(&moment).is_solved == card.is_solved,
            "{name}"
        );
    };
    let shown =
        list(&file["tests"]).iter().position(|it| title.ends_with(it.as_str().expect("a title")));
    let (steps, expect) = tests[shown.expect("a test of the file")];
    let mut run: Value = serde_json::from_str(&model.saved_run()).expect("JSON");
    assert!(actions(list(&run["script"])).ends_with(&actions(list(steps))), "{name}: {run}");
    run["script"].as_array_mut().expect("a script").push(json!({"expect": {"all": expect}}));
    let holds = scenario::play(&scenario::parse(&run.to_string()).expect("a run")).held();
    // Only the quorum puzzle also has goals that no test checks.
    let quorum = model.history().world().cluster().policy.quorum;
    let misses_other_goal = name == "quorum" && (quorum.overlap() == 0 || quorum.n > 4);
    assert_eq!(holds && !misses_other_goal, card.is_solved, "{name}: {title}");
    assert!(!holds || shown == Some(tests.len() - 1), "{name}: every test played");
}

#[test]
fn a_test_can_be_skipped_left_and_interrupted() {
    let down = |model: &Model| {
        String::from_iter(
            model
                .depiction()
                .stage
                .nodes
                .iter()
                .filter(|it| it.state == NodeState::Down)
                .map(|it| &*it.name),
        )
    };
    let model = &mut Learner::at("quorum", 8).model;
    update(model, ClusterMsg::SetQuorum { n: 4, r: 2, w: 3 });
    assert!(puzzle(model).test.is_none() && card(model).onward == Onward::Play);
    update(model, LessonMsg::Onward);
    assert!(puzzle(model).still.is_empty() && card(model).onward == Onward::SkipAhead);
    update(model, LessonMsg::Onward);
    assert_eq!((&*down(model), puzzle(model).still.len(), puzzle(model).moves), ("BC", 1, 1));
    update(model, LessonMsg::Back);
    assert_eq!((&*down(model), card(model).step, puzzle(model).moves), ("", 8, 1));
    assert!(!model.is_moving());
    let test = |model: &mut Model| {
        update(model, LessonMsg::Onward);
        update(model, LessonMsg::Onward);
        (down(model), puzzle(model).is_solved, puzzle(model).moves)
    };
    update(model, ClusterMsg::SetQuorum { n: 4, r: 3, w: 3 });
    update(model, LessonMsg::Onward);
    update(model, ClusterMsg::SetQuorum { n: 4, r: 3, w: 2 });
    assert_eq!(test(model), ("AB".to_owned(), true, 3));
    update(model, BranchMsg::Undo);
    assert_eq!(test(model), ("BC".to_owned(), false, 2));
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn lessons_introduce_their_rules_and_their_terms() {
    let listed: Vec<Listed> =
        serde_json::from_str(include_str!("../../../../www/lessons.json")).expect("JSON");
    for Listed { name, terms, .. } in listed {
        let file: Value = serde_json::from_str(&read(&name)).expect("JSON");
        let steps = list(&file["lesson"]["steps"]);
        let texts = steps
            .iter()
            .flat_map(|step| ["say", "ask", "after"].map(|field| step[field].to_string()));
        let said = String::from_iter(texts).to_lowercase();
        for term in &terms {
            assert!(
                said.contains(&term.to_lowercase()) && TERMS.iter().any(|it| *it.0 == **term),
                "{name}: {term}"
            );
        }
        if file["lesson"]["puzzle"].is_null() {
            continue;
        }
        let offer = Learner::at(&name, steps.len() + 1).model.run().offer();
        let rules = Vec::from_iter(Rule::all().filter(|rule| offer.has_rule(*rule)));
        assert!(rules.len() <= 3 && !terms.is_empty(), "{name}");
        for rule in rules {
            let is_met = match rule {
                Rule::Knob(Knob::QuorumMode) => said.contains("sloppy"),
                Rule::Knob(knob) => said.contains(&page::knob(knob).0.to_lowercase()),
                count => {
                    said.split(|it: char| !it.is_alphabetic()).any(|word| word == count.name())
                }
            };
            assert!(is_met, "{name}: {rule:?}");
        }
    }
}

#[test]
fn a_wrong_rule_or_number_of_titles_is_reported_where_it_is() {
    for (field, value, place) in [
        ("rules", json!(["W", "read_repiar"]), "rules[1]"),
        ("rules", json!([]), "rules"),
        ("tests", json!(["One."]), "tests"),
    ] {
        let mut file: Value = serde_json::from_str(&read("quorum")).expect("JSON");
        file["lesson"]["puzzle"][field] = value;
        let problem = lesson::parse(&file.to_string()).expect_err("a mistake");
        assert_eq!(problem.place().to_string(), format!("lesson.puzzle.{place}"));
    }
}
