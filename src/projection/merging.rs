//! What a merge of sets or counters decides, for the log and the Versions view.

use crate::check::merging::Updates;
use crate::dynamo::clock::Dot;
use crate::dynamo::crdt::Crdt;
use crate::dynamo::crdt::set::AddWinsSet;
use crate::dynamo::ids::{ClientId, NodeId};
use crate::sort::Sorted;
use crate::text::page::merging as words;
use std::rc::Rc;

/// One copy that goes into a merge.
#[derive(Clone, Debug)]
pub(super) struct Side {
    pub state: Rc<Crdt>,
    /// The nodes that hold this copy. Empty if it's a merge of several copies that have no room to be shown separately.
    pub nodes: Vec<NodeId>,
    /// The client that last updated this copy.
    pub client: Option<ClientId>,
}

/// What a merge of CRDT sets does with a tag that only some copies hold. The most informative case comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fate {
    /// The tag stays, because this client removed the item without having seen that tag.
    AddWins(ClientId),
    /// This client saw the tag and then removed the item, so the item is gone.
    Removed(ClientId),
    /// The tag stays, because nobody has tried to remove the item.
    New,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Decision {
    pub fate: Fate,
    pub item: Rc<str>,
    pub tag: Dot,
}

/// Lists what a merge of sets decided about each item that only some of the copies have, the most instructive first.
pub(super) fn decisions(updates: Updates<'_>, sides: &[Side], merged: &Crdt) -> Vec<Decision> {
    let sets: Vec<&AddWinsSet> = sides.iter().filter_map(|side| side.state.set()).collect();
    let survivors = updates.survivors(merged);
    let decide = |set: &AddWinsSet, item: &Rc<str>| {
        sets.iter().find(|other| other.tags(item).is_empty())?;
        let kept = merged.set()?.tags(item).last();
        let tag = *kept.or(set.tags(item).last())?;
        let beaten =
            survivors.iter().find(|(op, _)| op.update().and_then(|it| it.item()) == Some(item));
        let fate = match (kept, beaten) {
            (Some(_), Some((remove, _))) => Fate::AddWins(remove.client),
            (Some(_), None) => Fate::New,
            (None, _) => {
                Fate::Removed(updates.remove_of(item, updates.add_of(item, tag)?.1)?.client)
            }
        };
        Some(Decision { fate, item: Rc::clone(item), tag })
    };
    let mut all: Vec<Decision> = Vec::new();
    for set in &sets {
        for item in set.items() {
            if all.iter().all(|known| known.item != *item) {
                all.extend(decide(set, item));
            }
        }
    }
    all.order();
    all
}

/// Returns the sentence that sums up a merge of concurrent copies.
pub(super) fn point(decisions: &[Decision], merged: &Crdt) -> Option<String> {
    let Some(Decision { fate, item, .. }) = decisions.first() else {
        return merged.counter().map(|_| words::BOTH_COUNT.to_owned());
    };
    Some(match fate {
        Fate::AddWins(_) => words::add_wins(item),
        Fate::Removed(_) => words::stays_removed(item),
        Fate::New => words::NO_ADD_LOST.to_owned(),
    })
}
