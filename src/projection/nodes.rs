//! Reads each node's row of the table of facts.

use super::facts::{Copies, NodeRow, StoredCart};
use super::live_versions::{LiveVersions, Source};
use super::messages::outcome;
use super::node_status::StatusView;
use super::partition::Groups;
use super::request::Coordinator;
use super::ring::color;
use super::trace_index::TraceIndex;
use crate::checked::narrow;
use crate::depiction::{
    Activity, Area, HeldValue, LeaderRole, MemberStatus, NodeGlyph, NodeName, NodeState,
    NodeStatus, RequestKind,
};
use crate::dynamo::ids::{Endpoint, Key, NodeId};
use crate::dynamo::policy::Topology;
use crate::sim::client::{Ended, OpKind};
use crate::sim::flight::Flight;
use crate::sim::world::{Health, Host, World};
use crate::sort::Gather;
use std::collections::BTreeSet;
use std::rc::Rc;

pub const fn state(health: Health) -> NodeState {
    match health {
        Health::Up => NodeState::Up,
        Health::Down => NodeState::Down,
        Health::Paused => NodeState::Paused,
    }
}

pub const fn request_kind(kind: OpKind) -> RequestKind {
    match kind {
        OpKind::Get => RequestKind::Get,
        OpKind::Put => RequestKind::Put,
        OpKind::Delete => RequestKind::Delete,
        OpKind::Add => RequestKind::Add,
        OpKind::Remove => RequestKind::Remove,
        OpKind::Increment => RequestKind::Increment,
    }
}

/// Returns a node's membership status in the cluster's newest view.
pub fn member_status(world: &World, node: NodeId) -> MemberStatus {
    let view = &world.cluster().view;
    let is_in = |joins: &[NodeId], leaves: &[NodeId]| {
        if joins.contains(&node) { Some(true) } else { leaves.contains(&node).then_some(false) }
    };
    let change = view.change.as_ref().and_then(|change| is_in(&change.joins, &change.leaves));
    let waits = || world.waiting().iter().find_map(|wanted| is_in(&wanted.joins, &wanted.leaves));
    let (mut moved, mut of) = (0, 0);
    if change.is_some() {
        for host in world.hosts() {
            let (done, owed) = host.node.moves().progress();
            moved += narrow::<u32>(done);
            of += narrow::<u32>(done + owed);
        }
    }
    match change.or_else(waits) {
        Some(true) => MemberStatus::Joining { moved, of },
        Some(false) => MemberStatus::Leaving { moved, of },
        None if view.members.binary_search(&node).is_ok() => MemberStatus::Member,
        None => MemberStatus::Left,
    }
}

/// Returns true if this member's view of the ring is out of date.
pub fn ring_is_old(world: &World, host: &Host) -> bool {
    let newest = &world.cluster().view;
    let is_member = newest.members.binary_search(&host.node.id()).is_ok();
    is_member && host.node.view().version < newest.version
}

/// Returns a node's leadership role for the key.
pub fn leader_role(world: &World, host: &Host, key: Key) -> LeaderRole {
    let (node, cluster) = (&host.node, world.cluster());
    let is_up = host.health == Health::Up;
    match cluster.policy.topology {
        Topology::Masterless => LeaderRole::default(),
        Topology::LeaderPerPartition => {
            let plan = node.plan(world.now(), cluster, key);
            let is_first = plan.first().is_some_and(|first| first.holder == node.id());
            let has_term =
                |it: &Host| it.health == Health::Up && it.node.leads_in(key.id).is_some();
            // Elections wait for a request. Until then, only a node that would win one counts as the leader.
            let would_win = || {
                plan.len() > usize::from(cluster.policy.quorum.n / 2)
                    && !world.hosts().iter().any(has_term)
            };
            let leads = is_first && (has_term(host) || would_win());
            LeaderRole { leads: leads && is_up, ..LeaderRole::default() }
        }
        Topology::SingleLeader => {
            let replicas = cluster.view.ring.primaries(key, cluster.policy.quorum.n);
            let other = world.leader_besides(node.id()).filter(|_| is_up);
            let other = other.and_then(|leader| world.node(leader));
            LeaderRole {
                leads: node.leads(),
                may_lead: is_up && !node.leads() && replicas.contains(&node.id()),
                may_follow: other.is_some(),
                discards: other.map_or(0, |leader| node.store().writes_beyond(leader.store())),
            }
        }
    }
}

