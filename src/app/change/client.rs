//! Adds a client to the run. It has been idle from the start, on every branch, so no event changes.

use crate::app::{Model, Tone};
use crate::limits::CLIENTS_MAX;
use crate::text::page::change as words;
use std::rc::Rc;

impl Model {
    pub(crate) fn can_add_client(&self) -> bool {
        !self.is_in_lesson()
            && !self.is_opening()
            && self.history.world().clients().len() < usize::from(CLIENTS_MAX)
    }

    pub(super) fn add_client(&mut self) -> bool {
        if !self.can_add_client() {
            self.notify(Tone::Warning, words::NO_MORE_CLIENTS);
            return false;
        }
        let (first, last) = (self.history.beginning().names(), self.history.edge_world().names());
        let is_free = |name: &String| first.is_free(name) && last.is_free(name);
        let free = (last.clients.len()..usize::MAX).map(words::client_name).find(is_free);
        let Some(name) = free.map(Rc::<str>::from) else { return false };
        self.return_from_visit();
        Rc::make_mut(&mut self.header).add_client(&name);
        self.editions.headers_mut().for_each(|header| Rc::make_mut(header).add_client(&name));
        // Another edition may have other names.
        self.history.add_names(&|names| {
            if !names.clients.contains(&name) {
                names.clients.push(Rc::clone(&name));
            }
        });
        self.editor.add_client(self.history.edge_world(), &mut self.selection);
        self.clear_caches();
        if !self.history.world().faults().cuts.is_empty() {
            self.notify(Tone::Information, words::reaches_all(&name));
        }
        true
    }
}
