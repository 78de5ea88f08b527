//! Reads the fixtures in `tests/released`. The module that includes this file gives that folder as `FIXTURES`.

#![allow(dead_code, reason = "each test program uses a part")]

use serde_json::Value;
use std::path::{Path, PathBuf};

/// The releases that have a list of commands and one of links, each with its commit.
const RELEASES: [(&str, &str); 7] = [
    ("0.1.0", "006572b"),
    ("0.2.0", "479f356a"),
    ("0.3.0", "7db9626f"),
    ("0.4.0", "5fffe91d"),
    ("0.5.0", "dab2db23"),
    ("0.6.0", "cc616a0b"),
    ("0.7.0", "1465efb2"),
];

/// Resolves a path relative to the fixtures.
pub fn path(name: &str) -> PathBuf {
    Path::new(super::FIXTURES).join(name)
}

pub fn read(name: &str) -> String {
    let path = path(name);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Reads a JSON file. A fixture names a release's folder by its commit, which this replaces with the version.
pub fn read_json(name: &str) -> Value {
    let text = RELEASES.iter().fold(read(name), |text, (version, commit)| {
        text.replace(&format!("{commit}/"), &format!("{version}/"))
    });
    serde_json::from_str(&text).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns the entries of the list file `name`, collected from every release's version of that file.
pub fn entries_of(name: &str) -> Vec<Value> {
    let lists = RELEASES.iter().map(|(version, _)| format!("{version}/{name}"));
    [name.to_owned()].into_iter().chain(lists).flat_map(|list| entries(&list)).collect()
}

pub fn entries(name: &str) -> Vec<Value> {
    serde_json::from_value(read_json(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns a fixture folder's files as sorted `folder/name.json` paths.
pub fn files_of(folder: &str) -> Vec<String> {
    let entries = std::fs::read_dir(path(folder)).expect("a folder");
    let name = |entry: std::io::Result<std::fs::DirEntry>| entry.expect("a file").file_name();
    let mut names: Vec<String> =
        entries.map(|entry| format!("{folder}/{}", name(entry).to_string_lossy())).collect();
    names.sort();
    assert!(!names.is_empty(), "{folder} is empty");
    names
}

/// Returns the scenario files whose expectations must hold.
pub fn scenario_files() -> impl Iterator<Item = String> {
    let folders = ["", "0.2.0/", "0.3.0/", "0.4.0/", "0.5.0/", "0.6.0/", "0.7.0/"];
    folders.into_iter().flat_map(|at| files_of(&format!("{at}scenarios")))
}
