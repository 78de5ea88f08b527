//! Plays a step's script or a puzzle's tests on the stage.

use super::puzzle::REST_US;
use super::state::Board;
use super::state::Stretch;
use super::state::open::{OpenLesson, Part, ScriptState};
use super::state::puzzle_test::PuzzleTest;
use crate::app::Playback;
use crate::app::document::{Document, Edit};
use crate::app::story::insert::changes_nothing;
use crate::app::time_travel::play::{JUMP_MAX, RunPlayer};
use crate::lesson::LessonRun;
use crate::scenario::{Performance, Script};
use crate::sim::command::Command;
use crate::time::SimTime;
use std::rc::Rc;

impl RunPlayer<'_> {
    pub(super) fn play_script(&mut self, script: &Script) {
        self.document.edit(Edit::LeaveFuture, self.outbox);
        let Some(open) = self.mode.lesson_mut() else { return };
        let (history, scenario) = (self.document.history(), open.lesson.scenario());
        let performance =
            Performance::at_edge(script, scenario, history, self.document.time(), &open.operations);
        open.script_state = ScriptState::Plays(Box::new(performance), history.current());
        self.selection.request = None;
        self.playback.mode = Playback::Following;
        self.perform_until(Some(self.document.time()));
    }

    /// Advances the script to `until`, or to its end if `None`.
    pub(in crate::app) fn perform_until(&mut self, until: Option<SimTime>) {
        let Some(open) = self.mode.lesson_mut() else { return };
        let Some(is_over) = open.advance(until, self.document, self.playback) else {
            return;
        };
        self.editor.follow_clients(self.document.world(), self.selection);
        if is_over {
            self.end_performance();
        }
    }

    pub(in crate::app) fn skip_ahead(&mut self) {
        if !self.document.history().is_at_edge() {
            self.jump_to_end();
        }
        let board = self.mode.lesson().and_then(|open| open.phase.board());
        if self.motion().is_performing() {
            self.perform_until(None);
        } else if board.is_some_and(Board::is_checking) {
            // Skipping ends at the puzzle's next stop, where the learner may have to act.
            for _ in 0..JUMP_MAX {
                let plays = !self.playback.is_paused() && self.playback.hurry.is_none();
                if !plays || self.motion().is_quiet() || !self.step_on() {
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
        let Some(open) = self.mode.lesson_mut() else { return };
        self.selection.keys = open.lesson.keys(open.at, true);
        open.end_script(self.document.history(), self.document.time());
        self.caches.lesson_changed();
    }

    /// Pauses a puzzle if the learner now has a chance to act, judging by the trace events since `first_event`. One example
    /// is a reply that arrives while copies are still in flight.
    pub(in crate::app) fn hold_at_reply(&mut self, first_event: u32) {
        if super::hold::is_due(&self.motion(), first_event) {
            self.playback.hold();
        }
    }

    /// Returns the playback speed multiplier at the playhead. Returns `usual` unless a lesson or the "first minute"
    /// introduction is open.
    pub(in crate::app) fn lesson_pace(&mut self, usual: u64) -> u64 {
        if !self.mode.is_lesson() && !self.mode.is_first_minute() {
            return usual;
        }
        if let Some(pace) = self.playback.pace.known(self.document.history(), self.document.time())
        {
            return pace;
        }
        let stretch = Stretch::ahead(&self.motion(), usual);
        self.caches.lesson_changed();
        self.playback.pace.begin(stretch)
    }

    /// Prepares a puzzle's run for the learner's move `command`. Returns true if the caller should apply the command. If
    /// the move only cancels the previous one, undoes the previous move and returns false.
    pub(in crate::app) fn prepare_move(&mut self, command: &Command) -> bool {
        let Some(open) = self.mode.lesson().filter(|open| open.phase.board().is_some()) else {
            return true;
        };
        if open.adjusts_last_move(command, self.document.history())
            && self.document.edit(Edit::Retract, self.outbox)
        {
            let cursor = self.document.history().cursor();
            self.playhead().seek_cursor(cursor);
            self.mode.note_move();
            if changes_nothing(command, self.document.history()) {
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
        let is_live = !self.playback.is_paused() && self.document.history().is_at_edge();
        if !is_live {
            return;
        }
        let Some(own) = self.mode.awaited_by_get(self.document.history()) else { return };
        for _ in 0..JUMP_MAX {
            let mut pending =
                self.document.world().clients().iter().flat_map(|it| it.pending.keys());
            if !pending.any(|op| own.contains(op))
                || self.motion().awaits_delivery()
                || !self.playhead().step()
            {
                break;
            }
        }
        self.apply_completed_reads();
    }

    pub(super) fn begin_test(&mut self) {
        let Some(open) = self.mode.lesson() else { return };
        let Part::Puzzle(puzzle) = open.part() else { return };
        let Some(board) = open.begun.get(&open.at) else { return };
        let operations = board.operations.clone();
        let moment = open.lesson.moment(self.document.history(), self.document.time(), &operations);
        let judgment = puzzle.judge(&moment);
        let cases = puzzle.test_cases(&moment);
        drop(moment);
        let at = self.document.time();
        let copy =
            Document::new(Rc::clone(self.document.header()), self.document.history().aside(), at);
        let history = std::mem::replace(self.document, copy).into_history();
        let moves = LessonRun { history, at, operations };
        if let Some(board) = self.mode.lesson_mut().and_then(|open| open.phase.board_mut()) {
            board.offers_test = false;
            board.test = Some(Box::new(PuzzleTest::new(moves, judgment, cases)));
        }
        self.play_case();
    }

    fn play_case(&mut self) {
        let Some(PuzzleTest { moves, cases, shown, .. }) = self.mode.puzzle_test() else {
            return;
        };
        let run = LessonRun {
            history: moves.history.aside(),
            at: moves.at,
            operations: moves.operations.clone(),
        };
        let script = cases[*shown].script.clone();
        self.load_run(run);
        self.playback.pace.reset();
        self.play_script(&script);
        self.caches.lesson_changed();
    }

    /// Continues a puzzle's test once a script has ended. If the script was a test case, ends that case. If it was the
    /// shown solution, starts the test. Returns false unless the lesson part is a puzzle with tests.
    fn continue_test(&mut self) -> bool {
        let Some(open) = self.mode.lesson_mut() else { return false };
        if !matches!(open.part(), Part::Puzzle(puzzle) if puzzle.has_tests()) {
            return false;
        }
        if !open.end_case() {
            self.begin_test();
        }
        self.caches.lesson_changed();
        true
    }

    /// Counts down the pause between two test cases, in real time. Returns true if the next case has begun.
    pub(in crate::app) fn rest_between_cases(&mut self, passed_us: u64) -> bool {
        let test = self.mode.lesson_mut().and_then(OpenLesson::test_mut);
        let is_due = test.is_some_and(|test| test.rest(passed_us));
        if is_due {
            self.play_case();
        }
        is_due
    }

    /// Plays the remaining cases of the puzzle's test at once.
    pub(super) fn skip_test(&mut self) {
        for _ in 0..self.mode.puzzle_test().map_or(0, |test| test.cases.len()) {
            self.rest_between_cases(REST_US);
            self.perform_until(None);
        }
    }
}
