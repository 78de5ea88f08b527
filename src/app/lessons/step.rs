//! Navigates between lesson steps, and between practice questions.

use super::first_key;
use super::state::open::{OpenLesson, Part};
use super::state::puzzle_test::PuzzleTest;
use crate::app::actions::commands::Commander;
use crate::app::homework::Task;
use crate::app::homework::state::Homework;
use crate::app::lessons::state::Lessons;
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::state::notices::Topic;
use crate::app::time_travel::play::RunPlayer;
use crate::app::{LessonMsg, Request, StepsMsg};
use crate::checked::saturate;
use crate::depiction::{Onward, PracticeKind};
use crate::homework::practice::Exercise;
use crate::lesson::{Act, LessonRun};
use std::rc::Rc;

/// Where the learner goes when they leave the open lesson.
pub(in crate::app) enum Destination {
    Link(String),
    /// The course's lesson with this name.
    Lesson(Rc<str>),
    /// The homework or the list that the lesson was opened from.
    Lessons,
    Task(Task),
    Checklist,
    Practice(PracticeKind, u32),
}

/// Leads the learner through the open lesson.
pub(in crate::app) struct Tutor<'a> {
    pub run: &'a mut OpenRun,
    pub lessons: &'a mut Lessons,
    pub homework: &'a mut Homework,
    pub outbox: &'a mut Outbox,
}

