//! `cargo xtask installed`: installs the program as a user would, outside the checkout, and tests it in a
//! browser.

use crate::counts::Counts;
use crate::node::Node;
use crate::{browser, e2e, process, rust, workspace};
use anyhow::{Context, Result};
use clap::Args;
use duct::cmd;
use std::path::{self, Path, PathBuf};
use std::time::Instant;
use std::{env, fs};

/// Profile settings that replace minutes of optimization. The steps of the build stay the same.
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

/// Installs from a git URL and from the package, tests both, and adds the results to `counts`.
///
/// # Errors
/// Fails if an install or a test does. The files are then kept for inspection.
pub fn run(options: &Options, counts: &mut Counts) -> Result<()> {
    rust::ready_for_wasm()?;
    let folder = env::temp_dir().join(format!("quorumscope-installed-{}", std::process::id()));
    fs::create_dir(&folder)?;
    let target = path::absolute(workspace::scratch()?)?.join("installed");
    let sources = folder.join("sources");
    let url = format!("file://{}", snapshot(&sources)?.display());
    let package = unpacked(&sources)?.display().to_string();
    // Cargo reuses the first install's build for the second. The package goes first, because it has fewer
    // files. The git install then shows that Cargo finds and resolves exactly one package.
    for (name, flag, source) in [("package", "--path", package), ("git", "--git", url)] {
        let start = Instant::now();
        let install = cmd!("cargo", "install", "--locked", flag, source, "--root", name)
            .dir(&folder)
            .env("CARGO_TARGET_DIR", &target)
            .env_remove("QUORUMSCOPE_NO_PAGE");
        let settings = UNOPTIMIZED.iter().filter(|_| !options.optimized);
        settings.fold(install, |command, (name, value)| command.env(name, value)).run()?;
        println!("The {name} install took {:.0} s.", start.elapsed().as_secs_f64());
    }
    fs::remove_dir_all(sources)?;
    test(&folder, counts)?;
    fs::remove_dir_all(target)?;
    Ok(fs::remove_dir_all(folder)?)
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
    let words = ["package", "--quiet", "--no-verify", "--allow-dirty"];
    rust::cargo(words).env("CARGO_TARGET_DIR", sources).run()?;
    let mut files = fs::read_dir(sources.join("package"))?.flatten().map(|entry| entry.path());
    let archive = files.find(|file| file.extension().is_some_and(|ending| ending == "crate"));
    let archive = archive.context("cargo package wrote no archive")?;
    // `-m` replaces the archive's fixed file times, which would make a cached build look fresh.
    cmd!("tar", "-xzmf", &archive).dir(sources.join("package")).run()?;
    Ok(archive.with_extension(""))
}

fn test(folder: &Path, counts: &mut Counts) -> Result<()> {
    let node = Node::find()?;
    node.packages()?;
    let words = ["test", "--config", "installed/playwright.config.mjs"];
    let playwright = node
        .script(e2e::PLAYWRIGHT, words.map(Into::into).into())
        .env("CHROMIUM_PATH", browser::program()?)
        .env("QUORUMSCOPE_INSTALLS", folder);
    process::run_reading(&playwright, |line| counts.read_playwright(line))
}
