//! `cargo xtask test`: runs all checks and tests.

use crate::counts::Counts;
use crate::process::joined;
use crate::slowest::Slowest;
use crate::stages::{Finding, Report};
use crate::{
    api, browser, browsers, budget, dist, e2e, installed, javascript, process, rust, tools,
    workspace,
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
    let mut slowest = Slowest::default();
    if options.native {
        lint_native(&mut report);
        test_native(&mut report, &mut slowest);
        leave_out(&mut report, &[PAGE_STAGES.as_slice(), &BROWSER_STAGES].concat(), "--native");
    } else {
        thread::scope(|scope| run_all(scope, &mut report, &mut slowest, options.skip_browser));
    }
    println!("\n=== slowest tests\n{}", slowest.table());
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
const BROWSER_STAGES: [&str; 4] = [BROWSER_TESTS, INSTALLED, END_TO_END, OTHER_BROWSERS];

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
fn run_all<'scope>(
    scope: &'scope Scope<'scope, '_>,
    report: &mut Report,
    slowest: &mut Slowest,
    skip_browser: bool,
) {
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
        (!skip_browser).then(|| installed::install(&installed::Options::default()))
    });
    let built = report.stage(PAGE, || {
        joined(page);
        Finding::check(dist::build())
    });
    report.stage(PAGE_SIZE, || {
        Finding::check(if_built(built).and_then(|()| budget::check(&workspace::dist())))
    });
    report.stage(CLIPPY_WASM, || {
        let words = [&["clippy", "--lib", "--bins"], WASM_TESTS, &["--", "-D", "warnings"]];
        Finding::check(checked(&rust::cargo(words.concat())))
    });
    report.stage(JAVASCRIPT, || Finding::check(javascript::check()));
    test_native(report, slowest);
    report.stage(SCHEMA, || Finding::check(if_built(built).and_then(|()| write_schema())));
    if skip_browser {
        return leave_out(report, &BROWSER_STAGES, "--skip-browser");
    }
    report.stage(BROWSER_TESTS, || match browser_tests() {
        Ok(command) => rust_tests(&[command], slowest),
        Err(error) => Finding::check(Err(error)),
    });
    report.stage(INSTALLED, || {
        counted(|counts| joined(installs).context("nothing was installed")??.test(counts))
    });
    report.stage(END_TO_END, || {
        counted(|counts| if_built(built).and_then(|()| e2e::count(counts, slowest)))
    });
    if !cfg!(target_os = "linux") {
        return report.leave_out(OTHER_BROWSERS, "WebKitGTK, which needs Linux");
    }
    report.stage(OTHER_BROWSERS, || {
        counted(|counts| if_built(built).and_then(|()| browsers::count(counts)))
    });
}

fn lint_native(report: &mut Report) {
    report.stage("format", || Finding::check(format()));
    report.stage("clippy, native", || {
        let words = ["clippy", "--workspace", "--all-targets", "--", "-D", "warnings"];
        Finding::check(checked(&rust::cargo(words)))
    });
}

fn test_native(report: &mut Report, slowest: &mut Slowest) {
    report.stage("public paths", || Finding::check(api::run(&api::Options::default())));
    report.stage("tests, native", || rust_tests(&NATIVE_TESTS.map(cargo_test), slowest));
}

fn leave_out(report: &mut Report, stages: &[&'static str], switch: &'static str) {
    stages.iter().for_each(|stage| report.leave_out(stage, switch));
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

fn counted(run: impl FnOnce(&mut Counts) -> Result<()>) -> Finding {
    let mut counts = Counts::default();
    let outcome = run(&mut counts);
    Finding::tests(counts, outcome)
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

/// Runs every command, even after one has failed.
fn rust_tests(commands: &[Expression], slowest: &mut Slowest) -> Finding {
    counted(|counts| {
        let mut outcome = Ok(());
        for command in commands {
            outcome = outcome.and(process::run_reading(&command.stderr_to_stdout(), |line| {
                counts.read_rust(line);
                slowest.read(line);
            }));
        }
        outcome
    })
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
