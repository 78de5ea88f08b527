//! `cargo xtask look`: rebuilds the page and takes the screenshots that you name.

use crate::server::Site;
use crate::{dist, e2e, workspace};
use anyhow::Result;
use clap::Args;
use serde_json::json;
use std::path::{self, PathBuf};

#[derive(Args)]
pub struct Options {
    /// A link or its fragment, such as `lesson=quorum&step=3`, or a scenario file (default: a first visit)
    link: Option<String>,
    /// A state from tests/e2e/states.mjs, such as `node-menu`
    #[arg(long, conflicts_with = "link")]
    state: Option<String>,
    /// Put every step of the linked lesson on one sheet, before and after it plays
    #[arg(long, requires = "link")]
    steps: bool,
    /// Sizes, with commas: desk, projector, phone, sideways, hall, classroom, or like 800x600
    #[arg(long, value_delimiter = ',', default_value = "desk")]
    size: Vec<String>,
    /// Themes, with commas
    #[arg(long, value_delimiter = ',', default_value = "light", value_parser = ["light", "dark"])]
    theme: Vec<String>,
    /// Output folder (default: target/screens)
    #[arg(long, value_name = "FOLDER")]
    output: Option<PathBuf>,
    /// Look at the release build in dist/, and build it first if it's stale
    #[arg(long)]
    release: bool,
}

/// Prints the path of each screenshot.
///
/// # Errors
/// Fails if the build or the browser fails.
pub fn run(options: &Options) -> Result<()> {
    let folder = match &options.output {
        // The script runs in a different working directory.
        Some(folder) => path::absolute(folder)?,
        None => workspace::screens()?,
    };
    let link = options.link.as_deref().unwrap_or_default();
    let file = link.ends_with(".json").then(|| path::absolute(link)).transpose()?;
    let wanted = json!({
        "link": link,
        "file": file,
        "state": options.state,
        "steps": options.steps,
    "sizes": options.size,
        "themes": options.theme,
        "folder": folder,
    });
    let site = Site::of(build(options.release)?);
    let (command, _server) = e2e::script("look.mjs", vec![wanted.to_string().into()], site)?;
    command.run()?;
    Ok(())
}

/// Builds the preview or the release, and returns its folder.
///
/// # Errors
/// Fails if the build does.
pub fn build(is_release: bool) -> Result<PathBuf> {
    if !is_release {
        return dist::build_preview();
    }
    if !dist::is_current_release() {
        dist::build()?;
    }
    Ok(workspace::dist())
}
