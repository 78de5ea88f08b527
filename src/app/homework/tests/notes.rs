//! One file of course notes gives a lecture, figures and homework.

use super::{Browser, read};
use crate::app::lectures::state::DemoState;
use crate::app::teach::open_named;
use crate::app::{FileMsg, Request, TeachMsg, Tone, update};
use crate::homework::Assignment;
use crate::homework::problem::StoryProblem;

fn open(teacher: &mut Browser, name: &str, text: &str) {
    teacher.send(open_named(name.to_owned(), text.into(), |it| FileMsg::OpenFile(it).into()));
}

/// Returns every headline of the lecture, the zip of its figures, and the homework's answers.
fn uses(teacher: &mut Browser) -> (Vec<String>, Vec<u8>, Vec<String>) {
    let plan = teacher.model.desk.lecture().unwrap().clone();
    let mut headlines = Vec::new();
    for part in 1..=plan.parts.len() {
        let mut hall = Browser::at(&format!("{}&part={part}", plan.link().unwrap()));
        headlines.push(hall.headline());
        while hall.model.demo_panel().unwrap().state != DemoState::Over {
            headlines.push(hall.next());
        }
    }
    let requests = update(&mut teacher.model, TeachMsg::SaveFigures);
    let Some(Request::SaveBytes { bytes, .. }) = requests.into_iter().next() else {
        panic!("no zip")
    };
    teacher.send(TeachMsg::NotesToHomework);
    let assignment = Assignment::read(teacher.address.strip_prefix("homework=").unwrap()).unwrap();
    let problems =
        assignment.lessons.iter().map(|it| StoryProblem::read(it.text.as_ref().unwrap()).unwrap());
    (
        headlines,
        bytes,
        problems.flat_map(|it| it.questions).map(|it| it.solution.right.text).collect(),
    )
}

#[test]
fn one_changed_w_changes_the_lecture_the_figures_and_the_homework() {
    let (notes, mut teacher) = (read("examples/week4.md"), Browser::at("teach"));
    open(&mut teacher, "week4.md", &notes);
    let (before, stored) = (uses(&mut teacher), teacher.drafts.clone());
    assert!(before.2.len() >= 4);
    open(&mut teacher, "week4.md", &notes.replacen("W = 3", "W = 2", 1));
    assert!(teacher.model.desk().drafts.len() == 1 && teacher.model.desk.is_updated());
    let after = uses(&mut teacher);
    assert!(before.0 != after.0 && before.1 != after.1 && before.2 != after.2);
    assert_eq!(before.2.len(), after.2.len(), "the changed problem replaces the old one");
    teacher.send(TeachMsg::Restore);
    assert_eq!(teacher.drafts, stored);
    open(&mut teacher, "week5.md", "# Five\n\n```story\nKill B\n```\n");
    assert_eq!(teacher.model.desk().drafts.len(), 2);
}

#[test]
fn a_mistake_names_its_line_and_changes_no_lecture() {
    let mut teacher = Browser::at("teach");
    open(&mut teacher, "notes.md", "# One\n\n```story\nKill B\n```\n");
    let stored = teacher.drafts.clone();
    open(&mut teacher, "notes.md", "# One\n\n```story\nKill B\nAsk: ?\nAnswer: two\n```\n");
    assert!(
        teacher.model.notices().iter().any(|it| it.tone == Tone::Error && it.text.contains('6'))
    );
    assert_eq!(teacher.drafts, stored);
}
