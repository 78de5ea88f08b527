//! Compiled scenarios, with names resolved and defaults filled in.

use super::Edition;
use super::compile::SoFar;
use super::error::Problem;
use super::expect::{Expected, OpIndex, Subject, Trial, Watched};
use super::format;
use super::format::TeacherLine;
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Policy;
use crate::sim::command::{Command, Invocation, Restoration};
use crate::sim::setup::Setup;
use crate::stage_view::StageView;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// A validated scenario, ready to run.
#[derive(Clone, Debug)]
pub struct Scenario {
    /// The file without its script.
    pub(super) head: format::File,
    /// Each operation's name, in script order. Unnamed operations have an empty string.
    pub(super) op_names: Vec<String>,
    pub(super) setup: Setup,
    pub(super) steps: Vec<PlannedStep>,
    /// The compiler's state after the last step, so that more steps can be appended.
    pub(super) so_far: Rc<SoFar>,
    /// The expectations that are tracked over the whole run.
    pub(super) watched: Vec<Rc<Watched>>,
    pub(super) warnings: Vec<Problem>,
    /// The script's `story` step, which holds the user's saved steps, and a flag. The flag is true if the setup and the
    /// script haven't changed since that step was saved.
    pub(super) story: Option<(Rc<format::Story>, bool)>,
    /// Whether the title, the description and the caption came from a scenario with a script, and so describe its steps.
    pub(super) has_words_of_script: bool,
}

impl Scenario {
    pub fn title(&self) -> &str {
        self.head.title.as_deref().unwrap_or_default()
    }

    pub fn about(&self) -> &str {
        self.head.about.as_deref().unwrap_or_default()
    }

    /// Lists the commands that the script will issue, as far as they're known without playing it.
    pub(crate) fn commands(&self) -> Vec<Command> {
        Script { steps: self.steps.as_slice().into(), begun: 0 }.commands()
    }

    /// Returns the view that the file asks for.
    pub(crate) fn view(&self) -> Option<StageView> {
        self.head.view
    }

    pub(crate) fn caption(&self) -> Option<&str> {
        self.head.caption.as_deref()
    }

    /// Gives the scenario the view and the caption of its figure, where they're given.
    pub(crate) fn set_figure(&mut self, view: Option<StageView>, caption: Option<String>) {
        self.head.view = view.or(self.head.view);
        self.head.caption = caption.or(self.head.caption.take());
    }

    pub(crate) fn lines(&self) -> &[TeacherLine] {
        self.head.lines.as_deref().unwrap_or_default()
    }

    /// Returns true if the teacher's lines have an `Answer:` that was stored in an earlier edition.
    pub(crate) fn has_earlier_answers(&self) -> bool {
        self.head.edition != Some(Edition::CURRENT)
            && self.lines().iter().any(TeacherLine::is_answer)
    }

    /// Replaces the teacher's lines with some of the current edition. The last `View:` among them picks the run's view.
    pub(crate) fn set_lines(&mut self, lines: Vec<TeacherLine>) {
        if let Some(view) = lines.iter().rev().find_map(TeacherLine::view) {
            self.head.view = Some(view);
        }
        self.head.edition = lines.iter().any(TeacherLine::is_answer).then_some(Edition::CURRENT);
        self.head.lines = if lines.is_empty() { None } else { Some(lines) };
    }

    /// Returns the cluster, network and seed, without the script.
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// Replaces the random seed.
    #[must_use]
    pub fn with_seed(mut self, seed: u64) -> Self {
        self.head.seed = Some(seed);
        self.setup.seed = seed;
        self
    }

    /// Replaces the scenario's warnings. Used for a scenario that was generated from a list of steps in text form.
    pub(crate) fn with_warnings(self, warnings: Vec<Problem>) -> Self {
        Self { warnings, ..self }
    }

    /// Returns the warnings found while compiling.
    pub fn warnings(&self) -> &[Problem] {
        &self.warnings
    }
}

/// Compiled steps to play on an existing run.
#[derive(Clone, Debug, Default)]
pub struct Script {
    pub(super) steps: Rc<[PlannedStep]>,
    /// The number of operations that the file starts before these steps.
    pub(super) begun: usize,
}

impl Script {
    /// Returns true if the script has a command that comes right after a fixed-length wait.
    pub(crate) fn has_timed_move(&self) -> bool {
        self.steps.windows(2).any(|pair| {
            let waits = matches!(pair[0].task, Task::Advance(_))
                || matches!(pair[1].when, When::After(wait) if wait.as_us() > 0);
            waits && matches!(pair[1].task, Task::Command(_) | Task::Invoke { .. })
        })
    }

    /// Lists the commands that the steps will issue, as far as they are known before the run.
    pub(crate) fn commands(&self) -> Vec<Command> {
        let command = |step: &PlannedStep| match &step.task {
            Task::Command(command) => Some(command.clone()),
            Task::Invoke { invocation, .. } => Some(Command::Invoke(Invocation::clone(invocation))),
            Task::Set { policy, .. } => Some(Command::Set(policy.clone())),
            _ => None,
        };
        self.steps.iter().filter_map(command).collect()
    }
    pub fn is_empty(&self) -> bool {
        self.steps.is_empty()
    }

