//! Compiles a question's `measure` and its literal answers.

use crate::check::load::Part;
use crate::dynamo::message::MessageKind;
use crate::lesson::answer::{Answer, LessonMeasure, hashes, hundredths};
use crate::lesson::consistency::HistoryMeasure;
use crate::lesson::{keys, traffic};
use crate::scenario::format::{
    self, Clock, CountedWord, FactWord, KeysWord, Millionths, OutcomeWord, RelationWord,
    field_names,
};
use crate::scenario::{self, Place, Scope};
use crate::sim::preview::KeysChoice;
use serde::de::DeserializeOwned;
use serde_json::Value;

/// Compiles a question's `measure` and reports its errors. Returns `None` if it can't be compiled.
pub(super) fn measure(
    scope: &mut Scope<'_>,
    given: &format::Prediction,
    place: &Place<'_>,
) -> Option<LessonMeasure> {
    let head = one_form(scope, given, place)?;
    let field = &place.field(head);
    Some(match head {
        "count" => return count(scope, given, place),
        "op" => {
            use FactWord::{Acks, Clock, Holders, Outcome, Values};
            let fact = fact(scope, given, &[Values, Outcome, Acks, Clock, Holders], place)?;
            let name = given.op.as_deref()?;
            let op = match fact {
                Holders => scope.writing_op(name, field),
                _ => scope.op(name, field),
            };
            LessonMeasure::Operation(op, fact)
        }
        "node" => {
            let node = scope.node(given.node.as_deref()?, field);
            let key = scope.used_key(given.key.as_deref(), place);
            LessonMeasure::Node(
                node,
                key,
                fact(scope, given, &[FactWord::Values, FactWord::Clock], place)?,
            )
        }
        "verdict" => {
            let key = scope.used_named_key(given.verdict.as_deref()?, field);
            use FactWord::{Linearizable, LostAcknowledgedWrites, Regular, StaleReads};
            let facts = [Linearizable, Regular, StaleReads, LostAcknowledgedWrites];
            LessonMeasure::Verdict(key, fact(scope, given, &facts, place)?)
        }
        "preference_list" => {
            LessonMeasure::PreferenceList(scope.key(given.preference_list.as_deref(), place))
        }
        "quorum" => LessonMeasure::Quorum(given.quorum?),
        "served" => {
            let ids = given.served.as_ref()?;
            if ids.is_empty() {
                scope.error(field, "the list is empty; name an operation of each client");
            }
            let ops = ids.iter().enumerate().map(|(at, id)| scope.op(id, &field.item(at)));
            LessonMeasure::Served(ops.collect())
        }
        "compared" => LessonMeasure::Compared,
        "consistency" => LessonMeasure::Consistency(HistoryMeasure::compile(
            scope,
            given.consistency.as_ref()?,
            field,
        )),
        "relation" => {
            let two = given.relation.as_ref()?;
            if two.a == two.b {
                scope.error(field, "a version is always equal to itself; name two operations");
            }
            LessonMeasure::Relation(
                scope.writing_op(&two.a, &field.field("a")),
                scope.writing_op(&two.b, &field.field("b")),
            )
        }
        "ring" => {
            let ring = given.ring.as_ref()?;
            let node = ring.node.as_deref().map(|name| scope.node(name, &field.field("node")));
            LessonMeasure::Ring(node, ring.copies.unwrap_or_default())
        }
        "moved" => LessonMeasure::Moved(given.moved.as_ref()?.copies.unwrap_or_default()),
        "keys" => LessonMeasure::Keys(given.keys?, KeysChoice::default()),
        "traffic" => LessonMeasure::Traffic(given.traffic?),
        _ => {
            LessonMeasure::Holds(scope.claims(std::slice::from_ref(given.holds.as_ref()?), field)?)
        }
    })
}

