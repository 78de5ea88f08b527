//! Checks the `all`, `any` and `not` expectations.

use super::comparison::FieldComparison;
use super::{Expected, Finding, Observed};

/// Combines findings that must all hold. On failure, reports only those that failed.
pub(super) fn combine_all(list: &str, findings: Vec<Finding>) -> Finding {
    let held = findings.iter().all(|finding| finding.held);
    let mut failed = findings.iter().filter(|finding| !finding.held);
    let mut comparison = FieldComparison::default();
    comparison.leave_undecided(failed.all(|finding| finding.is_undecided));
    comparison.parts(held, list, findings, |finding| held || !finding.held);
    comparison.finding()
}

/// Checks that at least one expectation holds. Reports those that held, or all of them on failure.
pub(super) fn any(run: Observed<'_>, forms: &[Expected], comparison: &mut FieldComparison) {
    let findings: Vec<Finding> = forms.iter().map(|form| form.verify(run)).collect();
    let held = findings.iter().any(|finding| finding.held);
    comparison.leave_undecided(findings.iter().any(|finding| finding.is_undecided));
    comparison.parts(held, "any", findings, |finding| !held || finding.held);
}

pub(super) fn not(run: Observed<'_>, form: &Expected, comparison: &mut FieldComparison) {
    let Finding { held, found, is_undecided } = form.verify(run);
    let says = match (held, is_undecided) {
        (true, _) => "not expected",
        (false, false) => "not",
        (false, true) => "undecided",
    };
    comparison.leave_undecided(is_undecided);
    comparison.part(!held && !is_undecided, format!("{says}: {found}"));
}
