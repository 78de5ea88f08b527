//! Chooses the stage's view for each part of a lesson.

use super::answer::LessonMeasure;
use super::consistency::HistoryMeasure;
use super::{Act, Lesson, LessonQuestion, Look, NarratedStep};
use crate::check::consistency::{Consistency, Judged, LADDER};
use crate::dynamo::ids::{NodeId, OpId};
use crate::scenario::Script;
use crate::scenario::format::TrafficWord;
use crate::sim::ledger::Ledger;
use crate::sort::Sorted;
use crate::stage_view::{Chart, RungWord, StageView};
use std::rc::Rc;

/// Returns the view that a step names. If it names only a chart, that's the Load view.
fn named_view(view: Option<StageView>, chart: Option<Chart>) -> Option<StageView> {
    view.or(chart.map(|_| StageView::Load))
}

impl Lesson {
    /// Returns the view for the step at index `part`. Later indexes mean the puzzle and the ending.
    ///
    /// A `view` holds until another one replaces it. Highlighting `versions` shows that view for one step, and
    /// for the puzzle of a lesson that names no view.
    pub(crate) fn view(&self, part: usize) -> StageView {
        let named = self
            .steps
            .iter()
            .take(part + 1)
            .rev()
            .find_map(|step| named_view(step.view, step.chart));
        let held = named.or(self.scenario.view());
        let looked_at = |step: &NarratedStep| {
            if step.look.contains(&Look::Versions) { Some(StageView::Versions) } else { None }
        };
        let view = match self.steps.get(part) {
            Some(step) => step.view.or(looked_at(step)).or(held),
            None => {
                let own =
                    self.puzzle.as_ref().and_then(|puzzle| named_view(puzzle.view, puzzle.chart));
                own.or(held).or_else(|| self.steps.iter().find_map(looked_at))
            }
        };
        view.unwrap_or_default()
    }

    /// Returns the nodes that store or answer anything during the lesson. Empty unless the lesson has `shows` lists and
    /// a step in the Quorum or Versions view.
    pub(crate) fn holders(&self) -> Vec<NodeId> {
        let has_row = |part| matches!(self.view(part), StageView::Quorum | StageView::Versions);
        let mut holders = Vec::new();
        if self.lists_shown() && (0..self.steps.len()).any(has_row) {
            let run = self.begin(self.steps.len());
            for request in Ledger::of(run.history.trace()).iter() {
                holders.extend(request.stores.iter().map(|it| it.node));
                holders.extend(request.answered.iter().map(|it| it.holder));
            }
        }
        holders.order();
        holders.dedup();
        holders
    }

    fn history_measure(&self, part: usize) -> Option<&HistoryMeasure> {
        match &self.steps.get(part)?.act {
            Act::Ask(LessonQuestion { measure: LessonMeasure::Consistency(measure), .. }) => {
                Some(measure)
            }
            _ => None,
        }
    }

    /// Returns the history of reads and writes for the question in step `part`. Returns `None` unless the lesson's file
    /// spells one out.
    pub(crate) fn typed_history(&self, part: usize) -> Option<Rc<Judged>> {
        self.history_measure(part)?.typed.clone()
    }

    /// Returns the consistency model that the step at index `part` asks about.
    pub(crate) fn asked_model(&self, part: usize) -> Option<Consistency> {
        LADDER.get(self.history_measure(part)?.model? as usize).copied()
    }

    /// Returns the consistency models (rungs) to show in the lesson's part at index `part`. An empty list means all.
    pub(crate) fn rungs(&self, part: usize) -> &[RungWord] {
        let puzzle = self.puzzle.as_ref().filter(|_| part >= self.steps.len());
        let held = self.steps.iter().take(part + 1).rev().find_map(|step| step.rungs.as_deref());
        puzzle.and_then(|it| it.rungs.as_deref()).or(held).unwrap_or_default()
    }

    /// Returns true if a request in any step's script reads or writes this key.
    pub(crate) fn has_key(&self, key: &str) -> bool {
        let scripts = self.steps.iter().flat_map(|step| step.setup.iter().chain(step.script()));
        let mut commands = scripts.flat_map(Script::commands);
        commands.any(|it| it.request().is_some_and(|request| *request.key == *key))
    }

    pub(crate) fn chart(&self, part: usize) -> Option<Chart> {
        let own = self.puzzle.as_ref().filter(|_| part >= self.steps.len()).and_then(|it| it.chart);
        let held = self.steps.iter().take(part + 1).rev().find_map(|step| step.chart);
        // One strip couldn't score two clusters.
        own.or(held)
            .or(self.shows_leader_replay(part).then_some(Chart::Load))
            .filter(|_| self.view(part) == StageView::Load)
    }

    /// Returns true if step `part` asks how the 99th-percentile latency of puts changed, and plays no script.
    pub(crate) fn asks_tail(&self, part: usize) -> bool {
        matches!(self.steps.get(part), Some(NarratedStep { act: Act::Ask(question), .. })
        if matches!(question.measure, LessonMeasure::Traffic(TrafficWord::PutP99Slowdown)) && question.script.is_empty())
    }

    /// Returns true if the step at index `part` plays a script or asks about a request, so the requests' key belongs on
    /// the stage. Questions answered by picking nodes don't count.
    pub(crate) fn is_about_requests(&self, part: usize) -> bool {
        self.steps.get(part).is_some_and(|step| match &step.act {
            Act::Ask(question) => {
                question.measure.operation().is_some()
                    && question.form() != super::AnswerForm::Nodes
            }
            Act::Do(_) => true,
            Act::Tell | Act::You(_) => false,
        })
    }

    /// Returns true if the lesson's part at index `part` shows the same run replayed on a single-leader cluster.
    pub(crate) fn shows_leader_replay(&self, part: usize) -> bool {
        self.has_leader_replay && part < self.steps.len() && self.view(part) == StageView::Load
    }

    /// Returns true if the step at index `part` asks for the causal order of two existing versions, without playing
    /// anything first.
    pub(crate) fn asks_order(&self, part: usize) -> bool {
        matches!(self.steps.get(part), Some(NarratedStep { act: Act::Ask(question), setup: None, .. })
            if matches!(question.measure, LessonMeasure::Relation(..)) && question.script.is_empty())
    }
}

impl NarratedStep {
    /// Returns the two operations that the step compares: those whose order it asks for, or else the two that it
    /// highlights. Returns `None` until both have begun.
    pub(crate) fn compared(&self, operations: &[OpId]) -> Option<[OpId; 2]> {
        let mut lit = self.look.iter().filter_map(|look| match look {
            Look::Messages(op) => Some(*op),
            _ => None,
        });
        let (one, other) = match self.act {
            Act::Ask(LessonQuestion { measure: LessonMeasure::Relation(one, other), .. }) => {
                (one, other)
            }
            _ => (lit.next()?, lit.next()?),
        };
        Some([*operations.get(one as usize)?, *operations.get(other as usize)?])
    }
}
