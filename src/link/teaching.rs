//! The links of lectures, homework and the teacher's tools. Each code is JSON, compressed with [`pack`](super::pack).

/// A link to a lecture, homework or a teacher's tool: the page, and the code with its data. An empty code means no
/// data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TeachingLink {
    pub page: TeachingPage,
    pub code: String,
    /// A part of a lecture or an assignment, counted from 1.
    pub part: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum TeachingPage {
    /// The form in which a teacher creates an assignment.
    Homework,
    /// A student's checklist.
    Assignment,
    /// A story as a problem, for an exercise in class. The code has the story's text and its edition.
    Problem,
    /// The page that shows one student's submitted work.
    HandIn,
    Marks,
    Print,
    Revision,
    /// All of the teacher's tools.
    Teach,
    /// Plays the lecture encoded in the link, or the ready-made lecture if the link has none.
    Lecture,
    /// The form for editing a lecture. The link's code is the number under which this browser stores the
    /// draft.
    Draft,
}

impl TeachingPage {
    pub(crate) fn name(self) -> &'static str {
        self.into()
    }

    /// Writes the link to this page.
    pub(crate) fn link(self, code: &str) -> String {
        if code.is_empty() { self.name().to_owned() } else { format!("{}={code}", self.name()) }
    }
}
