//! The answers that the editor offers for a question: the right one from the run, and plausible wrong ones.

use crate::app::lessons::spoken::spoken;
use crate::lesson::{Act, Answer, Lesson, Prediction};
use crate::scenario::format::{OutcomeWord, Value};
use crate::scene::RecordedAnswer;
use crate::sim::client::OpKind;
use crate::sim::world::World;
use crate::text::page::recording as words;
use serde_json::json;
use std::collections::BTreeSet;
use std::rc::Rc;

const OUTCOMES: [OutcomeWord; 4] =
    [OutcomeWord::Ok, OutcomeWord::Unavailable, OutcomeWord::Unknown, OutcomeWord::NotLeader];

/// The answers to one question.
#[derive(Debug, Default)]
pub(super) struct Menu {
    /// The suggested question text.
    pub ask: String,
    pub right: Rc<str>,
    /// Each wrong answer's menu entry and JSON value.
    pub wrong: Vec<(RecordedAnswer, serde_json::Value)>,
}

/// Plays a lesson and returns an answer menu per step. `written` lists the values the lesson writes.
pub(super) fn menus(lesson: &Lesson, written: &[Value]) -> Vec<Menu> {
    let mut stand = lesson.begin(0);
    let mut menus = Vec::new();
    for step in lesson.steps() {
        let prediction = match &step.act {
            Act::Ask(question) => Some(lesson.predict(question, &stand.moment(lesson))),
            Act::Tell | Act::Do(_) | Act::You(_) => None,
        };
        let world = stand.history.world();
        menus.push(prediction.and_then(|one| menu(&one, written, world)).unwrap_or_default());
        if let Some(script) = step.script() {
            stand.play(lesson, script);
        }
    }
    menus
}

fn menu(prediction: &Prediction, written: &[Value], world: &World) -> Option<Menu> {
    let (kind, client) = prediction.about?;
    let client = world.names().client(client);
    let candidates: Vec<(serde_json::Value, Answer)> = match prediction.right() {
        Answer::Values(right) => {
            reads(right, written).map(|read| (json!(read), Answer::Values(read))).collect()
        }
        _ => OUTCOMES.map(|outcome| (json!(outcome), Answer::Outcome(outcome))).into(),
    };
    let mut seen = BTreeSet::from([prediction.right().to_string()]);
    let distinct = candidates.into_iter().filter(|(_, answer)| seen.insert(answer.to_string()));
    let wrong = distinct.map(|(in_file, answer)| {
        let text = spoken(&answer, prediction, world);
        (RecordedAnswer { value: answer.to_string().into(), text }, in_file)
    });
    Some(Menu {
        ask: if kind == OpKind::Get { words::ask_read(client) } else { words::ask_heard(client) },
        right: spoken(prediction.right(), prediction, world),
        wrong: wrong.collect(),
    })
}

/// Returns plausible read results: a single value, the union of all carts, or nothing.
fn reads(right: &BTreeSet<Value>, written: &[Value]) -> impl Iterator<Item = BTreeSet<Value>> {
    let mut values: Vec<Value> = right.iter().chain(written).cloned().collect();
    let mut merged: BTreeSet<String> = values.iter().flat_map(items).cloned().collect();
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
            items.sort();
        }
    }
    values.into_iter().map(|value| BTreeSet::from([value])).chain([BTreeSet::new()])
}

fn items(value: &Value) -> &[String] {
    match value {
        Value::Cart(items) => items,
        Value::Text(_) | Value::Row(_) => &[],
    }
}
