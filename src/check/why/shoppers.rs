//! Adapts **Why?** to runs with shop traffic.
//!
//! A shopper's request has no command that a fork could edit, so the fork changes the cluster just before it.
//! Any change also shifts the other shoppers' random draws. A fork can then end differently by luck, so it
//! only tries changes that address what the trace shows.

use super::candidates::{Candidates, Relevance};
use super::evidence::Evidence;
use super::{Answer, Change, Fact, Obstacle, Question, Rule};
use crate::check::staleness::missed_by;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::{Policy, Topology};
use crate::dynamo::quorum::level::Level;
use crate::sim::command::Command;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::traffic::{Phase, visit_of};
use crate::time::SimTime;

impl Change {
    /// Returns true if a replay can make this change. It can't edit a request of the background traffic.
    pub(super) fn is_possible(&self, policy: &Policy) -> bool {
        match *self {
            Self::Via(op, _) | Self::Blind(op, _) | Self::ReadFirst { write: op, .. } => {
                visit_of(op).is_none()
            }
            // A follower would refuse the read instead of forwarding it.
            Self::AskLeader(op, _) => {
                visit_of(op).is_none() || policy.topology != Topology::SingleLeader
            }
            _ => true,
        }
    }
}

impl Evidence {
    /// Returns the number of the visit that the question is about, if any.
    pub fn visit(&self) -> Option<u32> {
        Some(visit_of(self.question.op()?)?.0)
    }

    /// Returns when a replay must apply `change`: just before the background traffic request that it affects. Returns
    /// `None` if it affects no such request.
    pub fn prelude_time(&self, change: &Change) -> Option<SimTime> {
        let op = match *change {
            Change::Quorum(op, _)
            | Change::Level(op, _)
            | Change::AskLeader(op, _)
            | Change::Promote(op, _) => op,
            Change::Rule(_) => Phase::Read.op(self.visit()?),
            _ => return None,
        };
        let request = visit_of(op).and(self.ledger.get(op))?;
        Some(SimTime(request.invoked_at.as_us().saturating_sub(1)))
    }

    /// Returns the command that applies `change` in a replay of the run. It's meant to run at [`Self::prelude_time`].
    pub fn prelude(&self, change: &Change, policy: &Policy) -> Command {
        let mut policy = policy.clone();
        match *change {
            Change::Promote(_, node) => return Command::Promote(node, true),
            Change::Rule(rule) => policy = rule.applied_to(&policy),
            Change::Quorum(op, count) if self.ledger.get(op).is_some_and(OpRecord::is_write) => {
                policy.quorum.w = Level::Count(count);
            }
            Change::Quorum(_, count) => policy.quorum.r = Level::Count(count),
            Change::Level(op, level) if self.ledger.get(op).is_some_and(OpRecord::is_write) => {
                policy.quorum.w = level;
            }
            Change::Level(_, level) => policy.quorum.r = level,
            _ => policy.quorum.r = Level::Leader,
        }
        Command::Set(Box::new(policy))
    }

    /// Returns true if a background traffic request ended better or worse in the replay `fork`. Other items in the cart
    /// don't count as a difference, and neither does a request that the replay never sent. Returns `None` if this check
    /// doesn't apply to the question.
    pub fn differs_for_shopper(&self, answer: &Answer, fork: &Ledger) -> Option<bool> {
        let op = self.visit().and(self.question.op())?;
        match (self.question, answer) {
            (_, Answer::Absent) => Some(false),
            (Question::Reply(_), _) => Some(ending(&self.ledger, op) != ending(fork, op)),
            _ => None,
        }
    }
}

/// Returns (whether the request succeeded, whether it was a stale read).
fn ending(ledger: &Ledger, op: OpId) -> (bool, bool) {
    let is_ok = ledger.get(op).is_some_and(|it| it.outcome == Some(Outcome::Ok));
    (is_ok, missed_by(ledger, op, None).is_some())
}

impl Candidates<'_> {
    /// Returns true if a replay's answer could differ by chance, because background traffic draws random numbers too.
    pub fn depends_on_luck(&self) -> bool {
        self.run.visit().is_some()
            || self.run.world.shop().is_some()
                && (self.has_obstacle(is_chance) || self.has(is_queue))
    }

    fn has_obstacle(&self, fits: fn(Obstacle) -> bool) -> bool {
        self.has(|fact| matches!(*fact, Fact::Unreached { obstacle, .. } if fits(obstacle)))
    }

    /// Drops the facts that only a replay could confirm. If the run had a fault, the fact "no sloppy quorum" stays, because
    /// stand-ins are known to help against faults.
    pub fn remove_guesses(&mut self) {
        let has_fault = self.has_obstacle(|obstacle| !is_chance(obstacle));
        self.list.retain(|it| {
            it.relevance == Relevance::Shown
                || has_fault && it.step.fact == Fact::Without(Rule::Sloppy)
        });
    }

    /// Returns a change that raises `request`'s R or W just enough that R + W > N. A shopper's put and the read after it
    /// then overlap. Returns `None` if the new R or W wouldn't exceed `needed`, or if stand-ins answered, since no quorum
    /// then guarantees an overlap.
    pub fn overlapping(&self, request: &OpRecord, needed: u8) -> Option<Change> {
        let quorum = self.policy.quorum;
        let other = quorum.count(if request.is_write() { quorum.r } else { quorum.w });
        let count = (quorum.n + 1).saturating_sub(other);
        let mut answers =
            request.told_by.iter().chain(self.missed.iter().flat_map(|it| &it.told_by));
        let must_overlap = (needed.saturating_add(1)..=quorum.n).contains(&count)
            && !answers.any(|it| it.is_stand_in());
        must_overlap.then_some(Change::Quorum(request.op, count))
    }
}

fn is_chance(obstacle: Obstacle) -> bool {
    matches!(obstacle, Obstacle::Late | Obstacle::Lost)
}

fn is_queue(fact: &Fact) -> bool {
    matches!(fact, Fact::Queue { .. })
}
