//! Connects the clients' drafts (`state/editor.rs`) to the document and the selection.

use super::OpenRun;
use crate::app::{Draft, Playback};
use crate::scene::ValueKind;
use crate::sim::command::Command;
use crate::sim::fill;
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
            self.cache.get_mut().ledger(self.document.history()),
            self.document.world(),
        );
    }

    /// Returns true if a script decides what the clients' carts hold. Otherwise they follow the run.
    pub(in crate::app) fn has_scripted_carts(&self) -> bool {
        self.mode.is_first_minute()
            || self.mode.is_lesson()
            || self.mode.demo().is_some_and(|demo| demo.is_on_script(self.document.history()))
    }

    /// Selects the key that the ring and the inspectors show.
    pub(in crate::app) fn look_at(&mut self, key: Rc<str>) {
        self.selection.key = key;
    }

    /// Copies the results of a lesson's completed reads into the clients' drafts (the values being edited for their next puts). Does
    /// nothing while recorded history is being replayed.
    pub(in crate::app) fn apply_completed_reads(&mut self) {
        if self.playback.mode != Playback::Playing {
            self.editor.apply_completed_reads(self.document.world());
        }
    }

    pub(in crate::app) fn follow_clients(&mut self) {
        self.editor.follow_clients(self.document.world(), &mut self.selection);
    }

    pub(in crate::app) fn follow_carts(&mut self) {
        self.editor.follow_run(
            self.cache.get_mut().ledger(self.document.history()),
            self.document.world(),
        );
    }

    /// Switches every client to this key. Each client gets the cart that it holds at the moment on screen.
    pub(in crate::app) fn use_key(&mut self, values: ValueKind, key: &Rc<str>) {
        self.editor.use_values(values, Rc::clone(key), &mut self.selection);
        self.assign_coordinators();
        self.follow_carts();
    }

    /// Returns what the key on the stage holds, or will hold after a put.
    pub(in crate::app) fn values(&self) -> ValueKind {
        let key = &self.selection.key;
        ValueKind::of_key(self.document.history(), key).unwrap_or_else(|| self.editor.values(key))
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

    /// Returns the commands that store the clients' own carts before a `Fill` (a bulk insert). Without them, a client's
    /// first put would conflict with the cart that `Fill` stores under the same key. They're added under every preset,
    /// because the run may be replayed on any of them.
    pub(in crate::app) fn own_carts(&self, command: &Command) -> Vec<Command> {
        let (Command::Fill(count), false) = (command, self.mode.is_lesson()) else {
            return Vec::new();
        };
        let is_own = |cart: &u16| self.editor.drafts().iter().any(|it| it.key == fill::name(*cart));
        let own = self.document.world().filled().missing(*count).filter(is_own);
        own.map(|cart| Command::Seed(fill::own_cart(cart))).collect()
    }
}
