//! Shrinks a history that fails to a few requests that fail by themselves.

use super::order::{Budget, Precedence};
use super::{Consistency, Request, RequestSet, find_orders};
use crate::sort::Sorted;
use std::cmp::Reverse;

/// Shrinks `clash` to a few requests that still violate `model`, and returns their indexes. If the budget of `steps` runs
/// out, more requests remain than needed. A write always stays if a remaining read may have seen it. Otherwise any history
/// would shrink to one read of an unwritten value.
pub(super) fn shrink(
    requests: &[Request],
    model: Consistency,
    mut clash: RequestSet,
    steps: usize,
) -> Vec<usize> {
    let (before, mut budget) = (Precedence::of(requests, model), Budget(steps));
    let sources = Vec::from_iter((0..requests.len()).map(|read| {
        let all = clash.without(read).filter(|at| requests[read].could_see(&requests[at]));
        let timely = all.filter(|at| !before.holds(read, at));
        if timely == RequestSet::default() { all } else { timely }
    }));
    // Dropping late requests first leaves the earliest violation.
    let mut turns = Vec::from_iter(clash.iter());
    turns.order_by_key(|at| Reverse((requests[*at].span.map(|it| it.call), *at)));
    loop {
        let begun = clash;
        for at in turns.iter().filter(|at| begun.has(**at)) {
            let rest = clash.without(*at);
            let is_seen = rest.iter().any(|read| sources[read].has(*at));
            if !is_seen && find_orders(requests, rest, model, &mut budget) == Ok(None) {
                clash = rest;
            }
        }
        if clash == begun {
            return clash.iter().collect();
        }
    }
}
