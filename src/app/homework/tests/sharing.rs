//! Several people in one browser, and work that comes back after a reload or from a file.

use super::{Browser, HomeworkMsg, HomeworkView, OWN, Submission, Task, marks, own_lesson, read};
use crate::app::{FileMsg, LessonMsg, StepsMsg};
use crate::depiction::LessonPart;
use crate::text::page::homework::hand_in_file;

impl Browser {
    /// Opens `link` in a new tab of the same browser.
    fn new_tab(&self, link: &str) -> Self {
        let (stored, answers) = (self.stored.clone(), self.answers.clone());
        let mut tab = Self { stored, answers, tab: self.tab + 100, ..Self::at("lessons") };
        tab.address = link.to_owned();
        tab.reload();
        tab
    }

    /// Returns the student who is working in the tab, and the one who is offered.
    fn names(&self) -> (&str, Option<&str>) {
        let Some(HomeworkView::Checklist(list)) = self.model.homework() else { panic!("no list") };
        (list.student, list.last_student)
    }

    fn predictions(&self) -> u32 {
        let LessonPart::Ends(end) = self.part() else { panic!("not the end") };
        end.predictions
    }

    fn csv(&mut self) -> String {
        while !self.model.homework.marking.is_done() {
            self.send(HomeworkMsg::Work);
        }
        self.model.homework.marking.csv()
    }
}

#[test]
fn a_new_tab_only_offers_the_last_student_and_a_reload_keeps_its_own() {
    let assignment = own_lesson(OWN);
    let mut eve = Browser::student(&assignment, "Eve");
    let mut fay = eve.new_tab(&eve.address);
    assert_eq!(fay.names(), ("", Some("Eve")));
    fay.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
    assert!(!fay.model.is_in_lesson());
    fay.send(HomeworkMsg::SetStudent("Fay".into()));
    fay.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
    fay.answer("2");

    eve.stored.clone_from(&fay.stored);
    eve.reload();
    eve.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
    assert_eq!(eve.model.task_status().expect("a task").student, "Eve");
    eve.answer("1");
    fay.stored.clone_from(&eve.stored);
    assert_eq!(marks(&assignment, &[&eve.hand_in(), &fay.hand_in()]), [[1], [0]]);
    eve.send(HomeworkMsg::ForgetStudent);
    assert_eq!(eve.names(), ("", Some("Eve")));
}

#[test]
fn a_lessons_answers_reach_another_tab_only_when_claimed() {
    const END: &str = "lesson=any-node&step=8";
    let mut eve = Browser::at("lesson=any-node&step=3");
    eve.answer("6");
    eve.send(FileMsg::OpenText("lesson=any-node&step=4".into()));
    eve.answer("");
    let mut fay = eve.new_tab(END);
    assert_eq!(fay.predictions(), 0);
    fay.send(FileMsg::OpenText("lesson=any-node&step=3".into()));
    fay.answer("8");
    assert!(fay.model.earlier_attempts().is_empty());

    let mut back = fay.new_tab(END);
    let offered = back.model.earlier_attempts();
    assert_eq!(Vec::from_iter(offered.iter().map(|it| it.answers)), [1, 2]);
    back.send(LessonMsg::Steps(StepsMsg::Claim(offered[1].id)));
    assert_eq!(back.predictions(), 2);
    fay.answers.clone_from(&back.answers);
    for (mut tab, predictions) in [(back, 2), (fay, 1)] {
        tab.address = END.to_owned();
        tab.reload();
        assert_eq!(tab.predictions(), predictions);
    }
}

#[test]
fn a_fresh_start_in_the_same_tab_neither_takes_nor_erases_answers() {
    let mut tab = Browser::at("lesson=any-node&step=3");
    tab.answer("6");
    tab.send(FileMsg::OpenText("lesson=any-node&step=4".into()));
    tab.answer("");
    tab.send(FileMsg::OpenText("lesson=any-node".into()));
    while !matches!(tab.part(), LessonPart::Asks(_)) {
        tab.send(LessonMsg::Onward);
    }
    tab.answer("");
    let offered = tab.new_tab("lesson=any-node&step=8").model.earlier_attempts();
    assert_eq!(Vec::from_iter(offered.iter().map(|it| it.answers)), [1, 2]);
}

#[test]
fn a_hand_ins_file_opens_whatever_address_it_has() {
    let mut student =
        Browser::student(&super::set([HomeworkMsg::ToggleLesson("ring".into())]), "Ann");
    student.work_through(Task::Lesson(0));
    let link = student.hand_in();
    for address in ["", "https://example.org/", "file:///C:/Users/ann/page.html"] {
        // A title may look like the start of a link or of a story.
        for title in ["Week 3", "Lessons", "3 nodes"] {
            let file = hand_in_file(title, "Ann", &format!("{address}#{link}"));
            let mut other = Browser::at("workbench");
            other.send(FileMsg::OpenFile(file.as_bytes()[..file.len() - 40].into()));
            assert!(other.model.outbox.notices.has_error());
            other.send(FileMsg::OpenFile(file.into()));
            other.send(HomeworkMsg::ContinueReceived);
            assert_eq!(other.hand_in(), link);
        }
    }
}

#[test]
fn the_marking_page_comes_back_whole_after_a_reload() {
    let mut teacher = Browser::at("marks");
    for file in ["homework/hand-ins/right.txt", "homework/hand-ins/mixed.txt", "receipts.json"] {
        let text = read(&format!("tests/released/0.3.0/{file}"));
        teacher.send(HomeworkMsg::AddFiles(Submission::read(file, text.as_bytes())));
    }
    teacher.send(HomeworkMsg::AddFiles(Submission::read("note.txt", b"Sorry, I was ill.")));
    teacher.send(HomeworkMsg::SetGradebook("class.csv".into(), b"Name,Week 3\nBo Li,\n".into()));
    teacher.send(HomeworkMsg::ChooseColumn(Some(1)));
    let csv = teacher.csv();
    let files = Vec::from_iter(teacher.model.homework.marking.submissions().cloned());
    teacher.send(HomeworkMsg::OpenRow(Some(1)));
    teacher.reload();
    let homework = &teacher.model.homework;
    assert_eq!(Vec::from_iter(homework.marking.submissions().cloned()), files);
    assert_eq!(homework.marking.opened, Some(1));
    assert_eq!(homework.grading.as_ref().and_then(|it| it.column), Some(1));
    assert_eq!(teacher.csv(), csv);
    teacher.send(HomeworkMsg::ClearFiles);
    assert_eq!(teacher.marking, "");
    assert!(teacher.model.homework.grading.is_none());
}

#[test]
fn a_lesson_whose_puzzle_was_shown_does_not_end_as_done() {
    let mut browser = Browser::at("lesson=ring&step=7");
    while !matches!(browser.part(), LessonPart::Ends(_)) {
        browser.send(LessonMsg::Onward);
    }
    let card = &browser.model.lesson().expect("a lesson").card;
    assert!(
        card.say.as_ref().is_some_and(|it| it.contains(crate::text::page::lesson::PUZZLE_LEFT)),
        "{card:?}"
    );
}
