//! `cargo xtask test`: runs all checks and tests.

use crate::node::Node;
use crate::process::joined;
use crate::stages::{Effort, Failures, Report, Stage};
use crate::{browser, browsers, dist, rust, workspace};
use anyhow::{Result, bail};
use clap::Args;
use std::thread;

#[derive(Args)]
pub struct Options {
    /// Skip everything that needs the wasm target, Node or a browser
    #[arg(long, conflicts_with = "skip_browser")]
    native: bool,
    /// Skip the tests that run in a browser
    #[arg(long)]
    skip_browser: bool,
    /// Skip what `cargo test` runs, because it has just run
    #[arg(long, conflicts_with = "native")]
    after_cargo_test: bool,
    /// Only install the tools and compile the page, which can run beside `cargo test`
    #[arg(long, exclusive = true)]
    prepare: bool,
    /// Run sampled tests in full, lint the benchmarks, and add the install test and other browsers
    #[arg(long)]
    thorough: bool,
}

const NATIVE_CHECKS: [Stage; 4] =
    [Stage::Format, Stage::ClippyNative, Stage::Rustdoc, Stage::XtaskTests];
/// The lint stages for the page's code. They can run before the page is built.
const PAGE_LINTS: [Stage; 2] = [Stage::JavaScript, Stage::ClippyWasm];
const PAGE_CHECKS: [Stage; 2] = [Stage::PageSize, Stage::Schema];
const THOROUGH_ONLY: [Stage; 3] = [Stage::WasmTests, Stage::Installed, Stage::OtherBrowsers];
const HAS_WEBKIT: bool = cfg!(target_os = "linux");

/// Runs the stages and returns true if they all pass.
///
/// # Errors
/// Fails at once if Node or a browser is missing, or if `--skip-browser` is used in CI.
pub fn run(options: &Options) -> Result<bool> {
    if workspace::in_continuous_integration() && options.skip_browser {
        bail!("--skip-browser is not allowed when CI is set");
    }
    if options.prepare {
        require_tools(options)?;
        rust::ready_for_wasm()?;
        return dist::prepare().map(|()| true);
    }
    let effort = if options.thorough { Effort::Thorough } else { Effort::Normal };
    Failures::forget();
    let mut report = Report::new(effort);
    let in_browser = [&[Stage::EndToEnd, Stage::Tour], &THOROUGH_ONLY[..]].concat();
    if options.native {
        run_each(&mut report, &[&NATIVE_CHECKS[..], &[Stage::NativeTests]].concat());
        let stages =
            [&PAGE_LINTS[..], &[Stage::DeadCode, Stage::Page], &PAGE_CHECKS, &in_browser].concat();
        report.leave_out(&stages, "because of --native");
        return report.close();
    }
    require_tools(options)?;
    build_and_test_natively(&mut report, options)?;
    if options.skip_browser {
        report.leave_out(&in_browser, "because of --skip-browser");
        return report.close();
    }
    for stage in in_browser {
        if THOROUGH_ONLY.contains(&stage) && !options.thorough {
            report.leave_out(&[stage], "runs with --thorough");
        } else if matches!(stage, Stage::Tour | Stage::OtherBrowsers) && !HAS_WEBKIT {
            report.leave_out(&[stage], "WebKitGTK needs Linux");
        } else {
            report.run(stage);
        }
    }
    report.close()
}

/// Fails with a list of all missing tools, such as Node or a browser. It runs before the slow test stages.
fn require_tools(options: &Options) -> Result<()> {
    let mut missing = Vec::from_iter(Node::find().err());
    if !options.skip_browser {
        missing.extend(browser::program().err());
        if HAS_WEBKIT {
            missing.extend(browsers::ready_for_tour().err());
        }
    }
    if !missing.is_empty() {
        let advice = Vec::from_iter(missing.iter().map(|error| format!("{error:#}")));
        bail!("{}\nPlain `cargo test` needs neither Node nor a browser.", advice.join("\n"));
    }
    Ok(())
}

/// Builds the page in the background while the native checks and tests run. Compiling and splitting the page keep only one
/// core busy.
fn build_and_test_natively(report: &mut Report, options: &Options) -> Result<()> {
    // Run these first, because concurrent calls of rustup or npm conflict.
    rust::ready_for_lints()?;
    rust::ready_for_wasm()?;
    Node::find()?.packages()?;
    thread::scope(|scope| {
        let page = scope.spawn(|| {
            // This hides the compiler's output. If it fails, the build repeats it and reports the error.
            drop(dist::prepare());
            dist::build()
        });
        let stages = if options.after_cargo_test {
            // `.ci/run` has compiled the page. Trunk's hook runs Cargo, and would wait minutes for native clippy's lock.
            [&PAGE_LINTS[..], &NATIVE_CHECKS].concat()
        } else {
            [&NATIVE_CHECKS[..], &[Stage::NativeTests], &PAGE_LINTS].concat()
        };
        run_each(report, &stages);
        report.run(Stage::DeadCode);
        report.record(Stage::Page, || joined(page));
    });
    run_each(report, &PAGE_CHECKS);
    Ok(())
}

fn run_each(report: &mut Report, stages: &[Stage]) {
    for &stage in stages {
        report.run(stage);
    }
}
