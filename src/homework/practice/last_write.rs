//! Asks what a read returns under last write wins, after three writes that each reached some replicas.

use super::draw::{CLIENTS, Draft, Draw, KEY, NODES, mistake};
use crate::depiction::Withheld;
use crate::sort::Sorted;
use crate::text::page::practice::last_write::{self as words, Write};
use serde_json::{Value, json};

const SECOND_US: usize = 1_000_000;

pub(super) fn question(draw: &mut Draw) -> Draft {
    let names = &NODES[..draw.between(3, 5)];
    let (mut values, mut stamps) = (["milk", "eggs", "jam"], Vec::from_iter(10..30));
    draw.shuffle(&mut values);
    draw.shuffle(&mut stamps);
    let write = |at: usize| {
        // The first write reaches everyone, so that no replica is empty.
        let count = if at == 0 { names.len() } else { draw.between(1, names.len() - 1) };
        Write { value: values[at], stamp: stamps[at], reached: some(draw, names, count) }
    };
    let writes = [0, 1, 2].map(write);
    let r = draw.between(2, names.len() - 1);
    let asked = some(draw, names, r);
    let store = |Write { value, stamp, reached }: &Write| json!({"seed": {"key": KEY, "value": value, "timestamp": stamp * SECOND_US, "on": reached}});
    let is_heard = |write: &&Write| write.reached.iter().any(|node| asked.contains(node));
    let single = |write: &Write| {
        let because = if is_heard(&write) { words::LOWER } else { words::NOT_ASKED };
        mistake([write.value], because)
    };
    let siblings = mistake([values[1], values[2]], words::NO_SIBLINGS);
    Draft {
        withheld: Withheld::Value,
        cluster: json!({
            "nodes": names,
            "preference": {KEY: names},
            "quorum": {"n": names.len(), "r": r, "w": 1},
            "quorum_mode": "strict",
            "versioning": "last-write-wins",
            "read_repair": "none",
        }),
        clients: &CLIENTS[1..],
        script: writes.iter().map(store).collect(),
        step: json!({
            "view": "quorum",
            "say": words::say(names, &writes),
            "ask": words::ask(&asked),
            "do": [{"get": {"id": "read", "key": KEY, "via": asked[0], "contact": asked}}],
            "measure": {"op": "read", "of": "values"},
            "others": writes.iter().map(single).chain([siblings]).collect::<Vec<Value>>(),
            "after": words::after(&asked, &writes),
        }),
    }
}

/// Returns `count` of the nodes, sorted.
fn some(draw: &mut Draw, nodes: &[&'static str], count: usize) -> Vec<&'static str> {
    let mut nodes = nodes.to_vec();
    draw.shuffle(&mut nodes);
    nodes.truncate(count);
    nodes.order();
    nodes
}
