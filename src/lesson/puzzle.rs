//! Judges puzzles by their expectations, so any sequence of allowed moves that meets them counts.

use super::run::LessonRun;
use super::{Lesson, Puzzle};
use crate::dynamo::crdt::Update;
use crate::dynamo::policy::{Knob, Policy};
use crate::dynamo::value::Value;
use crate::scenario::Claims;
use crate::scenario::format::{Amount, Bounds, MoveWord};
use crate::scenario::{Script, ScriptMoment};
use crate::sim::command::{Area, ClientOp, Command};
use crate::sim::flight::Handling;
use crate::sim::traffic::LatencyGoal;

/// The result of judging a puzzle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgment {
    pub is_solved: bool,
    /// The expectations that still fail.
    pub still: Vec<Missing>,
}

/// An unmet expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Missing {
    /// The checker's message about why the expectation fails.
    pub found: String,
    /// The author's feedback, if any.
    pub told: Option<String>,
    /// The expectation's index in the puzzle's list.
    pub(crate) index: usize,
    /// True if the `told` field holds feedback on a specific mistake in this attempt.
    pub(crate) is_mistake: bool,
}

/// A mistake that a learner may make in a puzzle: how to recognize it, and the feedback on why it fails.
#[derive(Clone, Debug)]
pub(super) struct Mistake {
    pub signs: Claims,
    pub say: super::Text,
}

/// A setting that a puzzle can offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rule {
    N,
    R,
    W,
    Knob(Knob),
}

impl Rule {
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        [Self::N, Self::R, Self::W].into_iter().chain(Knob::ALL.iter().copied().map(Self::Knob))
    }

    /// Returns the setting that the user changed to get from `before` to `after`. N is checked first, because changing
    /// it can lower R and W too.
    pub(crate) fn changed(before: &Policy, after: &Policy) -> Option<Self> {
        Self::all().find(|rule| match rule {
            Self::N => before.quorum.n != after.quorum.n,
            Self::R => before.quorum.r != after.quorum.r,
            Self::W => before.quorum.w != after.quorum.w,
            Self::Knob(knob) => knob.value(before) != knob.value(after),
        })
    }

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::N => "n",
            Self::R => "r",
            Self::W => "w",
            Self::Knob(knob) => knob.name(),
        }
    }
}

/// One test of a puzzle: steps that are played after the learner's moves, and that a solution must survive.
#[derive(Debug)]
pub(crate) struct TestCase {
    /// The test's index among the puzzle's expectations.
    pub index: usize,
    pub title: Option<String>,
    pub script: Script,
}

/// The iteration limit for the loops that play a puzzle attempt to its end.
const LOOKS_MAX: u32 = 50_000;

impl Puzzle {
    /// Judges the current state. The result is only final once the cluster is idle; see [`Self::foresee`].
    pub fn judge(&self, moment: &ScriptMoment<'_>) -> Judgment {
        let findings = moment.findings(&self.expect);
        let has_names = findings.len() == self.names.len();
        let failed = findings.into_iter().enumerate().filter(|(_, finding)| !finding.held);
        let mut still: Vec<Missing> = failed
            .map(|(at, finding)| Missing {
                index: at,
                is_mistake: false,
                found: match self.names.get(at).filter(|_| has_names) {
                    Some(name) => format!("{name}: {}", finding.found),
                    None => finding.found,
                },
                told: self.not_yet.get(at).map(|sentence| sentence.fill(moment)),
            })
            .collect();
        let was_made = |it: &&Mistake| moment.findings(&it.signs).iter().all(|sign| sign.held);
        if let Some(first) = still.first_mut()
            && let Some(mistake) = self.mistakes.iter().find(was_made)
        {
            first.told = Some(mistake.say.fill(moment));
            first.is_mistake = true;
        }
        Judgment { is_solved: still.is_empty(), still }
    }

    /// Predicts the result if the learner stops now, by advancing a copy of the run until it's idle and
    /// judging it.
    pub fn foresee(&self, lesson: &Lesson, moment: &ScriptMoment<'_>) -> Judgment {
        let LessonRun { mut history, mut at, operations } = LessonRun::aside(moment);
        for _ in 0..LOOKS_MAX {
            if history.world().is_quiet() || !history.step() {
                break;
            }
        }
        at = at.max(history.world().now());
        self.judge(&lesson.moment(&history, at, &operations))
    }

    pub(crate) fn has_tests(&self) -> bool {
        !self.expect.trial_scripts(0).is_empty()
    }

    /// Returns the puzzle's tests. [`Self::judge`] plays each test's steps in a copy of the run at `moment`.
    pub(crate) fn test_cases(&self, moment: &ScriptMoment<'_>) -> Vec<TestCase> {
        let scripts = self.expect.trial_scripts(moment.operations().len()).into_iter().enumerate();
        let title = |at: usize| self.tests.get(at).map(|title| title.fill(moment));
        scripts.map(|(at, (index, script))| TestCase { index, title: title(at), script }).collect()
    }

