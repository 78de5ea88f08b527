//! Replays a run with one R and W.

use super::plan::{OUTAGE_VISITS, VISITS_LEAST, names_a_message};
use super::{Plan, Setting};
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::policy::Policy;
use crate::sim::command::{Command, Restoration};
use crate::sim::history::Logged;
use crate::sim::trace::Trace;
use crate::sim::traffic::{Shop, Totals};
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};
use std::collections::VecDeque;
use std::rc::Rc;

/// How many gossip rounds a replay waits for the nodes to notice an outage. The accrual detector needs at most 37.
const DETECTION_ROUNDS: u64 = 40;

/// The most simulation steps that a replay takes before it stops. For scale, 5,000 visits at N = 16 need about 600,000.
const STEPS_MAX: u64 = 3_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// The replay repeats the original run, up to its end.
    Run,
    /// The replay waits until this time, by which the nodes have noticed an outage.
    Detects(SimTime),
    /// The replay keeps shoppers coming until it has had enough visits.
    MoreVisits,
    /// No new shoppers arrive, and the replay lets the current ones finish.
    Closed,
}

#[derive(Debug)]
pub(super) struct Replay {
    setting: Setting,
    stage: Stage,
    /// When the shoppers' traffic may stop: the earliest time, and the least number of visits. Both must be reached.
    until: (SimTime, u32),
    world: World,
    trace: Trace,
    /// The commands that are still to come.
    commands: VecDeque<Logged>,
    /// When this replay must take its next backup, so that a later restore command can use it.
    next_backup: Option<SimTime>,
}

impl Replay {
    pub fn new(plan: &Plan, setting: Setting, is_outage: bool) -> Self {
        let (world, commands) = (World::clone(&plan.start), plan.commands.clone().into());
        let (stage, trace) = (Stage::Run, Trace::muted());
        let until = (plan.end.now(), VISITS_LEAST);
        let mut replay = Self { setting, stage, until, world, trace, commands, next_backup: None };
        if let Some(centers) = plan.centers() {
            replay.begin_trial(plan, centers, is_outage);
            return replay;
        }
        replay.next_backup = replay.first_backup_from(plan.start.now());
        replay.apply(plan.start.now(), replay.holding(&plan.start.cluster().policy));
        replay
    }

    /// Starts an extra test of the replay's R and W, under the run's final rules and network. With `is_outage`, the last
    /// data center crashes, and traffic waits until the nodes notice. Without it, shoppers read their carts back through
    /// the last data center.
    fn begin_trial(&mut self, plan: &Plan, centers: &DataCenters, is_outage: bool) {
        let now = self.world.now();
        self.stage = Stage::MoreVisits;
        self.until = (now, if is_outage { OUTAGE_VISITS } else { VISITS_LEAST });
        self.apply(now, self.holding(&plan.end.cluster().policy));
        if let Some(network) = plan.end.network() {
            self.apply(now, Command::Network(Box::new(network.clone())));
        }
        if is_outage {
            let mut nodes = centers.staying();
            nodes.retain(|node| centers.center_of(*node) == centers.last());
            self.apply(now, Command::Crash(nodes));
            // Until then, a read fails if it picks two dead replicas, because it replaces only one.
            let policy = &self.world.cluster().policy;
            let every = policy.gossip.filter(|_| policy.judges_by_heartbeats()).unwrap_or_default();
            let wait = SimDuration::from_us(every.as_us().saturating_mul(DETECTION_ROUNDS));
            self.stage = Stage::Detects(now + wait);
            self.apply(now, Command::Traffic(None));
        } else {
            self.apply(now, Command::Traffic(Some(plan.traffic())));
            self.world.reload_far_away();
        }
    }

