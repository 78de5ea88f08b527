//! Extra faults and request options, enabled for half of the seeds. A separate generator makes that choice,
//! so the other half run unchanged.
//!
//! The faults are changing network and link conditions, manipulation of single messages, disk restores, node
//! replacements and changes to N. Requests may use named consistency levels, primary quorums and TTLs.

use super::acts::{NODES_MAX, Workload, may_change_members};
use super::dice::Dice;
use crate::checked::narrow;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::policy::{Policy, Quorum, Topology, Versioning};
use crate::dynamo::quorum::level::{Level, Needed};
use crate::sim::command::{ClientOp, Command, Invocation, Restoration};
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::sim::flight::{FlightId, Handling};
use crate::sim::latency::Latency;
use crate::sim::setup::{Network, Probability};
use crate::sim::world::{Health, World};
use crate::time::{SimDuration, SimTime};
use serde_json::{Value, json};
use std::rc::Rc;

/// The number of extra fault kinds.
const KINDS: u64 = 8;

/// One run's settings for the extra faults.
pub struct Further {
    /// A bit mask of the enabled fault kinds.
    kinds: u64,
    /// The percentage of actions that are extra faults.
    percent: u64,
    /// The percentage of requests that use named levels or primary quorums.
    levels_percent: u64,
    /// The percentage of writes with a TTL, in clusters that support it.
    expiring_percent: u64,
    /// Whether to configure stand-in hints on a cluster with leaders. Such a cluster has no stand-ins, so the
    /// leader must still keep its log.
    says_stand_in: bool,
    /// Whether the time-out for a silent joining node is short enough to expire within a run.
    drops_joiners: bool,
}

impl Further {
    /// Picks a run's settings for the extra faults. Returns `None`, for no extra faults, for half of the seeds.
    pub fn draw(seed: u64) -> Option<Self> {
        let mut dice = Dice::new(seed.rotate_left(16) ^ 0x6675_7274_6865_7200);
        dice.percent(50).then(|| Self {
            kinds: dice.below(1 << KINDS) | dice.below(1 << KINDS),
            percent: *dice.pick(&[3, 10, 25]),
            levels_percent: *dice.pick(&[0, 20, 60]),
            expiring_percent: *dice.pick(&[0, 0, 30]),
            says_stand_in: dice.percent(50),
            drops_joiners: dice.percent(50),
        })
    }

    /// Randomly adds named levels and primary quorums to the cluster's defaults.
    pub fn change_cluster(&self, cluster: &mut Value, dice: &mut Dice) {
        let preset = cluster["preset"].as_str().and_then(Policy::named);
        let has_leaders = preset.as_ref().is_some_and(Policy::has_leaders);
        if self.drops_joiners && preset.is_some_and(|policy| policy.joiner_timeout.is_some()) {
            cluster["joiner_timeout"] = "200ms".into();
        }
        if has_leaders && self.says_stand_in {
            cluster["hint_holder"] = "stand-in".into();
        }
        if self.levels_percent == 0 {
            return;
        }
        let quorum = &mut cluster["quorum"];
        if dice.percent(40) {
            (quorum["r"], quorum["w"]) = ("quorum".into(), "quorum".into());
        } else if dice.percent(30) {
            quorum["w"] = "all".into();
        }
        for name in ["pr", "pw", "dw"] {
            if dice.percent(15) {
                quorum[name] =
                    dice.pick(&[json!(0), json!(1), json!("quorum"), json!("all")]).clone();
            }
        }
    }

    /// Picks an extra fault, or returns `None` to let a regular action run.
    pub fn act(
        &self,
        workload: &Workload,
        world: &World,
        earlier: &[(SimTime, World)],
        dice: &mut Dice,
    ) -> Option<Vec<Command>> {
        if !dice.percent(self.percent) {
            return None;
        }
        if let Some(command) = cleanup(world, dice) {
            return Some(vec![command]);
        }
        let kind = dice.below(KINDS);
        if self.kinds & (1 << kind) == 0 {
            return None;
        }
        let command = match kind {
            0 => Some(Command::Network(Box::new(network(dice)))),
            1 => Some(Command::Link(conditions(world, dice))),
            2 | 3 => handling(world, dice),
            4 => return Some(disk(workload, world, earlier, dice)),
            5 | 6 => replace(world, dice),
            _ => quorum(world, dice),
        };
        Some(command.into_iter().collect())
    }