    /// Returns the first latency limit in the puzzle's tests.
    pub(crate) fn latency_goal(&self) -> Option<LatencyGoal> {
        let mut limits = self.expect.tried_visits().flat_map(|it| {
            [
                (it.put_ms, false, false),
                (it.put_p99_ms, false, true),
                (it.get_ms, true, false),
                (it.get_p99_ms, true, true),
            ]
        });
        limits.find_map(|(limit, is_get, is_tail)| match limit? {
            Amount::Within(Bounds { at_most, .. }) => {
                Some(LatencyGoal { is_get, is_tail, most_ms: at_most? })
            }
            Amount::Exactly(_) => None,
        })
    }

    /// Returns true if the command is an allowed move.
    pub fn allows(&self, command: &Command) -> bool {
        move_of(command).is_some_and(|word| self.allow.contains(&word))
    }
}

impl Lesson {
    /// Returns the puzzle's run before the first move.
    pub fn board(&self, puzzle: &Puzzle) -> LessonRun {
        let mut run = self.beginning();
        run.play(self, &puzzle.board);
        run
    }

    /// Plays `script` from the puzzle's starting position, and checks whether the puzzle is solved at any idle moment.
    pub(super) fn solves(&self, puzzle: &Puzzle, script: &Script) -> Judgment {
        let LessonRun { mut history, at, operations } = self.board(puzzle);
        let mut performance = self.perform(script, &mut history, at, &operations);
        let mut judgment = Judgment { is_solved: false, still: Vec::new() };
        for _ in 0..LOOKS_MAX {
            let Some(next) = performance.next_at(&history) else { break };
            performance.go_on(&mut history, next);
            if history.world().is_quiet() {
                let at = performance.now().max(next);
                let moment = self.moment(&history, at, performance.operations());
                judgment = puzzle.judge(&moment);
            }
            if judgment.is_solved || performance.is_over() {
                break;
            }
        }
        judgment
    }
}

/// Returns the kind of puzzle move that the command is, or `None` if only scripts can give it.
pub(crate) fn move_of(command: &Command) -> Option<MoveWord> {
    Some(match command {
        Command::Invoke(invocation) => match &invocation.operation {
            ClientOp::Get { .. } => MoveWord::Get,
            ClientOp::Put { value: Value::Tombstone, .. } => MoveWord::Delete,
            ClientOp::Put { .. } => MoveWord::Put,
            ClientOp::Merge(_) => MoveWord::Merge,
            ClientOp::Update(Update::Add(_)) => MoveWord::Add,
            ClientOp::Update(Update::Remove(_)) => MoveWord::Remove,
            ClientOp::Update(Update::Increment(_)) => MoveWord::Increment,
        },
        Command::Crash(_) => MoveWord::Crash,
        Command::Restart(_) => MoveWord::Restart,
        Command::Wipe(..) => MoveWord::Wipe,
        Command::Restore(_) => MoveWord::Restore,
        Command::Pause(_) => MoveWord::Pause,
        Command::Resume(_) => MoveWord::Resume,
        Command::Partition(_) | Command::Cut(..) => MoveWord::Partition,
        Command::Heal | Command::HealEnds(_) => MoveWord::Heal,
        Command::Link(_) | Command::ClearLink(..) | Command::Lag(..) => MoveWord::Link,
        Command::Network(_) => MoveWord::Network,
        Command::Suspect(..) => MoveWord::Suspect,
        Command::Trust(..) => MoveWord::Trust,
        Command::Join(_) => MoveWord::Join,
        Command::Leave(_) => MoveWord::Leave,
        Command::Replace(..) => MoveWord::Replace,
        Command::Set(_) => MoveWord::Set,
        Command::Capacity(..) => MoveWord::Capacity,
        Command::Deliver(_) => MoveWord::Deliver,
        Command::Drop(_) => MoveWord::Drop,
        Command::HoldAll => MoveWord::Hold,
        Command::ReleaseAll => MoveWord::Release,
        Command::Handle(_, handling) => match handling {
            Handling::Hold => MoveWord::Hold,
            Handling::Release => MoveWord::Release,
            Handling::Duplicate => MoveWord::Duplicate,
            Handling::Delay(_) => MoveWord::Delay,
        },
        Command::HandOff(..) => MoveWord::Handoff,
        Command::Promote(..) => MoveWord::Promote,
        Command::Follow(..) => MoveWord::Follow,
        Command::AntiEntropy(..) => MoveWord::AntiEntropy,
        // Cassandra runs a cleanup as a kind of compaction.
        Command::Compact(_) | Command::Cleanup(_) => MoveWord::Compact,
        _ if command.area() == Area::Clock => MoveWord::Skew,
        // A puzzle allows only the moves above. A learner's **Kill** is a plain crash, so a solution with `kill` couldn't
        // be played.
        _ => return None,
    })
}
