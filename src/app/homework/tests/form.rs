//! The form that sets homework loses no problem, and new homework starts with only its own.

use super::{Browser, HomeworkMsg, HomeworkView};
use crate::app::homework::HomeworkForm;
use crate::app::teach::open_named;
use crate::app::{FileMsg, TeachMsg};
use crate::depiction::PracticeKind;

fn story(title: &str, nodes: u8) -> String {
    format!("Title: {title}\n{nodes} nodes, N = {nodes}\nAsk: Smallest?\nAnswer: the smallest R\n")
}

impl Browser {
    fn form(&self) -> HomeworkForm<'_> {
        let Some(HomeworkView::Set(form, _)) = self.model.homework() else { panic!("no form") };
        form
    }

    /// Returns the title of each of the teacher's own parts, and whether it's ticked.
    fn rows(&self) -> Vec<(&str, bool)> {
        let HomeworkForm { assignment, own, .. } = self.form();
        let is_set = |key: &str| assignment.lessons.iter().any(|it| it.key == key);
        own.into_iter().map(|it| (it.own.as_deref().unwrap(), is_set(&it.key))).collect()
    }

    fn tick_row(&mut self, at: usize) {
        self.send(HomeworkMsg::ToggleLesson(self.form().own[at].key.clone()));
    }

    fn set_notes(&mut self, title: &str, stories: &[String]) {
        let blocks = Vec::from_iter(stories.iter().map(|it| format!("```story\n{it}```\n")));
        let text = format!("# {title}\n\n{}", blocks.join("\n"));
        self.send(open_named("notes.md".into(), text.into(), |it| FileMsg::OpenFile(it).into()));
        self.send(TeachMsg::NotesToHomework);
    }
}

#[test]
fn new_homework_has_only_its_own_problems_and_the_old_one_comes_back_whole() {
    let mut teacher = Browser::at("teach");
    teacher.set_notes("Four", &[story("One", 3), story("Two", 4), story("Three", 5)]);
    teacher.send(HomeworkMsg::ToggleLesson("ring".into()));
    teacher.send(HomeworkMsg::SetPractice(PracticeKind::Ring, 2));
    teacher.tick_row(1);
    let old = teacher.address.clone();
    assert!(teacher.form().earlier.is_empty());

    teacher.set_notes("Four", &[story("One", 3), story("Renamed", 6)]);
    assert_eq!(teacher.rows(), [("One", true), ("Renamed", true)]);
    teacher.address = "teach".into();
    teacher.reload();
    for _ in 0..2 {
        teacher.set_notes("Five", &[story("Other", 7)]);
    }
    teacher.reload();
    let HomeworkForm { assignment, earlier, .. } = teacher.form();
    assert_eq!((&*assignment.title, assignment.lessons.len()), ("Five", 1));
    assert_eq!((assignment.practice().count(), earlier.len()), (0, 2));

    teacher.send(HomeworkMsg::Reopen(earlier[1].0));
    assert_eq!(teacher.address, old);
    assert_eq!(teacher.rows(), [("One", true), ("Two", false), ("Three", true)]);
    assert_eq!(teacher.form().earlier[0].1.title, "Five");
}

#[test]
fn refused_notes_leave_the_form_as_it_is() {
    let mut teacher = Browser::at("teach");
    teacher.set_notes("Four", &[story("One", 3)]);
    teacher.set_notes("Five", &["Kill B\n".into()]);
    assert!(teacher.model.outbox.notices.has_error());
    teacher.send(FileMsg::OpenText("homework".into()));
    assert_eq!((teacher.rows(), teacher.form().earlier.len()), (vec![("One", true)], 0));
}

#[test]
fn problems_with_one_title_both_stay_and_the_same_problem_is_set_once() {
    let mut teacher = Browser::at("homework");
    for (title, nodes, rows, notices) in
        [("Exercise", 3, 1, 0), ("Exercise", 3, 1, 0), ("Exercise", 4, 2, 1), ("Again", 4, 2, 2)]
    {
        teacher.send(HomeworkMsg::AddOwnLesson(story(title, nodes).into()));
        assert_eq!(teacher.form().assignment.lessons.len(), rows);
        assert_eq!(teacher.model.notices().len(), notices);
    }
    assert_eq!(teacher.rows(), [("Exercise", true), ("Again", true)]);
}

#[test]
fn an_unticked_problem_keeps_its_row_and_its_place() {
    let mut teacher = Browser::at("homework");
    for (title, nodes) in [("One", 3), ("Two", 4)] {
        teacher.send(HomeworkMsg::AddOwnLesson(story(title, nodes).into()));
    }
    let link = teacher.address.clone();
    let mut teacher = Browser::at(&link);
    (0..2).for_each(|at| teacher.tick_row(at));
    teacher.reload();
    assert_eq!(teacher.rows(), [("One", false), ("Two", false)]);
    (0..2).rev().for_each(|at| teacher.tick_row(at));
    assert_eq!(teacher.address, link);
}
