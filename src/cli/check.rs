//! `quorumscope check`: reports every problem in files and links. It plays lessons and stories, but not plain scenarios.

use super::source::{Source, Why};
use super::{CommandOutput, FAULT};
use crate::export::FigureWidth;
use crate::notes::Notes;
use crate::scenario::{Problem, ProblemKind};
use crate::text::program;
use serde::Serialize;

/// The problems in one file.
#[derive(Serialize)]
struct FileReport {
    file: String,
    problems: Vec<FoundProblem>,
}

#[derive(Serialize)]
struct FoundProblem {
    is_error: bool,
    /// A path such as `script[3].put.client`, or empty for the whole file.
    place: String,
    /// Line and column are 1-based, or 0 if the problem concerns the whole file.
    line: usize,
    column: usize,
    sentence: String,
    #[serde(skip)]
    shown: String,
}

pub(super) fn check(
    files: &[String],
    json: bool,
    strict: bool,
    seed: Option<u64>,
) -> CommandOutput {
    let checked: Vec<FileReport> = files.iter().map(|file| check_one(file, seed)).collect();
    let found = || checked.iter().flat_map(|checked| &checked.problems);
    let code = if found().any(|found| found.is_error) {
        FAULT
    } else {
        u8::from(strict && found().next().is_some())
    };
    if json {
        return CommandOutput { code, ..CommandOutput::default() }.with_json(&checked);
    }
    let (mut output, mut diagnostics) = (String::new(), String::new());
    for FileReport { file, problems } in &checked {
        if problems.is_empty() {
            output += &format!("{}\n", program::no_fault(file));
        }
        diagnostics.extend(problems.iter().map(|found| format!("{file}: {}\n", found.message())));
    }
    CommandOutput { output, diagnostics, code }
}

fn check_one(argument: &str, seed: Option<u64>) -> FileReport {
    let read = Source::read_text(argument).and_then(|source| {
        if source.is_notes() {
            return Ok((problems_of_notes(&source.text), source));
        }
        let source = source.one_run()?;
        Ok((source.problems(seed), source))
    });
    match read {
        Ok((problems, source)) => {
            let left_out = source.link.into_iter().flat_map(|read| read.link.left_out);
            let left_out =
                left_out.map(|part| FoundProblem::whole(false, program::left_out(&part)));
            FileReport {
                file: source.name,
                problems: left_out.chain(problems.iter().map(FoundProblem::of)).collect(),
            }
        }
        Err(refusal) => {
            let problems = match refusal.why {
                Why::Unread(sentence) => vec![FoundProblem::whole(true, sentence)],
                Why::Faults(problems) => problems.iter().map(FoundProblem::of).collect(),
            };
            FileReport { file: refusal.name, problems }
        }
    }
}

/// Lists the errors of course notes, or else their warnings. A figure that doesn't fit is a warning, since `--width` may help.
fn problems_of_notes(text: &str) -> Vec<Problem> {
    let notes = match Notes::illustrate(text, FigureWidth::default()) {
        Ok(notes) => notes,
        Err(errors) => return errors,
    };
    let warning = |it: &Problem| Problem::on_line(ProblemKind::Warning, it.line(), it.sentence());
    let mut all = Vec::from_iter(notes.warnings.iter().chain(notes.crowded_figures()).map(warning));
    all.sort_by_key(Problem::line);
    all
}

impl FoundProblem {
    fn of(problem: &Problem) -> Self {
        Self {
            is_error: problem.kind() == ProblemKind::Error,
            place: problem.place(),
            line: problem.line(),
            column: problem.column(),
            sentence: problem.sentence().to_owned(),
            shown: problem.to_string(),
        }
    }

    /// Creates a problem without a location.
    fn whole(is_error: bool, sentence: String) -> Self {
        let shown = sentence.clone();
        Self { is_error, place: String::new(), line: 0, column: 0, sentence, shown }
    }

    fn message(&self) -> String {
        if self.is_error { self.shown.clone() } else { program::warning(&self.shown) }
    }
}
