//! A lecture's file or link, in place of a scenario.

use crate::packed::{run_of, unpack};
use crate::{piped, quorumscope};
use serde_json::Value;

const PLAIN: &str = r#"{"version": 1, "title": "Week 3", "lecture": [{"plays": {"scene": "quorum"}},
    {"plays": {"lesson": "ring"}}, {"plays": {"run": {"version":1}}, "question_after": 0}]}"#;

#[test]
fn a_saved_lecture_and_its_link_pass_the_check() {
    let file = "tests/released/0.4.0/lecture/lecture.json";
    let link = quorumscope(&["link", file]).output;
    assert!(link.starts_with("lecture="), "{link}");
    let second = format!("{}&part=2", link.trim());
    assert_eq!(quorumscope(&["check", file, &second, "#lecture"]).code, 0);
    assert_eq!(quorumscope(&["link", &second]).output.trim(), second);
}

#[test]
fn a_lecture_has_the_variations_of_a_scenario() {
    let loose = r#"```json
        {Version: "1", title: “Week 3”, Lecture: [ // Monday
            {plays: {Scene: quorum}} {plays: {lesson: 'ring'}},
            {plays: {run: {version:1}}, questionAfter: 0.0},
        ]}
        ```"#;
    let plain = piped(&["link", "-"], PLAIN);
    assert_eq!(plain.code, 0, "{plain:?}");
    assert_eq!(piped(&["link", "-"], loose), plain);
}

#[test]
fn a_command_for_one_run_points_to_open() {
    for command in ["run", "why"] {
        let ended = piped(&[command, "-"], PLAIN);
        assert_eq!(ended.code, 2);
        assert!(ended.complaints.contains("quorumscope open"), "{ended:?}");
    }
}

#[test]
fn a_mistake_in_any_part_has_its_place_in_the_lecture() {
    for (right, wrong, place, line) in [
        ("quorum", "qorum", "lecture[0].plays.scene", 1),
        ("ring", "rnig", "lecture[1].plays.lesson", 2),
        (r#""ring""#, r#""ring", "scene": "quorum""#, "lecture[1]", 2),
        (":1}", ":1,\n\"sead\":2}", "lecture[2].plays.run.sead", 3),
        ("run", "own_lesson", "lecture[2].plays.own_lesson", 2),
        ("question_after", "qestion", "lecture[2].qestion", 2),
        (": 1,", ": 2,", "version", 1),
    ] {
        let file = PLAIN.replace(right, wrong);
        let report: Value =
            serde_json::from_str(&piped(&["check", "-", "--json"], &file).output).unwrap();
        assert_eq!(report[0]["problems"][0]["place"], place, "{report}");
        assert_eq!(report[0]["problems"][0]["line"], line, "{report}");
        assert_eq!(piped(&["link", "-"], &file).code, 2, "{file}");
    }
}

#[test]
fn the_students_link_has_no_speaker_notes() {
    let story = "Alice puts 1\nSay: Look.\nNote: Wait here.\n";
    let notes = format!("# Week 1\n\n```story\n{story}```\n");
    let lecture = PLAIN.replace(r#""quorum"}"#, r#""quorum"}, "note": "Wait here.""#);
    for text in [story, &notes, &lecture] {
        let has_notes = |words: &[&str]| {
            let link = piped(words, text).output;
            let lecture = link.trim_end().strip_prefix("lecture=");
            lecture.map_or_else(|| run_of(&link), unpack).contains("Wait here.")
        };
        assert!(
            has_notes(&["link", "-"]) && !has_notes(&["link", "-", "--for-students"]),
            "{text}"
        );
    }
}
