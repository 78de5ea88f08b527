//! Tests editing the runs in a lecture.

use super::Browser;
use crate::app::lectures::plan::{LecturePlan, PartEdit, Source};
use crate::app::story::{RowEdit, StoryMsg, TextMsg};
use crate::app::{ClusterMsg, FileMsg, LessonMsg, Tab, TeachMsg, TimeMsg, Tone};

/// Returns a teacher's browser with a lecture of three parts: a run, a built-in demo, and the same run again.
fn with_a_lecture() -> Browser {
    let mut teacher = Browser::with_a_run();
    teacher.send(TeachMsg::AddShown);
    teacher.send(TeachMsg::AddDemo("quorum".to_owned()));
    teacher.send(LessonMsg::ShowTab(Tab::Sandbox));
    teacher.send(TeachMsg::AddShown);
    teacher.send(TeachMsg::EditPart(2, PartEdit::Title("mine".to_owned())));
    teacher
}

fn plan(teacher: &mut Browser) -> LecturePlan {
    teacher.model.desk.lecture().unwrap().clone()
}

fn file(plan: &LecturePlan, at: usize) -> &str {
    let Source::Run(file) = &plan.parts[at].plays else { panic!("no run") };
    file.get()
}

#[test]
fn a_part_keeps_its_texts_and_its_place_through_an_edit_and_a_reload() {
    let mut teacher = with_a_lecture();
    let before = plan(&mut teacher);
    teacher.send(TeachMsg::EditSteps(2));
    assert_eq!(teacher.model.document().edited_part().as_deref(), Some("mine"));
    let first = teacher.model.run().outline().step_list().rows[0].id;
    teacher.send(StoryMsg::Edit(first, RowEdit::TypeValue("figs".to_owned())));
    teacher.send(StoryMsg::AddAfter(first));
    teacher.send(ClusterMsg::Crash(4));
    assert!(!teacher.model.saved_run().contains("mine"), "a link doesn't lead to the draft");

    let (run, drafts) = (teacher.model.snapshot().text(), teacher.model.desk.write());
    let mut teacher = Browser::at(&run);
    teacher.model.recall_drafts(drafts);
    teacher.send(TeachMsg::SaveToPart);
    let after = plan(&mut teacher);
    let part = &after.parts[2];
    assert_eq!((&*part.title, part.stops()), ("mine", before.parts[2].stops()));
    assert_eq!((after.parts.len(), file(&after, 0)), (3, file(&before, 0)));
    assert!(file(&after, 2).contains("figs") && teacher.model.document().edited_part().is_none());

    teacher.send(TeachMsg::EditSteps(2));
    assert!(
        teacher.model.document().story().story.steps()[0].cart_change().is_none(),
        "the value is still typed"
    );
}

#[test]
fn a_part_keeps_the_lines_below_a_typo() {
    let text = "Alice puts 1 # first\nAlice putts 2\nBob gets";
    let mut teacher = with_a_lecture();
    teacher.send(TeachMsg::EditSteps(2));
    for msg in [TextMsg::Open, TextMsg::Type(text.into()), TextMsg::Close] {
        teacher.send(msg);
    }
    teacher.send(TeachMsg::SaveToPart);
    assert!(teacher.model.notices().iter().any(|it| it.text.contains("Alice putts 2")));
    teacher.send(TeachMsg::EditSteps(2));
    teacher.send(TextMsg::Open);
    assert_eq!(*teacher.model.run().outline().text_panel().unwrap().text, *text);
}

#[test]
fn a_part_takes_a_title_that_is_typed_in_its_story() {
    let mut teacher = with_a_lecture();
    teacher.send(TeachMsg::EditSteps(2));
    for msg in [TextMsg::Open, TextMsg::Type("Title: Figs\nAlice puts 1".into()), TextMsg::Close] {
        teacher.send(msg);
    }
    teacher.send(TeachMsg::SaveToPart);
    assert_eq!(plan(&mut teacher).parts[2].title, "Figs");

    teacher.send(TeachMsg::EditPart(2, PartEdit::Title("Nuts".to_owned())));
    teacher.send(TeachMsg::EditSteps(2));
    teacher.send(TeachMsg::SaveToPart);
    assert_eq!(plan(&mut teacher).parts[2].title, "Nuts");
}

