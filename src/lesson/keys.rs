//! What the Keys view shows during a lesson step. Its texts and its answer read the same [`Placed`] as the picture.

use super::answer::{Answer, LessonMeasure};
use super::estimate::Estimate;
use super::text::listed;
use super::{Act, Lesson, LessonQuestion, NarratedStep};
use crate::dynamo::ids::NodeId;
use crate::dynamo::ring::spread::Copies;
use crate::limits::{NODES_MAX, VIRTUAL_NODES_MAX};
use crate::scenario::format::{KeysShown, KeysWord, LessonStep};
use crate::scenario::{Observed, Place, Scope, ScriptMoment, nearest_names};
use crate::sim::preview::KeysChoice;
use crate::sim::preview::Placed;
use crate::sort::Gather;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeSet;

/// What the Keys view shows before and after a step has played.
#[derive(Clone, Copy, Debug)]
pub(super) struct StepKeys {
    before: KeysChoice,
    after: KeysChoice,
}

impl StepKeys {
    pub(super) fn compile(scope: &mut Scope<'_>, given: &LessonStep, place: &Place<'_>) -> Self {
        let before = choice(scope, given.keys.unwrap_or_default(), &place.field("keys"));
        let place = &place.field("keys_after");
        if given.keys_after.is_some()
            && [&given.ask, &given.you] == [&None; 2]
            && given.script.is_none()
            && given.play.is_none()
        {
            scope.error(place, "nothing happens in this step; use \"keys\" instead");
        }
        Self { before, after: given.keys_after.map_or(before, |it| choice(scope, it, place)) }
    }
}

fn choice(scope: &mut Scope<'_>, given: KeysShown, place: &Place<'_>) -> KeysChoice {
    let KeysShown { copies, tokens, nodes, modulo } = given;
    for (name, count, most) in [("tokens", tokens, VIRTUAL_NODES_MAX), ("nodes", nodes, NODES_MAX)]
    {
        if count.is_some_and(|count| !(1..=most).contains(&count)) {
            scope.error(&place.field(name), format!("write a number from 1 to {most}"));
        }
    }
    let copies = if copies == Some(true) { Copies::All } else { Copies::First };
    KeysChoice { copies, tokens, nodes, is_modulo: modulo.unwrap_or_default() }
}

impl Lesson {
    /// Returns the Keys view's settings for the step at index `part`, before or after it has played. The puzzle and the
    /// ending get the default, which shows the run itself.
    pub(crate) fn keys(&self, part: usize, has_played: bool) -> KeysChoice {
        let keys = self.steps.get(part).map(|step| step.keys);
        keys.map(|keys| if has_played { keys.after } else { keys.before }).unwrap_or_default()
    }
}

impl NarratedStep {
    /// Links the step's texts and its question to a state of the Keys view. Each describes the view either before the step
    /// plays, or after.
    pub(super) fn reading_its_keys(mut self) -> Self {
        let StepKeys { before, after } = self.keys;
        self.say.iter_mut().chain(&mut self.note).for_each(|text| text.read_keys(before));
        self.after.iter_mut().for_each(|text| text.read_keys(after));
        match &mut self.act {
            Act::Ask(question) => {
                question.text.read_keys(before);
                question.others.iter_mut().for_each(|other| other.because.read_keys(after));
                if let LessonMeasure::Keys(_, choice) = &mut question.measure {
                    *choice = after;
                }
            }
            Act::You(task) => {
                task.hint.iter_mut().chain([&mut task.text]).for_each(|it| it.read_keys(before));
            }
            Act::Tell | Act::Do(_) => {}
        }
        self
    }

    /// Returns the nodes that explain the step's answer, such as the busiest node. Empty unless the step asks about the
    /// Keys view.
    pub(crate) fn nodes_behind_answer(&self, moment: &ScriptMoment<'_>) -> BTreeSet<NodeId> {
        let Act::Ask(LessonQuestion { measure: LessonMeasure::Keys(word, choice), .. }) = &self.act
        else {
            return BTreeSet::new();
        };
        let placed = &Placed::of(moment.observed().history(), *choice);
        let leaves = placed.change.as_ref().map_or(&[][..], |change| &change.leaves);
        match word {
            KeysWord::Moved if !leaves.is_empty() => leaves.iter().copied().gather(),
            KeysWord::Moved | KeysWord::Takers => gainers(placed).gather(),
            KeysWord::Busiest => loads(placed).last().into_iter().map(|(_, node)| *node).gather(),
            KeysWord::WithoutQuorum => {
                placed.members.nodes.iter().copied().filter(|node| placed.is_down(*node)).gather()
            }
        }
    }
}

