//! Opens explanations, runs their forks between frames, and compares a fork with the run.

use crate::app::model::Model;
use crate::app::state::side_by_side::SideBySide;
use crate::app::state::why::{Comparison, Why};
use crate::app::{Speed, TimeMsg, Tone, WhyMsg};
use crate::check::why::{Inquiry, Question};
use crate::dynamo::ids::{NodeId, OpId};
use crate::projection::{Selection, why};
use crate::scene::{self, Prompt, WhyPanel};
use crate::sim::history::BranchId;
use crate::text::why as words;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// How many batches of replay steps run in each frame, to answer "why?". With several batches, several short replays can
/// finish in one frame.
const SLICES: u32 = 6;
const SLICE_STEPS: u32 = 250;
/// In a run with at most this many events, the replays that answer "why?" start in the first frame. In a longer run,
/// collecting the possible causes fills that frame, so the replays start in the next.
const SHORT_RUN_EVENTS: u32 = 2_000;

impl Model {
    pub fn why(&self) -> Option<Rc<WhyPanel>> {
        self.why.as_ref().map(|why| Rc::clone(&why.panel))
    }

    pub fn comparison(&self) -> Option<Rc<scene::Comparison>> {
        self.sides()?.scene.clone()
    }

    /// Returns true if the playback controls and animation frames drive the side-by-side view instead of the run.
    pub(crate) fn shares_clock(&self) -> bool {
        self.other_system.is_some() || self.comparison().is_some()
    }

