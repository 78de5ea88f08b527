//! Sets a teacher's stories as problems, and does, prints and marks them.

use super::{Browser, HomeworkMsg, HomeworkView, Submission, Task, TeachingPage, read};
use crate::app::homework::problem::ProblemStage;
use crate::app::{BranchMsg, ClusterMsg, FileMsg, LessonMsg, Request, Tab, TeachMsg, update};
use crate::homework::Assignment;
use crate::homework::problem::StoryProblem;
use crate::lesson::Answer;
use crate::link;
use crate::question::Blank;
use crate::sim::random::{Stream, StreamPurpose};

const RING: &str = "Title: Who stores k?
5 nodes, N = 3, W = 2, R = 2, sloppy
A at 10, B at 80, C at 150, D at 200, E at 290
k at 160
Ask: Which nodes store k?
Answer: the replicas of k
Say: Now E fails, as SAID.
Kill E
Ask: Is it saved?
Answer: whether Alice's put is saved
Note: SECRET note
Ask: Who stands in?
Answer: who holds a hint for E
Alice puts k = 1 via D # SECRET comment";

const STALE: &str = "Title: Five replicas
Caption: SECRET caption
5 nodes, N = 5, W = 2, R = 3, strict
x starts as 0
Ask: What is the smallest safe R?
Answer: the smallest R
Alice puts 1 via A
Drop the writes to C, D and E
Ask: What does Bob read?
Answer: what Bob reads
Bob gets via E
Drop the reads to A and B";

const VECTORS: &str = "3 nodes, N = 3, W = 1, R = 3, strict
Alice puts milk via A
Bob gets via B
Split: A, Alice | B, C, Bob
Ask: Which vector does Bob's cart get?
Answer: the clock of Bob's put
Ask: How do the carts compare?
Answer: how Alice's put and Bob's put compare
Alice adds eggs via A
Bob adds jam via B
Heal
Alice gets via C
Ask: Which vector does the merge get?
Answer: the clock of Alice's merge
Alice merges via C";

/// The answers that a textbook gives, in a hand-in's notation.
const RIGHT: [&str; 3] = [
    r#"[{"nodes": ["A", "D", "E"]}, {"is": true}, {"nodes": ["B"]}]"#,
    r#"[{"number": 4}, {"values": ["0"]}]"#,
    r#"[{"clock": {"A": 1, "B": 1}}, {"relation": "concurrent"}, {"clock": {"A": 2, "B": 1, "C": 1}}]"#,
];

/// Returns the code of an assignment with these stories.
fn set(stories: &[&str]) -> String {
    let mut teacher = Browser::at("homework");
    stories.iter().for_each(|it| teacher.send(HomeworkMsg::AddOwnLesson((*it).into())));
    assert_eq!(teacher.model.notices(), []);
    teacher.address.strip_prefix("homework=").unwrap().to_owned()
}

impl Browser {
    fn blank(&self) -> Option<Blank> {
        let Some(HomeworkView::Problem(page)) = self.model.homework() else { panic!("no problem") };
        if let ProblemStage::Asks { blank, .. } = page.stage { Some(blank.clone()) } else { None }
    }

    fn statement(&self) -> String {
        let Some(HomeworkView::Problem(page)) = self.model.homework() else { panic!("no problem") };
        let ProblemStage::Asks { words, blank, .. } = page.stage else { panic!("no question") };
        let blank = if matches!(blank, Blank::Choice(_)) { None } else { Some(blank) };
        format!("{} {:?} {:?} {words} {blank:?}", page.title, page.setup, page.given)
    }
}

/// Returns each hand-in's marks, or `None` if it wasn't marked.
fn marks(code: &str, hand_ins: &[String]) -> Vec<Option<usize>> {
    let mut teacher = Browser::at(&TeachingPage::Marks.link(code));
    let files = hand_ins.iter().enumerate().flat_map(|(at, it)| {
        Submission::read(&format!("{at:02}.txt"), format!("#{it}").as_bytes())
    });
    teacher.send(HomeworkMsg::AddFiles(files.collect()));
    (0..hand_ins.len() + 3).for_each(|_| teacher.send(HomeworkMsg::Work));
    let Some(HomeworkView::Marks(marking, _)) = teacher.model.homework() else {
        panic!("no marks")
    };
    let total = |parts: &[Option<super::super::MarkedPart>]| {
        parts.iter().flatten().map(|it| it.marks()).reduce(|one, other| one + other)
    };
    marking.rows.iter().map(|it| total(&it.parts)).collect()
}

