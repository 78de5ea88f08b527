//! Handles the messages of the Teach page and of its two forms.

pub(crate) mod desk;
mod part;
pub(super) mod record;

use crate::app::lectures::plan::{LecturePlan, Source};
use crate::app::lectures::state::DemoPanel;
use crate::app::lessons::catalog::Catalog;
use crate::app::msg::{HomeworkMsg, TeachMsg};
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::state::header::Reader;
use crate::app::time_travel::naming::command_name;
use crate::app::{FileKind, FileMsg, Keep, LessonFile, LessonMsg, Msg, RecordMsg, Request, Tone};
use crate::lesson;
use crate::link::{self, Opens, TeachingLink, TeachingPage};
use crate::scenario::format::File;
use crate::scenario::{self, CommandLog, json};
use crate::sim::history::History;
use crate::sim::story::{PlayedStory, with_replies};
use crate::text::page::{self, recording, teach as words};
use crate::text::{self};
use desk::{Desk, DraftKind, Form};
use record::Recording;
use serde_json::value::RawValue;

impl Msg {
    pub(crate) fn uses_drafts(&self) -> bool {
        match self {
            Self::Lesson(LessonMsg::Record(_) | LessonMsg::Homework(HomeworkMsg::Teach(_))) => true,
            Self::File(FileMsg::OpenText(text)) => {
                let opens = link::read(text).map(|link| link.opens);
                matches!(
                    opens,
                    Ok(Opens::Teaching(TeachingLink {
                        page: TeachingPage::Teach | TeachingPage::Draft,
                        ..
                    }))
                )
            }
            _ => false,
        }
    }
}

/// Handles the teacher's drafts. It reads the run on the stage, and never changes it.
pub(super) struct Teacher<'a> {
    pub desk: &'a mut Desk,
    pub run: &'a OpenRun,
    /// The card of the demo that is on the stage, or that the run came from.
    pub demo: Option<DemoPanel>,
    pub catalog: &'a Catalog,
    pub outbox: &'a mut Outbox,
    /// The page to show next.
    pub page: Option<TeachingPage>,
}

