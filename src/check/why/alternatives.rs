//! Picks the obvious changes to try for a question, and the ones worth showing afterward.

use super::candidates::{Candidate, Candidates};
use super::{Change, Fact, Question, Rule, Step, Trial, Undo};
use crate::check::forecast::REPAIR_TIME;
use crate::dynamo::note::HintFate;
use crate::dynamo::policy::{Knob, Policy, ReadRepair, Repeats, Topology};
use crate::dynamo::value::seat_number;
use crate::sim::command::{Area, Command};
use crate::sim::ledger::OpRecord;
use crate::sim::traffic::visit_of;
use crate::sort::Sorted;
use crate::time::SimDuration;

const TRIED_MAX: usize = 8;
/// The most alternatives that are shown. More wouldn't fit on a projector.
const LISTED_MAX: usize = 4;
/// Roughly how many anti-entropy rounds run in a what-if replay. There are more if faults leave only a short quiet time at
/// the run's end.
const ROUNDS: u64 = 20;
const ROUNDS_MAX: u64 = 200;
/// The anti-entropy intervals to try in a long run, in seconds. They're round lengths of time, so that their labels are
/// easy to read.
const ROUND_LENGTHS_S: [u64; 11] = [1, 5, 15, 60, 300, 900, 3_600, 10_800, 43_200, 86_400, 604_800];
const SHORTEST_ROUND_MS: u64 = 200;

#[derive(Debug)]
pub(super) struct Suggestion {
    pub change: Change,
    pub listing: Listing,
    pub needs_luck: bool,
    /// Whether `change` fixes the rule that got in the way, such as by switching on anti-entropy. That rule prevented the
    /// result that the user expected.
    is_cure: bool,
}

impl Suggestion {
    pub fn new(change: Change, listing: Listing) -> Self {
        Self { change, listing, needs_luck: false, is_cure: false }
    }

    /// Returns the what-ifs that undo the user's actions named in an explanation's `step`.
    pub fn to_undo(step: &Step, is_slow: bool) -> Vec<Self> {
        let actions = match &step.fact {
            Fact::Action(action, _) => std::slice::from_ref(action),
            Fact::Actions(all) => all,
            Fact::OverlappingActions(all) => {
                return vec![Self::new(Undo::what_if(all), Listing::IfItDiffers)];
            }
            Fact::OverlappingFaults => {
                return vec![Self::new(Change::NoFaults, Listing::IfItDiffers)];
            }
            _ => &[],
        };
        let each = actions.chunks(1).filter(|one| one[0].needs_what_if()).take(LISTED_MAX);
        let listing = if is_slow { Listing::IfItDiffersOrDelays } else { Listing::IfItDiffers };
        each.map(|one| Self::new(Undo::what_if(one), listing)).collect()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Listing {
    IfItDiffers,
    /// Show the change if a replay with it gives a different answer or takes a different time. A different quorum, for
    /// example, may only change the time.
    IfItDiffersOrDelays,
    /// Always show the change, because a caller asked for it.
    Always,
}

/// Returns the trials (replays with one change each) to show. Those that change the answer come first, led by the
/// suggestions marked `is_cure`.
pub(super) fn listed<'a>(suggestions: &[Suggestion], trials: &'a [Trial]) -> Vec<&'a Trial> {
    let tried =
        |it: &Suggestion| Some((trials.iter().find(|t| t.change == it.change)?, it.listing));
    let all: Vec<(&Trial, Listing)> = suggestions.iter().filter_map(tried).collect();
    let is_excessive = |trial: &Trial| {
        all.iter().any(|(smaller, _)| {
            smaller.differs
                && smaller.answer == trial.answer
                && smaller.change != trial.change
                && trial.change.contains(&smaller.change)
        })
    };
    let is_repeated = |trial: &Trial| {
        let is_mode = |(other, _): &(&Trial, Listing)| {
            matches!(other.change, Change::Rule(Rule::Strict | Rule::Sloppy))
                && other.answer == trial.answer
        };
        trial.change.undo().is_some_and(|undo| undo.is_only(Knob::QuorumMode))
            && all.iter().any(is_mode)
    };
    let mut shown = all.clone();
    shown.retain(|(trial, _)| !is_repeated(trial));
    shown.retain(|(trial, listing)| match listing {
        Listing::Always => true,
        _ if is_excessive(trial) => false,
        Listing::IfItDiffers => trial.differs,
        Listing::IfItDiffersOrDelays => {
            trial.differs || trial.slower_by.max(trial.faster_by) > SimDuration::ZERO
        }
    });
    let is_cure =
        |trial: &Trial| suggestions.iter().any(|it| it.is_cure && it.change == trial.change);
    shown.order_by_key(|(trial, _)| (!trial.differs, !is_cure(trial)));
    let fits =
        |(place, it): &(usize, (&Trial, Listing))| *place < LISTED_MAX || it.1 == Listing::Always;
    shown.into_iter().enumerate().filter(fits).map(|(_, (trial, _))| trial).collect()
}

