//! Checks linearizability of a register whose writes depend on its value: compare-and-set, or a put of
//! single cells.
//!
//! Like `search`, it takes the replies in order and keeps every configuration that they allow (Lowe, "Testing
//! for linearizability", 2017). That module's shortcuts assume that a write fits anywhere, which a conditional
//! one doesn't. Two remain: a read is placed as soon as the register holds its value, and an unacknowledged
//! write is placed only for a running operation that reads or requires its value.

use super::history::{
    KeyHistory, Operation, OperationId, OperationKind, OperationOutcome, ValueId,
};
use super::linearizable::{Judgement, Linearizability};
use crate::sort::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// The register's value. `None` if it's absent.
type Content = Option<ValueId>;

/// What an operation needs the register to hold.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Needs {
    Anything,
    Exactly(Content),
    /// The operation read several values. A register holds only one, so this need is never met.
    Siblings,
}

struct Access {
    id: OperationId,
    invoked: u64,
    /// When the operation completed. `None` for a write that may take effect at any later time, or never.
    completed: Option<u64>,
    needs: Needs,
    writes: Option<Content>,
}

/// A state of the search: the register's value, and the ascending indices of the running operations that have already
/// taken effect.
type State = (Content, Vec<usize>);

fn insert(placed: &mut Vec<usize>, access: usize) {
    placed.insert(placed.partition_point(|other| *other < access), access);
}

/// A function that returns the value after a write, given the old value and the written one. `None` if a write simply
/// replaces the value.
type Overlay<'a> = Option<&'a mut dyn FnMut(Content, ValueId) -> Content>;

fn accesses(history: &KeyHistory, operations: &[Operation]) -> Vec<Access> {
    let mut all = Vec::new();
    for operation in operations {
        let is_ok = operation.outcome == OperationOutcome::Ok;
        let (needs, writes) = match &operation.kind {
            OperationKind::Write { .. } if operation.outcome == OperationOutcome::Unavailable => {
                continue;
            }
            OperationKind::Write { value } => {
                let condition = history.conditions().get(&operation.id);
                (condition.map_or(Needs::Anything, |it| Needs::Exactly(*it)), Some(*value))
            }
            OperationKind::Read { .. } if !is_ok => continue,
            OperationKind::Read { values } if values.len() > 1 => (Needs::Siblings, None),
            OperationKind::Read { values } => (Needs::Exactly(values.first().copied()), None),
        };
        let completed = operation.completed.filter(|_| is_ok).map(|end| end.sequence);
        let (id, invoked) = (operation.id, operation.invoked.sequence);
        all.push(Access { id, invoked, completed, needs, writes });
    }
    all
}

fn drop_unused_writes(all: &mut Vec<Access>) {
    let needed: BTreeSet<Content> = all
        .iter()
        .filter_map(|it| if let Needs::Exactly(content) = it.needs { Some(content) } else { None })
        .gather();
    all.retain(|it| it.completed.is_some() || it.writes.is_some_and(|it| needed.contains(&it)));
}

struct Search<'a> {
    overlay: Overlay<'a>,
    accesses: Vec<Access>,
    running: Vec<usize>,
    /// The orders found so far, as linked lists that share their beginnings. Each link has the previous link's index
    /// and the operation placed after it.
    links: Vec<(Option<usize>, usize)>,
    /// The states that are consistent with the replies so far. Each maps to an index into `links`, where one order that
    /// leads to that state ends.
    states: BTreeMap<State, Option<usize>>,
}

pub(super) fn search(history: &KeyHistory, step_limit: u32) -> Linearizability {
    search_among(history, history.operations(), step_limit, None)
}

/// Searches for a valid order of `operations`, instead of the history's own operations. The parts of one operation may
/// share its ID.
pub(super) fn search_among(
    history: &KeyHistory,
    operations: &[Operation],
    step_limit: u32,
    overlay: Overlay<'_>,
) -> Linearizability {
    let mut accesses = accesses(history, operations);
    if overlay.is_none() {
        drop_unused_writes(&mut accesses);
    }
    let ends = accesses.iter().enumerate().filter_map(|(at, it)| Some((it.completed?, at)));
    let replies: BTreeSet<(u64, usize)> = ends.gather();
    let states = BTreeMap::from([((history.initial(), Vec::new()), None)]);
    let mut search = Search { overlay, accesses, running: Vec::new(), links: Vec::new(), states };
    let mut begun = 0;
    for (end, replied) in replies {
        // On a tie, requests come before replies.
        let until = search.accesses.partition_point(|it| it.invoked <= end);
        search.running.extend(begun..until);
        begun = until;
        match search.place(replied, step_limit) {
            None => return search.result(Judgement::Undecided, None),
            Some(next) if next.is_empty() => {
                return search.result(Judgement::Violated, Some(replied));
            }
            Some(next) => search.states = next,
        }
        search.running.retain(|running| *running != replied);
    }
    search.result(Judgement::Holds, None)
}