impl Tutor<'_> {
    pub(super) fn player(&mut self) -> RunPlayer<'_> {
        self.run.player(self.outbox)
    }

    /// Puts `run` on the stage. What the lesson opens beside it from here on stays open.
    pub(super) fn load_run(&mut self, run: LessonRun) {
        self.player().load_run(run);
        self.run.refresh();
    }

    /// Leaves a puzzle's test, and puts the run with the learner's moves back on the stage. The test is offered again
    /// unless it failed.
    pub(in crate::app) fn return_to_moves(&mut self) {
        if let Some(moves) = self.run.mode.lesson_mut().and_then(OpenLesson::leave_test) {
            self.load_run(moves);
        }
    }

    fn commander(&mut self) -> Commander<'_> {
        self.run.commander(self.outbox)
    }

    /// Handles a message for the current step. Returns where it leads, if that's outside this lesson.
    pub(in crate::app) fn update_step(&mut self, msg: LessonMsg) -> Option<Destination> {
        let open = self.run.mode.lesson()?;
        if let Some(destination) = self.neighbor(open, &msg) {
            return Some(destination);
        }
        let exercise = open.exercise;
        match msg {
            LessonMsg::Onward => match exercise {
                Some(exercise) => self.check_answer(exercise),
                None => return self.onward(),
            },
            LessonMsg::OpenPanel(_) | LessonMsg::ShowDiagram(true) if exercise.is_some() => {
                if !self.commander().must_answer_first() {
                    self.run.mode.lesson_mut()?.record_input(msg);
                }
            }
            LessonMsg::Back => self.back(),
            LessonMsg::Again => self.again(),
            LessonMsg::SkipTwist => self.skip_twist(),
            LessonMsg::Steps(StepsMsg::Revisit(at)) => {
                if self.lessons.prepare_revisit(self.run.mode.lesson_mut()?, at) {
                    self.begin_part(at);
                    self.resume_part();
                }
            }
            LessonMsg::Steps(StepsMsg::Claim(id)) => {
                let open = self.run.mode.lesson_mut()?;
                self.lessons.claim(id, open, &mut self.outbox.requests);
                let at = open.at;
                self.begin_part(at);
                self.resume_part();
            }
            LessonMsg::CopyReceipt => {
                self.outbox.requests.extend(self.run.mode.receipt_link().map(Request::CopyLink))
            }
            other => self.run.mode.lesson_mut()?.record_input(other),
        }
        None
    }

    /// Returns the homework question, the practice question or the lecture's part that `msg` leads to, if any.
    fn neighbor(&self, open: &OpenLesson, msg: &LessonMsg) -> Option<Destination> {
        let goes_on = *msg == LessonMsg::Onward && open.onward() == Onward::Next;
        let goes_back = *msg == LessonMsg::Back;
        match (open.task, open.exercise) {
            (Some(Task::Practice(kind, number)), _) if goes_on => Some(
                self.homework.after(kind, number).map_or(Destination::Checklist, Destination::Task),
            ),
            (Some(Task::Practice(kind, number)), _) if goes_back && number > 1 => {
                Some(Destination::Task(Task::Practice(kind, number - 1)))
            }
            (Some(Task::Practice(..)), _) if goes_back => Some(Destination::Checklist),
            (_, Some(Exercise { kind, seed, .. })) if goes_on => Some(Destination::Practice(
                kind,
                self.lessons.sitting.unseen(kind, seed.wrapping_add(1)),
            )),
            (_, Some(Exercise { kind, seed, .. })) if goes_back => {
                Some(Destination::Practice(kind, seed.saturating_sub(1)))
            }
            _ => self.lessons.neighbor_link(open, msg).map(Destination::Link),
        }
    }

    /// Jumps to a step (1-based), running all earlier steps as scripted.
    pub(in crate::app) fn begin_at(&mut self, step: u32) {
        let Some(open) = self.run.mode.lesson_mut() else { return };
        let at = saturate::<usize>(step.saturating_sub(1)).min(open.parts());
        open.begun.clear();
        open.detour = None;
        open.came_by_link = at;
        let run = open.lesson.begin(at);
        self.load_run(run);
        self.enter(at);
        self.resume_part();
    }

    /// Updates the URL and the stored progress.
    pub(in crate::app) fn show_step(&mut self) {
        if let Some(open) = self.run.mode.lesson()
            && let Some(link) = self.homework.link_to(open)
        {
            self.lessons.record_step(open, link, &mut self.outbox.requests);
        }
    }

    /// Performs the main button's action. If the learner hasn't attempted the step yet, the first press only prompts them
    /// to.
    fn onward(&mut self) -> Option<Destination> {
        let open = self.run.mode.lesson_mut()?;
        if !open.is_ready() && !open.prompts.is_nudged {
            open.prompts.is_nudged = true;
            return None;
        }
        match open.onward() {
            Onward::SkipAhead => self.player().skip_ahead(),
            Onward::PlayOn => self.player().play(),
            Onward::Play | Onward::Reveal => {
                if !self.begin_offered_test() {
                    self.perform();
                }
            }
            Onward::ShowMe => self.show_solution(),
            Onward::Next => self.enter_next_part(),
            Onward::ToList => {
                let next = self.lessons.next(open).map(|next| Rc::clone(&next.name));
                return Some(next.map_or(Destination::Lessons, Destination::Lesson));
            }
        }
        None
    }

    /// Plays the solution. Puzzles are reset first, since the learner's moves could break it.
    fn show_solution(&mut self) {
        if let Some(open) = self.run.mode.lesson()
            && let Part::Puzzle(puzzle) = open.part()
        {
            let board = open.lesson.board(puzzle);
            self.load_run(board);
        }
        if let Some(open) = self.run.mode.lesson_mut() {
            open.phase.show_solution();
        }
        self.perform();
    }

    /// Handles the Back button. After a puzzle's test has failed, it returns to the learner's moves. Otherwise it goes to
    /// the start of the previous step.
    fn back(&mut self) {
        let Some(open) = self.run.mode.lesson() else { return };
        if open.phase.review().is_none()
            && !open.phase.is_shown()
            && open.test().is_some_and(PuzzleTest::has_failed)
        {
            return self.return_to_moves();
        }
        match open.at.checked_sub(1).filter(|_| open.phase.review().is_none()) {
            None if open.receipt.is_some() => self.show_review(),
            before => self.begin_part(before.unwrap_or_default()),
        }
    }

    /// Restarts the current step.
    fn again(&mut self) {
        let Some(open) = self.run.mode.lesson() else { return };
        if open.phase.review().is_some() {
            return self.show_review();
        }
        let at = open.at;
        self.begin_part(at);
        self.autoplay();
    }

    fn skip_twist(&mut self) {
        if let Some(open) = self.run.mode.lesson()
            && open.may_skip()
        {
            self.begin_part(open.at + 1);
            self.autoplay();
        }
    }

    fn begin_part(&mut self, at: usize) {
        let Some(open) = self.run.mode.lesson_mut() else { return };
        open.end_detour();
        let run = open.begun.remove(&at).unwrap_or_else(|| open.lesson.begin(at));
        self.load_run(run);
        self.enter(at);
    }

    fn enter_next_part(&mut self) {
        self.return_to_step_end();
        let Some(open) = self.run.mode.lesson() else { return };
        if open.phase.review().is_some() {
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
            let mut run = LessonRun {
                history: self.run.document.history().aside(),
                at: self.run.document.time(),
                operations,
            };
            run.play(&lesson, setup);
            self.load_run(run);
        }
        self.enter(at + 1);
        self.autoplay();
    }

    /// Moves the playhead to the end of the run. If the step's script ends with a wait after its last event, the playhead
    /// goes to the end of that wait, so that rewinding doesn't shorten it.
    pub(super) fn return_to_step_end(&mut self) {
        self.return_to_described();
        if !self.run.document.history().is_at_edge() {
            self.player().jump_to_end();
        }
        let history = self.run.document.history();
        if let Some(end) = self.run.mode.lesson().and_then(|open| Some(open.described(history)?.at))
        {
            self.run.playhead().rest_until(end);
        }
    }

    /// Rewinds to the moment that the step's text describes, if playback went past it. Playing further could deliver a
    /// message that the lesson says is late.
    fn return_to_described(&mut self) {
        let described =
            self.run.mode.lesson().and_then(|open| open.described(self.run.document.history()));
        if described.is_some_and(|run| self.run.document.history().edge() > run.history.edge())
            && let Some(run) = self.run.mode.lesson_mut().and_then(|open| open.described.take())
        {
            self.load_run(run);
        }
    }

    /// Starts the step's script if it needs no input.
    fn autoplay(&mut self) {
        if self
            .run
            .mode
            .lesson()
            .is_some_and(|open| open.onward() == Onward::Play && open.press().is_none())
        {
            self.perform();
        }
    }

    /// Starts the lesson's part with the index `at`. A step continues the current run, but a puzzle gets a new run.
    fn enter(&mut self, at: usize) {
        self.run.close_panels();
        let is_in_lecture = self.lessons.current.slot.is_some();
        let Some(open) = self.run.mode.lesson_mut() else { return };
        open.enter(at, is_in_lecture);
        self.homework.note_attempt(open);
        let lesson = Rc::clone(&open.lesson);
        let board = match open.part() {
            Part::Puzzle(puzzle) => Some(lesson.board(puzzle)),
            Part::Step(_) | Part::End => None,
        };
        self.run.show_view(lesson.view(at));
        self.run.selection.keys = lesson.keys(at, false);
        self.run.selection.compared.clear();
        self.show_recap();
        if let Some(board) = board {
            self.load_run(board);
            self.begin_moves();
            self.run.mode.recall_puzzle_key(&mut self.run.selection);
            self.run.editor.follow_clients(self.run.document.world(), &mut self.run.selection);
            self.run.editor.gather_idle_clients(self.run.document.world(), &mut self.run.selection);
        }
        self.run.editor.follow_clients(self.run.document.world(), &mut self.run.selection);
        if let Some(open) = self.run.mode.lesson_mut() {
            open.start_from(self.run.document.history(), self.run.document.time());
        }
        self.look_ahead();
        self.run.mode.prepare_keys(
            &mut self.run.editor,
            self.run.document.world(),
            &mut self.run.selection,
        );
        self.run.mode.prepare_drafts(&mut self.run.editor);
        self.run.mode.prepare_coordinators(
            &mut self.run.editor,
            self.run.document.world(),
            self.run.selection.view,
        );
        if let Some(open) = self.run.mode.lesson_mut() {
            open.predict(self.run.document.history(), self.run.document.time());
            open.fill_in_received(self.run.document.world());
        }
        self.show_step();
    }

    fn show_recap(&mut self) {
        if let Some(open) = self.run.mode.lesson()
            && let Some(recap) = &open.lesson.recap
            && open.phase.has_recap()
        {
            let view = recap.view;
            self.load_run(recap.run(&open.lesson));
            self.run.show_view(view);
        }
    }

    pub(in crate::app) fn toggle_why(&mut self) {
        if self.run.overlays.why.take().is_none() {
            if !self.run.document.history().is_at_edge() {
                self.player().jump_to_end();
            }
            let question = self.run.mode.lesson().and_then(|open| {
                open.why_question(self.run.document.history(), self.run.document.time())
            });
            self.run.ask_why(question, self.outbox);
        }
    }

    /// Shows the lesson's first key on the ring and in every client's key field.
    pub(in crate::app) fn show_first_key(&mut self) {
        let open = self.run.mode.lesson();
        let Some(key) = open.and_then(|open| first_key(&open.lesson)) else { return };
        self.type_key_for_all(&key);
    }

    /// Switches to the key that the step's first request will use.
    fn look_ahead(&mut self) {
        if self.run.mode.lesson().is_some_and(|open| open.lesson.is_about_requests(open.at)) {
            let next =
                self.run.focus().upcoming_requests().next().map(|request| request.key.clone());
            let key = next.unwrap_or_else(|| self.run.selection.key.clone());
            self.type_key_for_all(&key);
        }
    }

    fn type_key_for_all(&mut self, key: &str) {
        for client in (0..).take(self.run.editor.drafts().len()) {
            self.commander().type_key(client, key);
        }
    }

    /// Starts counting a puzzle's moves from the current position. If the lesson was opened from a receipt, loads its
    /// solution.
    fn begin_moves(&mut self) {
        let Some(open) = self.run.mode.lesson_mut() else { return };
        let before = self.run.document.history().done().len();
        if let Some(board) = open.phase.board_mut() {
            board.before = before;
        }
        if let Some(run) = open.received_solution(before) {
            self.load_run(run);
        }
    }

    /// Brings back what the learner had done in the open part: their answer, or their solution.
    fn resume_part(&mut self) {
        // A class mustn't see its teacher's rehearsal.
        if self.lessons.current.slot.is_none()
            && let Some(run) = self.run.mode.resume_part(self.run.document.world())
        {
            self.load_run(run);
            self.player().jump_to_end();
            self.follow_lesson();
            self.begin_offered_test();
            self.player().skip_test();
        }
    }

    /// Shows the summary of a student's receipt, and replays their puzzle solution beside it.
    pub(in crate::app) fn show_review(&mut self) {
        let Some(open) = self.run.mode.lesson() else { return };
        let Some((review, outdated)) = open.summarize_receipt() else { return };
        let at = open.lesson.steps().len();
        if open.lesson.puzzle().is_none() {
            self.load_run(open.lesson.begin(at));
        }
        self.enter(at);
        let Some(open) = self.run.mode.lesson_mut() else { return };
        open.prompts.outdated = outdated;
        open.phase.show_review(review);
        if !self.run.document.history().is_at_edge() {
            self.player().play();
        }
    }

    /// Shows a practice question's result without waiting for the messages to arrive, and adds the answer to the tally.
    fn check_answer(&mut self, exercise: Exercise) {
        self.outbox.notices.withdraw(Topic::AnswerFirst);
        self.onward();
        self.player().skip_ahead();
        if let Some(open) = self.run.mode.lesson() {
            self.lessons.count_answer(open, exercise);
        }
    }
}
