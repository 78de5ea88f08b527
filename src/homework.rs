//! Assignments, students' work and its marks. The page and the program share this, and it holds no page state.

pub(crate) mod answer;
pub(crate) mod answer_key;
pub(crate) mod assignment;
mod clock_fields;
pub(crate) mod entry;
pub(crate) mod gradebook;
pub(crate) mod inbox;
pub(crate) mod library;
pub(crate) mod marking;
pub(crate) mod practice;
pub(crate) mod problem;
pub(crate) mod receipt;
pub(crate) mod revisions;
mod roster;
mod sheet;
pub(crate) mod spoken;
pub(crate) mod work;

pub(crate) use assignment::Assignment;
pub(crate) use library::Library;

use crate::scene::PracticeKind;
use crate::text::page;
use practice::Exercise;

/// Returns a student's practice question and its lesson file, with a title that doesn't show the seed.
pub(crate) fn exercise(kind: PracticeKind, student: &str, number: u8) -> (Exercise, String) {
    let seed = work::seed(student, kind, number);
    let (exercise, file) = Exercise::generate(kind, seed);
    let title = page::practice::title(kind, seed);
    (exercise, file.replace(&title, &page::homework::question_title(kind, number)))
}
