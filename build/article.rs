//! Renders the guide and the systems page from `docs/` as web pages. Tested in `tests/docs`.

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd, html};
use std::path::Path;
use std::{fs, io};

/// The names of the articles. Each `NAME.md`, in any folder of `docs/`, becomes `NAME.html`.
pub const NAMES: [&str; 2] = ["guide", "systems"];

/// The anchor of the article's section in which each paragraph defines a term.
const TERMS: &str = "terms";

/// How many characters of a table fit across a phone.
const PHONE_CHARACTERS: usize = 44;

/// A documentation page with its HTML, styles and script kept apart, since a host's policy may forbid inline styles and
/// scripts.
pub struct Article {
    html: String,
    /// The page's CSS. `www/tokens.css` must be loaded before it.
    pub styles: String,
    pub script: String,
}

impl Article {
    /// Renders one of [`NAMES`].
    pub fn read(root: &Path, name: &str) -> io::Result<Self> {
        let read = |path: &str| {
            fs::read_to_string(root.join(path))
                .map_err(|error| io::Error::other(format!("cannot read {path}: {error}")))
        };
        Self::render(name, &read)
    }

    /// Renders a page from the files that `read` returns, by their paths in the repository.
    pub fn render(name: &str, read: Reader) -> io::Result<Self> {
        let folder = if name == "guide" { "docs" } else { "docs/reference" };
        let markdown = read(&format!("{folder}/{name}.md"))?;
        let mut blocks = blocks(&markdown).into_iter().peekable();
        let title = blocks.peek().map(|block| text(block)).unwrap_or_default();
        let (mut body, mut contents, mut part) = (String::new(), String::new(), String::new());
        while let Some(block) = blocks.next() {
            body += &match block.as_slice() {
                [Event::Start(Tag::Heading { level, .. }), inner @ .., _] => {
                    let (id, words) = (anchor(&text(inner)), to_html(inner));
                    if matches!(level, HeadingLevel::H2 | HeadingLevel::H3) {
                        contents +=
                            &format!("<li class=\"{level}\"><a href=\"#{id}\">{words}</a></li>");
                    }
                    if *level == HeadingLevel::H2 {
                        part.clone_from(&id);
                    }
                    format!("<{level} id=\"{id}\">{words}</{level}>\n")
                }
                [_, Event::Start(Tag::Image { dest_url, .. }), ..] => {
                    let next = blocks.next_if(|next| caption(next).is_some());
                    let caption = next.and_then(|next| caption(&next)).unwrap_or_default();
                    figure(dest_url, &text(&block), &caption, read)?
                }
                [_, Event::Start(Tag::Strong), ..] if part == TERMS => term(&block),
                [Event::Start(Tag::Table(columns)), ..] => {
                    table(&block, columns.len(), &read("docs/guide/risks.tsv").unwrap_or_default())
                }
                _ => to_html(&block),
            };
        }
        let contents = format!(
            "<nav class=\"contents\" aria-label=\"Contents\"><ol>{contents}</ol></nav>\n<h2 "
        );
        let html = read("www/article.html")?
            .replace("{name}", name)
            .replace("{title}", &escape(&title))
            .replace("<!-- body -->", &body.replacen("<h2 ", &contents, 1));
        let styles = read("www/article.css")? + &read("docs/guide/colors.css")?;
        Ok(Self { html, styles, script: read("www/article.js")? })
    }

    /// Returns the HTML. `head` has the tags that bring in the styles and the script.
    pub fn page(&self, head: &str) -> String {
        self.html.replacen("<!-- head -->", head, 1)
    }
}

type Reader<'a> = &'a dyn Fn(&str) -> io::Result<String>;

/// Returns the events of each top-level block. A link to a file that isn't deployed becomes plain text.
fn blocks(markdown: &str) -> Vec<Vec<Event<'_>>> {
    let (mut blocks, mut block, mut depth, mut is_linked) = (Vec::new(), Vec::new(), 0, false);
    let options = Options::ENABLE_TABLES | Options::ENABLE_SMART_PUNCTUATION;
    for mut event in Parser::new_ext(markdown, options) {
        match &mut event {
            Event::Start(Tag::Link { dest_url, .. }) => {
                let address = deployed(dest_url);
                is_linked = address.is_some();
                let Some(address) = address else { continue };
                *dest_url = address.into();
            }
            Event::End(TagEnd::Link) if !is_linked => continue,
            Event::End(TagEnd::Link) => {}
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
        block.push(event);
        if depth == 0 {
            blocks.push(std::mem::take(&mut block));
        }
    }
    blocks
}

fn deployed(address: &str) -> Option<String> {
    if address.starts_with('#') || address.contains("://") {
        return Some(address.to_owned());
    }
    let (path, fragment) = address.split_once(".md")?;
    let name = path.rsplit('/').next()?;
    NAMES.contains(&name).then(|| format!("{name}.html{fragment}"))
}

/// Returns the HTML inside the block if it's a paragraph entirely in italics, which is how captions are written.
fn caption(block: &[Event]) -> Option<String> {
    match block {
        [_, Event::Start(Tag::Emphasis), inner @ .., Event::End(TagEnd::Emphasis), _] => {
            Some(to_html(inner))
        }
        _ => None,
    }
}

