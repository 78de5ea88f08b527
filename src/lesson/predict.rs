//! Computes a question's answers in copies of the learner's current run.

use super::answer::{Answer, AnswerForm, Beginning};
use super::run::LessonRun;
use super::text::Text;
use super::{Lesson, LessonQuestion, Other, OtherSource};
use crate::checked::{ExpectOrDefault, narrow};
use crate::dynamo::ids::ClientId;
use crate::limits::OPTIONS_MAX;
use crate::scenario::format::RelationWord;
use crate::scenario::{Script, ScriptMoment};
use crate::sim::client::OpKind;
use crate::sim::random::{Stream, StreamPurpose};
use crate::sort::Sorted;

/// The possible answers to a lesson's question, right and wrong, as computed at one moment of a run.
#[derive(Clone, Debug)]
pub struct Prediction {
    pub form: AnswerForm,
    /// The options, each with distinct text. Multiple choice has two to five. For free-form input, these are
    /// the right answer and the wrong ones that have feedback.
    pub choices: Vec<Choice>,
    /// The file's wrong answers that aren't offered.
    pub(super) left_out: Vec<LeftOut>,
    pub(super) right: usize,
    pub(super) began: Beginning,
    /// The kind and client of the operation that the question asks about.
    pub about: Option<(OpKind, ClientId)>,
}

/// One option of a question.
#[derive(Clone, Debug)]
pub struct Choice {
    pub answer: Answer,
    /// Feedback for a wrong answer. The right answer is explained from the run instead.
    pub because: Option<Text>,
}

/// A wrong answer that was left out of a question's options.
#[derive(Clone, Debug)]
pub(super) struct LeftOut {
    /// The wrong answer's index in the question's `others`.
    pub other: usize,
    pub answer: Answer,
    /// The offered option that has the same text, or `None` if this answer was left out because the list of options was
    /// full.
    pub reads_like: Option<Answer>,
}

/// The result of playing a question in a copy of the run.
struct Measured {
    answer: Answer,
    began: Beginning,
    about: Option<(OpKind, ClientId)>,
}

impl Prediction {
    pub fn right(&self) -> &Answer {
        &self.choices[self.right].answer
    }

    /// Puts the options in a fixed order, so that they don't move in a series of questions. Relations go before, after,
    /// concurrent, and clients go by name.
    pub(crate) fn unshuffle(&mut self) {
        let right = self.right().clone();
        self.choices.order_by_key(|choice| match &choice.answer {
            Answer::Relation(RelationWord::Before) => (0, None),
            Answer::Relation(RelationWord::After) => (1, None),
            Answer::Clients(names) if !names.is_empty() => (names.len(), names.first().cloned()),
            _ => (usize::MAX, None),
        });
        self.right = self.choices.iter().position(|it| it.answer == right).expect_or_default();
    }

    /// Returns the author's feedback for this answer.
    pub fn because(&self, answer: &Answer) -> Option<&Text> {
        self.choices.iter().find(|choice| choice.answer == *answer)?.because.as_ref()
    }
}

impl Lesson {
    /// Computes the right and wrong answers from the current state of the run.
    pub fn predict(&self, question: &LessonQuestion, moment: &ScriptMoment<'_>) -> Prediction {
        let Measured { answer: right, began, about } = self.measured(question, None, moment);
        let form = question.form();
        let mut choices = vec![Choice { answer: right.clone(), because: None }];
        let mut left_out = Vec::new();
        for (other, Other { source, because }) in question.others.iter().enumerate() {
            let answer = match source {
                OtherSource::Given(answer) => answer.clone(),
                OtherSource::Changed(script) => {
                    self.measured(question, Some(script), moment).answer
                }
            };
            let text = answer.to_string();
            let alike = choices.iter().find(|choice| choice.answer.to_string() == text);
            let reads_like = alike.map(|choice| choice.answer.clone());
            let is_full = form == AnswerForm::Choice && choices.len() == OPTIONS_MAX;
            match reads_like.is_some() || is_full {
                true => left_out.push(LeftOut { other, answer, reads_like }),
                false => choices.push(Choice { answer, because: Some(because.clone()) }),
            }
        }
        self.shuffle(question, &mut choices);
        // Amounts and models are easier to compare in order. Other answers keep their places.
        choices.order_by_key(|choice| match choice.answer {
            Answer::Estimate(estimate) => (Some(estimate), None),
            Answer::Model(model) => (None, Some(model)),
            _ => (None, None),
        });
        let right = choices.iter().position(|choice| choice.answer == right).expect_or_default();
        Prediction { form, choices, left_out, right, began, about }
    }

    /// Plays `first` and then the question's steps in a copy of the run, and measures the result.
    fn measured(
        &self,
        question: &LessonQuestion,
        first: Option<&Script>,
        moment: &ScriptMoment<'_>,
    ) -> Measured {
        let mut copy = LessonRun::aside(moment);
        if let Some(script) = first {
            copy.play(self, script);
        }
        let began = Beginning { event: copy.history.world().trace_length(), at: copy.at };
        copy.play(self, &question.script);
        let moment = copy.moment(self);
        let op = question.measure.operation().and_then(|op| moment.observed().op(op));
        let about = op.map(|op| (op.kind, op.client));
        Measured { answer: question.measure.of(&moment, began), began, about }
    }

    /// Shuffles deterministically, so that the same link always shows the same order.
    fn shuffle(&self, question: &LessonQuestion, choices: &mut [Choice]) {
        let purpose = StreamPurpose::Options(question.number);
        let mut stream = Stream::new(self.scenario.setup().seed, purpose);
        for last in (1..choices.len()).rev() {
            let other = narrow::<usize>(stream.below(last as u64 + 1));
            choices.swap(last, other);
        }
    }
}
