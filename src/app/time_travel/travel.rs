//! Puts another version of the run on the stage. Edits, Undo, Redo and a switch of branches all come through here, so
//! the setup, the caches and the clients' carts always belong to what is shown.

use crate::app::document::Document;
use crate::app::document::Edit;
use crate::app::document::Playhead;
use crate::app::mode::Mode;
use crate::app::open_run::Editing;
use crate::app::outbox::Outbox;
use crate::app::state::caches::Caches;
use crate::app::state::caches::Replaced;
use crate::app::state::editor::Editor;
use crate::app::state::playback::PlaybackState;
use crate::app::state::steps::Progress;
use crate::app::state::steps::Steps;
use crate::depiction::ValueKind;
use crate::projection::Selection;
use crate::sim::command::Command;
use std::rc::Rc;

/// Applies the edits that show another version of the open run.
pub(in crate::app) struct Reviser<'a> {
    pub document: &'a mut Document,
    pub mode: &'a Mode,
    pub editor: &'a mut Editor,
    pub selection: &'a mut Selection,
    pub playback: &'a mut PlaybackState,
    pub steps: &'a mut Steps,
    pub caches: &'a mut Caches,
    /// Whether another run is loading, to replace this one.
    pub is_opening: bool,
    pub outbox: &'a mut Outbox,
}

impl Reviser<'_> {
    pub(in crate::app) fn playhead(&mut self) -> Playhead<'_> {
        Playhead { document: self.document, playback: self.playback }
    }

    pub(in crate::app) fn editing(&self) -> Editing<'_> {
        Editing { document: self.document, mode: self.mode, is_opening: self.is_opening }
    }

    /// Switches every client to this key. Each client gets the cart that it holds at the moment on screen.
    pub(in crate::app) fn use_key(&mut self, values: ValueKind, key: &Rc<str>) {
        let history = self.document.history();
        self.editor.use_values(values, Rc::clone(key), self.selection);
        self.editor.assign_coordinators(history.edge_world());
        self.editor.follow_carts(history, self.caches);
    }

    pub(in crate::app) fn clear_caches(&mut self) {
        self.caches.clear(Replaced::Edition);
        self.steps.forget_rows();
        self.editor.waiting_put = None;
        self.editor.follow(self.document.history(), self.selection);
    }

    /// Applies `edit`, and pauses where it leads. Returns false if it changes nothing, or exceeds a limit.
    pub(in crate::app) fn travel(&mut self, edit: Edit<'_>) -> bool {
        let history = self.document.history();
        let (position, root) = (history.position(), history.root());
        let first_key = history.edge_world().first_key().cloned();
        let drafts = self.editor.drafts().to_vec();
        // The cart of a put that is taken back is what the user typed, and may want to put again.
        let last = history.last_command().and_then(Command::request);
        let writer = match last {
            Some(request)
                if matches!(edit, Edit::UndoStep)
                    && request.operation.written().is_some_and(|value| !value.is_tombstone()) =>
            {
                Some(request.client.0)
            }
            _ => None,
        };
        let returns_to = match edit {
            Edit::UndoReplay | Edit::DiscardReplay => {
                self.document.editions().latest(history).map(|it| it.before)
            }
            Edit::Redo => self.document.to_redo().map(|it| it.to),
            _ => None,
        };
        if !self.document.edit(edit, self.outbox) {
            return false;
        }
        self.playback.pause();
        self.playback.until = None;
        if self.document.history().root() != root {
            self.enter_edition();
            self.follow_first_key(first_key);
        }
        if !self.mode.is_lesson() {
            if let Some(client) = writer {
                let ledger = self.caches.depiction.get_mut().ledger(self.document.history());
                self.editor.keep_cart(client, ledger, self.document.world());
            }
            self.editor.follow_carts(self.document.history(), self.caches);
        }
        if let Some(known) = returns_to {
            self.editor.return_carts(known.position, &drafts);
        }
        let history = self.document.history();
        self.editor.followed = Some(Progress::of(history, history.world(), history.done().len()));
        self.editor.note_left(position, drafts, history);
        true
    }

    /// Selects the run's first key if an edit changed that key and the selected key no longer exists. `before` is the first
    /// key before the edit. This can happen when typed steps use a key of their own.
    fn follow_first_key(&mut self, before: Option<Rc<str>>) {
        let world = self.document.history().edge_world();
        let is_gone = world.names().find_key(&self.selection.key).is_none();
        if let Some(key) =
            world.first_key().filter(|it| is_gone && Some(*it) != before.as_ref()).cloned()
        {
            let usual = ValueKind::ALL.into_iter().find(|it| *it.usual_key() == *key);
            self.use_key(
                ValueKind::of_key(self.document.history(), &key).or(usual).unwrap_or_default(),
                &key,
            );
        }
    }

    /// Updates the selection, the drafts and the caches after a switch to another edition. Each edit of the
    /// run's setup or steps makes an edition. It may have a different cluster, and it numbers its requests and messages
    /// anew.
    fn enter_edition(&mut self) {
        let selection = &mut *self.selection;
        (selection.message, selection.request) = (None, None);
        selection.compared.clear();
        selection.node.take_if(|node| usize::from(*node) >= self.document.world().hosts().len());
        self.editor.fit(self.document.world(), selection);
        self.clear_caches();
    }
}
