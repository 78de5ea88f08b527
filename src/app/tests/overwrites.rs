//! An overwrite of a plain value is a lost update only in a race. The judge here sees only calls and replies.

use crate::app::{FileMsg, Model, TimeMsg, update};
use crate::check::why::Question;
use crate::dynamo::ids::OpId;
use crate::effort;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::text::log;
use rand_core::{RngCore, SeedableRng};
use rand_pcg::Pcg32;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const SYSTEMS: [&str; 3] = ["cassandra", "dynamodb", "mysql"];
const CLIENTS: [&str; 3] = ["Mia", "Noor", "Omar"];

/// What a client knows of one request.
#[derive(Debug)]
struct Call {
    client: u16,
    is_put: bool,
    /// The value that the request put or got.
    value: Option<String>,
    began: u32,
    ended: u32,
}

impl Call {
    fn of(request: &OpRecord) -> Self {
        assert!(request.is_acknowledged());
        let read = request.record.iter().flat_map(|it| it.values()).next();
        Self {
            client: request.client.0,
            is_put: request.value.is_some(),
            value: request.value.as_ref().or(read).map(log::value),
            began: request.invoked_event,
            ended: request.completed_event.unwrap(),
        }
    }
}

fn put(client: &str, value: usize) -> Value {
    json!({"put": {"client": client, "key": "x", "value": format!("v{value}")}})
}

fn get(client: &str) -> Value {
    json!({"get": {"client": client, "key": "x"}})
}

/// Plays `rounds` on `system`. The requests of a round are sent at the same time, and a get follows each round to show
/// which of two puts came last.
fn played(system: &str, seed: u64, rounds: &[Vec<Value>]) -> Model {
    let pause = || json!({"advance": "2s"});
    let script =
        rounds.iter().flat_map(|it| it.iter().cloned().chain([pause(), get("Zoe"), pause()]));
    let file = json!({
        "version": 1,
        "seed": seed,
        "cluster": {"preset": system, "nodes": 3},
        "clients": ["Mia", "Noor", "Omar", "Zoe"],
        "script": Vec::from_iter(script),
    });
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(file.to_string()));
    update(&mut model, TimeMsg::JumpToEnd);
    model
}

/// Returns the request numbers of the puts that the Steps list shows as lost. Panics if the list shows any other verdict.
fn shown_as_lost(model: &Model) -> BTreeSet<usize> {
    let rows = model.run().outline().step_list().rows;
    let lost = rows.iter().filter_map(|it| it.verdict.as_ref()).map(|it| match it.question {
        Question::LostUpdate(OpId(write)) => {
            assert!(it.op != write && it.remark() != it.title, "the row's own put isn't lost");
            write as usize
        }
        other => panic!("unexpected verdict: {other:?}"),
    });
    lost.collect()
}

fn judged_as_lost(calls: &[Call]) -> BTreeSet<usize> {
    // A value is as new as the first get that began after its put, and the value that this get returned is newest.
    let place = |value: &Option<String>| {
        let put = calls.iter().find(|it| it.is_put && it.value == *value)?;
        let next = calls.iter().find(|it| !it.is_put && it.began > put.ended)?;
        Some((next.began, next.value == *value))
    };
    let mut puts = Vec::from_iter(calls.iter().enumerate().filter(|(_, it)| it.is_put));
    puts.sort_by_key(|(_, it)| place(&it.value));
    let loses = |old: &Call, new: &Call| {
        let own = || calls.iter().filter(|it| it.client == new.client && it.ended < new.began);
        let last_get = own().rfind(|it| !it.is_put);
        own().all(|it| it.value != old.value)
            && (new.began < old.ended
                || last_get.is_some_and(|it| place(&it.value) < place(&old.value)))
    };
    puts.windows(2).filter(|it| loses(it[0].1, it[1].1)).map(|it| it[0].0).collect()
}

#[test]
fn calls_and_replies_decide_a_lost_update_on_every_system() {
    let (mut races, mut stale, mut overwrites) = (0, 0, 0);
    for seed in 0..effort::small_or(12, 100) {
        let mut random = Pcg32::seed_from_u64(seed);
        let rounds = Vec::from_iter((0..6).map(|round| {
            let first = random.next_u32() as usize % 3;
            let [one, other] = [CLIENTS[first], CLIENTS[(first + 1) % 3]];
            match random.next_u32() % 6 {
                0 => vec![put(one, 2 * round), put(other, 2 * round + 1)],
                1 | 2 => vec![get(one)],
                _ => vec![put(one, 2 * round)],
            }
        }));
        for system in SYSTEMS {
            let model = played(system, seed, &rounds);
            let ledger = Ledger::of(model.history().whole_trace());
            let calls = Vec::from_iter(ledger.iter().map(Call::of));
            let lost = judged_as_lost(&calls);
            assert_eq!(shown_as_lost(&model), lost, "{system}, seed {seed}: {calls:#?}");
            let pairs = rounds.iter().filter(|it| it.len() == 2).count();
            let puts = calls.iter().filter(|it| it.is_put).count();
            races += pairs;
            stale += lost.len().saturating_sub(pairs);
            overwrites += puts.saturating_sub(lost.len() + 1);
        }
    }
    assert!(races > 0 && stale > 0 && overwrites > 0, "{races}, {stale}, {overwrites}");
}

#[test]
fn a_later_put_without_a_get_leaves_the_earlier_one_saved() {
    for system in SYSTEMS {
        let model = played(system, 1, &[vec![put("Mia", 1)], vec![put("Noor", 2)]]);
        let rows = model.run().outline().step_list().rows;
        let results = Vec::from_iter(rows.iter().filter_map(|it| it.result.clone()));
        assert_eq!(results[0], results[2], "{system}");
        assert_eq!(shown_as_lost(&model), BTreeSet::new(), "{system}");
    }
}
