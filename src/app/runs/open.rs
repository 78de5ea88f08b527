//! Tells what a link opens.

use crate::depiction::ValueKind;
use crate::link::{Opens, TeachingLink};
use crate::load::{self, FileKind};

/// Gives up the run that is loading.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StopLoading;

/// Returns true if a link opens a lesson, a practice question, a receipt or the list of lessons.
pub fn opens_lessons(text: &str) -> bool {
    load::is_problem_link(text) || load::link_options(text).is_some_and(|it| is_lesson(&it.opens))
}

pub(in crate::app) fn is_lesson(opens: &Opens) -> bool {
    match opens {
        Opens::Run(run) => FileKind::of_json(run) == FileKind::Lesson,
        Opens::Lessons | Opens::Lesson { .. } | Opens::Practice { .. } | Opens::Receipt(_) => true,
        Opens::Teaching(TeachingLink { .. }) => true,
        Opens::Example(_) | Opens::Clocks(_) | Opens::History(_) | Opens::Nothing => false,
    }
}

/// Adds an option to a link, so that its clients write this kind of value. With `None`, returns the link unchanged.
pub(in crate::app) fn with_values(link: String, values: Option<ValueKind>) -> String {
    match values {
        Some(kind) => format!("values={}&{link}", kind.name()),
        None => link,
    }
}
