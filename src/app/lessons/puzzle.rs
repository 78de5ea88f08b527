//! A puzzle on the stage: moves are counted, judged and taken back.

use super::board::{Board, Verdict};
use super::open::Part;
use crate::app::{Model, Tone};
use crate::sim::command::Command;
use crate::text::page::lesson as words;

impl Model {
    /// The moves of a puzzle are counted from here.
    pub(super) fn begin_moves(&mut self) {
        let before = self.history.done().len();
        if let Some(open) = &mut self.lessons.open {
            open.board = Some(Board { before, verdict: None, foreseen: None });
        }
        self.lay_out_solution(before);
    }

    /// How many moves were made.
    pub(super) fn moves_made(&self) -> usize {
        let board = self.lessons.open.as_ref().and_then(|open| open.board.as_ref());
        board.map_or(0, |board| self.history.done().len().saturating_sub(board.before))
    }

    /// Whether this may be done here. In a puzzle only some things may, and only so often: who tries
    /// another is told so.
    pub(in crate::app) fn allows(&mut self, command: &Command) -> bool {
        let open = self.lessons.open.as_ref().filter(|_| self.is_in_lesson());
        let Some(Part::Puzzle(puzzle)) = open.map(|open| open.part()) else { return true };
        let before = open.and_then(|open| open.board.as_ref()).map_or(0, |board| board.before);
        let refusal = if !puzzle.allows(command) {
            words::not_allowed(puzzle.allow.iter().map(Into::into))
        } else if self.history.done().len() < before {
            words::BOARD_STAYS.to_owned()
        } else if self.moves_made() >= usize::from(puzzle.moves) {
            words::NO_MOVE_LEFT.to_owned()
        } else {
            return true;
        };
        self.notify(Tone::Warning, refusal);
        false
    }

    /// Whether the last thing that was done may be taken back: the board of a puzzle stays.
    pub(in crate::app) fn may_undo(&self) -> bool {
        let open = self.lessons.open.as_ref().filter(|_| self.is_in_lesson());
        open.is_none_or(|open| open.board.is_none()) || self.moves_made() > 0
    }

    /// Judges the moves. While something is under way the answer counts only if that can't change it.
    pub(super) fn judge_moves(&mut self, is_quiet: bool) {
        let moves = self.moves_made();
        let after = (self.history.current(), self.history.done().len());
        let is_at_edge = self.history.is_at_edge();
        let (Some(open), Some(moment)) = (&self.lessons.open, self.moment()) else { return };
        let (Part::Puzzle(puzzle), Some(board)) = (open.part(), &open.board) else { return };
        let foreseen = board.foreseen.as_ref().filter(|(moves, _)| *moves == after);
        // Who looks back at what they did changes nothing about it.
        let is_settled = board.is_known() && (!is_at_edge || foreseen.is_some() && !is_quiet);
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
        let verdict = match &judgment {
            Some(judgment) if foreseen.as_ref() == Some(judgment) => {
                Some(Verdict::Known(judgment.clone()))
            }
            _ => (moves > 0).then_some(Verdict::Checking),
        };
        let Some(board) = self.lessons.open.as_mut().and_then(|open| open.board.as_mut()) else {
            return;
        };
        board.foreseen = foreseen.map(|foreseen| (after, foreseen));
        board.verdict = verdict;
        if board.is_solved() {
            let solution = self.saved_run();
            if let Some(open) = &mut self.lessons.open {
                open.solution = Some(solution);
            }
        }
    }
}
