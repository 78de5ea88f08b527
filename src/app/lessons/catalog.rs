//! The lesson catalog and the learner's progress.

use crate::depiction::{LessonList, LessonProgress, LessonRow};
use crate::scenario::json;
use crate::text::page::lesson as words;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

/// An entry in `www/lessons.json`, which lists the lessons in course order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listed {
    /// The file name without `.json`.
    pub name: Rc<str>,
    pub title: Rc<str>,
    /// The question the lesson answers.
    pub question: Rc<str>,
    pub minutes: u32,
    /// The names of prerequisite lessons.
    #[serde(default)]
    pub needs: Vec<Rc<str>>,
    /// Whether links number this lesson by adding a letter to the previous lesson's number, as in `3a`. This applies only
    /// if the hosting site supplies its own list of lessons.
    #[serde(default)]
    pub is_inserted: bool,
    /// The title of the chapter that begins with this lesson. The chapter lasts until a later lesson begins another.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub chapter: Option<Rc<str>>,
    /// The name of the lesson that solves the problem that this lesson shows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    cure: Option<Rc<str>>,
    /// The text on the lesson's last screen that introduces the next lesson's problem.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    next_problem: Option<Rc<str>>,
    /// The lesson's closing sentence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    point: Option<Rc<str>>,
    /// The exam terms that the lesson teaches.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) terms: Vec<Rc<str>>,
}

/// The numbers that the lesson list used to show, each with its lesson's name. Links still use them, so this table
/// never changes.
const RELEASED_NUMBERS: [(&str, &str); 21] = [
    ("1", "tour"),
    ("2", "one-leader"),
    ("3", "ring"),
    ("3a", "modulo"),
    ("3b", "virtual-nodes"),
    ("4", "any-node"),
    ("5", "quorum"),
    ("6", "stale-read"),
    ("7", "write-all"),
    ("8", "hinted-handoff"),
    ("9", "clock-skew"),
    ("10", "vector-clocks"),
    ("11", "siblings"),
    ("12", "stale-rate"),
    ("13", "cap"),
    ("14", "strong-consistency"),
    ("15", "repair"),
    ("16", "merkle"),
    ("17", "deleted-item"),
    ("18", "gossip"),
    ("19", "regions"),
];

/// Pairs each lesson with the number that old links use for it. If a host supplies its own list, the lessons are
/// numbered in that list's order.
fn numbered(lessons: &[Listed]) -> impl Iterator<Item = (&Listed, String)> {
    let is_built_in =
        RELEASED_NUMBERS.iter().all(|(_, name)| lessons.iter().any(|one| *one.name == **name));
    lessons.iter().scan((0_u32, 'a'..='z'), move |(number, letters), one| {
        if is_built_in {
            let released = RELEASED_NUMBERS.iter().find(|(_, name)| *one.name == **name);
            return Some((one, released.map_or("", |(number, _)| number).to_owned()));
        }
        if !one.is_inserted {
            *number += 1;
            *letters = 'a'..='z';
        }
        let mut text = number.to_string();
        text.extend(letters.take(usize::from(one.is_inserted)));
        Some((one, text))
    })
}

/// The names of the core course's lessons. The page offers them as the selection that fits one lecture.
const CORE_COURSE: [&str; 8] = [
    "one-leader",
    "ring",
    "any-node",
    "quorum",
    "stale-read",
    "clock-skew",
    "vector-clocks",
    "siblings",
];

/// The list of lessons, and its loading state.
#[derive(Clone, Debug, Default)]
pub(in crate::app) enum Catalog {
    #[default]
    Unasked,
    Coming,
    Failed,
    There(Vec<Listed>),
}

/// The furthest step reached in each lesson, by lesson name. 0 means finished.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(in crate::app) struct Progress(BTreeMap<String, u32>);

const TO_THE_END: u32 = 0;

impl Catalog {
    /// Parses the fetched catalog. `None` means the fetch failed.
    pub(in crate::app) fn read(text: Option<&str>) -> Self {
        text.and_then(|text| serde_json::from_str(text).ok()).map_or(Self::Failed, Self::There)
    }

