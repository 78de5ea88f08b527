//! Builds the page that the installed program serves. See docs/using/deploy.md.
//!
//! This script has no dependencies, so builds without the page don't pay for it.

mod single_file;

use single_file::{SingleFile, WASM};
use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const INPUTS: [&str; 11] = [
    "Cargo.lock",
    "build",
    "docs/guide",
    "docs/guide.md",
    "docs/reference/systems.md",
    "examples/week4.md",
    "index.html",
    "lessons",
    "runs",
    "src",
    "www",
];

fn main() -> Result<()> {
    println!("cargo::rerun-if-changed=build/main.rs");
    if env::var("CARGO_CFG_TARGET_ARCH")? == "wasm32" {
        // The parts of a split page add their functions to one table (docs/contributing/performance.md).
        println!("cargo::rustc-link-arg-bins=--growable-table");
    }
    let out = PathBuf::from(env::var("OUT_DIR")?);
    list_lessons(&out)?;
    let page = out.join("quorumscope.html");
    if !wants_page() {
        fs::write(page, "")?;
    } else if let Err(error) = build(&out, &page) {
        println!("cargo::error={error}");
    }
    Ok(())
}

/// Generates the table of built-in lessons that is compiled into `quorumscope marks`. The page has no such table, because
/// it fetches its lessons.
fn list_lessons(out: &Path) -> Result<()> {
    if env::var("CARGO_CFG_TARGET_ARCH")? == "wasm32" {
        return Ok(());
    }
    println!("cargo::rerun-if-changed=lessons");
    let mut rows = Vec::new();
    for entry in fs::read_dir(env::current_dir()?.join("lessons"))? {
        let path = entry?.path();
        let file = path.file_name().unwrap_or_default().to_string_lossy();
        if let Some(name) = file.strip_suffix(".json") {
            rows.push(format!("({name:?}, include_str!({:?}))", path.to_string_lossy()));
        }
    }
    rows.sort();
    Ok(fs::write(out.join("lessons.rs"), format!("&[{}]", rows.join(",")))?)
}

/// Returns true if the build should include the web page: for `cargo install`, and with the `page` feature. Cargo doesn't
/// tell a build script which command is running, so this detects an install by ruling out the other cases: debug builds,
/// use as a dependency, and work in a checkout, where `.cargo/config.toml` opts out.
fn wants_page() -> bool {
    let is = |name, value| env::var(name).is_ok_and(|found| found == value);
    if is("CARGO_CFG_TARGET_ARCH", "wasm32") {
        return false;
    }
    if cfg!(feature = "page") {
        return true;
    }
    if !is("PROFILE", "release") || option_env!("CARGO_PRIMARY_PACKAGE").is_none() {
        return false;
    }
    println!("cargo::rerun-if-env-changed=QUORUMSCOPE_NO_PAGE");
    !is("QUORUMSCOPE_NO_PAGE", "1")
}

fn build(out: &Path, page: &Path) -> Result<()> {
    for input in INPUTS {
        println!("cargo::rerun-if-changed={input}");
    }
    require_wasm_target()?;
    // The outer Cargo locks its own folders. A shared target directory lets installs reuse dependencies.
    let shared = env::var_os("CARGO_TARGET_DIR").map(PathBuf::from);
    let target = shared.as_deref().filter(|path| path.is_absolute()).unwrap_or(out).join("embed");
    let (cargo, host, root) = (env::var("CARGO")?.into(), env::var("HOST")?, env::current_dir()?);
    if let Err(error) = (SingleFile { cargo, host, root, target, profile: "page" }).write(page) {
        eprintln!(
            "Couldn't build the page: {error}. Set QUORUMSCOPE_NO_PAGE=1 to install without it."
        );
        // Exiting makes Cargo show the compiler's output.
        std::process::exit(1);
    }
    Ok(())
}

fn require_wasm_target() -> Result<()> {
    let mut rustc = Command::new(env::var("RUSTC")?);
    let folder = rustc.args(["--print", "target-libdir", "--target", WASM]).output()?.stdout;
    if Path::new(String::from_utf8(folder)?.trim()).is_dir() {
        return Ok(());
    }
    Err(format!("The page needs WebAssembly: run `rustup target add {WASM}`, then try again.")
        .into())
}
