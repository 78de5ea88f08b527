//! Switches between the lesson list, the open lesson and the workbench. The lesson and the workbench have separate runs;
//! the inactive one is kept unchanged.

use crate::app::document::Document;
use crate::app::lectures::state::Slot;
use crate::app::lessons::catalog::{Catalog, Progress};
use crate::app::lessons::state::open::OpenLesson;
use crate::app::lessons::state::{Awaited, CurrentLesson, LessonFile, Tab};
use crate::app::lessons::step::Destination;
use crate::app::mode::Mode;
use crate::app::open_run::OpenRun;
use crate::app::outbox::Refusal;
use crate::app::state::notices::Topic;

use crate::app::{LessonMsg, Model, PracticeMsg, Request, Tone};
use crate::depiction::{LessonDepiction, LessonList, PracticeKind};
use crate::homework::library::LoadFailure;
use crate::homework::practice::Exercise;
use crate::homework::receipt::Receipt;
use crate::link;
use crate::text::page::{lecture as lecture_words, lesson as lesson_words};
use crate::text::{self, log};
use std::rc::Rc;

impl Model {
    pub fn tab(&self) -> Tab {
        self.lessons.tab
    }

    /// Returns the lesson list if it is visible.
    pub fn lesson_list(&self) -> Option<LessonList> {
        if !self.shows_list() {
            return None;
        }
        let lessons = &self.lessons;
        if let Some(awaited) = &lessons.current.awaited {
            if let Some(failure) = awaited.failure {
                return Some(LessonList::Failed(failure.sentence(&awaited.name).into()));
            }
            return Some(LessonList::Coming);
        }
        Some(lessons.catalog.list(&lessons.progress))
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn needs_reload(&self) -> bool {
        self.lessons.needs_reload()
    }

    /// Returns true if the page shows the lesson list instead of a run.
    pub fn shows_list(&self) -> bool {
        self.lessons.tab == Tab::Lessons && !self.is_in_lesson()
    }

    /// Returns the active lesson's depiction, if any.
    pub fn lesson(&self) -> Option<Rc<LessonDepiction>> {
        let open = self.run.mode.lesson()?;
        let mut drawn = self.run.caches.drawn_lesson.borrow_mut();
        Some(Rc::clone(
            drawn.get_or_insert_with(|| Rc::new(open.depiction(&self.run, &self.lessons))),
        ))
    }

    pub(crate) fn has_inactive_lesson(&self) -> bool {
        self.lessons.tab == Tab::Sandbox && self.lessons.current.inactive.is_some()
    }

    /// Returns the open lesson's place in a lecture.
    pub(crate) fn lesson_slot(&self) -> Option<&Slot> {
        if self.is_in_lesson() { self.lessons.current.slot.as_deref() } else { None }
    }

    /// Returns the main button's label if it leads from a lesson to the lecture's next part.
    pub(crate) fn onward_in_lecture(&self) -> Option<&'static str> {
        self.lessons
            .neighbor_link(self.run.mode.lesson()?, &LessonMsg::Onward)
            .map(|_| lecture_words::NEXT_PART)
    }

    pub(crate) fn has_lesson_note(&self) -> bool {
        self.run.mode.lesson().is_some_and(|open| self.lessons.has_note(open))
    }

    /// Returns the answers to lessons, for the browser's storage.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn kept_answers(&mut self) -> &mut crate::app::lessons::state::kept::KeptAnswers {
        &mut self.lessons.kept
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn earlier_attempts(&self) -> Vec<crate::app::lessons::EarlierAttempt> {
        self.lessons.earlier_attempts(&self.run.mode)
    }

