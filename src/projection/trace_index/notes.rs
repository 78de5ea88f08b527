//! Logs the notes emitted by coordinators and replicas.

use super::pins::{Repair, Subject};
use super::{EventContext, TraceIndex};
use crate::depiction::{CardTone, Importance, LandmarkKind, RequestKind};
use crate::dynamo::ids::{Endpoint, KeyId, NodeId, OpId};
use crate::dynamo::message::{self, ClientRequest, Part};
use crate::dynamo::note::{Goal, HintFate, Note, Reason};
use crate::dynamo::policy::{SerialConsistency, Topology};
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::projection::messages::outcome;
use crate::sim::ledger::Resolution;
use crate::sim::trace::TraceKind;
use crate::text::log;
use crate::text::page::ring::Errand;
use std::rc::Rc;

impl TraceIndex {
    pub(super) fn on_coordinates(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        request: &ClientRequest,
        part: Part,
        plan: &[Replica],
        needed: u8,
    ) {
        let op = request.op;
        self.on_second_coordinator(context, op, part, node);
        if let Some(operation) = self.operations.get_mut(&op) {
            match part {
                Part::Writes => operation.written_by = Some(node),
                _ => operation.begun_by = Some(node),
            }
            operation.coordinator = Some(node);
            operation.tally = log::Tally { filled: 0, needed, mends: false, reads_first: false };
            operation.planned = plan.len();
            operation.counting = context.counting(request, &self.policy, node);
        }
        let Some(named) = self.attach_event(context, op) else { return };
        if self.is_transaction(op) {
            return;
        }
        if request.condition().is_some() && self.only_reports(context, op) {
            if self.policy.topology == Topology::LeaderPerPartition {
                let text = log::conditions::confirms_first(context.node(node), named.ask);
                self.push_line(context, Importance::Step, text);
            }
            return;
        }
        let is_write = named.ask.kind != RequestKind::Get;
        let stores_first = is_write
            && request.stores_first(&self.policy)
            && plan.iter().any(|replica| replica.holder == node);
        let but = stores_first.then_some(node);
        let asked = names(context, plan.iter().filter(|replica| Some(replica.holder) != but));
        let n = context.replicas_that_count(request, &self.policy, node);
        let text = log::coordinates(context.node(node), named.ask, stores_first, &asked, needed, n);
        let text = self.with_level(context, text, node, request);
        let version = self
            .made
            .get(&op)
            .filter(|_| Resolution::of_policy(&self.policy) == Resolution::Timestamp);
        let text =
            version.iter().fold(text, |text, it| log::with_timestamp(&text, it.timestamp_us));
        self.push_line(context, Importance::Step, text);
    }

    pub(super) fn on_silent(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        op: OpId,
        replica: Replica,
    ) {
        if self.attach_event(context, op).is_none() {
            return;
        }
        let mut news = false;
        let mut instead = None;
        // The coordinator's reaction follows in the same step.
        for next in context.next() {
            match &next.kind {
                TraceKind::Noted(by, Note::Suspects(peer)) if *by == node => {
                    news |= *peer == replica.holder;
                }
                TraceKind::Noted(by, Note::AsksStandIn { op: of, replica: other })
                    if *by == node && *of == op =>
                {
                    instead = Some(*other);
                    break;
                }
                TraceKind::Sent(_) => {}
                _ => break,
            }
        }
        let name = instead.map(|other| context.node(other.holder));
        let whom = match (&name, instead) {
            (Some(name), Some(other)) if other.is_stand_in() => log::Instead::StandIn(name),
            (Some(name), Some(_)) => log::Instead::Replica(name),
            _ => log::Instead::Nobody,
        };
        let belief = match (news, self.policy.judges_by_heartbeats()) {
            (true, _) => log::SilenceVerdict::New,
            (false, false) => log::SilenceVerdict::Old,
            (false, true) => log::SilenceVerdict::None,
        };
        let after = self.policy.replica_timeout.min(self.policy.request_timeout);
        let (node, peer) = (context.node(node), context.node(replica.holder));
        self.push_line(context, Importance::Step, log::silent(node, peer, after, belief, whom));
    }

