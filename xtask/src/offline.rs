//! Adds the service worker to `dist/`, with the list of files that `www/offline.js` stores for it.

use crate::{hashed, split, workspace};
use anyhow::Result;
use serde::Serialize;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use walkdir::WalkDir;

const WORKER: &str = "service-worker.js";

/// What the page needs offline, besides `index.html` and the parts of the program that a visitor has loaded.
#[derive(Default, Serialize)]
struct Files {
    hashed: Vec<String>,
    unhashed: Vec<String>,
    /// A hash of the contents of every file, so that any change gives the file list a new name.
    digest: String,
}

/// Adds the worker, the script that registers it and the list.
///
/// # Errors
/// Fails if a file can't be read or written.
pub fn add(folder: &Path) -> Result<()> {
    let www = workspace::root().join("www");
    let script = hashed::write(folder, "offline", ".js", &fs::read(www.join("offline.js"))?)?;
    let list = hashed::write(folder, "offline", ".json", &serde_json::to_vec(&list(folder)?)?)?;
    fs::copy(www.join(WORKER), folder.join(WORKER))?;
    split::add_meta(folder, "offline", &format!("{script} {list}"))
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
        if name == "index.html" || name.ends_with(".wasm") || name.starts_with(split::CARD) {
            continue;
        }
        let kind =
            if hashed::has_hash(entry.path()) { &mut files.hashed } else { &mut files.unhashed };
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
        ];
        names.iter().for_each(|name| fs::write(folder.join(name), "old").unwrap());
        let files = list(&folder).unwrap();
        assert_eq!(files.hashed, [names[1]]);
        assert_eq!(files.unhashed, [names[3]]);
        for name in names {
            let before = list(&folder).unwrap().digest;
            fs::write(folder.join(name), "new").unwrap();
            assert_ne!(list(&folder).unwrap().digest, before, "{name}");
        }
        fs::remove_dir_all(&folder).unwrap();
    }
}
