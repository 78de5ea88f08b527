//! Puts another version of the run on the stage. Edits, Undo, Redo and a switch of branches all come through here, so
//! the setup, the caches and the clients' carts always belong to what is shown.

use crate::app::document::Edit;
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::state::steps::Progress;
use crate::scene::ValueKind;
use crate::sim::command::Command;
use std::rc::Rc;

/// Applies the edits that show another version of the open run.
pub(in crate::app) struct Reviser<'a> {
    pub run: &'a mut OpenRun,
    pub outbox: &'a mut Outbox,
}

impl Reviser<'_> {
    /// Applies `edit`, and pauses where it leads. Returns false if it changes nothing, or exceeds a limit.
    pub(in crate::app) fn travel(&mut self, edit: Edit<'_>) -> bool {
        let history = self.run.document.history();
        let (position, root) = (history.position(), history.root());
        let first_key = history.edge_world().first_key().cloned();
        let drafts = self.run.editor.drafts().to_vec();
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
                self.run.document.editions().latest(history).map(|it| it.before)
            }
            Edit::Redo => self.run.document.to_redo().map(|it| it.to),
            _ => None,
        };
        if !self.run.apply(edit, self.outbox) {
            return false;
        }
        self.run.pause();
        self.run.steps.until = None;
        if self.run.document.history().root() != root {
            self.enter_edition();
            self.follow_first_key(first_key);
        }
        if !self.run.mode.is_lesson() {
            if let Some(client) = writer {
                let ledger = self.run.cache.get_mut().ledger(self.run.document.history());
                self.run.editor.keep_cart(client, ledger, self.run.document.world());
            }
            self.run.follow_carts();
        }
        if let Some(known) = returns_to {
            self.run.editor.return_carts(known.position, &drafts);
        }
        let history = self.run.document.history();
        self.run.steps.followed =
            Some(Progress::of(history, history.world(), history.done().len()));
        self.run.editor.note_left(position, drafts, history);
        true
    }

    /// Selects the run's first key if an edit changed that key and the selected key no longer exists. `before` is the first
    /// key before the edit. This can happen when typed steps use a key of their own.
    fn follow_first_key(&mut self, before: Option<Rc<str>>) {
        let world = self.run.document.history().edge_world();
        let is_gone = world.names().find_key(&self.run.selection.key).is_none();
        if let Some(key) =
            world.first_key().filter(|it| is_gone && Some(*it) != before.as_ref()).cloned()
        {
            let usual = ValueKind::ALL.into_iter().find(|it| *it.usual_key() == *key);
            self.run.use_key(
                ValueKind::of_key(self.run.document.history(), &key).or(usual).unwrap_or_default(),
                &key,
            );
        }
    }

    /// Updates the selection, the drafts and the caches after a switch to another edition. Each edit of the
    /// run's setup or steps makes an edition. It may have a different cluster, and it numbers its requests and messages
    /// anew.
    fn enter_edition(&mut self) {
        let selection = &mut self.run.selection;
        (selection.message, selection.request) = (None, None);
        selection.compared.clear();
        selection
            .node
            .take_if(|node| usize::from(*node) >= self.run.document.world().hosts().len());
        self.run.editor.fit(self.run.document.world(), selection);
        self.run.clear_caches();
    }
}
