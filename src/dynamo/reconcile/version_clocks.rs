//! Vector clocks as textbooks have them: each version has its own, and higher counters replace lower ones.
//!
//! A coordinator's next number also covers the writes that it numbered before. So of two blind writes through one
//! node, the second replaces the first (Preguiça et al. 2010, "Dotted Version Vectors"). Dynamo's section 4.4 wants
//! both kept, and doesn't say how.

use super::{ClientWrite, insert, plain};
use crate::dynamo::clock::{Actor, Dot, VectorClock};
use crate::dynamo::version::{Record, Version, joined_clock};
use crate::time::SimTime;
use std::rc::Rc;

/// Applies a client's write to `local`. The new version's clock is the write's context, with the actor's counter raised
/// to its next number.
pub(super) fn update(
    local: Option<&Record>,
    write: &ClientWrite<'_>,
    actor: Actor,
    now: SimTime,
) -> Record {
    // A client counts its own writes, and knows only its context.
    let counting = local.filter(|_| !matches!(actor, Actor::Client(_)));
    let counted = counting.map_or(0, |local| local.clock.counter(actor));
    let dot = Dot { actor, counter: counted.max(write.context.counter(actor)) + 1 };
    let context = write.context.clone();
    let written = Record::single(Version { dot: Some(dot), context, ..plain(write, now) });
    match local {
        Some(local) => join(local, &written),
        None => written,
    }
}

/// Merges two copies, keeping each version whose clock no other version's dominates. The record's clock, which readers
/// get as their context, has the highest of each counter.
pub(super) fn join(mine: &Record, theirs: &Record) -> Record {
    let all = || mine.siblings.iter().chain(&theirs.siblings);
    let clocks: Vec<VectorClock> = all().map(|version| version.clock()).collect();
    let mut siblings = Vec::new();
    for (version, clock) in all().zip(&clocks) {
        if !clocks.iter().any(|other| other.dominates(clock)) {
            insert(&mut siblings, Rc::clone(version));
        }
    }
    Record { clock: joined_clock(&siblings), siblings, ..Record::default() }
}
