//! Chooses the stage's view for each part of a lesson.

use super::answer::Measure;
use super::{Act, Lesson, Look, Step};
use crate::stage_view::StageView;

impl Lesson {
    /// Returns the view for the step at index `part`. Later indexes mean the puzzle and the ending.
    ///
    /// A `view` holds until another one replaces it. Highlighting `versions` shows that view for one step, and
    /// for the puzzle of a lesson that names no view.
    pub(crate) fn view(&self, part: usize) -> StageView {
        let named = self.steps.iter().take(part + 1).rev().find_map(|step| step.view);
        let held = named.or(self.scenario.view());
        let looked_at =
            |step: &Step| step.look.contains(&Look::Versions).then_some(StageView::Versions);
        let view = match self.steps.get(part) {
            Some(step) => step.view.or(looked_at(step)).or(held),
            None => {
                let own = self.puzzle.as_ref().and_then(|puzzle| puzzle.view);
                own.or(held).or_else(|| self.steps.iter().find_map(looked_at))
            }
        };
        view.unwrap_or_default()
    }

    /// Returns true if the part at this index shows the run's twin with one leader.
    pub(crate) fn shows_twin(&self, part: usize) -> bool {
        self.has_twin && part < self.steps.len() && self.view(part) == StageView::Load
    }

    /// Returns true if the step at index `part` asks for the order of two versions that are already drawn.
    pub(crate) fn asks_order(&self, part: usize) -> bool {
        matches!(self.steps.get(part), Some(Step { act: Act::Ask(question), .. })
            if matches!(question.measure, Measure::Relation(..)) && question.script.is_empty())
    }
}
