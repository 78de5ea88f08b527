//! Handles the Repair view's controls: picks two replicas, pins a hash, and changes or wipes a key.

use crate::app::model::Model;
use crate::dynamo::ids::NodeId;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::scene::{RepairChoice, ShownTrees, StageView, TreePlace};
use crate::sim::command::{ClientOp, Command, WriteContext};
use std::rc::Rc;

/// The item that the Repair view's put adds to a cart, or removes if the cart already has it.
const ITEM: &str = "eggs";

impl Model {
    pub(super) fn shown_trees(&mut self) -> Option<Rc<ShownTrees>> {
        if self.selection.view != StageView::Repair {
            return None;
        }
        self.changed();
        self.scene().stage.drawing.trees.clone()
    }

    pub(in crate::app) fn choose_pair(&mut self, pair: [u16; 2]) {
        let picked_after = self.history.done().len();
        self.selection.repair =
            RepairChoice { pair: Some(pair), picked_after, ..self.selection.repair };
    }

    /// Selects a hash in the Merkle trees, or deselects it if it's selected already. Selecting also switches the clients to
    /// one of the keys under that hash.
    pub(in crate::app) fn pin_hash(&mut self, place: Option<TreePlace>) {
        let pinned = place.filter(|_| place != self.selection.repair.pinned);
        self.selection.repair.pinned = pinned;
        let Some(trees) = self.shown_trees().filter(|_| pinned.is_some()) else { return };
        // Another key would otherwise bring its own replicas.
        self.choose_pair(trees.pair);
        trees.key.iter().for_each(|key| self.select_key(Rc::clone(key)));
    }

    /// Changes the key that the Repair view shows. The first client edits a shown replica's copy and puts the result.
    /// Returns true if the put was sent.
    pub(in crate::app) fn change_shown_key(&mut self) -> bool {
        let Some((pair, name)) = self.keep_shown_key() else { return false };
        self.editor.follow_values(&self.history);
        let world = self.history.world();
        let key = world.names().key_or_unused(&name);
        let copy = |node| world.node(node)?.store().get(key.id, Replica::own(node)).cloned();
        let copy = pair.into_iter().map(NodeId).find_map(copy).unwrap_or_default();
        let mut items: Vec<&str> =
            copy.values().flat_map(Value::items).map(AsRef::as_ref).collect();
        match items.contains(&ITEM) {
            true => items.retain(|item| *item != ITEM),
            false => items.push(ITEM),
        }
        let Some(draft) = self.editor.draft_mut(0) else { return false };
        let value =
            draft.next_text().map_or_else(|| Value::cart(items), |text| Value::Text(text.into()));
        (draft.items, draft.item) = (value.items().to_vec(), Rc::default());
        let context = WriteContext::Given(copy.clock.clone());
        self.invoke(0, ClientOp::put(value, context))
    }

    /// Removes the shown key from the disk of the Repair view's right-hand replica. Returns true if the run changed.
    pub(in crate::app) fn wipe_shown_key(&mut self) -> bool {
        let Some(([_, right], key)) = self.keep_shown_key() else { return false };
        self.act(Command::Wipe(vec![NodeId(right)], Some(key)))
    }

    /// Selects the key that the Repair card offers to change, and keeps the two compared replicas on the stage. Returns
    /// those replicas and the key.
    fn keep_shown_key(&mut self) -> Option<([u16; 2], Rc<str>)> {
        let trees = self.shown_trees()?;
        let key = trees.key.clone()?;
        self.choose_pair(trees.pair);
        self.select_key(Rc::clone(&key));
        Some((trees.pair, key))
    }
}
