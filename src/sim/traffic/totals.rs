//! What became of the visits, counted by the second in which each began.

use crate::dynamo::ids::{KeyId, OpId};
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// The outcome of a visit, from best to worst. A stale or lost visit also counts as saved.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fate {
    /// The put was acknowledged.
    Saved,
    /// The shopper reloaded the cart after the put, and the reload missed that put.
    Stale,
    /// The first read or the put failed.
    NotSaved,
    /// The put was acknowledged, and then its item vanished although no shopper had removed it.
    Lost,
}

/// An example request for one `Fate` (saved, stale, not saved or lost). It holds what a replay needs to show that request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Sample {
    /// The example request. Depending on the `Fate`, it's the failed request, the stale get, or the saved or lost put.
    pub op: OpId,
    pub key: KeyId,
    /// The first visit that a replay of this cart must show to explain the example's `Fate`.
    pub first_visit: u32,
    pub began: SimTime,
    /// When the shopper's outcome (the `Fate`) was decided.
    pub ended: SimTime,
}

/// The counts and latencies of the visits in some period. A visit is one shopper's get, put and reload.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Totals {
    /// How many visits began, including those still under way.
    pub visits: u32,
    pub saved: u32,
    pub not_saved: u32,
    /// The number of reloads that succeeded. Only those can be stale.
    pub reloads: u32,
    /// The number of reloads that got no answer. Their puts still count as saved.
    pub failed_reloads: u32,
    pub stale: u32,
    pub lost: u32,
    /// The latencies of the puts that succeeded, as their shoppers saw them, in microseconds.
    pub puts_us: Vec<u32>,
    pub gets_us: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Percentiles {
    /// The median.
    pub typical: SimDuration,
    pub p99: SimDuration,
}

/// An upper limit for one percentile of the simulated shoppers' get or put latencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LatencyGoal {
    pub is_get: bool,
    /// Whether the goal is for the 99th percentile, rather than the median.
    pub is_tail: bool,
    pub most_ms: u64,
}

impl LatencyGoal {
    pub(crate) fn measured(self, totals: &Totals) -> Option<SimDuration> {
        let latency = if self.is_get { totals.get_latency() } else { totals.put_latency() }?;
        Some(if self.is_tail { latency.p99 } else { latency.typical })
    }
}

impl Totals {
    pub(crate) fn of<'a>(seconds: impl IntoIterator<Item = &'a Rc<Second>>) -> Self {
        let mut sum = Self::default();
        for Second { totals, .. } in seconds.into_iter().map(Rc::as_ref) {
            sum.visits += totals.visits;
            sum.saved += totals.saved;
            sum.not_saved += totals.not_saved;
            sum.reloads += totals.reloads;
            sum.failed_reloads += totals.failed_reloads;
            sum.stale += totals.stale;
            sum.lost += totals.lost;
            sum.puts_us.extend(&totals.puts_us);
            sum.gets_us.extend(&totals.gets_us);
        }
        sum
    }

    pub(crate) fn put_latency(&self) -> Option<Percentiles> {
        percentiles(&self.puts_us)
    }

    pub(crate) fn get_latency(&self) -> Option<Percentiles> {
        percentiles(&self.gets_us)
    }
}

/// Returns the median and the 99th percentile. It uses the nearest rank, so each is the latency of a real request.
fn percentiles(latencies_us: &[u32]) -> Option<Percentiles> {
    let mut all = latencies_us.to_vec();
    let mut at = |percent: usize| {
        let place = (all.len() * percent).div_ceil(100).checked_sub(1)?;
        Some(SimDuration::from_us((*all.select_nth_unstable(place).1).into()))
    };
    Some(Percentiles { typical: at(50)?, p99: at(99)? })
}

/// The results of the visits that began in one second of the run. A visit is one shopper's get, put and reload.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Second {
    /// Whole seconds since the start of the run.
    pub number: u64,
    pub totals: Totals,
    /// The first example request for each `Fate` (saved, stale, not saved or lost).
    samples: [Option<Sample>; 4],
    /// All example requests, whereas `samples` keeps only one per `Fate`. Tests compare them with the consistency checkers'
    /// verdicts.
    #[cfg(test)]
    pub all_samples: Vec<(Fate, Sample)>,
}

impl Second {
    pub(crate) const LENGTH: SimDuration = SimDuration::from_s(1);

    pub(crate) fn number_at(time: SimTime) -> u64 {
        time.as_us() / Self::LENGTH.as_us()
    }

    pub(crate) fn sample(&self, fate: Fate) -> Option<Sample> {
        self.samples[fate as usize]
    }

    /// Returns the worst outcome among this second's shoppers, or `None` if none has an outcome yet.
    pub(crate) fn worst(&self) -> Option<Fate> {
        let worst_first = [Fate::Lost, Fate::NotSaved, Fate::Stale, Fate::Saved];
        worst_first.into_iter().find(|fate| self.sample(*fate).is_some())
    }

    pub(super) fn count(&mut self, fate: Fate, sample: Sample) {
        *match fate {
            Fate::Saved => &mut self.totals.saved,
            Fate::Stale => &mut self.totals.stale,
            Fate::NotSaved => &mut self.totals.not_saved,
            Fate::Lost => &mut self.totals.lost,
        } += 1;
        self.samples[fate as usize].get_or_insert(sample);
        #[cfg(test)]
        self.all_samples.push((fate, sample));
    }

    pub(super) fn bytes(&self) -> usize {
        // Lists grow by doubling, so a third is unused on average.
        let latencies = (self.totals.puts_us.len() + self.totals.gets_us.len()) * 3 / 2;
        size_of::<Self>() + latencies * size_of::<u32>()
    }
}

/// The shoppers' results for each second, in order. Seconds in which no shopper started are left out. Checkpoints share the
/// entries that didn't change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Seconds(Rc<Vec<Rc<Second>>>);

impl Seconds {
    pub fn all(&self) -> &[Rc<Second>] {
        &self.0
    }

    /// Returns the totals for the second that contains `time`, and creates the entry if needed. Shoppers start in time
    /// order, so a new entry goes last.
    pub fn at(&mut self, time: SimTime) -> &mut Second {
        let (all, number) = (Rc::make_mut(&mut self.0), Second::number_at(time));
        let place = match all.last().map(|last| last.number) {
            Some(last) if last == number => all.len() - 1,
            Some(last) if last > number => all.partition_point(|one| one.number < number),
            _ => {
                all.push(Rc::new(Second { number, ..Second::default() }));
                all.len() - 1
            }
        };
        Rc::make_mut(&mut all[place])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_use_the_nearest_rank() {
        let of = |all: Vec<u32>| percentiles(&all).map(|it| (it.typical.as_us(), it.p99.as_us()));
        assert_eq!(of(vec![]), None);
        assert_eq!(of(vec![7]), Some((7, 7)));
        assert_eq!(of(vec![50, 15, 40, 20, 35]), Some((35, 50)));
        assert_eq!(of((1..=200).rev().collect()), Some((100, 198)));
    }
}
