//! `quorumscope compare`: replays a run's traffic with each R and W, and prints the page's table.

use super::CommandOutput;
use super::source::{LoadError, PlayedSource, Why};
use crate::check::sweep::{Setting, Sweep, Tally};
use crate::depiction::{SettingCell, SettingsTable};
use crate::dynamo::quorum::level::Level;
use crate::projection::compare::table;
use crate::scenario::LatencyReport;
use crate::sim::traffic::Percentiles;
use crate::text::page::compare as words;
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
    n: u8,
    visits: u32,
    added_visits: u32,
    earlier_visits: u32,
    first_second: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    far_data_center: Option<String>,
    settings: Vec<Row>,
    finding: Option<String>,
    notes: Vec<String>,
}

#[derive(Debug, Serialize)]
struct Row {
    r: Choice,
    w: Choice,
    is_current: bool,
    visits: u32,
    saved: u32,
    not_saved: u32,
    reloads: u32,
    failed_reloads: u32,
    stale: u32,
    lost: u32,
    put: Option<LatencyReport>,
    get: Option<LatencyReport>,
    #[serde(skip_serializing_if = "Option::is_none")]
    outage: Option<Outage>,
}

/// One setting's results in the trial in which the far data center is down.
#[derive(Debug, Serialize)]
struct Outage {
    visits: u32,
    saved: u32,
    reads_work: bool,
}

