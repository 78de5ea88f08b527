//! Joins the built page's style sheets. A browser opens six connections to a host, and a dozen sheets
//! would occupy them while the program waits.

use crate::hashed;
use anyhow::Result;
use std::fs;
use std::path::Path;

/// Replaces the style sheets of the page in `folder` with one, in the same order.
///
/// # Errors
/// A file cannot be read or written.
pub fn join(folder: &Path) -> Result<()> {
    let index = folder.join("index.html");
    let (mut page, mut styles) = (String::new(), String::new());
    for line in fs::read_to_string(&index)?.split_inclusive('\n') {
        match sheet_in(line).map(|name| folder.join(name)) {
            Some(sheet) => {
                styles += &fs::read_to_string(&sheet)?;
                fs::remove_file(sheet)?;
            }
            None => page += line,
        }
    }
    let name = hashed::write(folder, "styles", ".css", styles.as_bytes())?;
    let end = format!("<link rel=\"stylesheet\" href=\"./{name}\">\n</head>");
    Ok(fs::write(index, page.replace("</head>", &end))?)
}

/// Returns the file of a style sheet's link, as Trunk writes it.
fn sheet_in(line: &str) -> Option<&str> {
    line.trim().strip_prefix("<link rel=\"stylesheet\" href=\"./")?.split('"').next()
}
