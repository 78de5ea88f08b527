//! Navigates between lesson steps.

use super::state::board::Board;
use super::state::open::{OpenLesson, Part, ScriptState};
use super::state::puzzle_test::PuzzleTest;
use crate::app::{LessonMsg, Model, Request, StepsMsg};
use crate::checked::{narrow, saturate};
use crate::lesson::{Act, LessonRun, Step};
use crate::link;
use crate::scenario::Moment;
use crate::scene::Onward;
use std::rc::Rc;

impl Model {
    /// Handles a message for the current step.
    pub(super) fn update_step(&mut self, msg: LessonMsg) {
        if !self.is_in_lesson() || self.update_task(&msg) || self.update_practice_step(&msg) {
            return;
        }
        if let Some(link) = self.neighbor_link(&msg) {
            self.open_text(&link);
            return;
        }
        match msg {
            LessonMsg::Onward => self.onward(),
            LessonMsg::Back => self.back(),
            LessonMsg::Again => self.again(),
            LessonMsg::SkipTwist => self.skip_twist(),
            LessonMsg::Steps(StepsMsg::Revisit(at)) => {
                if self.lessons.prepare_revisit(at) {
                    self.begin_part(at);
                    self.resume_part();
                }
            }
            LessonMsg::CopyReceipt => self.copy_receipt(),
            other => {
                if let Some(open) = &mut self.lessons.current.open {
                    open.record_input(other);
                }
            }
        }
    }

    /// Jumps to a step (1-based), running all earlier steps as scripted.
    pub(in crate::app) fn begin_at(&mut self, step: u32) {
        let Some(open) = &mut self.lessons.current.open else { return };
        let at = saturate::<usize>(step.saturating_sub(1)).min(open.parts());
        open.begun.clear();
        open.detour = None;
        open.came_by_link = at;
        let run = open.lesson.begin(at);
        self.load_run(run);
        self.enter(at);
        self.resume_part();
    }

    /// Returns the link to the current step.
    pub(in crate::app) fn lesson_link(&self) -> Option<String> {
        let open = self.shown_lesson()?;
        if let Some(link) = self.task_link() {
            return Some(link);
        }
        if let Some(exercise) = open.exercise {
            return Some(exercise.link());
        }
        if let Some(receipt) = &open.receipt {
            return receipt.link();
        }
        let step = narrow::<u32>(open.at + 1);
        Some(match &*open.name {
            "" => link::to_own_lesson(&open.text, step),
            name => link::to_lesson(name, step),
        })
    }

    /// Updates the URL and the stored progress.
    pub(super) fn show_step(&mut self) {
        let Some(link) = self.lesson_link() else { return };
        let lessons = &mut self.lessons;
        let Some(open) = &lessons.current.open else { return };
        let step = narrow::<u32>(open.at + 1);
        let link =
            lessons.current.slot.as_ref().map_or(link, |slot| format!("{}&step={step}", slot.link));
        self.requests.push(Request::ShowAddress(link));
        // Custom lessons, practice and receipt reviews don't count as progress.
        if open.name.is_empty() || open.receipt.is_some() {
            return;
        }
        let is_further = match open.part() {
            // Linking to the end or viewing the solution doesn't complete a lesson.
            Part::Puzzle(_) | Part::End if open.has_finished() => {
                lessons.progress.finish(&open.name);
                true
            }
            Part::End => false,
            _ => lessons.progress.reach(&open.name, step),
        };
        if is_further {
            self.requests.push(Request::KeepProgress(lessons.progress.write()));
        }
    }

    /// Performs the main button's action. If the learner hasn't tried yet, the first press only prompts them.
    pub(super) fn onward(&mut self) {
        let Some(open) = &mut self.lessons.current.open else { return };
        if !open.is_ready() && !open.is_nudged {
            open.is_nudged = true;
            return;
        }
        match open.onward() {
            Onward::SkipAhead => self.skip_ahead(),
            Onward::PlayOn => self.play(),
            Onward::Play | Onward::Reveal => self.perform(),
            Onward::ShowMe => self.show_solution(),
            Onward::Next => self.enter_next_part(),
            Onward::ToList => match self.lessons.next().map(|next| Rc::clone(&next.name)) {
                Some(next) => self.open_lesson(&next, 1),
                None => self.show_lessons(),
            },
        }
    }

    /// Plays the solution. Puzzles are reset first, since the learner's moves could break it.
    fn show_solution(&mut self) {
        if let Some(open) = &self.lessons.current.open
            && let Part::Puzzle(puzzle) = open.part()
        {
            let board = open.lesson.board(puzzle);
            self.load_run(board);
        }
        if let Some(open) = &mut self.lessons.current.open {
            open.is_shown = true;
            open.board =
                open.board.as_ref().map(|board| Board { before: board.before, ..Board::default() });
        }
        self.perform();
    }

