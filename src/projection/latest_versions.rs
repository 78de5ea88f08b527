//! Lists a key's latest versions. The engine decides which are superseded, live or lost.

use super::clocks::{clock, order, time_stamp, version_clock};
use super::live_versions::LiveVersions;
use super::trace_index::{TraceIndex, WrittenVersion};

use crate::checked::narrow;
use crate::depiction::{LostTo, LostWrite, Order, VersionClock, VersionGlyph, VersionsPanel};
use crate::dynamo::ids::{Key, OpId};
use crate::dynamo::precedence::replaces;
use crate::dynamo::version::Version;
use crate::sim::world::World;
use crate::sort::Sorted;
use crate::text::log;
use std::rc::Rc;

/// Maximum number of versions listed.
const SHOWN_MAX: usize = 8;

/// A version and its index among all versions of the key.
type NumberedVersion<'a> = (usize, &'a WrittenVersion);

/// The inputs for listing a key's versions.
struct Lineage<'a> {
    index: &'a TraceIndex,
    world: &'a World,
    key: Key,
    live: &'a LiveVersions,
    /// The versions up to the cursor, in order of first appearance.
    all: &'a [WrittenVersion],
    lost: &'a [OpId],
}

/// Lists a key's versions at the cursor. `lost` lists its lost writes.
pub fn versions(
    index: &TraceIndex,
    world: &World,
    name: &Rc<str>,
    (key, live, lost): (Key, &LiveVersions, &[OpId]),
) -> VersionsPanel {
    let all = index.versions.get(&key.id).map_or(&[][..], Vec::as_slice);
    let all = &all[..all.partition_point(|written| written.event < world.trace_length())];

    Lineage { index, world, key, live, all, lost }.panel(name)
}

impl<'a> Lineage<'a> {
    fn panel(&self, name: &Rc<str>) -> VersionsPanel {
        let chosen = self.choose();
        let left_out = self.all.len() - chosen.len();
        let live = self.siblings().len();
        let shared = self.live.whole().filter(|_| self.shares_clock());
        VersionsPanel {
            key: Rc::clone(name),
            versions: chosen.iter().map(|one| self.glyph(*one)).collect(),
            live: narrow(live),
            left_out: narrow(left_out),
            order: order(self.world),
            shared_clock: shared
                .map_or_else(Vec::new, |whole| clock(self.world.names(), &whole.clock)),
            lost: self.lost.iter().filter_map(|op| self.lost_write(*op)).collect(),
        }
    }

    fn siblings(&self) -> &[Rc<Version>] {
        self.live.whole().map_or(&[][..], |whole| &whole.siblings)
    }

    /// Returns the live version that matches `written`, if any. If a row was written twice, the live version may have a
    /// later timestamp than `written`.
    fn live_version(&self, written: &WrittenVersion) -> Option<&Rc<Version>> {
        let Version { origin, dot, value, .. } = written.version.as_ref();
        let is_it = |live: &&Rc<Version>| {
            let is_same = live.value == *value || live.is_left_of(&written.version);
            // Merging by timestamp drops the dot.
            live.origin == *origin && (live.dot.is_none() || live.dot == *dot) && is_same
        };
        self.siblings().iter().find(is_it)
    }

    /// Returns the version to draw for `written`: its live counterpart if there is one, or else the version as first
    /// indexed.
    fn drawn<'b>(&'b self, written: &'b WrittenVersion) -> &'b Version {
        self.live_version(written).unwrap_or(&written.version)
    }

    fn is_live(&self, written: &WrittenVersion) -> bool {
        self.live_version(written).is_some()
    }

    fn is_lost(&self, written: &WrittenVersion) -> bool {
        !written.mixed && self.lost.contains(&written.version.origin)
    }

    /// Returns true if the live siblings share a single vector clock.
    fn shares_clock(&self) -> bool {
        order(self.world) == Order::Clocks && self.siblings().len() > 1
    }

    fn replaces(&self, one: &Version, other: &Version) -> bool {
        replaces(self.world.cluster().policy.versioning_of_copies(), one, other)
    }

    /// Picks the versions to list, preferring live, then lost, then recent ones. Preserves their order.
    fn choose(&self) -> Vec<NumberedVersion<'a>> {
        let rank = |written: &WrittenVersion| match (self.is_live(written), self.is_lost(written)) {
            (true, _) => 0,
            (false, true) => 1,
            (false, false) => 2,
        };
        let mut chosen: Vec<NumberedVersion<'a>> = self.all.iter().enumerate().collect();
        chosen.order_by_key(|(place, written)| (rank(written), std::cmp::Reverse(*place)));
        chosen.truncate(SHOWN_MAX);
        chosen.order_by_key(|(place, _)| *place);
        chosen
    }

    fn glyph(&self, (number, written): NumberedVersion<'_>) -> VersionGlyph {
        let (version, is_live) = (self.drawn(written), self.is_live(written));
        let clock = match is_live && self.shares_clock() {
            true => VersionClock::default(),
            false => version_clock(self.world, version),
        };
        VersionGlyph {
            id: narrow(number),
            op: self.index.operations.contains_key(&version.origin).then_some(version.origin.0),
            mixed: written.mixed,
            text: Rc::clone(&written.short),
            author: Rc::clone(&written.author),
            clock,
            stamp_us: time_stamp(self.world, version),
            live: is_live,
            letter: self.live.letter(version).filter(|_| is_live),
            lost: self.is_lost(written),
            tombstone: version.value.is_tombstone(),
        }
    }

    /// Describes a lost write and the version that replaced it.
    fn lost_write(&self, op: OpId) -> Option<LostWrite> {
        let operation = self.index.operations.get(&op)?;
        let names = self.world.names();
        let value = self.index.ledger.get(op)?.value.as_ref()?;
        let is_it = |written: &&WrittenVersion| !written.mixed && written.version.origin == op;
        let version = self.all.iter().find(is_it).map(|written| &written.version);
        let by = version.and_then(|lost| {
            let by = self.siblings().iter().find(|live| self.replaces(live, lost))?;
            Some(LostTo {
                author: self.index.author(names, self.key.id, by),
                value: Rc::from(log::value(&by.value)),
                stamp_us: by.timestamp_us,
                lost_stamp_us: lost.timestamp_us,
            })
        });
        Some(LostWrite {
            op: op.0,
            client: Rc::clone(names.client(operation.request.client)),
            value: Rc::from(log::value(value)),
            by: by.filter(|_| order(self.world) == Order::Time),
        })
    }
}
