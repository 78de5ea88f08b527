//! What a reader found in one input.

use super::{Cause, Content, Submission};
use std::ops::{Deref, DerefMut};

/// The submissions found in one input, always at least one. Readers can add and relabel submissions, but can't remove
/// any.
#[must_use]
pub(super) struct Found(Vec<Submission>);

impl Found {
    pub fn unread(file: &str, cause: Cause) -> Self {
        Submission::new(file, Content::Unread(cause)).into()
    }

    /// Calls `read` on every part of a file and collects the submissions. A file without parts gives one submission
    /// that says it's empty.
    pub fn each<Part>(
        file: &str,
        parts: impl IntoIterator<Item = Part>,
        mut read: impl FnMut(Part) -> Self,
    ) -> Self {
        let mut all = Vec::new();
        for part in parts {
            all.append(&mut read(part).0);
        }
        if all.is_empty() { Self::unread(file, Cause::Empty) } else { Self(all) }
    }

    pub fn add(&mut self, mut more: Self) {
        self.0.append(&mut more.0);
    }

    pub fn works(&self) -> usize {
        self.iter().filter(|it| it.content.is_work()).count()
    }

    /// Marks the submissions that match `is_extra` as side files, which get no row in the table of marks. At least one
    /// submission keeps its row.
    pub fn set_aside(&mut self, is_extra: impl Fn(&Submission) -> bool) {
        let mut rows = self.iter().filter(|it| it.content != Content::SideFile).count();
        for submission in self.iter_mut().rev() {
            if rows > 1 && submission.content != Content::SideFile && is_extra(submission) {
                submission.content = Content::SideFile;
                rows -= 1;
            }
        }
    }

    pub fn into_vec(self) -> Vec<Submission> {
        self.0
    }
}

impl From<Submission> for Found {
    fn from(submission: Submission) -> Self {
        Self(vec![submission])
    }
}

impl Deref for Found {
    type Target = [Submission];

    fn deref(&self) -> &[Submission] {
        &self.0
    }
}

impl DerefMut for Found {
    fn deref_mut(&mut self) -> &mut [Submission] {
        &mut self.0
    }
}
