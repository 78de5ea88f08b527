//! Moves the playhead. At the run's end that simulates further, but it never adds a command.

use super::Document;
use crate::app::Playback;
use crate::app::state::playback::PlaybackState;
use crate::app::time_travel::play::JUMP_MAX;
use crate::sim::history::Cursor;
use crate::sim::story::Stop;
use crate::sim::traffic::Sample;
use crate::sim::world::RECOVERY_MAX;
use crate::time::SimTime;

/// The only way to move through a document's run. The methods that begin with `stop_at` also pause playback.
pub(in crate::app) struct Playhead<'a> {
    pub document: &'a mut Document,
    pub playback: &'a mut PlaybackState,
}

impl Playhead<'_> {
    pub fn stop_at(&mut self, stop: Stop) {
        self.playback.pause();
        self.seek(stop);
    }

    pub fn stop_at_time(&mut self, time: SimTime) {
        self.playback.pause();
        self.seek_to(time);
    }

    pub fn stop_at_event(&mut self, event: u32) {
        self.playback.pause();
        self.seek_to_event(event);
    }

    /// Plays until just before the command at `index`, or to the run's end if `index` is `None`.
    pub fn play_until_command(&mut self, index: Option<usize>) {
        let history = &self.document.history;
        let next = index.map(|it| Stop::before(&history.commands()[it]));
        self.playback.until = Some(next.unwrap_or_else(|| Stop::at_edge(history)));
        self.playback.continue_in(Playback::Playing, false);
    }

    /// Goes to the end of the inserted step that is playing. Returns false if none is.
    pub fn finish_step(&mut self) -> bool {
        self.playback.until.take().map(|until| self.stop_at(until)).is_some()
    }

    pub fn seek(&mut self, stop: Stop) {
        self.document.history.seek(stop.cursor);
        self.document.time = stop.at;
    }

    /// Shows the moment of the step at `cursor`.
    pub fn seek_cursor(&mut self, cursor: Cursor) {
        self.document.history.seek(cursor);
        self.document.time = self.document.history.world().now();
    }

    /// Goes back to `cursor`, unless that lies before the instant on screen.
    pub fn seek_within_instant(&mut self, cursor: Cursor) {
        let here = self.document.history.cursor();
        self.document.history.seek(cursor.min(here));
        if self.document.history.next_at() != Some(self.document.time) {
            self.document.history.seek(here);
        }
    }

    /// Goes to `time`, but plays only the first `count` of the commands at that instant.
    pub fn seek_among_commands(&mut self, time: SimTime, count: usize) {
        let commands = self.document.history.commands();
        let next = commands.get(commands.partition_point(|it| it.at < time) + count);
        match next.filter(|it| it.at == time).map(Stop::before) {
            Some(stop) => self.seek(stop),
            None => {
                self.seek_to(time);
                self.rest_until(time);
            }
        }
    }

    pub fn seek_to_edge(&mut self) {
        self.document.history.seek(self.document.history.edge());
        self.document.time = self.document.time.max(self.document.history.world().now());
    }

    pub fn seek_to(&mut self, time: SimTime) {
        let edge = self.document.history.edge_world().now();
        let most =
            if self.document.history.is_at_edge() { edge.max(self.document.time) } else { edge };
        self.document.time = time.min(most);
        self.document.history.seek_time(self.document.time);
    }

    pub fn seek_to_event(&mut self, event: u32) {
        self.document.history.seek_event(event);
        self.document.time = self.document.history.world().now();
    }

    /// Advances to the next event. Returns false if there is none, or if the run is full.
    pub fn step(&mut self) -> bool {
        let has_stepped = self.document.history.step();
        if has_stepped {
            self.document.time = self.document.history.world().now();
        }
        has_stepped
    }

    pub fn step_back(&mut self) {
        let last = self.document.history.world().now();
        if self.document.time > last {
            self.document.time = last;
            return;
        }
        let before = Cursor(self.document.history.cursor().0.saturating_sub(1));
        self.document.history.seek(before);
        self.document.time = self.document.history.world().now();
    }

    /// Lets time pass until `time`. No event may be due before then.
    pub fn rest_until(&mut self, time: SimTime) {
        self.document.time = self.document.time.max(time);
    }

    /// Plays the recorded events up to `time`, and simulates no new one.
    pub fn play_recorded_to(&mut self, time: SimTime) {
        while !self.document.history.is_at_edge() && self.document.history.next_at() <= Some(time) {
            self.document.history.step();
        }
        self.document.time = time;
    }

    /// Simulates the run up to `time`, and shows that moment. A stored run needs this, because it ends at its last command.
    pub fn run_on_to(&mut self, time: SimTime) {
        self.document.history.seek(self.document.history.edge());
        for _ in 0..JUMP_MAX {
            if self.document.history.next_at().is_none_or(|next| next > time) {
                self.document.time = self.document.time.max(time);
                break;
            }
            if !self.document.history.step() {
                break;
            }
        }
        self.seek_to(time);
    }
}

impl Document {
    pub(in crate::app) fn here(&self) -> Stop {
        Stop { at: self.time, cursor: self.history.cursor() }
    }

    pub(in crate::app) fn playing_mode(&self) -> Playback {
        if self.history.is_at_edge() { Playback::Following } else { Playback::Playing }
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

    pub(in crate::app) fn has_acted_between(&self, from: Stop, to: Stop) -> bool {
        self.history.commands().iter().any(|it| (from.cursor..to.cursor).contains(&it.after))
    }
}