/// Returns true if the fact names a rule that prevented a hint, a repair or the replacement of a version.
fn is_prevention(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::Without(Rule::AntiEntropy(_))
            | Fact::HintDropped { fate: HintFate::Refused, .. }
            | Fact::Unmerged { .. }
            | Fact::GraceOver { .. }
    )
}

impl Candidates<'_> {
    /// Returns the anti-entropy setting to try in a what-if replay. If the run had a long outage, the interval is short
    /// enough for anti-entropy to run between the outage and now.
    pub fn anti_entropy(&self) -> Rule {
        let ms = |length: SimDuration| length.as_us() / 1_000;
        let whole = self.run.now.as_us() / 1_000;
        let mut commands = self.run.commands_until(self.end);
        let last = commands.find(|it| it.op.is_none() && !matches!(*it.command, Command::Wait(_)));
        let quiet = last.map_or(whole, |it| ms(self.run.now.since(self.time_of(it.event))));
        let every = match whole < ms(REPAIR_TIME) {
            true => (whole / ROUNDS).max(SHORTEST_ROUND_MS),
            false => {
                let longest = (quiet / ROUNDS).max(whole / ROUNDS_MAX);
                ROUND_LENGTHS_S
                    .map(|it| it * 1_000)
                    .into_iter()
                    .rfind(|it| *it <= longest)
                    .unwrap_or(1_000)
            }
        };
        Rule::AntiEntropy(SimDuration::from_ms(every))
    }

    pub fn suggestions(&self) -> Vec<Suggestion> {
        let causes = self.list.iter().flat_map(|candidate| self.remedies(candidate));
        let mut all: Vec<Suggestion> = Vec::new();
        let others = causes.chain(self.rules()).map(|change| (change, Listing::IfItDiffers));
        let cures = self.list.iter().filter(|it| is_prevention(&it.step.fact));
        let cures = Vec::from_iter(cures.flat_map(|it| self.remedies(it)));
        let first = cures.iter().map(|change| (change.clone(), Listing::IfItDiffers));
        for (change, listing) in first.chain(self.quorums()).chain(others) {
            // DynamoDB always commits on a majority, and has no setting for that.
            if self.policy.topology == Topology::LeaderPerPartition
                && matches!(change, Change::Quorum(..))
            {
                continue;
            }
            if all.len() < TRIED_MAX
                && self.can_make(&change)
                && !self.merges_rivals(&change)
                && all.iter().all(|known| known.change != change)
            {
                let (needs_luck, is_cure) = (self.leaves_gap(&change), cures.contains(&change));
                all.push(Suggestion { change, listing, needs_luck, is_cure });
            }
        }
        all
    }

    /// Returns true if `change` would merge two rival puts. Puts are rivals if only one may succeed: one is conditional, or
    /// they book a seat. Such a change is bad advice, although a replay with it still proves that the unseen put mattered.
    fn merges_rivals(&self, change: &Change) -> bool {
        let Change::ReadFirst { write, other, .. } = *change else { return false };
        [write, other].into_iter().filter_map(|op| self.ledger.get(op)).any(|put| {
            put.condition().is_some() || seat_number(self.run.world.names().key(put.key)).is_some()
        })
    }

    /// Returns true if `change` sets R or W too low. At that value, the stale read's quorum still needn't overlap the
    /// missed write's quorum.
    fn leaves_gap(&self, change: &Change) -> bool {
        let (Change::Quorum(op, count), Some(write), Some(read)) =
            (change, self.missed, self.request())
        else {
            return false;
        };
        let other = self.needed(if *op == read.op { write } else { read });
        !self.policy.has_leaders()
            && other.is_some_and(|other| count.saturating_add(other) <= self.policy.quorum.n)
    }

    /// Returns the request whose reply is being explained. Returns `None` if the user asked "why?" about something other
    /// than a reply.
    pub fn request(&self) -> Option<&OpRecord> {
        let Question::Reply(op) = self.run.question else { return None };
        self.ledger.get(op)
    }

    /// Returns true if a user could make a change in this run.
    pub fn can_make(&self, change: &Change) -> bool {
        match *change {
            Change::Rule(rule) => self.can_set(&rule.applied_to(&self.policy)),
            Change::Quorum(op, count) => {
                self.ledger.get(op).is_none_or(|it| count <= self.n_for(it))
            }
            _ => change.is_possible(&self.policy),
        }
    }

    /// Returns true if the cluster would accept these rules, and could still serve the run's requests.
    pub fn can_set(&self, policy: &Policy) -> bool {
        let is_served = |op: &OpRecord| match op.update() {
            Some(update) => policy.offers_type(update.data_type()),
            None => op.intent.is_none() || policy.checks_conditions(),
        };
        (self.run.world.cluster().data_centers.is_none()
            || policy.conflict_with_data_centers().is_none()
                && policy.quorum.n == self.policy.quorum.n)
            && policy.conflict_with_clients().is_none()
            && self.ledger.iter().all(is_served)
    }

    fn quorums(&self) -> Vec<(Change, Listing)> {
        let write = self.write.and_then(|op| self.ledger.get(op));
        let loses_write = self.missed.is_some()
            || self.has(|fact| matches!(fact, Fact::Unseen { .. }))
            || matches!(self.run.question, Question::LostWrite(_));
        let write = write.filter(|write| loses_write && write.is_acknowledged());
        // Neighboring levels differ in kind, so two of them are worth trying.
        let has_levels = self.run.world.several_centers().is_some();
        let most = if has_levels && self.missed.is_none() { 2 } else { 1 };
        let mut all = Vec::new();
        let mut add = |changes: Vec<Change>, listing| {
            all.extend(changes.into_iter().take(most).map(|change| (change, listing)));
        };
        match self.request() {
            Some(request) if !request.is_acknowledged() => {
                add(self.smaller(request), Listing::IfItDiffers)
            }
            // The check decided, and a condition's W doesn't change the check.
            Some(request) if request.is_write() && self.missed.is_some() => {}
            Some(request) if !loses_write || self.missed.is_some() => {
                let is_plain =
                    !self.has(|fact| !matches!(fact, Fact::Wrote(_) | Fact::Answered { .. }));
                let listing = match is_plain || request.is_write() {
                    _ if self.missed.is_some() => Listing::IfItDiffers,
                    true => Listing::IfItDiffersOrDelays,
                    false => Listing::IfItDiffers,
                };
                if self.has(|fact| matches!(fact, Fact::Distant { .. } | Fact::Waited { .. })) {
                    add(self.smaller(request), Listing::IfItDiffersOrDelays);
                }
                add(self.larger(request), listing);
            }
            _ => {}
        }
        write.into_iter().for_each(|write| add(self.larger(write), Listing::IfItDiffers));
        all
    }

    /// Returns the changes that would prevent what `candidate` (a possible step of the explanation) describes. The list is
    /// empty if a user couldn't make such a change.
    fn remedies(&self, candidate: &Candidate) -> Vec<Change> {
        let is_offered = match &candidate.step.fact {
            Fact::Commanded(command) => match command.area() {
                Area::Clock => return vec![Change::CorrectClocks],
                area => area != Area::InitialData,
            },
            Fact::TooFew { op, .. } => Question::Reply(*op) == self.run.question,
            Fact::OlderTimestamp { .. } => matches!(candidate.tests.first(), Some(Change::Rule(_))),
            Fact::LeaderOut(_) => return candidate.tests.clone(),
            Fact::OverlappingFaults
            | Fact::NoOverlap { .. }
            | Fact::Wrote(_)
            | Fact::Removed(_)
            | Fact::Merging(_)
            | Fact::RepairedStandIn { .. }
            | Fact::Received { .. }
            | Fact::Repaired(_)
            | Fact::Refilled { .. }
            | Fact::Overwritten { .. } => false,
            _ => true,
        };
        let Some(test) = candidate.tests.first().filter(|_| is_offered) else { return Vec::new() };
        test.for_one_node().into_iter().chain([test.clone()]).collect()
    }

    fn rules(&self) -> Vec<Change> {
        let mut rules = Vec::new();
        if self.has(|fact| matches!(fact, Fact::Overwritten { .. })) {
            rules.push(Rule::VectorClocks);
        }
        let is_about_copies = self.missed.is_some()
            || matches!(self.run.question, Question::Missing { .. } | Question::LostWrite(_));
        if is_about_copies
            && !self.depends_on_luck()
            && self.has(|fact| matches!(fact, Fact::Unreached { .. } | Fact::Purged))
        {
            let reread = self.request().filter(|read| self.was_read_before(read));
            rules.extend(reread.map(|_| Rule::BlockingRepair));
            rules.extend([Rule::Strict, self.anti_entropy()]);
        }
        rules.retain(|rule| self.could_switch_on(*rule));
        rules.into_iter().map(Change::Rule).collect()
    }

    /// Returns the changes that raise a request's quorum: to one more answer, and to all N. For a read in a system with
    /// leaders, the change is to ask the leader instead.
    pub fn larger(&self, request: &OpRecord) -> Vec<Change> {
        if self.ignores_quorum(request) {
            return Vec::new();
        }
        if !request.is_write() && self.policy.has_leaders() {
            let Some(Fact::FromFollower { leader }) = self.role_in_read(request) else {
                return Vec::new();
            };
            let is_up = self.outage(leader.into(), self.decided_at(request)).is_none();
            return Vec::from_iter(is_up.then_some(Change::AskLeader(request.op, leader)));
        }
        if self.fallback(request).is_some() {
            return Vec::new();
        }
        let (needed, n) = (self.needed(request).unwrap_or(u8::MAX), self.n_for(request));
        let is_shoppers = visit_of(request.op).is_some();
        // No quorum keeps two shoppers from reading the same cart at once.
        if is_shoppers && matches!(self.run.question, Question::LostUpdate(_)) {
            return Vec::new();
        } else if let Some(levels) = self.other_levels(request, true) {
            return levels;
        } else if is_shoppers && self.missed.is_some() {
            return Vec::from_iter(self.overlapping(request, needed));
        }
        let counts =
            (needed.saturating_add(1)..=n).filter(|count| *count == needed + 1 || *count == n);
        counts.map(|count| Change::Quorum(request.op, count)).collect()
    }

    /// Returns the changes that lower a request's quorum: to one answer fewer, and to a single answer.
    pub fn smaller(&self, request: &OpRecord) -> Vec<Change> {
        if self.ignores_quorum(request) {
            return Vec::new();
        }
        if let Some(levels) = self.other_levels(request, false) {
            return levels;
        }
        let needed = self.needed(request).unwrap_or(0);
        let counts = (1..needed).rev().filter(|count| count + 1 == needed || *count == 1);
        counts.map(|count| Change::Quorum(request.op, count)).collect()
    }

    /// Returns true if another read of the key came between the write being explained and `read`.
    fn was_read_before(&self, read: &OpRecord) -> bool {
        let between =
            self.ledger.before(read.op).filter(|op| self.write.is_none_or(|write| op.op > write));
        between.filter(|op| op.key == read.key).any(|op| !op.is_write())
    }

    /// Returns true if `rule` is off, and this system could switch it on and would use it.
    pub fn could_switch_on(&self, rule: Rule) -> bool {
        let (policy, changed) = (&self.policy, rule.applied_to(&self.policy));
        changed != *policy
            && self.can_set(&changed)
            && !policy.has_leaders()
            && match rule {
                Rule::Strict | Rule::Sloppy => {
                    (self.run.world.hosts().len() > usize::from(policy.quorum.n)
                        || policy.repeats == Repeats::Kept)
                        && (policy.uses_stand_ins() || changed.uses_stand_ins())
                }
                Rule::ReadRepair => policy.read_repair == ReadRepair::None,
                Rule::AntiEntropy(_) => {
                    policy.anti_entropy.is_none() && !self.run.world.is_manual()
                }
                _ => true,
            }
    }
}
