//! A client's sets and counters: choosing a key's type, and sending adds, removes and increments.

use crate::app::actions::commands::Commander;
use crate::app::{ClientMsg, Draft, Tone};
use crate::checked::narrow;
use crate::depiction::{KeyForm, ValueKind};
use crate::dynamo::crdt::{DataType, Update};
use crate::limits::NAME_BYTES_MAX;
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::text::log;
use crate::text::page::merging::{ITEMS, key_name};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum UpdateMsg {
    ChooseType(DataType),
    /// Sets the item that the next add sends, or the text of the next put.
    TypeItem(String),
    Remove(Rc<str>),
    Decrement,
}

impl From<UpdateMsg> for ClientMsg {
    fn from(msg: UpdateMsg) -> ClientMsg {
        ClientMsg::Update(msg)
    }
}

impl Draft {
    /// Returns the kind of value that the client writes to a plain key, one that is neither a set nor a counter.
    pub(crate) fn plain_values(&self) -> ValueKind {
        self.values_before.unwrap_or(self.values)
    }

    /// Returns the data type that the client's controls are for: the key's own type once it has been written, or else
    /// the one that the user chose.
    pub(crate) fn data_type(&self, form: &KeyForm) -> DataType {
        let wanted = Some(self.wanted).filter(|wanted| form.offered.contains(wanted));
        form.written.or(wanted).unwrap_or_default()
    }
}

/// Returns the item that a client adds to a set if the user hasn't typed one.
pub(crate) fn usual_item(client: u16) -> &'static str {
    ITEMS[usize::from(client) % ITEMS.len()]
}

fn is_update(command: &Command) -> bool {
    matches!(command, Command::Invoke(Invocation { operation: ClientOp::Update(_), .. }))
}

impl Commander<'_> {
    /// Handles a client's controls for sets and counters. Returns true if the run changed.
    pub(super) fn change_merging(&mut self, client: u16, msg: UpdateMsg) -> bool {
        let update = match msg {
            UpdateMsg::Remove(item) => Update::Remove(item),
            UpdateMsg::Decrement => Update::Increment(-1),
            UpdateMsg::ChooseType(wanted) => {
                self.choose_type(client, wanted);
                return false;
            }
            UpdateMsg::TypeItem(text) => {
                self.editor
                    .draft_mut(client)
                    .into_iter()
                    .for_each(|it| it.item = text.as_str().into());
                return false;
            }
        };
        self.invoke(client, ClientOp::Update(update))
    }

    /// Handles Put on a set or a counter by sending an add or an increment. Returns whether it was sent, or `None` for
    /// a plain key.
    pub(super) fn put_update(&mut self, client: u16) -> Option<bool> {
        let draft = Rc::clone(self.editor.draft(client)?);
        let form = self.caches.depiction.borrow_mut().key_form(
            self.document.history(),
            client,
            &draft.key,
        );
        let update = match (draft.data_type(&form), draft.item.trim()) {
            (DataType::Plain, _) => return None,
            (DataType::Counter, _) => Update::Increment(1),
            (DataType::Set, "") => Update::Add(usual_item(client).into()),
            (DataType::Set, item) if item.len() > NAME_BYTES_MAX as usize => {
                self.outbox.notify(Tone::Warning, log::too_long(NAME_BYTES_MAX));
                return Some(false);
            }
            (DataType::Set, item) => Update::Add(item.into()),
        };
        let is_sent = self.invoke(client, ClientOp::Update(update));
        if is_sent {
            self.editor.draft_mut(client)?.item = Rc::default();
        }
        Some(is_sent)
    }

    /// Sets the data type for every client that uses this client's key. A written key can't change its type, so the
    /// clients may move to another key.
    fn choose_type(&mut self, client: u16, wanted: DataType) -> Option<()> {
        let old = Rc::clone(&self.editor.draft(client)?.key);
        let types = self.document.key_types();
        let fits = |key: &Rc<str>| types.of_key(key).is_none_or(|is| is == wanted);
        // A counter named "cart" would confuse, and so would a cart named "likes".
        let confusing_name = key_name(
            if wanted == DataType::Counter { DataType::Plain } else { DataType::Counter },
            0,
        );
        let own = Some(Rc::clone(&old)).filter(|old| !old.starts_with(&*confusing_name));
        let values = self.editor.draft(client)?.plain_values();
        let is_number = (wanted, values) == (DataType::Plain, ValueKind::Numbers);
        let usual = is_number.then(|| values.usual_key().into());
        let key = own
            .into_iter()
            .chain(usual)
            .chain((0..).map(|count| key_name(wanted, count)))
            .find(fits)?;
        for client in 0..narrow::<u16>(self.editor.drafts().len()) {
            if self.editor.draft(client)?.key == old {
                self.type_key(client, &key);
                let draft = self.editor.draft_mut(client)?;
                (draft.wanted, draft.values) = (wanted, values);
                draft.values_before = (wanted != DataType::Plain).then_some(values);
            }
        }
        Some(())
    }

    /// Returns false, with a notice, if a command would mix types on a key.
    pub(super) fn fits_types(&mut self, command: &Command) -> bool {
        let done = self.document.history().done().iter().map(|logged| &*logged.command);
        if !done.chain([command]).any(is_update) {
            return true;
        }
        let Err(error) = self.document.key_types().follow(command) else { return true };
        self.outbox.notify(Tone::Warning, log::type_error(&error));
        false
    }
}
