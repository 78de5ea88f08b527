//! Compares settings: replays a run's visits and faults once for each R and W, and counts what became of the
//! visits. The page and the command line share this, so they give the same numbers.
//!
//! With several data centers, each consistency level gets two trials on a healthy cluster instead. The run's
//! own faults would hide the trade-off: once a data center is lost, QUORUM has no latency to measure.

mod plan;
mod replay;
mod setting;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub(crate) use plan::{OUTAGE_VISITS, Plan};
pub(crate) use setting::Setting;

use crate::sim::history::History;
use crate::sim::traffic::{Percentiles, Totals};
use replay::Replay;

/// The result of one replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Tally {
    /// The share of all visits whose put wasn't acknowledged. A visit is one shopper's get, put and reload.
    pub failed: Rate,
    /// The share of shoppers' successful reloads that were stale. A reload is a get right after the shopper's own put.
    pub stale: Rate,
    /// The share of shoppers' reloads that failed. A reload is a get right after the shopper's own put.
    pub failed_reloads: Rate,
    /// The share of shoppers' acknowledged puts whose item was later lost.
    pub lost: Rate,
    pub put: Option<Percentiles>,
    pub get: Option<Percentiles>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Rate {
    pub count: u32,
    pub of: u32,
}

impl Rate {
    /// Returns the rate in thousandths, rounded to the nearest.
    pub fn thousandths(self) -> u32 {
        (self.count * 1_000 + self.of / 2) / self.of.max(1)
    }
}

impl From<&Totals> for Tally {
    fn from(totals: &Totals) -> Self {
        Self {
            failed: Rate { count: totals.not_saved, of: totals.saved + totals.not_saved },
            stale: Rate { count: totals.stale, of: totals.reloads },
            failed_reloads: Rate {
                count: totals.failed_reloads,
                of: totals.failed_reloads + totals.reloads,
            },
            lost: Rate { count: totals.lost, of: totals.saved },
            put: totals.put_latency(),
            get: totals.get_latency(),
        }
    }
}

/// The replays of one run that compare R and W settings, including those that haven't finished.
#[derive(Debug)]
pub(crate) struct Sweep {
    pub plan: Plan,
    /// One for each finished replay, in the order of [`Plan::settings`].
    pub tallies: Vec<Tally>,
    /// Each setting's result when the run is replayed with the last data center down. Used only with several data centers.
    /// This replay comes before the setting's ordinary replay, whose result is in `tallies`.
    pub outages: Vec<Tally>,
    replay: Option<Replay>,
}

impl Sweep {
    /// Plans the replays of a run. Returns `None` if a script delivers the messages, because simulated shoppers can't run
    /// then.
    pub fn new(history: &History) -> Option<Self> {
        let plan = (!history.edge_world().is_manual()).then(|| Plan::new(history))?;
        Some(Self { plan, tallies: Vec::new(), outages: Vec::new(), replay: None })
    }

    pub fn is_done(&self) -> bool {
        self.tallies.len() == self.plan.settings.len()
    }

    /// Continues the replays for at most `steps` simulator steps.
    pub fn advance(&mut self, steps: u32) {
        for _ in 0..steps {
            let Some(setting) = self.plan.settings.get(self.tallies.len()) else { return };
            let is_outage = self.is_in_outage();
            let replay =
                self.replay.get_or_insert_with(|| Replay::new(&self.plan, *setting, is_outage));
            if !replay.step(&self.plan) {
                let results = if is_outage { &mut self.outages } else { &mut self.tallies };
                results.push(Tally::from(&replay.totals(&self.plan)));
                self.replay = None;
            }
        }
    }

    fn is_in_outage(&self) -> bool {
        self.plan.centers().is_some() && self.outages.len() == self.tallies.len()
    }

    #[cfg(target_arch = "wasm32")]
    pub fn percent_done(&self) -> u32 {
        use crate::checked::narrow;

        let each = self.plan.visits();
        let replay = self.replay.as_ref().filter(|_| !self.is_in_outage());
        let current = replay.map_or(0, |replay| replay.visits(&self.plan));
        let done = narrow::<u32>(self.tallies.len()) * each + current.min(each);
        done * 100 / (narrow::<u32>(self.plan.settings.len()) * each)
    }

    /// Lists the finished replays.
    pub fn results(&self) -> impl Iterator<Item = (Setting, &Tally)> {
        self.plan.settings.iter().copied().zip(&self.tallies)
    }
}
