//! Generates client operations and faults one at a time, based on the current world. For example, it only
//! crashes running nodes and only drops outstanding messages.

use super::cluster::Drawn;
use super::dice::Dice;
use super::hints::is_off_for_good;
use super::restores::restore;
use crate::checked::narrow;
use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::{ClientId, Endpoint, Key, NodeId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::policy::{Topology, Versioning};
use crate::dynamo::quorum::level::{Level, Needed};
use crate::dynamo::value::Value;
use crate::sim::command::{ClientOp, Command, Invocation, MergeRule, Seed, WriteContext};
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::flight::Handling;
use crate::sim::trace::TraceEvent;
use crate::sim::world::{Health, Host, World};
use crate::sort::Sorted;
use crate::time::SimDuration;
use std::rc::Rc;

pub(super) const KEYS: [&str; 4] = ["cart", "wish", "note", "page"];

/// One run's mix of operations and faults.
pub struct Workload {
    /// How many of [`KEYS`] are used.
    pub keys: u64,
    /// The percentage of actions that inject or heal a fault.
    pub faults_percent: u64,
    /// Whether stored data may be wiped.
    pub wipes: bool,
    /// Whether old copies may be restored.
    pub restores: bool,
    /// Whether reads go to the leader.
    pub reads_leader: bool,
    /// A bit mask of the enabled fault kinds. Omitting some lets the others reach deeper states (Groce et
    /// al., "Swarm testing", 2012).
    pub kinds: u64,
}

impl Workload {
    pub fn draw(drawn: &Drawn, dice: &mut Dice) -> Self {
        Self {
            keys: dice.between(1, 4),
            faults_percent: *dice.pick(&[0, 15, 30, 50, 70]),
            wipes: drawn.wipes,
            restores: drawn.restores,
            reads_leader: drawn.reads_leader,
            kinds: dice.below(1 << KINDS) | dice.below(1 << KINDS),
        }
    }
}

/// The number of fault kinds.
const KINDS: u64 = 16;
/// The maximum number of nodes in a run, including those that left.
pub const NODES_MAX: usize = 12;

/// Generates the commands for a randomized test's next action. The list is empty if the chosen fault doesn't apply.
pub fn act(
    workload: &Workload,
    world: &World,
    past: &[TraceEvent],
    dice: &mut Dice,
) -> Vec<Command> {
    let drawn = draw(workload, world, past, dice);
    // Wipe the current copy before restoring an old one.
    let lost = match &drawn {
        Some(Command::Seed(Seed { on: Some(on), key, .. })) => {
            Some(Command::Wipe(on.clone(), Some(Rc::clone(key))))
        }
        _ => None,
    };
    lost.into_iter().chain(drawn).collect()
}

fn draw(
    workload: &Workload,
    world: &World,
    past: &[TraceEvent],
    dice: &mut Dice,
) -> Option<Command> {
    if !dice.percent(workload.faults_percent) {
        return Some(operation(workload, world, dice));
    }
    let kind = dice.below(KINDS);
    if workload.kinds & (1 << kind) == 0 {
        return None;
    }
    match kind {
        0 if workload.reads_leader && dice.percent(50) => leader(world, dice).map(crash),
        0 => with_health(world, Health::Up, dice).map(crash),
        1 => with_health(world, Health::Up, dice).map(|node| Command::Pause(vec![node])),
        2 => Some(partition(world, dice)),
        3 => Some(one_way(world, dice)),
        4 => Some(Command::Link(rule(world, dice))),
        5 => flight(world, dice).map(Command::Drop),
        6 => flight(world, dice).map(Command::Deliver),
        7 => Some(Command::Suspect(node(world, dice), node(world, dice))),
        8 if workload.wipes => Some(wipe(workload, world, dice)),
        8 if workload.restores => restore(world, past, dice),
        8 => Some(skew(world, dice)),
        9 if !world.cluster().policy.compares_copies() => None,
        9 => exchange(world, dice),
        10 | 11 if !may_change_members(world) => None,
        10 => join(world, dice),
        11 => leave(world, dice),
        12 if workload.reads_leader => None,
        12 => lead(world, dice),
        13 => graces(world, dice),
        14 => switch_off(world, dice),
        _ => heal_one(world, dice),
    }
}

/// Returns true if a randomized test may change this cluster's membership. A cluster with a leader per partition needs
/// anti-entropy on. There, a copy that reaches a former owner late is forwarded to just one new owner, and no read repair
/// spreads it to the others.
pub fn may_change_members(world: &World) -> bool {
    let policy = &world.cluster().policy;
    match policy.topology {
        Topology::Masterless => true,
        Topology::LeaderPerPartition => policy.anti_entropy.is_some(),
        Topology::SingleLeader => false,
    }
}

fn operation(workload: &Workload, world: &World, dice: &mut Dice) -> Command {
    let client = ClientId(narrow(dice.place(world.clients().len())));
    let key = Rc::from(KEYS[narrow::<usize>(dice.below(workload.keys))]);
    let via = dice.percent(50).then(|| node(world, dice));
    let policy = &world.cluster().policy;
    let quorum = policy.quorum;
    let own_quorum = u8::try_from(dice.between(1, quorum.n.into())).ok();
    let needed = own_quorum.filter(|_| dice.percent(10)).map(Level::Count);
    let context =
        if dice.percent(70) { WriteContext::Last } else { WriteContext::Given(VectorClock::new()) };
    let mut value = Value::cart([format!("i{}", world.next_op().0).as_str()]);
    let mut timestamp_us = None;
    if world.cluster().policy.versioning == Versioning::LastWriteWins && dice.percent(30) {
        // Model a driver that sets timestamps and may resend a write with the same one.
        timestamp_us = Some(narrow::<i64>(dice.below(3)) * 100_000);
        if dice.percent(50) {
            value = Value::cart(["again"]);
        }
    }
    let operation = match dice.below(10) {
        0..=3 => ClientOp::GET,
        4..=7 => ClientOp::Put { value, context, timestamp_us, ttl: None, condition: None },
        8 => ClientOp::Put {
            value: Value::Tombstone,
            context,
            timestamp_us,
            ttl: None,
            condition: None,
        },
        _ => ClientOp::Merge(MergeRule::Union),
    };
    let asks_leader = workload.reads_leader && matches!(operation, ClientOp::Get { .. });
    let needed = if asks_leader { Some(Level::Leader) } else { needed };
    let may_hint = policy.keeps_hints() && !policy.has_leaders();
    let is_write = matches!(operation, ClientOp::Put { .. });
    let needed = if may_hint && is_write && dice.percent(5) { Some(Level::Any) } else { needed };
    // A partition's next leader may miss writes that only a minority acknowledged.
    let by_majority =
        workload.reads_leader && world.cluster().policy.topology == Topology::LeaderPerPartition;
    let needed = needed.filter(|_| asks_leader || !by_majority);
    // A merge uses the cluster's W.
    let needed = needed.filter(|_| !matches!(operation, ClientOp::Merge(_)));
    let needed = needed.map_or_else(Needed::default, Needed::answers);
    Command::Invoke(Invocation { client, key, via, fails_over: false, operation, needed })
}

fn node(world: &World, dice: &mut Dice) -> NodeId {
    NodeId(narrow(dice.place(world.hosts().len())))
}

fn end(world: &World, dice: &mut Dice) -> Endpoint {
    let clients = world.clients().len();
    let place = dice.place(world.hosts().len() + clients);
    if place < clients {
        Endpoint::Client(ClientId(narrow(place)))
    } else {
        Endpoint::Node(NodeId(narrow(place - clients)))
    }
}

fn ends(world: &World) -> Vec<Endpoint> {
    let nodes = world.hosts().iter().map(|host| Endpoint::Node(host.node.id()));
    nodes.chain(world.clients().iter().map(|client| Endpoint::Client(client.id))).collect()
}

fn with_health(world: &World, health: Health, dice: &mut Dice) -> Option<NodeId> {
    let hosts = world.hosts().iter().filter(|host| host.health == health);
    let nodes: Vec<NodeId> = hosts.map(|host| host.node.id()).collect();
    (!nodes.is_empty()).then(|| *dice.pick(&nodes))
}

fn crash(node: NodeId) -> Command {
    Command::Crash(vec![node])
}

/// Picks a random running leader. Crashing a leader tests that its successor has all acknowledged writes.
fn leader(world: &World, dice: &mut Dice) -> Option<NodeId> {
    let leads = |host: &&Host| {
        let mut keys = world.names().keys();
        let of_one = keys.any(|(_, key)| host.node.leads_in(key.id).is_some());
        host.health == Health::Up && (host.node.leads() || of_one)
    };
    let leaders: Vec<NodeId> =
        world.hosts().iter().filter(leads).map(|host| host.node.id()).collect();
    (!leaders.is_empty()).then(|| *dice.pick(&leaders))
}

fn partition(world: &World, dice: &mut Dice) -> Command {
    let mut groups = vec![Vec::new(); 2];
    for end in ends(world) {
        groups[dice.place(2)].push(end);
    }
    groups.retain(|group| !group.is_empty());
    Command::Partition(groups)
}

fn one_way(world: &World, dice: &mut Dice) -> Command {
    let (from, to) = (end(world, dice), end(world, dice));
    if dice.percent(50) {
        return Command::Cut(vec![from], vec![to]);
    }
    // A node that can send but not receive, or vice versa.
    let others = ends(world).into_iter().filter(|end| *end != from).collect();
    if dice.percent(50) {
        Command::Cut(vec![from], others)
    } else {
        Command::Cut(others, vec![from])
    }
}

fn rule(world: &World, dice: &mut Dice) -> LinkRule {
    let effect = match dice.below(3) {
        0 => LinkEffect::Delay(SimDuration::from_ms(dice.between(1, 400))),
        1 => LinkEffect::Drop,
        _ => LinkEffect::Hold,
    };
    let kind =
        dice.percent(50).then(|| *dice.pick(&MessageKind::ALL[..MessageKind::Prepare as usize]));
    LinkRule { from: end(world, dice), to: end(world, dice), kind, effect }
}

fn flight(world: &World, dice: &mut Dice) -> Option<crate::sim::flight::FlightId> {
    let flights: Vec<_> = world.flights().chain(world.held()).map(|flight| flight.id).collect();
    (!flights.is_empty()).then(|| *dice.pick(&flights))
}

fn join(world: &World, dice: &mut Dice) -> Option<Command> {
    let first = world.hosts().len();
    let joins = dice.place(2) + 1;
    let names = (first..first + joins).map(|node| Rc::from(format!("J{node}")));
    (first + joins <= NODES_MAX).then(|| Command::Join(names.collect()))
}

/// Removes a running node. Removing a crashed one could legitimately lose data.
fn leave(world: &World, dice: &mut Dice) -> Option<Command> {
    let node = with_health(world, Health::Up, dice)?;
    let view = &world.cluster().view;
    let stay = (0..).map(NodeId).take(world.hosts().len()).filter(|other| view.serves(*other));
    let is_enough = stay.count() > usize::from(world.cluster().policy.quorum.n);
    (view.serves(node) && is_enough && view.is_settled()).then(|| Command::Leave(vec![node]))
}

fn skew(world: &World, dice: &mut Dice) -> Command {
    let offset = narrow::<i64>(dice.below(2_000_000)) - 1_000_000;
    Command::Skew(end(world, dice), offset)
}

/// Promotes a random node or tells it to follow the leader.
fn lead(world: &World, dice: &mut Dice) -> Option<Command> {
    if world.cluster().policy.topology != Topology::SingleLeader {
        return None;
    }
    let n = world.cluster().policy.quorum.n;
    let replicas = world.cluster().view.ring.primaries(Key::default(), n);
    let node = *dice.pick(&replicas);
    if dice.percent(70) {
        return Some(Command::Promote(node, dice.percent(60)));
    }
    world.leader_besides(node).map(|leader| Command::Follow(node, leader))
}

/// Starts anti-entropy between two random nodes.
fn exchange(world: &World, dice: &mut Dice) -> Option<Command> {
    let (from, to) = (node(world, dice), node(world, dice));
    (from != to).then_some(Command::AntiEntropy(from, to))
}

fn wipe(workload: &Workload, world: &World, dice: &mut Dice) -> Command {
    let key = KEYS[narrow::<usize>(dice.below(workload.keys))];
    Command::Wipe(vec![node(world, dice)], dice.percent(70).then(|| Rc::from(key)))
}

/// Changes the tombstone grace period or the hint window.
fn graces(world: &World, dice: &mut Dice) -> Option<Command> {
    let policy = &world.cluster().policy;
    if !policy.keeps_hints() || policy.has_leaders() {
        return None;
    }
    let mut policy = policy.clone();
    let span = dice.pick(&SPANS).map(SimDuration::from_ms);
    if dice.percent(70) {
        policy.tombstone_grace = span;
    } else {
        policy.max_hint_window = span;
    }
    Some(Command::Set(Box::new(policy)))
}

/// The choices for the grace period and hint window, in milliseconds.
pub const SPANS: [Option<u64>; 6] = [None, None, Some(0), Some(50), Some(400), Some(3_000)];

/// Shuts down a node that has left the cluster.
fn switch_off(world: &World, dice: &mut Dice) -> Option<Command> {
    let has_left = |host: &&Host| host.node.has_left() && host.health == Health::Up;
    let left = world.hosts().iter().filter(has_left);
    let left: Vec<NodeId> = left.map(|host| host.node.id()).collect();
    (!left.is_empty()).then(|| Command::Crash(vec![*dice.pick(&left)]))
}

/// Heals one random fault.
fn heal_one(world: &World, dice: &mut Dice) -> Option<Command> {
    let mut repairs: Vec<Command> = healing(world);
    (!repairs.is_empty()).then(|| repairs.swap_remove(dice.place(repairs.len())))
}

/// Returns the commands that heal all current faults.
pub fn healing(world: &World) -> Vec<Command> {
    let mut repairs = Vec::new();
    for host in world.hosts() {
        match host.health {
            Health::Up => {}
            Health::Down if is_off_for_good(world, host) => {}
            Health::Down => repairs.push(Command::Restart(vec![host.node.id()])),
            Health::Paused => repairs.push(Command::Resume(vec![host.node.id()])),
        }
    }
    if !world.faults().cuts.is_empty() {
        repairs.push(Command::Heal);
    }
    let mut links: Vec<_> = world.faults().rules.iter().map(|rule| (rule.from, rule.to)).collect();
    links.order();
    links.dedup();
    repairs.extend(links.into_iter().map(|(from, to)| Command::ClearLink(from, to)));
    // Clearing a rule releases its messages, so only individually held ones remain.
    let held = world.held().filter(|flight| flight.due_at.is_some());
    repairs.extend(held.map(|flight| Command::Handle(flight.id, Handling::Release)));
    repairs
}
