//! Applies commands to the world.

use super::{Event, Health, Host, World};
use crate::dynamo::ids::{Endpoint, Key, NodeId, OpId};
use crate::dynamo::membership::RingVersion;
use crate::dynamo::message::Part;
use crate::dynamo::node::{Input, Node, Timer};
use crate::dynamo::policy::{Policy, Topology};
use crate::sim::command::{Command, Restoration};
use crate::sim::flight::{Flight, FlightId, Loss};
use crate::sim::setup::Network;
use crate::sim::trace::{Trace, TraceKind};
use crate::time::SimTime;
use std::rc::Rc;

/// What happens to the messages that a node sent before it went down.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outgoing {
    Arrive,
    Lost,
}

impl World {
    /// Applies a command at time `at`, which must not be before the last event.
    pub(crate) fn apply(&mut self, at: SimTime, command: &Rc<Command>, trace: &mut Trace) {
        self.now = self.now.max(at);
        self.steps += 1;
        self.end_wait(trace);
        let cause = self.record(None, TraceKind::Commanded(Rc::clone(command)), trace);
        self.execute(command, cause, trace);
        if !matches!(command.as_ref(), Command::Invoke(_)) {
            self.report_connections(cause, trace);
            self.rejoin_dropped(cause, trace);
        }
        self.count_losses();
    }

    fn execute(&mut self, command: &Command, cause: u32, trace: &mut Trace) {
        let carts = self.filled.follow(command);
        match command {
            Command::Invoke(invocation) => self.invoke(invocation, cause, trace),
            Command::Seed(seed) => self.seed(seed),
            Command::Fill(_) => self.fill(&carts),
            Command::Traffic(traffic) => self.set_traffic(*traffic, cause),
            Command::Capacity(node, per_second) => self.set_capacity(*node, *per_second),
            Command::Kill(nodes) => self.for_each(nodes, cause, trace, Self::kill),
            Command::Crash(nodes) => self.for_each(nodes, cause, trace, Self::crash),
            Command::Restart(nodes) => self.for_each(nodes, cause, trace, Self::restart),
            Command::Pause(nodes) => self.for_each(nodes, cause, trace, Self::pause),
            Command::Resume(nodes) => self.for_each(nodes, cause, trace, Self::resume),
            Command::Wipe(nodes, key) => self.wipe(nodes, key.as_deref(), cause, trace),
            Command::Restore(disks) => self.restore(disks),
            Command::Partition(groups) => {
                Rc::make_mut(&mut self.faults).separate(groups);
                self.sync_suspects(cause, trace);
            }
            Command::Cut(from, to) => {
                let cut = crate::sim::faults::Cut { from: from.clone(), to: to.clone() };
                Rc::make_mut(&mut self.faults).cuts.push(cut);
                self.sync_suspects(cause, trace);
            }
            Command::Heal => {
                Rc::make_mut(&mut self.faults).cuts.clear();
                self.sync_suspects(cause, trace);
            }
            Command::HealEnds(ends) => {
                Rc::make_mut(&mut self.faults).reunite(ends);
                self.sync_suspects(cause, trace);
            }
            Command::Network(network) => self.set_network(network),
            Command::Link(rule) => {
                Rc::make_mut(&mut self.faults).add_rule(rule.clone());
                self.release_link(rule.from, rule.to);
            }
            Command::ClearLink(from, to) => self.clear_link(*from, *to),
            Command::Lag(node, lag) => self.set_lag(*node, *lag, trace),
            Command::HoldAll => Rc::make_mut(&mut self.faults).holds_all = true,
            Command::ReleaseAll => self.release_all(cause, trace),
            Command::Suspect(node, peer) => {
                self.run_node(*node, Input::Suspect(*peer), cause, trace);
            }
            Command::Trust(node, peer) => self.run_node(*node, Input::Trust(*peer), cause, trace),
            Command::Skew(..) | Command::Drift(..) => self.set_clock(command, cause, trace),
            Command::Set(policy) => {
                self.set(policy, cause);
                self.reconfigure_leaders(cause, trace);
            }
            Command::Join(names) => self.join(names, cause, trace),
            Command::Leave(nodes) => self.leave(nodes, cause, trace),
            Command::Replace(node, name) => self.replace(*node, name, cause, trace),
            Command::Deliver(flight) => {
                if let Some(flight) = self.take_flight(*flight) {
                    self.arrive(&Rc::new(Flight { drop_reason: None, ..(*flight).clone() }), trace);
                }
            }
            Command::Drop(flight) => self.drop_flight(*flight, trace),
            Command::Handle(id, handling) => self.handle(*id, *handling, cause, trace),
            Command::TimeOut(op) => self.time_out(*op, cause, trace),
            Command::Finish(op) => self.finish(*op, cause, trace),
            Command::HandOff(from, to) => self.hand_off(*from, *to, cause, trace),
            Command::Promote(node, fence) => self.promote(*node, *fence, cause, trace),
            Command::Follow(node, leader) => self.follow(*node, *leader, cause, trace),
            Command::AntiEntropy(from, to) => self.exchange(*from, *to, cause, trace),
            Command::Compact(nodes) => self.for_each(nodes, cause, trace, Self::compact),
            Command::Cleanup(nodes) => self.for_each(nodes, cause, trace, Self::clean_up),
            Command::Wait(length) => self.begin_wait(*length, cause),
        }
    }

