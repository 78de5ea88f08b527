//! Gives another system a run's commands at their own times, so that both can be shown on one clock.

use super::{Incompatibility, Translator};
use crate::dynamo::ids::OpId;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::story::{PlayedStep, RecordedStep, Recorder, StepId};
use crate::time::SimTime;
use std::collections::BTreeMap;

/// A step that the other system skips or does differently.
#[derive(Clone, Debug)]
pub(crate) struct Remark {
    /// The step that is skipped or done differently. `None` if the remark is about the run's initial settings.
    pub step: Option<RecordedStep>,
    pub incompatibility: Incompatibility,
}

#[derive(Debug)]
pub(crate) struct CommandFeed {
    recorder: Recorder,
    translator: Translator,
    /// The number of commands translated so far.
    done: usize,
    /// Maps a request's ID in the original run to its ID in the replay on another system. Has only the requests that occur
    /// in both.
    pub ops: BTreeMap<OpId, OpId>,
    pub remarks: Vec<Remark>,
}

impl CommandFeed {
    /// Creates a feed that translates a run's commands from its preset `own` to the preset `other`. `incompatibilities`
    /// come from [`super::Rules::start`].
    pub fn new([own, other]: [&'static str; 2], incompatibilities: &[Incompatibility]) -> Self {
        Self {
            recorder: Recorder::of_script(own),
            translator: Translator::new(other),
            done: 0,
            ops: BTreeMap::new(),
            remarks: incompatibilities
                .iter()
                .map(|incompatibility| Remark { step: None, incompatibility: *incompatibility })
                .collect(),
        }
    }

    /// Returns when the next command is due.
    pub fn next_at(&self, run: &History) -> Option<SimTime> {
        Some(run.commands().get(self.done)?.at)
    }

    /// Adapts the next command of `run` for the replay on another system, `other`. Returns `None` to skip the command.
    /// `other` must have run all events that are due by the command's time.
    pub fn translate(&mut self, run: &History, other: &History) -> Option<Command> {
        let at = self.next_at(run)?;
        let (step, PlayedStep { op, .. }) = self.recorder.record(run, self.done, StepId(self.done));
        self.done += 1;
        let mut incompatibilities = Vec::new();
        let command = self.translator.translate(
            &step,
            Command::clone(&step.command),
            (other, at),
            &mut incompatibilities,
        );
        if let Err(incompatibility) = command
            && !incompatibilities.contains(&incompatibility)
        {
            incompatibilities = vec![incompatibility];
        }
        let counterpart = op.filter(|_| command.is_ok()).map(|_| other.world().next_op());
        self.translator.note(step.id, at, counterpart);
        self.ops.extend(op.zip(counterpart));
        self.remarks.extend(
            incompatibilities
                .into_iter()
                .map(|incompatibility| Remark { step: Some(step.clone()), incompatibility }),
        );
        let now = &other.world().cluster().policy;
        command.ok().filter(|command| !matches!(command, Command::Set(policy) if **policy == *now))
    }
}
