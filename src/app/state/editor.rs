//! What the user is about to send: each client's draft, and how reads and scripts fill it in.

mod carts;
mod coordinators;
mod values;

use super::put::WaitingPut;
use super::steps::Progress;
use crate::app::Draft;
use crate::app::state::caches::Caches;
use crate::depiction::ValueKind;
use crate::depiction::conditions::seat_number;
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::message::{Outcome, RequestBody};
use crate::dynamo::value::Value;
use crate::projection::Selection;
use crate::sim::client::{Client, OpKind};
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::fill;
use crate::sim::history::History;
use crate::sim::world::World;
use crate::time::SimTime;
use std::rc::Rc;

/// Clients take their default items from these in turn.
const FIRST_ITEMS: [&str; 4] = ["milk", "bread", "eggs", "jam"];

#[derive(Debug, Default)]
pub(in crate::app) struct Editor {
    /// One draft per client. Empty until `begin`.
    drafts: Vec<Rc<Draft>>,
    /// Each client's pending read in a lesson. Its reply replaces the cart unless the user edits that first.
    readings: Vec<Option<PendingRead>>,
    /// Each client's last request, if it may fail over to another node. Choosing a client's coordinator clears its entry.
    connecting: Vec<Option<OpId>>,
    proposals: values::Proposals,
    /// The forms at each place that Undo or Redo may return to.
    left: Vec<carts::LeftForms>,
    /// Whether the value that the page suggests for a put must also differ from the values that later steps write.
    pub sees_later_steps: bool,
    /// Overrides the draft's coordinator for the current request.
    pub coordinator_override: Option<NodeId>,
    pub waiting_put: Option<WaitingPut>,
    /// The moment of the run for which the clients' carts were last worked out.
    pub followed: Option<Progress>,
}

/// A read in progress, with the draft as it was when the read started.
#[derive(Clone, Debug)]
struct PendingRead {
    op: OpId,
    draft: Rc<Draft>,
}

impl Editor {
    /// Returns what `key` holds in `run`, or will hold after a put.
    pub fn kind_of(&self, run: &History, key: &Rc<str>) -> ValueKind {
        ValueKind::of_key(run, key).unwrap_or_else(|| self.values(key))
    }

    /// Returns the commands that store the clients' own carts before a `Fill`. Without them, a client's first put would
    /// conflict with the cart that `Fill` stores under the same key. They're added under every preset, because the run may
    /// be replayed on any of them.
    pub fn own_carts(&self, command: &Command, world: &World) -> Vec<Command> {
        let Command::Fill(count) = command else { return Vec::new() };
        let is_own = |cart: &u16| self.drafts.iter().any(|it| it.key == fill::name(*cart));
        let own = world.filled().missing(*count).filter(is_own);
        own.map(|cart| Command::Seed(fill::own_cart(cart))).collect()
    }

    /// Updates what the forms take from the run.
    pub fn follow(&mut self, run: &History, selection: &mut Selection) {
        self.follow_connections(run.world());
        self.follow_values(run);
        self.keep_blind(selection);
    }

    /// Gives each client the cart that it holds at the moment on screen.
    pub fn follow_carts(&mut self, run: &History, caches: &mut Caches) {
        self.follow_run(caches.depiction.get_mut().ledger(run), run.world());
    }

    pub fn drafts(&self) -> &[Rc<Draft>] {
        &self.drafts
    }

    pub fn draft(&self, client: u16) -> Option<&Rc<Draft>> {
        self.drafts.get(usize::from(client))
    }

    pub fn draft_mut(&mut self, client: u16) -> Option<&mut Draft> {
        self.drafts.get_mut(usize::from(client)).map(Rc::make_mut)
    }

    /// Resets every client's draft, using the run's first key.
    pub fn begin(&mut self, world: &World, selection: &mut Selection) {
        let key = world.first_key().map_or_else(|| ValueKind::Carts.usual_key().into(), Rc::clone);
        let values =
            ValueKind::ALL.into_iter().find(|it| *it.usual_key() == *key).unwrap_or_default();
        let clients = world.clients().len();
        self.drafts = (0..clients)
            .map(|client| {
                let items = first_cart(client);
                Rc::new(Draft { key: Rc::clone(&key), items, values, ..Draft::default() })
            })
            .collect();
        self.readings = vec![None; clients];
        self.connecting = vec![None; clients];
        selection.blind_clients = Vec::new();
        selection.client_keys = vec![Rc::clone(&key); clients];
        selection.key = key;
        self.fill_in_names(world);
    }

