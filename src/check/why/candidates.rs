//! Collects possible causes from the trace, each with the changes that would test it.

use super::evidence::{Evidence, Scripted};
use super::question::{hint, own_copy};
use super::{Cargo, Change, Fact, Question, Rule, Step};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::note::Note;
use crate::dynamo::policy::Policy;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::trace::{TraceEvent, TraceKind, find, place};
use std::ops::Range;
use std::rc::Rc;

/// Bounds the forks of one explanation.
const CANDIDATES_MAX: usize = 10;

#[derive(Debug)]
pub(super) struct Candidate {
    pub step: Step,
    /// Ways to take the step away, the smallest first.
    pub tests: Vec<Change>,
    /// Whether the story needs the step even if no test confirms it.
    pub is_essential: bool,
}

pub(super) struct Candidates<'a> {
    pub history: &'a History,
    pub run: &'a Evidence,
    pub ledger: &'a Ledger,
    /// The rules when the answer came.
    pub policy: Policy,
    /// The first event after the answer.
    pub end: u32,
    pub write: Option<OpId>,
    pub list: Vec<Candidate>,
}

impl<'a> Candidates<'a> {
    pub fn find(history: &'a History, run: &'a Evidence) -> Option<Self> {
        let ledger = &run.ledger;
        let request = run.question.op().and_then(|op| ledger.get(op));
        let replied = request.filter(|_| matches!(run.question, Question::Reply(_)));
        let end = replied.and_then(|op| op.completed_event);
        let end = end.map_or(run.world.trace_length(), |event| event + 1);
        let policy = history.world_with_events(end).cluster().policy.clone();
        let mut found = Self { history, run, ledger, policy, end, write: None, list: Vec::new() };
        match run.question {
            Question::Reply(_) => found.reply(request?),
            Question::Clock(_) => found.clock(request?),
            Question::Replicas(_) => found.placement(),
            Question::LostWrite(_) => found.lost_write(request?),
            Question::Copy { node, key } => found.copy(node, own_copy(&run.world, node, key)),
            Question::Missing { node, write } => {
                found.wrote(write);
                found.missing(node, request?, end);
            }
            Question::Hint { holder, target, key } => {
                let write = hint(&run.world, holder, target, key)?.siblings.last()?.origin;
                found.wrote(write);
                if let Some(write) = ledger.get(write) {
                    found.not_delivered(target, write, end);
                }
            }
            Question::Suspicion { node, peer } => found.suspicion(node, peer),
        }
        found.list.sort_by_key(|candidate| !candidate.is_essential);
        found.list.truncate(CANDIDATES_MAX);
        let blocked = found.list.iter().find(|it| matches!(it.step.fact, Fact::Unreached { .. }));
        if let Some(place) = blocked.map(|it| it.step.places[0]) {
            found.add(end - 1, place, Fact::OverlappingFaults, [Change::NoFaults]).is_essential =
                false;
        }
        Some(found)
    }

    /// Adds a step that the story needs. The same fact at another place joins the earlier step.
    pub fn add(
        &mut self,
        event: u32,
        place: impl Into<Endpoint>,
        fact: Fact,
        tests: impl IntoIterator<Item = Change>,
    ) -> &mut Candidate {
        let (place, tests) = (place.into(), Vec::from_iter(tests));
        let known = self.list.iter().position(|known| known.step.fact == fact);
        let index = known.unwrap_or_else(|| {
            let at = find(self.history.trace(), event).map_or(self.run.now, |event| event.at);
            let step = Step { event, at, places: Vec::new(), fact, proof: None };
            self.list.push(Candidate { step, tests: tests.clone(), is_essential: true });
            self.list.len() - 1
        });
        let candidate = &mut self.list[index];
        if let Err(index) = candidate.step.places.binary_search(&place) {
            candidate.step.places.insert(index, place);
        }
        candidate.tests.iter_mut().zip(tests).for_each(|(known, more)| known.merge(more));
        candidate
    }

