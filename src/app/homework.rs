//! Homework without a server: a teacher's link holds the assignment, a student's link holds the answers, and
//! marking recomputes every score. This file switches between its pages and the teacher's.

mod checklist;
mod kept_marking;
mod paper;
mod received;
pub(super) mod state;
pub(super) mod task;
#[cfg(test)]
mod tests;

pub(crate) use super::msg::HomeworkMsg;
pub(crate) use crate::homework::assignment::Assignment;
pub(crate) use crate::homework::gradebook::{Choices, Filled, Gradebook, Scale};
pub(crate) use crate::homework::inbox::Submission;
pub(crate) use crate::homework::marking::{MarkedPart, MarkedRow, Marking, Origin};
pub(crate) use crate::homework::work::Binder;
pub(crate) use crate::limits::{PACKED_BYTES_MAX, PRACTICE_QUESTIONS_MAX};
pub(crate) use crate::link::TeachingPage;
pub(crate) use checklist::{Checklist, ChecklistItem, TaskStatus};
pub(crate) use received::HandInReceipt;
pub(super) use received::hand_in_link;
pub(crate) use state::{Grading, Paper, PaperQuestion, Sheet};

use crate::app::Keep;
use crate::app::lectures::plan::LecturePlan;
use crate::app::lessons::catalog::Catalog;
use crate::app::teach::desk::{Desk, Form};
use crate::app::{LessonFile, Listed, Model, Request, Tone};
use crate::homework::library::LoadFailure;
use crate::link::{TeachingLink, TeachingPage as Page};
use crate::text::page::{homework as words, lesson as lesson_words, teach};
use state::Homework;
use task::Task;