    /// Logs a suspicion caused by a script or by missed heartbeats. Skips a suspicion that directly follows a time-out,
    /// because the time-out's log line already reports it.
    pub(super) fn on_suspects(&mut self, context: &EventContext<'_>, node: NodeId, peer: NodeId) {
        let before = context.previous().map(|event| &event.kind);
        let is_logged = match before {
            Some(TraceKind::Noted(by, Note::Silent { .. } | Note::Unheard { .. })) => *by == node,
            Some(TraceKind::Noted(_, Note::ExchangeGivenUp(_))) => {
                self.routine_exchanges.contains(&node)
            }
            Some(TraceKind::NoConnection(connection)) => connection.from == Endpoint::Node(node),
            _ => false,
        };
        if !is_logged && self.is_running(node) {
            let text = log::suspects(context.node(node), context.node(peer));
            self.push_line(context, Importance::Step, text);
            self.set_subject(Subject::Suspicion { node, peer });
        }
    }

    pub(super) fn on_trusts(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        peer: NodeId,
        had_lapsed: bool,
    ) {
        if self.is_running(node) {
            let say = if had_lapsed { log::hears_again } else { log::trusts };
            self.push_line(context, Importance::Step, say(context.node(node), context.node(peer)));
        }
    }

    pub(super) fn on_met(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        op: OpId,
        filled: u8,
    ) {
        if let Some(operation) = self.operations.get_mut(&op) {
            operation.tally.filled = filled;
            operation.final_tally = Some(operation.tally);
            operation.met_tally.get_or_insert(operation.tally);
        }
        let Some(named) = self.attach_event(context, op) else { return };
        let is_decided = self.operations.get(&op).is_some_and(|it| it.request.needs_agreement());
        let text = match is_decided && self.only_reports(context, op) {
            true => log::conditions::can_answer(context.node(node), named.ask),
            false if is_decided && named.tally.needed == 0 => {
                log::conditions::skips_commit_wait(context.node(node), named.ask)
            }
            false if self.lacks_values(&named) => {
                log::settles_for_not_found(context.node(node), named.ask, named.tally)
            }
            false => log::quorum_met(context.node(node), named.ask, named.tally),
        };
        self.push_landmark(context, Importance::Step, LandmarkKind::QuorumMet, text);
    }

    pub(super) fn on_failed(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        op: OpId,
        how: message::Outcome,
        (filled, needed): (u8, u8),
        shortfall: Shortfall,
    ) {
        if let Some(operation) = self.operations.get_mut(&op) {
            operation.coordinator = Some(node);
            operation.tally = log::Tally { filled, needed, ..operation.tally };
            operation.shortfall = Some(shortfall);
            if how == message::Outcome::Unavailable {
                operation.votes_locally =
                    self.policy.serial_consistency == SerialConsistency::LocalSerial;
            }
            if operation.begun_by != Some(node) {
                operation.counting = context.counting(&operation.request, &self.policy, node);
            }
            operation.final_tally = Some(operation.tally);
        }
        let Some(named) = self.attach_event(context, op) else { return };
        let (by, tally) = (context.node(node), named.tally);
        let reason = context.of().reason.as_deref();
        let only_forwarded =
            matches!(reason, Some(Reason::Heard(roll)) if roll.goal == Goal::Forward);
        let text = match (how, shortfall) {
            _ if only_forwarded => log::forwarded_in_vain(by, named.ask),
            (message::Outcome::Unknown, Shortfall::Majority) if tally.mends => {
                log::conditions::gives_up_repair(by, named.ask)
            }
            (message::Outcome::Unknown, Shortfall::Answers) if self.lacks_confirmation(tally) => {
                log::no_majority(by, named.ask)
            }
            (message::Outcome::Unavailable, Shortfall::Majority) if self.is_transaction(op) => {
                log::conditions::no_majority_up(by, named.ask, needed)
            }
            (_, Shortfall::Majority) if self.is_transaction(op) => {
                log::conditions::gives_up(by, named.ask)
            }
            (_, Shortfall::DataCenter { center, filled, needed }) => {
                let is_refusal = how == message::Outcome::Unavailable;
                log::short_in_center(
                    by,
                    named.ask,
                    is_refusal,
                    context.center(center),
                    filled,
                    needed,
                )
            }
            (message::Outcome::Unknown, Shortfall::Answers) if self.lacks_values(&named) => {
                log::values_missing(by, named.ask, tally)
            }
            _ => log::quorum_failed(by, named.ask, outcome(how), tally, shortfall),
        };
        let belief = match reason {
            Some(Reason::Believed(roll)) => {
                log::thinks_down(context.names, node, roll, log::Tense::Present)
            }
            _ => None,
        };
        let text = belief.into_iter().fold(text, |text, belief| format!("{text} {belief}."));
        self.push_landmark(context, Importance::Step, LandmarkKind::QuorumFailed, text);
    }