    /// Takes one step. Returns false if the replay is over.
    pub fn step(&mut self, plan: &Plan) -> bool {
        let is_open = self.world.shop().is_some_and(Shop::is_open);
        match self.stage {
            _ if self.world.steps() - plan.start.steps() > STEPS_MAX => return false,
            Stage::Run => self.repeat_run(plan),
            Stage::Detects(until) if self.world.next_event_at().is_none_or(|at| at > until) => {
                self.apply(until, Command::Traffic(Some(plan.traffic())));
                self.stage = Stage::MoreVisits;
            }
            Stage::MoreVisits if !is_open || self.visits(plan) >= self.until.1 => {
                self.apply(self.world.now().max(self.until.0), Command::Traffic(None));
                self.stage = Stage::Closed;
            }
            Stage::Closed if !self.world.shop().is_some_and(Shop::is_busy) => return false,
            _ => return self.world.step(&mut self.trace).is_some(),
        }
        true
    }

    /// Returns how many shoppers have begun a visit, not counting the plan's `earlier_visits`.
    pub fn visits(&self, plan: &Plan) -> u32 {
        self.world.shop().map_or(0, Shop::begun) - plan.earlier_visits
    }

    pub fn totals(&self, plan: &Plan) -> Totals {
        let seconds = self.world.shop().map_or(&[][..], Shop::seconds);
        Totals::of(&seconds[seconds.partition_point(|it| it.number < plan.first_second)..])
    }

    fn repeat_run(&mut self, plan: &Plan) {
        let due = self.commands.front().map_or(plan.end.now(), |logged| logged.at);
        let event = self.world.next_event_at().filter(|at| *at <= due);
        if let Some(as_of) = self.next_backup.filter(|as_of| *as_of < event.unwrap_or(due)) {
            self.back_up(as_of);
        } else if event.is_some() {
            self.world.step(&mut self.trace);
        } else if let Some(logged) = self.commands.pop_front() {
            self.repeat(&logged);
        } else {
            self.stage = Stage::MoreVisits;
            if self.visits(plan) < VISITS_LEAST && !self.world.shop().is_some_and(Shop::is_open) {
                self.apply(due, Command::Traffic(Some(plan.traffic())));
            }
        }
    }

    fn repeat(&mut self, Logged { after, at, command }: &Logged) {
        // A message's ID means the same only while the replay keeps step with the run. It is one step ahead,
        // for setting R and W. Requests have the same IDs in every replay.
        let keeps_step = self.world.steps() == after.0 + 1;
        match &**command {
            Command::Set(policy) => self.apply(*at, self.holding(policy)),
            Command::Restore(disks) if self.next_backup.is_some_and(|it| it <= disks.as_of) => {
                self.apply(*at, own_backup(&self.world, disks));
            }
            _ if names_a_message(command) && !keeps_step => {}
            _ => self.world.apply(*at, command, &mut self.trace),
        }
    }

    /// Backs up this replay's disks for the later commands that restore from `as_of`. The original run's backups can't be
    /// used, because they would hold different versions.
    fn back_up(&mut self, as_of: SimTime) {
        for Logged { command, .. } in &mut self.commands {
            if let Command::Restore(disks) = &**command
                && disks.as_of == as_of
            {
                *command = Rc::new(own_backup(&self.world, disks));
            }
        }
        self.next_backup = self.first_backup_from(SimTime(as_of.0 + 1));
    }

    fn first_backup_from(&self, time: SimTime) -> Option<SimTime> {
        let times = self.commands.iter().filter_map(|logged| match &*logged.command {
            Command::Restore(disks) if disks.as_of >= time => Some(disks.as_of),
            _ => None,
        });
        times.min()
    }

    /// Returns the command that sets this policy, but with the replay's R and W.
    fn holding(&self, policy: &Policy) -> Command {
        let mut policy = Box::new(policy.clone());
        self.setting.apply_to(&mut policy);
        Command::Set(policy)
    }

    fn apply(&mut self, at: SimTime, command: Command) {
        self.world.apply(at, &Rc::new(command), &mut self.trace);
    }
}

fn own_backup(world: &World, disks: &Restoration) -> Command {
    Command::Restore(Restoration::of(world, &disks.nodes(), disks.as_of, disks.key.clone()))
}
