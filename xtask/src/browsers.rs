//! `cargo xtask browsers`: tests the main user flows in Debian's Firefox and WebKit, which Playwright can't
//! drive directly.

use crate::{browser, e2e, process};
use anyhow::{Context, Result};
use clap::Args;
use std::ffi::OsString;
use std::path::PathBuf;

/// A program that the tests need.
struct Needed {
    /// The environment variable that passes the program's path to the tests. Users can override it.
    variable: &'static str,
    /// Executable names to look for on PATH, in order.
    names: &'static [&'static str],
    /// A description for error messages.
    what: &'static str,
    /// The Debian package that provides the program.
    package: &'static str,
}

const FIREFOX: Needed = Needed {
    variable: "FIREFOX_PATH",
    names: &["firefox-esr", "firefox"],
    what: "Firefox",
    package: "firefox-esr",
};

const WEBKIT: Needed = Needed {
    variable: "WEBKIT_DRIVER_PATH",
    names: &["WebKitWebDriver"],
    what: "WebKit's driver",
    package: "webkit2gtk-driver",
};

const XVFB: Needed =
    Needed { variable: "XVFB_PATH", names: &["Xvfb"], what: "Xvfb", package: "xvfb" };

const FOR_THE_TOUR: [Needed; 2] = [WEBKIT, XVFB];

#[derive(Args, Default)]
pub struct Options {
    /// Arguments for Playwright, such as --project Firefox
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    arguments: Vec<OsString>,
}

/// Runs the selected tests.
///
/// # Errors
/// Fails if a tool is missing or a test fails.
pub fn run(options: &Options) -> Result<()> {
    run_with(&[FIREFOX, WEBKIT, XVFB], &options.arguments)
}

/// Runs the tour in WebKit, and its README steps in Chromium.
///
/// # Errors
/// Fails as [`run`] does.
pub(crate) fn tour() -> Result<()> {
    let words = ["tour.story.mjs", "--project=WebKit", "--project=Chromium"];
    run_with(&FOR_THE_TOUR, &words.map(OsString::from))
}

/// Finds or installs what the tour needs.
///
/// # Errors
/// Fails with installation instructions if something is missing.
pub(crate) fn ready_for_tour() -> Result<()> {
    programs(&FOR_THE_TOUR).map(drop)
}

fn run_with(needed: &[Needed], arguments: &[OsString]) -> Result<()> {
    let programs = programs(needed)?;
    let words = ["--config", "browsers/playwright.config.mjs"].map(OsString::from);
    let (playwright, _server) = e2e::playwright([&words, arguments].concat())?;
    let paths = needed.iter().zip(programs);
    let playwright =
        paths.fold(playwright, |command, (needed, file)| command.env(needed.variable, file));
    playwright.run()?;
    Ok(())
}

/// Finds or installs the programs.
fn programs(needed: &[Needed]) -> Result<Vec<PathBuf>> {
    let missing = needed.iter().filter(|needed| needed.find().is_none());
    let packages = Vec::from_iter(missing.map(|needed| needed.package));
    if !packages.is_empty() {
        browser::install(&packages)?;
    }
    let found = needed.iter().map(|needed| {
        let Needed { what, package, variable, .. } = needed;
        needed.find().with_context(|| {
            format!("{what} is missing: install it (Debian: {package}), or set {variable}")
        })
    });
    found.collect()
}

impl Needed {
    fn find(&self) -> Option<PathBuf> {
        let named = std::env::var_os(self.variable).map(PathBuf::from);
        named.or_else(|| self.names.iter().find_map(|name| process::find(name)))
    }
}
