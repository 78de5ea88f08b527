//! Runs with sets and counters. They have their own range of seeds, and these checks besides the general ones.
//!
//! After healing and repair, the replicas must agree. Unless a disk was lost, the verdicts must find no loss,
//! and the result must also follow from what the clients sent and were told, without a look at tags or columns.

use super::acts::{self, Workload};
use super::cluster::{self, Drawn, Family};
use super::dice::Dice;
use super::further::Further;
use super::{CheckResult, Violation};
use super::{Harness, Variation, data_centers};
use crate::check::{judge, merging};
use crate::checked::narrow;
use crate::dynamo::crdt::counter::CounterRule;
use crate::dynamo::crdt::{DataType, Update};
use crate::dynamo::ids::{Key, NodeId};
use crate::dynamo::message::Outcome;
use crate::dynamo::quorum::level::Level;
use crate::dynamo::value::Value;
use crate::dynamo::version::Record;
use crate::scenario::{self, Scenario};
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};
use serde_json::json;
use std::ops::Range;
use std::rc::Rc;

pub(super) const SEEDS: Range<u64> = 4_000_000_000..5_000_000_000;
/// The most rounds of anti-entropy that a key may take to converge.
const SWEEPS_MAX: u32 = 8;

fn draw(seed: u64, dice: &mut Dice) -> Drawn {
    let family = *dice.pick(&[
        Family::Clocks,
        Family::Clocks,
        Family::Timestamps,
        Family::LeaderPerPartition,
    ]);
    // A partition's next leader may miss writes that only a minority acknowledged.
    let (wipes, reads_leader) = (dice.percent(10), family == Family::LeaderPerPartition);
    let mut cluster = match family {
        Family::Clocks => cluster::cluster(true, false, dice),
        _ => cluster::timed_cluster(family, reads_leader, dice),
    };
    if let (Family::Clocks, Some(fields)) = (family, cluster.as_object_mut()) {
        fields.remove("placement");
        fields.insert("preset".into(), "riak".into());
    }
    cluster["client_retry"] = (*dice.pick(&["none", "silent"])).into();
    let mut scenario = json!({
        "version": 1,
        "title": format!("Swarm seed {seed}"),
        "seed": seed,
        "cluster": cluster,
        "network": cluster::network(false, dice),
        "clients": ["Alice", "Bob", "Carol"],
    });
    if family == Family::Timestamps && dice.percent(30) {
        data_centers::add_to(&mut scenario, dice);
    }
    Drawn { scenario: scenario.to_string(), is_lossy: false, wipes, restores: false, reads_leader }
}

pub(super) fn play(
    seed: u64,
    further: Option<&Further>,
    variation: Variation,
) -> (Scenario, Harness, CheckResult) {
    let mut dice = Dice::new(seed);
    let drawn = draw(seed, &mut dice);
    let scenario = scenario::parse(&drawn.scenario)
        .unwrap_or_else(|error| panic!("seed {seed} generated an invalid scenario: {error}"));
    let mut harness = Harness::new(&scenario, variation);
    let workload = Workload::draw(&drawn, &mut dice);
    let outcome = harness
        .run_updates(&workload, further, &mut dice)
        .and_then(|()| harness.repair_all())
        .and_then(|()| harness.check_increments())
        .and_then(|()| harness.check_updates());
    (scenario, harness, outcome)
}

/// Turns a write into an update of a set or a counter. Half of the adds pick from the same three items, so that they
/// conflict with removes.
pub(super) fn adapt(invocation: &mut Invocation, kind: DataType, world: &World, dice: &mut Dice) {
    if matches!(invocation.operation, ClientOp::Get { is_serial: false, .. }) {
        return;
    }
    invocation.needed.answers.take_if(|level| *level == Level::Any);
    let key = world.names().key_or_unused(&invocation.key).id;
    let held = world.clients()[usize::from(invocation.client.0)].held.get(&key);
    let set = held.and_then(|held| held.crdt.as_ref()?.set());
    let seen: Vec<_> = set.into_iter().flat_map(|set| set.items().cloned()).collect();
    let shared = Rc::from(*dice.pick(&["eggs", "jam", "milk"]));
    invocation.operation = ClientOp::Update(match dice.below(6) {
        _ if kind == DataType::Counter => {
            Update::Increment(*dice.pick(&[1, 1, 1, -1, 7, -100, 1_000]))
        }
        0 | 1 => Update::Add(shared),
        2 | 3 => Update::Add(format!("i{}", world.next_op().0).into()),
        4 if !seen.is_empty() => Update::Remove(Rc::clone(dice.pick(&seen))),
        _ => Update::Remove(shared),
    });
}

