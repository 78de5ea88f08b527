//! Measures a run to answer a lesson's questions.

use super::LessonQuestion;
use super::consistency::{self, HistoryMeasure};
use super::estimate::Estimate;
use super::evaluator::{Conventions, Evaluator};
use super::keys;
use super::predict::Prediction;
use super::text::{listed, quoted};
use super::traffic;
use crate::check::load::{self, Part};
use crate::checked::saturate;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::merkle::{Shape, TreeQuestion};
use crate::dynamo::message::{ExchangeStep, Message, MessageKind, Outcome};
use crate::scenario::format::{
    Clock, FactWord, KeysWord, Millionths, ModelWord, OutcomeWord, QuorumWord, RelationWord,
    TrafficWord, Value,
};
use crate::scenario::{Claims, Observed, OpIndex, ScriptMoment};
use crate::sim::client::OpKind;
use crate::sim::ledger::OpRecord;
use crate::sim::preview::KeysChoice;
use crate::sim::trace::{TraceKind, place};
use crate::sort::Sorted;
use crate::time::SimTime;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::fmt;
use std::rc::Rc;

/// An answer to a question about a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// A key's values, one per sibling.
    Values(#[serde(deserialize_with = "super::stored::values")] BTreeSet<Value>),
    /// How an operation ended.
    Outcome(OutcomeWord),
    /// Nodes, by name.
    Nodes(#[serde(deserialize_with = "super::stored::names")] BTreeSet<String>),
    /// A vector clock, keyed by actor name.
    Clock(#[serde(deserialize_with = "super::stored::clock")] Clock),
    /// The causal order of two versions.
    Relation(RelationWord),
    Number(u64),
    /// A fraction or ratio.
    Part(Millionths),
    Is(bool),
    /// A rounded count or ratio.
    Estimate(Estimate),
    /// Clients, by name.
    Clients(#[serde(deserialize_with = "super::stored::names")] BTreeSet<String>),
    /// Hashes of a Merkle tree, level by level. Each is its first and last leaf, counted from 1.
    Hashes(Vec<(u32, u32)>),
    /// The strongest consistency model that a history meets.
    Model(ModelWord),
}

/// How the learner enters an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerForm {
    /// Picks one option.
    Choice,
    /// Picks a set of nodes.
    Nodes,
    /// The learner enters a vector clock by setting a counter for each node.
    Clock,
    /// Enters a number.
    Number,
}

/// The quantity that a question asks about.
#[derive(Clone, Debug)]
pub(super) enum LessonMeasure {
    Operation(OpIndex, FactWord),
    Node(NodeId, Rc<str>, FactWord),
    PreferenceList(Rc<str>),
    Relation(OpIndex, OpIndex),
    Messages(Option<OpIndex>, Option<MessageKind>),
    Siblings(Rc<str>),
    /// The number of nodes that store a write.
    Holders(OpIndex),
    Verdict(Rc<str>, FactWord),
    /// The given node's share of the ring. Without a node, it's the largest share divided by the mean. If the flag is true,
    /// a share counts all N replicas of each key.
    Ring(Option<NodeId>, bool),
    Moved(bool),
    /// A property of the Keys view, and the view's settings to measure it with.
    Keys(KeysWord, KeysChoice),
    Traffic(TrafficWord),
    Holds(Claims),
    Quorum(QuorumWord),
    /// The clients whose listed operations all succeed.
    Served(Vec<OpIndex>),
    /// The hashes that anti-entropy compares.
    Compared,
    Consistency(HistoryMeasure),
}

/// The trace event and the time at which a question's steps started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Beginning {
    pub event: u32,
    pub at: SimTime,
}

impl LessonQuestion {
    pub fn form(&self) -> AnswerForm {
        self.measure.form()
    }

    /// Returns the actual answer after the question's steps have played.
    pub fn outcome(&self, prediction: &Prediction, moment: &ScriptMoment<'_>) -> Answer {
        self.measure.of(moment, prediction.began)
    }
}

impl LessonMeasure {
    pub fn form(&self) -> AnswerForm {
        match self {
            Self::PreferenceList(_)
            | Self::Keys(KeysWord::Takers, _)
            | Self::Operation(_, FactWord::Acks | FactWord::Holders) => AnswerForm::Nodes,
            Self::Operation(_, FactWord::Clock) | Self::Node(_, _, FactWord::Clock) => {
                AnswerForm::Clock
            }
            Self::Messages(..)
            | Self::Quorum(_)
            | Self::Siblings(_)
            | Self::Holders(_)
            | Self::Verdict(_, FactWord::StaleReads | FactWord::LostAcknowledgedWrites) => {
                AnswerForm::Number
            }
            _ => AnswerForm::Choice,
        }
    }

    /// Returns the measured operation, if any.
    pub fn operation(&self) -> Option<OpIndex> {
        match self {
            Self::Operation(op, _) | Self::Holders(op) => Some(*op),
            Self::Messages(op, _) => *op,
            _ => None,
        }
    }

    pub fn of(&self, moment: &ScriptMoment<'_>, began: Beginning) -> Answer {
        let run = moment.observed();
        let evaluator = Evaluator { world: run.world(), conventions: Conventions::LESSON };
        let pending = Answer::Outcome(OutcomeWord::Pending);
        match self {
            Self::Operation(op, fact) => {
                run.op(*op).map_or(pending, |op| of_operation(evaluator, op, *fact))
            }
            Self::Node(node, key, FactWord::Clock) => {
                let copies = evaluator.copies(*node, evaluator.key(key).id);
                evaluator.clock(copies.first().map(|it| &it.clock))
            }
            Self::Node(node, key, _) => evaluator.held(*node, key),
            Self::PreferenceList(key) => evaluator.nodes(&evaluator.replicas(key)),
            Self::Relation(a, b) => {
                let order = run.op(*a).zip(run.op(*b)).and_then(|(a, b)| evaluator.order(a, b));
                order.map_or(pending, |it| Answer::Relation(it.into()))
            }
            Self::Messages(op, kind) => {
                let op = op.map(|op| run.op(op).map_or(OpId(u32::MAX), |op| op.op));
                Answer::Number(messages(run, op, *kind, began.event))
            }
            Self::Quorum(limit) => {
                evaluator.quorum(*limit).map_or(pending, |it| Answer::Number(it.into()))
            }
            Self::Served(ops) => served(run, ops),
            Self::Compared => compared(run, began.event),
            Self::Consistency(measure) => measure.answer(run),
            Self::Siblings(key) => Answer::Number(evaluator.siblings(key)),
            Self::Holders(op) => {
                Answer::Number(run.op(*op).map_or(0, |op| op.holders(run.world()).len() as u64))
            }
            Self::Verdict(key, fact) => verdict(run, key, *fact),
            Self::Ring(node, copies) => Answer::Part(ring(run, *node, *copies)),
            Self::Moved(copies) => Answer::Part(moved(run, *copies, began.at)),
            Self::Keys(word, choice) => keys::answer(run, *word, *choice),
            Self::Traffic(word) => traffic::answer(run, *word),
            Self::Holds(claims) => {
                Answer::Is(moment.findings(claims).iter().all(|finding| finding.held))
            }
        }
    }
}

fn of_operation(evaluator: Evaluator<'_>, op: &OpRecord, fact: FactWord) -> Answer {
    match fact {
        FactWord::Acks => evaluator.nodes(&evaluator.answerers(op)),
        FactWord::Holders => evaluator.nodes(&op.holders(evaluator.world)),
        FactWord::Values => evaluator.read(op),
        FactWord::Clock if op.kind != OpKind::Get => {
            evaluator.clock(op.written.as_ref().map(|it| it.clock()).as_ref())
        }
        FactWord::Clock => evaluator.clock(op.record.as_ref().map(|it| &it.clock)),
        _ => Answer::Outcome(op.outcome.into()),
    }
}

/// Counts the messages sent since event `from`, optionally filtered by operation and kind.
fn messages(run: Observed<'_>, op: Option<OpId>, kind: Option<MessageKind>, from: u32) -> u64 {
    let events = run.history().trace();
    let sent = events[place(events, from)..].iter().filter(|event| match &event.kind {
        TraceKind::Sent(flight) => {
            let message = &flight.envelope.message;
            op.is_none_or(|op| message.op() == Some(op))
                && kind.is_none_or(|kind| message.kind() == kind)
        }
        _ => false,
    });
    sent.count() as u64
}

fn served(run: Observed<'_>, ops: &[OpIndex]) -> Answer {
    let ops = || ops.iter().filter_map(|op| run.op(*op));
    let is_served = |one: &&OpRecord| {
        ops().all(|op| op.client != one.client || op.outcome == Some(Outcome::Ok))
    };
    let names = run.world().names();
    Answer::Clients(ops().filter(is_served).map(|op| names.client(op.client).to_string()).collect())
}

/// Returns the Merkle tree hashes that anti-entropy has asked for since the trace event `from`.
fn compared(run: Observed<'_>, from: u32) -> Answer {
    let (events, shape) = (run.history().trace(), run.world().cluster().policy.merkle_tree);
    let shape = Shape::from(shape);
    let asked = events[place(events, from)..].iter().filter_map(|event| {
        let TraceKind::Sent(flight) = &event.kind else { return None };
        let Message::Compare { step, .. } = &flight.envelope.message else { return None };
        let ExchangeStep::Ask(TreeQuestion::Hash { level, index }) = step else { return None };
        // The shape may have changed since.
        let width = (shape.leaves() / shape.nodes_on(*level)).max(1);
        Some((index * width + 1, (index + 1) * width))
    });
    hashes(asked.collect())
}

/// Builds an answer from Merkle tree hashes, each given as its first and last leaf. Sorts them level by level from the
/// root, and drops duplicates.
pub(super) fn hashes(mut all: Vec<(u32, u32)>) -> Answer {
    all.order_by_key(|(first, last)| (Reverse(last.abs_diff(*first)), *first));
    all.dedup();
    Answer::Hashes(all)
}

fn verdict(run: Observed<'_>, key: &str, fact: FactWord) -> Answer {
    let Some(verdict) = run.verdict(key) else { return Answer::Outcome(OutcomeWord::Pending) };
    let counts = verdict.counts();
    match fact {
        FactWord::Regular => Answer::Is(verdict.regularity.holds()),
        FactWord::StaleReads => Answer::Number(counts.stale_reads.into()),
        FactWord::LostAcknowledgedWrites => Answer::Number(counts.lost_acknowledged_writes.into()),
        _ => Answer::Is(verdict.linearizability.holds()),
    }
}

/// Returns how many replicas of each key to count: N if `copies` is set, or else 1.
fn replicas(run: Observed<'_>, copies: bool) -> u8 {
    if copies { run.world().cluster().policy.quorum.n } else { 1 }
}

fn ring(run: Observed<'_>, node: Option<NodeId>, copies: bool) -> Millionths {
    let shares = load::shares(&run.world().cluster().view.ring, replicas(run, copies));
    let members = shares.len().max(1) as u128;
    hundredths(match node {
        Some(node) => shares.get(&node).copied().unwrap_or(Part { of: 0, whole: 1 }),
        None => {
            let greatest = shares.into_values().max_by_key(|part| part.of);
            greatest.map_or(Part { of: 0, whole: 1 }, |Part { of, whole }| Part {
                of,
                whole: whole / members,
            })
        }
    })
}

fn moved(run: Observed<'_>, copies: bool, since: SimTime) -> Millionths {
    let then = run.history().world_at_time(since);
    let now = &run.world().cluster().view.ring;
    hundredths(load::moved(&then.cluster().view.ring, now, replicas(run, copies)))
}

/// Rounds a fraction to two decimal places.
pub(super) fn hundredths(Part { of, whole }: Part) -> Millionths {
    let hundredths = (200 * of + whole) / (2 * whole);
    Millionths(saturate::<u64>(hundredths).saturating_mul(Millionths::ONE / 100))
}

/// Formats the answer for use in a sentence.
impl fmt::Display for Answer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Values(values) => formatter.write_str(&quoted(values)),
            Self::Outcome(outcome) => formatter.write_str(outcome.into()),
            Self::Clients(names) if names.is_empty() => formatter.write_str("nobody"),
            Self::Hashes(hashes) if hashes.is_empty() => formatter.write_str("none"),
            Self::Hashes(hashes) => {
                let name = |(first, last): &(u32, u32)| match first == last {
                    true => first.to_string(),
                    false => format!("{first}–{last}"),
                };
                formatter.write_str(&Vec::from_iter(hashes.iter().map(name)).join(", "))
            }
            Self::Nodes(names) | Self::Clients(names) => {
                formatter.write_str(&listed(names.iter().cloned()))
            }
            Self::Clock(clock) if clock.is_empty() => formatter.write_str("no clock"),
            Self::Clock(clock) => {
                let entries = clock.iter().map(|(actor, counter)| format!("{actor}:{counter}"));
                formatter.write_str(&entries.collect::<Vec<String>>().join(" "))
            }
            Self::Relation(relation) => formatter.write_str(relation.into()),
            Self::Number(number) => write!(formatter, "{number}"),
            Self::Part(Millionths(part)) => {
                write!(
                    formatter,
                    "{}.{:02}",
                    part / Millionths::ONE,
                    part % Millionths::ONE / 10_000
                )
            }
            Self::Model(model) => formatter.write_str(consistency::name(*model)),
            Self::Estimate(estimate) => estimate.fmt(formatter),
            Self::Is(is) => formatter.write_str(if *is { "yes" } else { "no" }),
        }
    }
}
