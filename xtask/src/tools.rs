//! Finds the pinned build tools on PATH or in the project's cache. Missing tools are installed in the cache
//! and never replace the user's own.

use crate::progress::Progress;
use crate::{cache, conda, pins, process, single_file, workspace};
use anyhow::Result;
use duct::cmd;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Where a tool comes from if it can't be downloaded with cargo-binstall.
#[derive(Clone, Copy)]
enum Source {
    /// The tool is compiled with `cargo install`.
    Crate,
    /// The tool comes from conda-forge's package of the same name. If that fails, its crate is compiled.
    CondaForge,
    /// The project's own packer (`build/bindgen.rs`) is compiled instead of the tool. It contains the part of the tool that
    /// the project uses.
    Packer,
}

/// A program that the tasks run.
pub struct Tool {
    package: &'static str,
    version: &'static str,
    /// The names of the tool's executables that the tasks use.
    programs: &'static [&'static str],
    /// The Cargo features that the executables need, separated by commas.
    features: &'static str,
    source: Source,
}

/// Bundles the page.
pub const TRUNK: Tool = Tool {
    package: "trunk",
    version: pins::TRUNK,
    programs: &["trunk"],
    features: "",
    source: Source::CondaForge,
};

/// Generates the JavaScript bindings.
pub const WASM_BINDGEN: Tool =
    Tool { programs: &["wasm-bindgen"], source: Source::Packer, ..WASM_TEST_RUNNER };

/// Runs wasm tests in a browser.
pub const WASM_TEST_RUNNER: Tool = Tool {
    package: "wasm-bindgen-cli",
    version: pins::WASM_BINDGEN,
    programs: &["wasm-bindgen-test-runner"],
    features: "",
    source: Source::Crate,
};

/// Collects the license notices of the page's crates.
pub const CARGO_ABOUT: Tool = Tool {
    package: "cargo-about",
    version: pins::CARGO_ABOUT,
    programs: &["cargo-about"],
    features: "cli",
    source: Source::Crate,
};

/// Time limit for downloading a prebuilt tool.
const DOWNLOAD: Duration = Duration::from_secs(120);

impl Tool {
    /// Returns the folder containing the tool, if it's installed.
    pub fn found(&self) -> Result<Option<PathBuf>> {
        if let Some(folder) = self.on_path() {
            return Ok(Some(folder));
        }
        let folder = cache::place(&self.name())?.join("bin");
        Ok(self.runs_in(&folder).then_some(folder))
    }

    /// Returns the folder containing the tool, installing it if needed.
    ///
    /// # Errors
    /// Fails if the tool can't be installed.
    pub fn ready(&self) -> Result<PathBuf> {
        match self.found()? {
            Some(folder) => Ok(folder),
            None => self.install(&Progress::of([self.name()])),
        }
    }

    /// Returns the name of the tool's first program and its version, joined by a hyphen.
    pub fn name(&self) -> String {
        format!("{}-{}", self.programs[0], self.version)
    }

    /// Installs the tool in the cache and returns its `bin` folder.
    ///
    /// # Errors
    /// Fails if the tool can't be downloaded or compiled.
    pub fn install(&self, progress: &Progress) -> Result<PathBuf> {
        let root = cache::folder(
            &self.name(),
            |root| self.runs_in(&root.join("bin")),
            |root| {
                println!("Installing {} for this project (first run only).", self.name());
                let binstall = process::find("cargo-binstall");
                if binstall.is_some_and(|binstall| self.download(&binstall, root)) {
                    return Ok(());
                }
                match self.source {
                    Source::CondaForge if self.copy_from_conda_forge(root) => Ok(()),
                    Source::CondaForge | Source::Crate => self.compile(root, progress),
                    Source::Packer => self.compile_packer(root, progress),
                }
            },
        )?;
        progress.end(&self.name());
        Ok(root.join("bin"))
    }

    fn on_path(&self) -> Option<PathBuf> {
        let first = process::find(self.programs.first()?)?;
        let folder = first.parent()?;
        self.runs_in(folder).then(|| folder.to_path_buf())
    }

    fn runs_in(&self, folder: &Path) -> bool {
        self.programs.iter().all(|program| {
            process::version(folder.join(program))
                .is_some_and(|text| text.split_whitespace().any(|word| word == self.version))
        })
    }

