//! Cassandra's consistency levels: how many replicas must answer before the client gets a reply
//! (`ConsistencyLevel.blockFor`, cassandra-dtest `consistency_test.py`).
//!
//! A write goes to every live replica; the level only sets how many acknowledgments to wait for. If the
//! coordinator already knows that too few replicas are up, it refuses without sending anything. Otherwise a
//! request that is bound to fail would leave its value on some replicas.
//!
//! The engine's levels are tested in `engine_levels.rs`, and against this oracle in `engine_centers.rs`. Only
//! the oracle has the levels for transactions.

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ConsistencyLevel {
    /// Writes only: any replica, or a hint on the coordinator when no replica is up. A value held
    /// only by a hint cannot be read.
    Any,
    One,
    Two,
    Three,
    /// A majority of the replicas across all data centers.
    Quorum,
    All,
    /// One replica in the coordinator's data center.
    LocalOne,
    /// More than half of the replicas in the coordinator's data center.
    LocalQuorum,
    /// More than half of the replicas in each data center; Cassandra allows it for writes only.
    EachQuorum,
    /// The quorum of a lightweight transaction, over all data centers.
    Serial,
    /// The quorum of a lightweight transaction in the coordinator's data center.
    LocalSerial,
}

const fn majority(replicas: u16) -> u16 {
    replicas / 2 + 1
}

fn total(numbers: &[u16]) -> u16 {
    numbers.iter().fold(0, |sum, n| sum.saturating_add(*n))
}

fn at(numbers: &[u16], data_center: u16) -> u16 {
    let number = numbers.get(usize::from(data_center));
    number.copied().unwrap_or(0)
}

impl ConsistencyLevel {
    pub const EVERY: [Self; 11] = [
        Self::Any,
        Self::One,
        Self::Two,
        Self::Three,
        Self::Quorum,
        Self::All,
        Self::LocalOne,
        Self::LocalQuorum,
        Self::EachQuorum,
        Self::Serial,
        Self::LocalSerial,
    ];

    /// Returns Cassandra's name for the level, such as `LOCAL_QUORUM`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Any => "ANY",
            Self::One => "ONE",
            Self::Two => "TWO",
            Self::Three => "THREE",
            Self::Quorum => "QUORUM",
            Self::All => "ALL",
            Self::LocalOne => "LOCAL_ONE",
            Self::LocalQuorum => "LOCAL_QUORUM",
            Self::EachQuorum => "EACH_QUORUM",
            Self::Serial => "SERIAL",
            Self::LocalSerial => "LOCAL_SERIAL",
        }
    }

    /// Parses an uppercase name, as returned by [`ConsistencyLevel::name`].
    pub fn named(name: &str) -> Option<Self> {
        Self::EVERY.into_iter().find(|level| level.name() == name)
    }

    /// Returns the number of acknowledgments to wait for. `replication[d]` is the replication factor of data
    /// center `d`, and `local` is the coordinator's data center.
    ///
    /// For `EachQuorum` this covers only the local data center; see [`ConsistencyLevel::required_in`].
    pub fn required(self, replication: &[u16], local: u16) -> u16 {
        match self {
            Self::Any | Self::One | Self::LocalOne => 1,
            Self::Two => 2,
            Self::Three => 3,
            Self::Quorum | Self::Serial => majority(total(replication)),
            Self::All => total(replication),
            Self::LocalQuorum | Self::LocalSerial | Self::EachQuorum => {
                majority(at(replication, local))
            }
        }
    }

    /// Returns how many acknowledgments must come from `data_center`, or 0 if the level requires none from that data center
    /// in particular.
    pub fn required_in(self, data_center: u16, replication: &[u16], local: u16) -> u16 {
        let matters = match self {
            Self::EachQuorum => at(replication, data_center) > 0,
            Self::LocalOne | Self::LocalQuorum | Self::LocalSerial => data_center == local,
            _ => false,
        };
        if matters { self.required(replication, data_center) } else { 0 }
    }

    /// Returns true if the coordinator starts the request when it sees `alive[d]` live replicas in data
    /// center `d`. Otherwise it answers `Unavailable` without sending anything.
    ///
    /// `Any` always starts, because a hint on the coordinator is enough.
    pub fn is_available(self, replication: &[u16], alive: &[u16], local: u16) -> bool {
        match self {
            Self::Any => true,
            Self::LocalOne | Self::LocalQuorum | Self::LocalSerial => {
                at(alive, local) >= self.required(replication, local)
            }
            Self::EachQuorum => (0u16..).zip(replication).all(|(data_center, _)| {
                at(alive, data_center) >= self.required_in(data_center, replication, local)
            }),
            _ => total(alive) >= self.required(replication, local),
        }
    }

    /// Returns the acknowledgments required across all data centers.
    fn required_in_total(self, replication: &[u16], local: u16) -> u32 {
        match self {
            Self::EachQuorum => {
                let data_centers = (0u16..).zip(replication);
                data_centers
                    .map(|(center, _)| u32::from(self.required_in(center, replication, local)))
                    .sum()
            }
            _ => u32::from(self.required(replication, local)),
        }
    }
}

/// Returns true if the read and write counts add up to more than the number of replicas.
///
/// This is cassandra-dtest's rule. It means *overlap*, not linearizability, and says nothing about pending or
/// failed writes. It ignores placement, so it misses that `EACH_QUORUM` and `LOCAL_QUORUM` overlap. A write
/// at `ANY` never overlaps, since it may exist only as a hint.
pub fn overlaps(
    write: ConsistencyLevel,
    read: ConsistencyLevel,
    replication: &[u16],
    local: u16,
) -> bool {
    if write == ConsistencyLevel::Any {
        return false;
    }
    let written = write.required_in_total(replication, local);
    let asked = read.required_in_total(replication, local);
    written + asked > u32::from(total(replication))
}
