//! Searches for a legal order, depth first, and never tries a state twice (Wing and Gong, 1993; Lowe, 2017).

use super::{Consistency, INITIAL, Order, Request, RequestSet};
use crate::sort::Sorted;
use std::collections::{BTreeMap, BTreeSet};

/// The result of a search. `Ok(None)` means that it has proved that there's no solution.
pub(super) type Searched<T> = Result<Option<T>, OutOfSteps>;

#[derive(Debug, PartialEq, Eq)]
pub(super) struct OutOfSteps;

/// How many search steps are left. Each step takes about one pass over the requests.
#[derive(Clone, Copy)]
pub(super) struct Budget(pub usize);

impl Budget {
    pub fn spend(&mut self, steps: usize) -> Result<(), OutOfSteps> {
        self.0 = self.0.saturating_sub(steps);
        if self.0 == 0 { Err(OutOfSteps) } else { Ok(()) }
    }
}

/// For each request, all the requests that must come before it, directly or not.
#[derive(Clone)]
pub(super) struct Precedence(Vec<RequestSet>);

impl Precedence {
    /// Computes which requests must precede which under `model`. If one request ends just as another begins, they're
    /// ordered if they have the same client, and overlap otherwise.
    pub fn of(requests: &[Request], model: Consistency) -> Self {
        let precedes = |one: usize, other: usize| {
            let is_own = requests[one].client == requests[other].client;
            let Some((first, second)) = requests[one].span.zip(requests[other].span) else {
                return is_own && one < other;
            };
            first.reply.is_some_and(|reply| match is_own {
                true => reply <= second.call && (first != second || one < other),
                false => reply < second.call && model == Consistency::Linearizable,
            })
        };
        let all = || 0..requests.len();
        Self(all().map(|other| all().filter(|one| precedes(*one, other)).collect()).collect())
    }

    pub fn holds(&self, first: usize, second: usize) -> bool {
        self.0[second].has(first)
    }

    pub fn add(&mut self, first: usize, second: usize) {
        let past = self.0[first].with(first);
        for (at, before) in self.0.iter_mut().enumerate() {
            if at == second || before.has(second) {
                *before = before.union(past);
            }
        }
    }
}

/// Finds, for each client that reads, a legal order of all writes and that client's reads.
pub(super) fn find_for_each_client(
    requests: &[Request],
    among: RequestSet,
    before: &Precedence,
    budget: &mut Budget,
) -> Searched<Vec<Order>> {
    let reads = among.filter(|at| requests[at].access.reads());
    let mut orders = Vec::new();
    for client in BTreeSet::from_iter(reads.iter().map(|at| requests[at].client)) {
        let seen = among.filter(|at| !reads.has(at) || requests[at].client == client);
        let Some(requests) = find(requests, seen, before, budget)? else { return Ok(None) };
        orders.push(Order { client: Some(client), requests });
    }
    Ok(Some(orders))
}

pub(super) fn find(
    requests: &[Request],
    among: RequestSet,
    before: &Precedence,
    budget: &mut Budget,
) -> Searched<Vec<usize>> {
    budget.spend(requests.len())?;
    let required = among.filter(|at| {
        requests[at].is_answered() || among.iter().any(|later| before.holds(at, later))
    });
    let sources =
        requests.iter().map(|read| among.filter(|at| read.could_see(&requests[at]))).collect();
    let keys = requests.iter().map(|it| it.key + 1).max().unwrap_or(0);
    let mut search = Search { requests, before, required, sources, budget, tried: BTreeMap::new() };
    let mut order = search.complete(among, vec![INITIAL; keys])?;
    order.iter_mut().for_each(|it| it.reverse());
    Ok(order)
}

struct Search<'a> {
    requests: &'a [Request],
    before: &'a Precedence,
    /// The requests that an order must include. The others are unanswered writes that don't have to precede any request.
    required: RequestSet,
    /// For each request, the writes that it could see.
    sources: Vec<RequestSet>,
    budget: &'a mut Budget,
    /// The search states already tried. Each key holds the required requests that were still unordered, and the store's
    /// values. Each value lists the full sets of unordered requests, required or not, that were tried in that state.
    tried: BTreeMap<(RequestSet, Vec<usize>), Vec<RequestSet>>,
}

impl Search<'_> {
    /// Finds a legal order for the requests in `left`, given the keys' current `values`. Returns it in reverse.
    fn complete(&mut self, left: RequestSet, values: Vec<usize>) -> Searched<Vec<usize>> {
        self.budget.spend(1)?;
        if !left.meets(self.required) {
            return Ok(Some(Vec::new()));
        }
        let (requests, due) = (self.requests, left.intersection(self.required));
        let fitting = left.filter(|at| requests[at].access.fits(values[requests[at].key]));
        if due.iter().any(|at| !fitting.has(at) && !self.sources[at].meets(left)) {
            return Ok(None);
        }
        // Having fewer optional writes left can't help.
        let tried = self.tried.entry((due, values.clone())).or_default();
        if tried.iter().any(|earlier| earlier.union(left) == *earlier) {
            return Ok(None);
        }
        tried.push(left);
        for next in self.worth_trying(left, fitting) {
            let (mut values, Request { key, access, .. }) = (values.clone(), requests[next]);
            values[key] = access.written().unwrap_or(values[key]);
            if let Some(mut order) = self.complete(left.without(next), values)? {
                order.push(next);
                return Ok(Some(order));
            }
        }
        Ok(None)
    }

    fn worth_trying(&self, left: RequestSet, fitting: RequestSet) -> Vec<usize> {
        let requests = self.requests;
        let ready = left.filter(|at| !self.before.0[at].meets(left));
        let (mut next, optional): (Vec<_>, Vec<_>) =
            ready.intersection(fitting).iter().partition(|at| self.required.has(*at));
        // Going first never harms a read, or a write whose old and new values nobody could see.
        let is_harmless = |at: &&usize| {
            let minds = |other: usize| {
                requests[other].key == requests[**at].key
                    && requests[other].access.reads()
                    && (fitting.has(other) || self.sources[other].has(**at))
            };
            requests[**at].access.written().is_none() || !left.iter().any(minds)
        };
        if let Some(harmless) = next.iter().find(is_harmless) {
            return vec![*harmless];
        }
        let is_awaited =
            |at| ready.iter().any(|read| !fitting.has(read) && self.sources[read].has(at));
        let turn = |at: &usize| ((requests[*at].span.map(|it| it.reply), !is_awaited(*at)), *at);
        let mut turns = Vec::from_iter(next.iter().map(turn));
        turns.order_by_key(|it| it.0);
        next.iter_mut().zip(turns).for_each(|(place, (_, at))| *place = at);
        // An optional write can wait until a request needs it, and equal ones are interchangeable.
        let (effect, first_optional) =
            (|at: usize| (requests[at].key, requests[at].access), next.len());
        for at in optional {
            if is_awaited(at) && next[first_optional..].iter().all(|it| effect(*it) != effect(at)) {
                next.push(at);
            }
        }
        next
    }
}