pub struct NodeReader<'a> {
    pub index: &'a TraceIndex,
    pub world: &'a World,
    pub key: Key,
    pub live: &'a LiveVersions,
    pub now: crate::time::SimTime,
    pub selected: Option<u16>,
    /// Active coordinators, plus those of the selected request even if it has finished.
    pub coordinators: Vec<Coordinator>,
    /// Whether cards show their share of the traffic.
    pub shows_load: bool,
    /// Whether a lesson is open. Cards in a lesson don't show a count of other keys.
    pub(crate) is_lesson: bool,
    /// Whether the copies are hidden because a question asks about them. Every node's card then shows a hidden cart, since
    /// an empty card would be a misleading clue.
    pub(crate) marks_hidden: bool,
}

impl NodeReader<'_> {
    /// Returns one row for each node. If `is_blank`, the rows say nothing about the selected key: no replica order, no copy
    /// and no request.
    pub(super) fn rows(mut self, groups: &Groups, is_blank: bool) -> Vec<NodeRow> {
        let n = self.world.cluster().policy.quorum.n;
        let mut primaries = self.world.cluster().view.ring.primaries(self.key, n);
        if is_blank {
            self.key = self.world.names().key_or_unused("");
            self.coordinators.clear();
            primaries.clear();
        }
        let suspects: Vec<(NodeId, NodeId)> = self.suspicions().collect();
        let view = StatusView {
            world: self.world,
            now: self.now,
            key: self.key,
            live: self.live,
            primaries: &primaries,
            suspects: &suspects,
        };
        let hosts = self.world.hosts();
        let copies = Copies::of(
            Source { index: self.index, world: self.world, key: self.key.id },
            self.live,
        );
        hosts.iter().map(|host| self.row(host, &view, groups, &copies)).collect()
    }

    fn row(
        &self,
        host: &Host,
        view: &StatusView<'_>,
        groups: &Groups,
        copies: &Copies<'_>,
    ) -> NodeRow {
        let id = host.node.id();
        let carts = if self.marks_hidden { vec![StoredCart::hidden()] } else { copies.carts(id) };
        let glyph = self.glyph(host, view, groups, holds(&carts));
        let has_load = self.shows_load && glyph.state == NodeState::Up;
        NodeRow {
            missed_window: None,
            days_away: None,
            glyph,
            carts,
            answered: None,
            keeps_for: copies.kept_for(id),
            hints_for: copies.hints_for(id),
            asked_for: Vec::new(),
            coordinates: false,
            errands: Vec::new(),
            load: if has_load { super::shop::load_percent(self.world, id) } else { None },
            shows_key_count: !self.shows_load && !self.is_lesson,
            keys_due: None,
        }
    }

    /// Returns pairs of (observer, suspected node).
    fn suspicions(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        let up = self.world.hosts().iter().filter(|host| host.health != Health::Down);
        up.flat_map(|host| {
            let id = host.node.id();
            let suspected = host.node.failure_detector().suspected(self.now);
            suspected.map(move |peer| (id, peer))
        })
    }

    /// Returns true if a read's coordinator has stored a write since its reply, and the reply didn't include that
    /// write.
    fn is_updated_since(&self, Coordinator { op, node, .. }: &Coordinator) -> bool {
        let Some(request) = self.index.ledger.get(*op) else { return false };
        let Some((reply, met)) = request.record.as_ref().zip(request.met_event) else {
            return false;
        };
        let since = met..self.world.trace_length();
        let mut untold =
            self.index.ledger.iter().filter(|it| it.key == self.key.id && !it.is_in(reply));
        !request.is_write()
            && untold.any(|write| {
                write.stores.iter().any(|it| it.node == *node && since.contains(&it.event))
            })
    }

    fn glyph(
        &self,
        host: &Host,
        view: &StatusView<'_>,
        groups: &Groups,
        holds: Vec<HeldValue>,
    ) -> NodeGlyph {
        let id = host.node.id();
        let names = self.world.names();
        let replica = view.primaries.iter().position(|primary| *primary == id);
        let replica = replica.and_then(|at| u8::try_from(at + 1).ok());
        let kept_for = self.kept_for(host);
        let is_up = host.health != Health::Down;
        let coordinator = self.coordinators.iter().find(|one| is_up && one.node == id);
        let unread = self.unread(id);
        let mut status = view.of(host, coordinator, unread, &kept_for);
        // A leader's log for a follower isn't a hint.
        let hints_for =
            if self.world.cluster().policy.has_leaders() { Vec::new() } else { kept_for };
        // The node that purged a tombstone isn't the one that is behind.
        status.take_if(|it| {
            matches!(it, NodeStatus::Lacks { .. }) && holds.is_empty() && self.has_stored_delete(id)
        });
        if matches!(status, Some(NodeStatus::Answered(_)))
            && coordinator.is_some_and(|it| self.is_updated_since(it))
        {
            status = Some(NodeStatus::UpdatedSince);
        }
        let role = leader_role(self.world, host, self.key);
        let key_count = super::key_count::of(self.world, host);
        NodeGlyph {
            id: id.0,
            name: Rc::clone(names.node(id)),
            color: color(id),
            area: Area::default(),
            marks: Vec::new(),
            group: groups.number(Endpoint::Node(id)),
            state: state(host.health),
            member_status: member_status(self.world, id),
            offset_us: host.node.clock().rounded_offset_us(self.now),
            replica,
            holds,
            key_count,
            gauge: coordinator.map(|one| one.gauge.clone()),
            status,
            suspected_by: view.suspected_by(id),
            unread,
            ring_is_old: ring_is_old(self.world, host),
            hints_for,
            role,
            selected: self.selected == Some(id.0),
        }
    }

    /// Names the nodes for which `host` holds hints. While the page follows one shopper, only hints for that shopper's cart
    /// count.
    fn kept_for(&self, host: &Host) -> Vec<Rc<str>> {
        let store = host.node.store();
        let Some(watch) = &self.index.watch else {
            return self.names_of(store.hint_targets().collect());
        };
        let copies = store.hinted().map(|(primary, key, _)| (primary, key));
        let all = copies.chain(store.hints().iter().map(|hint| (hint.target, hint.key.id)));
        self.names_of(all.filter(|(_, key)| *key == watch.key).map(|(node, _)| node).collect())
    }

    /// Returns true if the key's last write is a delete that this node stored.
    fn has_stored_delete(&self, node: NodeId) -> bool {
        let now = self.world.trace_length();
        let last = self
            .index
            .ledger
            .iter()
            .rfind(|it| it.key == self.key.id && it.is_write() && it.invoked_event < now);
        last.is_some_and(|it| it.is_delete() && it.was_stored_on(node, now))
    }

    fn names_of(&self, mut nodes: Vec<NodeId>) -> Vec<Rc<str>> {
        nodes.dedup();
        let names: BTreeSet<Rc<str>> =
            nodes.into_iter().map(|node| Rc::clone(self.world.names().node(node))).gather();
        names.into_iter().collect()
    }

    /// Counts the messages waiting at a paused node, excluding background traffic.
    fn unread(&self, node: NodeId) -> usize {
        let is_meant = |flight: &&Rc<Flight>| {
            flight.envelope.to == Endpoint::Node(node)
                && !flight.envelope.message.kind().is_background()
                && self
                    .index
                    .watch
                    .as_ref()
                    .is_none_or(|watch| watch.covers(&flight.envelope.message))
        };
        self.world.stalled().filter(is_meant).count()
    }
}