    /// Returns the link at which a new tab resumes the course: the link to the open lesson, or to the lesson list. Either
    /// link works after a lesson is finished too, because both a lesson's last screen and the list offer the next lesson.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn unfinished_lesson(&self) -> Option<String> {
        if self.shows_list() && self.homework.page.is_none() && !self.lessons.progress.is_empty() {
            return Some(link::LESSONS.to_owned());
        }
        let open = self.run.mode.lesson()?;
        let is_own =
            open.keeps_answers() && !open.name.is_empty() && self.lessons.current.slot.is_none();
        if is_own { self.homework.link_to(open) } else { None }
    }

    pub(in crate::app) fn update_lesson(&mut self, msg: LessonMsg) {
        match msg {
            LessonMsg::ShowTab(Tab::Sandbox) => self.show_workbench(),
            LessonMsg::ShowTab(Tab::Lessons) => self.show_lessons(),
            LessonMsg::Why => self.tutor().toggle_why(),
            LessonMsg::TryAgain => self.try_again(),
            LessonMsg::RecallProgress(text) => self.lessons.progress.merge(Progress::read(&text)),
            LessonMsg::Fetched(LessonFile::List, text) => {
                self.lessons.catalog = Catalog::read(text.as_deref());
                self.correct_name();
            }
            LessonMsg::Fetched(LessonFile::Lesson(name), text) => {
                self.homework.library.fetched(&name, text.as_deref());
                self.open_fetched(&name, text);
            }
            LessonMsg::GoFreely => self.continue_in_workbench(),

            LessonMsg::Practice(msg) => self.update_practice(msg),
            LessonMsg::Homework(homework) => self.update_homework(homework),
            other => {
                if let Some(destination) = self.tutor().update_step(other) {
                    self.go_to(destination);
                }
            }
        }
        if self.shows_list() {
            self.homework.fetch_lessons(&self.lessons.catalog, &mut self.outbox);
        }
    }

    fn go_to(&mut self, destination: Destination) {
        match destination {
            Destination::Link(link) => self.open_text(&link),
            Destination::Lesson(name) => self.open_lesson(&name, 1),
            Destination::Lessons => self.show_lessons(),
            Destination::Task(task) => self.open_task(task),
            Destination::Checklist => self.show_homework(),
            Destination::Practice(kind, seed) => self.open_practice(kind, seed),
        }
    }

    pub(super) fn show_workbench(&mut self) {
        self.leave_lesson();
        self.outbox.requests.push(Request::ShowAddress(String::new()));
    }

    /// Goes back one level: from the workbench to the open lesson, or from a lesson to its homework. Otherwise shows
    /// the lesson list.
    pub(super) fn show_lessons(&mut self) {
        if self.has_inactive_lesson() {
            self.return_to_lesson();
        } else if self.homework.page.is_some() && !self.shows_list() {
            self.show_homework();
        } else {
            self.show_list();
        }
    }

    /// Closes the open lesson and shows the list. Progress is kept.
    pub(super) fn show_list(&mut self) {
        self.homework.page = None;
        self.close_lesson();
        self.outbox.requests.push(Request::ShowAddress(link::LESSONS.to_owned()));
        self.lessons.fetch_list(&mut self.outbox.requests);
    }

    /// Discards the open lesson and restores the workbench's run.
    pub(in crate::app) fn close_lesson(&mut self) {
        self.leave_lesson();
        self.lessons.current = CurrentLesson::default();
        self.lessons.tab = Tab::Lessons;
    }

    fn return_to_lesson(&mut self) {
        self.lessons.tab = Tab::Lessons;
        self.exchange_inactive();
        self.run.close_panels();
        self.tutor().show_step();
    }

    fn try_again(&mut self) {
        match self.lessons.current.awaited.take() {
            Some(Awaited { name, step, receipt, .. }) => {
                let slot = self.lessons.current.slot.take();
                self.open_lesson(&name, step);
                self.lessons.current.slot = slot;
                if let Some(awaited) = &mut self.lessons.current.awaited {
                    awaited.receipt = receipt;
                }
            }
            None => self.show_lessons(),
        }
    }

    /// Opens a lesson at this step, fetching it first if necessary.
    pub(super) fn open_lesson(&mut self, name: &str, step: u32) {
        self.lessons.current.slot = None;
        let inactive = self.lessons.current.inactive.as_ref().and_then(|it| it.mode.lesson());
        if self
            .run
            .mode
            .lesson()
            .or(inactive)
            .is_some_and(|open| *open.name == *name && open.task.is_none())
        {
            if !self.is_in_lesson() {
                self.return_to_lesson();
            }
            if step <= 1 {
                self.run.mode.start_afresh();
            }
            return self.tutor().begin_at(step);
        }
        self.close_lesson();
        // Accept only plain file names, to prevent path traversal.
        let is_name = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        let failure = if is_name { None } else { Some(LoadFailure::NotFetched) };
        let awaited = Awaited { name: name.to_owned(), step, receipt: None, failure };
        self.lessons.current.awaited = Some(awaited);
        if is_name {
            self.outbox.requests.push(Request::Fetch(LessonFile::Lesson(name.to_owned())));
        }
        self.lessons.fetch_list(&mut self.outbox.requests);
        self.correct_name();
    }

    /// Opens the lesson `name` from its fetched `text`, which is `None` if the fetch failed. Does nothing if the page is no
    /// longer waiting for that lesson.
    fn open_fetched(&mut self, name: &str, text: Option<String>) {
        let awaited = self.lessons.current.awaited.as_mut().filter(|awaited| awaited.name == name);
        let Some(awaited) = awaited else { return };
        let opened = text.map(|text| OpenLesson::read(name, &text));
        match opened {
            Some(Ok((mut open, document))) => {
                let step = awaited.step;
                open.receipt = awaited.receipt.take();
                self.lessons.current.awaited = None;
                self.show_opened(open, document, step);
            }
            Some(Err(problem)) => {
                awaited.failure = Some(LoadFailure::Unreadable);
                self.outbox
                    .notify(Tone::Error, lesson_words::not_a_lesson(name, &problem.to_string()));
            }
            None => {
                awaited.failure = Some(LoadFailure::NotFetched);
                self.correct_name();
            }
        }
    }

    /// Handles a lesson name that failed to load and isn't in the catalog. Opens the lesson that the link's author
    /// meant, or else shows the list.
    fn correct_name(&mut self) {
        let Some(Awaited { name, step, receipt: None, failure: Some(_) }) =
            &self.lessons.current.awaited
        else {
            return;
        };
        let step = *step;
        match self.lessons.catalog.meant(name) {
            Some(Ok(meant)) if *meant != **name => self.open_lesson(&meant, step),
            Some(Err(why)) => {
                self.show_list();
                self.outbox.notify(Tone::Error, text::link::no_lesson(&why));
            }
            _ => {}
        }
    }

    /// Opens a custom lesson from a file or link.
    pub(in crate::app) fn open_own_lesson(
        &mut self,
        text: &str,
        step: u32,
        receipt: Option<Receipt>,
    ) {
        let Some((mut open, document)) = self.read_own_lesson(text) else { return };
        self.close_lesson();
        open.receipt = receipt;
        self.show_opened(open, document, step);
        self.lessons.fetch_list(&mut self.outbox.requests);
    }

    /// Parses a custom lesson, or tells the user what is wrong with it.
    pub(super) fn read_own_lesson(&mut self, text: &str) -> Option<(OpenLesson, Document)> {
        self.outbox.accept(OpenLesson::read("", text).map_err(Refusal::not_opened))
    }

    /// Shows a lesson at `step`. A lesson that was opened from a receipt shows the receipt's summary instead.
    pub(in crate::app) fn show_opened(&mut self, open: OpenLesson, document: Document, step: u32) {
        let has_receipt = open.receipt.is_some();
        self.load_lesson(open, document, step);
        if has_receipt {
            self.tutor().show_review();
        } else {
            self.tutor().begin_at(step);
        }
    }

    /// Puts a lesson's run on the stage, and sets the workbench aside. The caller then begins `step`.
    pub(super) fn load_lesson(&mut self, mut open: OpenLesson, document: Document, step: u32) {
        // From its first step, a lesson starts afresh.
        if step > 1 {
            self.lessons.kept.restore(&mut open);
        }
        // The ending counts as a step in links.
        if step as usize > open.parts() + 1 {
            self.outbox.notify(Tone::Warning, text::link::past_the_end(step, open.parts()));
        }
        if open.task.is_none() {
            self.homework.page = None;
        }
        self.lessons.current.inactive = Some(OpenRun::new(document, Mode::Lesson(Box::new(open))));
        self.exchange_inactive();
        self.tutor().show_first_key();
    }

    /// Copies the lesson's run into the workbench and switches to it. The lesson is unchanged.
    fn continue_in_workbench(&mut self) {
        let Some(open) = self.run.mode.lesson() else { return };
        let document = open.document(self.run.document.history().aside(), self.run.document.time());
        let mut lesson = document.map(|it| OpenRun::new(it, Mode::Workbench));
        if let Some(lesson) = &mut lesson {
            lesson.selection.view = self.run.selection.view;
        }
        let workbench = std::mem::replace(&mut self.lessons.current.inactive, lesson);
        self.show_workbench();
        self.bookmark = None;
        if let Some(workbench) = workbench {
            self.keep_replaced(workbench, self.run.document.history().commands().len());
        }
        self.outbox.remember();
    }

    /// Sets the lesson aside and switches to the workbench.
    pub(super) fn leave_lesson(&mut self) {
        if self.is_in_lesson() {
            self.exchange_inactive();
            self.outbox.notices.clear();
        }
        self.lessons.current.awaited = None;
        self.lessons.tab = Tab::Sandbox;
    }

    fn exchange_inactive(&mut self) {
        if let Some(mut inactive) = self.lessons.current.inactive.take() {
            self.exchange(&mut inactive);
            self.lessons.current.inactive = Some(inactive);
        }
    }

    /// Opens the lesson that a receipt belongs to, with those answers filled in.
    pub(super) fn open_receipt(&mut self, code: &str) {
        let Some(receipt) = Receipt::read(code) else {
            return self.outbox.notify(Tone::Error, lesson_words::NO_RECEIPT);
        };
        if let Some(text) = receipt.text.clone() {
            return self.open_own_lesson(&text, 1, Some(receipt));
        }
        // The open lesson may hold different answers.
        self.close_lesson();
        self.open_lesson(&receipt.lesson.clone(), 1);
        if let Some(Awaited { receipt: awaited, .. }) = &mut self.lessons.current.awaited {
            *awaited = Some(receipt);
        }
    }

    fn update_practice(&mut self, msg: PracticeMsg) {
        match msg {
            PracticeMsg::Shuffle(number) => self.lessons.sitting.shuffled = number,
            PracticeMsg::Switch(kind) => match self.run.mode.shown_exercise() {
                Some((_, open)) if open.kind == kind => {}
                Some((_, open)) => {
                    self.open_practice(kind, self.lessons.sitting.unseen(kind, open.seed))
                }
                None => self.open_practice_link(kind.name(), None),
            },
            PracticeMsg::Peek => drop(self.commander().must_answer_first()),
        }
    }

    /// Opens the practice question that a link names. An unknown kind was already reported when the link was read.
    pub(super) fn open_practice_link(&mut self, kind: &str, seed: Option<u32>) {
        let kind = PracticeKind::meant(kind).unwrap_or_default();
        let unseen = || self.lessons.sitting.unseen(kind, self.lessons.fresh_seed());
        self.open_practice(kind, seed.unwrap_or_else(unseen));
    }

    fn open_practice(&mut self, kind: PracticeKind, seed: u32) {
        let (exercise, file) = Exercise::generate(kind, seed);
        match OpenLesson::read("", &file) {
            Ok((mut open, document)) => {
                open.exercise = Some(exercise);
                open.is_speaking =
                    self.run.mode.shown_exercise().is_some_and(|(before, _)| before.is_speaking);
                self.outbox.notices.withdraw(Topic::AnswerFirst);
                self.close_lesson();
                self.show_opened(open, document, 1);
            }
            Err(problem) => self.outbox.notify(Tone::Error, log::not_opened(&problem.to_string())),
        }
    }
}
