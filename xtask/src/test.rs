//! `cargo xtask test`: runs all checks and tests.

use crate::process::joined;
use crate::stages::Report;
use crate::{
    api, browser, browsers, budget, dist, e2e, installed, javascript, rust, tools, workspace,
};
use anyhow::{Context, Result, bail};
use clap::Args;
use duct::{Expression, cmd};
use std::fs;
use std::path::PathBuf;
use std::thread::{self, Scope};

#[derive(Args)]
pub struct Options {
    /// Skip everything that needs the wasm target, Node or a browser
    #[arg(long, conflicts_with = "skip_browser")]
    native: bool,
    /// Skip the tests that run in a browser
    #[arg(long)]
    skip_browser: bool,
    /// Run sampled tests in full, and add the install test, Firefox and WebKit
    #[arg(long)]
    thorough: bool,
}

/// Makes sampled tests run in full. `tests/shared/effort.rs` and `tests/e2e/effort.mjs` read it.
const THOROUGH: &str = "QUORUMSCOPE_THOROUGH";

/// Runs the stages and returns true if they all pass.
///
/// # Errors
/// Fails if `--skip-browser` is used in CI.
pub fn run(options: &Options) -> Result<bool> {
    if workspace::in_continuous_integration() && options.skip_browser {
        bail!("--skip-browser is not allowed when CI is set");
    }
    let mut report = Report::new();
    if options.native {
        lint_native(&mut report);
        test_native(&mut report, options);
        let stages = [&PAGE_STAGES[..], &BROWSER_STAGES, &THOROUGH_STAGES].concat();
        report.leave_out(&stages, "because of --native");
    } else {
        thread::scope(|scope| run_all(scope, &mut report, options));
    }
    Ok(report.close())
}

const PAGE: &str = "page";
const PAGE_SIZE: &str = "page size";
const CLIPPY_WASM: &str = "clippy, wasm32";
const JAVASCRIPT: &str = "JavaScript";
const SCHEMA: &str = "schema";
const PAGE_STAGES: [&str; 5] = [PAGE, PAGE_SIZE, CLIPPY_WASM, JAVASCRIPT, SCHEMA];

const BROWSER_TESTS: &str = "tests in the browser";
const INSTALLED: &str = "installed program";
const END_TO_END: &str = "end-to-end tests";
const OTHER_BROWSERS: &str = "Firefox and WebKit";
const BROWSER_STAGES: [&str; 2] = [BROWSER_TESTS, END_TO_END];
const THOROUGH_STAGES: [&str; 2] = [INSTALLED, OTHER_BROWSERS];

/// Cargo arguments for the native tests. The ones with `--workspace` share their dependencies.
const INTEGRATION_TESTS: &[&str] = &["--workspace", "--bins", "--test=*"];
const NATIVE_TESTS: [&[&str]; 4] = [
    INTEGRATION_TESTS,
    // Unit tests compile the library a second time. They're short, so optimizing it doesn't pay.
    &["--workspace", "--lib", "--config=profile.test.package.quorumscope.opt-level=0"],
    &["--workspace", "--doc"],
    // This is how `cargo xtask` itself was just built.
    &["--package=xtask", "--profile=dev"],
];

/// Cargo arguments for `tests/browser`. The page's profile reuses its build, and tests the code as shipped.
const WASM_TESTS: &[&str] =
    &["--package=quorumscope", "--test=browser", "--profile=page", "--target", rust::WASM];

/// Many stages keep only one core busy, so later stages are compiled in the background. If such a build fails,
/// its stage repeats it and reports the error.
fn run_all<'scope>(scope: &'scope Scope<'scope, '_>, report: &mut Report, options: &Options) {
    let &Options { skip_browser, thorough, .. } = options;
    // Run these first, because concurrent rustup calls conflict.
    let ready = rust::ready_for_lints().and_then(|()| rust::ready_for_wasm());
    let page = scope.spawn(move || {
        if ready.and_then(|()| dist::prepare()).is_ok() && !skip_browser {
            compile(WASM_TESTS);
        }
    });
    lint_native(report);
    let installs = scope.spawn(move || {
        compile(INTEGRATION_TESTS);
        (thorough && !skip_browser).then(|| installed::install(&installed::Options::default()))
    });
    let built = report.stage(PAGE, || {
        joined(page);
        dist::build()
    });
    report.stage(PAGE_SIZE, || if_built(built).and_then(|()| budget::check(&workspace::dist())));
    report.stage(CLIPPY_WASM, || {
        let words = [&["clippy", "--lib", "--bins"], WASM_TESTS, &["--", "-D", "warnings"]];
        checked(&rust::cargo(words.concat()))
    });
    report.stage(JAVASCRIPT, javascript::check);
    test_native(report, options);
    report.stage(SCHEMA, || if_built(built).and_then(|()| write_schema()));
    if skip_browser {
        let stages = [BROWSER_STAGES, THOROUGH_STAGES].concat();
        return report.leave_out(&stages, "because of --skip-browser");
    }
    report.stage(BROWSER_TESTS, || checked(&browser_tests()?));
    report.stage(END_TO_END, || {
        if_built(built)?;
        let (playwright, _server) = e2e::script(e2e::PLAYWRIGHT, vec!["test".into()], false)?;
        checked(&with_effort(playwright, options))
    });
    if !thorough {
        return report.leave_out(&THOROUGH_STAGES, "runs with --thorough");
    }
    report.stage(INSTALLED, || joined(installs).context("nothing was installed")??.test());
    if !cfg!(target_os = "linux") {
        return report.leave_out(&[OTHER_BROWSERS], "WebKitGTK needs Linux");
    }
    report.stage(OTHER_BROWSERS, || {
        if_built(built).and_then(|()| browsers::run(&browsers::Options::default()))
    });
}

fn lint_native(report: &mut Report) {
    report.stage("format", format);
    report.stage("clippy, native", || {
        checked(&rust::cargo(["clippy", "--workspace", "--all-targets", "--", "-D", "warnings"]))
    });
}

fn test_native(report: &mut Report, options: &Options) {
    report.stage("docs and public paths", || api::run(&api::Options::default()));
    report.stage("tests, native", || {
        // Every command runs, even after one has failed, and `#[ignore]` can't hide a test.
        let run = |words: &[&str]| {
            let words = [words, &["--", "--include-ignored"]].concat();
            checked(&with_effort(cargo_test(&words), options))
        };
        NATIVE_TESTS.map(run).into_iter().collect()
    });
}

fn with_effort(command: Expression, options: &Options) -> Expression {
    if options.thorough { command.env(THOROUGH, "1") } else { command }
}

fn cargo_test(words: &[&str]) -> Expression {
    rust::cargo([&["test", "--no-fail-fast"], words].concat())
}

/// Builds tests silently, without running them.
fn compile(words: &[&str]) {
    let _ = cargo_test(&[words, &["--no-run"]].concat()).stdout_null().stderr_null().run();
}

/// Takes the schema from the program that the native tests built. `cargo run` would build it again.
fn write_schema() -> Result<()> {
    let program = workspace::scratch()?.with_file_name("debug").join("quorumscope");
    dist::write_schema(&cmd!(program, "schema"))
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

/// Returns the command that runs `tests/browser`. The runner is set here rather than in Cargo's config, so
/// plain `cargo test` works without it or a browser.
fn browser_tests() -> Result<Expression> {
    rust::ready_for_wasm()?;
    let runner = tools::WASM_BINDGEN.ready()?.join("wasm-bindgen-test-runner");
    let browser = browser::with_driver()?;
    Ok(cargo_test(WASM_TESTS)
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
