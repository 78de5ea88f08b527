//! Starts a part of the open lesson, plays its script, and finds the moment in the run that its text describes. A
//! learner's own moves can change a step's result, so that the text no longer fits.

use super::state::Hold;
use super::state::Lessons;
use super::state::open::Answered;
use super::state::open::Detour;
use super::state::open::{OpenLesson, Part, Prompts, ScriptState};
use super::state::phase::{Phase, Quiz};
use crate::app::document::Document;
use crate::app::document::Edit;
use crate::app::document::Playhead;
use crate::app::state::playback::PlaybackState;
use crate::app::{LessonMsg, Request};
use crate::check::why::Question;
use crate::checked::narrow;
use crate::lesson::{Act, LessonRun, NarratedStep};
use crate::link;
use crate::projection::Selection;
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

    /// Records whether the learner's own actions changed the result of the lesson script that just played. It compares with
    /// the lesson's unchanged run.
    pub(super) fn judge_detour(&mut self) {
        let (Some(detour), ScriptState::Plays(performance, _)) = (self.detour, &self.script_state)
        else {
            return;
        };
        let has_other_answer = || {
            let Part::Step(NarratedStep { act: Act::Ask(question), .. }) = self.part() else {
                return false;
            };
            let own = self.lesson.begin(self.at);
            let own = self.lesson.predict(question, &own.moment(&self.lesson));
            self.answers.get(&self.at).is_some_and(|answered| answered.was != *own.right())
        };
        let changes_result =
            !performance.checked().iter().all(|it| it.finding.held) || has_other_answer();
        self.detour = Some(Detour { changes_result, ..detour });
    }

    /// Ends the detour (the learner's own actions, off the lesson's script). Also drops the snapshots that include those
    /// actions, so that a restarted step plays as the lesson wrote it.
    pub(super) fn end_detour(&mut self) {
        if let Some(detour) = self.detour.take() {
            self.begun.retain(|at, _| *at <= detour.began_in);
        }
    }

    pub(super) fn is_off_script(&self) -> bool {
        self.detour.is_some_and(|detour| detour.changes_result)
    }

    pub(super) fn why_question(&self, history: &History, time: SimTime) -> Option<Question> {
        let Part::Step(NarratedStep { act: Act::Ask(question), .. }) = self.part() else {
            return None;
        };
        question.why(&self.moment(history, time))
    }

    /// Advances the script to `until`, or to its end if `None`. Returns whether the script is over, or `None` if no
    /// script is playing.
    pub(super) fn advance(
        &mut self,
        until: Option<SimTime>,
        document: &mut Document,
        playback: &mut PlaybackState,
    ) -> Option<bool> {
        let ScriptState::Plays(performance, _) = &mut self.script_state else { return None };
        document.apply(Edit::Perform(performance, until.unwrap_or(SimTime(u64::MAX)))).ok()?;
        let history = document.history();
        let is_over = performance.is_over()
            // Stop waiting if no events are left.
            || performance.next_at(history).is_none();
        let now = history.world().now().max(performance.now());
        let reached = until.filter(|_| !is_over).unwrap_or(now);
        if self.hold.next_after(document.time()) == Some(reached) {
            playback.hold();
        }
        Playhead { document, playback }.rest_until(now.max(reached));
        self.operations = performance.operations().to_vec();
        Some(is_over)
    }

    /// Marks the step's script as over. If the step asks a question, records the learner's answer and the actual result.
    pub(super) fn end_script(&mut self, history: &History, time: SimTime) {
        self.described = Some(self.snapshot(history, time));
        if let Part::Step(NarratedStep { act: Act::Ask(question), .. }) = self.part()
            && let Some(quiz) = self.phase.quiz()
        {
            let said = quiz.said(history.world());
            let was = question.outcome(&quiz.prediction, &self.moment(history, time));
            self.answers.insert(self.at, Answered { said, was });
        }
        self.has_new_answer = self.answers.contains_key(&self.at);
        self.judge_detour();
        self.script_state = ScriptState::Over;
    }

    /// Checks whether the learner has completed the task. Doesn't advance to the next step.
    pub(super) fn judge_task(
        &mut self,
        history: &History,
        time: SimTime,
        selection: &mut Selection,
    ) {
        let Part::Step(NarratedStep { act: Act::You(task), .. }) = self.part() else { return };
        if self.lesson.is_done(task, &self.moment(history, time)) {
            self.script_state = ScriptState::Over;
            selection.keys = self.lesson.keys(self.at, true);
        } else if let Phase::Task { has_missed, .. } = &mut self.phase {
            let acts = history.done().len();
            *has_missed =
                self.begun.get(&self.at).is_some_and(|run| acts > run.history.done().len());
        }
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