    fn set_network(&mut self, given: &Network) {
        if let Some(network) = &mut self.network {
            let remote_latency = given.remote_latency.clone().or(network.remote_latency.clone());
            *network = Rc::new(Network { remote_latency, ..given.clone() });
        }
    }

    /// Replaces the policy, and restarts the anti-entropy timers if their period changed.
    fn set(&mut self, policy: &Policy, cause: u32) {
        let by_heartbeats = self.cluster.policy.judges_by_heartbeats() && !self.is_manual();
        let before = self.cluster.policy.anti_entropy;
        let cluster = Rc::make_mut(&mut self.cluster);
        let old = std::mem::replace(&mut cluster.policy, policy.clone()).quorum;
        // Each data center's N is fixed.
        cluster.policy.quorum.centers = old.centers;
        if old.centers.has_any() {
            cluster.policy.quorum.n = old.n;
        }
        cluster.policy.count_replicas(cluster.view.members.len());
        if by_heartbeats && !policy.judges_by_heartbeats() {
            for host in &mut self.hosts {
                Rc::make_mut(&mut host.node).judge_by_silence(self.now, policy);
            }
        }
        self.begin_gossip(Some(cause));
        if policy.anti_entropy == before {
            return;
        }
        let is_none =
            |event: &Event| !matches!(event, Event::Timer { timer: Timer::AntiEntropy, .. });
        self.queue.retain(is_none);
        for host in &mut self.hosts {
            Rc::make_mut(&mut host.backlog).retain(is_none);
        }
        self.schedule_anti_entropy(Some(cause));
    }

    fn reconfigure_leaders(&mut self, cause: u32, trace: &mut Trace) {
        let leaders = self.hosts.iter().filter(|it| it.health == Health::Up && it.node.leads());
        for leader in Vec::from_iter(leaders.map(|host| host.node.id())) {
            self.run_node(leader, Input::Reconfigured, cause, trace);
        }
    }

    fn for_each(
        &mut self,
        nodes: &[NodeId],
        cause: u32,
        trace: &mut Trace,
        act: fn(&mut Self, NodeId, u32, &mut Trace),
    ) {
        let count = self.hosts.len();
        for node in nodes.iter().filter(|node| usize::from(node.0) < count) {
            act(self, *node, cause, trace);
        }
    }

    /// Looks up or adds a key. Snapshots share the name table, so it's cloned only for a new key.
    pub(super) fn key(&mut self, name: &str) -> Key {
        let known = self.names.find_key(name);
        known.unwrap_or_else(|| Rc::make_mut(&mut self.names).add_key(name))
    }

