//! Writes Markdown that CommonMark, GitHub, pandoc, Python-Markdown and kramdown all read alike.

use crate::sim::names::contained;
use percent_encoding::{AsciiSet, CONTROLS, NON_ALPHANUMERIC, utf8_percent_encode};
use std::ops::Range;

/// Ends a line within a paragraph. Only some renderers take a backslash for this.
pub(super) const LINE_BREAK: &str = "  \n";
/// The signs that can be markup anywhere in a line. pandoc adds math, citations, attributes and raised text.
const MARKUP: &str = "\\`*_[]<>&#|~^$@{}";
/// The signs that can begin a list, a rule, a definition or pandoc's title block.
const LINE_MARKUP: &str = "-+=:%(";
/// The signs that every renderer lets a backslash escape. The others become entities.
const ESCAPABLE: &str = "\\`*_#+-.";
/// The words that Marp obeys in a picture's alternative text, alone or before a colon.
const MARP_COMMANDS: &str = "bg w width h height blur brightness contrast drop-shadow grayscale hue-rotate invert opacity saturate sepia";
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
        match letter {
            _ if !MARKUP.contains(letter) && !begins_block && !makes_dash => markdown.push(letter),
            _ if ESCAPABLE.contains(letter) => markdown.extend(['\\', letter]),
            _ => markdown += &entity(letter),
        }
    }
    markdown
}

fn entity(letter: char) -> String {
    match letter {
        '&' => "&amp;".to_owned(),
        '<' => "&lt;".to_owned(),
        '>' => "&gt;".to_owned(),
        _ => format!("&#{};", u32::from(letter)),
    }
}

/// Works like [`escaped`], and puts an invisible word joiner before each word that Marp would obey.
pub(super) fn alternative_text(text: &str) -> String {
    let mut markdown = String::new();
    for word in escaped(text).split_inclusive(char::is_whitespace) {
        let name = word.trim_end().split(':').next().unwrap_or_default();
        let is_size = name.ends_with('%') && name.starts_with(|it: char| it.is_ascii_digit());
        if is_size || MARP_COMMANDS.split(' ').any(|it| it == name) {
            markdown += &entity('\u{2060}');
        }
        markdown += word;
    }
    markdown
}

/// Returns a table with two columns. Plain CommonMark has no tables, and shows it as lines.
pub(super) fn table(headings: [&str; 2], rows: &[[String; 2]]) -> String {
    let row = |left: &str, right: &str| format!("| {} | {} |", escaped(left), escaped(right));
    let head = [row(headings[0], headings[1]), "|---|---|".to_owned()];
    Vec::from_iter(head.into_iter().chain(rows.iter().map(|it| row(&it[0], &it[1])))).join("\n")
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
        let mut margin = marks.replace(|it| !is_margin(it), " ");
        // A footnote's lines are indented less than its label is long.
        if marks.contains("]:") {
            margin = last_line(block).chars().take_while(|it| is_margin(*it)).collect();
        }
        let empty_line = margin.trim_end();
        markdown += &text[done..start];
        // A fence can interrupt a paragraph, and our paragraphs can't. An empty line would end an empty item, though.
        let above = last_line(&markdown).trim_end();
        let is_empty_item =
            above.len() < margin.len() && above.split(is_margin).all(is_list_marker);
        if marks == margin && has_words(above) && !is_empty_item {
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

fn is_list_marker(word: &str) -> bool {
    matches!(word, "" | "-" | "+" | "*")
        || word.strip_suffix(['.', ')']).is_some_and(|it| it.parse::<u32>().is_ok())
}

fn has_words(line: &str) -> bool {
    !line.chars().all(is_margin)
}

/// Returns the last line of a text, without its line break.
fn last_line(text: &str) -> &str {
    let text = text.strip_suffix('\n').unwrap_or(text);
    let text = text.strip_suffix('\r').unwrap_or(text);
    text.rsplit(['\n', '\r']).next().unwrap_or_default()
}

pub(super) fn first_line_end(text: &str) -> &'static str {
    let rest = text.trim_start_matches(|it| it != '\n' && it != '\r');
    ["\r\n", "\r"].into_iter().find(|it| rest.starts_with(it)).unwrap_or("\n")
}
