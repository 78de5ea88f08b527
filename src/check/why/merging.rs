//! The facts behind a set's items and a counter's total.

use super::candidates::Candidates;
use super::versions::WRITERS_MAX;
use super::{Change, Fact};
use crate::check::merging::{Updates, saw};
use crate::dynamo::clock::Dot;
use crate::dynamo::crdt::{Crdt, Update};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::RequestBody;
use crate::dynamo::note::Note;
use crate::sim::ledger::{OpRecord, Run};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[cfg_attr(test, derive(strum::VariantNames))]
#[non_exhaustive]
pub enum MergingFact {
    Tagged {
        add: OpId,
        tag: Dot,
    },
    /// The request `remove` had seen some of its item's tags, listed in `seen`. It missed the tag `unseen`.
    RemoveMissedTag {
        remove: OpId,
        seen: Vec<Dot>,
        unseen: Dot,
    },
    RemoveSawTags {
        remove: OpId,
        seen: Vec<Dot>,
    },
    /// The client sent `remove` without a context, so the node dropped all the tags that it knew for the item. `seen` lists
    /// those, and `unseen` is a tag that it didn't know.
    BlindRemove {
        remove: OpId,
        seen: Vec<Dot>,
        unseen: Option<Dot>,
    },
    /// A breakdown of a counter's `total`. `last` lists the latest increments as (request, amount), and `earlier` is the
    /// sum of the older ones.
    Amounts {
        earlier: Option<i64>,
        last: Vec<(OpId, i64)>,
        total: i64,
    },
    /// This remove did nothing: its client sent no context, and the node that applied it had no tag for the item.
    NothingToRemove(OpId),
    /// The request `update` was applied more than once: by each of `nodes`, in that order.
    RanAgain {
        update: OpId,
        nodes: Vec<NodeId>,
        is_by_client: bool,
    },
    /// The counter's total is the sum of its columns.
    Sum(Rc<Crdt>),
}

impl MergingFact {
    pub(crate) const fn request(&self) -> Option<OpId> {
        match *self {
            Self::Tagged { add: op, .. }
            | Self::RemoveMissedTag { remove: op, .. }
            | Self::RemoveSawTags { remove: op, .. }
            | Self::NothingToRemove(op)
            | Self::BlindRemove { remove: op, .. }
            | Self::RanAgain { update: op, .. } => Some(op),
            Self::Sum(_) | Self::Amounts { .. } => None,
        }
    }
}

impl From<MergingFact> for Fact {
    fn from(fact: MergingFact) -> Self {
        Fact::Merging(fact)
    }
}

