//! Tests the story's facts and the user's actions with forks, and picks the steps of an explanation.

use super::Role;
use super::action::{Action, Undo};
use super::candidates::{Candidate, Relevance};
use super::relevance::Contribution;
use super::search::{overlapping, tried};
use super::settings::Origin;
use super::step::Standing;
use super::{
    Answer, BACKGROUND_MAX, Cargo, Change, Fact, ForkResult, Obstacle, Question, STEPS_MAX, Step,
    Trial,
};
use crate::dynamo::message::{MessageKind, Outcome};
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sort::Sorted;
use crate::time::SimDuration;
use std::rc::Rc;

/// An action counts as slowing a request if a replay without it saves at least 1 / `SAVING` of the request's time.
const SAVING: u64 = 4;

/// The facts and user actions that may have caused the result being explained.
#[derive(Debug)]
pub(super) struct Suspects {
    pub question: Question,
    pub facts: Vec<Candidate>,
    pub actions: Vec<Rc<Action>>,
    /// How long the request in question took, if that is part of the answer.
    pub duration: Option<SimDuration>,
    /// Whether a fork can refute a fact. False if the fork's result depends on the random choices of other simulated
    /// shoppers.
    pub can_refute: bool,
}

/// A step's priority when an explanation has too many steps. Earlier variants are kept first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// The step that says what the request waited for. It ranks highest in an explanation, because other steps may only
    /// explain that wait and make no sense without it.
    Wait,
    Cause,
    Fault,
    ConfirmedGuess,
    Background,
}

/// A user's action that is confirmed as a cause. A fork (a replay without the action) confirmed it.
struct Culprit {
    action: Rc<Action>,
    /// The change that led to a different answer in a replay. `None` if the action only made the request slow.
    proof: Option<Change>,
    fork_result: ForkResult,
}

impl Suspects {
    /// Returns the explanation's steps in time order. Each suspected cause is judged by a replay with one change. If
    /// `trials` lacks such a replay, returns `Err` with the change to try.
    pub fn judge(&self, trials: &[Trial]) -> Result<Vec<Step>, Change> {
        let facts = self.facts.iter().map(|fact| self.test(fact.clone(), trials));
        let mut facts = facts.collect::<Result<Vec<_>, _>>()?;
        let (mut culprits, mut cleared) = (Vec::new(), Vec::new());
        for action in &self.actions {
            let trial = tried(trials, Undo::test(std::slice::from_ref(action)))?;
            match self.culprit(action, trial) {
                Some(culprit) => culprits.push(culprit),
                None => cleared.extend(trial.answer.as_ref().map(|_| Rc::clone(action))),
            }
        }
        let confirmed = || facts.iter().filter(|it| it.step.proof.is_some());
        cleared.retain(|it| it.can_overlap() && !confirmed().any(|fact| fact.tells(it)));
        let mut group = overlapping(cleared, trials)?;
        facts.retain(|it| it.relevance == Relevance::Shown || it.step.proof.is_some());
        // A restore gets its step early, so that the crash and the restart around it can join that.
        for culprit in &culprits {
            if culprit
                .action
                .scripted()
                .is_some_and(|it| matches!(*it.command, Command::Restore(_)))
                && !facts.iter().any(|fact| fact.tells(&culprit.action))
            {
                facts.push(Candidate::of(culprit.step()));
            }
        }
        for culprit in &culprits {
            confirm_teller(&mut facts, &culprit.action, culprit.proof.clone());
        }
        if !group.is_empty() {
            let proof = Undo::test(&group);
            group.iter().for_each(|it| confirm_teller(&mut facts, it, Some(proof.clone())));
            group.order_by_key(|action| action.event);
            let step = step_for(
                &group[group.len() - 1],
                Fact::OverlappingActions(group.clone()),
                Some(proof),
            );
            facts.insert(0, Candidate::of(step));
        }
        Ok(most_telling(facts, culprits, self.question))
    }

    /// Returns `fact`, confirmed or refuted by the replays in `trials`. If the deciding replay hasn't been played yet,
    /// returns `Err` with the change to try.
    fn test(&self, mut fact: Candidate, trials: &[Trial]) -> Result<Candidate, Change> {
        let mut is_refuted = self.can_refute
            && fact.step.fact.contribution() != Contribution::Decision
            && !fact.tests.is_empty();
        for test in fact.tests.clone() {
            let trial = tried(trials, test)?;
            if trial.differs
                && (matches!(trial.answer, Some(Answer::Values(_))) || !self.needs_values(&fact))
            {
                fact.step.confirm(Some(trial.change.clone()));
                return Ok(fact);
            }
            is_refuted &= trial.answer.is_some();
        }
        if is_refuted {
            fact.mark_as_background();
        }
        Ok(fact)
    }

