//! Tests what `quorumscope notes` does with the files of earlier runs.

use super::{Folder, PUT, block, rendered};
use std::fs;

const PROBLEM: &str = "Alice puts 1 via A\nAsk: What now?\nAnswer: what Bob reads\nBob gets via B";
const OLD_PICTURE: &str =
    "<svg/><!-- Made by quorumscope notes, which may replace this file. -->\n";

#[test]
fn an_earlier_result_is_replaced_unless_it_was_edited() {
    let folder = Folder::new("edited");
    // It has no picture.
    folder.published(&format!("Old.\n{}", block(PROBLEM)), &[]);
    let old = folder.read("out/w.md");
    for edited in [old.replace("Old", "Mine"), old.clone() + "Mine.\n"] {
        folder.write("out/w.md", &edited);
        assert_eq!(folder.publish(&block(PUT), &[]).code, 2);
        assert_eq!((folder.list("out").len(), folder.read("out/w.md")), (1, edited));
    }
    folder
        .write("out/w.md", &format!("\u{feff}{}", old.replace("  \n", "\n").replace('\n', "\r\n")));
    assert!(!folder.published(&block(PUT), &[]).contains("Old"));
}

#[test]
fn a_result_of_0_9_is_known_by_its_own_pictures() {
    let folder = Folder::new("released");
    assert_eq!(folder.publish_as("w-new.md", &block(PUT), &[]).code, 0);
    folder.write("out/w-other.md", "![](w-other-a.svg)");
    for name in ["w-a.svg", "v-a.svg", "w-other-a.svg"] {
        folder.write(&format!("out/{name}"), OLD_PICTURE);
    }
    folder.write("out/w-drawn.svg", "<svg/>");
    for borrowed in ["v-a", "w-drawn", "w-gone", "w-new-figure", "w-other-a"] {
        let prose = format!("Mine.\n\n![A]({borrowed}.svg)\n");
        folder.write("out/w.md", &prose);
        assert_eq!((folder.publish(&block(PUT), &[]).code, folder.read("out/w.md")), (2, prose));
    }
    folder.write("out/w.md", "Old.\n\n[![A](w-a.svg)](https://example.org/#z=1)\\\n*A*\n");
    let markdown = folder.published(&format!("# A\n{}", block(PUT)), &[]);
    assert_eq!(rendered(&markdown).images, ["w-a.svg"]);
    assert_ne!(folder.read("out/w-a.svg"), OLD_PICTURE);
}

#[test]
fn two_notes_never_share_a_picture() {
    for pair in [
        [("lab.md", "2. Ring"), ("lab-2.md", "Ring")],
        [("lab-2.md", "Ring"), ("lab.md", "2. Ring")],
        [("week4.1.md", "Ring"), ("week4-1.md", "Ring")],
        [("a.md", "Ring"), ("a.qmd", "Ring")],
        [("_.md", "B ring"), ("b.md", "Ring")],
    ] {
        let folder = Folder::new("shared");
        for round in ["first", "second"] {
            for (at, (name, title)) in pair.iter().enumerate() {
                let story = format!("Title: {title}\nAlice puts {round}{at}");
                let ended = folder.publish_as(name, &block(&story), &[]);
                assert_eq!((ended.code, &*ended.complaints), (0, ""));
            }
            for (at, (name, _)) in pair.iter().enumerate() {
                let image = rendered(&folder.read(&format!("out/{name}"))).images.remove(0);
                assert!(
                    folder.read(&format!("out/{image}")).contains(&format!("{round}{at}")),
                    "{name}"
                );
            }
            assert_eq!(folder.list("out").len(), 4, "{pair:?}");
        }
    }
}

#[test]
fn prose_that_borrows_a_picture_does_not_take_it() {
    let folder = Folder::new("borrowed");
    let notes = format!("# Lab ring\n{}", block(PUT));
    let first = folder.published(&notes, &[]);
    folder.write("out/w-lab.md", "![](w-lab-ring.svg)");
    assert_eq!(folder.published(&notes, &[]), first);
}

#[test]
fn no_solution_stays_beside_the_students_edition() {
    let (figure, problem) = (format!("# Plain\n{}", block(PUT)), block(PROBLEM));
    for format in ["svg", "png"] {
        for later in [format!("# Old\n{problem}"), format!("# New\n{problem}"), String::new()] {
            let folder = Folder::new("solutions");
            let options = ["--answers", "--to", format, "--width", "400px"];
            folder.published(&format!("{figure}# Old\n{problem}"), &options);
            let ended = folder.publish(&format!("{figure}{later}"), &[]);
            assert_eq!((ended.code, ended.complaints.lines().count()), (0, 1), "{ended:?}");
            assert!(ended.complaints.contains(&format!("w-old.{format}")));
            assert!(folder.list("out").iter().all(|it| it == "w.md" || it.starts_with("w-plain.")));
        }
    }
}

#[test]
fn a_picture_that_may_be_needed_or_harmless_is_not_deleted() {
    let (folder, problem) = (Folder::new("kept"), block(PROBLEM));
    for name in ["w-key.md", "w-moved.md"] {
        assert_eq!(folder.publish_as(name, &problem, &["--answers"]).code, 0);
    }
    fs::remove_file(folder.path("out/w-moved.md")).unwrap();
    folder.write("out/w-renamed.svg", OLD_PICTURE);
    folder.write("out/w-drawn.svg", "<svg/>");
    let before = folder.list("out");
    let ended = folder.publish(&problem, &[]);
    let named = Vec::from_iter(before.iter().filter(|it| ended.complaints.contains(*it)));
    assert_eq!(named, ["w-moved-figure.svg", "w-renamed.svg"]);
    assert_eq!((ended.code, folder.list("out").len()), (0, before.len() + 1));
}
