//! What each of a run's commands waited for. A fork waits for the same, as an edit of the steps would. Otherwise a slower
//! quorum would turn "then" into "meanwhile", and take the blame for the result.

use crate::dynamo::ids::OpId;
use crate::sim::history::{History, Logged};
use crate::sim::story::{PlayedStory, RecordedStep, Start, pending, sets_own_pace, settled_by};
use crate::time::SimDuration;

/// When a fork issues a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Onset {
    /// At its time in the run, or as much later as the fork lags behind.
    OnTime,
    /// As long after the previous command as in the run.
    Meanwhile,
    /// This long after the cluster has settled.
    Quiet(SimDuration),
    /// `gap` after the last reply. The requests in `overlaps` may still be under way.
    Replies { overlaps: Vec<OpId>, gap: SimDuration },
}

impl Onset {
    /// Reads the onset of `logged` from `run`. It counts as having waited only if it came at the very instant of a reply,
    /// or of quiet, so a file's `at` keeps its time. `previous` is the command before it, with its onset.
    pub(super) fn of(
        run: &History,
        logged: &Logged,
        follows_reply: bool,
        previous: Option<(&Logged, &Self)>,
    ) -> Self {
        let world = run.world_at(logged.after);
        if sets_own_pace(&world) {
            return Self::OnTime;
        }
        let overlaps = Vec::from_iter(pending(&world));
        let has_waited =
            previous.is_none_or(|(it, onset)| it.at < logged.at || matches!(onset, Self::Quiet(_)));
        let is_idle = overlaps.is_empty() && logged.command.message().is_none();
        if is_idle && has_waited && settled_by(run, &world, logged.at) == Some(logged.at) {
            Self::Quiet(SimDuration::ZERO)
        } else if follows_reply && world.wait_end().is_none() {
            Self::Replies { overlaps, gap: SimDuration::ZERO }
        } else if is_idle && has_waited {
            Self::OnTime
        } else {
            Self::Meanwhile
        }
    }

    /// Returns the onset that `step` of `story` states.
    pub(super) fn of_step(step: &RecordedStep, story: &PlayedStory) -> Self {
        match &step.start {
            Start::Quiet(gap) => Self::Quiet(*gap),
            Start::After { overlaps, gap } => {
                match overlaps.iter().map(|id| story.step(*id)?.op).collect() {
                    Some(overlaps) => Self::Replies { overlaps, gap: *gap },
                    // It overlaps a wait.
                    None => Self::Meanwhile,
                }
            }
            Start::Scheduled { .. } => Self::OnTime,
            Start::Timed(_) | Start::Behind(_) | Start::Midway => Self::Meanwhile,
        }
    }
}