    /// Puts each client's own name in its draft, if the draft's key is a seat to book.
    pub fn fill_in_names(&mut self, world: &World) {
        for (draft, name) in self.drafts.iter_mut().zip(&world.names().clients) {
            if seat_number(&draft.key).is_some() && draft.items != std::slice::from_ref(name) {
                Rc::make_mut(draft).items = vec![Rc::clone(name)];
            }
        }
    }

    /// Restores earlier drafts, skipping clients and coordinators that no longer exist.
    pub fn restore(&mut self, typed: &[Rc<Draft>], world: &World, selection: &mut Selection) {
        let nodes = world.hosts().len();
        for (client, before) in typed.iter().enumerate().take(self.drafts.len()) {
            let coordinator = before.coordinator.filter(|node| usize::from(*node) < nodes);
            self.drafts[client] = Rc::new(Draft { coordinator, ..Draft::clone(before) });
            selection.client_keys[client] = Rc::clone(&before.key);
        }
        if let Some(first) = self.drafts.first() {
            selection.key = Rc::clone(&first.key);
        }
    }

    /// Sets the client's key, and selects it.
    pub fn set_key(&mut self, client: u16, key: Rc<str>, selection: &mut Selection) {
        let Some(draft) = self.draft_mut(client) else { return };
        let is_another = draft.key != key;
        draft.key = Rc::clone(&key);
        if is_another {
            draft.first_cart = Some(draft.items.clone());
            selection.blind_clients.retain(|blind| *blind != client);
            if let Some(shown) = selection.client_keys.get_mut(usize::from(client)) {
                *shown = Rc::clone(&key);
            }
        }
        selection.key = key;
    }

    pub fn set_conditional(&mut self, client: u16, is_on: bool) {
        if let Some(draft) = self.draft_mut(client) {
            draft.is_conditional = is_on;
        }
    }

    pub fn set_blind(&mut self, client: u16, is_blind: bool, selection: &mut Selection) {
        let Some(draft) = self.draft_mut(client) else { return };
        draft.is_blind = is_blind;
        selection.blind_clients.retain(|other| *other != client);
    }

    /// Restores the selection's `blind_clients` for clients that are set to always write without a context. Each then
    /// forgets any context that it has gained.
    pub fn keep_blind(&self, selection: &mut Selection) {
        for (draft, client) in self.drafts.iter().zip(0..) {
            if draft.is_blind && !selection.blind_clients.contains(&client) {
                selection.blind_clients.push(client);
            }
        }
    }

    /// Records that the world's latest operation is a read whose reply will replace the client's draft.
    pub fn await_read(&mut self, client: u16, world: &World) {
        let last = world.next_op().0.checked_sub(1);
        let draft = self.draft(client).cloned();
        if let (Some(op), Some(draft), Some(reading)) =
            (last, draft, self.readings.get_mut(usize::from(client)))
        {
            *reading = Some(PendingRead { op: OpId(op), draft });
        }
    }

    /// Copies completed reads into the drafts, so that a client's next put builds on the cart it read. Skips
    /// reads that returned siblings and drafts that were edited in the meantime.
    pub fn apply_completed_reads(&mut self, world: &World) {
        for client in 0..self.drafts.len() {
            let Some(reading) = &self.readings[client] else { continue };
            let Some(state) = world.clients().get(client) else { continue };
            let Some(ended) = state.ended.filter(|ended| ended.op == reading.op) else { continue };
            let (then, now) = (&reading.draft, &self.drafts[client]);
            let is_unchanged = (&then.key, &then.items) == (&now.key, &now.items);
            let items = one_cart(state, ended.key).filter(|_| ended.outcome == Outcome::Ok);
            self.readings[client] = None;
            if let Some(items) = items.filter(|_| is_unchanged) {
                Rc::make_mut(&mut self.drafts[client]).items = items;
                self.fill_in_names(world);
            }
        }
    }

