//! Asks how two vector clocks compare. Two puts with given contexts make the engine issue those clocks.

use super::draw::{CLIENTS, Draft, Draw, KEY, NODES, mistake, until_idle};
use crate::depiction::Withheld;
use crate::text::page::practice::clocks as words;
use serde_json::{Map, Value, json};

/// The IDs of Alice's put and Bob's put. The question's text refers to them.
const PUTS: [&str; 2] = ["alice", "bob"];
const VALUES: [&str; 2] = ["milk", "eggs"];

/// A version to write.
struct Write {
    /// The writer, as an index into `CLIENTS`.
    client: usize,
    /// The version's vector clock, with one counter per node.
    counters: Vec<usize>,
    /// The coordinator, whose counter the put raises.
    via: usize,
}

pub(super) fn question(draw: &mut Draw) -> Draft {
    let names = &NODES[..draw.one_of(&[3, 3, 4])];
    let writes = writes(draw, names.len());
    let script = writes.iter().flat_map(|write| [put(write), until_idle()]);
    let alice = writes[0].client;
    let after = words::after(names, &writes[alice].counters, &writes[1 - alice].counters);
    let others = words::BECAUSE.map(|(relation, because)| mistake(relation, because));
    Draft {
        withheld: Withheld::Order,
        cluster: json!({
            "nodes": names,
            "quorum": {"n": names.len(), "r": 1, "w": names.len()},
            "quorum_mode": "strict",
        }),
        clients: &CLIENTS,
        script: script.collect(),
        step: json!({
            "view": "versions",
            "say": words::SAY,
            "ask": words::ASK,
            "measure": {"relation": {"a": PUTS[0], "b": PUTS[1]}},
            "others": others,
            "after": after,
        }),
    }
}

/// Returns two writes in the order to run them. The second write's clock is always ahead in some counter. In a third of the
/// questions, the first write's clock is ahead in another counter, so the writes are concurrent. Either client can write
/// first, so all three answers are equally likely.
fn writes(draw: &mut Draw, nodes: usize) -> [Write; 2] {
    let mut order: Vec<usize> = (0..nodes).collect();
    draw.shuffle(&mut order);
    // A coordinator that is ahead at its own counter keeps dots and plain clocks in agreement.
    let (first_via, second_via) = (order[0], order[1]);
    let mut first: Vec<usize> = (0..nodes).map(|_| draw.between(0, 4)).collect();
    first[first_via] = first[first_via].max(1);
    let mut second: Vec<usize> = first.iter().map(|at| at + draw.one_of(&[0, 0, 1, 2])).collect();
    second[second_via] = first[second_via] + draw.between(1, 3);
    if draw.between(1, 3) == 1 {
        second[first_via] = first[first_via] - draw.between(1, first[first_via].min(2));
    }
    let client = draw.between(0, 1);
    [
        Write { client, counters: first, via: first_via },
        Write { client: 1 - client, counters: second, via: second_via },
    ]
}

fn put(Write { client, counters, via }: &Write) -> Value {
    let seen = counters.iter().enumerate().map(|(at, count)| (at, count - usize::from(at == *via)));
    let seen = seen.filter(|(_, count)| *count > 0);
    let context: Map<String, Value> =
        seen.map(|(node, count)| (NODES[node].to_owned(), count.into())).collect();
    json!({"put": {
        "id": PUTS[*client],
        "client": CLIENTS[*client],
        "key": KEY,
        "value": [VALUES[*client]],
        "via": NODES[*via],
        "context": context,
    }})
}
