//! Compares sentences with the snapshot in `tests/sentences`. See `docs/testing.md`.

use std::fs::{self, OpenOptions};
use std::io::Write;
use std::path::PathBuf;

/// Returns the file that collects sentences while `cargo xtask sentences` runs.
pub fn recording() -> Option<PathBuf> {
    std::env::var_os("QUORUMSCOPE_RECORD_SENTENCES").map(PathBuf::from)
}

/// Compares `text` with the snapshot entry `id`, which has the form `topic: name`.
///
/// `data` lists the names and numbers that `text` must contain, however it is worded.
#[track_caller]
pub fn hold(id: &str, text: &str, data: &[&str]) {
    assert!(!text.trim().is_empty(), "{id}: the text is empty");
    for part in data {
        assert!(text.contains(part), "{id}: {part:?} is missing in {text:?}");
    }
    let found: Vec<String> =
        text.lines().filter(|line| !line.is_empty()).map(|line| format!("  {line}")).collect();
    if let Some(path) = recording() {
        let mut file = OpenOptions::new().append(true).open(path).expect("the recording");
        // Use a single write so that output from parallel tests doesn't interleave.
        let entry = format!("{id}\n{}\n", found.join("\n"));
        return file.write_all(entry.as_bytes()).expect("a writable recording");
    }
    let (topic, _) = id.split_once(": ").expect("an id with a topic");
    let path = format!("{}/tests/sentences/{topic}.txt", env!("CARGO_MANIFEST_DIR"));
    let snapshot = fs::read_to_string(path).unwrap_or_default();
    let entry = snapshot.lines().skip_while(|line| *line != id).skip(1);
    let expected: Vec<&str> = entry.take_while(|line| line.starts_with(' ')).collect();
    assert_eq!(found, expected, "{id}: to accept the new wording, run `cargo xtask sentences`");
}
