//! Installs prebuilt programs from conda-forge.

use crate::process;
use anyhow::{Context, Result};
use duct::cmd;
use std::path::{Path, PathBuf};

/// The folder that holds the installed programs, relative to the folder that is passed to `install`.
pub const PROGRAMS: &str = if cfg!(windows) { "env/Library/bin" } else { "env/bin" };

/// Installs `name=version` in `root`, and returns the folder of its programs.
///
/// # Errors
/// Fails if micromamba is missing or fails.
pub fn install(root: &Path, package: &str) -> Result<PathBuf> {
    let micromamba = process::find("micromamba")
        .with_context(|| format!("put micromamba on PATH to have {package} installed"))?;
    let create = ["create", "--quiet", "--yes", "--prefix", "./env", package];
    let channel = ["--override-channels", "--channel", "conda-forge"];
    cmd(micromamba, create.into_iter().chain(channel)).dir(root).run()?;
    Ok(root.join(PROGRAMS))
}
