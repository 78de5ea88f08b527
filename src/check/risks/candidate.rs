//! A candidate is a few steps that might show a risk. It doesn't know which links must be slow. It names the nodes that
//! should keep a put to themselves, and learns from a run which messages gave it away.

use super::roles::Roles;
use super::steering::steered;
use super::{Cause, Fault};
use crate::dynamo::ids::{Endpoint, NodeId, by_number};
use crate::dynamo::message::{Envelope, Message, MessageKind};
use crate::sim::command::Command;
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::story::{Pace, Story};
use crate::sim::trace::TraceKind;
use crate::time::SimDuration;

/// The network link delays to try, shortest first. The first is still below a replica's usual time-out.
const DELAYS_MS: [u64; 7] = [50, 100, 200, 500, 1_000, 2_000, 5_000];
/// The delay of slow links when a run tries to provoke an anomaly that the settings should rule out. It's long enough for a
/// get to overtake a put's replication.
const ATTEMPT_DELAY: SimDuration = SimDuration::from_ms(100);

#[derive(Clone, Debug)]
pub(super) struct Candidate {
    pub fault: Fault,
    pub cause: Cause,
    /// How many nodes this trial run takes down, or how many disks it loses.
    pub count: Option<usize>,
    steps: Vec<(Command, Pace)>,
    /// The only nodes that should know the first put, until the first `secret_for` requests have ended.
    insiders: Vec<NodeId>,
    secret_for: usize,
    /// Whether only writes are slowed. Answers and repairs then stay fast, so that the requests still succeed.
    slows_only_writes: bool,
    slow_links: Vec<SlowLink>,
    /// The delay of the slow network links. `None` means eight times the request time-out, which outlasts the whole trial
    /// run.
    delay: Option<SimDuration>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct SlowLink {
    ends: [Endpoint; 2],
    kind: Option<MessageKind>,
}

/// A change that makes a candidate (a short run that might show a risk) easier for a reader to follow.
#[derive(Clone, Copy, Debug)]
pub(super) enum Simplification {
    Drop(SlowLink),
    /// Slows all messages on a network link instead of only some kinds. The link then takes only one step in the Steps
    /// list.
    Widen([Endpoint; 2]),
    Shorten(SimDuration),
}

impl Candidate {
    pub const fn new(fault: Fault, cause: Cause) -> Self {
        Self {
            fault,
            cause,
            count: None,
            steps: Vec::new(),
            insiders: Vec::new(),
            secret_for: 0,
            slows_only_writes: false,
            slow_links: Vec::new(),
            delay: None,
        }
    }

    pub fn counting(self, count: usize) -> Self {
        Self { count: Some(count), ..self }
    }

    pub fn then(self, command: Command) -> Self {
        self.paced(Pace::RightAfter, command)
    }

    pub fn paced(mut self, pace: Pace, command: Command) -> Self {
        self.steps.push((command, pace));
        self
    }

    pub fn then_kill(self, nodes: &[NodeId]) -> Self {
        if nodes.is_empty() { self } else { self.then(Command::Kill(by_number(nodes.to_vec()))) }
    }

    /// Returns these steps with a constraint added: only the nodes in `insiders` may learn of the first put. It holds until
    /// all the requests added so far have ended.
    pub fn kept_among(self, insiders: &[NodeId]) -> Self {
        let secret_for = self.steps.iter().filter(|it| it.0.request().is_some()).count();
        Self { insiders: insiders.to_vec(), secret_for, ..self }
    }

    pub fn ends_with_request(&self) -> bool {
        self.steps.last().is_some_and(|it| it.0.request().is_some())
    }

    pub fn into_attempt(self) -> Self {
        Self { slows_only_writes: true, delay: Some(ATTEMPT_DELAY), ..self }
    }

    /// Converts these trial steps to a playable `Story`. The slow network links are set up just before the first request.
    pub fn story(&self, roles: &Roles) -> Story {
        let timeout = roles.policy().request_timeout;
        let delay = self.delay.unwrap_or(SimDuration::from_us(8 * timeout.as_us()));
        let slow = |&SlowLink { ends: [from, to], kind }: &SlowLink| {
            let rule = LinkRule { from, to, kind, effect: LinkEffect::Delay(delay) };
            (Command::Link(rule), Pace::RightAfter)
        };
        let mut steps = steered(&self.steps, &self.insiders, delay, roles);
        let first = steps.iter().position(|it| it.0.request().is_some()).unwrap_or(0);
        steps.splice(first..first, self.slow_links.iter().map(slow));
        Story::compose(roles.preset, &roles.setup, &roles.first, steps)
    }

