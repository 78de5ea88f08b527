//! Explains how long a request took, by following the causes back from its reply.

use super::candidates::{Candidates, Relevance};
use super::{Deciding, Wait};
use super::{Fact, Question};
use crate::dynamo::ids::{Endpoint, NodeId, OpId, by_number};
use crate::dynamo::message::Message;
use crate::dynamo::note::{DecisionStep, Note};
use crate::sim::flight::Flight;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use crate::time::SimDuration;

/// A message is slow if it takes more than this many times its link's mean latency.
const SLOW: u64 = 3;
/// An explanation also covers a request's delay only if it has at most this many other causes. The limit doesn't apply to a
/// question about the delay.
const OTHER_CAUSES_MAX: usize = 2;

impl<'a> Candidates<'a> {
    /// Adds a successful request's longest wait to the explanation. A wait for a message of ordinary speed doesn't count.
    /// Failed connection attempts that took just as long are added too.
    pub fn add_longest_wait(&mut self, request: &OpRecord) -> Option<()> {
        let path = self.critical_path(request);
        let &(event, length) = path.iter().max_by_key(|(_, length)| *length)?;
        if let Some((event, node, fact)) = self.queue_behind(event, length, self.is_long(length)) {
            if !self.has_room_for_wait() {
                return None;
            }
            self.add(event, node, fact, []);
            return Some(());
        }
        let (place, wait) = match &event.kind {
            TraceKind::Delivered(flight) if self.is_slow(flight, length) => {
                let envelope = &flight.envelope;
                (envelope.to, Wait::Message { from: envelope.from, kind: envelope.message.kind() })
            }
            TraceKind::Delivered(_) => return self.add_distance(request, &path),
            TraceKind::NoConnection(link) => (link.from, Wait::Connection(link.to)),
            TraceKind::AsksAnother(_, next) => {
                let silent = request.asked.iter().take_while(|node| *node != next).last();
                (Endpoint::Client(request.client), Wait::TimeOut(Vec::from_iter(silent.copied())))
            }
            TraceKind::Fired(node, _) => ((*node).into(), Wait::TimeOut(self.silent_at(event))),
            _ => return None,
        };
        if self.has_room_for_wait() && length > SimDuration::ZERO {
            self.add(event.number, place, Fact::Waited { wait, length }, []);
            let equal = path.iter().filter(|it| it.1 == length && it.0.number != event.number);
            for (other, _) in equal {
                if let TraceKind::NoConnection(link) = &other.kind {
                    let fact = Fact::Waited { wait: Wait::Connection(link.to), length };
                    self.add(other.number, link.from, fact, []);
                }
            }
        }
        Some(())
    }

    /// Returns the request being explained, if it was slow and no fact in the explanation says why. For a lost update, the
    /// put that dropped the items is checked first.
    pub fn untold_delay(&mut self) -> Option<OpId> {
        let (Question::Reply(op)
        | Question::LostUpdate(op)
        | Question::LostWrite(op)
        | Question::Merge(op)) = self.run.question
        else {
            return None;
        };
        if self.run.is_about_delay || self.has(Fact::is_wait) {
            return None;
        }
        let told = std::mem::take(&mut self.list);
        let put = told.iter().find_map(|it| match it.step.fact {
            Fact::Unseen { put, .. } if self.run.question == Question::LostUpdate(op) => Some(put),
            _ => None,
        });
        let slow = put.into_iter().chain([op]).find(|op| {
            if let Some(request) = self.ledger.get(*op).filter(|it| it.is_acknowledged()) {
                self.add_longest_wait(request);
            }
            self.has(|fact| fact.is_wait() || matches!(fact, Fact::Distant { .. }))
        });
        self.list = told;
        slow
    }

    /// Returns true if the explanation should also say why the request was slow. It always should if the question is about
    /// the delay. Otherwise it shouldn't if it explains a stale read, or already shows more than `OTHER_CAUSES_MAX` causes.
    fn has_room_for_wait(&self) -> bool {
        let all = self.list.iter();
        let told = all.filter(|it| it.relevance == Relevance::Shown && !it.step.is_background());
        self.run.is_about_delay || self.missed.is_none() && told.count() <= OTHER_CAUSES_MAX
    }

    /// Returns true if `took` counts as slow for a message between nodes: more than `SLOW` times the mean latency.
    fn is_long(&self, took: SimDuration) -> bool {
        let usual = self.history.beginning().network().map(|network| network.latency.mean());
        usual.is_some_and(|usual| took.as_us() > usual.as_us().saturating_mul(SLOW))
    }

