//! Tests what students get, and what only the edition with answers has.

use super::{EXAMPLE, Folder, block, rendered};
use crate::packed::unpack;
use crate::quorumscope;

const BASE: [&str; 2] = ["--base", "https://example.org/a (b)/#old"];
const PROBLEM: &str = "Title: Counting\nCaption: secret caption\n5 nodes, N = 5, W = 2, R = 5, strict\n\
    Say: given words\nAlice puts 1 via A # secret comment\nAsk: Which R is enough?\nAnswer: the smallest R\n\
    Note: secret note\nSay: later words\nAsk: What does Bob read?\nAnswer: what Bob reads\nBob gets via B";

#[test]
fn students_get_a_problems_statement_and_nothing_else() {
    let folder = Folder::new("students");
    let shown = rendered(&folder.published(&block(PROBLEM), &BASE));
    for given in [
        "Counting",
        "W = 2",
        "R = 5",
        "given words",
        "Alice puts 1 via A",
        "Which R",
        "Bob gets via B",
    ] {
        assert!(shown.text.contains(given), "{given}: {}", shown.text);
    }
    for hidden in ["secret", "later words", "4", "smallest"] {
        assert!(!shown.text.contains(hidden), "{hidden}: {}", shown.text);
    }
    assert_eq!(folder.list("out"), ["w.md"]);
    let [link] = &shown.links[..] else { panic!("{:?}", shown.links) };
    let packed = link.strip_prefix("https://example.org/a%20%28b%29/#problem=").unwrap();
    assert!(unpack(packed).contains("Which R") && !unpack(packed).contains("secret"));
}

#[test]
fn the_edition_with_answers_adds_them_and_the_figure() {
    let folder = Folder::new("answers");
    let shown = rendered(&folder.published(&block(PROBLEM), &["--answers"]));
    assert!(shown.text.contains(" 4\n") && shown.text.contains("secret caption"), "{}", shown.text);
    assert!(!shown.text.contains("secret note") && !shown.text.contains("secret comment"));
    assert_eq!(shown.images, ["w-counting.svg"]);
}

#[test]
fn a_placed_ring_is_in_both_editions_and_a_reason_only_with_the_answers() {
    let folder = Folder::new("ring");
    let story = "Caption: secret\n3 nodes, N = 2, strict\nA at 10, B at 30, C at 50\nk at 20\nKill C\n\
        Ask: Saved?\nAnswer: whether Alice's put is saved\nAlice puts k = 1 via B";
    let markdown = folder.published(&block(story), &[]);
    assert!(markdown.contains("Node B at 30") && !markdown.contains("Because"), "{markdown}");
    assert_eq!(folder.list("out"), ["w-ring.svg", "w.md"]);
    assert!(folder.read("out/w-ring.svg").contains(">k at 20<"));
    let solved = rendered(&folder.published(&block(story), &["--answers"]));
    assert_eq!(solved.images, ["w-ring.svg", "w-secret.svg"]);
    assert!(solved.text.contains("Because"), "{}", solved.text);
}

#[test]
fn a_figure_links_to_its_run_without_notes_or_comments() {
    let folder = Folder::new("live");
    let story = "View: versions\nSay: spoken\nNote: secret\nAlice puts 1 via A # secret\nBob gets";
    let link = rendered(&folder.published(&block(story), &BASE)).links.remove(0);
    let run = unpack(link.split_once("&z=").unwrap().1);
    assert!(run.contains("spoken") && !run.contains("secret"), "{run}");
    let exported = quorumscope(&["export", &link, "--to", "figure.svg"]);
    assert_eq!((exported.code, &*exported.complaints), (0, ""));
    assert!(folder.read("out/w-figure.svg").starts_with(&exported.output));
}

#[test]
fn one_w_changes_the_examples_figure_answer_and_lecture() {
    let folder = Folder::new("example");
    let outputs = |notes: &str| {
        let markdown = folder.published(notes, &["--answers"]);
        let (images, files) = (rendered(&markdown).images, folder.list("out"));
        assert!(images.len() >= 7 && images.iter().all(|it| files.contains(it)));
        let answers = Vec::from_iter(markdown.lines().filter(|it| it.starts_with("**Answer")));
        assert!(answers.len() >= 4);
        let lecture = quorumscope(&["link", &folder.path("in.md")]).output;
        [answers.concat(), folder.read("out/w-write-to-all.svg"), lecture]
    };
    let old = outputs(EXAMPLE);
    let new = outputs(&EXAMPLE.replace("W = 3, R = 1, strict", "W = 2, R = 1, strict"));
    assert!(old.iter().zip(&new).all(|(old, new)| old != new));
}
