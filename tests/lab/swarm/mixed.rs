//! Runs that combine features: capacities, conditions, sets, counters, data centers and membership changes, where the
//! preset supports them. They keep every invariant of the plain runs. Each key has one use, and also gets the final
//! checks of that use.

use super::acts::{KEYS, Workload};
use super::cluster::Drawn;
use super::dice::Dice;
use super::{CheckResult, Harness, conditions, merging};
use crate::checked::narrow;
use crate::dynamo::crdt::DataType;
use crate::dynamo::policy::{Policy, SerialConsistency, Topology};
use crate::dynamo::quorum::level::{Level, Needed};
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::world::World;
use std::ops::Range;

pub(super) const SEEDS: Range<u64> = 5_000_000_000..6_000_000_000;

/// What clients do with a key. A cluster that lacks the feature gets plain requests.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Use {
    /// Only conditional puts and strongly consistent reads.
    Conditions,
    /// Conditional puts and strongly consistent reads, mixed with plain puts, gets and deletes.
    SomeConditions,
    Updates(DataType),
}

pub(super) struct Mix {
    uses: [Use; KEYS.len()],
    /// Whether the run may change settings midway: a single leader's W, or which nodes vote in Paxos.
    changes_settings: bool,
}

impl Mix {
    pub fn draw(dice: &mut Dice) -> Self {
        let (set, counter) = (Use::Updates(DataType::Set), Use::Updates(DataType::Counter));
        let mut uses = [Use::Conditions, counter, set, Use::SomeConditions];
        // A run may use only the first few keys.
        uses.rotate_left(dice.place(KEYS.len()));
        Self { uses, changes_settings: dice.percent(40) }
    }

    fn use_of(&self, key: &str) -> Option<Use> {
        KEYS.iter().position(|name| *name == key).map(|at| self.uses[at])
    }

    /// Turns plain requests into updates or conditional writes, depending on each key's `Use`. Sometimes it also changes a
    /// setting.
    pub fn adapt(
        &self,
        commands: &mut Vec<Command>,
        workload: &Workload,
        world: &World,
        dice: &mut Dice,
    ) {
        let policy = &world.cluster().policy;
        // An old copy comes back by a wipe and a seed, and only plain values have seeds.
        if let Some(Command::Seed(seed)) = commands.last()
            && matches!(self.use_of(&seed.key), Some(Use::Updates(kind)) if policy.offers_type(kind))
        {
            commands.clear();
        }
        for command in commands.iter_mut() {
            let Command::Invoke(request) = command else { continue };
            match self.use_of(&request.key) {
                Some(Use::Updates(kind)) if policy.offers_type(kind) => {
                    merging::adapt(request, kind, world, dice)
                }
                Some(Use::Conditions) => add_condition(request, world, dice),
                Some(Use::SomeConditions) if dice.percent(50) => {
                    add_condition(request, world, dice)
                }
                _ => {}
            }
        }
        if self.changes_settings && dice.percent(8) {
            commands.extend(change_setting(policy.clone(), workload, dice));
        }
    }
}

fn add_condition(request: &mut Invocation, world: &World, dice: &mut Dice) {
    if !world.cluster().policy.checks_conditions() {
        return;
    }
    if request.operation.is_read() {
        (request.operation, request.needed) = conditions::strong_read(world);
        return;
    }
    if matches!(request.operation, ClientOp::Merge(_)) {
        request.needed = Needed::default();
    }
    request.operation = conditions::put_if(world, &request.key, world.next_op().0.into(), dice);
}

fn change_setting(mut policy: Policy, workload: &Workload, dice: &mut Dice) -> Option<Command> {
    if policy.quorum.centers.has_any() {
        policy.serial_consistency =
            *dice.pick(&[SerialConsistency::Serial, SerialConsistency::LocalSerial]);
    } else if policy.topology == Topology::SingleLeader && !workload.reads_leader {
        policy.quorum.w = Level::Count(narrow(dice.between(1, policy.quorum.n.into())));
    } else {
        return None;
    }
    Some(Command::Set(Box::new(policy)))
}

impl Harness {
    /// Runs the final checks that each key's `Use` calls for.
    pub(super) fn check_mix(&mut self, drawn: &Drawn) -> CheckResult {
        let Some(mix) = &self.mix else { return Ok(()) };
        let decided = KEYS.into_iter().find(|key| mix.use_of(key) == Some(Use::Conditions));
        self.check_increments()?;
        if drawn.is_lossy {
            return Ok(());
        }
        if let Some(key) = decided.filter(|_| self.has_kept_its_voters()) {
            self.check_decisions(key)?;
        }
        // A partition's next leader may miss updates that only a minority acknowledged.
        let policy = &self.world.cluster().policy;
        if policy.counter_rule().is_some() && (!policy.has_leaders() || drawn.reads_leader) {
            self.repair_all()?;
            self.check_updates()?;
        }
        Ok(())
    }

    /// Returns true if the cluster runs Paxos, its voters never changed, and no disk was lost. Real Paxos is also safe only
    /// under those conditions.
    fn has_kept_its_voters(&self) -> bool {
        let changes_voters = |command: &Command| match command {
            Command::Join(_) | Command::Leave(_) => true,
            Command::Set(policy) => {
                policy.serial_consistency == SerialConsistency::LocalSerial
                    || policy.quorum.n != self.reached.first_n()
            }
            _ => false,
        };
        self.world.cluster().policy.runs_paxos()
            && !self.has_lost_a_disk()
            && !self.commands.iter().any(|(_, command)| changes_voters(command))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::note::Note;
    use crate::lab::swarm::{Further, play};
    use crate::sim::trace::TraceKind;
    use std::collections::BTreeSet;

    /// Lists the features that actually occur in the random run for `seed`.
    fn features(seed: u64) -> BTreeSet<&'static str> {
        let (_, harness, _) = play(seed, Further::draw(seed).as_ref());
        let used = harness.trace.events().iter().filter_map(|event| match &event.kind {
            TraceKind::Job(..) => Some("capacity"),
            TraceKind::Invoked(request, _) if request.condition().is_some() => Some("condition"),
            TraceKind::Invoked(request, _) => Some(request.update()?.data_type().into()),
            TraceKind::Noted(_, Note::Relays { .. }) => Some("regions"),
            TraceKind::Commanded(command) => {
                matches!(**command, Command::Join(_)).then_some("join")
            }
            _ => None,
        });
        used.collect()
    }

    #[test]
    #[ignore = "slow: `cargo xtask test --native` runs it"]
    fn one_run_can_have_all_the_features_of_its_preset() {
        let cassandra = ["capacity", "condition", "counter", "regions", "join"];
        for all in [&cassandra[..], &["capacity", "set", "counter", "join"]] {
            let has_all = |used: BTreeSet<&str>| all.iter().all(|feature| used.contains(feature));
            assert!(SEEDS.take(150).map(features).any(has_all), "{all:?}");
        }
    }
}
