//! Judges the learner's answers and moves, and has them stored.

use crate::app::lessons::state::open::{OpenLesson, Part, ScriptState};
use crate::app::lessons::step::Tutor;
use crate::lesson::{Act, NarratedStep};

impl Tutor<'_> {
    /// Starts the script of the current lesson part, at the run's latest moment.
    pub(in crate::app) fn perform(&mut self) {
        self.run.playback.pause();
        self.return_to_step_end();
        if let Some(open) = self.run.mode.lesson_mut() {
            open.predict(self.run.document.history(), self.run.document.time());
        }
        let Some(open) = self.run.mode.lesson_mut() else { return };
        self.homework.keep_attempt(open, self.run.document.world(), &mut self.outbox.requests);
        open.plan_hold(self.run.document.history(), self.run.document.time());
        if let Some(script) = open.script() {
            self.player().play_script(&script);
        }
    }

    /// Re-evaluates the current question, task or puzzle if the run has changed.
    pub(in crate::app) fn follow_lesson(&mut self) {
        // This runs on every frame, so it does nothing in the workbench.
        let Some(open) = self.run.mode.lesson_mut() else { return };
        if std::mem::take(&mut open.has_new_answer) {
            self.lessons.keep_answers(open, &mut self.outbox.requests);
        }
        self.judge_part();
        self.follow_hold();
    }

    fn judge_part(&mut self) {
        let now = (self.run.document.history().current(), self.run.document.history().cursor());
        let is_quiet = self.run.motion().is_quiet();
        let Some(open) = self.run.mode.lesson_mut() else { return };
        match open.script_state {
            // Branching abandons the script.
            ScriptState::Plays(_, branch) if branch != now.0 => {
                open.script_state = ScriptState::Ready
            }
            ScriptState::Plays(..) | ScriptState::Over => return,
            _ if open.judged == Some((now, is_quiet)) => return,
            _ => {}
        }
        open.judged = Some((now, is_quiet));
        match open.part() {
            Part::Step(NarratedStep { act: Act::Ask(_), .. }) => {
                open.update_prediction(self.run.document.history(), self.run.document.time())
            }
            Part::Step(NarratedStep { act: Act::You(_), .. }) if is_quiet => open.judge_task(
                self.run.document.history(),
                self.run.document.time(),
                &mut self.run.selection,
            ),
            Part::Puzzle(puzzle) if puzzle.has_tests() => {
                let is_review = open.phase.review().is_some();
                if open.judge_by_tests(
                    self.run.document.history(),
                    self.run.document.time(),
                    is_quiet,
                ) {
                    self.keep_solution();
                }
                if is_review {
                    self.begin_offered_test();
                }
            }
            Part::Puzzle(_) => {
                let is_held = self.run.playback.is_holding();
                if open.judge_moves(
                    self.run.document.history(),
                    self.run.document.time(),
                    is_quiet,
                    is_held,
                ) {
                    self.keep_solution();
                }
            }
            _ => return,
        }
        self.run.caches.lesson_changed();
    }

    fn follow_hold(&mut self) {
        let has_moved = self
            .run
            .mode
            .lesson()
            .is_some_and(|open| open.moves_made(self.run.document.history()) > 0);
        let is_midway = has_moved && !self.run.motion().is_quiet();
        let Some(open) = self.run.mode.lesson_mut() else { return };
        if open.follow_hold(self.run.document.time(), self.run.playback.is_paused(), is_midway) {
            self.run.caches.lesson_changed();
        }
    }

    fn keep_solution(&mut self) {
        let solution = self.run.saved_run();
        let Some(open) = self.run.mode.lesson_mut() else { return };
        open.solution = Some(solution);
        self.homework.keep_attempt(open, self.run.document.world(), &mut self.outbox.requests);
        self.lessons.keep_answers(open, &mut self.outbox.requests);
        self.show_step();
    }

    /// Starts testing the learner's moves in a puzzle. Returns false if the lesson's card doesn't offer a test.
    pub(super) fn begin_offered_test(&mut self) -> bool {
        let is_offered = self.run.mode.lesson().is_some_and(OpenLesson::offers_test);
        if is_offered {
            self.return_to_step_end();
            self.player().begin_test();
        }
        is_offered
    }
}
