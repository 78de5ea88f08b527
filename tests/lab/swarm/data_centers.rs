//! Cassandra clusters with racks and data centers. They have their own range of seeds, so that the other
//! seeds keep their meaning.

use super::dice::Dice;
use crate::dynamo::ids::NodeId;
use crate::dynamo::quorum::level::{Level, Needed};
use crate::sim::command::{ClientOp, Command};
use crate::sim::letters::letter_name;
use crate::sim::world::World;
use serde_json::{Value, json};

/// The first seed whose cluster has data centers. Most larger seeds have them too.
pub const FIRST_SEED: u64 = 1_000_000_000;

pub fn has_them(seed: u64) -> bool {
    if super::mixed::SEEDS.contains(&seed) {
        return seed.is_multiple_of(4);
    }
    match super::capacity::SEEDS.contains(&seed) {
        true => super::capacity::has_data_centers(seed),
        false => seed >= FIRST_SEED,
    }
}

/// Gives a Cassandra scenario up to three data centers. Some have fewer nodes than replicas.
pub fn add_to(scenario: &mut Value, dice: &mut Dice) {
    let count = *dice.pick(&[1, 2, 2, 2, 3]);
    let (mut centers, mut nodes) = (json!({}), 0);
    let names = &["east", "south", "west"][..count];
    for name in names {
        let size = dice.between(if count == 1 { 3 } else { 1 }, if count == 3 { 3 } else { 4 });
        let n = if dice.percent(10) { size + 1 } else { size.min(*dice.pick(&[1, 2, 3, 3, 3])) };
        centers[*name] = json!({"n": n, "racks": {}});
        let racks = dice.between(1, 3);
        for _ in 0..size {
            let rack = format!("r{}", dice.below(racks));
            push(&mut centers[*name]["racks"][rack], letter_name(nodes).into());
            nodes += 1;
        }
    }
    if dice.percent(40) {
        // The first node that joins opens a new rack.
        centers[*dice.pick(names)]["racks"]["new"] = json!([format!("J{nodes}")]);
    }
    for client in scenario["clients"].as_array().into_iter().flatten() {
        push(&mut centers[*dice.pick(names)]["clients"], client.clone());
    }
    if count > 1 {
        let low = dice.between(5, 30);
        let high = low + dice.below(15);
        scenario["network"]["remote_latency"] =
            json!({"uniform": [format!("{low}ms"), format!("{high}ms")]});
    }
    let cluster = &mut scenario["cluster"];
    let levels = ["local_quorum", "local_quorum", "each_quorum", "quorum", "local_one"];
    cluster["quorum"] = json!({"r": dice.pick(&levels), "w": dice.pick(&levels)});
    (cluster["nodes"], cluster["data_centers"]) = (nodes.into(), centers);
    cluster["read_contacts"] = (*dice.pick(&["needed", "needed", "all"])).into();
    // Reads may miss writes once tombstones expire, and then they aren't checked.
    if dice.percent(80) {
        cluster["tombstone_grace"] = Value::Null;
    }
    if let Some(fields) = cluster.as_object_mut() {
        fields.retain(|name, _| name != "request_timeout" && name != "replica_timeout");
    }
}

fn push(list: &mut Value, item: Value) {
    match list {
        Value::Array(items) => items.push(item),
        _ => *list = json!([item]),
    }
}

/// Gives some requests a consistency level that counts by data center, such as `LocalQuorum`. Also removes the commands and
/// quorum overrides that a scenario file would reject.
pub fn adapt(commands: &mut Vec<Command>, world: &World, dice: &mut Dice) {
    let Some(centers) = &world.cluster().data_centers else { return };
    commands.retain_mut(|command| match command {
        Command::Invoke(invocation) => {
            let mut answers = invocation.needed.answers;
            if dice.percent(40) && !matches!(invocation.operation, ClientOp::Merge(_)) {
                answers = Some(*dice.pick(&[
                    Level::LocalOne,
                    Level::LocalQuorum,
                    Level::LocalQuorum,
                    Level::EachQuorum,
                ]));
            }
            invocation.needed = Needed { answers, ..Needed::default() };
            true
        }
        Command::Leave(nodes) => {
            let before = centers.staying();
            let after: Vec<NodeId> =
                before.iter().copied().filter(|it| !nodes.contains(it)).collect();
            centers.too_small(&before, &after).is_none()
        }
        _ => true,
    });
}

#[cfg(test)]
mod tests {
    use super::FIRST_SEED;
    use crate::lab::swarm::further::Further;
    use crate::lab::swarm::{history_of, play};
    use crate::scenario;

    #[test]
    #[ignore = "slow: `cargo xtask test --native` runs it"]
    fn the_seeds_check_reads_against_local_writes_and_save_without_loss() {
        let mut checked = 0;
        for seed in FIRST_SEED..FIRST_SEED + 200 {
            if checked >= 50 {
                break;
            }
            let (drawn, harness, _) = play(seed, Further::draw(seed).as_ref());
            checked += harness.acknowledged.map_or(0, |it| it.checked_by_center);
            let history = history_of(seed);
            let saved = scenario::parse(&scenario::save(&drawn, &history)).expect("a valid file");
            let again = scenario::play(&saved).history;
            assert_eq!(again.commands().len(), history.commands().len(), "seed {seed}");
            let racks = [&again, &history].map(|run| &run.edge_world().cluster().data_centers);
            assert_eq!(racks[0], racks[1], "seed {seed}");
        }
        assert!(checked >= 50, "only {checked} pairs of a read and a write were checked");
    }
}