#[test]
fn an_unchanged_part_plays_the_same() {
    let mut teacher = with_a_lecture();
    let played = |teacher: &mut Browser| teacher.hall().model.history().fingerprint();
    let before = played(&mut teacher);
    teacher.send(TeachMsg::EditSteps(0));
    teacher.send(TeachMsg::SaveToPart);
    assert_eq!(played(&mut teacher), before);
}

#[test]
fn a_run_whose_part_is_gone_becomes_a_new_one() {
    let mut teacher = with_a_lecture();
    teacher.send(TeachMsg::EditSteps(2));
    teacher.send(TeachMsg::RemovePart(2));
    teacher.send(TeachMsg::SaveToPart);
    assert_eq!(plan(&mut teacher).parts[2].title, "mine");
    assert!(teacher.model.notices().iter().any(|it| it.tone == Tone::Warning));
}

#[test]
fn a_change_in_class_says_that_it_is_not_saved() {
    let link = with_a_lecture().model.desk.lecture().unwrap().link().unwrap();
    let mut hall = Browser::at(&link);
    let says_so = |hall: &Browser| !hall.model.demo_panel().unwrap().remarks.is_empty();
    hall.send(TimeMsg::JumpToEnd);
    assert!(!says_so(&hall));
    let first = hall.model.run().outline().step_list().rows[0].id;
    hall.send(StoryMsg::Edit(first, RowEdit::Remove));
    assert!(says_so(&hall));
    hall.send(FileMsg::StartOver);
    assert!(says_so(&hall));
}

#[test]
fn runs_with_the_same_ends_get_different_titles() {
    let mut teacher = Browser::with_a_run();
    teacher.send(TeachMsg::AddShown);
    teacher.send(LessonMsg::ShowTab(Tab::Sandbox));
    teacher.send(TeachMsg::AddShown);
    teacher.send(LessonMsg::ShowTab(Tab::Sandbox));
    let first = teacher.model.run().outline().step_list().rows[0].id;
    teacher.send(StoryMsg::Edit(first, RowEdit::TypeValue("figs".to_owned())));
    teacher.send(TeachMsg::AddShown);
    let titles = Vec::from_iter(plan(&mut teacher).parts.into_iter().map(|it| it.title));
    assert!(titles[0] != titles[1] && titles[2].contains("figs"), "{titles:?}");
    assert!(titles.iter().all(|it| crate::text::page::teach::is_default_title(it)));
}

#[test]
fn a_removal_is_undone_where_the_part_was() {
    let mut teacher = with_a_lecture();
    for at in 0..3 {
        teacher.send(TeachMsg::RemovePart(at));
        assert_eq!(teacher.model.desk.removed_part(), Some(at));
        teacher.send(TeachMsg::Restore);
        assert_eq!((teacher.model.desk.removed_part(), plan(&mut teacher).parts.len()), (None, 3));
    }
}

#[test]
fn a_run_that_an_earlier_release_was_editing_is_saved_to_its_part() {
    let stored: serde_json::Value =
        serde_json::from_str(&super::read("tests/released/0.8.0/teaching/drafts.json")).unwrap();
    let mut teacher = Browser::at(stored["edited_part"].as_str().unwrap());
    teacher.drafts = stored["stored"].as_str().unwrap().to_owned();
    teacher.send(TeachMsg::SaveToPart);
    let plan = plan(&mut teacher);
    assert_eq!(
        (plan.parts.len(), plan.parts[0].stops()),
        (2, vec!["What will <b>Alice</b> read?".to_owned()])
    );
    assert!(file(&plan, 0).contains("Let them vote."));
}