    /// Randomly changes a request's TTL and consistency levels.
    pub fn vary(
        &self,
        invocation: &mut Invocation,
        workload: &Workload,
        world: &World,
        dice: &mut Dice,
    ) {
        let policy = &world.cluster().policy;
        if let ClientOp::Put { value, ttl, condition: None, .. } = &mut invocation.operation
            && policy.versioning == Versioning::LastWriteWins
            && !value.is_tombstone()
            && dice.percent(self.expiring_percent)
        {
            *ttl = Some(SimDuration::from_ms(dice.between(1, TTL_MS_MAX)));
        }
        if dice.percent(self.levels_percent) {
            let reads = matches!(invocation.operation, ClientOp::Get { is_serial: false, .. });
            invocation.needed = needed(invocation.needed, reads, workload, policy, dice);
        }
    }
}

/// Sometimes picks a random node to clean up. Returns `None` unless some node still holds copies that it has handed over.
fn cleanup(world: &World, dice: &mut Dice) -> Option<Command> {
    let has_any = world.hosts().iter().any(|host| host.node.store().handed_over().next().is_some());
    (has_any && dice.percent(30))
        .then(|| Command::Cleanup(vec![dice.pick(world.hosts()).node.id()]))
}

const TTL_MS_MAX: u64 = 1_500;

fn needed(
    before: Needed,
    reads: bool,
    workload: &Workload,
    policy: &Policy,
    dice: &mut Dice,
) -> Needed {
    let words = [Level::One, Level::Two, Level::Three, Level::Quorum, Level::All];
    let by_majority = workload.reads_leader && policy.topology == Topology::LeaderPerPartition;
    let answers = match (reads, workload.reads_leader) {
        (true, true) => before.answers,
        (false, _) if by_majority => Some(*dice.pick(&words[3..])),
        _ if dice.percent(70) => Some(*dice.pick(&words)),
        _ => before.answers,
    };
    let mut among = |percent| {
        let n = policy.quorum.n.into();
        let count = u8::try_from(dice.between(0, n)).map_or(Level::One, Level::Count);
        let level = if dice.percent(50) { count } else { *dice.pick(&words) };
        dice.percent(percent).then_some(level)
    };
    let (primaries, stored) = (among(30), among(20));
    Needed { answers, primaries, stored: stored.filter(|_| !reads) }
}

fn share(dice: &mut Dice, most: u64) -> Probability {
    Probability { of: narrow::<u32>(dice.below(most + 1)), out_of: 1_000 }
}

fn latency(dice: &mut Dice) -> Latency {
    let ms = SimDuration::from_ms;
    let (low, more) = (dice.between(0, 20), dice.between(0, 60));
    match dice.below(4) {
        0 => Latency::Fixed(ms(low)),
        1 => Latency::Uniform(ms(low), ms(low + more)),
        2 => Latency::Exponential { min: ms(low), mean: ms(low + more) },
        _ => Latency::Table([(ms(low), 9), (ms(low + 10 * more), 1)].into_iter().collect()),
    }
}

fn network(dice: &mut Dice) -> Network {
    Network {
        latency: latency(dice),
        client_latency: latency(dice),
        remote_latency: None,
        loss: share(dice, 200),
        duplicate: share(dice, 200),
    }
}

/// Generates random conditions for a random link.
fn conditions(world: &World, dice: &mut Dice) -> LinkRule {
    let nodes = world.hosts().len();
    let from = dice.place(nodes);
    let to = (from + 1 + dice.place(nodes - 1)) % nodes;
    let end = |place| Endpoint::Node(NodeId(narrow(place)));
    let client = Endpoint::Client(world.clients()[dice.place(world.clients().len())].id);
    let (from, to) = match dice.below(6) {
        0 => (client, end(to)),
        1 => (end(from), client),
        _ => (end(from), end(to)),
    };
    let latency = dice.percent(60).then(|| latency(dice));
    let loss = dice.percent(40).then(|| share(dice, 1_000));
    let duplicate =
        (loss.is_none() && latency.is_none() || dice.percent(30)).then(|| share(dice, 1_000));
    let effect = LinkEffect::Travel(LinkConditions { latency, loss, duplicate });
    LinkRule { from, to, kind: None, effect }
}

