//! Writes Markdown that CommonMark, GitHub and pandoc all read alike.

use crate::sim::names::contained;
use percent_encoding::{AsciiSet, CONTROLS, NON_ALPHANUMERIC, utf8_percent_encode};
use std::ops::Range;

/// The signs that can be markup anywhere in a line. pandoc adds math, citations, attributes and raised text.
const MARKUP: &str = "\\`*_[]<>&#|~^$@{}";
/// The signs that can begin a list, a rule, a definition or pandoc's title block.
const LINE_MARKUP: &str = "-+=:%(";
/// The characters that would end a link's destination.
const IN_BASE: &AsciiSet =
    &CONTROLS.add(b' ').add(b'(').add(b')').add(b'<').add(b'>').add(b'"').add(b'\\').add(b'`');
const IN_FRAGMENT: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'=').remove(b'&');

/// Returns one line of Markdown that shows `text` as it is.
pub(super) fn escaped(text: &str) -> String {
    let text = contained(text).replace(char::is_control, " ");
    let text = text.trim();
    // pandoc also numbers lists as `a.` and `iv)`.
    let label_end = text.find(|it: char| !it.is_ascii_alphanumeric());
    let mut markdown = String::with_capacity(text.len());
    for (at, letter) in text.char_indices() {
        let ends_label = Some(at) == label_end && matches!(letter, '.' | ')');
        let begins_block = ends_label || at == 0 && LINE_MARKUP.contains(letter);
        // pandoc and mdBook turn two hyphens into a dash.
        let makes_dash = letter == '-' && markdown.ends_with('-');
        if MARKUP.contains(letter) || begins_block || makes_dash {
            markdown.push('\\');
        }
        markdown.push(letter);
    }
    markdown
}

/// Returns a link's destination: the page at `base`, with `fragment` in place of its own.
pub(super) fn address(base: &str, fragment: &str) -> String {
    let page = base.split('#').next().unwrap_or_default();
    format!("{}#{}", utf8_percent_encode(page, IN_BASE), utf8_percent_encode(fragment, IN_FRAGMENT))
}

/// Replaces code blocks in `text`, each given by its range. The new lines stay in the block's list or quote, and end as
/// its lines do.
pub(super) fn splice(text: &str, replaced: &[(Range<usize>, String)]) -> String {
    let (mut markdown, mut done) = (String::new(), 0);
    for (range, new) in replaced {
        let start = text[..range.start].rfind(['\n', '\r']).map_or(0, |it| it + 1);
        let block = text[range.clone()].trim_end_matches(['\n', '\r']);
        let (marks, line_end) = (&text[start..range.start], first_line_end(block));
        // Later lines repeat a quote's marks, and have spaces in place of a list's.
        let margin = marks.replace(|it| !is_margin(it), " ");
        let empty_line = margin.trim_end();
        markdown += &text[done..start];
        // A fence can interrupt a paragraph, and our paragraphs can't.
        if marks == margin && has_words(last_line(&markdown)) {
            markdown += &format!("{empty_line}{line_end}");
        }
        for (at, line) in new.split('\n').enumerate() {
            let before = if line.is_empty() { empty_line } else { &margin };
            markdown += &match at {
                0 => format!("{marks}{line}"),
                _ => format!("{line_end}{before}{line}"),
            };
        }
        done = range.start + block.len();
        let rest = text[done..].trim_start_matches([' ', '\t']);
        let below = rest.strip_prefix(first_line_end(rest));
        if below.and_then(|it| it.split(['\n', '\r']).next()).is_some_and(has_words) {
            markdown += &format!("{line_end}{empty_line}");
        }
    }
    markdown + &text[done..]
}

fn is_margin(letter: char) -> bool {
    matches!(letter, '>' | ' ' | '\t')
}

fn has_words(line: &str) -> bool {
    !line.chars().all(is_margin)
}

/// Returns the last line of a text that is empty or ends in a line break.
fn last_line(text: &str) -> &str {
    let text = text.strip_suffix('\n').unwrap_or(text);
    let text = text.strip_suffix('\r').unwrap_or(text);
    text.rsplit(['\n', '\r']).next().unwrap_or_default()
}

fn first_line_end(text: &str) -> &'static str {
    let rest = text.trim_start_matches(|it| it != '\n' && it != '\r');
    ["\r\n", "\r"].into_iter().find(|it| rest.starts_with(it)).unwrap_or("\n")
}