    /// Resolves `name` from a link to a lesson's real name. `name` may be a name in any letter case, or a lesson's number.
    /// If no lesson matches, the error suggests the closest name. Returns `None` until the list has loaded.
    pub(in crate::app) fn meant(&self, name: &str) -> Option<Result<Rc<str>, String>> {
        let Self::There(listed) = self else { return None };
        let is_meant = |(one, number): &(&Listed, String)| {
            one.name.eq_ignore_ascii_case(name)
                || !number.is_empty()
                    && number.eq_ignore_ascii_case(name.trim_start_matches(['+', '0']))
        };
        let found = numbered(listed).find(is_meant).map(|(one, _)| Rc::clone(&one.name));
        let names: Vec<&str> = listed.iter().map(|one| &*one.name).collect();
        let closest = || crate::scenario::did_you_mean(name, &names);
        Some(found.ok_or_else(|| crate::text::link::unknown_lesson(name, &closest())))
    }

    pub(super) fn after(&self, name: &str) -> Option<&Listed> {
        let Self::There(listed) = self else { return None };
        let place = listed.iter().position(|one| *one.name == *name)?;
        listed.get(place + 1)
    }

    /// Returns the name and title of the lesson that solves the problem shown in the lesson `name`.
    pub(super) fn cure_for(&self, name: &str) -> Option<(Rc<str>, Rc<str>)> {
        let Self::There(listed) = self else { return None };
        let cure = listed.iter().find(|one| *one.name == *name)?.cure.as_ref()?;
        self.titled(cure)
    }

    pub(super) fn problem_after(&self, name: &str) -> Option<Rc<str>> {
        let Self::There(listed) = self else { return None };
        listed.iter().find(|one| *one.name == *name)?.next_problem.clone()
    }

    /// Returns a listed lesson's name and title.
    pub(super) fn titled(&self, name: &str) -> Option<(Rc<str>, Rc<str>)> {
        let Self::There(listed) = self else { return None };
        let one = listed.iter().find(|one| *one.name == *name)?;
        Some((Rc::clone(&one.name), Rc::clone(&one.title)))
    }

    /// Builds the list for display.
    pub(in crate::app) fn list(&self, progress: &Progress) -> LessonList {
        let listed = match self {
            Self::Unasked | Self::Coming => return LessonList::Coming,
            Self::Failed => return LessonList::Failed(words::LIST_FAILED.into()),
            Self::There(listed) => listed,
        };
        let title = |name: &Rc<str>| {
            let needed = listed.iter().find(|one| one.name == *name);
            needed.map_or_else(|| Rc::clone(name), |one| Rc::clone(&one.title))
        };
        let next = progress.next(&listed.iter().map(|one| &*one.name).collect::<Vec<_>>());
        let row = |(one, number): (&Listed, String)| LessonRow {
            number: number.into(),
            name: Rc::clone(&one.name),
            title: Rc::clone(&one.title),
            question: Rc::clone(&one.question),
            minutes: one.minutes,
            point: one.point.clone().filter(|_| progress.of(&one.name) == LessonProgress::Done),
            terms: one.terms.clone(),
            is_core: CORE_COURSE.contains(&&*one.name),
            needs: one.needs.iter().map(title).collect(),
            progress: progress.of(&one.name),
            is_next: next == Some(&*one.name),
            chapter: one.chapter.clone(),
        };
        let rows = numbered(listed).map(row).collect();
        LessonList::There { rows }
    }
}

/// Merges two stored progress records.
#[cfg(target_arch = "wasm32")]
pub(crate) fn merged_progress(one: &str, other: &str) -> String {
    let mut progress = Progress::read(one);
    progress.merge(Progress::read(other));
    progress.write()
}

impl Progress {
    /// Parses stored progress, treating invalid text as no progress.
    pub(in crate::app) fn read(text: &str) -> Self {
        serde_json::from_str(text).unwrap_or_default()
    }

