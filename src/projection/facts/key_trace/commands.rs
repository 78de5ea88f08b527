//! Records each user command as a note on a node's lane, or else as a remark above all lanes.

use super::{Entry, Reader, Span};
use crate::depiction::NodeState;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::MessageKind;
use crate::projection::clocks::order;
use crate::projection::facts::stored;
use crate::projection::views::ViewMoment;
use crate::projection::why::end;
use crate::sim::command::Command;
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::world::World;
use crate::text::page::pieces::BETWEEN_NOTES;
use crate::text::page::sequence::{self as words, Incident, Intervention, remarks};
use crate::text::terms::Terms;
use crate::time::SimTime;
use std::rc::Rc;

/// The most nodes that each get a lane when they join at once. If more join, only those that receive a copy get one.
const JOINERS_MAX: usize = 2;

/// The network links that the latest consecutive commands changed in the same way.
#[derive(Debug)]
pub(super) struct ChangedLinks {
    links: Vec<[Endpoint; 2]>,
    /// The kind of message, if the rules for all of these links apply to that one kind only.
    kind: Option<MessageKind>,
    /// Whether any of these links' rules applies to only some kinds of message.
    is_partial: bool,
    effect: LinkEffect,
    next_event: u32,
}

impl Reader {
    /// Records a command as a note on a lane or as a remark. `before` is the world just before the command.
    pub(super) fn read_command(
        &mut self,
        moment: ViewMoment<'_>,
        command: &Command,
        before: &World,
    ) {
        let is_shown = |key: Option<&Rc<str>>| key.is_none_or(|it| *it == moment.selection.key);
        let mut tell = |nodes: &[NodeId], what| self.tell(moment, nodes, Incident::Told(what));
        match command {
            // The bars, bands and arrows show these.
            Command::Invoke(_)
            | Command::Seed(_)
            | Command::Fill(_)
            | Command::Partition(_)
            | Command::Cut(..)
            | Command::Heal
            | Command::HealEnds(_)
            | Command::Deliver(_)
            | Command::Drop(_)
            | Command::Handle(..)
            | Command::Finish(_) => {}
            Command::Kill(nodes) | Command::Crash(nodes) => {
                self.remark_on_others(moment, nodes, words::state(NodeState::Down));
            }
            Command::Pause(nodes) => {
                self.remark_on_others(moment, nodes, words::state(NodeState::Paused));
            }
            Command::Restart(nodes) => self.remark_on_others(moment, nodes, remarks::RESTARTED),
            Command::Resume(nodes) => self.remark_on_others(moment, nodes, remarks::RESUMED),
            Command::Wipe(nodes, key) if is_shown(key.as_ref()) => {
                nodes.iter().for_each(|node| self.wipe(*node));
                self.tell(moment, nodes, Incident::Wiped);
            }
            Command::Restore(disks) if is_shown(disks.key.as_ref()) => {
                tell(&disks.nodes(), Intervention::Restore);
            }
            Command::Wipe(..) | Command::Restore(_) => {}
            Command::Skew(of, offset_us) => self.tell_of(moment, *of, Incident::Clock(*offset_us)),
            Command::Drift(of, rate) => self.tell_of(moment, *of, Incident::Drift(*rate)),
            Command::Suspect(node, peer) => tell(&[*node], Intervention::Suspect(*peer)),
            Command::Trust(node, peer) => tell(&[*node], Intervention::Trust(*peer)),
            Command::HandOff(node, peer) if moment.index.has_log() => {
                tell(&[*node], Intervention::SendLog(*peer));
            }
            Command::HandOff(node, peer) => tell(&[*node], Intervention::HandOff(*peer)),
            Command::AntiEntropy(node, peer) => tell(&[*node], Intervention::Compare(*peer)),
            Command::Follow(node, leader) => tell(&[*node], Intervention::Follow(*leader)),
            Command::Promote(node, _) => self.read_promotion(moment, *node),
            Command::Compact(nodes) => tell(nodes, Intervention::Compact),
            Command::Cleanup(nodes) => tell(nodes, Intervention::CleanUp),
            Command::Capacity(node, jobs) => tell(&[*node], Intervention::Capacity(*jobs)),
            Command::Lag(node, by) => tell(&[*node], Intervention::Lag(*by)),
            Command::Leave(nodes) => tell(nodes, Intervention::Leave),
            Command::Join(_) => drop(self.read_joins(moment, before)),
            Command::Replace(node, _) => {
                if let Some(heir) = self.read_joins(moment, before) {
                    self.tell(moment, &[*node], Incident::Told(Intervention::ReplacedBy(heir)));
                }
            }
            Command::Link(rule) => self.read_link(rule.clone()),
            &Command::ClearLink(from, to) => {
                self.read_link(LinkRule { from, to, kind: None, effect: LinkEffect::Usual });
            }
            Command::HoldAll => self.remark(remarks::HOLDS_ALL.to_owned()),
            Command::ReleaseAll => self.remark(remarks::RELEASES_ALL.to_owned()),
            Command::Network(_) => self.remark(remarks::NETWORK.to_owned()),
            Command::TimeOut(op) if self.key_trace.call_of(*op).is_some() => {
                self.remark(remarks::TIME_OUT.to_owned());
            }
            Command::TimeOut(_) => {}
            Command::Traffic(traffic) => self.remark(remarks::shop(traffic.is_some()).to_owned()),
            Command::Set(_) => self.read_settings(before),
            Command::Wait(length) => self.begin_wait(*length),
        }
    }

