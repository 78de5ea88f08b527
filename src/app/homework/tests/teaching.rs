//! Builds lectures through the model.

use super::Browser;
use crate::app::lectures::plan::PartEdit;
use crate::app::lectures::state::DemoState;
use crate::app::{ClientMsg, FileMsg, LessonMsg, Msg, Tab, TeachMsg, TimeMsg, Tone};

use crate::app::story::StoryMsg;
use crate::link;

impl Browser {
    fn act(&mut self, actions: impl IntoIterator<Item = Msg>) {
        self.send(LessonMsg::ShowTab(Tab::Sandbox));
        for action in actions {
            self.send(action);
            self.send(TimeMsg::JumpToEnd);
        }
    }

    pub(super) fn with_a_run() -> Self {
        let mut teacher = Self::at("preset=cassandra&nodes=5&n=3&r=1&w=2");
        teacher.act([
            Msg::Client(0, ClientMsg::Put),
            Msg::Client(1, ClientMsg::Put),
            Msg::Client(0, ClientMsg::Get),
        ]);
        teacher
    }

    pub(super) fn hall(&mut self) -> Self {
        Self::at(&self.model.desk.lecture().unwrap().link().unwrap())
    }
}

#[test]
fn an_own_run_plays_cue_by_cue_as_it_was_recorded() {
    let mut teacher = Browser::with_a_run();
    let recorded = teacher.model.history().fingerprint_when_over();
    teacher.send(StoryMsg::PlaceQuestion(0));
    teacher.send(StoryMsg::Ask("Well?".to_owned(), None));
    teacher.send(TeachMsg::AddShown);
    teacher.send(TeachMsg::AddLesson { name: "ring".into(), title: String::new() });
    teacher.send(TeachMsg::EditPart(0, PartEdit::SwapWithNext));
    let mut hall = Browser::at(&teacher.model.desk.lecture().unwrap().link().unwrap());
    while hall.model.is_in_lesson() {
        hall.send(LessonMsg::Onward);
    }
    hall.reload();
    for (done, onward) in
        [TimeMsg::Frame(100_000), TimeMsg::Tick, TimeMsg::Cue].into_iter().enumerate()
    {
        assert_eq!(
            (hall.model.history().done().len(), hall.model.run().cues().demo_question().is_some()),
            (done, done == 0)
        );
        hall.send(TimeMsg::Cue);
        while hall.model.is_moving() {
            hall.send(onward);
        }
        let back = Browser::at(&hall.model.run().cues().earlier_stop().unwrap().link());
        assert_eq!(back.model.history().done().len(), done);
    }
    assert_eq!(
        (hall.model.demo_panel().unwrap().state, hall.model.history().fingerprint()),
        (DemoState::Over, recorded)
    );
}

#[test]
fn two_tabs_and_a_removal_lose_nothing() {
    let [mut one, mut other] = [(); 2].map(|()| Browser::at("teach"));
    one.send(TeachMsg::AddDemo("quorum".into()));
    other.drafts.clone_from(&one.drafts);
    other.send(TeachMsg::AddDemo("join".into()));
    other.send(TeachMsg::Edit("lecture".into()));
    one.drafts = other.drafts;
    one.send(TeachMsg::TypeTitle("Mine".into()));
    assert_eq!(
        (one.model.desk().drafts.len(), one.model.desk.lecture().unwrap().parts.len()),
        (2, 2)
    );
    let stored = one.drafts.clone();
    for removal in [TeachMsg::RemovePart(0), TeachMsg::Remove(1)] {
        one.send(removal);
        assert_ne!(one.drafts, stored);
        one.send(TeachMsg::Restore);
        assert_eq!(one.drafts, stored);
    }
}

#[test]
fn a_bad_lecture_gets_an_error_and_keeps_the_run() {
    let of = |parts: &str| {
        format!("lecture={}", link::pack(&format!(r#"{{"version": 1, "lecture": [{parts}]}}"#)))
    };
    let part = r#"{"plays": {"scene": "quorum"}}"#;
    let mut teacher = Browser::with_a_run();
    let before = teacher.model.saved_run();
    let bad_parts = [
        "",
        "7",
        r#"{"plays": {"run": 7}}"#,
        &part.replace("quorum", "qu"),
        &[part; 65].join(","),
        &" ".repeat(1 << 20),
    ];
    for link in
        bad_parts.map(of).into_iter().chain([of(part)[..30].to_owned(), of(part) + "&part=2"])
    {
        teacher.send(FileMsg::OpenText(link.clone()));
        assert!(teacher.model.notices().iter().any(|it| it.tone == Tone::Error), "{link}");
        assert_eq!(teacher.model.saved_run(), before);
    }
}

#[test]
fn a_run_that_is_added_during_a_request_ends_with_its_reply() {
    let mut teacher = Browser::with_a_run();
    teacher.send(Msg::Client(1, ClientMsg::Get));
    teacher.send(TimeMsg::StepBack);
    let before = teacher.model.saved_run();
    teacher.send(TeachMsg::AddShown);
    assert_eq!(teacher.model.saved_run(), before);
    let hall = Browser::at(&teacher.model.desk.lecture().unwrap().link().unwrap());
    assert_eq!(hall.model.history().commands().len(), 4);
    assert!(hall.model.history().edge_world().clients().iter().all(|it| it.pending.is_empty()));
}

#[test]
fn an_own_run_opens_where_the_teacher_placed_its_question() {
    let mut teacher = Browser::with_a_run();
    teacher.send(TeachMsg::AddShown);
    assert_eq!(teacher.hall().model.history().done().len(), 1, "the first put is over");
    for (place, done) in [(0, 0), (2, 2), (99, 3)] {
        let mut teacher = Browser::with_a_run();
        teacher.send(StoryMsg::PlaceQuestion(place));
        teacher.send(StoryMsg::Ask("Well?".to_owned(), None));
        teacher.send(TeachMsg::AddShown);
        teacher.reload();
        let hall = teacher.hall();
        assert_eq!(hall.model.history().done().len(), done);
        assert!(hall.model.run().cues().demo_question().is_some());
    }
}

#[test]
fn the_class_sees_no_default_title() {
    let mut teacher = Browser::with_a_run();
    teacher.send(TeachMsg::AddShown);
    let default = crate::text::page::teach::own_run(&["Alice's put".to_owned()]);
    for (title, shown) in
        [(default.as_str(), "Part 1 of 1"), ("", "Part 1 of 1"), ("Mine", "1. Mine")]
    {
        teacher.send(TeachMsg::EditPart(0, PartEdit::Title(title.to_owned())));
        let hall = teacher.hall();
        assert_eq!(hall.model.demo_panel().unwrap().slot.title, shown);
    }
}