    /// Returns from a failed test to the learner's moves, or else to the start of the previous step.
    fn back(&mut self) {
        let Some(open) = &self.lessons.current.open else { return };
        if open.review.is_none()
            && !open.is_shown
            && open.test().is_some_and(PuzzleTest::has_failed)
        {
            return self.return_to_moves();
        }
        match open.at.checked_sub(1).filter(|_| open.review.is_none()) {
            None if open.receipt.is_some() => self.show_review(),
            before => self.begin_part(before.unwrap_or_default()),
        }
    }

    /// Restarts the current step.
    pub(super) fn again(&mut self) {
        let Some(open) = &self.lessons.current.open else { return };
        if open.review.is_some() {
            return self.show_review();
        }
        let at = open.at;
        self.begin_part(at);
        self.autoplay();
    }

    fn skip_twist(&mut self) {
        if let Some(open) = &self.lessons.current.open
            && open.may_skip()
        {
            self.begin_part(open.at + 1);
            self.autoplay();
        }
    }

    fn begin_part(&mut self, at: usize) {
        let Some(open) = &mut self.lessons.current.open else { return };
        open.end_detour();
        let run = open.begun.remove(&at).unwrap_or_else(|| open.lesson.begin(at));
        self.load_run(run);
        self.enter(at);
    }

    fn enter_next_part(&mut self) {
        self.return_to_step_end();
        let Some(open) = &self.lessons.current.open else { return };
        if open.review.is_some() {
            return self.begin_at(1);
        }
        let at = open.at;
        let lesson = Rc::clone(&open.lesson);
        let operations = open.operations.clone();
        let next = lesson.steps().get(at + 1);
        if open.task.is_some() && next.is_some_and(|step| matches!(step.act, Act::Ask(_))) {
            // Marking plays the lesson's own scripts, so the student's earlier moves mustn't change the answer.
            self.load_run(lesson.begin(at + 1));
        } else if let Some(setup) = next.and_then(|step| step.setup.as_ref()) {
            let mut run = LessonRun { history: self.history.aside(), at: self.time, operations };
            run.play(&lesson, setup);
            self.load_run(run);
        }
        self.enter(at + 1);
        self.autoplay();
    }

