//! Adds a client to the run. It has been idle from the start, on every branch, so no event changes.

use crate::app::Tone;
use crate::app::document::Edit;
use crate::app::time_travel::travel::Reviser;
use crate::text::page::change as words;
use std::rc::Rc;

impl Reviser<'_> {
    pub(super) fn add_client(&mut self) -> bool {
        if !self.run.can_add_client() {
            self.outbox.notify(Tone::Warning, words::NO_MORE_CLIENTS);
            return false;
        }
        let (first, last) = (
            self.run.document.history().beginning().names(),
            self.run.document.history().edge_world().names(),
        );
        let is_free = |name: &String| first.is_free(name) && last.is_free(name);
        let free = (last.clients.len()..usize::MAX).map(words::client_name).find(is_free);
        let Some(name) = free.map(Rc::<str>::from) else { return false };
        self.run.return_from_visit();
        self.run.apply(Edit::AddClient(Rc::clone(&name)), self.outbox);
        self.run
            .editor
            .add_client(self.run.document.history().edge_world(), &mut self.run.selection);
        self.run.clear_caches();
        if !self.run.document.world().faults().cuts.is_empty() {
            self.outbox.notify(Tone::Information, words::reaches_all(&name));
        }
        true
    }
}
