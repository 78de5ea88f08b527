//! Follows what each node holds. The trace has every copy that a node stores. For all other changes, such as a wipe
//! or an expiry, it's only the cue to look at the replayed world.

use super::{Custody, Entry, Held, Holding, Reader, Span};
use crate::depiction::{NodeState, VersionLetter};
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::node::Node;
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::projection::clocks::order;
use crate::sim::command::Command;
use crate::sim::trace::TraceKind;
use crate::sim::world::{Health, World};
use crate::sort::Sorted;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The colors to try for a write if its writer's own color is in use. The colors of the first two clients come last.
const SPARE_COLORS: [u8; 4] = [3, 2, 1, 0];

/// Returns true if the event's effects must be read from the `World`, because the trace doesn't record them. Such an event
/// can change a copy of the key, a node's health or a partition.
pub(super) fn needs_world(kind: &TraceKind, shown: KeyId, has_log: bool) -> bool {
    match kind {
        TraceKind::Commanded(command) => !matches!(
            **command,
            Command::Invoke(_) | Command::Deliver(_) | Command::Drop(_) | Command::Handle(..)
        ),
        TraceKind::Noted(_, note) => match note {
            Note::Hint { key, .. } => *key == shown && !has_log,
            Note::Reaped { key, .. }
            | Note::Expired { key, .. }
            | Note::Purged { key }
            | Note::HintDelivered { key, .. }
            | Note::Forgot { key, .. } => *key == shown,
            Note::DiscardsLog { .. } | Note::Follows { .. } | Note::RingChanged { .. } => true,
            _ => false,
        },
        _ => false,
    }
}

fn held(copy: &Rc<Record>, custody: Custody) -> impl Iterator<Item = Held> {
    let part = move |version| Held {
        version: Rc::clone(version),
        custody,
        copy: Rc::clone(copy),
        is_expired: false,
    };
    copy.siblings.iter().map(part)
}

fn in_order(mut versions: Vec<Held>) -> Vec<Held> {
    versions.order_by_key(|it| (it.custody, it.version.origin));
    versions
}

/// Lists the versions of the key that a node holds. If the node keeps several hints for one replica, only the latest is
/// included. A leader's log entries don't count as hints and are left out.
fn stored(world: &World, node: &Node, key: KeyId) -> Vec<Held> {
    let store = node.store();
    let mut copies = BTreeMap::new();
    copies.extend(store.get(key, Replica::own(node.id())).map(|it| (Custody::Own, it)));
    let kept = store.hinted().filter(|(_, of, _)| *of == key);
    copies.extend(kept.map(|(primary, _, copy)| (Custody::StandsInFor(primary), copy)));
    if !world.cluster().policy.has_leaders() {
        let hints = store.hints().iter().filter(|hint| hint.key.id == key);
        copies.extend(hints.map(|hint| (Custody::HintFor(hint.target), &hint.record)));
    }
    in_order(copies.into_iter().flat_map(|(custody, copy)| held(copy, custody)).collect())
}

impl PartialEq for Held {
    fn eq(&self, other: &Self) -> bool {
        let identity = |it: &Self| (it.custody, it.version.origin, it.version.dot);
        identity(self) == identity(other) && self.version.value == other.version.value
    }
}

impl Reader {
    fn holding(&self, node: NodeId) -> Option<&Holding> {
        self.current.get(&node).map(|at| &self.key_trace.holdings[*at])
    }

    pub(super) fn versions(&self, node: NodeId) -> &[Held] {
        self.holding(node).map_or(&[], |it| &it.versions)
    }

    fn state(&self, node: NodeId) -> NodeState {
        self.holding(node).map_or(NodeState::Up, |it| it.state)
    }

    pub(super) fn store(&mut self, replica: Replica, record: &Rc<Record>) {
        let custody = if replica.is_stand_in() {
            Custody::StandsInFor(replica.primary)
        } else {
            Custody::Own
        };
        let node = replica.holder;
        let others = self.versions(node).iter().filter(|it| it.custody != custody).cloned();
        let versions = in_order(others.chain(held(record, custody)).collect());
        self.hold(node, self.state(node), versions);
    }

    /// Records that the node now holds nothing. Checking the node after the simulator's step could miss the wipe. When a
    /// script delivers the messages, that same step can bring the copy back.
    pub(super) fn wipe(&mut self, node: NodeId) {
        self.hold(node, self.state(node), Vec::new());
    }