/// Lists the versions that a node holds. If its only version is a table row, lists that row's cells instead.
fn holds(carts: &[StoredCart]) -> Vec<HeldValue> {
    match carts {
        [only] if only.is_row => only.value.items.iter().cloned().map(HeldValue::plain).collect(),
        _ => carts.iter().map(|cart| cart.value.clone()).collect(),
    }
}

pub fn activity(index: &TraceIndex, client: &crate::sim::client::Client) -> Activity {
    if let Some(pending) = client.pending.values().next_back() {
        return Activity::Waiting(request_kind(pending.kind));
    }
    client.ended.map_or(Activity::Idle, |ended| activity_of(index, ended))
}

pub fn activity_of(index: &TraceIndex, ended: Ended) -> Activity {
    match index.stale.contains_key(&ended.op) {
        true => Activity::Stale,
        false => Activity::Ended(request_kind(ended.kind), outcome(ended.outcome)),
    }
}

/// Returns the nodes a client can pick as coordinator: all that haven't left.
pub fn coordinators(world: &World) -> Rc<[NodeName]> {
    let nodes = world.hosts().iter().map(|host| host.node.id());
    let stay = nodes.filter(|node| member_status(world, *node) != MemberStatus::Left);
    stay.map(|node| NodeName { id: node.0, name: Rc::clone(world.names().node(node)) }).collect()
}
