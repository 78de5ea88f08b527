//! Answers "Why did I get this?" and "What would have changed it?".
//!
//! The trace tells the story (`candidates`), and the run supplies every action that could be behind it
//! (`search`). Forks rank both (`ranking`): something is a cause if the run gives another answer without
//! it (Lewis, "Causation", 1973). Two faults that are each enough both fail that test, so faults are also
//! undone together.

mod action;
mod aftermath;
mod alternatives;
mod candidates;
mod cells;
mod change;
mod conflicts;
mod data_centers;
mod decisions;
mod details;
mod draws;
mod evidence;
mod expectations;
mod fact;
mod failures;
mod fork;
mod hints;
mod joins;
mod leaders;
mod merging;
mod missing;
mod obstacle;
mod onset;
mod overwrites;
mod placement;
mod question;
mod queues;
mod ranking;
mod relevance;
mod requests;
mod search;
mod setting;
mod settings;
mod shoppers;
mod step;
mod versions;
mod waits;

pub(crate) use crate::sim::command::Role;
pub(crate) use action::ActionKind;
pub use action::{Action, Undo};
pub use change::{Change, Rule};
pub use details::{Cargo, Deciding, ForkResult, Obstacle, QueueEffect, Wait};
pub(crate) use evidence::{
    Precomputed, Scripted, has_received, key_of, removed_items, returned_items,
};
pub use fact::Fact;
pub use fork::Trial;
pub use merging::MergingFact;
pub use question::{Answer, Question};
pub use setting::Setting;
pub(crate) use settings::{Adjustment, Origin, Parameter, nearest_preset};
pub(crate) use step::Counted;
pub use step::Step;

use crate::dynamo::ids::{Key, OpId};
use crate::dynamo::version::Record;
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};
use alternatives::{Listing, Suggestion};
use candidates::Candidates;
use evidence::Evidence;
use fork::Fork;
use ranking::Suspects;

/// The most steps in an explanation.
pub(crate) const STEPS_MAX: usize = 5;
/// The most background steps in an explanation. A background step is neither a cause nor a fault.
pub(crate) const BACKGROUND_MAX: usize = 2;

/// One question about a run, and its explanation. Call [`Self::explain`], then print the result or read its
/// [`Self::steps`].
///
/// For [`Self::alternatives`] too, call [`Self::advance`] until [`Self::is_done`]. It works in slices, so the page
/// can keep drawing.
#[derive(Debug)]
pub struct Inquiry {
    evidence: Evidence,
    /// The write that the explanation is mostly about.
    write: Option<OpId>,
    setting: Option<Setting>,
    /// A slow request whose delay this explanation leaves out. `second_question` asks about it.
    untold_delay: Option<OpId>,
    suspects: Suspects,
    /// The explanation's steps. `None` until every suspected cause has been tested.
    steps: Option<Vec<Step>>,
    suggestions: Vec<Suggestion>,
    trials: Vec<Trial>,
    running: Option<Fork>,
}

impl Inquiry {
    /// Starts explaining `question` about the run up to its cursor. Returns `None` if the question's subject doesn't exist
    /// at `now`.
    pub fn new(history: &History, now: SimTime, question: Question) -> Option<Self> {
        Self::knowing(history, now, question, Precomputed::default())
    }

    /// Works like [`Self::new`], but takes what is `known` instead of working it out from the run.
    pub(crate) fn knowing(
        history: &History,
        now: SimTime,
        question: Question,
        known: Precomputed<'_>,
    ) -> Option<Self> {
        let evidence = Evidence::new(history, now, question, known)?;
        let mut candidates = Candidates::find(history, &evidence)?;
        Some(Self {
            suggestions: candidates.suggestions(),
            setting: candidates.setting(),
            write: candidates.write,
            untold_delay: candidates.untold_delay(),
            suspects: candidates.into_suspects(),
            evidence,
            steps: None,
            trials: Vec::new(),
            running: None,
        })
    }

    /// Returns the complete explanation for `question`. Runs all the forks (replays with one change) that it needs.
    pub fn explain(history: &History, now: SimTime, question: Question) -> Option<Self> {
        let mut inquiry = Self::new(history, now, question)?;
        while inquiry.judge().is_some() {
            inquiry.advance(history, u32::MAX);
        }
        Some(inquiry)
    }

    /// Turns every fact that the trace suggests into a step of the explanation, without testing any in a replay.
    #[cfg(test)]
    pub(crate) fn unranked(mut self) -> Self {
        self.steps = Some(self.suspects.facts.iter().map(|it| it.step.clone()).collect());
        self
    }

    /// Returns the question being explained, which may differ from the one asked. Asking about a merge's reply gives a
    /// [`Question::Merge`] if the merge brought items back. Asking about a request's delay gives the [`Question::Reply`]
    /// for that request.
    pub fn question(&self) -> Question {
        self.evidence.question
    }

    /// Returns the result that is being explained.
    pub fn answer(&self) -> &Answer {
        &self.evidence.answer
    }

    pub fn key(&self) -> Option<Key> {
        self.evidence.key
    }

    /// Returns the write that the explanation is mostly about.
    pub fn write(&self) -> Option<OpId> {
        self.write
    }

