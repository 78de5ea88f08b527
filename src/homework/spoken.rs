//! Formats answers for learners. Files and reports use a different notation.

use crate::dynamo::message::Outcome;
use crate::dynamo::value::Value as Stored;
use crate::lesson::{Answer, Prediction};
use crate::scenario::format::{OutcomeWord, RelationWord, Value};
use crate::sim::world::World;
use crate::sort::Sorted;
use crate::text::page::lesson as words;
use std::rc::Rc;

pub(crate) fn spoken(answer: &Answer, prediction: &Prediction, world: &World) -> Rc<str> {
    let (outcome, (kind, client)) = match (answer, prediction.about) {
        (Answer::Outcome(outcome), Some(about)) => (outcome, about),
        (Answer::Relation(RelationWord::Before), _) => return words::BEFORE.into(),
        (Answer::Relation(RelationWord::After), _) => return words::AFTER.into(),
        (Answer::Relation(RelationWord::Equal), _) => return words::EQUAL.into(),
        (Answer::Relation(RelationWord::Concurrent), _) => return words::CONCURRENT.into(),
        (Answer::Values(values), _) => {
            let values = values.iter().map(|value| in_stored_order(value.clone(), world));
            return Answer::Values(values.collect()).to_string().into();
        }
        (Answer::Hashes(_), _) => return words::whole_ranges(&answer.to_string()).into(),
        _ => return answer.to_string().into(),
    };
    let outcome = match outcome {
        OutcomeWord::Ok => Some(Outcome::Ok),
        OutcomeWord::Unavailable => Some(Outcome::Unavailable),
        OutcomeWord::Unknown => Some(Outcome::Unknown),
        OutcomeWord::NotLeader => Some(Outcome::NotLeader),
        OutcomeWord::Refused => Some(Outcome::Refused),
        OutcomeWord::Pending => None,
    };
    words::outcome(outcome, kind, world.names().client(client)).into()
}

/// Reorders a cart's sorted items into the order that the cards on the stage show. Items that no node stores go last.
fn in_stored_order(mut value: Value, world: &World) -> Value {
    let place = |item: &String| {
        let copies = world.hosts().iter().flat_map(|host| host.node.store().own());
        let places =
            copies.flat_map(|(_, copy)| &copy.siblings).filter_map(|version| {
                match &version.value {
                    Stored::Cart(items) => items.iter().position(|stored| **stored == **item),
                    _ => None,
                }
            });
        places.max().unwrap_or(usize::MAX)
    };
    // A set is always shown sorted.
    let mut copies = world.hosts().iter().flat_map(|host| host.node.store().own());
    if let Value::Cart(items) = &mut value
        && copies.all(|(_, copy)| copy.crdt.is_none())
    {
        items.order_by_key(place);
    }
    value
}
