//! Summarizes each step's result in a few words, for display beside its line.

use super::Reading;
use crate::check::findings::Verdicts;
use crate::question::{Review, Solver};
use crate::scenario::{Problem, ProblemKind};
use crate::scene::CardTone;
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::story::{PlayedStep, PlayedStory, RecordedStep};
use crate::text::notation as words;
use crate::text::page::steps;
use crate::text::why::Wording;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StepResult {
    pub text: String,
    pub tone: CardTone,
    /// Why the step was skipped, if it was.
    pub skipped: Option<String>,
}

/// Returns the result of each step. The entry is `None` for a step that isn't a request, such as a crash, unless that step
/// was skipped.
pub(crate) fn results(run: &History, played: &PlayedStory) -> Vec<Option<StepResult>> {
    let (ledger, world) = (Ledger::of(run.whole_trace()), run.edge_world());
    let is_request = |it: &(&RecordedStep, &PlayedStep)| it.0.command.request().is_some();
    let requests = Vec::from_iter(played.iter().filter(is_request).filter_map(|it| it.1.op));
    let judged = Verdicts::default().judge(run, &ledger, world, &requests);
    let wording = Wording::new(world, &ledger);
    let result = |(step, own): (&RecordedStep, &PlayedStep)| {
        if let (None, Some(blocker)) = (own.command, own.blocker) {
            let reason =
                steps::skipped(blocker, played.story.preset, &step.origin.names, world.names());
            return Some(StepResult {
                text: steps::SKIPPED.to_owned(),
                tone: CardTone::Idle,
                skipped: Some(reason),
            });
        }
        let op = own.op.filter(|it| requests.contains(it))?;
        let (text, tone) = steps::result(wording, op, world, judged.lost.contains(&op));
        Some(match judged.findings.get(&op).filter(|_| tone != CardTone::Bad) {
            Some(finding) => StepResult {
                text: words::flawed(&text, finding),
                tone: CardTone::Warning,
                skipped: None,
            },
            None => StepResult { text, tone, skipped: None },
        })
    };
    played.iter().map(result).collect()
}

/// What a line of a text led to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LineResult {
    /// The line's number, counted from 1.
    pub line: usize,
    pub result: StepResult,
}

impl LineResult {
    /// Returns the comment that `quorumscope story` prints after the line.
    pub fn comment(&self) -> String {
        words::comment(&self.result.text, self.result.skipped.as_deref())
    }
}

impl Reading {
    /// Answers the story's questions. `run` and `played` are what [`Self::play`] returned.
    pub fn review(&self, run: &History, played: &PlayedStory) -> Review {
        if self.scenario.lines().is_empty() {
            return Review::default();
        }
        Solver { run, played, ledger: &Ledger::of(run.whole_trace()) }.review(self.scenario.lines())
    }

    /// Lists the results of the steps, and then the answers in `review`.
    pub fn line_results(&self, steps: &[Option<StepResult>], review: &Review) -> Vec<LineResult> {
        let steps =
            self.lines.iter().zip(steps).filter_map(|(line, it)| Some((*line, it.clone()?)));
        let answers = self.teacher_lines.iter().enumerate().filter_map(|(at, (line, _))| {
            let text = review.answer_at(at)?.to_owned();
            Some((*line, StepResult { text, tone: CardTone::Good, skipped: None }))
        });
        steps.chain(answers).map(|(line, result)| LineResult { line, result }).collect()
    }

    /// Lists the mistakes that `review` found in the teacher's lines. They don't keep the story from playing.
    pub fn faults(&self, review: &Review) -> Vec<Problem> {
        let lines = self.teacher_lines.iter().enumerate();
        lines
            .filter_map(|(at, (line, _))| {
                Some(Problem::on_line(ProblemKind::Error, *line, review.fault_at(at)?))
            })
            .collect()
    }
}
