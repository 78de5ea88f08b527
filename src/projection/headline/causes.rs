//! Adds the fault behind a failed request or a stale read to its headline. No command has come since, so the
//! fault still stands.

use super::Headlines;
use crate::depiction::{CardTone, FlightRole, LostWrite, RequestKind};
use crate::dynamo::ids::{Endpoint, NodeId, OpId, by_number};
use crate::dynamo::message::{Outcome, RequestBody};
use crate::dynamo::note::{Note, Reason};
use crate::dynamo::policy::{HintHolder, ReadContacts};
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::quorum::plan::Replica;
use crate::projection::messages::role;
use crate::projection::trace_index::{Pin, RequestRecord};
use crate::sim::client::OpKind;
use crate::sim::flight::Loss;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceKind, find};
use crate::sim::world::Health;
use crate::text::log::Tense;
use crate::text::{log, page};
use std::rc::Rc;

impl<'a> Headlines<'a> {
    pub(super) fn with_cause(self, op: OpId, pin: &Pin) -> Option<String> {
        let operation = self.index.operations.get(&op)?;
        let outcome = self.index.ledger.get(op)?.outcome?;
        let (text, cause) = match outcome {
            Outcome::Ok => {
                if !self.index.is_transaction(op)
                    && let Some(text) = self.saved_locally(operation)
                {
                    return Some(text);
                }
                return self
                    .deleted_but_back(op)
                    .or_else(|| self.with_unreachable_holders(operation, pin))
                    .or_else(|| self.read_of_unconfirmed(op, pin));
            }
            Outcome::Unknown => {
                let search = self.cause_despite_quorum(operation, pin.event).map(str::to_owned);
                (None, search.or_else(|| self.cause_of_time_out(operation, pin.event)))
            }
            Outcome::Unavailable => self.refusal(operation, pin.event),
            Outcome::Refused => return None,
            Outcome::NotLeader => (None, None),
        };
        let text = text.as_deref().unwrap_or(&pin.text);
        let (first, rest) = page::workbench::split(text);
        let cause = self.dead_leader(operation).or(cause);
        Some(cause.map_or_else(|| text.to_owned(), |cause| format!("{first} {cause}{rest}")))
    }

    /// Adds a sentence to the headline `text` if one node gave several of the last request's answers. Without that
    /// sentence, the quorum would seem to have more nodes than are up. It's added even if the headline is now about a
    /// conflict or a repair.
    pub(super) fn with_repeated_node(self, text: &str) -> Option<String> {
        let world = self.history.world();
        self.history.last_command()?.request()?;
        let request = self.index.ledger.before(world.next_op()).next_back()?;
        if !request.is_acknowledged() || request.completed_event? >= world.trace_length() {
            return None;
        }
        let answers = &request.told_by;
        let shares_node = |one: &&Replica| {
            answers.iter().any(|it| it.holder == one.holder && it.primary != one.primary)
        };
        let node = answers.iter().find(shares_node)?.holder;
        let (first, rest) = page::workbench::split(text);
        Some(format!("{first} {}{rest}", log::counts_twice(world.names().node(node))))
    }

