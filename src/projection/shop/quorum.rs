//! Finds the keys whose visits must fail because nodes are down or paused.

use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::{Endpoint, Key, KeyId, NodeId};
use crate::dynamo::policy::{HintHolder, Policy, Topology};
use crate::dynamo::quorum::centers::CenterQuorum;
use crate::dynamo::quorum::level::{Level, Needed, Required};
use crate::dynamo::quorum::plan::plan;
use crate::dynamo::ring::Ring;
use crate::sim::world::{Health, World};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A set of nodes that don't answer. It includes the cluster's settings, which decide whether requests fail without those
/// nodes.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Outage {
    policy: Policy,
    silent: Vec<NodeId>,
    centers: Option<Rc<DataCenters>>,
    /// The keys that already have a leader and so need no election, each with that leader.
    led: BTreeSet<(KeyId, NodeId)>,
}

/// Returns each key that has a running leader, with that leader. The set is empty if shoppers' requests need a majority of
/// replicas anyway. It then doesn't matter whether an election is needed.
fn sitting_leaders(world: &World) -> BTreeSet<(KeyId, NodeId)> {
    let quorum = world.cluster().policy.quorum;
    let needs_majority = quorum.r == Level::Leader || quorum.writes() > quorum.n / 2;
    let running = world.hosts().iter().filter(|host| !needs_majority && host.health == Health::Up);
    let led = running.flat_map(|host| {
        let keys = host.node.seats().keys().filter(|key| host.node.leads_in(*key).is_some());
        keys.map(|key| (key, host.node.id()))
    });
    led.collect()
}

impl Outage {
    pub fn of(world: &World) -> Self {
        let silent = world.hosts().iter().filter(|host| host.health != Health::Up);
        let silent = silent.map(|host| host.node.id()).collect();
        Self {
            policy: world.cluster().policy.clone(),
            silent,
            centers: world.cluster().data_centers.clone(),
            led: sitting_leaders(world),
        }
    }

    /// Returns the outage as each side of a network partition sees it: the nodes on the other sides count as silent too.
    /// Without a partition, returns a single outage.
    pub fn by_side(world: &World) -> Vec<Self> {
        let (whole, faults) = (Self::of(world), world.faults());
        if faults.cuts.is_empty() {
            return vec![whole];
        }
        let nodes = || world.hosts().iter().map(|host| host.node.id());
        let is_cut = |one, other| faults.blocks(Endpoint::Node(one), Endpoint::Node(other));
        let mut sides: Vec<Self> = Vec::new();
        for own in world.cluster().view.members.iter().filter(|it| !whole.silent.contains(it)) {
            let is_silent =
                |it: &NodeId| whole.silent.contains(it) || is_cut(*own, *it) || is_cut(*it, *own);
            let silent = Vec::from_iter(nodes().filter(is_silent));
            if sides.iter().all(|side| side.silent != silent) {
                sides.push(Self { silent, ..whole.clone() });
            }
        }
        sides
    }

    /// Returns this outage for shoppers that read and write at `level`. Reads can't use `any`, so they use `one` instead.
    pub(super) fn at(mut self, level: Level) -> Self {
        let quorum = &mut self.policy.quorum;
        (quorum.r, quorum.w) = (if level == Level::Any { Level::One } else { level }, level);
        self
    }

    /// Returns the most replica answers that any of a shopper's requests needs: R, W, or the majority that elects a leader.
    pub fn needed(&self) -> u8 {
        let quorum = self.policy.quorum;
        quorum.reads().max(quorum.writes()).max(self.voters())
    }

    /// Returns how many replicas it takes to elect a ring partition's leader: a majority, or 0 if there are no
    /// elections.
    fn voters(&self) -> u8 {
        let elects = self.policy.topology == Topology::LeaderPerPartition;
        if elects { self.policy.quorum.n / 2 + 1 } else { 0 }
    }

    /// Returns true if a coordinator that knows of the outage refuses to read or to write the key.
    pub fn fails(&self, ring: &Ring, key: Key) -> bool {
        let (policy, n) = (&self.policy, self.policy.quorum.n);
        let asked = plan(ring, key, n, policy.stand_ins(), |node| !self.silent.contains(&node));
        let own = asked.iter().filter(|replica| !replica.is_stand_in()).count();
        let counts = policy.hints_count || policy.hint_holder == HintHolder::Coordinator;
        let read = Required::of_read(Needed::default(), policy.quorum);
        let write = Required::of_write(Needed::default(), policy.quorum);
        // Shoppers use the first data center, as the policy's quorum does.
        let is_short = |level| {
            let each =
                self.centers.as_ref().and_then(|it| CenterQuorum::of(it, policy.quorum, level));
            each.is_some_and(|each| each.shortfall(&mut asked.iter().map(|it| it.holder)).is_some())
        };
        let is_led = asked.first().is_some_and(|first| self.led.contains(&(key.id, first.holder)));
        own < usize::from(self.voters()) && !is_led
            || is_short(policy.quorum.r)
            || is_short(policy.quorum.w)
            || read.refusal(n, asked.len(), own).is_some()
            || write.refusal(n, if counts { asked.len() } else { own }, own).is_some()
    }

    pub fn failing(&self, ring: &Ring, keys: impl Iterator<Item = Key>) -> usize {
        let mut keys = keys.peekable();
        // With all nodes up and no data centers, one key stands for all. This runs in every second of traffic.
        if self.silent.is_empty()
            && self.centers.is_none()
            && keys.peek().is_some_and(|key| !self.fails(ring, *key))
        {
            return 0;
        }
        keys.filter(|key| self.fails(ring, *key)).count()
    }
}
