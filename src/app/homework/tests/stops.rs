//! The teacher's lines as rows of Steps, and as the stops of a lecture.

use super::Browser;
use crate::app::lectures::state::DemoState;
use crate::app::story::{LineEdit, RowEdit, StoryMsg, TextMsg};
use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, FileMsg, LessonMsg, Msg, SpeakerNotes, Tab, TeachMsg, TimeMsg,
};
use crate::depiction::StageView;
use crate::link;
use crate::sim::story::Direction;

const STORY: &str = "3 nodes, N = 3, W = 2, R = 2, strict
Alice puts old via A # SECRET comment
Say: All have it.
Kill C
Ask: Is it saved?
Answer: whether Alice's put is saved
Note: SECRET note
Alice puts new via A
View: quorum
Ask: What does Bob read?
Answer: what Bob reads
Bob gets via B
Say: The end.";

impl Browser {
    pub(super) fn with_story(text: &str) -> Self {
        let mut teacher = Self::at("preset=dynamo");
        teacher.send(FileMsg::OpenFile(text.into()));
        teacher
    }

    fn text(&mut self) -> String {
        self.send(TextMsg::Open);
        let text = self.model.run().outline().text_panel().unwrap().text.to_string();
        self.send(TextMsg::Close);
        text
    }

    /// Returns how many steps stand above each of the teacher's lines, and the answers.
    fn lines(&self) -> (Vec<usize>, Vec<String>) {
        let lines = self.model.run().outline().step_list().lines;
        (
            lines.iter().map(|it| it.after).collect(),
            lines.iter().filter_map(|it| it.result.clone()).collect(),
        )
    }

    fn step(&self, at: usize) -> crate::sim::story::StepId {
        self.model.run().outline().step_list().rows[at].id
    }

    /// Presses the clicker's Next, and waits for what it plays.
    pub(super) fn next(&mut self) -> String {
        self.send(TimeMsg::Cue);
        if self.model.is_moving() {
            self.send(TimeMsg::Cue);
        }
        self.headline()
    }

    pub(super) fn headline(&self) -> String {
        self.model.demo_panel().unwrap().question.as_deref().unwrap_or_default().to_owned()
    }
}

fn lecture_of(stories: &[&str]) -> Browser {
    let mut teacher = Browser::at("teach");
    for story in stories {
        teacher.send(LessonMsg::ShowTab(Tab::Sandbox));
        teacher.send(FileMsg::OpenFile((*story).into()));
        teacher.send(TeachMsg::AddShown);
    }
    teacher
}

#[test]
fn lines_follow_their_steps_and_answers_follow_an_edit() {
    let mut teacher = Browser::with_story(STORY);
    let before = teacher.lines();
    assert_eq!(before, (vec![1, 2, 2, 2, 3, 3, 3, 4], vec!["saved".to_owned(), "new".to_owned()]));
    teacher.send(StoryMsg::AddAfter(teacher.step(1)));
    teacher.send(ClusterMsg::Crash(1));
    teacher.send(TimeMsg::JumpToEnd);
    assert_eq!(teacher.lines().0, [1, 3, 3, 3, 4, 4, 4, 5]);
    assert_ne!(teacher.lines().1[0], "saved");
    assert!(teacher.text().contains("Kill B\nAsk: Is it saved?"), "{}", teacher.text());
    teacher.send(StoryMsg::Edit(teacher.step(2), RowEdit::Remove));
    assert_eq!(teacher.lines(), before);
    teacher.send(ClusterMsg::SetSloppy(true).into_setup());
    assert_eq!(Browser::at(&teacher.model.snapshot().text()).lines(), before);
    assert_eq!(Browser::at(&teacher.model.link()).lines(), before);
}

impl ClusterMsg {
    fn into_setup(self) -> Msg {
        Msg::from(self).for_setup()
    }
}

#[test]
fn a_line_is_typed_moved_and_removed_and_undo_brings_it_back() {
    let mut teacher = Browser::with_story(STORY);
    teacher.send(StoryMsg::EditLine(0, LineEdit::Type("All; # have it".to_owned())));
    teacher.send(StoryMsg::EditLine(1, LineEdit::Move(Direction::Earlier)));
    assert_eq!(teacher.lines().0, [1, 1, 1, 1, 3, 3, 3, 4]);
    teacher.send(StoryMsg::Edit(teacher.step(1), RowEdit::Move(Direction::Earlier)));
    assert_eq!(teacher.lines().0, [1, 2, 2, 2, 3, 3, 3, 4]);
    assert_eq!(teacher.text(), STORY.replace("All have it.", "\"All; # have it\"") + "\n");
    teacher.send(StoryMsg::EditLine(1, LineEdit::Remove));
    assert!(!teacher.text().contains("SECRET note") && teacher.text().contains("SECRET comment"));
    teacher.send(BranchMsg::Undo);
    assert_eq!(teacher.lines().0.len(), 8);
}

