//! Finds the title and the story blocks of a Markdown text.

use crate::scenario::{Problem, ProblemKind};
use crate::text::notes as words;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use std::ops::Range;

const LANGUAGE: &str = "story";
const FENCES: [&str; 2] = ["```", "~~~"];

#[derive(Default)]
pub(super) struct Outline {
    pub title: String,
    pub blocks: Vec<Block>,
    /// The blocks that were probably meant as stories, but aren't.
    pub warnings: Vec<Problem>,
}

/// A code block marked `story`.
#[derive(Debug)]
pub(super) struct Block {
    /// The bytes from the opening fence to the end of the closing one.
    pub range: Range<usize>,
    /// The line of the opening fence, counted from 1.
    pub line: usize,
    /// The lines between the fences, without the marks of a list or a quote.
    pub text: String,
    /// The nearest heading above, as plain text.
    pub heading: String,
    pub is_closed: bool,
}

/// Returns the language in what follows a fence. pandoc writes it as `{.story}`, and mdBook adds options after a comma.
fn language(info: &str) -> &str {
    let info = info.trim_start_matches(|it: char| it.is_whitespace() || matches!(it, '{' | '.'));
    let is_end = |it: char| it.is_whitespace() || matches!(it, ',' | '{' | '}');
    info.split(is_end).next().unwrap_or_default()
}

/// Returns true if the line is an opening fence marked `story`.
pub(super) fn opens_story(line: &str) -> bool {
    let line = line.trim_start();
    FENCES.iter().any(|it| line.starts_with(it))
        && language(line.trim_start_matches(['`', '~'])).eq_ignore_ascii_case(LANGUAGE)
}

/// Returns true if some line has a fence marked `story`. It doesn't parse the text, so the fence may be quoted.
pub(super) fn has_story_fence(text: &str) -> bool {
    text.split(['\n', '\r'])
        .any(|line| FENCES.iter().filter_map(|it| line.find(it)).any(|at| opens_story(&line[at..])))
}

/// Returns the story, if the text is one story block and nothing else. Empty lines above it keep its line numbers.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn only_story(text: &str) -> Option<String> {
    let block = Outline::of(text).blocks.into_iter().next()?;
    let is_alone =
        text[..block.range.start].trim().is_empty() && text[block.range.end..].trim().is_empty();
    if is_alone { Some("\n".repeat(block.line) + &block.text) } else { None }
}

impl Outline {
    #[inline(never)]
    pub fn of(text: &str) -> Self {
        let text = without_lone_returns(text);
        let (start, title) = front_matter(&text);
        let mut outline = Self { title, ..Self::default() };
        let parser = Parser::new_ext(&text[start..], Options::ENABLE_HEADING_ATTRIBUTES);
        let mut events =
            parser.into_offset_iter().map(|(event, at)| (event, start + at.start..start + at.end));
        let (mut heading, mut lines) = (String::new(), LineCounter::default());
        while let Some((event, range)) = events.next() {
            match event {
                Event::Start(Tag::Heading { .. }) => {
                    heading = inner_text(&mut events).0.trim().to_owned();
                    if outline.title.is_empty() {
                        outline.title.clone_from(&heading);
                    }
                }
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                    let line = lines.line_at(&text, range.start);
                    let name = language(&info).to_ascii_lowercase();
                    if name == LANGUAGE {
                        let (own, end) = inner_text(&mut events);
                        let is_closed = is_closed(&text, &range, end);
                        let heading = heading.clone();
                        outline.blocks.push(Block { range, line, text: own, heading, is_closed });
                    } else if name.len() <= LANGUAGE.len() + 1
                        && strsim::osa_distance(&name, LANGUAGE) == 1
                    {
                        outline.warn(line, words::misspelled(&name));
                    }
                }
                Event::Start(Tag::HtmlBlock) => {
                    let html = text[range.clone()].trim_start();
                    if !html.starts_with("<!--") && has_story_fence(html) {
                        outline.warn(lines.line_at(&text, range.start), words::INSIDE_HTML);
                    }
                }
                _ => {}
            }
        }
        outline
    }

    fn warn(&mut self, line: usize, sentence: impl Into<String>) {
        self.warnings.push(Problem::on_line(ProblemKind::Warning, line, sentence));
    }
}

/// Finds the lines of ever later offsets, in one pass.
#[derive(Default)]
struct LineCounter {
    offset: usize,
    breaks: usize,
}

impl LineCounter {
    fn line_at(&mut self, text: &str, offset: usize) -> usize {
        self.breaks += text[self.offset..offset].matches('\n').count();
        self.offset = offset;
        self.breaks + 1
    }
}

/// Replaces each CR that ends a line by itself with LF, because the parser misses it in code blocks. No offset changes.
fn without_lone_returns(text: &str) -> String {
    Vec::from_iter(text.split("\r\n").map(|it| it.replace('\r', "\n"))).join("\r\n")
}

/// Reads to the end of a heading, a code block or front matter. Returns its plain text, and the offset where that ends.
fn inner_text<'a>(
    events: &mut impl Iterator<Item = (Event<'a>, Range<usize>)>,
) -> (String, Option<usize>) {
    let (mut text, mut end) = (String::new(), None);
    for (event, range) in events {
        match event {
            Event::Text(part) | Event::Code(part) => {
                text += &part;
                end = Some(range.end);
            }
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            Event::End(TagEnd::Heading(_) | TagEnd::CodeBlock | TagEnd::MetadataBlock(_)) => break,
            _ => {}
        }
    }
    (text, end)
}

/// Returns true if a fence follows the content of the code block at `range`.
fn is_closed(text: &str, range: &Range<usize>, content_end: Option<usize>) -> bool {
    let rest = match content_end {
        Some(end) => text.get(end..range.end),
        None => text[range.clone()].split_once('\n').map(|it| it.1),
    };
    rest.is_some_and(|rest| FENCES.iter().any(|it| rest.contains(it)))
}

/// Returns where the front matter ends, and its title. Only the first block counts, because Marp separates slides with
/// the same three dashes.
fn front_matter(text: &str) -> (usize, String) {
    if !text.starts_with("---") && !text.starts_with("+++") {
        return (0, String::new());
    }
    let options = Options::ENABLE_YAML_STYLE_METADATA_BLOCKS
        | Options::ENABLE_PLUSES_DELIMITED_METADATA_BLOCKS;
    let Some((Event::Start(Tag::MetadataBlock(_)), range)) =
        Parser::new_ext(text, options).into_offset_iter().next()
    else {
        return (0, String::new());
    };
    let title = text[range.clone()].lines().find_map(|line| {
        let value = line.strip_prefix("title")?.trim_start().strip_prefix([':', '='])?.trim();
        let unquoted = |quote| value.strip_prefix(quote)?.strip_suffix(quote);
        // A title of several lines begins with one of these signs. The first heading stands in for it.
        if value.starts_with(['>', '|']) {
            return None;
        }
        Some(unquoted('"').or(unquoted('\'')).unwrap_or(value))
    });
    (range.end, title.unwrap_or_default().to_owned())
}