fn wrong(blank: Blank, right: &Answer) -> Answer {
    match blank {
        Blank::Choice(all) => {
            assert!(all.iter().any(|it| it.answer == *right));
            all.into_iter().map(|it| it.answer).find(|it| it != right).unwrap()
        }
        Blank::Nodes(all) => Answer::Nodes(all.into_iter().collect()),
        Blank::Clock(all) => Answer::Clock(all.into_iter().map(|it| (it, 9)).collect()),
        Blank::Number => Answer::Number(99),
    }
}

#[test]
fn each_mark_in_a_seeded_class_equals_its_right_answers_also_after_rewording() {
    let (code, mut dice) = (set(&[RING, STALE, VECTORS]), Stream::new(7, StreamPurpose::Practice));
    let (mut hand_ins, mut counts) = (Vec::new(), Vec::new());
    for number in 0..12 {
        let (mut student, mut count) = (Browser::student(&code, &format!("Student {number}")), 0);
        for (at, answers) in RIGHT.iter().enumerate() {
            student.send(HomeworkMsg::OpenTask(Task::Lesson(at)));
            for (right, question) in
                serde_json::from_str::<Vec<Answer>>(answers).unwrap().into_iter().zip(1..)
            {
                let said = match if number == 0 { 0 } else { dice.below(4) } {
                    0 => Some(right.clone()),
                    1 => Some(wrong(student.blank().unwrap(), &right)),
                    2 => None,
                    _ => break,
                };
                count += usize::from(said.as_ref() == Some(&right));
                student.send(HomeworkMsg::Answer(question, said));
                student.send(HomeworkMsg::Answer(question, Some(right)));
            }
        }
        hand_ins.push(student.hand_in());
        counts.push(Some(count));
    }
    assert_eq!((counts[0], marks(&code, &hand_ins)), (Some(8), counts.clone()));
    let reworded = [RING, STALE, VECTORS].map(|it| {
        it.replace("SECRET", "Other").replace("SAID", "again").replace("Five replicas", "Five")
    });
    let reworded = set(&reworded.each_ref().map(String::as_str));
    assert_eq!(marks(&reworded, &hand_ins), counts);
    assert_eq!(Assignment::read(&reworded).unwrap().id(), Assignment::read(&code).unwrap().id());
    assert_eq!(
        marks(&set(&[RING, &STALE.replace("W = 2", "W = 1"), VECTORS]), &hand_ins[..1]),
        [None]
    );
}

#[test]
fn an_assignment_holds_no_notes_and_a_lesson_keeps_its_key_without_them() {
    assert!(!link::unpack(&set(&[RING, STALE])).unwrap().contains("SECRET"));
    let lesson = read("lessons/quorum.json");
    let assignment = Assignment::read(&set(&[&lesson])).unwrap();
    assert!(
        lesson.contains("\"note\"")
            && !assignment.lessons[0].text.as_ref().unwrap().contains("\"note\"")
    );
    assert_eq!(assignment.lessons[0].key, crate::homework::assignment::own_key(&lesson));
}

fn worksheet(story: &str) -> Vec<super::PaperQuestion> {
    let mut printer = Browser::at(&TeachingPage::Print.link(&set(&[story])));
    printer.send(HomeworkMsg::Work);
    let Some(HomeworkView::Print(_, paper)) = printer.model.homework() else { panic!("no paper") };
    paper.parts[0].versions[0].clone()
}

#[test]
fn another_answer_changes_neither_the_unanswered_page_nor_the_worksheet() {
    for (story, measure, other) in [
        (RING, "who holds a hint for E", "who holds 1"),
        (STALE, "what Bob reads", "what A holds"),
        (VECTORS, "the clock of Bob's put", "the clock of Alice's put after the next steps"),
    ] {
        let seen = |story: &str| {
            let (mut student, mut pages) = (Browser::student(&set(&[story]), "Fay"), Vec::new());
            student.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
            while student.blank().is_some() {
                pages.push(student.statement());
                student.send(HomeworkMsg::Answer(pages.len(), None));
            }
            let paper = worksheet(story);
            let answers = Vec::from_iter(paper.iter().map(|it| it.answer.clone()));
            (
                pages,
                Vec::from_iter(
                    paper
                        .into_iter()
                        .map(|it| (it.setup, it.given, it.story, it.asks, it.picture, it.blank)),
                ),
                answers,
            )
        };
        let (own, changed) = (seen(story), seen(&story.replace(measure, other)));
        assert_eq!((&own.0, &own.1), (&changed.0, &changed.1));
        assert_ne!(own.2, changed.2);
    }
    let printed = format!("{:?}", [worksheet(RING), worksheet(STALE)]);
    assert!(!printed.contains("SAID"), "{printed}");
    assert!(printed.contains("R = 3"), "Bob's get needs it: {printed}");
}