/// Checks that the fields describe exactly one kind of prediction, and returns the field that identifies it.
fn one_form(
    scope: &mut Scope<'_>,
    given: &format::Prediction,
    place: &Place<'_>,
) -> Option<&'static str> {
    let fields = field_names(given);
    let is_given = |name: &str| fields.iter().any(|field| field == name);
    let forms = format::Prediction::FORMS;
    let mut found = forms.iter().filter(|form| form.counts == given.count && is_given(form.head));
    let (Some(form), None) = (found.next(), found.next()) else {
        let mut names: Vec<&str> = forms.iter().map(|form| form.head).collect();
        names.dedup();
        scope.error(place, format!("a measure needs exactly one of {}", names.join(", ")));
        return None;
    };
    let beside = [form.needs, form.may_have].concat();
    let belongs = |name: &str| name == form.head || beside.contains(&name);
    if let Some(other) = fields.iter().find(|field| !belongs(field)) {
        let counted: Option<&str> = form.counts.map(Into::into);
        let counted = counted.map(|word| format!(": \"{word}\"")).unwrap_or_default();
        let takes =
            if beside.is_empty() { "no other fields".to_owned() } else { beside.join(", ") };
        let sentence =
            format!("this field doesn't go with \"{}\"{counted}, which takes {takes}", form.head);
        scope.error(&place.field(other), sentence);
        return None;
    }
    Some(form.head)
}

fn count(
    scope: &mut Scope<'_>,
    given: &format::Prediction,
    place: &Place<'_>,
) -> Option<LessonMeasure> {
    let op = given.op.as_deref();
    let place_of_op = &place.field("op");
    match given.count? {
        CountedWord::Siblings => {
            Some(LessonMeasure::Siblings(scope.used_key(given.key.as_deref(), place)))
        }
        CountedWord::Messages => {
            let op = op.map(|name| scope.op(name, place_of_op));
            let kind = given.kind.as_deref();
            let known =
                kind.map(|name| MessageKind::ALL.into_iter().find(|kind| kind.name() == name));
            if let (Some(kind), Some(None)) = (kind, known) {
                let names = scenario::nearest_names(kind, &MessageKind::ALL.map(MessageKind::name));
                let sentence = format!("unknown message kind; the kinds are {names}");
                scope.error(&place.field("kind"), sentence);
            }
            Some(LessonMeasure::Messages(op, known.flatten()))
        }
        CountedWord::Holders => {
            if op.is_none() {
                scope.error(place, "counting holders needs \"op\", the id of the write");
            }
            op.map(|name| LessonMeasure::Holders(scope.writing_op(name, place_of_op)))
        }
    }
}

/// Returns the fact that a prediction asks about, from its `of` field. Reports an error and returns `None` if that fact
/// isn't in `known`.
fn fact(
    scope: &mut Scope<'_>,
    given: &format::Prediction,
    known: &[FactWord],
    place: &Place<'_>,
) -> Option<FactWord> {
    let found = given.of.filter(|of| known.contains(of));
    if found.is_none() {
        let names: Vec<&str> = known.iter().map(Into::into).collect();
        scope.error(&place.field("of"), format!("\"of\" must be one of {}", names.join(", ")));
    }
    found
}

fn fraction(
    scope: &mut Scope<'_>,
    measure: &LessonMeasure,
    given: &Value,
    place: &Place<'_>,
) -> Option<Answer> {
    let part = read::<Millionths>(given)?;
    if let Some(sentence) = out_of_range(measure, part) {
        scope.error(place, sentence);
    }
    // Compare at the precision that the learner sees.
    Some(Answer::Part(hundredths(Part { of: part.0.into(), whole: Millionths::ONE.into() })))
}