    /// Explains the time-out at event `until` if enough nodes were reachable, but unreachable ones were tried first.
    fn cause_despite_quorum(self, operation: &RequestRecord, until: u32) -> Option<&'static str> {
        let world = self.history.world();
        let request = &operation.request;
        let policy = &world.cluster().policy;
        let entry = *operation.asked.last()?;
        let is_plain = !policy.has_leaders()
            && !world.is_manual()
            && request.intent.is_none()
            && world.several_centers().is_none();
        let required = request.required(policy);
        let replicas = self.replicas(operation);
        let within_reach =
            |nodes: &[NodeId]| nodes.iter().filter(|node| world.can_reach(entry, **node)).count();
        let usable =
            if policy.uses_stand_ins() { &world.cluster().view.members[..] } else { &replicas };
        let has_quorum = within_reach(usable) >= required.answers.into()
            && within_reach(&replicas) >= required.primaries.into();
        let is_missed = |node: NodeId| !world.can_reach(entry, node);
        let events = operation.events.iter().filter(|event| **event <= until);
        let has_waited =
            events.filter_map(|event| find(self.history.trace(), *event)).any(|event| match &event
                .kind
            {
                TraceKind::NoConnection(link) => matches!(link.from, Endpoint::Node(_)),
                TraceKind::Noted(_, Note::Silent { replica, .. }) => is_missed(replica.holder),
                _ => false,
            });
        if !is_plain || !has_quorum || !has_waited || is_missed(entry) {
            return None;
        }
        let is_get = operation.kind() == RequestKind::Get;
        let asks_few = policy.read_contacts == ReadContacts::Needed && !policy.uses_stand_ins();
        Some(if is_get && asks_few { log::ASKS_ONE_MORE } else { log::SEARCH_TOOK_TOO_LONG })
    }

    /// Returns a headline saying that get `op` read the value of a put that had timed out, if it did.
    fn read_of_unconfirmed(self, op: OpId, pin: &Pin) -> Option<String> {
        let ledger = &self.index.ledger;
        let read =
            ledger.get(op).filter(|it| it.kind == OpKind::Get && pin.tone == CardTone::Idle)?;
        let [version] = &read.record.as_ref()?.siblings[..] else { return None };
        let put = ledger.get(version.origin).filter(|it| it.kind == OpKind::Put)?;
        let had_timed_out =
            put.outcome == Some(Outcome::Unknown) && put.completed_event < Some(pin.event);
        let reader = self.history.world().names().client(read.client);
        (had_timed_out && put.value.as_ref() == Some(&version.value))
            .then(|| log::read_unconfirmed(reader, &version.value))
    }

    /// Returns a stale read's headline, extended with why the nodes that had the write didn't answer.
    fn with_unreachable_holders(self, read: &RequestRecord, pin: &Pin) -> Option<String> {
        let write = self.index.ledger.get(self.index.stale.get(&read.request.op)?.missed.write)?;
        let holders = write.stores_before(read.event).map(|store| store.node).collect();
        let elsewhere =
            self.index.operations.get(&write.op).and_then(|it| self.read_elsewhere(read, it));
        let cause = elsewhere.or(self.faults_between(read.coordinator?.into(), holders))?;
        let (first, rest) = page::workbench::split(&pin.text);
        Some(format!("{first} {cause}{rest}"))
    }

    pub(super) fn replicas(self, operation: &RequestRecord) -> Vec<NodeId> {
        let cluster = self.history.world().cluster();
        cluster.view.ring.primaries(operation.request.key, cluster.policy.quorum.n)
    }

    /// Describes the quorum that a request missed, as (the replicas that could count toward it, the answers needed).
    fn short_among(self, operation: &RequestRecord) -> (Vec<NodeId>, u8) {
        let mut replicas = self.replicas(operation);
        match (operation.shortfall, self.history.world().several_centers()) {
            (Some(Shortfall::DataCenter { center, needed, .. }), Some(all)) => {
                replicas.retain(|node| all.center_of(*node) == center);
                (replicas, needed)
            }
            (Some(Shortfall::Majority), Some(all)) if operation.votes_locally => {
                replicas.retain(|node| {
                    operation.coordinator.is_none_or(|by| !all.are_apart(by, *node))
                });
                (replicas, operation.tally.needed)
            }
            _ => (replicas, operation.tally.needed),
        }
    }

    fn names(self, nodes: Vec<NodeId>, fits: impl Fn(NodeId) -> bool) -> Vec<&'a Rc<str>> {
        by_number(nodes)
            .into_iter()
            .filter(|node| fits(*node))
            .map(|node| self.history.world().names().node(node))
            .collect()
    }

    fn is_down(self, node: NodeId) -> bool {
        self.history.world().hosts()[usize::from(node.0)].health == Health::Down
    }

    fn dead_leader(self, operation: &RequestRecord) -> Option<String> {
        let world = self.history.world();
        let leaders =
            || world.hosts().iter().filter(|host| host.node.leads()).map(|host| host.node.id());
        let needs_one = operation.request.is_for_leader(&world.cluster().policy);
        if !needs_one || leaders().any(|node| !self.is_down(node)) {
            return None;
        }
        let leader = leaders().next()?;
        Some(log::leader_is_down(world.names().node(leader)))
    }

    /// Returns a headline for a refused request, and a sentence with its cause. The headline names the nodes that the
    /// coordinator suspected.
    fn refusal(self, operation: &RequestRecord, until: u32) -> (Option<String>, Option<String>) {
        let names = self.history.world().names();
        let cause = self.cause_of_refusal(operation);
        let events = operation.events.iter().filter(|event| **event < until);
        let recorded = events
            .rev()
            .filter_map(|event| find(self.history.trace(), *event))
            .find_map(|event| match (&event.kind, event.reason.as_deref()?) {
                (TraceKind::Noted(by, Note::QuorumFailed { .. }), Reason::Believed(roll)) => {
                    Some((*by, roll))
                }
                _ => None,
            });
        let Some((by, roll)) = recorded else { return (None, cause) };
        let Some(belief) = log::thinks_down(names, by, roll, Tense::Present) else {
            return (None, cause);
        };
        if !matches!(operation.shortfall, Some(Shortfall::Answers | Shortfall::Majority)) {
            return (None, cause.or(Some(belief + ".")));
        }
        let is_right = roll.absent.iter().all(|node| self.is_down(*node));
        let headline = log::refused_on_belief(operation.ask(names), roll, &belief);
        let cause = if is_right { None } else { cause };
        (Some(headline), cause)
    }

    fn cause_of_refusal(self, operation: &RequestRecord) -> Option<String> {
        let (from, needed) = match (operation.shortfall, operation.coordinator) {
            (Some(Shortfall::Siblings { .. }), _) => {
                let is_blind = matches!(&operation.request.ask,
                    RequestBody::Put { context, .. } if context.is_empty());
                return is_blind.then(|| log::NO_CONTEXT.to_owned());
            }
            (Some(Shortfall::MoreThanN { .. } | Shortfall::PendingReplicas), _) => return None,
            (Some(_), Some(node)) => (Endpoint::Node(node), self.short_among(operation).0),
            _ => (Endpoint::Client(operation.request.client), operation.asked.clone()),
        };
        self.faults_between(from, needed)
    }

    fn faults_between(self, from: Endpoint, needed: Vec<NodeId>) -> Option<String> {
        let world = self.history.world();
        let is_cut = |node: NodeId| {
            !self.is_down(node)
                && (world.faults().blocks(from, node.into())
                    || world.faults().blocks(node.into(), from))
        };
        let down = self.names(needed.clone(), |node| self.is_down(node));
        let cut = self.names(needed, is_cut);
        match (&down[..], &cut[..]) {
            ([], []) => None,
            (_, []) => Some(log::are_down(&down)),
            _ => Some(log::are_cut_off(&cut, world.names().endpoint(from))),
        }
    }

    /// Describes the fault that caused the client's time-out at event `until`.
    fn cause_of_time_out(self, operation: &RequestRecord, until: u32) -> Option<String> {
        let policy = &self.history.world().cluster().policy;
        let losses = &self.index.losses;
        let (replicas, needed) = self.short_among(operation);
        let count = replicas.len();
        let down = self.names(replicas, |node| self.is_down(node));
        if count - down.len() < needed.into() && !down.is_empty() && !policy.uses_stand_ins() {
            let could_stand_in = policy.hint_holder == HintHolder::StandIn && !policy.has_leaders();
            return Some(if could_stand_in {
                log::down_without_stand_in(&down)
            } else {
                log::are_down(&down)
            });
        }
        let members = &self.history.world().cluster().view.members;
        let up = members.iter().filter(|node| !self.is_down(**node)).count();
        if policy.uses_stand_ins() && up < needed.into() {
            return Some(log::only_up(up));
        }
        let coordinator = Endpoint::Node(operation.coordinator?);
        let since = &losses[losses.partition_point(|(event, _)| *event < operation.event)..];
        since.iter().take_while(|(event, _)| *event < until).find_map(|(event, _)| {
            let TraceKind::Lost(flight, Loss::Partition) =
                &find(self.history.trace(), *event)?.kind
            else {
                return None;
            };
            let envelope = &flight.envelope;
            let role = role(&flight.envelope.message);
            let matters = matches!(role, FlightRole::Request | FlightRole::Reply)
                && envelope.message.op() == Some(operation.request.op)
                && [envelope.from, envelope.to].contains(&coordinator);
            matters.then(|| log::dropped_by_partition(role == FlightRole::Reply).to_owned())
        })
    }

    /// Finds the wrong clock that made `write` lose: one that ran ahead for the winning write, or behind for `write`.
    /// Returns its owner's name and its offset in microseconds.
    pub(super) fn wrong_clock(self, write: OpId, lost: &LostWrite) -> Option<(&'a str, i64)> {
        let world = self.history.world();
        let stamp_us = lost.by.as_ref()?.stamp_us;
        let loser = self.index.ledger.get(write)?;
        let has_stamp =
            |op: &OpRecord, us| op.written.as_ref().is_some_and(|it| it.timestamp_us == us);
        let winner =
            self.index.ledger.iter().rfind(|op| op.key == loser.key && has_stamp(op, stamp_us));
        let clock = |write: &OpRecord| {
            let client = Endpoint::Client(write.client);
            let (of, read_at) = if world.clock(client).is_some_and(|it| !it.is_correct()) {
                (client, write.invoked_at)
            } else {
                (write.coordinator?.into(), write.made?.0)
            };
            let clock = world.clock(of)?;
            // The clock may have been set since, or the client may have chosen the timestamp.
            has_stamp(write, clock.read_us(read_at))
                .then(|| (&**world.names().endpoint(of), clock.rounded_offset_us(read_at)))
        };
        let fast = winner.and_then(clock).filter(|(_, offset_us)| *offset_us > 0);
        fast.or(clock(loser).filter(|(_, offset_us)| *offset_us < 0))
    }
}
