//! Advances a part's script, and records how a step ended.

use super::state::open::{Answered, OpenLesson, Part, ScriptState};
use super::state::phase::Phase;
use crate::app::document::Playhead;
use crate::app::document::{Document, Edit};
use crate::app::state::playback::PlaybackState;
use crate::lesson::{Act, NarratedStep};
use crate::projection::Selection;
use crate::sim::history::History;
use crate::time::SimTime;

impl OpenLesson {
    /// Advances the script to `until`, or to its end if `None`. Returns whether the script is over, or `None` if no
    /// script is playing.
    pub(super) fn advance(
        &mut self,
        until: Option<SimTime>,
        document: &mut Document,
        playback: &mut PlaybackState,
    ) -> Option<bool> {
        let ScriptState::Plays(performance, _) = &mut self.script_state else { return None };
        document.apply(Edit::Perform(performance, until.unwrap_or(SimTime(u64::MAX)))).ok()?;
        let history = document.history();
        let is_over = performance.is_over()
            // Stop waiting if no events are left.
            || performance.next_at(history).is_none();
        let now = history.world().now().max(performance.now());
        let reached = until.filter(|_| !is_over).unwrap_or(now);
        if self.hold.next_after(document.time()) == Some(reached) {
            playback.hold();
        }
        Playhead { document, playback }.rest_until(now.max(reached));
        self.operations = performance.operations().to_vec();
        Some(is_over)
    }

    /// Marks the step's script as over. If the step asks a question, records the learner's answer and the actual result.
    pub(super) fn end_script(&mut self, history: &History, time: SimTime) {
        self.described = Some(self.snapshot(history, time));
        if let Part::Step(NarratedStep { act: Act::Ask(question), .. }) = self.part()
            && let Some(quiz) = self.phase.quiz()
        {
            let said = quiz.said(history.world());
            let was = question.outcome(&quiz.prediction, &self.moment(history, time));
            self.answers.insert(self.at, Answered { said, was });
        }
        self.has_new_answer = self.answers.contains_key(&self.at);
        self.judge_detour();
        self.script_state = ScriptState::Over;
    }

    /// Checks whether the learner has completed the task. Doesn't advance to the next step.
    pub(super) fn judge_task(
        &mut self,
        history: &History,
        time: SimTime,
        selection: &mut Selection,
    ) {
        let Part::Step(NarratedStep { act: Act::You(task), .. }) = self.part() else { return };
        if self.lesson.is_done(task, &self.moment(history, time)) {
            self.script_state = ScriptState::Over;
            selection.keys = self.lesson.keys(self.at, true);
        } else if let Phase::Task { has_missed, .. } = &mut self.phase {
            let acts = history.done().len();
            *has_missed =
                self.begun.get(&self.at).is_some_and(|run| acts > run.history.done().len());
        }
    }
}