impl Search<'_> {
    /// Returns the states in which the operation `replied` has taken effect, or `None` if the search reaches its step
    /// limit.
    fn place(&mut self, replied: usize, limit: u32) -> Option<BTreeMap<State, Option<usize>>> {
        let (mut next, mut seen) = (BTreeMap::new(), BTreeSet::new());
        let mut open: Vec<_> = self.states.clone().into_iter().collect();
        while let Some(((content, mut placed), mut link)) = open.pop() {
            let fits = |at: &usize| {
                let needs = self.accesses[*at].needs;
                !placed.contains(at) && [Needs::Anything, Needs::Exactly(content)].contains(&needs)
            };
            let fitting: Vec<usize> = self.running.iter().copied().filter(fits).collect();
            for &read in fitting.iter().filter(|at| self.accesses[**at].writes.is_none()) {
                self.links.push((link, read));
                link = Some(self.links.len() - 1);
                insert(&mut placed, read);
            }
            if let Ok(at) = placed.binary_search(&replied) {
                placed.remove(at);
                next.entry((content, placed)).or_insert(link);
                continue;
            }
            for write in fitting {
                let Some(written) = self.accesses[write].writes else { continue };
                if self.can_wait(write, &placed) {
                    continue;
                }
                let written = match (&mut self.overlay, written) {
                    (Some(overlay), Some(new)) => overlay(content, new),
                    _ => written,
                };
                if written == content && self.accesses[write].completed.is_none() {
                    continue;
                }
                let mut state = (written, placed.clone());
                insert(&mut state.1, write);
                if seen.insert(State::clone(&state)) {
                    self.links.push((link, write));
                    open.push((state, Some(self.links.len() - 1)));
                }
            }
            if self.links.len() > limit as usize {
                return None;
            }
        }
        Some(next)
    }

    /// Returns true if the search needn't try this write next. There are two cases. An equal write is running and must take
    /// effect no later than this one. Or this write is unacknowledged, and no running operation needs its value.
    fn can_wait(&self, write: usize, placed: &[usize]) -> bool {
        let own = &self.accesses[write];
        let mut others = self.running.iter().filter(|at| **at != write && !placed.contains(at));
        let due = |at: usize| (self.accesses[at].completed.unwrap_or(u64::MAX), at);
        let goes_first = |at: &usize| {
            let other = &self.accesses[*at];
            (other.needs, other.writes) == (own.needs, own.writes) && due(*at) < due(write)
        };
        let needs_it =
            |at: &usize| Some(self.accesses[*at].needs) == own.writes.map(Needs::Exactly);
        others.clone().any(goes_first)
            || own.completed.is_none() && self.overlay.is_none() && !others.any(needs_it)
    }

    fn result(&self, judgement: Judgement, violation: Option<usize>) -> Linearizability {
        let last = self.states.values().next().copied().flatten();
        let links = std::iter::successors(last, |link| self.links[*link].0);
        let mut order: Vec<_> = links.map(|link| self.accesses[self.links[link].1].id).collect();
        order.reverse();
        let mut listed = BTreeSet::new();
        order.retain(|id| listed.insert(*id));
        Linearizability { judgement, order, cannot_fit: violation.map(|at| self.accesses[at].id) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Moment;
    use crate::time::SimTime;
    use rand_core::RngCore;
    use rand_pcg::Pcg32;

    /// Returns up to seven overlapping operations with few values, so that many are alike.
    fn history(seed: u64) -> KeyHistory {
        let mut dice = Pcg32::new(seed, 0);
        let mut below = |bound| dice.next_u32() % bound;
        let moment = |sequence: u32| Moment { at: SimTime::ZERO, sequence: sequence.into() };
        let (mut operations, mut conditions) = (Vec::new(), BTreeMap::new());
        for number in 0..3 + below(5) {
            let [value, expected] = [below(4), below(4)].map(|it| (it > 0).then_some(ValueId(it)));
            let (id, invoked) = (OperationId(number), moment(number));
            conditions.extend((below(3) == 0).then_some((id, expected)));
            let kind = match below(3) {
                0 => OperationKind::Read { values: value.into_iter().collect() },
                _ => OperationKind::Write { value },
            };
            let outcome =
                if below(3) == 0 { OperationOutcome::Unknown } else { OperationOutcome::Ok };
            let (completed, context) = (Some(moment(number + below(4))), Vec::new());
            operations.push(Operation {
                id,
                client: number,
                kind,
                invoked,
                made: invoked,
                completed,
                outcome,
                context,
            });
        }
        KeyHistory::new(None, operations).expect("a valid history").with_conditions(conditions)
    }

    /// Returns true if the operations in `left` have a valid order, starting from `content`. It tries every order.
    fn has_order(
        left: &[&Access],
        content: Content,
        after: fn(Content, ValueId) -> Content,
    ) -> bool {
        let Some(due) = left.iter().filter_map(|it| it.completed).min() else { return true };
        left.iter().any(|next| {
            let rest = Vec::from_iter(left.iter().copied().filter(|it| it.id != next.id));
            let write = |new: Content| after(content, new?);
            next.invoked <= due
                && [Needs::Anything, Needs::Exactly(content)].contains(&next.needs)
                && has_order(&rest, next.writes.map_or(content, write), after)
        })
    }

    #[test]
    fn the_shortcuts_agree_with_trying_every_order() {
        // Each bit of a value stands for a cell.
        let mut cells =
            |old: Content, new: ValueId| Some(ValueId(old.map_or(0, |it| it.0) | new.0));
        let mut holding = 0;
        for seed in 0..5_000 {
            let history = history(seed);
            let all = accesses(&history, history.operations());
            let all = Vec::from_iter(&all);
            let expected =
                [has_order(&all, None, |_, new| Some(new)), has_order(&all, None, cells)];
            let found = [
                search(&history, u32::MAX),
                search_among(&history, history.operations(), u32::MAX, Some(&mut cells)),
            ];
            assert_eq!(found.map(|it| it.holds()), expected, "seed {seed}");
            holding += u32::from(expected[0]);
        }
        assert!((1_000..4_000).contains(&holding), "{holding}");
    }
}
