//! What 0.9.0 stored of stories with a teacher's lines reopens with the same rows, text, answers and marks.
//!
//! That release made every fixture in `tests/released/0.9.0/teaching` from the `notes.md` there. Beside each file and
//! link, it recorded what the functions below saw.

use super::{Browser, HomeworkMsg, HomeworkView, Submission, Task, read};
use crate::app::homework::problem::ProblemStage;
use crate::app::lectures::state::DemoState;
use crate::app::story::TextMsg;
use crate::app::{FileMsg, SpeakerNotes, TeachMsg, TimeMsg};
use crate::homework::Assignment;
use crate::text::forms::Phrase;
use serde_json::{Value, json};

fn fixture(name: &str) -> String {
    read(&format!("tests/released/0.9.0/teaching/{name}"))
}

fn json_fixture(name: &str) -> Value {
    serde_json::from_str(&fixture(name)).expect(name)
}

impl Browser {
    /// Returns the rows of Steps, and the teacher's lines with their answers.
    fn seen_steps(&mut self) -> Value {
        self.send(TimeMsg::JumpToEnd);
        let list = self.model.run().outline().step_list();
        let rows = list.rows.iter().map(|row| {
            let Phrase { before, subject, after } = &row.phrase;
            let tone = row.result.as_ref().map(|it| format!("{:?}", it.1));
            json!([format!("{before}{subject}{after}"), tone, row.skipped.is_some()])
        });
        let lines = list.lines.iter().map(|it| json!([it.after, it.label, it.text, it.result]));
        json!({
            "rows": Value::from_iter(rows),
            "lines": Value::from_iter(lines),
            "waiting": list.waiting.map_or(0, |it| it.len()),
            "fingerprint": format!("{:016x}", self.model.history().fingerprint_when_over()),
        })
    }

    fn seen_text(&mut self) -> String {
        self.send(TextMsg::Open);
        let text = self.model.run().outline().text_panel().unwrap().text.to_string();
        self.send(TextMsg::Close);
        text
    }

    /// Returns the headline and the speaker note at each press of the clicker, up to the end of the open part.
    fn seen_stops(&mut self) -> Value {
        let note = |hall: &Self| SpeakerNotes::of(&hall.model)?.note.map(|it| it.to_string());
        let mut stops = vec![json!([self.headline(), note(self)])];
        while self.model.demo_panel().unwrap().state != DemoState::Over {
            stops.push(json!([self.next(), note(self)]));
        }
        stops.into()
    }

    /// Skips every question of the open problem. Returns its identity, its statements and its right answers.
    fn seen_problem(&mut self) -> Value {
        let mut statements = Vec::new();
        loop {
            let Some(HomeworkView::Problem(page)) = self.model.homework() else { panic!("none") };
            let ProblemStage::Asks { number, words, .. } = page.stage else { break };
            statements.push(json!([settings_in(&page.setup.sentences.join(" ")), words]));
            self.send(HomeworkMsg::Answer(number, None));
        }
        let problem = &self.model.homework.problem.as_ref().unwrap().problem;
        let right = problem.questions.iter().map(|it| json!(it.solution.right.answer));
        json!({"key": problem.key(), "statements": statements, "right": Value::from_iter(right)})
    }
}

/// Returns what each part of the lecture at `link` shows.
fn seen_lecture(link: &str, parts: usize) -> Value {
    let part = |number| Browser::at(&format!("{link}&part={number}")).seen_stops();
    (1..=parts).map(part).collect()
}

fn text_of(value: &Value) -> &str {
    value.as_str().expect("a text")
}

fn entries(name: &str) -> Vec<Value> {
    serde_json::from_value(json_fixture(name)).expect(name)
}

/// The stories whose text relies on a reading that has changed, each with a part of its text and what that now is.
const REWORDED: [(&str, &str, &str); 8] = [
    (
        "Two keys",
        "Is this a question? Answer: yes or no",
        "\"Is this a question? Answer: yes or no\"",
    ),
    ("Cassandra without W", "Cassandra", "W = 2, R = 2\nCassandra"),
    ("Riak without R", "Riak", "R = 2\nRiak"),
    ("A later N", "Cassandra", "W = 2, R = 2\nCassandra"),
    ("DynamoDB without W", "DynamoDB", "W = 2\nDynamoDB"),
    ("Sloppy", "who holds a hint for C", "who holds a hint for C before the next step"),
    (
        "Quorum sizes",
        "how many may be down for puts",
        "how many may be down for puts after the next steps",
    ),
    ("A join", "the replicas of k2", "the replicas of k2 after the next steps"),
];

/// Lists the N, W and R that a statement gives, its quorums' mode, and its system unless that is Dynamo.
fn settings_in(setup: &str) -> Vec<&str> {
    let counts =
        ["N = ", "W = ", "R = "].iter().filter_map(|it| setup.get(setup.find(it)?..)?.get(..5));
    let words = ["strict", "sloppy", "Cassandra", "Riak", "DynamoDB"];
    counts.chain(words.into_iter().filter(|it| setup.contains(it))).collect()
}