    /// Returns the titles of the side-by-side view, if it shows the run before and after an edit.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn compared_editions(&self) -> Option<[Rc<str>; 2]> {
        self.steps.sides.as_ref()?;
        Some(self.editions.last_action(&self.history)?.summary.sides.clone())
    }

    fn sides(&self) -> Option<&SideBySide> {
        let of_why = || Some(&self.why.as_ref()?.comparison.as_ref()?.sides);
        self.other_system
            .as_ref()
            .map(|it| &it.sides)
            .or(self.steps.sides.as_deref())
            .or_else(of_why)
    }

    /// Returns true while [`WhyMsg::Work`] has something to do.
    pub fn has_forks_to_run(&self) -> bool {
        self.why.as_ref().is_some_and(|why| !why.inquiry.is_done())
            || self.sides().is_some_and(|sides| sides.scene.is_none())
    }

    /// Lists the **Why?** questions that the page offers about this node and the selected key.
    pub fn prompts(&self, node: u16) -> Vec<Prompt> {
        let world = self.history.world();
        let mut cache = self.cache.borrow_mut();
        let key = world.names().key_or_unused(&self.selection.key);
        why::prompts(NodeId(node), key, cache.ledger(&self.history), world, self.time)
    }

    pub(in crate::app) fn update_why(&mut self, msg: WhyMsg) {
        match msg {
            WhyMsg::Ask(question) => self.ask_why(Some(question)),
            WhyMsg::AskAbout(op) => self.ask_why(Some(self.question_about(op))),
            WhyMsg::AskAboutStage => {
                self.ask_why(self.scene().headline.as_ref().and_then(|it| it.question))
            }
            WhyMsg::Work => self.run_forks(),
            WhyMsg::Compare(index) => _ = self.open_fork(index),
            WhyMsg::Close if self.steps.sides.is_some() => self.steps.sides = None,
            WhyMsg::Close if self.other_system.is_some() => self.other_system = None,
            WhyMsg::Close => _ = self.why.take_if(|why| why.comparison.take().is_none()),
            WhyMsg::FitStages(size, needs) => {
                self.change_comparison(|it| {
                    (it.selection.stage, it.selection.needs) = (size, needs)
                });
            }
            WhyMsg::Seek(time) => {
                self.change_comparison(|it| (it.now, it.is_playing) = (time, false))
            }
        }
    }

    pub(in crate::app) fn ask_why(&mut self, question: Option<Question>) {
        self.pause();
        let Some(mut inquiry) = question.and_then(|it| Inquiry::new(&self.history, self.time, it))
        else {
            return self.notify(Tone::Information, words::NOT_NOW);
        };
        if let Some(story) =
            self.story_to_save(&self.history).filter(|_| self.history.world().shop().is_none())
        {
            inquiry.follow_story(&story);
        }
        self.selection.node = None;
        self.selection.message = None;
        let panel = Rc::new(why::panel(&inquiry, &self.history));
        self.why = Some(Box::new(Why { inquiry, run: self.run_stamp(), panel, comparison: None }));
        if self.history.world().trace_length() <= SHORT_RUN_EVENTS {
            self.run_forks();
        }
    }

    /// Closes the explanation if the run has changed, or an inspector has opened.
    pub(in crate::app) fn follow_why(&mut self) {
        let is_inspecting = self.selection.node.is_some() || self.selection.message.is_some();
        let stamp = self.run_stamp();
        self.why.take_if(|why| is_inspecting || why.run != stamp);
        self.other_system.take_if(|replay| replay.run != stamp || self.why.is_some());
    }

    /// Moves the playhead of the side-by-side view, for a playback control or an animation frame. Both runs share that
    /// playhead.
    pub(in crate::app) fn move_shared_clock(&mut self, msg: TimeMsg) {
        let us_per_second = self.playback.speed().us_a_second();
        self.change_comparison(|it| match msg {
            TimeMsg::Frame(us) => {
                let length = |unit| SimDuration::from_us(us.saturating_mul(us_per_second) / unit);
                it.pass(length(1_000_000), length(Speed::COMMON_US_A_SECOND));
            }
            TimeMsg::Tick | TimeMsg::StepForward => it.now = it.next_event(),
            TimeMsg::TogglePlay => it.toggle(),
            TimeMsg::JumpToStart => it.now = SimTime::ZERO,
            TimeMsg::JumpToEnd => it.now = SimTime(u64::MAX),
            _ => it.is_playing = false,
        });
    }

    fn run_stamp(&self) -> (BranchId, usize) {
        (self.history.current(), self.history.commands().len())
    }

    fn question_about(&self, op: u32) -> Question {
        let mut cache = self.cache.borrow_mut();
        Question::about_request(OpId(op), cache.ledger(&self.history), self.history.world())
    }

    fn run_forks(&mut self) {
        if let Some(replay) = self.other_system.as_mut().filter(|it| it.sides.scene.is_none()) {
            return replay.build(&self.history);
        }
        let Some(why) = self.why.as_deref_mut() else { return };
        if let Some(comparison) = why.comparison.as_mut().filter(|it| it.sides.scene.is_none()) {
            return comparison.build(&why.inquiry, SLICE_STEPS);
        }
        (0..SLICES).for_each(|_| why.inquiry.advance(&self.history, SLICE_STEPS));
        why.panel = Rc::new(why::panel(&why.inquiry, &self.history));
    }

    fn open_fork(&mut self, index: usize) -> Option<()> {
        self.pause();
        let why = self.why.as_deref_mut()?;
        let words = words::Wording::new(why.inquiry.world(), why.inquiry.ledger());
        let (label, trial) =
            words.what_ifs(&why.inquiry, self.history.whole_trace()).into_iter().nth(index)?;
        let change = label.into();
        let trial = trial.clone();
        let selection = Selection { request: None, ..self.selection.clone() };
        why.comparison = Some(Comparison::new(
            &self.history,
            why.inquiry.answered_at(),
            trial,
            change,
            selection,
        ));
        self.run_forks();
        Some(())
    }

    fn change_comparison(&mut self, change: impl FnOnce(&mut SideBySide)) {
        let of_why = self.why.as_mut().and_then(|why| Some(&mut why.comparison.as_mut()?.sides));
        let of_system = self.other_system.as_mut().map(|it| &mut it.sides);
        if let Some(sides) = of_system.or(self.steps.sides.as_deref_mut()).or(of_why) {
            change(sides);
            sides.draw();
        }
    }
}
