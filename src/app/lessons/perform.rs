//! Plays a step's script on the stage, and judges the result.

use super::state::board::Board;
use super::state::open::{Answered, Part, ScriptState};
use crate::app::time_travel::play::JUMP_MAX;
use crate::app::{Model, Playback};
use crate::lesson::{Act, LessonRun, Step};
use crate::scenario::Script;
use crate::time::SimTime;

impl Model {
    /// Starts the part's script at the live edge.
    pub(in crate::app) fn perform(&mut self) {
        self.pause();
        self.return_to_step_end();
        self.predict();
        self.keep_attempt();
        self.plan_hold();
        if let Some(script) = self.lessons.current.open.as_ref().and_then(|open| open.script()) {
            self.play_script(&script);
        }
    }

    pub(super) fn play_script(&mut self, script: &Script) {
        let Some(open) = &mut self.lessons.current.open else { return };
        let history = &mut self.history;
        let operations = &open.operations;
        let performance = open.lesson.perform(script, history, self.time, operations);
        open.script_state = ScriptState::Plays(Box::new(performance), history.current());
        self.selection.request = None;
        self.playback.mode = Playback::Following;
        self.perform_until(Some(self.time));
    }

    /// Returns true if a lesson script is driving the run.
    pub(in crate::app) fn is_performing(&self) -> bool {
        let open = self.shown_lesson();
        let plays = |branch| branch == self.history.current() && self.history.is_at_edge();
        open.is_some_and(
            |open| matches!(open.script_state, ScriptState::Plays(_, branch) if plays(branch)),
        )
    }

    /// Returns the time of the next event in the running script.
    pub(in crate::app) fn next_performed(&self) -> Option<SimTime> {
        let open = self.lessons.current.open.as_ref()?;
        match &open.script_state {
            ScriptState::Plays(performance, _) => performance
                .next_at(&self.history)
                .into_iter()
                .chain(open.hold.next_after(self.time))
                .min(),
            _ => None,
        }
    }

    /// Advances the script to `until`, or to its end if `None`.
    pub(in crate::app) fn perform_until(&mut self, until: Option<SimTime>) {
        let Some(open) = &mut self.lessons.current.open else { return };
        let ScriptState::Plays(performance, _) = &mut open.script_state else { return };
        let is_over = performance.go_on(&mut self.history, until.unwrap_or(SimTime(u64::MAX)))
            // Stop waiting if no events are left.
            || performance.next_at(&self.history).is_none();
        let now = self.history.world().now().max(performance.now());
        let reached = until.filter(|_| !is_over).unwrap_or(now);
        if open.hold.next_after(self.time) == Some(reached) {
            self.playback.hold();
        }
        self.time = self.time.max(now).max(reached);
        open.operations = performance.operations().to_vec();
        self.follow_clients();
        if is_over {
            self.end_performance();
        }
    }

    pub(in crate::app) fn skip_ahead(&mut self) {
        if !self.history.is_at_edge() {
            self.jump_to_end();
        }
        let board = self.lessons.current.open.as_ref().and_then(|open| open.board.as_ref());
        if self.is_performing() {
            self.perform_until(None);
        } else if board.is_some_and(Board::is_checking) {
            // Skipping ends at the puzzle's next stop, where the learner may have to act.
            for _ in 0..JUMP_MAX {
                let plays = !self.playback.is_paused() && self.playback.hurry.is_none();
                if !plays || self.is_quiet() || !self.step_on() {
                    break;
                }
            }
            if self.playback.is_holding() {
                self.apply_completed_reads();
            } else {
                self.jump_to_end();
            }
        }
        self.skip_test();
    }

    /// Pauses, then records the learner's answer and the actual result.
    fn end_performance(&mut self) {
        self.playback.mode = Playback::Paused;
        if self.continue_test() {
            return;
        }
        let Some(open) = &mut self.lessons.current.open else { return };
        self.selection.keys = open.lesson.keys(open.at, true);
        let history = self.history.aside();
        let operations = open.operations.clone();
        open.described = Some(LessonRun { history, at: self.time, operations });
        let world = self.history.world();
        if let Part::Step(Step { act: Act::Ask(question), .. }) = open.part()
            && let Some(prediction) = &open.prediction
        {
            let moment = open.lesson.moment(&self.history, self.time, &open.operations);
            let said = open.draft.answer(prediction.form, world);
            let was = question.outcome(prediction, &moment);
            open.answers.insert(open.at, Answered { said, was });
        }
        open.judge_detour();
        open.script_state = ScriptState::Over;
        if open.answers.contains_key(&open.at) {
            self.keep_answers();
        }
        self.lesson_changed();
    }

    /// Re-evaluates the current question, task or puzzle if the run has changed.
    pub(in crate::app) fn follow_lesson(&mut self) {
        // This runs on every frame, so it does nothing in the workbench.
        if self.is_in_lesson() {
            self.judge_part();
            self.follow_hold();
        }
    }

    fn judge_part(&mut self) {
        let now = (self.history.current(), self.history.cursor());
        let is_quiet = self.is_quiet();
        let Some(open) = &mut self.lessons.current.open else { return };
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
            Part::Step(Step { act: Act::Ask(_), .. }) => self.update_prediction(),
            Part::Step(Step { act: Act::You(_), .. }) if is_quiet => self.judge_task(),
            Part::Puzzle(puzzle) if puzzle.has_tests() => self.test_moves(is_quiet),
            Part::Puzzle(_) => self.judge_moves(is_quiet),
            _ => return,
        }
        self.lesson_changed();
    }

    /// Checks whether the learner has completed the task. Doesn't advance to the next step.
    fn judge_task(&mut self) {
        let (Some(open), Some(moment)) = (&self.lessons.current.open, self.moment()) else {
            return;
        };
        let Part::Step(Step { act: Act::You(task), .. }) = open.part() else { return };
        let is_done = open.lesson.is_done(task, &moment);
        drop(moment);
        if !is_done {
            let acts = self.history.done().len();
            if let Some(open) = &mut self.lessons.current.open {
                let before = open.begun.get(&open.at).map_or(acts, |run| run.history.done().len());
                open.has_missed = acts > before;
            }
            return;
        }
        if let Some(open) = &mut self.lessons.current.open {
            open.script_state = ScriptState::Over;
            self.selection.keys = open.lesson.keys(open.at, true);
        }
    }
}
