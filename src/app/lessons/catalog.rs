//! The list of lessons as it is fetched, and how far this learner has come in each.

use crate::scenario::json;
use crate::scene::{LessonList, LessonPath, LessonProgress, LessonRow};
use crate::text::page::lesson as words;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

/// A line of `www/lessons.json`, in which the lessons stand in the order in which they are taken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listed {
    /// The name of its file, without `.json`.
    pub name: Rc<str>,
    /// Its title.
    pub title: Rc<str>,
    /// The question that it answers.
    pub question: Rc<str>,
    /// How long it takes.
    pub minutes: u32,
    /// The names of those that it builds upon.
    #[serde(default)]
    pub needs: Vec<Rc<str>>,
}

/// The lessons of the path for a lecture; the tour is the path of five minutes.
const LECTURE: [&str; 8] = [
    "one-leader",
    "ring",
    "any-node",
    "quorum",
    "stale-read",
    "vector-clocks",
    "siblings",
    "hinted-handoff",
];
const TOUR: &str = "tour";

/// The list, as far as it has come.
#[derive(Clone, Debug, Default)]
pub(super) enum Catalog {
    /// Nobody has asked for it.
    #[default]
    Unasked,
    /// It is being fetched.
    Coming,
    /// It could not be fetched.
    Failed,
    There(Vec<Listed>),
}

/// How far a learner has come, by the names of the lessons: the furthest step, or 0 for the end.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct Progress(BTreeMap<String, u32>);

const TO_THE_END: u32 = 0;

impl Catalog {
    /// Reads what was fetched, if anything was.
    pub(super) fn read(text: Option<&str>) -> Self {
        text.and_then(|text| serde_json::from_str(text).ok()).map_or(Self::Failed, Self::There)
    }

    /// The lesson after this one.
    pub(super) fn after(&self, name: &str) -> Option<&Listed> {
        let Self::There(listed) = self else { return None };
        let place = listed.iter().position(|one| *one.name == *name)?;
        listed.get(place + 1)
    }

    /// The list as it is shown.
    pub(super) fn list(&self, path: LessonPath, progress: &Progress) -> LessonList {
        let listed = match self {
            Self::Unasked | Self::Coming => return LessonList::Coming,
            Self::Failed => return LessonList::Failed(words::LIST_FAILED.into()),
            Self::There(listed) => listed,
        };
        let title = |name: &Rc<str>| {
            let needed = listed.iter().find(|one| one.name == *name);
            needed.map_or_else(|| Rc::clone(name), |one| Rc::clone(&one.title))
        };
        let on_path = || listed.iter().filter(|one| is_on(path, &one.name));
        let next = progress.next(&on_path().map(|one| &*one.name).collect::<Vec<_>>());
        let row = |one: &Listed| LessonRow {
            name: Rc::clone(&one.name),
            title: Rc::clone(&one.title),
            question: Rc::clone(&one.question),
            minutes: one.minutes,
            needs: one.needs.iter().map(title).collect(),
            progress: progress.of(&one.name),
            is_next: next == Some(&*one.name),
        };
        let rows = on_path().map(row).collect();
        LessonList::There { path, rows }
    }
}

fn is_on(path: LessonPath, name: &str) -> bool {
    match path {
        LessonPath::FiveMinutes => name == TOUR,
        LessonPath::OneLecture => LECTURE.contains(&name),
        LessonPath::Everything => true,
    }
}

impl Progress {
    /// Reads what an earlier visit has left; what cannot be read is no progress.
    pub(super) fn read(text: &str) -> Self {
        serde_json::from_str(text).unwrap_or_default()
    }

    /// The same as text.
    pub(super) fn write(&self) -> String {
        json::or_panic(json::compact(self))
    }

    fn of(&self, name: &str) -> LessonProgress {
        match self.0.get(name) {
            None => LessonProgress::New,
            Some(&TO_THE_END) => LessonProgress::Done,
            Some(&step) => LessonProgress::Begun(step),
        }
    }

    /// Returns the lesson after the furthest finished one, or, at the end of the path, the first unfinished one.
    fn next<'a>(&self, path: &[&'a str]) -> Option<&'a str> {
        let is_done = |name: &&str| self.of(name) == LessonProgress::Done;
        let furthest = path.iter().rposition(is_done).unwrap_or(0);
        path[furthest..].iter().chain(path).copied().find(|name| !is_done(name))
    }

    /// The learner has come to this step, from 1. True if they had not been as far.
    pub(super) fn reach(&mut self, name: &str, step: u32) -> bool {
        let furthest = self.0.get(name).copied();
        let is_further = furthest.is_none_or(|before| before != TO_THE_END && step > before);
        if is_further {
            self.0.insert(name.to_owned(), step);
        }
        is_further
    }

    /// The learner has come to the end.
    pub(super) fn finish(&mut self, name: &str) {
        self.0.insert(name.to_owned(), TO_THE_END);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn catalog() -> Catalog {
        Catalog::read(Some(
            r#"[{"name": "tour", "title": "A tour", "question": "?", "minutes": 5},
                {"name": "siblings", "title": "Two carts", "question": "?", "minutes": 4, "needs": ["tour"]}]"#,
        ))
    }

    #[test]
    fn a_path_shows_its_lessons_with_titles_of_those_before() {
        let progress = Progress::default();
        let LessonList::There { rows, .. } = catalog().list(LessonPath::OneLecture, &progress)
        else {
            panic!("a list")
        };
        assert_eq!(rows.len(), 1);
        assert_eq!(rows[0].needs, [Rc::from("A tour")]);
        assert_eq!(catalog().after("tour").map(|one| &*one.name), Some("siblings"));
        assert!(catalog().after("siblings").is_none());
        let none = Catalog::read(Some("<html>")).list(LessonPath::Everything, &progress);
        assert!(matches!(none, LessonList::Failed(_)));
    }

    #[test]
    fn the_path_leads_forward_and_then_back_to_skipped_lessons() {
        let path = ["a", "b", "c"];
        let mut progress = Progress::default();
        assert_eq!(progress.next(&path), Some("a"));
        for (finished, next) in [("b", Some("c")), ("c", Some("a")), ("a", None)] {
            progress.finish(finished);
            assert_eq!(progress.next(&path), next);
        }
    }

    #[test]
    fn progress_never_goes_back() {
        let mut progress = Progress::read("nonsense");
        assert!(progress.reach("tour", 3));
        assert!(!progress.reach("tour", 2));
        assert_eq!(progress.of("tour"), LessonProgress::Begun(3));
        progress.finish("tour");
        assert!(!progress.reach("tour", 9));
        assert_eq!(Progress::read(&progress.write()).of("tour"), LessonProgress::Done);
    }
}
