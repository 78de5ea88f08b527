//! Navigates between lesson steps, and between practice questions.

use super::first_key::first_key;
use super::state::open::{OpenLesson, Part};
use super::state::puzzle_test::PuzzleTest;
use crate::app::state::notices::Topic;
use crate::app::{LessonMsg, Model, PracticeMsg, Request, StepsMsg, Tone};
use crate::checked::saturate;
use crate::homework::practice::Exercise;
use crate::lesson::{Act, LessonRun};
use crate::scene::{Onward, PracticeKind};
use crate::text::log;
use crate::text::page::practice;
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
            LessonMsg::Steps(StepsMsg::Claim(id)) => {
                if let Some(at) = self.lessons.claim(id, &mut self.requests) {
                    self.begin_part(at);
                    self.resume_part();
                }
            }
            LessonMsg::CopyReceipt => {
                self.requests.extend(self.lessons.receipt_link().map(Request::CopyLink))
            }
            other => {
                if let Some(open) = self.lessons.open_mut() {
                    open.record_input(other);
                }
            }
        }
    }

    /// Jumps to a step (1-based), running all earlier steps as scripted.
    pub(in crate::app) fn begin_at(&mut self, step: u32) {
        let Some(open) = self.lessons.open_mut() else { return };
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
        self.task_link().or_else(|| open.link())
    }

    /// Updates the URL and the stored progress.
    pub(super) fn show_step(&mut self) {
        if let Some(link) = self.lesson_link() {
            self.lessons.record_step(link, &mut self.requests);
        }
    }

    /// Performs the main button's action. If the learner hasn't attempted the step yet, the first press only prompts them
    /// to.
    fn onward(&mut self) {
        let Some(open) = self.lessons.open_mut() else { return };
        if !open.is_ready() && !open.prompts.is_nudged {
            open.prompts.is_nudged = true;
            return;
        }
        match open.onward() {
            Onward::SkipAhead => self.skip_ahead(),
            Onward::PlayOn => self.play(),
            Onward::Play | Onward::Reveal => {
                if !self.begin_offered_test() {
                    self.perform();
                }
            }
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
        if let Some(open) = self.lessons.open()
            && let Part::Puzzle(puzzle) = open.part()
        {
            let board = open.lesson.board(puzzle);
            self.load_run(board);
        }
        if let Some(open) = self.lessons.open_mut() {
            open.phase.show_solution();
        }
        self.perform();
    }

    /// Handles the Back button. After a puzzle's test has failed, it returns to the learner's moves. Otherwise it goes to
    /// the start of the previous step.
    fn back(&mut self) {
        let Some(open) = self.lessons.open() else { return };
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
    pub(super) fn again(&mut self) {
        let Some(open) = self.lessons.open() else { return };
        if open.phase.review().is_some() {
            return self.show_review();
        }
        let at = open.at;
        self.begin_part(at);
        self.autoplay();
    }

    fn skip_twist(&mut self) {
        if let Some(open) = self.lessons.open()
            && open.may_skip()
        {
            self.begin_part(open.at + 1);
            self.autoplay();
        }
    }

    fn begin_part(&mut self, at: usize) {
        let Some(open) = self.lessons.open_mut() else { return };
        open.end_detour();
        let run = open.begun.remove(&at).unwrap_or_else(|| open.lesson.begin(at));
        self.load_run(run);
        self.enter(at);
    }

    fn enter_next_part(&mut self) {
        self.return_to_step_end();
        let Some(open) = self.lessons.open() else { return };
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
            let mut run = LessonRun { history: self.history.aside(), at: self.time, operations };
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
        if !self.history.is_at_edge() {
            self.jump_to_end();
        }
        if let Some(run) = self.lessons.open().and_then(|open| open.described(&self.history)) {
            self.time = self.time.max(run.at);
        }
    }

    /// Rewinds to the moment that the step's text describes, if playback went past it. Playing further could deliver a
    /// message that the lesson says is late.
    fn return_to_described(&mut self) {
        let described = self.lessons.open().and_then(|open| open.described(&self.history));
        if described.is_some_and(|run| self.history.edge() > run.history.edge())
            && let Some(run) = self.lessons.open_mut().and_then(|open| open.described.take())
        {
            self.load_run(run);
        }
    }

    /// Starts the step's script if it needs no input.
    fn autoplay(&mut self) {
        if self
            .lessons
            .open()
            .is_some_and(|open| open.onward() == Onward::Play && open.press().is_none())
        {
            self.perform();
        }
    }

    /// Replaces the current run with `run`, and pauses playback.
    pub(super) fn load_run(&mut self, run: LessonRun) {
        let LessonRun { history, at, operations } = run;
        self.time = at;
        self.load_history(history);
        if let Some(open) = self.lessons.open_mut() {
            open.operations = operations;
        }
    }

    /// Starts the lesson's part with the index `at`. A step continues the current run, but a puzzle gets a new run.
    fn enter(&mut self, at: usize) {
        self.close_panels();
        let is_in_lecture = self.lessons.current.slot.is_some();
        let Some(open) = self.lessons.open_mut() else { return };
        open.enter(at, is_in_lecture);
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
            self.lessons.recall_puzzle_key(&mut self.selection);
            self.follow_clients();
            self.editor.gather_idle_clients(self.history.world(), &mut self.selection);
        }
        self.follow_clients();
        if let Some(open) = self.lessons.open_mut() {
            open.start_from(&self.history, self.time);
        }
        self.look_ahead();
        self.lessons.prepare_drafts(&mut self.editor);
        self.lessons.prepare_coordinators(
            &mut self.editor,
            self.history.world(),
            self.selection.view,
        );
        if let Some(open) = self.lessons.open_mut() {
            open.predict(&self.history, self.time);
            open.fill_in_received(self.history.world());
        }
        self.show_step();
    }

    fn show_recap(&mut self) {
        if let Some(open) = self.lessons.open()
            && let Some(recap) = &open.lesson.recap
            && open.phase.has_recap()
        {
            let view = recap.view;
            self.load_run(recap.run(&open.lesson));
            self.show_view(view);
        }
    }

    pub(super) fn toggle_why(&mut self) {
        if self.why.take().is_none() {
            if !self.history.is_at_edge() {
                self.jump_to_end();
            }
            let question =
                self.lessons.open().and_then(|open| open.why_question(&self.history, self.time));
            self.ask_why(question);
        }
    }

    /// Shows the lesson's first key on the ring and in every client's key field.
    pub(super) fn show_first_key(&mut self) {
        let open = self.lessons.open();
        let Some(key) = open.and_then(|open| first_key(&open.lesson)) else { return };
        self.type_key_for_all(&key);
    }

    /// Switches to the key that the step's first request will use.
    fn look_ahead(&mut self) {
        if self.lessons.open().is_some_and(|open| open.lesson.is_about_requests(open.at)) {
            let next = self.focus().upcoming_requests().next().map(|request| request.key.clone());
            let key = next.unwrap_or_else(|| self.selection.key.clone());
            self.type_key_for_all(&key);
        }
    }

    fn type_key_for_all(&mut self, key: &str) {
        for client in (0..).take(self.editor.drafts().len()) {
            self.type_key(client, key);
        }
    }

    /// Starts counting a puzzle's moves from the current position. If the lesson was opened from a receipt (a learner's
    /// saved work), loads its solution.
    fn begin_moves(&mut self) {
        let Some(open) = self.lessons.open_mut() else { return };
        let before = self.history.done().len();
        if let Some(board) = open.phase.board_mut() {
            board.before = before;
        }
        if let Some(run) = open.received_solution(before) {
            self.load_run(run);
        }
    }

    /// Brings back what the learner had done in the open part: their answer, or their solution.
    fn resume_part(&mut self) {
        if let Some(run) = self.lessons.resume_part(self.history.world()) {
            self.load_run(run);
            self.jump_to_end();
            self.follow_lesson();
            self.begin_offered_test();
            self.skip_test();
        }
    }

    /// Shows the summary of a student's receipt (their saved work), and replays their puzzle solution beside it.
    pub(super) fn show_review(&mut self) {
        let Some(open) = self.lessons.open() else { return };
        let Some((review, outdated)) = open.summarize_receipt() else { return };
        let at = open.lesson.steps().len();
        if open.lesson.puzzle().is_none() {
            self.load_run(open.lesson.begin(at));
        }
        self.enter(at);
        let Some(open) = self.lessons.open_mut() else { return };
        open.prompts.outdated = outdated;
        open.phase.show_review(review);
        if !self.history.is_at_edge() {
            self.play();
        }
    }

    /// Returns true if a practice question is open, and then tells the learner to answer it first. An action could change
    /// or reveal the answer.
    pub(super) fn must_answer_first(&mut self) -> bool {
        let is_open = self.withheld().is_some() || self.awaits_first_answer();
        if is_open {
            self.notices.show_about(
                Topic::AnswerFirst,
                Tone::Warning,
                practice::ANSWER_FIRST.into(),
            );
        }
        is_open
    }

    pub(super) fn update_practice(&mut self, msg: PracticeMsg) {
        match msg {
            PracticeMsg::Shuffle(number) => self.lessons.sitting.shuffled = number,
            PracticeMsg::Switch(kind) => match self.lessons.shown_exercise() {
                Some((_, open)) if open.kind == kind => {}
                Some((_, open)) => self.open_unseen(kind, open.seed),
                None => self.open_practice_link(kind.name(), None),
            },
            PracticeMsg::Peek => drop(self.must_answer_first()),
        }
    }

    /// Handles a lesson message that works differently in a practice question. Returns false if it didn't handle `msg`.
    fn update_practice_step(&mut self, msg: &LessonMsg) -> bool {
        let Some((open, exercise)) = self.lessons.shown_exercise() else { return false };
        let Exercise { kind, seed, .. } = exercise;
        match msg {
            LessonMsg::Onward if open.onward() == Onward::Next => {
                self.open_unseen(kind, seed.wrapping_add(1));
            }
            LessonMsg::Onward => self.check_answer(exercise),
            LessonMsg::Back => self.open_practice(kind, seed.saturating_sub(1)),
            LessonMsg::OpenPanel(_) | LessonMsg::ShowDiagram(true) => {
                return self.must_answer_first();
            }
            _ => return false,
        }
        true
    }

    /// Shows a practice question's result without waiting for the messages to arrive, and adds the answer to the tally.
    fn check_answer(&mut self, exercise: Exercise) {
        self.notices.withdraw(Topic::AnswerFirst);
        self.onward();
        self.skip_ahead();
        self.lessons.count_answer(exercise);
    }

    /// Opens the practice question that a link names. An unknown kind was already reported when the link was read.
    pub(in crate::app) fn open_practice_link(&mut self, kind: &str, seed: Option<u32>) {
        let kind = PracticeKind::meant(kind).unwrap_or_default();
        match seed {
            Some(seed) => self.open_practice(kind, seed),
            None => self.open_unseen(kind, self.lessons.fresh_seed()),
        }
    }

    fn open_unseen(&mut self, kind: PracticeKind, from: u32) {
        self.open_practice(kind, self.lessons.sitting.unseen(kind, from));
    }

    fn open_practice(&mut self, kind: PracticeKind, seed: u32) {
        let (exercise, file) = Exercise::generate(kind, seed);
        match OpenLesson::read("", &file) {
            Ok((mut open, run)) => {
                open.exercise = Some(exercise);
                open.is_speaking =
                    self.lessons.shown_exercise().is_some_and(|(before, _)| before.is_speaking);
                self.notices.withdraw(Topic::AnswerFirst);
                self.close_lesson();
                self.show_opened(open, run, 1);
            }
            Err(problem) => self.notify(Tone::Error, log::not_opened(&problem.to_string())),
        }
    }
}
