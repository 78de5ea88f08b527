//! Notices when the files that make up the page change.

use crate::workspace;
use anyhow::{Context, Result, ensure};
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use walkdir::WalkDir;

/// Everything that ends up in `dist/`, or decides how it's built.
const INPUTS: [&str; 30] = [
    ".cargo",
    "Cargo.lock",
    "Cargo.toml",
    "Trunk.toml",
    "build",
    "docs/guide",
    "docs/guide.md",
    "docs/reference/systems.md",
    "examples/week4.md",
    "index.html",
    "lessons",
    "runs",
    "src",
    "tests/e2e/browser.mjs",
    "tests/e2e/first_pictures.mjs",
    "tests/e2e/lesson_rehearsal.mjs",
    "tests/e2e/minify.mjs",
    "tests/e2e/rehearsal.mjs",
    "tests/e2e/rehearsal_page.mjs",
    "tests/e2e/workbench_rehearsal.mjs",
    "tests/e2e/workbench_visitor.mjs",
    "www",
    "xtask/src/dist.rs",
    "xtask/src/finish.rs",
    "xtask/src/hashed.rs",
    "xtask/src/offline.rs",
    "xtask/src/pins.rs",
    "xtask/src/split",
    "xtask/src/split.rs",
    "xtask/src/styles.rs",
];

/// The file in a built page that holds the hash of its sources.
const STAMP: &str = ".sources";

/// Runs a build, and stamps `folder` with the sources as they were when it began. So an edit during the
/// build leaves the page stale.
///
/// # Errors
/// Fails if the build does. The folder then has no stamp.
pub fn build_stamped(folder: &Path, build: impl FnOnce() -> Result<()>) -> Result<()> {
    stamp(&workspace::root(), folder, build)
}

/// Refuses a `dist/` that wasn't built from the current sources.
///
/// # Errors
/// Fails with the commands that build it.
pub fn require_fresh_dist() -> Result<()> {
    ensure!(
        is_fresh(&workspace::root(), &workspace::dist())?,
        "dist/ wasn't built from the current sources; run `cargo xtask dist`, or the faster \
         `cargo xtask dist --quick`"
    );
    Ok(())
}

/// Returns each source file's time of change. It's cheaper than the hash, and good enough for polling.
pub fn modified() -> Vec<(PathBuf, Option<SystemTime>)> {
    let time = |file: &Path| fs::metadata(file).and_then(|file| file.modified()).ok();
    files(&workspace::root()).map(|file| (file.clone(), time(&file))).collect()
}

fn stamp(root: &Path, folder: &Path, build: impl FnOnce() -> Result<()>) -> Result<()> {
    let (sources, stamp) = (hash(root)?, folder.join(STAMP));
    if stamp.exists() {
        fs::remove_file(&stamp)?;
    }
    build()?;
    fs::write(&stamp, sources).with_context(|| format!("cannot write {}", stamp.display()))
}

fn is_fresh(root: &Path, folder: &Path) -> Result<bool> {
    Ok(fs::read_to_string(folder.join(STAMP)).ok() == Some(hash(root)?))
}

/// Hashes the names and contents of the source files. Modification times would make a built page look stale after switching
/// to another branch and back.
fn hash(root: &Path) -> Result<String> {
    let mut hasher = DefaultHasher::new();
    for file in files(root) {
        let content = fs::read(&file).with_context(|| format!("cannot read {}", file.display()))?;
        (file.strip_prefix(root)?, content).hash(&mut hasher);
    }
    Ok(format!("{:016x}\n", hasher.finish()))
}

/// Lists the source files in a fixed order, without editors' swap and backup files.
fn files(root: &Path) -> impl Iterator<Item = PathBuf> {
    let entries =
        INPUTS.iter().flat_map(|input| WalkDir::new(root.join(input)).sort_by_file_name());
    let sources = entries.flatten().filter(|entry| {
        let name = entry.file_name().to_string_lossy();
        entry.file_type().is_file() && !name.starts_with(['.', '#']) && !name.ends_with('~')
    });
    sources.map(walkdir::DirEntry::into_path)
}

#[cfg(test)]
mod tests {
    use super::{INPUTS, is_fresh, stamp};
    use crate::workspace;
    use std::fs;

    #[test]
    fn every_input_exists() {
        for input in INPUTS {
            assert!(workspace::root().join(input).exists(), "{input}");
        }
    }

    #[test]
    fn a_page_is_fresh_only_after_a_whole_build_of_the_same_sources() {
        let root = std::env::temp_dir().join(format!("xtask-sources-{}", std::process::id()));
        let page = root.join("dist");
        for folder in ["dist", "src/text", "www", "docs/contributing"] {
            fs::create_dir_all(root.join(folder)).unwrap();
        }
        let write = |file: &str, text: &str| Ok(fs::write(root.join(file), text)?);
        let is_fresh = || is_fresh(&root, &page).unwrap();
        assert!(!is_fresh());
        for (file, text, stays_fresh) in [
            ("src/text/log.rs", "new", false),
            ("src/text/log.rs", "edited", false),
            ("src/text/log.rs", "edited", true),
            ("src/text/.log.rs.swp", "", true),
            ("www/stage.css", "", false),
            ("docs/contributing/testing.md", "", true),
        ] {
            stamp(&root, &page, || Ok(())).unwrap();
            write(file, text).unwrap();
            assert_eq!(is_fresh(), stays_fresh, "{file}: {text}");
        }
        assert!(stamp(&root, &page, || anyhow::bail!("a failed build")).is_err());
        assert!(!is_fresh());
        stamp(&root, &page, || write("src/text/log.rs", "edited during the build")).unwrap();
        assert!(!is_fresh());
        fs::remove_dir_all(root).unwrap();
    }
}
