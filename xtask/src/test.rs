//! `cargo xtask test`: runs all checks and tests.

use crate::counts::Counts;
use crate::slowest::Slowest;
use crate::stages::{Finding, Report};
use crate::{browser, browsers, budget, dist, e2e, installed, process, rust, tools, workspace};
use anyhow::{Context, Result, bail};
use clap::Args;
use duct::Expression;
use std::fs;
use std::path::PathBuf;
use std::thread::{self, JoinHandle};

#[derive(Args)]
pub struct Options {
    /// Skip everything that needs the wasm target, Node or a browser
    #[arg(long, conflicts_with = "skip_browser")]
    native: bool,
    /// Skip the tests that run in a browser
    #[arg(long)]
    skip_browser: bool,
}

/// Runs the stages and returns true if they all pass.
///
/// # Errors
/// Fails if `--skip-browser` is used in CI.
pub fn run(options: &Options) -> Result<bool> {
    let strict = workspace::in_continuous_integration();
    if strict && options.skip_browser {
        bail!("--skip-browser is not allowed when CI is set");
    }
    let mut report = Report::new(strict);
    let page = (!options.native).then(|| prepare_page(options.skip_browser));
    let mut slowest = Slowest::default();
    run_native(&mut report, &mut slowest);
    if let Some(page) = page {
        // Any build error is reported by the stage that needs the build.
        let _ = page.join();
    }
    if options.native {
        let stages = [BROWSER_TESTS, "page", "page size", END_TO_END, OTHER_BROWSERS, INSTALLED];
        for stage in ["clippy, wasm32"].into_iter().chain(stages) {
            report.leave_out(stage, "--native");
        }
    } else {
        run_page(&mut report, &mut slowest, options.skip_browser);
    }
    println!("\n=== slowest tests\n{}", slowest.table());
    Ok(report.close())
}

/// Cargo arguments for the browser tests.
const BROWSER_TEST_WORDS: [&str; 7] =
    ["test", "--package", "quorumscope", "--target", rust::WASM, "--test", "browser"];
const BROWSER_TESTS: &str = "tests in the browser";
const END_TO_END: &str = "end-to-end tests";
const OTHER_BROWSERS: &str = "Firefox and WebKit";
const INSTALLED: &str = "installed program";

/// Builds the page and its tools in parallel with the native stages. The last crate of each build uses only
/// one core for minutes.
fn prepare_page(skip_browser: bool) -> JoinHandle<()> {
    // Run these first, because concurrent rustup calls conflict.
    let ready = rust::ready_for_lints().and_then(|()| rust::ready_for_wasm());
    thread::spawn(move || {
        let browser_tests =
            rust::cargo(BROWSER_TEST_WORDS.into_iter().chain(["--no-run", "--quiet"]));
        let page = ready.and_then(|()| dist::prepare());
        let _ = page.and_then(|()| if skip_browser { Ok(()) } else { checked(&browser_tests) });
    })
}

fn run_native(report: &mut Report, slowest: &mut Slowest) {
    report.stage("format", || Finding::check(format()));
    report.stage("clippy, native", || {
        let words = ["clippy", "--workspace", "--all-targets", "--", "-D", "warnings"];
        Finding::check(checked(&rust::cargo(words)))
    });
    report.stage("tests, native", || {
        rust_tests(&rust::cargo(["test", "--workspace", "--no-fail-fast"]), slowest)
    });
}

fn run_page(report: &mut Report, slowest: &mut Slowest, skip_browser: bool) {
    report.stage("clippy, wasm32", || {
        let package = ["clippy", "--package", "quorumscope", "--target", rust::WASM, "--lib"];
        let rest = ["--bins", "--test", "browser", "--", "-D", "warnings"];
        let clippy = rust::cargo(package.into_iter().chain(rest));
        Finding::check(rust::ready_for_wasm().and_then(|()| checked(&clippy)))
    });
    if skip_browser {
        report.leave_out(BROWSER_TESTS, "--skip-browser");
    } else {
        report.stage(BROWSER_TESTS, || match browser_tests() {
            Ok(command) => rust_tests(&command, slowest),
            Err(error) => Finding::check(Err(error)),
        });
    }
    let built = report.stage("page", || Finding::check(dist::run(&dist::Options::default())));
    report.stage("page size", || {
        Finding::check(if_built(built).and_then(|()| budget::check(&workspace::dist())))
    });
    if skip_browser {
        report.leave_out(END_TO_END, "--skip-browser");
        report.leave_out(OTHER_BROWSERS, "--skip-browser");
        report.leave_out(INSTALLED, "--skip-browser");
    } else {
        report.stage(END_TO_END, || {
            let mut counts = Counts::default();
            let outcome = if_built(built).and_then(|()| e2e::count(&mut counts, slowest));
            Finding::tests(counts, outcome)
        });
        report.stage(OTHER_BROWSERS, || {
            let mut counts = Counts::default();
            let outcome = if_built(built).and_then(|()| browsers::count(&mut counts));
            Finding::tests(counts, outcome)
        });
        report.stage(INSTALLED, || {
            let mut counts = Counts::default();
            let outcome = installed::run(&installed::Options::default(), &mut counts);
            Finding::tests(counts, outcome)
        });
    }
}

fn format() -> Result<()> {
    rust::ready_for_lints()?;
    checked(&rust::cargo(["fmt", "--all", "--check"])).context("run `cargo fmt --all`")
}

fn checked(command: &Expression) -> Result<()> {
    command.run()?;
    Ok(())
}

/// Prevents a stage from testing a stale build.
fn if_built(built: bool) -> Result<()> {
    if built { Ok(()) } else { bail!("not run, because the page was not built") }
}

fn rust_tests(command: &Expression, slowest: &mut Slowest) -> Finding {
    let mut counts = Counts::default();
    let outcome = process::run_reading(&command.stderr_to_stdout(), |line| {
        counts.read_rust(line);
        slowest.read(line);
    });
    Finding::tests(counts, outcome)
}

/// Returns the command that runs `tests/browser`. The runner is set here rather than in Cargo's config, so
/// plain `cargo test` works without it or a browser.
fn browser_tests() -> Result<Expression> {
    rust::ready_for_wasm()?;
    let runner = tools::WASM_BINDGEN.ready()?.join("wasm-bindgen-test-runner");
    let browser = browser::with_driver()?;
    Ok(rust::cargo(BROWSER_TEST_WORDS)
        .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", runner)
        .env("CHROMEDRIVER", &browser.driver)
        .env("WASM_BINDGEN_TEST_TIMEOUT", "300")
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", capabilities(&browser)?))
}

/// Writes the WebDriver capabilities file and returns its path.
fn capabilities(browser: &browser::Browser) -> Result<PathBuf> {
    let mut flags = vec![
        "--headless=new",
        "--disable-gpu",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
    ];
    if browser::is_root() {
        flags.push("--no-sandbox");
    }
    let program = browser.program.display().to_string();
    // These strings have no control characters, so their debug format is valid JSON.
    let text =
        format!("{{\"goog:chromeOptions\":{{\"binary\":{program:?},\"args\":{flags:?}}}}}\n");
    let file = workspace::scratch()?.join("webdriver.json");
    fs::write(&file, text).with_context(|| format!("cannot write {}", file.display()))?;
    Ok(file)
}
