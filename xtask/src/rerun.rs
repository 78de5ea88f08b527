//! `cargo xtask rerun`: repeats what failed in the last `quick`, `test` or `rerun`.

use crate::dist;
use crate::stages::{Effort, Failures, Report, Stage};
use anyhow::Result;

/// Returns true if everything passes now.
///
/// # Errors
/// Fails if no run is on record.
pub fn run() -> Result<bool> {
    let Failures { effort, stages } = Failures::last()?;
    if stages.is_empty() {
        println!("Nothing failed in the last run.");
        return Ok(true);
    }
    let mut report = Report::new(effort);
    for (stage, tests) in with_page(stages, dist::is_current_release()) {
        report.run_only(stage, &tests);
    }
    let has_passed = report.close()?;
    if has_passed && effort == Effort::Quick {
        println!("`cargo xtask quick` stopped at that failure, so run it again for the rest.");
    }
    Ok(has_passed)
}

/// Returns `stages` with the page's build put first, if a stage needs the page and the built page is out of date
/// (`is_fresh` is false).
fn with_page(mut stages: Vec<(Stage, Vec<String>)>, is_fresh: bool) -> Vec<(Stage, Vec<String>)> {
    const BUILD: [Stage; 2] = [Stage::Page, Stage::Schema];
    if !is_fresh && stages.iter().any(|(stage, _)| stage.needs_page()) {
        stages.retain(|(stage, _)| !BUILD.contains(stage));
        stages.splice(..0, BUILD.map(|stage| (stage, Vec::new())));
    }
    stages
}

#[cfg(test)]
mod tests {
    use super::Stage::{self, EndToEnd, Page, Schema, UnitTests};

    #[test]
    fn builds_the_page_once_and_only_if_needed() {
        let cases: [(&[Stage], bool, &[Stage]); 4] = [
            (&[UnitTests], false, &[UnitTests]),
            (&[EndToEnd], true, &[EndToEnd]),
            (&[UnitTests, EndToEnd], false, &[Page, Schema, UnitTests, EndToEnd]),
            (&[Page, Schema, EndToEnd], false, &[Page, Schema, EndToEnd]),
        ];
        for (failed, is_fresh, expected) in cases {
            let stages = failed.iter().map(|&stage| (stage, Vec::new())).collect();
            let planned = super::with_page(stages, is_fresh).into_iter().map(|(stage, _)| stage);
            assert_eq!(planned.collect::<Vec<_>>(), expected);
        }
    }
}
