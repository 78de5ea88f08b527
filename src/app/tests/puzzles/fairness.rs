//! Checks that harmless extra moves don't make a correct puzzle solution fail.

use super::{Learner, card, puzzle, read};
use crate::app::{ClusterMsg, LessonMsg, Listed, TimeMsg, update};
use crate::depiction::{End, Onward};
use crate::effort;
use crate::homework::answer_key::AnswerKey;
use crate::homework::receipt::Receipt;
use crate::lesson;
use crate::time::SimDuration;
use serde_json::{Value, json};
use std::rc::Rc;

impl Learner {
    fn at_puzzle(name: &str) -> Self {
        Self::at(name, card(&Self::at(name, 1).model).steps as usize)
    }

    /// Returns true if the solution that the page has stored is marked as correct, as a teacher's program would mark
    /// it.
    fn gets_the_mark(&self) -> bool {
        let solution = self.model.run.mode.lesson().and_then(|open| open.solution.clone());
        let key = AnswerKey::of(Rc::new(lesson::parse(&read(&self.place)).expect("a lesson")));
        key.is_solved(&Receipt { solution, ..Receipt::default() }) == Some(true)
    }
}

#[test]
fn a_get_before_the_restart_does_not_keep_the_next_get_from_repairing() {
    let (get, restart) = (json!({"get": {"client": "Bob"}}), json!({"restart": ["C"]}));
    let idle = json!({"run_until": "idle"});
    for moves in [json!([get, idle, restart, idle, get]), json!([get, idle, restart, get])] {
        let mut learner = Learner::at_puzzle("deleted-item");
        assert!(learner.solves_by(&moves) && learner.gets_the_mark(), "{moves}");
    }
}

#[test]
fn each_solution_survives_one_more_get_first() {
    let listed: Vec<Listed> =
        serde_json::from_str(include_str!("../../../../www/lessons.json")).expect("JSON");
    let files = listed.iter().map(|it| {
        let file: Value = serde_json::from_str(&read(&it.name)).expect("JSON");
        (&*it.name, file)
    });
    let has_room = |(_, file): &(&str, Value)| {
        let own = &file["lesson"]["puzzle"];
        let is_move = |step: &&Value| step["run_until"].is_null() && step["advance"].is_null();
        let moves = own["solution"].as_array().map(|it| it.iter().filter(is_move).count() as u64);
        own["allow"].as_array().is_some_and(|it| it.contains(&json!("get")))
            && moves < own["moves"].as_u64()
    };
    let puzzles = Vec::from_iter(files.filter(has_room));
    assert!(puzzles.len() >= 12, "{}", puzzles.len());
    for (name, file) in effort::thinned(puzzles, 4) {
        let solution = file["lesson"]["puzzle"]["solution"].as_array().expect("a solution");
        for client in file["clients"].as_array().expect("clients") {
            let extra = [json!({"get": {"client": client}}), json!({"run_until": "idle"})];
            let mut learner = Learner::at_puzzle(name);
            let moves = Value::from_iter(extra.iter().chain(solution).cloned());
            assert!(learner.solves_by(&moves), "{name}: {:?}", puzzle(&learner.model).still);
            assert!(learner.gets_the_mark(), "{name}: {moves}");
        }
    }
}

#[test]
fn adjusting_a_control_again_costs_no_move() {
    let mut learner = Learner::at_puzzle("clock-skew");
    let set = |seconds: i64| ClusterMsg::set_clock(End::Node(1), seconds * 1_000_000);
    for seconds in [1, 2, 1, 0, 1, 2, 3, 4] {
        update(&mut learner.model, set(seconds));
        assert_eq!(puzzle(&learner.model).moves, u32::from(seconds != 0));
    }
    let put = json!({"put": {"client": "Bob", "value": ["tea"], "via": "B"}});
    assert!(learner.solves_by(&json!([{"skew": {"node": "B", "offset": "4000"}}, put])));
    assert!(puzzle(&learner.model).moves == 2 && learner.gets_the_mark());

    // With one move, a second setting is still refused.
    let model = &mut Learner::at_puzzle("strong-consistency").model;
    for (r, w, kept) in [(1, 2, (1, 2)), (1, 3, (1, 2)), (2, 2, (2, 2)), (3, 2, (3, 2))] {
        update(model, ClusterMsg::SetQuorum { n: 3, r, w });
        let quorum = model.history().world().cluster().policy.quorum;
        assert_eq!((quorum.reads(), quorum.writes()), kept);
    }
    assert!(puzzle(model).is_solved);
}

#[test]
fn the_future_stays_off_the_stage_until_the_learner_asks() {
    let mut learner = Learner::at_puzzle("deleted-item");
    let later = learner.model.time() + SimDuration::from_s(3_600);
    learner.take(&json!({"restart": ["C"]}));
    learner.play(|_| true);
    assert!(learner.model.time() < later && puzzle(&learner.model).still.is_empty());
    update(&mut learner.model, LessonMsg::Onward);
    learner.play(|_| true);
    assert!(learner.model.time() > later && !puzzle(&learner.model).still.is_empty());
    learner.take(&json!({"get": {"client": "Bob"}}));
    learner.play(|_| true);
    assert!(learner.model.time() < later && learner.gets_the_mark());
}

#[test]
fn time_does_not_stop_before_a_read_repair_lands() {
    let mut learner = Learner::at_puzzle("merkle");
    learner.take(&json!({"get": {"client": "Alice", "key": "cart:7"}}));
    while learner.model.is_moving() {
        update(&mut learner.model, TimeMsg::Tick);
    }
    assert!(learner.model.history().world().is_quiet());
    assert_ne!(card(&learner.model).onward, Onward::PlayOn);
}

#[test]
fn a_get_waits_for_the_requests_that_are_playing() {
    for name in ["hinted-handoff", "cap", "how-consistent", "my-change", "stale-read"] {
        let file: Value = serde_json::from_str(&read(name)).expect("JSON");
        let solution = file["lesson"]["puzzle"]["solution"].as_array().expect("a solution");
        let hasty = solution.iter().filter(|it| it["run_until"].is_null()).cloned().collect();
        let mut learner = Learner::at_puzzle(name);
        assert!(learner.solves_by(&hasty) && learner.gets_the_mark(), "{name}");
    }
}
