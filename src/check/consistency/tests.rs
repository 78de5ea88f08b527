//! Checks the verdicts and their proofs against the definitions, by trying every order.

mod notations;
mod reading;

use super::{
    Access, Consistency, Doubt, INITIAL, LADDER, Order, Request, Rung, STEPS_MAX, Span, climb,
    judge,
};
use crate::effort;
use crate::sim::random::{Stream, StreamPurpose};
use std::collections::{BTreeMap, BTreeSet};

/// One interpretation of a history under a consistency model: which requests must come first, and which write each read
/// saw.
#[derive(Clone)]
struct Definition<'a> {
    all: &'a [Request],
    before: BTreeSet<(usize, usize)>,
    /// Which write each read saw, for causal consistency.
    saw: BTreeMap<usize, Option<usize>>,
}

fn stored(request: &Request) -> Option<usize> {
    if let Access::Write(to) | Access::Swap { to, .. } = request.access { Some(to) } else { None }
}

fn definitions(all: &[Request], model: Consistency) -> Vec<Definition<'_>> {
    let pairs = || (0..all.len()).flat_map(|a| (0..all.len()).map(move |b| (a, b)));
    let times = |at: usize| {
        all[at].span.map_or((at as u64, at as u64), |it| (it.call, it.reply.unwrap_or(u64::MAX)))
    };
    let is_before = |&(a, b): &(usize, usize)| {
        let is_timed = model == Consistency::Linearizable && all[a].span.is_some();
        all[a].client == all[b].client && times(a).1 <= times(b).0 && (times(a), a) < (times(b), b)
            || is_timed && times(a).1 < times(b).0
    };
    let mut ways =
        vec![Definition { all, before: pairs().filter(is_before).collect(), saw: BTreeMap::new() }];
    for (read, request) in all.iter().enumerate().filter(|_| model == Consistency::Causal) {
        let Access::Read(value) = request.access else { continue };
        let writes = (0..all.len())
            .filter(|at| all[*at].key == request.key && stored(&all[*at]) == Some(value));
        let earlier = std::mem::take(&mut ways);
        for source in writes.map(Some).chain((value == INITIAL).then_some(None)) {
            for mut way in earlier.iter().cloned() {
                way.saw.insert(read, source);
                way.before.extend(source.map(|write| (write, read)));
                ways.push(way);
            }
        }
    }
    for Definition { before, .. } in &mut ways {
        for via in 0..all.len() {
            before.extend(Vec::from_iter(
                pairs().filter(|&(a, b)| before.contains(&(a, via)) && before.contains(&(via, b))),
            ));
        }
    }
    ways
}

impl Definition<'_> {
    fn left<'a>(
        &'a self,
        client: Option<usize>,
        order: &'a [usize],
    ) -> impl Iterator<Item = usize> {
        (0..self.all.len()).filter(move |at| {
            !order.contains(at)
                && (client.is_none_or(|it| it == self.all[*at].client)
                    || stored(&self.all[*at]).is_some())
        })
    }

    fn can_follow(&self, client: Option<usize>, order: &[usize], next: usize) -> bool {
        let last = order.iter().copied().rfind(|at| {
            self.all[*at].key == self.all[next].key && stored(&self.all[*at]).is_some()
        });
        let value = last.and_then(|at| stored(&self.all[at])).unwrap_or(INITIAL);
        let is_legal = match self.all[next].access {
            Access::Read(from) | Access::Swap { from, .. } => from == value,
            Access::FailedSwap { from, .. } => from != value,
            Access::Write(_) | Access::OpenRead => true,
        };
        is_legal
            && !order.contains(&next)
            && self.saw.get(&next).is_none_or(|it| *it == last)
            && self.left(client, order).all(|at| !self.before.contains(&(at, next)))
    }

    fn is_complete(&self, client: Option<usize>, order: &[usize]) -> bool {
        self.left(client, order).all(|at| !self.all[at].is_answered())
    }

    fn can_complete(&self, client: Option<usize>, order: &[usize]) -> bool {
        self.is_complete(client, order)
            || self.left(client, order).any(|next| {
                self.can_follow(client, order, next)
                    && self.can_complete(client, &[order, &[next]].concat())
            })
    }

    fn accepts(&self, Order { client, requests }: &Order) -> bool {
        self.is_complete(*client, requests)
            && (0..requests.len()).all(|at| self.can_follow(*client, &requests[..at], requests[at]))
    }
}

