//! Plays a step's script or a puzzle's tests on the stage, and judges the result.

use super::puzzle_test::REST_US;
use super::state::Stretch;
use super::state::board::Board;
use super::state::open::{OpenLesson, Part, ScriptState};
use super::state::puzzle_test::PuzzleTest;
use crate::app::story::insert::changes_nothing;
use crate::app::time_travel::play::JUMP_MAX;
use crate::app::{Model, Playback, Tone};
use crate::lesson::{Act, LessonRun, Step};
use crate::scenario::Script;
use crate::sim::command::Command;
use crate::time::SimTime;

impl Model {
    /// Starts the script of the current lesson part, at the run's latest moment.
    pub(in crate::app) fn perform(&mut self) {
        self.pause();
        self.return_to_step_end();
        if let Some(open) = self.lessons.open_mut() {
            open.predict(&self.history, self.time);
        }
        self.keep_attempt();
        let Some(open) = self.lessons.open_mut() else { return };
        open.plan_hold(&self.history, self.time);
        if let Some(script) = open.script() {
            self.play_script(&script);
        }
    }

    fn play_script(&mut self, script: &Script) {
        let Some(open) = self.lessons.open_mut() else { return };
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

    /// Advances the script to `until`, or to its end if `None`.
    pub(in crate::app) fn perform_until(&mut self, until: Option<SimTime>) {
        let Some(open) = self.lessons.open_mut() else { return };
        let Some(is_over) =
            open.advance(until, &mut self.history, &mut self.time, &mut self.playback)
        else {
            return;
        };
        self.follow_clients();
        if is_over {
            self.end_performance();
        }
    }

    pub(in crate::app) fn skip_ahead(&mut self) {
        if !self.history.is_at_edge() {
            self.jump_to_end();
        }
        let board = self.lessons.open().and_then(|open| open.phase.board());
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
        let Some(open) = self.lessons.open_mut() else { return };
        self.selection.keys = open.lesson.keys(open.at, true);
        open.end_script(&self.history, self.time);
        if open.answers.contains_key(&open.at) {
            self.lessons.keep_answers(&mut self.requests);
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
        let Some(open) = self.lessons.open_mut() else { return };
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
            Part::Step(Step { act: Act::Ask(_), .. }) => {
                open.update_prediction(&self.history, self.time)
            }
            Part::Step(Step { act: Act::You(_), .. }) if is_quiet => {
                open.judge_task(&self.history, self.time, &mut self.selection)
            }
            Part::Puzzle(puzzle) if puzzle.has_tests() => {
                let is_review = open.phase.review().is_some();
                if open.judge_by_tests(&self.history, self.time, is_quiet) {
                    self.keep_solution();
                }
                if is_review {
                    self.begin_offered_test();
                }
            }
            Part::Puzzle(_) => {
                let is_held = self.playback.is_holding();
                if open.judge_moves(&self.history, self.time, is_quiet, is_held) {
                    self.keep_solution();
                }
            }
            _ => return,
        }
        self.lesson_changed();
    }

    fn follow_hold(&mut self) {
        let has_moved = self.lessons.open().is_some_and(|open| open.moves_made(&self.history) > 0);
        let is_midway = has_moved && !self.is_quiet();
        let Some(open) = self.lessons.open_mut() else { return };
        if open.follow_hold(self.time, self.playback.is_paused(), is_midway) {
            self.lesson_changed();
        }
    }

    /// Pauses a puzzle if the learner now has a chance to act, judging by the trace events since `first_event`. One example
    /// is a reply that arrives while copies are still in flight.
    pub(in crate::app) fn hold_at_reply(&mut self, first_event: u32) {
        if super::hold::is_due(self, first_event) {
            self.playback.hold();
        }
    }

    /// Returns the playback speed multiplier at the playhead. Returns `usual` unless a lesson or the "first minute"
    /// introduction is open.
    pub(in crate::app) fn lesson_pace(&mut self, usual: u64) -> u64 {
        if !self.is_in_lesson() && !self.is_in_first_minute() {
            return usual;
        }
        if let Some(pace) = self.lessons.pace.known(&self.history, self.time) {
            return pace;
        }
        let stretch = Stretch::ahead(self, usual);
        self.lesson_changed();
        self.lessons.pace.begin(stretch)
    }

    /// Returns true if the command is allowed, and otherwise tells the user why not.
    pub(in crate::app) fn allows(&mut self, command: &Command) -> bool {
        if self.must_answer_first() {
            return false;
        }
        let refusal = self.shown_lesson().and_then(|open| open.refusal(command, &self.history));
        let Some(refusal) = refusal else { return true };
        self.notify(Tone::Warning, refusal);
        false
    }

    /// Prepares a puzzle's run for the learner's move `command`. Returns true if the caller should apply the command. If
    /// the move only cancels the previous one, undoes the previous move and returns false.
    pub(in crate::app) fn prepare_move(&mut self, command: &Command) -> bool {
        let Some(open) = self.shown_lesson().filter(|open| open.phase.board().is_some()) else {
            return true;
        };
        if open.adjusts_last_move(command, &self.history) && self.history.retract() {
            self.time = self.history.world().now();
            self.lessons.note_move();
            if changes_nothing(command, &self.history) {
                self.playback.continue_in(Playback::Following, false);
                return false;
            }
        }
        if command.request().is_some_and(|it| it.operation.is_read()) {
            self.finish_requests();
        }
        self.finish_recovery();
        true
    }

    /// Skips ahead until the learner's pending requests have their replies. That way, a get's result doesn't depend on how
    /// soon the learner presses Get. Skips nothing while paused, since the learner then wants that exact moment.
    fn finish_requests(&mut self) {
        let is_live = !self.playback.is_paused() && self.history.is_at_edge();
        let Some(own) = self.lessons.awaited_by_get(&self.history).filter(|_| is_live) else {
            return;
        };
        for _ in 0..JUMP_MAX {
            let mut pending =
                self.history.world().clients().iter().flat_map(|it| it.pending.keys());
            if !pending.any(|op| own.contains(op)) || self.awaits_delivery() || !self.history.step()
            {
                break;
            }
        }
        self.time = self.time.max(self.history.world().now());
        self.apply_completed_reads();
    }

    /// Returns false if undo would remove part of a puzzle's setup, or of a practice question.
    pub(in crate::app) fn may_undo(&self) -> bool {
        let open = self.shown_lesson();
        open.is_none_or(|open| open.phase.board().is_none() && open.exercise.is_none())
            && !self.awaits_first_answer()
            || open.is_some_and(|open| open.moves_made(&self.history) > 0 && open.test().is_none())
    }

    fn keep_solution(&mut self) {
        let solution = self.saved_run();
        if let Some(open) = self.lessons.open_mut() {
            open.solution = Some(solution);
        }
        self.keep_attempt();
        self.lessons.keep_answers(&mut self.requests);
        self.show_step();
    }

    /// Starts testing the learner's moves in a puzzle. Returns false if the lesson's card doesn't offer a test.
    pub(super) fn begin_offered_test(&mut self) -> bool {
        let is_offered = self.lessons.open().is_some_and(OpenLesson::offers_test);
        if is_offered {
            self.return_to_step_end();
            self.begin_test();
        }
        is_offered
    }

    fn begin_test(&mut self) {
        let Some(open) = self.lessons.open() else { return };
        let Part::Puzzle(puzzle) = open.part() else { return };
        let Some(board) = open.begun.get(&open.at) else { return };
        let operations = board.operations.clone();
        let moment = open.lesson.moment(&self.history, self.time, &operations);
        let judgment = puzzle.judge(&moment);
        let cases = puzzle.test_cases(&moment);
        drop(moment);
        let copy = self.history.aside();
        let moves = LessonRun {
            history: std::mem::replace(&mut self.history, copy),
            at: self.time,
            operations,
        };
        if let Some(board) = self.lessons.open_mut().and_then(|open| open.phase.board_mut()) {
            board.offers_test = false;
            board.test = Some(Box::new(PuzzleTest::new(moves, judgment, cases)));
        }
        self.play_case();
    }

    fn play_case(&mut self) {
        let Some(PuzzleTest { moves, cases, shown, .. }) = self.lessons.puzzle_test() else {
            return;
        };
        let run = LessonRun {
            history: moves.history.aside(),
            at: moves.at,
            operations: moves.operations.clone(),
        };
        let script = cases[*shown].script.clone();
        self.load_run(run);
        self.lessons.reset_pace();
        self.play_script(&script);
        self.lesson_changed();
    }

    /// Continues a puzzle's test once a script has ended. If the script was a test case, ends that case. If it was the
    /// shown solution, starts the test. Returns false unless the lesson part is a puzzle with tests.
    fn continue_test(&mut self) -> bool {
        let Some(open) = self.lessons.open_mut() else { return false };
        if !matches!(open.part(), Part::Puzzle(puzzle) if puzzle.has_tests()) {
            return false;
        }
        if !open.end_case() {
            self.begin_test();
        }
        self.lesson_changed();
        true
    }

    /// Counts down the pause between two test cases, in real time. Returns true if the next case has begun.
    pub(in crate::app) fn rest_between_cases(&mut self, passed_us: u64) -> bool {
        let test = self.lessons.open_mut().and_then(OpenLesson::test_mut);
        let is_due = test.is_some_and(|test| test.rest(passed_us));
        if is_due {
            self.play_case();
        }
        is_due
    }

    /// Plays the remaining cases of the puzzle's test at once.
    pub(super) fn skip_test(&mut self) {
        for _ in 0..self.lessons.puzzle_test().map_or(0, |test| test.cases.len()) {
            self.rest_between_cases(REST_US);
            self.perform_until(None);
        }
    }

    /// Leaves a puzzle's test, and puts the run with the learner's moves back on the stage. The test is offered again
    /// unless it failed.
    pub(in crate::app) fn return_to_moves(&mut self) {
        if self.is_in_lesson()
            && let Some(moves) = self.lessons.open_mut().and_then(OpenLesson::leave_test)
        {
            self.load_run(moves);
        }
    }
}
