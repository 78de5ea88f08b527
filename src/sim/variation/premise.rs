//! Replays a whole run with another way of resolving conflicts, or with other clocks.

use super::{Stop, Variation};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::policy::{Policy, Versioning};
use crate::sim::command::{Command, Seed};
use crate::sim::history::{Cursor, History, Logged};
use crate::sim::port::Port;
use crate::time::SimTime;

/// What holds from the start of a replay to its end.
#[derive(Clone, Debug)]
pub(crate) struct Premise {
    pub versioning: Versioning,
    /// Offsets in microseconds. Other clocks are set as in the original.
    pub clocks: Vec<(Endpoint, i64)>,
}

impl Variation {
    /// Plays `run` on a new branch of `history`, which must have room for one.
    pub fn of_premise(run: &History, mut history: History, premise: &Premise) -> Self {
        let start = Stop { at: SimTime::ZERO, cursor: Cursor(0) };
        let first = &run.beginning().cluster().policy;
        let policy = Policy { versioning: premise.versioning, ..first.clone() };
        let lacks_clock =
            |it: &Logged| matches!(&*it.command, Command::Seed(seed) if seed.clock.is_empty());
        let has_writer = history.world().names().actors.iter().any(|it| **it == *Seed::WRITER);
        if policy.has_clocks() && !has_writer && run.commands().iter().any(lacks_clock) {
            history.add_names(&|names| names.actors.push(Seed::WRITER.into()));
        }
        history.seek(start.cursor);
        history.leave_future();
        if policy != *first {
            history.act(start.at, Command::Set(Box::new(policy)));
        }
        for (clock, offset_us) in premise.clocks.iter().filter(|(_, offset_us)| *offset_us != 0) {
            history.act(start.at, Command::Skew(*clock, *offset_us));
        }
        let mut varied = Self::new(history, Port::under(run, premise.versioning));
        varied.stops.push(start);
        varied.repeat_all(run, run.commands(), &|logged| {
            matches!(*logged.command, Command::Skew(clock, _)
                if premise.clocks.iter().any(|(own, _)| *own == clock))
        });
        varied
    }
}
