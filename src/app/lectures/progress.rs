//! How far a demo has played, and what its card shows.

use super::screens::{Screens, Shows};
use crate::app::document::Document;
use crate::app::lectures::state::{Bookmark, DemoPanel, DemoState, OpenDemo};
use crate::app::mode::Mode;
use crate::app::visit::Visit;
use crate::checked::narrow;
use crate::depiction::{Focus, LectureCard, Omit, Withheld};
use crate::dynamo::ids::{ClientId, OpId};
use crate::dynamo::policy::Policy;
use crate::projection::headline::LastCue;
use crate::question::CatchUp;
use crate::sim::command::Command;
use crate::sim::story::{Stop, WhatIf};
use crate::text::log;
use crate::text::page::lecture as words;
use crate::time::SimDuration;
use std::rc::Rc;

/// The cues of the demo on the stage, if there is one. A cue is the part that one key press plays.
pub(crate) struct Cues<'a> {
    pub(in crate::app) demo: Option<&'a OpenDemo>,
    pub(in crate::app) document: &'a Document,
}

impl<'a> Cues<'a> {
    pub(in crate::app) fn of(mode: &'a Mode, document: &'a Document) -> Self {
        Self { demo: mode.demo(), document }
    }

    fn scripted_demo(&self) -> Option<&OpenDemo> {
        self.demo.filter(|demo| demo.is_on_script(self.document.history()))
    }

    pub(in crate::app) fn written_demo(&self) -> Option<&OpenDemo> {
        self.demo.filter(|demo| demo.is_as_written(self.document.history()))
    }

    pub(in crate::app) fn is_demo_as_written(&self) -> bool {
        self.written_demo().is_some_and(|demo| demo.slot.built_in().is_some())
    }

    /// Returns the words that the demo waits on: a stop of a teacher's story, or a scene's opening question.
    pub(crate) fn demo_question(&self) -> Option<Rc<str>> {
        if let Some(screens) = self.waiting_screens() {
            let words = screens.words()?;
            // The teacher's words may name the rule as it was.
            return Some(match &self.demo?.new_rule {
                Some(rule) => format!("{} {words}", rule.question).into(),
                None => words,
            });
        }
        let demo = self.asking_demo()?;
        Some(Rc::clone(demo.new_rule.as_ref().map_or(&demo.question, |it| &it.question)))
    }

    /// Returns the screens of a teacher's story, while it waits at one of them.
    fn waiting_screens(&self) -> Option<&Screens> {
        self.scripted_demo()
            .filter(|it| it.screen_at(self.document.here()).is_some())
            .map(|it| &it.screens)
    }

    pub(in crate::app) fn answer(&self) -> Option<Rc<str>> {
        self.waiting_screens()?.answer()
    }

    pub(in crate::app) fn answered_request(&self) -> Option<OpId> {
        self.waiting_screens()?.answered_request()
    }

    pub(in crate::app) fn withheld(&self) -> Option<Withheld> {
        self.waiting_screens()?.withheld()
    }

    /// Returns true if a verdict in the picture could answer the demo's question.
    pub(in crate::app) fn hides_verdict(&self) -> bool {
        self.asking_demo().is_some() || self.shows_only_facts()
    }

    /// Returns true while nothing may interpret a teacher's story, because the class has a question to answer.
    pub(in crate::app) fn shows_only_facts(&self) -> bool {
        match self.scripted_demo() {
            Some(demo) => demo.screens.awaits_answer(self.waiting_screens().is_some()),
            // The story will return to its question with the lecturer's change.
            None => {
                self.has_what_if() && self.demo.is_some_and(|it| it.screens.awaits_answer(true))
            }
        }
    }

    /// Returns the cue that is playing or has just played, if the headline may only say what it did.
    pub(in crate::app) fn last_cue(&self) -> Option<LastCue> {
        let demo = self.scripted_demo().filter(|_| self.shows_only_facts())?;
        let here = self.document.here();
        let has_begun = |cue: &Stop| *cue < here || *cue == here && demo.until.is_some();
        let cue = demo.stops.iter().take(demo.labels.len()).rposition(has_begun)?;
        let earlier = self.document.history().commands().iter();
        let earlier = earlier.take_while(|it| it.after < demo.stops[cue].cursor);
        let first_request = OpId(narrow(earlier.filter(|it| it.command.takes_op()).count()));
        Some(LastCue { steps: words::steps(&demo.labels[cue]).into(), first_request })
    }

    /// Lists the clients that act before the next stop of a teacher's story.
    fn expected_clients(&self) -> Vec<ClientId> {
        let Some(demo) = self.demo.filter(|it| !it.screens.all.is_empty()) else {
            return Vec::new();
        };
        let end = demo.screens.cue_of_next_stop().map(|cue| demo.stops[cue]);
        let steps =
            demo.script.iter().take_while(|it| end.is_none_or(|end| Stop::before(it) < end));
        steps.filter_map(|it| Some(it.command.request()?.client)).collect()
    }

