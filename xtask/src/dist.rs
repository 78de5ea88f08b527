//! `cargo xtask dist`: builds the folder that a static host serves.

use crate::process::joined;
use crate::progress::Progress;
use crate::split::{self, Splitter};
use crate::tools::{self, Tool};
use crate::{assemble, node, offline, process, rust, sources, workspace};
use anyhow::{Context, Result};
use clap::Args;
use duct::{Expression, cmd};
use std::fs;
use std::path::{self, Path, PathBuf};
use std::thread;
use std::time::Instant;

/// The page's label in the progress display.
const PAGE: &str = "the page";

const SINGLE_FILE: &str = "quorumscope.html";

#[derive(Args, Default)]
pub struct Options {
    /// Build the program in one piece, which needs neither wasm-split nor a browser
    #[arg(long, conflicts_with = "quick")]
    unsplit: bool,
    /// Build only the page, incrementally and barely optimized, to try a change
    #[arg(long)]
    quick: bool,
    /// Build dist/quorumscope.html, one file that runs without a server
    #[arg(long, conflicts_with_all = ["quick", "unsplit"])]
    single_file: bool,
}

/// Builds the page, the JSON Schema for scenario files and the scenes' posters.
///
/// # Errors
/// A tool cannot be installed, or the build fails.
pub fn run(options: &Options) -> Result<()> {
    if options.single_file {
        build_dist(Build::Release { wasm_opt: None }, || Ok(()))?;
        let file = workspace::dist().join(SINGLE_FILE);
        fs::copy(single_file_for_tests()?, &file)?;
        println!("Wrote {}.", file.display());
        return Ok(());
    }
    if options.quick {
        return build_quickly();
    }
    if options.unsplit {
        build_unsplit()?
    } else {
        build()?
    }
    let program = |command| rust::cargo(["run", "--quiet", "--bin", "quorumscope", "--", command]);
    write_schema(&program("schema"))?;
    split::add_posters(&workspace::dist(), &program("posters"))
}

/// Adds the JSON Schema that `command` prints to `dist/`.
///
/// # Errors
/// The command fails, or the file cannot be written.
pub fn write_schema(command: &Expression) -> Result<()> {
    let schema = command.read()?;
    let file = workspace::dist().join("scenario.schema.json");
    fs::write(&file, schema + "\n").with_context(|| format!("cannot write {}", file.display()))
}

/// Installs missing tools and builds the page, split if possible.
///
/// # Errors
/// A tool cannot be installed, or the build fails.
pub fn build() -> Result<()> {
    match Splitter::ready() {
        Ok(splitter) => build_dist(Build::Release { wasm_opt: None }, || {
            let start = Instant::now();
            splitter.split().context("cannot split the page")?;
            println!("Split the page in {:.1} s.", start.elapsed().as_secs_f64());
            Ok(())
        }),
        Err(reason) if workspace::in_continuous_integration() => {
            Err(reason.context("the page must be split when CI is set"))
        }
        Err(reason) => {
            println!("Building the page in one piece, so a first visit takes longer: {reason:#}.");
            build_unsplit()
        }
    }
}

/// Builds the preview in `dist/`, for the browser tests.
///
/// # Errors
/// A tool cannot be installed, or the build fails.
pub fn build_quickly() -> Result<()> {
    build_dist(Build::Preview, || Ok(()))
}

fn build_unsplit() -> Result<()> {
    build_dist(Build::Release { wasm_opt: node::wasm_opt()? }, || Ok(()))
}

/// Returns true if `dist/` holds a release build of the current sources, with its wasm split into several files.
pub fn is_current_release() -> bool {
    sources::require_fresh_dist().is_ok() && split::is_split(&workspace::dist())
}

/// Builds the preview and returns its folder. It has its own, so that a look leaves `dist/` alone.
///
/// # Errors
/// A tool cannot be installed, or the build fails.
pub fn build_preview() -> Result<PathBuf> {
    let folder = path::absolute(workspace::scratch()?)?.join("preview");
    run_trunk(&Build::Preview, &folder)?;
    Ok(folder)
}

/// Returns the path of the single-file page that was built along with `dist/`.
///
/// # Errors
/// The target directory cannot be created.
pub fn single_file_for_tests() -> Result<PathBuf> {
    Ok(path::absolute(workspace::scratch()?)?.join(SINGLE_FILE))
}

/// Builds `dist/` and the single-file page from the same wasm. Calls `finish` once both are written, so that it can make
/// further changes to `dist/`.
fn build_dist(build: Build, finish: impl FnOnce() -> Result<()>) -> Result<()> {
    sources::build_stamped(&workspace::dist(), || {
        run_trunk(&build, &workspace::dist())?;
        let page = assemble::page(&workspace::root(), &build.bindings()?)?;
        fs::write(single_file_for_tests()?, page)?;
        finish()?;
        match build {
            Build::Preview => Ok(()),
            Build::Release { .. } => offline::add(&workspace::dist()),
        }
    })
}

