//! Turns the trials of consistency levels into a table, with one row for each level.

use crate::check::sweep::{Setting, Sweep};
use crate::depiction::{SettingCell, SettingsTable, ShopperProblem};
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::policy::Quorum;
use crate::dynamo::quorum::level::Level;
use crate::text::log;
use crate::text::page::compare::{self as common, levels as words};
use crate::time::SimDuration;

pub(super) fn table(sweep: &Sweep, centers: &DataCenters) -> SettingsTable {
    let (plan, far) = (&sweep.plan, centers.name(centers.last()));
    // The rows of LOCAL_QUORUM and QUORUM.
    let verdict = |row: usize| {
        let Setting { r, w } = plan.settings[row];
        let quorum = Quorum { r, w, ..plan.end.cluster().policy.quorum };
        let overlaps = quorum.overlap_between(0, centers.last()) > 0;
        words::verdict(w, (&sweep.tallies[row], &sweep.outages[row]), far, overlaps)
    };
    let mut notes = vec![
        words::shoppers(centers.name(0), far, plan.visits()),
        words::outage(far),
        common::traffic(plan.traffic(), false),
    ];
    if plan.traffic().pause == SimDuration::ZERO {
        notes.push(words::PAUSE.to_owned());
    }
    if let Some(network) = plan.end.network() {
        notes.push(common::network(network, false, false));
        notes.extend(network.remote_latency.as_ref().map(words::distance));
    }
    if sweep.tallies.iter().any(|it| it.failed.of != plan.visits()) {
        notes.push(common::LIMIT.to_owned());
    }
    SettingsTable {
        intro: words::INTRO.to_owned(),
        lead: 0,
        cells: (0..plan.settings.len()).map(|at| row(sweep, centers, at)).collect(),
        finding: sweep.is_done().then(|| format!("{} {}", verdict(1), verdict(2))),
        notes,
        is_by_level: true,
    }
}

fn row(sweep: &Sweep, centers: &DataCenters, at: usize) -> SettingCell {
    let (setting, far) = (sweep.plan.settings[at], centers.name(centers.last()));
    let tally = sweep.tallies.get(at);
    let outage = tally.and(sweep.outages.get(at));
    let measure = |[share, count]: [String; 2], is_zero, is_severe| ShopperProblem {
        name: "",
        share,
        count,
        is_zero,
        has_data: true,
        is_severe,
    };
    let name = [words::name(setting), words::waits(setting, &needs(sweep, centers, setting.w))];
    let fails = outage.is_some_and(|it| it.failed.count > 0);
    let is_stale = tally.is_some_and(|it| it.stale.count > 0);
    SettingCell {
        setting,
        r: common::level(setting.r),
        w: common::level(setting.w),
        measures: vec![
            measure(name, true, false),
            measure(words::latencies(tally), true, false),
            measure(words::without(outage, far), !fails, fails),
            measure(words::stale(tally, far), !is_stale, false),
        ],
        medians: Default::default(),
        badness: 0,
        is_never_stale: false,
        is_severe: false,
        description: common::description(setting, tally),
    }
}

/// Describes how many answers a write at `level` needs, and from which data centers. It assumes that the coordinator is in
/// the first data center.
fn needs(sweep: &Sweep, centers: &DataCenters, level: Level) -> String {
    let quorum = sweep.plan.end.cluster().policy.quorum;
    let Some(each) = quorum.centers.needed(level) else { return words::any(level, quorum.n) };
    let counted = (0..).zip(each).filter(|(_, count)| *count > 0);
    let parts: Vec<String> =
        counted.map(|(center, count)| words::count_in(count, centers.name(center))).collect();
    log::list(&parts)
}
