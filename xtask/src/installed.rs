//! `cargo xtask installed`: installs the program as a user would, outside the checkout, and tests it in a
//! browser.

use crate::node::Node;
use crate::{browser, e2e, rust, workspace};
use anyhow::{Context, Result, ensure};
use clap::Args;
use duct::cmd;
use std::fmt::Write;
use std::path::{self, Path, PathBuf};
use std::time::Instant;
use std::{env, fs};

/// Cargo profile settings that turn off optimization, which saves minutes. The steps of the build stay the same.
const UNOPTIMIZED: [(&str, &str); 5] = [
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"),
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16"),
    ("CARGO_PROFILE_RELEASE_STRIP", "symbols"),
    ("CARGO_PROFILE_PAGE_OPT_LEVEL", "0"),
];

#[derive(Args, Default)]
pub struct Options {
    /// Optimize as a real install does, which takes several times longer
    #[arg(long)]
    optimized: bool,
}

/// Installs from a git URL and from the package, and tests both.
///
/// # Errors
/// Fails if an install or a test does.
pub fn run(options: &Options) -> Result<()> {
    rust::ready_for_wasm()?;
    println!("Installing, which takes a few minutes.");
    install(options)?.test()
}

/// The program, installed twice for testing: once from a git URL and once from the package.
struct Installs {
    folder: PathBuf,
    /// Sentences that report how long each install took.
    times: String,
}

/// Installs from a git URL and from the package. Shows Cargo's output only if it fails.
///
/// # Errors
/// Fails if an install does. The files are then kept for inspection.
fn install(options: &Options) -> Result<Installs> {
    let folder = env::temp_dir().join(format!("quorumscope-installed-{}", std::process::id()));
    fs::create_dir(&folder)?;
    let target = path::absolute(workspace::scratch()?)?.join("installed");
    let sources = folder.join("sources");
    let url = file_url(&snapshot(&sources)?.to_string_lossy());
    let package = unpacked(&sources)?.display().to_string();
    let mut times = String::new();
    // Cargo reuses the first install's build for the second. The package goes first, because it has fewer
    // files. The git install then shows that Cargo finds and resolves exactly one package.
    for (name, flag, source) in [("package", "--path", package), ("git", "--git", url)] {
        let start = Instant::now();
        let install = cmd!("cargo", "install", "--locked", flag, source, "--root", name)
            .dir(&folder)
            .env("CARGO_TARGET_DIR", &target)
            .env_remove("QUORUMSCOPE_NO_PAGE");
        let settings = UNOPTIMIZED.iter().filter(|_| !options.optimized);
        let install = settings.fold(install, |command, (name, value)| command.env(name, value));
        let ended = install.stderr_to_stdout().stdout_capture().unchecked().run()?;
        let output = String::from_utf8_lossy(&ended.stdout);
        ensure!(ended.status.success(), "the {name} install failed:\n{output}");
        writeln!(times, "The {name} install took {:.0} s.", start.elapsed().as_secs_f64())?;
    }
    fs::remove_dir_all(sources)?;
    fs::remove_dir_all(target)?;
    Ok(Installs { folder, times })
}

impl Installs {
    /// Tests both programs in a browser, and removes them.
    ///
    /// # Errors
    /// Fails if a test does. The programs are then kept for inspection.
    fn test(self) -> Result<()> {
        print!("{}", self.times);
        let node = Node::find()?;
        node.packages()?;
        let words = ["test", "--config", "installed/playwright.config.mjs"];
        let playwright = node
            .script(e2e::PLAYWRIGHT, words.map(Into::into).into())
            .env("CHROMIUM_PATH", browser::program()?)
            .env("QUORUMSCOPE_INSTALLS", &self.folder);
        playwright.run()?;
        Ok(fs::remove_dir_all(self.folder)?)
    }
}

/// Commits the working tree to a new repository, so that uncommitted changes are tested too.
fn snapshot(sources: &Path) -> Result<PathBuf> {
    let repository = sources.join("quorumscope.git");
    cmd!("git", "init", "--quiet", "--bare", &repository).run()?;
    let git = |words: &[&str]| {
        let author = ["-c", "user.name=Test", "-c", "user.email=test@example.org"];
        let command = cmd("git", [&author, words].concat()).dir(workspace::root());
        command.env("GIT_DIR", &repository).env("GIT_WORK_TREE", ".").run()
    };
    git(&["add", "--all"])?;
    git(&["commit", "--quiet", "--no-gpg-sign", "--message", "Snapshot"])?;
    Ok(repository)
}

/// Runs `cargo package` and returns the folder that it's unpacked in.
fn unpacked(sources: &Path) -> Result<PathBuf> {
    let words = ["package", "--package=quorumscope", "--quiet", "--no-verify", "--allow-dirty"];
    rust::cargo(words).env("CARGO_TARGET_DIR", sources).run()?;
    let mut files = fs::read_dir(sources.join("package"))?.flatten().map(|entry| entry.path());
    let archive = files.find(|file| file.extension().is_some_and(|ending| ending == "crate"));
    let archive = archive.context("cargo package wrote no archive")?;
    // `-m` replaces the archive's fixed file times, which would make a cached build look fresh.
    // GNU tar would take the drive letter of a Windows path for a host, so pass only the name.
    let name = archive.file_name().context("the archive has no name")?;
    cmd!("tar", "-xzmf", name).dir(sources.join("package")).run()?;
    Ok(archive.with_extension(""))
}

/// Converts an absolute Unix or Windows path to a URL.
fn file_url(path: &str) -> String {
    format!("file:///{}", path.replace('\\', "/").trim_start_matches('/'))
}

#[cfg(test)]
mod tests {
    use super::file_url;

    #[test]
    fn paths_of_every_system_become_urls() {
        assert_eq!(file_url("/tmp/a.git"), "file:///tmp/a.git");
        assert_eq!(file_url(r"C:\Temp\a.git"), "file:///C:/Temp/a.git");
    }
}
