//! Plays seeded histories on three copies, and compares them with a model that keeps every add and remove,
//! and with the `crdts` crate. `CRDT_SEEDS=100000` plays more.

use super::counter::{Counter, CounterRule};
use super::set::AddWinsSet;
use super::{Crdt, State};
use crate::checked::narrow;
use crate::dynamo::clock::Actor;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::merkle::object_hash;
use crate::time::SimTime;
use crdts::{CmRDT, CvRDT, Orswot, PNCounter};
use rand_core::RngCore;
use rand_pcg::Pcg32;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

const STEPS: u32 = 30;
const ITEMS: [&str; 3] = ["eggs", "jam", "milk"];

fn seeds() -> impl Iterator<Item = (u64, Pcg32)> {
    let count = std::env::var("CRDT_SEEDS").map_or(200, |it| it.parse().expect("a count"));
    (0..count).map(|seed| (seed, Pcg32::new(seed, 0)))
}

fn below(dice: &mut Pcg32, bound: usize) -> usize {
    narrow::<usize>(dice.next_u32()) % bound
}

fn actor(place: usize) -> Actor {
    Actor::Node(NodeId(narrow(place)), 0)
}

/// The unoptimized observed-remove set. It has no clocks, and forgets nothing.
#[derive(Clone, Default)]
struct Model {
    adds: BTreeMap<u32, &'static str>,
    removed: BTreeSet<u32>,
}

impl Model {
    fn items(&self) -> BTreeSet<&'static str> {
        self.adds.iter().filter(|(add, _)| !self.removed.contains(add)).map(|it| *it.1).collect()
    }
}

#[derive(Clone, Default)]
struct Sets {
    ours: AddWinsSet,
    model: Model,
    theirs: Orswot<&'static str, usize>,
}

/// Plays random adds, removes and merges on three copies of a set, and returns every state reached. Merges and contexts
/// may use any earlier state, as late messages would.
fn set_history(dice: &mut Pcg32) -> Vec<Sets> {
    let (mut copies, mut past) = (vec![Sets::default(); 3], vec![Sets::default()]);
    for step in 0..STEPS {
        let (place, item) = (below(dice, 3), ITEMS[below(dice, 3)]);
        let (copy, other) = (&mut copies[place], past[below(dice, past.len())].clone());
        match below(dice, 3) {
            0 => {
                copy.ours.add(&Rc::from(item), actor(place));
                copy.model.adds.insert(step, item);
                let add = copy.theirs.add(item, copy.theirs.read_ctx().derive_add_ctx(place));
                copy.theirs.apply(add);
            }
            1 => {
                let seen = if below(dice, 3) == 0 { copy.clone() } else { other };
                copy.ours.remove(&Rc::from(item), seen.ours.clock());
                let adds = seen.model.adds.iter().filter(|(_, added)| **added == item);
                copy.model.removed.extend(adds.map(|(add, _)| *add));
                let remove = copy.theirs.rm(item, seen.theirs.read_ctx().derive_rm_ctx());
                copy.theirs.apply(remove);
            }
            _ => {
                copy.ours = copy.ours.merged(&other.ours);
                copy.model.adds.extend(other.model.adds);
                copy.model.removed.extend(other.model.removed);
                copy.theirs.merge(other.theirs);
            }
        }
        past.push(copy.clone());
    }
    past
}

#[derive(Clone)]
struct Counters {
    ours: Counter,
    /// The amount of every increment that has reached the copy, by step number.
    model: BTreeMap<u32, i64>,
    theirs: PNCounter<usize>,
}

/// Returns the writer that makes request number `step` on the copy at index `place`. Its clock advances by one second per
/// request.
fn writer(place: usize, step: u32) -> super::Writer {
    super::Writer { actor: actor(place), write: OpId(step), clock_us: i64::from(step) * 1_000_000 }
}

