//! Keeps the styles cheap to apply, and working in Safari.

use std::fs;
use std::path::PathBuf;

fn sheets() -> impl Iterator<Item = (PathBuf, String)> {
    let files = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/www")).unwrap();
    files
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.extension().is_some_and(|it| it == "css"))
        .map(|path| (path.clone(), fs::read_to_string(path).unwrap()))
}

/// Chromium restyles the subjects of all CSS `:has()` rules together. If one rule's subject matches every element, as `*`
/// does, every step of a run restyles the whole page.
#[test]
fn a_rule_with_has_names_its_subject() {
    let mut unnamed = Vec::new();
    for (path, styles) in sheets() {
        let on_screen = styles.split("@media print").next().unwrap();
        let rules = on_screen.lines().filter_map(|line| line.split_once('{'));
        for list in rules.map(|(selectors, _)| without_arguments(selectors)) {
            for selector in list.split(',').filter(|it| it.contains(":has")) {
                let subject = selector.split_whitespace().next_back().unwrap();
                if subject.starts_with(['*', ':'])
                    && !subject.contains(":is")
                    && !subject.contains(":has")
                {
                    unnamed.push(format!("{}: {selector}", path.display()));
                }
            }
        }
    }
    assert!(unnamed.is_empty(), "{unnamed:#?}");
}

#[test]
fn user_select_has_the_prefix_that_safari_needs() {
    for (path, styles) in sheets() {
        let prefixed = styles.matches("-webkit-user-select:").count();
        assert_eq!(styles.matches(" user-select:").count(), prefixed, "{}", path.display());
    }
}

/// Safari ignores filter functions inside an SVG (<https://webkit.org/b/246106>).
#[test]
fn no_mark_depends_on_a_filter() {
    for (path, styles) in sheets() {
        assert!(!styles.contains(" filter:"), "{}", path.display());
    }
}

/// Before Firefox 128 and Safari 17.4, a CSS `content` declaration with alternative text is invalid, so it needs a plain
/// fallback.
#[test]
fn content_with_alternative_text_follows_a_plain_one() {
    for (path, styles) in sheets() {
        let declarations = Vec::from_iter(styles.split(['{', ';', '}']).map(str::trim));
        for pair in declarations.windows(2).filter(|pair| pair[1].starts_with("content:")) {
            if let Some((plain, _)) = pair[1].split_once(" / ") {
                assert_eq!(pair[0], plain, "{}", path.display());
            }
        }
    }
}

/// Before Safari 17.2, a nested CSS rule that starts with an element name needs a leading `&`.
#[test]
fn no_nested_rule_starts_with_an_element() {
    for (path, styles) in sheets() {
        let parts = styles.split("/*").filter_map(|part| part.rsplit("*/").next());
        let without_comments = String::from_iter(parts);
        let mut parents: Vec<&str> = Vec::new();
        for part in without_comments.split_inclusive(['{', ';', '}']).map(str::trim) {
            if part.ends_with('{') {
                let is_nested = parents.iter().any(|parent| !parent.starts_with('@'));
                let names_element = part.starts_with(char::is_alphabetic);
                assert!(!(is_nested && names_element), "{}: {part}", path.display());
                parents.push(part);
            } else if part.ends_with('}') {
                parents.pop();
            }
        }
    }
}

fn without_arguments(selectors: &str) -> String {
    let mut depth = 0;
    let mut outer = String::new();
    for letter in selectors.chars() {
        match letter {
            '(' => depth += 1,
            ')' => depth -= 1,
            _ if depth == 0 => outer.push(letter),
            _ => {}
        }
    }
    outer
}
