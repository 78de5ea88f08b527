//! Native Binaryen tools from conda-forge. The npm package lacks wasm-split, and Debian's can't read current
//! rustc output.

use crate::{cache, conda, pins, process};
use anyhow::{Context, Result};
use duct::{Expression, cmd};
use std::path::{Path, PathBuf};

/// The Binaryen flags that enable the WebAssembly features which rustc uses for wasm32.
const FEATURES: [&str; 6] = [
    "--enable-bulk-memory",
    "--enable-multivalue",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-sign-ext",
];

/// An installation of Binaryen, the WebAssembly toolkit, in the version that this project pins.
pub struct Binaryen {
    programs: PathBuf,
}

impl Binaryen {
    /// Finds Binaryen in the cache, installing it if needed.
    ///
    /// # Errors
    /// Fails if micromamba is missing or the installation fails.
    pub fn ready() -> Result<Self> {
        let root = cache::folder(
            &format!("wasm-split-{}", pins::WASM_SPLIT),
            |root| process::version(root.join(conda::PROGRAMS).join("wasm-split")).is_some(),
            install,
        )?;
        Ok(Self { programs: root.join(conda::PROGRAMS) })
    }

    /// Runs a Binaryen tool in `folder`.
    ///
    /// # Errors
    /// Fails if the tool does.
    pub fn run(&self, program: &str, folder: &Path, words: &[&str]) -> Result<()> {
        self.command(program, folder, words).run()?;
        Ok(())
    }

    pub fn command(&self, program: &str, folder: &Path, words: &[&str]) -> Expression {
        cmd(self.programs.join(program), FEATURES.iter().chain(words)).dir(folder)
    }
}

fn install(root: &Path) -> Result<()> {
    let package = format!("binaryen={}", pins::WASM_SPLIT);
    println!("Installing {package} for wasm-split (first run only, about 10 s).");
    conda::install(root, &package).context("wasm-split is missing")?;
    Ok(())
}
