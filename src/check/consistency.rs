//! Judges what clients saw against four consistency models, over all keys together. An order is *legal* if each
//! read returns the latest write to its key. Every verdict has its proof: orders that work, or requests that clash.

mod causal;
mod clash;
mod conflict;
pub(crate) mod notation;
mod order;
mod request;
mod run;
mod set;
#[cfg(test)]
mod tests;

pub(crate) use conflict::{Conflict, Link};
pub(crate) use request::{Access, INITIAL, Request, Span};
pub(crate) use run::{RunHistory, Unfit};

use notation::TypedHistory;
use order::{Budget, Precedence, Searched};
use set::RequestSet;
use std::collections::BTreeSet;

pub(crate) const REQUESTS_MAX: usize = 200;
pub(crate) const CLIENTS_MAX: usize = 32;
/// The step limit for checking one consistency model. Two other searches each get the same limit: shrinking a failing
/// history, and finding values for reads whose result was left open.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) const STEPS_MAX: usize = 300_000;
/// The search's step limit on the page, which must judge a history between two frames.
pub(crate) const PAGE_STEPS_MAX: usize = 20_000;

/// A consistency model. They're listed strongest first, so each implies those after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Consistency {
    /// There is one legal order for all clients that respects real time (Herlihy and Wing, 1990).
    Linearizable,
    /// There is one legal order for all clients that respects each client's own order (Lamport, 1979).
    Sequential,
    /// Each client can explain its reads by some order of all writes. That order must respect causality (Ahamad and others,
    /// 1995). Convergence isn't required.
    Causal,
    /// Each client can explain its reads by some order of all writes. That order must keep every client's own order (Lipton
    /// and Sandberg, 1988).
    Pram,
}

pub(crate) const LADDER: [Consistency; 4] =
    [Consistency::Linearizable, Consistency::Sequential, Consistency::Causal, Consistency::Pram];

/// The verdict on one consistency model: the orders that prove it, the requests that clash, or why it's undecided.
/// Requests are given by their index in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Rung {
    Holds(Vec<Order>),
    Clash(Vec<usize>),
    Undecided(Doubt),
}

/// An order of requests that a consistency model allows. It omits any unanswered write that isn't needed to explain the
/// results.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Order {
    /// The client that this order is for, or `None` if it works for all clients.
    pub client: Option<usize>,
    pub requests: Vec<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Doubt {
    NoTimes,
    /// The history has a compare-and-set, but causal consistency and PRAM are defined only for reads and writes.
    Conditions,
    OutOfSteps,
}

impl Rung {
    pub fn holds(&self) -> Option<bool> {
        match self {
            Self::Holds(_) => Some(true),
            Self::Clash(_) => Some(false),
            Self::Undecided(_) => None,
        }
    }
}

/// A history of requests that the user typed, with its verdict for each consistency model.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Judged {
    pub history: TypedHistory,
    pub rungs: [Rung; 4],
    choices: Vec<Choice>,
}

impl Judged {
    pub fn of(history: TypedHistory, steps: usize) -> Self {
        let requests = &history.requests;
        Self { rungs: judge(requests, steps), choices: choices(requests, steps), history }
    }

    /// Groups `choices` by read: one slice for each read whose value was left open.
    pub fn open_reads(&self) -> impl Iterator<Item = &[Choice]> {
        self.choices.chunk_by(|one, other| one.read == other.read)
    }

    /// Returns the values that a read could return for the consistency `model` to get the verdict `holds`. Only `choices`
    /// are considered.
    pub fn values(&self, choices: &[Choice], model: Consistency, holds: Option<bool>) -> Vec<&str> {
        let meant = choices.iter().filter(|it| it.holds[model as usize] == holds);
        meant.map(|it| self.history.value(self.history.requests[it.read].key, it.value)).collect()
    }
}

/// Returns the strongest model that is known to hold.
pub(crate) fn strongest(rungs: &[Rung; 4]) -> Option<Consistency> {
    LADDER.into_iter().find(|model| rungs[*model as usize].holds() == Some(true))
}

