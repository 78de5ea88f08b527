//! Replaces the Wasm binary and its loader in Trunk's output folder.

use crate::{hashed, workspace};
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

/// The second part's filename prefix.
pub const SECOND_PART: &str = "second-part";
const PROGRAM: &str = "quorumscope";

/// Returns true if `folder` contains a split build.
pub fn is_split(folder: &Path) -> bool {
    find(folder, SECOND_PART, ".wasm").is_ok()
}

/// Returns the wasm that the page loads first.
pub fn wasm(folder: &Path) -> Result<PathBuf> {
    Ok(folder.join(find(folder, PROGRAM, ".wasm")?))
}

/// Writes both parts and their loader. Returns the second part's path.
pub fn install(folder: &Path, first: &[u8], second: &[u8]) -> Result<PathBuf> {
    let second = hashed::write(folder, SECOND_PART, ".wasm", second)?;
    let mut script = fs::read_to_string(folder.join(find(folder, PROGRAM, ".js")?))?;
    script += &format!("\nconst SECOND_PART = '{second}';\n");
    for name in ["gate.js", "picture.js", "lesson.js", "loader.js"] {
        script += &fs::read_to_string(workspace::root().join("www/split").join(name))?;
    }
    replace(folder, ".js", script.as_bytes())?;
    replace(folder, "_bg.wasm", first)?;
    Ok(folder.join(second))
}

/// Replaces a build artifact and renames it, because browsers cache hashed files forever.
fn replace(folder: &Path, ending: &str, content: &[u8]) -> Result<()> {
    let old = find(folder, PROGRAM, ending)?;
    fs::remove_file(folder.join(&old))?;
    let new = hashed::write(folder, PROGRAM, ending, content)?;
    edit_index(folder, &old, &new)
}

/// Adds the placeholders that the page shows while the first part loads.
pub fn add_pictures(folder: &Path, pictures: &str) -> Result<()> {
    edit_index(folder, "</body>", &format!("{pictures}</body>"))
}

fn edit_index(folder: &Path, old: &str, new: &str) -> Result<()> {
    let index = folder.join("index.html");
    Ok(fs::write(&index, fs::read_to_string(&index)?.replace(old, new))?)
}

fn find(folder: &Path, start: &str, ending: &str) -> Result<String> {
    let found = names(folder, ending)?.into_iter().find(|name| name.starts_with(start));
    found.with_context(|| format!("{} has no {start}*{ending}", folder.display()))
}

/// Lists the file names in `folder` that end with `ending`.
pub fn names(folder: &Path, ending: &str) -> Result<Vec<String>> {
    let entries = fs::read_dir(folder)?.flatten();
    let names = entries.filter_map(|entry| entry.file_name().into_string().ok());
    let mut names: Vec<String> = names.filter(|name| name.ends_with(ending)).collect();
    names.sort();
    Ok(names)
}
