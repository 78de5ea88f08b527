//! Swarm testing: a seed generates a cluster, a network, faults and a workload, and the run must satisfy
//! every invariant. As in TigerBeetle's simulator, a run has two phases.
//!
//! The safety phase injects faults. Stored data must survive, overlapping quorums must see acknowledged
//! writes, vector clocks must not go backward, and every message must be accounted for. The liveness phase
//! heals all faults. The cluster must then go idle, deliver its hints and converge in bounded time.
//!
//! Seeds from 1,000,000,000 on have racks and data centers. Each further billion has something else:
//! capacities (a fifth of them with data centers), conditional puts, sets and counters, and then all of
//! these together. Adding 10,000,000,000 to any of those seeds turns its crashes into kills, and adding
//! 20,000,000,000 makes its wrong clocks drift. From 30,000,000,000 on, clients ask the replicas.
//!
//! A failing seed can be replayed, opened in the page and saved as a scenario.

mod acknowledged;
mod acts;
mod capacity;
mod cluster;
mod conditions;
mod data_centers;
mod deletes;
mod dice;
mod direct;
#[cfg(test)]
mod drift;
mod failure;
mod further;
#[cfg(test)]
mod gossip_only;
mod hints;
mod kept_writes;
#[cfg(test)]
mod kills;
mod leaders;
mod liveness;
mod log_order;
mod merging;
mod mixed;
mod observer;
mod one_rule;
mod past;
mod reached;
mod restores;
pub mod stale;
mod trees;
mod violation;

pub use failure::Failure;
pub use observer::Observer;
pub use violation::{CheckResult, Violation};

use crate::dynamo::ids::NodeId;
use crate::scenario::{self, Scenario};
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::setup::Network;
use crate::sim::summary::fingerprint;
use crate::sim::trace::Trace;
use crate::sim::world::{Health, World};
use crate::time::{SimDuration, SimTime};
use acknowledged::Acknowledgements;
use acts::Workload;
use dice::Dice;
use further::Further;
use kept_writes::ToldToFollow;
use log_order::LogOrder;
use one_rule::OneRule;
use reached::Reached;
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

/// How many simulator steps pass between checks that every message is accounted for.
const STEPS_BETWEEN_COUNTS: u64 = 16;

/// Seeds for runs in which each crash becomes a kill. Otherwise they repeat the runs of seeds 0, 1, 2 and so on. They have
/// their own range, because choosing kills at random would change the runs of the pinned seeds.
pub(super) const KILL_SEEDS: Range<u64> = 10_000_000_000..16_000_000_000;

/// Seeds for runs with drifting clocks. Apart from the drift, they repeat the runs of seeds 0, 1, 2 and so on.
pub(super) const DRIFT_SEEDS: Range<u64> = 20_000_000_000..26_000_000_000;
/// Seeds for runs whose clients contact the replicas directly. Otherwise they repeat the runs of seeds 0, 1, 2 and so on.
pub(super) const DIRECT_SEEDS: Range<u64> = 30_000_000_000..31_000_000_000;
/// The factor that converts a random clock offset into a drift rate. Offsets are at most a second, and the factor makes the
/// drift large enough to show in a run of a few seconds.
const RATE_PER_OFFSET: i64 = -40_000;

/// A change to a run's randomly drawn commands. Each variant has its own range of seeds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Variation {
    None,
    /// Each crash becomes a kill, which lets the node's messages in flight still arrive.
    Kills,
    /// Each clock that is set also drifts.
    Drift,
    /// Clients contact the replicas directly, so each change of rules is adjusted to allow that.
    Direct,
}

