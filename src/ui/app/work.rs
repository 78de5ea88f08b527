//! Stores students' and teachers' work. Several people may share a browser, so each tab knows whose work is its own.

use super::App;
use crate::app::homework::{HomeworkMsg, TeachingPage};
use crate::app::{self, Keep};
use crate::text::page::{homework, lesson, teach};
use crate::ui::browser;
use crate::ui::components::homework::HOMEWORK;

/// The storage key for everyone's answers in lessons.
const ANSWERS: &str = "quorumscope.answers";
/// The storage key for a teacher's lectures and lessons.
const DRAFTS: &str = "quorumscope.drafts";
/// The tab's key for the number that marks its answers in lessons.
const LEARNER: &str = "quorumscope.learner";
/// The tab's key for the student who is doing homework in it.
const STUDENT: &str = "quorumscope.student";
/// The tab's key for the hand-ins and the gradebook that a teacher is marking.
const MARKING: &str = "quorumscope.marking";
/// The tab's key for the unticked problems and the earlier homework in the form that sets it.
const HOMEWORK_FORM: &str = "quorumscope.homework-form";

/// What happens at most once while the page is loaded.
#[derive(Default)]
pub(super) struct WorkStorage {
    /// Whether the user was told that a lesson's answers can't be stored.
    has_warned: bool,
    /// Whether the user was told that the homework's form can't be kept.
    has_warned_of_form: bool,
    has_asked_to_persist: bool,
}

impl WorkStorage {
    fn ask_to_persist(&mut self) {
        if !std::mem::replace(&mut self.has_asked_to_persist, true) {
            browser::ask_to_persist();
        }
    }
}

/// Returns the fragment if the user has just followed an assignment's link.
pub(super) fn followed_assignment() -> Option<String> {
    let fragment = browser::fragment()?;
    let is_followed = browser::is_new_entry()
        && fragment.contains(&format!("{}=", TeachingPage::Assignment.name()));
    if is_followed { Some(fragment) } else { None }
}

/// Keeps `text` in the tab, and returns false if the browser refuses.
fn keep_whole(key: &str, text: &str) -> bool {
    // If the new text doesn't fit, a reload mustn't show an older part of the work as all of it.
    browser::forget_in_tab(key);
    browser::keep_in_tab(key, text);
    browser::kept_in_tab(key).unwrap_or_default() == text
}

impl App {
    /// Brings back the work when the page loads. Only a reload shows that the same person is still here.
    pub(super) fn recall_work(&mut self) {
        if !browser::was_reloaded() {
            // Browsers restore a closed tab's storage when it's reopened.
            [LEARNER, STUDENT, MARKING].into_iter().for_each(browser::forget_in_tab);
        }
        let learner = browser::kept_in_tab(LEARNER).and_then(|it| it.parse().ok());
        self.model.kept_answers().tab = learner.unwrap_or_else(browser::random);
        self.recall_answers();
        let student = browser::kept_in_tab(STUDENT).map(HomeworkMsg::RecallStudent);
        let marking = browser::kept_in_tab(MARKING).map(HomeworkMsg::RecallMarking);
        let form = browser::kept_in_tab(HOMEWORK_FORM).map(HomeworkMsg::RecallForm);
        for msg in [student, marking, form].into_iter().flatten() {
            app::update(&mut self.model, msg);
        }
    }

    pub(super) fn recall_answers(&mut self) {
        // Earlier releases kept them in the tab.
        if let Some(answers) = browser::stored(ANSWERS).or(browser::kept_in_tab(ANSWERS)) {
            self.model.kept_answers().recall(&answers);
        }
    }

    /// Reloads the teacher's draft lectures and lessons from storage, because another tab may have changed them.
    pub(super) fn recall_drafts(&mut self) {
        if let Some(stored) = browser::stored(DRAFTS) {
            self.model.recall_drafts(stored);
            self.work_storage.ask_to_persist();
        }
    }

    /// Stores one kind of work, and warns if the browser refuses.
    pub(super) fn keep(&mut self, work: Keep) {
        let (should_warn, warning) = match work {
            Keep::Homework => (!self.keep_homework(), homework::NOT_STORED),
            Keep::Marking => (
                !keep_whole(MARKING, &self.model.kept_homework().write_marking()),
                homework::MARKING_NOT_KEPT,
            ),
            Keep::HomeworkForm => {
                let is_news = !keep_whole(HOMEWORK_FORM, &self.model.kept_homework().write_form())
                    && !std::mem::replace(&mut self.work_storage.has_warned_of_form, true);
                (is_news, homework::FORM_NOT_KEPT)
            }
            Keep::Drafts => (!self.keep_drafts(), teach::NOT_STORED),
            Keep::Answers => {
                let is_news = !self.keep_answers()
                    && !std::mem::replace(&mut self.work_storage.has_warned, true);
                (is_news, lesson::NOT_STORED)
            }
        };
        if should_warn {
            app::update(&mut self.model, HomeworkMsg::NotStored(warning));
        }
    }

    fn keep_homework(&mut self) -> bool {
        let stored = browser::stored(HOMEWORK).unwrap_or_default();
        app::update(&mut self.model, HomeworkMsg::Recall(stored));
        let binder = self.model.binder();
        browser::keep_in_tab(STUDENT, &binder.write_present());
        if !binder.is_empty() {
            self.work_storage.ask_to_persist();
        }
        browser::store(HOMEWORK, &binder.write())
    }

    fn keep_drafts(&mut self) -> bool {
        let is_stored = browser::store(DRAFTS, &self.model.desk().write());
        if is_stored {
            self.recall_drafts();
        }
        is_stored
    }

    fn keep_answers(&mut self) -> bool {
        let answers = self.model.kept_answers();
        answers.merge(&browser::stored(ANSWERS).unwrap_or_default(), &browser::now());
        browser::keep_in_tab(LEARNER, &answers.tab.to_string());
        browser::store(ANSWERS, &answers.write())
    }
}
