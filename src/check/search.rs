//! Searches for a linearization when a read's value could have come from several writes.
//!
//! This is Lowe's just-in-time variant ("Testing for linearizability", 2017) of the algorithm by Wing & Gong
//! ("Testing and verifying concurrent objects", 1993). It processes replies in arrival order and keeps every
//! *configuration* the history allows so far: the register's value, and which running operations are already
//! placed in the order. At each reply, it extends each configuration with running writes until that reply's
//! operation is placed. Deduplicating configurations makes the cost exponential in the number of concurrent
//! operations instead of the history's length.
//!
//! A register allows three safe shortcuts:
//! - A read changes nothing, so it is placed as soon as the register holds its value.
//! - A write that no later read returns is placed just before the next write.
//! - Among writes of the same value, the one that completes first is placed first.

use crate::sort::{Gather, Sorted};
use std::collections::{BTreeMap, BTreeSet};

use super::linearizable::{Access, Replies};
use super::table::{INITIAL, NEVER, RegisterContent, Table};

/// The number of 64-bit words in a bit set of running operations, which has one bit per operation. The search gives up if
/// more operations run concurrently than the set has bits.
const WORDS: usize = 4;

/// What the search found.
#[derive(Debug)]
pub(super) enum Searched {
    /// A linearization of the whole history.
    Ordered(Vec<Access>),
    /// `order` covers the first `answered` replies. The next reply can't be linearized.
    Stuck { order: Vec<Access>, answered: usize },
    /// The search hit its step or concurrency limit. `order` is the partial result.
    GaveUp { order: Vec<Access> },
}

/// A bit set of the running operations that one `Configuration` of the search has already put into its order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct PlacedOperations([u64; WORDS]);

impl PlacedOperations {
    const fn has(&self, slot: usize) -> bool {
        self.0[slot / 64] >> (slot % 64) & 1 == 1
    }

    const fn add(&mut self, slot: usize) {
        self.0[slot / 64] |= 1 << (slot % 64);
    }

    const fn remove(&mut self, slot: usize) {
        self.0[slot / 64] &= !(1 << (slot % 64));
    }
}

/// The number that stands for the register's current value. `None` if no later read returns that value.
type Holding = Option<u32>;

/// One candidate state of the search that fits the history so far. It holds the register's value and the running operations
/// that are already ordered. It also points to the end of the linked list of operations that led here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Configuration {
    holding: Holding,
    placed: PlacedOperations,
    link: u32,
}

/// An operation that has been invoked but not yet answered, at the point in the history that the search has reached.
#[derive(Clone, Copy, Debug)]
struct Running {
    event: Access,
    slot: usize,
    content: u32,
    completed: u64,
}

/// The search gave up.
struct OutOfSteps;

/// The state of the search for a linearization. Each candidate order of operations is a linked list that points backward,
/// so orders that begin alike share those entries.
pub(super) struct Search<'table> {
    table: &'table Table<'table>,
    replies: &'table Replies,
    step_limit: u32,
    /// A number for each distinct value of the register.
    numbers: BTreeMap<RegisterContent, u32>,
    /// For each value of the register, the number of replies up to and including the last read of that value.
    shown_until: Vec<usize>,
    /// Operations that haven't started, in reverse invocation order.
    to_begin: Vec<(u64, Access)>,
    running: Vec<Running>,
    free_slots: Vec<usize>,
    /// Stores the operation orders tried so far, as linked lists in one vector. An entry is (index of the previous entry,
    /// next operation). Entry 0 is a sentinel.
    links: Vec<(u32, Access)>,
    configurations: Vec<Configuration>,
}