pub(super) fn answer(run: Observed<'_>, word: KeysWord, choice: KeysChoice) -> Answer {
    let placed = &Placed::of(run.history(), choice);
    let (keys, nodes) = (placed.keys.len(), placed.members.nodes.len());
    Answer::Estimate(match word {
        KeysWord::Takers => return Answer::Nodes(takers(placed)),
        KeysWord::Moved => {
            let moved = (0..keys).filter(|at| placed.gainers(*at).next().is_some()).count();
            let left = placed.change.as_ref().map_or(0, |change| change.leaves.len());
            Estimate::share(moved, keys, nodes + left)
        }
        KeysWord::Busiest => {
            let loads = loads(placed);
            Estimate::times(loads.last().map_or(0, |(load, _)| *load), total(&loads), nodes)
        }
        KeysWord::WithoutQuorum => Estimate::share(placed.without_quorum(), keys, nodes),
    })
}

/// Parses one of a lesson's wrong answers as an estimate. Returns a pair: the answer (`None` if it's invalid), and a
/// description of the valid form for use in an error message.
pub(super) fn literal(word: KeysWord, given: &Value) -> (Option<Answer>, &'static str) {
    let (estimate, expected) = match word {
        KeysWord::Busiest => {
            (times_literal(given).map(Estimate::Times), "a multiple of the fair share, such as 3")
        }
        _ => (share_literal(given), "[1, 7] for one key in seven, or 0"),
    };
    (estimate.map(Answer::Estimate), expected)
}

pub(super) fn times_literal(given: &Value) -> Option<u16> {
    u16::deserialize(given).ok().filter(|times| *times > 0)
}

pub(super) fn share_literal(given: &Value) -> Option<Estimate> {
    let share = <(u16, u16)>::deserialize(given).ok();
    let share = share.filter(|(part, whole)| part <= whole && *whole > 0);
    let share = share.map(|(part, whole)| Estimate::Share(part, whole));
    share.or((*given == 0).then_some(Estimate::None))
}

/// What a placeholder such as `{keys.moved}` shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::VariantNames)]
#[strum(serialize_all = "snake_case")]
pub(super) enum KeysFact {
    Count,
    Copies,
    Moved,
    MovedByModulo,
    Takers,
    Displaced,
    Busiest,
    Most,
    Least,
    Fair,
    WithoutQuorum,
    FatalPairs,
    Pairs,
}

impl KeysFact {
    pub(super) fn named(name: &str) -> Result<Self, String> {
        name.parse().map_err(|_| {
            let known = nearest_names(name, <Self as strum::VariantNames>::VARIANTS);
            format!("unknown placeholder {{keys.{name}}}; the keys have {known}")
        })
    }

    pub(super) fn said(self, run: Observed<'_>, choice: KeysChoice) -> String {
        let placed = &Placed::of(run.history(), choice);
        let (loads, members) = (loads(placed), &placed.members.nodes);
        let number = match self {
            Self::Takers => return listed(takers(placed)),
            Self::Busiest => return listed(loads.last().map(|(_, node)| name(placed, *node))),
            Self::Count => placed.keys.len(),
            Self::Copies => total(&loads),
            Self::Moved => placed.moved().map_or(0, |moved| moved.count),
            Self::MovedByModulo => placed.moved_by_modulo().map_or(0, |moved| moved.count),
            Self::Displaced => run.displaced(placed),
            Self::Most => loads.last().map_or(0, |(load, _)| *load),
            Self::Least => loads.first().map_or(0, |(load, _)| *load),
            Self::Fair => placed.fair_share(),
            Self::WithoutQuorum => placed.without_quorum(),
            Self::FatalPairs => placed.spread.fatal_pairs(members, placed.needed()),
            Self::Pairs => members.len() * members.len().saturating_sub(1) / 2,
        };
        number.to_string()
    }
}

/// Returns a `(load, node ID)` pair for each member of the cluster, with the busiest member last.
fn loads(placed: &Placed<'_>) -> BTreeSet<(usize, NodeId)> {
    let loads = placed.loads();
    placed.members.nodes.iter().map(|node| (loads[usize::from(node.0)], *node)).collect()
}

fn total(loads: &BTreeSet<(usize, NodeId)>) -> usize {
    loads.iter().map(|(load, _)| load).sum()
}

/// Lists the nodes that gain keys. A node appears once for each key that it gains.
fn gainers(placed: &Placed<'_>) -> impl Iterator<Item = NodeId> {
    (0..placed.keys.len()).flat_map(|at| placed.gainers(at))
}

fn takers(placed: &Placed<'_>) -> BTreeSet<String> {
    gainers(placed).map(|it| name(placed, it)).collect()
}

fn name(placed: &Placed<'_>, node: NodeId) -> String {
    placed.names[usize::from(node.0)].to_string()
}