/// Returns what 0.9.0 showed of each problem, with one correction: it hid the W that the smallest R follows from.
/// Of each setup it keeps the main settings, unless no question needs them.
fn problems() -> Vec<Value> {
    let mut all = entries("problems.json");
    let counts = all.iter_mut().find(|it| it["title"] == "Counts").expect("a problem");
    counts["seen"]["statements"][0][0] = json!("Dynamo, 5 nodes, N = 5, W = 2, strict");
    for problem in &mut all {
        let unneeded: &[&str] = match text_of(&problem["title"]) {
            "Riak without R" => &["W ="],
            "Quorum sizes" => &["R ="],
            "A join" => &["W =", "R =", "sloppy"],
            _ => &[],
        };
        for statement in problem["seen"]["statements"].as_array_mut().unwrap() {
            let mut counts = settings_in(text_of(&statement[0]));
            counts.retain(|it| !unneeded.iter().any(|start| it.starts_with(start)));
            statement[0] = json!(counts);
        }
    }
    all
}

#[test]
fn a_file_a_link_and_a_stored_run_keep_their_rows_text_and_answers() {
    for mut story in entries("stories.json") {
        let title = text_of(&story["title"]).to_owned();
        let mut text = text_of(&story["text"]).to_owned();
        for (_, old, new) in REWORDED.iter().filter(|it| it.0 == title) {
            assert!(text.contains(old), "{title}");
            text = text.replacen(old, new, 1);
            let mut lines = story["steps"]["lines"].as_array_mut().unwrap().iter_mut();
            if let Some(answer) = lines.find(|it| it[1] == "Answer" && it[2] == *old) {
                answer[2] = json!(new);
            }
        }
        for open in [
            FileMsg::OpenFile(text_of(&story["file"]).into()),
            FileMsg::OpenText(text_of(&story["link"]).to_owned()),
            FileMsg::OpenText(text_of(&story["stored"]).to_owned()),
        ] {
            let mut page = Browser::at("workbench");
            page.send(open);
            assert_eq!(page.model.notices(), [], "{title}");
            assert_eq!((page.seen_text(), &page.seen_steps()), (text.clone(), &story["steps"]));
            // An edit of the text reads all of it again.
            page.send(TextMsg::Open);
            page.send(TextMsg::Type(format!("# A comment\n{text}").into()));
            page.send(TextMsg::Close);
            assert_eq!(page.seen_steps(), story["steps"], "{title}");
            let mut again = Browser::at(&page.model.snapshot().text());
            assert_eq!(again.seen_text(), page.seen_text());
        }
    }
}

#[test]
fn a_problems_link_keeps_its_identity_and_its_key_also_after_a_reload() {
    for problem in problems() {
        let mut student = Browser::at(text_of(&problem["link"]));
        assert_eq!(student.seen_problem(), problem["seen"], "{}", problem["title"]);
        student.reload();
        assert_eq!(student.seen_problem(), problem["seen"], "{}", problem["title"]);
    }
}

#[test]
fn a_lecture_from_notes_keeps_its_stops_and_notes() {
    let shown = json_fixture("lecture.shown.json");
    let (link, parts) = (text_of(&shown["link"]), shown["parts"].as_array().unwrap().len());
    assert_eq!(seen_lecture(link, parts), shown["parts"]);
    let mut teacher = Browser::at("teach");
    teacher.send(TeachMsg::Edit(fixture("lecture.json").into()));
    assert_eq!(teacher.model.desk.lecture().unwrap().link().unwrap(), link);
    teacher.drafts = text_of(&shown["drafts"]).to_owned();
    teacher.send(FileMsg::OpenText("draft=1".to_owned()));
    let plan = teacher.model.desk.lecture().unwrap();
    assert_eq!(plan.link().unwrap(), link);
    assert_eq!(plan.for_students().link().unwrap(), shown["students_link"]);
}

#[test]
fn a_part_that_was_being_edited_is_saved_to_its_lecture() {
    let shown = json_fixture("lecture.shown.json");
    let mut teacher = Browser::at(text_of(&shown["edited_part"]));
    teacher.drafts = text_of(&shown["drafts"]).to_owned();
    teacher.send(TeachMsg::SaveToPart);
    let plan = teacher.model.desk.lecture().unwrap();
    assert_eq!(seen_lecture(&plan.link().unwrap(), plan.parts.len()), shown["parts"]);
}

#[test]
fn an_assignment_keeps_its_problems_and_a_students_stored_work() {
    let (address, stored) = (fixture("assignment.txt"), json_fixture("stored.json"));
    let code = address.trim_end().split_once("#assignment=").unwrap().1;
    assert_eq!(Assignment::read(code).unwrap().id(), stored["id"]);
    let mut student = Browser::student(code, "Cy");
    for (at, problem) in problems().iter().enumerate() {
        student.send(HomeworkMsg::OpenTask(Task::Lesson(at)));
        assert_eq!(student.seen_problem(), problem["seen"], "{}", problem["title"]);
        student.send(HomeworkMsg::CloseProblem);
    }
    student.stored = text_of(&stored["homework"]).to_owned();
    student.send(HomeworkMsg::SetStudent(text_of(&stored["student"]).to_owned()));
    let released = Submission::hand_in(&fixture("hand-ins/mixed.txt"));
    assert!(released.is_some() && Submission::hand_in(&student.hand_in()) == released);
}
