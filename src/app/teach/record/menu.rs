//! The answers that the editor offers for a question: the right one from the run, and plausible wrong ones.

use super::steps;
use crate::homework::spoken::spoken;
use crate::lesson::{self, Act, Answer, Lesson, Prediction};
use crate::scenario::format::{
    self, Action, FactWord, File, LessonStep, OtherAnswer, OutcomeWord, Value,
};
use crate::scenario::{self, Script};
use crate::scene::{RecordedAnswer, RecordedQuestion};
use crate::sim::client::OpKind;
use crate::sort::{Gather, Sorted};
use crate::text::log;
use crate::text::page::recording as words;
use serde_json::json;
use std::collections::BTreeSet;
use std::rc::Rc;

const OUTCOMES: [OutcomeWord; 4] =
    [OutcomeWord::Ok, OutcomeWord::Unavailable, OutcomeWord::Unknown, OutcomeWord::NotLeader];

/// The lesson editor's choices for one step: what the step does, and the answers to its question.
#[derive(Debug, Default)]
pub(super) struct Menu {
    pub action: String,
    /// The kind of question to ask about the step. `None` unless the question is about a request's result.
    pub asks: Option<RecordedQuestion>,
    /// The suggested question text.
    pub ask: String,
    pub right: Rc<str>,
    /// The wrong answers, each in two forms: as the menu shows it, and as a lesson file stores it. The second form has no
    /// reason yet.
    pub wrong: Vec<(RecordedAnswer, OtherAnswer)>,
}

fn is_same(one: &OtherAnswer, other: &OtherAnswer) -> bool {
    (&one.answer, &one.changed) == (&other.answer, &other.changed)
}

fn literal(answer: serde_json::Value) -> OtherAnswer {
    OtherAnswer { changed: None, answer: Some(answer), because: String::new() }
}

impl Menu {
    pub fn value_of(&self, other: &OtherAnswer) -> Option<Rc<str>> {
        self.wrong.iter().find(|it| is_same(&it.1, other)).map(|it| Rc::clone(&it.0.value))
    }

    /// Returns the first wrong answer that isn't offered yet.
    pub fn unused(&self, offered: &[OtherAnswer]) -> Option<&OtherAnswer> {
        self.wrong.iter().map(|it| &it.1).find(|it| !offered.iter().any(|other| is_same(it, other)))
    }
}

/// Returns the lesson editor's menu of answers for each step. To find them, it plays a copy of the lesson with a question
/// at every request.
pub(super) fn menus(file: &File, draft: &format::Lesson) -> Option<Vec<Menu>> {
    let steps = Vec::from_iter(draft.steps.iter().cloned().enumerate().map(probe));
    let scripts = steps.iter().flat_map(|step| [&step.setup, &step.script]).chain([&file.script]);
    let written =
        Vec::from_iter(scripts.flatten().flatten().filter_map(|step| match &step.action {
            Action::Put(put) => put.value.clone(),
            _ => None,
        }));
    let copy = format::Lesson {
        question: words::QUESTION.to_owned(),
        steps: steps.clone(),
        ..draft.clone()
    };
    let file = File { title: Some(words::HEADING.to_owned()), lesson: Some(copy), ..file.clone() };
    let lesson = lesson::parse(&scenario::json::compact(&file).ok()?).ok()?;
    let menu = |(at, (probed, own)): (usize, (&LessonStep, &LessonStep))| {
        let asks =
            probed.measure.as_ref().filter(|it| it.op.is_some()).and_then(|it| match it.of? {
                FactWord::Outcome => Some(RecordedQuestion::Outcome),
                FactWord::Values => Some(RecordedQuestion::Values),
                _ => None,
            });
        menu(&lesson, at, asks, own.others.as_deref().unwrap_or_default(), &written)
    };
    Some(steps.iter().zip(&draft.steps).enumerate().map(menu).collect())
}