impl<'table> Search<'table> {
    pub(super) fn new(
        table: &'table Table<'table>,
        replies: &'table Replies,
        step_limit: u32,
    ) -> Self {
        let contents: BTreeSet<RegisterContent> =
            table.writes.iter().map(|write| write.content).gather();
        let numbers: BTreeMap<RegisterContent, u32> = contents.into_iter().zip(0..).gather();
        let mut shown_until = vec![0; numbers.len()];
        for (index, event) in replies.in_order.iter().enumerate() {
            if let Some(number) = shown_number(table, &numbers, *event) {
                shown_until[number as usize] = index + 1;
            }
        }
        let writes = table.writes.iter().enumerate().skip(1);
        let mut to_begin: Vec<(u64, Access)> = writes
            .map(|(index, write)| (write.invoked, Access::Write(index)))
            .chain(
                table
                    .reads
                    .iter()
                    .enumerate()
                    .map(|(index, read)| (read.invoked, Access::Read(index))),
            )
            .collect();
        to_begin.order_by(|one, other| other.cmp(one));
        let initial = numbers.get(&table.writes[INITIAL].content).copied();
        Self {
            table,
            replies,
            step_limit,
            numbers,
            shown_until,
            to_begin,
            running: Vec::new(),
            free_slots: (0..WORDS * 64).rev().collect(),
            links: vec![(0, Access::Write(INITIAL))],
            configurations: vec![Configuration {
                holding: initial,
                placed: PlacedOperations::default(),
                link: 0,
            }],
        }
    }

    /// Processes replies in order until one can't be linearized.
    pub(super) fn run(mut self) -> Searched {
        for answered in 0..self.replies.in_order.len() {
            if answered == self.replies.possible {
                return Searched::Stuck { order: self.order(), answered };
            }
            match self.take_reply(answered) {
                Ok(next) if next.is_empty() => {
                    return Searched::Stuck { order: self.order(), answered };
                }
                Ok(next) => self.configurations = next,
                Err(OutOfSteps) => {
                    return Searched::GaveUp { order: self.order() };
                }
            }
        }
        Searched::Ordered(self.order())
    }

    /// Processes the reply at index `answered`. Returns the distinct search states that have ordered its operation. An
    /// empty result means that the reply can't be linearized.
    fn take_reply(&mut self, answered: usize) -> Result<Vec<Configuration>, OutOfSteps> {
        let replied = self.replies.in_order[answered];
        let completed = match replied {
            Access::Write(write) => self.table.writes[write].completed,
            Access::Read(read) => self.table.reads[read].completed,
        };
        self.retire(answered);
        self.begin_until(completed, answered)?;
        let Some(place) = self.running.iter().position(|running| running.event == replied) else {
            return Ok(Vec::new());
        };
        let target = self.running[place];
        let mut next = self.place(target, answered)?;
        self.running.remove(place);
        self.free_slots.push(target.slot);
        for configuration in &mut next {
            configuration.placed.remove(target.slot);
        }
        next.order();
        next.dedup_by_key(|configuration| (configuration.holding, configuration.placed));
        Ok(next)
    }

    fn is_shown_from(&self, content: u32, answered: usize) -> bool {
        self.shown_until[content as usize] > answered
    }

    /// Drops state that no longer matters after the first `answered` replies. It forgets the register values that no later
    /// read returns. It also forgets writes of those values that never complete.
    fn retire(&mut self, answered: usize) {
        let shown_until = &self.shown_until;
        let is_shown = |content: u32| shown_until[content as usize] > answered;
        for configuration in &mut self.configurations {
            configuration.holding = configuration.holding.filter(|&content| is_shown(content));
        }
        let (kept, retired): (Vec<Running>, Vec<Running>) = self
            .running
            .iter()
            .partition(|running| running.completed != NEVER || is_shown(running.content));
        self.running = kept;
        for running in retired {
            self.free_slots.push(running.slot);
            for configuration in &mut self.configurations {
                configuration.placed.remove(running.slot);
            }
        }
    }

    /// Marks as running the operations that were invoked up to `position` in the history. An operation invoked exactly at
    /// `position` is included, so it starts before a reply at the same position.
    fn begin_until(&mut self, position: u64, answered: usize) -> Result<(), OutOfSteps> {
        while let Some((_, event)) = self.to_begin.pop_if(|(invoked, _)| *invoked <= position) {
            let (number, completed) = match event {
                Access::Write(write) => {
                    let write = &self.table.writes[write];
                    (self.numbers.get(&write.content).copied(), write.completed)
                }
                Access::Read(read) => (
                    shown_number(self.table, &self.numbers, event),
                    self.table.reads[read].completed,
                ),
            };
            // A read of siblings or of an unwritten value fails later, when its reply is processed.
            let Some(content) = number else { continue };
            if completed == NEVER && !self.is_shown_from(content, answered) {
                continue;
            }
            let slot = self.free_slots.pop().ok_or(OutOfSteps)?;
            self.running.push(Running { event, slot, content, completed });
            if let Access::Read(_) = event {
                for index in 0..self.configurations.len() {
                    let mut configuration = self.configurations[index];
                    if configuration.holding == Some(content) {
                        self.append(&mut configuration, event, slot)?;
                        self.configurations[index] = configuration;
                    }
                }
            }
        }
        // Try writes in completion order.
        self.running.order_by_key(|running| (running.completed, running.event));
        Ok(())
    }