fn run_trunk(build: &Build, folder: &Path) -> Result<()> {
    // After an edit, `serve` and `look` may both start a build.
    let lock = fs::File::create(workspace::scratch()?.join("trunk.lock"))?;
    lock.lock()?;
    let start = Instant::now();
    rust::ready_for_wasm()?;
    fetch()?;
    set_up(build)?;
    let mut folders = vec![tools::WASM_BINDGEN.ready()?];
    let (page, release) = match build {
        Build::Preview => {
            println!("Building a preview: a few minutes the first time, then under a minute.");
            (SourcePage::original(), "--release=false")
        }
        Build::Release { wasm_opt } => {
            println!("Building the page for release, which takes a few minutes after any edit.");
            folders.extend(wasm_opt.clone());
            let page = wasm_opt.as_ref().map(|_| Ok(SourcePage::original()));
            (page.unwrap_or_else(SourcePage::not_optimized)?, "--release=true")
        }
    };
    let trunk = tools::TRUNK.ready()?.join("trunk");
    cmd!(trunk, "build", release, "--offline=true", "--dist", folder, &page.file)
        .dir(workspace::root())
        .env("PATH", process::path_with(&folders)?)
        // Trunk 0.21 exits with a usage error if NO_COLOR is 1.
        .env_remove("NO_COLOR")
        .run()?;
    println!("Built {} in {:.1} s.", folder.display(), start.elapsed().as_secs_f64());
    Ok(())
}

/// Compiles the tools and the release ahead of time, hiding the page's compiler output.
///
/// # Errors
/// A tool cannot be installed, or the program does not compile.
pub fn prepare() -> Result<()> {
    let build = Build::Release { wasm_opt: None };
    fetch()?;
    set_up(&build)?;
    build.program().stdout_null().stderr_null().run()?;
    Ok(())
}

/// Fetches the page's crates. Trunk runs offline so that it can't download unpinned tools.
fn fetch() -> Result<()> {
    rust::cargo(["fetch", "--quiet", "--target", rust::WASM]).run()?;
    Ok(())
}

/// Installs the tools that are missing, and compiles the page at the same time.
fn set_up(build: &Build) -> Result<()> {
    let mut missing = Vec::new();
    for tool in [&tools::WASM_BINDGEN, &tools::TRUNK] {
        if tool.found()?.is_none() {
            missing.push(tool);
        }
    }
    if missing.is_empty() {
        return Ok(());
    }
    println!("Installing missing tools while the page compiles.");
    let names = missing.iter().map(|tool| tool.name());
    let progress = Progress::of(names.chain([PAGE.to_owned()]));
    thread::scope(|scope| {
        let page = scope.spawn(|| progress.run(PAGE, &build.program()));
        let tools = scope.spawn(|| install(&missing, &progress));
        joined(tools).and(joined(page))
    })
}

fn install(missing: &[&Tool], progress: &Progress) -> Result<()> {
    missing.iter().try_for_each(|tool| tool.install(progress).map(drop))
}

enum Build {
    /// Incremental and barely optimized.
    Preview,
    /// A release build. It runs wasm-opt only if `wasm_opt` gives the tool's folder.
    Release { wasm_opt: Option<PathBuf> },
}

impl Build {
    /// Returns the cargo command that Trunk will run, for warming the build cache. `index.html` names the
    /// same profiles.
    fn program(&self) -> Expression {
        let profile = if matches!(self, Self::Preview) { "preview" } else { "page" };
        rust::cargo(["build", "--target", rust::WASM, "--profile", profile, "--bin", "quorumscope"])
    }

    /// Returns the folder where Trunk leaves wasm-bindgen's output.
    fn bindings(&self) -> Result<PathBuf> {
        let mode = if matches!(self, Self::Preview) { "debug" } else { "release" };
        Ok(workspace::scratch()?.with_file_name("wasm-bindgen").join(mode))
    }
}

/// Trunk's input HTML file. A temporary copy is deleted on drop.
struct SourcePage {
    file: PathBuf,
    is_copy: bool,
}

impl SourcePage {
    fn original() -> Self {
        Self { file: workspace::root().join("index.html"), is_copy: false }
    }

    /// Writes a copy with wasm-opt turned off, because Trunk has no flag for that.
    fn not_optimized() -> Result<Self> {
        let root = workspace::root();
        let page = fs::read_to_string(root.join("index.html")).context("cannot read index.html")?;
        // Trunk resolves paths relative to this file, so keep it next to the original.
        let file = root.join(".index-without-wasm-opt.html");
        fs::write(&file, without_wasm_opt(&page))
            .with_context(|| format!("cannot write {}", file.display()))?;
        Ok(Self { file, is_copy: true })
    }
}

impl Drop for SourcePage {
    fn drop(&mut self) {
        if self.is_copy {
            let _ = fs::remove_file(&self.file);
        }
    }
}

fn without_wasm_opt(page: &str) -> String {
    const ATTRIBUTE: &str = "data-wasm-opt=\"";
    let Some((before, after)) = page.split_once(ATTRIBUTE) else {
        return page.to_string();
    };
    let rest = after.split_once('"').map_or("", |(_, rest)| rest);
    format!("{before}{ATTRIBUTE}0\"{rest}")
}

#[cfg(test)]
mod tests {
    use super::without_wasm_opt;
    use crate::workspace;

    #[test]
    fn disabling_wasm_opt_changes_nothing_else() {
        let page = std::fs::read_to_string(workspace::root().join("index.html")).unwrap();
        let changed = without_wasm_opt(&page);
        assert!(changed.contains("data-wasm-opt=\"0\""));
        assert_eq!(changed.replace("data-wasm-opt=\"0\"", "data-wasm-opt=\"s\""), page);
    }
}
