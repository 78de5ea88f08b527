//! Released hand-ins keep their marks. They hold only answers, so their marks also pin each student's practice
//! seeds and every generator of questions.

use crate::fixtures::read;
use crate::held::hold;
use crate::program::quorumscope;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;

/// Converts a CSV of marks to a JSON object with the column names, and each row under the stem of its file's name. An entry
/// of `CORRECTED` can then name one cell, as in `.mixed.paxos`.
fn table(text: &str) -> Value {
    let mut reader = csv::Reader::from_reader(text.as_bytes());
    let columns: Value = reader.headers().expect("a header").iter().collect();
    let mut table = json!({"columns": columns, "byte_order_mark": text.starts_with('\u{feff}')});
    for row in reader.deserialize::<BTreeMap<String, String>>() {
        let row = row.expect("a row");
        let name = row["file"].rsplit('/').next().expect("a name").trim_end_matches(".txt");
        table[name] = json!(row);
        // A note may be reworded.
        table[name]["note"] = json!(!row["note"].is_empty());
    }
    table
}

fn hold_marks(folder: &str, options: &[&str]) {
    let ended = quorumscope(&[&["marks", &format!("{folder}/hand-ins")], options].concat(), "");
    assert_eq!(ended.code, 0, "{folder}: {}", ended.complaints);
    let name = format!("{folder}/marks.csv");
    hold(&name, &table(&read(&name)), &table(&ended.output));
}

#[test]
fn every_lesson_and_kind_of_question_keeps_its_marks() {
    hold_marks("0.3.0/homework", &[]);
    hold_marks("0.4.0/homework", &[]);
    hold_marks("0.5.0/homework", &[]);
    hold_marks("0.6.0/homework", &[]);
}

#[test]
fn homework_with_a_story_keeps_its_marks() {
    hold_marks("0.9.0/homework", &["--assignment", "0.9.0/homework/assignment.txt"]);
    hold_marks("0.9.0/teaching", &["--assignment", "0.9.0/teaching/assignment.txt"]);
}

#[test]
fn homework_with_a_recorded_lesson_keeps_its_marks() {
    hold_marks("0.8.0/homework", &["--assignment", "0.8.0/homework/assignment.txt"]);
}

#[test]
fn a_mailbox_keeps_its_marks() {
    hold_marks("0.5.0/mailbox", &[]);
}

/// Compares the filled-in gradebook with the released one exactly, because a learning management system imports the file.
#[test]
fn a_gradebook_is_filled_in_as_it_was() {
    let [hand_ins, assignment] = ["0.4.0/homework/hand-ins", "0.4.0/homework/assignment.txt"];
    for (sheet, column) in [("canvas", "Week 5"), ("semicolons", "Mark")] {
        let gradebook = format!("0.4.0/gradebook/{sheet}.csv");
        let marks = ["marks", hand_ins, "--assignment", assignment];
        let options = ["--gradebook", gradebook.as_str(), "--column", column];
        let ended = quorumscope(&[marks, options].concat(), "");
        assert_eq!(ended.code, 0, "{sheet}: {}", ended.complaints);
        let name = format!("0.4.0/gradebook/{sheet}-filled.csv");
        let lines = |text: &str| json!({"lines": Vec::from_iter(text.split('\n'))});
        hold(&name, &lines(&read(&name)), &lines(&ended.output));
    }
}

#[test]
fn a_gradebook_is_filled_in_where_it_is() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("released-gradebook.csv");
    let path = file.to_str().expect("a path");
    let marks = ["marks", "0.4.0/homework/hand-ins", "--gradebook", path, "--column", "Mark"];
    for flag in ["--output", "-o"] {
        std::fs::write(&file, read("0.4.0/gradebook/semicolons.csv")).expect("a writable folder");
        let ended = quorumscope(&[&marks[..], &[flag, path]].concat(), "");
        assert_eq!((ended.code, &*ended.output), (0, ""), "{}", ended.complaints);
        assert_eq!(read(path), read("0.4.0/gradebook/semicolons-filled.csv"));
    }
}

#[test]
fn a_teachers_own_lesson_keeps_its_marks() {
    let assignment = "0.3.0/own-lesson/assignment.txt";
    for given in [assignment, read(assignment).trim_end()] {
        hold_marks("0.3.0/own-lesson", &["--assignment", given]);
    }
}
