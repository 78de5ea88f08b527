//! Says whether an idle cluster will repair a replica by itself.

use crate::checked::narrow;
use crate::dynamo::ids::{Key, NodeId};
use crate::dynamo::policy::ReadRepair;
use crate::sim::trace::{Trace, TraceEvent};
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};

/// Roughly how long anti-entropy takes to repair a copy. A shorter delay can't be blamed on anti-entropy being off.
pub(crate) const REPAIR_TIME: SimDuration = SimDuration::from_s(60);

/// How many simulator steps the search for the next repair may take. They take about 0.1 s in a browser.
const LOOK_AHEAD_STEPS: u32 = 30_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Forecast {
    NoData,
    /// Every key's replicas have the same copy, and no hint waits.
    Agreed,
    /// The nodes that differ can't reach each other.
    OutOfReach,
    /// Anti-entropy is off, so only a read can repair the replica.
    OnlyByRead,
    /// Both anti-entropy and read repair are off.
    Never,
    /// Anti-entropy will have compared every pair of nodes in this time.
    Within(SimDuration),
}

pub(crate) fn forecast(world: &World) -> Forecast {
    let stores = || world.hosts().iter().map(|host| host.node.store());
    let has_hints = stores().any(|store| store.has_hints());
    if !has_hints && stores().all(|store| store.own_count() == 0) {
        Forecast::NoData
    } else if world.can_be_repaired() {
        repair(world)
    } else if has_hints || world.has_difference(|_, _| true) {
        Forecast::OutOfReach
    } else {
        Forecast::Agreed
    }
}

/// Plays a copy of `world` ahead, and returns when a node's copy first changes. Without such a repair, it returns
/// `limit`, or the time that `LOOK_AHEAD_STEPS` reach.
pub(crate) fn next_repair(world: &World, mut trace: Trace, limit: SimTime) -> SimTime {
    let mut world = world.clone();
    for _ in 0..LOOK_AHEAD_STEPS {
        if world.next_event_at().is_none_or(|next| next > limit) {
            return limit;
        }
        trace.clear();
        world.step(&mut trace);
        if trace.events().iter().any(TraceEvent::changes_copy) {
            break;
        }
    }
    world.now()
}

/// Returns true if two replicas of the key need anti-entropy, but it's off. They differ, they can reach each other, and no
/// hint is waiting for either.
pub(crate) fn awaits_anti_entropy(world: &World, key: Key) -> bool {
    let cluster = world.cluster();
    if cluster.policy.anti_entropy.is_some() || cluster.policy.has_leaders() || world.is_manual() {
        return false;
    }
    let has_hint = |node: NodeId| {
        let mut holders = world.hosts().iter().filter(|it| world.can_reach(it.node.id(), node));
        holders.any(|host| host.node.store().hint_targets().any(|target| target == node))
    };
    let mut replicas = cluster.view.ring.primaries(key, cluster.policy.quorum.n);
    replicas.retain(|node| !has_hint(*node));
    replicas.iter().any(|&one| {
        replicas.iter().any(|&other| {
            !world.agree(key, [one, other])
                && world.can_reach(one, other)
                && world.can_reach(other, one)
        })
    })
}

/// Returns how two replicas that differ, but can reach each other, will be repaired: by anti-entropy, only by a read, or
/// never.
fn repair(world: &World) -> Forecast {
    let cluster = world.cluster();
    match cluster.policy.anti_entropy {
        // Each round, a node compares with its next peer.
        Some(round) => {
            let rounds = narrow::<u64>(cluster.view.members.len()) + 1;
            Forecast::Within(SimDuration::from_us(round.as_us().saturating_mul(rounds)))
        }
        None if cluster.policy.read_repair == ReadRepair::None => Forecast::Never,
        None => Forecast::OnlyByRead,
    }
}
