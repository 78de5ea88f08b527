//! Compares output with snapshots under `tests`.
//!
//! `UPDATE_EXPECTED=1` rewrites every snapshot that the tests reach. `UPDATE_EXPECTED=sentences` rewrites only
//! wording, so that a rewording can't accept a changed fingerprint. `tests/e2e/sentences.mjs` does the same
//! for the browser.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{Read, Seek, Write};
use std::path::{Path, PathBuf};

/// What a snapshot depends on.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Changes when a sentence is reworded.
    Wording,
    /// A snapshot that changes only when behavior does, such as fingerprints, answers and the positions of errors.
    Data,
}

impl Kind {
    pub fn is_updating(self) -> bool {
        let wanted = std::env::var_os("UPDATE_EXPECTED");
        wanted.is_some_and(|wanted| self == Self::Wording || wanted != "sentences")
    }
}

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(name)
}

/// Compares `found` with the whole file `tests/{name}`.
#[track_caller]
pub fn file(kind: Kind, name: &str, found: &str) {
    if kind.is_updating() {
        return fs::write(path(name), found).expect("a writable snapshot");
    }
    let expected = fs::read_to_string(path(name)).expect("a snapshot");
    assert_eq!(found, expected, "to update tests/{name}, set UPDATE_EXPECTED=1");
}

/// Compares `text` with the entry `id` in `tests/sentences`. An id has the form `topic: name`.
///
/// `data` lists the names and numbers that `text` must contain, however it is worded.
#[track_caller]
pub fn sentence(id: &str, text: &str, data: &[&str]) {
    assert!(!text.trim().is_empty(), "{id}: the text is empty");
    for part in data {
        assert!(text.contains(part), "{id}: {part:?} is missing in {text:?}");
    }
    let lines = text.lines().filter(|line| !line.is_empty());
    let found: String = lines.flat_map(|line| ["  ", line, "\n"]).collect();
    let (topic, _) = id.split_once(": ").expect("an id with a topic");
    let path = path(&format!("sentences/{topic}.txt"));
    if Kind::Wording.is_updating() {
        return set_entry(&path, id, found).expect("a writable snapshot");
    }
    // A new topic has no file yet.
    let snapshot = fs::read_to_string(path).unwrap_or_default();
    let expected = entries(&snapshot).remove(id).unwrap_or_default();
    assert_eq!(found, expected, "{id}: to accept the new wording, run `cargo xtask sentences`");
}

/// Splits a snapshot into ids and the indented lines below them.
fn entries(snapshot: &str) -> BTreeMap<&str, String> {
    let (mut entries, mut lines) = (BTreeMap::new(), snapshot.lines().peekable());
    while let Some(id) = lines.next() {
        let text = std::iter::from_fn(|| lines.next_if(|line| line.starts_with(' ')));
        entries.insert(id, text.flat_map(|line| [line, "\n"]).collect());
    }
    entries
}

fn set_entry(path: &Path, id: &str, text: String) -> std::io::Result<()> {
    let mut file =
        File::options().read(true).write(true).create(true).truncate(false).open(path)?;
    // Tests run in parallel, and many share a topic.
    file.lock()?;
    let mut old = String::new();
    file.read_to_string(&mut old)?;
    let mut entries = entries(&old);
    entries.insert(id, text);
    let new: String = entries.iter().flat_map(|(id, text)| [*id, "\n", text]).collect();
    file.rewind()?;
    file.set_len(0)?;
    file.write_all(new.as_bytes())
}