    /// Returns true if `fact` counts as confirmed only when a replay makes the read return other values. A replay that just
    /// makes the read fail is weak evidence, because any read fails once R is too large. It counts only if the original
    /// read missed a write.
    fn needs_values(&self, fact: &Candidate) -> bool {
        let is_missed = |it: &Candidate| {
            matches!(it.step.fact, Fact::Unreached { cargo: Cargo::Copy | Cargo::Tombstone, .. })
        };
        match fact.step.fact {
            Fact::Answered { .. } => true,
            Fact::NoOverlap { .. } => !self.facts.iter().any(is_missed),
            _ => false,
        }
    }

    fn culprit(&self, action: &Rc<Action>, trial: &Trial) -> Option<Culprit> {
        let (action, answer) = (Rc::clone(action), trial.answer.clone()?);
        // Nobody changed a default, so it's news only if another value helps.
        let is_default = action.adjustment().is_some_and(|it| it.origin == Origin::Preset);
        if is_default && matches!(answer, Answer::Outcome(it) if it != Some(Outcome::Ok)) {
            return None;
        }
        if trial.differs {
            let fork_result = match action.scripted().map(|one| &*one.command) {
                Some(Command::Seed(_) | Command::Fill(_)) => ForkResult::Obvious,
                Some(Command::Invoke(Invocation {
                    operation: ClientOp::Put { condition: None, .. },
                    ..
                })) if answer == Answer::Values(Vec::new()) => ForkResult::Obvious,
                _ => ForkResult::Answer(self.question, answer),
            };
            return Some(Culprit { action, proof: Some(trial.change.clone()), fork_result });
        }
        let took = self.duration.filter(|it| trial.faster_by.as_us() * SAVING >= it.as_us())?;
        let fork_result = ForkResult::Sooner(self.question.op()?, took - trial.faster_by);
        Some(Culprit { action, proof: None, fork_result })
    }
}

/// Finds a fact that mentions `action`, and marks that fact as a cause. It prefers a fact that is a cause already.
fn confirm_teller(facts: &mut [Candidate], action: &Action, proof: Option<Change>) {
    let tellers = facts.iter_mut().filter(|it| it.tells(action));
    if let Some(teller) = tellers.min_by_key(|it| it.step.is_background()) {
        teller.step.confirm(proof);
    }
}

impl Culprit {
    fn step(&self) -> Step {
        let fact = Fact::Action(Rc::clone(&self.action), self.fork_result.clone());
        step_for(&self.action, fact, self.proof.clone())
    }

    /// Returns true if the explanation's `step` can mention this culprit's action, so that the action needs no step of its
    /// own.
    fn fits_into(&self, step: &Step) -> bool {
        let is_later_write = step.fact.is_lasting() && self.action.event < step.event;
        self.action.begins(step)
            || self.action.ends(step)
            || is_later_write && self.fork_result == ForkResult::Obvious
    }
}

impl Candidate {
    fn of(step: Step) -> Self {
        Self { step, tests: Vec::new(), relevance: Relevance::Shown }
    }

    fn tells(&self, action: &Action) -> bool {
        action.is_told_by(&self.step.fact, self.step.event, &self.tests)
            || action.begins(&self.step)
    }

    fn rank(&self) -> Rank {
        match (self.relevance, &self.step.fact) {
            (Relevance::Guessed, _) => Rank::ConfirmedGuess,
            (_, fact) if fact.is_wait() => Rank::Wait,
            _ if !self.step.is_background() => Rank::Cause,
            (_, Fact::Acknowledged { .. }) => Rank::Cause,
            (_, Fact::Received { .. }) => Rank::Fault,
            (_, fact) if fact.contribution() != Contribution::Context => Rank::Fault,
            _ => Rank::Background,
        }
    }
}