    /// Returns every search state in which the operation `target` has been ordered. It gets them by appending running
    /// writes to each current state's order until that order includes `target`.
    fn place(
        &mut self,
        target: Running,
        answered: usize,
    ) -> Result<Vec<Configuration>, OutOfSteps> {
        let mut next = Vec::new();
        let mut seen = BTreeSet::new();
        let mut open = self.configurations.clone();
        while let Some(configuration) = open.pop() {
            if configuration.placed.has(target.slot) {
                next.push(configuration);
                continue;
            }
            let mut tried: Vec<u32> = Vec::new();
            for index in 0..self.running.len() {
                let running = self.running[index];
                let Access::Write(_) = running.event else {
                    continue;
                };
                let is_useful =
                    running.slot == target.slot || self.is_shown_from(running.content, answered);
                if configuration.placed.has(running.slot)
                    || !is_useful
                    || tried.contains(&running.content)
                {
                    continue;
                }
                tried.push(running.content);
                let placed = self.overwrite(configuration, running, answered)?;
                if seen.insert((placed.holding, placed.placed)) {
                    open.push(placed);
                }
            }
        }
        Ok(next)
    }

    /// Appends `write` to the order in `configuration`, one state of the search. Before it go the running writes that no
    /// later read returns. After it go the running reads that return its value.
    fn overwrite(
        &mut self,
        mut configuration: Configuration,
        write: Running,
        answered: usize,
    ) -> Result<Configuration, OutOfSteps> {
        for index in 0..self.running.len() {
            let Running { event, slot, content, .. } = self.running[index];
            let is_unread =
                matches!(event, Access::Write(_)) && !self.is_shown_from(content, answered);
            if is_unread && slot != write.slot && !configuration.placed.has(slot) {
                self.append(&mut configuration, event, slot)?;
            }
        }
        self.append(&mut configuration, write.event, write.slot)?;
        configuration.holding =
            Some(write.content).filter(|&content| self.is_shown_from(content, answered));
        for index in 0..self.running.len() {
            let Running { event, slot, content, .. } = self.running[index];
            let waits = matches!(event, Access::Read(_)) && content == write.content;
            if waits && !configuration.placed.has(slot) {
                self.append(&mut configuration, event, slot)?;
            }
        }
        Ok(configuration)
    }

    /// Appends an operation to the order in `configuration`, one state of the search. Each call counts toward the step
    /// limit.
    fn append(
        &mut self,
        configuration: &mut Configuration,
        event: Access,
        slot: usize,
    ) -> Result<(), OutOfSteps> {
        let link = u32::try_from(self.links.len()).map_err(|_| OutOfSteps)?;
        if link > self.step_limit {
            return Err(OutOfSteps);
        }
        self.links.push((configuration.link, event));
        configuration.link = link;
        configuration.placed.add(slot);
        Ok(())
    }

    /// Returns the order of operations that led to the search's first candidate state.
    fn order(&self) -> Vec<Access> {
        let mut order = Vec::new();
        let mut link = self.configurations.first().map_or(0, |configuration| configuration.link);
        while link != 0 {
            let (before, event) = self.links[link as usize];
            order.push(event);
            link = before;
        }
        order.reverse();
        order
    }
}

/// Looks up a read's returned value in `numbers`. Returns `None` for a write, and for a read that returned siblings or a
/// value that nobody wrote.
fn shown_number(
    table: &Table<'_>,
    numbers: &BTreeMap<RegisterContent, u32>,
    event: Access,
) -> Option<u32> {
    let Access::Read(read) = event else {
        return None;
    };
    numbers.get(&table.reads[read].content()?).copied()
}