    fn kill(&mut self, node: NodeId, cause: u32, trace: &mut Trace) {
        self.take_down(node, Outgoing::Arrive, cause, trace);
    }

    fn crash(&mut self, node: NodeId, cause: u32, trace: &mut Trace) {
        self.take_down(node, Outgoing::Lost, cause, trace);
    }

    fn take_down(&mut self, node: NodeId, outgoing: Outgoing, cause: u32, trace: &mut Trace) {
        self.stop_job(node);
        let host = &mut self.hosts[usize::from(node.0)];
        if host.health == Health::Down {
            return;
        }
        Rc::make_mut(&mut host.node).crash(self.now, &self.cluster.policy);
        host.health = Health::Down;
        host.since = self.now;
        host.incarnation += 1;
        let backlog = std::mem::take(&mut host.backlog);
        self.lose_flights_of(node, outgoing, &backlog, trace);
        self.wipe_jobs(node, trace);
        self.notify_peers(node, Input::Suspect(node), cause, trace);
        let first = self.next_flight;
        self.unblock_change(cause, trace);
        self.deliver_if_manual(first, trace);
    }

    fn restart(&mut self, node: NodeId, cause: u32, trace: &mut Trace) {
        let host = &mut self.hosts[usize::from(node.0)];
        if host.health != Health::Down {
            return;
        }
        host.health = Health::Up;
        host.since = self.now;
        let first = self.next_flight;
        self.run_node(node, Input::Started, cause, trace);
        self.begin_gossip(Some(cause));
        self.deliver_if_manual(first, trace);
        self.notify_peers(node, Input::Trust(node), cause, trace);
        self.introduce(node, cause, trace);
        self.resume_changes(cause, trace);
    }

    fn pause(&mut self, node: NodeId, _cause: u32, _trace: &mut Trace) {
        self.stop_job(node);
        let host = &mut self.hosts[usize::from(node.0)];
        if host.health == Health::Up {
            host.health = Health::Paused;
            host.since = self.now;
        }
    }

    /// Resumes a paused node and requeues its backlog in order.
    fn resume(&mut self, node: NodeId, cause: u32, trace: &mut Trace) {
        let host = &mut self.hosts[usize::from(node.0)];
        if host.health != Health::Paused {
            return;
        }
        host.health = Health::Up;
        let paused_at = std::mem::replace(&mut host.since, self.now);
        let backlog = std::mem::take(&mut host.backlog);
        self.resume_job(node, paused_at);
        for event in backlog.iter().cloned() {
            self.queue.insert(self.now, event);
        }
        if self.cluster.view.version != RingVersion::default() {
            self.run_node(node, Input::Resumed, cause, trace);
        }
        self.reconfigure_leaders(cause, trace);
        self.resume_changes(cause, trace);
    }

    /// Drops the messages to a node that went down, including those that it sent to itself. If `outgoing` is `Lost`, also
    /// drops the messages that it sent to others.
    fn lose_flights_of(
        &mut self,
        node: NodeId,
        outgoing: Outgoing,
        backlog: &[Event],
        trace: &mut Trace,
    ) {
        let end = Endpoint::Node(node);
        let touches = |flight: &Flight| {
            flight.envelope.to == end || outgoing == Outgoing::Lost && flight.envelope.from == end
        };
        let mut lost: Vec<Rc<Flight>> =
            self.flights().filter(|flight| touches(flight)).cloned().collect();
        let held = self.held.values().filter(|flight| touches(flight));
        lost.extend(held.cloned());
        lost.extend(self.log_streams.take_waiting(touches));
        for event in backlog {
            if let Event::Flight(flight) = event {
                lost.push(Rc::clone(flight));
            }
        }
        self.queue.retain(|event| !matches!(event, Event::Flight(flight) if touches(flight)));
        self.held.retain(|_, flight| !touches(flight));
        for flight in lost {
            self.lose_to_crash(&flight, node, trace);
        }
    }

