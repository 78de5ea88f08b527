//! Finds Chromium, Chrome or Edge, and its driver. In CI, installs the Debian packages if needed.

use crate::system::System;
use crate::{process, workspace};
use anyhow::{Context, Result, bail};
use duct::cmd;
use serde_json::json;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// Executable names to look for on PATH, starting with Debian's.
const NAMES: [&str; 6] = [
    "chromium",
    "google-chrome",
    "google-chrome-stable",
    "chromium-browser",
    "chrome",
    "microsoft-edge",
];

/// The default paths of Chromium, Chrome and Edge on macOS and Windows.
const PLACES: [&str; 6] = [
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe",
    "C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe",
    "/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge",
    "C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe",
];

/// Debian's package of Chromium without its toolbar, and the program in it. The end-to-end tests and the build prefer it,
/// because they take two thirds longer in the whole browser.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

const PACKAGES: [&str; 3] = ["chromium", "chromium-driver", HEADLESS_SHELL];

/// Paths to a browser and its ChromeDriver.
pub struct Browser {
    pub program: PathBuf,
    pub driver: PathBuf,
}

impl Browser {
    /// Writes the WebDriver capabilities file and returns its path.
    ///
    /// # Errors
    /// Fails if the file can't be written.
    pub fn write_capabilities(&self) -> Result<PathBuf> {
        let mut flags = vec![
            "--headless=new",
            "--disable-gpu",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
        ];
        if is_root() {
            flags.push("--no-sandbox");
        }
        let capabilities = json!({"goog:chromeOptions": {"binary": self.program, "args": flags}});
        let file = workspace::scratch()?.join("webdriver.json");
        fs::write(&file, capabilities.to_string())
            .with_context(|| format!("cannot write {}", file.display()))?;
        Ok(file)
    }
}

/// Finds or installs Chromium or Chrome.
///
/// # Errors
/// Fails with installation instructions if neither is available.
pub fn program() -> Result<PathBuf> {
    if let Some(program) = find_program()? {
        if may_install() && lacks_headless_shell(&program, System::here()) {
            install(&[HEADLESS_SHELL])?;
        }
        return Ok(program);
    }
    if may_install() {
        install(&PACKAGES)?;
    }
    find_program()?.with_context(|| {
        let advice = System::here().how_to_get_a_browser();
        format!("Chromium, Chrome or Edge is missing: {advice}, or set CHROMIUM_PATH to its path")
    })
}

/// Finds or installs the browser and its driver.
///
/// # Errors
/// Fails with installation instructions if either is missing.
pub fn with_driver() -> Result<Browser> {
    if find_driver().is_none() && may_install() {
        install(&PACKAGES)?;
    }
    let program = program()?;
    let driver = find_driver().context(
        "ChromeDriver is missing: install the version that matches your browser (Debian: \
         chromium-driver), or set CHROMEDRIVER to its path",
    )?;
    Ok(Browser { program, driver })
}

/// Returns true if `program` is Debian's Chromium, installed without its headless shell.
fn lacks_headless_shell(program: &Path, system: System) -> bool {
    system == System::Debian
        && program.ends_with("bin/chromium")
        && !program.with_file_name(HEADLESS_SHELL).is_file()
}

fn may_install() -> bool {
    workspace::in_continuous_integration() && is_root()
}

/// Returns true when running as root, where Chromium needs `--no-sandbox`.
fn is_root() -> bool {
    cfg!(unix) && cmd!("id", "-u").read().is_ok_and(|id| id.trim() == "0")
}

fn find_program() -> Result<Option<PathBuf>> {
    if let Some(given) = env::var_os("CHROMIUM_PATH").map(PathBuf::from) {
        if !given.is_file() {
            bail!(
                "CHROMIUM_PATH is not a file: {}; point it to Chromium or unset it",
                given.display()
            );
        }
        return Ok(Some(given));
    }
    let places = PLACES.iter().map(PathBuf::from).filter(|file| file.is_file());
    let mut found = NAMES.iter().filter_map(|name| process::find(name)).chain(places);
    Ok(found.next())
}

fn find_driver() -> Option<PathBuf> {
    match env::var_os("CHROMEDRIVER") {
        Some(given) => Some(PathBuf::from(given)),
        None => process::find("chromedriver"),
    }
}

/// Installs packages with apt, but only in CI and as root. Does nothing on a system without apt.
///
/// # Errors
/// Fails if apt does. Anywhere else, fails with the command for the user to run.
pub fn install(packages: &[&str]) -> Result<()> {
    let Some(apt) = process::find("apt-get") else { return Ok(()) };
    install_with(&apt, packages, may_install())
}

fn install_with(apt: &Path, packages: &[&str], is_allowed: bool) -> Result<()> {
    if !is_allowed {
        bail!(
            "a browser or its tools are missing; run `sudo apt-get install {}`",
            packages.join(" ")
        );
    }
    println!("Installing Debian's {} (first run only, about a minute).", packages.join(", "));
    for words in [&["update"], &[&["install", "-y"], packages].concat()[..]] {
        cmd(apt, words).env("DEBIAN_FRONTEND", "noninteractive").run()?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{HEADLESS_SHELL, System, install_with, lacks_headless_shell};
    use std::fs;
    use std::path::Path;

    #[test]
    fn a_chromium_that_is_already_there_may_still_lack_its_shell() {
        let root = std::env::temp_dir().join(format!("xtask-shell-{}", std::process::id()));
        let programs = root.join("bin");
        fs::create_dir_all(&programs).unwrap();
        let chromium = programs.join("chromium");
        assert!(lacks_headless_shell(&chromium, System::Debian));
        assert!(!lacks_headless_shell(&chromium, System::Ubuntu));
        assert!(!lacks_headless_shell(&programs.join("google-chrome"), System::Debian));
        fs::write(programs.join(HEADLESS_SHELL), "").unwrap();
        assert!(!lacks_headless_shell(&chromium, System::Debian));
        fs::remove_dir_all(root).unwrap();
    }

    #[test]
    fn prints_the_command_instead_of_running_it_unasked() {
        let error = install_with(Path::new("no-such-program"), &["one", "two"], false);
        assert!(error.is_err_and(|error| error.to_string().contains("apt-get install one two")));
    }
}
