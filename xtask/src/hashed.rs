//! Content-hashed file names, which let browsers cache files forever.

use anyhow::Result;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;

/// Writes `content` to a file in `folder` named `{stem}-{hash of content}{ending}`, and returns that name.
pub fn write(folder: &Path, stem: &str, ending: &str, content: &[u8]) -> Result<String> {
    let mut hasher = DefaultHasher::new();
    content.hash(&mut hasher);
    let name = format!("{stem}-{:016x}{ending}", hasher.finish());
    fs::write(folder.join(&name), content)?;
    Ok(name)
}

/// Returns true if the file's name ends in a content hash, as the names from this module and from Trunk do.
pub fn has_hash(file: &Path) -> bool {
    let name = file.file_stem().unwrap_or_default().to_string_lossy();
    let hash = name.trim_end_matches("_bg").rsplit('-').next().unwrap_or_default();
    hash.len() >= 12 && hash.bytes().all(|byte| byte.is_ascii_hexdigit())
}
