//! Stores the current run without losing the previously stored one, and reopens earlier runs.

use super::{App, RUN};
use crate::app::{FileMsg, Snapshot};
use crate::ui::browser;
use yew::prelude::*;

/// The storage key for earlier runs, which are kept after a newer run has replaced them.
const EARLIER: &str = "quorumscope.earlier";

impl App {
    pub(super) fn recall_earlier_runs(&mut self) {
        if let Some(stored) = browser::stored(EARLIER).filter(|_| !browser::is_framed()) {
            self.earlier_runs.recall(&stored);
        }
    }

    /// Stores the run, and moves the previously stored run to the list of earlier runs. If storage is full, drops the
    /// oldest runs, but never the one just moved. Returns false if the run still doesn't fit.
    pub(super) fn store_beside_earlier_runs(&mut self, run: Option<&Snapshot>, text: &str) -> bool {
        self.recall_earlier_runs();
        let before = self.earlier_runs.write();
        let is_news = self.earlier_runs.make_room(run, text, browser::stored(RUN).as_deref());
        let mut is_unchanged = before == self.earlier_runs.write();
        while !((is_unchanged || browser::store(EARLIER, &self.earlier_runs.write()))
            && browser::store(RUN, text))
        {
            if !self.earlier_runs.drop_oldest() {
                // A run that can never fit mustn't cost the others.
                browser::store(EARLIER, &before);
                return false;
            }
            is_unchanged = false;
        }
        // The class shouldn't read about the lecturer's storage.
        if is_news && !self.presents {
            self.model.note_kept_run();
        }
        true
    }

    /// Opens the run in `text`, which this tab or the most recent other tab had stored.
    pub(super) fn open_stored_run(&mut self, text: String, context: &Context<Self>) {
        self.earlier_runs.adopt(&text);
        self.open(text, context);
    }

    /// Opens an earlier run in the workbench, and stores it as the current run.
    pub(super) fn reopen(&mut self, text: &str, context: &Context<Self>) {
        self.remember(context);
        self.apply(FileMsg::OpenText(text.to_owned()), context);
        self.store(None, text, context);
    }
}
