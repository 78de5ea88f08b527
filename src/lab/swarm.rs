//! Swarm tests: a seed draws a cluster, a network, faults and a workload, and a run of them must
//! keep every promise. After TigerBeetle's simulator a run has two phases. In the first, anything
//! may break, and safety must hold: nothing stored is lost, nothing acknowledged is missed by an
//! overlapping quorum, no clock goes back, no message gets lost track of. In the second, all is
//! mended, and the cluster must come to rest, bring every hint home and agree, in bounded time.
//!
//! A seed that fails is a run that can be repeated, opened in the page, and kept as a scenario.

mod acknowledged;
mod acts;
mod cluster;
mod deletes;
mod dice;
mod failure;
mod further;
mod hints;
mod kept_writes;
mod leaders;
mod liveness;
mod observer;
mod one_rule;
mod past;
mod reached;
mod restores;
pub mod stale;
mod trees;

pub use failure::Failure;
pub use observer::{Kept, Observer, Violation};

use crate::dynamo::ids::NodeId;
use crate::scenario::{self, Scenario};
use crate::sim::command::Command;
use crate::sim::setup::Network;
use crate::sim::trace::{Trace, fingerprint};
use crate::sim::world::{Health, World};
use crate::time::{SimDuration, SimTime};
use acknowledged::Acknowledgements;
use acts::Mood;
use dice::Dice;
use further::Further;
use kept_writes::ToldToFollow;
use one_rule::OneRule;
use reached::Reached;
use std::collections::BTreeSet;
use std::rc::Rc;

/// How often the messages of a run are counted.
const STEPS_BETWEEN_COUNTS: u64 = 16;

/// A run while it is watched.
struct Universe {
    world: World,
    trace: Trace,
    observer: Observer,
    reached: Reached,
    one_rule: OneRule,
    /// What acknowledgements mean, where that is looked at.
    acknowledged: Option<Acknowledgements>,
    commands: Vec<(SimTime, Command)>,
    /// How messages travel once all is mended.
    network: Option<Network>,
    /// The world at some earlier times, for disks that are set back.
    earlier: Vec<(SimTime, World)>,
    /// Nodes that are gone for good: those that were down when they were replaced under their own name.
    /// Others come back, and find that they are no members any more.
    buried: BTreeSet<NodeId>,
    /// Nodes with a disk of an earlier time that nothing but an operator brings up to date: leaders of
    /// all keys, and replicas where each key has a leader and nobody compares copies.
    set_back: BTreeSet<NodeId>,
    /// Who may give up writes, where one node leads all keys.
    told_to_follow: ToldToFollow,
}

/// Runs a seed and returns how many steps it took.
///
/// # Errors
/// A promise was broken.
pub fn run(seed: u64) -> Result<u64, Box<Failure>> {
    run_with(seed, None)
}

/// Runs a seed with further trouble, in half of the universes, and holds it to what an acknowledgement
/// means.
///
/// # Errors
/// A promise was broken.
pub fn run_further(seed: u64) -> Result<u64, Box<Failure>> {
    run_with(seed, Further::draw(seed))
}

/// What a seed's run did, in one number: a change of the engine that changes no run leaves it.
pub fn fingerprint_of(seed: u64, further: bool) -> u64 {
    fingerprint(trace_of(seed, further).events())
}

/// Runs a seed and returns its trace, up to the first broken promise.
pub fn trace_of(seed: u64, further: bool) -> Trace {
    let further = if further { Further::draw(seed) } else { None };
    play(seed, further.as_ref()).1.trace
}

fn run_with(seed: u64, further: Option<Further>) -> Result<u64, Box<Failure>> {
    let (scenario, universe, outcome) = play(seed, further.as_ref());
    outcome.map(|()| universe.world.steps()).map_err(|violation| {
        let events = universe.trace.events();
        let mut failure = Failure::new(seed, violation, &scenario, &universe.commands, events);
        failure.is_further = further.is_some();
        Box::new(failure)
    })
}

fn play(seed: u64, further: Option<&Further>) -> (Scenario, Universe, Kept) {
    let mut dice = Dice::new(seed);
    let drawn = cluster::draw(seed, further, &mut dice);
    let scenario = scenario::parse(&drawn.scenario).unwrap_or_else(|error| {
        panic!("seed {seed} draws a bad scenario: {error}\n{}", drawn.scenario)
    });
    let mut universe = Universe::new(&scenario);
    universe.acknowledged = further.map(|_| Acknowledgements::default());
    let mood = Mood::draw(&drawn, &mut dice);
    let checks_silence = dice.percent(25);
    let mut outcome = universe.be_troubled(&mood, further, &mut dice);
    if outcome.is_ok() && !drawn.loses_for_ever {
        outcome = universe.recover().and_then(|()| universe.check_deletes());
        if outcome.is_ok() && checks_silence {
            outcome = universe.check_silence();
        }
    }
    if outcome.is_ok() && drawn.reads_leader {
        outcome = universe.check_linearizable().and_then(|()| universe.check_shown());
    }
    if outcome.is_ok() {
        outcome = universe.check_staleness();
    }
    (scenario, universe, outcome)
}

