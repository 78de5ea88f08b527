//! A client's conditional puts and serial reads.

use crate::app::model::Model;
use crate::dynamo::intent::Condition;
use crate::dynamo::value::Value;
use crate::dynamo::version::Record;
use crate::limits::{ITEMS_MAX, VALUE_BYTES_MAX};
use crate::scene::conditions::{CrashAt, next_condition, seat_number};
use crate::sim::command::ClientOp;
use crate::text::log;
use std::rc::Rc;

impl Model {
    pub(in crate::app) fn set_conditional(&mut self, client: u16, is_on: bool) {
        if let Some(draft) = self.editor.draft_mut(client) {
            draft.is_conditional = is_on;
        }
    }

    /// Returns the copy that the client last received for the key in its form.
    fn held(&self, client: u16) -> Option<&Record> {
        let world = self.history.world();
        let key = world.names().find_key(&self.editor.draft(client)?.key)?;
        world.clients().get(usize::from(client))?.held.get(&key.id).map(Rc::as_ref)
    }

    /// Returns the condition of the client's next put, if it has one.
    pub(super) fn condition(&self, client: u16) -> Option<Condition> {
        let is_offered = self.history.world().cluster().policy.checks_conditions()
            && self.offer().has_conditions;
        let draft = self.editor.draft(client)?;
        (is_offered && draft.is_conditional).then(|| next_condition(&draft.key, self.held(client)))
    }

    pub(in crate::app) fn serial_get(&mut self, client: u16) -> bool {
        let done = self.history.world().cluster().policy.runs_paxos()
            && self.invoke(client, ClientOp::SERIAL_GET);
        if done && self.has_scripted_carts() {
            self.editor.await_read(client, self.history.world());
        }
        done
    }

    /// Retries a put whose condition failed. For a cart, it adds and removes the same items, starting from the value
    /// that the reply showed.
    pub(in crate::app) fn put_again(&mut self, client: u16) -> bool {
        let Some(value) = self.redone(client) else { return false };
        let bytes: usize = value.items().iter().map(|item| item.len()).sum();
        if value.items().len() > ITEMS_MAX as usize || bytes > VALUE_BYTES_MAX as usize {
            self.notify(crate::app::Tone::Warning, log::too_long(VALUE_BYTES_MAX));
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

    fn redone(&self, client: u16) -> Option<Value> {
        let ended = self.history.world().clients().get(usize::from(client))?.ended?;
        let mut cache = self.cache.borrow_mut();
        let failed =
            cache.ledger(&self.history).get(ended.op).filter(|it| it.has_failed_condition())?;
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

    pub(in crate::app) fn crash_at(&mut self, CrashAt { node, at }: CrashAt) -> bool {
        self.seek_to(at);
        let done = self.kill(node);
        self.play();
        done
    }
}
