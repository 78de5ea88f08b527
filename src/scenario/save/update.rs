//! Converts an add, a remove or an increment to its script step.

use crate::dynamo::crdt::Update;
use crate::dynamo::quorum::level::Needed;
use crate::scenario::format::{Action, AmongCount, Increment, ItemUpdate, WriteCount};

pub(super) fn action(
    update: &Update,
    [client, key, via]: [Option<String>; 3],
    fail_over: Option<bool>,
    needed: Needed,
) -> Action {
    let (id, w) = (None, needed.answers.map(WriteCount::of));
    let (pw, dw) = (needed.primaries.map(AmongCount::of), needed.stored.map(AmongCount::of));
    let item = match update {
        Update::Add(item) | Update::Remove(item) => item.to_string(),
        Update::Increment(by) => {
            let by = Some(*by);
            return Action::Increment(Box::new(Increment {
                id,
                client,
                key,
                by,
                via,
                fail_over,
                w,
                pw,
                dw,
            }));
        }
    };
    let step = if matches!(update, Update::Add(_)) { Action::Add } else { Action::Remove };
    step(Box::new(ItemUpdate { id, client, key, item, via, fail_over, w, pw, dw }))
}
