//! Tests which blocks are stories, and that the Markdown around them stays.

use super::{Folder, PUT, block, lines_in, rendered};
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

const FIGURE: &str = "![C](w-c.svg)  \n*C*";

#[test]
fn every_byte_around_a_story_stays() {
    let folder = Folder::new("bytes");
    let before =
        "\u{feff}---\ntitle: T\nx: |\n  ```story\n  ```\n---\n\n#  Héading  ##\n\ntab\there  \n\n";
    let after = "\n\n* odd   *spacing*\n\n\n\nno last line end";
    for end in ["\n", "\r\n", "\r"] {
        for (open, close) in [
            ("```story", "```"),
            ("~~~ Story", "~~~"),
            ("````story x", "`````"),
            ("```{.story}", "```"),
        ] {
            let notes = format!("{before}{open}\nCaption: C\n{PUT}\n{close}{after}");
            let wanted = format!("{before}{FIGURE}{after}").replace('\n', end);
            assert_eq!(folder.published(&notes.replace('\n', end), &[]), wanted, "{open} {end:?}");
        }
    }
}

#[test]
fn a_quoted_story_is_left_alone() {
    let story = block("not a step");
    let indented = story.replace('\n', "\n    ");
    let quoted = format!("````text\n{story}````\n\n    {indented}\n\n<!--\n{story}-->\n\n");
    let notes = quoted.clone() + &block(&format!("Caption: C\n{PUT}"));
    assert_eq!(Folder::new("quoted").published(&notes, &[]), format!("{quoted}{FIGURE}"));
}

#[test]
fn dashes_between_slides_are_not_front_matter() {
    let story = block(PUT);
    let notes = format!("---\nmarp: true\n---\n\n---\n## One\n{story}---\n## Two\n{story}");
    let markdown = Folder::new("slides").published(&notes, &[]);
    assert!(markdown.contains("(w-one.svg)") && markdown.contains("(w-two.svg)"), "{markdown}");
}

/// Returns each paragraph's first text, with the number of lists and quotes around it.
fn depths(markdown: &str) -> Vec<(String, usize)> {
    let (mut all, mut depth, mut is_first) = (Vec::new(), 0, false);
    for event in Parser::new(markdown) {
        match event {
            Event::Start(Tag::BlockQuote(_) | Tag::Item) => depth += 1,
            Event::End(TagEnd::BlockQuote(_) | TagEnd::Item) => depth -= 1,
            Event::Start(Tag::Paragraph) => is_first = true,
            Event::Text(text) if std::mem::take(&mut is_first) => {
                all.push((text.to_string(), depth))
            }
            _ => {}
        }
    }
    all
}

#[test]
fn a_figure_and_a_problem_stay_in_their_list_or_quote() {
    let folder = Folder::new("nested");
    let story = block(&format!("Caption: C\nAsk: Q\nAnswer: what A holds\n{PUT}"));
    for (first, margin, depth) in [
        ("", "", 0),
        ("> ", "> ", 1),
        (">", ">", 1),
        ("10. ", "    ", 1),
        ("-\t", "\t", 1),
        ("> - ", ">   ", 2),
    ] {
        for above in ["", "above\n"] {
            let inner = format!("{above}{story}below").replace('\n', &format!("\n{margin}"));
            let markdown = folder.published(&format!("{first}{inner}\n"), &["--answers"]);
            let found = depths(&markdown);
            // The setup, the step, the question, the answer, its reason and the figure.
            assert_eq!(found.len(), above.lines().count() + 7, "{markdown}");
            assert!(found.iter().all(|it| it.1 == depth), "{markdown}");
            assert_eq!(found.last().unwrap().0, "below");
        }
    }
}