/// A run together with its invariant checkers.
struct Harness {
    world: World,
    trace: Trace,
    observer: Observer,
    reached: Reached,
    one_rule: OneRule,
    log_order: LogOrder,
    /// The checker for the nodes' queues. Set only in runs with capacities.
    queues: Option<capacity::Queues>,
    /// The checker for acknowledged writes. It's `None` in the plainest runs: those without extra faults, and without the
    /// features that higher seed ranges add.
    acknowledged: Option<Acknowledgements>,
    commands: Vec<(SimTime, Command)>,
    /// The original network conditions, restored for the liveness phase.
    network: Option<Network>,
    /// Snapshots to restore disks from.
    earlier: Vec<(SimTime, World)>,
    /// Nodes that never restart, because they were replaced under the same name while down. Other replaced
    /// nodes restart and discover that they are no longer members.
    retired: BTreeSet<NodeId>,
    /// Restored nodes that can't catch up without an operator: single leaders, and replicas in
    /// leader-per-partition clusters without anti-entropy.
    restored_nodes: BTreeSet<NodeId>,
    told_to_follow: ToldToFollow,
    /// What clients do with each key. Set only in runs that mix features.
    mix: Option<mixed::Mix>,
    variation: Variation,
}

/// Runs a seed and returns the number of steps.
///
/// # Errors
/// Fails if an invariant is violated.
pub fn run(seed: u64) -> Result<u64, Box<Failure>> {
    run_with(seed, None)
}

/// Runs a seed like [`run`], but half of the seeds also get extra faults and acknowledgment checks.
///
/// # Errors
/// Fails if an invariant is violated.
pub fn run_further(seed: u64) -> Result<u64, Box<Failure>> {
    run_with(seed, Further::draw(seed))
}

/// Returns the fingerprint of a seed's run. A pure refactoring of the engine doesn't change it.
pub fn fingerprint_of(seed: u64, further: bool) -> u64 {
    fingerprint(trace_of(seed, further).events())
}

/// Runs a seed and returns its trace, up to the first violated invariant. With `further`, the run may also get extra
/// faults.
pub fn trace_of(seed: u64, further: bool) -> Trace {
    let further = if further { Further::draw(seed) } else { None };
    play(seed, further.as_ref()).1.trace
}

/// Plays a seed's run up to its last command, and returns it as a `History`.
pub fn history_of(seed: u64) -> History {
    let (scenario, harness, _) = play(seed, Further::draw(seed).as_ref());
    let mut history = History::new(scenario.setup());
    for (at, command) in harness.commands {
        history.act(at, command);
    }
    history
}

fn run_with(seed: u64, further: Option<Further>) -> Result<u64, Box<Failure>> {
    let (scenario, harness, outcome) = play(seed, further.as_ref());
    outcome.map(|()| harness.world.steps()).map_err(|violation| {
        let events = harness.trace.events();
        let mut failure = Failure::new(seed, violation, &scenario, &harness.commands, events);
        failure.is_further = further.is_some();
        Box::new(failure)
    })
}

fn play(seed: u64, further: Option<&Further>) -> (Scenario, Harness, CheckResult) {
    let (seed, variation) = match seed {
        _ if KILL_SEEDS.contains(&seed) => (seed - KILL_SEEDS.start, Variation::Kills),
        _ if DRIFT_SEEDS.contains(&seed) => (seed - DRIFT_SEEDS.start, Variation::Drift),
        _ if DIRECT_SEEDS.contains(&seed) => (seed - DIRECT_SEEDS.start, Variation::Direct),
        _ => (seed, Variation::None),
    };
    if conditions::SEEDS.contains(&seed) {
        return conditions::play(seed, variation);
    }
    if merging::SEEDS.contains(&seed) {
        return merging::play(seed, further, variation);
    }
    let mut dice = Dice::new(seed);
    let drawn = match variation {
        Variation::Direct => direct::draw(seed, &mut dice),
        _ => cluster::draw(seed, further, &mut dice),
    };
    play_drawn(seed, &drawn, further, variation, dice)
}

