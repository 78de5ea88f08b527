//! Random runs on one key, as a lecturer might improvise them.

use super::KEY;
use rand_core::RngCore;
use rand_pcg::Pcg32;
use serde_json::{Value, json};

pub struct Dice(Pcg32);

impl Dice {
    pub fn new(seed: u64) -> Self {
        Self(Pcg32::new(seed, 88))
    }

    pub fn below(&mut self, end: usize) -> usize {
        self.0.next_u32() as usize % end
    }

    fn pick<T: Copy>(&mut self, options: &[T]) -> T {
        options[self.below(options.len())]
    }
}

pub fn file(dice: &mut Dice) -> Value {
    let any = 3 + dice.below(62);
    let count = dice.pick(&[3, 4, 5, 6, 6, 6, 6, 8, 12, 13, 64, any]);
    let name = |at: usize| {
        if count <= 26 { ('A'..).nth(at).unwrap().to_string() } else { format!("n{at}") }
    };
    let nodes: Vec<String> = (0..count).map(name).collect();
    let preset = dice.pick(&["dynamo", "dynamo", "dynamo", "riak", "cassandra", "dynamodb"]);
    let mut cluster = json!({"preset": preset, "nodes": nodes});
    if preset != "dynamodb" {
        let n = dice.pick(&[3, 3, 3, 5]).min(count);
        cluster["quorum"] = json!({"n": n, "r": 1 + dice.below(n), "w": 1 + dice.below(n)});
    }
    if preset == "dynamo" {
        cluster["virtual_nodes"] = json!(dice.pick(&[1, 1, 1, 5]));
        cluster["placement"] = json!(dice.pick(&["balanced-tokens", "random-tokens"]));
    }
    let clients =
        &["Alice", "Bob", "Carol", "Dave", "Erin", "Frank"][..dice.pick(&[2, 2, 2, 2, 3, 6])];
    let mut script = Vec::new();
    let mut down = Vec::new();
    for _ in 0..9 {
        let client = dice.pick(clients);
        let node = &nodes[dice.below(count)];
        script.push(match dice.below(11) {
            0..=4 => {
                let items = ["milk", dice.pick(&["eggs", "jam", "tea"]), "bread", "rice", "figs", "oil"];
                json!({"put": {"client": client, "key": KEY, "value": items[..dice.pick(&[1, 2, 2, 2, 3, 6])]}})
            }
            5 | 6 => json!({"get": {"client": client, "key": KEY}}),
            7 | 8 if !down.contains(&node) => {
                down.push(node);
                json!({"crash": [node]})
            }
            9 => partition(dice, &nodes, clients),
            _ => down.pop().map_or(json!({"heal": true}), |node| json!({"restart": [node]})),
        });
        script.push(json!({"advance": dice.pick(&["5ms", "100ms", "300ms", "600ms"])}));
    }
    json!({"version": 1, "seed": dice.below(1_000), "cluster": cluster, "clients": clients, "script": script})
}

/// Returns a random partition step. Its two sides are either halves of `nodes` or scattered. A client may be on neither
/// side.
fn partition(dice: &mut Dice, nodes: &[String], clients: &[&str]) -> Value {
    let is_scattered = dice.below(3) == 0;
    let mut sides = [vec![&*nodes[0]], vec![&*nodes[1]], Vec::new()];
    for (at, node) in nodes.iter().enumerate().skip(2) {
        sides[if is_scattered { dice.below(2) } else { usize::from(2 * at <= nodes.len()) }]
            .push(node);
    }
    for client in clients {
        sides[dice.below(3)].push(client);
    }
    json!({"partition": sides[..2]})
}

/// Returns, at random, `None` or a variant of `cluster` with the same nodes. The variant has either a single leader or two
/// data centers.
pub fn without_ring(dice: &mut Dice, cluster: &Value) -> Option<Value> {
    let nodes = cluster["nodes"].as_array().filter(|it| (4..=13).contains(&it.len()))?;
    let (east, west) = nodes.split_at(nodes.len() / 2);
    let centers = json!({"East": {"n": 2, "racks": {"one": east[..1], "two": east[1..]}}, "West": {"n": 2, "racks": {"one": west}}});
    match dice.below(4) {
        0 => Some(json!({"preset": "mysql", "nodes": nodes})),
        1 => Some(json!({"preset": "cassandra", "nodes": nodes, "data_centers": centers})),
        _ => None,
    }
}
