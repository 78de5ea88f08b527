//! `quorumscope risks`: says what can go wrong with a run's final settings.

use super::CommandOutput;
use super::source::{LoadError, PlayedSource, Why};
use crate::app::risks::RiskReport;
use crate::scenario::format::File;
use crate::text::page::risks as words;
use crate::text::program;
use serde::Serialize;

#[derive(Debug, clap::Args)]
pub(super) struct Options {
    #[arg(help = program::FILE)]
    file: String,
    #[arg(long, help = words::program::JSON)]
    json: bool,
}

#[derive(Serialize)]
struct Report {
    risks: Vec<ReportedRisk>,
}

#[derive(Serialize)]
struct ReportedRisk {
    id: &'static str,
    answer: &'static str,
    count: Option<usize>,
    /// The page's answer about this risk, including the fault that it takes.
    summary: String,
    reason: String,
    scenario: Option<File>,
}

pub(super) fn risks(options: &Options) -> CommandOutput {
    match assess(&options.file) {
        Ok(report) if options.json => CommandOutput::default().with_json(&json(&report)),
        Ok(report) => CommandOutput { output: text(&report), ..CommandOutput::default() },
        Err(error) => error.into(),
    }
}

fn assess(file: &str) -> Result<RiskReport, LoadError> {
    let PlayedSource { name, scenario, played, .. } = PlayedSource::read(file)?;
    let world = played.history.edge_world();
    let key = world.first_key().map_or(crate::check::risks::CART_KEY, |it| it);
    RiskReport::begin(&scenario, world, key).map(RiskReport::finished).map_err(|problem| {
        LoadError { name, why: Why::Unread(words::not_tried(&problem.to_string())) }
    })
}

fn json(report: &RiskReport) -> Report {
    let rows = report.assessments().iter().zip(report.panel().rows);
    let risks = rows.map(|(assessment, row)| ReportedRisk {
        id: row.risk.into(),
        answer: row.answer.into(),
        count: assessment.count,
        summary: row.verdict,
        reason: row.reason,
        scenario: report.file(assessment),
    });
    Report { risks: risks.collect() }
}

fn text(report: &RiskReport) -> String {
    let panel = report.panel();
    let rows = panel
        .rows
        .iter()
        .map(|row| format!("{}\n  {}. {}\n", words::question(row.risk), row.verdict, row.reason));
    let notes = panel.notes.iter().map(String::as_str).chain([words::ASSUMPTIONS]);
    let (rows, notes) = (String::from_iter(rows), Vec::from_iter(notes).join("\n"));
    format!("{}\n\n{rows}\n{notes}\n", words::TITLE)
}
