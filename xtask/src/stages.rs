//! The checks that `quick`, `test` and `rerun` choose from.

mod libtest;
mod lints;
mod report;

pub use report::{FailedTests, Failures, Report};

use crate::{
    browser, browsers, budget, dist, e2e, installed, javascript, rust, sources, split, tools,
    workspace,
};
use anyhow::{Context, Result};
use duct::{Expression, cmd};
use serde::{Deserialize, Serialize};

/// The environment variable that makes sampled tests run all their cases. `tests/shared/effort.rs` and
/// `tests/e2e/effort.mjs` read it.
pub const THOROUGH: &str = "QUORUMSCOPE_THOROUGH";

/// The environment variable that makes sampled tests run a large sample of their cases instead of a small one.
pub const LARGE_SAMPLES: &str = "QUORUMSCOPE_LARGE_SAMPLES";

/// The environment variables for a test run of normal effort. Optimization makes the tests that cover many cases five times
/// faster. `.ci/run` sets the same variables. If a test starts Cargo, that process inherits them too.
const NORMAL_SETTINGS: [(&str, &str); 2] =
    [(LARGE_SAMPLES, "1"), ("CARGO_PROFILE_TEST_OPT_LEVEL", "1")];

/// The environment variables for a thorough test run. That run optimizes more, because its tests take far longer than
/// compiling. LTO is "false" rather than "off", which lets small functions be inlined across codegen units.
const THOROUGH_SETTINGS: [(&str, &str); 3] =
    [(THOROUGH, "1"), ("CARGO_PROFILE_TEST_OPT_LEVEL", "2"), ("CARGO_PROFILE_TEST_LTO", "false")];

/// How much of each stage runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effort {
    /// Runs native tests as plain `cargo test` does, and ends a stage at its first failed test program.
    Quick,
    Normal,
    Thorough,
}

impl Effort {
    /// Passes the effort on to a command that builds or runs tests.
    pub fn apply_to(self, command: Expression) -> Expression {
        let settings: &[_] = match self {
            Self::Quick => &[],
            Self::Normal => &NORMAL_SETTINGS,
            Self::Thorough => &THOROUGH_SETTINGS,
        };
        settings.iter().fold(command, |command, (name, value)| command.env(name, value))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stage {
    Format,
    ClippyNative,
    ClippyWasm,
    JavaScript,
    /// Finds the items that neither the program nor the page uses, from the builds of the two clippy stages.
    DeadCode,
    Rustdoc,
    /// All of `cargo test`. `UnitTests`, `IntegrationTests`, `Manual` and `ManualTables` each run a part of it.
    NativeTests,
    UnitTests,
    IntegrationTests,
    Manual,
    /// The tests of the docs that are compiled into the library.
    ManualTables,
    XtaskTests,
    Page,
    /// Builds `dist/` incrementally and barely optimized.
    Preview,
    PageSize,
    /// Writes the files in `dist/` that the native program generates: the scenario schema and the posters.
    Schema,
    EndToEnd,
    /// A short tour of the page in WebKit, to catch bugs that don't occur in Chromium.
    Tour,
    WasmTests,
    Installed,
    OtherBrowsers,
}

impl Stage {
    pub fn name(self) -> &'static str {
        match self {
            Self::Format => "format",
            Self::ClippyNative => "clippy, native",
            Self::ClippyWasm => "clippy, wasm32",
            Self::JavaScript => "JavaScript",
            Self::DeadCode => "dead code",
            Self::Rustdoc => "cargo doc",
            Self::UnitTests => "unit tests",
            Self::IntegrationTests => "integration tests",
            Self::NativeTests => "cargo test",
            Self::Manual => "the docs' tests",
            Self::ManualTables => "the docs' tables",
            Self::XtaskTests => "xtask's tests",
            Self::Page => "page",
            Self::Preview => "preview",
            Self::PageSize => "page size",
            Self::Schema => "schema and posters",
            Self::EndToEnd => "end-to-end tests",
            Self::Tour => "tour in WebKit",
            Self::WasmTests => "tests as wasm",
            Self::Installed => "installed program",
            Self::OtherBrowsers => "Firefox and WebKit",
        }
    }

    /// Returns true if the stage works on `dist/`.
    pub fn needs_page(self) -> bool {
        matches!(
            self,
            Self::PageSize | Self::Schema | Self::EndToEnd | Self::Tour | Self::OtherBrowsers
        )
    }

    /// Runs the stage. Where it consists of named tests, `only` may select some.
    fn run(self, effort: Effort, only: &[String]) -> Result<()> {
        match self {
            Self::Format => format(),
            Self::ClippyNative => lints::native(effort).map(drop),
            Self::ClippyWasm => lints::wasm(effort).map(drop),
            Self::DeadCode => lints::dead_code(effort),
            Self::JavaScript => javascript::check(),
            Self::Rustdoc => lints::rustdoc(),
            Self::NativeTests
            | Self::UnitTests
            | Self::IntegrationTests
            | Self::Manual
            | Self::ManualTables
            | Self::XtaskTests => {
                let mut selection = libtest::selection(only, effort);
                if only.is_empty() {
                    selection.extend(self.filters());
                }
                libtest::run(&effort.apply_to(self.cargo_test(effort, &selection)), only)
            }
            Self::Page => dist::build(),
            Self::Preview => dist::build_quickly(),
            Self::PageSize => {
                sources::require_fresh_dist()?;
                budget::check_single_file(&dist::single_file_for_tests()?)?;
                budget::check(&workspace::dist())
            }
            Self::Schema => write_schema_and_posters(effort),
            Self::EndToEnd => e2e::run_stage(effort, only),
            Self::Tour => browsers::tour(),
            Self::WasmTests => wasm_tests(effort),
            Self::Installed => installed::run(&installed::Options::default()),
            Self::OtherBrowsers => browsers::run(&browsers::Options::default()),
        }
    }

    /// Returns the arguments that select the stage's part of the library's tests.
    fn filters(self) -> Vec<&'static str> {
        match self {
            Self::UnitTests => INSIDE.iter().flat_map(|folder| ["--skip", folder]).collect(),
            Self::IntegrationTests => vec!["tests::it::"],
            Self::ManualTables => vec!["tests::manual::"],
            _ => Vec::new(),
        }
    }

