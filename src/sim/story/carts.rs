//! Records a cart put from the control bar as the items that it added and removed. Otherwise, a put after a read that
//! now finds more would drop those items, and a higher R would seem to lose data.

use crate::dynamo::ids::ClientId;
use crate::dynamo::value::{Value, seat_number};
use crate::limits::{ITEMS_MAX, VALUE_BYTES_MAX};
use crate::sim::client::OpKind;
use crate::sim::command::{ClientOp, Invocation, WriteContext};
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::world::World;
use std::rc::Rc;

/// Returns the cart that a client last wrote or read, as of `world`. A read of siblings leaves the cart as it was, and
/// a delete empties it. Until the client reads or writes, it has the key's first cart.
pub(crate) fn cart_of(
    ledger: &Ledger,
    world: &World,
    client: ClientId,
    key_name: &str,
) -> Option<Vec<Rc<str>>> {
    let key = world.names().find_key(key_name)?.id;
    let has_ended =
        |it: &OpRecord| it.completed_event.is_some_and(|end| end < world.trace_length());
    let cart = |request: &OpRecord| {
        let value = match (request.kind, request.record.as_ref().map(|it| &it.siblings[..])) {
            (OpKind::Delete, _) => return Some(Vec::new()),
            (OpKind::Put, _) => request.value.as_ref()?,
            (OpKind::Get, Some([only])) if has_ended(request) && request.is_acknowledged() => {
                &only.value
            }
            _ => return None,
        };
        if let Value::Cart(items) = value { Some(items.to_vec()) } else { None }
    };
    let earlier =
        || ledger.before(world.next_op()).filter(|it| (it.client, it.key) == (client, key));
    earlier().rev().find_map(cart).or_else(|| {
        let first = ledger.first_cart(key_name)?;
        let has_answer = earlier().any(|it| has_ended(it) && it.is_acknowledged());
        if has_answer { None } else { Some(first.to_vec()) }
    })
}

/// Returns the items that a put starts from: those in its client's cart, and in the siblings that it replaces. Returns
/// `None` unless the put writes a cart. A key for booking a seat isn't a cart, because it holds one name.
fn before(put: &Invocation, ledger: &Ledger, world: &World) -> Option<Vec<Rc<str>>> {
    let is_blind = match &put.operation {
        _ if seat_number(&put.key).is_some() => return None,
        ClientOp::Put { value: Value::Cart(_), context, .. } => *context != WriteContext::Last,
        _ => return None,
    };
    let Some(key) = world.names().find_key(&put.key) else { return Some(Vec::new()) };
    let mut items = cart_of(ledger, world, put.client, &put.key).unwrap_or_default();
    let siblings = Vec::from_iter(world.clients().get(usize::from(put.client.0))?.covered(key.id));
    if siblings.len() > 1 && !is_blind {
        for item in siblings.iter().flat_map(|it| it.value.items()) {
            if !items.contains(item) {
                items.push(Rc::clone(item));
            }
        }
    }
    Some(items)
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct CartChange {
    pub added: Vec<Rc<str>>,
    pub removed: Vec<Rc<str>>,
}

fn without(items: &[Rc<str>], others: &[Rc<str>]) -> Vec<Rc<str>> {
    items.iter().filter(|it| !others.contains(it)).cloned().collect()
}

impl CartChange {
    /// Returns the items that `put` adds to and removes from its client's cart. `world` is the state before the put.
    pub fn of(put: &Invocation, ledger: &Ledger, world: &World) -> Option<Self> {
        let (cart, written) = (before(put, ledger, world)?, put.operation.written()?.items());
        Some(Self { added: without(written, &cart), removed: without(&cart, written) })
    }

    /// Infers which items a put from a file adds and removes, like [`Self::of`]. Returns `None` if the put replaces every
    /// item, because it's then meant as a whole new value.
    pub fn guess(put: &Invocation, ledger: &Ledger, world: &World) -> Option<Self> {
        let count = put.operation.written()?.items().len();
        Self::of(put, ledger, world).filter(|it| it.removed.is_empty() || it.added.len() < count)
    }

    /// Sets `put`'s value to the client's cart with this change applied. Leaves `put` alone if the result is too large.
    pub fn apply(&self, put: &mut Invocation, ledger: &Ledger, world: &World) {
        let Some(cart) = before(put, ledger, world) else { return };
        let ClientOp::Put { value, .. } = &mut put.operation else {
            return;
        };
        let kept = without(&cart, &self.removed);
        let changed = Value::cart(kept.iter().chain(&self.added).map(AsRef::as_ref));
        let (old, new) = (value.items(), changed.items());
        let bytes: usize = new.iter().map(|item| item.len()).sum();
        // The same items keep their order.
        let is_same = old.len() == new.len() && without(new, old).is_empty();
        if !is_same && new.len() <= ITEMS_MAX as usize && bytes <= VALUE_BYTES_MAX as usize {
            *value = changed;
        }
    }
}
