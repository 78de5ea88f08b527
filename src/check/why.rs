//! Answers "Why did I get this?" and "What would have changed it?".
//!
//! The trace suggests causes, and forks test them: a cause counts if the run gives another answer
//! without it (Lewis, "Causation", 1973). Two faults that are each enough both fail that test, so an
//! explanation may also keep a few unconfirmed steps, marked as background.

mod alternatives;
mod candidates;
mod change;
mod evidence;
mod fork;
mod missing;
mod obstacle;
mod question;
mod requests;
mod step;
mod versions;

pub use change::{Change, Rule};
pub use evidence::{removed_items, returned_items};
pub use fork::Trial;
pub use question::{Answer, Question};
pub use step::{Cargo, Fact, Obstacle, Step};

use crate::dynamo::ids::{Key, OpId};
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::world::World;
use crate::time::SimTime;
use candidates::{Candidate, Candidates};
use evidence::Evidence;
use fork::Fork;
use std::collections::VecDeque;

pub const STEPS_MAX: usize = 5;
pub const BACKGROUND_MAX: usize = 2;

/// One question about a run. [`Self::advance`] works on it in slices, so the page can keep drawing.
#[derive(Debug)]
pub struct Inquiry {
    evidence: Evidence,
    /// The write that the explanation is mostly about.
    write: Option<OpId>,
    /// Causes still to test, the most telling first.
    candidates: VecDeque<Candidate>,
    steps: Vec<Step>,
    alternatives: Vec<Change>,
    trials: Vec<Trial>,
    running: Option<Fork>,
}

impl Inquiry {
    /// Asks about the run up to its cursor. Returns `None` if the subject doesn't exist at `now`.
    pub fn new(history: &History, now: SimTime, question: Question) -> Option<Self> {
        let evidence = Evidence::new(history, now, question)?;
        let candidates = Candidates::find(history, &evidence)?;
        Some(Self {
            alternatives: candidates.alternatives(),
            write: candidates.write,
            candidates: candidates.list.into(),
            evidence,
            steps: Vec::new(),
            trials: Vec::new(),
            running: None,
        })
    }

    /// Asks, and works until the explanation is complete.
    pub fn explain(history: &History, now: SimTime, question: Question) -> Option<Self> {
        let mut inquiry = Self::new(history, now, question)?;
        while inquiry.steps().is_none() {
            inquiry.advance(history, u32::MAX);
        }
        Some(inquiry)
    }

    pub fn question(&self) -> Question {
        self.evidence.question
    }

    pub fn answer(&self) -> &Answer {
        &self.evidence.answer
    }

    pub fn key(&self) -> Option<Key> {
        self.evidence.key
    }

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

    pub fn ledger(&self) -> &Ledger {
        &self.evidence.ledger
    }

    /// Returns the explanation in the order of time, once it's complete.
    pub fn steps(&self) -> Option<&[Step]> {
        self.candidates.is_empty().then_some(&self.steps)
    }

    /// Returns the obvious changes, each with its result once it has been tried. When all have,
    /// those that change the answer come first.
    pub fn alternatives(&self) -> impl Iterator<Item = (&Change, Option<&Trial>)> {
        self.alternatives.iter().map(|change| (change, self.trial(change)))
    }

    pub fn trial(&self, change: &Change) -> Option<&Trial> {
        self.trials.iter().find(|trial| trial.change == *change)
    }

    pub fn is_done(&self) -> bool {
        self.steps().is_some() && self.alternatives().all(|(_, trial)| trial.is_some())
    }

    /// Adds a change to the alternatives.
    pub fn suggest(&mut self, change: Change) {
        self.alternatives.push(change);
    }

    /// Runs one fork for at most `steps` steps of the simulator. `history` must still be on the
    /// branch that was asked about; its cursor may have moved.
    pub fn advance(&mut self, history: &History, steps: u32) {
        if self.running.is_none() {
            let next = self.next_test().or_else(|| {
                Some(self.alternatives().find(|(_, trial)| trial.is_none())?.0.clone())
            });
            self.running = next.map(|change| Fork::new(history, &self.evidence, change));
        }
        let Some(fork) = &mut self.running else { return };
        if let Some(trial) = fork.advance(history, &self.evidence, steps) {
            self.trials.push(trial);
            self.running = None;
            self.next_test();
            if self.is_done() {
                let trials = &self.trials;
                let is_futile =
                    |it: &Change| trials.iter().any(|trial| trial.change == *it && !trial.differs);
                self.alternatives.sort_by_key(is_futile);
            }
        }
    }

    /// Decides the candidates whose tests have run, and returns the next test to run.
    fn next_test(&mut self) -> Option<Change> {
        while let Some(candidate) = self.candidates.front().filter(|_| self.steps.len() < STEPS_MAX)
        {
            if candidate.step.fact == Fact::OverlappingFaults {
                if self.steps.iter().any(|step| step.proof.is_some()) {
                    break;
                }
                if !self.alternatives.contains(&Change::NoFaults) {
                    self.alternatives.push(Change::NoFaults);
                }
            }
            let is_open = |test: &&Change| self.trial(test).is_none_or(|trial| trial.differs);
            let proof = candidate.tests.iter().find(is_open).cloned();
            if proof.as_ref().is_some_and(|test| self.trial(test).is_none()) {
                return proof;
            }
            let candidate = self.candidates.pop_front()?;
            let background = self.steps.iter().filter(|step| step.proof.is_none()).count();
            if proof.is_some() || (candidate.is_essential && background < BACKGROUND_MAX) {
                self.steps.push(Step { proof, ..candidate.step });
            }
        }
        self.candidates.clear();
        self.steps.sort_by_key(|step| step.event);
        None
    }
}
