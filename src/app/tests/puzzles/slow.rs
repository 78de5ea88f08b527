//! No puzzle or task depends on how fast the learner is.

use super::{Learner, card, puzzle, read};
use crate::app::{LessonMsg, Listed, TimeMsg, update};
use crate::depiction::Onward;
use serde_json::{Value, json};

impl Learner {
    /// Watches until playback stops by itself.
    fn watch(&mut self, tick: TimeMsg) {
        while self.model.is_moving() {
            update(&mut self.model, tick);
        }
    }

    /// Presses **Play on** each time the lesson stops, until `is_there` returns true.
    fn play_on(&mut self, tick: TimeMsg, is_there: impl Fn(&Self) -> bool) {
        while card(&self.model).onward == Onward::PlayOn && !is_there(self) {
            update(&mut self.model, LessonMsg::Onward);
            self.watch(tick);
        }
    }

    /// Plays the solution `steps`, making each move only after playback has stopped by itself, and never pressing
    /// **Pause**. Returns true if that solves the puzzle.
    fn solves_slowly(&mut self, steps: &[Value], tick: TimeMsg) -> bool {
        let mut moved_at = self.model.time();
        for step in steps {
            if let Some(wait) = step["advance"].as_str() {
                let ms: u64 = wait.trim_end_matches("ms").parse().expect("milliseconds");
                let until = moved_at + crate::time::SimDuration::from_ms(ms);
                self.play_on(tick, |it| it.model.history().next_at() > Some(until));
            } else if step["run_until"] == "idle" {
                self.play_on(tick, |_| false);
            } else if step["run_until"].is_null() {
                moved_at = self.model.time();
                self.take(step);
                self.watch(tick);
            }
        }
        self.play_on(tick, |_| false);
        puzzle(&self.model).is_solved
    }
}

fn assert_needs_no_speed(name: &str) {
    let file: Value = serde_json::from_str(&read(name)).expect("JSON");
    let steps = file["lesson"]["steps"].as_array().expect("steps");
    for (at, step) in steps.iter().enumerate() {
        let Some(moves) = step["show"].as_array() else { continue };
        let is_still = !Learner::at(name, at + 1).model.is_moving();
        assert!(is_still && moves.len() == 1, "{name}: time doesn't stop between a task's moves");
    }
    let Some(solution) = file["lesson"]["puzzle"]["solution"].as_array() else { return };
    for tick in [TimeMsg::Frame(100_000), TimeMsg::Tick] {
        let mut learner = Learner::at(name, steps.len() + 1);
        assert!(learner.solves_slowly(solution, tick), "{name}: {:?}", puzzle(&learner.model));
    }
}

#[test]
fn a_slow_learner_can_act_between_two_messages() {
    assert_needs_no_speed("any-node");
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_slow_learner_solves_every_puzzle() {
    let listed: Vec<Listed> =
        serde_json::from_str(include_str!("../../../../www/lessons.json")).expect("JSON");
    listed.iter().for_each(|it| assert_needs_no_speed(&it.name));
}

#[test]
fn a_get_during_a_paused_put_has_its_own_reason_and_can_be_repeated() {
    for name in ["hinted-handoff", "cap"] {
        let file: Value = serde_json::from_str(&read(name)).expect("JSON");
        let own = &file["lesson"]["puzzle"];
        let [prepare, put, _, get] = [0, 1, 2, 3].map(|at| &own["solution"][at]);
        let mut learner = Learner::at(name, card(&Learner::at(name, 1).model).steps as usize);
        learner.take(prepare);
        learner.take(put);
        update(&mut learner.model, TimeMsg::Pause);
        learner.take(get);
        update(&mut learner.model, TimeMsg::Play);
        assert!(!learner.solves_by(&json!([])), "{name}");
        let mut mistakes = own["mistakes"].as_array().expect("mistakes").iter();
        let too_early = mistakes.find(|it| it["if"].to_string().contains("order")).expect(name);
        assert_eq!(too_early["say"], *puzzle(&learner.model).still[0], "{name}");
        assert!(learner.solves_by(&json!([get])), "{name}");
    }
}

#[test]
fn no_mistake_is_named_before_the_stop_and_skipping_ends_there() {
    for name in ["one-leader", "any-node", "stale-read"] {
        let file: Value = serde_json::from_str(&read(name)).expect("JSON");
        let step = file["lesson"]["steps"].as_array().expect("steps").len() + 1;
        let [mut patient, mut hasty] = [(); 2].map(|()| Learner::at(name, step));
        for learner in [&mut patient, &mut hasty] {
            learner.take(&file["lesson"]["puzzle"]["solution"][0]);
        }
        patient.watch(TimeMsg::Tick);
        assert!(puzzle(&hasty.model).is_checking, "{name}");
        update(&mut hasty.model, LessonMsg::Onward);
        assert_eq!(card(&hasty.model).onward, Onward::PlayOn, "{name}");
        assert_eq!(card(&hasty.model), card(&patient.model), "{name}");
    }
}