    /// Returns the chain of events that caused `request`'s reply, the last first. Each comes with the time that the
    /// request waited for it.
    fn critical_path(&self, request: &OpRecord) -> Vec<(&'a TraceEvent, SimDuration)> {
        let trace = self.history.trace();
        let cause = |event: &&'a TraceEvent| find(trace, event.cause?);
        let reply = request.completed_event.and_then(|event| find(trace, event));
        let path = std::iter::successors(reply, cause);
        let wait = |event: &'a TraceEvent| {
            Some((event, event.at.since(cause(&event)?.at.max(request.invoked_at))))
        };
        path.take_while(|event| event.number > request.invoked_event).filter_map(wait).collect()
    }

    /// Returns true if a message took over `SLOW` times its link's mean latency. The mean comes from the run's initial
    /// network settings, so a link that was slowed later counts as slow.
    fn is_slow(&self, flight: &Flight, took: SimDuration) -> bool {
        let (from, to) = (flight.envelope.from, flight.envelope.to);
        self.history.beginning().network().is_some_and(|network| {
            let usual = match &network.remote_latency {
                Some(remote) if self.run.world.are_apart(from, to) => remote,
                _ => network.local_latency(from, to),
            };
            took.as_us() > usual.mean().as_us().saturating_mul(SLOW)
        })
    }

    /// Adds an explanation step for the coordinator's last answer from another data center. It searches `path`, the chain
    /// of events that led to `request`'s reply.
    fn add_distance(
        &mut self,
        request: &OpRecord,
        path: &[(&TraceEvent, SimDuration)],
    ) -> Option<()> {
        let (all, coordinator) = (self.run.world.several_centers()?, request.coordinator?);
        let (event, node, one_way, is_vote) = path.iter().find_map(|(event, length)| {
            let TraceKind::Delivered(flight) = &event.kind else { return None };
            let Endpoint::Node(from) = flight.envelope.from else { return None };
            let is_answer = flight.envelope.to == coordinator.into();
            let is_vote = matches!(flight.envelope.message, Message::Paxos(_));
            (is_answer && all.are_apart(from, coordinator)).then_some((
                event.number,
                from,
                *length,
                is_vote,
            ))
        })?;
        let vote =
            self.steps_of(request).into_iter().rev().find_map(|(began, by, step)| match *step {
                DecisionStep::Begins { needed, .. }
                    if is_vote && began < event && by == coordinator =>
                {
                    Some(Fact::Decided(Deciding::FarVote { needed, one_way }))
                }
                _ => None,
            });
        // Distance explains a delay, but no result.
        let is_background = vote.is_none() && !self.run.is_about_delay;
        let added =
            self.add(event, node, vote.unwrap_or(Fact::Distant { op: request.op, one_way }), []);
        if is_background {
            added.mark_as_background();
        }
        Some(())
    }

    /// Returns the nodes that hadn't answered when a timer fired. `fired` is that timer's trace event.
    fn silent_at(&self, fired: &TraceEvent) -> Vec<NodeId> {
        let effects = self.events(fired.number + 1..self.end).iter();
        let effects = effects.take_while(|event| event.at == fired.at);
        let silent = effects.filter(|it| it.cause == Some(fired.number)).filter_map(|event| {
            match event.kind {
                TraceKind::Noted(_, Note::Silent { replica, .. }) => Some(replica.holder),
                TraceKind::Noted(_, Note::Unheard { peer, .. }) => Some(peer),
                _ => None,
            }
        });
        by_number(silent.collect())
    }

    /// Adds a step to the explanation for the extra round trips that a read needed because replicas were behind. Returns
    /// true if it needed any.
    pub fn add_extra_rounds(&mut self, read: &OpRecord) -> bool {
        let (mut first, mut digests_differed, mut repaired) = (None, false, Vec::new());
        for (event, node, note) in self.notes(read.invoked_event..self.decided_at(read)) {
            match note {
                Note::DigestsDiffer { op } if *op == read.op => digests_differed = true,
                Note::Repairs { op, replicas, current: Some(_), .. } if *op == read.op => {
                    repaired.extend(replicas.iter().map(|replica| replica.holder));
                }
                _ => continue,
            }
            first.get_or_insert((event, node));
        }
        let Some((event, node)) = first else { return false };
        let fact = Fact::ExtraRounds { digests_differed, repaired: by_number(repaired) };
        self.add(event, node, fact, []);
        true
    }

    /// Returns how long the request being explained took, if a step of the explanation says that it had to wait.
    pub fn long_duration(&self) -> Option<SimDuration> {
        let Question::Reply(op) = self.run.question else { return None };
        let request =
            self.ledger.get(op).filter(|it| it.is_acknowledged() && self.has(Fact::is_wait))?;
        Some(request.completed_at?.since(request.invoked_at))
    }
}
