//! A client's conditional puts and serial reads.

use crate::app::actions::commands::Commander;
use crate::dynamo::value::Value;
use crate::limits::{ITEMS_MAX, VALUE_BYTES_MAX};
use crate::sim::command::ClientOp;
use crate::text::log;

impl Commander<'_> {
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
