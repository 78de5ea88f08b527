//! Homework without a server: a teacher's link holds the assignment, a student's link holds the answers, and
//! marking recomputes every score. This file switches between its pages.

mod assignment;
mod checklist;
mod inbox;
mod library;
mod marking;
mod paper;
#[cfg(test)]
mod tests;
mod work;

pub(crate) use crate::limits::{ARCHIVE_BYTES_MAX, PRACTICE_QUESTIONS_MAX};
pub(crate) use crate::link::HomeworkPage;
pub(crate) use assignment::Assignment;
pub(crate) use checklist::{Checklist, ChecklistItem, Task, TaskStatus};
pub(crate) use inbox::Submission;
pub(crate) use library::Library;
pub(crate) use marking::{MarkedPart, MarkedRow, Marking, Origin};
pub(crate) use paper::{Paper, PaperQuestion, Sheet};

use super::Listed;
use super::catalog::Catalog;
use super::practice::Exercise;
use crate::app::{LessonFile, LessonMsg, Model, Msg, Request, Tone};
use crate::link::{HomeworkLink, HomeworkPage as Page};
use crate::scene::PracticeKind;
use crate::text::page::homework as words;
use crate::text::page::lesson as lesson_words;
use work::Binder;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HomeworkMsg {
    TypeTitle(String),
    /// Adds the built-in lesson with this name to the assignment, or removes the lesson with this key.
    ToggleLesson(String),
    AddOwnLesson(Vec<u8>),
    SetPractice(PracticeKind, u8),
    /// Starts or resumes this student's work. An empty name asks again.
    SetStudent(String),
    OpenTask(Task),
    /// Merges the work that this or another tab has stored.
    Recall(String),
    AddFiles(Vec<Submission>),
    ClearFiles,
    /// Says what was set. Holds a decoded link, or nothing.
    TypeAssignment(String),
    /// Shows one student's work, or the table.
    OpenRow(Option<usize>),
    ShowSheet(Sheet),
    /// Marks a few files, or draws a part of the worksheet.
    Work,
    TryAgain,
    /// The browser didn't copy a link.
    NotCopied,
    /// The browser didn't store the student's work.
    NotStored,
}

impl From<HomeworkMsg> for Msg {
    fn from(msg: HomeworkMsg) -> Self {
        LessonMsg::homework(msg).into()
    }
}

/// Asks the browser to merge its stored work with [`HomeworkMsg::Recall`], and to store the result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KeepHomework;

#[derive(Debug, Default)]
pub(super) struct Homework {
    /// Stays set while a student is in one of the assignment's lessons, or in the workbench.
    pub page: Option<Page>,
    /// The assignment that is being set, done or printed.
    assignment: Assignment,
    pub library: Library,
    binder: Binder,
    marking: Marking,
    paper: Paper,
}

