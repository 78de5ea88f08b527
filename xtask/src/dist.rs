//! `cargo xtask dist`: builds the folder that a static host serves.

use crate::process::joined;
use crate::progress::Progress;
use crate::split::Splitter;
use crate::tools::{self, Tool};
use crate::{assemble, node, process, rust, styles, systems_page, workspace};
use anyhow::{Context, Result};
use clap::Args;
use duct::{Expression, cmd};
use std::fs;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Instant;

/// The page's label in the progress display.
const PAGE: &str = "the page";

#[derive(Args, Default)]
pub struct Options {
    /// Build the program in one piece, which needs neither wasm-split nor a browser
    #[arg(long, conflicts_with = "quick")]
    unsplit: bool,
    /// Build only the page, in one piece and without wasm-opt, to try a change
    #[arg(long)]
    quick: bool,
    /// Build dist/quorumscope.html, one file that runs without a server
    #[arg(long, conflicts_with_all = ["quick", "unsplit"])]
    single_file: bool,
}

/// Builds the page and the JSON Schema for scenario files.
///
/// # Errors
/// A tool cannot be installed, or the build fails.
pub fn run(options: &Options) -> Result<()> {
    if options.single_file {
        run_trunk(None)?;
        println!("Wrote {}.", write_single_file(&workspace::dist())?.display());
        return Ok(());
    }
    if options.quick {
        return run_trunk(None);
    }
    if options.unsplit {
        build_unsplit()?
    } else {
        build()?
    }
    write_schema(&rust::cargo(["run", "--quiet", "--bin", "quorumscope", "--", "schema"]))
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

/// Installs missing tools and builds the page, split in two if possible.
///
/// # Errors
/// A tool cannot be installed, or the build fails.
pub fn build() -> Result<()> {
    match Splitter::ready() {
        Ok(splitter) => {
            run_trunk(None)?;
            let start = Instant::now();
            splitter.split().context("cannot split the page")?;
            println!("Split the page in {:.1} s.", start.elapsed().as_secs_f64());
            Ok(())
        }
        Err(reason) if workspace::in_continuous_integration() => {
            Err(reason.context("the page must be split when CI is set"))
        }
        Err(reason) => {
            println!("Building the page in one piece, so a first visit takes longer: {reason:#}.");
            build_unsplit()
        }
    }
}

/// Builds the page in one piece.
///
/// # Errors
/// A tool cannot be installed, or the build fails.
pub fn build_unsplit() -> Result<()> {
    run_trunk(node::wasm_opt()?)
}

/// Builds `dist/`. Runs wasm-opt only if its folder is given.
fn run_trunk(wasm_opt: Option<PathBuf>) -> Result<()> {
    let start = Instant::now();
    rust::ready_for_wasm()?;
    fetch()?;
    set_up()?;
    let (trunk, wasm_bindgen) = (tools::TRUNK.ready()?, tools::WASM_BINDGEN.ready()?);
    let page =
        if wasm_opt.is_some() { SourcePage::optimized() } else { SourcePage::not_optimized()? };
    let folders: Vec<PathBuf> = [wasm_bindgen].into_iter().chain(wasm_opt).collect();
    println!("Building the page for release: a minute or two the first time, then seconds.");
    cmd!(trunk.join("trunk"), "build", "--release", "--offline=true", &page.file)
        .dir(workspace::root())
        .env("PATH", process::path_with(&folders)?)
        // Trunk 0.21 exits with a usage error if NO_COLOR is 1.
        .env_remove("NO_COLOR")
        .run()?;
    styles::join(&workspace::dist()).context("cannot join the style sheets")?;
    write_systems_page().context("cannot render docs/systems.md")?;
    println!("Built {} in {:.1} s.", workspace::dist().display(), start.elapsed().as_secs_f64());
    Ok(())
}

/// Writes the single-file page into `folder` and returns its path. Reuses the unsplit wasm of Trunk's last
/// build.
///
/// # Errors
/// The page hasn't been built, or the file cannot be written.
pub fn write_single_file(folder: &Path) -> Result<PathBuf> {
    let bindings = workspace::scratch()?.with_file_name("wasm-bindgen").join("release");
    let file = std::path::absolute(folder.join("quorumscope.html"))?;
    fs::write(&file, assemble::page(&workspace::root(), &bindings)?)?;
    Ok(file)
}

fn write_systems_page() -> Result<()> {
    let markdown = fs::read_to_string(workspace::root().join("docs/systems.md"))?;
    Ok(fs::write(workspace::dist().join("systems.html"), systems_page::render(&markdown))?)
}

/// Compiles the tools and the page ahead of time, hiding the page's compiler output.
///
/// # Errors
/// A tool cannot be installed, or the program does not compile.
pub fn prepare() -> Result<()> {
    fetch()?;
    set_up()?;
    program().stdout_null().stderr_null().run()?;
    Ok(())
}

/// Fetches the page's crates. Trunk runs offline so that it can't download unpinned tools.
fn fetch() -> Result<()> {
    rust::cargo(["fetch", "--quiet", "--target", rust::WASM]).run()?;
    Ok(())
}

/// Installs the tools that are missing, and compiles the page at the same time.
fn set_up() -> Result<()> {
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
        let page = scope.spawn(|| progress.run(PAGE, &program()));
        let tools = scope.spawn(|| install(&missing, &progress));
        joined(tools).and(joined(page))
    })
}

fn install(missing: &[&Tool], progress: &Progress) -> Result<()> {
    missing.iter().try_for_each(|tool| tool.install(progress).map(drop))
}

/// Returns the cargo command that Trunk will run, for warming the build cache.
fn program() -> Expression {
    let words = ["build", "--target", rust::WASM, "--profile", "page", "--bin", "quorumscope"];
    rust::cargo(words)
}

/// Trunk's input HTML file. A temporary copy is deleted on drop.
struct SourcePage {
    file: PathBuf,
    is_copy: bool,
}

impl SourcePage {
    fn optimized() -> Self {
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
