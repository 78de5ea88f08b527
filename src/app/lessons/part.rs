//! Starts a part of the open lesson, and finds the moment in the run that the part's text describes.

use super::state::Lessons;
use super::state::hold::Hold;
use super::state::open::{OpenLesson, Part, Prompts, ScriptState};
use super::state::phase::{Phase, Quiz};
use crate::app::{LessonMsg, Request};
use crate::checked::narrow;
use crate::lesson::{Act, LessonRun, NarratedStep};
use crate::link;
use crate::scenario::ScriptMoment;
use crate::scenario::format::File;
use crate::scenario::{self, json};
use crate::sim::history::History;
use crate::time::SimTime;
use std::rc::Rc;

impl OpenLesson {
    /// Moves to the lesson's part `at` (a step, the puzzle or the end), and resets all per-part state.
    pub(super) fn enter(&mut self, at: usize, is_in_lecture: bool) {
        self.at = at;
        self.furthest = self.furthest.max(at);
        let has_recap = self.lesson.recap.is_some()
            && self.task.is_none()
            && self.receipt.is_none()
            && !is_in_lecture;
        self.phase = match self.part() {
            Part::Step(NarratedStep { act: Act::You(_), .. }) => {
                Phase::Task { is_shown: false, has_missed: false }
            }
            // `predict` opens a question, once its run is on the stage.
            Part::Step(_) => Phase::Story,
            Part::Puzzle(_) => {
                Phase::Puzzle { board: Box::default(), is_shown: false, review: None }
            }
            Part::End if has_recap => Phase::Recap,
            Part::End => Phase::End,
        };
        self.script_state = ScriptState::Ready;
        self.detour.iter_mut().for_each(|detour| detour.changes_result = false);
        self.hold = Hold::default();
        self.prompts = Prompts::default();
        self.judged = None;
        self.choose_offer();
        self.choose_omissions();
        self.pad = self.choose_pad().map(Rc::new);
    }

    /// Saves a snapshot of the run at the part's start, and chooses the part's panels.
    pub(super) fn start_from(&mut self, history: &History, time: SimTime) {
        let is_scripted =
            matches!(self.part(), Part::Step(step) if !matches!(step.act, Act::You(_)));
        self.described = is_scripted.then(|| self.snapshot(history, time));
        self.begun.insert(self.at, self.snapshot(history, time));
        self.choose_panels(self.snapshot(history, time));
    }

    pub(super) fn snapshot(&self, history: &History, at: SimTime) -> LessonRun {
        LessonRun { history: history.aside(), at, operations: self.operations.clone() }
    }

    /// Returns the run's state at `time`, in a form that resolves the lesson's names for requests.
    pub(super) fn moment<'a>(&'a self, history: &'a History, time: SimTime) -> ScriptMoment<'a> {
        self.lesson.moment(history, time, &self.operations)
    }

    /// Returns the run that the current lesson step describes. Returns `None` while a script is playing, or once the
    /// learner has acted.
    pub(super) fn described(&self, history: &History) -> Option<&LessonRun> {
        let is_playing = matches!(self.script_state, ScriptState::Plays(..));
        let commands = history.commands().len();
        self.described
            .as_ref()
            .filter(|run| !is_playing && run.history.commands().len() == commands)
    }

