//! Helpers for checking messages without depending on their wording.

use crate::depiction::LogLine;
use crate::scenario::Problem;
use crate::tests::snapshot;

/// Counts the lines that match `template`: a sentence from `text`, with `*` for any name.
pub fn count_lines(lines: &[LogLine], template: &str) -> usize {
    let matches = |line: &&LogLine| {
        let mut parts = template.split('*');
        parts.try_fold(&*line.text, |rest, part| Some(rest.split_once(part)?.1)).is_some()
    };
    lines.iter().filter(matches).count()
}

/// Compares `texts` with the snapshot. Each text must also contain the space-separated words at the same index of `values`,
/// in any order.
#[track_caller]
pub fn hold_values(id: &str, texts: &[impl AsRef<str>], values: &[&str]) {
    let texts: Vec<&str> = texts.iter().map(AsRef::as_ref).collect();
    assert_eq!(texts.len(), values.len(), "{id}: {texts:#?}");
    for (text, values) in texts.iter().zip(values) {
        let words = text.split(|letter: char| !letter.is_alphanumeric() && !"_.-".contains(letter));
        let mut words: Vec<&str> = words.map(|word| word.trim_end_matches('.')).collect();
        for value in values.split_whitespace() {
            let at = words.iter().position(|word| *word == value);
            words.swap_remove(at.unwrap_or_else(|| panic!("{id}: {value} is missing in {text}")));
        }
    }
    snapshot::sentence(id, &texts.join("\n"), &[]);
}

/// Compares the messages in `problems` with the snapshot. The caller checks their locations.
#[track_caller]
pub fn hold_problems(id: &str, problems: &[Problem]) {
    let texts: Vec<&str> = problems.iter().map(Problem::sentence).collect();
    snapshot::sentence(id, &texts.join("\n"), &[]);
}

/// Returns a problem's severity, line, column and path.
pub fn place(problem: &Problem) -> String {
    let (kind, line, column) = (problem.kind(), problem.line(), problem.column());
    format!("{kind:?} {line}:{column} {}", problem.place()).trim_end().to_owned()
}

#[test]
fn a_count_of_one_has_a_singular_noun() {
    const PLURALS: [&str; 8] =
        ["steps", "days", "nodes", "replicas", "answers", "visits", "keys", "copies"];
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/sentences");
    let files = folder.read_dir().expect("a folder").flatten();
    let recorded = files.map(|file| crate::tests::scenarios::read(&file.path()));
    for text in recorded.chain([crate::text::program::run_ended("0 s", 1, 0)]) {
        for line in text.lines() {
            // In "W = 1 nodes", the number belongs to the letter.
            let line = line.replace("= 1", "");
            assert!(!PLURALS.iter().any(|noun| line.contains(&format!(" 1 {noun}"))), "{line}");
        }
    }
}
