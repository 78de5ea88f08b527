//! Asks which side of a partition can read or write. After the answer, a client on each side tries.

use super::draw::{CLIENTS, Draft, Draw, KEY, NODES, mistake};
use crate::depiction::Withheld;
use crate::text::page::practice::partition as words;
use crate::text::page::practice::quorum::Requests;
use serde_json::{Value, json};

pub(super) fn question(draw: &mut Draw) -> Draft {
    let n = draw.between(3, 7);
    // Nodes that aren't replicas can make the side with fewer replicas the larger one.
    let names = &NODES[..(n + draw.between(0, 2)).min(8)];
    let (r, w) = (draw.between(1, n / 2 + 2), draw.between(1, n / 2 + 2));
    let requests = draw.one_of(&[Requests::Reads, Requests::Writes, Requests::Both]);
    // Each side is an arc of the ring, so the picture needs only one cut.
    let first = draw.between(1, n - 1);
    let others = draw.between(n, names.len());
    let mut sides = [[&names[..first], &names[others..]].concat(), names[first..others].to_vec()];
    if draw.between(0, 1) == 1 {
        sides.reverse();
    }
    let replicas = sides.each_ref().map(|side| {
        side.iter().copied().filter(|node| names[..n].contains(node)).collect::<Vec<&str>>()
    });
    let groups = [0, 1].map(|side| [&sides[side][..], &[CLIENTS[side]]].concat());
    let (ids, script) = script(requests, [replicas[0][0], replicas[1][0]]);
    let answers = [&CLIENTS[..1], &CLIENTS[1..], &CLIENTS[..], &[]];
    Draft {
        withheld: Withheld::Sides,
        cluster: json!({
            "nodes": names,
            // The nodes are evenly spaced from 0, so the key's walk starts at A.
            "ring": {"from": 0, "to": 359},
            "positions": {KEY: 350},
            "quorum": {"n": n, "r": r, "w": w},
            "quorum_mode": "strict",
            "hinted_handoff": false,
            "read_repair": "none",
        }),
        clients: &CLIENTS,
        script: vec![
            json!({"seed": {"key": KEY, "value": ["milk"]}}),
            json!({"partition": groups}),
        ],
        step: json!({
            "view": "ring",
            "say": words::say(&names[..n], (r, w), &sides),
            "ask": words::ask(requests),
            "do": script,
            "measure": {"served": ids},
            "others": answers.map(|clients| mistake(clients, words::BECAUSE)),
            "after": words::after(&replicas, (r, w)),
        }),
    }
}

/// Builds the script in which both clients send their requests, each through its node in `vias`. Returns the requests'
/// ids and the script's steps.
fn script(requests: Requests, vias: [&str; 2]) -> (Vec<String>, Vec<Value>) {
    let kinds: &[&str] = match requests {
        Requests::Reads => &["get"],
        Requests::Writes => &["put"],
        Requests::Both => &["get", "put"],
    };
    let (mut ids, mut script) = (Vec::new(), Vec::new());
    for kind in kinds {
        for (side, item) in ["eggs", "jam"].into_iter().enumerate() {
            let id = format!("{kind}{side}");
            let mut request =
                json!({"id": id, "client": CLIENTS[side], "key": KEY, "via": vias[side]});
            if *kind == "put" {
                request["value"] = json!(["milk", item]);
            }
            script.push(json!({*kind: request}));
            ids.push(id);
        }
        script.push(super::draw::until_idle());
    }
    (ids, script)
}