#[test]
fn a_question_is_typed_line_by_line_or_chosen_from_the_menu() {
    let mut teacher = Browser::at("preset=dynamo");
    for line in ["Alice puts 1 via A", "Ask: Well?", "Answer: what Bob reads", "Bob gets"] {
        teacher.send(TextMsg::TypeSteps(line.into()));
        teacher.send(TextMsg::AddSteps);
        teacher.send(TimeMsg::JumpToEnd);
    }
    assert_eq!(teacher.lines(), (vec![1, 1], vec!["1".to_owned()]));
    teacher.send(Msg::Client(0, ClientMsg::Get));
    teacher.send(TimeMsg::JumpToEnd);
    let form = teacher.model.run().outline().ask_form();
    assert!(form.place == 2 && form.offers.len() > 10, "{form:?}");
    for offer in form.offers {
        teacher.send(StoryMsg::PlaceQuestion(2));
        teacher.send(StoryMsg::Ask(offer.ask, Some(offer.answer)));
        assert_eq!(teacher.lines().1.last(), Some(&offer.result));
        teacher.send(BranchMsg::Undo);
    }
}

#[test]
fn a_clicker_goes_through_every_stop_and_answer_and_back() {
    let mut hall = lecture_of(&[STORY]).hall();
    let mut seen = vec![hall.headline()];
    while hall.model.demo_panel().unwrap().state != DemoState::Over {
        let before = (hall.headline(), hall.model.history().done().len());
        seen.push(hall.next());
        let back = Browser::at(&hall.model.run().cues().earlier_stop().unwrap().link());
        assert_eq!((back.headline(), back.model.history().done().len()), before);
        let mut reloaded = Browser::at(&hall.address);
        reloaded.send(FileMsg::ReturnTo(hall.model.place()));
        assert_eq!(reloaded.headline(), hall.headline());
    }
    assert_eq!(
        seen,
        [
            "All have it.",
            "",
            "Is it saved?",
            "Answer: saved",
            "What does Bob read?",
            "Answer: new",
            "The end."
        ]
    );
    assert_eq!(hall.model.page_view(), StageView::Quorum);
}

#[test]
fn every_stop_is_one_link_away_and_hides_what_follows() {
    let hall = lecture_of(&["5 nodes\nSay: This is the ring.", STORY]).hall();
    assert_eq!(hall.headline(), "This is the ring.");
    let slot = hall.model.demo_panel().unwrap().slot;
    let contents = slot.contents.as_ref().unwrap();
    assert_eq!(contents.parts[1].1.len(), 4);
    let headlines = ["All have it.", "Is it saved?", "What does Bob read?", "The end."];
    for (stop, words) in headlines.into_iter().enumerate() {
        assert_eq!(Browser::at(&contents.link(1, Some(stop))).headline(), words);
    }
    assert_eq!(contents.parts[1].1[..3], headlines[..3]);
    assert_ne!(contents.parts[1].1[3], headlines[3], "it could answer the question above it");
    let mut hall = Browser::at(&contents.link(1, Some(1)));
    assert_eq!(SpeakerNotes::of(&hall.model).unwrap().note.as_deref(), Some("SECRET note"));
    let list = hall.model.run().outline().step_list();
    assert!(list.lines.is_empty() && list.rows[2..].iter().all(|it| it.result.is_none()));
    assert!(!format!("{:?}", hall.model.depiction().stage).contains("\"new\""));
    assert!(!hall.text().contains("SECRET") && !hall.text().contains("The end"));
}

#[test]
fn a_what_if_replays_to_its_question_and_changes_its_answer() {
    let link = lecture_of(&[STORY])
        .hall()
        .model
        .demo_panel()
        .unwrap()
        .slot
        .contents
        .as_ref()
        .unwrap()
        .link(0, Some(1));
    let changes = [ClusterMsg::SetQuorum { n: 3, r: 2, w: 3 }, ClusterMsg::Crash(1)];
    for (change, has_answered) in
        changes.into_iter().flat_map(|it| [(it.clone(), false), (it, true)])
    {
        let mut hall = Browser::at(&link);
        if has_answered {
            assert_eq!(hall.next(), "Answer: saved");
        }
        let is_rule = matches!(change, ClusterMsg::SetQuorum { .. });
        hall.send(change);
        if hall.model.demo_panel().unwrap().state == DemoState::Changed {
            hall.send(TimeMsg::Cue);
        }
        assert!(hall.headline().ends_with("Is it saved?"));
        assert_eq!(hall.headline().contains("W\u{a0}=\u{a0}3"), is_rule, "{}", hall.headline());
        assert_eq!(hall.next(), "Answer: not acknowledged");
    }
}

#[test]
fn students_get_no_notes_or_comments() {
    let mut teacher = lecture_of(&[STORY]);
    let plan = teacher.model.desk.lecture().unwrap().clone();
    assert!(plan.text().contains("SECRET note") && plan.text().contains("SECRET comment"));
    assert!(!plan.for_students().text().contains("SECRET"));
    assert_eq!(Browser::at(&plan.for_students().link().unwrap()).headline(), "All have it.");
    for model in [teacher.hall().model, Browser::with_story(STORY).model] {
        let link::Opens::Run(file) = link::read(&model.shortest_link()).unwrap().opens else {
            panic!("no run")
        };
        assert!(file.contains("Is it saved?") && !file.contains("SECRET"));
    }
}

