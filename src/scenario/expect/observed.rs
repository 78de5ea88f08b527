//! The read-only view of a run that expectations use.

use crate::check::{Verdict, judge};
use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::{Key, NodeId, OpId};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::dynamo::version::Record;
use crate::limits::{CHOICES_MAX, TRIAL_STEPS_MAX};
use crate::scenario::error::Problem;
use crate::scenario::expect::{OpIndex, Subject, Watches};
use crate::scenario::format::Clock;
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::world::World;
use crate::time::SimTime;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

#[derive(Clone, Copy)]
pub struct Observed<'a> {
    pub(in crate::scenario) history: &'a History,
    pub(in crate::scenario) ledger: &'a Ledger,
    /// The script's operations, indexed by [`OpIndex`].
    pub(in crate::scenario) ops: &'a [OpId],
    /// The time that the script has reached.
    pub(in crate::scenario) at: SimTime,
    /// The operations that the expectation's `as` names currently refer to.
    pub(in crate::scenario) chosen: &'a [OpId],
    /// The expectations that are tracked over the whole run.
    pub(in crate::scenario) watches: &'a Watches,
    /// Whether the check runs after an event, for a `once`, `always` or `most_siblings` expectation, rather than as a step
    /// of the script.
    pub(in crate::scenario) is_moment: bool,
    /// The work budget of the expectation being checked, if any. It limits the extra steps played in copies of the run, and
    /// the operations tried for `as` names.
    pub(in crate::scenario) work: Option<&'a Work>,
}

/// The work budget for checking one expectation, and the warnings raised along the way. It limits trials (extra steps in a
/// copy of the run) and the search for `as` bindings. Nested expectations share their parent's.
#[derive(Debug)]
pub(in crate::scenario) struct Work {
    /// How many operations have been tried as the meaning of an `as` name.
    pub tried: Cell<u32>,
    /// How many simulation steps are left for trials, which play extra steps in a copy of the run.
    pub steps: Cell<u64>,
    /// Warnings from the steps of trials, which play extra steps in a copy of the run.
    pub warnings: RefCell<Vec<Problem>>,
}

impl Work {
    /// Records the warnings, and skips duplicates. Duplicates arise because an expectation may be checked once for each
    /// operation that an `as` name could refer to.
    pub fn remark(&self, warnings: Vec<Problem>) {
        let mut known = self.warnings.borrow_mut();
        for warning in warnings {
            if !known.contains(&warning) {
                known.push(warning);
            }
        }
    }
}

impl Default for Work {
    fn default() -> Self {
        let (tried, warnings) = (Cell::default(), RefCell::default());
        Self { tried, steps: Cell::new(TRIAL_STEPS_MAX), warnings }
    }
}

impl<'a> Observed<'a> {
    pub fn world(self) -> &'a World {
        self.history.world()
    }

    pub fn history(self) -> &'a History {
        self.history
    }

    /// Counts one more attempt to match an `as` name to an operation. Returns false once there have been more than
    /// `CHOICES_MAX`.
    pub(in crate::scenario) fn may_try(self) -> bool {
        self.work.is_none_or(|Work { tried, .. }| {
            tried.set(tried.get().saturating_add(1));
            tried.get() <= CHOICES_MAX
        })
    }

    pub fn op(self, op: OpIndex) -> Option<&'a OpRecord> {
        self.ledger.get(*self.ops.get(op as usize)?)
    }

    pub(in crate::scenario) fn meant(self, subject: Subject) -> Option<&'a OpRecord> {
        match subject {
            Subject::Scripted(op) => self.op(op),
            Subject::Chosen(at) => self.ledger.get(*self.chosen.get(at)?),
        }
    }

    /// Returns the nodes that store this write, in id order. Includes stand-ins and nodes that are down.
    pub fn holders(self, op: &OpRecord) -> Vec<NodeId> {
        op.holders(self.world())
    }

    pub fn name(self, node: NodeId) -> String {
        self.world().names().node(node).to_string()
    }

    pub fn names(self, nodes: &[NodeId]) -> Vec<String> {
        nodes.iter().map(|node| self.name(*node)).collect()
    }

    /// Converts a vector clock to a map keyed by actor name.
    pub fn clock(self, clock: &VectorClock) -> Clock {
        let entries = self.world().names().clock(clock).into_iter();
        entries.map(|(name, counter)| (name.to_string(), counter)).collect()
    }

    /// Resolves a key, even if the run hasn't used it yet.
    fn key(self, name: &str) -> Key {
        let names = self.world().names();
        names.find_key(name).unwrap_or_else(|| names.as_ref().clone().add_key(name))
    }

    pub(in crate::scenario) fn plan(self, via: NodeId, key: &str) -> Vec<Replica> {
        let (world, key) = (self.world(), self.key(key));
        world.node(via).map(|node| node.plan(self.at, world.cluster(), key)).unwrap_or_default()
    }

    /// Returns a key's primaries in preference order.
    pub fn primaries(self, key: &str) -> Vec<NodeId> {
        let cluster = self.world().cluster();
        cluster.view.ring.primaries(self.key(key), cluster.policy.quorum.n)
    }

    /// Runs the consistency checks on a key, starting from its seeded value. Returns `None` for an unused
    /// key.
    pub fn verdict(self, key: &str) -> Option<Verdict> {
        self.verdict_from(key, judge::initial(self.history.commands(), key).as_ref())
    }

    /// Runs the consistency checks on a key, starting from `initial`.
    pub(in crate::scenario) fn verdict_from(
        self,
        key: &str,
        initial: Option<&Value>,
    ) -> Option<Verdict> {
        let world = self.world();
        let key = match world.names().find_key(key) {
            // A watch treats an unused key as having an empty history.
            None if self.is_moment => self.key(key),
            known => known?,
        };
        if self.is_of_shop(key) {
            return None;
        }
        judge::judge(self.ledger, world, self.at, key, initial)
    }

    /// Returns true if `key` is a set or a counter. With `None`, returns true if any key is.
    pub(super) fn has_merging(self, key: Option<&str>) -> bool {
        let mut keys =
            self.world().names().keys().filter(|(name, _)| key.is_none_or(|key| *key == ***name));
        keys.any(|(_, key)| self.ledger.is_merging(key.id))
    }

    /// Returns true if simulated shoppers use the key. The run keeps no record of their requests.
    pub(super) fn is_of_shop(self, key: Key) -> bool {
        self.world().shop().is_some_and(|shop| shop.has_key(key.id))
    }

    /// Counts the key's siblings across all nodes that are up.
    pub fn live_versions(self, key: &str) -> u64 {
        let whole = judge::whole(self.world(), self.key(key));
        whole.map_or(0, |whole| whole.siblings.len() as u64)
    }

    /// Returns true if the key's replicas hold the same data, ignoring those that are down.
    pub fn has_converged(self, key: &str) -> bool {
        judge::has_converged(self.world(), self.key(key))
    }

    /// Returns the copy that `replica.holder` stores for `replica.primary`.
    pub fn held(self, key: &str, replica: Replica) -> Option<&'a Rc<Record>> {
        let node = self.world().node(replica.holder)?;
        node.store().get(self.key(key).id, replica)
    }

    /// Returns the target of each hint that the node holds.
    pub fn hints(self, node: NodeId) -> Vec<NodeId> {
        let world = self.world();
        let Some(node) = world.node(node) else { return Vec::new() };
        let copies = node.store().hinted().map(|(primary, _, _)| primary);
        copies.chain(world.valid_hints(node, self.at).map(|hint| hint.target)).collect()
    }
}
