//! What only playing a question shows: answers that nobody can choose, or tell from another.

use super::Inspection;
use crate::lesson::answer::{Answer, AnswerForm};
use crate::lesson::predict::{LeftOut, Prediction};
use crate::lesson::stand::Stand;
use crate::lesson::{Lesson, OtherSource, Question};
use crate::scenario::Place;
use crate::scenario::format::Value;
use serde::Serialize;

impl Inspection<'_> {
    pub(super) fn ask(
        &mut self,
        lesson: &Lesson,
        question: &Question,
        stand: &mut Stand,
        place: &Place<'_>,
    ) {
        let prediction = lesson.predict(question, &stand.moment(lesson));
        self.check_answers(lesson, question, &prediction, &place.field("others"));
        self.check_nodes_to_pick(&prediction, stand, &place.field("measure"));
        let performance = stand.play(lesson, &question.script);
        self.performed(&performance, &question.script, stand, place, "do");
        let outcome = question.outcome(&prediction, &stand.moment(lesson));
        if outcome != *prediction.right() {
            let sentence =
                format!("{} was predicted, and came out as {outcome}", prediction.right());
            self.fault(&place.field("ask"), sentence);
        }
    }

    /// The wrong answers can be told from the right one, and from each other.
    fn check_answers(
        &mut self,
        lesson: &Lesson,
        question: &Question,
        prediction: &Prediction,
        place: &Place<'_>,
    ) {
        let before = self.faults.len();
        for (at, other) in question.others.iter().enumerate() {
            if let OtherSource::Given(answer) = &other.source
                && let Some(cart) = meant_cart(answer, prediction.right())
            {
                let sentence = format!("a cart is a list of its own: write {}", written(&cart));
                self.fault(&place.item(at).field("answer"), sentence);
            }
        }
        let are_as_meant = self.faults.len() == before;
        for LeftOut { other, answer, reads_like } in &prediction.left_out {
            if let Some(like) = reads_like.as_ref().filter(|like| *like != answer)
                && are_as_meant
            {
                let sentence = format!(
                    "this is {}, and reads like {}, which is another answer: write one that reads \
                     differently",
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
                "there is no choice: whatever the others say comes out as the right answer, {}",
                prediction.right()
            );
            return self.fault(place, sentence);
        }
        // Under another seed, or in a run that a learner has changed, it may be an answer of its own.
        if !lesson.is_reseeded {
            for left_out in &prediction.left_out {
                self.warn(&place.item(left_out.other), never_offered(left_out, prediction));
            }
        }
    }

    /// Where nodes are picked, all that belong to the right answer are there to be picked.
    fn check_nodes_to_pick(&mut self, prediction: &Prediction, stand: &Stand, place: &Place<'_>) {
        let (AnswerForm::Nodes, Answer::Nodes(names)) = (prediction.form, prediction.right())
        else {
            return;
        };
        if names.is_empty() {
            let sentence = "the right answer is no node at all, and a learner picks some; ask how many \
                            there are, with \"count\", or whether something \"holds\"";
            return self.fault(place, sentence);
        }
        let world = stand.history.world();
        let members = world.cluster().view.members.iter();
        let members: Vec<&str> = members.map(|node| &**world.names().node(*node)).collect();
        for name in names.iter().filter(|name| !members.contains(&name.as_str())) {
            let sentence = format!(
                "\"{name}\" is part of the right answer, and no node while this is asked, so that nobody \
                 can pick it; let it join in a step before"
            );
            self.fault(place, sentence);
        }
    }
}

/// Why nobody can choose a wrong answer.
fn never_offered(left_out: &LeftOut, prediction: &Prediction) -> String {
    let LeftOut { answer, reads_like, .. } = left_out;
    match reads_like {
        Some(like) if like == prediction.right() => format!(
            "this comes out as the right answer, {answer}, and nobody is ever told its because"
        ),
        Some(_) => format!(
            "this comes out as one before it does, {answer}, and only the because of that one is told"
        ),
        None => {
            format!("four answers are offered at most, and {answer} is one more; leave one out")
        }
    }
}

/// The cart that texts are meant to be where the right answer has carts. Alone they are siblings.
fn meant_cart(answer: &Answer, right: &Answer) -> Option<Answer> {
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

/// An answer as a file has it.
fn written(answer: &Answer) -> String {
    fn json(value: &impl Serialize) -> String {
        serde_json::to_string(value).unwrap_or_else(|error| error.to_string())
    }
    match answer {
        Answer::Values(values) => json(values),
        Answer::Outcome(outcome) => json(outcome),
        Answer::Nodes(names) => json(names),
        Answer::Clock(clock) => json(clock),
        Answer::Relation(relation) => json(relation),
        Answer::Number(number) => json(number),
        Answer::Part(part) => json(part),
        Answer::Is(is) => json(is),
    }
}
