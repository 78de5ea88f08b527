//! Measures the most visits a second that a cluster can save, by running the shop at several rates.
//!
//! Each trial starts from an empty cluster. The search begins at the rate that would keep evenly loaded nodes
//! just busy, widens its steps until the verdict changes, and then bisects.

use crate::checked::saturate;
use crate::limits::VISITS_PER_SECOND_MAX;
use crate::sim::command::Command;
use crate::sim::setup::Setup;
use crate::sim::trace::Trace;
use crate::sim::traffic::Traffic;
use crate::sim::world::World;
use crate::time::SimTime;
use std::rc::Rc;

/// The cluster sizes that are measured.
pub(crate) const SIZES: [u16; 4] = [3, 6, 9, 12];
/// A traffic rate passes if at least this percentage of shoppers get their put acknowledged.
pub(crate) const SAVED_PERCENT: u32 = 99;
/// How many seconds of traffic each trial of a rate simulates. A node's queue holds 5% of the work of that time. The queue
/// therefore overflows if the rate is more than 5% above the nodes' capacity.
pub(crate) const TRIAL_SECONDS: u32 = 5;
/// The number of carts that the simulated shoppers use. With fewer, the busiest node's share would depend on luck.
pub(crate) const CARTS: u16 = 1_000;
/// The search ends once the highest rate that passed is within 1/`PRECISION` of the lowest rate that failed.
const PRECISION: u16 = 25;

/// A cluster and workload to measure. It gives one point of the scaling plot.
#[derive(Clone, Debug)]
pub(crate) struct Candidate {
    pub setup: Setup,
    /// Whether all simulated shoppers use the same cart.
    pub is_hot: bool,
}

impl Candidate {
    pub(crate) fn traffic(&self, visits_per_second: u16) -> Traffic {
        let hot_percent = if self.is_hot { 100 } else { 0 };
        Traffic { visits_per_second, keys: CARTS, hot_percent, ..Traffic::default() }
    }

    fn first_guess(&self) -> u16 {
        let (policy, nodes) = (&self.setup.policy, self.setup.names.nodes.len() as u64);
        let working = if self.is_hot { nodes.min(policy.quorum.n.into()) } else { nodes };
        let jobs = working * u64::from(policy.capacity.unwrap_or(u32::MAX));
        saturate::<u16>(jobs / u64::from(policy.jobs_per_visit())).clamp(1, VISITS_PER_SECOND_MAX)
    }
}

#[derive(Debug)]
struct Trial {
    world: World,
    rate: u16,
}

impl Trial {
    fn new(candidate: &Candidate, rate: u16) -> Self {
        let mut world = World::new(&candidate.setup);
        let open = Rc::new(Command::Traffic(Some(candidate.traffic(rate))));
        world.apply(SimTime::ZERO, &open, &mut Trace::muted());
        Self { world, rate }
    }

    /// Simulates at most `budget` steps, and subtracts them from it. Returns whether the rate passes, or `None` while
    /// that is uncertain.
    fn advance(&mut self, budget: &mut u32) -> Option<bool> {
        let (visits, mut trace) = (u32::from(self.rate) * TRIAL_SECONDS, Trace::muted());
        let needed = (visits * SAVED_PERCENT).div_ceil(100);
        while *budget > 0 {
            let Some(shop) = self.world.shop() else { return Some(false) };
            let totals = || shop.seconds().iter().map(|second| &second.totals);
            if totals().map(|it| it.saved).sum::<u32>() >= needed {
                return Some(true);
            }
            if !shop.is_busy() || totals().map(|it| it.not_saved).sum::<u32>() > visits - needed {
                return Some(false);
            }
            if shop.is_open() && shop.begun() == visits {
                let at = self.world.now();
                self.world.apply(at, &Rc::new(Command::Traffic(None)), &mut trace);
            } else if self.world.step(&mut trace).is_none() {
                return Some(false);
            }
            *budget -= 1;
        }
        None
    }
}

/// A search for the highest rate, in shoppers per second, that one candidate cluster can serve.
#[derive(Debug)]
struct Search {
    /// The highest rate that passed its trial, in shoppers per second. Zero if none has passed.
    passed: u16,
    /// The lowest rate that failed its trial, in shoppers per second.
    failed: Option<u16>,
    stride: u16,
    trial: Trial,
}

impl Search {
    fn new(candidate: &Candidate) -> Self {
        let guess = candidate.first_guess();
        let stride = (guess / PRECISION).max(1);
        Self { passed: 0, failed: None, stride, trial: Trial::new(candidate, guess) }
    }

    /// Records whether the current trial passed. Returns the next rate to try, unless the search is over.
    fn narrow(&mut self, has_passed: bool) -> Option<u16> {
        match has_passed {
            true => self.passed = self.trial.rate,
            false => self.failed = Some(self.trial.rate),
        }
        let (passed, stride) = (self.passed, self.stride);
        self.stride = stride.saturating_mul(2).min(VISITS_PER_SECOND_MAX);
        match self.failed {
            None => Some((passed + stride).min(VISITS_PER_SECOND_MAX)).filter(|it| *it > passed),
            Some(failed) if failed - passed <= (failed / PRECISION).max(1) => None,
            Some(failed) if passed == 0 => Some(failed.saturating_sub(stride).max(failed / 2)),
            Some(failed) => Some(passed.midpoint(failed)),
        }
    }
}

/// A measurement of how many shoppers each candidate cluster can serve per second. It tests one cluster at a time, a few
/// simulation steps per call.
#[derive(Debug)]
pub(crate) struct Scaling {
    pub candidates: Vec<Candidate>,
    /// The highest rate that each measured candidate can serve, in shoppers per second. Zero if even one a second fails.
    pub rates: Vec<u16>,
    search: Option<Search>,
}

impl Scaling {
    pub(crate) fn new(candidates: Vec<Candidate>) -> Self {
        Self { candidates, rates: Vec::new(), search: None }
    }

    pub(crate) fn is_done(&self) -> bool {
        self.rates.len() == self.candidates.len()
    }

    /// Continues the measurement for at most `steps` simulator steps.
    pub(crate) fn advance(&mut self, mut steps: u32) {
        while let Some(candidate) = self.candidates.get(self.rates.len()) {
            let search = self.search.get_or_insert_with(|| Search::new(candidate));
            let Some(has_passed) = search.trial.advance(&mut steps) else { return };
            match search.narrow(has_passed) {
                Some(rate) => search.trial = Trial::new(candidate, rate),
                None => self.rates.extend(self.search.take().map(|search| search.passed)),
            }
        }
    }
}
