//! Seeds in which clients fight over one key, with conditional puts and strongly consistent reads.
//!
//! Every history must be linearizable. Wipes, restores and changes of members are left out, because they
//! break the real systems too.

#[cfg(test)]
mod tests;

use super::dice::Dice;
use super::{CheckResult, Harness, Variation, Violation};
use crate::check::{Judgement, judge};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::dynamo::intent::Condition;
use crate::dynamo::quorum::level::{Level, Needed};
use crate::dynamo::value::Value;
use crate::scenario::{self, Scenario};
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::ledger::Ledger;
use crate::sim::world::{Health, World};
use crate::time::{SimDuration, SimTime};
use serde_json::json;
use std::ops::Range;
use std::rc::Rc;

pub(super) const SEEDS: Range<u64> = 3_000_000_000..4_000_000_000;
const FLAP: SimDuration = SimDuration::from_ms(15);
const KEY: &str = "seat";
const CLIENTS: [&str; 3] = ["Alice", "Bob", "Carol"];

pub(super) fn play(seed: u64, variation: Variation) -> (Scenario, Harness, CheckResult) {
    let mut dice = Dice::new(seed);
    let scenario = scenario::parse(&draw(seed, &mut dice)).expect("a valid scenario");
    let mut harness = Harness::new(&scenario, variation);
    let outcome = harness.run_contention(&mut dice).and_then(|()| harness.check_decisions(KEY));
    (scenario, harness, outcome)
}

/// Returns a conditional put of a new value. The put expects the value that a random client last saw. Picking among all
/// clients, not just the writer, makes more conditions hold.
pub(super) fn put_if(world: &World, key: &str, number: u64, dice: &mut Dice) -> ClientOp {
    let held = dice.pick(world.clients()).held.get(&world.names().key_or_unused(key).id);
    let condition = Condition::of(held.map(Rc::as_ref));
    ClientOp::put_if(Value::Text(format!("v{number}").into()), condition)
}

pub(super) fn strong_read(world: &World) -> (ClientOp, Needed) {
    match world.cluster().policy.runs_paxos() {
        true => (ClientOp::SERIAL_GET, Needed::default()),
        false => (ClientOp::GET, Needed::answers(Level::Leader)),
    }
}

fn bounce(node: NodeId) -> Vec<Command> {
    vec![Command::Crash(vec![node]), Command::Restart(vec![node])]
}

fn draw(seed: u64, dice: &mut Dice) -> String {
    let (nodes, n) = *dice.pick(&[(3, 3), (3, 3), (4, 3), (4, 4), (5, 5)]);
    let has_paxos = dice.percent(65);
    let mut cluster = json!({
        "preset": if has_paxos { "cassandra" } else { "dynamodb" },
        "nodes": &["A", "B", "C", "D", "E"][..nodes],
        "request_timeout": *dice.pick(&["300ms", "1s"]),
    });
    if has_paxos {
        cluster["quorum"] = json!({"n": n, "r": 1, "w": dice.between(1, n)});
    }
    if dice.percent(25) {
        cluster["client_retry"] = "silent".into();
    }
    let network = json!({
        "latency": {"uniform": ["1ms", *dice.pick(&["5ms", "40ms", "40ms"])]},
        "loss": *dice.pick(&["0/100", "3/100", "15/100"]),
        "duplicate": *dice.pick(&["0/100", "10/100"]),
    });
    json!({"version": 1, "seed": seed, "cluster": cluster, "network": network, "clients": CLIENTS, "script": []})
        .to_string()
}

impl Harness {
    fn run_contention(&mut self, dice: &mut Dice) -> CheckResult {
        let (pace_ms, faults) = (*dice.pick(&[20, 60, 200, 600]), *dice.pick(&[10, 30, 60]));
        // A forgotten promise only matters if its node is back before the next phase.
        let flapping = dice.percent(25).then(|| self.any_node(dice));
        let faults = if flapping.is_some() { 0 } else { faults };
        let mut at = SimTime::ZERO;
        for number in 0..dice.between(6, 40) {
            let next = at + SimDuration::from_us(dice.below(pace_ms * 1_000));
            while let Some(node) = flapping.filter(|_| at + FLAP < next) {
                at += FLAP;
                bounce(node).into_iter().try_for_each(|command| self.act(at, command))?;
            }
            at = next;
            self.run_to(at)?;
            let commands = match dice.percent(faults) {
                true => self.fault(dice),
                false => vec![self.request(number, dice)],
            };
            commands.into_iter().try_for_each(|command| self.act(at, command))?;
        }
        self.run_to(at + SimDuration::from_s(30))?;
        self.observer.check_messages(&self.world)
    }

    fn any_node(&self, dice: &mut Dice) -> NodeId {
        dice.pick(self.world.hosts()).node.id()
    }

    fn request(&self, number: u64, dice: &mut Dice) -> Command {
        let client = dice.pick(self.world.clients());
        let put = put_if(&self.world, KEY, number, dice);
        let (operation, needed) =
            if dice.percent(65) { (put, Needed::default()) } else { strong_read(&self.world) };
        let via = dice.percent(80).then(|| self.any_node(dice));
        Command::Invoke(Invocation {
            client: client.id,
            key: KEY.into(),
            via,
            fails_over: false,
            operation,
            needed,
        })
    }

    fn fault(&self, dice: &mut Dice) -> Vec<Command> {
        let node = self.any_node(dice);
        let hosts = self.world.hosts().iter();
        if self.world.hosts()[usize::from(node.0)].health == Health::Down {
            return vec![Command::Restart(vec![node])];
        }
        let offset_us = *dice.pick(&[-5_000_000, -30_000, 30_000, 5_000_000]);
        match dice.below(12) {
            0..=5 => bounce(node),
            6 => vec![Command::Crash(vec![node])],
            7 => {
                let all = hosts.map(|host| Endpoint::Node(host.node.id()));
                let (near, far): (Vec<_>, Vec<_>) =
                    all.partition(|it| *it == node.into() || dice.percent(20));
                vec![Command::Cut(near.clone(), far.clone()), Command::Cut(far, near)]
            }
            8 | 9 => vec![Command::Heal],
            10 => vec![Command::Skew(node.into(), offset_us)],
            _ => vec![Command::Skew(Endpoint::Client(ClientId(0)), offset_us)],
        }
    }

    pub(super) fn check_decisions(&self, key: &str) -> CheckResult {
        let Some(key) = self.world.names().find_key(key) else { return Ok(()) };
        let ledger = Ledger::of(self.trace.events());
        for request in ledger.iter().filter(|request| request.key == key.id) {
            if request.outcome.is_none() {
                return Err(Violation::new("answered", format!("{} never ended", request.op)));
            }
            // A deposed leader may have stored the put, but the next term replaces that before anyone reads it.
            let others = ledger.iter().filter(|other| other.op != request.op);
            let mut read = others.flat_map(|other| &other.record).flat_map(|copy| copy.values());
            let took_effect = match self.world.cluster().policy.has_leaders() {
                true => read.any(|value| Some(value) == request.value.as_ref()),
                false => !request.stores.is_empty(),
            };
            if request.has_failed_condition() && !request.is_repeated && took_effect {
                return Err(Violation::new("refused", format!("{} took effect", request.op)));
            }
        }
        let verdict = judge::judge(&ledger, &self.world, self.world.now(), key, None);
        match verdict.map(|verdict| verdict.linearizability.judgement) {
            Some(Judgement::Holds) => Ok(()),
            other => Err(Violation::new("linearizable", format!("the verdict is {other:?}"))),
        }
    }
}