    /// Logs a request that timed out waiting for a leader.
    pub(super) fn on_no_term(&mut self, context: &EventContext<'_>, node: NodeId, op: OpId) {
        if let Some(operation) = self.operations.get_mut(&op) {
            operation.found_no_leader = true;
        }
        let Some(named) = self.attach_event(context, op) else { return };
        let text = log::no_term(context.node(node), named.ask);
        self.push_landmark(context, Importance::Step, LandmarkKind::QuorumFailed, text);
    }

    /// Logs a change to a hint stored on the coordinator.
    pub(super) fn on_hint(&mut self, context: &EventContext<'_>, node: NodeId, note: &Note) {
        let Note::Hint { op, key, target, fate } = note else { return };
        if let Some(op) = op {
            self.attach_event(context, *op);
            if *fate == HintFate::Refused {
                self.skip_hint(context.event, *op, *key, *target);
            }
        }
        let subject = Subject::CatchUp(*target, *key);
        let (node, target) = (context.node(node), context.node(*target));
        let (key, uses_log) = (context.names.key(*key), self.policy.has_leaders());
        let (importance, mark, text) = match fate {
            HintFate::Kept if uses_log => {
                (Importance::Step, None, log::kept_in_log(node, key, target))
            }
            // Confirmations arrive late and in any order, so `on_stored` reports the write itself.
            HintFate::Delivered if uses_log => {
                (Importance::Detail, None, log::confirmed_from_log(node, key, target))
            }
            _ if uses_log => (Importance::Step, None, log::log_redirected(node, key, target)),
            HintFate::Kept => {
                let text = log::hint_kept(node, key, target);
                (Importance::Step, Some(LandmarkKind::HintStored), text)
            }
            HintFate::Refused => (Importance::Step, None, log::hint_refused(node, key, target)),
            HintFate::Expired => (Importance::Step, None, log::hint_expired(node, key, target)),
            HintFate::Readdressed => {
                (Importance::Step, None, log::hint_readdressed(node, key, target))
            }
            HintFate::Entrusted => (Importance::Step, None, log::hint_entrusted(node, key, target)),
            HintFate::TooLate => (Importance::Step, None, log::hint_too_late(key, target)),
            HintFate::Delivered => {
                let text = match Resolution::of_policy(&self.policy) {
                    Resolution::Timestamp => log::hint_replayed(node, key, target),
                    _ => log::hint_arrived(node, key, target),
                };
                (Importance::Outcome, Some(LandmarkKind::HintDelivered), text)
            }
        };
        match mark {
            Some(mark) => self.push_landmark(context, importance, mark, text),
            None => self.push_line(context, importance, text),
        }
        if *fate == HintFate::Delivered && !uses_log {
            self.pin_repair(subject, CardTone::Idle);
        }
    }