#[test]
fn the_teachers_words_stay_text() {
    let folder = Folder::new("words");
    for words in [
        "*a* _b_ `c` [d](e) ![f](g) <b>h</b> &amp; $i$ ~~j~~ ^k^ | \\",
        "../../up <script>",
        "# one",
        "1. two",
        "- three",
        "> four",
        "---",
        "[^5]: {{#include x}}",
    ] {
        let story = format!(
            "Title: {words}\nCaption: {words}\nSay: {words}\nAsk: {words}\nAnswer: what A holds\n{PUT}"
        );
        let shown = rendered(&folder.published(&block(&story), &["--answers"]));
        // The caption is also the alternative text.
        assert_eq!(shown.text.matches(words).count(), 5, "{words}: {}", shown.text);
        assert_eq!((shown.images.len(), shown.links.len()), (1, 0), "{words}");
        assert!(folder.list("out").contains(&shown.images[0]));
        assert_eq!(folder.list(""), ["in.md", "out"]);
    }
}

#[test]
fn a_block_that_is_open_or_empty_is_a_mistake() {
    let folder = Folder::new("open");
    for (notes, line) in [
        (format!("# A\n```story\n{PUT}\n"), 2),
        (format!("```story\n{PUT}\n\n## Next\n{}", block(PUT)), 1),
        (format!("> ```story\n> {PUT}\n{PUT}\n"), 1),
        ("\n\n```story\n```\n".to_owned(), 3),
    ] {
        let ended = folder.publish(&notes, &[]);
        assert_eq!((ended.code, lines_in(&ended.complaints)), (2, vec![line]), "{notes}");
    }
}

#[test]
fn a_block_that_almost_is_a_story_gets_a_warning() {
    let story = block(PUT);
    let notes = format!("{story}\n```stroy\n{PUT}\n```\n");
    let ended = Folder::new("almost").publish(&notes, &[]);
    assert_eq!((ended.code, lines_in(&ended.complaints)), (0, vec![5]));
}

#[test]
fn a_figure_stays_in_an_item_whose_first_line_is_empty() {
    let folder = Folder::new("empty-item");
    for (marker, margin) in [("-", "  "), ("12)", "    "), ("> *", ">   ")] {
        let notes =
            format!("{marker}\n{margin}```story\n{margin}Caption: C\n{margin}{PUT}\n{margin}```\n");
        let wanted = format!("{marker}\n{FIGURE}").replace('\n', &format!("\n{margin}"));
        assert_eq!(folder.published(&notes, &[]), wanted);
    }
}

/// Python-Markdown and kramdown show a backslash before other signs and at a line's end, and number every list from 1.
#[test]
fn the_markdown_needs_nothing_that_only_commonmark_has() {
    let signs = String::from_iter(('!'..='~').filter(char::is_ascii_punctuation));
    // The renderer curls quotes.
    let signs = signs.replace(['"', '\''], "");
    let story = format!(
        "Caption: a{signs}\nA at 10, B at 20, C at 30\n{PUT}\nAsk: = or :?\nAnswer: what Bob reads\nBob gets\n\
        Ask: And now?\nAnswer: what A holds\nKill B"
    );
    let markdown = Folder::new("portable").published(&block(&story), &["--answers"]);
    let escapes = markdown.replace("\\\\", "");
    assert!(
        escapes.split('\\').skip(1).all(|it| it.starts_with(['`', '*', '_', '#', '+', '-', '.']))
    );
    assert!(!Parser::new(&markdown).any(|it| matches!(it, Event::Start(Tag::List(_)))));
    let shown = rendered(&markdown).text;
    assert!(shown.contains("3. Kill B") && shown.contains(&signs), "{shown}");
}

#[test]
fn marp_finds_no_command_in_the_alternative_text() {
    let caption = "In contrast w:2 is 50% of bg";
    let markdown =
        Folder::new("marp").published(&block(&format!("Caption: {caption}\n{PUT}")), &[]);
    let words = Vec::from_iter(markdown[2..markdown.find(']').unwrap()].split(' '));
    assert!(["contrast", "w:2", "50%", "bg"].iter().all(|it| !words.contains(it)), "{words:?}");
    assert_eq!(rendered(&markdown).text.replace('\u{2060}', "").matches(caption).count(), 2);
}
