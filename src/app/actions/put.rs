//! The puts that need more than a press: conditional ones, and those that would drop a sibling. A put replaces every
//! version that its client has read, and the client's cart may lack their items.

use crate::app::actions::client_forms::ClientForms;
use crate::app::actions::commands::Commander;
use crate::app::state::put::WaitingPut;
use crate::app::{PutAnswer, PutChoice, PutOption, Tone};
use crate::depiction::ValueKind;
use crate::dynamo::ids::ClientId;
use crate::dynamo::policy::Replacing;
use crate::dynamo::value::Value;
use crate::limits::{ITEMS_MAX, VALUE_BYTES_MAX};
use crate::sim::command::ClientOp;
use crate::text::log;
use crate::text::page::put::{self as words, Dropped};
use std::rc::Rc;

/// A version in a client's last reply.
struct HeldSibling {
    id: u32,
    author: Rc<str>,
    value: Value,
    /// Whether the client's next put replaces this version.
    is_covered: bool,
}

impl HeldSibling {
    /// Returns the items that this version adds to a merged cart. A row adds none, since its cells don't fit in a cart.
    fn items(&self) -> &[Rc<str>] {
        match &self.value {
            Value::Cart(items) => items,
            Value::Text(text) => std::slice::from_ref(text),
            Value::Row(_) | Value::Tombstone => &[],
        }
    }

    /// Returns what a put of `cart` would drop from this sibling: its delete, or the items that `cart` lacks.
    fn dropped_by(&self, cart: &[Rc<str>]) -> Option<Dropped> {
        let author = Rc::clone(&self.author);
        let items: Vec<Rc<str>> = match &self.value {
            Value::Tombstone => return Some(Dropped::Delete { author }),
            Value::Row(_) => vec![log::value(&self.value).into()],
            Value::Cart(_) | Value::Text(_) => {
                self.items().iter().filter(|item| !cart.contains(item)).cloned().collect()
            }
        };
        if items.is_empty() { None } else { Some(Dropped::Items { author, items }) }
    }
}

fn dropped(siblings: &[HeldSibling], cart: &[Rc<str>]) -> Vec<Dropped> {
    siblings.iter().filter_map(|sibling| sibling.dropped_by(cart)).collect()
}

fn option(
    answer: PutAnswer,
    label: &'static str,
    items: Vec<Rc<str>>,
    others: &[HeldSibling],
) -> PutOption {
    let dropped = dropped(others, &items);
    PutOption {
        answer,
        label,
        saves: words::saves(&items),
        drops: words::drops(&dropped),
        dropped: dropped.iter().flat_map(Dropped::items).cloned().collect(),
        items,
    }
}

impl Commander<'_> {
    /// Puts the client's cart, or pauses and asks if that would drop a sibling. Returns true if it put.
    pub(super) fn put_or_ask(&mut self, client: u16) -> bool {
        let Some(choice) = self.forms().choice_for(client) else { return self.put(client) };
        let via = self.editor.coordinator_override;
        let was_playing = !self.playback.is_paused();
        self.editor.waiting_put = Some(WaitingPut { via, was_playing, choice: Rc::new(choice) });
        // Another reply would change what the put replaces.
        self.playback.pause();
        false
    }

    pub(super) fn put_proposed(&mut self, client: u16) -> bool {
        if self.forms().proposed_item(client).is_some() {
            self.editor.add_proposal(client, self.document.history());
        }
        self.put_or_ask(client)
    }

    /// Sends or cancels a put, once the user has chosen what to do about its siblings. Returns true if the put was sent.
    pub(super) fn answer_put(&mut self, client: u16, answer: PutAnswer) -> bool {
        let Some(put) = self.editor.waiting_put.take_if(|put| put.choice.client == client) else {
            return false;
        };
        if put.was_playing {
            self.playback.mode = self.document.playing_mode();
        }
        let chosen = put.choice.options.iter().find(|option| option.answer == answer);
        let Some(PutOption { items, .. }) = chosen else { return false };
        let bytes: usize = items.iter().map(|item| item.len()).sum();
        if items.len() > ITEMS_MAX as usize || bytes > VALUE_BYTES_MAX as usize {
            self.outbox.notify(Tone::Warning, log::too_long(VALUE_BYTES_MAX));
            return false;
        }
        self.editor.coordinator_override = put.via;
        let is_sent = self.write(client, Value::cart(items.iter().map(AsRef::as_ref)));
        self.editor.coordinator_override = None;
        if is_sent && let Some(draft) = self.editor.draft_mut(client) {
            draft.items.clone_from(items);
        }
        is_sent
    }

    pub(super) fn serial_get(&mut self, client: u16) -> bool {
        let done = self.document.world().cluster().policy.runs_paxos()
            && self.invoke(client, ClientOp::SERIAL_GET);
        if done && self.mode.has_scripted_carts(self.document.history()) {
            self.editor.await_read(client, self.document.world());
        }
        done
    }

    /// Retries a put whose condition failed. For a cart, it adds and removes the same items, starting from the value
    /// that the reply showed.
    pub(super) fn put_again(&mut self, client: u16) -> bool {
        let Some(value) = self.forms().redone(client) else { return false };
        let bytes: usize = value.items().iter().map(|item| item.len()).sum();
        if value.items().len() > ITEMS_MAX as usize || bytes > VALUE_BYTES_MAX as usize {
            self.outbox.notify(crate::app::Tone::Warning, log::too_long(VALUE_BYTES_MAX));
            return false;
        }
        if let Some(draft) = self.editor.draft_mut(client) {
            draft.is_conditional = true;
            if let Value::Cart(items) = &value {
                draft.items = items.to_vec();
            }
        }
        self.write(client, value)
    }
}

