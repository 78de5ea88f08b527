//! Adds a client to the run. It has been idle from the start, on every branch, so no event changes.

use crate::app::Tone;
use crate::app::document::Edit;
use crate::app::time_travel::travel::Reviser;
use crate::text::page::change as words;
use std::rc::Rc;

impl Reviser<'_> {
    pub(super) fn add_client(&mut self) -> bool {
        if !self.editing().can_add_client() {
            self.outbox.notify(Tone::Warning, words::NO_MORE_CLIENTS);
            return false;
        }
        let (first, last) = (
            self.document.history().beginning().names(),
            self.document.history().edge_world().names(),
        );
        let is_free = |name: &String| first.is_free(name) && last.is_free(name);
        let free = (last.clients.len()..usize::MAX).map(words::client_name).find(is_free);
        let Some(name) = free.map(Rc::<str>::from) else { return false };
        self.document.edit(Edit::AddClient(Rc::clone(&name)), self.outbox);
        self.editor.add_client(self.document.history().edge_world(), self.selection);
        self.clear_caches();
        if !self.document.world().faults().cuts.is_empty() {
            self.outbox.notify(Tone::Information, words::reaches_all(&name));
        }
        true
    }
}
