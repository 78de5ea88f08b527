//! Fast-forwards through idle time while the cluster recovers from an outage, or until the next repair. The time that
//! passes is ordinary time in the run.

use super::play::JUMP_MAX;
use crate::app::model::Model;
use crate::app::state::hurry::{Goal, Hurry};
use crate::app::state::notices::Topic;
use crate::app::{TimeMsg, Tone};
use crate::check::forecast::{Forecast, forecast};
use crate::dynamo::message::{ExchangeStep, Message};
use crate::dynamo::note::Note;
use crate::dynamo::policy::Knob;
use crate::sim::flight::Flight;
use crate::sim::trace::{TraceKind, place};
use crate::sim::world::RECOVERY_MAX;
use crate::text::log;
use crate::text::page::switched_off;
use crate::time::{SimDuration, SimTime};

/// The speed multiplier. At the default speed, it plays 20 simulated seconds in one real second.
pub(super) const PACE: u64 = 2_000;

impl Model {
    /// Returns true if playback may fast-forward while the cluster recovers from an outage. The workbench and most puzzles
    /// allow this once playback has reached the end of the run. A script doesn't, because it keeps its own timing.
    fn may_hurry(&self) -> bool {
        self.history.is_at_edge()
            && (!self.is_in_lesson() || self.lessons.waits_for_recovery())
            && !self.is_in_first_minute()
            && !self.has_cue_ahead()
            && self.history.world().may_wait_for_recovery()
    }

    /// Returns when the last outage ended, unless that was `RECOVERY_MAX` or more before `time`.
    pub(in crate::app) fn outage_ended(&self, time: SimTime) -> Option<SimTime> {
        let mut recent =
            self.history.done().iter().rev().take_while(|it| time < it.at + RECOVERY_MAX);
        recent.find(|logged| logged.command.ends_outage()).map(|logged| logged.at)
    }

    /// Starts fast-forwarding if the cluster is recovering from an outage.
    pub(in crate::app) fn await_recovery(&mut self) {
        if let Some(since) = self.outage_ended(self.time)
            && self.may_hurry()
            && self.history.world().is_recovering(since, self.time)
        {
            let limit = since + RECOVERY_MAX;
            self.playback.hurry = Some(Hurry { goal: Goal::Recovery, since, limit });
        }
    }

    /// Keeps playback going until the nodes' suspicions have expired. A replay of the run's steps would also wait that long
    /// before its next step.
    fn await_trust(&mut self) {
        let world = self.history.world();
        let Some(since) = self.history.done().last().map(|it| it.at) else { return };
        let limit = since + RECOVERY_MAX;
        if self.time < limit
            && world.next_lapse(self.time).is_some()
            && world.is_quiet()
            && !self.is_in_lesson()
            && !self.is_scene_as_opened()
            && self.may_hurry()
        {
            self.playback.hurry = Some(Hurry { goal: Goal::Trust, since, limit });
        }
    }

    /// Skips the rest of the cluster's recovery from an outage, so that the next command's result doesn't depend on how
    /// soon the user gives it.
    pub(in crate::app) fn finish_recovery(&mut self) {
        self.await_recovery();
        self.hurry_on(RECOVERY_MAX, JUMP_MAX);
    }

    /// Fast-forwards playback to the next repair. If none will come, pauses and says why.
    pub(super) fn await_repair(&mut self) {
        let world = self.history.world();
        let may_wait = self.may_hurry() && !self.is_in_lesson();
        let coming = if may_wait { forecast(world) } else { Forecast::NoData };
        if let Forecast::Within(length) = coming {
            let goal = Goal::Repair { unread: world.trace_length() };
            self.playback.hurry = Some(Hurry { goal, since: self.time, limit: self.time + length });
            return;
        }
        self.pause();
        let is_unrepaired = matches!(coming, Forecast::OnlyByRead | Forecast::Never);
        match self.switch_on(Knob::AntiEntropy).filter(|_| is_unrepaired) {
            Some(switch) => {
                self.notify_of_time(switched_off::no_repair(self.header.preset));
                let messages = vec![switch.into(), TimeMsg::Play.into()];
                self.notices.add_button(switched_off::SWITCH_ON, messages);
            }
            None => self.notify_of_time(log::no_repair(coming)),
        }
    }

