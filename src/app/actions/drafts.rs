//! Edits the clients' keys, carts and coordinators, and fills them from what the clients read.

use crate::app::model::Model;
use crate::app::state::run::PendingRead;
use crate::app::{Draft, Playback, Tone};
use crate::dynamo::ids::{KeyId, NodeId};
use crate::dynamo::message::{Outcome, RequestBody};
use crate::dynamo::value::Value;
use crate::limits::{ITEMS_MAX, NAME_BYTES_MAX, VALUE_BYTES_MAX};
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::text::log;
use std::rc::Rc;

/// The default key. Clients take their default items from `FIRST_ITEMS` in turn.
const FIRST_KEY: &str = "cart:42";
const FIRST_ITEMS: [&str; 4] = ["milk", "bread", "eggs", "jam"];

impl Model {
    /// Resets every client's draft, using the run's first key.
    pub(in crate::app) fn begin_drafts(&mut self) {
        let world = self.history.edge_world();
        let key = world.first_key().map_or_else(|| Rc::from(FIRST_KEY), Rc::clone);
        let clients = world.clients().len();
        self.drafts = (0..clients)
            .map(|client| {
                let items = vec![Rc::from(FIRST_ITEMS[client % FIRST_ITEMS.len()])];
                Rc::new(Draft { key: Rc::clone(&key), items, coordinator: None })
            })
            .collect();
        self.readings = vec![None; clients];
        self.selection.blind_clients = Vec::new();
        self.selection.client_keys = vec![Rc::clone(&key); clients];
        self.selection.key = key;
    }

    /// Restores earlier drafts, skipping clients and coordinators that no longer exist.
    pub(in crate::app) fn keep_drafts(&mut self, typed: &[Rc<Draft>]) {
        let nodes = self.history.world().hosts().len();
        for (client, before) in typed.iter().enumerate().take(self.drafts.len()) {
            let coordinator = before.coordinator.filter(|node| usize::from(*node) < nodes);
            self.drafts[client] = Rc::new(Draft { coordinator, ..Draft::clone(before) });
            self.selection.client_keys[client] = Rc::clone(&before.key);
        }
        if let Some(first) = self.drafts.first() {
            self.selection.key = Rc::clone(&first.key);
        }
    }

    pub(in crate::app) fn draft_mut(&mut self, client: u16) -> Option<&mut Draft> {
        self.drafts.get_mut(usize::from(client)).map(Rc::make_mut)
    }

    pub(in crate::app) fn type_key(&mut self, client: u16, text: &str) {
        if text.len() > NAME_BYTES_MAX as usize {
            return self.notify(Tone::Warning, log::too_long(NAME_BYTES_MAX));
        }
        let key: Rc<str> = Rc::from(text);
        let Some(draft) = self.draft_mut(client) else { return };
        let is_another = draft.key != key;
        draft.key = Rc::clone(&key);
        if is_another {
            self.selection.blind_clients.retain(|blind| *blind != client);
            if let Some(shown) = self.selection.client_keys.get_mut(usize::from(client)) {
                *shown = Rc::clone(&key);
            }
        }
        self.look_at(key);
    }

    /// Selects the key that the ring and the inspectors show.
    pub(in crate::app) fn look_at(&mut self, key: Rc<str>) {
        self.selection.key = key;
    }

    pub(in crate::app) fn add_item(&mut self, client: u16, text: &str) {
        let item = text.trim();
        let Some(draft) = self.draft_mut(client) else { return };
        let bytes: usize = draft.items.iter().map(|item| item.len()).sum();
        if draft.items.len() >= ITEMS_MAX as usize || bytes + item.len() > VALUE_BYTES_MAX as usize
        {
            return self.notify(Tone::Warning, log::too_long(VALUE_BYTES_MAX));
        }
        if !item.is_empty() && !draft.items.iter().any(|other| other.as_ref() == item) {
            draft.items.push(Rc::from(item));
        }
    }

    pub(in crate::app) fn remove_item(&mut self, client: u16, item: &str) {
        if let Some(draft) = self.draft_mut(client) {
            draft.items.retain(|other| other.as_ref() != item);
        }
    }

    pub(in crate::app) fn choose_coordinator(&mut self, client: u16, node: Option<u16>) {
        let nodes = self.history.world().hosts().len();
        let node = node.filter(|node| usize::from(*node) < nodes);
        if let Some(draft) = self.draft_mut(client) {
            draft.coordinator = node;
        }
    }