impl Harness {
    fn run_updates(
        &mut self,
        workload: &Workload,
        further: Option<&Further>,
        dice: &mut Dice,
    ) -> CheckResult {
        let (pace, mut at) = (*dice.pick(&[2_000, 20_000, 80_000]), SimTime::ZERO);
        for _ in 0..dice.between(5, 110) {
            let before = at;
            at += SimDuration::from_us(dice.below(pace));
            if further.is_some() && at > before && dice.percent(20) {
                let as_of = SimTime(at.as_us() - 1);
                self.run_to(as_of)?;
                self.earlier.push((as_of, self.world.clone()));
            }
            self.run_to(at)?;
            let extra = further.and_then(|it| it.act(workload, &self.world, &self.earlier, dice));
            let mut commands = extra
                .unwrap_or_else(|| acts::act(workload, &self.world, self.trace.events(), dice));
            data_centers::adapt(&mut commands, &self.world, dice);
            for mut command in commands {
                if let Command::Invoke(invocation) = &mut command {
                    let is_set = self.world.cluster().policy.offers_type(DataType::Set)
                        && &*invocation.key != "wish";
                    adapt(
                        invocation,
                        if is_set { DataType::Set } else { DataType::Counter },
                        &self.world,
                        dice,
                    );
                }
                self.act(at, command)?;
            }
        }
        Ok(())
    }

    /// Heals every fault, and runs anti-entropy until each key's replicas agree.
    pub(super) fn repair_all(&mut self) -> CheckResult {
        self.heal()?;
        self.rest()?;
        self.heal()?;
        self.settle()?;
        self.rest()?;
        for key in self.keys() {
            let cluster = self.world.cluster();
            let replicas: Vec<NodeId> = cluster.view.ring.primaries(key, cluster.policy.quorum.n);
            for sweep in 0.. {
                if self.agree(key, &replicas) && judge::has_converged(&self.world, key) {
                    break;
                }
                if sweep == SWEEPS_MAX {
                    let detail = format!("the replicas of {} differ after repair", key.id);
                    return Err(Violation::new("converges", detail));
                }
                for peer in replicas.iter().skip(1) {
                    self.act(self.world.now(), Command::AntiEntropy(replicas[0], *peer))?;
                    self.rest()?;
                }
            }
        }
        Ok(())
    }

    /// Returns the keys that hold a set or a counter.
    fn keys(&self) -> Vec<Key> {
        let ledger = Ledger::of(self.trace.events());
        self.world
            .names()
            .keys()
            .map(|(_, key)| key)
            .filter(|key| ledger.is_merging(key.id))
            .collect()
    }

    pub(super) fn has_lost_a_disk(&self) -> bool {
        let mut n = self.reached.first_n();
        self.commands.iter().any(|(_, command)| match command {
            Command::Wipe(..) | Command::Restore(_) | Command::Replace(..) => true,
            // Lowering N abandons the copies on the last replicas.
            Command::Set(policy) => std::mem::replace(&mut n, policy.quorum.n) > policy.quorum.n,
            _ => false,
        })
    }

    /// Checks that Cassandra applies an increment at most once per attempt by the client. Also checks that a leader's reply
    /// has the total as it was right after that increment.
    pub(super) fn check_increments(&self) -> CheckResult {
        let ledger = Ledger::of(self.trace.events());
        for op in ledger.iter().filter(|op| op.update().is_some()) {
            let is_told = |made: &Record| {
                op.record.as_ref().is_some_and(|told| told.values().eq(made.values()))
            };
            let (holds, property) = match self.world.cluster().policy.counter_rule() {
                Some(CounterRule::HigherVersion) => {
                    (op.runs(u32::MAX).count() <= op.asked.len(), "counted once")
                }
                Some(CounterRule::Leader) if op.is_acknowledged() => {
                    (op.runs(u32::MAX).any(|run| is_told(&run.applied.after)), "own total")
                }
                _ => continue,
            };
            if !holds {
                return Err(Violation::new(property, format!("the increment {}", op.op)));
            }
        }
        Ok(())
    }

    pub(super) fn check_updates(&self) -> CheckResult {
        self.check_staleness()?;
        if self.has_lost_a_disk() {
            return Ok(());
        }
        let (ledger, cluster) = (Ledger::of(self.trace.events()), self.world.cluster());
        for key in self.keys() {
            let faults = merging::faults(&ledger, &self.world, self.world.now(), key.id);
            if let Some((op, fault)) = faults.iter().find(|(_, fault)| fault.is_loss()) {
                return Err(Violation::new("updates stay", format!("{op}: {fault:?}")));
            }
            let first = cluster.view.ring.primaries(key, cluster.policy.quorum.n)[0];
            let value = self.copy(key, first).map(|copy| copy.siblings[0].value.clone());
            let ops: Vec<&OpRecord> = ledger.iter().filter(|op| op.key == key.id).collect();
            let checked = match (ledger.data_type(key.id, u32::MAX), value) {
                (DataType::Set, Some(Value::Cart(items))) => check_items(&ops, &items),
                (DataType::Set, _) => check_items(&ops, &[]),
                (_, Some(Value::Text(total))) => check_total(&ops, total.parse().unwrap_or(0)),
                _ => check_total(&ops, 0),
            };
            checked.map_err(|detail| Violation::new("updates count", detail))?;
        }
        Ok(())
    }
}