fn holds(all: &[Request], model: Consistency) -> bool {
    let clients = BTreeSet::from_iter(
        all.iter().map(|it| (model >= Consistency::Causal).then_some(it.client)),
    );
    definitions(all, model).iter().any(|way| clients.iter().all(|it| way.can_complete(*it, &[])))
}

/// Returns a small random history. Its reads return only written or initial values, since any other would make every
/// model fail.
fn random_history(seed: u64) -> Vec<Request> {
    let mut dice = Stream::new(seed, StreamPurpose::Practice);
    let mut below = |bound: usize| dice.below(bound as u64) as usize;
    let (clients, keys, has_times, has_conditions, repeats) =
        (2 + below(2), 1 + below(2), below(3) > 0, below(5) == 0, below(2) == 0);
    let mut all: Vec<Request> = Vec::new();
    for at in 0..5 + below(4) {
        let (key, to) = (below(keys), if repeats { below(3) } else { at + 1 });
        let access = match below(if has_conditions { 4 } else { 2 }) {
            0 => Access::Write(to),
            1 => Access::OpenRead,
            2 => Access::Swap { from: below(3), to },
            _ => Access::FailedSwap { from: below(3), to },
        };
        let (call, is_lost) = ((at + below(2)) as u64, access.written().is_some() && below(4) == 0);
        let span =
            has_times.then_some(Span { call, reply: (!is_lost).then_some(call + below(3) as u64) });
        all.push(Request { client: below(clients), key, access, span });
    }
    for at in 0..all.len() {
        let values = Vec::from_iter(
            all.iter().filter(|it| it.key == all[at].key).filter_map(stored).chain([INITIAL]),
        );
        if all[at].access == Access::OpenRead {
            all[at].access = Access::Read(values[below(values.len())]);
        }
    }
    all
}

fn is_tight_clash(all: &[Request], clash: &[usize], model: Consistency) -> bool {
    let without =
        |gone| Vec::from_iter(clash.iter().filter(|at| Some(**at) != gone).map(|at| all[*at]));
    let keeps_its_write = |read: &Request| {
        let is_source =
            |it: &Request| it.key == read.key && stored(it).map(Access::Read) == Some(read.access);
        without(None).iter().any(is_source) == all.iter().any(is_source)
    };
    let mut reads = clash.iter().filter(|at| stored(&all[**at]).is_none());
    !holds(&without(None), model)
        && reads.all(|at| holds(&without(Some(*at)), model) && keeps_its_write(&all[*at]))
}

#[test]
fn verdicts_and_proofs_agree_with_brute_force() {
    let mut strongest = [0; 5];
    for seed in effort::thinned(0..10_000, 20) {
        let all = random_history(seed);
        let rungs = judge(&all, STEPS_MAX);
        let has_conditions =
            all.iter().any(|it| !matches!(it.access, Access::Read(_) | Access::Write(_)));
        for (rung, model) in rungs.iter().zip(LADDER) {
            let is_right = match rung {
                Rung::Holds(_) if has_conditions && model >= Consistency::Causal => {
                    *rung == rungs[1]
                }
                Rung::Holds(orders) => {
                    holds(&all, model)
                        && definitions(&all, model)
                            .iter()
                            .any(|way| orders.iter().all(|it| way.accepts(it)))
                }
                Rung::Clash(clash) => !holds(&all, model) && is_tight_clash(&all, clash, model),
                Rung::Undecided(Doubt::NoTimes) => {
                    all[0].span.is_none() && holds(&all, Consistency::Sequential)
                }
                Rung::Undecided(Doubt::Conditions) => has_conditions,
                Rung::Undecided(Doubt::OutOfSteps) => false,
            };
            assert!(is_right, "seed {seed}, {model:?}: {rung:?} for {all:?}");
        }
        strongest[rungs.iter().take_while(|it| it.holds() != Some(true)).count()] += 1;
    }
    assert!(effort::is_small() || strongest.iter().all(|count| *count >= 20), "{strongest:?}");
}

#[test]
fn a_search_that_runs_out_decides_nothing() {
    let all = super::notation::read("A: W(x)1@0-1\nB: R(x)2@2-3").expect("a history").requests;
    let mut budgets = [super::Budget(2); 4];
    assert_eq!(climb(&all, &mut budgets), LADDER.map(|_| Rung::Undecided(Doubt::OutOfSteps)));
}