    pub(super) fn read_copies(&mut self, world: &World) {
        for host in world.hosts() {
            let node = host.node.id();
            self.hold(node, self.state(node), stored(world, &host.node, self.key));
        }
    }

    pub(super) fn read_faults(&mut self, world: &World) {
        for host in world.hosts() {
            let state = match host.health {
                Health::Up => NodeState::Up,
                Health::Down => NodeState::Down,
                Health::Paused => NodeState::Paused,
            };
            self.hold(host.node.id(), state, self.versions(host.node.id()).to_vec());
        }
        for host in world.hosts().iter().filter(|it| it.node.has_left()) {
            let now = self.now();
            let span = self.key_trace.memberships.entry(host.node.id()).or_insert(Span::open(0));
            span.end.get_or_insert(now);
        }
    }

    /// Starts a new band (a stretch of the diagram that shows what a node holds) for each node whose tombstones have
    /// expired by now. No trace event marks a tombstone's expiry.
    pub(super) fn read_expiries(&mut self) {
        let nodes = Vec::from_iter(self.current.keys().copied());
        self.next_expiry = None;
        for node in nodes {
            if self.versions(node).iter().any(|it| it.version.value.is_tombstone()) {
                self.hold(node, self.state(node), self.versions(node).to_vec());
            }
        }
    }

    fn mark_expired(&mut self, node: NodeId, versions: &mut [Held]) {
        for held in versions.iter_mut().filter(|it| it.version.value.is_tombstone()) {
            let expiry = self.world.tombstone_expiry(node, &held.version);
            held.is_expired = expiry.is_some_and(|at| at <= self.column.at);
            let ahead = expiry.filter(|_| !held.is_expired);
            self.next_expiry = self.next_expiry.into_iter().chain(ahead).min();
        }
    }

    /// Returns true if the copies recorded for each node match those in `world`. They can differ, because background
    /// traffic changes copies without leaving trace events.
    pub fn agrees_with(&self, world: &World) -> bool {
        let now =
            self.key_trace.columns.partition_point(|it| it.events.end <= world.trace_length());
        world.hosts().iter().all(|host| {
            let mut holdings = self.key_trace.holdings.iter();
            let holding = holdings.rfind(|it| it.node == host.node.id() && it.span.start < now);
            holding.map_or(&[][..], |it| &it.versions) == stored(world, &host.node, self.key)
        })
    }

    fn hold(&mut self, node: NodeId, state: NodeState, mut versions: Vec<Held>) {
        if state == NodeState::Up {
            self.mark_expired(node, &mut versions);
        }
        let mut pairs = self.versions(node).iter().zip(&versions);
        let has_same_expiries = pairs.all(|(old, new)| old.is_expired == new.is_expired);
        if self.state(node) == state && self.versions(node) == versions && has_same_expiries {
            return;
        }
        let now = self.now();
        for held in &versions {
            self.enter(node.into());
            self.give_color(held.version.origin, 0);
        }
        if versions.windows(2).any(|pair| pair[0].custody == pair[1].custody) {
            self.key_trace.first_siblings.get_or_insert(now);
        }
        let (order, previous) = (order(&self.world), self.current.get(&node).copied());
        let holding = Holding { node, span: Span::open(now), state, order, previous, versions };
        let holdings = &mut self.key_trace.holdings;
        if let Some(last) = self.current.get(&node).map(|at| &mut holdings[*at]) {
            if last.span.start == now {
                *last = Holding { previous: last.previous, ..holding };
                return;
            }
            last.span.end = Some(now);
        }
        self.current.insert(node, holdings.len());
        self.column.entries.push(Entry::Holds(holdings.len()));
        holdings.push(holding);
    }

    /// Picks a color for a write, preferably its writer's. It avoids the colors of the stored versions and of the
    /// latest write.
    pub(super) fn give_color(&mut self, write: OpId, writer: u16) {
        let colors = &self.key_trace.colors;
        if colors.contains_key(&write) {
            return;
        }
        let stored = self.current.keys().flat_map(|node| self.versions(*node));
        let writes = stored.map(|it| it.version.origin).chain(self.latest_write);
        let taken = Vec::from_iter(writes.filter_map(|it| colors.get(&it)));
        let own = SPARE_COLORS.into_iter().filter(|it| u16::from(*it) == writer);
        let wanted = own.chain(SPARE_COLORS).map(VersionLetter);
        let color = wanted.min_by_key(|it| taken.iter().filter(|other| **other == it).count());
        self.key_trace.colors.extend(color.map(|color| (write, color)));
        self.latest_write = Some(write);
    }
}
