//! Collects the facts behind an answer from the trace, each with the changes that would test it.

use super::evidence::{Evidence, Scripted};
use super::question::{held_copy, hint};
use super::ranking::Suspects;
use super::step::{Counted, Standing};
use super::{Cargo, Change, Fact, Obstacle, Question, Rule, Step};
use crate::check::lost_updates::lost_updates_of;
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::ClientRequest;
use crate::dynamo::note::Note;
use crate::dynamo::policy::{Policy, Topology};
use crate::sim::command::Command;
use crate::sim::flight::Flight;
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::trace::{TraceEvent, TraceKind, find, place};
use crate::sort::Sorted;
use crate::time::SimTime;
use std::ops::Range;
use std::rc::Rc;

/// The most facts that are collected for one explanation. This limits the number of what-if replays that test them.
const CANDIDATES_MAX: usize = 10;

#[derive(Clone, Debug)]
pub(super) struct Candidate {
    pub step: Step,
    /// The changes to try in a what-if replay, smallest first. Each would prevent the event that this candidate describes.
    pub tests: Vec<Change>,
    pub relevance: Relevance,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Relevance {
    /// The trace shows that the fact is relevant to the answer.
    Shown,
    /// The trace doesn't show whether the fact matters to the answer, so a what-if replay must test it. An example is a
    /// setting that was switched off.
    Guessed,
}

impl Candidate {
    pub fn mark_as_guess(&mut self) {
        self.relevance = Relevance::Guessed;
    }

