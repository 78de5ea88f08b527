//! Adds what a scene's link shows while the program loads. `www/split/poster.js` reads it.

use super::page;
use crate::hashed;
use anyhow::{Context, Result};
use duct::Expression;
use serde::Deserialize;
use std::fs;
use std::path::Path;

#[derive(Deserialize)]
struct Poster {
    name: String,
    links: Vec<String>,
    #[serde(flatten)]
    content: serde_json::Value,
}

/// Adds the posters that `command` prints, if `folder` has a split build. No other has their loader.
///
/// # Errors
/// The command fails, or a file cannot be written.
pub fn add_posters(folder: &Path, command: &Expression) -> Result<()> {
    if page::is_split(folder) {
        install(folder, &command.read()?).context("cannot add the scenes' posters")?;
    }
    Ok(())
}

fn install(folder: &Path, printed: &str) -> Result<()> {
    let mut entries = Vec::new();
    for Poster { name, links, content } in serde_json::from_str::<Vec<Poster>>(printed)? {
        let content = serde_json::to_vec(&content)?;
        let file = hashed::write(folder, &format!("poster-{name}"), ".json", &content)?;
        entries.push(format!("{file},{}", links.join(",")));
    }
    let list = entries.join(" ").replace('&', "&amp;");
    // `cargo xtask rerun` may repeat this step on the same build.
    if fs::read_to_string(folder.join("index.html"))?.contains(&list) {
        return Ok(());
    }
    page::add_meta(folder, "posters", &list)
}

#[cfg(test)]
mod tests {
    use super::{fs, install, page};

    #[test]
    fn the_page_lists_each_file_once_with_its_links() {
        let folder = std::env::temp_dir().join(format!("xtask-posters-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join("index.html"), "</head>").unwrap();
        let printed = r#"[{"name": "a", "links": ["b=1", "c&part=2"], "question": "Why?"}]"#;
        install(&folder, printed).unwrap();
        install(&folder, printed).unwrap();
        let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
        let file = page::names(&folder, ".json").unwrap().concat();
        assert_eq!(read(&file), r#"{"question":"Why?"}"#);
        assert_eq!(read("index.html").matches(&format!("{file},b=1,c&amp;part=2")).count(), 1);
        fs::remove_dir_all(&folder).unwrap();
    }
}
