//! `quorumscope run`: plays a file and reports what happened.

use super::CommandOutput;
use super::source::{LoadError, PlayedSource, Source};
use crate::depiction::Importance;
use crate::load::ReadLink;
use crate::projection::whole_log;
use crate::scenario::{self, CheckedExpectation};
use crate::sim::names::isolated;
use crate::text::log::{left_out, made_by_another_version};
use crate::text::{page, program};
use crate::time::SimTime;

/// Plays a file to the end, or up to `until` if given.
pub(super) fn run(file: &str, json: bool, until: Option<SimTime>) -> CommandOutput {
    played(file, json, until).unwrap_or_else(CommandOutput::from)
}

fn played(file: &str, json: bool, until: Option<SimTime>) -> Result<CommandOutput, LoadError> {
    let source = match until {
        Some(until) => Source::read(file)?.play_until(until)?,
        None => PlayedSource::read(file)?,
    };
    let (played, diagnostics) = (&source.played, link_warnings(&source, until.is_some()));
    let ended =
        CommandOutput { output: String::new(), diagnostics, code: u8::from(!played.held()) };
    if json {
        return Ok(ended.with_json(&scenario::report(played)));
    }
    Ok(CommandOutput { output: text_report(&source) + "\n", ..ended })
}

/// Returns the page's warnings for the link in `source`. They say that another version of the app made the link, or that
/// parts were left out. Empty if `source` isn't a link.
fn link_warnings(source: &PlayedSource, is_cut: bool) -> String {
    let Some(ReadLink { link, advice, .. }) = &source.link else { return String::new() };
    let mut diagnostics = Vec::new();
    let own = source.played.history.fingerprint();
    if !is_cut && link.fingerprint.is_some_and(|made| made != own) {
        diagnostics.push(made_by_another_version().to_owned());
    }
    if !link.left_out.is_empty() {
        diagnostics.push(format!("{}. {advice}", left_out(&link.left_out.join(", "))));
    }
    diagnostics.iter().map(|sentence| format!("{}: {sentence}\n", source.name)).collect()
}

/// Formats the human-readable report.
fn text_report(PlayedSource { text, scenario, played, is_lesson, .. }: &PlayedSource) -> String {
    let mut lines = Vec::new();
    lines.extend([scenario.title(), scenario.about()].map(isolated));
    lines.retain(|line| !line.is_empty());
    if !lines.is_empty() {
        lines.push(String::new());
    }
    let log = whole_log(&played.history);
    let steps = log.iter().filter(|line| line.importance >= Importance::Step);
    let steps: Vec<String> =
        steps.map(|line| program::happened(&page::time(line.at), &line.text)).collect();
    let is_empty = steps.is_empty();
    lines.extend(steps);
    if *is_lesson {
        lines.push(program::ONLY_THE_SCRIPT.to_owned());
    } else if is_empty {
        lines.push(program::NOTHING_HAPPENED.to_owned());
    }
    lines.push(String::new());
    lines
        .extend(played.history.edge_world().shop().into_iter().flat_map(program::traffic::summary));
    lines.extend(played.warnings.iter().map(|warning| program::warning(&warning.to_string())));
    lines.extend(played.checked.iter().filter(|checked| !checked.finding.held).map(|checked| {
        let position = scenario::step_position(text, checked.step);
        program::failed(
            checked.step,
            position,
            expected(checked).as_deref(),
            &checked.finding.found,
        )
    }));
    let held = played.checked.iter().filter(|checked| checked.finding.held).count();
    lines.push(program::expectations(held, played.checked.len() - held));
    let ended_at = page::time(played.ended_at);
    lines.push(program::run_ended(
        &ended_at,
        played.history.edge().0,
        played.history.fingerprint(),
    ));
    lines.join("\n")
}

/// Formats the expectation as JSON.
fn expected(checked: &CheckedExpectation) -> Option<String> {
    let expected = checked.expected.as_ref()?;
    Some(serde_json::to_string(expected).unwrap_or_else(|error| error.to_string()))
}
