//! Summarizes each step's result in a few words, for display beside its line.

use crate::check::findings::Verdicts;
use crate::scene::CardTone;
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::story::{PlayedStep, PlayedStory, Step};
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
    let is_request = |it: &(&Step, &PlayedStep)| it.0.command.request().is_some();
    let requests = Vec::from_iter(played.iter().filter(is_request).filter_map(|it| it.1.op));
    let judged = Verdicts::default().judge(run, &ledger, world, &requests);
    let wording = Wording::new(world, &ledger);
    let result = |(step, own): (&Step, &PlayedStep)| {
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
