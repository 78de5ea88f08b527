//! A teacher's lecture: demos, lessons and runs in order. A link or a file holds all of it.

#[cfg(not(target_arch = "wasm32"))]
mod check;
mod lines;

use crate::app::examples::READY_MADE;
use crate::app::examples::{LECTURE, meant_example};
use crate::app::lectures::notes::NotesOrigin;
use crate::app::lectures::state::{Contents, Slot};
use crate::app::runs::labels::distinct_label;

use crate::limits::{LECTURE_PARTS_MAX, SCENARIO_BYTES_MAX};
use crate::link::{self, LinkFault, TeachingPage};
use crate::scenario::{self, Edition, EmbeddedFile, json};

use crate::text::page::{lecture, teach as words};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct LecturePlan {
    version: u32,
    /// The edition that the lecture was begun in. A run with a typed text also has its own.
    #[serde(default = "Edition::unnamed", skip_serializing_if = "Edition::is_unnamed")]
    edition: Edition,
    #[serde(default)]
    pub title: String,
    #[serde(rename = "lecture")]
    pub parts: Vec<PlanPart>,
    /// The course notes that the lecture was made of. Only its draft keeps this.
    #[serde(skip)]
    pub origin: Option<NotesOrigin>,
}

#[serde_with::apply(String => #[serde(default, skip_serializing_if = "String::is_empty")])]
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct PlanPart {
    pub plays: Source,
    pub title: String,
    pub question: String,
    pub note: String,
    /// How many cues of a run play before its question, in a file from before 0.9. Reading the file turns this, the question
    /// and the note into the story's lines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    question_after: Option<usize>,
}

