//! Plays a scene: a run that opens on a question, and waits for the lecturer before each cue.

use crate::app::model::Model;
use crate::app::runs::open::played;
use crate::app::state::lecture::{Bookmark, OpenScene, ScenePanel, SceneState, Slot};
use crate::app::time_travel::branches::command_name;
use crate::check::contrast::Ending;
use crate::dynamo::ids::Endpoint;
use crate::scene::Omit;
use crate::scene::{Focus, LectureCard};
use crate::sim::command::Command;
use crate::sim::history::{Cursor, History};
use crate::sim::variation::{Insertion, Stop, Variation};
use crate::text::log;
use crate::text::page::{contrast, lecture as words};
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// Splits a teacher's own run wherever no client waits: once time has passed, and between a fault and the request
/// that meets it. Its first settings need no cue.
pub(in crate::app) fn own_cues(run: &History) -> (Vec<Stop>, Vec<Rc<str>>) {
    use Command::{Capacity, Fill, Link, Network, Seed, Set, Skew};
    let is_setting = |it: &Command| {
        matches!(it, Set(_) | Network(_) | Seed(_) | Fill(_) | Link(_) | Skew(..) | Capacity(..))
    };
    let (mut cues, mut last) = (Vec::<(Stop, Vec<String>)>::new(), SimTime::ZERO);
    for logged in run.commands().iter().skip_while(|it| is_setting(&it.command)) {
        let is_idle =
            || run.world_at(logged.after).clients().iter().all(|it| it.pending.is_empty());
        let is_request = matches!(*logged.command, Command::Invoke(_));
        match cues.last_mut().filter(|_| logged.at == last && !is_request || !is_idle()) {
            Some((_, actions)) => actions.push(command_name(run, logged)),
            None => cues.push((Stop::before(logged), vec![command_name(run, logged)])),
        }
        last = logged.at;
    }
    cues.into_iter().map(|(stop, actions)| (stop, words::cue(&actions).into())).unzip()
}

/// Returns the moment before the first write that one of these clocks may have stamped.
fn first_stamped(run: &History, ending: &Ending<'_>, clocks: &[Endpoint]) -> Option<Stop> {
    let write = ending.ledger.iter().filter(|it| it.is_write()).find(|write| {
        clocks.contains(&Endpoint::Client(write.client))
            || write.coordinator.is_some_and(|node| clocks.contains(&node.into()))
    })?;
    let requests = run.commands().iter().filter(|it| it.command.request().is_some());
    requests.map(Stop::before).find(|stop| stop.at >= write.invoked_at)
}

impl Model {
    /// Turns the run that has just opened into a scene, and seeks to its first cue.
    pub(in crate::app) fn begin_scene(&mut self, slot: Rc<Slot>) {
        let run = &self.history;
        let before = |ms: &u64| {
            let at = SimTime((ms - 1) * 1_000);
            Stop { at, cursor: Cursor(run.world_at_time(at).steps()) }
        };
        let ((mut stops, labels), question) = match slot.built_in() {
            Some(scene) => {
                let labels = scene.labels.iter().map(|it| Rc::from(*it)).collect();
                (
                    (scene.cues_ms.iter().map(before).collect(), labels),
                    self.header.scenario().about(),
                )
            }
            None => {
                let (mut stops, mut labels) = own_cues(run);
                let first = slot.setup_cues.min(stops.len().saturating_sub(1));
                ((stops.split_off(first), labels.split_off(first)), words::OWN_QUESTION)
            }
        };
        stops.push(Stop::at_edge(run));
        let scene = OpenScene {
            question: slot.question.clone().unwrap_or_else(|| question.into()),
            slot,
            labels,
            script: run.commands().to_vec(),
            written_stops: stops.clone(),
            stops,
            changes: Vec::new(),
            deviations: Vec::new(),
            recovery: SimDuration::ZERO,
            contrast: None,
            until: None,
        };
        self.show_scene(scene, 0);
    }

    fn show_scene(&mut self, scene: OpenScene, stop: usize) {
        self.seek_to_stop(scene.stops[stop]);
        self.open_scene = Some(scene);
        self.close_panels();
        self.notices.clear();
        self.follow_clients();
    }

