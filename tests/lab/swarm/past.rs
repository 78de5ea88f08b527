//! Ground truth for causality, independent of the engine's clocks. Versions are numbered as they are created,
//! and a version's past is everything its writer had read, transitively. A clock that claims more hides a
//! lost write, which a clock-based checker would miss.

use crate::dynamo::clock::Dot;
use crate::dynamo::ids::OpId;
use crate::dynamo::version::Record;
use std::collections::BTreeMap;

/// A bit set of one key's versions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Versions(u128);

impl Versions {
    pub const NONE: Self = Self(0);

    /// Returns the union.
    pub const fn and(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    pub const fn without(self, others: Self) -> Self {
        Self(self.0 & !others.0)
    }

    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    fn iter(self) -> impl Iterator<Item = usize> {
        let mut left = self.0;
        std::iter::from_fn(move || {
            let next = left.trailing_zeros();
            left &= left.wrapping_sub(1);
            (next < u128::BITS).then_some(next as usize)
        })
    }
}

/// One version: its dot, the operation that created it, and the versions that it supersedes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Made {
    dot: Dot,
    by: OpId,
    past: Versions,
}

/// All versions of one key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Past {
    made: Vec<Made>,
    numbers: BTreeMap<Dot, usize>,
}

impl Past {
    /// Registers a version, or extends its past if it is already known. A duplicated request can create a
    /// second version that is never stored. The surviving version also supersedes everything the duplicate
    /// had read.
    ///
    /// # Errors
    /// Fails if another operation has the same dot, or the key has more than 128 versions.
    pub fn make(&mut self, dot: Dot, by: OpId, past: Versions) -> Result<(), String> {
        if let Some(number) = self.numbers.get(&dot) {
            let made = &mut self.made[*number];
            if made.by != by {
                let (event, first) = (format!("{}:{}", dot.actor, dot.counter), made.by);
                return Err(format!("{first} and {by} share the dot {event}"));
            }
            made.past = made.past.and(past);
            return Ok(());
        }
        if self.made.len() == 128 {
            return Err("more than 128 versions of one key: the swarm's runs are too long".into());
        }
        self.numbers.insert(dot, self.made.len());
        self.made.push(Made { dot, by, past });
        Ok(())
    }

    /// Returns the version with this dot, as a set.
    pub fn version(&self, dot: Dot) -> Versions {
        self.numbers.get(&dot).map_or(Versions::NONE, |number| Versions(1 << number))
    }

    pub fn siblings(&self, record: &Record) -> Versions {
        let dots = record.siblings.iter().filter_map(|version| version.dot);
        dots.fold(Versions::NONE, |sum, dot| sum.and(self.version(dot)))
    }

    /// Returns every version that is superseded by at least one of `versions`.
    fn before(&self, versions: Versions) -> Versions {
        versions.iter().fold(Versions::NONE, |sum, number| sum.and(self.made[number].past))
    }

    /// Returns a record's siblings and everything they really supersede. Versions created by duplicates of
    /// the same request count as one.
    pub fn accounted(&self, record: &Record) -> Versions {
        let siblings = self.siblings(record);
        let accounted = siblings.and(self.before(siblings));
        let same_request = accounted.iter().map(|number| self.made_by(self.made[number].by));
        let same_request = same_request.fold(accounted, Versions::and);
        same_request.and(self.before(same_request))
    }

    fn made_by(&self, operation: OpId) -> Versions {
        let versions = self.made.iter().filter(|made| made.by == operation);
        versions.map(|made| self.version(made.dot)).fold(Versions::NONE, Versions::and)
    }

    /// Returns the versions that a record's clock covers.
    pub fn claimed(&self, record: &Record) -> Versions {
        let claimed = |made: &&Made| record.clock.contains(made.dot);
        let versions = self.made.iter().filter(claimed).map(|made| self.version(made.dot));
        versions.fold(Versions::NONE, Versions::and)
    }

    /// Formats versions as their operations and dots.
    pub fn name(&self, versions: Versions) -> String {
        let name = |number: usize| {
            let Made { dot, by, .. } = self.made[number];
            format!("{by} ({}:{})", dot.actor, dot.counter)
        };
        versions.iter().map(name).collect::<Vec<_>>().join(", ")
    }
}
