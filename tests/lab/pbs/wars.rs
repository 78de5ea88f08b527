//! One write and one read racing over the same replicas ("WARS" in the PBS paper).
//!
//! The write takes `W_i` to reach replica i, and its acknowledgment takes `A_i`. The read request takes
//! `R_i`, and its response `S_i`. The write commits after W acknowledgments. The read starts later and uses
//! the first R responses. It is stale only if it reached all of those replicas before the write did.

use crate::sort::Sorted;

/// The four latencies between the coordinators and one replica, in nanoseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Legs {
    pub write_ns: u64,
    pub acknowledgement_ns: u64,
    pub read_ns: u64,
    pub response_ns: u64,
}

/// The result of one sampled write and the read that races it: their latencies, and for how long a read would be stale.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Race {
    /// The time from the start of the write to its W-th acknowledgment.
    pub write_latency_ns: u64,
    /// The time from the start of the read to its R-th response.
    pub read_latency_ns: u64,
    /// The least time after the write's commit at which a read can start and still see the write. Zero if no read is stale.
    pub stale_for_ns: u64,
}

/// The replicas' latencies for one write and one read, sorted once and reused for any R and W.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Runners {
    /// The write's round-trip times, ascending.
    acknowledged_ns: Vec<u64>,
    /// The replicas sorted by read round-trip time, fastest first.
    fastest: Vec<Legs>,
}

impl Runners {
    pub fn new(mut replicas: Vec<Legs>) -> Self {
        let mut acknowledged_ns: Vec<u64> = replicas
            .iter()
            .map(|legs| legs.write_ns.saturating_add(legs.acknowledgement_ns))
            .collect();
        acknowledged_ns.order();
        replicas.order_by_key(Legs::read_round_trip_ns);
        Self { acknowledged_ns, fastest: replicas }
    }

    /// Runs the race with quorums `r` and `w`.
    ///
    /// Returns `None` if either is 0 or exceeds the number of replicas.
    pub fn race(&self, r: u16, w: u16) -> Option<Race> {
        let (r, w) = (usize::from(r), usize::from(w));
        let write_latency_ns = *self.acknowledged_ns.get(w.checked_sub(1)?)?;
        let read_latency_ns = self.fastest.get(r.checked_sub(1)?)?.read_round_trip_ns();
        let stale_for = self.fastest.iter().take(r).map(|legs| {
            let asked_ns = write_latency_ns.saturating_add(legs.read_ns);
            legs.write_ns.saturating_sub(asked_ns)
        });
        Some(Race { write_latency_ns, read_latency_ns, stale_for_ns: stale_for.min()? })
    }
}

impl Legs {
    fn read_round_trip_ns(&self) -> u64 {
        self.read_ns.saturating_add(self.response_ns)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn legs() -> impl Strategy<Value = Legs> {
        (0u64..50, 0u64..50, 0u64..50, 0u64..50).prop_map(|(w, a, r, s)| Legs {
            write_ns: w,
            acknowledgement_ns: a,
            read_ns: r,
            response_ns: s,
        })
    }

    proptest! {
        #[test]
        fn overlapping_quorums_are_never_stale(
            replicas in prop::collection::vec(legs(), 1..6), r in 1u16..6, w in 1u16..6,
        ) {
            let n = replicas.len() as u16;
            match Runners::new(replicas).race(r, w) {
                None => prop_assert!(r > n || w > n),
                Some(race) => prop_assert!(r + w <= n || race.stale_for_ns == 0),
            }
        }
    }

    #[test]
    fn a_read_that_overtakes_the_write_is_stale() {
        let near = Legs { write_ns: 1, acknowledgement_ns: 1, read_ns: 9, response_ns: 9 };
        let far = Legs { write_ns: 10, acknowledgement_ns: 1, read_ns: 1, response_ns: 1 };
        let runners = Runners::new(vec![near, far]);
        let race = runners.race(1, 1).unwrap();
        assert_eq!((race.write_latency_ns, race.read_latency_ns), (2, 2));
        assert_eq!(race.stale_for_ns, 7);
        assert_eq!(runners.race(0, 1), None);
        assert_eq!(runners.race(1, 3), None);
    }
}
