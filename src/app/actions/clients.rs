//! Sends the clients' requests, and edits their drafts.

use crate::app::actions::commands::Commander;
use crate::app::forms::list;
use crate::app::{ClientMsg, MergeChoice, Tone};
use crate::checked::narrow;
use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::{ClientId, NodeId};
use crate::dynamo::quorum::level::Needed;
use crate::dynamo::value::Value;
use crate::limits::{NAME_BYTES_MAX, VALUE_BYTES_MAX};
use crate::sim::command::{self, ClientOp, Command, Invocation, WriteContext};
use crate::text::log;
use std::rc::Rc;

impl Commander<'_> {
    /// Handles a client's request, or an edit to its draft. Returns true if the run changed.
    pub(in crate::app) fn act_as_client(&mut self, client: u16, msg: ClientMsg) -> bool {
        match msg {
            ClientMsg::Get => return self.get(client),
            ClientMsg::Put => return self.put(client),
            ClientMsg::PutOrAsk => return self.put_or_ask(client),
            ClientMsg::AnswerPut(answer) => return self.answer_put(client, answer),
            ClientMsg::Delete => return self.delete(client),
            ClientMsg::Merge(rule) => return self.merge(client, &rule),
            ClientMsg::TypeKey(text) => self.type_key(client, &text),
            ClientMsg::AddItem(text) => self.add_item(client, &text),
            ClientMsg::RemoveItem(text) => self.editor.remove_item(client, &text),
            ClientMsg::ChooseCoordinator(node) => {
                self.editor.choose_coordinator(client, node, self.document.world())
            }
            ClientMsg::AskOnce(node, msg) => {
                self.editor.coordinator_override = Some(NodeId(node));
                let has_changed = self.act_as_client(client, *msg);
                self.editor.coordinator_override = None;
                return has_changed;
            }
            ClientMsg::ForgetContext => self.forget_context(client),
            ClientMsg::SetConditional(is_on) => self.editor.set_conditional(client, is_on),
            ClientMsg::SetBlind(is_on) => self.editor.set_blind(client, is_on, self.selection),
            ClientMsg::PutProposed => return self.put_proposed(client),
            ClientMsg::TryAgain => return self.put_again(client),
            ClientMsg::SerialGet => return self.serial_get(client),
            ClientMsg::Update(msg) => {
                return self.change_merging(client, msg);
            }
        }
        false
    }

    /// Starts an operation on the key that the client has selected. Returns true on success.
    pub(super) fn invoke(&mut self, client: u16, operation: ClientOp) -> bool {
        let Some(draft) = self.editor.draft(client) else { return false };
        let key = Rc::clone(&draft.key);
        if key.is_empty() {
            let name = self.document.world().names().client(ClientId(client));
            self.outbox.notify(Tone::Warning, log::no_key(name));
            return false;
        }
        self.selection.key = Rc::clone(&key);
        let via = self.editor.via(client, self.document.world());
        // A lesson's move and a request that was dropped on a node mean that very node.
        let fails_over =
            via.is_some() && self.editor.coordinator_override.is_none() && !self.mode.is_lesson();
        let op = self.document.world().next_op();
        let is_delete = matches!(operation, ClientOp::Put { value: Value::Tombstone, .. });
        // A lesson's get replaces the cart whole, so that the stage matches the lesson's text.
        let settles_cart = matches!(operation, ClientOp::Put { .. }) || self.mode.is_lesson();
        let mut invocation = Invocation {
            client: ClientId(client),
            key,
            via,
            fails_over,
            operation,
            needed: Needed::default(),
        };
        invocation.drop_unused_via(&self.document.world().cluster().policy);
        // Make the inspector show the new request.
        self.selection.request = None;
        self.selection.blind_clients.retain(|blind| *blind != client);
        let is_sent = self.act(Command::Invoke(invocation));
        if is_sent {
            self.editor.note_request(client, settles_cart);
        }
        if is_sent && is_delete && !self.mode.is_lesson() {
            self.editor.empty_cart(client);
        }
        if is_sent && fails_over {
            self.editor.await_connection(client, op);
        }
        is_sent
    }

    pub(in crate::app) fn get(&mut self, client: u16) -> bool {
        let is_sent = self.invoke(client, ClientOp::GET);
        if is_sent && self.mode.has_scripted_carts(self.document.history()) {
            self.editor.await_read(client, self.document.world());
        }
        is_sent
    }

    pub(in crate::app) fn put(&mut self, client: u16) -> bool {
        if let Some(is_sent) = self.put_update(client) {
            return is_sent;
        }
        if let Some(text) = self.editor.draft(client).and_then(|draft| draft.next_text()) {
            return self.put_text(client, &text);
        }
        // On a projector, two equal carts would look like one version.
        if self.selection.is_large && !self.mode.is_lesson() && !self.mode.is_first_minute() {
            self.editor.add_proposal(client, self.document.history());
        }
        self.mode.vary_cart(client, self.editor, self.document.history());
        let Some(draft) = self.editor.draft(client) else { return false };
        let value = Value::cart(draft.items.iter().map(AsRef::as_ref));
        self.write(client, value)
    }

    /// Sends a put of `text`, a number or a text that the user typed. Returns true if the put was sent.
    fn put_text(&mut self, client: u16, text: &str) -> bool {
        if text.len() > VALUE_BYTES_MAX as usize {
            self.outbox.notify(Tone::Warning, log::too_long(VALUE_BYTES_MAX));
            return false;
        }
        let is_sent = self.write(client, Value::Text(text.into()));
        if is_sent && let Some(draft) = self.editor.draft_mut(client) {
            draft.item = Rc::default();
        }
        is_sent
    }

    fn delete(&mut self, client: u16) -> bool {
        self.write(client, Value::Tombstone)
    }

    pub(super) fn write(&mut self, client: u16, value: Value) -> bool {
        if let Some(condition) = self.forms().condition(client)
            && !value.is_tombstone()
        {
            return self.invoke(client, ClientOp::put_if(value, condition));
        }
        let is_blind = self.selection.blind_clients.contains(&client);
        let context =
            if is_blind { WriteContext::Given(VectorClock::new()) } else { WriteContext::Last };
        self.invoke(client, ClientOp::put(value, context))
    }

    /// Writes a version that replaces the siblings the client has read.
    pub(in crate::app) fn merge(&mut self, client: u16, rule: &MergeChoice) -> bool {
        let Some(value) = self.forms().merged(client, rule) else {
            let name = self.document.world().names().client(ClientId(client));
            self.outbox.notify(Tone::Warning, log::nothing_to_merge(name));
            return false;
        };
        let operation = match rule {
            MergeChoice::Union => ClientOp::Merge(command::MergeRule::Union),
            // Keeping a tombstone means deleting with the context of all siblings.
            MergeChoice::Keep(_) if value.is_tombstone() => {
                ClientOp::put(value.clone(), self.forms().context_of_all_siblings(client))
            }
            MergeChoice::Keep(_) => ClientOp::Merge(command::MergeRule::Keep(value.clone())),
        };
        let loss = match rule {
            MergeChoice::Keep(kept) => self.forms().loss_of_keeping(client, *kept),
            MergeChoice::Union => None,
        };
        let is_sent = self.invoke(client, operation);
        if is_sent && let Some(loss) = loss {
            self.outbox.notify(Tone::Warning, loss);
        }
        if is_sent
            && let Value::Cart(items) = value
            && let Some(draft) = self.editor.draft_mut(client)
        {
            draft.items = items.to_vec();
        }
        is_sent
    }

    fn forget_context(&mut self, client: u16) {
        let Some(draft) = self.editor.draft(client) else { return };
        let key = Rc::clone(&draft.key);
        self.selection.key = key;
        if !self.selection.blind_clients.contains(&client) {
            self.selection.blind_clients.push(client);
        }
    }

    pub(in crate::app) fn type_key(&mut self, client: u16, text: &str) {
        if text.len() > NAME_BYTES_MAX as usize {
            return self.outbox.notify(Tone::Warning, log::too_long(NAME_BYTES_MAX));
        }
        self.editor.set_key(client, text.into(), self.selection);
        self.editor.fill_in_names(self.document.world());
        self.editor.followed = None;
    }

    pub(in crate::app) fn select_key(&mut self, key: Rc<str>) {
        for client in 0..narrow::<u16>(self.editor.drafts().len()) {
            self.type_key(client, &key);
        }
        self.selection.key = key;
    }

    /// Adds the comma-separated items in `text` to the client's cart.
    pub(in crate::app) fn add_item(&mut self, client: u16, text: &str) {
        if !list::items(text, &[]).into_iter().all(|item| self.editor.add_item(client, item)) {
            self.outbox.notify(Tone::Warning, log::too_long(VALUE_BYTES_MAX));
        }
    }
}