    fn wipe(&mut self, nodes: &[NodeId], key: Option<&str>, cause: u32, trace: &mut Trace) {
        let key = key.map(|key| self.key(key).id);
        for node in nodes {
            let Some(host) = self.hosts.get_mut(usize::from(node.0)) else { continue };
            Rc::make_mut(&mut host.node).wipe(key, &self.cluster.policy);
            if host.health == Health::Up {
                let first = self.next_flight;
                self.run_node(*node, Input::Wiped, cause, trace);
                if self.is_manual() {
                    self.deliver_held_from(first, trace);
                }
            }
        }
    }

    /// Restores the disks of crashed nodes. Skips other nodes, whose disks are in use.
    fn restore(&mut self, restoration: &Restoration) {
        let key = restoration.key.as_deref().map(|key| self.key(key).id);
        let policy = &self.cluster.policy;
        for (node, backup) in &restoration.disks {
            let host = self.hosts.get_mut(usize::from(node.0));
            if let Some(host) = host.filter(|host| host.health == Health::Down)
                && let Some(backup) = backup
            {
                Rc::make_mut(&mut host.node).restore(backup, key, policy);
            }
        }
    }

    /// Removes all rules from a link.
    fn clear_link(&mut self, from: Endpoint, to: Endpoint) {
        let faults = Rc::make_mut(&mut self.faults);
        faults.rules.retain(|rule| rule.from != from || rule.to != to);
        self.release_link(from, to);
    }

    /// Releases the link's messages that no longer match a hold rule. Individually held messages stay held.
    fn release_link(&mut self, from: Endpoint, to: Endpoint) {
        if self.is_manual() {
            return;
        }
        let released: Vec<FlightId> = self
            .held
            .values()
            .filter(|flight| flight.envelope.from == from && flight.envelope.to == to)
            .filter(|flight| flight.due_at.is_none() && !self.is_held(flight))
            .map(|flight| flight.id)
            .collect();
        for id in released {
            let Some(flight) = self.held.remove(&id) else { continue };
            self.queue.insert(self.now, Event::Flight(flight));
        }
    }

    /// Returns true if the current faults would hold this message.
    fn is_held(&self, flight: &Flight) -> bool {
        let envelope = &flight.envelope;
        self.faults.holds(envelope.from, envelope.to, envelope.message.kind())
    }

    fn drop_flight(&mut self, id: FlightId, trace: &mut Trace) {
        if let Some(flight) = self.take_flight(id) {
            self.lose(&flight, Loss::Dropped, trace);
        }
    }

    pub(super) fn take_flight(&mut self, id: FlightId) -> Option<Rc<Flight>> {
        if let Some(flight) = self.held.remove(&id) {
            return Some(flight);
        }
        let is_match = |event: &Event| matches!(event, Event::Flight(flight) if flight.id == id);
        match self.queue.take(is_match) {
            Some(Event::Flight(flight)) => Some(flight),
            _ => None,
        }
    }

    fn at_coordinator(&mut self, op: OpId, input: Input<'_>, cause: u32, trace: &mut Trace) {
        let found = self.all_nodes().find(|node| node.awaits(Timer::Request(op)));
        if let Some(node) = found.map(|node| node.id()) {
            self.run_node(node, input, cause, trace);
        }
    }

    /// Times the request out at its coordinator. If there is no coordinator, or its reply never arrived, the
    /// client times out instead.
    fn time_out(&mut self, op: OpId, cause: u32, trace: &mut Trace) {
        let works = |node: &Rc<Node>| {
            node.work().get(&op).is_some_and(|work| !work.replied)
                || node.undecided().any(|other| other == op)
        };
        let is_told = self.all_nodes().any(works);
        self.at_coordinator(op, Input::Fired(Timer::Request(op)), cause, trace);
        if is_told {
            return;
        }
        let waiting = self.clients.iter().find(|client| client.pending.contains_key(&op));
        if let Some(client) = waiting.map(|client| client.id) {
            self.client_timed_out(client, op, cause, trace);
        }
    }

