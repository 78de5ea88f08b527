//! When a step starts. The recorder and the player share these rules, so an unchanged story plays exactly as it was.

use super::{RecordedStep, StepId, Target};
use crate::dynamo::ids::OpId;
use crate::sim::command::Command;
use crate::sim::history::{History, Logged};
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::traffic::Shop;
use crate::sim::world::{RECOVERY_MAX, World};
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// How long a step waits for replies. Every preset's time-outs are shorter.
pub(crate) const REPLY_WAIT: SimDuration = SimDuration::from_ms(180_000);
pub(super) const WAIT_STEPS_MAX: usize = 50_000;

/// When a step starts. In the variants, "the previous step" skips any step that acts on a message, such as dropping it,
/// because the message decides that step's time. `overlaps` lists the earlier requests and waits that may still be under
/// way when the step starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Start {
    /// The step starts this long after the cluster has settled.
    Quiet(SimDuration),
    /// The step starts `gap` after the previous step's start or after the last reply, whichever is later.
    After { overlaps: Rc<[StepId]>, gap: SimDuration },
    /// The step starts `distance` after the previous step's start, or later if replies are still due. This lets a script
    /// set its own pace.
    Scheduled { overlaps: Rc<[StepId]>, distance: SimDuration },
    /// The step starts this long after the previous step's start, even if requests are still under way.
    Timed(SimDuration),
    /// The step starts when this message has arrived.
    Behind(Target),
    /// The step starts when the message that it acts on is halfway to its receiver.
    Midway,
}

impl Start {
    pub const WHEN_QUIET: Self = Self::Quiet(SimDuration::ZERO);

    pub fn right_after() -> Self {
        Self::After { overlaps: Rc::default(), gap: SimDuration::ZERO }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct End {
    pub start: Start,
    pub aftermath: Aftermath,
}

/// What keeps playing after a run's last step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Aftermath {
    Nothing,
    /// After the last step, the messages in flight keep moving for a moment.
    Messages,
    /// After the last step, the run keeps playing until the cluster has settled.
    Settling,
}

/// The choices that a user has for when a step starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Timing {
    WhenQuiet,
    RightAfter,
    /// Starts this long after the previous step's start, without waiting for it to end.
    During(SimDuration),
}

impl RecordedStep {
    /// Returns when this step starts, as one of the choices that the user can pick. Returns `None` if a message or a
    /// script's clock decides when it starts.
    pub fn timing(&self) -> Option<Timing> {
        match &self.start {
            _ if self.target().is_some() => None,
            Start::Quiet(_) => Some(Timing::WhenQuiet),
            Start::After { .. } => Some(Timing::RightAfter),
            Start::Timed(delay) => Some(Timing::During(*delay)),
            Start::Scheduled { .. } | Start::Behind(_) | Start::Midway => None,
        }
    }
}

/// The times of recent commands. They decide how long the page keeps playing while the cluster settles.
#[derive(Debug, Default)]
pub(crate) struct Settling {
    last: SimTime,
    outage_ended: Option<SimTime>,
    /// The time of the last command that wasn't a request.
    disturbed: SimTime,
}

impl Settling {
    pub fn after(commands: &[Logged]) -> Self {
        let last = commands.last().map_or(SimTime::ZERO, |it| it.at);
        let recent = &commands[commands.partition_point(|it| it.at + RECOVERY_MAX <= last)..];
        let mut settling = Self::default();
        for logged in recent {
            settling.note(logged.at, &logged.command);
        }
        settling
    }

    pub fn note(&mut self, at: SimTime, command: &Command) {
        self.last = at;
        if command.ends_outage() {
            self.outage_ended = Some(at);
        }
        if command.request().is_none() {
            self.disturbed = at;
        }
    }

    /// Returns true if work under way keeps the cluster from settling before `next`, the time of its next event. That's
    /// far cheaper to see than [`Self::next_look`], which asks every node, except during a wait.
    pub fn has_work_until(&self, world: &World, next: SimTime) -> bool {
        world.wait_end().is_none() && next < self.last + RECOVERY_MAX && !world.is_quiet()
    }

    /// Returns the latest time at which to check again whether the cluster has settled, or `None` if it has by `now`.
    /// Every wait has a limit, because a dead node can block a join forever.
    pub fn next_look(&self, world: &World, now: SimTime) -> Option<SimTime> {
        let ahead = |limit: SimTime| Some(limit).filter(|it| now < *it);
        let reply = || ahead(self.last + REPLY_WAIT).filter(|_| pending(world).next().is_some());
        let recovery = || {
            let since = self.outage_ended?;
            let limit = ahead(since + RECOVERY_MAX)?;
            (world.may_wait_for_recovery() && world.is_recovering(since, now))
                .then(|| world.next_trial(now).map_or(limit, |trial| trial.min(limit)))
        };
        let work = || ahead(self.last + RECOVERY_MAX).filter(|_| !world.is_quiet());
        let news = || ahead(self.disturbed + RECOVERY_MAX).filter(|_| world.is_spreading());
        let lapse = || {
            let limit = ahead(self.last + RECOVERY_MAX)?;
            world.next_lapse(now).map(|lapse| lapse.min(limit))
        };
        world.wait_end().or_else(reply).or_else(recovery).or_else(work).or_else(news).or_else(lapse)
    }
}

/// Returns the latest time at which a wait step or an awaited request ended. `is_awaited` selects the requests. Returns
/// `previous` if that's later.
pub(super) fn last_reply(
    trace: &[TraceEvent],
    previous: SimTime,
    is_awaited: &dyn Fn(OpId) -> bool,
) -> SimTime {
    let ends = |event: &&TraceEvent| match &event.kind {
        TraceKind::Answered(_, reply, true) => is_awaited(reply.op),
        TraceKind::GaveUp(_, op, _) => is_awaited(*op),
        TraceKind::Waited(_) => true,
        _ => false,
    };
    trace.iter().rev().take_while(|it| it.at > previous).find(ends).map_or(previous, |it| it.at)
}

/// Lists the requests that the scenario's clients are waiting for, without those of shoppers.
pub(crate) fn pending(world: &World) -> impl Iterator<Item = OpId> {
    world.clients().iter().flat_map(|client| client.pending.keys().copied())
}

/// Continues a run from the furthest point simulated so far, until no client is waiting for a reply.
pub(crate) fn with_replies(run: History) -> History {
    continue_until(run, |world| pending(world).next().is_none())
}

/// Continues a run like [`with_replies`], and then until the writes that nobody waits for have arrived too.
pub(crate) fn until_quiet(run: History) -> History {
    continue_until(run, |world| pending(world).next().is_none() && world.is_quiet())
}

fn continue_until(mut run: History, has_arrived: fn(&World) -> bool) -> History {
    run.seek(run.edge());
    let last = run.world().now() + REPLY_WAIT;
    for _ in 0..WAIT_STEPS_MAX {
        let is_over = run.next_at().is_none_or(|next| next > last);
        if has_arrived(run.world()) || is_over || !run.step() {
            break;
        }
    }
    run
}

/// Returns true if a script or the shop decides when things happen, so that a command waits for nothing.
pub(crate) fn sets_own_pace(world: &World) -> bool {
    world.is_manual() || world.faults().holds_all || world.shop().is_some_and(Shop::is_busy)
}
