//! A teacher's lecture: demos, lessons and runs in order. A link or a file holds all of it.

#[cfg(not(target_arch = "wasm32"))]
mod check;

use super::cues::own_cues;
use crate::app::examples::{LECTURE, meant_example};
use crate::app::lectures::state::Slot;
use crate::app::runs::labels::distinct_label;
use crate::app::state::run::played;
use crate::limits::{LECTURE_PARTS_MAX, SCENARIO_BYTES_MAX};
use crate::link::{self, LinkFault, TeachingPage};
use crate::scenario::{self, EmbeddedFile, json};
use crate::sim::command::Command;
use crate::sim::story::Stop;
use crate::text::page::{lecture, teach as words};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use std::cell::OnceCell;
use std::rc::Rc;

/// The prepared runs that make up the built-in lecture, which `docs/using/class-plans.md` describes.
const READY_MADE: [&str; 7] =
    ["failover", "quorum", "stale-read", "write-all", "partition", "vector-clocks", "fast-clock"];

/// How far a lecture's question may move when its run is edited, counted in cues (what one key press plays). The search for
/// the new position needs this limit, because trying every cue takes quadratic time.
const MOVE_MAX: usize = 32;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct LecturePlan {
    version: u32,
    #[serde(default)]
    pub title: String,
    #[serde(rename = "lecture")]
    pub parts: Vec<PlanPart>,
}

#[serde_with::apply(String => #[serde(default, skip_serializing_if = "String::is_empty")])]
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct PlanPart {
    pub plays: Source,
    pub title: String,
    pub question: String,
    pub note: String,
    /// How many cues have already played when this part of the lecture opens and shows its question. A cue is what one key
    /// press plays.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub question_after: Option<usize>,
    #[serde(skip)]
    cues: OnceCell<Cues>,
}

/// The cues of a teacher's run: the parts that each play on one key press. The teacher's question can go between them.
#[derive(Clone, Debug, Default)]
struct Cues {
    labels: Vec<Rc<str>>,
    /// The index of the first cue (what one key press plays) that comes after a write.
    first_with_data: Option<usize>,
    /// Whether some cue (what one key press plays) has several requests. The teacher's question can't go between those
    /// requests.
    has_overlap: bool,
}

fn title_in(file: &str) -> Option<String> {
    let scenario = scenario::parse(file).ok()?;
    Some(scenario.title().to_owned()).filter(|it| !it.trim().is_empty())
}

impl Cues {
    fn of(source: &Source) -> Option<Self> {
        let Source::Run(file) = source else { return None };
        let run = played(&scenario::parse(file.get()).ok()?);
        let (stops, labels) = own_cues(&run);
        let first_with_data = run.commands().iter().find_map(|logged| {
            let written = Stop::before(logged);
            match &*logged.command {
                Command::Seed(_) | Command::Fill(_) => stops.iter().position(|it| *it >= written),
                Command::Invoke(request) if !request.operation.is_read() => {
                    stops.iter().position(|it| *it > written)
                }
                _ => None,
            }
        });
        let requests = run.commands().iter().filter(|it| it.command.request().is_some());
        let cue_of = |logged| stops.partition_point(|it| *it <= Stop::before(logged));
        let has_overlap = !requests.map(cue_of).is_sorted_by(|one, next| one < next);
        Some(Self { labels, first_with_data, has_overlap })
    }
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
    QuestionAfter(usize),
    Note(String),
    SwapWithNext,
}

impl PlanPart {
    /// Creates a part of a lecture. If the part plays a run, its question goes after the run's first write, so that the
    /// part doesn't open on an empty cluster.
    pub fn new(plays: Source, title: &str) -> Self {
        let cues = Cues::of(&plays).unwrap_or_default();
        Self {
            plays,
            title: title.to_owned(),
            question: String::new(),
            note: String::new(),
            question_after: cues.first_with_data,
            cues: OnceCell::from(cues),
        }
    }

    /// Replaces this lecture part's run, and keeps its question at the matching cue (what one key press plays). The match
    /// is the cue with the same label whose neighbors changed least. If the run got a new title, so does the part.
    pub fn replace_run(&mut self, file: Box<RawValue>) {
        let old_title = self.run_file().and_then(title_in);
        if let Some(title) = title_in(file.get()).filter(|it| Some(it) != old_title.as_ref()) {
            self.title = title;
        }
        let (old, asked) = (self.cue_labels().to_vec(), self.asked_cue());
        (self.plays, self.cues) = (Source::Run(file), OnceCell::new());
        let Some(asked) = asked.filter(|_| self.question_after.is_some()) else { return };
        let new = self.cue_labels();
        let edits = |one: &[Rc<str>], other: &[Rc<str>]| {
            strsim::generic_levenshtein(&one.to_vec(), &other.to_vec())
        };
        let mismatch = |at: &usize| {
            let around =
                edits(&old[..asked], &new[..*at]) + edits(&old[asked + 1..], &new[at + 1..]);
            (old[asked] != new[*at], around, at.abs_diff(asked))
        };
        let near = asked.saturating_sub(MOVE_MAX).min(new.len().saturating_sub(1))
            ..new.len().min(asked + MOVE_MAX);
        self.question_after = near.min_by_key(mismatch);
    }

    /// Returns the index of the cue (what one key press plays) that follows this lecture part's question. Returns `None` if
    /// the part has no cues.
    pub fn asked_cue(&self) -> Option<usize> {
        let last = self.cue_labels().len().checked_sub(1)?;
        Some(self.question_after.unwrap_or(0).min(last))
    }

    /// Returns a label for each cue (what one key press plays). It's empty unless this lecture part is a recorded run.
    pub fn cue_labels(&self) -> &[Rc<str>] {
        &self.cues().labels
    }

    pub fn has_overlapping_requests(&self) -> bool {
        self.cues().has_overlap
    }

    fn cues(&self) -> &Cues {
        self.cues.get_or_init(|| Cues::of(&self.plays).unwrap_or_default())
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

    fn run_file(&self) -> Option<&str> {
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
            (None, Source::Run(_)) => (lecture::OWN_QUESTION.to_owned(), ""),
            (None, _) => (String::new(), ""),
        }
    }
}

impl Default for LecturePlan {
    fn default() -> Self {
        Self { version: 1, title: String::new(), parts: Vec::new() }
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
            setup_cues: part.question_after.unwrap_or(0),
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
            (PartEdit::QuestionAfter(cues), Some([part, ..])) => part.question_after = Some(cues),
            (PartEdit::Note(text), Some([part, ..])) => part.note = text,
            (PartEdit::SwapWithNext, Some([part, next, ..])) => std::mem::swap(part, next),
            _ => {}
        }
    }
}
