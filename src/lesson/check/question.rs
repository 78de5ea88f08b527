//! Plays a question to find answers that are duplicates or can't be picked.

use super::Inspection;
use crate::lesson::answer::{Answer, AnswerForm, LessonMeasure};
use crate::lesson::predict::{LeftOut, Prediction};
use crate::lesson::run::LessonRun;
use crate::lesson::{Lesson, LessonQuestion, OtherSource, traffic};
use crate::scenario::Place;
use crate::scenario::format::Value;
use serde::Serialize;

impl Inspection<'_> {
    pub(super) fn ask(
        &mut self,
        lesson: &Lesson,
        question: &LessonQuestion,
        run: &mut LessonRun,
        place: &Place<'_>,
    ) {
        let prediction = lesson.predict(question, &run.moment(lesson));
        self.check_answers(lesson, question, &prediction, &place.field("others"));
        self.check_nodes_to_pick(&prediction, run, &place.field("measure"));
        let performance = run.play(lesson, &question.script);
        self.performed(&performance, &question.script, run, place, "do");
        if let LessonMeasure::Traffic(word) = question.measure
            && let Some(lack) = traffic::lack(run.moment(lesson).observed(), word)
        {
            self.fault(&place.field("measure"), lack);
        }
        let outcome = question.outcome(&prediction, &run.moment(lesson));
        if outcome != *prediction.right() {
            let sentence = format!(
                "the computed answer was {}, but the run produced {outcome}",
                prediction.right()
            );
            self.fault(&place.field("ask"), sentence);
        }
    }

    /// Checks that all answers are distinguishable.
    fn check_answers(
        &mut self,
        lesson: &Lesson,
        question: &LessonQuestion,
        prediction: &Prediction,
        place: &Place<'_>,
    ) {
        let before = self.faults.len();
        for (at, other) in question.others.iter().enumerate() {
            if let OtherSource::Given(answer) = &other.source
                && let Some(cart) = suggest_cart(answer, prediction.right())
            {
                let sentence = format!("a cart needs a nested list; write {}", written(&cart));
                self.fault(&place.item(at).field("answer"), sentence);
            }
        }
        let are_as_meant = self.faults.len() == before;
        for LeftOut { other, answer, reads_like } in &prediction.left_out {
            if let Some(like) = reads_like.as_ref().filter(|like| *like != answer)
                && are_as_meant
            {
                let sentence = format!(
                    "{} looks the same on screen as the answer {}; change one of them",
                    written(answer),
                    written(like)
                );
                self.fault(&place.item(*other), sentence);
            }
        }
        if self.faults.len() > before {
            return;
        }
        if prediction.choices.len() < 2 {
            let sentence = format!(
                "every entry in \"others\" gives the right answer, {}; add one that differs",
                prediction.right()
            );
            return self.fault(place, sentence);
        }
        // Only warn, because the answer may differ with another seed or after the learner changes the run.
        if !lesson.is_reseeded {
            for left_out in &prediction.left_out {
                self.warn(&place.item(left_out.other), never_offered(left_out, prediction));
            }
        }
    }

    /// Checks that the learner can pick every node in the right answer.
    fn check_nodes_to_pick(&mut self, prediction: &Prediction, run: &LessonRun, place: &Place<'_>) {
        let (AnswerForm::Nodes, Answer::Nodes(names)) = (prediction.form, prediction.right())
        else {
            return;
        };
        if names.is_empty() {
            let sentence = "the right answer has no nodes, but the learner must pick at least \
                one; use \"count\" or \"holds\" instead";
            return self.fault(place, sentence);
        }
        let world = run.history.world();
        let members = world.cluster().view.members.iter();
        let members: Vec<&str> = members.map(|node| &**world.names().node(*node)).collect();
        for name in names.iter().filter(|name| !members.contains(&name.as_str())) {
            let sentence = format!(
                "\"{name}\" is part of the right answer but isn't in the cluster yet, so the \
                 learner can't pick it; have it join in an earlier step"
            );
            self.fault(place, sentence);
        }
    }
}

/// Explains why a wrong answer is never offered.
fn never_offered(left_out: &LeftOut, prediction: &Prediction) -> String {
    let LeftOut { answer, reads_like, .. } = left_out;
    match reads_like {
        Some(like) if like == prediction.right() => {
            format!("this gives the right answer, {answer}, so its \"because\" is never shown")
        }
        Some(_) => {
            format!("this repeats an earlier answer, {answer}, so its \"because\" is never shown")
        }
        None => {
            format!(
                "a question offers at most five answers, so {answer} is never shown; remove one"
            )
        }
    }
}

/// Suggests `[["a", "b"]]` (one cart) in place of `["a", "b"]` (two siblings), if the right answer consists of carts.
fn suggest_cart(answer: &Answer, right: &Answer) -> Option<Answer> {
    let (Answer::Values(given), Answer::Values(right)) = (answer, right) else { return None };
    let is_cart = |value: &Value| matches!(value, Value::Cart(_));
    if right.is_empty() || !right.iter().all(is_cart) || given.iter().all(is_cart) {
        return None;
    }
    let texts = given.iter().filter_map(|value| match value {
        Value::Text(text) => Some(text.clone()),
        _ => None,
    });
    let cart = Value::Cart(texts.collect());
    let carts = given.iter().filter(|value| is_cart(value)).cloned();
    Some(Answer::Values(carts.chain([cart]).collect()))
}

/// Formats an answer as it appears in a file.
fn written(answer: &Answer) -> String {
    fn json(value: &impl Serialize) -> String {
        serde_json::to_string(value).unwrap_or_else(|error| error.to_string())
    }
    match answer {
        Answer::Values(values) => json(values),
        Answer::Outcome(outcome) => json(outcome),
        Answer::Nodes(names) | Answer::Clients(names) => json(names),
        Answer::Clock(clock) => json(clock),
        Answer::Relation(relation) => json(relation),
        Answer::Number(number) => json(number),
        Answer::Part(part) => json(part),
        Answer::Is(is) => json(is),
        Answer::Estimate(estimate) => estimate.to_string(),
        Answer::Hashes(hashes) => json(hashes),
        Answer::Model(model) => json(model),
    }
}