    pub fn commanded(&mut self, scripted: &Scripted, place: impl Into<Endpoint>) -> &mut Candidate {
        let fact = Fact::Commanded(Rc::clone(&scripted.command));
        self.add(scripted.event, place, fact, [Change::Skip(vec![scripted.event])])
    }

    /// Adds the absence of a rule, to be told only if the rule changes the answer.
    pub fn without(&mut self, rule: Rule, event: u32, node: NodeId) {
        if self.could_switch_on(rule) {
            self.add(event, node, Fact::Without(rule), [Change::Rule(rule)]).is_essential = false;
        }
    }

    pub fn events(&self, range: Range<u32>) -> &'a [TraceEvent] {
        let trace = &self.history.trace()[..place(self.history.trace(), range.end)];
        &trace[place(trace, range.start)..]
    }

    pub fn notes(
        &self,
        range: Range<u32>,
    ) -> impl DoubleEndedIterator<Item = (u32, NodeId, &'a Note)> + use<'a> {
        self.events(range).iter().filter_map(|event| match &event.kind {
            TraceKind::Noted(node, note) => Some((event.number, *node, note)),
            _ => None,
        })
    }

    /// Returns the key's replicas at an event.
    pub fn replicas(&self, event: u32) -> Vec<NodeId> {
        let world = self.history.world_with_events(event);
        let (ring, n) = (&world.cluster().view.ring, world.cluster().policy.quorum.n);
        self.run.key.map(|key| ring.primaries(key, n)).unwrap_or_default()
    }

    /// Returns the R or W that a request was last counted against.
    pub fn needed(&self, request: &OpRecord) -> Option<u8> {
        let span = request.invoked_event..request.completed_event.unwrap_or(self.end);
        self.notes(span).rev().find_map(|(_, _, note)| match note {
            Note::Coordinates { request: of, part, needed, .. } if !part.is_read_of_delete() => {
                (of.op == request.op).then_some(*needed)
            }
            Note::QuorumFailed { op, needed, .. } | Note::SettlesFor { op, needed } => {
                (*op == request.op).then_some(*needed)
            }
            _ => None,
        })
    }

    /// Returns the event at which `node` began to suspect `peer`, unless it trusted it again since.
    pub fn suspected_at(&self, node: NodeId, peer: NodeId, until: u32) -> Option<u32> {
        let (event, _, note) = self.notes(0..until).rfind(|(_, by, note)| {
            *by == node && matches!(note, Note::Suspects(of) | Note::Trusts(of) if *of == peer)
        })?;
        matches!(note, Note::Suspects(_)).then_some(event)
    }

    fn placement(&mut self) {
        for node in self.replicas(self.end) {
            self.add(self.end.saturating_sub(1), node, Fact::Placement, []);
        }
        let names = &self.run.world.names().nodes;
        for scripted in self.run.commands_until(self.end) {
            let nodes = match &*scripted.command {
                Command::Leave(nodes) => nodes.clone(),
                Command::Join(joined) => (0..)
                    .map(NodeId)
                    .zip(names)
                    .filter(|(_, name)| joined.contains(name))
                    .map(|(node, _)| node)
                    .collect(),
                _ => continue,
            };
            nodes.into_iter().for_each(|node| self.commanded(scripted, node).is_essential = false);
        }
    }

    fn suspicion(&mut self, node: NodeId, peer: NodeId) {
        let event = self.suspected_at(node, peer, self.end).unwrap_or(self.end);
        let mut commands = self.run.commands_until(event).take(1);
        if let Some(told) = commands.find(|one| *one.command == Command::Suspect(node, peer)) {
            self.commanded(told, node);
            return;
        }
        let trace = self.history.trace();
        let cause = |event: &&'a TraceEvent| find(trace, *event.further_causes(trace).last()?);
        let silence = std::iter::successors(find(trace, event), cause).find_map(TraceEvent::flight);
        if !self.fault(node.into(), peer.into(), Cargo::Request, event)
            && let Some(flight) = silence
        {
            let is_answer = flight.envelope.to == node.into();
            self.undelivered(flight, if is_answer { Cargo::Answer } else { Cargo::Request }, event);
        }
        self.add(event, node, Fact::Suspected(peer), []);
    }
}
