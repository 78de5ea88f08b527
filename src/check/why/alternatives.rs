//! Picks the obvious changes to try for a question.

use super::candidates::Candidates;
use super::{Change, Fact, Question, Rule};
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::ReadRepair;
use crate::sim::client::OpKind;
use crate::sim::command::Command;
use crate::sim::ledger::OpRecord;
use crate::time::SimDuration;

const ALTERNATIVES_MAX: usize = 7;
/// Anti-entropy runs about this often in a fork, however long the run is.
const ROUNDS: u64 = 20;
const SHORTEST_ROUND_MS: u64 = 200;

impl Candidates<'_> {
    pub fn alternatives(&self) -> Vec<Change> {
        let question = self.run.question;
        let request = question.op().filter(|_| matches!(question, Question::Reply(_)));
        let request = request.and_then(|op| self.ledger.get(op));
        let mut changes = Vec::new();
        for op in request.into_iter().chain(self.write.and_then(|op| self.ledger.get(op))) {
            let counts =
                if op.outcome == Some(Outcome::Ok) { self.larger(op) } else { self.smaller(op) };
            changes.extend(counts.into_iter().take(1));
        }
        for candidate in &self.list {
            changes.extend(match &candidate.step.fact {
                Fact::Commanded(command) if matches!(**command, Command::Skew(..)) => {
                    Some(Change::CorrectClocks)
                }
                Fact::Commanded(command) if matches!(**command, Command::Seed(_)) => None,
                Fact::Answered { behind, .. } if behind.is_empty() => None,
                Fact::OverlappingFaults | Fact::Wrote(_) | Fact::Overwritten { .. } => None,
                _ => candidate.tests.first().cloned(),
            });
        }
        let has = |fits: fn(&Fact) -> bool| self.list.iter().any(|known| fits(&known.step.fact));
        let is_about_copies =
            self.write.is_some() && request.is_none_or(|op| op.kind == OpKind::Get);
        let mut rules = Vec::new();
        if has(|fact| matches!(fact, Fact::Overwritten { .. })) {
            rules.push(Rule::VectorClocks);
        }
        if is_about_copies && has(|fact| matches!(fact, Fact::Unreached { .. } | Fact::Purged)) {
            let every_ms = (self.run.now.as_us() / 1_000 / ROUNDS).max(SHORTEST_ROUND_MS);
            let is_reread = |read: &&OpRecord| self.was_read_before(read);
            rules.extend(request.filter(is_reread).map(|_| Rule::BlockingRepair));
            rules.extend([Rule::AntiEntropy(SimDuration::from_ms(every_ms)), Rule::Strict]);
        }
        changes
            .extend(rules.into_iter().filter(|rule| self.could_switch_on(*rule)).map(Change::Rule));
        let firsts =
            changes.iter().enumerate().filter(|(at, change)| !changes[..*at].contains(change));
        firsts.map(|(_, change)| change.clone()).take(ALTERNATIVES_MAX).collect()
    }

    /// Returns true if another read came between the missed write and this read.
    fn was_read_before(&self, read: &OpRecord) -> bool {
        let between = self.ledger.iter().filter(|op| Some(op.op) > self.write && op.op < read.op);
        between.filter(|op| op.key == read.key).any(|op| op.kind == OpKind::Get)
    }

    /// Returns true if a rule is off, and means something in this system.
    pub fn could_switch_on(&self, rule: Rule) -> bool {
        let (policy, changed) = (&self.policy, rule.applied_to(&self.policy));
        changed != *policy
            && !policy.has_leaders()
            && match rule {
                Rule::Strict | Rule::Sloppy => {
                    self.run.world.hosts().len() > usize::from(policy.quorum.n)
                        && (policy.uses_stand_ins() || changed.uses_stand_ins())
                }
                Rule::ReadRepair => policy.read_repair == ReadRepair::None,
                Rule::AntiEntropy(_) => {
                    policy.anti_entropy.is_none() && !self.run.world.is_by_hand()
                }
                _ => true,
            }
    }
}
