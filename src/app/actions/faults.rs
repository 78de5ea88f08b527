//! The commands that inject and repair faults: lost disks, clock skew and partitions.

use crate::app::Tone;
use crate::app::document::Document;
use crate::app::mode::Mode;
use crate::app::outbox::{Outbox, Refusal};
use crate::checked::narrow;
use crate::depiction::End;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::limits::{GROUPS_MAX, NODES_MAX, RUN_US_MAX};
use crate::scenario::{self, DriftRate};
use crate::sim::command::{Command, Restoration};
use crate::sim::story::cut_off_sides;
use crate::sim::world::Health;
use crate::text::log;
use crate::time::SimTime;
use std::rc::Rc;

/// Parses a typed clock offset into microseconds. A bare number means seconds, the unit that the field's buttons use.
pub(in crate::app) fn read_offset_us(text: &str) -> Option<i64> {
    scenario::read_signed_us(text).or_else(|| {
        let is_bare =
            text.trim().chars().all(|it| it.is_ascii_digit() || "+-\u{2212}.".contains(it));
        scenario::read_signed_us(&format!("{text}s")).filter(|_| is_bare)
    })
}

/// Returns the command that sets a wall clock's offset, within the limit.
pub(in crate::app) fn skew(of: End, offset_us: i64) -> Command {
    let most = narrow::<i64>(RUN_US_MAX);
    Command::Skew(endpoint(of), offset_us.clamp(-most, most))
}

/// Parses a typed clock drift into microseconds a day. An empty field means no drift.
pub(in crate::app) fn read_rate(text: &str) -> Result<i64, Refusal> {
    let rate = DriftRate::read(if text.trim().is_empty() { "0" } else { text });
    rate.map(|it| it.us_per_day).ok_or_else(|| Refusal::warning(log::no_rate(text)))
}

/// Reads the document, and returns the command for what the user wants to do to the cluster. Where there is none, a notice
/// may say why.
pub(in crate::app) struct Operator<'a> {
    pub document: &'a Document,
    pub mode: &'a Mode,
    pub outbox: &'a mut Outbox,
}

impl Operator<'_> {
    /// Restarts every member that is down. Returns `None` if there's none.
    pub(in crate::app) fn restart_all(&self) -> Option<Command> {
        let members = self.document.world().cluster().view.members.iter().copied();
        let down = Vec::from_iter(members.filter(|node| self.is_down(node.0)));
        if down.is_empty() { None } else { Some(Command::Restart(down)) }
    }

    /// Replaces a crashed node with an empty one. Returns `None` unless the node is a member and down.
    pub(in crate::app) fn replace_node(&mut self, node: u16) -> Option<Command> {
        let id = NodeId(node);
        let world = self.document.world();
        let is_member = world.cluster().view.members.binary_search(&id).is_ok();
        if !is_member || !self.is_down(node) || self.is_removal_queued(id) {
            return None;
        }
        if world.hosts().len() >= usize::from(NODES_MAX) {
            self.outbox.notify(Tone::Warning, log::no_more_nodes(NODES_MAX));
            return None;
        }
        let name = Rc::clone(world.names().node(id));
        Some(Command::Replace(id, name))
    }

    /// Restores a crashed node's disk to its state at the time in `text`. Returns `None` if the node isn't
    /// down, or the time is invalid or in the future.
    pub(in crate::app) fn restore(&mut self, node: u16, text: &str) -> Option<Command> {
        if !self.is_down(node) {
            return None;
        }
        let now = self.document.world().now();
        let Some(as_of) = scenario::read_us(text).map(SimTime).filter(|as_of| *as_of <= now) else {
            self.outbox.notify(Tone::Warning, log::no_time_of_run(text, now));
            return None;
        };
        let world = self.document.history().world_as_of(as_of);
        let restoration = Restoration::of(&world, &[NodeId(node)], as_of, None);
        if restoration.disks.iter().all(|(_, backup)| backup.is_none()) {
            let name = Rc::clone(self.document.world().names().node(NodeId(node)));
            self.outbox.notify(Tone::Warning, log::no_node_then(&name, as_of));
            return None;
        }
        Some(Command::Restore(restoration))
    }

    /// Returns true if a queued membership change removes this node.
    pub(super) fn is_removal_queued(&self, node: NodeId) -> bool {
        // A node that crashed after being told to leave can still be declared dead.
        let is_down = self.is_down(node.0);
        self.document.world().waiting().iter().any(|change| {
            let told = if is_down { &change.dead } else { &change.leaves };
            told.contains(&node)
        })
    }

    fn is_down(&self, node: u16) -> bool {
        let host = self.document.world().hosts().get(usize::from(node));
        host.is_some_and(|host| host.health == Health::Down)
    }

    /// Parses a wall clock's offset, and returns the command that sets it.
    pub(in crate::app) fn type_clock(&mut self, of: End, text: &str) -> Option<Command> {
        let offset_us = read_offset_us(text).ok_or_else(|| Refusal::warning(log::no_offset(text)));
        Some(skew(of, self.outbox.accept(offset_us)?))
    }

    pub(in crate::app) fn type_drift(&mut self, of: End, text: &str) -> Option<Command> {
        Some(Command::Drift(endpoint(of), self.outbox.accept(read_rate(text))?))
    }

    /// Returns a partition without the unknown endpoints. Returns `None` if fewer than two groups remain, or if a
    /// one-way partition has more than two.
    pub(in crate::app) fn partition(&self, groups: &[Vec<End>], one_way: bool) -> Option<Command> {
        let mut seen: Vec<End> = Vec::new();
        let mut take = |end: &End| {
            let is_new = self.exists(*end) && !seen.contains(end);
            if is_new {
                seen.push(*end);
            }
            is_new.then(|| endpoint(*end))
        };
        let groups = groups.iter().map(|group| group.iter().filter_map(&mut take).collect());
        let mut groups: Vec<Vec<Endpoint>> = groups.collect();
        groups.retain(|group| !group.is_empty());
        match (groups.as_slice(), one_way) {
            ([from, to], true) => Some(Command::Cut(from.clone(), to.clone())),
            ([_, _, ..], false) if groups.len() <= GROUPS_MAX as usize => {
                Some(Command::Partition(groups))
            }
            _ => None,
        }
    }

    pub(in crate::app) fn cut_off(&self, nodes: &[u16]) -> Option<Command> {
        let world = self.document.world();
        let ends = Vec::from_iter(nodes.iter().map(|it| Endpoint::Node(NodeId(*it))));
        let sides = cut_off_sides(world.names(), &ends);
        if sides.iter().any(Vec::is_empty) { None } else { Some(Command::Partition(sides)) }
    }

    pub(super) fn exists(&self, end: End) -> bool {
        self.document.world().clock(endpoint(end)).is_some()
    }
}

pub(in crate::app) fn endpoint(end: End) -> Endpoint {
    match end {
        End::Node(node) => Endpoint::Node(NodeId(node)),
        End::Client(client) => Endpoint::Client(ClientId(client)),
    }
}