    pub(super) fn write(&self) -> String {
        json::or_panic(json::compact(self))
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub(in crate::app) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn of(&self, name: &str) -> LessonProgress {
        match self.0.get(name) {
            None => LessonProgress::New,
            Some(&TO_THE_END) => LessonProgress::Done,
            Some(&step) => LessonProgress::Begun(step),
        }
    }

    /// Returns the lesson to take next: the one after the furthest finished lesson in `path`. If the last lesson is
    /// finished, returns the first unfinished one.
    fn next<'a>(&self, path: &[&'a str]) -> Option<&'a str> {
        let is_done = |name: &&str| self.of(name) == LessonProgress::Done;
        let furthest = path.iter().rposition(is_done).unwrap_or(0);
        path[furthest..].iter().chain(path).copied().find(|name| !is_done(name))
    }

    /// Records reaching a step (1-based). Returns true if it is the furthest so far.
    pub(super) fn reach(&mut self, name: &str, step: u32) -> bool {
        let furthest = self.0.get(name).copied();
        let is_further = furthest.is_none_or(|before| before != TO_THE_END && step > before);
        if is_further {
            self.0.insert(name.to_owned(), step);
        }
        is_further
    }

    /// Adds the progress that another tab or frame has stored.
    pub(in crate::app) fn merge(&mut self, other: Self) {
        for (name, step) in other.0 {
            match step {
                TO_THE_END => self.finish(&name),
                _ => drop(self.reach(&name, step)),
            }
        }
    }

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
    fn the_list_has_prerequisite_titles() {
        let progress = Progress::default();
        let LessonList::There { rows, .. } = catalog().list(&progress) else { panic!("a list") };
        assert_eq!(rows.len(), 2);
        assert_eq!(rows[1].needs, [Rc::from("A tour")]);
        assert_eq!(catalog().after("tour").map(|one| &*one.name), Some("siblings"));
        assert!(catalog().after("siblings").is_none());
        let none = Catalog::read(Some("<html>")).list(&progress);
        assert!(matches!(none, LessonList::Failed(_)));
    }

    #[test]
    fn only_a_finished_card_shows_its_lessons_point() {
        let catalog = Catalog::read(Some(include_str!("../../../www/lessons.json")));
        let rows = |progress: &Progress| match catalog.list(progress) {
            LessonList::There { rows, .. } => rows,
            other => panic!("{other:?}"),
        };
        let mut progress = Progress::default();
        for row in rows(&progress).iter() {
            assert_eq!(row.point, None);
            progress.finish(&row.name);
        }
        for row in rows(&progress).iter() {
            let text = std::fs::read_to_string(format!("lessons/{}.json", row.name)).unwrap();
            let file: serde_json::Value = serde_json::from_str(&text).unwrap();
            assert_eq!(row.point.as_deref(), file["lesson"]["point"].as_str(), "www/lessons.json");
        }
    }

    #[test]
    fn chapters_are_optional_and_change_no_number() {
        let rows = |catalog: &Catalog| match catalog.list(&Progress::default()) {
            LessonList::There { rows, .. } => rows,
            other => panic!("{other:?}"),
        };
        let plain = rows(&catalog());
        assert!(plain.iter().all(|row| row.chapter.is_none()));
        let Catalog::There(mut listed) = catalog() else { panic!("a catalog") };
        listed[1].chapter = Some("Conflicts".into());
        let grouped = Catalog::read(serde_json::to_string(&listed).ok().as_deref());
        let second = LessonRow { chapter: Some("Conflicts".into()), ..plain[1].clone() };
        assert_eq!(*rows(&grouped), [plain[0].clone(), second]);
        assert_eq!(grouped.meant("2"), Some(Ok("siblings".into())));
    }

    #[test]
    fn released_numbers_keep_their_lessons_in_any_order() {
        let built_in = Catalog::read(Some(include_str!("../../../www/lessons.json")));
        let Catalog::There(mut listed) = built_in else { panic!("a catalog") };
        listed.push(Listed { name: "new".into(), ..listed[0].clone() });
        listed.reverse();
        let catalog = Catalog::There(listed);
        for (number, name) in RELEASED_NUMBERS {
            assert_eq!(catalog.meant(number), Some(Ok(name.into())));
        }
        for number in ["0", "20"] {
            assert!(matches!(catalog.meant(number), Some(Err(_))), "{number}");
        }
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
    fn merging_keeps_the_furthest_step_of_each_lesson() {
        let mut progress = Progress::read(r#"{"a":3,"b":0,"c":2,"d":1}"#);
        progress.merge(Progress::read(r#"{"a":2,"b":4,"c":0,"e":5}"#));
        assert_eq!(progress.write(), r#"{"a":3,"b":0,"c":0,"d":1,"e":5}"#);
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