    /// Returns the demo if it waits on a question.
    fn asking_demo(&self) -> Option<&OpenDemo> {
        let demo = self.scripted_demo()?;
        let is_asking = if demo.screens.all.is_empty() {
            demo.stops[0] == self.document.here()
                && (demo.varied.is_none() || demo.new_rule.is_some())
        } else {
            self.waiting_screens().is_some_and(|it| it.words().is_some() && it.question().is_some())
        };
        if is_asking { Some(demo) } else { None }
    }

    /// Returns what the cluster's picture shows and omits in a lecture demo. While the opening question is up, the picture
    /// shows the requests that it asks about, and hides the setup's requests.
    pub(in crate::app) fn demo_focus(&self) -> Focus {
        let mut focus = Focus { expected_clients: self.expected_clients(), ..Focus::default() };
        focus.omitted.add_if(Omit::Merge, self.has_cue_ahead());
        let stops = self
            .asking_demo()
            .map(|demo| &demo.stops[demo.screens.current().map_or(0, |it| it.cue)..]);
        let Some([from, to, ..]) = stops else { return focus };
        let cue = self
            .document
            .history()
            .commands()
            .iter()
            .filter(|it| (*from..*to).contains(&Stop::before(it)));
        let requests = cue.map(|it| &*it.command).filter(|it| matches!(it, Command::Invoke(_)));
        Focus {
            upcoming: requests.cloned().collect(),
            earlier_requests: self.document.world().next_op().0,
            ..focus
        }
    }

    /// Returns true until the lecture demo has played its last cue.
    pub(in crate::app) fn has_cue_ahead(&self) -> bool {
        self.scripted_demo().is_some_and(|demo| demo.cue_at(self.document.here()).is_some())
    }

    /// Returns true if a lecture demo is open, and its steps haven't been edited.
    pub(in crate::app) fn is_scene_as_opened(&self) -> bool {
        self.demo.is_some() && self.document.history().root().0 == 0
    }

    /// Returns true if the open lecture demo is unchanged and has never been played to its end.
    pub(in crate::app) fn has_unplayed_cue(&self) -> bool {
        self.is_scene_as_opened() && self.demo.is_some_and(|demo| !demo.has_ended)
    }