/// Prepares a draft lesson step for a trial run. The step gets a question if it can have one. Placeholders replace the
/// teacher's texts, which may be unfinished, and each wrong answer's reason becomes its index.
fn probe((at, mut step): (usize, LessonStep)) -> LessonStep {
    if step.measure.is_none() {
        step.measure = steps::measure(&mut step, at);
        step.others = step.measure.as_ref().map(|_| vec![literal(json!(OutcomeWord::Unknown))]);
    }
    step.others
        .iter_mut()
        .flatten()
        .enumerate()
        .for_each(|(at, other)| other.because = at.to_string());
    let text = || words::QUESTION.to_owned();
    let ask = step.measure.as_ref().map(|_| text());
    let you = step.you.as_ref().map(|_| text());
    LessonStep { say: Some(text()), ask, you, after: None, note: None, ..step }
}

fn menu(
    lesson: &Lesson,
    at: usize,
    asks: Option<RecordedQuestion>,
    own: &[OtherAnswer],
    written: &[Value],
) -> Menu {
    let step = &lesson.steps()[at];
    let mut run = lesson.begin(at);
    let mut menu = Menu { asks, ..Menu::default() };
    if let Act::Ask(question) = &step.act {
        let moment = run.moment(lesson);
        let world = run.history.world();
        let prediction = lesson.predict(question, &moment);
        let own = prediction.choices.iter().filter_map(|choice| {
            let other = own.get(choice.because.as_ref()?.fill(&moment).parse::<usize>().ok()?)?;
            Some((OtherAnswer { because: String::new(), ..other.clone() }, choice.answer.clone()))
        });
        let mut seen = BTreeSet::from([prediction.right().to_string()]);
        for (other, answer) in own
            .chain(plausible(asks, &prediction, written))
            .filter(|it| seen.insert(it.1.to_string()))
        {
            let text = spoken(&answer, &prediction, world);
            menu.wrong.push((RecordedAnswer { value: answer.to_string().into(), text }, other));
        }
        menu.right = spoken(prediction.right(), &prediction, world);
        if let Some((kind, client)) = prediction.about {
            menu.ask = if kind == OpKind::Get { words::ask_read } else { words::ask_heard }(
                world.names().client(client),
            );
        }
    }
    // A command may name a node that joins in this step.
    step.script().into_iter().for_each(|script| drop(run.play(lesson, script)));
    for command in step.script().map(Script::commands).unwrap_or_default() {
        menu.action = words::and(
            &menu.action,
            &log::command_name(run.history.world().names(), &command, None),
        );
    }
    menu
}

fn plausible(
    asks: Option<RecordedQuestion>,
    prediction: &Prediction,
    written: &[Value],
) -> Vec<(OtherAnswer, Answer)> {
    let outcome = |outcome| (literal(json!(outcome)), Answer::Outcome(outcome));
    match asks {
        None => Vec::new(),
        Some(RecordedQuestion::Outcome) => OUTCOMES.map(outcome).into(),
        Some(RecordedQuestion::Values) => {
            let right = if let Answer::Values(right) = prediction.right() {
                right
            } else {
                &BTreeSet::new()
            };
            let reads =
                reads(right, written).map(|read| (literal(json!(read)), Answer::Values(read)));
            reads.chain([OutcomeWord::Unknown, OutcomeWord::Unavailable].map(outcome)).collect()
        }
    }
}

/// Returns plausible read results: a single value, the union of all carts, the last two as siblings, or nothing.
fn reads(right: &BTreeSet<Value>, written: &[Value]) -> impl Iterator<Item = BTreeSet<Value>> {
    let mut values: Vec<Value> = right.iter().chain(written).cloned().collect();
    let mut merged: BTreeSet<String> = values.iter().flat_map(items).cloned().gather();
    // If the run has no values, any cart works as a wrong answer.
    if values.is_empty() {
        merged.insert(words::SOME_ITEM.to_owned());
    }
    if !merged.is_empty() {
        values.push(Value::Cart(merged.into_iter().collect()));
    }
    // Answers list the items of a cart in alphabetical order.
    for value in &mut values {
        if let Value::Cart(items) = value {
            items.order();
        }
    }
    let siblings = values[right.len()..][..written.len()].iter().rev().take(2).cloned().collect();
    values.into_iter().map(|value| BTreeSet::from([value])).chain([siblings, BTreeSet::new()])
}

fn items(value: &Value) -> &[String] {
    match value {
        Value::Cart(items) => items,
        Value::Text(_) | Value::Row(_) => &[],
    }
}