#[test]
fn an_answer_is_shown_before_the_steps_that_cannot_change_it() {
    let story = "3 nodes, W = 3, R = 1, strict
Kill C
Ask: Saved?
Answer: whether Alice's put is saved
Alice puts 1 via A
Restart C
Bob puts 2 via B";
    let mut hall = lecture_of(&[story]).hall();
    assert_eq!(hall.next(), "Answer: not acknowledged");
    assert_eq!(
        hall.model.history().done().iter().filter(|it| it.command.request().is_some()).count(),
        1
    );
}

#[test]
fn a_question_hides_the_number_or_the_order_that_it_asks_for() {
    let story = "3 nodes, W = 2, R = 2
Ask: Smallest?
Answer: the smallest R
Alice puts 1 via A
Ask: Clock?
Answer: the clock of 2
Bob puts 2 via B
Ask: Order?
Answer: how 1 and 2 compare";
    let mut hall = lecture_of(&[story]).hall();
    assert_eq!(hall.model.run().offer().counts, [true, false, true]);
    assert!(hall.model.run().offer().hides_overlap);
    assert_eq!(hall.next(), "Answer: 2");
    assert!(!hall.model.run().offer().hides_overlap);
    assert_eq!(hall.model.run().offer().counts, [true; 3]);
    let rest =
        Vec::from_iter((0..5).map(|_| (hall.next(), hall.model.run().cues().hides_verdict())));
    assert_eq!(rest[2], ("Answer: B:1".to_owned(), true), "{rest:?}");
    assert_eq!(rest[4], ("Answer: 1 and 2 are concurrent".to_owned(), false));
}

#[test]
fn the_menu_of_answers_is_the_same_while_a_request_still_plays() {
    let mut teacher = Browser::at("preset=dynamo");
    teacher.send(ClusterMsg::Crash(2));
    teacher.send(Msg::Client(0, ClientMsg::Put));
    let early = teacher.model.run().outline().ask_form().offers;
    teacher.send(TimeMsg::JumpToEnd);
    assert_eq!(early, teacher.model.run().outline().ask_form().offers);
}

#[test]
fn an_answer_of_no_known_form_is_refused_as_it_is_typed() {
    let mut teacher = Browser::with_story("Alice puts 1\nAsk: How many?");
    teacher.send(TextMsg::TypeSteps("Answer: 2".into()));
    teacher.send(TextMsg::AddSteps);
    assert!(teacher.model.run().outline().typed_steps().error.is_some());
    assert_eq!(teacher.lines().0.len(), 1);
}

const EXAM: &str = "3 nodes, strict
Alice puts old via A
Ask: What does B hold?
Answer: what B holds # first
Alice puts new via A
Ask: Is it saved?
Answer: whether Alice's put is saved";

#[test]
fn one_press_picks_either_reading_in_the_list_or_in_the_text() {
    for (choice, answer) in ["old", "new"].into_iter().enumerate() {
        let mut teacher = Browser::with_story(EXAM);
        teacher.send(TimeMsg::JumpToEnd);
        assert_eq!(teacher.lines().1, ["saved"]);
        let rewrites = teacher.model.run().outline().step_list().lines[1].rewrites.clone();
        teacher.send(StoryMsg::EditLine(1, LineEdit::Type(rewrites[choice].words.clone())));
        teacher.send(TimeMsg::JumpToEnd);
        assert_eq!(teacher.lines().1, [answer, "saved"]);

        let mut teacher = Browser::with_story(EXAM);
        teacher.send(TextMsg::Open);
        let (_, text) = teacher.model.run().outline().text_panel().unwrap().rewrites.remove(choice);
        assert!(text.contains("# first"), "{text}");
        teacher.send(TextMsg::Type(text));
        teacher.send(TextMsg::Close);
        let mut teacher = Browser::at(&teacher.model.snapshot().text());
        teacher.send(TimeMsg::JumpToEnd);
        assert_eq!(teacher.lines().1, [answer, "saved"]);
    }
}

#[test]
fn a_question_from_the_form_leaves_no_other_with_two_readings() {
    let mut teacher = Browser::with_story(EXAM.rsplit_once("\nAsk").unwrap().0);
    teacher.send(TimeMsg::JumpToEnd);
    teacher.send(StoryMsg::PlaceQuestion(2));
    teacher.send(StoryMsg::Ask("Why?".to_owned(), None));
    teacher.send(TimeMsg::JumpToEnd);
    assert_eq!(teacher.lines().1, ["new"]);
}

#[test]
fn a_run_that_was_stored_without_its_text_keeps_its_answers() {
    let file = crate::load::story(EXAM).json(crate::load::TypedWords::Dropped);
    let mut teacher = Browser::with_story(&file.replace(",\"edition\":2", ""));
    teacher.send(TimeMsg::JumpToEnd);
    assert_eq!(teacher.lines().1, ["new", "saved"]);
}