    /// Returns the card of a built-in demo.
    pub(crate) fn lecture(&self) -> Option<LectureCard> {
        let demo = self.demo?;
        let labels = demo.slot.built_in()?.labels;
        let cue = self.written_demo().map(|it| it.cue_at(self.document.here()));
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
    pub(in crate::app) fn demo_panel(
        &self,
        bookmark: Option<&Bookmark>,
        visit: Option<&Visit>,
    ) -> Option<DemoPanel> {
        let way_back = self.way_back(bookmark);
        let question = self.demo_question().or_else(|| self.answer());
        let is_unsaved = way_back.as_ref().is_some_and(|it| it.slot.is_in_lecture);
        let unsaved = if is_unsaved { Some(words::NOT_SAVED.to_owned()) } else { None };
        let Some(demo) = self.demo else {
            let slot = Rc::clone(&way_back.as_ref()?.slot);
            return Some(DemoPanel {
                title: slot.untitled.clone(),
                slot,
                state: DemoState::Left,
                question,
                asked: None,
                remarks: Vec::from_iter(unsaved),
                way_back,
            });
        };
        let here = visit.map_or_else(|| self.document.here(), Visit::place_before);
        let slot = Rc::clone(&demo.slot);
        let (cue, next) = (demo.cue_at(here), demo.next_screen(here));
        let state = match cue {
            // The replayed script would pass for the lecturer's own commands.
            _ if !self.is_scene_as_opened() => DemoState::Left,
            _ if self.has_what_if() => DemoState::Changed,
            _ if !demo.is_on_script(self.document.history()) => DemoState::Left,
            Some(_) if demo.until.is_some() && visit.is_none() => DemoState::Playing,
            _ if matches!(next, Some((_, Shows::Answer(_)))) => {
                DemoState::Waiting(words::SHOW_ANSWER.into())
            }
            _ if next.is_some() => DemoState::Waiting(words::RESUME.into()),
            // The cue's label names an action that has already happened.
            Some(cue) if self.document.has_acted_between(demo.stops[cue], here) => {
                DemoState::Waiting(words::RESUME.into())
            }
            Some(cue) => DemoState::Waiting(words::cue(&demo.labels[cue]).into()),
            None => DemoState::Over,
        };
        let begun = cue.map_or(usize::MAX, |cue| cue + usize::from(state == DemoState::Playing));
        let mut remarks = self.remarks_on_changes(demo, begun, &state);
        if let Some(cue) = cue.filter(|_| self.asking_demo().is_some()) {
            let end = demo.screens.cue_of_answer().unwrap_or(cue + usize::from(next.is_none()));
            let steps = demo.labels[cue..end.max(cue)].concat();
            // The button names the first step, unless it leads to another question.
            remarks
                .extend(words::then(steps.get(usize::from(next.is_none())..).unwrap_or_default()));
        }
        if self.asking_demo().is_some() && !demo.screens.all.is_empty() {
            remarks.extend(self.missing_repairs());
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
        let is_under_way = matches!(state, DemoState::Waiting(_) | DemoState::Playing);
        let asked = demo.screens.question().or_else(|| slot.question.clone());
        let is_headline = |asked: &str| question.as_ref().is_some_and(|it| it.ends_with(asked));
        let asked = asked.filter(|it| !is_headline(it) && (is_under_way || question.is_some()));
        Some(DemoPanel { slot, title, state, question, asked, remarks, way_back })
    }

    /// Names the repairs that the story has switched off. Nothing else on the screen shows that.
    fn missing_repairs(&self) -> Vec<String> {
        let own = &self.document.world().cluster().policy;
        let usual = Policy::of_new_cluster(self.document.header().preset);
        CatchUp::switched_off(own, &usual).into_iter().map(|it| it.sentence(own)).collect()
    }

    /// Returns true if a new rule makes a teacher's story ask its questions again.
    pub(in crate::app) fn asks_again(&self) -> bool {
        self.is_scene_as_opened() && self.demo.is_some_and(|it| it.screens.has_question())
    }

    /// Says what the lecturer's changes have done to the first `begun` cues of `demo`.
    fn remarks_on_changes(&self, demo: &OpenDemo, begun: usize, state: &DemoState) -> Vec<String> {
        let mut remarks = Vec::new();
        let Some(varied) = &demo.varied else { return remarks };
        if !demo.is_on_script(self.document.history()) {
            return remarks;
        }
        if let Some(rule) = &demo.new_rule {
            if !demo.screens.all.is_empty() && self.demo_question().is_none() {
                remarks.push(rule.question.to_string());
            }
            remarks.extend(rule.overridden.clone());
            if *state != DemoState::Over {
                remarks.extend(rule.earlier_change.clone());
            }
        }
        for deviation in varied.deviations.iter().filter(|it| it.stop < begun) {
            let remark = words::deviation(self.document.history().edge_world().names(), deviation);
            if !remarks.contains(&remark) {
                remarks.push(remark);
            }
        }
        if varied.recovery > SimDuration::ZERO {
            remarks.push(log::recovered_after(varied.recovery));
        }
        remarks
    }

    /// Returns true if the lecturer has made a change that the demo is yet to be replayed with.
    pub(super) fn has_what_if(&self) -> bool {
        let Some(demo) = self.demo else { return false };
        if !self.is_scene_as_opened() {
            return false;
        }
        let own = demo.own_commands(self.document.history());
        !demo.is_on_script(self.document.history())
            && own.iter().any(|it| WhatIf::can_be(&it.command))
    }

    /// Returns a bookmark that leads back to the original demo. Returns `None` unless an experiment has changed or replaced
    /// the demo's run.
    pub(in crate::app) fn way_back(&self, bookmark: Option<&Bookmark>) -> Option<Bookmark> {
        let Some(demo) = self.demo else { return bookmark.cloned() };
        if demo.is_as_written(self.document.history()) {
            return None;
        }
        // Undo can bring back a what-if of an earlier demo.
        let own = bookmark.cloned().filter(|it| it.slot == demo.slot);
        let start =
            || Bookmark { slot: Rc::clone(&demo.slot), at: demo.written_stops[0].at, screen: None };
        Some(own.unwrap_or_else(start))
    }

    /// Returns the demo's last pause point before the playhead. Returns `None` if the user has changed the demo's run.
    pub(crate) fn earlier_stop(&self) -> Option<Bookmark> {
        let demo = self.written_demo()?;
        if !demo.screens.all.is_empty() {
            let is_waiting = demo.screen_at(self.document.here()).is_some();
            let screen = demo.screens.shown.checked_sub(is_waiting.into())?;
            let at = demo.stops[demo.screens.all[screen].cue].at;
            return Some(Bookmark { slot: Rc::clone(&demo.slot), at, screen: Some(screen) });
        }
        let stop = match demo.stop_at(self.document.here()) {
            Some(stop) => &demo.stops[stop.checked_sub(1)?],
            None => demo.stops.iter().rfind(|stop| **stop < self.document.here())?,
        };
        Some(Bookmark { slot: Rc::clone(&demo.slot), at: stop.at, screen: None })
    }

    /// Returns true if a lecture demo is playing one of its parts, or is waiting for the key press that starts one.
    pub(in crate::app) fn is_on_cue(&self) -> bool {
        self.is_at_demo_stop() || self.demo.is_some_and(|it| it.until.is_some())
    }

    /// Returns true if playback is at the demo's end, or right before a cue.
    pub(in crate::app) fn is_at_demo_stop(&self) -> bool {
        self.scripted_demo().is_some_and(|demo| demo.stop_at(self.document.here()).is_some())
    }
}
