//! Moves the playhead. At the run's end that simulates further, but it never adds a command.

use super::Document;
use crate::app::Playback;
use crate::app::time_travel::play::JUMP_MAX;
use crate::dynamo::note::Note;
use crate::sim::history::Cursor;
use crate::sim::story::Stop;
use crate::sim::trace::{TraceKind, place};
use crate::sim::traffic::Sample;
use crate::sim::world::RECOVERY_MAX;
use crate::time::SimTime;

impl Document {
    pub(in crate::app) fn here(&self) -> Stop {
        Stop { at: self.time, cursor: self.history.cursor() }
    }

    pub(in crate::app) fn playing_mode(&self) -> Playback {
        if self.history.is_at_edge() { Playback::Following } else { Playback::Playing }
    }

    pub(in crate::app) fn seek(&mut self, stop: Stop) {
        self.history.seek(stop.cursor);
        self.time = stop.at;
    }

    /// Shows the moment of the step at `cursor`.
    pub(in crate::app) fn seek_cursor(&mut self, cursor: Cursor) {
        self.history.seek(cursor);
        self.time = self.history.world().now();
    }

    /// Goes back to `cursor`, unless that lies before the instant on screen.
    pub(in crate::app) fn seek_within_instant(&mut self, cursor: Cursor) {
        let here = self.history.cursor();
        self.history.seek(cursor.min(here));
        if self.history.next_at() != Some(self.time) {
            self.history.seek(here);
        }
    }

    pub(in crate::app) fn seek_to_edge(&mut self) {
        self.history.seek(self.history.edge());
        self.time = self.time.max(self.history.world().now());
    }

    pub(in crate::app) fn seek_to(&mut self, time: SimTime) {
        let edge = self.history.edge_world().now();
        let most = if self.history.is_at_edge() { edge.max(self.time) } else { edge };
        self.time = time.min(most);
        self.history.seek_time(self.time);
    }

    pub(in crate::app) fn seek_to_event(&mut self, event: u32) {
        self.history.seek_event(event);
        self.time = self.history.world().now();
    }

    /// Advances to the next event. Returns false if there is none, or if the run is full.
    pub(in crate::app) fn step(&mut self) -> bool {
        let has_stepped = self.history.step();
        if has_stepped {
            self.time = self.history.world().now();
        }
        has_stepped
    }

    pub(in crate::app) fn step_back(&mut self) {
        let last = self.history.world().now();
        if self.time > last {
            self.time = last;
            return;
        }
        let before = Cursor(self.history.cursor().0.saturating_sub(1));
        self.history.seek(before);
        self.time = self.history.world().now();
    }

    /// Lets time pass until `time`. No event may be due before then.
    pub(in crate::app) fn rest_until(&mut self, time: SimTime) {
        self.time = self.time.max(time);
    }

    /// Plays the recorded events up to `time`, and simulates no new one.
    pub(in crate::app) fn play_recorded_to(&mut self, time: SimTime) {
        while !self.history.is_at_edge() && self.history.next_at() <= Some(time) {
            self.history.step();
        }
        self.time = time;
    }

    /// Simulates the run up to `time`, and shows that moment. A stored run needs this, because it ends at its last command.
    pub(in crate::app) fn run_on_to(&mut self, time: SimTime) {
        self.history.seek(self.history.edge());
        for _ in 0..JUMP_MAX {
            if self.history.next_at().is_none_or(|next| next > time) {
                self.time = self.time.max(time);
                break;
            }
            if !self.history.step() {
                break;
            }
        }
        self.seek_to(time);
    }

    /// Adds the events of one shopper's visit to the trace, until `unwatch`.
    pub(in crate::app) fn watch(&mut self, sample: Sample) {
        self.history.watch(sample);
    }

    pub(in crate::app) fn unwatch(&mut self) {
        self.history.unwatch();
    }

    /// Returns when the last outage ended, unless that was `RECOVERY_MAX` or more before `time`.
    pub(in crate::app) fn outage_ended(&self, time: SimTime) -> Option<SimTime> {
        let mut recent =
            self.history.done().iter().rev().take_while(|it| time < it.at + RECOVERY_MAX);
        recent.find(|logged| logged.command.ends_outage()).map(|logged| logged.at)
    }

    pub(in crate::app) fn has_repaired_since(&self, event: u32) -> bool {
        let trace = self.history.trace();
        trace[place(trace, event)..].iter().any(|event| match &event.kind {
            TraceKind::Noted(_, Note::Stored { before, record, .. }) => {
                before.as_ref().is_none_or(|before| !before.same_as(record))
            }
            _ => false,
        })
    }

    pub(in crate::app) fn has_acted_between(&self, from: Stop, to: Stop) -> bool {
        self.history.commands().iter().any(|it| (from.cursor..to.cursor).contains(&it.after))
    }
}
