//! Reads what each node's own failure detector makes of one peer.

use super::{detector, period};
use crate::dynamo::failure_detector::phi::THRESHOLD;
use crate::dynamo::ids::NodeId;
use crate::dynamo::node::{NET_TICK_TIMEOUT, Node};
use crate::dynamo::policy::Detector;
use crate::dynamo::quorum::put::Asked;
use crate::sim::command::Command;
use crate::sim::history::{History, Logged};
use crate::sim::world::{Ahead, Health, Host, World};
use crate::time::{SimDuration, SimTime};

/// How many gossip periods to wait for the nodes to decide whether a peer is down. The accrual detector suspects a silent
/// peer after at most 37 periods. The remaining periods give the last heartbeat time to spread.
const VERDICT_ROUNDS: u64 = 50;

/// One node's opinion on whether a given peer is down.
#[derive(Clone, Copy, Debug)]
pub(in crate::projection) struct Watcher {
    pub node: NodeId,
    pub suspects: bool,
    /// Whether this node suspects the watched peer because of a script's `suspect` step, rather than its own failure
    /// detector.
    pub is_told: bool,
    /// Whether this node's suspicion of the watched peer has expired, and it hasn't heard from that peer since.
    pub will_retry: bool,
    /// How long this node has waited to hear from the watched peer, or had waited when it gave up. `None` if it isn't
    /// waiting.
    pub waited: Option<SimDuration>,
    /// How close this node is to suspecting the watched peer, in thousandths. At 1,000, its wait has reached the limit.
    pub near: u64,
}

pub(in crate::projection) struct Silence {
    pub subject: NodeId,
    /// The members other than the watched peer, sorted by ID.
    pub watchers: Vec<Watcher>,
}

fn watchers(world: &World, subject: NodeId) -> impl Iterator<Item = &Host> {
    let others = world.cluster().view.members.iter().filter(move |node| **node != subject);
    others.filter_map(|node| world.hosts().get(usize::from(node.0)))
}

/// Returns true if some node is likely to start or stop suspecting `subject` just because more time passes.
pub(crate) fn awaits_verdict(history: &History, subject: NodeId, now: SimTime) -> bool {
    let world = history.world();
    let longest = match (detector(world), period(world)) {
        (Some(Detector::Phi), Some(every)) => {
            SimDuration::from_us(every.as_us().saturating_mul(VERDICT_ROUNDS))
        }
        (Some(Detector::NetTick), _) => NET_TICK_TIMEOUT,
        _ => return false,
    };
    let is_wrong = |host: &Host| {
        let has_given_up = host.node.failure_detector().is_given_up(subject);
        host.health == Health::Up && has_given_up == world.can_reach(host.node.id(), subject)
    };
    history.last_done().is_some_and(|last| now.since(last.at) <= longest)
        && watchers(world, subject).any(is_wrong)
}

impl Silence {
    pub fn of(history: &History, subject: NodeId, now: SimTime) -> Self {
        let world = history.world();
        let ahead = world.ahead();
        let watcher = |host: &Host| {
            let (node, beliefs) = (&*host.node, host.node.failure_detector());
            let suspects = !beliefs.trusts(subject, now);
            let tells = |it: &&Logged| *it.command == Command::Suspect(node.id(), subject);
            let told = history.done().iter().rfind(tells).filter(|_| suspects);
            let is_told =
                told.is_some_and(|it| beliefs.silent_since(subject).is_none_or(|at| at <= it.at));
            let wait = match detector(world) {
                _ if is_told => None,
                Some(Detector::Phi) => for_heartbeats(node, subject, now),
                Some(Detector::NetTick) if beliefs.is_given_up(subject) => None,
                Some(Detector::NetTick) => for_reply(world, node, subject, now)
                    .or_else(|| for_connection(&ahead, node, subject, now)),
                Some(Detector::Lazy) if !suspects => for_reply(world, node, subject, now),
                _ => None,
            };
            let unmeasured = if suspects && !is_told { 1_000 } else { 0 };
            let near = wait.map_or(unmeasured, |(_, near)| near.min(1_000));
            let waited = wait.map(|(waited, _)| waited);
            let will_retry = !suspects && beliefs.silent_since(subject).is_some();
            Watcher { node: node.id(), suspects, is_told, will_retry, waited, near }
        };
        Self { subject, watchers: watchers(world, subject).map(watcher).collect() }
    }

    pub fn suspecting(&self) -> usize {
        self.watchers.iter().filter(|watcher| watcher.suspects).count()
    }
}

/// How long a node has waited for a peer, and that time in thousandths of the limit at which it gives up.
type Wait = (SimDuration, u64);

fn of_limit(waited: SimDuration, limit: SimDuration) -> Wait {
    (waited, waited.as_us().saturating_mul(1_000) / limit.as_us().max(1))
}

fn for_heartbeats(node: &Node, subject: NodeId, now: SimTime) -> Option<Wait> {
    let (gossip, beliefs) = (node.gossip()?, node.failure_detector());
    let silent_since = gossip.silent_since(subject)?;
    if beliefs.is_given_up(subject) {
        return Some((beliefs.silent_since(subject)?.since(silent_since), 1_000));
    }
    Some((now.since(silent_since), gossip.suspicion_milli(subject, now)? / u64::from(THRESHOLD)))
}

fn for_reply(world: &World, node: &Node, subject: NodeId, now: SimTime) -> Option<Wait> {
    let asked = node.work().values().flat_map(|work| work.asked());
    let open = asked.filter(|it| it.replica.holder == subject && it.state == Asked::Waiting);
    let since = open.map(|it| it.asked_at).min()?;
    Some(of_limit(now.since(since), world.cluster().policy.replica_timeout))
}

fn for_connection(ahead: &Ahead, node: &Node, subject: NodeId, now: SimTime) -> Option<Wait> {
    let left = ahead.fires_at(node.id(), node.net_tick_for(subject)?)?.since(now);
    Some(of_limit(NET_TICK_TIMEOUT - left.min(NET_TICK_TIMEOUT), NET_TICK_TIMEOUT))
}