    /// Returns the world at the moment of the question.
    pub fn world(&self) -> &World {
        &self.evidence.world
    }

    /// Returns when the reply came, or else when the question was asked.
    pub fn answered_at(&self) -> SimTime {
        let Question::Reply(op) = self.question() else { return self.evidence.now };
        self.ledger().get(op).and_then(|request| request.completed_at).unwrap_or(self.evidence.now)
    }

    pub(crate) fn ledger(&self) -> &Ledger {
        &self.evidence.ledger
    }

    /// Returns the key's replicas and their faults, once the explanation is complete. It leaves out the faults that a
    /// step already mentions.
    pub fn setting(&self) -> Option<Setting> {
        Some(self.setting.as_ref()?.besides(self.steps()?))
    }

    /// Returns the explanation in the order of time, once it's complete.
    pub fn steps(&self) -> Option<&[Step]> {
        self.steps.as_deref()
    }

    /// Returns each change worth showing, paired with the result of replaying it. Yields nothing until all have been tried.
    /// Changes that lead to a different answer come first.
    pub fn alternatives(&self) -> impl Iterator<Item = (&Change, Option<&Trial>)> {
        let suggestions = if self.is_done() { &self.suggestions[..] } else { &[] };
        let listed = alternatives::listed(suggestions, &self.trials);
        listed.into_iter().map(|trial| (&trial.change, Some(trial)))
    }

    /// Returns the result of replaying the run with `change`, if that has been tried.
    pub fn trial(&self, change: &Change) -> Option<&Trial> {
        self.trials.iter().find(|trial| trial.change == *change)
    }

    /// Returns true once the explanation's steps are complete and every suggested alternative has been tried.
    pub fn is_done(&self) -> bool {
        self.steps.is_some() && self.untried_suggestion().is_none()
    }

    /// Adds `change` to the alternatives that the explanation offers to replay.
    pub fn suggest(&mut self, change: Change) {
        self.suggestions.push(Suggestion::new(change, Listing::Always));
    }

    /// Advances the explanation by running one fork for at most `steps` simulator steps. `history` must still be on the
    /// branch that was asked about; its cursor may have moved.
    pub fn advance(&mut self, history: &History, steps: u32) {
        if self.running.is_none() {
            let next = self.judge().or_else(|| self.untried_suggestion().cloned());
            self.running = next.map(|change| Fork::new(history, &self.evidence, change));
        }
        let fork = self.running.as_mut();
        if let Some(trial) = fork.and_then(|fork| fork.advance(history, &self.evidence, steps)) {
            self.trials.push(trial);
            self.running = None;
            self.judge();
        }
    }

    /// Completes the explanation if its forks (replays with one change) have shown enough. Otherwise returns the change to
    /// try next.
    fn judge(&mut self) -> Option<Change> {
        if self.steps.is_none() {
            let steps = match self.suspects.judge(&self.trials) {
                Ok(steps) => steps,
                Err(next) => return Some(next),
            };
            let is_slow = self.suspects.duration.is_some();
            self.suggestions
                .splice(..0, steps.iter().flat_map(|step| Suggestion::to_undo(step, is_slow)));
            self.steps = Some(steps);
        }
        None
    }

    /// Returns a follow-up question that asks why the request was slow. Returns `None` unless this explanation leaves out a
    /// delay.
    pub(crate) fn second_question(&self) -> Option<Question> {
        self.untold_delay.map(Question::Delay)
    }

    /// Returns the copy that the question is about: the one that was read, or the one that the node holds.
    pub(crate) fn copy(&self) -> Option<&Record> {
        match self.question() {
            Question::Copy { node, key } => Some(question::held_copy(self.world(), node, key)?),
            other => self.ledger().get(other.op()?)?.record.as_deref(),
        }
    }

    /// Returns true if a step of the explanation mentions a partition between the coordinators of these two writes.
    pub(crate) fn were_separated(&self, writes: [OpId; 2]) -> bool {
        let [Some(one), Some(other)] = writes.map(|op| self.ledger().get(op)?.coordinator) else {
            return false;
        };
        let mut cuts = self.steps().into_iter().flatten().filter(|it| it.fact.is_separation());
        // `add_separation` adds its places in pairs.
        cuts.any(|step| {
            step.moments.chunks(2).any(|pair| {
                one != other && pair.iter().all(|it| it.0 == one.into() || it.0 == other.into())
            })
        })
    }

    pub(crate) fn is_about_delay(&self) -> bool {
        self.evidence.is_about_delay
    }

    /// Returns how long the request being explained took, if the explanation also covers its delay.
    pub(crate) fn long_duration(&self) -> Option<SimDuration> {
        self.suspects.duration
    }

    /// Returns true if a change can fix a stale read only by luck, because even with the change the read and write quorums
    /// needn't overlap.
    pub(crate) fn needs_luck(&self, change: &Change) -> bool {
        self.suggestions.iter().any(|it| it.change == *change && it.needs_luck)
    }

    fn untried_suggestion(&self) -> Option<&Change> {
        self.suggestions.iter().map(|it| &it.change).find(|change| self.trial(change).is_none())
    }
}
