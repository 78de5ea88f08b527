//! What the Load view computes besides the run: the plot of visits against nodes, and a lesson's replay on one leader.

use crate::check::leader_replay::LeaderReplay;
use crate::check::scale::Scaling;
use crate::depiction::{Focus, Load, ScalePlot};
use crate::dynamo::policy::Policy;
use crate::projection::{load::scored, scale::plot};
use crate::scenario::scale::ScalePlan;
use crate::sim::history::History;
use crate::time::SimTime;
use std::cell::RefCell;
use std::rc::Rc;

/// How much work the plot's measurement does in each frame, in steps. This many take about 15 ms in a browser.
const STEPS_IN_A_FRAME: u32 = 5_000;

#[derive(Debug, Default)]
pub(in crate::app) struct LoadTools {
    pub measurement: Option<Box<Measurement>>,
    leader_replay: RefCell<Option<Box<LeaderReplay>>>,
}

impl LoadTools {
    /// Returns the load that `run` would have at time `at` if it had a single leader.
    pub fn leader_replay(&self, run: &History, at: SimTime, focus: &Focus) -> Load {
        let mut leader_replay = self.leader_replay.borrow_mut();
        scored(
            leader_replay.get_or_insert_with(|| Box::new(LeaderReplay::new(run))).follow(run, at),
            focus,
        )
    }
}

/// The measurement behind the "How far does it scale?" plot, under way or done.
#[derive(Debug)]
pub(in crate::app) struct Measurement {
    pub plan: ScalePlan,
    pub scaling: Scaling,
    pub plot: Rc<ScalePlot>,
    /// The settings of the run that the plot belongs to.
    pub policy: Policy,
}

impl Measurement {
    pub fn new(plan: ScalePlan, policy: Policy) -> Self {
        let scaling = plan.scaling();
        Self { plot: Rc::new(plot(&scaling, plan.presets, plan.capacity)), plan, scaling, policy }
    }

    /// Advances the measurement by one frame's worth of steps. Returns true if the plot has a new point.
    pub fn work(&mut self) -> bool {
        let known = self.scaling.rates.len();
        self.scaling.advance(STEPS_IN_A_FRAME);
        let has_grown = self.scaling.rates.len() > known;
        if has_grown {
            self.plot = Rc::new(plot(&self.scaling, self.plan.presets, self.plan.capacity));
        }
        has_grown
    }
}
