//! Keeps the styles cheap to apply, and working in Safari.

use std::fs;

/// Chromium restyles the subjects of all `:has()` rules together. If one subject has no name, every step of a run
/// restyles the whole page.
#[test]
fn a_rule_with_has_names_its_subject() {
    let mut unnamed = Vec::new();
    for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/www")).unwrap() {
        let path = entry.unwrap().path();
        if path.extension().is_none_or(|it| it != "css") {
            continue;
        }
        let styles = fs::read_to_string(&path).unwrap();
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
    for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/www")).unwrap() {
        let path = entry.unwrap().path();
        if path.extension().is_some_and(|it| it == "css") {
            let styles = fs::read_to_string(&path).unwrap();
            let prefixed = styles.matches("-webkit-user-select:").count();
            assert_eq!(styles.matches(" user-select:").count(), prefixed, "{}", path.display());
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
