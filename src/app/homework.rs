//! Homework without a server: a teacher's link holds the assignment, a student's link holds the answers, and
//! marking recomputes every score.

mod checklist;
mod form;
mod kept_marking;
mod paper;
pub(crate) mod problem;
mod received;
pub(super) mod state;
#[cfg(test)]
mod tests;
mod watched;

pub(crate) use super::msg::HomeworkMsg;
pub(crate) use crate::homework::assignment::Assignment;
pub(crate) use crate::homework::gradebook::{Choices, Filled, Gradebook, Scale};
pub(crate) use crate::homework::inbox::Submission;
pub(crate) use crate::homework::marking::{MarkedPart, MarkedRow, Marking, Origin};
pub(crate) use crate::homework::problem::KeyRow;
pub(crate) use crate::homework::work::Binder;
pub(crate) use crate::limits::{PACKED_BYTES_MAX, PRACTICE_QUESTIONS_MAX};
pub(crate) use crate::link::TeachingPage;
pub(crate) use checklist::{Checklist, ChecklistItem, TaskStatus};
pub(crate) use form::HomeworkForm;
pub(crate) use received::HandInReceipt;
pub(super) use received::hand_in_link;
pub(crate) use state::{Grading, Paper, PaperQuestion, Sheet};
#[cfg(target_arch = "wasm32")]
pub(crate) use {
    crate::homework::{
        entry,
        gradebook::Refusal,
        statement::{Given, StatedSetup},
    },
    crate::lesson::Answer,
    crate::question::Blank,
};

use crate::app::lectures::plan::LecturePlan;
use crate::app::lessons::catalog::Catalog;
use crate::app::lessons::state::open::OpenLesson;
use crate::app::outbox::Outbox;
use crate::app::teach::desk::Desk;
use crate::app::{Keep, LessonFile, Listed, Request, Tone};
use crate::depiction::PracticeKind;
use crate::homework::assignment::SetLesson;
use crate::homework::library::LoadFailure;
use crate::link::{TeachingLink, TeachingPage as Page};
use crate::text::page::{homework as words, lesson as lesson_words};
use form::Draft;
use state::Homework;

