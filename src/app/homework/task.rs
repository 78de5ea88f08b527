//! Names a part of an assignment.

use crate::scene::PracticeKind;

/// Something that a student opens from the checklist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Task {
    /// Indexes the assignment's lessons.
    Lesson(usize),
    /// A question, numbered from 1 within its kind.
    Practice(PracticeKind, u8),
}
