//! Tests the other commands on course notes, and on the teacher's lines of one story.

use super::{LUCKY, PUT, block, lines_in};
use crate::packed::unpack;
use crate::{piped, quorumscope};
use serde_json::Value;

fn lecture_of(notes: &str) -> Value {
    let link = piped(&["link", "-"], notes).output;
    assert_eq!(quorumscope(&["check", link.trim_end()]).code, 0, "{link}");
    serde_json::from_str(&unpack(link.trim_end().strip_prefix("lecture=").unwrap())).unwrap()
}

#[test]
fn the_example_has_no_warning() {
    let ended = quorumscope(&["check", "--strict", "examples/week4.md"]);
    assert_eq!((ended.code, &*ended.complaints), (0, ""));
}

#[test]
fn check_prints_each_answer_with_its_step() {
    let story = "3 nodes, W = 3\nAsk: Saved?\nAnswer: whether Alice's put is saved\nKill C\nAlice puts 1 via A\nRestart C";
    for input in [story.to_owned(), block(story)] {
        let printed = piped(&["check", "--answers", "-"], &input).output;
        assert!(
            ["Saved?", "step 2", "not acknowledged"].iter().all(|it| printed.contains(it)),
            "{printed}"
        );
        let json = piped(&["check", "--answers", "--json", "-"], &input).output;
        let report: Value = serde_json::from_str(&json).unwrap();
        assert_eq!(report[0]["keys"][0]["questions"][0]["answer"], "not acknowledged");
    }
}

#[test]
fn a_link_opens_a_lecture_with_a_part_for_each_story() {
    let own = block(&format!("Title: \"Own\" \\\n{PUT}"));
    let notes = format!("# Week\n## The `ring`\n{}{own}", block(PUT));
    let lecture = lecture_of(&notes);
    let titles =
        Vec::from_iter(lecture["lecture"].as_array().unwrap().iter().map(|it| &it["title"]));
    assert_eq!(titles, ["The ring", "\"Own\" \\"]);
    assert_eq!(lecture["title"], "Week");
    for (fence, line, title) in [
        ("---", "title: 'A: b'", "A: b"),
        ("---", "title: 'Bo''s # 1' # draft", "Bo's # 1"),
        ("---", "title: C#'s week # draft", "C#'s week"),
        ("---", "title: # none", "Week"),
        ("---", "title: >\n  Folded", "Week"),
        ("+++", r#"title = "A: \"b\"" # "draft""#, "A: \"b\""),
    ] {
        assert_eq!(lecture_of(&format!("{fence}\n{line}\n{fence}\n{notes}"))["title"], title);
    }
    assert_eq!(piped(&["link", "-"], &block(PUT).repeat(65)).code, 2);
}

#[test]
fn a_command_for_one_run_refuses_notes() {
    let notes = format!("# One\n{}# Two\n{}", block(PUT), block("Bob gets"));
    for command in ["run", "story", "why", "risks", "compare", "scale", "history"] {
        let ended = piped(&[command, "-"], &notes);
        assert_eq!((ended.code, &*ended.output), (2, ""), "{command}");
        assert!(ended.complaints.contains("quorumscope notes"), "{command}: {ended:?}");
    }
}

#[test]
fn one_block_alone_still_runs_as_its_story() {
    let plain = piped(&["run", "-"], PUT);
    assert_eq!(piped(&["run", "-"], &format!("\n{}\n", block(PUT))), plain);
    let ended = piped(&["run", "-"], &format!("\n{}", block("Kill Z")));
    assert_eq!((ended.code, lines_in(&ended.complaints)), (2, vec![3]));
}

#[test]
fn check_refuses_a_storys_bad_or_lucky_answer() {
    for (story, line) in [(&*format!("{PUT}\nAsk: Q\nAnswer: 2"), 3), (LUCKY, 6)] {
        let link = format!("story={}", story.replace('\n', "%0A"));
        for ended in [piped(&["check", "-"], story), quorumscope(&["check", &link])] {
            assert_eq!((ended.code, lines_in(&ended.complaints)), (2, vec![line]), "{ended:?}");
        }
    }
}

#[test]
fn story_warns_of_a_bad_answer_but_tries_no_seeds() {
    let ended = piped(&["story", "-"], &format!("{PUT}\nAsk: Q\nAnswer: 2"));
    assert_eq!((ended.code, lines_in(&ended.complaints)), (0, vec![3]));
    assert!(ended.output.contains(PUT));
    assert_eq!(piped(&["story", "-"], LUCKY).complaints, "");
}
