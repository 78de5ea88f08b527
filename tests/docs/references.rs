//! Checks that links, file names and identifiers refer to things that exist.

use crate::article::NAMES;
use crate::pages::{PAGES, PATHS, Page, ROOT, Span, check, exists, read, sources};
use std::collections::BTreeSet;
use std::path::Path;

/// Extensions that mark a word without a slash as a file name.
const EXTENSIONS: [&str; 10] =
    ["rs", "md", "json", "toml", "txt", "css", "html", "js", "mjs", "svg"];

#[test]
fn links_and_anchors_resolve() {
    check(&["[a](docs/missing.md)", "[a](ARCHITECTURE.md#missing)", "[a](#missing)"], |page| {
        page.links.iter().filter(|link| !resolves(page, link)).cloned().collect()
    });
}

fn resolves(page: &Page, link: &str) -> bool {
    if link.starts_with("https://") {
        return true;
    }
    let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
    let root = Path::new(ROOT).canonicalize().unwrap();
    let own = root.join(&page.path);
    let target = if file.is_empty() { own } else { own.with_file_name(file) };
    let Ok(target) = target.canonicalize() else { return false };
    let target = PAGES.iter().find(|page| root.join(&page.path) == target);
    anchor.is_empty() || target.is_some_and(|page| page.anchors.iter().any(|known| known == anchor))
}

#[test]
fn named_files_exist() {
    check(&["`no_such.rs`", "`sim/missing/`", "`dist/missing.html`", "lesson `missing`"], |page| {
        page.spans.iter().filter(|span| is_missing(span)).map(|span| span.code.clone()).collect()
    });
}

fn is_missing(Span { before, code }: &Span) -> bool {
    if before.ends_with("lesson ") {
        return !exists(&format!("lessons/{code}.json"));
    }
    if !is_path(code) || code.starts_with("target/") {
        return false;
    }
    // Build output may not exist yet, so look for its name in the build's sources.
    if let Some(built) = code.strip_prefix("dist/") {
        let build = read("xtask/src/dist.rs") + &read("index.html");
        let is_article = built.strip_suffix(".html").is_some_and(|name| NAMES.contains(&name));
        return !is_article && !build.contains(built.trim_end_matches('/'));
    }
    matching(code).next().is_none()
}

fn is_path(code: &str) -> bool {
    let has_extension = code.rsplit_once('.').is_some_and(|(_, end)| EXTENSIONS.contains(&end));
    code.chars().all(|c| c.is_ascii_alphanumeric() || "/._-*".contains(c))
        && code.contains(char::is_alphabetic)
        && (has_extension || code.contains('/'))
}

/// Returns the paths that end in `name`, since docs omit leading folders. A glob matches its folder.
fn matching(name: &str) -> impl Iterator<Item = &'static String> {
    let name = name.split('*').next().unwrap_or(name).trim_start_matches("./");
    PATHS.iter().filter(move |path| Path::new(path).ends_with(name))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

fn is_identifier(code: &str) -> bool {
    code.chars().all(|c| c.is_ascii_alphanumeric() || "_:".contains(c))
}

#[test]
fn named_types_and_methods_exist() {
    let code = sources("");
    let known: BTreeSet<&str> = words(&code).collect();
    let is_type =
        |name: &str| name.starts_with(char::is_uppercase) && name.contains(char::is_lowercase);
    check(&["`NoSuchType`", "`World::no_such_method`"], |page| {
        let names = page.spans.iter().map(|span| &span.code).filter(|name| is_identifier(name));
        let items = names.filter(|name| is_type(name) || name.contains("::"));
        items.filter(|name| !words(name).all(|word| known.contains(word))).cloned().collect()
    });
}

#[test]
fn identifiers_are_in_the_named_files() {
    check(&["`PutQuorum` in `src/limits.rs`"], |page| {
        let pairs = page.spans.iter().zip(page.spans.iter().skip(1));
        let claims = pairs.filter(|(name, file)| {
            is_identifier(&name.code) && file.before.trim() == "in" && file.code.ends_with(".rs")
        });
        let wrong = claims.filter(|(name, file)| {
            let code: String = matching(&file.code).map(|path| read(path)).collect();
            !words(&name.code).all(|part| words(&code).any(|word| word == part))
        });
        wrong.map(|(name, file)| format!("{} in {}", name.code, file.code)).collect()
    });
}