    /// Plays the script with the lecturer's changes, from the cue in which they were made. It starts at the first
    /// cue if the last is over, or if a rule or a clock changed: results under the old one would pass for the new
    /// one's. A clock's change also replays the first write that it stamped.
    /// Returns false if there's no such change.
    pub(in crate::app) fn vary_scene(&mut self) -> bool {
        self.return_from_visit();
        let is_changed = self.scene_panel().is_some_and(|it| it.state == SceneState::Changed);
        let Some(mut scene) = self.open_scene.take_if(|_| is_changed) else { return false };
        let own = scene.own_commands(&self.history);
        let has_new_rule =
            own.iter().any(|it| matches!(*it.command, Command::Set(_) | Command::Skew(..)));
        let cue = scene.cue_at(Stop::before(&own[0])).filter(|_| !has_new_rule).unwrap_or(0);
        scene.changes.iter_mut().for_each(|change| change.stop = change.stop.min(cue));
        for logged in own.iter().filter(|it| Insertion::can_move(&it.command)) {
            let change = Insertion::new(cue, &self.history, logged);
            scene.changes.pop_if(|last| change.overrides(last));
            scene.changes.push(change);
        }
        let original = played(self.header.scenario());
        let Variation { history, stops, deviations, recovery, .. } =
            Variation::play(&original, self.header.preset, &scene.written_stops, &scene.changes);
        let (before, after) = (Ending::of(&original), Ending::of(&history));
        let contrast = contrast::line(&before.contrast(&after), &before);
        let clocks = Vec::from_iter(scene.changes.iter().filter_map(Insertion::clock));
        let stamped = first_stamped(&history, &after, &clocks);
        let earlier_start = stamped.filter(|write| cue == 0 && *write < stops[0]);
        let scene = OpenScene {
            script: history.commands().to_vec(),
            stops,
            deviations,
            recovery,
            contrast: Some(contrast),
            until: None,
            ..scene
        };
        self.load_history(history);
        self.show_scene(scene, cue);
        if let Some(start) = earlier_start {
            self.seek_to_stop(start);
        }
        if !self.history.is_at_edge() {
            self.play();
        }
        true
    }

    fn here(&self) -> Stop {
        Stop { at: self.time, cursor: self.history.cursor() }
    }

    fn seek_to_stop(&mut self, stop: Stop) {
        self.pause();
        self.history.seek(stop.cursor);
        self.time = stop.at;
    }

    /// Moves back before a cue that begins at this very time. Links and reloads know only the time.
    pub(in crate::app) fn seek_to_cue(&mut self) {
        let cues = self.scripted_scene().and_then(|scene| scene.stops.split_last());
        if let Some(stop) = cues.and_then(|(_, cues)| cues.iter().find(|it| it.at == self.time)) {
            self.seek_to_stop(*stop);
        }
    }

    fn scripted_scene(&self) -> Option<&OpenScene> {
        self.open_scene.as_ref().filter(|scene| scene.is_on_script(&self.history))
    }

    fn written_scene(&self) -> Option<&OpenScene> {
        self.open_scene.as_ref().filter(|scene| scene.is_as_written(&self.history))
    }

    pub(in crate::app) fn is_scene_as_written(&self) -> bool {
        self.written_scene().is_some_and(|scene| scene.slot.built_in().is_some())
    }

    /// Returns true if the run on the stage is a scene's, changed or not.
    pub(crate) fn is_in_scene(&self) -> bool {
        self.open_scene.is_some()
    }

    /// Returns the scene's question until its first cue plays.
    pub(crate) fn scene_question(&self) -> Option<Rc<str>> {
        self.asking_scene().map(|scene| Rc::clone(&scene.question))
    }

    fn asking_scene(&self) -> Option<&OpenScene> {
        self.written_scene().filter(|scene| scene.stops[0] == self.here())
    }

    /// While the question is open, the stage shows the requests that it asks about, and not those of the setup.
    pub(in crate::app) fn scene_focus(&self) -> Focus {
        let mut focus = Focus::default();
        focus.omitted.add_if(Omit::Merge, self.has_cue_ahead());
        let stops = self.asking_scene().map(|scene| &scene.stops[..]);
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

    /// Returns true until the last cue is over.
    pub(in crate::app) fn has_cue_ahead(&self) -> bool {
        self.scripted_scene().is_some_and(|scene| scene.cue_at(self.here()).is_some())
    }

    /// Returns the card of a built-in scene.
    pub fn lecture(&self) -> Option<LectureCard> {
        let scene = self.open_scene.as_ref()?;
        let (labels, cue) =
            (scene.slot.built_in()?.labels, self.written_scene().map(|it| it.cue_at(self.here())));
        Some(LectureCard {
            number: scene.slot.scene?,
            watch: self.scene_question(),
            cue: cue.flatten().map(|cue| labels[cue]),
            is_over: cue == Some(None),
            is_playing: scene.until.is_some(),
        })
    }

    /// Returns the panel of the open scene, or of one whose run a what-if has replaced.
    pub(crate) fn scene_panel(&self) -> Option<ScenePanel> {
        let (way_back, question, mut remarks) =
            (self.way_back(), self.scene_question(), Vec::new());
        let Some(scene) = &self.open_scene else {
            let slot = Rc::clone(&way_back.as_ref()?.slot);
            return Some(ScenePanel {
                title: slot.untitled.clone(),
                slot,
                state: SceneState::Left,
                question,
                remarks,
                way_back,
            });
        };
        let here = self.place_before_visit().unwrap_or_else(|| self.here());
        let (slot, cue) = (Rc::clone(&scene.slot), scene.cue_at(here));
        let state = match cue {
            _ if !scene.is_on_script(&self.history) => {
                let has_change = scene
                    .own_commands(&self.history)
                    .iter()
                    .any(|it| Insertion::can_move(&it.command));
                if has_change { SceneState::Changed } else { SceneState::Left }
            }
            Some(_) if scene.until.is_some() && self.visit.is_none() => SceneState::Playing,
            Some(cue) => SceneState::Waiting(Rc::clone(&scene.labels[cue])),
            None => SceneState::Over,
        };
        let begun = cue.map_or(usize::MAX, |cue| cue + usize::from(state == SceneState::Playing));
        for deviation in scene
            .deviations
            .iter()
            .filter(|it| it.stop < begun && scene.is_on_script(&self.history))
        {
            let remark = words::deviation(self.history.edge_world().names(), deviation);
            remarks.extend((!remarks.contains(&remark)).then_some(remark));
        }
        if scene.recovery > SimDuration::ZERO && scene.is_on_script(&self.history) {
            remarks.push(log::recovered_after(scene.recovery));
        }
        if state == SceneState::Over {
            remarks.extend(scene.contrast.clone());
        }
        let title = match state {
            _ if !scene.changes.is_empty() => words::varied(&slot.untitled),
            SceneState::Over => slot.title.clone(),
            _ => slot.untitled.clone(),
        };
        Some(ScenePanel { slot, title, state, question, remarks, way_back })
    }

    /// Returns the scene's own headline, at the end of a cue that played as written.
    pub(in crate::app) fn scene_point(&self) -> Option<&'static str> {
        // Other views may have a headline of their own.
        let is_own = self.selection.view == self.own_view() && !self.has_chosen_history();
        let scene = self.written_scene().filter(|_| is_own)?;
        *scene.slot.built_in()?.points.get(scene.stop_at(self.here())?.checked_sub(1)?)?
    }

