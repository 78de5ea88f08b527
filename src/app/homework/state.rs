//! The state of the pages for setting, doing, marking and printing homework.

use super::form::Drafts;
use super::problem::OpenProblem;
use super::watched::WatchedRuns;
use crate::homework::assignment::Assignment;
use crate::homework::gradebook::{Choices, Gradebook};
use crate::homework::library::Library;
use crate::homework::marking::Marking;
use crate::homework::statement::StatedSetup;
use crate::homework::work::{Binder, HandIn};
use crate::link::TeachingPage;
use std::rc::Rc;

#[derive(Debug, Default)]
pub(crate) struct Homework {
    /// The open homework page. It stays set while a student is in one of the assignment's lessons, or in the workbench.
    pub page: Option<TeachingPage>,
    /// The assignment that a teacher is creating or printing, or that a student is working on.
    pub(super) assignment: Assignment,
    pub(super) drafts: Drafts,
    pub library: Library,
    pub(super) binder: Binder,
    pub(super) marking: Marking,
    pub(super) grading: Option<Grading>,
    /// The name and the bytes of the gradebook's file, from which a reload reads it again.
    pub(super) gradebook_file: Option<(String, Vec<u8>)>,
    /// The hand-in that was opened as a link.
    pub(super) received: Option<HandIn>,
    pub(super) paper: Paper,
    /// The teacher's story that a student is answering.
    pub(super) problem: Option<OpenProblem>,
    pub(in crate::app) watched: WatchedRuns,
}

/// The gradebook that the teacher supplied, and what the teacher picked in it.
#[derive(Debug)]
pub(crate) struct Grading {
    pub file: String,
    pub gradebook: Gradebook,
    pub column: Option<usize>,
    pub choices: Choices,
}

impl Grading {
    pub(super) fn new(file: String, gradebook: Gradebook) -> Self {
        Self { file, gradebook, column: None, choices: Choices::default() }
    }

    /// Picks a column. The choices were made for the previous one, so they start over.
    pub(super) fn choose_column(&mut self, column: Option<usize>) {
        (self.column, self.choices) = (column, Choices::default());
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Sheet {
    #[default]
    A,
    B,
    Key,
}

#[derive(Debug, Default)]
pub(crate) struct Paper {
    /// The lessons and kinds of practice drawn so far.
    pub parts: Vec<PaperPart>,
    pub shown: Sheet,
}

#[derive(Debug, Default)]
pub(crate) struct PaperPart {
    pub title: String,
    /// The questions of versions A and B.
    pub versions: [Vec<PaperQuestion>; 2],
}

#[derive(Clone, Debug, Default)]
pub(crate) struct PaperQuestion {
    /// The text that says what has happened since the previous question.
    pub story: String,
    /// The lines of a problem's statement that are new since the previous question.
    pub given: Vec<String>,
    /// The setup of the problem that this question begins.
    pub setup: StatedSetup,
    pub asks: Rc<str>,
    /// An SVG document.
    pub picture: Rc<str>,
    /// The answers to choose from. Empty unless the question is multiple choice.
    pub options: Vec<Rc<str>>,
    /// The text that says what to write as the answer, if there are no options.
    pub blank: &'static str,
    /// Whether students answer in their own words.
    pub is_open: bool,
    pub answer: Rc<str>,
    pub working: Rc<str>,
}