fn check_total(ops: &[&OpRecord], total: i64) -> Result<(), String> {
    let (mut least, mut most) = (0, 0);
    for op in ops.iter().filter(|op| op.outcome != Some(Outcome::Unavailable)) {
        let (by, sure) = (op.update().map_or(0, Update::amount), i64::from(op.is_acknowledged()));
        let further = narrow::<i64>(op.attempts(u32::MAX)) - sure;
        least += by * sure + by.min(0) * further;
        most += by * sure + by.max(0) * further;
    }
    let is_within = (least..=most).contains(&total);
    is_within.then_some(()).ok_or_else(|| format!("{total} is not in {least}..={most}"))
}

/// Returns true if the client that sent `remove` had seen `item` in a reply. The reply must have arrived between the starts
/// of `add` and `remove`.
fn was_told(ops: &[&OpRecord], remove: &OpRecord, add: &OpRecord, item: &Rc<str>) -> bool {
    let meanwhile = add.invoked_event..remove.invoked_event;
    let replies = ops.iter().filter(|op| {
        op.client == remove.client && op.completed_event.is_some_and(|it| meanwhile.contains(&it))
    });
    let mut values = replies.filter_map(|op| op.record.as_ref()).flat_map(|it| &it.siblings);
    values.any(|version| matches!(&version.value, Value::Cart(items) if items.contains(item)))
}

fn check_items(ops: &[&OpRecord], items: &[Rc<str>]) -> Result<(), String> {
    let with = |update: Update| ops.iter().filter(move |op| op.update() == Some(&update));
    for item in items {
        if with(Update::Add(Rc::clone(item))).all(|add| add.outcome == Some(Outcome::Unavailable)) {
            return Err(format!("nobody added {item}"));
        }
    }
    for add in ops.iter().filter(|op| op.is_acknowledged()) {
        let Some(Update::Add(item)) = add.update() else { continue };
        let mut removes = with(Update::Remove(Rc::clone(item)));
        // Without a context, a remove drops whatever its coordinator has.
        let may_see = |it: &&OpRecord| it.context.is_empty() || was_told(ops, it, add, item);
        if !items.contains(item) && !removes.clone().any(may_see) {
            return Err(format!("{item} is gone, but no remove had seen {}", add.op));
        }
        // Only an item of one add is removed on sight, so its remove's context shows the item.
        let is_single = item.starts_with('i') && add.attempts(u32::MAX) == 1;
        if is_single && items.contains(item) && removes.any(|it| it.is_acknowledged()) {
            return Err(format!("{item} is back"));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::planted::Fault;
    use crate::lab::swarm::history_of;
    use std::collections::BTreeSet;

    #[test]
    fn a_message_that_vanishes_fails_a_run_with_sets() {
        let is_caught = |seed| {
            let (_, harness, outcome) =
                Fault::HidesLostMessages.during(|| play(seed, None, Variation::None));
            let has_set = Ledger::of(harness.trace.events())
                .iter()
                .any(|op| op.update().and_then(Update::item).is_some());
            has_set
                && outcome.is_err_and(|it| it.property == "messages")
                && play(seed, None, Variation::None).2.is_ok()
        };
        assert!(SEEDS.take(30).any(is_caught));
    }

    #[test]
    #[ignore = "slow: `cargo xtask test --native` runs it"]
    fn the_seeds_meet_every_fault_and_save_without_loss() {
        let mut met = BTreeSet::<&str>::new();
        for seed in SEEDS.take(150) {
            let (drawn, harness, _) = play(seed, Further::draw(seed).as_ref(), Variation::None);
            let (ledger, world) = (Ledger::of(harness.trace.events()), &harness.world);
            let faults = |key: Key| merging::faults(&ledger, world, world.now(), key.id);
            met.extend(harness.keys().into_iter().flat_map(faults).map(|it| <&str>::from(it.1)));
            let history = history_of(seed);
            let saved = scenario::parse(&scenario::save(&drawn, &history));
            let again = scenario::play(&saved.expect("a valid file")).history;
            assert_eq!(again.commands().len(), history.commands().len(), "seed {seed}");
        }
        for fault in ["missing-add", "out-of-bounds", "counted-again"] {
            assert!(met.contains(fault), "{fault} is not in {met:?}");
        }
    }
}
