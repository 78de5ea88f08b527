//! What a client's next request would write, given its draft and the copy that it holds.

use crate::app::MergeChoice;
use crate::app::document::Document;
use crate::app::mode::Mode;
use crate::app::state::editor::Editor;
use crate::depiction::conditions::{next_condition, seat_number};
use crate::dynamo::crdt::DataType;
use crate::dynamo::intent::Condition;
use crate::dynamo::value::Value;
use crate::dynamo::version::Record;
use crate::projection::{DepictionCache, Selection};
use crate::sim::command::WriteContext;
use std::cell::RefCell;
use std::rc::Rc;

pub(crate) struct ClientForms<'a> {
    pub(in crate::app) document: &'a Document,
    pub(in crate::app) mode: &'a Mode,
    pub(in crate::app) editor: &'a Editor,
    pub(in crate::app) selection: &'a Selection,
    pub(in crate::app) cache: &'a RefCell<DepictionCache>,
}

impl ClientForms<'_> {
    /// Returns the data type that each client's controls show: a plain value, a set or a counter.
    pub(crate) fn data_types(&self) -> Rc<[DataType]> {
        let form =
            |client, key| self.cache.borrow_mut().key_form(self.document.history(), client, key);
        let drafts = (0..).zip(self.editor.drafts());
        drafts.map(|(client, draft)| draft.data_type(&form(client, &draft.key))).collect()
    }

    /// Returns the item that the Put button would add to the client's cart. The button adds an item so that two puts don't
    /// write the same value.
    pub(crate) fn proposed_item(&self, client: u16) -> Option<Rc<str>> {
        let world = self.document.world();
        if self.mode.is_lesson() {
            return None;
        }
        let draft = self.editor.draft(client)?;
        let item = self.editor.proposal(client, self.document.history())?;
        let form = self.cache.borrow_mut().key_form(self.document.history(), client, &draft.key);
        let is_plain = draft.data_type(&form) == DataType::Plain;
        let held = world.names().find_key(&draft.key).zip(world.clients().get(usize::from(client)));
        // With siblings in hand, Put asks what to do about them.
        let must_merge = held.is_some_and(|(key, it)| it.key_to_merge() == Some(key.id));
        if is_plain && !must_merge { Some(item) } else { None }
    }

    /// Returns the copy that the client last received for the key in its form.
    fn held(&self, client: u16) -> Option<&Record> {
        let world = self.document.world();
        let key = world.names().find_key(&self.editor.draft(client)?.key)?;
        world.clients().get(usize::from(client))?.held.get(&key.id).map(Rc::as_ref)
    }

    /// Returns the condition of the client's next put, if it has one.
    pub(super) fn condition(&self, client: u16) -> Option<Condition> {
        let is_offered = self.document.world().cluster().policy.checks_conditions()
            && self.mode.offer().has_conditions;
        let draft = self.editor.draft(client)?;
        if !is_offered || !draft.is_conditional {
            return None;
        }
        Some(next_condition(&draft.key, self.held(client)))
    }

    pub(super) fn redone(&self, client: u16) -> Option<Value> {
        let ended = self.document.world().clients().get(usize::from(client))?.ended?;
        let mut cache = self.cache.borrow_mut();
        let failed = cache
            .ledger(self.document.history())
            .get(ended.op)
            .filter(|it| it.has_failed_condition())?;
        let seat = seat_number(&self.editor.draft(client)?.key);
        let (Value::Cart(wanted), None) = (failed.value.as_ref()?, seat) else {
            return failed.value.clone();
        };
        let expected = failed.condition()?.expected().map_or(&[][..], Value::items);
        let current = self.held(client)?.values().flat_map(Value::items);
        let kept = current.filter(|item| wanted.contains(item) || !expected.contains(item));
        let added = wanted.iter().filter(|item| !expected.contains(item));
        Some(Value::cart(kept.chain(added).map(AsRef::as_ref)))
    }

    /// Returns the value that merging the client's siblings would write.
    pub(super) fn merged(&self, client: u16, rule: &MergeChoice) -> Option<Value> {
        let world = self.document.world();
        let draft = self.editor.draft(client)?;
        let key = world.names().find_key(&draft.key)?;
        let client = world.clients().get(usize::from(client))?;
        let held = client.held.get(&key.id)?;
        match rule {
            MergeChoice::Keep(id) => held
                .siblings
                .iter()
                .find(|version| version.origin.0 == *id)
                .map(|version| version.value.clone()),
            MergeChoice::Union if held.siblings.is_empty() => None,
            MergeChoice::Union => Some(client.union(key.id)),
        }
    }

    pub(super) fn context_of_all_siblings(&self, client: u16) -> WriteContext {
        let world = self.document.world();
        let key = self.editor.draft(client).and_then(|draft| world.names().find_key(&draft.key));
        if let Some(key) = key
            && let Some(client) = world.clients().get(usize::from(client))
            && client.context(key.id) != client.whole_context(key.id)
        {
            return WriteContext::Given(client.whole_context(key.id));
        }
        WriteContext::Last
    }
}