    /// Returns the index of the last step. In a lesson, that's the wait that the compiler appends for the `play` field.
    pub fn last(&self) -> Option<usize> {
        self.steps.len().checked_sub(1)
    }
}

/// Compiled expectations that must all hold.
#[derive(Clone, Debug)]
pub struct Claims(pub(super) Vec<Expected>);

impl Claims {
    fn trials(&self) -> impl Iterator<Item = (usize, &Trial)> {
        self.0.iter().enumerate().filter_map(|(at, form)| match form {
            Expected::Trial(trial) => Some((at, trial)),
            _ => None,
        })
    }

    /// Returns each trial's index and steps. A trial plays extra steps on a copy of the run. `begun` is the number of
    /// operations that the scenario file has started.
    pub(crate) fn trial_scripts(&self, begun: usize) -> Vec<(usize, Script)> {
        self.trials()
            .map(|(at, it)| (at, Script { steps: it.steps.as_slice().into(), begun }))
            .collect()
    }

    /// Returns the expected counts of shoppers' visits from each `traffic` expectation inside a trial. A trial plays extra
    /// steps on a copy of the run.
    pub(crate) fn tried_visits(&self) -> impl Iterator<Item = &format::VisitCounts> {
        self.trials().flat_map(|(_, trial)| &trial.expect.forms).filter_map(|form| match form {
            Expected::Traffic(counts) => Some(&**counts),
            _ => None,
        })
    }

    /// Returns the request and the fact that these expectations check. Returns `None` unless they check just one thing: a
    /// request's outcome, or the nodes that store its write.
    pub(crate) fn sole_fact(&self) -> Option<(OpIndex, format::FactWord)> {
        match self.0[..] {
            [Expected::Operation { op: Subject::Scripted(op), .. }] => {
                Some((op, format::FactWord::Outcome))
            }
            [Expected::Stored { op: Subject::Scripted(op), .. }] => {
                Some((op, format::FactWord::Holders))
            }
            _ => None,
        }
    }
}

/// When a step happens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum When {
    At(SimTime),
    After(SimDuration),
}

/// A compiled step.
#[derive(Clone, Debug)]
pub(super) struct PlannedStep {
    pub when: When,
    pub task: Task,
}

/// The source of a write's context.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ContextSource {
    /// The command already contains the context.
    Command,
    /// The context that this operation returns at run time.
    Operation(OpIndex),
}

/// A subset of an operation's messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Traffic {
    /// Requests and their replies.
    Request,
    /// Read repairs and their acknowledgments.
    Repair,
}

/// A step's action: a simulator command, or a script-only action such as a wait or a check.
#[derive(Clone, Debug)]
pub(super) enum Task {
    Command(Command),
    Invoke {
        invocation: Box<Invocation>,
        context: ContextSource,
    },
    /// Applies changes on top of the policy in effect at run time.
    Set {
        /// The rules that change.
        rules: Box<format::Cluster>,
        /// The fallback policy, computed at compile time. It's used if `rules` conflict with the run's policy.
        policy: Box<Policy>,
    },
    /// Restores the nodes' disks as they were at `as_of`. The old contents are looked up at run time.
    Restore {
        nodes: Vec<NodeId>,
        as_of: SimTime,
        key: Option<Rc<str>>,
    },
    Advance(SimDuration),
    UntilIdle,
    UntilOp(OpIndex),
    UntilTime(SimTime),
    UntilConverged {
        key: Rc<str>,
        within: SimDuration,
    },
    UntilHolds(Rc<Expected>),
    Expect {
        claim: Box<Expected>,
        /// The original expectation, for reports. `None` for a step that isn't an `expect`.
        written: Option<Box<format::Expect>>,
    },
    Deliver {
        op: OpIndex,
        to: Vec<NodeId>,
        with_reply: bool,
        traffic: Traffic,
    },
    Reply {
        op: OpIndex,
        from: Vec<NodeId>,
    },
    DropRequests {
        op: OpIndex,
        to: Vec<NodeId>,
        traffic: Traffic,
    },
    DropAnswers {
        op: OpIndex,
        from: Vec<NodeId>,
        traffic: Traffic,
    },
    TimeOut(OpIndex),
    Finish {
        op: OpIndex,
        repairs: Option<Vec<NodeId>>,
        reaps: Option<bool>,
        nothing: bool,
    },
}

impl Task {
    /// Converts the task to a plain simulator command. Returns `None` for a task that only a script can hold, such as a
    /// wait or a check.
    pub fn into_command(self) -> Option<Command> {
        Some(match self {
            Self::Command(command) => command,
            Self::Invoke { invocation, context: ContextSource::Command } => {
                Command::Invoke(*invocation)
            }
            Self::Set { policy, .. } => Command::Set(policy),
            // Playing reads the disks.
            Self::Restore { nodes, as_of, key } => {
                let disks = nodes.into_iter().map(|node| (node, None)).collect();
                Command::Restore(Restoration { disks, as_of, key })
            }
            _ => return None,
        })
    }
}