    /// Returns the client's coordinator: the one-off override, or else the one in its draft. Returns `None`
    /// if that node has left.
    pub(in crate::app) fn via(&self, client: u16) -> Option<NodeId> {
        let chosen = self.drafts.get(usize::from(client))?.coordinator.map(NodeId);
        let node = self.coordinator_override.or(chosen)?;
        self.history.world().cluster().view.members.binary_search(&node).is_ok().then_some(node)
    }

    /// Records a pending read whose reply will replace the draft.
    pub(in crate::app) fn await_read(&mut self, client: u16) {
        let last = self.history.world().next_op().0.checked_sub(1);
        let draft = self.drafts.get(usize::from(client)).cloned();
        if let (Some(op), Some(draft), Some(reading)) =
            (last, draft, self.readings.get_mut(usize::from(client)))
        {
            *reading = Some(PendingRead { op: crate::dynamo::ids::OpId(op), draft });
        }
    }

    /// Copies completed reads into the drafts, so that a client's next put builds on the cart it read. Skips
    /// reads that returned siblings and drafts that were edited in the meantime.
    pub(in crate::app) fn apply_completed_reads(&mut self) {
        if self.playback == Playback::Playing {
            return;
        }
        for client in 0..self.drafts.len() {
            let Some(reading) = &self.readings[client] else { continue };
            let world = self.history.world();
            let Some(state) = world.clients().get(client) else { continue };
            let Some(ended) = state.ended.filter(|ended| ended.op == reading.op) else { continue };
            let is_unchanged = Rc::ptr_eq(&reading.draft, &self.drafts[client]);
            let items = one_cart(state, ended.key).filter(|_| ended.outcome == Outcome::Ok);
            self.readings[client] = None;
            if let Some(items) = items.filter(|_| is_unchanged) {
                Rc::make_mut(&mut self.drafts[client]).items = items;
            }
        }
    }

    /// Fills each cart with what its client last wrote or read, so that the cards match a newly opened run.
    pub(in crate::app) fn recall_carts(&mut self) {
        let world = self.history.world();
        for logged in self.history.commands().iter().filter(|logged| logged.at <= self.time) {
            let Command::Invoke(Invocation { client, key, operation, .. }) = &*logged.command
            else {
                continue;
            };
            let place = usize::from(client.0);
            let items = match operation {
                ClientOp::Put { value: Value::Cart(items), .. } => Some(items.to_vec()),
                ClientOp::Get { .. } => {
                    let held = world.clients().get(place).zip(world.names().find_key(key));
                    held.and_then(|(client, key)| one_cart(client, key.id))
                }
                _ => None,
            };
            if let Some(items) = items
                && let Some(draft) = self.drafts.get_mut(place).filter(|draft| draft.key == *key)
            {
                Rc::make_mut(draft).items = items;
            }
        }
    }

    /// Syncs each draft with its client's key and cart during scripted playback.
    pub(in crate::app) fn follow_clients(&mut self) {
        let world = Rc::clone(self.history.world());
        for (place, client) in world.clients().iter().enumerate().take(self.drafts.len()) {
            let pending = client.pending.values().next_back();
            let Some(key) = pending.map(|one| one.key).or(client.ended.map(|ended| ended.key))
            else {
                continue;
            };
            let written = pending.and_then(|pending| match &pending.request.ask {
                RequestBody::Put { value: Value::Cart(items), .. } => Some(items.to_vec()),
                _ => None,
            });
            let name = Rc::clone(world.names().key(key));
            let draft = Rc::make_mut(&mut self.drafts[place]);
            if let Some(items) = written.or_else(|| one_cart(client, key)) {
                draft.items = items;
            }
            draft.key = Rc::clone(&name);
            self.selection.client_keys[place] = Rc::clone(&name);
            if pending.is_some() || place == 0 {
                self.selection.key = name;
            }
        }
    }
}

/// Returns the cart's items if the client holds exactly one version of the key and it is a cart.
fn one_cart(client: &crate::sim::client::Client, key: KeyId) -> Option<Vec<Rc<str>>> {
    let held = client.held.get(&key)?;
    match held.siblings.as_slice() {
        [only] => match &only.value {
            Value::Cart(items) => Some(items.to_vec()),
            Value::Text(_) | Value::Row(_) | Value::Tombstone => None,
        },
        _ => None,
    }
}
