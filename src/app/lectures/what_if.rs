//! Plays a demo's story with the lecturer's changes. A rule goes into the setup, and a fault stays at its cue.

use super::state::{NewRule, OpenDemo};
use crate::app::document::{Edit, overriding_step};
use crate::app::lectures::demo::DemoPlayer;
use crate::app::lectures::progress::Cues;
use crate::app::lectures::stored::StoredChange;
use crate::app::state::header::Header;
use crate::app::state::run::played;
use crate::check::contrast::{Contrast, Ending};
use crate::dynamo::ids::Endpoint;
use crate::limits::RUN_STEPS_MAX;
use crate::question::Solver;
use crate::sim::command::Command;
use crate::sim::history::{History, Logged};
use crate::sim::story::{PlayedRun, Stop, Story};
use crate::sort::Gather;
use crate::text::page::{contrast, lecture as words};
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Finds the first write that one of `clocks` may have timestamped, and returns the run's position just before it. A write
/// qualifies if its client or coordinator is in `clocks`.
fn first_stamped(run: &PlayedRun, clocks: &[Endpoint]) -> Option<Stop> {
    let write = run.ledger().iter().filter(|it| it.is_write()).find(|write| {
        clocks.contains(&Endpoint::Client(write.client))
            || write.coordinator.is_some_and(|node| clocks.contains(&node.into()))
    })?;
    let requests = run.history.commands().iter().filter(|it| it.command.request().is_some());
    requests.map(Stop::before).find(|stop| stop.at >= write.invoked_at)
}

/// Adds the lecturer's commands `own` from `run` to `story`. A clock's setting has a cue of its own.
fn add_what_ifs(story: &mut Story, run: &History, own: &[Logged], [cue, clock_cue]: [usize; 2]) {
    for logged in own.chunks(1) {
        let is_clock = matches!(*logged[0].command, Command::Skew(..));
        story.add_what_ifs(if is_clock { clock_cue } else { cue }, run, logged);
    }
}

fn is_rule(logged: &Logged) -> bool {
    matches!(*logged.command, Command::Set(_))
}

/// Returns true if `contrast` concerns a request that is sent before the lecture's scene asks its question. The question
/// comes at the first stop of `varied`, the scene with the lecturer's changes.
fn precedes_question(contrast: &Contrast, before: &Ending<'_>, varied: &PlayedRun) -> bool {
    let Contrast::Answer { op, .. } = contrast else { return false };
    let counterpart = before.counterparts.as_ref().and_then(|all| *all.get(op)?);
    counterpart
        .is_some_and(|it| it < varied.history.world_at(varied.played.stops[0].cursor).next_op())
}