#[test]
fn a_storys_link_opens_as_a_problem_and_its_run_only_after_the_last_answer() {
    let mut teacher = Browser::with_story(STALE);
    let shared = update(&mut teacher.model, TeachMsg::ShareProblem).pop();
    let Some(Request::ShowProblem(own, key)) = shared else { panic!("no link") };
    assert_eq!(Vec::from_iter(key.iter().map(|it| &it.answer)), ["4", "0"]);
    for link in
        [own, format!("problem=1&story={STALE}"), format!("{}&problem=1", teacher.model.link())]
    {
        let mut student = Browser::at(&link);
        student.reload();
        for number in 1..=2 {
            student.send(HomeworkMsg::WatchRun);
            assert_eq!(student.statement().contains("R = 3"), number == 2);
            student.send(HomeworkMsg::Answer(number, Some(Answer::Number(4))));
        }
        student.send(HomeworkMsg::WatchRun);
        assert!(
            student.model.homework().is_none()
                && student.model.document().title() == "Five replicas"
        );
    }
    teacher.send(TeachMsg::UseInHomework);
    let assignment = Assignment::read(teacher.address.strip_prefix("homework=").unwrap()).unwrap();
    assert_eq!(assignment.lessons[0].key, StoryProblem::read(STALE).unwrap().key());
}

#[test]
fn the_next_student_finds_no_answered_problem_in_the_workbench() {
    let code = set(&[STALE, RING]);
    let changes = [HomeworkMsg::SetStudent(String::new()), HomeworkMsg::ForgetStudent];
    for (change, problems) in changes.iter().flat_map(|it| [(it, 1), (it, 2)]) {
        let mut tab = Browser::with_story("Title: My own\nKill B");
        tab.send(FileMsg::OpenText(TeachingPage::Assignment.link(&code)));
        tab.send(HomeworkMsg::SetStudent("Eve".into()));
        for at in 0..problems {
            tab.send(HomeworkMsg::OpenTask(Task::Lesson(at)));
            (1..=3).for_each(|number| tab.send(HomeworkMsg::Answer(number, None)));
            let mut requests = update(&mut tab.model, HomeworkMsg::WatchRun);
            requests.extend(update(&mut tab.model, ClusterMsg::Crash(1)));
            assert!(tab.model.saved_run().contains("Ask"));
            assert!(!requests.iter().any(|it| matches!(it, Request::Remember(_))));
            tab.send(LessonMsg::ShowTab(Tab::Lessons));
            tab.send(HomeworkMsg::CloseProblem);
        }
        tab.send(change.clone());
        tab.send(HomeworkMsg::SetStudent("Fay".into()));
        tab.send(LessonMsg::ShowTab(Tab::Sandbox));
        assert_eq!(tab.model.document().title(), "My own");
        for _ in 0..4 {
            tab.send(BranchMsg::Undo);
            assert!(!tab.model.saved_run().contains("Ask"));
        }
    }
}

#[test]
fn a_stored_draft_of_a_lesson_is_saved_with_all_its_texts_and_goes_into_homework() {
    for file in ["0.4.0/lecture/drafts.json", "0.8.0/teaching/drafts.json"] {
        let stored: serde_json::Value =
            serde_json::from_str(&read(&format!("tests/released/{file}"))).unwrap();
        let mut model = crate::app::Model::new();
        model.recall_drafts(stored["stored"].as_str().unwrap().to_owned());
        let draft =
            stored["drafts"].as_array().unwrap().iter().find(|it| it["kind"] == "lesson").unwrap();
        let requests =
            update(&mut model, TeachMsg::SaveLesson(draft["id"].as_u64().unwrap() as u32));
        let Some(Request::SaveFile { text, .. }) = requests.first() else { panic!("no file") };
        for name in ["title", "about", "say", "because", "after", "note"] {
            for typed in draft["fields"][format!("recording-{name}")].as_array().unwrap() {
                assert!(text.contains(typed.as_str().unwrap()), "{typed}");
            }
        }
        assert!(!set(&[text]).is_empty());
    }
}

#[test]
fn steps_that_prepare_the_next_question_are_no_part_of_this_one() {
    use crate::homework::problem::StoryProblem;
    let statement_lengths = |between: &str| {
        let story = format!(
            "Nodes: A, B, C, E\nA at 10\nB at 30\nC at 50\nE at 70\nk at 40\nAsk: Where?\nAnswer: the replicas of k after the next steps\n{between}\n\
             Ask: Saved?\nAnswer: whether Alice's put is saved\nAlice puts k = 1 via C\nKill A"
        );
        let problem = StoryProblem::read(&story).unwrap();
        [0, 1].map(|at| problem.given_on_screen(Some(at)).len())
    };
    assert_eq!(statement_lengths("Kill E"), [0, 2]);
    assert_eq!(statement_lengths("Add D at 55\nKill E"), [1, 3]);
}