impl ClientForms<'_> {
    /// Returns the question about siblings that the user must answer before a put is sent, if one is open.
    pub(crate) fn put_choice(&self) -> Option<Rc<PutChoice>> {
        self.editor.waiting_put.as_ref().map(|put| Rc::clone(&put.choice))
    }

    /// Describes what the client would lose by keeping only the sibling with the ID `kept`. Returns `None` if it would lose
    /// nothing.
    pub(super) fn loss_of_keeping(&self, client: u16, kept: u32) -> Option<String> {
        let mut others = self.held_siblings(client);
        let kept = others.remove(others.iter().position(|sibling| sibling.id == kept)?);
        others.retain(|other| other.value != kept.value);
        let dropped = dropped(&others, kept.items());
        if dropped.is_empty() { None } else { Some(words::drops(&dropped)) }
    }

    fn choice_for(&self, client: u16) -> Option<PutChoice> {
        let world = self.document.world();
        let replacing = world.cluster().policy.replacing();
        let has_context = matches!(replacing, Replacing::Seen | Replacing::SeenIfNothingElse)
            && !self.selection.blind_clients.contains(&client);
        let mut others = self.held_siblings(client);
        others.retain(|one| one.is_covered);
        let count = others.len();
        // A new number is meant to replace the old ones.
        if !has_context || count < 2 || self.editor.draft(client)?.values == ValueKind::Numbers {
            return None;
        }
        let name = world.names().client(ClientId(client));
        // The draft is an edit of the client's own newest cart, so items missing from that were removed on
        // purpose.
        let own = others.iter().filter(|one| one.author == *name).map(|one| one.id).max();
        others.retain(|one| Some(one.id) != own);
        let mine = self.editor.draft(client)?.items.clone();
        if dropped(&others, &mine).is_empty() {
            return None;
        }
        let mut merged = mine.clone();
        for item in others.iter().flat_map(HeldSibling::items) {
            if !merged.contains(item) {
                merged.push(Rc::clone(item));
            }
        }
        let options = [
            option(PutAnswer::Merge, words::MERGE, merged, &others),
            option(PutAnswer::KeepMine, words::KEEP_MINE, mine, &others),
        ];
        let title = words::title(name, count);
        let reason = words::reason(name, count);
        Some(PutChoice { client, title, reason, options })
    }

    /// Returns the versions in the client's last reply for its selected key.
    fn held_siblings(&self, client: u16) -> Vec<HeldSibling> {
        let world = self.document.world();
        let Some(draft) = self.editor.draft(client) else { return Vec::new() };
        let Some(key) = world.names().find_key(&draft.key) else { return Vec::new() };
        let Some(client) = world.clients().get(usize::from(client)) else { return Vec::new() };
        let Some(held) = client.held.get(&key.id) else { return Vec::new() };
        if held.siblings.len() < 2 {
            return Vec::new();
        }
        let mut cache = self.cache.borrow_mut();
        let index = cache.index(self.document.history());
        let siblings = held.siblings.iter().map(|version| HeldSibling {
            id: version.origin.0,
            author: index.author(world.names(), key.id, version),
            value: version.value.clone(),
            is_covered: client.covered(key.id).any(|other| Rc::ptr_eq(other, version)),
        });
        siblings.collect()
    }
}
