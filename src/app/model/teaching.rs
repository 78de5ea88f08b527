//! Switches between the pages for homework and for teaching, and the runs that they open.

use crate::app::document::Edit;
use crate::app::homework::Task;
use crate::app::homework::state::Homework;
use crate::app::homework::{Binder, HomeworkView, TaskStatus};
use crate::app::msg::{HomeworkMsg, TeachMsg};
use crate::app::teach::Teacher;
use crate::app::teach::desk::Desk;

use crate::app::homework::problem::checked_problem;
use crate::app::{Keep, Model, Request, Tone};
use crate::link::{Opens, PageLink, TeachingLink, TeachingPage as Page};
use crate::load::{self, ReadLink};
use crate::scenario::LecturePart;
use crate::text::page::{homework, problem, teach};
use std::rc::Rc;

impl Model {
    pub(crate) fn homework(&self) -> Option<HomeworkView<'_>> {
        if !self.shows_list() || self.lessons.current.awaited.is_some() {
            return None;
        }
        self.homework.view(&self.desk, &self.lessons.catalog)
    }

    pub(crate) fn task_status(&self) -> Option<TaskStatus> {
        self.homework.task_status(&self.run.mode)
    }

    pub(crate) fn binder(&self) -> &Binder {
        self.homework.binder()
    }

    /// Returns the state of the homework pages, for the tab's storage.
    pub(crate) fn kept_homework(&self) -> &Homework {
        &self.homework
    }

    pub(crate) fn desk(&self) -> &Desk {
        &self.desk
    }

    /// Loads the drafts from the browser's storage. Call this before each message that uses them, so that two tabs
    /// don't overwrite each other.
    pub(crate) fn recall_drafts(&mut self, stored: String) {
        self.desk.recall(stored);
    }

    /// Returns how many presses of the browser's Back button lead from this page to the checklist, the table of marks or
    /// the Teach page.
    pub(crate) fn page_depth(&self) -> u8 {
        if self.homework.page.is_none() || self.lessons.current.slot.is_some() {
            return 0;
        }
        u8::from(self.homework.is_subpage()) + u8::from(self.is_in_lesson())
    }

    pub(super) fn open_homework(&mut self, link: &TeachingLink) {
        if link.page == Page::Draft {
            let is_known = link.code.parse().is_ok_and(|id| self.desk.resume(id));
            self.teach(|teacher| {
                teacher.page = Some(if is_known { Page::Draft } else { Page::Teach })
            });
            if !is_known {
                self.outbox.notify(Tone::Warning, teach::NO_DRAFT);
            }
            return;
        }
        match self.homework.open(link) {
            Ok(page) => self.show_page(page),
            Err(why) => {
                self.show_list();
                self.outbox.notify(Tone::Error, why);
            }
        }
    }

    fn show_page(&mut self, page: Page) {
        self.homework.page = Some(page);
        self.show_homework();
    }

    pub(super) fn show_homework(&mut self) {
        self.close_lesson();
        self.lessons.fetch_list(&mut self.outbox.requests);
        self.outbox.requests.extend(self.homework.link(&self.desk).map(Request::ShowAddress));
        if self.homework.page == Some(Page::Assignment) {
            self.outbox.requests.push(Request::Keep(Keep::Homework));
        }
        self.homework.fetch_lessons(&self.lessons.catalog, &mut self.outbox);
    }

    pub(super) fn update_homework(&mut self, msg: HomeworkMsg) {
        if msg.changes_marking() {
            self.outbox.requests.push(Request::Keep(Keep::Marking));
        }
        if msg.changes_student() {
            self.close_lesson();
            self.homework.watched.put_away(&mut self.run, &mut self.replaced);
        }
        match msg {
            HomeworkMsg::OpenTask(task) => self.open_task(task),
            HomeworkMsg::Teach(msg) => self.update_teach(msg),
            HomeworkMsg::WatchRun => {
                if let Some(text) = self.homework.answered_story() {
                    self.show_workbench();
                    // Otherwise the last problem's run would push the user's own out of undo's reach.
                    self.homework.watched.put_away(&mut self.run, &mut self.replaced);
                    self.open_link(ReadLink::of_story("", load::story(&text)));
                    self.homework.note_watched(&self.run);
                }
            }
            HomeworkMsg::MarkReceived => {
                self.homework.mark_received();
                self.show_page(Page::Marks);
            }
            HomeworkMsg::ContinueReceived => {
                if self.homework.continue_received(&mut self.outbox) {
                    self.show_page(Page::Assignment);
                }
            }
            HomeworkMsg::Work => {
                if matches!(
                    self.homework(),
                    Some(HomeworkView::Marks(..) | HomeworkView::Print(..))
                ) {
                    self.homework.work_on_page();
                }
            }
            msg => {
                if matches!(msg, HomeworkMsg::TryAgain) {
                    self.lessons.fetch_list(&mut self.outbox.requests);
                }
                let before = self.homework.link(&self.desk);
                self.homework.update(msg, &self.lessons.catalog, &mut self.outbox);
                let link = self.homework.link(&self.desk);
                if link != before {
                    self.outbox.requests.extend(link.map(Request::ShowAddress));
                }
            }
        }
        if let Some(open) = self.run.mode.lesson_mut() {
            self.homework.note_attempt(open);
        }
    }

    pub(super) fn open_task(&mut self, task: Task) {
        if self.homework.open_problem(task) {
            self.show_homework();
        } else if let Some((open, document, step)) = self.homework.read_task(task, &mut self.outbox)
        {
            self.close_lesson();
            self.show_opened(open, document, step);
        }
    }

    /// Lets `act` work on the teacher's drafts. Then has them stored, and shows the page that it chose.
    pub(super) fn teach(&mut self, act: impl FnOnce(&mut Teacher<'_>)) {
        let demo = self.demo_panel();
        let Self { desk, run, outbox, .. } = self;
        let mut teacher = Teacher { desk, run, demo, outbox, page: None };
        act(&mut teacher);
        let page = teacher.page;
        if let Some(name) = self.desk.just_left_notes() {
            self.outbox.notify(Tone::Information, teach::now_a_copy(name));
        }
        if self.desk.keep() {
            self.outbox.requests.push(Request::Keep(Keep::Drafts));
        }
        if let Some(page) = page {
            self.show_page(page);
        }
    }

    pub(super) fn update_teach(&mut self, msg: TeachMsg) {
        match msg {
            TeachMsg::EditSteps(at) => self.edit_steps_of(at),
            TeachMsg::SaveToPart => {
                let mut is_saved = false;
                self.teach(|teacher| is_saved = teacher.save_to_part().is_some());
                if is_saved && self.run.document.edit(Edit::SetPart(None), &mut self.outbox) {
                    self.outbox.remember();
                }
            }
            TeachMsg::UseInHomework => match self.run.story_text() {
                Some(text) => self.add_to_homework(text),
                None => self.outbox.notify(Tone::Error, homework::not_added(problem::NOT_A_STORY)),
            },
            TeachMsg::NotesToHomework => {
                if let Some(plan) = self.desk.lecture()
                    && self.homework.begin(&plan.title, plan.problems(), &mut self.outbox)
                {
                    self.show_page(Page::Homework);
                }
            }
            TeachMsg::OpenNotes(_) => {
                self.leave_first_minute();
                self.teach(|teacher| teacher.update_teach(msg));
            }
            TeachMsg::ShareProblem => match self
                .run
                .story_text()
                .ok_or(crate::text::page::problem::NOT_A_STORY.to_owned())
                .and_then(|it| checked_problem(&it))
            {
                Ok(it) => self.outbox.requests.push(Request::ShowProblem(it.link(), it.key_rows())),
                Err(why) => self.outbox.notify(Tone::Error, problem::not_opened(&why)),
            },
            msg => self.teach(|teacher| teacher.update_teach(msg)),
        }
    }

    /// Adds a story or course notes to the assignment, and shows its form unless they're refused.
    fn add_to_homework(&mut self, text: String) {
        self.outbox.notices.clear();
        self.update_homework(HomeworkMsg::AddOwnLesson(text.into()));
        if !self.outbox.notices.has_error() {
            self.show_page(Page::Homework);
        }
    }

    /// Opens the run of the lecture's part `at` in the workbench.
    fn edit_steps_of(&mut self, at: usize) {
        let Some((part, file)) = self.desk.part_to_edit(at) else { return };
        self.outbox.notices.clear();
        self.show_workbench();
        self.open_scenario(file.get(), &PageLink::to(Opens::Run(file.get().to_owned())), None);
        match &mut self.run.opening {
            Some(opening) => opening.part = Some(part),
            None if self.outbox.notices.has_error() => {}
            None => self.begin_editing(part),
        }
    }

    pub(super) fn begin_editing(&mut self, part: Rc<LecturePart>) {
        self.run.document.edit(Edit::SetPart(Some(part)), &mut self.outbox);
        self.run.close_panels();
        self.run.playhead().seek_to_edge();
        self.run.editor.follow_carts(self.run.document.history(), &mut self.run.caches);
        self.outbox.remember();
    }
}
