//! Connects the clients' drafts (`state/editor.rs`) to the run, the selection and the notices.

use crate::app::forms::list;
use crate::app::model::Model;
use crate::app::{Draft, Playback, Tone};
use crate::limits::{NAME_BYTES_MAX, VALUE_BYTES_MAX};
use crate::text::log;
use std::rc::Rc;

impl Model {
    pub(in crate::app) fn begin_drafts(&mut self) {
        self.editor.begin(self.history.edge_world(), &mut self.selection);
    }

    pub(in crate::app) fn assign_coordinators(&mut self) {
        self.editor.assign_coordinators(self.history.edge_world());
    }

    pub(in crate::app) fn keep_drafts(&mut self, typed: &[Rc<Draft>]) {
        self.editor.restore(typed, self.history.world(), &mut self.selection);
        self.editor.reassign_coordinators(self.history.edge_world());
        self.editor.keep_carts(self.cache.get_mut().ledger(&self.history), self.history.world());
    }

    /// Returns true if a script decides what the clients' carts hold. Otherwise they follow the run.
    pub(in crate::app) fn has_scripted_carts(&self) -> bool {
        self.is_in_first_minute()
            || self.is_in_lesson()
            || self.open_demo.as_ref().is_some_and(|demo| demo.is_on_script(&self.history))
    }

    pub(in crate::app) fn type_key(&mut self, client: u16, text: &str) {
        if text.len() > NAME_BYTES_MAX as usize {
            return self.notify(Tone::Warning, log::too_long(NAME_BYTES_MAX));
        }
        self.editor.set_key(client, text.into(), &mut self.selection);
        self.editor.fill_in_names(self.history.world());
        self.steps.followed = None;
    }

    /// Selects the key that the ring and the inspectors show.
    pub(in crate::app) fn look_at(&mut self, key: Rc<str>) {
        self.selection.key = key;
    }

    /// Adds the comma-separated items in `text` to the client's cart.
    pub(in crate::app) fn add_item(&mut self, client: u16, text: &str) {
        if !list::items(text, &[]).into_iter().all(|item| self.editor.add_item(client, item)) {
            self.notify(Tone::Warning, log::too_long(VALUE_BYTES_MAX));
        }
    }

    /// Copies the results of a lesson's completed reads into the clients' drafts (the values being edited for their next puts). Does
    /// nothing while recorded history is being replayed.
    pub(in crate::app) fn apply_completed_reads(&mut self) {
        if self.playback.mode != Playback::Playing {
            self.editor.apply_completed_reads(self.history.world());
        }
    }

    pub(in crate::app) fn follow_clients(&mut self) {
        self.editor.follow_clients(self.history.world(), &mut self.selection);
    }
}