/// What the page shows in place of the lesson list.
pub(crate) enum HomeworkView<'a> {
    Coming,
    Failed(String),
    NeedsReload(String),
    Set(&'a Assignment, &'a [Listed]),
    Checklist(Checklist<'a>),
    Marks(&'a Marking, Option<&'a Grading>),
    Receipt(HandInReceipt<'a>),
    Teach(&'a Desk, &'a [Listed]),
    Lecture {
        plan: &'a LecturePlan,
        listed: &'a [Listed],
        /// The index of the part that was removed from the lecture, if any.
        removed: Option<usize>,
    },
    Print(&'a Assignment, &'a Paper),
    /// The revision sheet: each lesson with its closing sentence.
    Revision(Vec<(&'a Listed, &'a str)>),
}

/// How many hand-in files are marked in each frame.
const FILES_AT_ONCE: usize = 3;

impl Homework {
    /// Returns the names of the built-in lessons that the open homework page needs.
    fn needs<'a>(&'a self, listed: &'a [Listed]) -> Vec<&'a str> {
        let all = listed.iter().map(|one| &*one.name);
        match self.page {
            None
            | Some(Page::Homework | Page::HandIn | Page::Teach | Page::Lecture | Page::Draft) => {
                Vec::new()
            }
            Some(Page::Assignment | Page::Print) => self.assignment.built_in().collect(),
            Some(Page::Revision) => all.collect(),
            // A receipt may name any lesson. That's a note in its row, not a failure.
            Some(Page::Marks) => all
                .filter(|name| self.marking.assignment.built_in().any(|it| it == *name))
                .collect(),
        }
    }

    /// Adds a lesson to the assignment, in the course's order, or removes it.
    fn toggle(&mut self, key: &str, catalog: &Catalog) {
        if let Catalog::There(listed) = catalog {
            self.assignment.toggle(key, &Vec::from_iter(listed.iter().map(|it| &*it.name)));
        }
    }

    fn link(&self, desk: &Desk) -> Option<String> {
        Some(match self.page? {
            page @ (Page::Revision | Page::Teach) => page.link(""),
            Page::Draft => Page::Draft.link(&desk.open.as_ref()?.0.to_string()),
            Page::HandIn => self.received.as_ref()?.link(),
            Page::Marks => {
                let code = self.marking.given().map(Assignment::code).unwrap_or_default();
                let row = self.marking.opened.map(|at| format!("&part={}", at + 1));
                Page::Marks.link(&code) + &row.unwrap_or_default()
            }
            page => page.link(&self.assignment.code()),
        })
    }
}

impl Model {
    pub(crate) fn homework(&self) -> Option<HomeworkView<'_>> {
        let homework = &self.homework;
        let page = homework
            .page
            .filter(|_| self.shows_list() && self.lessons.current.awaited.is_none())?;
        let Homework { assignment, library, .. } = homework;
        let desk = &self.desk;
        let draft = match desk.open.as_ref().filter(|_| page == Page::Draft) {
            // The lesson list shows this form.
            Some((_, Form::Lesson(_))) => return None,
            Some((_, Form::Lecture(plan))) => Some(plan),
            None => None,
        };
        let listed = match &self.lessons.catalog {
            Catalog::There(listed) => listed,
            Catalog::Failed => return Some(HomeworkView::Failed(lesson_words::LIST_FAILED.into())),
            Catalog::Unasked | Catalog::Coming => return Some(HomeworkView::Coming),
        };
        if let Some(name) = homework.needs(listed).into_iter().find(|it| library.get(it).is_none())
        {
            return Some(match library.failure(name) {
                Some(why @ LoadFailure::NotFetched) => HomeworkView::Failed(why.sentence(name)),
                Some(why @ LoadFailure::Unreadable) => {
                    HomeworkView::NeedsReload(why.sentence(name))
                }
                None => HomeworkView::Coming,
            });
        }
        Some(match page {
            Page::Homework => HomeworkView::Set(assignment, listed),
            Page::Assignment => HomeworkView::Checklist(homework.checklist()),
            Page::Marks => HomeworkView::Marks(&homework.marking, homework.grading.as_ref()),
            Page::HandIn => {
                HomeworkView::Receipt(HandInReceipt::of(homework.received.as_ref()?, listed))
            }
            Page::Teach | Page::Lecture | Page::Draft => match draft {
                Some(plan) => HomeworkView::Lecture { plan, listed, removed: desk.removed_part() },
                None => HomeworkView::Teach(desk, listed),
            },
            Page::Print => HomeworkView::Print(assignment, &homework.paper),
            Page::Revision => {
                let point = |one: &Listed| Some(library.get(&one.name)?.point.as_str());
                HomeworkView::Revision(
                    listed.iter().filter_map(|it| Some((it, point(it)?))).collect(),
                )
            }
        })
    }

    /// Returns the homework of all students on this computer, for the browser's storage.
    pub(crate) fn binder(&self) -> &Binder {
        &self.homework.binder
    }

    /// Serializes the marking page's input, for the tab's storage.
    pub(crate) fn kept_marking(&self) -> String {
        self.homework.write_marking()
    }

    pub(in crate::app) fn open_homework(&mut self, link: &TeachingLink) {
        let TeachingLink { page, code, part } = link;
        let homework = &mut self.homework;
        let assignment = Assignment::read(code);
        let is_optional = !matches!(page, Page::Assignment | Page::Print) && code.is_empty();
        match (page, assignment) {
            (Page::HandIn, _) => {
                homework.received = Submission::hand_in(&page.link(code));
                if homework.received.is_none() {
                    self.show_list();
                    return self.notify(Tone::Error, words::DAMAGED_HAND_IN);
                }
            }
            (Page::Draft, _) if code.parse().is_ok_and(|id| self.desk.resume(id)) => {
                self.keep_draft()
            }
            (Page::Draft, _) => {
                self.show_page(Page::Teach);
                return self.notify(Tone::Warning, teach::NO_DRAFT);
            }
            (Page::Marks, Some(assignment)) => homework.marking.set(Some(assignment)),
            (_, Some(assignment)) => {
                homework.assignment = assignment;
                homework.paper = Paper::default();
            }
            (_, None) if is_optional => {}
            (_, None) => {
                self.show_list();
                return self.notify(Tone::Error, words::DAMAGED_ASSIGNMENT);
            }
        }
        if *page == Page::Marks {
            self.homework.marking.opened = part.and_then(|row| row.checked_sub(1));
        }
        self.show_page(*page);
    }

    pub(super) fn show_page(&mut self, page: Page) {
        self.homework.page = Some(page);
        self.show_homework();
    }

    /// Returns how many presses of the browser's Back button lead from this page to the checklist, the table of marks or
    /// the Teach page.
    pub(crate) fn page_depth(&self) -> u8 {
        let page = self.homework.page.filter(|_| self.lessons.current.slot.is_none());
        let shows_row = page == Some(Page::Marks) && self.homework.marking.opened.is_some();
        let is_below = page == Some(Page::Draft) || shows_row;
        page.map_or(0, |_| u8::from(is_below) + u8::from(self.is_in_lesson()))
    }

    /// Goes back to the homework page that the user left for a lesson or the workbench. Returns false if there is no
    /// such page.
    pub(super) fn return_to_homework(&mut self) -> bool {
        let has_left = self.homework.page.is_some() && !self.shows_list();
        if has_left {
            self.show_homework();
        }
        has_left
    }

    fn show_homework(&mut self) {
        self.close_lesson();
        self.fetch_list();
        self.show_homework_address();
        if self.homework.page == Some(Page::Assignment) {
            self.requests.push(Request::Keep(Keep::Homework));
        }
        self.fetch_for_homework();
    }

    fn show_homework_address(&mut self) {
        self.requests.extend(self.homework.link(&self.desk).map(Request::ShowAddress));
    }

    /// Returns the assignment's link while one of its tasks is open. A reload then returns to the checklist.
    pub(super) fn task_link(&self) -> Option<String> {
        let Homework { assignment, .. } = &self.homework;
        let at = match self.task()?.0 {
            Task::Lesson(at) => at,
            Task::Practice(kind, _) => {
                assignment.lessons.len() + assignment.practice().position(|it| it.0 == kind)?
            }
        };
        Some(format!("{}&part={}", Page::Assignment.link(&assignment.code()), at + 1))
    }

    /// Fetches the built-in lessons that the homework page needs and hasn't requested yet.
    pub(super) fn fetch_for_homework(&mut self) {
        let Catalog::There(listed) = &self.lessons.catalog else { return };
        let homework = &mut self.homework;
        let needs: Vec<String> = homework.needs(listed).into_iter().map(str::to_owned).collect();
        homework.library.add_own(&homework.assignment);
        for name in needs.into_iter().filter(|name| homework.library.ask_for(name)) {
            self.requests.push(Request::Fetch(LessonFile::Lesson(name)));
        }
    }

    pub(super) fn update_homework(&mut self, msg: HomeworkMsg) {
        let link = self.homework.link(&self.desk);
        if msg.changes_marking() {
            self.requests.push(Request::Keep(Keep::Marking));
        }
        let homework = &mut self.homework;
        match msg {
            HomeworkMsg::TypeTitle(title) => homework.assignment.title = title,
            HomeworkMsg::ToggleLesson(key) => homework.toggle(&key, &self.lessons.catalog),
            HomeworkMsg::AddOwnLesson(bytes) => {
                if let Err(why) = homework.assignment.add_own(&bytes) {
                    self.notify(Tone::Error, words::not_added(&why));
                }
            }
            HomeworkMsg::SetPractice(kind, count) => homework.assignment.set_practice(kind, count),
            HomeworkMsg::SetStudent(name) => {
                homework.binder.set_student(&homework.assignment, &name);
                self.requests.push(Request::Keep(Keep::Homework));
            }
            HomeworkMsg::OpenTask(task) => self.open_task(task),
            HomeworkMsg::Recall(text) => homework.binder.merge(&text),
            HomeworkMsg::RecallStudent(text) => homework.binder.recall_present(&text),
            HomeworkMsg::ForgetStudent => homework.binder.forget_present(),
            HomeworkMsg::RecallMarking(text) => self.recall_marking(&text),
            HomeworkMsg::AddFiles(files) => homework.marking.add_new(files),
            HomeworkMsg::ClearFiles => homework.marking.clear(),
            HomeworkMsg::SetGradebook(file, bytes) => match Gradebook::read(&bytes) {
                Ok(gradebook) => {
                    homework.gradebook_file = Some((file.clone(), bytes));
                    homework.grading = Some(Grading::new(file, gradebook));
                    self.notices.dismiss_errors();
                }
                Err(why) => self.notify(Tone::Error, why),
            },
            HomeworkMsg::ChooseColumn(column) => {
                homework.grading.iter_mut().for_each(|it| it.choose_column(column))
            }
            HomeworkMsg::ChooseFilling(new) => {
                homework.grading.iter_mut().for_each(|it| it.choices = new)
            }
            HomeworkMsg::MarkReceived => return self.mark_received(),
            HomeworkMsg::ContinueReceived => return self.continue_received(),
            HomeworkMsg::Teach(msg) => return self.update_teach(msg),
            HomeworkMsg::TypeAssignment(text) if Submission::holds_work(&text) => {
                homework.marking.add_link(&text)
            }
            HomeworkMsg::TypeAssignment(text) => match Assignment::meant(&text) {
                None if !text.trim().is_empty() => self.notify(Tone::Error, words::NO_ASSIGNMENT),
                assignment => homework.marking.set(assignment),
            },
            HomeworkMsg::OpenRow(row) => homework.marking.opened = row,
            HomeworkMsg::ShowSheet(sheet) => homework.paper.shown = sheet,
            HomeworkMsg::Work => self.work_on_homework(),
            HomeworkMsg::NotCopied => self.notify(Tone::Warning, words::NOT_COPIED),
            HomeworkMsg::NotStored(warning) => self.notices.show_once(Tone::Warning, warning),
            HomeworkMsg::TryAgain => {
                homework.library.forget_failures();
                self.fetch_list();
            }
        }
        if self.homework.link(&self.desk) != link {
            self.show_homework_address();
        }
    }

    fn work_on_homework(&mut self) {
        if !matches!(self.homework(), Some(HomeworkView::Marks(..) | HomeworkView::Print(..))) {
            return;
        }
        let Homework { page, assignment, library, marking, paper, .. } = &mut self.homework;
        match page {
            Some(Page::Print) => paper.work(assignment, library),
            _ => (0..FILES_AT_ONCE).for_each(|_| marking.work(library)),
        }
    }
}
