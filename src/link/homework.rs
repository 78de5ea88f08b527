//! The links of homework. Each code is JSON, compressed with [`pack`](super::pack).

/// A page of homework, with its code. An empty code means none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct HomeworkLink {
    pub page: HomeworkPage,
    pub code: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum HomeworkPage {
    /// The form that sets an assignment.
    Homework,
    /// A student's checklist.
    Assignment,
    /// One student's work, on the marking page.
    HandIn,
    Marks,
    Print,
    Revision,
}

impl HomeworkPage {
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Writes the link to this page.
    pub fn link(self, code: &str) -> String {
        if code.is_empty() { self.name().to_owned() } else { format!("{}={code}", self.name()) }
    }
}
