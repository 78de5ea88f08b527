//! What the list of lessons says about the path through them.

use crate::scene::LessonProgress;

/// The title of the card that opens the editor.
pub const OWN: &str = "Your own lesson";
/// Names the puzzle among the answers of a receipt.
pub const PUZZLE: &str = "The puzzle";
/// A receipt's answer to a puzzle that has changed since.
pub const SOLUTION_GIVEN: &str = "A solution was handed in";

/// Says how much of a path is done.
#[must_use]
pub fn done(done: usize, all: usize) -> String {
    format!("{done} of {all} done")
}

/// Marks the lesson to take next.
#[must_use]
pub fn next(progress: LessonProgress, is_first: bool) -> &'static str {
    if is_first && progress == LessonProgress::New { "Start here" } else { "Up next" }
}

/// Labels the button that opens the next lesson, by its number on the path.
#[must_use]
pub fn go(progress: LessonProgress, number: usize) -> String {
    match progress {
        LessonProgress::Begun(_) => format!("Continue lesson {number}"),
        LessonProgress::New | LessonProgress::Done => format!("Start lesson {number}"),
    }
}

/// Returns the address of the step where the learner left a lesson.
#[must_use]
pub fn resume_address(name: &str, progress: LessonProgress) -> String {
    let step = if let LessonProgress::Begun(step) = progress { step } else { 1 };
    format!("{}&step={step}", super::lesson::address(name))
}
