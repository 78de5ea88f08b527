//! The latest versions of a key: live, superseded and lost versions.

use super::{ShownRun, assert_clock, shows};
use crate::check::judge;
use crate::depiction::{
    ClockEntry, Order, VersionClock, VersionGlyph, VersionLetter, VersionsPanel,
};
use crate::dynamo::ids::OpId;
use crate::dynamo::version::{Record, Version};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

impl ShownRun<'_> {
    /// Returns true if only a copy's clock still shows that `version` was superseded. That happens when truncation drops
    /// `version` from its successor's clock.
    fn is_forgotten(&self, version: &Version) -> bool {
        let knows = |record: &&Rc<Record>| {
            let holds = record.siblings.iter().any(|other| other.dot == version.dot);
            !holds && version.dot.is_some_and(|dot| record.clock.contains(dot))
        };
        let truncates = self.world.cluster().policy.clock_limit.is_some();
        truncates && self.copies().iter().any(knows)
    }

    pub(super) fn check_live(&self, panel: &VersionsPanel, seen: &mut BTreeSet<&'static str>) {
        let live: Vec<&VersionGlyph> = panel.versions.iter().filter(|one| one.live).collect();
        let held = self.held();
        let ShownRun { what, .. } = self;
        for glyph in &live {
            let is_it = |version: &&&Rc<Version>| {
                let has_stamp = glyph.stamp_us.is_none_or(|stamp| stamp == version.timestamp_us);
                let wrote = |op| version.writers().contains(&OpId(op));
                // Seeded values have no request.
                (glyph.mixed || has_stamp) && glyph.op.is_none_or(wrote)
            };
            assert!(
                held.iter().any(|version| is_it(&version)),
                "{what}: {glyph:?} is held nowhere"
            );
            assert!(!glyph.lost, "{what}: {glyph:?} is both live and lost");
        }
        if panel.left_out == 0 {
            assert_eq!(panel.live as usize, live.len(), "{what}");
            let is_drawn = |version: &Version| {
                live.iter().any(|glyph| match glyph.op {
                    Some(op) => op == version.origin.0,
                    None => shows(self.world.names(), &glyph.clock, version),
                })
            };
            for version in held.iter().filter(|_| panel.order == Order::Events) {
                let replaced = |glyph: &&VersionGlyph| {
                    self.version(glyph).is_some_and(|live| live.supersedes(version))
                };
                // A reused counter doesn't identify one event.
                let is_twice = held
                    .iter()
                    .any(|other| other.dot == version.dot && other.origin != version.origin);
                assert!(
                    is_twice
                        || is_drawn(version)
                        || live.iter().any(replaced)
                        || self.is_forgotten(version),
                    "{what}: {version:?} is held, and neither stands nor is replaced by {live:?}"
                );
            }
        }
        if live.len() > 1 {
            seen.insert("siblings");
        }
    }

    /// Checks that siblings have different letters, and that each version keeps the letter that it had in the previous
    /// step.
    pub(super) fn check_letters(&self, before: &mut BTreeMap<u32, VersionLetter>) {
        let versions = self.depiction.versions.versions.iter();
        let now: BTreeMap<_, _> = versions.filter_map(|one| Some((one.id, one.letter?))).collect();
        assert_eq!(now.values().collect::<BTreeSet<_>>().len(), now.len(), "{}", self.what);
        for (id, letter) in &now {
            assert_eq!(before.get(id).unwrap_or(letter), letter, "{}", self.what);
        }
        *before = now;
    }

    pub(super) fn check_clocks(&self, panel: &VersionsPanel, seen: &mut BTreeSet<&'static str>) {
        let ShownRun { what, world, .. } = self;
        let is_shared = panel.order == Order::Clocks && panel.live > 1;
        assert_eq!(is_shared, !panel.shared_clock.is_empty(), "{what}");
        for glyph in &panel.versions {
            let Some(version) = self.version(glyph) else { continue };
            let by_time = matches!(panel.order, Order::Time | Order::Arrival);
            assert_eq!(glyph.stamp_us, by_time.then_some(version.timestamp_us), "{what}");
            if by_time {
                seen.insert("time");
            }
            if is_shared && glyph.live {
                assert_eq!(glyph.clock, VersionClock::default(), "{what}");
                seen.insert("shared");
            } else if panel.order != Order::Leader {
                assert_clock(world, &glyph.clock, version, what, seen);
            }
        }
        if panel.order == Order::Events && world.cluster().policy.clock_limit.is_none() {
            self.check_lists(panel);
        }
    }

    /// Checks that comparing displayed clocks by the paper's rule agrees with the engine.
    fn check_lists(&self, panel: &VersionsPanel) {
        let lists = panel.versions.iter().filter(|one| one.clock.event.is_none());
        let with_event = |one| self.version(one).filter(|version| version.dot.is_some());
        let lists: Vec<_> = lists.filter_map(|one| Some((one, with_event(one)?))).collect();
        for (one, version) in &lists {
            for (other, older) in &lists {
                let counter = |entry: &ClockEntry| {
                    let mine = one.clock.entries.iter().find(|mine| mine.actor == entry.actor);
                    mine.map_or(0, |mine| mine.counter)
                };
                let mut entries = other.clock.entries.iter();
                let descends = entries.all(|entry| counter(entry) >= entry.counter);
                let is_over = descends && one.clock != other.clock;
                let ShownRun { what, .. } = self;
                assert_eq!(version.supersedes(older), is_over, "{what}: {version:?}, {older:?}");
            }
        }
    }

    pub(super) fn check_lost(&self, panel: &VersionsPanel, seen: &mut BTreeSet<&'static str>) {
        let ShownRun { what, world, ledger, key, .. } = self;
        let verdict = judge::judge(ledger, world, world.now(), *key, self.initial.as_ref());
        let verdict = verdict.expect("a verdict");
        let lost: Vec<u32> = verdict.lost_acknowledged_writes.iter().map(|lost| lost.0).collect();
        let shown: Vec<u32> = panel.lost.iter().map(|lost| lost.op).collect();
        assert_eq!(shown, lost, "{what}");
        let drawn = panel.versions.iter().filter(|glyph| glyph.lost);
        for glyph in drawn {
            assert!(glyph.op.is_some_and(|op| lost.contains(&op)), "{what}");
        }
        for lost in &panel.lost {
            seen.insert("lost");
            let is_it = |glyph: &&VersionGlyph| glyph.lost && glyph.op == Some(lost.op);
            assert!(panel.left_out > 0 || panel.versions.iter().any(|one| is_it(&one)), "{what}");
            if let Some(by) = &lost.by {
                assert!(by.stamp_us >= by.lost_stamp_us, "{what}");
                seen.insert("lost to");
            }
        }
    }
}
