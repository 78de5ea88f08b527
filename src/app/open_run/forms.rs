//! Connects the clients' drafts (`state/editor.rs`) to the document and the selection.

use super::OpenRun;
use crate::app::Draft;
use crate::scene::ValueKind;
use std::rc::Rc;

impl OpenRun {
    pub(in crate::app) fn begin_drafts(&mut self) {
        self.editor.begin(self.document.history().edge_world(), &mut self.selection);
    }

    pub(in crate::app) fn assign_coordinators(&mut self) {
        self.editor.assign_coordinators(self.document.history().edge_world());
    }

    pub(in crate::app) fn keep_drafts(&mut self, typed: &[Rc<Draft>]) {
        self.editor.restore(typed, self.document.world(), &mut self.selection);
        self.editor.reassign_coordinators(self.document.history().edge_world());
        self.editor.keep_carts(
            self.caches.scene.get_mut().ledger(self.document.history()),
            self.document.world(),
        );
    }

    /// Returns what the key on the stage holds, or will hold after a put.
    pub(in crate::app) fn values(&self) -> ValueKind {
        self.editor.kind_of(self.document.history(), &self.selection.key)
    }

    /// Makes the clients of a new run write this kind of value. If the run already names a key of its own, they use that
    /// key.
    pub(in crate::app) fn begin_with_values(&mut self, kind: ValueKind) {
        let named = self
            .document
            .history()
            .edge_world()
            .first_key()
            .filter(|key| ***key != *kind.other().usual_key());
        let key = named.map_or_else(|| kind.usual_key().into(), Rc::clone);
        self.editor.use_values(kind, key, &mut self.selection);
        self.assign_coordinators();
    }

    /// Returns `Numbers` if the user chose numbers as values but hasn't written any yet. In that case the run alone doesn't
    /// reveal the choice.
    pub(super) fn unwritten_values(&self) -> Option<ValueKind> {
        let kind = self.values();
        let is_hidden =
            kind == ValueKind::Numbers && ValueKind::of_all_keys(self.document.history()).is_none();
        if is_hidden { Some(kind) } else { None }
    }
}
