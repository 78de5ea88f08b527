//! `cargo xtask screens`: takes screenshots for visual review and the docs.

use crate::{dist, e2e, workspace};
use anyhow::Result;
use clap::Args;
use std::path::PathBuf;

#[derive(Args)]
pub struct Options {
    /// Output folder (default: target/screens)
    folder: Option<PathBuf>,
    /// Record the README's animation instead
    #[arg(long, conflicts_with = "folder")]
    readme: bool,
}

/// Builds the page and takes the screenshots.
///
/// # Errors
/// Fails if the build or the browser fails.
pub fn run(options: &Options) -> Result<()> {
    let (script, output) = match &options.folder {
        None if options.readme => ("animation.mjs", workspace::root().join("docs/quorumscope.gif")),
        None => ("screens.mjs", workspace::scratch()?.with_file_name("screens")),
        // The script runs in a different working directory.
        Some(folder) => ("screens.mjs", std::path::absolute(folder)?),
    };
    dist::build_unsplit()?;
    let (command, _server) = e2e::script(script, vec![output.into()], false)?;
    command.run()?;
    Ok(())
}
