//! The facts behind a request that was refused, timed out or is still waiting.

use super::candidates::Candidates;
use super::{Cargo, Change, Deciding, Fact, Obstacle, Rule};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::{MessageKind, MessageRole, Outcome};
use crate::dynamo::note::{Goal, HintFate, Note, Reason};
use crate::dynamo::policy::{ReadContacts, Topology};
use crate::dynamo::quorum::level::Shortfall;
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::ledger::OpRecord;
use crate::sim::trace::TraceKind;
use crate::sim::world::Health;

impl Candidates<'_> {
    pub fn explain_failure(&mut self, request: &OpRecord) {
        let (client, decision) = (Endpoint::Client(request.client), self.decision(request));
        let until = decision.as_ref().map_or(self.end, |(event, ..)| *event);
        self.followed = Some(request.op).filter(|_| request.is_write());
        let lost_leader = self.add_lost_leader(request, until - 1);
        match decision.clone() {
            Some((event, node, Fact::NotLeader)) => {
                let leader = self.history.world_with_events(event).leader_besides(node);
                let leader = leader.filter(|leader| Some(*leader) != lost_leader);
                self.add(
                    event,
                    node,
                    Fact::NotLeader,
                    leader.map(|it| Change::Via(request.op, it)),
                );
                return;
            }
            Some((event, node, fact)) => self.add(event, node, fact, self.smaller(request)),
            None => self.add(self.end - 1, client, Fact::NoReply(request.op), []),
        };
        if self.has(|fact| matches!(fact, Fact::Unrepaired { .. })) {
            self.add_extra_rounds(request);
        }
        match request.is_write() {
            true => self.add_pending_replica(request, until),
            false => self.add_future_replicas(until - 1),
        };
        let (replicas, n) = (self.replicas(until), self.policy.quorum.n);
        if replicas.len() < self.needed(request).unwrap_or(0).min(n).into() {
            replicas
                .into_iter()
                .for_each(|node| _ = self.add(until - 1, node, Fact::FewerThanN(n), []));
        }
        let contacted = self.add_undelivered_messages(request, until);
        self.add_unstored(request, until);
        // A coordinator that refuses because of its own copy doesn't miss the nodes that it never asks.
        let is_own_refusal = matches!(
            decision,
            Some((.., Fact::TooFew { shortfall: Shortfall::Siblings { .. }, .. }))
        );
        if let Some((event, node, _)) = decision.as_ref().filter(|_| is_own_refusal) {
            self.add_unmerged(request, *node, *event);
        }
        let last = decision.map(|(_, node, _)| node).or(request.coordinator);
        if let Some(node) = last.or(request.asked.last().copied().filter(|_| self.list.len() == 1))
            && !is_own_refusal
        {
            self.add_uncontacted(request, node, &contacted, until - 1);
        }
        for store in request.stores_before(self.end) {
            if request.outcome == Some(Outcome::Unknown) {
                self.add(self.end - 1, store.node, Fact::KeptAnyway, []);
            }
        }
        let is_any = |note: &Note| matches!(note, Note::Coordinates { request: of, .. } if of.op == request.op && of.required(&self.policy).hint_is_enough);
        let coordinates = self.notes(request.invoked_event..until).find(|(.., note)| is_any(note));
        if let Some((_, node, _)) = coordinates {
            self.add_missing_hints(request, node, until);
        }
        let is_hint = |note: &Note| matches!(*note, Note::Hint { op, fate: HintFate::Kept, .. } if op == Some(request.op));
        let mut later = self.notes(request.invoked_event..self.run.world.trace_length());
        if let Some((event, node, _)) = coordinates.and_then(|_| later.find(|it| is_hint(it.2))) {
            self.add(event, node, Fact::LateHints, []);
        }
        // The step about the leader says all of this.
        let repeats = |fact: &Fact| {
            matches!(fact, Fact::Unreached { obstacle: Obstacle::Down | Obstacle::Paused, .. })
        };
        let leader = Vec::from_iter(lost_leader.map(Endpoint::Node));
        self.list.retain(|it| !(repeats(&it.step.fact) && it.step.places == leader));
    }

    /// Returns true if an answer from `node` could have helped `request` reach its quorum. Returns false if the answer
    /// wouldn't have counted, or if the request lacked answers from a data center other than the node's.
    fn could_help(&self, request: &OpRecord, node: NodeId) -> bool {
        let Some(all) = self.run.world.several_centers() else { return true };
        match self.decision(request) {
            Some((_, by, Fact::TooFew { shortfall: Shortfall::DataCenter { center, .. }, .. })) => {
                node == by || all.center_of(node) == center
            }
            _ => self.counts_for(request, node),
        }
    }

    /// Returns true if `request` is a read that asked only as many replicas as it needed, and one didn't answer in time.
    /// Returns false if the script chose the replicas.
    fn ran_out_of_retries(&self, request: &OpRecord) -> bool {
        let is_silent = |note: &Note| matches!(note, Note::Silent { op, .. } if *op == request.op);
        let command = self.run.command_of(request.op).map(|one| &*one.command);
        matches!(
            command,
            Some(Command::Invoke(Invocation {
                operation: ClientOp::Get { contact: None, is_serial: false, .. },
                ..
            }))
        ) && self.policy.read_contacts == ReadContacts::Needed
            && !self.policy.has_leaders()
            && self.notes(request.invoked_event..self.end).any(|(.., note)| is_silent(note))
    }

    /// Adds the fact that a change of members made `write` need more than W acknowledgments.
    fn add_pending_replica(&mut self, write: &OpRecord, until: u32) -> Option<()> {
        let mut notes = self.notes(write.invoked_event..until + 1).rev();
        let (event, node, needed, asked) = notes.find_map(|(event, node, note)| {
            let Note::Coordinates { request, part, needed, .. } = note else { return None };
            let is_own = request.op == write.op && !part.is_read_of_delete();
            is_own.then(|| (event, node, *needed, request.required(&self.policy).answers))
        })?;
        if needed > asked && !self.policy.has_leaders() {
            self.add(event, node, Fact::PendingReplica(needed), []);
        }
        Some(())
    }

    /// Returns the event at which a node gave up on a request, that node, and the fact that says why.
    fn decision(&self, request: &OpRecord) -> Option<(u32, NodeId, Fact)> {
        self.events(request.invoked_event..self.end).iter().rev().find_map(|event| {
            let TraceKind::Noted(node, note) = &event.kind else { return None };
            let fact = match *note {
                Note::NoTerm { op } if op == request.op => {
                    Fact::TooFew { op, filled: 0, needed: 0, shortfall: Shortfall::Majority }
                }
                Note::QuorumFailed { op, filled, needed, shortfall, .. } if op == request.op => {
                    let too_few = Fact::TooFew { op, filled, needed, shortfall };
                    match (event.reason.as_deref(), shortfall) {
                        (None, Shortfall::Answers) => Fact::NotLeader,
                        (Some(Reason::Believed(_)), Shortfall::Answers)
                            if self.policy.uses_stand_ins() =>
                        {
                            Fact::TooFewStandIns { op, needed }
                        }
                        (Some(Reason::Heard(roll)), _) => match roll.goal {
                            Goal::Leadership => Fact::Unconfirmed,
                            Goal::BackOff => Fact::Decided(Deciding::BackedOff),
                            Goal::Repair => Fact::Unrepaired { filled, needed },
                            Goal::Paxos(phase) => {
                                Fact::Decided(Deciding::Stopped { phase, needed })
                            }
                            Goal::Read | Goal::Write | Goal::Forward => too_few,
                        },
                        _ => too_few,
                    }
                }
                _ => return None,
            };
            Some((event.number, *node, fact))
        })
    }

    /// Adds the fact that the single leader was down or paused when a write needed it, and returns that leader.
    fn add_lost_leader(&mut self, request: &OpRecord, event: u32) -> Option<NodeId> {
        if self.policy.topology != Topology::SingleLeader || !request.is_write() {
            return None;
        }
        let [leader] = self.leaders(event)[..] else { return None };
        let (obstacle, keep_up) = self.outage(leader.into(), event)?;
        let world = self.history.world_with_events(request.invoked_event);
        let up = world.hosts().iter().filter(|host| host.health == Health::Up);
        let mut up = up.map(|host| host.node.id()).filter(|node| *node != leader);
        let heir = up.clone().find(|node| request.asked.contains(node)).or(up.next());
        let heir = heir.filter(|_| request.made.is_none());
        let since = if let Change::KeepUp(causes) = &keep_up { causes[0].0 } else { event };
        let tests = [keep_up].into_iter().chain(heir.map(|node| Change::Promote(request.op, node)));
        self.add(since, leader, Fact::LeaderOut(obstacle), tests);
        Some(leader)
    }

    /// Adds to the explanation the request's messages that didn't arrive before `until`. Returns the addressees of all the
    /// request's messages.
    fn add_undelivered_messages(&mut self, request: &OpRecord, until: u32) -> Vec<Endpoint> {
        let mut contacted = Vec::new();
        for event in self.events(request.invoked_event..until) {
            match &event.kind {
                TraceKind::Sent(flight) if flight.envelope.message.op() == Some(request.op) => {
                    let is_answer = flight.envelope.message.kind().role() == MessageRole::Reply;
                    contacted.push(flight.envelope.to);
                    let cargo = match flight.envelope.message.kind() {
                        _ if is_answer => Cargo::Answer,
                        MessageKind::Repair if !request.is_write() => Cargo::Copy,
                        _ => Cargo::Request,
                    };
                    let (from, to) = (flight.envelope.from, flight.envelope.to);
                    let counts = |end| !matches!(end, Endpoint::Node(node) if !self.could_help(request, node));
                    if counts(from) && counts(to) {
                        self.add_failed_relay(flight, until);
                        self.add_undelivered(flight, cargo, until);
                    }
                }
                TraceKind::Connects(link) if link.op == request.op => {
                    // The client found another coordinator, and this node's answer wouldn't have counted.
                    if matches!(link.from, Endpoint::Client(_))
                        && !self.policy.uses_stand_ins()
                        && !self.replicas(until).contains(&link.to)
                        && self.decision(request).is_some()
                    {
                        continue;
                    }
                    contacted.push(link.to.into());
                    self.add_fault(link.from, link.to.into(), Cargo::Request, event.number);
                }
                _ => {}
            }
        }
        contacted
    }

    /// Adds facts that explain why the coordinator, `node`, asked no nodes besides those in `contacted`.
    fn add_uncontacted(
        &mut self,
        request: &OpRecord,
        node: NodeId,
        contacted: &[Endpoint],
        at: u32,
    ) {
        let client = Endpoint::Client(request.client);
        if self.outage(node.into(), at).is_some() {
            return self.add_untold_fault(client, node, Cargo::Request, at);
        }
        let usable = match self.policy.uses_stand_ins() {
            true => self.history.world_with_events(at + 1).cluster().view.members.to_vec(),
            false => self.replicas(at + 1),
        };
        for other in
            usable.into_iter().filter(|it| *it != node && !contacted.contains(&(*it).into()))
        {
            if !self.could_help(request, other) {
                continue;
            }
            if self.add_detachment(other, node, at).is_some() {
                continue;
            }
            if self.add_skipped(request, other, Cargo::Request, at + 2).is_some() {
                continue;
            }
            match self.fault(node.into(), other.into(), Cargo::Request, at) {
                Some(blockage) => self.add_blockage(blockage),
                None if self.ran_out_of_retries(request) => {
                    _ = self.add(at, other, Fact::NotAsked, [])
                }
                None => {}
            }
        }
        self.add_missing_rule(Rule::Sloppy, at, node);
    }
}
