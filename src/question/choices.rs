//! Words the right answer, and builds the wrong choices from the story. Their order never depends on which is right.

use super::{Blank, Choice};
use crate::dynamo::clock::Relation;
use crate::dynamo::value::Value as Stored;
use crate::lesson::Answer;
use crate::scenario::format::{OutcomeWord, Value};
use crate::sim::client::OpKind;
use crate::sort::{Gather, Sorted};
use crate::text::question as words;
use std::collections::BTreeSet;

/// How many of the latest values are offered.
const VALUES_OFFERED: usize = 4;

/// Who finds the values. Only a client's get can fail.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reader {
    Client,
    Node,
}

fn plain(values: &[&Stored]) -> Vec<Value> {
    values.iter().filter_map(|it| Value::of(it)).map(Value::sorted).collect()
}

/// Offers the values that a reader might find. `found` is the right answer. `written` has the key's values, oldest
/// first.
pub(super) fn of_values(found: Answer, written: &[&Stored], reader: Reader) -> (Choice, Blank) {
    let choice = |values: BTreeSet<Value>| {
        let (is_empty, has_siblings, answer) =
            (values.is_empty(), values.len() > 1, Answer::Values(values));
        let text = match reader {
            Reader::Client if is_empty => words::NOT_FOUND.to_owned(),
            _ if has_siblings => words::siblings(&answer.to_string()),
            _ => answer.to_string(),
        };
        Choice { answer, text }
    };
    let failure = Choice {
        answer: Answer::Outcome(OutcomeWord::Unavailable),
        text: words::GET_FAILS.to_owned(),
    };
    let found = if let Answer::Values(values) = found { Some(values) } else { None };
    let mut latest = Vec::new();
    for value in plain(written).into_iter().rev() {
        if latest.len() < VALUES_OFFERED && !latest.contains(&value) {
            latest.push(value);
        }
    }
    let mut sets: Vec<BTreeSet<Value>> =
        latest.iter().map(|it| [it.clone()].into_iter().gather()).collect();
    sets.push(latest.iter().take(2).cloned().gather());
    if let [Value::Cart(one), Value::Cart(other), ..] = &latest[..] {
        sets.push([Value::Cart([&one[..], other].concat()).sorted()].into_iter().gather());
    }
    sets.extend(found.clone());
    sets.push(BTreeSet::new());
    sets.order_by(|one, other| {
        (one.is_empty(), one.len(), one).cmp(&(other.is_empty(), other.len(), other))
    });
    sets.dedup();
    let mut all = Vec::from_iter(sets.into_iter().map(choice));
    if reader == Reader::Client {
        all.push(failure.clone());
    }
    (found.map_or(failure, choice), Blank::Choice(all))
}

pub(super) fn of_success(is_acknowledged: bool, kind: OpKind) -> (Choice, Blank) {
    let choice =
        |is: bool| Choice { answer: Answer::Is(is), text: words::success(is, kind).to_owned() };
    (choice(is_acknowledged), Blank::Choice(vec![choice(true), choice(false)]))
}

pub(super) fn of_overlap(overlaps: bool) -> (Choice, Blank) {
    let choice = |is: bool| Choice { answer: Answer::Is(is), text: words::overlap(is).to_owned() };
    (choice(overlaps), Blank::Choice(vec![choice(true), choice(false)]))
}

pub(super) fn of_order(right: Relation, one: &str, other: &str) -> (Choice, Blank) {
    let choice = |it: Relation| Choice {
        answer: Answer::Relation(it.into()),
        text: words::order(it, one, other),
    };
    let all = [Relation::Before, Relation::After, Relation::Equal, Relation::Concurrent];
    (choice(right), Blank::Choice(all.map(choice).into()))
}

pub(super) fn of_number(number: u64) -> (Choice, Blank) {
    (Choice { answer: Answer::Number(number), text: number.to_string() }, Blank::Number)
}
