//! Builds the page as one HTML file, with no tool but Cargo. The build script and `cargo xtask serve` use it.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

pub const WASM: &str = "wasm32-unknown-unknown";

/// The settings of one build.
pub struct SingleFile {
    pub cargo: OsString,
    /// This machine's target triple.
    pub host: String,
    /// The package's folder.
    pub root: PathBuf,
    /// Cargo's target directory, as an absolute path.
    pub target: PathBuf,
    /// The Cargo profile of the wasm.
    pub profile: &'static str,
}

impl SingleFile {
    /// Compiles the wasm and the packer side by side, then writes the page.
    ///
    /// # Errors
    /// Fails if a file can't be written or Cargo fails. Cargo prints its own reason.
    pub fn write(&self, page: &Path) -> io::Result<()> {
        let manifest = write_packer(&self.root, &self.target.join("pack"))?;
        let packer = |verb| {
            let mut command = self.cargo(verb, &self.host);
            command.args(["--quiet", "--bin=pack"]).arg("--manifest-path").arg(&manifest);
            command
        };
        // The wasm takes longer and ends on one core, so let it go first.
        let mut packer_build = packer("build").arg("--jobs=1").spawn()?;
        let wasm = ["--locked", "--profile", self.profile, "--bin", "quorumscope"];
        let compiled = run(self.cargo("build", WASM).args(wasm));
        // If this build failed, the run below repeats it and fails too.
        packer_build.wait()?;
        compiled?;
        let wasm = self.target.join(WASM).join(self.profile).join("quorumscope.wasm");
        run(packer("run").arg("--").arg(wasm).arg(page))
    }

    /// Returns a Cargo command that ignores an outer build's compiler flags and folders.
    fn cargo(&self, verb: &str, platform: &str) -> Command {
        let mut command = Command::new(&self.cargo);
        command
            .args([verb, "--target", platform])
            .current_dir(&self.root)
            .env("CARGO_TARGET_DIR", &self.target)
            .env("CARGO_BUILD_BUILD_DIR", &self.target)
            .env("CARGO_ENCODED_RUSTFLAGS", "")
            .env_remove("RUSTC_WORKSPACE_WRAPPER")
            .stdout(io::stderr());
        command
    }
}

/// Sets up `pack.rs` and `bindgen.rs` as a package in `folder`, and returns its manifest. It can't be stored as one,
/// because `cargo package` leaves out nested packages.
///
/// # Errors
/// Fails if a file can't be copied.
pub fn write_packer(root: &Path, folder: &Path) -> io::Result<PathBuf> {
    fs::create_dir_all(folder)?;
    // `fs::copy` would keep the read-only flag of a vendored source.
    let copy = |from: &str, to| fs::write(folder.join(to), fs::read(root.join(from))?);
    for name in ["pack.rs", "bindgen.rs", "assemble.rs", "article.rs"] {
        copy(&format!("build/{name}"), name)?;
    }
    copy("Cargo.lock", "Cargo.lock")?;
    copy("build/pack.toml", "Cargo.toml")?;
    Ok(folder.join("Cargo.toml"))
}

fn run(command: &mut Command) -> io::Result<()> {
    let status = command.status()?;
    if status.success() {
        Ok(())
    } else {
        Err(io::Error::other(format!("Cargo failed ({status})")))
    }
}
