//! Rewords a story of an earlier edition, so that today's reader gives it the meaning that it had.
//!
//! Every change to what a line means adds its step here. Nothing else knows how an earlier edition was read.

use super::labeled::LabeledLines;
use super::setup::Preamble;
use super::tokens::{Label, labeled_line};
use super::{Remarks, read, spoken, statements, with_words};
use crate::limits::RUN_BYTES_MAX;
use crate::question::Solver;
use crate::scenario::{self, Edition, Scenario, TeacherLine};
use crate::sim::story::PlayedRun;

/// Returns `text`, which was stored in `edition`, in the current edition. Lines that mean the same in both stay as they are.
pub(crate) fn migrated(text: &str, edition: Edition) -> String {
    match edition {
        Edition::First => with_stated_moments(with_same_run(text)),
        Edition::Second => text.to_owned(),
    }
}

/// Rewords a text of the first edition so that it gives the same run. Its questions get today's readings.
pub(crate) fn with_same_run(text: &str) -> String {
    let text = text.replace("\r\n", "\n");
    let lines = Vec::from_iter(text.split(['\n', '\r']).map(with_quoted_words));
    with_fixed_quorums(lines).join("\n")
}

/// Returns `scenario` with its teacher's lines in the current edition.
pub(crate) fn migrated_scenario(mut scenario: Scenario) -> Scenario {
    if scenario.has_earlier_answers() {
        let history = scenario::play_within(&scenario, RUN_BYTES_MAX).history;
        let played = scenario.story_of(&history);
        let run = PlayedRun::recorded(history, played);
        scenario.set_lines(Solver::of(&run).with_usual_readings(scenario.lines(), &|_| true));
    }
    scenario
}

/// Says when a question is answered, where that is no longer plain. In the first edition, each had the usual reading,
/// wherever its `Answer:` stood.
fn with_stated_moments(text: String) -> String {
    let mut reading = read(&text);
    if !reading.scenario.lines().iter().any(TeacherLine::is_answer) {
        return text;
    }
    let run = reading.play();
    let stated = Solver::of(&run).with_usual_readings(reading.scenario.lines(), &|_| true);
    let changes = reading.teacher_lines.iter().zip(&stated).filter(|(old, new)| old.1 != **new);
    changes.fold(text, |text, ((number, _), new)| with_words(&text, *number, &new.text))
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
