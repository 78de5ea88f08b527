//! Checks causal consistency, which depends on which write each read saw. If several writes have the same value, it
//! tries each of them.

use super::order::{Budget, Precedence, Searched, find_for_each_client};
use super::{Access, INITIAL, Order, Request, RequestSet};
use crate::sort::Sorted;

/// A history in which some reads have been matched to the write that they saw. Each write gets a unique value, and a read
/// is ignored until it has been matched.
#[derive(Clone)]
struct Attribution {
    requests: Vec<Request>,
    among: RequestSet,
    before: Precedence,
}

/// A read's index, and the indexes of the writes that it could have seen. `None` stands for the initial value.
type Sources = (usize, Vec<Option<usize>>);

pub(super) fn find(
    requests: &[Request],
    among: RequestSet,
    before: Precedence,
    budget: &mut Budget,
) -> Searched<Vec<Order>> {
    let writes = among.filter(|at| !requests[at].access.reads());
    let sources = |read: usize| {
        let initial = requests[read].access.fits(INITIAL).then_some(None);
        let written = writes.iter().filter(|at| requests[read].could_see(&requests[*at]));
        (read, Vec::from_iter(initial.into_iter().chain(written.map(Some))))
    };
    let mut reads = Vec::from_iter(among.iter().filter(|at| !writes.has(*at)).map(sources));
    reads.order_by_key(|(_, sources)| sources.len());
    let mut requests = requests.to_vec();
    writes.iter().for_each(|at| requests[at].access = Access::Write(own_value(at)));
    Attribution { requests, among: writes, before }.complete(&reads, budget)
}

const fn own_value(write: usize) -> usize {
    INITIAL + 1 + write
}

impl Attribution {
    fn complete(&self, reads: &[Sources], budget: &mut Budget) -> Searched<Vec<Order>> {
        budget.spend(1)?;
        let mut orders = || find_for_each_client(&self.requests, self.among, &self.before, budget);
        let [(read, sources), rest @ ..] = reads else { return orders() };
        if sources.len() > 1 && orders()?.is_none() {
            return Ok(None);
        }
        for source in
            sources.iter().filter(|it| it.is_none_or(|write| !self.before.holds(*read, write)))
        {
            let mut next = Self { among: self.among.with(*read), ..self.clone() };
            next.requests[*read].access = Access::Read(source.map_or(INITIAL, own_value));
            if let Some(write) = source {
                next.before.add(*write, *read);
            }
            if let Some(orders) = next.complete(rest, budget)? {
                return Ok(Some(orders));
            }
        }
        Ok(None)
    }
}
