//! Translates a lesson's question into one that `check::why` can explain.

use super::LessonQuestion;
use super::answer::LessonMeasure;
use crate::check::why::{self};
use crate::dynamo::message::Outcome;
use crate::scenario::ScriptMoment;
use crate::scenario::format::FactWord;
use crate::sim::ledger::Ledger;

impl LessonQuestion {
    /// Returns true if [`Self::why`] explains this question's own answer. Returns false for a count, a verdict or a
    /// comparison, where it only explains a related request.
    pub(crate) fn has_why(&self) -> bool {
        match &self.measure {
            LessonMeasure::Operation(..)
            | LessonMeasure::Node(..)
            | LessonMeasure::PreferenceList(_)
            | LessonMeasure::Holders(_) => true,
            LessonMeasure::Holds(claims) => claims.sole_fact().is_some(),
            _ => false,
        }
    }

    /// Returns what the **Why?** button explains once this lesson question is answered. If the lesson asks for a count or a
    /// verdict, that's the last request.
    pub fn why(&self, moment: &ScriptMoment<'_>) -> Option<why::Question> {
        let history = moment.observed().history();
        let (world, ledger) = (history.world(), Ledger::of(history.trace()));
        let key = |name: &str| world.names().key_or_unused(name);
        let claimed = match &self.measure {
            LessonMeasure::Holds(claims) => {
                claims.sole_fact().map(|(op, fact)| LessonMeasure::Operation(op, fact))
            }
            _ => None,
        };
        let measure = claimed.as_ref().unwrap_or(&self.measure);
        let request = match measure {
            LessonMeasure::Node(node, name, _) => {
                return Some(why::Question::Copy { node: *node, key: key(name) });
            }
            LessonMeasure::Keys(..)
            | LessonMeasure::Traffic(_)
            | LessonMeasure::Served(_)
            | LessonMeasure::Compared
            | LessonMeasure::Consistency(_) => {
                return None;
            }
            LessonMeasure::PreferenceList(name) => return Some(why::Question::Replicas(key(name))),
            LessonMeasure::Relation(a, b) => {
                return Some(why::Question::Clock(
                    moment.operation(*a)?.op.max(moment.operation(*b)?.op),
                ));
            }
            other => other
                .operation()
                .and_then(|op| moment.operation(op))
                .or(ledger.iter().next_back())?,
        };
        Some(match measure {
            LessonMeasure::Operation(_, FactWord::Clock) if request.dot.is_some() => {
                why::Question::Clock(request.op)
            }
            LessonMeasure::Operation(_, FactWord::Holders)
            | LessonMeasure::Holders(_)
            | LessonMeasure::Holds(_) => {
                let key = key(world.names().key(request.key));
                let replicas =
                    world.cluster().view.ring.primaries(key, world.cluster().policy.quorum.n);
                let mut missing = replicas
                    .into_iter()
                    .map(|node| why::Question::Missing { node, write: request.op });
                let is_so = |it: &why::Question| {
                    it.answer(&ledger, world, world.now()) == why::Answer::Holds(true)
                };
                match request.outcome {
                    Some(Outcome::Unavailable | Outcome::NotLeader) => {
                        why::Question::Reply(request.op)
                    }
                    _ if !request.is_write() => why::Question::Reply(request.op),
                    _ => missing.find(is_so).unwrap_or(why::Question::Replicas(key)),
                }
            }
            _ => why::Question::Reply(request.op),
        })
    }
}
