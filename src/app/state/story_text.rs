//! The story as the user types it: under **Text**, or a few lines under **Add a step**.

use super::header::Header;
use crate::notation::{Reading, Remarks, StepResult};
use crate::scenario::ProblemKind;
use crate::scene::{CardTone, Lock};
use crate::sim::command::Command;
use crate::sim::history::{BranchId, History};
use crate::text::page::story_text as words;
use std::rc::Rc;

/// How many earlier versions of the typed steps are kept, so that Undo and Redo restore their exact text.
const EARLIER_MAX: usize = 16;

/// A record of the run's state when its steps were turned into text. It's used to detect later changes.
#[derive(Clone, Debug)]
pub(in crate::app) struct Stamp {
    header: Rc<Header>,
    root: BranchId,
    commands: Vec<Rc<Command>>,
}

impl Stamp {
    pub fn of(header: &Rc<Header>, run: &History) -> Self {
        let commands = run.commands().iter().map(|it| Rc::clone(&it.command)).collect();
        Self { header: Rc::clone(header), root: run.root(), commands }
    }

    /// Returns how many commands `run` has gained since this stamp was taken, or `None` if it has changed in any other
    /// way.
    pub fn added(&self, header: &Rc<Header>, run: &History) -> Option<usize> {
        let is_kept =
            self.commands.iter().zip(run.commands()).all(|(own, it)| Rc::ptr_eq(own, &it.command));
        let is_same = Rc::ptr_eq(&self.header, header) && self.root == run.root() && is_kept;
        run.commands().len().checked_sub(self.commands.len()).filter(|_| is_same)
    }
}

#[derive(Debug)]
pub(in crate::app) struct StoryText {
    pub is_open: bool,
    /// The text as it is now, including what was typed since the last pause.
    pub text: Rc<str>,
    /// The text as of the last pause in typing. `reading` and `results` were computed from it.
    pub read: Rc<str>,
    pub reading: Reading,
    pub results: Vec<Option<StepResult>>,
    /// The run's steps that the editable text leaves out. Each is worded as in the Steps panel.
    pub omitted: Vec<String>,
    pub stamp: Stamp,
    /// The branch of the run that typing has created since the panel opened. The next pause in typing replaces that branch,
    /// so one Undo takes back all the typing.
    pub edition: Option<BranchId>,
    pub earlier: Vec<(Stamp, Rc<str>)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TextPanel {
    pub text: Rc<str>,
    pub lines: Vec<TextLine>,
    /// What is wrong with the first bad line, and what to write instead.
    pub error: Option<[String; 2]>,
    /// Warnings, and the reasons for skipped steps.
    pub notes: Vec<String>,
    pub lock: Option<Lock>,
    /// Whether the text has no step, not even an invalid one.
    pub is_blank: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TextLine {
    pub text: String,
    pub result: Option<(String, CardTone)>,
    pub is_bad: bool,
}

impl StoryText {
    pub fn is_unfinished(&self) -> bool {
        self.text != self.read || self.reading.remarks.first_error().is_some()
    }

    pub fn keep_for_undo(&mut self) {
        if self.earlier.len() >= EARLIER_MAX {
            self.earlier.remove(0);
        }
        self.earlier.push((self.stamp.clone(), Rc::clone(&self.text)));
    }

    fn results_of(&self, line: usize) -> impl Iterator<Item = &StepResult> {
        let own = self.reading.lines.iter().zip(&self.results).filter(move |it| *it.0 == line);
        own.filter_map(|it| it.1.as_ref())
    }

    pub fn panel(&self, lock: Option<Lock>) -> TextPanel {
        let error = self.reading.remarks.first_error();
        let mut read = self.read.split('\n');
        let line = |(number, text): (usize, &str)| {
            // A line that has changed since the pause has no result yet.
            let is_current = read.next() == Some(text);
            let results = Vec::from_iter(self.results_of(number).filter(|_| is_current));
            let joined = Vec::from_iter(results.iter().map(|it| it.text.as_str())).join("; ");
            TextLine {
                text: text.to_owned(),
                result: results.last().map(|it| (joined, it.tone)),
                is_bad: is_current && error.is_some_and(|it| it.line() == number),
            }
        };
        let warnings = self.reading.remarks.0.iter().filter(|it| it.kind() == ProblemKind::Warning);
        let warnings = warnings.filter(|it| error.is_none_or(|error| it.line() < error.line()));
        let steps = self.reading.lines.iter().zip(&self.results);
        let skipped = steps
            .filter_map(|(line, it)| Some(words::skipped(*line, it.as_ref()?.skipped.as_ref()?)));
        let omitted = (!self.omitted.is_empty()).then(|| words::omitted(&self.omitted));
        TextPanel {
            text: Rc::clone(&self.text),
            lines: (1..).zip(self.text.split('\n')).map(line).collect(),
            error: error.map(|it| words::error(it.line(), it.sentence())),
            notes: warnings
                .map(|it| words::on_line(it.line(), it.sentence()))
                .chain(skipped)
                .chain(omitted)
                .collect(),
            lock,
            is_blank: self.reading.lines.is_empty() && error.is_none() && lock.is_none(),
        }
    }
}

/// What is typed under **Add a step**.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TypedSteps {
    pub text: Rc<str>,
    /// Each step as it was understood. Empty if a line is bad.
    pub rows: Vec<String>,
    pub error: Option<String>,
    pub warnings: Vec<String>,
    /// Whether a line has the form of a step. If so, the text isn't treated as a search, even if it has an error.
    pub is_nearly_read: bool,
    /// Whether the user pressed Enter on this text, and it was refused.
    pub is_refused: bool,
    /// The rows that Enter has just added.
    pub added: Vec<String>,
}

impl TypedSteps {
    pub(in crate::app) fn new(text: Rc<str>, rows: Vec<String>, remarks: &Remarks) -> Self {
        let has_lines = text.trim().contains('\n');
        let said = |line, sentence| {
            if has_lines { words::on_line(line, sentence) } else { words::sentence(sentence) }
        };
        let error = remarks.first_error().map(|it| said(it.line(), it.sentence()));
        let warnings = remarks
            .0
            .iter()
            .filter(|_| error.is_none())
            .map(|it| said(it.line(), it.sentence()))
            .collect();
        Self {
            rows: if error.is_none() { rows } else { Vec::new() },
            text,
            error,
            warnings,
            ..Self::default()
        }
    }
}
