//! The values of R and W that are worth comparing.

use crate::dynamo::policy::{Policy, Quorum, Topology};
use crate::dynamo::quorum::level::Level;
use crate::limits::REPLICAS_MAX;

/// Up to this N, the comparison table includes every value of R and W. A larger table would be slow and hard to read.
const EVERY_NUMBER_UP_TO: u8 = 5;
/// The largest W to compare under a single leader, which rarely waits for more than two followers.
const SEMI_SYNC_UP_TO: u8 = 3;

/// A pair of R and W to compare. Each is a plain number where possible. It's a named level for `leader` and `any`, and
/// whenever the cluster has several data centers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Setting {
    pub r: Level,
    pub w: Level,
}

impl Setting {
    pub fn of(quorum: Quorum) -> Self {
        let plain = |level| match level {
            Level::Leader | Level::Any => level,
            _ if quorum.centers.ids().nth(1).is_some() => level,
            _ => Level::Count(level.of(quorum.n)),
        };
        Self { r: plain(quorum.r), w: plain(quorum.w) }
    }

    /// Lists the usual pairs of R and W levels for a cluster with several data centers. The pair in `quorum` comes last,
    /// unless it's one of them.
    pub(super) fn levels(quorum: Quorum) -> Vec<Self> {
        use Level::{EachQuorum, LocalOne, LocalQuorum};
        let mut all =
            [LocalOne, LocalQuorum, Level::Quorum, EachQuorum].map(|w| Self { r: w, w }).to_vec();
        all.push(Self { r: LocalQuorum, w: EachQuorum });
        if !all.contains(&Self::of(quorum)) {
            all.push(Self::of(quorum));
        }
        all
    }

    /// Lists the pairs of R and W to compare, with one row of the table for each R. The policy's current pair is always
    /// included.
    pub(super) fn choices(policy: &Policy) -> Vec<Self> {
        let (own, n) = (Self::of(policy.quorum), policy.quorum.n.min(REPLICAS_MAX));
        let up_to = |most: u8| (1..=most).map(Level::Count).collect();
        let numbers = || match n <= EVERY_NUMBER_UP_TO {
            true => up_to(n),
            false => [1, Level::Quorum.of(n), n].map(Level::Count).to_vec(),
        };
        let any_or_leader = vec![Level::Count(1), Level::Leader];
        let (rows, columns) = match policy.topology {
            Topology::Masterless => (numbers(), numbers()),
            Topology::LeaderPerPartition => (any_or_leader, Vec::new()),
            Topology::SingleLeader => (any_or_leader, up_to(n.min(SEMI_SYNC_UP_TO))),
        };
        let (columns, mut all) = (including(columns, own.w), Vec::new());
        for r in including(rows, own.r) {
            all.extend(columns.iter().map(|w| Self { r, w: *w }));
        }
        all
    }

    /// Sets the policy's R and W, capped at N except under a single leader. A named level that already gives the right
    /// number is kept, so that it still scales with N.
    pub fn apply_to(self, policy: &mut Policy) {
        let (before, quorum) = (Self::of(policy.quorum), &mut policy.quorum);
        // A single leader's N follows its members, and it may wait for more of them than are left.
        let most = if policy.topology == Topology::SingleLeader { u8::MAX } else { quorum.n };
        let capped = |level| match level {
            Level::Count(count) => Level::Count(count.min(most)),
            _ => level,
        };
        if self.r != before.r {
            quorum.r = capped(self.r);
        }
        if self.w != before.w {
            quorum.w = capped(self.w);
        }
    }

    /// Returns true if R + W > N. `any` counts as 0, because a hint is enough for it.
    pub fn overlaps(self, quorum: Quorum) -> bool {
        self.w != Level::Any && quorum.count(self.r).saturating_add(quorum.count(self.w)) > quorum.n
    }
}

fn including(mut levels: Vec<Level>, own: Level) -> Vec<Level> {
    let rank = |level: Level| match level {
        Level::Any => 0,
        Level::Count(count) => count,
        _ => u8::MAX,
    };
    if !levels.contains(&own) {
        levels.insert(levels.iter().filter(|level| rank(**level) < rank(own)).count(), own);
    }
    levels
}
