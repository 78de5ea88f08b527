//! Turns the replays with each R and W into a table.

mod levels;

use super::caveat;
use crate::check::risks::meets_saved_puts;
use crate::check::sweep::{Plan, Rate, Setting, Sweep, Tally};
use crate::checked::narrow;
use crate::depiction::{SettingCell, SettingsTable, ShopperProblem};
use crate::dynamo::policy::{Policy, Quorum, Topology};
use crate::dynamo::quorum::level::Level;
use crate::sim::command::Command;
use crate::text::page::compare::{self as words, Staleness};
use crate::text::page::{risks, shop};

/// The thresholds at which a table cell's tint gets one shade deeper. Each is a share of the shoppers' visits that went
/// wrong, in thousandths.
const TINTS: [u32; 4] = [0, 10, 100, 300];

pub(crate) fn table(sweep: &Sweep, preset: &str) -> SettingsTable {
    if let Some(centers) = sweep.plan.centers() {
        return levels::table(sweep, centers);
    }
    let settings = sweep.plan.settings.iter().enumerate();
    SettingsTable {
        intro: intro(&sweep.plan),
        // Failures win a tie.
        lead: (0..3)
            .rev()
            .max_by_key(|at| severity(worst(sweep, |it| rates(it)[*at])))
            .unwrap_or(0),
        cells: settings
            .map(|(at, it)| guaranteed(cell(*it, sweep.tallies.get(at)), &sweep.plan))
            .collect(),
        finding: sweep.is_done().then(|| finding(sweep)),
        notes: notes(sweep, preset),
        is_by_level: false,
    }
}

fn guaranteed(mut cell: SettingCell, plan: &Plan) -> SettingCell {
    if let Some(reason) = never_stale(plan, cell.setting) {
        cell.is_never_stale = true;
        cell.description = words::guaranteed(&cell.description, &reason);
    }
    cell
}

/// Returns the rates in the order of [`words::MEASURES`].
fn rates(tally: &Tally) -> [Rate; 3] {
    [tally.failed, tally.stale, tally.lost]
}

fn severity(rate: Rate) -> (u32, u32) {
    (rate.thousandths(), rate.count)
}

fn worst(sweep: &Sweep, rate: impl Fn(&Tally) -> Rate) -> Rate {
    sweep
        .tallies
        .iter()
        .map(rate)
        .max_by_key(|it| severity(*it))
        .unwrap_or(Rate { count: 0, of: 0 })
}

/// Returns a sentence on why every read must find the last saved write with this setting. Returns `None` if that isn't
/// guaranteed, or if one of the run's faults loses data, moves data or sets a clock.
fn never_stale(plan: &Plan, setting: Setting) -> Option<String> {
    use Command::{
        Capacity, Crash, Cut, Heal, HealEnds, Kill, Link, Partition, Pause, Restart, Resume,
    };
    let mut policy = plan.end.cluster().policy.clone();
    setting.apply_to(&mut policy);
    let keeps_data = plan.faults().all(|(_, it)| {
        matches!(
            *it,
            Capacity(..)
                | Crash(_)
                | Cut(..)
                | Heal
                | HealEnds(_)
                | Kill(_)
                | Link(_)
                | Partition(_)
                | Pause(_)
                | Restart(_)
                | Resume(_)
        )
    });
    let has_right_clocks = plan.end.hosts().iter().all(|host| host.node.clock().is_correct());
    meets_saved_puts(&policy, plan.end.cluster().view.members.len())
        .filter(|_| keeps_data && has_right_clocks && !plan.changes_n())
        .map(|safeguard| risks::safeguard(safeguard, &policy))
}

fn intro(plan: &Plan) -> String {
    let (names, policy) = (plan.end.names(), &plan.end.cluster().policy);
    let named = plan.faults().filter_map(|(at, it)| Some((shop::mark(names, &it, policy)?, at)));
    words::intro(plan.has_faults(), &Vec::from_iter(named), policy.uses_stand_ins())
}

