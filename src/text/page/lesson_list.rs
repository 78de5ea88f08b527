//! Labels for the lesson list.

use crate::depiction::LessonProgress;

pub const PUZZLE: &str = "The puzzle";
/// Replaces the puzzle's result in a learner's receipt, if the puzzle has changed since.
pub const SOLUTION_GIVEN: &str = "A solution was submitted";
pub(crate) const GUIDE: &str = "Guide";
pub(crate) const READ_GUIDE: &str = "Read the guide";

pub fn done(done: usize, all: usize) -> String {
    format!("{done} of {all} done")
}

pub fn next(progress: LessonProgress, is_first: bool) -> &'static str {
    if is_first && progress == LessonProgress::New { "Start here" } else { "Up next" }
}

pub(crate) fn go_on(progress: LessonProgress, is_first: bool) -> &'static str {
    match progress {
        LessonProgress::Begun(_) => "Continue your lesson",
        _ if is_first => "Start the first lesson",
        _ => "Start the next lesson",
    }
}

/// Returns the URL fragment of the step where the learner left off.
pub fn resume_address(name: &str, progress: LessonProgress) -> String {
    let step = if let LessonProgress::Begun(step) = progress { step } else { 1 };
    format!("{}&step={step}", super::lesson::address(name))
}

pub(crate) fn length(minutes: u32) -> String {
    format!("about {}", super::lesson::minutes(minutes))
}