    /// Returns the scene's steady headline between two of its stops, if it has one.
    pub(in crate::app) fn scene_meanwhile(&self) -> Option<&'static str> {
        let scene = self
            .written_scene()
            .filter(|_| self.visit.is_none() && self.selection.view == self.own_view())?;
        let cue = scene
            .stops
            .windows(2)
            .position(|stops| stops[0].at < self.time && self.time < stops[1].at)?;
        scene.slot.built_in()?.meanwhile.get(cue).copied()
    }

    /// Returns where the scene was, if a what-if has changed or replaced its run.
    pub(crate) fn way_back(&self) -> Option<Bookmark> {
        let Some(scene) = &self.open_scene else { return self.bookmark.clone() };
        // Undo can bring back a what-if of an earlier scene.
        let own = self.bookmark.clone().filter(|it| it.slot == scene.slot);
        let start = || Bookmark { slot: Rc::clone(&scene.slot), at: scene.written_stops[0].at };
        (!scene.is_as_written(&self.history)).then(|| own.unwrap_or_else(start))
    }

    /// Returns the scene's last stop before the playhead, unless a what-if has changed its run.
    pub(crate) fn earlier_stop(&self) -> Option<Bookmark> {
        let scene = self.written_scene()?;
        let stop = match scene.stop_at(self.here()) {
            Some(stop) => &scene.stops[stop.checked_sub(1)?],
            None => scene.stops.iter().rfind(|stop| **stop < self.here())?,
        };
        Some(Bookmark { slot: Rc::clone(&scene.slot), at: stop.at })
    }

    /// Returns true if a scene is waiting for a cue or playing one.
    pub(in crate::app) fn is_on_cue(&self) -> bool {
        self.is_at_scene_stop() || self.open_scene.as_ref().is_some_and(|it| it.until.is_some())
    }

    /// Returns true if the playhead is right before a cue or at the end of the script.
    pub(in crate::app) fn is_at_scene_stop(&self) -> bool {
        self.scripted_scene().is_some_and(|scene| scene.stop_at(self.here()).is_some())
    }

    /// Returns true if playback has reached the end of its cue. An open shop would go on by itself.
    pub(in crate::app) fn has_finished_cue(&self) -> bool {
        let until = self.open_scene.as_ref().and_then(|scene| scene.until);
        until.is_some_and(|until| self.here() >= until)
    }

    pub(in crate::app) fn play_cue(&mut self) {
        match self.open_scene.as_ref().and_then(|scene| scene.until) {
            Some(until) => {
                while self.history.cursor() < until.cursor && self.step_on() {
                    self.follow_clients();
                }
                self.seek_to_stop(until);
            }
            None if self.vary_scene() => self.remember(),
            None => {
                self.close_panels();
                self.play();
            }
        }
    }

    /// Stops playback at the next cue and keeps the clients' carts in sync with the script.
    pub(in crate::app) fn follow_scene(&mut self) {
        let Some(mut scene) = self.open_scene.take() else { return };
        let is_on_script = scene.is_on_script(&self.history);
        if let Some(until) = scene.until.filter(|_| is_on_script) {
            if self.here() >= until && !self.playback.is_paused() {
                self.seek_to_stop(until);
            }
            self.follow_clients();
        }
        if is_on_script {
            self.editor.follow_script(&self.history);
        }
        let playing =
            scene.cue_at(self.here()).filter(|_| is_on_script && !self.playback.is_paused());
        scene.until = playing.map(|cue| scene.stops[cue + 1]);
        if scene.is_as_written(&self.history) && self.visit.is_none() {
            self.bookmark = Some(Bookmark { slot: Rc::clone(&scene.slot), at: self.time });
        }
        self.open_scene = Some(scene);
    }
}