/// Returns a verdict for each model of [`LADDER`]. Reads without a value don't count.
pub(crate) fn judge(requests: &[Request], steps: usize) -> [Rung; 4] {
    let mut rungs = climb(requests, &mut [Budget(steps); 4]);
    for (rung, model) in rungs.iter_mut().zip(LADDER) {
        if let Rung::Clash(clash) = rung {
            *clash = clash::shrink(requests, model, clash.iter().copied().collect(), steps);
        }
    }
    rungs
}

/// One possible value for a read whose result was left open, and whether each consistency model would then hold.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Choice {
    pub read: usize,
    pub value: usize,
    pub holds: [Option<bool>; 4],
}

/// Tries every possible value for each read whose value is left open, ignoring the other open reads.
fn choices(requests: &[Request], steps: usize) -> Vec<Choice> {
    let (mut choices, mut budgets) = (Vec::new(), [Budget(steps); 4]);
    for (read, open) in requests
        .iter()
        .enumerate()
        .filter(|(_, it)| it.access == Access::OpenRead && it.is_answered())
    {
        for value in readable(requests, open.key) {
            let mut filled = requests.to_vec();
            filled[read].access = Access::Read(value);
            choices.push(Choice {
                read,
                value,
                holds: climb(&filled, &mut budgets).map(|it| it.holds()),
            });
        }
    }
    choices
}

/// Returns the values that a read of `key` could return: its initial value, and every value written to it.
pub(crate) fn readable(requests: &[Request], key: usize) -> BTreeSet<usize> {
    let written = requests.iter().filter(|it| it.key == key).filter_map(|it| it.access.written());
    written.chain([INITIAL]).collect()
}

/// Judges each consistency model in turn, strongest first. A failed model's verdict blames all requests; this function
/// doesn't narrow them down.
fn climb(requests: &[Request], budgets: &mut [Budget; 4]) -> [Rung; 4] {
    let all = RequestSet::from_iter(0..requests.len()).filter(|at| requests[at].counts());
    let has_times = requests.iter().all(|it| it.span.is_some());
    let has_conditions = requests
        .iter()
        .any(|it| matches!(it.access, Access::Swap { .. } | Access::FailedSwap { .. }));
    let mut rungs = LADDER.map(|_| Rung::Undecided(Doubt::OutOfSteps));
    for (at, model) in LADDER.into_iter().enumerate() {
        rungs[at] = match (model, rungs[..at].last()) {
            (_, Some(stronger @ Rung::Holds(_))) => stronger.clone(),
            (Consistency::Linearizable, _) if !has_times => Rung::Undecided(Doubt::NoTimes),
            (Consistency::Causal | Consistency::Pram, _) if has_conditions => {
                Rung::Undecided(Doubt::Conditions)
            }
            _ => match find_orders(requests, all, model, &mut budgets[at]) {
                Ok(Some(orders)) => Rung::Holds(orders),
                Ok(None) => Rung::Clash(all.iter().collect()),
                Err(_) => Rung::Undecided(Doubt::OutOfSteps),
            },
        };
    }
    if let Some(weakest) = rungs.iter().rposition(|it| it.holds() == Some(false)) {
        rungs[..weakest].fill(Rung::Clash(all.iter().collect()));
    }
    rungs
}

fn find_orders(
    requests: &[Request],
    among: RequestSet,
    model: Consistency,
    budget: &mut Budget,
) -> Searched<Vec<Order>> {
    budget.spend(requests.len())?;
    let before = Precedence::of(requests, model);
    match model {
        Consistency::Linearizable | Consistency::Sequential => {
            let order = order::find(requests, among, &before, budget)?;
            Ok(order.map(|requests| vec![Order { client: None, requests }]))
        }
        Consistency::Causal => causal::find(requests, among, before, budget),
        Consistency::Pram => order::find_for_each_client(requests, among, &before, budget),
    }
}
