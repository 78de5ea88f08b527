//! Checks verdicts against causal histories: the plain set of writes that each writer had seen.

use super::*;
use crate::dynamo::clock::{Actor, Dot, VectorClock};
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::value::Value;
use crate::time::SimTime;
use std::collections::BTreeSet;

const WRITES: u32 = 4;
const SERVERS: u32 = 3;

/// Plays the history that `choices` encodes. Each write picks a server, and then reads a replica that holds the first few
/// writes of every server. Returns each write's version, with the indexes of the writes that it had seen.
fn play(mut choices: u32) -> Vec<(Version, BTreeSet<usize>)> {
    let mut choose = |count: u32| {
        let choice = choices % count;
        choices /= count;
        choice
    };
    let mut all: Vec<(Version, BTreeSet<usize>)> = Vec::new();
    for number in 0..WRITES {
        let actor = Actor::Node(NodeId(choose(SERVERS) as u16), 0);
        let read = choose(1 << number);
        let dot_of = |at: usize| all[at].0.dot.expect("a dot");
        let mut seen: BTreeSet<usize> = (0..all.len()).filter(|at| read >> at & 1 == 1).collect();
        for at in (0..all.len()).rev() {
            if seen.contains(&at) {
                seen.extend(&all[at].1);
                seen.extend((0..at).filter(|old| dot_of(*old).actor == dot_of(at).actor));
            }
        }
        let mut context = VectorClock::new();
        seen.iter().for_each(|at| context.learn(dot_of(*at), SimTime::ZERO));
        let counter = (0..all.len()).filter(|at| dot_of(*at).actor == actor).count() as u64 + 1;
        let version = Version {
            origin: OpId(number),
            value: Value::Text(number.to_string().into()),
            dot: Some(Dot { actor, counter }),
            context,
            timestamp_us: 0,
            written_at: SimTime::ZERO,
            row: None,
        };
        all.push((version, seen));
    }
    all
}

#[test]
fn a_version_came_first_only_if_the_other_writer_had_seen_it() {
    let mut found = Vec::new();
    for choices in 0..SERVERS.pow(WRITES) << (WRITES * (WRITES - 1) / 2) {
        let all = play(choices);
        for (at, (old, _)) in all.iter().enumerate() {
            for (new, seen) in &all[at + 1..] {
                let (own, theirs) = (old.clock(), new.clock());
                let is_covered =
                    own.entries().iter().all(|one| one.counter <= theirs.counter(one.actor));
                let (dotted, plain) = match (seen.contains(&at), is_covered) {
                    (true, _) => (VersionRelation::Before, VersionRelation::Before),
                    (false, true) => {
                        (VersionRelation::ConcurrentByDots, VersionRelation::BeforeUnseen)
                    }
                    (false, false) => (VersionRelation::Concurrent, VersionRelation::Concurrent),
                };
                for (versioning, verdict) in
                    [(Versioning::DottedVersionVector, dotted), (Versioning::VectorClock, plain)]
                {
                    assert_eq!(
                        by_clocks(versioning, old, new),
                        (verdict, false),
                        "{old:?} {new:?}"
                    );
                    assert_eq!(by_clocks(versioning, new, old), (verdict, is_covered));
                    if !found.contains(&verdict) {
                        found.push(verdict);
                    }
                }
            }
        }
    }
    assert_eq!(found.len(), 4, "{found:?}");
}

#[test]
fn two_values_with_one_dot_have_no_order() {
    let one = play(0).remove(0).0;
    let other = Version { value: Value::Tombstone, ..one.clone() };
    for versioning in [Versioning::DottedVersionVector, Versioning::VectorClock] {
        assert_eq!(by_clocks(versioning, &one, &other).0, VersionRelation::Reused);
    }
}