/// What the page shows in place of the lesson list.
pub(crate) enum HomeworkView<'a> {
    Coming,
    Failed(String),
    Set(&'a Assignment, &'a [Listed]),
    Checklist(Checklist<'a>),
    Marks(&'a Marking),
    Print(&'a Assignment, &'a Paper),
    /// Each lesson with its point.
    Revision(Vec<(&'a Listed, &'a str)>),
}

/// Files marked in one frame.
const FILES_AT_ONCE: usize = 3;

impl Homework {
    /// Returns the built-in lessons that the page needs.
    fn needs<'a>(&'a self, listed: &'a [Listed]) -> Vec<&'a str> {
        let all = listed.iter().map(|one| &*one.name);
        match self.page {
            None | Some(Page::Homework) => Vec::new(),
            Some(Page::Assignment | Page::Print) => self.assignment.built_in().collect(),
            Some(Page::Revision) => all.collect(),
            // A receipt may name any lesson. That's a note in its row, not a failure.
            Some(Page::Marks | Page::HandIn) => all
                .filter(|name| self.marking.assignment.built_in().any(|it| it == *name))
                .collect(),
        }
    }

    fn link(&self) -> Option<String> {
        Some(match self.page? {
            Page::Revision => Page::Revision.link(""),
            Page::Marks | Page::HandIn => {
                Page::Marks.link(&self.marking.given().map(Assignment::code).unwrap_or_default())
            }
            page => page.link(&self.assignment.code()),
        })
    }
}

impl Model {
    pub(crate) fn homework(&self) -> Option<HomeworkView<'_>> {
        let homework = &self.lessons.homework;
        let page = homework.page.filter(|_| self.shows_list() && self.lessons.awaited.is_none())?;
        let Homework { assignment, library, .. } = homework;
        let listed = match &self.lessons.catalog {
            Catalog::There(listed) => listed,
            Catalog::Failed => return Some(HomeworkView::Failed(lesson_words::LIST_FAILED.into())),
            Catalog::Unasked | Catalog::Coming => return Some(HomeworkView::Coming),
        };
        if let Some(name) = homework.needs(listed).into_iter().find(|it| library.get(it).is_none())
        {
            return Some(match library.has_failed(name) {
                true => HomeworkView::Failed(lesson_words::not_fetched(name)),
                false => HomeworkView::Coming,
            });
        }
        Some(match page {
            Page::Homework => HomeworkView::Set(assignment, listed),
            Page::Assignment => HomeworkView::Checklist(homework.checklist()),
            Page::Marks | Page::HandIn => HomeworkView::Marks(&homework.marking),
            Page::Print => HomeworkView::Print(assignment, &homework.paper),
            Page::Revision => {
                let point = |one: &Listed| Some(library.get(&one.name)?.point.as_str());
                HomeworkView::Revision(
                    listed.iter().filter_map(|it| Some((it, point(it)?))).collect(),
                )
            }
        })
    }

    /// Returns the work of all students on this computer, to store.
    pub(crate) fn stored_homework(&self) -> String {
        self.lessons.homework.binder.write()
    }

    pub(in crate::app) fn open_homework(&mut self, HomeworkLink { page, code }: &HomeworkLink) {
        let homework = &mut self.lessons.homework;
        let assignment = Assignment::read(code);
        let is_optional = !matches!(page, Page::Assignment | Page::Print) && code.is_empty();
        match (page, assignment) {
            (Page::HandIn, _) => homework.marking.add_link(&page.link(code)),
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
        homework.page = Some(*page);
        self.show_homework();
    }

    /// Returns to the page of homework that the user left for a lesson or the workbench, if any.
    pub(super) fn return_to_homework(&mut self) -> bool {
        let has_left = self.lessons.homework.page.is_some() && !self.shows_list();
        if has_left {
            self.show_homework();
        }
        has_left
    }

    fn show_homework(&mut self) {
        self.close_lesson();
        self.fetch_list();
        self.show_homework_address();
        if self.lessons.homework.page == Some(Page::Assignment) {
            self.lessons.requests.push(Request::KEEP_HOMEWORK);
        }
        self.fetch_for_homework();
    }

    fn show_homework_address(&mut self) {
        self.lessons.requests.extend(self.lessons.homework.link().map(Request::ShowAddress));
    }

    /// Returns the assignment's link while one of its tasks is open. A reload then returns to the checklist.
    pub(super) fn task_link(&self) -> Option<String> {
        self.task().and_then(|_| self.lessons.homework.link())
    }

    /// Requests the lessons that the page needs and hasn't asked for.
    pub(super) fn fetch_for_homework(&mut self) {
        let Catalog::There(listed) = &self.lessons.catalog else { return };
        let homework = &mut self.lessons.homework;
        let needs: Vec<String> = homework.needs(listed).into_iter().map(str::to_owned).collect();
        homework.library.add_own(&homework.assignment);
        for name in needs.into_iter().filter(|name| homework.library.ask_for(name)) {
            self.lessons.requests.push(Request::Fetch(LessonFile::Lesson(name)));
        }
    }

    pub(super) fn update_homework(&mut self, msg: HomeworkMsg) {
        let link = self.lessons.homework.link();
        let homework = &mut self.lessons.homework;
        match msg {
            HomeworkMsg::TypeTitle(title) => homework.assignment.title = title,
            HomeworkMsg::ToggleLesson(key) => {
                if let Catalog::There(listed) = &self.lessons.catalog {
                    homework.assignment.toggle(&key, listed);
                }
            }
            HomeworkMsg::AddOwnLesson(bytes) => {
                if let Err(why) = homework.assignment.add_own(&bytes) {
                    self.notify(Tone::Error, words::not_added(&why));
                }
            }
            HomeworkMsg::SetPractice(kind, count) => homework.assignment.set_practice(kind, count),
            HomeworkMsg::SetStudent(name) => {
                homework.binder.set_student(&homework.assignment, &name);
                self.lessons.requests.push(Request::KEEP_HOMEWORK);
            }
            HomeworkMsg::OpenTask(task) => self.open_task(task),
            HomeworkMsg::Recall(text) => homework.binder.merge(&text),
            HomeworkMsg::AddFiles(files) => homework.marking.add_new(files),
            HomeworkMsg::ClearFiles => homework.marking.clear(),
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
            HomeworkMsg::NotStored => self.notices.show_once(Tone::Warning, words::NOT_STORED),
            HomeworkMsg::TryAgain => {
                homework.library.forget_failures();
                self.fetch_list();
            }
        }
        if self.lessons.homework.link() != link {
            self.show_homework_address();
        }
    }

    fn work_on_homework(&mut self) {
        if !matches!(self.homework(), Some(HomeworkView::Marks(_) | HomeworkView::Print(..))) {
            return;
        }
        let Homework { page, assignment, library, marking, paper, .. } = &mut self.lessons.homework;
        match page {
            Some(Page::Print) => paper.work(assignment, library),
            _ => (0..FILES_AT_ONCE).for_each(|_| marking.work(library)),
        }
    }
}

/// Returns the lesson of a practice question, with a title that doesn't show its seed.
fn exercise(kind: PracticeKind, student: &str, number: u8) -> (Exercise, String) {
    let seed = work::seed(student, kind, number);
    let (exercise, file) = Exercise::generate(kind, seed);
    let title = crate::text::page::practice::title(kind, seed);
    (exercise, file.replace(&title, &words::question_title(kind, number)))
}
