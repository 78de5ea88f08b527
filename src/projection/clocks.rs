//! Vector clocks and timestamps, with names and colors for display.

use super::ring::color;
use crate::depiction::{ClockEntry, Order, VersionClock};
use crate::dynamo::clock::{Actor, VectorClock};
use crate::dynamo::policy::{Policy, Versioning};
use crate::dynamo::version::{Record, Version};
use crate::sim::names::Names;
use crate::sim::world::World;
use crate::text::page;
use std::rc::Rc;

pub fn clock(names: &Names, clock: &VectorClock) -> Vec<ClockEntry> {
    clock.entries().iter().map(|entry| clock_entry(names, entry.actor, entry.counter)).collect()
}

/// Returns how the current policy orders versions.
pub fn order(world: &World) -> Order {
    order_under(&world.cluster().policy)
}

pub(super) fn order_under(policy: &Policy) -> Order {
    match policy.versioning_of_copies() {
        _ if policy.has_leaders() => Order::Leader,
        Versioning::DottedVersionVector => Order::Events,
        Versioning::VectorClock => Order::Clocks,
        Versioning::ClockPerVersion => Order::VersionClocks,
        Versioning::LastWriteWins => Order::Time,
        Versioning::LastArrivalWins => Order::Arrival,
    }
}

/// Returns true if the version's dot must be shown apart from its clock. That's so if the policy uses dots, and a plain
/// vector clock would include writes that the writer never saw.
fn needs_dot(order: Order, version: &Version) -> bool {
    order == Order::Events && !version.is_contiguous()
}

/// Returns the one clock that a copy's siblings share. Returns `None` if it has no siblings, or if the policy doesn't give
/// them a shared clock.
pub(super) fn shared(order: Order, copy: &Record) -> Option<&VectorClock> {
    (order == Order::Clocks && copy.siblings.len() > 1).then_some(&copy.clock)
}

/// Returns a version's clock. The dot is listed separately unless it directly follows the context. A leader's
/// log orders writes without clocks, so its versions show none.
pub fn version_clock(world: &World, version: &Version) -> VersionClock {
    if order(world) == Order::Leader {
        return VersionClock::default();
    }
    let names = world.names();
    let Some(dot) = version.dot.filter(|_| needs_dot(order(world), version)) else {
        return VersionClock { entries: clock(names, &version.clock()), ..VersionClock::default() };
    };
    let seen = version.past().counter(dot.actor);
    VersionClock {
        event: Some(clock_entry(names, dot.actor, dot.counter)),
        entries: clock(names, version.past()),
        unseen: (seen + 1 < dot.counter).then(|| (seen + 1, dot.counter - 1)),
    }
}

/// Formats a clock as the paper does, as in "Sx:2 Sy:1".
pub(super) fn counters(world: &World, of: &VectorClock) -> String {
    page::clock(&clock(world.names(), of))
}

/// Formats the entries of a version's clock on which its siblings in `copy` disagree with it.
pub(super) fn disputed(world: &World, version: &Version, copy: &Record) -> Vec<Rc<str>> {
    if copy.siblings.len() < 2 {
        return Vec::new();
    }
    let (own, others) =
        (version.clock(), Vec::from_iter(copy.siblings.iter().map(|it| it.clock())));
    let entries = own.entries().iter();
    entries
        .filter(|entry| others.iter().any(|other| other.counter(entry.actor) != entry.counter))
        .map(|it| page::clock_entry(&clock_entry(world.names(), it.actor, it.counter)).into())
        .collect()
}

/// Formats the context that the version's writer had seen. It's needed only if a plain vector clock would include writes
/// that the writer never saw. Otherwise returns `None`.
pub(super) fn saw(world: &World, order: Order, version: &Version) -> Option<Rc<str>> {
    needs_dot(order, version).then(|| page::saw(&clock(world.names(), version.past())).into())
}

/// Returns a version's timestamp if versions are ordered by time or arrival.
pub fn time_stamp(world: &World, version: &Version) -> Option<i64> {
    matches!(order(world), Order::Time | Order::Arrival).then_some(version.timestamp_us)
}

/// Returns a clock entry with its actor's name and color.
pub fn clock_entry(names: &Names, actor: Actor, counter: u64) -> ClockEntry {
    let color = match actor {
        Actor::Node(node, _) => Some(color(node)),
        Actor::Client(_) | Actor::Named(_) => None,
    };
    ClockEntry { actor: page::actor_name(names, actor), color, counter }
}
