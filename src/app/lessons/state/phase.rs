//! The kind of lesson part that is open, and the state specific to that kind.

use super::Board;
use crate::depiction::LessonReview;
use crate::homework::answer::AnswerDraft;
use crate::lesson::{Answer, Prediction};
use crate::sim::world::World;

#[derive(Debug)]
pub(in crate::app) enum Phase {
    /// A step that only shows text or plays its script, and asks nothing of the learner.
    Story,
    Question(Box<Quiz>),
    Task {
        is_shown: bool,
        /// Whether the learner acted without completing the task.
        has_missed: bool,
    },
    Puzzle {
        board: Box<Board>,
        is_shown: bool,
        /// The summary of the receipt under review, shown while its puzzle solution replays.
        review: Option<LessonReview>,
    },
    /// The summary of a learner's saved answers, in a lesson without a puzzle.
    Review(LessonReview),
    /// The end of a lesson, while the page shows the course's summary.
    Recap,
    End,
}

/// A question's possible answers, and what the learner or the class has entered.
#[derive(Debug)]
pub(in crate::app) struct Quiz {
    pub prediction: Prediction,
    /// Whether `prediction` was computed from the lesson step's own run, unchanged by the learner. If so, moving through
    /// time doesn't require a new prediction.
    pub is_as_described: bool,
    pub draft: AnswerDraft,
    /// Audience votes per option.
    pub hands: Vec<u32>,
}

impl Quiz {
    pub fn said(&self, world: &World) -> Option<Answer> {
        self.draft.answer(self.prediction.form, world)
    }

    pub fn is_answered(&self) -> bool {
        self.draft.is_given(Some(&self.prediction))
    }
}

impl Phase {
    pub fn quiz(&self) -> Option<&Quiz> {
        if let Self::Question(quiz) = self { Some(quiz) } else { None }
    }

    pub fn prediction(&self) -> Option<&Prediction> {
        self.quiz().map(|quiz| &quiz.prediction)
    }

    pub fn board(&self) -> Option<&Board> {
        if let Self::Puzzle { board, .. } = self { Some(board) } else { None }
    }

    pub fn board_mut(&mut self) -> Option<&mut Board> {
        if let Self::Puzzle { board, .. } = self { Some(board) } else { None }
    }

    pub fn review(&self) -> Option<&LessonReview> {
        match self {
            Self::Puzzle { review, .. } => review.as_ref(),
            Self::Review(review) => Some(review),
            _ => None,
        }
    }

    pub fn has_recap(&self) -> bool {
        matches!(self, Self::Recap)
    }

    /// Returns true if the learner asked to see the solution.
    pub fn is_shown(&self) -> bool {
        matches!(self, Self::Task { is_shown: true, .. } | Self::Puzzle { is_shown: true, .. })
    }

    /// Opens the question. If it's already open, replaces its prediction and keeps what the learner has entered.
    pub fn ask(&mut self, prediction: Prediction, is_as_described: bool) {
        if let Self::Question(quiz) = self {
            quiz.prediction = prediction;
            quiz.is_as_described = is_as_described;
        } else {
            let quiz = Quiz {
                prediction,
                is_as_described,
                draft: AnswerDraft::default(),
                hands: Vec::new(),
            };
            *self = Self::Question(Box::new(quiz));
        }
    }

    pub fn show_solution(&mut self) {
        match self {
            Self::Task { is_shown, .. } => *is_shown = true,
            Self::Puzzle { board, is_shown, .. } => {
                *is_shown = true;
                **board = Board { before: board.before, ..Board::default() };
            }
            _ => {}
        }
    }

    pub fn show_review(&mut self, summary: LessonReview) {
        match self {
            Self::Puzzle { review, .. } => *review = Some(summary),
            _ => *self = Self::Review(summary),
        }
    }
}