impl Universe {
    fn new(scenario: &Scenario) -> Self {
        let network = scenario.setup().network.as_ref();
        let duplicates = network.is_some_and(|network| network.duplicate.of > 0);
        Self {
            world: World::new(scenario.setup()),
            trace: Trace::new(),
            observer: Observer::default(),
            reached: Reached::new(duplicates, scenario.setup().policy.quorum.n),
            one_rule: OneRule::default(),
            acknowledged: None,
            commands: Vec::new(),
            network: network.cloned(),
            earlier: Vec::new(),
            buried: BTreeSet::new(),
            set_back: BTreeSet::new(),
            told_to_follow: ToldToFollow::default(),
        }
    }

    /// The first phase: anything may happen.
    fn be_troubled(&mut self, mood: &Mood, further: Option<&Further>, dice: &mut Dice) -> Kept {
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
            for command in self.next_act(mood, further, dice) {
                self.act(at, command)?;
            }
        }
        self.observer.check_messages(&self.world)
    }

    fn next_act(&self, mood: &Mood, further: Option<&Further>, dice: &mut Dice) -> Vec<Command> {
        let Some(further) = further else {
            return acts::act(mood, &self.world, self.trace.events(), dice);
        };
        if let Some(commands) = further.act(mood, &self.world, &self.earlier, dice) {
            return commands;
        }
        let mut commands = acts::act(mood, &self.world, self.trace.events(), dice);
        for command in &mut commands {
            if let Command::Invoke(invocation) = command {
                further.vary(invocation, mood, &self.world, dice);
            }
        }
        commands
    }

    /// Does something, after what is due before it. Who is gone for good is not switched on again.
    fn act(&mut self, at: SimTime, mut command: Command) -> Kept {
        if let Command::Restart(nodes) = &mut command {
            nodes.retain(|node| !self.buried.contains(node));
        }
        if let Command::Replace(old, name) = &command {
            let is_down = self.world.hosts()[usize::from(old.0)].health == Health::Down;
            if is_down && self.world.names().node(*old) == name {
                self.buried.insert(*old);
            }
        }
        self.run_to(at)?;
        if let Command::Restore(disks) = &command {
            let mut nodes = disks.nodes();
            nodes.retain(|node| self.stays_behind(*node));
            self.set_back.extend(nodes);
        }
        let at = at.max(self.world.now());
        self.commands.push((at, command.clone()));
        let (before, world) = (self.trace.events().len(), self.to_compare());
        self.world.apply(at, &Rc::new(command), &mut self.trace);
        self.check_kept_writes(world.as_ref(), before)?;
        self.observe(before)
    }

    /// Lets happen what is due up to a time.
    fn run_to(&mut self, time: SimTime) -> Kept {
        while self.world.next_event_at().is_some_and(|next| next <= time) {
            self.step()?;
        }
        Ok(())
    }

    fn step(&mut self) -> Kept {
        let (before, world) = (self.trace.events().len(), self.to_compare());
        self.world.step(&mut self.trace);
        self.check_kept_writes(world.as_ref(), before)?;
        self.observe(before)
    }

    /// Reads are stale as they end if and only if the verdict says so when all is over.
    fn check_staleness(&self) -> Kept {
        let compared = stale::compare(self.trace.events(), &self.world, |_| None);
        compared.map(|_| ()).map_err(|detail| Violation::new("stale", detail))
    }

    /// Checks what happened after so many events.
    fn observe(&mut self, before: usize) -> Kept {
        self.observer.observe(&self.trace.events()[before..], &self.world)?;
        self.reached.observe(&self.trace.events()[before..], &self.world)?;
        self.one_rule.observe(&self.trace.events()[before..], &self.world)?;
        if let Some(acknowledged) = &mut self.acknowledged {
            acknowledged.observe(&self.trace.events()[before..], &self.world)?;
        }
        self.check_ends(before)?;
        if self.world.steps().is_multiple_of(STEPS_BETWEEN_COUNTS) {
            self.observer.check_messages(&self.world)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_failure_prints_is_the_run_that_failed() {
        for seed in 0..64 {
            let (scenario, universe, _) = play(seed, None);
            let (commands, events) = (&universe.commands, universe.trace.events());
            let violation = Violation::new("none", "as if");
            let failure = Failure::new(seed, violation, &scenario, commands, events);
            let saved = scenario::parse(&failure.scenario).expect("a saved run is well formed");
            let again = scenario::play(&saved).history;
            assert_eq!(again.fingerprint(), fingerprint_of(seed, false), "seed {seed}");
        }
    }
}
