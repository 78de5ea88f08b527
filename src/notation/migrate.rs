//! Rewords a story of an earlier edition, so that today's reader gives it the meaning that it had.
//!
//! Every change to what a line means adds its step here. Nothing else knows how an earlier edition was read.

use super::labeled::LabeledLines;
use super::setup::Preamble;
use super::tokens::{Label, labeled_line};
use super::{Remarks, read, spoken, statements};
use crate::scenario::{Edition, TeacherLine};

/// Returns `text`, which was stored in `edition`, in the current edition. Lines that mean the same in both stay as they are.
pub(crate) fn migrated(text: &str, edition: Edition) -> String {
    match edition {
        Edition::First => {
            let text = text.replace("\r\n", "\n");
            let lines = Vec::from_iter(text.split(['\n', '\r']).map(with_quoted_words));
            with_fixed_quorums(lines).join("\n")
        }
        Edition::Second => text.to_owned(),
    }
}

/// Quotes the words of a `Say:` or `Ask:` that seem to go on with a private part. In the first edition, they ran to the line's
/// end.
fn with_quoted_words(line: &str) -> String {
    let Some((Label::Line(label), words)) = labeled_line(line) else { return line.to_owned() };
    let text = spoken::typed(label, &words);
    if text == words { line.to_owned() } else { TeacherLine::new(0, label, &text).to_string() }
}

/// Spells out an R or W that would now follow N. In the first edition, it kept the preset's number.
fn with_fixed_quorums(mut lines: Vec<String>) -> Vec<String> {
    let (text, remarks) = (lines.join("\n"), &mut Remarks::default());
    let mut all = statements(&text, remarks);
    LabeledLines::take(&mut all, true, remarks);
    let preamble = Preamble::take(all, remarks).0;
    let given = preamble.cluster(remarks).setup().policy.quorum;
    let usual = read(&text).scenario.setup().policy.quorum;
    let mut fixed = Vec::new();
    for (name, old, new) in [("W", given.w, usual.w), ("R", given.r, usual.r)] {
        if old != new {
            fixed.push(format!("{name} = {}", old.of(given.n)));
        }
    }
    if let Some(line) = preamble.first_line()
        && !fixed.is_empty()
    {
        lines.insert(line - 1, fixed.join(", "));
    }
    lines
}
