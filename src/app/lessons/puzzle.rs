//! Counts, restricts and evaluates puzzle moves.

use super::state::board::{Board, PuzzleStatus};
use super::state::open::Part;
use crate::app::{Model, Tone};
use crate::dynamo::value::Value;
use crate::lesson::{Judgment, move_of};
use crate::sim::command::{ClientOp, Command};
use crate::text::page::lesson as words;

impl Model {
    /// Starts counting moves from the current position.
    pub(super) fn begin_moves(&mut self) {
        let before = self.history.done().len();
        if let Some(open) = &mut self.lessons.current.open {
            open.board = Some(Board { before, ..Board::default() });
        }
        self.load_solution(before);
    }

    /// Gives each client the cart that it first puts in the solution, so that a put changes something. The steps'
    /// conditions don't carry over.
    pub(super) fn prepare_drafts(&mut self) {
        let Some(Part::Puzzle(puzzle)) = self.lessons.current.open.as_ref().map(|open| open.part())
        else {
            return;
        };
        for command in puzzle.solution.commands().iter().rev() {
            if let Command::Invoke(request) = command
                && let Some(draft) = self.editor.draft_mut(request.client.0)
            {
                draft.is_conditional = false;
                if let ClientOp::Put { value: Value::Cart(items), .. } = &request.operation {
                    draft.items = items.to_vec();
                }
            }
        }
    }

    pub(in crate::app) fn is_in_puzzle(&self) -> bool {
        self.shown_lesson().is_some_and(|open| open.board.is_some())
    }

    pub(super) fn moves_made(&self) -> usize {
        let board = self.lessons.current.open.as_ref().and_then(|open| open.board.as_ref());
        board.map_or(0, |board| {
            let moves = board.test.as_ref().map_or(&self.history, |test| &test.moves.history);
            moves.done().len().saturating_sub(board.before)
        })
    }

    /// Returns true if the command is allowed, and otherwise tells the user why not. Tasks can limit the kind
    /// of move, and puzzles also limit their number.
    pub(in crate::app) fn allows(&mut self, command: &Command) -> bool {
        if self.must_answer_first() {
            return false;
        }
        let open = self.shown_lesson();
        let Some((open, allow)) = open.and_then(|open| Some((open, open.allowed_moves()?))) else {
            return true;
        };
        let before = open.board.as_ref().map_or(0, |board| board.before);
        let refusal = if !move_of(command).is_some_and(|word| allow.contains(&word)) {
            words::not_allowed(allow.iter().map(Into::into))
        } else if open.test().is_some() {
            words::SOLUTION_SHOWN.to_owned()
        } else if self.history.done().len() < before {
            words::BOARD_STAYS.to_owned()
        } else if matches!(open.part(), Part::Puzzle(puzzle) if self.moves_made() >= usize::from(puzzle.moves))
        {
            words::NO_MOVE_LEFT.to_owned()
        } else {
            return true;
        };
        self.notify(Tone::Warning, refusal);
        false
    }

    /// Returns false if undo would remove part of a puzzle's setup, or of a practice question.
    pub(in crate::app) fn may_undo(&self) -> bool {
        let open = self.shown_lesson();
        open.is_none_or(|open| open.board.is_none() && open.exercise.is_none())
            && !self.awaits_first_answer()
            || self.moves_made() > 0 && open.is_some_and(|open| open.test().is_none())
    }

    /// Evaluates the moves. The verdict is final only if pending events can't change it.
    pub(super) fn judge_moves(&mut self, is_quiet: bool) {
        let moves = self.moves_made();
        let after = (self.history.current(), self.history.done().len());
        let is_at_edge = self.history.is_at_edge();
        let (Some(open), Some(moment)) = (&self.lessons.current.open, self.moment()) else {
            return;
        };
        let (Part::Puzzle(puzzle), Some(board)) = (open.part(), &open.board) else { return };
        let foreseen = board.foreseen.as_ref().filter(|(moves, _)| *moves == after);
        let was_judged = board.is_known() && foreseen.is_some() && moves > 0;
        // Rewinding doesn't change the verdict.
        let is_settled = board.is_known()
            && (!is_at_edge || foreseen.is_some() && !is_quiet && board.is_solved());
        if open.is_shown || is_settled && moves > 0 {
            return;
        }
        let judgment = (moves > 0 && is_at_edge).then(|| puzzle.judge(&moment));
        let foreseen = judgment.as_ref().map(|judgment| match foreseen {
            _ if is_quiet => judgment.clone(),
            Some((_, foreseen)) => foreseen.clone(),
            None => puzzle.foresee(&open.lesson, &moment),
        });
        drop(moment);
        let is_held = self.playback.is_holding();
        let is_waiting =
            !is_quiet && self.history.world().clients().iter().any(|it| !it.pending.is_empty());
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
            _ if was_judged => return,
            _ => (moves > 0).then_some(PuzzleStatus::Checking),
        };
        let Some(board) = self.lessons.current.open.as_mut().and_then(|open| open.board.as_mut())
        else {
            return;
        };
        board.foreseen = foreseen.map(|foreseen| (after, foreseen));
        board.verdict = verdict;
        if board.is_solved() {
            self.keep_solution();
        }
    }

    pub(super) fn keep_solution(&mut self) {
        let solution = self.saved_run();
        if let Some(open) = &mut self.lessons.current.open {
            open.solution = Some(solution);
        }
        self.keep_attempt();
        self.keep_answers();
        self.show_step();
    }
}
