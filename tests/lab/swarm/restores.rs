//! Restores old copies as if from a backup, which makes a node's next writes reuse clock counters.

use super::dice::Dice;
use crate::dynamo::clock::Actor;
use crate::dynamo::note::Note;
use crate::dynamo::version::Version;
use crate::sim::command::{Command, Seed};
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::World;
use std::rc::Rc;

/// Builds a command that restores a random earlier version on the node that stored it.
pub fn restore(world: &World, past: &[TraceEvent], dice: &mut Dice) -> Option<Command> {
    let copies = past.iter().filter_map(|event| match &event.kind {
        TraceKind::Noted(node, Note::Stored { key, replica, record, .. })
            if !replica.is_stand_in() && !record.siblings.is_empty() =>
        {
            Some((*node, *key, record))
        }
        _ => None,
    });
    let copies: Vec<_> = copies.collect();
    let (node, key, record) = *(!copies.is_empty()).then(|| dice.pick(&copies))?;
    let version = dice.pick(&record.siblings);
    // Skip nodes that no longer own the key, since nothing would move the copy off them.
    let key = Rc::clone(world.names().key(key));
    let place = world.names().find_key(&key)?;
    let (view, n) = (&world.cluster().view, world.cluster().policy.quorum.n);
    let has_place = view.is_settled() && view.ring.primaries(place, n).contains(&node);
    let is_told = has_place && is_expressible(world, version);
    let (value, dot, timestamp_us) = (version.value.clone(), version.dot, version.timestamp_us);
    let (on, clock) = (Some(vec![node]), version.clock());
    is_told.then_some(Command::Seed(Seed { key, value, on, clock, dot, timestamp_us }))
}

/// Returns true if a scenario file can express this version as an initial value. In files, such a version's dot belongs to
/// the alphabetically last actor, and actors have no epochs.
fn is_expressible(world: &World, version: &Version) -> bool {
    let clock = version.clock();
    let is_plain = |actor: Actor| matches!(actor, Actor::Node(_, 0));
    let last = world.names().clock(&clock).into_iter().map(|(name, _)| name).max();
    let own = version.dot.map(|dot| world.names().actor(dot.actor));
    clock.entries().iter().all(|entry| is_plain(entry.actor)) && own == last
}