fn cell(setting: Setting, tally: Option<&Tally>) -> SettingCell {
    let mut cell = SettingCell {
        setting,
        r: words::level(setting.r),
        w: words::level(setting.w),
        measures: Vec::new(),
        medians: Default::default(),
        is_never_stale: false,
        badness: 0,
        is_severe: false,
        description: words::description(setting, tally),
    };
    let Some(tally) = tally else { return cell };
    let Tally { failed, stale, failed_reloads, lost, put, get } = *tally;
    // Reloads that all failed would otherwise look like none being stale.
    let unread = if stale.of == 0 { failed_reloads } else { Rate { count: 0, of: 0 } };
    let kinds = words::MEASURES.into_iter().zip([true, false, true]);
    for ((name, is_severe_kind), rate) in kinds.zip(rates(tally)) {
        let is_unread = !is_severe_kind && unread.count > 0;
        let count = if is_unread { words::ALL_FAILED.to_owned() } else { words::count(rate) };
        let share = words::share(rate);
        let is_severe = rate.count > 0 && is_severe_kind;
        cell.measures.push(ShopperProblem {
            name,
            share,
            count,
            is_zero: rate.count == 0,
            has_data: rate.of > 0,
            is_severe,
        });
    }
    cell.is_severe =
        [failed, lost].iter().any(|it| it.count > 0 && severity(*it) >= severity(stale));
    let tint = |rate: Rate| {
        TINTS.iter().filter(|least| rate.count > 0 && rate.thousandths() >= **least).count()
    };
    cell.badness = narrow([stale, failed, unread, lost].map(tint).into_iter().fold(0, usize::max));
    cell.medians = [put, get].map(|latency| words::whole_ms(latency.map(|it| it.typical)));
    cell
}

fn finding(sweep: &Sweep) -> String {
    let policy = &sweep.plan.end.cluster().policy;
    let quorum = Quorum { n: sweep.plan.largest_n(), ..policy.quorum };
    let staleness = sweep.results().map(|(setting, tally)| match tally.stale {
        Rate { of: 0, .. } => Staleness::NoReloads,
        Rate { count: 0, .. } => Staleness::Nowhere,
        _ if setting.r == Level::Leader => Staleness::FromLeader,
        _ if policy.has_leaders() => Staleness::FromFollowers,
        _ if setting.overlaps(quorum) => Staleness::DespiteOverlap,
        _ => Staleness::WithoutOverlap,
    });
    let staleness = staleness.max().unwrap_or(Staleness::NoReloads);
    words::finding(staleness, worst(sweep, |it| it.failed), worst(sweep, |it| it.failed_reloads))
}

fn notes(sweep: &Sweep, preset: &str) -> Vec<String> {
    let (plan, policy) = (&sweep.plan, &sweep.plan.end.cluster().policy);
    let quorum = policy.quorum;
    let is_masterless = !policy.has_leaders();
    let is_extended = plan.own_visits < plan.visits();
    let remarks = [
        (sweep.tallies.iter().any(|it| it.lost.count > 0), words::LOSSES),
        (sweep.tallies.iter().any(|it| (1..20).contains(&it.stale.count)), words::CHANCE),
        (is_extended && plan.has_faults(), words::FAULTS_STAY),
        (sweep.tallies.iter().any(|it| it.failed.of != plan.visits()), words::LIMIT),
        (is_masterless && plan.settings.len() < usize::from(quorum.n).pow(2), words::LARGE_N),
        (policy.topology == Topology::LeaderPerPartition, words::LEADER_PER_PARTITION),
        (policy.topology == Topology::SingleLeader, words::SINGLE_LEADER),
        (is_masterless && plan.changes_n(), words::N_CHANGED),
        (quorum.pr.or(quorum.pw).or(quorum.dw).is_some(), words::PRIMARIES_STAY),
        (plan.names_messages(), words::SINGLE_MESSAGES),
    ];
    let mut notes = vec![counted(plan), words::traffic(plan.traffic(), plan.changes_traffic())];
    let network = |it| words::network(it, plan.changes_network(), plan.has_link_faults());
    notes.extend(plan.end.network().map(network));
    notes.extend(remarks.iter().filter(|it| it.0).map(|it| it.1.to_owned()));
    let difference = plan.settings.iter().find_map(|setting| {
        let mut tried = Policy::clone(policy);
        setting.apply_to(&mut tried);
        caveat(preset, &tried)
    });
    notes.extend(difference.map(str::to_owned));
    notes
}

