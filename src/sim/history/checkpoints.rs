//! Snapshots of the world along a branch, so that any step is a short replay away. Recent checkpoints are
//! dense. Old ones are spaced further apart as the run grows, to fit a memory budget.

use crate::limits::CHECKPOINT_STEPS;
use crate::sim::trace::Summary;
use crate::sim::traffic::Shop;
use crate::sim::world::World;
use std::rc::Rc;

/// Up to this many keys, checkpoints are [`CHECKPOINT_STEPS`] apart. With more keys, they're further apart.
const DENSE_KEYS_MAX: u64 = 256;

/// Up to this many gossiping nodes, checkpoints are [`CHECKPOINT_STEPS`] apart. Each node keeps the heartbeats of all its
/// peers, so a checkpoint's size grows with the square of their number.
const DENSE_GOSSIPERS_MAX: u64 = 16;

/// The fewest steps between checkpoints while shoppers send traffic, because each checkpoint then copies all stores. This
/// is about two seconds at 50 shopper visits a second.
const TRAFFIC_STEPS: u64 = 2_048;

/// Returns the steps between recent checkpoints, a power of two. Each checkpoint copies the stores of busy nodes, so
/// the distance grows with the number of keys. Otherwise the cost of moving all keys would be quadratic.
pub(super) fn steps_between(world: &World) -> u64 {
    let keys = world.names().key_count() as u64;
    let mut factor = keys.div_ceil(DENSE_KEYS_MAX);
    if world.cluster().policy.gossip.is_some() {
        let crowd = (world.hosts().len() as u64).div_ceil(DENSE_GOSSIPERS_MAX);
        // A wait is little but gossip. Copying the heartbeats would take longer than playing it.
        factor = factor.max(if world.wait_end().is_some() { crowd * crowd } else { crowd });
    }
    let steps = CHECKPOINT_STEPS * factor.next_power_of_two();
    if world.shop().is_some_and(Shop::is_busy) { steps.max(TRAFFIC_STEPS) } else { steps }
}

#[derive(Clone, Debug)]
pub(super) struct Checkpoint {
    pub world: Rc<World>,
    /// The summary of all events before this checkpoint. It's set once the trace may drop some of those events to save
    /// memory.
    pub before: Option<Rc<Summary>>,
    /// Estimated bytes not shared with the previous checkpoint.
    bytes: u64,
}

/// One branch's checkpoints in step order, starting with the initial world.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints {
    list: Vec<Checkpoint>,
    /// How many checkpoints at the start of `list` count as old. Old checkpoints are `spacing` steps apart.
    old: usize,
    spacing: u64,
}

impl Checkpoints {
    pub fn new(world: &Rc<World>) -> Self {
        let before = Some(Rc::default());
        let first = Checkpoint { world: Rc::clone(world), before, bytes: 0 };
        Self { list: vec![first], old: 1, spacing: CHECKPOINT_STEPS }
    }

    #[cfg(test)]
    pub fn len(&self) -> usize {
        self.list.len()
    }

    pub fn first(&self) -> &Rc<World> {
        &self.list[0].world
    }

    pub fn worlds_mut(&mut self) -> impl Iterator<Item = &mut Rc<World>> {
        self.list.iter_mut().map(|it| &mut it.world)
    }

    /// Returns true if the newest checkpoint was taken after exactly this many steps.
    pub fn ends_at(&self, steps: u64) -> bool {
        self.list.last().is_some_and(|last| last.world.steps() == steps)
    }

    /// Returns the last checkpoint that satisfies `is_before`, which must hold for a prefix of the list.
    pub fn last_with(&self, is_before: impl Fn(&World) -> bool) -> &Checkpoint {
        let after = self.list.partition_point(|one| is_before(&one.world));
        &self.list[after.saturating_sub(1)]
    }

    /// Appends a checkpoint and returns its size in bytes.
    pub fn push(&mut self, world: &Rc<World>) -> u64 {
        let last = self.list.last();
        let bytes = last.map_or(0, |last| world.bytes_beside(&last.world));
        self.list.push(Checkpoint { world: Rc::clone(world), before: None, bytes });
        bytes
    }

    /// Returns the checkpoints up to `steps`, for a branch that forks there.
    pub fn up_to(&self, steps: u64) -> Self {
        let count = self.list.partition_point(|one| one.world.steps() <= steps);
        let list = self.list[..count].to_vec();
        Self { list, old: self.old.min(count), spacing: self.spacing }
    }

    pub fn bytes(&self) -> u64 {
        self.list.iter().map(|one| one.bytes).sum()
    }

    /// Returns the size of the checkpoints that no other branch shares.
    pub fn unshared_bytes(&self) -> u64 {
        let alone = self.list.iter().filter(|one| Rc::strong_count(&one.world) == 1);
        alone.map(|one| one.bytes).sum()
    }

    pub fn recent_bytes(&self) -> u64 {
        self.list[self.old..].iter().map(|one| one.bytes).sum()
    }

    /// Returns the trace length at the newest checkpoint.
    pub fn newest_trace_length(&self) -> u32 {
        self.list.last().map_or(0, |one| one.world.trace_length())
    }

    /// Returns the checkpoints that haven't been marked as old yet, in step order.
    pub fn recent(&mut self) -> &mut [Checkpoint] {
        &mut self.list[self.old..]
    }

    /// Marks the next `more` checkpoints as old, then drops some old ones until the rest fit `max_bytes`. Returns the bytes
    /// freed and the bytes added.
    pub fn age(&mut self, more: usize, max_bytes: u64) -> (u64, u64) {
        let first = self.old.max(1);
        self.old += more;
        let (mut before, mut after) = self.thin(first);
        while self.old > 1 && self.old_bytes() > max_bytes {
            self.spacing *= 2;
            let (freed, added) = self.thin(1);
            before += freed;
            after += added;
        }
        (before, after)
    }

    fn old_bytes(&self) -> u64 {
        self.list[..self.old].iter().map(|one| one.bytes).sum()
    }

    /// Drops old checkpoints that are too close together, starting at index `first`. Returns the bytes freed and the
    /// bytes added.
    fn thin(&mut self, first: usize) -> (u64, u64) {
        let old = self.old;
        let (mut before, mut after) = (0, 0);
        let mut is_last_gone = false;
        for (place, mut one) in (first..).zip(self.list.split_off(first)) {
            if place < old && !one.world.steps().is_multiple_of(self.spacing) {
                self.old -= 1;
                is_last_gone = true;
                // Dropping a checkpoint frees nothing if another branch shares it.
                before += if Rc::strong_count(&one.world) == 1 { one.bytes } else { 0 };
                continue;
            }
            if let Some(last) = self.list.last().filter(|_| is_last_gone) {
                before += one.bytes;
                one.bytes = one.world.bytes_beside(&last.world);
                after += one.bytes;
            }
            is_last_gone = false;
            self.list.push(one);
        }
        (before, after)
    }
}
