//! `quorumscope scale`: measures how many visits a second a run's system saves as it grows.

use super::CommandOutput;
use super::compare::aligned;
use super::source::{LoadError, PlayedSource, Why};
use crate::check::scale::{CARTS, SAVED_PERCENT, SIZES, TRIAL_SECONDS};
use crate::depiction::{ScaleLine, ScalePlot};
use crate::projection::scale::plot;
use crate::scenario::scale::ScalePlan;
use crate::text::page::scale as words;
use crate::text::program;
use serde::Serialize;

#[derive(Debug, clap::Args)]
pub(super) struct Options {
    #[arg(help = program::FILE)]
    file: String,
    #[arg(long, help = words::program::JSON)]
    json: bool,
}

#[derive(Debug, Serialize)]
struct Report {
    capacity: u32,
    saved_percent: u32,
    seconds: u32,
    keys: u16,
    lines: Vec<Line>,
}

#[derive(Debug, Serialize)]
struct Line {
    preset: &'static str,
    hot_cart: bool,
    points: Vec<Point>,
}

#[derive(Debug, Serialize)]
struct Point {
    nodes: u16,
    visits_per_second: Option<u16>,
}

pub(super) fn scale(options: &Options) -> CommandOutput {
    match measured(&options.file) {
        Err(error) => error.into(),
        Ok(plot) if options.json => CommandOutput::default().with_json(&report(&plot)),
        Ok(plot) => CommandOutput { output: text(&plot), ..CommandOutput::default() },
    }
}

/// Plays the scenario `file`, and returns the scaling plot measured under the settings in force at its end.
fn measured(file: &str) -> Result<ScalePlot, LoadError> {
    let PlayedSource { name, scenario: parsed, played, .. } = PlayedSource::read(file)?;
    let plan = ScalePlan::new(&parsed, &played.history.world().cluster().policy)
        .map_err(|sentence| LoadError { name, why: Why::Unread(sentence) })?;
    let mut scaling = plan.scaling();
    while !scaling.is_done() {
        scaling.advance(u32::MAX);
    }
    Ok(plot(&scaling, plan.presets, plan.capacity))
}

fn report(plot: &ScalePlot) -> Report {
    let line = |line: &ScaleLine| Line {
        preset: line.preset,
        hot_cart: line.is_hot,
        points: (line.points.iter())
            .map(|point| Point { nodes: point.nodes, visits_per_second: point.visits })
            .collect(),
    };
    Report {
        capacity: plot.capacity,
        saved_percent: SAVED_PERCENT,
        seconds: TRIAL_SECONDS,
        keys: CARTS,
        lines: plot.lines.iter().map(line).collect(),
    }
}

fn text(plot: &ScalePlot) -> String {
    let row = |first: &str, cell: &dyn Fn(usize) -> String| -> [String; SIZES.len() + 1] {
        std::array::from_fn(|at| at.checked_sub(1).map_or_else(|| first.to_owned(), cell))
    };
    let mut rows = vec![row(words::NODES, &|at| SIZES[at].to_string())];
    for line in &plot.lines {
        rows.push(row(&words::line(line), &|at| words::rate(line.points[at].visits.unwrap_or(0))));
    }
    let finding = words::finding(plot).into_iter().next().map(|it| it + "\n").unwrap_or_default();
    let (criterion, table) = (words::criterion(plot.capacity), aligned(&rows));
    format!("{criterion}\n\n{table}\n\n{finding}{}\n", words::SMALL_CAPACITIES)
}