impl Teacher<'_> {
    fn show_page(&mut self, page: TeachingPage) {
        self.page = Some(page);
    }

    pub(super) fn update_teach(&mut self, msg: TeachMsg) {
        let desk = &mut *self.desk;
        match msg {
            TeachMsg::NewLecture => self.begin_draft(Form::Lecture(LecturePlan::default())),
            TeachMsg::Edit(bytes) => match scenario::text_of(&bytes) {
                Ok(text) => self.open_in_form(&text),
                Err(problem) => {
                    self.outbox.notify(Tone::Error, text::log::not_opened(&problem.to_string()))
                }
            },
            TeachMsg::EditShown => {
                let lesson = self.run.mode.lesson().map(|open| open.text.to_string());
                if let Some(text) = lesson.or_else(|| Some(self.demo.as_ref()?.slot.link.clone())) {
                    self.open_in_form(&text);
                }
            }
            TeachMsg::Remove(id) => {
                desk.remove(id);
                self.outbox.requests.push(Request::Keep(Keep::Drafts));
                self.show_page(TeachingPage::Teach);
            }
            TeachMsg::RemovePart(at) => desk.remove_part(at),
            TeachMsg::Restore => desk.restore(),
            TeachMsg::TypeTitle(title) => {
                desk.lecture().into_iter().for_each(|plan| plan.title.clone_from(&title))
            }
            TeachMsg::EditPart(at, edit) => {
                desk.lecture().into_iter().for_each(|plan| plan.edit(at, edit.clone()))
            }
            TeachMsg::AddDemo(name) => self.add_part(Source::Demo(name), ""),
            TeachMsg::AddLesson { name, title } => self.add_part(Source::Lesson(name), &title),
            TeachMsg::AddShown => self.add_shown(),
            TeachMsg::EditStep(at, edit) => {
                desk.lesson().into_iter().for_each(|it| it.edit(at, edit.clone()))
            }
            TeachMsg::AppendSteps => match self.append_steps() {
                None => self.outbox.notify(Tone::Warning, recording::OTHER_RUN),
                Some(0) => self.outbox.notify(Tone::Information, recording::NO_NEW_STEPS),
                Some(_) => {}
            },
            TeachMsg::UseInLecture => {
                if let Some((text, title)) =
                    desk.lesson().and_then(|it| Some((it.checked()?, it.title().to_owned())))
                {
                    self.add_file(Source::OwnLesson, scenario::fields_of(&text), &title);
                }
            }
            // These change the run or the homework, so the model handles them.
            TeachMsg::EditSteps(_) | TeachMsg::SaveToPart | TeachMsg::UseInHomework => {}
        }
    }

    pub(super) fn update_recording(&mut self, msg: RecordMsg) {
        let id = self.desk.open.as_ref().map(|it| it.0);
        match (msg, self.desk.lesson()) {
            (RecordMsg::Begin, _) => self.begin_recording(),
            (_, None) => {}
            (RecordMsg::Close, _) => {
                id.into_iter().for_each(|id| self.update_teach(TeachMsg::Remove(id)))
            }
            (RecordMsg::Type(field, text), Some(lesson)) => lesson.type_text(field, text),
            (RecordMsg::SetAsking(step, is_asking), Some(lesson)) => {
                lesson.set_asking(step, is_asking)
            }
            (RecordMsg::Save, Some(lesson)) => {
                let file = lesson
                    .checked()
                    .map(|text| Request::SaveFile { name: recording::FILE.to_owned(), text });
                self.outbox.requests.extend(file);
            }
            // This opens a lesson, so the model handles it.
            (RecordMsg::Try, _) => {}
        }
    }

    fn begin_draft(&mut self, form: Form) {
        self.desk.begin(form);
        self.show_page(TeachingPage::Draft);
    }

    /// Returns a run as a file that opens in the current view.
    fn file_of(&self, run: &History, story: Option<&PlayedStory>) -> File {
        let view = Some(self.run.selection.view).filter(|view| *view != Default::default());
        let header = self.run.document.header().with_current_text(run, story);
        let file = header.file(&CommandLog::of(run), story, Reader::Anyone);
        File { view, about: None, lesson: None, ..file }
    }

    /// Returns the run and its editable list of steps as a file. Pending requests are played to their replies first, since
    /// the teacher may not have waited for them.
    fn whole_file(&self) -> Option<File> {
        let run = with_replies(
            self.run.document.history().copy_of(self.run.document.history().position())?,
        );
        Some(self.file_of(&run, self.run.story_to_save().as_deref()))
    }

    fn recorded(&mut self) -> Option<Box<Recording>> {
        let title = Some(
            if self.run.document.header().has_own_title {
                self.run.document.title()
            } else {
                recording::HEADING
            }
            .to_owned(),
        );
        let (lesson, left_out) = Recording::of(
            File { title, ..self.file_of(self.run.document.history(), None) },
            self.run.document.history(),
        )?;
        if left_out > 0 {
            self.outbox.notify(Tone::Warning, recording::left_out(left_out));
        }
        Some(lesson)
    }

    fn append_steps(&mut self) -> Option<usize> {
        let longer = self.recorded()?;
        self.desk.lesson()?.append(*longer)
    }

    /// Adds the new steps to the latest lesson draft, if that draft was recorded from this run. Otherwise begins a new
    /// draft.
    fn begin_recording(&mut self) {
        self.outbox.notices.clear();
        if self.desk.resume_latest(DraftKind::Lesson) && self.append_steps().is_some() {
            return self.show_page(TeachingPage::Draft);
        }
        match self.recorded() {
            Some(lesson) => self.begin_draft(Form::Lesson(lesson)),
            None => self.outbox.notify(Tone::Information, recording::NOTHING_DONE),
        }
    }

    fn open_in_form(&mut self, text: &str) {
        let opens = if FileKind::of(text) == FileKind::Link {
            link::read(text).map(|it| it.opens)
        } else {
            Ok(Opens::Run(text.to_owned()))
        };
        let form = match opens {
            Ok(Opens::Teaching(TeachingLink { page: TeachingPage::Lecture, code, .. })) => {
                LecturePlan::from_code(&code).map(Form::Lecture)
            }
            Ok(Opens::Run(file)) if FileKind::of(&file) == FileKind::Lecture => {
                LecturePlan::parse(&file).map(Form::Lecture)
            }
            Ok(Opens::Run(file)) if FileKind::of(&file) == FileKind::Lesson => {
                let fault = || {
                    text::log::not_opened(
                        &lesson::parse(&file).err().map(|it| it.to_string()).unwrap_or_default(),
                    )
                };
                scenario::fields_of(&file)
                    .and_then(|it| Recording::open(it, Vec::new()))
                    .map(Form::Lesson)
                    .ok_or_else(fault)
            }
            Ok(Opens::Lesson { name, .. }) => match self.catalog.meant(&name) {
                Some(Ok(name)) => {
                    self.desk.awaited = Some(name.to_string());
                    return self
                        .outbox
                        .requests
                        .push(Request::Fetch(LessonFile::Lesson(name.to_string())));
                }
                _ => Err(words::NOT_EDITABLE.to_owned()),
            },
            Ok(_) => Err(words::NOT_EDITABLE.to_owned()),
            Err(fault) => Err(text::log::not_opened(&fault.to_string())),
        };
        self.outbox.notices.clear();
        match form {
            Ok(form) => self.begin_draft(form),
            Err(why) => self.outbox.notify(Tone::Error, why),
        }
    }

    /// Opens a fetched lesson in the form, if the teacher asked to edit it. Shows an error if the fetch failed.
    pub(super) fn edit_fetched(&mut self, name: &str, text: Option<&str>) {
        match (self.desk.awaited.take_if(|it| it == name), text) {
            (Some(_), Some(text)) if scenario::fields_of(text).is_none() => {
                self.outbox.notify(Tone::Error, page::lesson::needs_reload(name));
            }
            (Some(_), Some(text)) => self.open_in_form(text),
            (Some(_), None) => self.outbox.notify(Tone::Error, page::lesson::not_fetched(name)),
            (None, _) => {}
        }
    }

    fn add_shown(&mut self) {
        let demo =
            self.demo.as_ref().filter(|it| it.way_back.is_none()).and_then(|it| it.slot.built_in());
        // A changed demo's title may no longer be true.
        let title = if self.run.document.header().has_own_title && !self.run.mode.is_demo() {
            self.run.document.title()
        } else {
            ""
        }
        .to_owned();
        match (self.run.mode.lesson(), demo) {
            (Some(open), _) if open.name.is_empty() => {
                self.add_file(Source::OwnLesson, scenario::fields_of(&open.text), &title)
            }
            (Some(open), _) => self.add_part(Source::Lesson(open.name.to_string()), &title),
            (None, Some(demo)) => self.add_part(Source::Demo(demo.example.name.to_owned()), ""),
            (None, None) if self.run.document.history().commands().is_empty() => {
                self.outbox.notify(Tone::Information, recording::NOTHING_DONE)
            }
            (None, None) => {
                let run = self.run.document.history();
                let actions = Vec::from_iter(run.commands().iter().map(|it| command_name(run, it)));
                let title = if title.is_empty() { words::own_run(&actions) } else { title };
                self.add_file(Source::Run, self.whole_file(), &title)
            }
        }
    }

    fn add_file(&mut self, source: fn(Box<RawValue>) -> Source, file: Option<File>, title: &str) {
        if let Some(file) =
            file.and_then(|it| RawValue::from_string(json::or_panic(json::compact(&it))).ok())
        {
            self.add_part(source(file), title);
        }
    }

    fn add_part(&mut self, source: Source, title: &str) {
        let desk = &mut self.desk;
        if desk.lecture().is_none() && !desk.resume_latest(DraftKind::Lecture) {
            desk.begin(Form::Lecture(LecturePlan::default()));
        }
        if let Some(plan) = desk.lecture() {
            plan.add(source, title);
        }
        self.outbox.notices.clear();
        self.show_page(TeachingPage::Draft);
    }
}
