//! Lessons: the catalog, the learner's progress, and the steps of the open lesson. A lesson has a run of its own, and
//! `model/lessons.rs` switches between that and the workbench's.

mod card;
pub(super) mod catalog;
mod focus;
mod hand_in;
mod hold;
mod judge;
mod light;
mod mode;
mod offer;
mod pace;
mod pad;
mod panels;
mod part;
mod perform;
mod puzzle;
pub(super) mod state;
pub(super) mod step;

pub use catalog::Listed;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use state::kept::EarlierAttempt;
pub use state::offer::Offer;

use super::{LessonMsg, Request};
use crate::app::mode::Mode;
use crate::app::open_run::OpenRun;
use crate::homework::library::LoadFailure;
use crate::lesson::Lesson;
use catalog::Catalog;
use state::open::{OpenLesson, Part};
use state::{LessonFile, Lessons};
use std::rc::Rc;

impl Lessons {
    pub(super) fn fetch_list(&mut self, requests: &mut Vec<Request>) {
        if !matches!(self.catalog, Catalog::Coming | Catalog::There(_)) {
            self.catalog = Catalog::Coming;
            requests.push(Request::Fetch(LessonFile::List));
        }
    }

    /// Returns true if the lesson that was being fetched has arrived, but this build of the page can't read it.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(super) fn needs_reload(&self) -> bool {
        let awaited = self.current.awaited.as_ref();
        awaited.is_some_and(|it| it.failure == Some(LoadFailure::Unreadable))
    }

    /// Lists the attempts from other tabs that the learner may claim. A class mustn't see its teacher's rehearsal.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(super) fn earlier_attempts(&self, mode: &Mode) -> Vec<EarlierAttempt> {
        match mode.lesson() {
            Some(open) if self.current.slot.is_none() => self.kept.offered(open),
            _ => Vec::new(),
        }
    }

    /// Returns the link to the lecture's next or previous part, if `msg` goes past the lesson's end or start.
    pub(super) fn neighbor_link(&self, open: &OpenLesson, msg: &LessonMsg) -> Option<String> {
        let slot = self.current.slot.as_ref()?;
        match msg {
            LessonMsg::Onward if matches!(open.part(), Part::End) => slot.next.clone(),
            LessonMsg::Back if open.at == 0 && !open.is_over() => slot.previous.clone(),
            _ => None,
        }
    }
}

/// Returns the quorum mode (strict or sloppy) to show next to a lesson's R and W, or `None` if the lesson shows none.
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) fn lesson_mode(run: &OpenRun) -> Option<crate::dynamo::policy::QuorumMode> {
    let Offer { counts: [_, has_r, has_w], knows_mode, .. } = run.mode.offer();
    let mode = run.system().mode?;
    if knows_mode && (has_r || has_w) { Some(mode) } else { None }
}

/// Lists the rules that the lesson has switched off. The quorum mode is left out if `lesson_mode` returns it, because
/// the page then shows it next to R and W.
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) fn rules_switched_off(run: &OpenRun) -> Vec<crate::dynamo::policy::Knob> {
    let open = run.mode.lesson().filter(|open| open.exercise.is_none());
    let policy = &run.document.world().cluster().policy;
    let mut rules = open.map(|open| open.lesson.switched_off(policy)).unwrap_or_default();
    if lesson_mode(run).is_some() {
        rules.retain(|it| *it != crate::dynamo::policy::Knob::QuorumMode);
    }
    rules
}

/// Plays the lesson until it uses a key, and returns that key.
fn first_key(lesson: &Lesson) -> Option<Rc<str>> {
    let mut stand = lesson.begin(0);
    let mut scripts = lesson.steps().iter().enumerate().flat_map(|(at, step)| {
        // The first step's setup has already run.
        step.setup.iter().filter(move |_| at > 0).chain(step.script())
    });
    loop {
        if let Some((key, _)) = stand.history.world().names().keys().next() {
            return Some(Rc::clone(key));
        }
        stand.play(lesson, scripts.next()?);
    }
}

#[cfg(test)]
mod tests {
    use crate::app::homework::HomeworkView;
    use crate::app::{FileMsg, LessonFile, LessonMsg, Model, update};

    #[test]
    fn only_a_lesson_that_does_not_parse_offers_a_reload() {
        let assignment = crate::link::pack(r#"{"lessons": [{"key": "quorum"}]}"#);
        let list = include_str!("../../www/lessons.json");
        for link in ["lesson=quorum".to_owned(), format!("assignment={assignment}")] {
            for text in [None, Some(r#"{"version": 1, "newer": 1}"#)] {
                let (mut model, file) = (Model::new(), LessonFile::Lesson("quorum".into()));
                update(&mut model, FileMsg::OpenText(link.clone()));
                update(&mut model, LessonMsg::Fetched(LessonFile::List, Some(list.into())));
                update(&mut model, LessonMsg::Fetched(file, text.map(str::to_owned)));
                let in_homework = matches!(model.homework(), Some(HomeworkView::NeedsReload(_)));
                assert_eq!(model.needs_reload() || in_homework, text.is_some(), "{link}");
            }
        }
    }
}
