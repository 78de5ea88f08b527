//! The progress bar and a lesson's end, in the course and in homework.

use super::{Browser, HomeworkMsg, Task};
use crate::app::{LessonMsg, StepsMsg, Tab};
use crate::depiction::LessonPart;

impl Browser {
    /// Picks a step (1-based) from the progress bar, and returns the step that is then open.
    fn revisit(&mut self, step: usize) -> u32 {
        self.send(LessonMsg::Steps(StepsMsg::Revisit(step - 1)));
        self.model.lesson().expect("a lesson").card.step
    }
}

#[test]
fn each_core_lesson_leads_to_the_next_even_after_a_break() {
    let course = "one-leader ring any-node quorum stale-read clock-skew vector-clocks siblings hinted-handoff";
    for (name, next) in course.split(' ').zip(course.split(' ').skip(1)) {
        let left = Browser::at(&format!("lesson={name}&step=99"));
        let mut browser = Browser::at(&left.model.unfinished_lesson().expect(name));
        assert!(
            matches!(browser.part(), LessonPart::Ends(end) if end.next_problem.is_some()),
            "{name}"
        );
        browser.send(LessonMsg::Onward);
        assert_eq!(browser.address, crate::link::to_lesson(next, 1));
        browser.send(LessonMsg::ShowTab(Tab::Lessons));
        assert_eq!(browser.model.unfinished_lesson().as_deref(), Some(crate::link::LESSONS));
        browser.send(LessonMsg::ShowTab(Tab::Sandbox));
        assert_eq!(browser.model.unfinished_lesson(), None);
    }
}

#[test]
fn the_bar_leads_to_seen_steps_and_keeps_earlier_answers() {
    let mut browser = Browser::at("lesson=any-node&step=3");
    browser.answer("6");
    assert_eq!([4, 1, 3].map(|step| browser.revisit(step)), [3, 1, 3]);
    browser.revisit(1);
    browser.reload();
    browser.send(LessonMsg::RecallProgress(r#"{"any-node":0}"#.into()));
    assert_eq!([9, 7, 4].map(|step| browser.revisit(step)), [1, 7, 4]);
    browser.answer("");
    browser.revisit(8);
    browser.reload();
    assert!(matches!(browser.part(), LessonPart::Ends(end) if end.predictions == 2));
}

#[test]
fn in_homework_the_bar_neither_looks_ahead_nor_changes_an_answer() {
    let assignment = crate::link::pack(r#"{"lessons": [{"key": "any-node"}]}"#);
    let mut browser = Browser::at(&format!("assignment={assignment}"));
    browser.send(HomeworkMsg::SetStudent("Ada".into()));
    browser.send(LessonMsg::RecallProgress(r#"{"any-node":0}"#.into()));
    browser.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
    assert_eq!(browser.revisit(3), 1);
    while browser.model.lesson().expect("a lesson").card.step < 3 {
        browser.send(LessonMsg::Onward);
    }
    assert!(!browser.answer("8"));
    let stored = browser.stored.clone();
    assert_eq!([1, 3].map(|step| browser.revisit(step)), [1, 3]);
    assert!(browser.answer("6"));
    assert_eq!(browser.stored, stored);
}

#[test]
fn why_is_offered_only_where_it_explains_the_answer() {
    for (name, step, has_why) in
        [("any-node", 2, true), ("any-node", 3, false), ("regions", 5, true), ("regions", 6, false)]
    {
        let mut browser = Browser::at(&format!("lesson={name}&step={step}"));
        browser.reveal();
        assert!(
            matches!(browser.part(), LessonPart::Reveals(it) if it.has_why == has_why),
            "{name} {step}"
        );
    }
}
