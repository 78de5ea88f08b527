//! Utilities for finding and running external programs.

use anyhow::{Context, Result};
use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::thread::ScopedJoinHandle;

/// Looks up `program` on PATH.
pub fn find(program: &str) -> Option<PathBuf> {
    which::which(program).ok()
}

/// Returns PATH with `folders` prepended.
pub fn path_with(folders: &[PathBuf]) -> Result<OsString> {
    let old = env::var_os("PATH").unwrap_or_default();
    env::join_paths(folders.iter().cloned().chain(env::split_paths(&old)))
        .context("cannot add a folder to PATH")
}

/// Returns the output of `program --version`, or `None` if it fails.
pub fn version(program: impl AsRef<Path>) -> Option<String> {
    let program = program.as_ref();
    duct::cmd(program, ["--version"]).stdin_null().stderr_null().read().ok()
}

/// Waits for a thread's result, and passes on its panic.
pub fn joined<T>(thread: ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}
