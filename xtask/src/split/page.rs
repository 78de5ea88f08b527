//! Replaces the Wasm binary and its loader in Trunk's output folder.

use crate::node::Node;
use crate::{hashed, workspace};
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

// The files' prefixes.
pub const PROGRAM: &str = "quorumscope";
pub const LESSON_PART: &str = "lesson-part";
const SECOND_PART: &str = "second-part";
/// The file name prefixes of the Wasm binary's two-part split, which the page loads when it's opened from a link. The first
/// part has the code that the workbench runs, and the second has the rest.
pub const TWO_PARTS: [&str; 2] = ["workbench-part", "rest-part"];
pub const CARD: &str = "card";

/// A module with nothing in it.
const EMPTY: &[u8] = b"\0asm\x01\0\0\0";

/// Returns true if `folder` contains a split build.
pub fn is_split(folder: &Path) -> bool {
    find(folder, SECOND_PART, ".wasm").is_ok()
}

/// Returns the wasm that the page loads first.
pub fn wasm(folder: &Path) -> Result<PathBuf> {
    Ok(folder.join(find(folder, PROGRAM, ".wasm")?))
}

/// Writes the first part of the split Wasm binary and its loader, with empty modules for the other parts. Returns the path
/// of the lessons' part.
pub fn install_first(folder: &Path, first: &[u8]) -> Result<PathBuf> {
    let mut script = fs::read_to_string(folder.join(find(folder, PROGRAM, ".js")?))?;
    let sources = workspace::root().join("www/split");
    for name in names(&sources, ".js")? {
        script += &fs::read_to_string(sources.join(name))?;
    }
    replace(folder, (PROGRAM, ".js"), script.as_bytes())?;
    replace(folder, (PROGRAM, "_bg.wasm"), first)?;
    let lesson = hashed::write(folder, LESSON_PART, ".wasm", EMPTY)?;
    let second = hashed::write(folder, SECOND_PART, ".wasm", EMPTY)?;
    add_meta(folder, "program-parts", &format!("{lesson} {second}"))?;
    Ok(folder.join(lesson))
}

pub fn install_rest(folder: &Path, lesson: &[u8], second: &[u8]) -> Result<()> {
    replace(folder, (LESSON_PART, ".wasm"), lesson)?;
    replace(folder, (SECOND_PART, ".wasm"), second)
}

/// Writes the Wasm binary's two-part split, `workbench` and `rest`, into `folder`. Also records the download sizes that the
/// progress bar needs.
pub fn install_two_parts(folder: &Path, workbench: &[u8], rest: &[u8]) -> Result<()> {
    let mut parts_bytes = 0;
    for part in [PROGRAM, LESSON_PART, SECOND_PART] {
        parts_bytes += fs::metadata(folder.join(find(folder, part, ".wasm")?))?.len();
    }
    add_meta(folder, "parts-bytes", &parts_bytes.to_string())?;
    add_meta(folder, "workbench-bytes", &workbench.len().to_string())?;
    add_meta(folder, "two-parts-bytes", &(workbench.len() + rest.len()).to_string())?;
    add_meta(
        folder,
        "program-workbench",
        &hashed::write(folder, TWO_PARTS[0], ".wasm", workbench)?,
    )?;
    add_meta(folder, "program-rest", &hashed::write(folder, TWO_PARTS[1], ".wasm", rest)?)
}

/// Minifies the scripts and the style sheet that download before the first part of the Wasm binary.
pub fn minify(folder: &Path, node: &Node) -> Result<()> {
    let files = [(PROGRAM, ".js"), ("boot", ".js"), ("translation", ".js"), ("styles", ".css")];
    for (start, ending) in files {
        let file = std::path::absolute(folder.join(find(folder, start, ending)?))?;
        let minified = node.script("minify.mjs", vec![file.into()]).read()?;
        replace(folder, (start, ending), minified.as_bytes())?;
    }
    Ok(())
}

/// Replaces the content of the built file whose name has this `start` and `ending`. The file gets a new content hash in its
/// name, because browsers cache hashed files forever.
fn replace(folder: &Path, (start, ending): (&str, &str), content: &[u8]) -> Result<()> {
    let old = find(folder, start, ending)?;
    fs::remove_file(folder.join(&old))?;
    let new = hashed::write(folder, start, ending, content)?;
    edit_index(folder, &old, &new)
}

/// Adds the pictures and lesson cards that the page shows while the first part of the Wasm binary loads. They come from the
/// folder `rehearsed`, which is filled by playing the page during the build.
pub fn add_pictures(folder: &Path, rehearsed: &Path) -> Result<()> {
    let card = |file: &String| {
        let stem = format!("{CARD}-{}", file.trim_end_matches(".card"));
        hashed::write(folder, &stem, ".html", &fs::read(rehearsed.join(file))?)
    };
    let cards = names(rehearsed, ".card")?.iter().map(card).collect::<Result<Vec<_>>>()?;
    add_meta(folder, "lesson-cards", &cards.join(" "))?;
    let pictures = fs::read_to_string(rehearsed.join("pictures.html"))?;
    edit_index(folder, "</body>", &format!("{pictures}</body>"))
}

/// Passes a value to the loader through a `<meta>` tag in the page. The loader splits list values at spaces.
pub fn add_meta(folder: &Path, name: &str, value: &str) -> Result<()> {
    add_meta_to(&folder.join("index.html"), name, value)
}

/// Adds a `<meta>` tag to any built page.
pub fn add_meta_to(page: &Path, name: &str, value: &str) -> Result<()> {
    edit(page, "</head>", &format!("<meta name=\"{name}\" content=\"{value}\">\n</head>"))
}

fn edit_index(folder: &Path, old: &str, new: &str) -> Result<()> {
    edit(&folder.join("index.html"), old, new)
}

fn edit(page: &Path, old: &str, new: &str) -> Result<()> {
    Ok(fs::write(page, fs::read_to_string(page)?.replace(old, new))?)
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
