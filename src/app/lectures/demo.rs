//! Plays a demo: a run that opens on a question, and waits for the lecturer before each cue.

use super::cues::{labels, own_cues};
use super::screens::{Screens, place_after};
use crate::app::Panel;
use crate::app::document::Document;
use crate::app::document::Playhead;
use crate::app::lectures::state::{Bookmark, OpenDemo, Slot};
use crate::app::mode::Mode;
use crate::app::outbox::Outbox;
use crate::app::state::caches::Caches;
use crate::app::state::editor::Editor;
use crate::app::state::playback::PlaybackState;
use crate::app::state::run::Opening;
use crate::app::time_travel::play::RunPlayer;
use crate::projection::Selection;
use crate::scenario::Scenario;
use crate::sim::history::Cursor;
use crate::sim::history::History;
use crate::sim::story::Stop;
use crate::text::page::lecture as words;
use crate::time::SimTime;
use std::rc::Rc;

/// Returns where a teacher's own run pauses, the label of each cue, and its screens. It opens on its first stop, so the steps
/// above that have played already.
fn own_script(scenario: &Scenario, run: &History) -> (Vec<Stop>, Vec<Vec<String>>, Screens) {
    let (lines, played) = (scenario.lines(), scenario.story_of(run));
    let stops = Vec::from_iter(
        lines.iter().filter(|it| it.is_stop()).map(|it| place_after(it.after, run, &played)),
    );
    let mut pauses = own_cues(run, &stops);
    pauses.retain(|pause| stops.first().is_none_or(|first| pause >= first));
    pauses.push(Stop::at_edge(run));
    let screens = if stops.is_empty() {
        Screens::default()
    } else {
        Screens::of(lines, &pauses, run, &played)
    };
    let labels = labels(run, &played, &pauses);
    (pauses, labels, screens)
}

/// Plays the demo on the stage, cue by cue.
pub(in crate::app) struct DemoPlayer<'a> {
    pub document: &'a mut Document,
    pub mode: &'a mut Mode,
    pub editor: &'a mut Editor,
    pub selection: &'a mut Selection,
    pub playback: &'a mut PlaybackState,
    pub opening: &'a mut Option<Box<Opening>>,
    pub caches: &'a mut Caches,
    pub panel: &'a mut Panel,
    pub outbox: &'a mut Outbox,
}

