//! Rewords a story of an earlier edition, so that today's reader gives it the meaning that it had.
//!
//! Every change to what a line means adds its step here. Nothing else knows how an earlier edition was read.

use super::labeled::LabeledLines;
use super::setup::Preamble;
use super::{Remarks, read, statements};
use crate::scenario::Edition;

/// Returns `text`, which was stored in `edition`, in the current edition. Lines that mean the same in both stay as they are.
pub(crate) fn migrated(text: &str, edition: Edition) -> String {
    match edition {
        Edition::First => with_fixed_quorums(text),
        Edition::Second => text.to_owned(),
    }
}

/// Spells out an R or W that would now follow N. In the first edition, it kept the preset's number.
fn with_fixed_quorums(text: &str) -> String {
    let remarks = &mut Remarks::default();
    let mut all = statements(text, remarks);
    LabeledLines::take(&mut all, true, remarks);
    let preamble = Preamble::take(all, remarks).0;
    let given = preamble.cluster(remarks).setup().policy.quorum;
    let usual = read(text).scenario.setup().policy.quorum;
    let mut fixed = Vec::new();
    for (name, old, new) in [("W", given.w, usual.w), ("R", given.r, usual.r)] {
        if old != new {
            fixed.push(format!("{name} = {}", old.of(given.n)));
        }
    }
    match preamble.first_line() {
        Some(line) if !fixed.is_empty() => {
            let (text, fixed) = (text.replace("\r\n", "\n"), fixed.join(", "));
            let mut lines = Vec::from_iter(text.split(['\n', '\r']));
            lines.insert(lines.len().min(line - 1), &fixed);
            lines.join("\n")
        }
        _ => text.to_owned(),
    }
}
