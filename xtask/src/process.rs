//! Utilities for finding and running external programs.

use anyhow::{Context, Result};
use duct::Expression;
use std::env;
use std::ffi::OsString;
use std::io::{BufRead, BufReader};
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

/// Runs `command`, echoing each line of stdout and passing it to `read`.
pub fn run_reading(command: &Expression, mut read: impl FnMut(&str)) -> Result<()> {
    let mut output = BufReader::new(command.reader()?);
    let mut line = Vec::new();
    // The reader reports a nonzero exit status as an error at EOF.
    while output.read_until(b'\n', &mut line)? > 0 {
        let text = String::from_utf8_lossy(&line);
        print!("{text}");
        read(text.trim_end());
        line.clear();
    }
    Ok(())
}

/// Waits for a thread's result, and passes on its panic.
pub fn joined<T>(thread: ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

#[cfg(test)]
mod tests {
    use super::run_reading;
    use duct::cmd;

    #[test]
    fn reads_output_even_if_the_program_fails() {
        let mut lines = Vec::new();
        // Any program that prints and fails would do, and cargo is always available.
        let failing = cmd("cargo", ["--list", "--no-such-option"]).stderr_to_stdout();
        assert!(run_reading(&failing, |line| lines.push(line.to_owned())).is_err());
        assert!(lines.iter().any(|line| line.contains("--no-such-option")), "{lines:?}");
    }
}