fn title_in(file: &str) -> Option<String> {
    let scenario = scenario::parse(file).ok()?;
    Some(scenario.title().to_owned()).filter(|it| !it.trim().is_empty())
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", try_from = "WrittenSource")]
pub(crate) enum Source {
    #[serde(rename = "scene")]
    Demo(String),
    Lesson(String),
    Run(Box<RawValue>),
    OwnLesson(Box<RawValue>),
}

/// The raw `plays` object of a lecture part, as written in the file. It's checked later for having exactly one field.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"scene\": \"quorum\"}")]
struct WrittenSource {
    #[serde(rename = "scene")]
    demo: Option<String>,
    lesson: Option<String>,
    run: Option<EmbeddedFile>,
    own_lesson: Option<EmbeddedFile>,
}

impl TryFrom<WrittenSource> for Source {
    type Error = String;

    fn try_from(written: WrittenSource) -> Result<Self, String> {
        let raw = |file: EmbeddedFile| RawValue::from_string(file.0).map_err(|it| it.to_string());
        match (written.demo, written.lesson, written.run, written.own_lesson) {
            (Some(name), None, None, None) => Ok(Self::Demo(name)),
            (None, Some(name), None, None) => Ok(Self::Lesson(name)),
            (None, None, Some(file), None) => raw(file).map(Self::Run),
            (None, None, None, Some(file)) => raw(file).map(Self::OwnLesson),
            _ => Err(words::ONE_SOURCE.to_owned()),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PartEdit {
    Title(String),
    Question(String),

    Note(String),
    SwapWithNext,
}

impl PlanPart {
    /// Creates a part that plays `plays` just as it is.
    pub(super) fn plain(plays: Source, title: &str) -> Self {
        Self {
            plays,
            title: title.to_owned(),
            question: String::new(),
            note: String::new(),
            question_after: None,
        }
    }

    /// Creates a part of a lecture. A run without a stop gets a question after its first write, so that the part doesn't open
    /// on an empty cluster.
    pub fn new(plays: Source, title: &str) -> Self {
        let mut part = Self::plain(plays, title);
        if part.stops().is_empty() {
            part.question_after = part.run_file().and_then(lines::first_cue_with_data);
            part.move_texts_into_story();
        }
        part
    }

    /// Replaces this lecture part's run. If the run got a new title, so does the part.
    pub fn replace_run(&mut self, file: Box<RawValue>) {
        let old_title = self.run_file().and_then(title_in);
        if let Some(title) = title_in(file.get()).filter(|it| Some(it) != old_title.as_ref()) {
            self.title = title;
        }
        self.plays = Source::Run(file);
    }

    /// Returns the index in `LECTURE` of the built-in demo that this part plays, or `None` if it plays something else.
    pub fn demo(&self) -> Option<usize> {
        let Source::Demo(name) = &self.plays else { return None };
        let example = meant_example(name).ok()?;
        LECTURE.iter().position(|demo| demo.example.name == example.name)
    }

    pub fn title(&self) -> &str {
        match &self.plays {
            _ if !self.title.trim().is_empty() => &self.title,
            Source::Demo(name) => meant_example(name).map_or(name, |it| it.title),
            Source::Lesson(name) => name,
            Source::Run(_) => words::OWN_RUN,
            Source::OwnLesson(_) => words::OWN_LESSON,
        }
    }

    pub(super) fn run_file(&self) -> Option<&str> {
        if let Source::Run(file) = &self.plays { Some(file.get()) } else { None }
    }

    pub fn is_own_run(&self) -> bool {
        matches!(self.plays, Source::Run(_))
    }

    /// Returns the part's default question and speaker note, which apply while the teacher leaves those fields empty.
    pub fn defaults(&self) -> (String, &'static str) {
        match (self.demo().map(|at| &LECTURE[at]), &self.plays) {
            (Some(demo), _) => (
                scenario::fields_of(demo.example.text).and_then(|it| it.about).unwrap_or_default(),
                demo.note,
            ),

            (None, _) => (String::new(), ""),
        }
    }
}

impl Default for LecturePlan {
    fn default() -> Self {
        Self {
            version: 1,
            edition: Edition::CURRENT,
            title: String::new(),
            parts: Vec::new(),
            origin: None,
        }
    }
}

impl LecturePlan {
    /// Decodes a lecture from a link. An empty code means the ready-made lecture.
    pub fn from_code(code: &str) -> Result<Self, String> {
        if code.is_empty() {
            let parts =
                READY_MADE.map(|name| PlanPart::new(Source::Demo(name.to_owned()), "")).into();
            return Ok(Self { title: words::READY_MADE.to_owned(), parts, ..Self::default() });
        }
        match link::unpack(code) {
            Ok(text) => Self::parse(&text),
            Err(LinkFault::TooLarge) => Err(words::too_large()),
            Err(_) => Err(words::DAMAGED.to_owned()),
        }
    }

    pub fn parse(text: &str) -> Result<Self, String> {
        let mut plan = Self::parse_as_stored(text)?;
        plan.move_texts_into_stories();
        Ok(plan)
    }

    /// Reads a lecture, and leaves each run's file as it is.
    pub(in crate::app) fn parse_as_stored(text: &str) -> Result<Self, String> {
        let plan: Self =
            scenario::read_as(text).map_err(|error| words::not_a_lecture(&error.to_string()))?;
        if plan.version != 1 {
            return Err(words::NEWER.to_owned());
        }
        for (part, number) in plan.parts.iter().zip(1..) {
            if let Source::Demo(name) = &part.plays {
                meant_example(name).map_err(|why| words::in_part(number, &why))?;
            }
        }

        Ok(plan)
    }

    pub fn text(&self) -> String {
        json::or_panic(json::compact(self))
    }

    /// Returns the lecture's link. Fails if the lecture is empty or too large.
    pub fn link(&self) -> Result<String, String> {
        match self.text() {
            _ if self.parts.is_empty() => Err(words::NO_PARTS.to_owned()),
            text if text.len() > SCENARIO_BYTES_MAX as usize
                || self.parts.len() > LECTURE_PARTS_MAX =>
            {
                Err(words::too_large())
            }
            text => Ok(TeachingPage::Lecture.link(&link::pack(&text))),
        }
    }

    pub(in crate::app) fn slot(&self, at: usize) -> Result<Slot, String> {
        let whole = self.link()?;
        let part = self.parts.get(at).ok_or_else(|| words::no_part(self.parts.len()))?;
        let link = |at: usize| format!("{whole}&part={}", at + 1);
        let typed = |text: &str| Some(text.trim()).filter(|it| !it.is_empty()).map(Into::into);
        let next = self.parts.get(at + 1);
        let untitled = lecture::untitled(at, self.parts.len(), true);
        let is_untitled = words::is_default_title(part.title());
        Ok(Slot {
            link: link(at),
            title: if is_untitled { untitled.clone() } else { lecture::numbered(at, part.title()) },
            untitled,
            demo: part.demo(),
            is_in_lecture: true,
            question: typed(&part.question),
            note: typed(&part.note),
            contents: Some(Contents {
                link: whole.clone(),
                open: at,
                parts: self
                    .parts
                    .iter()
                    .map(|it| (it.title().to_owned(), it.stop_names()))
                    .collect(),
            }),
            previous: at.checked_sub(1).map(link),
            next: next.map(|_| link(at + 1)),
            next_title: next.map(|next| lecture::numbered(at + 1, next.title())),
        })
    }

    /// Appends a part. If a run's default title is already taken, the title is extended to say what sets the run apart.
    pub(in crate::app) fn add(&mut self, plays: Source, title: &str) {
        let read = |file: &str| scenario::parse(file).ok();
        let mut part = PlanPart::new(plays, title);
        if let Some(run) = part.run_file().filter(|_| words::is_default_title(title)).and_then(read)
        {
            let others = self.parts.iter().filter_map(|it| Some((it.title(), it.run_file()?)));
            part.title = distinct_label(title, &run, &Vec::from_iter(others), read);
        }
        self.parts.push(part);
    }

    pub(in crate::app) fn edit(&mut self, at: usize, edit: PartEdit) {
        match (edit, self.parts.get_mut(at..)) {
            (PartEdit::Title(text), Some([part, ..])) => part.title = text,
            (PartEdit::Question(text), Some([part, ..])) => part.question = text,

            (PartEdit::Note(text), Some([part, ..])) => part.note = text,
            (PartEdit::SwapWithNext, Some([part, next, ..])) => std::mem::swap(part, next),
            _ => {}
        }
    }
}