impl DemoPlayer<'_> {
    /// Replays the lecture's prepared run as soon as the lecturer changes a protocol setting. Does nothing if the lecturer
    /// has also sent requests, because the replay would drop them.
    pub(in crate::app) fn follow_demo_rule(&mut self) {
        let own = self.mode.demo().map_or(&[][..], |it| it.own_commands(self.document.history()));
        let is_due =
            own.last().is_some_and(is_rule) && own.iter().all(|it| it.command.request().is_none());
        if is_due && self.vary_demo() {
            self.outbox.remember();
        }
    }

    /// Replays a teacher's story with a change that the lecturer has just made, so that the run has its later steps again.
    pub(in crate::app) fn complete_what_if(&mut self) {
        let cues = Cues::of(self.mode, self.document);
        if cues.asks_again() && cues.has_unplayed_cue() && self.vary_demo() {
            self.outbox.remember();
        }
    }

    /// Plays the lecture's prepared run with the lecturer's changes. Returns false if there are no changes.
    pub(super) fn play_what_if(&mut self) -> bool {
        let has_changed = self.vary_demo();
        // A teacher's story asks its question again first.
        let is_asking = self.mode.demo().is_some_and(|it| it.screens.words().is_some());
        if has_changed && !is_asking && !self.document.history().is_at_edge() {
            self.player().play();
        }
        has_changed
    }

    /// Returns a header whose setup includes the protocol settings that the lecturer changed. Returns `None` if the setup
    /// stays the same, as when a change only undoes a step of the prepared run.
    fn header_with_rules(&mut self, own: &[Logged]) -> Option<Rc<Header>> {
        let (first, last) =
            (own.iter().find(|it| is_rule(it))?, own.iter().rfind(|it| is_rule(it))?);
        let before = self.document.history().world_at(first.after);
        let scenario = self.document.setup_with_change(&before, &last.command, self.outbox)?;
        Some(Rc::new(self.document.header().with(scenario)))
            .filter(|it| it.setup != self.document.header().setup)
    }

    /// Replays a lecture's prepared run with the lecturer's changes. Playback returns to the cue in which they were made.
    /// If the last cue is over, or the setup changed, it returns to the opening question instead, so that old results
    /// aren't mistaken for new ones. After a change to a clock that the setup sets, that clock's first write is replayed
    /// too. Returns false if nothing changed.
    pub(super) fn vary_demo(&mut self) -> bool {
        self.player().return_from_visit();
        if !Cues::of(self.mode, self.document).has_what_if() {
            return false;
        }
        let Some(mut demo) = self.mode.take_demo() else { return false };
        demo.changes.extend(StoredChange::of(&demo, self.document));
        let mut own = demo.own_commands(self.document.history()).to_vec();
        let has_rule = own.iter().any(is_rule);
        let made_in = demo.cue_at(Stop::before(&own[0]));
        let screen = demo.screen_for_change(has_rule || made_in.is_none());
        let screen_cue = screen.map(|it| demo.screens.all[it].cue);
        let mut cue = screen_cue.or(made_in).unwrap_or(0);
        let mut header = Rc::clone(self.document.header());
        if let Some(with_rules) = self.header_with_rules(&own) {
            header = with_rules;
            own.retain(|it| !is_rule(it));
        }
        if own.iter().any(is_rule) {
            cue = 0;
        }
        let original = played(demo.written.scenario());
        let written = demo.written.story_of_file(&original);
        let original = PlayedRun::recorded(original, written);
        let mut story = match &demo.varied {
            Some(varied) => varied.story.clone(),
            None => original.played.with_cues(&original.history, &demo.written_stops),
        };
        story.setup = header.setup.clone();
        let replaced_before = story.replaced_clocks().len();
        // A clock that is set after the end may have drifted all along, so it's set as late as possible.
        let clock_cue = screen_cue.or(made_in).unwrap_or(demo.stops.len().saturating_sub(2));
        add_what_ifs(&mut story, self.document.history(), &own, [cue, clock_cue]);
        let clocks = story.replaced_clocks();
        if story.setup == demo.written.setup && story.what_ifs().next().is_none() {
            self.player().load_history(Rc::clone(&demo.written), original.history, SimTime::ZERO);
            self.begin_demo(demo.slot);
            self.document.edit(Edit::RestoreStory, self.outbox);
            screen.into_iter().for_each(|it| self.show_screen(it));
            return true;
        }
        let run = story.play(RUN_STEPS_MAX);
        demo.compare(&original, &run);
        let is_over = demo.screens.last_question().is_some();
        let first_changed = demo.screens.solve(&Solver::of(&run));
        // A later question's picture would show the new answer of an earlier one.
        let screen = first_changed.filter(|_| has_rule && is_over).or(screen);
        let stamped = first_stamped(&run, &clocks);
        let PlayedRun { history, played: varied, .. } = run;
        let first = if has_rule || clocks.len() > replaced_before { 0 } else { cue };
        let earlier_start = stamped.filter(|write| first == 0 && *write < varied.stops[0]);
        demo.script = history.commands().to_vec();
        demo.stops.clone_from(&varied.stops);
        (demo.varied, demo.has_ended, demo.until) = (Some(varied), false, None);
        self.player().load_history(header, history, SimTime::ZERO);
        self.show_demo(*demo, first);
        if let Some(screen) = screen {
            self.show_screen(screen);
        } else if let Some(start) = earlier_start {
            self.playhead().stop_at(start);
        }
        true
    }
}

impl OpenDemo {
    /// Returns the screen that a teacher's story replays to after a change. That's the question's own if its answer is shown,
    /// or if the change `acts_on_past`. Once all are answered, it's the last question's.
    fn screen_for_change(&self, acts_on_past: bool) -> Option<usize> {
        let has_answered = self.screens.answer().is_some();
        self.screens.current()?;
        if has_answered {
            self.screens.home()
        } else if acts_on_past {
            self.screens.last_question().or_else(|| self.screens.home())
        } else {
            Some(self.screens.shown)
        }
    }

    /// Words how the run with the lecturer's changes differs from the original.
    fn compare(&mut self, original: &PlayedRun, varied: &PlayedRun) {
        let (mut before, after) = (Ending::of(original), &Ending::of(varied));
        let counterparts = original.played.iter();
        let counterparts =
            counterparts.filter_map(|(step, it)| Some((it.op?, varied.played.step(step.id)?.op)));
        before.counterparts =
            Some(counterparts.gather()).filter(|it: &BTreeMap<_, _>| !it.is_empty());
        let contrast = before.contrast(after);
        let line = contrast::line(&contrast, &before);
        let [old, new] = [&self.written.setup.policy, &varied.played.story.setup.policy];
        let added = Vec::from_iter(varied.played.story.what_ifs());
        // A built-in scene asks its question again only after a change of rules.
        self.new_rule = if old == new && self.screens.all.is_empty() {
            None
        } else {
            let changes_earlier = precedes_question(&contrast, &before, varied);
            Some(NewRule {
                question: words::what_if(old, new, varied.history.edge_world().names(), &added)
                    .into(),
                earlier_change: if changes_earlier {
                    Some(words::already_changed(&line))
                } else {
                    None
                },
                overridden: overriding_step(old, &varied.history),
            })
        };
        self.rescued = before.rescued(&contrast, after);
        self.contrast = Some(line);
    }
}
