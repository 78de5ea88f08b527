//! Gets the library's description from rustdoc, which expands macros and resolves re-exports.
//!
//! Rustdoc's JSON is unstable, so stable Rust needs `RUSTC_BOOTSTRAP`. Some build scripts watch that variable,
//! and setting it for Cargo would rebuild most dependencies. So Cargo runs xtask as a wrapper around rustdoc,
//! and the wrapper sets it.

use crate::{rust, workspace};
use anyhow::{Context, Result};
use duct::cmd;
use serde_json::Value;
use std::{env, fs};

pub const FLAGS: [&str; 4] =
    ["-Zunstable-options", "--output-format=json", "--document-hidden-items", "-Dwarnings"];

/// The environment variable that makes xtask act as a wrapper around rustdoc.
const WRAPPER: &str = "QUORUMSCOPE_WRAP_RUSTDOC";

/// Returns rustdoc's JSON for the library. Fails if rustdoc warns.
pub fn document() -> Result<Value> {
    // With an example, Cargo picks the same features as for clippy and reuses its checked dependencies.
    rust::cargo(["doc", "--workspace", "--no-deps", "--lib", "--example=xtask"])
        .env("RUSTDOC", env::current_exe()?)
        .env("CARGO_ENCODED_RUSTDOCFLAGS", FLAGS.join("\x1f"))
        .env(WRAPPER, "1")
        .run()?;
    let file = workspace::scratch()?.with_file_name("doc").join("quorumscope.json");
    let json = fs::read(&file).with_context(|| format!("cannot read {}", file.display()))?;
    Ok(serde_json::from_slice(&json)?)
}

/// Runs rustdoc and returns whether it succeeded. Returns `None` unless xtask was started as the wrapper.
pub fn run_as_wrapper() -> Option<Result<bool>> {
    env::var_os(WRAPPER)?;
    let rustdoc = cmd("rustdoc", env::args_os().skip(1)).env("RUSTC_BOOTSTRAP", "1").unchecked();
    Some(rustdoc.run().map(|ended| ended.status.success()).context("cannot run rustdoc"))
}