    /// Adapts the clients' drafts to an edited version of the run, which may have other clients and nodes.
    pub fn fit(&mut self, world: &World, selection: &mut Selection) {
        let clients = world.clients().len();
        self.drafts.truncate(clients);
        selection.client_keys.truncate(clients);
        selection.blind_clients.retain(|it| usize::from(*it) < clients);
        while self.drafts.len() < clients {
            self.add_client(world, selection);
        }
        self.readings = vec![None; clients];
        for draft in &mut self.drafts {
            if draft.coordinator.is_some_and(|node| world.node(NodeId(node)).is_none()) {
                Rc::make_mut(draft).is_assigned = true;
            }
        }
        // The requests have new numbers, and any that is still ahead may fail over.
        self.connecting = self.drafts.iter().map(|it| it.is_assigned.then_some(OpId(0))).collect();
        self.reassign_coordinators(world);
    }

    /// Fills each cart with what its client last wrote or read, so that the cards match a newly opened run.
    pub fn recall_carts(&mut self, history: &History, time: SimTime) {
        let world = history.world();
        for logged in history.commands().iter().filter(|logged| logged.at <= time) {
            let Command::Invoke(Invocation { client, key, operation, .. }) = &*logged.command
            else {
                continue;
            };
            let place = usize::from(client.0);
            let items = match operation {
                ClientOp::Put { value: Value::Cart(items), .. } => Some(items.to_vec()),
                ClientOp::Put { value: Value::Tombstone, .. } => Some(Vec::new()),
                ClientOp::Get { .. } => {
                    let held = world.clients().get(place).zip(world.names().find_key(key));
                    held.and_then(|(client, key)| one_cart(client, key.id))
                }
                _ => None,
            };
            if let Some(items) = items
                && let Some(draft) = self.drafts.get_mut(place).filter(|draft| draft.key == *key)
            {
                let draft = Rc::make_mut(draft);
                draft.items = items;
                if !operation.is_read() {
                    draft.is_conditional = operation.has_condition();
                }
            }
        }
        self.fill_in_names(world);
    }

    /// Switches the clients that haven't sent any request to the selected key.
    pub fn gather_idle_clients(&mut self, world: &World, selection: &mut Selection) {
        for idle in world.clients().iter().filter(|it| it.ended.is_none() && it.pending.is_empty())
        {
            self.set_key(idle.id.0, Rc::clone(&selection.key), selection);
        }
        self.fill_in_names(world);
    }

    /// Syncs each draft with its client's key and cart during scripted playback.
    pub fn follow_clients(&mut self, world: &World, selection: &mut Selection) {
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
            if let Some(pending) = pending.filter(|_| written.is_some()) {
                draft.is_conditional = pending.request.condition().is_some();
            }
            // A failed condition shows the client another's cart, which isn't what it wants to put.
            let is_refused = client.ended.is_some_and(|it| it.outcome == Outcome::Refused);
            if let Some(items) = written.or_else(|| one_cart(client, key).filter(|_| !is_refused)) {
                draft.items = items;
            }
            draft.key = Rc::clone(&name);
            selection.client_keys[place] = Rc::clone(&name);
            if pending.is_some() || place == 0 {
                selection.key = name;
            }
        }
        self.fill_in_names(world);
    }
}

fn first_cart(client: usize) -> Vec<Rc<str>> {
    vec![Rc::from(FIRST_ITEMS[client % FIRST_ITEMS.len()])]
}

/// Returns the cart's items if the client holds exactly one version of the key and that version is a cart. Returns `None`
/// if the client's last put lost to another version, because a put's reply doesn't show the client the winner.
fn one_cart(client: &Client, key: KeyId) -> Option<Vec<Rc<str>>> {
    let held = client.held.get(&key)?;
    let put =
        client.ended.filter(|it| (it.kind, it.key, it.outcome) == (OpKind::Put, key, Outcome::Ok));
    match held.siblings.as_slice() {
        [only] if put.is_none_or(|put| put.op == only.origin) => match &only.value {
            Value::Cart(items) => Some(items.to_vec()),
            Value::Text(_) | Value::Row(_) | Value::Tombstone => None,
        },
        _ => None,
    }
}
