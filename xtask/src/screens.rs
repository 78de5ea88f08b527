//! `cargo xtask screens`: takes screenshots for visual review and the docs.

use crate::{dist, e2e, workspace};
use anyhow::Result;
use clap::Args;
use std::path::PathBuf;

#[derive(Args)]
pub struct Options {
    /// Output folder (default: target/screens)
    folder: Option<PathBuf>,
}

/// Builds the page and takes the screenshots.
///
/// # Errors
/// Fails if the build or the browser fails.
pub fn run(options: &Options) -> Result<()> {
    let folder = match &options.folder {
        None => workspace::scratch()?.with_file_name("screens"),
        // The script runs in a different working directory.
        Some(folder) => std::path::absolute(folder)?,
    };
    dist::build_unsplit()?;
    let (command, _server) = e2e::script("screens.mjs", vec![folder.into()], false)?;
    command.run()?;
    Ok(())
}
