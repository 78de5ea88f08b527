//! Finds Node and installs wasm-opt and the end-to-end test dependencies from npm.

use crate::system::System;
use crate::{cache, pins, process, workspace};
use anyhow::{Context, Result, bail};
use duct::{Expression, cmd};
use std::ffi::OsString;
use std::fs;
use std::path::PathBuf;

/// A supported installation of Node and npm.
pub struct Node {
    program: PathBuf,
    npm: PathBuf,
}

impl Node {
    /// Finds Node on PATH.
    ///
    /// # Errors
    /// Fails with installation instructions if Node or npm is missing, or Node is too old.
    pub fn find() -> Result<Self> {
        let wanted = System::here().how_to_get_node();
        let missing = |what: &str| format!("{what} is missing: {wanted}");
        let program = process::find("node").with_context(|| missing("Node"))?;
        let npm = process::find("npm").with_context(|| missing("npm"))?;
        let version = process::version(&program).unwrap_or_default();
        if major(&version).is_none_or(|major| major < pins::NODE_MAJOR) {
            bail!("Node {version} is too old: {wanted}");
        }
        Ok(Self { program, npm })
    }

    /// Returns a command that runs `script`, relative to `tests/e2e`.
    pub fn script(&self, script: impl Into<OsString>, arguments: Vec<OsString>) -> Expression {
        let words = std::iter::once(script.into()).chain(arguments);
        cmd(&self.program, words).dir(workspace::end_to_end())
    }

    /// Returns a command that runs `script` in the repository's root.
    pub fn script_in_root(&self, script: PathBuf, arguments: &[&str]) -> Expression {
        let words = std::iter::once(script.into()).chain(arguments.iter().map(OsString::from));
        cmd(&self.program, words).dir(workspace::root())
    }

    /// Installs the end-to-end test dependencies, unless they already match the lock file.
    ///
    /// # Errors
    /// Fails if npm does.
    pub fn packages(&self) -> Result<()> {
        let folder = workspace::end_to_end();
        let lock = folder.join("package-lock.json");
        let wanted = fs::read(&lock).with_context(|| format!("cannot read {}", lock.display()))?;
        // The stamp exists only after a complete install, because `npm ci` empties the folder first.
        let stamp = folder.join("node_modules").join(".installed-lock.json");
        if fs::read(&stamp).is_ok_and(|installed| installed == wanted) {
            return Ok(());
        }
        println!("Installing the end-to-end test dependencies (a few seconds).");
        cmd!(&self.npm, "ci", "--no-audit", "--no-fund")
            .dir(&folder)
            .env("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")
            .run()?;
        fs::write(&stamp, wanted).with_context(|| format!("cannot write {}", stamp.display()))
    }

    /// Returns the folder containing the pinned wasm-opt, installing it if needed.
    fn wasm_opt(&self) -> Result<PathBuf> {
        let programs = PathBuf::from("node_modules").join(".bin");
        let root = cache::folder(
            &format!("binaryen-{}", pins::BINARYEN),
            |root| root.join(&programs).join("wasm-opt").exists(),
            |root| {
                let package = format!("binaryen@{}", pins::BINARYEN);
                println!("Installing {package} for wasm-opt (first run only, about 10 s).");
                let quiet = ["install", "--no-audit", "--no-fund", "--ignore-scripts", "--prefix"];
                let words = quiet.map(OsString::from).into_iter();
                let words = words.chain([root.as_os_str().to_owned(), package.into()]);
                cmd(&self.npm, words).dir(root).run()?;
                Ok(())
            },
        )?;
        Ok(root.join(programs))
    }
}

/// Finds or installs the pinned wasm-opt and returns its folder. Warns and returns `None` if installing it
/// needs Node and Node is unavailable.
///
/// # Errors
/// Fails if npm does.
pub fn wasm_opt() -> Result<Option<PathBuf>> {
    let (major, _) = pins::BINARYEN.split_once('.').unwrap_or((pins::BINARYEN, ""));
    if let Some(program) = process::find("wasm-opt")
        && process::version(&program)
            .is_some_and(|text| text.split_whitespace().any(|word| word == major))
    {
        return Ok(program.parent().map(PathBuf::from));
    }
    match Node::find() {
        Ok(node) => node.wasm_opt().map(Some),
        Err(reason) => {
            println!("Building without wasm-opt, so the page is a few percent larger. {reason}.");
            Ok(None)
        }
    }
}

fn major(version: &str) -> Option<u32> {
    let version = version.trim().trim_start_matches('v');
    version.split('.').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::major;

    #[test]
    fn reads_the_major_version_that_node_prints() {
        assert_eq!(major("v20.20.2\n"), Some(20));
        assert_eq!(major("nightly"), None);
    }
}
