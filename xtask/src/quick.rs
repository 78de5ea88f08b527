//! `cargo xtask quick`: runs the lints and the fast tests that the changed files can affect, and stops at the first
//! failure.

use crate::stages::{Effort, Failures, Report, Stage};
use crate::workspace;
use anyhow::{Context, Result};
use clap::Args;
use duct::cmd;
use std::path::Path;

#[derive(Args)]
pub struct Options {
    /// Check what has changed since this commit; with no change, every stage runs
    #[arg(long, value_name = "COMMIT", default_value = "HEAD")]
    since: String,
    /// Also build the preview, and run the browser tests on it
    #[arg(long)]
    browser: bool,
}

/// The stages of the quick check, in the order they run. Cheap ones come first, so that most mistakes show within a minute.
const STAGES: [Stage; 10] = [
    Stage::Format,
    Stage::JavaScript,
    Stage::ClippyNative,
    Stage::ClippyWasm,
    Stage::DeadCode,
    Stage::Manual,
    Stage::ManualTables,
    Stage::UnitTests,
    Stage::IntegrationTests,
    Stage::Rustdoc,
];

/// Returns true if every stage passes.
///
/// # Errors
/// Fails if git does, or if the result can't be stored.
pub fn run(options: &Options) -> Result<bool> {
    let changed = changed_files(&options.since)?;
    let mut stages = stages_for(&Vec::from_iter(changed.lines()));
    let unaffected = Vec::from_iter(STAGES.into_iter().filter(|stage| !stages.contains(stage)));
    if options.browser {
        stages.extend([Stage::Preview, Stage::EndToEnd]);
    }
    Failures::forget();
    let mut report = Report::new(Effort::Quick);
    if let Some(failed) = stages.iter().position(|&stage| !report.run(stage)) {
        report.leave_out(&stages[failed + 1..], "after the first failure");
    }
    report.leave_out(&unaffected, "no changed file affects it");
    report.close()
}

/// Lists the changed and the new files, one a line.
fn changed_files(since: &str) -> Result<String> {
    let git = |words: &[&str]| cmd("git", words).dir(workspace::root()).read();
    let changed = git(&["diff", "--name-only", "--no-renames", since, "--"])
        .with_context(|| format!("cannot compare with {since}; give --since a commit"))?;
    Ok([changed, git(&["ls-files", "--others", "--exclude-standard"])?]
        .join("\n")
        .trim()
        .to_owned())
}

fn stages_for(files: &[&str]) -> Vec<Stage> {
    let affected = Vec::from_iter(files.iter().flat_map(|file| affected_by(file)));
    let mut stages = STAGES.to_vec();
    stages.retain(|stage| files.is_empty() || affected.contains(&stage));
    if files.iter().any(|file| file.starts_with("xtask/")) {
        stages.push(Stage::XtaskTests);
    }
    stages
}

/// Returns the check stages that a change to `file` could break. An unknown file affects all of them.
fn affected_by(file: &str) -> &'static [Stage] {
    use Stage::{
        ClippyNative, ClippyWasm, DeadCode, Format, IntegrationTests, JavaScript, Manual,
        ManualTables, UnitTests,
    };
    let is_in = |folder| Path::new(file).starts_with(folder);
    match Path::new(file).extension().and_then(|ending| ending.to_str()) {
        Some("md" | "png" | "gif") => &[Manual, ManualTables],
        Some("js" | "mjs") => &[JavaScript],
        // Native tests read the style sheets, and the page's sources for their layers.
        Some("css" | "html") => &[IntegrationTests],
        Some("rs") if is_in("src/ui") => &[Format, ClippyWasm, DeadCode, IntegrationTests],
        Some("rs") if is_in("xtask") || is_in("benches") => &[Format, ClippyNative, Manual],
        Some("rs") if is_in("tests/it") => &[Format, ClippyNative, IntegrationTests],
        Some("json") if is_in("lessons") || is_in("runs") => {
            &[Manual, ManualTables, UnitTests, IntegrationTests]
        }
        _ => &STAGES,
    }
}

#[cfg(test)]
mod tests {
    use super::Stage::{
        self, ClippyWasm, DeadCode, Format, IntegrationTests, JavaScript, Manual, ManualTables,
    };
    use super::{STAGES, stages_for};

    #[test]
    fn the_changed_files_choose_the_stages() {
        let cases: [(&[&str], &[Stage]); 6] = [
            (&["docs/contributing/testing.md"], &[Manual, ManualTables]),
            (&["www/boot.js", "README.md"], &[JavaScript, Manual, ManualTables]),
            (&["src/ui/app.rs", "www/base.css"], &[Format, ClippyWasm, DeadCode, IntegrationTests]),
            (&["README.md", "src/dynamo/ring.rs"], &STAGES),
            (&["Cargo.lock"], &STAGES),
            (&[], &STAGES),
        ];
        for (files, stages) in cases {
            assert_eq!(stages_for(files), stages, "{files:?}");
        }
    }
}
