//! Loads the Markdown pages and lists the repository's files.

#![allow(dead_code, reason = "each test program uses a part")]

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

pub const ROOT: &str = env!("CARGO_MANIFEST_DIR");
const IGNORED: [&str; 6] =
    [".git", "target", "dist", "node_modules", "test-results", "playwright-report"];

/// All files and folders, relative to the root.
pub static PATHS: LazyLock<Vec<String>> = LazyLock::new(|| walk(""));

pub static PAGES: LazyLock<Vec<Page>> = LazyLock::new(|| {
    let markdown = PATHS.iter().filter(|path| path.ends_with(".md"));
    let docs = markdown.filter(|path| path.starts_with("docs/") || !path.contains('/'));
    docs.map(|path| Page::parse(path, read(path))).collect()
});

#[derive(Default)]
pub struct Page {
    pub path: String,
    pub text: String,
    pub links: Vec<String>,
    pub anchors: Vec<String>,
    /// The page's inline code spans. Each comes with the text that precedes it, back to the previous span.
    pub spans: Vec<Span>,
    pub blocks: Vec<Block>,
}

pub struct Span {
    pub before: String,
    pub code: String,
}

pub struct Block {
    pub language: String,
    pub code: String,
}

impl Page {
    pub fn parse(path: &str, source: String) -> Self {
        let mut page = Self { path: path.to_owned(), ..Self::default() };
        let (mut text, mut before, mut language) = (String::new(), String::new(), String::new());
        for event in Parser::new_ext(&source, Options::ENABLE_TABLES) {
            match event {
                Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                    page.links.push(dest_url.into_string());
                }
                Event::Start(Tag::Heading { .. }) => text.clear(),
                Event::End(TagEnd::Heading(_)) => page.anchors.push(anchor(&text)),
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(name))) => {
                    language = name.into_string();
                    text.clear();
                }
                Event::End(TagEnd::CodeBlock) => {
                    let language = std::mem::take(&mut language);
                    page.blocks.push(Block { language, code: text.clone() });
                }
                Event::Text(part) => {
                    text += &part;
                    before += &part;
                }
                Event::Code(code) => {
                    text += &code;
                    let before = std::mem::take(&mut before);
                    page.spans.push(Span { before, code: code.into_string() });
                }
                _ => {}
            }
        }
        Self { text: source, ..page }
    }
}

/// Returns the anchor that GitHub gives a heading.
fn anchor(heading: &str) -> String {
    let is_dropped = |c: char| !c.is_alphanumeric() && !"-_ ".contains(c);
    heading.to_lowercase().replace(is_dropped, "").replace(' ', "-")
}

fn walk(prefix: &str) -> Vec<String> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(Path::new(ROOT).join(prefix)).unwrap().map(Result::unwrap) {
        let name = entry.file_name().to_string_lossy().into_owned();
        if !IGNORED.contains(&name.as_str()) {
            if entry.file_type().unwrap().is_dir() {
                paths.extend(walk(&format!("{prefix}{name}/")));
            }
            paths.push(format!("{prefix}{name}"));
        }
    }
    paths
}

pub fn read(path: &str) -> String {
    fs::read_to_string(Path::new(ROOT).join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

pub fn exists(path: &str) -> bool {
    PATHS.iter().any(|known| known == path)
}

/// Concatenates the Rust and JavaScript files whose paths start with `prefix`, except these tests.
pub fn sources(prefix: &str) -> String {
    let code = PATHS.iter().filter(|path| path.ends_with(".rs") || path.ends_with(".mjs"));
    let wanted = code.filter(|path| path.starts_with(prefix) && !path.starts_with("tests/docs"));
    wanted.map(|path| read(path)).collect()
}

/// Asserts that `problems` finds nothing in the docs, but does find something in each `bad` sample.
pub fn check(bad: &[&str], problems: impl Fn(&Page) -> Vec<String>) {
    assert!(PAGES.len() > 2, "the docs weren't found");
    for &sample in bad {
        let page = Page::parse("README.md", sample.to_owned());
        assert!(!problems(&page).is_empty(), "the check missed {sample}");
    }
    let mut found = Vec::new();
    for page in PAGES.iter() {
        found.extend(problems(page).iter().map(|problem| format!("{}: {problem}", page.path)));
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}