    /// Downloads the tool's official binaries with cargo-binstall. Returns true if they run on this machine.
    fn download(&self, binstall: &Path, root: &Path) -> bool {
        let package = format!("{}@{}", self.package, self.version);
        let built = ["--strategies", "crate-meta-data", "--no-symlinks", "--no-confirm"];
        let fetching = cmd(binstall, built.into_iter().chain([package.as_str()]))
            .env("CARGO_INSTALL_ROOT", root)
            .dir(root)
            .stdin_null()
            .stdout_null()
            .stderr_null()
            .unchecked()
            .start();
        let Ok(fetching) = fetching else { return false };
        // Ignore errors, because we can fall back to compiling.
        if !matches!(fetching.wait_timeout(DOWNLOAD), Ok(Some(_))) {
            let _ = fetching.kill();
        }
        self.runs_in(&root.join("bin"))
    }

    /// Installs conda-forge's build of the tool under `root`. Returns true if that succeeded and the tool runs on this
    /// machine.
    fn copy_from_conda_forge(&self, root: &Path) -> bool {
        let folder = conda::install(root, &format!("{}={}", self.package, self.version));
        folder.is_ok_and(|folder| self.copy_programs(&folder, root).is_ok())
            && self.runs_in(&root.join("bin"))
    }

    fn compile_packer(&self, root: &Path, progress: &Progress) -> Result<()> {
        let folder = root.join("pack");
        single_file::write_packer(&workspace::root(), &folder)?;
        let cargo = cmd!("cargo", "build", "--bin", self.programs[0], "--target-dir=target")
            .dir(&folder)
            .env_remove("CARGO_BUILD_TARGET");
        progress.run(&self.name(), &cargo)?;
        self.copy_programs(&folder.join("target/debug"), root)?;
        Ok(fs::remove_dir_all(folder)?)
    }

    fn copy_programs(&self, folder: &Path, root: &Path) -> Result<()> {
        fs::create_dir_all(root.join("bin"))?;
        for program in self.programs {
            let file = format!("{program}{}", std::env::consts::EXE_SUFFIX);
            fs::copy(folder.join(&file), root.join("bin").join(&file))?;
        }
        Ok(())
    }

    fn compile(&self, root: &Path, progress: &Progress) -> Result<()> {
        let package = format!("{}@{}", self.package, self.version);
        // We don't need the default features, which add HTTPS downloads. The dev profile compiles minutes
        // faster and adds only a second to each page build.
        let words = ["install", &package, "--locked", "--no-default-features", "--profile", "dev"];
        let cargo = cmd("cargo", words.into_iter().chain(["--features", self.features]))
            // Build outside the repository to avoid its Cargo config and target directory.
            .dir(root)
            .env("CARGO_INSTALL_ROOT", root)
            .env("CARGO_PROFILE_DEV_DEBUG", "none")
            .env("CARGO_PROFILE_DEV_DEBUG_ASSERTIONS", "false")
            .env("CARGO_PROFILE_DEV_OVERFLOW_CHECKS", "false")
            .env("CARGO_PROFILE_DEV_PANIC", "abort")
            .env("CARGO_PROFILE_DEV_STRIP", "symbols")
            // Suppress cargo's advice to add this temporary folder to PATH.
            .env("PATH", process::path_with(&[root.join("bin")])?)
            .env_remove("CARGO_TARGET_DIR")
            .env_remove("CARGO_BUILD_TARGET");
        progress.run(&self.name(), &cargo)
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::{Source, Tool};
    use std::fs;
    use std::os::unix::fs::PermissionsExt;
    use std::path::{Path, PathBuf};

    const TOOL: Tool = Tool {
        package: "tool",
        version: "1.2.3",
        programs: &["tool"],
        features: "",
        source: Source::Crate,
    };

    /// Creates a fake cargo-binstall.
    fn binstall(folder: &Path, script: &str) -> PathBuf {
        fs::create_dir_all(folder.join("bin")).expect("prepares");
        let file = folder.join("binstall");
        fs::write(&file, format!("#!/bin/sh\n{script}\n")).expect("prepares");
        fs::set_permissions(&file, fs::Permissions::from_mode(0o755)).expect("prepares");
        file
    }

    #[test]
    fn accepts_a_download_only_if_it_has_the_pinned_version() {
        let folder = std::env::temp_dir().join(format!("xtask-binstall-{}", std::process::id()));
        let brings = |version: &str| {
            let tool = "$CARGO_INSTALL_ROOT/bin/tool";
            format!("printf '#!/bin/sh\\necho tool {version}\\n' > {tool}; chmod +x {tool}")
        };
        for (script, arrives) in
            [("exit 1".to_owned(), false), (brings("1.2.4"), false), (brings("1.2.3"), true)]
        {
            let program = binstall(&folder, &script);
            assert_eq!(TOOL.download(&program, &folder), arrives, "{script}");
        }
        fs::remove_dir_all(folder).expect("cleans up");
    }
}
