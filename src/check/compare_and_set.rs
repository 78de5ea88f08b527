//! Checks linearizability of a register whose writes depend on its value: compare-and-set, or a put of
//! single cells.
//!
//! Like `search`, it takes the replies in order and keeps every configuration that they allow (Lowe, "Testing
//! for linearizability", 2017). That module's shortcuts assume that a write fits anywhere, which a conditional
//! one doesn't. Two remain: a read is placed as soon as the register holds its value, and an unacknowledged
//! write is left out if nothing reads or requires its value.

use super::history::{KeyHistory, OperationId, OperationKind, OperationOutcome, ValueId};
use super::linearizable::{Judgement, Linearizability};
use std::collections::{BTreeMap, BTreeSet};

/// The register's value. `None` if it's absent.
type Content = Option<ValueId>;

/// What an operation needs the register to hold.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Needs {
    Anything,
    Exactly(Content),
    /// A read of several values, which no register returns.
    Siblings,
}

struct Access {
    id: OperationId,
    invoked: u64,
    /// `None` for a write that may take effect at any later time, or never.
    completed: Option<u64>,
    needs: Needs,
    writes: Option<Content>,
}

/// The register's value, and the running operations that have taken effect.
type State = (Content, BTreeSet<usize>);

/// Returns the value after a write, from the old value and the written one. `None` if writes replace it.
type Overlay<'a> = Option<&'a mut dyn FnMut(ValueId, ValueId) -> ValueId>;

fn accesses(history: &KeyHistory) -> Vec<Access> {
    let mut all = Vec::new();
    for operation in history.operations() {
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
        .collect();
    all.retain(|it| it.completed.is_some() || it.writes.is_some_and(|it| needed.contains(&it)));
}

struct Search<'a> {
    overlay: Overlay<'a>,
    accesses: Vec<Access>,
    running: Vec<usize>,
    /// Placements as (previous link, operation), so that orders share their beginnings.
    links: Vec<(Option<usize>, usize)>,
    /// Each state that the replies so far allow, with the last link of an order that leads to it.
    states: BTreeMap<State, Option<usize>>,
}

pub(super) fn search(
    history: &KeyHistory,
    step_limit: u32,
    overlay: Overlay<'_>,
) -> Linearizability {
    let mut accesses = accesses(history);
    if overlay.is_none() {
        drop_unused_writes(&mut accesses);
    }
    let ends = accesses.iter().enumerate().filter_map(|(at, it)| Some((it.completed?, at)));
    let replies: BTreeSet<(u64, usize)> = ends.collect();
    let states = BTreeMap::from([((history.initial(), BTreeSet::new()), None)]);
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
    /// Returns the states in which `replied` has taken effect, or `None` if the steps run out.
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
                placed.insert(read);
            }
            if placed.remove(&replied) {
                next.entry((content, placed)).or_insert(link);
                continue;
            }
            for write in fitting {
                let Some(written) = self.accesses[write].writes else { continue };
                let written = match (&mut self.overlay, content, written) {
                    (Some(overlay), Some(old), Some(new)) => Some(overlay(old, new)),
                    _ => written,
                };
                let state = (written, placed.iter().copied().chain([write]).collect());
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

    fn result(&self, judgement: Judgement, misfit: Option<usize>) -> Linearizability {
        let last = self.states.values().next().copied().flatten();
        let links = std::iter::successors(last, |link| self.links[*link].0);
        let mut order: Vec<_> = links.map(|link| self.accesses[self.links[link].1].id).collect();
        order.reverse();
        Linearizability { judgement, order, cannot_fit: misfit.map(|at| self.accesses[at].id) }
    }
}
