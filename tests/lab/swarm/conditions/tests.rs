//! Checks the seeds with stateright's checker, and that the swarm finds planted faults.

use super::{Condition, Ledger, SEEDS, Value, play, scenario};
use crate::dynamo::message::Outcome;
use crate::dynamo::planted::Fault;
use crate::effort;
use crate::sim::ledger::OpRecord;
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};

/// The longest history that the stateright crate checks, in requests. It needs a limit because it tries every order.
const REQUESTS_MAX: usize = 9;

#[derive(Clone, Debug)]
struct Seat(Option<Value>);

impl SequentialSpec for Seat {
    /// A conditional put's expected and new value, or `None` for a read.
    type Op = Option<(Option<Value>, Value)>;
    /// `Ok` for a put that was applied. A read and a failed condition return the current value as `Err`.
    type Ret = Result<(), Option<Value>>;

    fn invoke(&mut self, op: &Self::Op) -> Self::Ret {
        match op {
            Some((expected, new)) if *expected == self.0 => {
                self.0 = Some(new.clone());
                Ok(())
            }
            _ => Err(self.0.clone()),
        }
    }
}

/// Returns whether stateright finds the clients' view of the history linearizable, or `None` if the history is too
/// long.
fn second_opinion(ledger: &Ledger) -> Option<bool> {
    let is_answered = |it: &OpRecord| matches!(it.outcome, Some(Outcome::Ok | Outcome::Refused));
    let mut events = Vec::new();
    let mut requests = 0;
    for request in ledger.iter() {
        let may_have_written = request.condition().is_some()
            && (request.outcome == Some(Outcome::Unknown)
                || request.is_repeated && request.outcome != Some(Outcome::Ok));
        // An attempt without an answer is a thread that never returns.
        if may_have_written {
            events.push((request.invoked_event, (request.op, true), request, false));
        }
        if is_answered(request) {
            events.push((request.invoked_event, (request.op, false), request, false));
            events.push((request.completed_event?, (request.op, false), request, true));
        }
        requests += usize::from(may_have_written) + usize::from(is_answered(request));
    }
    events.sort_by_key(|(event, ..)| *event);
    let mut tester = LinearizabilityTester::new(Seat(None));
    for (_, thread, request, is_return) in events {
        let expected = request.condition().map(Condition::expected);
        let op = expected.map(Option::<&Value>::cloned).zip(request.value.clone());
        let shown = request.record.as_ref().and_then(|copy| copy.values().next().cloned());
        let has_written = op.is_some() && request.is_acknowledged();
        let done = match is_return {
            true => tester.on_return(thread, if has_written { Ok(()) } else { Err(shown) }),
            false => tester.on_invoke(thread, op),
        };
        done.expect("a well-formed history");
    }
    (requests <= REQUESTS_MAX).then(|| tester.is_consistent())
}

/// Plays a seed. Returns whether it passed the swarm's checks, and stateright's verdict on its history, if there is
/// one.
fn opinions(seed: u64) -> (bool, Option<bool>) {
    let (_, harness, outcome) = play(seed, crate::lab::swarm::Variation::None);
    (outcome.is_ok(), second_opinion(&Ledger::of(harness.trace.events())))
}

#[test]
fn an_independent_checker_agrees_on_small_histories() {
    let all: Vec<_> =
        SEEDS.take(effort::small_or(30, 1_000)).map(|seed| (seed, opinions(seed))).collect();
    let failed: Vec<_> = all.iter().filter(|(_, it)| !it.0 || it.1 == Some(false)).collect();
    assert!(failed.is_empty(), "{failed:?}");
    assert!(all.iter().filter(|(_, it)| it.1.is_some()).count() > effort::small_or(0, 250));
}

/// Returns true if the randomized checks catch the planted `fault`. Some seed must fail them, and the stateright crate must
/// not find that seed's history linearizable.
fn is_caught(fault: Fault) -> bool {
    let is_found = |seed| {
        play(seed, crate::lab::swarm::Variation::None).2.is_err() && opinions(seed).1 != Some(true)
    };
    fault.during(|| SEEDS.take(20_000).any(is_found))
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn the_swarm_catches_promises_forgotten_in_a_crash() {
    assert!(is_caught(Fault::ForgetsPromisesInCrash));
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn the_swarm_catches_an_ignored_proposal() {
    assert!(is_caught(Fault::IgnoresUnfinishedProposal));
}

#[test]
fn a_minority_proposal_comes_back_without_the_empty_one() {
    let text = include_str!(
        "../../../../tests/scenarios/an-empty-proposal-buries-a-minority-proposal.json"
    );
    let holds = || scenario::play(&scenario::parse(text).expect("a valid scenario")).held();
    assert!(holds());
    assert!(!Fault::SkipsEmptyProposal.during(holds));
}
