//! Installs missing Rust targets and components.

use crate::{process, workspace};
use anyhow::{Result, bail};
use duct::{Expression, cmd};
use std::ffi::OsString;
use std::path::Path;

pub use crate::single_file::WASM;

/// Returns a cargo command that runs in the repository root.
pub fn cargo(words: impl IntoIterator<Item: Into<OsString>>) -> Expression {
    cmd("cargo", words).dir(workspace::root())
}

/// Installs the wasm target if needed.
///
/// # Errors
/// Fails if rustup can't add it.
pub fn ready_for_wasm() -> Result<()> {
    let folder = cmd!("rustc", "--print", "target-libdir", "--target", WASM)
        .dir(workspace::root())
        .read()?;
    if Path::new(folder.trim()).is_dir() {
        return Ok(());
    }
    println!("Adding the target {WASM} (first run only, about 20 MB).");
    rustup(&["target", "add", WASM])
}

/// Installs rustfmt and clippy if needed.
///
/// # Errors
/// Fails if rustup can't add them.
pub fn ready_for_lints() -> Result<()> {
    for (command, component) in [("fmt", "rustfmt"), ("clippy", "clippy")] {
        if cargo([command, "--version"]).stdout_null().stderr_null().run().is_err() {
            println!("Adding the component {component} (first run only).");
            rustup(&["component", "add", component])?;
        }
    }
    Ok(())
}

fn rustup(words: &[&str]) -> Result<()> {
    if process::find("rustup").is_none() {
        bail!(
            "cannot run `rustup {}`; install rustup, or get the component from your package manager",
            words.join(" ")
        );
    }
    cmd("rustup", words).dir(workspace::root()).run()?;
    Ok(())
}