#[derive(Debug, Serialize)]
#[serde(untagged)]
enum Choice {
    Number(u8),
    Word(&'static str),
}

pub(super) fn compare(options: &Options) -> CommandOutput {
    match swept(&options.file) {
        Err(error) => error.into(),
        Ok((sweep, table)) if options.json => {
            CommandOutput::default().with_json(&report(&sweep, table))
        }
        Ok((sweep, table)) if sweep.plan.centers().is_some() => {
            CommandOutput { output: levels(&sweep, table), ..CommandOutput::default() }
        }
        Ok((sweep, table)) => {
            CommandOutput { output: text(&sweep, table), ..CommandOutput::default() }
        }
    }
}

fn swept(file: &str) -> Result<(Sweep, SettingsTable), LoadError> {
    let PlayedSource { name, scenario: parsed, played, .. } = PlayedSource::read(file)?;
    let refusal = LoadError { name, why: Why::Unread(words::MANUAL.to_owned()) };
    let mut sweep = Sweep::new(&played.history).ok_or(refusal)?;
    while !sweep.is_done() {
        sweep.advance(u32::MAX);
    }
    let table = table(&sweep, parsed.preset());
    Ok((sweep, table))
}

fn is_current(sweep: &Sweep, setting: Setting) -> bool {
    setting == Setting::of(sweep.plan.end.cluster().policy.quorum)
}

fn report(sweep: &Sweep, table: SettingsTable) -> Report {
    let (plan, SettingsTable { finding, notes, .. }) = (&sweep.plan, table);
    let n = plan.end.cluster().policy.quorum.n;
    let choice = |level: Level| level.word().map_or(Choice::Number(level.of(n)), Choice::Word);
    let row = |(at, (setting, tally)): (usize, (Setting, &Tally))| Row {
        r: choice(setting.r),
        w: choice(setting.w),
        is_current: is_current(sweep, setting),
        visits: tally.failed.of,
        saved: tally.lost.of,
        not_saved: tally.failed.count,
        reloads: tally.stale.of,
        failed_reloads: tally.failed_reloads.count,
        stale: tally.stale.count,
        lost: tally.lost.count,
        put: tally.put.map(LatencyReport::of),
        get: tally.get.map(LatencyReport::of),
        outage: sweep.outages.get(at).map(|it| Outage {
            visits: it.failed.of,
            saved: it.lost.of,
            reads_work: it.get.is_some(),
        }),
    };
    Report {
        n,
        visits: plan.visits(),
        added_visits: plan.visits() - plan.own_visits,
        earlier_visits: plan.earlier_visits,
        first_second: plan.first_second,
        far_data_center: plan.centers().map(|all| all.name(all.last()).to_owned()),
        settings: sweep.results().enumerate().map(row).collect(),
        finding,
        notes,
    }
}

fn text(sweep: &Sweep, table: SettingsTable) -> String {
    let SettingsTable { intro, finding, notes, .. } = table;
    let latency = |it: Option<Percentiles>| {
        let typical = words::whole_ms(it.map(|it| it.typical));
        it.map_or(typical.clone(), |it| format!("{typical} ({})", words::whole_ms(Some(it.p99))))
    };
    let [put, get] = words::program::LATENCIES;
    let head = ["", "R", "W", words::STALE, words::FAILED, words::LOST, put, get];
    let mut rows = vec![head.map(str::to_owned)];
    rows.extend(sweep.results().map(|(setting, tally)| {
        [
            if is_current(sweep, setting) { "*" } else { "" }.to_owned(),
            words::level(setting.r),
            words::level(setting.w),
            words::stale_rate(tally),
            words::rate(tally.failed),
            words::rate(tally.lost),
            latency(tally.put),
            latency(tally.get),
        ]
    }));
    let parts = [intro, aligned(&rows), finding.unwrap_or_default(), notes.join("\n")];
    format!("{}\n{}\n", parts.join("\n\n"), words::program::LEGEND)
}

fn levels(sweep: &Sweep, table: SettingsTable) -> String {
    let SettingsTable { intro, cells, finding, notes, .. } = table;
    let mut rows = Vec::new();
    for SettingCell { setting, measures, .. } in &cells {
        let mark = if is_current(sweep, *setting) { "*" } else { "" };
        let values = std::array::from_fn(|at| measures[at].share.as_str());
        let captions = std::array::from_fn(|at| measures[at].count.as_str());
        for (mark, [name, latency, outage, stale]) in
            [(mark, values), ("", captions), ("", [""; 4])]
        {
            rows.push([mark, name, latency, outage, stale].map(str::to_owned));
        }
    }
    let (finding, notes) = (finding.unwrap_or_default(), notes.join("\n"));
    format!("{finding}\n\n{}\n{intro}\n{notes}\n{}\n", aligned(&rows), words::program::LEVEL_LEGEND)
}

pub(super) fn aligned<const COLUMNS: usize>(rows: &[[String; COLUMNS]]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max();
    let line = |row: &[String; COLUMNS]| {
        let cells = row.iter().enumerate();
        let padded = cells.map(|(column, cell)| format!("{cell:0$}  ", width(column).unwrap_or(0)));
        padded.collect::<String>().trim_end().to_owned()
    };
    rows.iter().map(line).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::{ClusterMsg, Model, Request, ShopMsg, TimeMsg, update};
    use crate::sim::network_preset::NetworkPreset;
    use crate::sim::traffic::Traffic;

    #[test]
    #[ignore = "slow: `cargo xtask test --native` runs it"]
    fn the_page_and_the_program_agree_on_a_link() {
        let mut model = Model::new();
        update(&mut model, ClusterMsg::SetQuorum { n: 2, r: 1, w: 1 });
        update(&mut model, ClusterMsg::ChooseWeather(NetworkPreset::Rain));
        update(&mut model, ShopMsg::Open(Traffic::default()));
        for node in [1, 2] {
            (0..300).for_each(|_| _ = update(&mut model, TimeMsg::StepForward));
            update(&mut model, ClusterMsg::Crash(node));
        }
        // The playhead doesn't matter.
        update(&mut model, TimeMsg::StepBack);
        let shared = update(&mut model, crate::app::FileMsg::Share);
        let [Request::CopyLink(link)] = &shared[..] else { panic!("no link in {shared:?}") };
        let Ok((sweep, table)) = swept(&format!("#{link}")) else { panic!("{link} is refused") };
        assert!(sweep.plan.own_visits > 0 && sweep.tallies[0].stale.count > 0);
        assert_eq!(table, *model.compare_to_the_end());
    }
}
