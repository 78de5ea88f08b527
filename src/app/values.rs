//! Switches a run between carts and numbers, and sends puts of a number or text.

use super::{Model, Tone};
use crate::dynamo::value::Value;
use crate::limits::VALUE_BYTES_MAX;
use crate::scenario::Changes;
use crate::scene::ValueKind;
use crate::text::{log, values};
use std::rc::Rc;

impl Model {
    /// Returns what the key on the stage holds, or will hold after a put.
    pub(crate) fn values(&self) -> ValueKind {
        let key = &self.selection.key;
        ValueKind::of_key(&self.history, key).unwrap_or_else(|| self.editor.values(key))
    }

    /// Starts an empty run of the same cluster with values of this `kind`. Returns false if no run started, for example
    /// because `kind` is already in use.
    pub(super) fn choose_values(&mut self, kind: ValueKind) -> bool {
        if kind == self.values() {
            return false;
        }
        let policy = self.history.world().cluster().policy.clone();
        let source =
            self.header.scenario().with_position_of(kind.other().usual_key(), kind.usual_key());
        let changes = Changes { policy: Some(&policy), ..Changes::default() };
        let has_begun = self.start_run_from(&source, changes, values::SWITCHED);
        if has_begun {
            self.begin_drafts();
            self.editor.use_values(kind, kind.usual_key().into(), &mut self.selection);
            self.assign_coordinators();
        }
        has_begun
    }

    /// Makes the clients of a new run write this kind of value. If the run already names a key of its own, they use that
    /// key.
    pub(super) fn begin_with_values(&mut self, kind: ValueKind) {
        let named =
            self.history.edge_world().first_key().filter(|key| ***key != *kind.other().usual_key());
        let key = named.map_or_else(|| kind.usual_key().into(), Rc::clone);
        self.editor.use_values(kind, key, &mut self.selection);
        self.assign_coordinators();
    }

    /// Sends a put of `text`, a number or a text that the user typed. Returns true if the put was sent.
    pub(super) fn put_text(&mut self, client: u16, text: &str) -> bool {
        if text.len() > VALUE_BYTES_MAX as usize {
            self.notify(Tone::Warning, log::too_long(VALUE_BYTES_MAX));
            return false;
        }
        let is_sent = self.write(client, Value::Text(text.into()));
        if is_sent && let Some(draft) = self.editor.draft_mut(client) {
            draft.item = Rc::default();
        }
        is_sent
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
