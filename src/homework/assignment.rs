//! What a teacher sets: a title, lessons, stories with answers, and a number of practice questions of each kind.

use super::inbox;
use super::problem::StoryProblem;
use crate::depiction::PracticeKind;
use crate::dynamo::hash::md5;
use crate::lesson;
use crate::limits::{ASSIGNED_LESSONS_MAX, PRACTICE_QUESTIONS_MAX};
use crate::link::{self, Opens, TeachingPage};
use crate::notation;
use crate::scenario::{self, Edition, json};
use crate::sim::names::without_overrides;
use crate::text::page::homework as words;
use crate::text::page::problem;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Assignment {
    pub title: String,
    pub lessons: Vec<SetLesson>,
    /// The number of questions, by the name of their kind.
    practice: BTreeMap<String, u8>,
    /// The edition that the assignment was begun in. It decides which practice questions a student gets.
    #[serde(default = "Edition::unnamed", skip_serializing_if = "Edition::is_unnamed")]
    pub edition: Edition,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SetLesson {
    /// A built-in lesson's name, or the digest of a teacher's own lesson.
    pub key: String,
    /// The title of a teacher's own lesson.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub own: Option<String>,
    /// The file of a teacher's own lesson. A student's submission leaves this out, because only the teacher's copy counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) text: Option<String>,
    /// Whether `text` is a story with answers, and not a lesson.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_story: bool,
    /// The edition of a story's `text`. A teacher can add a new story to an old assignment, so each has its own.
    #[serde(skip_serializing_if = "Option::is_none")]
    edition: Option<Edition>,
}

impl Assignment {
    /// Decodes an assignment from the code in its link.
    pub(crate) fn read(code: &str) -> Option<Self> {
        Self::parse(&link::unpack(code).ok()?)
    }

    fn parse(text: &str) -> Option<Self> {
        serde_json::from_str(text).ok().filter(Self::is_valid)
    }

    /// Parses the text that a teacher enters as the assignment. It may contain the assignment's link, or be the link or
    /// file of a single lesson.
    pub(crate) fn meant(text: &str) -> Option<Self> {
        use TeachingPage::{Assignment, Homework, Marks, Print};
        let pages = [Assignment, Homework, Marks, Print].into_iter();
        let mut found = pages.flat_map(|page| inbox::unpacked(text, page.name()));
        if let Some(assignment) = found.find_map(|text| Self::parse(&text?)) {
            return Some(assignment);
        }
        let lesson = match link::read(text).map(|link| link.opens) {
            Ok(Opens::Lesson { name, .. }) => SetLesson::built_in(&name.to_ascii_lowercase()),
            Ok(Opens::Run(run)) => SetLesson::of_own(&run).ok()?,
            _ => SetLesson::of_own(text).ok()?,
        };
        Some(Self::of_lessons(vec![lesson]))
    }

    pub(crate) fn of_lessons(lessons: Vec<SetLesson>) -> Self {
        Self { lessons, ..Self::default() }
    }

    /// Returns true if the assignment is within its limits and has only known kinds of question. No lesson's key may look
    /// like a path.
    pub(crate) fn is_valid(&self) -> bool {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        self.lessons.len() <= ASSIGNED_LESSONS_MAX
            && self.lessons.iter().all(|lesson| lesson.key.bytes().all(is_plain))
            && self.practice().count() == self.practice.len()
            && self.practice.values().all(|count| *count <= PRACTICE_QUESTIONS_MAX)
    }

    /// Returns the assignment encoded for a URL, or an empty string if nothing is assigned yet.
    pub(crate) fn code(&self) -> String {
        match *self == Self::default() {
            true => String::new(),
            false => link::pack(&json::or_panic(json::compact(&self.without_notes()))),
        }
    }

    /// Returns a copy whose lessons have no speaker notes. They keep their keys.
    fn without_notes(&self) -> Self {
        let mut copy = self.clone();
        for text in
            copy.lessons.iter_mut().filter(|it| !it.is_story).filter_map(|it| it.text.as_mut())
        {
            if let Some(bare) = for_students(text) {
                *text = bare;
            }
        }
        copy
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.lessons.is_empty() && self.practice.is_empty()
    }

    /// Returns a phrase that says how many lessons and questions the assignment has.
    pub(crate) fn contents(&self) -> String {
        let stories = self.lessons.iter().filter(|it| it.is_story).count();
        words::contents(
            self.lessons.len() - stories,
            stories,
            self.practice().map(|(_, it)| usize::from(it)).sum(),
        )
    }

    /// Returns a copy without the files of the teacher's own lessons.
    pub(crate) fn outline(&self) -> Self {
        let bare = |it: &SetLesson| SetLesson {
            key: it.key.clone(),
            own: it.own.clone(),
            text: None,
            is_story: it.is_story,
            edition: None,
        };
        let lessons = self.lessons.iter().map(bare).collect();
        // Without practice questions, the same stories are the same assignment in every edition.
        let edition = if self.practice.is_empty() { Edition::unnamed() } else { self.edition };
        Self { title: self.title.clone(), lessons, practice: self.practice.clone(), edition }
    }

    /// Returns true if `outline`, from a student's submission, describes this assignment. Unicode text-direction controls
    /// are ignored.
    pub(crate) fn has_outline(&self, outline: &Self) -> bool {
        // A story's title is only prose.
        let title = |lesson: &SetLesson| {
            if lesson.is_story { None } else { lesson.own.as_deref().map(without_overrides) }
        };
        let is_same = |(set, named): (&SetLesson, &SetLesson)| {
            title(set) == title(named) && (set.key == named.key || set.has_bare_key(&named.key))
        };
        without_overrides(&self.title) == without_overrides(&outline.title)
            && self.practice == outline.practice
            && (self.practice.is_empty() || self.edition == outline.edition)
            && self.lessons.len() == outline.lessons.len()
            && self.lessons.iter().zip(&outline.lessons).all(is_same)
    }

    /// Returns the ID under which this assignment lists the teacher's lesson `json`. Matching ignores Unicode
    /// text-direction controls. For an unlisted lesson, returns the lesson's own digest.
    pub(crate) fn key_of(&self, json: &str) -> String {
        let key = own_key(json);
        if self.lessons.iter().any(|set| set.key == key) {
            return key;
        }
        let bare = bare_key(json);
        self.lessons.iter().find(|set| set.has_bare_key(&bare)).map_or(key, |set| set.key.clone())
    }

    /// Returns a short digest that identifies this assignment.
    pub(crate) fn id(&self) -> String {
        let mut outline = self.outline();
        outline.lessons.iter_mut().filter(|it| it.is_story).for_each(|it| it.own = None);
        digest(&json::or_panic(json::compact(&outline)))
    }

    pub(crate) fn built_in(&self) -> impl Iterator<Item = &str> {
        self.lessons.iter().filter(|lesson| lesson.own.is_none()).map(|lesson| &*lesson.key)
    }

    /// Returns each kind of practice question in the assignment, with its number of questions.
    pub(crate) fn practice(&self) -> impl Iterator<Item = (PracticeKind, u8)> {
        let counted = PracticeKind::ALL.into_iter().map(|kind| (kind, self.count(kind)));
        counted.filter(|(_, count)| *count > 0)
    }

    pub(crate) fn count(&self, kind: PracticeKind) -> u8 {
        self.practice.get(kind.name()).copied().unwrap_or_default()
    }

    pub(crate) fn set_practice(&mut self, kind: PracticeKind, count: u8) {
        self.practice.insert(kind.name().to_owned(), count.min(PRACTICE_QUESTIONS_MAX));
        self.practice.retain(|_, count| *count > 0);
    }

    /// Replaces the lessons and stories, unless they don't fit in a link.
    pub(crate) fn set_lessons(&mut self, lessons: Vec<SetLesson>) -> Result<(), String> {
        let new = Self { lessons, ..self.clone() };
        *self = match new.lessons.is_empty() {
            true => new,
            false => Self::read(&new.code()).ok_or(words::TOO_LONG_FOR_A_LINK)?,
        };
        Ok(())
    }
}

impl SetLesson {
    pub(crate) fn built_in(name: &str) -> Self {
        Self { key: name.to_owned(), ..Self::default() }
    }

    /// Returns true if `key` is this lesson's [`bare_key`], or that of the copy that a QR code gives to students.
    fn has_bare_key(&self, key: &str) -> bool {
        let Some(text) = &self.text else { return false };
        bare_key(text) == key || for_students(text).is_some_and(|it| bare_key(&it) == key)
    }

    /// Returns a story with answers as a part of an assignment. `heading` is its title unless it has one.
    pub(crate) fn of_story(problem: &StoryProblem, heading: &str) -> Self {
        let title = problem::title(if problem.title.is_empty() { heading } else { &problem.title });
        Self {
            key: problem.key(),
            own: Some(title.to_owned()),
            text: Some(problem.text.clone()),
            is_story: true,
            edition: Some(Edition::CURRENT),
        }
    }

    /// Returns a story's text as it was stored, if that was in the first edition.
    pub(crate) fn story_of_first_edition(&self) -> Option<&str> {
        self.text.as_deref().filter(|_| self.edition.is_none_or(|it| it == Edition::First))
    }

    /// Returns a story's text, in the current edition. A hand-in has none.
    pub(crate) fn story(&self) -> Option<String> {
        let edition = self.edition.unwrap_or_else(Edition::unnamed);
        Some(notation::migrated(self.text.as_deref()?, edition))
    }

    pub(crate) fn of_own(text: &str) -> Result<Self, scenario::Problem> {
        let own = Some(lesson::parse(text)?.title().to_owned());
        let text = scenario::as_json(text)?.into_owned();
        Ok(Self { key: own_key(&text), own, text: Some(text), ..Self::default() })
    }
}

/// Returns a lesson's file without its speaker notes and comments, if it has any.
fn for_students(json: &str) -> Option<String> {
    let file = scenario::fields_of(json)?;
    let bare = file.clone().for_students();
    if bare == file { None } else { Some(json::or_panic(json::compact(&bare))) }
}

/// Returns the digest that identifies a teacher's own lesson. It doesn't depend on spaces or on the order of fields.
pub(crate) fn own_key(json: &str) -> String {
    digest(&canonical(json))
}

/// Returns a lesson's identifying digest as release 0.5.0 saved it: without the lesson's Unicode text-direction controls.
fn bare_key(json: &str) -> String {
    own_key(&without_overrides(&canonical(json)))
}

fn canonical(json: &str) -> String {
    serde_json::from_str::<Value>(json).unwrap_or_default().to_string()
}

pub(crate) fn digest(text: &str) -> String {
    format!("{:032x}", u128::from_be_bytes(md5(text.as_bytes())))
}