    /// Runs the work that follows a request's reply, such as read repair. Delivers the resulting messages immediately. If a
    /// delete then reads its key back, does both again.
    fn finish(&mut self, op: OpId, cause: u32, trace: &mut Trace) {
        let reads_back = |world: &Self| {
            let mut works = world.all_nodes().filter_map(|node| node.work().get(&op));
            works.any(|work| work.part == Part::ReadsBack)
        };
        let had_read = reads_back(self);
        for _ in 0..2 {
            let first = self.next_flight;
            self.at_coordinator(op, Input::Finish(op), cause, trace);
            self.deliver_held_from(first, trace);
            if had_read || !reads_back(self) {
                break;
            }
        }
    }

    fn hand_off(&mut self, from: NodeId, to: NodeId, cause: u32, trace: &mut Trace) {
        let first = self.next_flight;
        self.run_node(from, Input::HandOff(to), cause, trace);
        self.deliver_held_from(first, trace);
    }

    /// Makes a node the leader in a new term. Fencing stops the old leader out of band, even if it is down.
    fn promote(&mut self, node: NodeId, fence: bool, cause: u32, trace: &mut Trace) {
        let is_up = |host: &Host| host.node.id() == node && host.health == Health::Up;
        if self.cluster.policy.topology != Topology::SingleLeader || !self.hosts.iter().any(is_up) {
            return;
        }
        let terms = self.hosts.iter().map(|host| host.node.leadership().term());
        let term = terms.max().unwrap_or(0) + 1;
        let first = self.next_flight;
        let may_lead = |host: &&Host| {
            let is_asking = host.node.leadership().is_asking();
            fence && host.node.id() != node && (host.node.leads() || is_asking)
        };
        let old: Vec<NodeId> =
            self.hosts.iter().filter(may_lead).map(|host| host.node.id()).collect();
        for leader in old {
            self.run_node(leader, Input::StepDown(node), cause, trace);
        }
        self.run_node(node, Input::Promote(term), cause, trace);
        if self.is_manual() {
            self.deliver_held_from(first, trace);
        }
    }

    /// Makes a node discard its data and resync from `leader`.
    fn follow(&mut self, node: NodeId, leader: NodeId, cause: u32, trace: &mut Trace) {
        let is_up = |host: &Host| host.node.id() == node && host.health == Health::Up;
        if self.cluster.policy.topology != Topology::SingleLeader || !self.hosts.iter().any(is_up) {
            return;
        }
        let first = self.next_flight;
        self.run_node(node, Input::Follow(leader), cause, trace);
        if self.is_manual() {
            self.deliver_held_from(first, trace);
        }
    }

    /// Starts an anti-entropy exchange. With manual delivery, the exchange completes immediately, or is abandoned if a
    /// reply is lost.
    fn exchange(&mut self, from: NodeId, to: NodeId, cause: u32, trace: &mut Trace) {
        let host = self.hosts.get(usize::from(from.0));
        if host.is_none_or(|host| host.health != Health::Up) {
            return;
        }
        let first = self.next_flight;
        self.run_node(from, Input::Compare(to), cause, trace);
        if self.is_manual() {
            self.deliver_held_from(first, trace);
            self.run_node(from, Input::Fired(Timer::Exchange(0)), cause, trace);
        }
    }

    fn clean_up(&mut self, node: NodeId, cause: u32, trace: &mut Trace) {
        if self.hosts[usize::from(node.0)].health == Health::Up {
            self.run_node(node, Input::CleanUp, cause, trace);
        }
    }

    fn compact(&mut self, node: NodeId, cause: u32, trace: &mut Trace) {
        if self.hosts[usize::from(node.0)].health == Health::Up {
            self.run_node(node, Input::Compact, cause, trace);
        }
    }
}
