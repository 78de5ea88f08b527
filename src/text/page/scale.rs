//! The wording of "How far does it scale?", in the page and in the program.

use super::keys::number;
use crate::check::scale::{SAVED_PERCENT, TRIAL_SECONDS};
use crate::depiction::{ScaleLine, ScalePlot, ScalePoint};
use crate::limits::VISITS_PER_SECOND_MAX;
use crate::text::log;

pub(crate) const TITLE: &str = "How far does it scale?";
pub(crate) const NODES: &str = "nodes";
pub(crate) const SMALL_CAPACITIES: &str =
    "Capacities are small so that you can watch. They predict no real system's.";

pub(crate) mod card {
    pub(crate) const RUNNING: &str = "Measuring…";
    pub(crate) const DONE: &str = "Click a point or a number to run it.";
    pub(crate) const OUTDATED: &str = "The settings have changed since this was measured.";
    pub(crate) const CLOSE: &str = "Close the plot";
    pub(crate) const PENDING: &str = "…";
    pub(crate) const BEGUN: &str = "This is a new run. Undo brings back the one before.";
}

#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod program {
    pub(crate) const ABOUT: &str =
        "Measure the most visits a second that 3, 6, 9 and 12 nodes save, beside another system";
    pub(crate) const JSON: &str = "Print the measurements as JSON";
}

/// Returns the label of the plot's vertical axis, in a long and a short wording.
pub(crate) fn axis() -> [String; 2] {
    [
        format!("most visits a second with {SAVED_PERCENT}% saved"),
        format!("visits a second, {SAVED_PERCENT}% saved"),
    ]
}

pub(crate) fn criterion(capacity: u32) -> String {
    format!(
        "The most visits a second with {SAVED_PERCENT}% saved, in runs of {TRIAL_SECONDS} seconds. \
         Each node serves {}, and a hot cart gets every visit.",
        log::jobs_a_second(capacity)
    )
}

pub(crate) fn line(line: &ScaleLine) -> String {
    format!("{}{}", super::preset(line.preset).0, if line.is_hot { ", hot cart" } else { "" })
}

/// Returns the label at the end of a line in the scaling plot. It comes in three wordings, longest first.
pub(crate) fn end(of: &ScaleLine, visits: u16) -> [String; 3] {
    let (name, rate) = (super::preset(of.preset).0, rate(visits));
    let short = if of.is_hot { "hot cart" } else { name };
    [format!("{} {rate}", line(of)), format!("{short} {rate}"), rate]
}

/// Formats a traffic rate, in shopper visits a second. The highest possible rate gets a "+", because the cluster may handle
/// more.
pub(crate) fn rate(visits: u16) -> String {
    format!("{}{}", number(visits.into()), if visits == VISITS_PER_SECOND_MAX { "+" } else { "" })
}

pub(crate) fn run_point(
    of: &ScaleLine,
    ScalePoint { nodes, .. }: ScalePoint,
    visits: u16,
) -> String {
    format!("Run {}: {nodes} nodes, {} visits a second", line(of), rate(visits))
}

/// Says how much throughput each database gains from more nodes, in several wordings, longest first. The gain compares the
/// saved visits a second on the largest and the smallest cluster. Empty until both are measured.
pub(crate) fn finding(plot: &ScalePlot) -> Vec<String> {
    let gain = |line: &ScaleLine| {
        let (first, last) = (line.points.first()?, line.points.last()?);
        let most = u32::from(last.visits.filter(|it| *it < VISITS_PER_SECOND_MAX)?);
        let least = u32::from(first.visits?);
        let tenths = (most * 10 + least / 2).checked_div(least)?;
        let name = super::preset(line.preset).0;
        Some((last.nodes / first.nodes, name, format!("{}.{}", tenths / 10, tenths % 10)))
    };
    let [Some((times, one, first)), Some((_, other, second))] =
        [0, 1].map(|at| gain(&plot.lines[at]))
    else {
        return Vec::new();
    };
    vec![
        format!(
            "With {times} times the nodes, {one} saves {first} times the visits, and {other} {second}."
        ),
        format!("{times}× the nodes: {first}× for {one}, {second}× for {other}."),
        format!("{one} grows {first}×, {other} {second}×."),
    ]
}

/// Describes the plot for screen readers.
pub(crate) fn description(plot: &ScalePlot) -> String {
    let one = |of: &ScaleLine| {
        let measured = of.points.iter().filter_map(|it| Some((it.nodes, it.visits?)));
        let all: Vec<String> = measured
            .map(|(nodes, visits)| {
                format!("{} on {}", rate(visits), log::many(nodes.into(), "node"))
            })
            .collect();
        (!all.is_empty()).then(|| format!(" {}: {}.", line(of), all.join(", ")))
    };
    criterion(plot.capacity) + &plot.lines.iter().filter_map(one).collect::<String>()
}
