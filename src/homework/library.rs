//! The teacher's copies of the lessons.

use super::Assignment;
use super::assignment::SetLesson;
use super::problem::StoryProblem;
use crate::lesson::{self, Lesson};
use crate::text::page::lesson as words;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

#[derive(Debug, Default)]
pub(crate) struct Library {
    /// The loaded lessons, or why they failed to load, by the lesson's key.
    lessons: BTreeMap<String, Result<LessonCopy, LoadFailure>>,
    /// The teacher's stories with answers, by key. Each has the assignment's part that it was read from.
    problems: BTreeMap<String, (SetLesson, Rc<StoryProblem>)>,
    /// The lessons being fetched.
    awaited: BTreeSet<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LoadFailure {
    NotFetched,
    /// The file doesn't parse, as in a tab that stayed open across an update. Only a reload helps.
    Unreadable,
}

impl LoadFailure {
    pub fn sentence(self, name: &str) -> String {
        match self {
            Self::NotFetched => words::not_fetched(name),
            Self::Unreadable => words::needs_reload(name),
        }
    }
}

#[derive(Debug)]
pub(crate) struct LessonCopy {
    pub text: String,
    pub lesson: Rc<Lesson>,
    /// The lesson's takeaway. Empty if the lesson has none, or if its wording depends on the results of its run.
    pub point: String,
}

impl LessonCopy {
    pub fn read(text: &str) -> Option<Self> {
        let lesson = Rc::new(lesson::parse(text).ok()?);
        let file: Value = serde_json::from_str(text).unwrap_or_default();
        let point = file["lesson"]["point"].as_str().filter(|point| !point.contains('{'));
        Some(Self { text: text.to_owned(), lesson, point: point.unwrap_or_default().to_owned() })
    }
}

impl Library {
    pub(crate) fn get(&self, key: &str) -> Option<&LessonCopy> {
        self.lessons.get(key)?.as_ref().ok()
    }

    pub(crate) fn failure(&self, key: &str) -> Option<LoadFailure> {
        self.lessons.get(key)?.as_ref().err().copied()
    }

    pub(crate) fn add(&mut self, key: &str, text: Option<&str>) {
        let read = |text| LessonCopy::read(text).ok_or(LoadFailure::Unreadable);
        self.lessons.insert(key.to_owned(), text.ok_or(LoadFailure::NotFetched).and_then(read));
    }

    /// Adds the teacher's own lessons, whose text is included in `assignment`.
    pub(crate) fn add_own(&mut self, assignment: &Assignment) {
        for lesson in assignment.lessons.iter().filter(|lesson| lesson.own.is_some()) {
            if lesson.is_story {
                self.add_problem(lesson);
                continue;
            }
            let key = format!("{OWN}{}", lesson.key);
            if self.get(&key).map(|copy| &copy.text) != lesson.text.as_ref() {
                self.add(&key, lesson.text.as_deref());
            }
        }
    }

    fn add_problem(&mut self, set: &SetLesson) {
        if self.problems.get(&set.key).is_some_and(|it| it.0 == *set) {
            return;
        }
        match set.story().and_then(|text| StoryProblem::read(&text).ok()) {
            Some(problem) => self.problems.insert(set.key.clone(), (set.clone(), Rc::new(problem))),
            None => self.problems.remove(&set.key),
        };
    }

    /// Returns an assignment's story with answers. It's there only after [`Self::add_own`].
    pub(crate) fn problem(&self, set: &SetLesson) -> Option<&Rc<StoryProblem>> {
        if set.is_story { Some(&self.problems.get(&set.key)?.1) } else { None }
    }

    /// Returns the library's copy of an assignment's lesson. A teacher's own lesson is there only after
    /// [`Self::add_own`].
    pub(crate) fn copy(&self, lesson: &SetLesson) -> Option<&LessonCopy> {
        match lesson.own {
            Some(_) => self.get(&format!("{OWN}{}", lesson.key)),
            None => self.get(&lesson.key),
        }
    }

    /// Marks a lesson as being fetched. Returns true if the caller should fetch it, because it's neither here nor on
    /// its way.
    pub(crate) fn ask_for(&mut self, name: &str) -> bool {
        !self.lessons.contains_key(name) && self.awaited.insert(name.to_owned())
    }

    /// Stores a fetched lesson, if `ask_for` requested it. `text` is `None` if the fetch failed.
    pub(crate) fn fetched(&mut self, name: &str, text: Option<&str>) {
        if self.awaited.remove(name) {
            self.add(name, text);
        }
    }

    pub(crate) fn forget_failures(&mut self) {
        self.lessons.retain(|_, copy| copy.is_ok());
    }
}

/// The prefix for keys of lessons that come in a link, so that they can't replace a built-in lesson.
const OWN: &str = "own/";