fn play_drawn(
    seed: u64,
    drawn: &cluster::Drawn,
    further: Option<&Further>,
    variation: Variation,
    mut dice: Dice,
) -> (Scenario, Harness, CheckResult) {
    let scenario = scenario::parse(&drawn.scenario).unwrap_or_else(|error| {
        panic!("seed {seed} generated an invalid scenario: {error}\n{}", drawn.scenario)
    });
    let mut harness = Harness::new(&scenario, variation);
    harness.mix = mixed::SEEDS.contains(&seed).then(|| mixed::Mix::draw(&mut dice));
    if further.is_none() && !data_centers::has_them(seed) && harness.mix.is_none() {
        harness.acknowledged = None;
    }
    let workload = Workload::draw(drawn, &mut dice);
    let checks_silence = dice.percent(25);
    let mut outcome = harness.run_safety_phase(&workload, further, &mut dice);
    if outcome.is_ok() && !drawn.is_lossy {
        outcome = harness.recover().and_then(|()| harness.check_deletes());
        if outcome.is_ok() && checks_silence {
            outcome = harness.check_silence();
        }
    }
    if outcome.is_ok() && drawn.reads_leader {
        outcome = harness.check_linearizable().and_then(|()| harness.check_shown());
    }
    if outcome.is_ok() {
        outcome = harness.check_staleness();
    }
    let outcome = outcome.and_then(|()| harness.check_mix(drawn));
    (scenario, harness, outcome)
}

impl Harness {
    fn new(scenario: &Scenario, variation: Variation) -> Self {
        let network = scenario.setup().network.as_ref();
        let duplicates = network.is_some_and(|network| network.duplicate.of > 0);
        Self {
            world: World::new(scenario.setup()),
            trace: Trace::new(),
            observer: Observer::default(),
            reached: Reached::new(duplicates, scenario.setup().policy.quorum.n),
            one_rule: OneRule::default(),
            log_order: LogOrder::default(),
            queues: scenario.setup().policy.capacity.map(|_| capacity::Queues::default()),
            acknowledged: Some(Acknowledgements::default()),
            commands: Vec::new(),
            network: network.cloned(),
            earlier: Vec::new(),
            retired: BTreeSet::new(),
            restored_nodes: BTreeSet::new(),
            told_to_follow: ToldToFollow::default(),
            mix: None,
            variation,
        }
    }

    /// Runs random operations and faults.
    fn run_safety_phase(
        &mut self,
        workload: &Workload,
        further: Option<&Further>,
        dice: &mut Dice,
    ) -> CheckResult {
        let acts = dice.between(5, 110);
        let pace = *dice.pick(&[2_000, 20_000, 80_000]);
        let mut at = SimTime::ZERO;
        for _ in 0..acts {
            let before = at;
            at += SimDuration::from_us(dice.below(pace));
            if further.is_some() && at > before && dice.percent(20) {
                let as_of = SimTime(at.as_us() - 1);
                self.run_to(as_of)?;
                self.earlier.push((as_of, self.world.clone()));
            }
            self.run_to(at)?;
            let mut commands = self.next_act(workload, further, dice);
            data_centers::adapt(&mut commands, &self.world, dice);
            commands.extend(self.queues.as_ref().and_then(|_| capacity::act(&self.world, dice)));
            if let Some(mix) = &self.mix {
                mix.adapt(&mut commands, workload, &self.world, dice);
            }
            for command in commands {
                self.act(at, command)?;
            }
        }
        self.observer.check_messages(&self.world)
    }

    fn next_act(
        &self,
        workload: &Workload,
        further: Option<&Further>,
        dice: &mut Dice,
    ) -> Vec<Command> {
        let Some(further) = further else {
            return acts::act(workload, &self.world, self.trace.events(), dice);
        };
        if let Some(commands) = further.act(workload, &self.world, &self.earlier, dice) {
            return commands;
        }
        let mut commands = acts::act(workload, &self.world, self.trace.events(), dice);
        for command in &mut commands {
            if let Command::Invoke(invocation) = command {
                further.vary(invocation, workload, &self.world, dice);
            }
        }
        commands
    }

