//! Handles the Repair view's controls: picks two replicas, pins a hash, and changes or wipes a key.

use crate::app::actions::commands::Commander;
use crate::depiction::ShownTrees;
use crate::dynamo::ids::NodeId;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::sim::command::{ClientOp, Command, WriteContext};
use std::rc::Rc;

/// The item that the Repair view's put adds to a cart, or removes if the cart already has it.
const ITEM: &str = "eggs";

impl Commander<'_> {
    /// Keeps the pair of `trees` on the stage, and switches the clients to the key that they show.
    pub(in crate::app) fn keep_trees(&mut self, trees: &ShownTrees) {
        // Another key would otherwise bring its own replicas.
        self.choose_pair(trees.pair);
        trees.key.iter().for_each(|key| self.select_key(Rc::clone(key)));
    }

    /// Changes the key that the Repair view shows. The first client edits a shown replica's copy and puts the result.
    /// Returns true if the put was sent.
    pub(in crate::app) fn change_shown_key(&mut self, trees: &ShownTrees) -> bool {
        let Some(name) = &trees.key else { return false };
        self.keep_trees(trees);
        self.editor.follow_values(self.document.history());
        let world = self.document.world();
        let key = world.names().key_or_unused(name);
        let copy = |node| world.node(node)?.store().get(key.id, Replica::own(node)).cloned();
        let copy = trees.pair.into_iter().map(NodeId).find_map(copy).unwrap_or_default();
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
    pub(in crate::app) fn wipe_shown_key(&mut self, trees: &ShownTrees) -> bool {
        let ([_, right], Some(key)) = (trees.pair, trees.key.clone()) else { return false };
        self.keep_trees(trees);
        self.act(Command::Wipe(vec![NodeId(right)], Some(key)))
    }
}
