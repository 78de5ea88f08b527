//! Failure detection without requests (Erlang's `net_ticktime`, `riak_core_node_watcher`). Riak's nodes keep
//! a connection to every peer. A peer that stays unreachable counts as down until the connection is back, so
//! a request that needs more primaries (PR, PW) is refused before anything is sent.
//!
//! The ticks aren't simulated as messages. The simulator reports which connections are broken, and the node
//! acts on that only after the time-out.

use super::{Effects, Env, Node, Timer};
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Detector;
use crate::time::SimDuration;
use std::collections::BTreeMap;

/// How long a peer is unreachable before it counts as down. With the default `net_ticktime` of 60 seconds,
/// Erlang takes 45 to 75.
pub(crate) const NET_TICK_TIMEOUT: SimDuration = SimDuration::from_s(45);

/// The state of a broken connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outage {
    /// No timer runs, because the peer isn't a member.
    Unwatched,
    /// The time-out is running, on the timer with this number.
    Timed(u32),
    /// The peer counts as down.
    Noticed,
}

/// One node's broken connections.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Outages {
    by_peer: BTreeMap<NodeId, Outage>,
    /// The number of timers set so far. Peers that become unreachable together share one.
    timers: u32,
}

impl Outages {
    /// Returns the unreachable peers that are still waiting on this timer.
    pub(super) fn peers_of(&self, timer: u32) -> impl Iterator<Item = NodeId> + '_ {
        let timed = self.by_peer.iter().filter(move |(_, outage)| **outage == Outage::Timed(timer));
        timed.map(|(peer, _)| *peer)
    }
}

impl Node {
    /// Returns the peers that were last reported as unreachable, sorted by id.
    pub(crate) fn unreachable(&self) -> impl ExactSizeIterator<Item = NodeId> + '_ {
        self.volatile.outages.by_peer.keys().copied()
    }

    /// Returns the timer after which the peer will count as down.
    pub(crate) fn net_tick_for(&self, peer: NodeId) -> Option<Timer> {
        match self.volatile.outages.by_peer.get(&peer)? {
            Outage::Timed(timer) => Some(Timer::NetTick(*timer)),
            Outage::Unwatched | Outage::Noticed => None,
        }
    }

    /// Returns true if the peer counts as down until its connection is back.
    pub(super) fn is_disconnected_from(&self, peer: NodeId) -> bool {
        self.volatile.outages.by_peer.get(&peer) == Some(&Outage::Noticed)
    }

    /// Starts the time-out for newly unreachable peers, and trusts those that have reconnected.
    pub(super) fn set_unreachable(
        &mut self,
        env: Env<'_>,
        peers: &[NodeId],
        effects: &mut Effects,
    ) {
        let mut before = std::mem::take(&mut self.volatile.outages.by_peer);
        let outage = |peer: &NodeId| (*peer, before.remove(peer).unwrap_or(Outage::Unwatched));
        self.volatile.outages.by_peer = peers.iter().map(outage).collect();
        for (peer, outage) in before {
            match (outage, env.cluster.policy.detector) {
                (Outage::Noticed, Detector::NetTick) => self.sign_of_life(env, peer, effects),
                // The detector was switched, so the peer may still be down.
                (Outage::Noticed, _) => self.judge_by_silence(env.now, &env.cluster.policy),
                (Outage::Unwatched | Outage::Timed(_), _) => {}
            }
        }
        self.arm_net_tick(effects);
    }

    /// Starts the time-out for each unreachable member that has no time-out running, and stops watching former members.
    pub(super) fn arm_net_tick(&mut self, effects: &mut Effects) {
        let timer = self.volatile.outages.timers;
        for (peer, outage) in &mut self.volatile.outages.by_peer {
            if self.view.members.binary_search(peer).is_err() {
                *outage = Outage::Unwatched;
            } else if *outage == Outage::Unwatched {
                *outage = Outage::Timed(timer);
            }
        }
        if self.volatile.outages.peers_of(timer).next().is_some() {
            self.volatile.outages.timers += 1;
            effects.timer(Timer::NetTick(timer), NET_TICK_TIMEOUT);
        }
    }

    /// Starts the time-out again for an unreachable peer that an operator declared up.
    pub(super) fn restart_net_tick(&mut self, peer: NodeId, effects: &mut Effects) {
        if let Some(outage) = self.volatile.outages.by_peer.get_mut(&peer) {
            *outage = Outage::Unwatched;
            self.arm_net_tick(effects);
        }
    }

    /// Marks peers as down when `timer` fires. They're the ones that stayed unreachable for its whole time-out.
    pub(super) fn net_tick_overdue(&mut self, env: Env<'_>, timer: u32, effects: &mut Effects) {
        for peer in self.volatile.outages.peers_of(timer).collect::<Vec<_>>() {
            self.volatile.outages.by_peer.insert(peer, Outage::Noticed);
            self.believe_down(env, peer, None, effects);
        }
    }
}