    /// Adds a remark about a changed link. If consecutive commands change links in the same way, each remark lists all
    /// of them so far and replaces the previous one.
    fn read_link(&mut self, rule: LinkRule) {
        let (events, ends) = (self.column.events.clone(), [rule.from, rule.to]);
        let alike = self.changed_links.take();
        let alike = alike.filter(|it| it.next_event == events.start && it.effect == rule.effect);
        if alike.is_some() {
            let now = self.now();
            self.key_trace.restating.insert(now);
        }
        let kind = rule.kind.filter(|kind| alike.as_ref().is_none_or(|it| it.kind == Some(*kind)));
        let is_partial = rule.kind.is_some() || alike.as_ref().is_some_and(|it| it.is_partial);
        let mut links = alike.map(|it| it.links).unwrap_or_default();
        if !links.contains(&ends) {
            links.push(ends);
        }
        let mut remark = remarks::links(self.world.names(), &links, &rule.effect);
        if is_partial {
            remark += &remarks::only_for(kind, Terms::of_policy(&self.world.cluster().policy));
        }
        self.remark(remark);
        self.changed_links = Some(ChangedLinks {
            links,
            kind,
            is_partial,
            effect: rule.effect,
            next_event: events.end,
        });
    }

    fn read_settings(&mut self, before: &World) {
        let (old, new) = (&before.cluster().policy, &self.world.cluster().policy);
        if let Some(text) = remarks::settings(old, new) {
            self.remark(text);
        }
        if order(before) != order(&self.world) && !self.key_trace.calls.is_empty() {
            let now = self.now();
            self.key_trace.first_comparison.get_or_insert(now);
        }
    }

    /// Notes a promotion on the node's lane, unless the node now leads. A node that leads gets a note about its takeover
    /// instead.
    fn read_promotion(&mut self, moment: ViewMoment<'_>, node: NodeId) {
        if self.world.node(node).is_none_or(|it| !it.leads()) {
            self.tell(moment, &[node], Incident::Told(Intervention::Promote));
        }
    }

    /// Starts the lanes of the nodes that have joined since `before`, and returns the first of those nodes.
    fn read_joins(&mut self, moment: ViewMoment<'_>, before: &World) -> Option<NodeId> {
        let added = self.world.hosts().iter().skip(before.hosts().len());
        let (joiners, now) = (Vec::from_iter(added.map(|it| it.node.id())), self.now());
        for &node in &joiners {
            self.key_trace.memberships.insert(node, Span::open(now));
            if joiners.len() <= JOINERS_MAX {
                self.enter(node.into());
            }
        }
        self.tell(moment, &joiners, Incident::Told(Intervention::Join));
        joiners.first().copied()
    }

    pub(super) fn has_lane(&self, moment: ViewMoment<'_>, owner: Endpoint) -> bool {
        let key = self.world.names().key_or_unused(&moment.selection.key);
        self.key_trace.entrances.iter().any(|(known, _)| *known == end(owner))
            || matches!(owner, Endpoint::Node(node) if stored::replicas(&self.world, key).contains(&node))
    }

    /// Puts a note about `incident` on the lane of each of `nodes`. The nodes without a lane are named in a remark
    /// instead.
    pub(super) fn tell(&mut self, moment: ViewMoment<'_>, nodes: &[NodeId], incident: Incident) {
        self.remark_on_others(moment, nodes, &words::incident(incident, self.world.names()));
        for &node in nodes {
            if self.has_lane(moment, node.into()) {
                self.report(node.into(), incident);
            }
        }
    }

    fn tell_of(&mut self, moment: ViewMoment<'_>, end: Endpoint, incident: Incident) {
        match end {
            Endpoint::Node(node) => self.tell(moment, &[node], incident),
            Endpoint::Client(_) => self.report(end, incident),
        }
    }

    /// Adds a note for each drifting clock that says how far it's off at `now`.
    pub(super) fn tell_drifted(&mut self, moment: ViewMoment<'_>, now: SimTime) {
        let world = Rc::clone(&self.world);
        for (of, clock) in world.clocks() {
            let offset_us = clock.rounded_offset_us(now);
            if clock.drifts() && offset_us != 0 {
                self.tell_of(moment, of, Incident::Clock(offset_us));
            }
        }
    }

    /// Adds `note` as a remark on the diagram if any of `nodes` has no lane to show it on. The remark names all of `nodes`,
    /// those without a lane first. Those with a lane keep it from now on, even if the key moves away.
    fn remark_on_others(&mut self, moment: ViewMoment<'_>, nodes: &[NodeId], note: &str) {
        let (shown, others): (Vec<NodeId>, Vec<NodeId>) =
            nodes.iter().partition(|&&node| self.has_lane(moment, node.into()));
        shown.iter().for_each(|&node| self.enter(node.into()));
        if !others.is_empty() {
            let name = |node: &NodeId| Rc::clone(self.world.names().node(*node));
            let names = Vec::from_iter(others.iter().chain(&shown).map(name));
            self.remark(remarks::of_nodes(&names, note));
        }
    }

    /// Adds a remark to the current column. A column has at most one, so a second is appended to the first.
    pub(super) fn remark(&mut self, text: String) {
        let remarks = &mut self.key_trace.remarks;
        match remarks.last_mut() {
            Some(last) if self.column.entries.iter().any(|it| matches!(it, Entry::Remark(_))) => {
                *last = [&**last, BETWEEN_NOTES, &text].concat();
            }
            _ => {
                self.column.entries.push(Entry::Remark(remarks.len()));
                remarks.push(text);
            }
        }
    }
}
