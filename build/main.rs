//! Builds the page that the installed program serves. See docs/install.md.
//!
//! This script has no dependencies, so builds without the page don't pay for it.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const WASM: &str = "wasm32-unknown-unknown";
const INPUTS: [&str; 8] =
    ["Cargo.lock", "build", "docs/systems.md", "index.html", "lessons", "runs", "src", "www"];

fn main() -> Result<()> {
    println!("cargo::rerun-if-changed=build/main.rs");
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let page = out.join("quorumscope.html");
    if !wants_page() {
        fs::write(page, "")?;
    } else if let Err(error) = build(&out, &page) {
        println!("cargo::error={error}");
    }
    Ok(())
}

/// Returns true for `cargo install` and for the `page` feature. Cargo doesn't tell a script which command
/// is running, so this rules out the others: debug builds, use as a dependency, and work in a checkout,
/// where `.cargo/config.toml` opts out.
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
    let mut compile = cargo("build", WASM, &target)?;
    run(compile.args(["--locked", "--profile", "page", "--bin", "quorumscope"]))?;
    let mut pack = cargo("run", &env::var("HOST")?, &target)?;
    pack.arg("--manifest-path").arg(write_packer(&target.join("pack"))?);
    run(pack.arg("--").arg(target.join(WASM).join("page/quorumscope.wasm")).arg(page))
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

/// Sets up `pack.rs` as a package and returns its manifest. It can't be stored as one, because
/// `cargo package` leaves out nested packages.
fn write_packer(folder: &Path) -> Result<PathBuf> {
    fs::create_dir_all(folder)?;
    for name in ["pack.rs", "assemble.rs", "systems_page.rs", "systems_page.html"] {
        fs::write(folder.join(name), fs::read(Path::new("build").join(name))?)?;
    }
    fs::write(folder.join("Cargo.lock"), fs::read("Cargo.lock")?)?;
    let manifest = folder.join("Cargo.toml");
    fs::write(&manifest, fs::read("build/pack.toml")?)?;
    Ok(manifest)
}

/// Returns a Cargo command that ignores the native build's compiler flags and folders.
fn cargo(verb: &str, platform: &str, target: &Path) -> Result<Command> {
    let mut command = Command::new(env::var("CARGO")?);
    command
        .args([verb, "--target", platform])
        .env("CARGO_TARGET_DIR", target)
        .env("CARGO_BUILD_BUILD_DIR", target)
        .env("CARGO_ENCODED_RUSTFLAGS", "")
        .env_remove("RUSTC_WORKSPACE_WRAPPER")
        .stdout(io::stderr());
    Ok(command)
}

/// Runs the command. Exits if it fails, which makes Cargo show its output.
fn run(command: &mut Command) -> Result<()> {
    if !command.status()?.success() {
        eprintln!("Couldn't build the page. Set QUORUMSCOPE_NO_PAGE=1 to install without it.");
        std::process::exit(1);
    }
    Ok(())
}