    /// Fast-forwards by up to `length` of simulated time, and stops early if there's something to watch, such as a waiting
    /// client. Returns false if it didn't fast-forward, and playback should go on at its usual pace.
    pub(super) fn hurry_on(&mut self, length: SimDuration, steps_max: u32) -> bool {
        if self.playback.hurry.is_none() || self.has_something_to_watch() {
            return false;
        }
        let until = self.time + length;
        for _ in 0..steps_max {
            self.follow_hurry();
            if self.playback.hurry.is_none() || self.has_something_to_watch() {
                break;
            }
            if self.time >= until || !self.hurry_one_step(until) {
                break;
            }
        }
        self.apply_completed_reads();
        true
    }

    /// Advances to the next event or to the next moment when a suspicion expires, but not past `until`. Returns false if
    /// the run has reached its size limit.
    pub(super) fn hurry_one_step(&mut self, until: SimTime) -> bool {
        let limit = self.playback.hurry.map_or(until, |hurry| hurry.limit.min(until));
        let trial = self.history.world().next_trial(self.time);
        let stop = trial.map_or(limit, |trial| trial.min(limit));
        if self.next_at().is_none_or(|next| next > stop) {
            self.time = self.time.max(stop);
        } else if !self.step_on() {
            self.stop();
            return false;
        }
        true
    }

    /// Returns true while a client waits for a reply, or while a message that won't be lost is carrying data to a node.
    pub(super) fn has_something_to_watch(&self) -> bool {
        let world = self.history.world();
        let is_routine = |flight: &Flight| match &flight.envelope.message {
            Message::Compare { step, .. } => {
                matches!(step, ExchangeStep::Ask(_) | ExchangeStep::Answer(..))
            }
            message => message.kind().is_background() || world.loss_ahead(flight).is_some(),
        };
        world.clients().iter().any(|client| !client.pending.is_empty())
            || world.flights().any(|flight| !is_routine(flight))
    }

    /// Ends the fast-forward once it reaches its goal or its time limit, and says how much time has passed.
    pub(super) fn follow_hurry(&mut self) {
        let Some(Hurry { goal, since, limit }) = self.playback.hurry else {
            return self.await_trust();
        };
        let world = self.history.world();
        let passed = self.time.since(since);
        let text = match goal {
            Goal::Recovery if !world.is_recovering(since, self.time) => {
                log::recovered_after(passed)
            }
            Goal::Recovery if self.time >= limit => log::not_recovered_after(passed),
            Goal::Recovery => return,
            Goal::Trust => {
                let is_over = self.time >= limit || world.next_lapse(self.time).is_none();
                self.playback.hurry.take_if(|_| is_over);
                return;
            }
            Goal::Repair { unread } if self.has_repaired_since(unread) => {
                self.playback.hold();
                log::repaired_after(passed)
            }
            Goal::Repair { .. } if self.time >= limit => log::not_repaired_after(passed),
            Goal::Repair { .. } => {
                let goal = Goal::Repair { unread: world.trace_length() };
                self.playback.hurry = Some(Hurry { goal, since, limit });
                return;
            }
        };
        self.playback.hurry = None;
        if self.time >= limit {
            self.playback.hold();
        }
        // A lesson's stage is small, and the notice would cover the node for the next move.
        if !self.is_in_lesson() {
            self.notices.show_passed_time(text.into());
        }
    }

    fn has_repaired_since(&self, event: u32) -> bool {
        let trace = self.history.trace();
        trace[place(trace, event)..].iter().any(|event| match &event.kind {
            TraceKind::Noted(_, Note::Stored { before, record, .. }) => {
                before.as_ref().is_none_or(|before| !before.same_as(record))
            }
            _ => false,
        })
    }

    fn notify_of_time(&mut self, text: String) {
        self.notices.show_about(Topic::Time, Tone::Information, text.into());
    }
}