impl DemoPlayer<'_> {
    pub(super) fn player(&mut self) -> RunPlayer<'_> {
        let Self { document, mode, editor, selection, playback, opening, caches, outbox, .. } =
            self;
        RunPlayer { document, mode, editor, selection, playback, opening, caches, outbox }
    }

    pub(in crate::app) fn playhead(&mut self) -> Playhead<'_> {
        Playhead { document: self.document, playback: self.playback }
    }

    /// Turns the newly opened run into a lecture demo. Seeks to its first cue.
    pub(in crate::app) fn begin_demo(&mut self, slot: Rc<Slot>) {
        let run = self.document.history();
        let before = |ms: &u64| {
            let at = SimTime((ms - 1) * 1_000);
            Stop { at, cursor: Cursor(run.world_at_time(at).steps()) }
        };
        let (stops, labels, screens) = match slot.built_in() {
            Some(demo) => {
                let stops = demo.cues_ms.iter().map(before).chain([Stop::at_edge(run)]).collect();
                (
                    stops,
                    demo.labels.iter().map(|it| vec![(*it).to_owned()]).collect(),
                    Screens::default(),
                )
            }
            None => own_script(self.document.header().scenario(), run),
        };
        let question = match slot.built_in() {
            Some(_) => self.document.header().scenario().about(),
            None => words::OWN_QUESTION,
        };
        let demo = OpenDemo {
            question: slot.question.clone().unwrap_or_else(|| question.into()),
            slot,
            labels,
            script: run.commands().to_vec(),
            written: Rc::clone(self.document.header()),
            written_stops: stops.clone(),
            stops,
            varied: None,
            has_ended: false,
            contrast: None,
            rescued: None,
            new_rule: None,
            until: None,
            changes: Vec::new(),
            screens,
        };
        self.show_demo(demo, 0);
    }

    pub(super) fn show_demo(&mut self, demo: OpenDemo, stop: usize) {
        self.playhead().stop_at(demo.stops[stop]);
        *self.mode = Mode::Demo(Box::new(demo));
        self.panel.close(self.selection);
        self.outbox.notices.clear();
        self.editor.follow_clients(self.document.world(), self.selection);
    }

    /// Moves the playhead to just before a demo's cue, if one begins at the current time. Links and reloads store only the
    /// time, which doesn't say whether the cue has begun.
    pub(in crate::app) fn seek_to_cue(&mut self) {
        let Some(demo) = self.mode.demo().filter(|it| it.is_on_script(self.document.history()))
        else {
            return;
        };
        let cues = &demo.stops[..demo.stops.len() - 1];
        if let Some(stop) = cues.iter().find(|it| it.at == self.document.time()).copied() {
            self.playhead().stop_at(stop);
        }
    }

    /// Shows the screen at index `at` of a teacher's story.
    pub(in crate::app) fn show_screen(&mut self, at: usize) {
        let Mode::Demo(demo) = self.mode else { return };
        let Some(screen) = demo.screens.all.get(at) else { return };
        if !demo.is_on_script(self.document.history()) {
            return;
        }
        let (stop, view) = (demo.stops[screen.cue], demo.screens.view());
        demo.screens.shown = at;
        let new_view = demo.screens.view().filter(|it| Some(*it) != view);
        self.playhead().stop_at(stop);
        new_view.into_iter().for_each(|it| self.panel.show_view(it, self.selection));
    }

    /// Shows the screen that a link names. With a time, `step` counts screens. Without one, it counts the story's stops.
    pub(in crate::app) fn show_linked_screen(&mut self, at: Option<SimTime>, step: Option<u32>) {
        let Some(screens) = self.mode.demo().map(|it| &it.screens) else { return };
        let screen = match (at, step) {
            (None, Some(number)) => screens.of_stop(number as usize),
            (Some(_), Some(number)) => (number as usize).checked_sub(1),
            (Some(at), None) if at > self.document.time() => screens.all.len().checked_sub(1),
            _ => None,
        };
        screen.into_iter().for_each(|it| self.show_screen(it));
    }

    pub(in crate::app) fn play_cue(&mut self) {
        match self.mode.demo().and_then(|demo| demo.until) {
            Some(until) => {
                while self.document.history().cursor() < until.cursor && self.player().step_on() {
                    self.editor.follow_clients(self.document.world(), self.selection);
                }
                self.playhead().stop_at(until);
            }
            None if self.play_what_if() => self.outbox.remember(),
            None => {
                self.panel.close(self.selection);
                match self.mode.demo().and_then(|it| it.next_screen(self.document.here())) {
                    Some((at, _)) => self.show_screen(at),
                    None => self.player().play(),
                }
            }
        }
    }

    /// Stops playback at the demo's next cue. Also keeps the clients' carts in sync with the script.
    pub(in crate::app) fn follow_demo(&mut self, bookmark: &mut Option<Bookmark>) {
        let Some(mut demo) = self.mode.take_demo() else { return };
        let is_on_script = demo.is_on_script(self.document.history());
        if is_on_script
            && let Some(until) = demo.until
            && self.document.here() >= until
            && !self.playback.is_paused()
        {
            self.playhead().stop_at(until);
        }
        // A jump must show the same key as playing there does.
        let has_jumped = bookmark
            .as_ref()
            .is_some_and(|it| Rc::ptr_eq(&it.slot, &demo.slot) && it.at != self.document.time())
            && demo.is_as_written(self.document.history())
            && self.playback.visit.is_none();
        if is_on_script && (demo.until.is_some() || has_jumped) {
            self.editor.follow_clients(self.document.world(), self.selection);
        }
        if is_on_script {
            self.editor.follow_script(self.document.history());
            let view = demo.screens.view();
            demo.follow_playhead(self.document.here());
            demo.screens
                .view()
                .filter(|it| Some(*it) != view)
                .into_iter()
                .for_each(|it| self.panel.show_view(it, self.selection));
        }
        let is_playing = is_on_script && !self.playback.is_paused();
        let playing = if is_playing { demo.cue_at(self.document.here()) } else { None };
        demo.until = playing.map(|cue| demo.stops[cue + 1]);
        if demo.is_as_written(self.document.history()) && self.playback.visit.is_none() {
            *bookmark = Some(Bookmark {
                slot: Rc::clone(&demo.slot),
                at: self.document.time(),
                screen: demo.screen_at(self.document.here()),
            });
        }
        *self.mode = Mode::Demo(demo);
    }
}