    /// Returns true if `run` played out as planned. Returns false if a put has ended that should still be waiting, or if a
    /// slowed message has arrived. Arriving during the last request, that message would wrongly seem to affect the result.
    pub fn is_faithful(&self, run: &History, ledger: &Ledger) -> bool {
        let (Some(first), Some(last)) = (ledger.iter().next(), ledger.iter().next_back()) else {
            return false;
        };
        let has_ended = first.completed_event.is_some_and(|end| end < last.invoked_event);
        let is_slow = |Envelope { from, to, message }: &Envelope| {
            let fits = |it: &SlowLink| it.kind.is_none_or(|kind| kind == message.kind());
            self.slow_links.iter().any(|it| it.ends == [*from, *to] && fits(it))
        };
        let is_slow_arrival =
            |kind: &TraceKind| matches!(kind, TraceKind::Delivered(it) if is_slow(&it.envelope));
        let ends_early = self.fault == Fault::PutUnderWay && has_ended;
        !ends_early && !run.trace().iter().any(|it| is_slow_arrival(&it.kind))
    }

    /// Slows the network links that leaked the first put in `run`, by carrying it to a node outside `insiders`. Returns
    /// true if any of them wasn't slow already.
    pub fn stop_leaks(&mut self, run: &History, ledger: &Ledger) -> bool {
        let known = self.slow_links.len();
        let Some(last) = self.secret_for.checked_sub(1).and_then(|at| ledger.iter().nth(at)) else {
            return false;
        };
        let end = last.completed_event.unwrap_or(u32::MAX);
        for event in run.trace().iter().take_while(|it| it.number < end) {
            if let TraceKind::Delivered(flight) = &event.kind
                && let Some(link) = self.leak(&flight.envelope)
                && !self.slow_links.contains(&link)
            {
                self.slow_links.push(link);
            }
        }
        self.slow_links.len() > known
    }

    fn leak(&self, Envelope { from, to, message }: &Envelope) -> Option<SlowLink> {
        use MessageKind as K;
        let Endpoint::Node(receiver) = to else { return None };
        let knows = match from {
            Endpoint::Node(sender) => self.insiders.contains(sender),
            // A client that coordinates sends the copies itself.
            Endpoint::Client(_) => message.kind() != K::Request,
        };
        let tells = match message.kind() {
            K::Put => true,
            _ if self.slows_only_writes => false,
            K::Request | K::Repair | K::Handoff | K::CatchUp | K::DigestReply => true,
            // A stand-in answers only with the hints for the replica that it's asked about.
            K::GetReply => !matches!(message, Message::ReplicaGetDone { record: None, .. }),
            _ => false,
        };
        let is_outward = knows && !self.insiders.contains(receiver);
        (tells && is_outward).then(|| SlowLink { ends: [*from, *to], kind: Some(message.kind()) })
    }

    /// Lists the simplifications to try, in reverse order: the last entry is tried first.
    pub fn simplifications(&self) -> Vec<Simplification> {
        let delays = DELAYS_MS.into_iter().rev().map(SimDuration::from_ms);
        let links = || self.slow_links.iter().copied();
        let mut all = Vec::from_iter(delays.map(Simplification::Shorten));
        all.extend(links().map(|it| Simplification::Drop(SlowLink { kind: None, ..it })));
        all.extend(links().map(|it| Simplification::Widen(it.ends)));
        all.extend(links().map(Simplification::Drop));
        all
    }

    /// Returns a copy of this trial run with the change made, or `None` if the change no longer applies.
    pub fn simplified(&self, change: Simplification) -> Option<Self> {
        let mut candidate = self.clone();
        let links = &mut candidate.slow_links;
        match change {
            Simplification::Drop(link) => {
                _ = links.remove(links.iter().position(|it| *it == link)?)
            }
            Simplification::Widen(ends) => {
                let at = links.iter().position(|it| it.ends == ends && it.kind.is_some())?;
                links.retain(|it| it.ends != ends);
                links.insert(at, SlowLink { ends, kind: None });
            }
            Simplification::Shorten(_) if links.is_empty() || self.delay.is_some() => return None,
            Simplification::Shorten(delay) => candidate.delay = Some(delay),
        }
        Some(candidate)
    }
}
