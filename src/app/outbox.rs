//! What the handlers of a message leave for the user and the browser: notices, and requests.

use crate::app::state::notices::{Notices, Topic};
use crate::app::{Request, Tone};
use crate::text::log;
use std::rc::Rc;

/// The notice that says why an edit isn't possible.
pub(super) struct Refusal {
    pub tone: Tone,
    pub text: String,
}

impl Refusal {
    pub fn warning(text: impl Into<String>) -> Self {
        Self { tone: Tone::Warning, text: text.into() }
    }

    /// Says why a link or a file can't be opened.
    pub fn not_opened(why: impl ToString) -> Self {
        Self { tone: Tone::Error, text: log::not_opened(&why.to_string()) }
    }
}

#[derive(Debug, Default)]
pub(super) struct Outbox {
    pub notices: Notices,
    pub requests: Vec<Request>,
    /// Whether the run on the stage has changed since the browser was last asked to store it.
    pub has_run_to_store: bool,
}

impl Outbox {
    pub fn notify(&mut self, tone: Tone, text: impl Into<Rc<str>>) {
        self.notices.show(tone, text.into());
    }

    /// Shows a notice about branches, replacing the previous one.
    pub fn notify_of_branch(&mut self, text: String) {
        self.notices.show_about(Topic::Branches, Tone::Information, text.into());
    }

    /// Returns the value in `result`, or else shows its refusal.
    pub fn accept<T>(&mut self, result: Result<T, Refusal>) -> Option<T> {
        result.map_err(|refusal| self.notify(refusal.tone, refusal.text)).ok()
    }

    /// Asks for the run on the stage to be stored, once the message is handled.
    pub fn remember(&mut self) {
        self.has_run_to_store = true;
    }
}
