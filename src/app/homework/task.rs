//! Names a part of an assignment.

use crate::depiction::PracticeKind;

/// A lesson or a practice question that a student opens from an assignment's checklist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Task {
    /// A lesson, by its index among the assignment's lessons.
    Lesson(usize),
    /// A question, numbered from 1 within its kind.
    Practice(PracticeKind, u8),
}