/// What the page shows in place of the lesson list.
pub(crate) enum HomeworkView<'a> {
    Coming,
    Failed(String),
    NeedsReload(String),
    Set(HomeworkForm<'a>, &'a [Listed]),
    Checklist(Checklist<'a>),
    Marks(&'a Marking, Option<&'a Grading>),
    Receipt(HandInReceipt<'a>),
    Problem(problem::ProblemPage<'a>),
    Teach(&'a Desk),
    Lecture {
        plan: &'a LecturePlan,
        listed: &'a [Listed],
        /// The index of the part that was removed from the lecture, if any.
        removed: Option<usize>,
        /// Whether new notes have just replaced the lecture.
        is_updated: bool,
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
            | Some(
                Page::Homework
                | Page::Problem
                | Page::HandIn
                | Page::Teach
                | Page::Lecture
                | Page::Draft,
            ) => Vec::new(),
            Some(Page::Assignment | Page::Print) => self.assignment.built_in().collect(),
            Some(Page::Revision) => all.collect(),
            // A receipt may name any lesson. That's a note in its row, not a failure.
            Some(Page::Marks) => all
                .filter(|name| self.marking.assignment.built_in().any(|it| it == *name))
                .collect(),
        }
    }

    /// Starts new homework with only these `parts`, and keeps the one that is in the form. Returns false if they're refused.
    pub(super) fn begin(
        &mut self,
        title: &str,
        parts: Result<Vec<SetLesson>, String>,
        outbox: &mut Outbox,
    ) -> bool {
        outbox.notices.clear();
        let mut draft = Draft::default();
        title.clone_into(&mut draft.assignment.title);
        if !report(parts.and_then(|it| draft.add(it)), outbox) {
            return false;
        }
        if !self.assignment.is_empty() && self.assignment != draft.assignment {
            outbox.notify(Tone::Information, words::BEGUN);
        }
        self.drafts.begin(&mut self.assignment, draft);
        outbox.requests.push(Request::Keep(Keep::HomeworkForm));
        true
    }

    /// Changes the homework in the form, and has the tab keep it.
    fn edit<T>(&mut self, outbox: &mut Outbox, edit: impl FnOnce(&mut Draft) -> T) -> T {
        outbox.requests.push(Request::Keep(Keep::HomeworkForm));
        self.drafts.edit(&mut self.assignment, edit)
    }

    fn toggle(&mut self, key: &str, catalog: &Catalog, outbox: &mut Outbox) {
        let Catalog::There(listed) = catalog else { return };
        let course = Vec::from_iter(listed.iter().map(|it| &*it.name));
        if let Err(why) = self.edit(outbox, |it| it.toggle(key, &course)) {
            outbox.notify(Tone::Error, words::not_added(&why));
        }
    }

    pub(super) fn link(&self, desk: &Desk) -> Option<String> {
        Some(match self.page? {
            page @ (Page::Revision | Page::Teach) => page.link(""),
            Page::Draft => Page::Draft.link(&desk.open.as_ref()?.0.to_string()),
            Page::HandIn => self.received.as_ref()?.link(),
            Page::Marks => {
                let code = self.marking.given().map(Assignment::code).unwrap_or_default();
                let row = self.marking.opened.map(|at| format!("&part={}", at + 1));
                Page::Marks.link(&code) + &row.unwrap_or_default()
            }
            Page::Problem => self.problem.as_ref()?.problem.link(),
            Page::Assignment if self.is_subpage() => {
                self.task_link(Task::Lesson(self.problem.as_ref()?.part?))?
            }
            page => page.link(&self.assignment.code()),
        })
    }

    pub(super) fn view<'a>(
        &'a self,
        desk: &'a Desk,
        catalog: &'a Catalog,
    ) -> Option<HomeworkView<'a>> {
        let page = self.page?;
        let Self { assignment, library, .. } = self;
        if matches!(page, Page::Problem | Page::Assignment)
            && let Some(problem) = self.problem_page()
        {
            return Some(HomeworkView::Problem(problem));
        }
        let draft = if page == Page::Draft { desk.open.as_ref().map(|it| &it.1) } else { None };
        let listed = match catalog {
            Catalog::There(listed) => listed,
            Catalog::Failed => return Some(HomeworkView::Failed(lesson_words::LIST_FAILED.into())),
            Catalog::Unasked | Catalog::Coming => return Some(HomeworkView::Coming),
        };
        if let Some(name) = self.needs(listed).into_iter().find(|it| library.get(it).is_none()) {
            return Some(match library.failure(name) {
                Some(why @ LoadFailure::NotFetched) => HomeworkView::Failed(why.sentence(name)),
                Some(why @ LoadFailure::Unreadable) => {
                    HomeworkView::NeedsReload(why.sentence(name))
                }
                None => HomeworkView::Coming,
            });
        }
        Some(match page {
            Page::Homework => {
                HomeworkView::Set(self.drafts.form(assignment, &self.library), listed)
            }
            Page::Assignment | Page::Problem => HomeworkView::Checklist(self.checklist()),
            Page::Marks => HomeworkView::Marks(&self.marking, self.grading.as_ref()),
            Page::HandIn => {
                HomeworkView::Receipt(HandInReceipt::of(self.received.as_ref()?, listed))
            }
            Page::Teach | Page::Lecture | Page::Draft => match draft {
                Some(plan) => HomeworkView::Lecture {
                    plan,
                    listed,
                    removed: desk.removed_part(),
                    is_updated: desk.is_updated(),
                },
                None => HomeworkView::Teach(desk),
            },
            Page::Print => HomeworkView::Print(assignment, &self.paper),
            Page::Revision => {
                let point = |one: &Listed| Some(library.get(&one.name)?.point.as_str());
                HomeworkView::Revision(
                    listed.iter().filter_map(|it| Some((it, point(it)?))).collect(),
                )
            }
        })
    }

    /// Returns the homework of all students on this computer, for the browser's storage.
    pub(super) fn binder(&self) -> &Binder {
        &self.binder
    }

    /// Takes over what `link` holds, and returns the page to show.
    ///
    /// # Errors
    /// If the link is damaged.
    pub(super) fn open(
        &mut self,
        TeachingLink { page, code, part }: &TeachingLink,
    ) -> Result<Page, String> {
        self.problem = None;
        let is_optional = !matches!(page, Page::Assignment | Page::Print) && code.is_empty();
        match (page, Assignment::read(code)) {
            (Page::Problem, _) => self.problem = Some(problem::OpenProblem::of_link(code)?),
            (Page::HandIn, _) => {
                self.received = Submission::hand_in(&page.link(code));
                if self.received.is_none() {
                    return Err(words::DAMAGED_HAND_IN.to_owned());
                }
            }
            (Page::Marks, Some(assignment)) => self.marking.set(Some(assignment)),
            (_, Some(assignment)) => {
                self.assignment = assignment;
                self.paper = Paper::default();
            }
            (_, None) if is_optional => {}
            (_, None) => return Err(words::DAMAGED_ASSIGNMENT.to_owned()),
        }
        if *page == Page::Marks {
            self.marking.opened = part.and_then(|row| row.checked_sub(1));
        }
        Ok(*page)
    }

    /// Returns true if the open page was reached from the checklist, the table of marks or the Teach page.
    pub(super) fn is_subpage(&self) -> bool {
        self.page == Some(Page::Draft)
            || self.page == Some(Page::Assignment) && self.problem.is_some()
            || self.page == Some(Page::Marks) && self.marking.opened.is_some()
    }

    /// Returns the link to the current step of `open`. For a task it's the assignment's, so a reload returns to the checklist.
    pub(super) fn link_to(&self, open: &OpenLesson) -> Option<String> {
        open.task.and_then(|task| self.task_link(task)).or_else(|| open.link())
    }

    fn task_link(&self, task: Task) -> Option<String> {
        let Self { assignment, .. } = self;
        let at = match task {
            Task::Lesson(at) => at,
            Task::Practice(kind, _) => {
                assignment.lessons.len() + assignment.practice().position(|it| it.0 == kind)?
            }
        };
        Some(format!("{}&part={}", Page::Assignment.link(&assignment.code()), at + 1))
    }

    /// Fetches the built-in lessons that the homework page needs and hasn't requested yet.
    pub(super) fn fetch_lessons(&mut self, catalog: &Catalog, outbox: &mut Outbox) {
        let Catalog::There(listed) = catalog else { return };
        let needs: Vec<String> = self.needs(listed).into_iter().map(str::to_owned).collect();
        self.library.add_own(&self.assignment);
        for name in needs.into_iter().filter(|name| self.library.ask_for(name)) {
            outbox.requests.push(Request::Fetch(LessonFile::Lesson(name)));
        }
    }

    /// Handles a message that stays on the open page.
    pub(super) fn update(&mut self, msg: HomeworkMsg, catalog: &Catalog, outbox: &mut Outbox) {
        match msg {
            HomeworkMsg::TypeTitle(title) => self.edit(outbox, |it| it.assignment.title = title),
            HomeworkMsg::ToggleLesson(key) => self.toggle(&key, catalog, outbox),
            HomeworkMsg::AddOwnLesson(bytes) => {
                let text = crate::scenario::text_of(&bytes).map_err(|it| it.to_string());
                outbox.notices.dismiss_errors();
                let parts = text.and_then(|it| problem::parts_in(&it));
                report(parts.and_then(|parts| self.edit(outbox, |it| it.add(parts))), outbox);
            }
            HomeworkMsg::SetPractice(kind, count) => {
                self.edit(outbox, |it| it.assignment.set_practice(kind, count));
            }
            HomeworkMsg::Reopen(number) => {
                self.drafts.reopen(&mut self.assignment, number);
                outbox.requests.push(Request::Keep(Keep::HomeworkForm));
            }
            HomeworkMsg::RecallForm(text) => self.drafts.recall(&text),
            HomeworkMsg::SetStudent(name) => {
                self.binder.set_student(&self.assignment, &name);
                outbox.requests.push(Request::Keep(Keep::Homework));
            }
            HomeworkMsg::Answer(number, said) => {
                self.answer_problem(number, said);
                outbox.requests.push(Request::Keep(Keep::Homework));
            }
            HomeworkMsg::CloseProblem => self.problem = None,
            HomeworkMsg::Recall(text) => self.binder.merge(&text),
            HomeworkMsg::RecallStudent(text) => self.binder.recall_present(&text),
            HomeworkMsg::ForgetStudent => self.binder.forget_present(),
            HomeworkMsg::RecallMarking(text) => self.recall_marking(&text, catalog, outbox),
            HomeworkMsg::AddFiles(files) => self.marking.add_new(files),
            HomeworkMsg::ClearFiles => {
                self.marking.clear();
                (self.grading, self.gradebook_file) = (None, None);
            }
            HomeworkMsg::SetGradebook(file, bytes) => match Gradebook::read(&bytes) {
                Ok(gradebook) => {
                    self.gradebook_file = Some((file.clone(), bytes));
                    self.grading = Some(Grading::new(file, gradebook));
                    outbox.notices.dismiss_errors();
                }
                Err(why) => outbox.notify(Tone::Error, why),
            },
            HomeworkMsg::ChooseColumn(column) => {
                self.grading.iter_mut().for_each(|it| it.choose_column(column))
            }
            HomeworkMsg::ChooseFilling(new) => {
                self.grading.iter_mut().for_each(|it| it.choices = new)
            }
            HomeworkMsg::TypeAssignment(text) if Submission::holds_work(&text) => {
                self.marking.add_link(&text)
            }
            HomeworkMsg::TypeAssignment(text) => match Assignment::meant(&text) {
                None if !text.trim().is_empty() => outbox.notify(Tone::Error, words::NO_ASSIGNMENT),
                assignment => self.marking.set(assignment),
            },
            HomeworkMsg::OpenRow(row) => self.marking.opened = row,
            HomeworkMsg::ShowSheet(sheet) => self.paper.shown = sheet,
            HomeworkMsg::NotCopied => outbox.notify(Tone::Warning, words::NOT_COPIED),
            HomeworkMsg::NotStored(warning) => outbox.notices.show_once(Tone::Warning, warning),
            HomeworkMsg::TryAgain => self.library.forget_failures(),
            // These need more of the page, so the model handles them.
            HomeworkMsg::OpenTask(_)
            | HomeworkMsg::MarkReceived
            | HomeworkMsg::ContinueReceived
            | HomeworkMsg::Teach(_)
            | HomeworkMsg::WatchRun
            | HomeworkMsg::Work => {}
        }
    }

    /// Prepares a little more of the paper or of the marks.
    pub(super) fn work_on_page(&mut self) {
        let Self { page, assignment, library, marking, paper, .. } = self;
        match page {
            Some(Page::Print) => paper.work(assignment, library),
            _ => (0..FILES_AT_ONCE).for_each(|_| marking.work(library)),
        }
    }
}

/// Tells the teacher how adding their own parts went. Returns true if they were added.
fn report(added: Result<Vec<String>, String>, outbox: &mut Outbox) -> bool {
    match &added {
        Ok(remarks) => remarks.iter().for_each(|it| outbox.notify(Tone::Warning, it.as_str())),
        Err(why) => outbox.notify(Tone::Error, words::not_added(why)),
    }
    added.is_ok()
}

/// A lesson or a practice question that a student opens from an assignment's checklist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Task {
    /// A lesson, by its index among the assignment's lessons.
    Lesson(usize),
    /// A question, numbered from 1 within its kind.
    Practice(PracticeKind, u8),
}
