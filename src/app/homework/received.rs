//! A hand-in that was opened as a link. It shows what was recorded, and no marks.

use crate::app::homework::state::Homework;
use crate::app::outbox::Outbox;
use crate::app::{Keep, Listed, Request, Tone};
use crate::homework::inbox::Submission;
use crate::homework::work::{Answers, Attempt, HandIn};
use crate::link::TeachingPage as Page;
use crate::text::page::homework as words;

pub(crate) struct HandInReceipt<'a> {
    pub title: &'a str,
    pub student: &'a str,
    /// One pair for each part of the assignment: its title, and what the hand-in holds for it.
    pub parts: Vec<(String, String)>,
}

impl<'a> HandInReceipt<'a> {
    pub(super) fn of(HandIn { assignment, work }: &'a HandIn, listed: &[Listed]) -> Self {
        let given =
            |answers: Option<&Answers>| answers.map_or(0, |it| it.values().flatten().count());
        let lessons = assignment.lessons.iter().map(|set| {
            let built_in =
                listed.iter().find(|it| *it.name == set.key).map_or(&*set.key, |it| &it.title);
            let done = work.lessons.get(&set.key);
            let has_solution = done.is_some_and(|it| matches!(it.puzzle, Some(Attempt::Moves(_))));
            (
                set.own.as_deref().unwrap_or(built_in).to_owned(),
                words::recorded(given(done.map(|it| &it.answers)), has_solution),
            )
        });
        let practice = assignment.practice().map(|(kind, _)| {
            (
                words::practice_title(kind),
                words::recorded(given(work.practice.get(kind.name())), false),
            )
        });
        Self {
            title: words::title(&assignment.title),
            student: &work.student,
            parts: lessons.chain(practice).collect(),
        }
    }
}

/// Returns the link in `text` if that is a hand-in's file. A damaged one gives a link without a code.
pub(in crate::app) fn hand_in_link(text: &str) -> Option<String> {
    let bare = Page::HandIn.link("");
    if !text.contains(&format!("#{bare}=")) || text.trim_start().starts_with('{') {
        return None;
    }
    Some(Submission::hand_in(text).map_or(bare, |it| it.link()))
}

impl Homework {
    pub(in crate::app) fn mark_received(&mut self) {
        if let Some(hand_in) = &self.received {
            self.marking.add_link(&hand_in.link());
        }
    }

    /// Takes the hand-in's answers as the student's own. Returns true if its assignment is now the open one.
    pub(in crate::app) fn continue_received(&mut self, outbox: &mut Outbox) -> bool {
        let Some(hand_in) = &self.received else { return false };
        self.binder.adopt(hand_in);
        if hand_in.assignment.lessons.iter().all(|lesson| lesson.own.is_none()) {
            self.assignment = hand_in.assignment.clone();
        }
        if self.assignment.id() == hand_in.assignment.id() {
            return true;
        }
        // Only the assignment's link holds a teacher's own lessons.
        outbox.requests.push(Request::Keep(Keep::Homework));
        outbox.notify(Tone::Warning, words::NEEDS_ASSIGNMENT);
        false
    }
}
