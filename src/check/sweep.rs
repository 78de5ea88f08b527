//! Compares settings: replays a run's visits and faults once for each R and W, and counts what became of the
//! visits. The page and the command line share this, so they give the same numbers.

mod plan;
mod replay;
mod setting;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub(crate) use plan::Plan;
pub(crate) use setting::Setting;

use crate::sim::history::History;
use crate::sim::traffic::{Percentiles, Totals};
use replay::Replay;

/// The result of one replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Tally {
    /// The visits that weren't saved, out of all visits.
    pub failed: Rate,
    /// Out of the reloads that succeeded.
    pub stale: Rate,
    /// Out of the saved visits.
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
    /// Rounds to the nearest thousandth.
    pub fn thousandths(self) -> u32 {
        (self.count * 1_000 + self.of / 2) / self.of.max(1)
    }
}

impl From<&Totals> for Tally {
    fn from(totals: &Totals) -> Self {
        Self {
            failed: Rate { count: totals.not_saved, of: totals.saved + totals.not_saved },
            stale: Rate { count: totals.stale, of: totals.reloads },
            lost: Rate { count: totals.lost, of: totals.saved },
            put: totals.put_latency(),
            get: totals.get_latency(),
        }
    }
}

/// The replays of one run, finished or not.
#[derive(Debug)]
pub(crate) struct Sweep {
    pub plan: Plan,
    /// One for each finished replay, in the order of [`Plan::settings`].
    pub tallies: Vec<Tally>,
    replay: Option<Replay>,
}

impl Sweep {
    /// Returns `None` under manual delivery, where the shop can't open.
    pub fn new(history: &History) -> Option<Self> {
        let plan = (!history.edge_world().is_by_hand()).then(|| Plan::new(history))?;
        Some(Self { plan, tallies: Vec::new(), replay: None })
    }

    pub fn is_done(&self) -> bool {
        self.tallies.len() == self.plan.settings.len()
    }

    /// Takes at most `steps` steps of the simulator.
    pub fn advance(&mut self, steps: u32) {
        for _ in 0..steps {
            let Some(setting) = self.plan.settings.get(self.tallies.len()) else { return };
            let replay = self.replay.get_or_insert_with(|| Replay::new(&self.plan, *setting));
            if !replay.step(&self.plan) {
                self.tallies.push(Tally::from(&replay.totals(&self.plan)));
                self.replay = None;
            }
        }
    }

    #[cfg(target_arch = "wasm32")]
    pub fn percent_done(&self) -> u32 {
        let each = self.plan.visits();
        let current = self.replay.as_ref().map_or(0, |replay| replay.visits(&self.plan));
        let done = self.tallies.len() as u32 * each + current.min(each);
        done * 100 / (self.plan.settings.len() as u32 * each)
    }

    /// Lists the finished replays.
    pub fn results(&self) -> impl Iterator<Item = (Setting, &Tally)> {
        self.plan.settings.iter().copied().zip(&self.tallies)
    }
}