/// Inlines an exported picture, with the links from the `links.tsv` beside it.
fn figure(path: &str, alt: &str, caption: &str, read: Reader) -> io::Result<String> {
    let fault = |what| io::Error::other(format!("docs/{path} {what}"));
    let file = path.strip_suffix(".svg").and_then(|stem| stem.split_once('/'));
    let (folder, name) = file.ok_or_else(|| fault("isn't an SVG file in a folder"))?;
    let links = escape(&read(&format!("docs/{folder}/links.tsv"))?);
    let mut rows = links.lines().map(|row| row.split('\t').collect::<Vec<_>>());
    let Some(&[_, run, lesson, title]) = rows.find(|row| row[0] == name).as_deref() else {
        return Err(fault("has no row in links.tsv"));
    };
    let svg = read(&format!("docs/{path}"))?;
    // A title would show as a tooltip, so the description takes its place.
    let parts = svg.split_once("><title>").zip(svg.split_once("</title>"));
    let ((start, _), (_, shapes)) = parts.ok_or_else(|| fault("has no title"))?;
    Ok(format!(
        "<figure id=\"figure-{name}\"><div class=\"picture\" translate=\"no\">{start} aria-label=\"{}\">{shapes}</div>
<figcaption><p>{caption}</p><p class=\"onward\"><a href=\"./#{}\">Run it live</a> \
<a href=\"./#lesson={lesson}\">Lesson: {title}</a></p></figcaption></figure>\n",
        escape(alt),
        run.trim_start_matches('#'),
    ))
}

/// Renders a paragraph that defines a term. It gets the HTML ID `term-NAME`, which the lesson list links to.
fn term(block: &[Event]) -> String {
    let name = block.split(|event| *event == Event::End(TagEnd::Strong)).next().unwrap_or(block);
    let start = format!("<p class=\"term\" id=\"term-{}\">", anchor(&text(name)));
    to_html(block).replacen("<p>", &start, 1)
}

/// Turns a table's cells into links to the runs that `runs` lists for them. Each line of `runs` has a row's heading, a
/// column's heading and a link, separated by tabs.
fn with_runs(html: &str, cells: &[String], columns: usize, runs: &str) -> String {
    let mut pieces = html.split("<td>");
    let mut linked = pieces.next().unwrap_or("").to_owned();
    for (piece, at) in pieces.zip(columns..cells.len()) {
        let start = format!("{}\t{}\t", cells[at - at % columns], cells[at % columns]);
        linked += &match runs.lines().find_map(|line| line.strip_prefix(&start)) {
            Some(run) => {
                let address = escape(run.trim_start_matches('#'));
                format!("<td><a href=\"./#{address}\">{}", piece.replacen("</td>", "</a></td>", 1))
            }
            None => format!("<td>{piece}"),
        };
    }
    linked
}

/// Renders a table. If it's too wide for a phone, each cell carries its heading, so that rows can become cards.
fn table(block: &[Event], columns: usize, runs: &str) -> String {
    let cells: Vec<String> =
        block.split(|event| *event == Event::End(TagEnd::TableCell)).map(text).collect();
    let width = |column| {
        let words = cells.iter().skip(column).step_by(columns).flat_map(|cell| cell.split(' '));
        words.map(|word| word.chars().count() + 2).max().unwrap_or(0)
    };
    let mut html = to_html(block);
    if runs.lines().any(|line| cells.iter().any(|cell| line.split('\t').next() == Some(cell))) {
        html = with_runs(&html, &cells, columns, runs);
    }
    if (0..columns).map(width).sum::<usize>() > PHONE_CHARACTERS {
        let mut pieces = html.split("<td");
        let mut cards = pieces.next().unwrap_or("").replace("<table", "<table class=\"is-wide\"");
        for (piece, heading) in pieces.zip(cells[..columns].iter().cycle()) {
            cards += &format!("<td data-heading=\"{}\"{piece}", escape(heading));
        }
        html = cards;
    }
    // A strict policy forbids style attributes, and an empty corner is no heading.
    let html =
        html.replace(" style=\"text-align: ", " class=\"is-").replace("<th></th>", "<td></td>");
    // With large text a table may still scroll sideways, and keyboard users need to focus it for that.
    format!("<div class=\"table\" tabindex=\"0\">{html}</div>\n")
}

/// Returns the anchor that GitHub gives a heading.
fn anchor(heading: &str) -> String {
    let is_dropped = |letter: char| !letter.is_alphanumeric() && !"-_".contains(letter);
    heading.to_lowercase().replace(' ', "-").replace(is_dropped, "")
}

fn text(events: &[Event]) -> String {
    let pieces = events.iter().map(|event| match event {
        Event::Text(text) | Event::Code(text) => &**text,
        Event::SoftBreak => " ",
        _ => "",
    });
    pieces.collect()
}

fn to_html(events: &[Event]) -> String {
    let mut out = String::new();
    html::push_html(&mut out, events.iter().cloned());
    // A formula such as R + W > N stays on one line.
    let join =
        |out: String, sign| out.replace(&format!(" {sign} "), &format!("\u{a0}{sign}\u{a0}"));
    ["=", "+", "&gt;"].into_iter().fold(out, join)
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}
