//! Content-hashed file names, which let browsers cache files forever.

use anyhow::Result;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;

/// Writes `content` into `folder`, and returns the file's name.
pub fn write(folder: &Path, stem: &str, ending: &str, content: &[u8]) -> Result<String> {
    let mut hasher = DefaultHasher::new();
    content.hash(&mut hasher);
    let name = format!("{stem}-{:016x}{ending}", hasher.finish());
    fs::write(folder.join(&name), content)?;
    Ok(name)
}
