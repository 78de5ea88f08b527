//! The form for setting a rule on one link.

use crate::app::ClusterMsg;
use crate::depiction::{LinkChange, NamedEnd};

/// The input of the form that changes a network link. `from` and `to` index the list of endpoints.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkDraft {
    pub from: usize,
    pub to: usize,
    pub change: LinkChange,
    /// A duration or a percentage, if `change` needs one.
    pub text: String,
}

impl Default for LinkDraft {
    fn default() -> Self {
        Self { from: 0, to: 1, change: LinkChange::default(), text: String::new() }
    }
}

impl LinkDraft {
    #[must_use]
    pub fn from(&self, from: usize) -> Self {
        Self { from, ..self.clone() }
    }

    #[must_use]
    pub fn to(&self, to: usize) -> Self {
        Self { to, ..self.clone() }
    }

    /// Returns a copy with `change` selected. If that kind of change has a different example value, the text is reset
    /// to it.
    #[must_use]
    pub fn change(&self, change: LinkChange) -> Self {
        let example = change.example().unwrap_or_default();
        let text = match self.change.example() == change.example() {
            true => self.text.clone(),
            false => example.to_owned(),
        };
        Self { change, text, ..self.clone() }
    }

    #[must_use]
    pub fn text(&self, text: String) -> Self {
        Self { text, ..self.clone() }
    }

    /// Returns the message that applies the form, or `None` if these endpoints have no link.
    pub fn msg(&self, ends: &[NamedEnd]) -> Option<ClusterMsg> {
        let from = ends.get(self.from)?.end;
        let to = ends.get(self.to)?.end;
        let change = self.change;
        let text = self.text.clone();
        from.sends_to(to).then_some(ClusterMsg::ChangeLink { from, to, change, text })
    }
}
