//! Plays a demo's story with the lecturer's changes. A rule goes into the setup, and a fault stays at its cue.

use super::state::{DemoState, NewRule, OpenDemo};
use crate::app::model::Model;
use crate::app::state::header::Header;
use crate::app::state::run::played;
use crate::app::story::overriding_step;
use crate::check::contrast::{Contrast, Ending};
use crate::dynamo::ids::Endpoint;
use crate::limits::RUN_STEPS_MAX;
use crate::sim::command::Command;
use crate::sim::history::{History, Logged};
use crate::sim::story::{PlayedStory, Stop};
use crate::sort::Gather;
use crate::text::page::{contrast, lecture as words};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Finds the first write that one of `clocks` may have timestamped, and returns the run's position just before it. A write
/// qualifies if its client or coordinator is in `clocks`.
fn first_stamped(run: &History, ending: &Ending<'_>, clocks: &[Endpoint]) -> Option<Stop> {
    let write = ending.ledger.iter().filter(|it| it.is_write()).find(|write| {
        clocks.contains(&Endpoint::Client(write.client))
            || write.coordinator.is_some_and(|node| clocks.contains(&node.into()))
    })?;
    let requests = run.commands().iter().filter(|it| it.command.request().is_some());
    requests.map(Stop::before).find(|stop| stop.at >= write.invoked_at)
}

fn is_rule(logged: &Logged) -> bool {
    matches!(*logged.command, Command::Set(_))
}

/// Returns true if `contrast` concerns a request that is sent before the lecture's scene asks its question. The question
/// comes at the first stop of `varied`, the scene with the lecturer's changes.
fn precedes_question(
    contrast: &Contrast,
    before: &Ending<'_>,
    run: &History,
    varied: &PlayedStory,
) -> bool {
    let Contrast::Answer { op, .. } = contrast else { return false };
    let counterpart = before.counterparts.as_ref().and_then(|all| *all.get(op)?);
    counterpart.is_some_and(|it| it < run.world_at(varied.stops[0].cursor).next_op())
}

impl Model {
    /// Replays the lecture's prepared run as soon as the lecturer changes a protocol setting. Does nothing if the lecturer
    /// has also sent requests, because the replay would drop them.
    pub(in crate::app) fn follow_demo_rule(&mut self) {
        let own = self.open_demo.as_ref().map_or(&[][..], |it| it.own_commands(&self.history));
        let is_due =
            own.last().is_some_and(is_rule) && own.iter().all(|it| it.command.request().is_none());
        if is_due && self.vary_demo() {
            self.remember();
        }
    }

    /// Plays the lecture's prepared run with the lecturer's changes. Returns false if there are no changes.
    pub(super) fn play_what_if(&mut self) -> bool {
        let has_changed = self.vary_demo();
        if has_changed && !self.history.is_at_edge() {
            self.play();
        }
        has_changed
    }

    /// Returns a header whose setup includes the protocol settings that the lecturer changed. Returns `None` if the setup
    /// stays the same, as when a change only undoes a step of the prepared run.
    fn header_with_rules(&mut self, own: &[Logged]) -> Option<Rc<Header>> {
        let (first, last) =
            (own.iter().find(|it| is_rule(it))?, own.iter().rfind(|it| is_rule(it))?);
        let before = self.history.world_at(first.after);
        let scenario = self.setup_with_change(&before, &last.command)?;
        Some(Rc::new(self.header.with(scenario))).filter(|it| it.setup != self.header.setup)
    }

    /// Replays a lecture's prepared run with the lecturer's changes. Playback returns to the cue (the part that one press
    /// plays) in which they were made. If the last cue is over, or the setup changed, it returns to the opening question
    /// instead, so that old results aren't mistaken for new ones. After a change to a clock that the setup sets, that
    /// clock's first write is replayed too. Returns false if nothing changed.
    fn vary_demo(&mut self) -> bool {
        self.return_from_visit();
        let is_changed = self.demo_panel().is_some_and(|it| it.state == DemoState::Changed);
        let Some(demo) = self.open_demo.take_if(|_| is_changed) else { return false };
        let mut own = demo.own_commands(&self.history).to_vec();
        let has_rule = own.iter().any(is_rule);
        let made_in = demo.cue_at(Stop::before(&own[0]));
        let mut cue = made_in.unwrap_or(0);
        if let Some(header) = self.header_with_rules(&own) {
            self.header = header;
            own.retain(|it| !is_rule(it));
        }
        if own.iter().any(is_rule) {
            cue = 0;
        }
        let original = played(demo.written.scenario());
        let written = Self::story_of_file(&demo.written, &original);
        let mut story = match &demo.varied {
            Some(varied) => varied.story.clone(),
            None => written.with_cues(&original, &demo.written_stops),
        };
        story.setup = self.header.setup.clone();
        let replaced_before = story.replaced_clocks().len();
        // A clock that is set after the end may have drifted all along, so it's set as late as possible.
        let clock_cue = made_in.unwrap_or(demo.stops.len().saturating_sub(2));
        for logged in own.chunks(1) {
            let is_clock = matches!(*logged[0].command, Command::Skew(..));
            story.add_what_ifs(if is_clock { clock_cue } else { cue }, &self.history, logged);
        }
        let clocks = story.replaced_clocks();
        if story.setup == demo.written.setup && story.what_if_count() == 0 {
            self.header = Rc::clone(&demo.written);
            self.load_history(original);
            self.begin_demo(demo.slot);
            self.read_saved_story();
            return true;
        }
        let (history, varied) = story.play(RUN_STEPS_MAX);
        let (mut before, after) = (Ending::of(&original), Ending::of(&history));
        let counterparts =
            written.iter().filter_map(|(step, it)| Some((it.op?, varied.step(step.id)?.op)));
        before.counterparts =
            Some(counterparts.gather()).filter(|it: &BTreeMap<_, _>| !it.is_empty());
        let contrast = before.contrast(&after);
        let line = contrast::line(&contrast, &before);
        let [old, new] = [&demo.written.setup.policy, &story.setup.policy];
        let new_rule = (old != new).then(|| NewRule {
            question: words::what_if(old, new).into(),
            earlier_change: precedes_question(&contrast, &before, &history, &varied)
                .then(|| words::already_changed(&line)),
            overridden: overriding_step(old, &history),
        });
        let stamped = first_stamped(&history, &after, &clocks);
        let first = if has_rule || clocks.len() > replaced_before { 0 } else { cue };
        let earlier_start = stamped.filter(|write| first == 0 && *write < varied.stops[0]);
        let demo = OpenDemo {
            script: history.commands().to_vec(),
            stops: varied.stops.clone(),
            varied: Some(varied),
            has_ended: false,
            contrast: Some(line),
            rescued: before.rescued(&contrast, &after),
            new_rule,
            until: None,
            ..demo
        };
        self.load_history(history);
        self.show_demo(demo, first);
        if let Some(start) = earlier_start {
            self.seek_to_stop(start);
        }
        true
    }
}
