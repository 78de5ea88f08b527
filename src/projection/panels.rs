//! The quorum, replica and node panels beside the stage.

use super::clocks::{clock, order, shared, time_stamp, version_clock};
use super::live_versions::LiveVersions;
use super::nodes::{leader_role, member_status, ring_is_old, state};
use super::overlap::verdict;
use super::ring::{color, has_ring};
use super::trace_index::TraceIndex;
use crate::check::risks::Margins;
use crate::checked::{narrow, saturate};
use crate::depiction::{
    Agreement, ClockEntry, CountRow, NodePanel, QuorumPanel, ReplicaRow, ReplicasPanel, Sibling,
    VersionClock,
};
use crate::dynamo::ids::{Key, NodeId};
use crate::dynamo::policy::{QuorumCount, QuorumMode, Topology};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::sim::world::{Health, Host, World};
use crate::text::log;
use std::rc::Rc;

/// Maximum number of siblings listed. The newest are kept.
const SIBLINGS_MAX: usize = 40;

pub fn siblings(index: &TraceIndex, world: &World, key: Key, record: &Record) -> Vec<Sibling> {
    let newest = record.siblings.len().saturating_sub(SIBLINGS_MAX);
    let shown = record.siblings[newest..].iter();
    let shares = shared(order(world), record).is_some();
    shown.map(|version| sibling(index, world, key, version, shares)).collect()
}

/// Returns the siblings' shared clock, or an empty list if they don't share one.
pub fn shared_clock(world: &World, record: Option<&Record>) -> Vec<ClockEntry> {
    let found = record.and_then(|record| shared(order(world), record));
    found.map_or_else(Vec::new, |it| clock(world.names(), it))
}

fn sibling(
    index: &TraceIndex,
    world: &World,
    key: Key,
    version: &Version,
    shares_clock: bool,
) -> Sibling {
    let items = match &version.value {
        Value::Tombstone => Vec::new(),
        Value::Cart(items) => items.to_vec(),
        Value::Text(text) => vec![Rc::clone(text)],
        Value::Row(_) => vec![Rc::from(log::value(&version.value))],
    };
    Sibling {
        id: version.origin.0,
        items,
        tombstone: version.value.is_tombstone(),
        clock: match shares_clock {
            true => VersionClock::default(),
            false => version_clock(world, version),
        },
        stamp_us: time_stamp(world, version),
        author: index.author(world.names(), key.id, version),
    }
}

pub fn quorum(world: &World) -> QuorumPanel {
    let policy = &world.cluster().policy;
    let quorum = policy.quorum;
    let sloppy = policy.quorum_mode == QuorumMode::Sloppy;
    let most = saturate::<u8>(world.hosts().len());
    let count = |count: QuorumCount| CountRow {
        count,
        level: count.level(quorum),
        choices: count.choices(policy),
    };
    let centers = world.cluster().data_centers.iter();
    let outages = Margins::of(world).outages;
    QuorumPanel {
        n: quorum.n,
        r: quorum.reads(),
        w: quorum.count(quorum.w),
        stored: quorum.stored(),
        n_most: most.min(crate::limits::REPLICAS_MAX),
        answers_most: quorum.n.min(crate::limits::REPLICAS_MAX),
        is_n_fixed: policy.topology == Topology::SingleLeader,
        n_by_center: centers.flat_map(|all| &all.centers).map(|center| center.n).collect(),
        counts: QuorumCount::ALL.into_iter().map(count).collect(),
        sloppy,
        verdict: verdict(policy),
        outages,
    }
}

/// Lists the copies held by the key's replicas and stand-ins.
pub fn replicas(
    index: &TraceIndex,
    world: &World,
    name: &Rc<str>,
    (key, live): (Key, &LiveVersions),
) -> ReplicasPanel {
    let cluster = world.cluster();
    let primaries = cluster.view.ring.primaries(key, cluster.policy.quorum.n);
    let mut rows: Vec<ReplicaRow> =
        primaries.iter().filter_map(|node| row(index, world, key, Replica::own(*node))).collect();
    for host in world.hosts() {
        let kept = host.node.store().hinted().filter(|(_, id, _)| *id == key.id);
        let holder = host.node.id();
        let kept = kept.map(|(primary, _, _)| Replica { holder, primary });
        rows.extend(kept.filter_map(|replica| row(index, world, key, replica)));
    }
    let behind = behind(world, key, live, &primaries);
    let agreement = match behind.is_empty() {
        _ if rows.iter().all(|row| row.siblings.is_empty()) => Agreement::Nothing,
        true => Agreement::Converged,
        false => Agreement::Diverged,
    };
    ReplicasPanel { key: Rc::clone(name), agreement, behind, rows }
}

/// Names the running replicas that are out of date, even if the version that they lack is only on a stand-in.
fn behind(world: &World, key: Key, live: &LiveVersions, primaries: &[NodeId]) -> Vec<Rc<str>> {
    let lacks = |node: &&NodeId| {
        world.hosts().get(usize::from(node.0)).is_some_and(|host| {
            let copy = host.node.store().get(key.id, Replica::own(**node));
            host.health != Health::Down && live.is_behind(copy.map(AsRef::as_ref))
        })
    };
    primaries.iter().filter(lacks).map(|node| Rc::clone(world.names().node(*node))).collect()
}