/// Holds, releases, duplicates or delays a random message.
fn handling(world: &World, dice: &mut Dice) -> Option<Command> {
    let flights: Vec<FlightId> =
        world.flights().chain(world.held()).map(|flight| flight.id).collect();
    let flight = *(!flights.is_empty()).then(|| dice.pick(&flights))?;
    let handling = match dice.below(5) {
        0 => Handling::Hold,
        1 => Handling::Release,
        2 => Handling::Duplicate,
        _ => Handling::Delay(world.now() + SimDuration::from_ms(dice.below(2_000))),
    };
    Some(Command::Handle(flight, handling))
}

/// Returns commands that crash a random node and restore its disk from an earlier snapshot. A workload that reads from the
/// leader limits this to followers, in a cluster with a single leader.
fn disk(
    workload: &Workload,
    world: &World,
    earlier: &[(SimTime, World)],
    dice: &mut Dice,
) -> Vec<Command> {
    let is_led = world.cluster().policy.topology == Topology::SingleLeader;
    if earlier.is_empty() || workload.reads_leader && !is_led {
        return Vec::new();
    }
    let may_lose = |node: &NodeId| {
        let leads = world.node(*node).is_some_and(|node| node.leads());
        !(workload.reads_leader && leads)
    };
    let hosts = world.hosts().iter().filter(|host| host.health != Health::Paused);
    let nodes: Vec<NodeId> = hosts.map(|host| host.node.id()).filter(may_lose).collect();
    if nodes.is_empty() {
        return Vec::new();
    }
    let node = *dice.pick(&nodes);
    let (as_of, then) = dice.pick(earlier);
    let keys: Vec<_> = then.names().keys().map(|(name, _)| Rc::clone(name)).collect();
    let key = (!keys.is_empty() && dice.percent(30)).then(|| Rc::clone(dice.pick(&keys)));
    if then.node(node).is_none() {
        return Vec::new();
    }
    let restoration = Restoration::of(then, &[node], *as_of, key);
    let mut commands = vec![Command::Crash(vec![node]), Command::Restore(restoration)];
    if dice.percent(60) {
        commands.push(Command::Restart(vec![node]));
    }
    commands
}

/// Replaces a running, paused or crashed node, under the same name or a new one.
fn replace(world: &World, dice: &mut Dice) -> Option<Command> {
    let view = &world.cluster().view;
    let is_free = may_change_members(world) && view.is_settled() && world.waiting().is_empty();
    if !is_free || world.hosts().len() >= NODES_MAX {
        return None;
    }
    let members = world.hosts().iter().filter(|host| view.serves(host.node.id()));
    let (down, others): (Vec<_>, Vec<_>) = members.partition(|host| host.health == Health::Down);
    let from = if !down.is_empty() && dice.percent(80) { down } else { others };
    let old = (!from.is_empty()).then(|| dice.pick(&from).node.id())?;
    let name = match dice.percent(50) {
        true => Rc::clone(world.names().node(old)),
        false => Rc::from(format!("R{}", world.hosts().len())),
    };
    Some(Command::Replace(old, name))
}

/// Changes N, R and W.
fn quorum(world: &World, dice: &mut Dice) -> Option<Command> {
    let cluster = world.cluster();
    if cluster.policy.has_leaders() || cluster.data_centers.is_some() {
        return None;
    }
    let serving = world.hosts().iter().filter(|host| cluster.view.serves(host.node.id())).count();
    let n = u8::try_from(dice.between(1, serving.clamp(1, 5) as u64)).ok()?;
    let mut level = || match dice.below(3) {
        0 => Level::Quorum,
        1 => Level::All,
        _ => Level::Count(narrow(dice.between(1, n.into()))),
    };
    let quorum = Quorum { n, r: level(), w: level(), ..Quorum::of(n, 1, 1) };
    Some(Command::Set(Box::new(Policy { quorum, ..cluster.policy.clone() })))
}
