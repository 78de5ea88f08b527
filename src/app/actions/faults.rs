//! Injects and repairs faults: lost disks, clock skew and partitions.

use crate::app::Tone;
use crate::app::model::Model;
use crate::checked::narrow;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::limits::{GROUPS_MAX, NODES_MAX, RUN_US_MAX};
use crate::scenario;
use crate::scenario::DriftRate;
use crate::scene::End;
use crate::sim::command::{Command, Restoration};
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

impl Model {
    /// Restarts every member that is down. Returns false if there's none.
    pub(in crate::app) fn restart_all(&mut self) -> bool {
        let members = self.history.world().cluster().view.members.iter().copied();
        let down = Vec::from_iter(members.filter(|node| self.is_down(node.0)));
        !down.is_empty() && self.act(Command::Restart(down))
    }

    /// Replaces a crashed node with an empty one. Returns false unless the node is a member and down.
    pub(in crate::app) fn replace_node(&mut self, node: u16) -> bool {
        let id = NodeId(node);
        let world = self.history.world();
        let is_member = world.cluster().view.members.binary_search(&id).is_ok();
        if !is_member || !self.is_down(node) || self.is_removal_queued(id) {
            return false;
        }
        if world.hosts().len() >= usize::from(NODES_MAX) {
            self.notify(Tone::Warning, log::no_more_nodes(NODES_MAX));
            return false;
        }
        let name = Rc::clone(world.names().node(id));
        self.act(Command::Replace(id, name))
    }

    /// Restores a crashed node's disk to its state at the time in `text`. Returns false if the node isn't
    /// down, or the time is invalid or in the future.
    pub(in crate::app) fn restore(&mut self, node: u16, text: &str) -> bool {
        if !self.is_down(node) {
            return false;
        }
        let now = self.history.world().now();
        let Some(as_of) = scenario::read_us(text).map(SimTime).filter(|as_of| *as_of <= now) else {
            self.notify(Tone::Warning, log::no_time_of_run(text, now));
            return false;
        };
        let world = self.history.world_as_of(as_of);
        let restoration = Restoration::of(&world, &[NodeId(node)], as_of, None);
        if restoration.disks.iter().all(|(_, backup)| backup.is_none()) {
            let name = Rc::clone(self.history.world().names().node(NodeId(node)));
            self.notify(Tone::Warning, log::no_node_then(&name, as_of));
            return false;
        }
        self.act(Command::Restore(restoration))
    }

    /// Returns true if a queued membership change removes this node.
    pub(in crate::app) fn is_removal_queued(&self, node: NodeId) -> bool {
        // A node that crashed after being told to leave can still be declared dead.
        let is_down = self.is_down(node.0);
        self.history.world().waiting().iter().any(|change| {
            let told = if is_down { &change.dead } else { &change.leaves };
            told.contains(&node)
        })
    }

    fn is_down(&self, node: u16) -> bool {
        let host = self.history.world().hosts().get(usize::from(node));
        host.is_some_and(|host| host.health == Health::Down)
    }

    /// Parses a typed clock drift into microseconds a day. An empty field means no drift. If `text` is invalid, shows a
    /// notice that says what to write.
    pub(in crate::app) fn read_rate(&mut self, text: &str) -> Option<i64> {
        let rate = DriftRate::read(if text.trim().is_empty() { "0" } else { text });
        if rate.is_none() {
            self.notify(Tone::Warning, log::no_rate(text));
        }
        rate.map(|it| it.us_per_day)
    }

    /// Parses and sets a wall clock's offset. Returns false if `text` isn't a duration.
    pub(in crate::app) fn type_clock(&mut self, of: End, text: &str) -> bool {
        match read_offset_us(text) {
            Some(offset_us) => self.try_command(skew(of, offset_us)),
            None => {
                self.notify(Tone::Warning, log::no_offset(text));
                false
            }
        }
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

    pub(in crate::app) fn exists(&self, end: End) -> bool {
        self.history.world().clock(endpoint(end)).is_some()
    }
}

pub(in crate::app) fn endpoint(end: End) -> Endpoint {
    match end {
        End::Node(node) => Endpoint::Node(NodeId(node)),
        End::Client(client) => Endpoint::Client(ClientId(client)),
    }
}