    /// Applies a command after all events due by `at`. Never restarts a retired node.
    fn act(&mut self, at: SimTime, mut command: Command) -> CheckResult {
        match (self.variation, &mut command) {
            (Variation::Kills, Command::Crash(nodes)) => command = Command::Kill(nodes.clone()),
            (Variation::Direct, Command::Set(policy)) => policy.fit_to_clients(),
            (Variation::Drift, Command::Skew(of, offset_us)) => {
                self.act(at, Command::Drift(*of, offset_us.saturating_mul(RATE_PER_OFFSET)))?;
            }
            _ => {}
        }
        if let Command::Restart(nodes) = &mut command {
            nodes.retain(|node| !self.retired.contains(node));
        }
        if let Command::Replace(old, name) = &command {
            let is_down = self.world.hosts()[usize::from(old.0)].health == Health::Down;
            if is_down && self.world.names().node(*old) == name {
                self.retired.insert(*old);
            }
        }
        self.run_to(at)?;
        if let Command::Restore(disks) = &command {
            let mut nodes = disks.nodes();
            nodes.retain(|node| self.stays_behind(*node));
            self.restored_nodes.extend(nodes);
        }
        let at = at.max(self.world.now());
        self.commands.push((at, command.clone()));
        let (before, world) = (self.trace.events().len(), self.to_compare());
        self.world.apply(at, &Rc::new(command), &mut self.trace);
        self.check_kept_writes(world.as_ref(), before)?;
        self.observe(before)
    }

    /// Processes all events due by `time`.
    fn run_to(&mut self, time: SimTime) -> CheckResult {
        while self.world.next_event_at().is_some_and(|next| next <= time) {
            self.step()?;
        }
        Ok(())
    }

    fn step(&mut self) -> CheckResult {
        let (before, world) = (self.trace.events().len(), self.to_compare());
        self.world.step(&mut self.trace);
        self.check_kept_writes(world.as_ref(), before)?;
        self.observe(before)
    }

    /// Checks that the stale reads detected while the run plays are the same as those in the final verdict.
    fn check_staleness(&self) -> CheckResult {
        let compared = stale::compare(self.trace.events(), &self.world, |_| None);
        compared.map(|_| ()).map_err(|detail| Violation::new("stale", detail))
    }

    /// Checks the trace events from index `before` on.
    fn observe(&mut self, before: usize) -> CheckResult {
        self.observer.observe(&self.trace.events()[before..], &self.world)?;
        self.reached.observe(&self.trace.events()[before..], &self.world)?;
        self.one_rule.observe(&self.trace.events()[before..], &self.world)?;
        self.log_order.observe(&self.trace.events()[before..], &self.world)?;
        if let Some(acknowledged) = &mut self.acknowledged {
            acknowledged.observe(&self.trace.events()[before..], &self.world)?;
        }
        if let Some(queues) = &mut self.queues {
            queues.observe(&self.trace.events()[before..], &self.world)?;
        }
        self.check_hint_expiry(before)?;
        if self.world.steps().is_multiple_of(STEPS_BETWEEN_COUNTS) {
            self.observer.check_messages(&self.world)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::effort;

    #[test]
    fn a_failure_report_reproduces_the_run() {
        for seed in effort::thinned(0..64, 8) {
            let (scenario, harness, _) = play(seed, None);
            let (commands, events) = (&harness.commands, harness.trace.events());
            let violation = Violation::new("none", "placeholder");
            let failure = Failure::new(seed, violation, &scenario, commands, events);
            let saved = scenario::parse(&failure.scenario).expect("a saved run is well formed");
            let again = scenario::play(&saved).history;
            assert_eq!(again.fingerprint(), fingerprint_of(seed, false), "seed {seed}");
        }
    }
}