    /// Returns the run as the step's text describes it, unless a script is playing or the learner has acted.
    fn described<'a>(&self, open: &'a OpenLesson) -> Option<&'a LessonRun> {
        let is_playing = matches!(open.script_state, ScriptState::Plays(..));
        let commands = self.history.commands().len();
        open.described
            .as_ref()
            .filter(|run| !is_playing && run.history.commands().len() == commands)
    }

    /// Returns true if the playhead is where a lesson's script left it.
    pub(in crate::app) fn is_at_step_end(&self) -> bool {
        let open = self.shown_lesson();
        open.and_then(|open| self.described(open)).is_some_and(|run| run.at == self.time)
    }

    /// Returns the moment for the step's text and question. Moving in time doesn't change it.
    pub(super) fn described_moment<'a>(&'a self, open: &'a OpenLesson) -> Moment<'a> {
        match self.described(open) {
            Some(run) => run.moment(&open.lesson),
            None => open.lesson.moment(&self.history, self.time, &open.operations),
        }
    }

    /// Moves to the live edge. A script may end with a wait after its last event, and rewinding mustn't
    /// shorten that wait.
    pub(super) fn return_to_step_end(&mut self) {
        self.return_to_described();
        if !self.history.is_at_edge() {
            self.jump_to_end();
        }
        if let Some(run) = self.lessons.current.open.as_ref().and_then(|open| self.described(open))
        {
            self.time = self.time.max(run.at);
        }
    }

    /// Undoes any playback past that moment. It could deliver a message that the lesson says is late.
    fn return_to_described(&mut self) {
        let described = self.lessons.current.open.as_ref().and_then(|open| self.described(open));
        if described.is_some_and(|run| self.history.edge() > run.history.edge())
            && let Some(run) =
                self.lessons.current.open.as_mut().and_then(|open| open.described.take())
        {
            self.load_run(run);
        }
    }

    /// Starts the step's script if it needs no input.
    fn autoplay(&mut self) {
        if self
            .lessons
            .current
            .open
            .as_ref()
            .is_some_and(|open| open.onward() == Onward::Play && open.press().is_none())
        {
            self.perform();
        }
    }

    /// Replaces the current run and pauses.
    pub(super) fn load_run(&mut self, run: LessonRun) {
        let LessonRun { history, at, operations } = run;
        self.time = at;
        self.load_history(history);
        if let Some(open) = &mut self.lessons.current.open {
            open.operations = operations;
        }
    }

    /// Starts a part. Steps continue the current run; a puzzle gets a new one.
    pub(super) fn enter(&mut self, at: usize) {
        self.close_panels();
        let Some(open) = &mut self.lessons.current.open else { return };
        open.at = at;
        open.furthest = open.furthest.max(at);
        open.forget_part();
        open.has_recap = matches!(open.part(), Part::End)
            && open.lesson.recap.is_some()
            && open.task.is_none()
            && open.receipt.is_none()
            && self.lessons.current.slot.is_none();
        open.choose_offer();
        open.choose_omissions();
        open.pad = open.choose_pad().map(Rc::new);
        let lesson = Rc::clone(&open.lesson);
        let board = match open.part() {
            Part::Puzzle(puzzle) => Some(lesson.board(puzzle)),
            Part::Step(_) | Part::End => None,
        };
        self.show_view(lesson.view(at));
        self.selection.keys = lesson.keys(at, false);
        self.selection.compared.clear();
        self.show_recap();
        if let Some(board) = board {
            self.load_run(board);
            self.begin_moves();
            self.recall_puzzle_key();
            self.follow_clients();
            self.editor.gather_idle_clients(self.history.world(), &mut self.selection);
        }
        self.follow_clients();
        if let Some(open) = &mut self.lessons.current.open {
            let operations = open.operations.clone();
            let copy = || LessonRun {
                history: self.history.aside(),
                at: self.time,
                operations: operations.clone(),
            };
            let is_scripted =
                matches!(open.part(), Part::Step(step) if !matches!(step.act, Act::You(_)));
            open.described = is_scripted.then(copy);
            open.begun.insert(at, copy());
            open.choose_panels(copy());
        }
        self.look_ahead();
        self.prepare_drafts();
        self.prepare_coordinators();
        self.predict();
        if let Some(open) = &mut self.lessons.current.open {
            open.fill_in_received(self.history.world());
        }
        self.show_step();
    }

    fn show_recap(&mut self) {
        if let Some(open) = &self.lessons.current.open
            && let Some(recap) = &open.lesson.recap
            && open.has_recap
        {
            let view = recap.view;
            self.load_run(recap.run(&open.lesson));
            self.show_view(view);
        }
    }

    /// Returns the current moment, with the lesson's operation names resolved.
    pub(super) fn moment(&self) -> Option<Moment<'_>> {
        let open = self.lessons.current.open.as_ref()?;
        Some(open.lesson.moment(&self.history, self.time, &open.operations))
    }

    /// Computes the question's answers from the moment at which its script would start.
    pub(super) fn predict(&mut self) {
        let Some(open) = &self.lessons.current.open else { return };
        let Part::Step(Step { act: Act::Ask(question), .. }) = open.part() else { return };
        let mut prediction = open.lesson.predict(question, &self.described_moment(open));
        if open.exercise.is_some() {
            prediction.unshuffle();
        }
        let is_as_described = self.described(open).is_some();
        if let Some(open) = &mut self.lessons.current.open {
            open.prediction = Some(prediction);
            open.is_predicted_as_described = is_as_described;
        }
    }

    /// Predicts again if the learner has changed the run. With traffic, that's too slow for every frame.
    pub(super) fn update_prediction(&mut self) {
        let holds =
            |open: &OpenLesson| open.is_predicted_as_described && self.described(open).is_some();
        if !self.lessons.current.open.as_deref().is_some_and(holds) {
            self.predict();
        }
    }
}

impl OpenLesson {
    /// Records the learner's input for the current part.
    fn record_input(&mut self, msg: LessonMsg) {
        let choices = self.prediction.as_ref().map_or(&[][..], |prediction| &prediction.choices);
        match msg {
            LessonMsg::Choose(place) => {
                let choice = choices.get(usize::from(place));
                self.draft.chosen = choice.map(|choice| choice.answer.clone());
            }
            LessonMsg::ToggleNode(node) => self.draft.toggle_node(node),
            LessonMsg::SetCounter { actor, counter } => {
                self.draft.clock.get_or_insert_default().insert(actor.to_string(), counter);
            }
            LessonMsg::TypeNumber(text) => self.draft.number = text,
            LessonMsg::CountHand { option, is_more } => {
                self.hands.resize(choices.len(), 0);
                if let Some(hands) = self.hands.get_mut(usize::from(option)) {
                    *hands = if is_more { *hands + 1 } else { hands.saturating_sub(1) };
                }
            }
            LessonMsg::Speak(is_speaking) => self.is_speaking = is_speaking && self.task.is_none(),
            LessonMsg::OpenPanel(panel) if panel.is_card() => {
                if let Err(place) = self.panels.binary_search(&panel) {
                    self.panels.insert(place, panel);
                }
                self.panel = Some(panel);
            }
            LessonMsg::ShowDiagram(is_shown) => self.has_diagram = is_shown,
            LessonMsg::Hint => {
                self.hints += 1;
                self.is_hint_fresh = true;
            }
            _ => {}
        }
    }
}