    pub(super) fn on_stored(
        &mut self,
        context: &EventContext<'_>,
        op: Option<OpId>,
        key: KeyId,
        replica: Replica,
        before: Option<&Record>,
        record: &Rc<Record>,
    ) {
        // Don't log writes that changed nothing.
        if before.is_some_and(|before| before.same_as(record)) {
            return;
        }
        let node = context.node(replica.holder);
        let name = context.names.key(key);
        let kind = op.and_then(|op| self.operations.get(&op)).map(super::RequestRecord::kind);
        // A serial read stores only commits.
        let is_commit = op.is_some_and(|op| self.is_transaction(op));
        let kind = if is_commit { Some(RequestKind::Put) } else { kind };
        if let Some(errand) =
            context.repair().filter(|it| *it != Errand::Handoff || !self.has_log())
        {
            self.pins.add_repair(Repair {
                event: context.event,
                key,
                node: replica.holder,
                errand,
            });
        }
        // A write from the leader's log also releases the later ones that waited for it.
        let leader = context.handoff_sender().filter(|_| self.has_log());
        match (leader, kind, replica.is_stand_in()) {
            (Some(leader), ..) => {
                let text = log::got_from_log(context.names.endpoint(leader), name, node);
                self.push_line(context, Importance::Outcome, text);
                self.pin_repair(Subject::CatchUp(replica.holder, key), CardTone::Idle);
            }
            (_, Some(RequestKind::Get), _) => {
                self.push_landmark(
                    context,
                    Importance::Step,
                    LandmarkKind::Repaired,
                    log::repaired(&log::copy_on(context.names, replica), name),
                );
                self.pin_repair(Subject::CatchUp(replica.holder, key), CardTone::Idle);
            }
            (.., true) => {
                let text = log::hint_stored(node, name, context.node(replica.primary));
                self.push_landmark(context, Importance::Step, LandmarkKind::HintStored, text);
            }
            (_, None, false) => match context.exchange_peer() {
                Some(_) if self.mended_in_bulk.contains(&key) => {
                    self.push_line(context, Importance::Detail, log::mended(node, name));
                }
                Some(source) => {
                    let text = log::mended_by(node, context.names.endpoint(source), name);
                    self.push_landmark(context, Importance::Step, LandmarkKind::Repaired, text);
                    self.pin_repair(Subject::CatchUp(replica.holder, key), CardTone::Idle);
                }
                None => self.push_line(context, Importance::Detail, log::hint_received(node, name)),
            },
            (_, Some(_), false) => {
                let what = self.newest(key, record);
                self.push_line(context, Importance::Detail, log::stored(node, name, &what));
            }
        }
        match &record.crdt {
            Some(state) => _ = self.on_merged(context, key, replica.holder, state),
            None => self.compare(context, (op, key, replica.holder), before, record),
        }
    }

    fn newest(&self, key: KeyId, record: &Record) -> Rc<str> {
        if let Some(state) = &record.crdt {
            return log::value(&state.value()).into();
        }
        let newest = record.siblings.iter().max_by_key(|version| version.origin);
        let written = newest.and_then(|version| self.written(key, version));
        written.map_or_else(|| Rc::from(log::deleted()), |written| Rc::clone(&written.short))
    }
}

/// Returns the replicas' names, noting which node each stand-in covers for.
pub(super) fn names<'a>(
    context: &EventContext<'_>,
    replicas: impl Iterator<Item = &'a Replica>,
) -> Vec<String> {
    let name = |replica: &Replica| {
        let holder = context.node(replica.holder);
        match replica.is_stand_in() {
            true => log::in_place_of(holder, context.node(replica.primary)),
            false => holder.to_string(),
        }
    };
    replicas.map(name).collect()
}