/// Picks the best facts that fit in an explanation. Then adds a step for each of the `culprits` (confirmed causes) that
/// those facts don't mention.
fn most_telling(
    mut facts: Vec<Candidate>,
    mut culprits: Vec<Culprit>,
    question: Question,
) -> Vec<Step> {
    let has_one_fix = |it: &Candidate| {
        it.step.proof.is_some() && !matches!(it.step.fact, Fact::OverlappingFaults | Fact::Wrote(_))
    };
    if facts.iter().any(has_one_fix) || culprits.iter().any(|it| it.action.role() == Role::Fault) {
        facts.retain(|it| it.step.fact != Fact::OverlappingFaults);
    }
    facts.iter_mut().for_each(|it| it.step.withdraw_unproven_blame());
    let all = Vec::from_iter(facts.iter().map(|it| it.step.clone()));
    facts.retain(|it| !is_filler(&it.step, &all));
    // The question names its own request anyway.
    let is_known =
        |it: &Candidate| matches!(it.step.fact, Fact::Wrote(op) if question == Question::Reply(op));
    let rank = |it: &Candidate| if is_known(it) { Rank::Fault } else { it.rank() };
    facts.order_by_key(rank);
    let telling = facts.partition_point(|it| rank(it) < Rank::Background);
    facts.truncate(STEPS_MAX.min(telling + BACKGROUND_MAX));
    remove_superseded(&mut culprits);
    let is_untold = |facts: &[Candidate], it: &Culprit| {
        !facts.iter().any(|fact| fact.tells(&it.action) || it.fits_into(&fact.step))
    };
    loop {
        let untold = || culprits.iter().filter(|it| is_untold(&facts, it));
        let own_steps = untold().filter(|it| it.action.role() < Role::Work).count();
        let wanted = own_steps + untold().skip(own_steps).take(1).count();
        // How a missed write was acknowledged is the heart of its story, even as background.
        let is_weak =
            |it: &Candidate| it.step.is_background() && it.rank() > Rank::Cause || is_known(it);
        match facts.iter().rposition(is_weak) {
            _ if facts.len() + wanted <= STEPS_MAX => break,
            Some(weakest) => _ = facts.remove(weakest),
            None if facts.len() == STEPS_MAX => {
                let spare =
                    facts.iter().rposition(|it| !matches!(it.step.fact, Fact::Acknowledged { .. }));
                facts.remove(spare.unwrap_or(0));
            }
            None => break,
        }
    }
    for culprit in &culprits {
        let action = &culprit.action;
        if !facts.iter().any(|it| action.is_told_by(&it.step.fact, it.step.event, &it.tests))
            && let Some(host) = facts.iter_mut().find(|it| culprit.fits_into(&it.step))
        {
            host.step.asides.insert(0, Rc::clone(action));
        }
    }
    culprits.retain(|it| is_untold(&facts, it));
    let mut steps = action_steps(culprits, STEPS_MAX - facts.len());
    steps.extend(facts.into_iter().map(|it| it.step));
    steps.order_by_key(|step| {
        (step.event, step.fact.contribution() == Contribution::Decision && step.reason().is_some())
    });
    steps
}

/// Returns true if `step` is only background, and either goes without saying or is implied by another step in `all`.
fn is_filler(step: &Step, all: &[Step]) -> bool {
    let is_implied_by = |other: &Step| match (&step.fact, &other.fact) {
        (Fact::Answered { behind, .. }, _) => behind.is_empty(),
        (Fact::Wrote(op), fact) => !other.is_background() && fact.names_request(*op),
        (Fact::Acknowledged { write, .. }, Fact::Unseen { write: unseen, .. }) => write == unseen,
        (Fact::Unreached { obstacle: Obstacle::Partition, .. }, fact) => fact.is_separation(),
        (Fact::Hinted { targets }, Fact::Received { kind: MessageKind::Handoff, .. }) => {
            targets.iter().all(|node| other.places.contains(&(*node).into()))
        }
        // A lost update doesn't depend on the way that the put took.
        (Fact::Hinted { .. } | Fact::Received { .. }, Fact::Unseen { .. }) => {
            !other.is_background()
        }
        _ => false,
    };
    step.is_background() && all.iter().filter(|other| other.fact != step.fact).any(is_implied_by)
}

/// Drops a setting's starting value from `culprits` if a later change of that setting is a culprit too. The explanation's
/// step about the change already names the starting value.
fn remove_superseded(culprits: &mut Vec<Culprit>) {
    let adjustments = culprits.iter().filter_map(|it| it.action.adjustment());
    let changed: Vec<_> =
        adjustments.filter(|it| it.origin == Origin::Command).map(|it| it.parameter).collect();
    culprits.retain(|it| {
        let adjustment = it.action.adjustment();
        adjustment.is_none_or(|it| it.origin == Origin::Command || !changed.contains(&it.parameter))
    });
}

/// Returns one explanation step for each of the `culprits` (confirmed causes), up to `room` steps. If there are more
/// culprits, the extra ones share a step.
fn action_steps(mut culprits: Vec<Culprit>, room: usize) -> Vec<Step> {
    culprits.order_by_key(|it| it.action.role());
    let mut steps = Vec::new();
    if culprits.len() > room {
        let rest = culprits.split_off(room - 1);
        let proof = rest.iter().find_map(|it| it.proof.clone());
        let actions: Vec<_> = rest.into_iter().map(|it| it.action).collect();
        steps.push(step_for(&actions[0], Fact::Actions(actions.clone()), proof));
    }
    steps.extend(culprits.iter().map(Culprit::step));
    steps
}

fn step_for(action: &Action, fact: Fact, proof: Option<Change>) -> Step {
    let (places, standing) = (action.places.clone(), Standing::Confirmed);
    Step { places, proof, standing, ..Step::new(action.event, action.at, fact) }
}
