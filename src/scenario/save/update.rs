//! Converts an add, a remove or an increment to its script step.

use crate::dynamo::crdt::Update;
use crate::dynamo::quorum::level::Needed;
use crate::scenario::format::{Action, AmongCount, Increment, ItemUpdate, WriteCount};
use std::rc::Rc;

pub(super) fn action(
    update: &Update,
    [client, key, via]: [Option<String>; 3],
    needed: Needed,
) -> Action {
    let (id, w) = (None, needed.answers.map(WriteCount::of));
    let (pw, dw) = (needed.primaries.map(AmongCount::of), needed.stored.map(AmongCount::of));
    let (step, item): (fn(Box<ItemUpdate>) -> Action, &Rc<str>) = match update {
        Update::Add(item) => (Action::Add, item),
        Update::Remove(item) => (Action::Remove, item),
        Update::Increment(by) => {
            let by = Some(*by);
            return Action::Increment(Box::new(Increment { id, client, key, by, via, w, pw, dw }));
        }
    };
    step(Box::new(ItemUpdate { id, client, key, item: item.to_string(), via, w, pw, dw }))
}
