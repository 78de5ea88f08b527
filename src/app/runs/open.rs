//! Tells what a link opens.

use super::hand_written::{is_story_link, read_link};
use crate::app::FileKind;
use crate::link::{Opens, TeachingLink};

/// Gives up the run that is loading.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StopLoading;

/// Returns true if a link opens a lesson, a practice question, a receipt or the list of lessons.
pub fn opens_lessons(text: &str) -> bool {
    !is_story_link(text) && read_link(text).is_ok_and(|read| is_lesson(&read.link.opens))
}

pub(in crate::app) fn is_lesson(opens: &Opens) -> bool {
    match opens {
        Opens::Run(run) => FileKind::of(run) == FileKind::Lesson,
        Opens::Lessons | Opens::Lesson { .. } | Opens::Practice { .. } | Opens::Receipt(_) => true,
        Opens::Teaching(TeachingLink { .. }) => true,
        Opens::Example(_) | Opens::Clocks(_) | Opens::History(_) | Opens::Nothing => false,
    }
}
