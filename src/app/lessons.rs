//! Switches between the lesson list, the open lesson and the workbench. The lesson and the workbench have
//! separate runs; the inactive one is kept unchanged.
//!
//! Only this file, `step` and `perform` change the `Model`. The others work on the lessons' own types.

mod card;
pub(super) mod catalog;
mod detour;
mod first_key;
mod focus;
mod hand_in;
mod hold;
mod kept;
mod light;
mod offer;
mod pace;
mod pad;
mod panels;
mod part;
mod perform;
mod practice;
mod puzzle;
mod puzzle_test;
mod review;
mod script;
pub(super) mod state;
mod step;
mod why;

pub use catalog::Listed;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use state::kept::EarlierAttempt;
pub use state::offer::Offer;

use super::{LessonMsg, Model, Request, Tone};
use crate::app::state::run::InactiveRun;
use crate::app::teach::desk::Form;
use crate::homework::library::LoadFailure;
use crate::homework::receipt::Receipt;
use crate::link;
use crate::scene::{Focus, LessonList, LessonScene, Withheld};
use crate::text::{self, page::lesson as words};
use catalog::{Catalog, Progress};
use state::open::OpenLesson;
use state::{Awaited, CurrentLesson, LessonFile, Tab};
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
        if self.homework.page == Some(link::TeachingPage::Draft)
            && let Some((_, Form::Lesson(recording))) = &self.desk.open
        {
            return Some(LessonList::Recording(Rc::new(recording.panel())));
        }
        Some(lessons.catalog.list(&lessons.progress))
    }

    /// Returns true if the lesson that was being fetched has arrived, but this build of the page can't read it.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn needs_reload(&self) -> bool {
        let awaited = self.lessons.current.awaited.as_ref();
        awaited.is_some_and(|it| it.failure == Some(LoadFailure::Unreadable))
    }

    /// Returns true if the page shows the lesson list instead of a run.
    pub fn shows_list(&self) -> bool {
        self.lessons.tab == Tab::Lessons && !self.is_in_lesson()
    }

    /// Returns the active lesson's scene, if any.
    pub fn lesson(&self) -> Option<Rc<LessonScene>> {
        let open = self.shown_lesson()?;
        let mut drawn = self.lessons.drawn.borrow_mut();
        Some(Rc::clone(drawn.get_or_insert_with(|| Rc::new(open.scene(self)))))
    }

    /// Returns the controls and terms that the current part of the lesson may show. Outside a lesson, that's all of them.
    pub fn offer(&self) -> Offer {
        self.lessons.offer()
    }

    pub fn is_in_lesson(&self) -> bool {
        self.lessons.shown().is_some()
    }

    /// Returns the open lesson, unless the workbench is on the page.
    pub(super) fn shown_lesson(&self) -> Option<&OpenLesson> {
        self.lessons.shown()
    }

    pub(crate) fn has_inactive_lesson(&self) -> bool {
        self.lessons.tab == Tab::Sandbox && self.lessons.current.open.is_some()
    }

    pub(super) fn update_lesson(&mut self, msg: LessonMsg) {
        match msg {
            LessonMsg::ShowTab(Tab::Sandbox) => self.show_workbench(),
            LessonMsg::ShowTab(Tab::Lessons) => self.show_lessons(),
            LessonMsg::Why => self.toggle_why(),
            LessonMsg::TryAgain => self.try_again(),
            LessonMsg::RecallProgress(text) => self.lessons.progress.merge(Progress::read(&text)),
            LessonMsg::Fetched(LessonFile::List, text) => {
                self.lessons.catalog = Catalog::read(text.as_deref());
                self.correct_name();
            }
            LessonMsg::Fetched(LessonFile::Lesson(name), text) => {
                self.homework.library.fetched(&name, text.as_deref());
                self.edit_fetched(&name, text.as_deref());
                self.open_fetched(&name, text);
            }
            LessonMsg::GoFreely => self.continue_in_workbench(),
            LessonMsg::Record(msg) => self.update_recording(msg),
            LessonMsg::Practice(msg) => self.update_practice(msg),
            LessonMsg::Homework(homework) => self.update_homework(homework),
            other => self.update_step(other),
        }
        if self.shows_list() {
            self.fetch_for_homework();
        }
    }

    /// Invalidates the cached lesson scene.
    pub(super) fn lesson_changed(&mut self) {
        *self.lessons.drawn.get_mut() = None;
    }

    pub(super) fn show_workbench(&mut self) {
        self.leave_lesson();
        self.requests.push(Request::ShowAddress(String::new()));
    }

    /// Goes back one level: from the workbench to the open lesson, or from a lesson to its homework. Otherwise shows
    /// the lesson list.
    pub(super) fn show_lessons(&mut self) {
        if self.has_inactive_lesson() {
            self.return_to_lesson();
        } else if !self.return_to_homework() {
            self.show_list();
        }
    }

    /// Closes the open lesson and shows the list. Progress is kept.
    pub(super) fn show_list(&mut self) {
        self.homework.page = None;
        self.close_lesson();
        self.requests.push(Request::ShowAddress(link::LESSONS.to_owned()));
        self.fetch_list();
    }

    /// Discards the open lesson and restores the workbench's run.
    pub(super) fn close_lesson(&mut self) {
        self.leave_lesson();
        self.lessons.current = CurrentLesson::default();
        self.lessons.tab = Tab::Lessons;
    }

    fn return_to_lesson(&mut self) {
        self.lessons.tab = Tab::Lessons;
        self.exchange_inactive();
        self.close_panels();
        self.show_step();
    }

    pub(super) fn fetch_list(&mut self) {
        if !matches!(self.lessons.catalog, Catalog::Coming | Catalog::There(_)) {
            self.lessons.catalog = Catalog::Coming;
            self.requests.push(Request::Fetch(LessonFile::List));
        }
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
        if self.lessons.open().is_some_and(|open| *open.name == *name && open.task.is_none()) {
            if !self.is_in_lesson() {
                self.return_to_lesson();
            }
            if step <= 1 {
                self.lessons.start_afresh();
            }
            return self.begin_at(step);
        }
        self.close_lesson();
        // Accept only plain file names, to prevent path traversal.
        let is_name = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        let failure = (!is_name).then_some(LoadFailure::NotFetched);
        let awaited = Awaited { name: name.to_owned(), step, receipt: None, failure };
        self.lessons.current.awaited = Some(awaited);
        if is_name {
            self.requests.push(Request::Fetch(LessonFile::Lesson(name.to_owned())));
        }
        self.fetch_list();
        self.correct_name();
    }

    /// Opens the lesson `name` from its fetched `text`, which is `None` if the fetch failed. Does nothing if the page is no
    /// longer waiting for that lesson.
    fn open_fetched(&mut self, name: &str, text: Option<String>) {
        let awaited = self.lessons.current.awaited.as_mut().filter(|awaited| awaited.name == name);
        let Some(awaited) = awaited else { return };
        let opened = text.map(|text| OpenLesson::read(name, &text));
        match opened {
            Some(Ok((mut open, run))) => {
                let step = awaited.step;
                open.receipt = awaited.receipt.take();
                self.lessons.current.awaited = None;
                self.show_opened(open, run, step);
            }
            Some(Err(problem)) => {
                awaited.failure = Some(LoadFailure::Unreadable);
                self.notify(Tone::Error, words::not_a_lesson(name, &problem.to_string()));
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
                self.notify(Tone::Error, text::link::no_lesson(&why));
            }
            _ => {}
        }
    }

    /// Opens a custom lesson from a file or link.
    pub(super) fn open_own_lesson(&mut self, text: &str, step: u32, receipt: Option<Receipt>) {
        let Some((mut open, run)) = self.read_own_lesson(text) else { return };
        self.close_lesson();
        open.receipt = receipt;
        self.show_opened(open, run, step);
        self.fetch_list();
    }

    /// Parses a custom lesson, or tells the user what is wrong with it.
    pub(super) fn read_own_lesson(&mut self, text: &str) -> Option<(OpenLesson, InactiveRun)> {
        match OpenLesson::read("", text) {
            Ok(read) => Some(read),
            Err(problem) => {
                self.notify(Tone::Error, text::log::not_opened(&problem.to_string()));
                None
            }
        }
    }

    /// Shows a lesson at `step`. A lesson that was opened from a receipt shows the receipt's summary instead.
    pub(super) fn show_opened(&mut self, open: OpenLesson, run: InactiveRun, step: u32) {
        let has_receipt = open.receipt.is_some();
        self.load_lesson(open, run, step);
        if has_receipt {
            self.show_review();
        } else {
            self.begin_at(step);
        }
    }

    /// Puts a lesson's run on the stage, and sets the workbench aside. The caller then begins `step`.
    pub(super) fn load_lesson(&mut self, mut open: OpenLesson, run: InactiveRun, step: u32) {
        // From its first step, a lesson starts afresh.
        if step > 1 {
            self.lessons.kept.restore(&mut open);
        }
        // The ending counts as a step in links.
        if step as usize > open.parts() + 1 {
            self.notify(Tone::Warning, text::link::past_the_end(step, open.parts()));
        }
        if open.task.is_none() {
            self.homework.page = None;
        }
        self.lessons.current.open = Some(Box::new(open));
        self.lessons.current.inactive = Some(Box::new(run));
        self.exchange_inactive();
        self.show_first_key();
    }

    /// Copies the lesson's run into the workbench and switches to it. The lesson is unchanged.
    fn continue_in_workbench(&mut self) {
        let Some(open) = self.shown_lesson() else { return };
        let mut lesson = open.run(self.history.aside(), self.time).map(Box::new);
        if let Some(lesson) = &mut lesson {
            lesson.selection.view = self.selection.view;
        }
        let workbench = std::mem::replace(&mut self.lessons.current.inactive, lesson);
        self.show_workbench();
        self.bookmark = None;
        if let Some(workbench) = workbench {
            self.keep_replaced(workbench, self.history.commands().len());
        }
        self.remember();
    }

    /// Sets the lesson aside and switches to the workbench.
    pub(super) fn leave_lesson(&mut self) {
        if self.is_in_lesson() {
            self.exchange_inactive();
            self.notices.clear();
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

    pub(super) fn focus(&self) -> Focus {
        let open = self.shown_lesson().filter(|open| open.exercise.is_none());
        match open {
            Some(open) => open.focus(&self.history),
            None => Focus { compares_clocks: self.lessons.practices_order(), ..self.demo_focus() },
        }
    }

    pub(super) fn purpose(&self) -> crate::scene::Purpose {
        match self.shown_lesson().filter(|open| open.exercise.is_none()) {
            Some(_) => crate::scene::Purpose::Lesson,
            None => crate::scene::Purpose::Workbench,
        }
    }

    /// Opens the lesson that a receipt (a code with a student's answers) belongs to, with those answers filled in.
    pub(super) fn open_receipt(&mut self, code: &str) {
        let Some(receipt) = Receipt::read(code) else {
            return self.notify(Tone::Error, words::NO_RECEIPT);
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

    /// Returns the answers to lessons, for the browser's storage.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn kept_answers(&mut self) -> &mut state::kept::KeptAnswers {
        &mut self.lessons.kept
    }

    /// Lists the attempts from other tabs that the learner may claim. A class mustn't see its teacher's rehearsal.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn earlier_attempts(&self) -> Vec<EarlierAttempt> {
        let open = self.shown_lesson().filter(|_| self.lessons.current.slot.is_none());
        open.map(|open| self.lessons.kept.offered(open)).unwrap_or_default()
    }

    /// Returns the link at which a new tab resumes the course: the link to the open lesson, or to the lesson list. Either
    /// link works after a lesson is finished too, because both a lesson's last screen and the list offer the next lesson.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn unfinished_lesson(&self) -> Option<String> {
        if self.shows_list() && self.homework.page.is_none() && !self.lessons.progress.is_empty() {
            return Some(link::LESSONS.to_owned());
        }
        let open = self.shown_lesson()?;
        let is_own =
            open.keeps_answers() && !open.name.is_empty() && self.lessons.current.slot.is_none();
        if is_own { self.lesson_link() } else { None }
    }

    /// Returns the quorum mode (strict or sloppy) to show next to a lesson's R and W, or `None` if the lesson shows none.
    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn lesson_mode(&self) -> Option<crate::dynamo::policy::QuorumMode> {
        let Offer { counts: [_, has_r, has_w], knows_mode, .. } = self.offer();
        self.system().mode.filter(|_| knows_mode && (has_r || has_w))
    }

    /// Lists the rules that the lesson has switched off. The quorum mode is left out if `lesson_mode` returns it, because
    /// the page then shows it next to R and W.
    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn rules_switched_off(&self) -> Vec<crate::dynamo::policy::Knob> {
        let open = self.shown_lesson().filter(|open| open.exercise.is_none());
        let policy = &self.history.world().cluster().policy;
        let mut rules = open.map(|open| open.lesson.switched_off(policy)).unwrap_or_default();
        if self.lesson_mode().is_some() {
            rules.retain(|it| *it != crate::dynamo::policy::Knob::QuorumMode);
        }
        rules
    }

    pub(crate) fn lesson_table(&self) -> Option<Rc<[Vec<String>]>> {
        self.lessons.table()
    }

    pub(crate) fn has_lesson_note(&self) -> bool {
        self.lessons.has_note()
    }

    pub(crate) fn withheld(&self) -> Option<Withheld> {
        self.lessons.withheld()
    }
}

#[cfg(test)]
mod tests {
    use super::{LessonFile, LessonMsg, Model};
    use crate::app::homework::HomeworkView;
    use crate::app::{FileMsg, update};

    #[test]
    fn only_a_lesson_that_does_not_parse_offers_a_reload() {
        let assignment = crate::link::pack(r#"{"lessons": [{"key": "quorum"}]}"#);
        let list = include_str!("../../www/lessons.json");
        for link in ["lesson=quorum".to_owned(), format!("assignment={assignment}")] {
            for text in [None, Some(r#"{"version": 1, "newer": 1}"#)] {
                let (mut model, file) = (Model::new(), LessonFile::Lesson("quorum".into()));
                update(&mut model, FileMsg::OpenText(link.clone()));
                update(&mut model, LessonMsg::Fetched(LessonFile::List, Some(list.into())));
                update(&mut model, LessonMsg::Fetched(file, text.map(str::to_owned)));
                let in_homework = matches!(model.homework(), Some(HomeworkView::NeedsReload(_)));
                assert_eq!(model.needs_reload() || in_homework, text.is_some(), "{link}");
            }
        }
    }
}