impl<'a> Candidates<'a> {
    fn updates(&self) -> Option<Updates<'a>> {
        Some(Updates { ledger: self.ledger, key: self.run.key?.id, until: self.end })
    }

    /// Adds explanation steps for the updates that make up a set or a counter, the surprising ones first.
    pub fn add_updates(&mut self, state: &Rc<Crdt>) -> Option<()> {
        let updates = self.updates()?;
        let included =
            || updates.all().rev().filter(|op| op.runs_in(state, updates.until).next().is_some());
        for op in included().filter(|op| updates.repeat(op, state).is_some()).take(WRITERS_MAX) {
            self.add_repeat(op);
        }
        if state.counter().is_some() {
            let has_timed_out = |op: &&OpRecord| {
                !op.is_acknowledged() && op.completed_event.is_some_and(|it| it < updates.until)
            };
            included().filter(has_timed_out).take(WRITERS_MAX).for_each(|op| self.add_write(op.op));
            let last = included().next()?.runs_in(state, self.end).next_back()?;
            self.write.get_or_insert(last.applied.op);
            self.add_amounts(state);
            let place = self.request().and_then(|read| read.coordinator).unwrap_or(last.node);
            self.add(self.end - 1, place, MergingFact::Sum(Rc::clone(state)).into(), []);
            return Some(());
        }
        if let Some((remove, tag)) = updates.survivors(state).first() {
            return self.add_survivor(remove, *tag);
        }
        let is_gone = |item: &str| state.set().is_some_and(|set| set.tags(item).is_empty());
        let is_effective =
            |op: &&OpRecord| matches!(op.update(), Some(Update::Remove(item)) if is_gone(item));
        included()
            .filter(is_effective)
            .take(2)
            .for_each(|remove| _ = self.add_remove(remove, None));
        let is_live =
            |op: &&OpRecord| matches!(op.update(), Some(Update::Add(item)) if !is_gone(item));
        for add in included().filter(is_live).take(2) {
            self.add_tag(add, add.runs_in(state, self.end).next_back()?);
        }
        Some(())
    }

    /// Adds an explanation step that lists a counter's increments. Adds none if they don't sum to its total, as can happen
    /// after a node is restored.
    pub fn add_amounts(&mut self, state: &Crdt) -> Option<()> {
        let (total, end) = (state.counter()?.total(), self.end);
        let mut runs = Vec::new();
        for op in self.updates()?.all() {
            let amount = op.update()?.amount();
            runs.extend(op.runs_in(state, end).map(|run| (op.op, amount, (run.event, run.node))));
        }
        let sum = |runs: &[(OpId, i64, _)]| runs.iter().map(|it| it.1).fold(0, i64::saturating_add);
        let (.., (event, node)) = *runs.last().filter(|_| sum(&runs) == total)?;
        let (earlier, last) =
            runs.split_at(if runs.len() > WRITERS_MAX + 1 { runs.len() - WRITERS_MAX } else { 0 });
        let (earlier, last) =
            (earlier.first().map(|_| sum(earlier)), last.iter().map(|it| (it.0, it.1)).collect());
        self.add(event, node, MergingFact::Amounts { earlier, last, total }.into(), []);
        Some(())
    }

    /// Explains what an acknowledged update did to a set or counter. The new steps name the tag it added, the tags it
    /// removed, and whether it was applied more than once.
    pub fn add_effect(&mut self, op: &OpRecord) -> Option<()> {
        let run = op.runs(self.end).next_back()?;
        if op.runs(self.end).nth(1).is_some() {
            self.add_repeat(op);
        }
        match op.update()? {
            Update::Add(_) => self.add_tag(op, run),
            Update::Remove(_) => self.add_remove(op, None)?,
            Update::Increment(_) => {}
        }
        Some(())
    }

    fn add_repeat(&mut self, op: &OpRecord) {
        let runs: Vec<&Run> = op.runs(self.end).collect();
        let [first, .., last] = runs[..] else { return };
        let fact = MergingFact::RanAgain {
            update: op.op,
            nodes: runs.iter().map(|run| run.node).collect(),
            is_by_client: first.applied.attempt != last.applied.attempt,
        };
        self.remove_write(op.op);
        self.add(last.event, last.node, fact.into(), []);
    }

    fn add_tag(&mut self, add: &OpRecord, run: &Run) {
        let Some(tag) = run.applied.effect.dot() else { return };
        let test = self.run.command_of(add.op).map(|one| Change::Skip(vec![one.event]));
        self.remove_write(add.op);
        self.add(run.event, run.node, MergingFact::Tagged { add: add.op, tag }.into(), test);
    }

    /// Returns the removed item's tags that `remove` had seen. Only the last `WRITERS_MAX` are kept.
    fn seen_by(&self, remove: &OpRecord) -> Option<Vec<Dot>> {
        let (item, run) = (remove.update()?.item()?, remove.runs(self.end).next_back()?);
        let seen = self.updates()?.adds(item).filter(|(_, add)| saw(run, add));
        let mut tags: Vec<Dot> = seen.filter_map(|(_, add)| add.applied.effect.dot()).collect();
        Some(tags.split_off(tags.len().saturating_sub(WRITERS_MAX)))
    }

    /// Adds an explanation step that lists the tags dropped by a remove from a set. `unseen` is a tag of the same item that
    /// the remove missed.
    fn add_remove(&mut self, request: &OpRecord, unseen: Option<Dot>) -> Option<()> {
        let (remove, seen, run) =
            (request.op, self.seen_by(request)?, request.runs(self.end).next_back()?);
        let test = self
            .run
            .command_of(remove)
            .filter(|_| unseen.is_none())
            .map(|one| Change::Skip(vec![one.event]));
        self.remove_write(remove);
        if matches!(&self.sent(request)?.ask, RequestBody::Put { context, .. } if context.is_empty())
        {
            self.add(
                run.event,
                run.node,
                MergingFact::BlindRemove { remove, seen, unseen }.into(),
                test,
            );
            return Some(());
        }
        let fact = match unseen {
            Some(unseen) => MergingFact::RemoveMissedTag { remove, seen, unseen },
            None => MergingFact::RemoveSawTags { remove, seen },
        };
        self.add(request.invoked_event, Endpoint::Client(request.client), fact.into(), test);
        Some(())
    }

    /// Explains why an item survived `remove`. One new step shows the add that has the tag `unseen`, and others show why
    /// the remove didn't see it.
    fn add_survivor(&mut self, remove: &OpRecord, unseen: Dot) -> Option<()> {
        let (add, run) = self.updates()?.add_of(remove.update()?.item()?, unseen)?;
        self.add_tag(add, run);
        self.add_remove(remove, Some(unseen));
        self.add_separation(remove, add);
        Some(())
    }

    /// Explains a remove that found nothing to remove. Returns `None` for any other request.
    pub fn explain_empty_remove(&mut self, remove: &OpRecord) -> Option<()> {
        let mut notes =
            remove.found_no_item().then(|| self.notes(remove.invoked_event..self.end))?;
        let (_, node, _) = notes.rfind(|it| *it.2 == Note::NoItem { op: remove.op })?;
        let item = remove.update()?.item()?;
        if let Some((add, run)) = self.updates()?.adds(item).next_back() {
            match self.updates()?.remove_of(item, run) {
                Some(earlier) => _ = self.add_remove(earlier, None),
                None => {
                    self.add_write(add.op);
                    self.explain_absence(node, add, self.end);
                }
            }
        }
        self.add(self.end - 1, node, MergingFact::NothingToRemove(remove.op).into(), []);
        Some(())
    }
}
