//! Tests compatibility with the first release, commit 6fadd13: its scenario files, lessons, links, receipts,
//! stored runs, CLI and library API.
//!
//! The fixtures in this package were written by or for that commit and must not change. Later versions may
//! add fields and reword sentences, but must keep every recorded field and value (`held.rs`).
//!
//! Run the tests with `cargo test --workspace --test released`. To run them against the release itself:
//!
//! ```text
//! git worktree add ../first 6fadd13
//! cp -r tests/released ../first/tests
//! cd ../first
//! sed -i 's/^members = .*/members = ["tests\/released", "xtask"]/' Cargo.toml
//! cargo test --workspace --test released
//! ```

mod files;
mod held;
mod lessons;
mod library;
mod links;
mod program;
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
