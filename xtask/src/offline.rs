//! Adds the service worker to `dist/`, with the list of files that `www/offline.js` stores for it.

use crate::{hashed, split, workspace};
use anyhow::Result;
use serde::Serialize;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use walkdir::WalkDir;

const WORKER: &str = "service-worker.js";
const INDEX: &str = "index.html";

/// What the page needs offline, besides `index.html`.
#[derive(Default, Serialize)]
struct Files {
    hashed: Vec<String>,
    unhashed: Vec<String>,
    /// The program in three parts, or in one if it isn't split. A browser stores either this form or the next.
    parts: Vec<String>,
    two_parts: Vec<String>,
    /// A hash of the contents of every file, so that any change gives the file list a new name.
    digest: String,
}

/// Adds the worker, the script that registers it and the list. Each page gets a tag that names the script, the list and
/// the page itself, which tells it from any other page that a host may send in its place.
///
/// # Errors
/// Fails if a file can't be read or written.
pub fn add(folder: &Path) -> Result<()> {
    let www = workspace::root().join("www");
    let script = hashed::write(folder, "offline", ".js", &fs::read(www.join("offline.js"))?)?;
    let files = list(folder)?;
    let list = hashed::write(folder, "offline", ".json", &serde_json::to_vec(&files)?)?;
    fs::copy(www.join(WORKER), folder.join(WORKER))?;
    let pages = files.unhashed.iter().map(String::as_str).filter(|name| name.ends_with(".html"));
    for page in pages.chain([INDEX]) {
        split::add_meta_to(&folder.join(page), "offline", &format!("{script} {list} {page}"))?;
    }
    Ok(())
}

fn list(folder: &Path) -> Result<Files> {
    let (mut files, mut hasher) = (Files::default(), DefaultHasher::new());
    for entry in WalkDir::new(folder).sort_by_file_name() {
        let entry = entry?;
        if entry.file_type().is_dir() {
            continue;
        }
        let name = entry.path().strip_prefix(folder)?.to_string_lossy().replace('\\', "/");
        (&name, fs::read(entry.path())?).hash(&mut hasher);
        // A lesson's card only fills the wait for the download.
        if name == INDEX || name.starts_with(split::CARD) {
            continue;
        }
        let kind = if split::TWO_PARTS.iter().any(|start| name.starts_with(start)) {
            &mut files.two_parts
        } else if name.ends_with(".wasm") {
            &mut files.parts
        } else if hashed::has_hash(entry.path()) {
            &mut files.hashed
        } else {
            &mut files.unhashed
        };
        kind.push(name);
    }
    Ok(Files { digest: format!("{:016x}", hasher.finish()), ..files })
}

#[cfg(test)]
mod tests {
    use super::{fs, list};

    #[test]
    fn the_list_sorts_the_files_and_changes_with_any_of_them() {
        let folder = std::env::temp_dir().join(format!("xtask-offline-{}", std::process::id()));
        fs::create_dir_all(folder.join("lessons")).unwrap();
        let names = [
            "index.html",
            "boot-0123456789abcdef.js",
            "card-cap-0123456789abcdef.html",
            "lessons/cap.json",
            "rest-part-0123456789abcdef.wasm",
            "second-part-0123456789abcdef.wasm",
        ];
        names.iter().for_each(|name| fs::write(folder.join(name), "old").unwrap());
        let files = list(&folder).unwrap();
        assert_eq!(files.hashed, [names[1]]);
        assert_eq!(files.unhashed, [names[3]]);
        assert_eq!(files.two_parts, [names[4]]);
        assert_eq!(files.parts, [names[5]]);
        for name in names {
            let before = list(&folder).unwrap().digest;
            fs::write(folder.join(name), "new").unwrap();
            assert_ne!(list(&folder).unwrap().digest, before, "{name}");
        }
        fs::remove_dir_all(&folder).unwrap();
    }
}
