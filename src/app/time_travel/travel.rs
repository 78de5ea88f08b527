//! Puts another version of the run on the stage. Edits, Undo, Redo and a switch of branches all come through here, so
//! the setup, the caches and the clients' carts always belong to what is shown.

use crate::app::model::Model;
use crate::app::state::editions::Return;
use crate::app::state::header::Header;
use crate::app::state::steps::Progress;
use crate::scene::ValueKind;
use crate::sim::command::Command;
use crate::sim::history::{BranchId, History};
use crate::sim::story::{Stop, commands_of_step};
use std::rc::Rc;

pub(in crate::app) enum Destination<'a> {
    /// Goes to a run that was just replayed. That run becomes a new branch.
    Replay {
        run: Box<History>,
        header: Rc<Header>,
        stop: Stop,
    },
    Return(&'a Return),
    /// The end of a branch.
    Branch(BranchId),
    /// Deletes the current branch, and goes to the end of the branch that takes its place.
    WithoutBranch,
    BeforeLastCommand,
}

impl Model {
    /// Moves the stage to `to`, pauses, and returns what is needed to go back. Returns `None` if the destination
    /// doesn't exist, or would exceed the limit on branches or memory.
    pub(in crate::app) fn travel(&mut self, to: Destination<'_>) -> Option<Return> {
        let (position, time, root) = (self.history.position(), self.time, self.history.root());
        let drafts = self.editor.drafts().to_vec();
        // The cart of a put that is taken back is what the user typed, and may want to put again.
        let last = self.history.last_command().and_then(Command::request);
        let writer = last
            .filter(|_| matches!(to, Destination::BeforeLastCommand))
            .filter(|it| it.operation.written().is_some_and(|value| !value.is_tombstone()))
            .map(|it| it.client.0);
        let known = if let Destination::Return(known) = &to { &known.drafts[..] } else { &[] };
        let first_key = self.history.edge_world().first_key().cloned();
        self.move_history(to)?;
        self.pause();
        self.steps.until = None;
        if self.history.root() != root {
            self.enter_edition();
            self.follow_first_key(first_key);
        }
        if !self.is_in_lesson() {
            if let Some(client) = writer {
                let ledger = self.cache.get_mut().ledger(&self.history);
                self.editor.keep_cart(client, ledger, self.history.world());
            }
            self.follow_carts();
        }
        for (((there, left), here), client) in known.iter().zip(&drafts).zip(0..) {
            // A cart that the user has edited since stays.
            let is_as_left = here.key == left.key && here.items == left.items;
            if is_as_left {
                self.editor.return_cart(client, there);
            }
        }
        let run = &self.history;
        self.steps.followed = Some(Progress::of(run, run.world(), run.done().len()));
        let drafts = drafts.into_iter().zip(self.editor.drafts().iter().cloned()).collect();
        Some(Return { position, time, drafts })
    }

    fn move_history(&mut self, to: Destination<'_>) -> Option<()> {
        let history = &mut self.history;
        self.time = match to {
            Destination::Replay { run, header, stop } => {
                self.editions.add(history.root(), &self.header);
                history.adopt(*run).then_some(())?;
                self.editions.add(history.root(), &header);
                history.seek(stop.cursor);
                stop.at
            }
            Destination::Return(known) => history.do_again(known.position).then_some(known.time)?,
            Destination::Branch(branch) => history.switch(branch).then(|| history.world().now())?,
            Destination::WithoutBranch => {
                history.delete(history.current()).then(|| history.world().now())?
            }
            Destination::BeforeLastCommand => {
                let (at, done) = (history.last_done()?.at, history.done());
                for _ in commands_of_step(done, done.len() - 1) {
                    history.take_back()?;
                }
                at
            }
        };
        Some(())
    }

    /// Selects the run's first key if an edit changed that key and the selected key no longer exists. `before` is the first
    /// key before the edit. This can happen when typed steps use a key of their own.
    fn follow_first_key(&mut self, before: Option<Rc<str>>) {
        let world = self.history.edge_world();
        let is_gone = world.names().find_key(&self.selection.key).is_none();
        if let Some(key) =
            world.first_key().filter(|it| is_gone && Some(*it) != before.as_ref()).cloned()
        {
            let usual = ValueKind::ALL.into_iter().find(|it| *it.usual_key() == *key);
            self.use_key(
                ValueKind::of_key(&self.history, &key).or(usual).unwrap_or_default(),
                &key,
            );
        }
    }

    /// Updates the header, the selection, the drafts and the caches after a switch to another edition. Each edit of the
    /// run's setup or steps makes an edition. It may have a different cluster, and it numbers its requests and messages
    /// anew.
    fn enter_edition(&mut self) {
        if let Some(header) = self.editions.header(self.history.root()) {
            self.header = Rc::clone(header);
        }
        let selection = &mut self.selection;
        (selection.message, selection.request) = (None, None);
        selection.compared.clear();
        selection.node.take_if(|node| usize::from(*node) >= self.history.world().hosts().len());
        self.editor.fit(self.history.world(), selection);
        self.clear_caches();
    }
}
