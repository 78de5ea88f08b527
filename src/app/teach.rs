//! Handles the messages of the Teach page and of its two forms.

pub(crate) mod desk;
mod part;
pub(super) mod record;

use crate::app::Keep;
use crate::app::lectures::plan::{LecturePlan, Source};
use crate::app::msg::{HomeworkMsg, TeachMsg};
use crate::app::state::header::Reader;
use crate::app::time_travel::naming::command_name;
use crate::app::{FileKind, FileMsg, LessonFile, LessonMsg, Model, Msg, RecordMsg, Request, Tone};
use crate::lesson;
use crate::link::{self, Opens, TeachingLink, TeachingPage};
use crate::scenario::CommandLog;
use crate::scenario::{self, format::File, json};
use crate::sim::history::History;
use crate::sim::story::{PlayedStory, with_replies};
use crate::text;
use crate::text::page::{self, recording, teach as words};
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

impl Model {
    pub(crate) fn desk(&self) -> &Desk {
        &self.desk
    }

    /// Loads the drafts from the browser's storage. Call this before each message that uses them, so that two tabs
    /// don't overwrite each other.
    pub(crate) fn recall_drafts(&mut self, stored: String) {
        self.desk.recall(stored);
    }

    pub(super) fn update_teach(&mut self, msg: TeachMsg) {
        let desk = &mut self.desk;
        match msg {
            TeachMsg::NewLecture => self.begin_draft(Form::Lecture(LecturePlan::default())),
            TeachMsg::Edit(bytes) => match scenario::text_of(&bytes) {
                Ok(text) => self.open_in_form(&text),
                Err(problem) => {
                    self.notify(Tone::Error, text::log::not_opened(&problem.to_string()))
                }
            },
            TeachMsg::EditShown => {
                let lesson = self.shown_lesson().map(|open| open.text.to_string());
                if let Some(text) = lesson.or_else(|| Some(self.demo_panel()?.slot.link.clone())) {
                    self.open_in_form(&text);
                }
            }
            TeachMsg::Remove(id) => {
                desk.remove(id);
                self.requests.push(Request::Keep(Keep::Drafts));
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
            TeachMsg::EditSteps(at) => _ = self.edit_steps_of(at),
            TeachMsg::SaveToPart => _ = self.save_to_part(),
            TeachMsg::AddDemo(name) => self.add_part(Source::Demo(name), ""),
            TeachMsg::AddLesson { name, title } => self.add_part(Source::Lesson(name), &title),
            TeachMsg::AddShown => self.add_shown(),
            TeachMsg::EditStep(at, edit) => {
                desk.lesson().into_iter().for_each(|it| it.edit(at, edit.clone()))
            }
            TeachMsg::AppendSteps => match self.append_steps() {
                None => self.notify(Tone::Warning, recording::OTHER_RUN),
                Some(0) => self.notify(Tone::Information, recording::NO_NEW_STEPS),
                Some(_) => {}
            },
            TeachMsg::UseInLecture => {
                if let Some((text, title)) =
                    desk.lesson().and_then(|it| Some((it.checked()?, it.title().to_owned())))
                {
                    self.add_file(Source::OwnLesson, scenario::fields_of(&text), &title);
                }
            }
            TeachMsg::UseInHomework => {
                if let Some(text) = desk.lesson().and_then(Recording::checked) {
                    self.show_page(TeachingPage::Homework);
                    self.update_homework(HomeworkMsg::AddOwnLesson(text.into()));
                }
            }
        }
        self.keep_draft();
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
                self.requests.extend(file);
            }
            (RecordMsg::Try, Some(lesson)) => {
                if let Some(text) = lesson.checked() {
                    self.open_own_lesson(&text, 1, None);
                    self.homework.page = Some(TeachingPage::Draft);
                }
            }
        }
        self.keep_draft();
    }

    pub(super) fn keep_draft(&mut self) {
        if self.desk.keep() {
            self.requests.push(Request::Keep(Keep::Drafts));
        }
    }

    fn begin_draft(&mut self, form: Form) {
        self.desk.begin(form);
        self.keep_draft();
        self.show_page(TeachingPage::Draft);
    }

    /// Returns a run as a file that opens in the current view.
    fn file_of(&self, run: &History, story: Option<&PlayedStory>) -> File {
        let view = Some(self.selection.view).filter(|view| *view != Default::default());
        let header = self.header.with_current_text(run, story);
        let file = header.file(&CommandLog::of(run), story, Reader::Anyone);
        File { view, about: None, lesson: None, ..file }
    }

    /// Returns the run and its editable list of steps as a file. Pending requests are played to their replies first, since
    /// the teacher may not have waited for them.
    fn whole_file(&self) -> Option<File> {
        let run = with_replies(self.history.copy_of(self.history.position())?);
        Some(self.file_of(&run, self.story_to_save(&self.history).as_deref()))
    }

    fn recorded(&mut self) -> Option<Box<Recording>> {
        let title = Some(
            if self.header.has_own_title { self.title() } else { recording::HEADING }.to_owned(),
        );
        let (lesson, left_out) =
            Recording::of(File { title, ..self.file_of(&self.history, None) }, &self.history)?;
        if left_out > 0 {
            self.notify(Tone::Warning, recording::left_out(left_out));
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
        self.notices.clear();
        if self.desk.resume_latest(DraftKind::Lesson) && self.append_steps().is_some() {
            return self.show_page(TeachingPage::Draft);
        }
        match self.recorded() {
            Some(lesson) => self.begin_draft(Form::Lesson(lesson)),
            None => self.notify(Tone::Information, recording::NOTHING_DONE),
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
            Ok(Opens::Lesson { name, .. }) => match self.lessons.catalog.meant(&name) {
                Some(Ok(name)) => {
                    self.desk.awaited = Some(name.to_string());
                    return self
                        .requests
                        .push(Request::Fetch(LessonFile::Lesson(name.to_string())));
                }
                _ => Err(words::NOT_EDITABLE.to_owned()),
            },
            Ok(_) => Err(words::NOT_EDITABLE.to_owned()),
            Err(fault) => Err(text::log::not_opened(&fault.to_string())),
        };
        self.notices.clear();
        match form {
            Ok(form) => self.begin_draft(form),
            Err(why) => self.notify(Tone::Error, why),
        }
    }

    /// Opens a fetched lesson in the form, if the teacher asked to edit it. Shows an error if the fetch failed.
    pub(super) fn edit_fetched(&mut self, name: &str, text: Option<&str>) {
        match (self.desk.awaited.take_if(|it| it == name), text) {
            (Some(_), Some(text)) if scenario::fields_of(text).is_none() => {
                self.notify(Tone::Error, page::lesson::needs_reload(name));
            }
            (Some(_), Some(text)) => self.open_in_form(text),
            (Some(_), None) => self.notify(Tone::Error, page::lesson::not_fetched(name)),
            (None, _) => {}
        }
    }

    fn add_shown(&mut self) {
        let demo =
            self.demo_panel().filter(|it| it.way_back.is_none()).and_then(|it| it.slot.built_in());
        // A changed demo's title may no longer be true.
        let title = if self.header.has_own_title && !self.is_in_demo() { self.title() } else { "" }
            .to_owned();
        match (self.shown_lesson(), demo) {
            (Some(open), _) if open.name.is_empty() => {
                self.add_file(Source::OwnLesson, scenario::fields_of(&open.text), &title)
            }
            (Some(open), _) => self.add_part(Source::Lesson(open.name.to_string()), &title),
            (None, Some(demo)) => self.add_part(Source::Demo(demo.example.name.to_owned()), ""),
            (None, None) if self.history.commands().is_empty() => {
                self.notify(Tone::Information, recording::NOTHING_DONE)
            }
            (None, None) => {
                let run = &self.history;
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
        self.notices.clear();
        self.show_page(TeachingPage::Draft);
    }
}
