//! Plays a demo: a run that opens on a question, and waits for the lecturer before each cue.

use super::cues::own_cues;
use crate::app::lectures::state::{Bookmark, DemoPanel, DemoState, OpenDemo, Slot};
use crate::app::model::Model;
use crate::scene::{Focus, LectureCard, Omit, StageView};
use crate::sim::command::Command;
use crate::sim::history::Cursor;
use crate::sim::story::{Stop, WhatIf};
use crate::text::log;
use crate::text::page::lecture as words;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

impl Model {
    /// Turns the newly opened run into a lecture demo. Seeks to its first cue (the part that one key press plays).
    pub(in crate::app) fn begin_demo(&mut self, slot: Rc<Slot>) {
        let run = &self.history;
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
            Some(_) => self.header.scenario().about(),
            None => words::OWN_QUESTION,
        };
        stops.push(Stop::at_edge(run));
        let demo = OpenDemo {
            question: slot.question.clone().unwrap_or_else(|| question.into()),
            slot,
            labels,
            script: run.commands().to_vec(),
            written: Rc::clone(&self.header),
            written_stops: stops.clone(),
            stops,
            varied: None,
            has_ended: false,
            contrast: None,
            rescued: None,
            new_rule: None,
            until: None,
        };
        self.show_demo(demo, 0);
    }

    pub(super) fn show_demo(&mut self, demo: OpenDemo, stop: usize) {
        self.seek_to_stop(demo.stops[stop]);
        self.open_demo = Some(demo);
        self.close_panels();
        self.notices.clear();
        self.follow_clients();
    }

    pub(in crate::app) fn here(&self) -> Stop {
        Stop { at: self.time, cursor: self.history.cursor() }
    }

    /// Moves the playhead to just before a demo's cue (the part that one key press plays), if one begins at the current
    /// time. Links and reloads store only the time, which doesn't say whether the cue has begun.
    pub(in crate::app) fn seek_to_cue(&mut self) {
        let cues = self.scripted_demo().and_then(|demo| demo.stops.split_last());
        if let Some(stop) = cues.and_then(|(_, cues)| cues.iter().find(|it| it.at == self.time)) {
            self.seek_to_stop(*stop);
        }
    }

    fn scripted_demo(&self) -> Option<&OpenDemo> {
        self.open_demo.as_ref().filter(|demo| demo.is_on_script(&self.history))
    }

    fn written_demo(&self) -> Option<&OpenDemo> {
        self.open_demo.as_ref().filter(|demo| demo.is_as_written(&self.history))
    }

    pub(in crate::app) fn is_demo_as_written(&self) -> bool {
        self.written_demo().is_some_and(|demo| demo.slot.built_in().is_some())
    }

    /// Returns true if the page is showing a lecture demo's run, even one that the user has changed.
    pub(crate) fn is_in_demo(&self) -> bool {
        self.open_demo.is_some()
    }

    /// Returns the demo's opening question, or `None` once the demo's first part has played.
    pub(crate) fn demo_question(&self) -> Option<Rc<str>> {
        let demo = self.asking_demo()?;
        Some(Rc::clone(demo.new_rule.as_ref().map_or(&demo.question, |it| &it.question)))
    }

    fn asking_demo(&self) -> Option<&OpenDemo> {
        let has_question = |demo: &&OpenDemo| demo.varied.is_none() || demo.new_rule.is_some();
        self.scripted_demo().filter(|demo| demo.stops[0] == self.here()).filter(has_question)
    }

    /// Returns what the cluster's picture shows and omits in a lecture demo. While the opening question is up, the picture
    /// shows the requests that it asks about, and hides the setup's requests.
    pub(in crate::app) fn demo_focus(&self) -> Focus {
        let mut focus = Focus::default();
        focus.omitted.add_if(Omit::Merge, self.has_cue_ahead());
        let stops = self.asking_demo().map(|demo| &demo.stops[..]);
        let Some([from, to, ..]) = stops else { return focus };
        let cue =
            self.history.commands().iter().filter(|it| (*from..*to).contains(&Stop::before(it)));
        let requests = cue.map(|it| &*it.command).filter(|it| matches!(it, Command::Invoke(_)));
        Focus {
            upcoming: requests.cloned().collect(),
            earlier_requests: self.history.world().next_op().0,
            ..focus
        }
    }

    /// Returns true until the lecture demo has played its last cue (the part that one key press plays).
    pub(in crate::app) fn has_cue_ahead(&self) -> bool {
        self.scripted_demo().is_some_and(|demo| demo.cue_at(self.here()).is_some())
    }

    /// Returns true if a lecture demo is open, and its steps haven't been edited.
    pub(in crate::app) fn is_scene_as_opened(&self) -> bool {
        self.open_demo.is_some() && self.history.root().0 == 0
    }

    /// Returns true if the open lecture demo is unchanged and has never been played to its end.
    pub(in crate::app) fn has_unplayed_cue(&self) -> bool {
        self.is_scene_as_opened() && self.open_demo.as_ref().is_some_and(|demo| !demo.has_ended)
    }

    /// Returns the card of a built-in demo.
    pub fn lecture(&self) -> Option<LectureCard> {
        let demo = self.open_demo.as_ref()?;
        let labels = demo.slot.built_in()?.labels;
        let cue = self.written_demo().map(|it| it.cue_at(self.here()));
        Some(LectureCard {
            number: demo.slot.demo?,
            watch: self.demo_question(),
            cue: cue.flatten().map(|cue| labels[cue]),
            is_over: cue == Some(None),
            is_playing: demo.until.is_some(),
        })
    }

    /// Returns the open demo's panel. If the user's experiment has replaced the demo's run, the panel offers a way back to
    /// that run.
    pub(crate) fn demo_panel(&self) -> Option<DemoPanel> {
        let way_back = self.way_back();
        let question = self.demo_question();
        let is_unsaved = way_back.as_ref().is_some_and(|it| it.slot.is_in_lecture);
        let unsaved = is_unsaved.then(|| words::NOT_SAVED.to_owned());
        let Some(demo) = &self.open_demo else {
            let slot = Rc::clone(&way_back.as_ref()?.slot);
            return Some(DemoPanel {
                title: slot.untitled.clone(),
                slot,
                state: DemoState::Left,
                question,
                remarks: Vec::from_iter(unsaved),
                way_back,
            });
        };
        let mut remarks = Vec::new();
        let here = self.place_before_visit().unwrap_or_else(|| self.here());
        let slot = Rc::clone(&demo.slot);
        let cue = demo.cue_at(here);
        let state = match cue {
            // The replayed script would pass for the lecturer's own commands.
            _ if !self.is_scene_as_opened() => DemoState::Left,
            _ if !demo.is_on_script(&self.history) => {
                let has_change =
                    demo.own_commands(&self.history).iter().any(|it| WhatIf::can_be(&it.command));
                if has_change { DemoState::Changed } else { DemoState::Left }
            }
            Some(_) if demo.until.is_some() && self.visit.is_none() => DemoState::Playing,
            // The cue's label names an action that has already happened.
            Some(cue) if self.has_acted_between(demo.stops[cue], here) => {
                DemoState::Waiting(words::RESUME.into())
            }
            Some(cue) => DemoState::Waiting(Rc::clone(&demo.labels[cue])),
            None => DemoState::Over,
        };
        let begun = cue.map_or(usize::MAX, |cue| cue + usize::from(state == DemoState::Playing));
        if let Some(varied) = demo.varied.as_ref().filter(|_| demo.is_on_script(&self.history)) {
            if let Some(rule) = &demo.new_rule {
                remarks.extend(rule.overridden.clone());
                remarks.extend(rule.earlier_change.clone().filter(|_| state != DemoState::Over));
            }
            for deviation in varied.deviations.iter().filter(|it| it.stop < begun) {
                let remark = words::deviation(self.history.edge_world().names(), deviation);
                if !remarks.contains(&remark) {
                    remarks.push(remark);
                }
            }
            remarks.extend(
                (varied.recovery > SimDuration::ZERO)
                    .then(|| log::recovered_after(varied.recovery)),
            );
        }
        if state == DemoState::Over {
            remarks.extend(demo.contrast.clone());
        }
        remarks.extend(unsaved);
        let title = match state {
            _ if demo.varied.is_some() => words::varied(&slot.untitled),
            DemoState::Over => slot.title.clone(),
            _ => slot.untitled.clone(),
        };
        Some(DemoPanel { slot, title, state, question, remarks, way_back })
    }

    fn has_acted_between(&self, from: Stop, to: Stop) -> bool {
        self.history.commands().iter().any(|it| (from.cursor..to.cursor).contains(&it.after))
    }

    /// Returns the view in which the run opens. On a large screen, a built-in demo may choose a different view from the
    /// run's own.
    pub(in crate::app) fn opening_view(&self) -> StageView {
        let demo = self.open_demo.as_ref().filter(|_| self.selection.is_large);
        demo.and_then(|it| it.slot.built_in()?.projected_view).unwrap_or_else(|| self.own_view())
    }

    pub(in crate::app) fn is_in_own_view(&self) -> bool {
        [self.own_view(), self.opening_view()].contains(&self.selection.view)
    }

    /// Switches projector mode on or off. A demo also switches to its opening view for that mode, unless the lecturer
    /// has chosen another view.
    pub(in crate::app) fn enlarge(&mut self, is_large: bool) {
        // Finding a run's own view parses its file, which the first minute must not do (docs/contributing/performance.md).
        let follows = self.open_demo.is_some() && self.selection.view == self.opening_view();
        self.selection.is_large = is_large;
        if follows && self.selection.view != self.opening_view() {
            self.show_view(self.opening_view());
        }
    }

    /// Returns a bookmark that leads back to the original demo. Returns `None` unless an experiment has changed or replaced
    /// the demo's run.
    pub(crate) fn way_back(&self) -> Option<Bookmark> {
        let Some(demo) = &self.open_demo else { return self.bookmark.clone() };
        if demo.is_as_written(&self.history) {
            return None;
        }
        // Undo can bring back a what-if of an earlier demo.
        let own = self.bookmark.clone().filter(|it| it.slot == demo.slot);
        let start = || Bookmark { slot: Rc::clone(&demo.slot), at: demo.written_stops[0].at };
        Some(own.unwrap_or_else(start))
    }

    /// Returns the demo's last pause point before the playhead. Returns `None` if the user has changed the demo's run.
    pub(crate) fn earlier_stop(&self) -> Option<Bookmark> {
        let demo = self.written_demo()?;
        let stop = match demo.stop_at(self.here()) {
            Some(stop) => &demo.stops[stop.checked_sub(1)?],
            None => demo.stops.iter().rfind(|stop| **stop < self.here())?,
        };
        Some(Bookmark { slot: Rc::clone(&demo.slot), at: stop.at })
    }

    /// Returns true if a lecture demo is playing one of its parts, or is waiting for the key press that starts one.
    pub(in crate::app) fn is_on_cue(&self) -> bool {
        self.is_at_demo_stop() || self.open_demo.as_ref().is_some_and(|it| it.until.is_some())
    }

    /// Returns true if playback is at the demo's end, or right before a cue (the part that one key press plays).
    pub(in crate::app) fn is_at_demo_stop(&self) -> bool {
        self.scripted_demo().is_some_and(|demo| demo.stop_at(self.here()).is_some())
    }

    /// Returns true if playback has reached the end of a demo's cue (the part that one key press plays), or of a newly
    /// inserted step. Playback must stop there explicitly, because a run with traffic never goes idle.
    pub(in crate::app) fn has_finished_cue(&self) -> bool {
        let until = self.open_demo.as_ref().and_then(|demo| demo.until);
        until.is_some_and(|until| self.here() >= until) || self.has_finished_step()
    }

    pub(in crate::app) fn play_cue(&mut self) {
        match self.open_demo.as_ref().and_then(|demo| demo.until) {
            Some(until) => {
                while self.history.cursor() < until.cursor && self.step_on() {
                    self.follow_clients();
                }
                self.seek_to_stop(until);
            }
            None if self.play_what_if() => self.remember(),
            None => {
                self.close_panels();
                self.play();
            }
        }
    }

    /// Stops playback at the demo's next cue (the part that one key press plays). Also keeps the clients' carts in sync
    /// with the script.
    pub(in crate::app) fn follow_demo(&mut self) {
        let Some(mut demo) = self.open_demo.take() else { return };
        let is_on_script = demo.is_on_script(&self.history);
        if is_on_script && let Some(until) = demo.until {
            if self.here() >= until && !self.playback.is_paused() {
                self.seek_to_stop(until);
            }
            self.follow_clients();
        }
        if is_on_script {
            self.editor.follow_script(&self.history);
            demo.has_ended |= demo.cue_at(self.here()).is_none();
        }
        let is_playing = is_on_script && !self.playback.is_paused();
        let playing = if is_playing { demo.cue_at(self.here()) } else { None };
        demo.until = playing.map(|cue| demo.stops[cue + 1]);
        if demo.is_as_written(&self.history) && self.visit.is_none() {
            self.bookmark = Some(Bookmark { slot: Rc::clone(&demo.slot), at: self.time });
        }
        self.open_demo = Some(demo);
    }
}
