//! Counts, restricts and evaluates puzzle moves, and follows a puzzle's tests.

use super::state::PuzzleStatus;
use super::state::open::ScriptState;
use super::state::open::{OpenLesson, Part};
use super::state::phase::Phase;
use super::state::puzzle_test::TestPhase;
use crate::lesson::LessonRun;
use crate::lesson::{Judgment, Rule, move_of};
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::text::page::lesson as words;
use crate::time::SimTime;

impl OpenLesson {
    pub(super) fn moves_made(&self, history: &History) -> usize {
        self.phase.board().map_or(0, |board| {
            let moves = board.test.as_ref().map_or(history, |test| &test.moves.history);
            moves.done().len().saturating_sub(board.before)
        })
    }

    /// Returns true if the command changes the same setting or clock as the learner's last puzzle move. It then replaces
    /// that move.
    pub(super) fn adjusts_last_move(&self, command: &Command, history: &History) -> bool {
        let is_own_last =
            self.moves_made(history) > 0 && history.done().len() == history.commands().len();
        let Some(last) = history.last_done().filter(|_| is_own_last) else { return false };
        match (&*last.command, command) {
            (Command::Set(earlier), Command::Set(new)) => {
                let before = history.world_at(last.after);
                Rule::changed(&before.cluster().policy, earlier) == Rule::changed(earlier, new)
            }
            (Command::Skew(earlier, _), Command::Skew(clock, _)) => earlier == clock,
            _ => false,
        }
    }

    /// Returns the message that tells the learner why `command` isn't allowed, or `None` if it is. Tasks and puzzles can
    /// limit the kinds of move, and puzzles also limit the number of moves.
    pub(in crate::app) fn refusal(&self, command: &Command, history: &History) -> Option<String> {
        let allow = self.allowed_moves()?;
        let before = self.phase.board().map_or(0, |board| board.before);
        let refusal = if !move_of(command).is_some_and(|word| allow.contains(&word)) {
            words::not_allowed(allow.iter().map(Into::into))
        } else if self.test().is_some() {
            words::SOLUTION_SHOWN.to_owned()
        } else if history.done().len() < before {
            words::BOARD_STAYS.to_owned()
        } else if matches!(self.part(), Part::Puzzle(puzzle) if self.moves_made(history) >= usize::from(puzzle.moves))
            && !self.adjusts_last_move(command, history)
        {
            words::NO_MOVE_LEFT.to_owned()
        } else {
            return None;
        };
        Some(refusal)
    }

    /// Evaluates the learner's puzzle moves. The verdict is final only if pending events can't change it. Returns true if
    /// this call newly finds the puzzle solved.
    pub(super) fn judge_moves(
        &mut self,
        history: &History,
        time: SimTime,
        is_quiet: bool,
        is_held: bool,
    ) -> bool {
        let moves = self.moves_made(history);
        let after = (history.current(), history.done().len());
        let is_at_edge = history.is_at_edge();
        let moment = self.moment(history, time);
        let (Part::Puzzle(puzzle), Some(board)) = (self.part(), self.phase.board()) else {
            return false;
        };
        let foreseen = board.foreseen.as_ref().filter(|(moves, _)| *moves == after);
        let was_judged = board.is_known() && foreseen.is_some() && moves > 0;
        // Rewinding doesn't change the verdict.
        let is_settled = board.is_known()
            && (!is_at_edge || foreseen.is_some() && !is_quiet && board.is_solved());
        if self.phase.is_shown() || is_settled && moves > 0 {
            return false;
        }
        let judgment = (moves > 0 && is_at_edge).then(|| puzzle.judge(&moment));
        let foreseen = judgment.as_ref().map(|judgment| match foreseen {
            _ if is_quiet => judgment.clone(),
            Some((_, foreseen)) => foreseen.clone(),
            None => puzzle.foresee(&self.lesson, &moment),
        });
        drop(moment);
        let is_waiting =
            !is_quiet && history.world().clients().iter().any(|it| !it.pending.is_empty());
        // Held at a reply, the reason may still change, but "not yet" stays true.
        let agree = |now: &Judgment, later: &Judgment| {
            // A mistake describes the picture, which a request under way is about to change.
            let is_early = is_waiting && now.still.first().is_some_and(|it| it.is_mistake);
            now == later && !is_early || is_held && !now.is_solved && !later.is_solved
        };
        let verdict = match (&judgment, &foreseen) {
            (Some(judgment), Some(later)) if agree(judgment, later) => {
                Some(PuzzleStatus::Known(judgment.clone()))
            }
            _ if was_judged => return false,
            _ => (moves > 0).then_some(PuzzleStatus::Checking),
        };
        let Some(board) = self.phase.board_mut() else {
            return false;
        };
        board.foreseen = foreseen.map(|foreseen| (after, foreseen));
        board.verdict = verdict;
        board.is_solved()
    }
}

/// How long a puzzle shows one test case's result before the next case begins, in real time.
pub(super) const REST_US: u64 = 1_500_000;

impl OpenLesson {
    /// Judges the learner's new moves once the cluster is idle, and offers to play the puzzle's test on them. Returns true
    /// if they solve the puzzle. A correct solution counts at once. A wrong one is reported only when the test plays.
    pub(super) fn judge_by_tests(
        &mut self,
        history: &History,
        time: SimTime,
        is_quiet: bool,
    ) -> bool {
        let moves = self.moves_made(history);
        let after = (history.current(), history.done().len());
        let (Part::Puzzle(puzzle), Some(board)) = (self.part(), self.phase.board()) else {
            return false;
        };
        if board.test.is_some() || board.tested == Some(after) {
            return false;
        }
        let is_ready = moves > 0 && is_quiet;
        let judgment = is_ready.then(|| puzzle.judge(&self.moment(history, time)));
        let Some(board) = self.phase.board_mut() else { return false };
        board.verdict = match judgment.filter(|it| it.is_solved) {
            Some(solved) => Some(PuzzleStatus::Known(solved)),
            None => (moves > 0).then_some(PuzzleStatus::Checking),
        };
        board.tested = is_ready.then_some(after);
        board.offers_test = is_ready;
        board.is_solved()
    }

    pub(super) fn offers_test(&self) -> bool {
        self.phase.board().is_some_and(|board| board.offers_test)
    }

    /// Ends the current test case of the puzzle. Then starts the pause before the next case, or gives the verdict after the
    /// last one. Returns false if no test has begun.
    pub(super) fn end_case(&mut self) -> bool {
        self.script_state = ScriptState::Ready;
        let Phase::Puzzle { board, is_shown, .. } = &mut self.phase else { return false };
        let Some(test) = &mut board.test else { return false };
        if test.shown < test.last {
            test.phase = TestPhase::Rests { left_us: REST_US };
        } else if *is_shown {
            test.phase = TestPhase::Over;
            self.script_state = ScriptState::Over;
        } else {
            test.phase = TestPhase::Over;
            board.verdict = Some(PuzzleStatus::Known(test.judgment.clone()));
        }
        true
    }

    /// Ends the puzzle's test, and returns the run with the learner's own moves.
    pub(in crate::app) fn leave_test(&mut self) -> Option<LessonRun> {
        let Phase::Puzzle { board, is_shown: false, .. } = &mut self.phase else { return None };
        let test = board.test.take()?;
        board.offers_test = !test.has_failed();
        self.script_state = ScriptState::Ready;
        self.judged = None;
        Some(test.moves)
    }
}