fn row(index: &TraceIndex, world: &World, key: Key, replica: Replica) -> Option<ReplicaRow> {
    let names = world.names();
    let host = world.hosts().get(usize::from(replica.holder.0))?;
    let record = host.node.store().get(key.id, replica);
    let mut siblings = record.map_or_else(Vec::new, |record| siblings(index, world, key, record));
    if let ([shown], Some([version])) = (&mut siblings[..], record.map(|it| &it.siblings[..]))
        && world.has_expired(replica.holder, version)
    {
        shown.items = vec![crate::text::page::labels::EXPIRED_TOMBSTONE.into()];
    }
    Some(ReplicaRow {
        node: replica.holder.0,
        name: Rc::clone(names.node(replica.holder)),
        color: color(replica.holder),
        state: state(host.health),
        since: host.since,
        stands_in_for: replica.is_stand_in().then(|| Rc::clone(names.node(replica.primary))),
        siblings,
        shared_clock: shared_clock(world, record.map(AsRef::as_ref)),
    })
}

/// In a run with many keys, a node's panel names this many hints and counts the rest.
const HINTS_NAMED_MAX: usize = 3;

pub fn node(world: &World, key: Key, node: u16) -> Option<NodePanel> {
    let host = world.hosts().get(usize::from(node))?;
    let names = world.names();
    let id = NodeId(node);
    let nodes = narrow::<u16>(world.hosts().len());
    let shares = world.cluster().view.ring.shares_thousandths(nodes);
    let store = host.node.store();
    let all_hints = store.hinted().count() + store.hints().len();
    let named_hints =
        if names.has_many_keys() { all_hints.min(HINTS_NAMED_MAX) } else { all_hints };
    Some(NodePanel {
        id: node,
        name: Rc::clone(names.node(id)),
        color: color(id),
        state: state(host.health),
        since: host.since,
        offset_us: host.node.clock().rounded_offset_us(world.now()),
        member_status: member_status(world, id),
        share_thousandths: shares.get(usize::from(node)).copied().unwrap_or(0),
        ranges: super::ranges::of_node(world, id),
        keys: store
            .own()
            .map(|(key, record)| (Rc::clone(names.key(key)), narrow::<u32>(record.siblings.len())))
            .collect(),
        key_count: super::key_count::of(world, host),
        hints: store
            .hinted()
            .map(|(primary, key, _)| (primary, key))
            .chain(store.hints().iter().map(|hint| (hint.target, hint.key.id)))
            .take(named_hints)
            .map(|(primary, key)| (Rc::clone(names.node(primary)), Rc::clone(names.key(key))))
            .collect(),
        more_hints: all_hints - named_hints,
        has_log: world.cluster().policy.has_leaders(),
        has_ring: has_ring(world),
        ring: host.node.view().version.0,
        ring_is_old: ring_is_old(world, host),
        phis: phis(world, host),
        suspects: host
            .node
            .failure_detector()
            .suspected(world.now())
            .map(|peer| Rc::clone(names.node(peer)))
            .collect(),
        role: leader_role(world, host, key),
        leader: host.node.leadership().leader().map(|leader| Rc::clone(names.node(leader))),
        can_clean_up: host.health == crate::sim::world::Health::Up
            && (world.cluster().policy.keeps_moved_keys || store.handed_over().next().is_some())
            && !host.node.has_left(),
        clients: clients(world, id),
        fellows: peers(world, id),
    })
}

/// Returns the node's suspicion level (phi) for each peer, in thousandths. Empty unless the phi detector is in use.
fn phis(world: &World, host: &Host) -> Vec<(Rc<str>, u64)> {
    let is_used = super::news::detector(world) == Some(crate::dynamo::policy::Detector::Phi);
    let Some(gossip) = host.node.gossip().filter(|_| is_used) else { return Vec::new() };
    let peers = host.node.view().members.iter().filter(|peer| **peer != host.node.id());
    let known =
        peers.filter_map(|peer| gossip.suspicion_milli(*peer, world.now()).map(|phi| (peer, phi)));
    known.map(|(peer, phi)| (Rc::clone(world.names().node(*peer)), phi)).collect()
}

fn clients(world: &World, node: NodeId) -> Vec<(u16, Rc<str>)> {
    let serves = world.cluster().view.serves(node);
    let clients = world.clients().iter().filter(|_| serves).take(CLIENTS_MAX);
    clients.map(|client| (client.id.0, Rc::clone(world.names().client(client.id)))).collect()
}

/// The most clients that a menu lists.
const CLIENTS_MAX: usize = 4;
/// The most peers that a menu lists.
const PEERS_MAX: usize = 12;

fn peers(world: &World, node: NodeId) -> Vec<(u16, Rc<str>)> {
    let cluster = world.cluster();
    if !cluster.policy.compares_copies() {
        return Vec::new();
    }
    let mut peers = cluster.view.ring.replica_peers(node, cluster.policy.quorum.n);
    peers.truncate(PEERS_MAX);
    peers.into_iter().map(|peer| (peer.0, Rc::clone(world.names().node(peer)))).collect()
}
