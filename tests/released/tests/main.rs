//! Tests compatibility with the releases, commits 6fadd13, 006572b, 479f356a, 7db9626f, 5fffe91d, dab2db23,
//! cc616a0b and 1465efb2: their scenario files, lessons, lectures, histories, links, receipts, marks, stored runs,
//! CLI and library API.
//!
//! The fixtures in this package were written by or for those commits and must not change. Those of the later
//! releases have the commit in their path. Later versions may add fields and reword sentences, but must keep
//! every recorded field and value (`held.rs`). For `why` and `compare`, only names and types count (`shape.rs`).
//! If a recorded result was wrong, list it in `CORRECTED`: in `files.rs` for a scenario file's expectations, and
//! in `held.rs` for all others.
//!
//! Run the tests with `cargo test --test released`. `cargo xtask api` checks `api.txt`, and
//! `tests/e2e/installed/released.mjs` runs `serve` and `open`.

mod deprecated;
#[path = "../../shared/effort.rs"]
mod effort;
mod export;
mod files;
mod held;
mod lectures;
mod lessons;
mod library;
mod links;
mod marks;
mod opaque;
mod practice;
mod program;
mod receipts;
mod run;
mod shape;
mod storage;

use serde_json::Value;
use std::path::{Path, PathBuf};

/// Resolves a path relative to this package.
fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

fn read(name: &str) -> String {
    let path = path(name);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn read_json(name: &str) -> Value {
    serde_json::from_str(&read(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns the entries of the list file `name`, collected from every release's version of that file.
fn entries_of(name: &str) -> Vec<Value> {
    let releases = [
        "",
        "006572b/",
        "479f356a/",
        "7db9626f/",
        "5fffe91d/",
        "dab2db23/",
        "cc616a0b/",
        "1465efb2/",
    ];
    releases.iter().flat_map(|at| entries(&format!("{at}{name}"))).collect()
}

fn entries(name: &str) -> Vec<Value> {
    serde_json::from_value(read_json(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns a fixture folder's files as sorted `folder/name.json` paths.
fn files_of(folder: &str) -> Vec<String> {
    let entries = std::fs::read_dir(path(folder)).expect("a folder");
    let name = |entry: std::io::Result<std::fs::DirEntry>| entry.expect("a file").file_name();
    let mut names: Vec<String> =
        entries.map(|entry| format!("{folder}/{}", name(entry).to_string_lossy())).collect();
    names.sort();
    assert!(!names.is_empty(), "{folder} is empty");
    names
}