    /// Returns the moment that the current lesson step's text and question refer to. It stays the same when the learner
    /// moves through time.
    pub(super) fn described_moment<'a>(
        &'a self,
        history: &'a History,
        time: SimTime,
    ) -> ScriptMoment<'a> {
        match self.described(history) {
            Some(run) => run.moment(&self.lesson),
            None => self.moment(history, time),
        }
    }

    /// Computes the answers to the step's question, from the moment at which the step's script would start.
    pub(super) fn predict(&mut self, history: &History, time: SimTime) {
        let Part::Step(NarratedStep { act: Act::Ask(question), .. }) = self.part() else { return };
        let mut prediction = self.lesson.predict(question, &self.described_moment(history, time));
        if self.exercise.is_some() {
            prediction.unshuffle();
        }
        let is_as_described = self.described(history).is_some();
        self.phase.ask(prediction, is_as_described);
    }

    /// Computes the question's answers again, but only if the learner has changed the run. With traffic, doing so on
    /// every frame would be too slow.
    pub(super) fn update_prediction(&mut self, history: &History, time: SimTime) {
        let holds = self.phase.quiz().is_some_and(|quiz| quiz.is_as_described)
            && self.described(history).is_some();
        if !holds {
            self.predict(history, time);
        }
    }

    /// Records the learner's input for the current part.
    pub(super) fn record_input(&mut self, msg: LessonMsg) {
        match msg {
            LessonMsg::Speak(is_speaking) => self.is_speaking = is_speaking && self.task.is_none(),
            LessonMsg::OpenPanel(panel) if panel.is_card() => {
                if let Err(place) = self.panels.binary_search(&panel) {
                    self.panels.insert(place, panel);
                }
                self.panel = Some(panel);
            }
            LessonMsg::ShowDiagram(is_shown) => self.has_diagram = is_shown,
            LessonMsg::Hint => {
                self.prompts.hints += 1;
                self.prompts.is_hint_fresh = true;
            }
            other => {
                if let Phase::Question(quiz) = &mut self.phase {
                    quiz.record_input(other);
                }
            }
        }
    }

    /// Returns the link to this step without the speaker notes, if the usual link would hold any.
    pub(in crate::app) fn link_without_notes(&self) -> Option<String> {
        if !self.name.is_empty() || self.task.is_some() || self.receipt.is_some() {
            return None;
        }
        let file = scenario::fields_of(&self.text).filter(File::has_speaker_notes)?;
        let text = json::or_panic(json::compact(&file.for_students()));
        Some(link::to_own_lesson(&text, narrow(self.at + 1)))
    }

    pub(in crate::app) fn link(&self) -> Option<String> {
        if let Some(exercise) = self.exercise {
            return Some(exercise.link());
        }
        if let Some(receipt) = &self.receipt {
            return receipt.link();
        }
        let step = narrow::<u32>(self.at + 1);
        Some(match &*self.name {
            "" => link::to_own_lesson(&self.text, step),
            name => link::to_lesson(name, step),
        })
    }
}

impl Quiz {
    fn record_input(&mut self, msg: LessonMsg) {
        let choices = &self.prediction.choices;
        match msg {
            LessonMsg::Choose(place) => {
                let choice = choices.get(usize::from(place));
                self.draft.chosen = choice.map(|choice| choice.answer.clone());
            }
            LessonMsg::ToggleNode(node) => self.draft.toggle_node(node),
            LessonMsg::SetCounter { actor, typed } => {
                self.draft.counters.insert(actor.to_string(), typed);
            }
            LessonMsg::TypeNumber(text) => self.draft.number = text,
            LessonMsg::CountHand { option, is_more } => {
                self.hands.resize(choices.len(), 0);
                if let Some(hands) = self.hands.get_mut(usize::from(option)) {
                    *hands = if is_more { *hands + 1 } else { hands.saturating_sub(1) };
                }
            }
            _ => {}
        }
    }
}

impl Lessons {
    /// Updates the URL and the stored progress.
    pub(super) fn record_step(
        &mut self,
        open: &OpenLesson,
        link: String,
        requests: &mut Vec<Request>,
    ) {
        let step = narrow::<u32>(open.at + 1);
        let link =
            self.current.slot.as_ref().map_or(link, |slot| format!("{}&step={step}", slot.link));
        requests.push(Request::ShowAddress(link));
        // Custom lessons, practice and receipt reviews don't count as progress.
        if open.name.is_empty() || open.receipt.is_some() {
            return;
        }
        let is_further = match open.part() {
            // Linking to the end or viewing the solution doesn't complete a lesson.
            Part::Puzzle(_) | Part::End if open.has_finished() => {
                self.progress.finish(&open.name);
                true
            }
            Part::End => false,
            _ => self.progress.reach(&open.name, step),
        };
        if is_further {
            requests.push(Request::KeepProgress(self.progress.write()));
        }
    }
}
