//! Gives another system a run's commands at their own times, so that both can be shown on one clock.

use super::{Misfit, Port};
use crate::dynamo::ids::OpId;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::story::{PlayedStep, Recorder, Step, StepId};
use crate::time::SimTime;
use std::collections::BTreeMap;

/// A step that the other system skips or does differently.
#[derive(Clone, Debug)]
pub(crate) struct Remark {
    /// `None` for the settings that the run starts with.
    pub step: Option<Step>,
    pub misfit: Misfit,
}

#[derive(Debug)]
pub(crate) struct Shadow {
    recorder: Recorder,
    port: Port,
    /// The number of commands translated so far.
    done: usize,
    /// The other system's ID for each request that it has too.
    pub ops: BTreeMap<OpId, OpId>,
    pub remarks: Vec<Remark>,
}

impl Shadow {
    /// Takes the run's preset, then the other one. `misfits` are those of [`super::Rules::start`].
    pub fn new([own, other]: [&'static str; 2], misfits: &[Misfit]) -> Self {
        Self {
            recorder: Recorder::of_script(own),
            port: Port::new(other),
            done: 0,
            ops: BTreeMap::new(),
            remarks: misfits.iter().map(|misfit| Remark { step: None, misfit: *misfit }).collect(),
        }
    }

    /// Returns when the next command is due.
    pub fn next_at(&self, run: &History) -> Option<SimTime> {
        Some(run.commands().get(self.done)?.at)
    }

    /// Translates the next command of `run`, or returns `None` to skip it. `other` must have run all events
    /// that are due by the command's time.
    pub fn translate(&mut self, run: &History, other: &History) -> Option<Command> {
        let at = self.next_at(run)?;
        let (step, PlayedStep { op, .. }) = self.recorder.record(run, self.done, StepId(self.done));
        self.done += 1;
        let mut misfits = Vec::new();
        let command =
            self.port.translate(&step, Command::clone(&step.command), (other, at), &mut misfits);
        if let Err(misfit) = command
            && !misfits.contains(&misfit)
        {
            misfits = vec![misfit];
        }
        let twin = op.filter(|_| command.is_ok()).map(|_| other.world().next_op());
        self.port.note(step.id, at, twin);
        self.ops.extend(op.zip(twin));
        self.remarks
            .extend(misfits.into_iter().map(|misfit| Remark { step: Some(step.clone()), misfit }));
        let now = &other.world().cluster().policy;
        command.ok().filter(|command| !matches!(command, Command::Set(policy) if **policy == *now))
    }
}