    pub fn mark_as_background(&mut self) {
        self.step.standing = Standing::Refuted;
    }
}

pub(super) struct Candidates<'a> {
    pub history: &'a History,
    pub run: &'a Evidence,
    pub ledger: &'a Ledger,
    /// The cluster's rules at the time of the answer that is being explained.
    pub policy: Policy,
    /// The number of the first trace event after the answer that is being explained.
    pub end: u32,
    pub write: Option<OpId>,
    /// The write that the read being explained has missed, if any.
    pub missed: Option<&'a OpRecord>,
    /// The write whose copies are being traced.
    pub followed: Option<OpId>,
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
        let (write, missed, list) = (None, None, Vec::new());
        let mut found =
            Self { history, run, ledger, policy, end, write, missed, followed: None, list };
        match run.question {
            Question::Reply(_) | Question::Delay(_) => found.explain_reply(request?),
            Question::Clock(_) => found.explain_clock(request?),
            Question::Merge(_) => found.explain_merge(request?),
            Question::Replicas(_) | Question::Replica { .. } => found.explain_placement(),
            Question::LostWrite(_) => found.explain_lost_write(request?),
            Question::LostUpdate(write) => {
                found.explain_lost_update(
                    &lost_updates_of(ledger, request?, end).find(|it| it.write == write)?,
                );
            }
            Question::Copy { node, key } => {
                found.explain_copy(node, held_copy(&run.world, node, key));
            }
            Question::Missing { node, write } => {
                found.add_write(write);
                found.explain_absence(node, request?, end);
                found.add_split_brain(end - 1);
            }
            Question::CatchUp { node, .. } => found.explain_catch_up(node, request?),
            Question::Hint { holder, target, key } => {
                let write = hint(&run.world, holder, target, key)?.siblings.last()?.origin;
                found.add_write(write);
                if let Some(write) = ledger.get(write) {
                    found.explain_non_delivery(target, write, end);
                }
            }
            Question::Suspicion { node, peer } => found.explain_suspicion(node, peer),
        }
        found.remove_repeats();
        found.list.order_by_key(|candidate| candidate.relevance);
        found.list.truncate(CANDIDATES_MAX);
        found.add_overlap();
        if found.depends_on_luck() {
            found.remove_guesses();
        }
        Some(found)
    }

    pub fn into_suspects(self) -> Suspects {
        Suspects {
            question: self.run.question,
            actions: self.actions(),
            duration: self.long_duration(),
            can_refute: !self.depends_on_luck(),
            facts: self.list,
        }
    }

    /// Adds a step for a fact. If a step already states the same fact about another node or client, `place` is added to
    /// that step instead.
    pub fn add(
        &mut self,
        event: u32,
        place: impl Into<Endpoint>,
        fact: Fact,
        tests: impl IntoIterator<Item = Change>,
    ) -> &mut Candidate {
        let (place, mut tests) = (place.into(), Vec::from_iter(tests));
        tests.retain(|test| self.can_make(test));
        // A step carries one time, so an outage that began later gets its own.
        let is_outage =
            matches!(fact, Fact::Unreached { obstacle: Obstacle::Down | Obstacle::Paused, .. });
        let was_out_at = |event| !is_outage || self.outage(place, event).is_some();
        let write = self.followed.filter(|_| fact.follows_write());
        let known = self.list.iter().position(|known| {
            known.step.write == write
                && known.step.fact.says_same_as(&fact)
                && was_out_at(known.step.event)
        });
        let index = known.unwrap_or(self.list.len());
        let link = if let Fact::Unreached { peer, .. } = fact { Some((peer, place)) } else { None };
        if known.is_none() {
            let about = match fact {
                Fact::Acknowledged { write: op, .. } | Fact::TooFew { op, .. } => Some(op),
                _ => self.run.question.op(),
            };
            let counted = about.and_then(|op| self.counted(op)).unwrap_or_default();
            let counting = about.and_then(|op| self.counting(op));
            let source = find(self.history.trace(), event).cloned();
            let step = Step {
                counted,
                counting,
                source,
                write,
                ..Step::new(event, self.time_of(event), fact)
            };
            self.list.push(Candidate { step, tests: tests.clone(), relevance: Relevance::Shown });
        }
        let at = self.time_of(event);
        let candidate = &mut self.list[index];
        candidate.step.moments.push((place, event));
        candidate.step.until = candidate.step.until.max(at);
        let links = &mut candidate.step.links;
        links.extend(link.filter(|it| !links.contains(it)));
        if matches!(candidate.step.fact, Fact::Placement | Fact::FixedList) {
            // These are told in the order of the walk.
            candidate.step.places.push(place);
        } else if let Err(index) = candidate.step.places.binary_search(&place) {
            candidate.step.places.insert(index, place);
        }
        candidate.tests.iter_mut().zip(tests).for_each(|(known, more)| known.merge(more));
        candidate
    }

    pub fn add_command(
        &mut self,
        scripted: &Scripted,
        place: impl Into<Endpoint>,
    ) -> &mut Candidate {
        let fact = Fact::Commanded(Rc::clone(&scripted.command));
        self.add(scripted.event, place, fact, [Change::Skip(vec![scripted.event])])
    }

    /// Adds the fact that `rule` is off. The explanation shows it only if turning the rule on changes the answer.
    pub fn add_missing_rule(&mut self, rule: Rule, event: u32, node: NodeId) {
        let mut later = self.run.commands_until(self.end).take_while(|one| one.event > event);
        if self.could_switch_on(rule) && !later.any(|one| matches!(*one.command, Command::Set(_))) {
            self.add(event, node, Fact::Without(rule), [Change::Rule(rule)]).mark_as_guess();
        }
    }

    /// Removes the steps that other steps make redundant.
    fn remove_repeats(&mut self) {
        let missed_writes: Vec<(Obstacle, Vec<Endpoint>)> = (self.list.iter())
            .filter_map(|it| match it.step.fact {
                Fact::Unreached { cargo: Cargo::Copy | Cargo::Tombstone, obstacle, .. } => {
                    Some((obstacle, it.step.places.clone()))
                }
                _ => None,
            })
            .collect();
        let has_new_leader =
            self.has(|fact| matches!(fact, Fact::PromotedWithout(_) | Fact::Unfenced { .. }));
        self.list.retain(|it| match it.step.fact {
            Fact::Unreached { cargo: Cargo::Request, obstacle, .. } => {
                !missed_writes.contains(&(obstacle, it.step.places.clone()))
            }
            // Nobody reads the old leader's log anymore.
            Fact::Hinted { .. } | Fact::HintWaits { .. } => !has_new_leader,
            _ => true,
        });
    }

    /// Adds a step to the explanation saying that several faults overlapped. It does so only if one fault was a randomly
    /// lost message. No user action caused that loss, so the explanation can't blame an action instead.
    fn add_overlap(&mut self) {
        if !self.has(|fact| matches!(fact, Fact::Unreached { obstacle: Obstacle::Lost, .. })) {
            return;
        }
        let faults = self.list.iter().filter(|it| matches!(it.step.fact, Fact::Unreached { .. }));
        let mut tests = faults.filter_map(|it| Some((it.step.places[0], it.tests.first()?)));
        let Some((place, first)) = tests.next() else { return };
        if tests.any(|(_, test)| test != first) {
            self.add(self.end - 1, place, Fact::OverlappingFaults, [Change::NoFaults])
                .mark_as_guess();
        }
    }

    pub fn has(&self, fits: impl Fn(&Fact) -> bool) -> bool {
        self.list.iter().any(|known| fits(&known.step.fact))
    }

    pub fn time_of(&self, event: u32) -> SimTime {
        find(self.history.trace(), event).map_or(self.run.now, |event| event.at)
    }

    /// Returns N as of a request's start.
    pub fn n_for(&self, request: &OpRecord) -> u8 {
        if self.policy.topology == Topology::SingleLeader || self.policy.quorum.centers.has_any() {
            return self.policy.quorum.n;
        }
        let set = self.run.commands_until(request.invoked_event).find_map(|one| {
            if let Command::Set(policy) = &*one.command { Some(&**policy) } else { None }
        });
        set.unwrap_or(&self.history.beginning().cluster().policy).quorum.n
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

    /// Returns the message that caused an event.
    pub fn carrier(&self, event: u32) -> Option<&'a Rc<Flight>> {
        let trace = self.history.trace();
        find(trace, find(trace, event)?.cause?)?.flight()
    }

    /// Returns the key's replicas at an event.
    pub fn replicas(&self, event: u32) -> Vec<NodeId> {
        let world = self.history.world_with_events(event);
        let (ring, n) = (&world.cluster().view.ring, world.cluster().policy.quorum.n);
        self.run.key.map(|key| ring.primaries(key, n)).unwrap_or_default()
    }

    /// Returns the number of answers (R or W) that a request needed. If that number changed, returns the last one.
    pub fn needed(&self, request: &OpRecord) -> Option<u8> {
        let notes = self.notes(request.invoked_event..self.decided_at(request) + 1).rev();
        notes
            .filter(|(_, by, _)| !request.is_acknowledged() || request.coordinator == Some(*by))
            .find_map(|(_, _, note)| match note {
                Note::Coordinates { request: of, part, needed, .. }
                    if !part.is_read_of_delete() =>
                {
                    (of.op == request.op).then_some(*needed)
                }
                // A node can give up on one copy of a request, and still complete another.
                Note::QuorumFailed { .. } if request.is_acknowledged() => None,
                Note::QuorumFailed { op, needed, .. }
                | Note::SettlesFor { op, needed }
                | Note::GoesOn { op, needed, .. } => (*op == request.op).then_some(*needed),
                _ => None,
            })
    }

    /// Returns a request as its client sent it.
    pub fn sent(&self, request: &OpRecord) -> Option<&'a Rc<ClientRequest>> {
        let event = find(self.history.trace(), request.invoked_event)?;
        if let TraceKind::Invoked(sent, _) = &event.kind { Some(sent) } else { None }
    }

    /// Returns true if a command changed the cluster's members before `event`. Always false under a single leader.
    fn is_moving(&self, event: u32) -> bool {
        self.policy.topology != Topology::SingleLeader
            && self.run.commands_until(event).any(|one| one.command.changes_members())
    }

    /// Returns which requirement a write's acknowledgments were counted against, such as W or DW.
    fn counted(&self, op: OpId) -> Option<Counted> {
        let write = self.ledger.get(op).filter(|it| it.is_write())?;
        let mut notes = self.notes(write.invoked_event..self.decided_at(write) + 1).rev();
        let pinned = notes.find_map(|(.., note)| match note {
            Note::Coordinates { request, .. } if request.op == op => Some(request),
            _ => None,
        });
        let request = pinned.or(self.sent(write))?;
        let more = self.needed(write)?.saturating_sub(request.required(&self.policy).answers);
        Some(match request.needed.is_raised_by_dw(request.counts_by(&self.policy)) {
            _ if self.fallback(write).is_some() => Counted::LeaderAlone,
            _ if more > 0 && self.is_moving(self.decided_at(write)) => Counted::Pending(more),
            _ if request.required(&self.policy).hint_is_enough => Counted::Any,
            true => Counted::Dw,
            false => Counted::W,
        })
    }

    /// Returns the number of the trace event at which `request` met or missed its quorum. If there is no such event,
    /// returns the event of the result being explained.
    pub fn decided_at(&self, request: &OpRecord) -> u32 {
        let decides =
            |note: &Note| match (note, request.is_acknowledged() || request.has_failed_condition())
            {
                (Note::QuorumMet { op, .. }, true) | (Note::QuorumFailed { op, .. }, false) => {
                    *op == request.op
                }
                _ => false,
            };
        let decision = self.notes(request.invoked_event..self.end).find(|it| decides(it.2));
        decision.map_or(self.end - 1, |(event, ..)| event)
    }
}
