//! Tracks a learner's off-script moves. They can change a step's result so that its text no longer fits.

use super::state::open::{Detour, OpenLesson, Part, ScriptState};
use crate::lesson::{Act, NarratedStep};

impl OpenLesson {
    /// Records whether the learner's own actions changed the result of the lesson script that just played. It compares with
    /// the lesson's unchanged run.
    pub(super) fn judge_detour(&mut self) {
        let (Some(detour), ScriptState::Plays(performance, _)) = (self.detour, &self.script_state)
        else {
            return;
        };
        let has_other_answer = || {
            let Part::Step(NarratedStep { act: Act::Ask(question), .. }) = self.part() else {
                return false;
            };
            let own = self.lesson.begin(self.at);
            let own = self.lesson.predict(question, &own.moment(&self.lesson));
            self.answers.get(&self.at).is_some_and(|answered| answered.was != *own.right())
        };
        let changes_result =
            !performance.checked().iter().all(|it| it.finding.held) || has_other_answer();
        self.detour = Some(Detour { changes_result, ..detour });
    }

    /// Ends the detour (the learner's own actions, off the lesson's script). Also drops the snapshots that include those
    /// actions, so that a restarted step plays as the lesson wrote it.
    pub(super) fn end_detour(&mut self) {
        if let Some(detour) = self.detour.take() {
            self.begun.retain(|at, _| *at <= detour.began_in);
        }
    }

    pub(super) fn is_off_script(&self) -> bool {
        self.detour.is_some_and(|detour| detour.changes_result)
    }
}
