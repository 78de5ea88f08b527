//! `cargo xtask screens`: takes screenshots for visual review and the docs.

use crate::server::Site;
use crate::{e2e, look, workspace};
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
    /// Take the docs' pictures instead
    #[arg(long, conflicts_with_all = ["folder", "readme"])]
    views: bool,
    /// Use the release build in dist/ instead of the preview
    #[arg(long)]
    release: bool,
}

/// Builds the page and takes the screenshots.
///
/// # Errors
/// Fails if the build or the browser fails.
pub fn run(options: &Options) -> Result<()> {
    let (script, output) = match &options.folder {
        None if options.readme => {
            ("animation.mjs", workspace::root().join("docs/pictures/quorumscope.gif"))
        }
        None if options.views => ("view_pictures.mjs", workspace::root().join("docs/pictures")),
        None => ("screens.mjs", workspace::screens()?),
        // The script runs in a different working directory.
        Some(folder) => ("screens.mjs", std::path::absolute(folder)?),
    };
    let site = Site::of(look::build(options.release)?);
    let (command, _server) = e2e::script(script, vec![output.into()], site)?;
    command.run()?;
    Ok(())
}