fn counter_history(dice: &mut Pcg32) -> Vec<Counters> {
    let rule = [CounterRule::Maximum, CounterRule::HigherVersion][below(dice, 2)];
    let empty =
        Counters { ours: Counter::new(rule), model: BTreeMap::new(), theirs: PNCounter::new() };
    let (mut copies, mut past) = (vec![empty.clone(); 3], vec![empty]);
    for step in 0..STEPS {
        let (place, by) = (below(dice, 3), narrow::<i64>(below(dice, 11)) - 5);
        let (copy, other) = (&mut copies[place], past[below(dice, past.len())].clone());
        if below(dice, 2) == 0 {
            copy.ours.increment(writer(place, narrow(step)), by);
            copy.model.insert(step, by);
            let change = if by < 0 { PNCounter::dec_many } else { PNCounter::inc_many };
            let change = change(&copy.theirs, place, by.unsigned_abs());
            copy.theirs.apply(change);
        } else {
            copy.ours = copy.ours.merged(&other.ours);
            copy.model.extend(other.model);
            copy.theirs.merge(other.theirs);
        }
        past.push(copy.clone());
    }
    past
}

/// Returns the states of a random history of a set, then those of a counter.
fn states(dice: &mut Pcg32) -> [Vec<Crdt>; 2] {
    let sets = set_history(dice).into_iter().map(|it| Crdt(State::Set(it.ours))).collect();
    [sets, counter_history(dice).into_iter().map(|it| Crdt(State::Counter(it.ours))).collect()]
}

#[test]
fn merging_is_commutative_associative_and_idempotent() {
    for (seed, mut dice) in seeds() {
        for all in states(&mut dice) {
            for _ in 0..10 {
                let [a, b, c] = [(); 3].map(|()| &all[below(&mut dice, all.len())]);
                assert_eq!(a.merged(b), b.merged(a), "seed {seed}");
                assert_eq!(a.merged(b).merged(c), a.merged(&b.merged(c)), "seed {seed}");
                assert_eq!(a.merged(a), *a, "seed {seed}");
            }
        }
    }
}

/// Compares only the items, not their tags. Here and in Riak an add replaces its item's tags, while the `crdts` crate
/// keeps them.
#[test]
fn the_set_agrees_with_a_model_and_with_the_crdts_crate() {
    let mut has_waited = false;
    for (seed, mut dice) in seeds() {
        for Sets { ours, model, theirs } in set_history(&mut dice) {
            let items: BTreeSet<&str> = ours.items().map(AsRef::as_ref).collect();
            assert_eq!(items, model.items(), "seed {seed}");
            assert_eq!(items, theirs.read().val.into_iter().collect(), "seed {seed}");
            has_waited |= ours.waiting().next().is_some();
        }
    }
    assert!(has_waited, "no remove was ahead of its copy");
}

#[test]
fn the_counter_agrees_with_a_model_and_with_the_crdts_crate() {
    for (seed, mut dice) in seeds() {
        for Counters { ours, model, theirs } in counter_history(&mut dice) {
            assert_eq!(ours.total(), model.values().sum::<i64>(), "seed {seed}");
            assert_eq!(ours.total().to_string(), theirs.read().to_string(), "seed {seed}");
        }
    }
}

#[test]
fn records_compare_and_hash_by_their_whole_state() {
    for (seed, mut dice) in seeds().take(50) {
        for all in states(&mut dice) {
            for (a, b) in all.iter().zip(&all[1..]) {
                let [one, other] = [(a, 1), (b, 2)]
                    .map(|(it, op)| it.clone().into_record(OpId(op), SimTime::ZERO));
                assert_eq!(one.same_as(&other), a == b, "seed {seed}");
                assert_eq!(object_hash(&one) == object_hash(&other), a == b, "seed {seed}");
            }
        }
    }
}

#[test]
fn after_a_restore_cassandra_keeps_the_newer_subtotal_and_riak_the_larger() {
    let merged = |rule| {
        let (mut before, mut restored) = (Counter::new(rule), Counter::new(rule));
        before.increment(writer(0, 1), 7);
        before.increment(writer(0, 2), 7);
        restored.increment(writer(0, 3), 3);
        before.merged(&restored).total()
    };
    assert_eq!([CounterRule::HigherVersion, CounterRule::Maximum].map(merged), [3, 14]);
}

#[test]
fn a_leader_finds_the_total_after_each_increment_of_earlier_leaders() {
    let mut counter = Counter::new(CounterRule::Leader);
    for (step, (leader, by)) in (0..).zip([(0, 1), (0, 10), (1, -100), (0, 1_000)]) {
        counter.increment(writer(leader, step), by);
    }
    let totals = [0, 1, 2, 3].map(|step| counter.rewound_to(OpId(step)).map(|it| it.total()));
    assert_eq!(totals, [Some(1), Some(11), Some(-89), None]);
}
