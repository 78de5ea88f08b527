//! The form for one link: who sends to whom, and what becomes of it.

use crate::app::ClusterMsg;
use crate::scene::{LinkChange, NamedEnd};

/// What the form holds. Ends go by their places in the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkDraft {
    /// Who sends.
    pub from: usize,
    /// Who receives.
    pub to: usize,
    /// What becomes of the messages.
    pub change: LinkChange,
    /// A length of time or a share, where one is needed.
    pub text: String,
}

impl Default for LinkDraft {
    fn default() -> Self {
        Self { from: 0, to: 1, change: LinkChange::default(), text: String::new() }
    }
}

impl LinkDraft {
    /// The same from another.
    #[must_use]
    pub fn from(&self, from: usize) -> Self {
        Self { from, ..self.clone() }
    }

    /// The same to another.
    #[must_use]
    pub fn to(&self, to: usize) -> Self {
        Self { to, ..self.clone() }
    }

    /// The same with something else done to the messages; what is needed for that is an example of it.
    #[must_use]
    pub fn change(&self, change: LinkChange) -> Self {
        let example = change.example().unwrap_or_default();
        let text = match self.change.example() == change.example() {
            true => self.text.clone(),
            false => example.to_owned(),
        };
        Self { change, text, ..self.clone() }
    }

    /// The same with this written.
    #[must_use]
    pub fn text(&self, text: String) -> Self {
        Self { text, ..self.clone() }
    }

    /// What makes it so; `None` where these two do not send to each other.
    #[must_use]
    pub fn msg(&self, ends: &[NamedEnd]) -> Option<ClusterMsg> {
        let (from, to) = (ends.get(self.from)?.end, ends.get(self.to)?.end);
        let (change, text) = (self.change, self.text.clone());
        from.sends_to(to).then_some(ClusterMsg::ChangeLink { from, to, change, text })
    }
}