fn counted(plan: &Plan) -> String {
    match (plan.end.shop(), plan.earlier_visits) {
        (None, _) => words::default_visits(plan.visits()),
        (_, 0) => words::visits(plan.visits(), plan.own_visits),
        (_, earlier) => {
            let visits = words::visits(plan.visits(), plan.own_visits);
            format!("{visits} {}", words::not_counted(earlier, plan.first_second))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario;

    fn compared(preset: &str, script: &str) -> (Sweep, SettingsTable) {
        // Dynamo gets nodes that can stand in.
        let nodes = if preset == "dynamo" { 4 } else { 2 };
        let file = format!(
            r#"{{"version": 1, "cluster": {{"preset": "{preset}", "nodes": {nodes}, "quorum": {{"n": 2, "r": 1, "w": 1}}}},
            "network": {{"latency": {{"uniform": ["5ms", "25ms"]}}, "client_latency": {{"fixed": "1ms"}}}},
            "script": [{script}]}}"#
        );
        let played = scenario::play(&scenario::parse(&file).expect("a scenario"));
        let mut sweep = Sweep::new(&played.history).expect("a timed network");
        sweep.advance(u32::MAX);
        let table = table(&sweep, preset);
        (sweep, table)
    }

    #[test]
    #[ignore = "slow: `cargo xtask test --native` runs it"]
    fn only_strict_overlap_guarantees_fresh_reads() {
        for (preset, expected) in [("cassandra", [false, true, true, true]), ("dynamo", [false; 4])]
        {
            let (sweep, table) = compared(preset, "");
            assert_eq!(Vec::from_iter(table.cells.iter().map(|it| it.is_never_stale)), expected);
            assert!(
                sweep
                    .tallies
                    .iter()
                    .zip(expected)
                    .all(|(it, is_safe)| !is_safe || it.stale.count == 0)
            );
        }
    }

    #[test]
    fn failed_reloads_are_counted_and_tint_their_cells() {
        // Every cart is saved before B crashes, and reloaded afterward.
        let script = r#"{"traffic": {"visits_per_second": 125, "pause": "10s"}},
            {"at": "8s", "traffic": false}, {"at": "9s", "crash": ["B"]}, {"advance": "20s"}"#;
        let (sweep, table) = compared("cassandra", script);
        for ((setting, tally), cell) in sweep.results().zip(&table.cells) {
            let fails = setting.r.of(2) == 2;
            let expected = Rate { count: if fails { 1_000 } else { 0 }, of: 1_000 };
            assert_eq!((tally.failed_reloads, tally.failed.count), (expected, 0), "{setting:?}");
            assert_eq!(usize::from(cell.badness) == TINTS.len(), fails, "{setting:?}");
        }
        assert!(table.finding.is_some_and(|finding| finding.contains("100%")));
    }

    #[test]
    fn every_cell_has_the_same_measures_and_the_faults_are_named() {
        // B dies while some shoppers are saving and others are waiting to reload.
        let script = r#"{"traffic": {"visits_per_second": 125, "pause": "2s"}},
            {"at": "6s", "crash": ["B"]}, {"advance": "2s"}"#;
        let (sweep, table) = compared("cassandra", script);
        for cell in &table.cells {
            assert!(cell.measures.iter().map(|it| it.name).eq(words::MEASURES));
        }
        assert_eq!(words::MEASURES[table.lead], words::FAILED);
        assert!(table.intro.contains('B') && table.intro.contains('6'), "{}", table.intro);
        let finding = table.finding.expect("a finding");
        for rate in [worst(&sweep, |it| it.failed), worst(&sweep, |it| it.failed_reloads)] {
            assert!(rate.count > 0 && finding.contains(&words::share(rate)), "{finding}");
        }
    }

    #[test]
    fn a_leader_s_table_blames_followers_and_a_link_rule_is_named() {
        let (none, link) =
            (Rate { count: 0, of: 0 }, r#"{"link": {"from": "A", "to": "B", "delay": "5ms"}}"#);
        for script in ["", link] {
            let (_, table) = compared("mysql", script);
            assert_eq!(table.finding, Some(words::finding(Staleness::FromFollowers, none, none)));
            let names_links = table.notes.iter().any(|note| note.contains(words::LINK_FAULTS));
            assert_eq!(names_links, script == link);
        }
    }
}
