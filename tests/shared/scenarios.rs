//! Finds and reads the repository's scenario files.

use std::path::{Path, PathBuf};

/// The folder of test scenarios.
pub const SCHEDULES: &str = "tests/scenarios";

/// The folders whose scenarios must meet their expectations.
pub const FOLDERS: [&str; 3] = ["runs", "lessons", SCHEDULES];

/// Returns all scenario files, sorted by name within each folder.
pub fn files() -> impl Iterator<Item = PathBuf> {
    FOLDERS.into_iter().flat_map(files_of)
}

/// Returns a folder's scenario files, sorted by name.
pub fn files_of(folder: &str) -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    let entries = std::fs::read_dir(&folder).expect("the folder is part of the repository");
    let mut files: Vec<PathBuf> = entries
        .map(|entry| entry.expect("a readable entry").path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "json"))
        .collect();
    files.sort();
    assert!(!files.is_empty(), "{} holds no scenario", folder.display());
    files
}

pub fn read(path: &Path) -> String {
    std::fs::read_to_string(path).expect("a readable file")
}