    fn cargo_test(self, effort: Effort, rest: &[&str]) -> Expression {
        let is_quick = effort == Effort::Quick;
        let targets = match self {
            Self::NativeTests => Vec::new(),
            Self::UnitTests | Self::IntegrationTests | Self::ManualTables => vec!["--lib"],
            Self::Manual => vec!["--test=docs"],
            // This is how `cargo xtask` itself was just built.
            Self::XtaskTests => vec!["--package=xtask", "--profile=dev"],
            // The page's profile reuses its build, and tests the code as shipped.
            Self::WasmTests => [&["--profile=page"], &WASM_TESTS[..]].concat(),
            _ => unreachable!("{} has no Rust tests", self.name()),
        };
        let keep_going = if is_quick { None } else { Some("--no-fail-fast") };
        rust::cargo([&["test"], keep_going.as_slice(), &targets, rest].concat())
    }
}

/// The folders of tests that `tests/inside.rs` compiles into the library.
const INSIDE: [&str; 6] = [
    "tests::checkers::",
    "tests::it::",
    "tests::manual::",
    "tests::small_scope::",
    "tests::swarm::",
    "tests::vectors::",
];

/// Cargo arguments for `tests/browser`.
const WASM_TESTS: [&str; 4] = ["--package=quorumscope", "--test=browser", "--target", rust::WASM];

fn format() -> Result<()> {
    rust::ready_for_lints()?;
    rust::cargo(["fmt", "--all", "--check"]).run().context("run `cargo fmt --all`")?;
    Ok(())
}

/// Builds the program that the integration tests use, and returns its path. `cargo run` would build it again.
///
/// # Errors
/// Fails if the build does.
pub fn program(effort: Effort) -> Result<std::path::PathBuf> {
    // With an example, Cargo picks the same features as for the tests.
    let targets = ["--bin=quorumscope", "--example=replay"];
    let build = rust::cargo([&["build", "--quiet", "--profile=test"], &targets[..]].concat());
    effort.apply_to(build).run()?;
    Ok(std::path::absolute(workspace::scratch()?.with_file_name("debug").join("quorumscope"))?)
}

fn write_schema_and_posters(effort: Effort) -> Result<()> {
    sources::require_fresh_dist()?;
    let program = program(effort)?;
    dist::write_schema(&cmd!(&program, "schema"))?;
    split::add_posters(&workspace::dist(), &cmd!(&program, "posters"))
}

/// Runs `tests/browser`. The runner is set here rather than in Cargo's config, so plain `cargo test` works
/// without it or a browser.
fn wasm_tests(effort: Effort) -> Result<()> {
    rust::ready_for_wasm()?;
    let runner = tools::WASM_TEST_RUNNER.ready()?.join("wasm-bindgen-test-runner");
    let browser = browser::with_driver()?;
    Stage::WasmTests
        .cargo_test(effort, &[])
        .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", runner)
        .env("CHROMEDRIVER", &browser.driver)
        .env("WASM_BINDGEN_TEST_TIMEOUT", "300")
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", browser.write_capabilities()?)
        .run()?;
    Ok(())
}

#[cfg(test)]
mod tests {
    #[test]
    fn continuous_integration_has_the_normal_settings_and_ignores_nothing() {
        let script = include_str!("../../.ci/run");
        for (name, value) in super::NORMAL_SETTINGS {
            assert!(script.contains(&format!(" {name}={value}")), "{name}");
        }
        assert!(script.contains("\ncargo test -- --include-ignored\n"));
    }
}