/// Parses a literal answer as the type that `measure` produces.
pub(super) fn literal(
    scope: &mut Scope<'_>,
    measure: &LessonMeasure,
    given: &Value,
    place: &Place<'_>,
) -> Option<Answer> {
    let outcome = || read::<OutcomeWord>(given).map(Answer::Outcome);
    let (answer, expected) = match measure {
        // A lone text would otherwise be read as a list of one value.
        LessonMeasure::Operation(_, FactWord::Values)
            if *given == "unknown" || *given == "unavailable" =>
        {
            return outcome();
        }
        LessonMeasure::Operation(_, FactWord::Values)
        | LessonMeasure::Node(_, _, FactWord::Values) => {
            let values = scenario::read_value::<Vec<format::Value>>(given, "values");
            let values =
                values.map(|values| values.into_iter().map(format::Value::sorted).collect());
            (values.map(Answer::Values).or_else(outcome), "a list of values such as [[\"milk\"]]")
        }
        LessonMeasure::Operation(_, FactWord::Clock)
        | LessonMeasure::Node(_, _, FactWord::Clock) => {
            let clock = read::<Clock>(given);
            for name in clock.iter().flat_map(Clock::keys) {
                scope.check_actor(name, &place.field(name));
            }
            (clock.map(without_zeros).map(Answer::Clock), "a clock such as {\"A\": 1}")
        }
        LessonMeasure::PreferenceList(_)
        | LessonMeasure::Keys(KeysWord::Takers, _)
        | LessonMeasure::Operation(_, FactWord::Acks | FactWord::Holders) => {
            let names = read::<Vec<String>>(given);
            for (at, name) in names.iter().flatten().enumerate() {
                scope.node(name, &place.item(at));
            }
            let nodes = names.map(|names| Answer::Nodes(names.into_iter().collect()));
            (nodes, "a list of nodes such as [\"A\", \"B\"]")
        }
        LessonMeasure::Operation(..) | LessonMeasure::Node(..) => {
            (outcome(), "an outcome: ok, unavailable, unknown, pending or not-leader")
        }
        LessonMeasure::Relation(..) => {
            let relation = read::<RelationWord>(given).map(Answer::Relation);
            (relation, "before, after, equal or concurrent")
        }
        LessonMeasure::Messages(..)
        | LessonMeasure::Quorum(_)
        | LessonMeasure::Siblings(_)
        | LessonMeasure::Holders(_)
        | LessonMeasure::Verdict(_, FactWord::StaleReads | FactWord::LostAcknowledgedWrites) => {
            (read::<u64>(given).map(Answer::Number), "a number")
        }
        LessonMeasure::Ring(..) | LessonMeasure::Moved(_) => {
            (fraction(scope, measure, given, place), "a fraction such as 0.25")
        }
        LessonMeasure::Served(_) => {
            (read(given).map(Answer::Clients), "a list of clients such as [\"Alice\"]")
        }
        LessonMeasure::Compared => {
            (read(given).map(hashes), "each hash's first and last leaf, such as [[1, 4], [1, 2]]")
        }
        LessonMeasure::Keys(word, _) => keys::literal(*word, given),
        LessonMeasure::Traffic(word) => traffic::literal(*word, given),
        LessonMeasure::Consistency(HistoryMeasure { model: None, .. }) => {
            (read(given).map(Answer::Model), "linearizable, sequential, causal, pram or none")
        }
        LessonMeasure::Verdict(..) | LessonMeasure::Holds(_) | LessonMeasure::Consistency(_) => {
            (read::<bool>(given).map(Answer::Is), "true or false")
        }
    };
    if answer.is_none() {
        scope.error(place, format!("expected {expected}, to match \"measure\""));
    }
    answer
}

/// Returns an error message if no ring could give the answer `part` for this measure, such as a share of the keys above 1.
fn out_of_range(measure: &LessonMeasure, part: Millionths) -> Option<&'static str> {
    let one = Millionths(Millionths::ONE);
    match measure {
        LessonMeasure::Ring(None, _) => {
            (part < one).then_some("the largest share can't be below the mean; write 1 or more")
        }
        _ => (part > one).then_some("a share must be between 0 and 1; write a third as 0.33"),
    }
}

/// Drops zero counters, which are equivalent to missing entries.
fn without_zeros(mut clock: Clock) -> Clock {
    clock.retain(|_, counter| *counter > 0);
    clock
}

fn read<T: DeserializeOwned>(given: &Value) -> Option<T> {
    scenario::read_value(given, "names")
}
