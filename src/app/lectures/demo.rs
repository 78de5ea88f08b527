//! Plays a demo: a run that opens on a question, and waits for the lecturer before each cue.

use super::cues::own_cues;
use crate::app::lectures::state::{Bookmark, OpenDemo, Slot};
use crate::app::mode::Mode;
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::time_travel::play::RunPlayer;
use crate::sim::history::Cursor;
use crate::sim::story::Stop;
use crate::text::page::lecture as words;
use crate::time::SimTime;
use std::rc::Rc;

/// Plays the demo on the stage, cue by cue.
pub(in crate::app) struct DemoPlayer<'a> {
    pub run: &'a mut OpenRun,
    pub outbox: &'a mut Outbox,
}

impl DemoPlayer<'_> {
    pub(super) fn player(&mut self) -> RunPlayer<'_> {
        RunPlayer { run: self.run, outbox: self.outbox }
    }

    /// Turns the newly opened run into a lecture demo. Seeks to its first cue (the part that one key press plays).
    pub(in crate::app) fn begin_demo(&mut self, slot: Rc<Slot>) {
        let run = self.run.document.history();
        let before = |ms: &u64| {
            let at = SimTime((ms - 1) * 1_000);
            Stop { at, cursor: Cursor(run.world_at_time(at).steps()) }
        };
        let (mut stops, labels) = match slot.built_in() {
            Some(demo) => {
                let stops = demo.cues_ms.iter().map(before).collect();
                let labels = demo.labels.iter().map(|it| Rc::from(*it)).collect();
                (stops, labels)
            }
            None => {
                let (mut stops, mut labels) = own_cues(run);
                let first = slot.setup_cues.min(stops.len().saturating_sub(1));
                (stops.split_off(first), labels.split_off(first))
            }
        };
        let question = match slot.built_in() {
            Some(_) => self.run.document.header().scenario().about(),
            None => words::OWN_QUESTION,
        };
        stops.push(Stop::at_edge(run));
        let demo = OpenDemo {
            question: slot.question.clone().unwrap_or_else(|| question.into()),
            slot,
            labels,
            script: run.commands().to_vec(),
            written: Rc::clone(self.run.document.header()),
            written_stops: stops.clone(),
            stops,
            varied: None,
            has_ended: false,
            contrast: None,
            rescued: None,
            new_rule: None,
            until: None,
            changes: Vec::new(),
        };
        self.show_demo(demo, 0);
    }

    pub(super) fn show_demo(&mut self, demo: OpenDemo, stop: usize) {
        self.run.seek_to_stop(demo.stops[stop]);
        self.run.mode = Mode::Demo(Box::new(demo));
        self.run.close_panels();
        self.outbox.notices.clear();
        self.run.follow_clients();
    }

    /// Moves the playhead to just before a demo's cue (the part that one key press plays), if one begins at the current
    /// time. Links and reloads store only the time, which doesn't say whether the cue has begun.
    pub(in crate::app) fn seek_to_cue(&mut self) {
        let Some(demo) =
            self.run.mode.demo().filter(|it| it.is_on_script(self.run.document.history()))
        else {
            return;
        };
        let cues = &demo.stops[..demo.stops.len() - 1];
        if let Some(stop) = cues.iter().find(|it| it.at == self.run.document.time()).copied() {
            self.run.seek_to_stop(stop);
        }
    }

    pub(in crate::app) fn play_cue(&mut self) {
        match self.run.mode.demo().and_then(|demo| demo.until) {
            Some(until) => {
                while self.run.document.history().cursor() < until.cursor && self.player().step_on()
                {
                    self.run.follow_clients();
                }
                self.run.seek_to_stop(until);
            }
            None if self.play_what_if() => self.outbox.remember(),
            None => {
                self.run.close_panels();
                self.player().play();
            }
        }
    }

    /// Stops playback at the demo's next cue (the part that one key press plays). Also keeps the clients' carts in sync
    /// with the script.
    pub(in crate::app) fn follow_demo(&mut self, bookmark: &mut Option<Bookmark>) {
        let Some(mut demo) = self.run.mode.take_demo() else { return };
        let is_on_script = demo.is_on_script(self.run.document.history());
        if is_on_script && let Some(until) = demo.until {
            if self.run.document.here() >= until && !self.run.playback.is_paused() {
                self.run.seek_to_stop(until);
            }
            self.run.follow_clients();
        }
        if is_on_script {
            self.run.editor.follow_script(self.run.document.history());
            demo.has_ended |= demo.cue_at(self.run.document.here()).is_none();
        }
        let is_playing = is_on_script && !self.run.playback.is_paused();
        let playing = if is_playing { demo.cue_at(self.run.document.here()) } else { None };
        demo.until = playing.map(|cue| demo.stops[cue + 1]);
        if demo.is_as_written(self.run.document.history()) && self.run.visit.is_none() {
            *bookmark =
                Some(Bookmark { slot: Rc::clone(&demo.slot), at: self.run.document.time() });
        }
        self.run.mode = Mode::Demo(demo);
    }
}
