//! Asks for the smallest safe R or W, or how many replicas can be down. After the answer, the cluster runs at the
//! limit that the engine's quorum code gives.

use super::draw::{CLIENTS, Draft, Draw, KEY, NODES, mistake, until_idle};
use crate::depiction::Withheld;
use crate::dynamo::policy::Quorum;
use crate::scenario::format::QuorumWord as Limit;
use crate::text::page::practice::quorum::{self as words, Requests};
use serde_json::{Value, json};

const LIMITS: [Limit; 7] = [
    Limit::SmallestR,
    Limit::SmallestR,
    Limit::SmallestR,
    Limit::SmallestW,
    Limit::SpareForGets,
    Limit::SpareForPuts,
    Limit::SpareForBoth,
];

/// The texts, script and wrong answers of a quorum practice question. Each `Limit` that a question can ask for has its own.
struct Asked {
    withheld: Withheld,
    say: String,
    ask: String,
    script: Vec<Value>,
    others: Vec<Value>,
    after: String,
}

pub(super) fn question(draw: &mut Draw) -> Draft {
    let limit = draw.one_of(&LIMITS);
    let n = draw.one_of(&[3_u8, 4, 5, 5, 6, 7, 8, 9]);
    // Spare nodes tempt the learner to count nodes instead of replicas.
    let nodes = (n + draw.one_of(&[0, 1, 2, 3])).min(10);
    let counts: Vec<u8> = (1..=n).collect();
    let (r, w) = (draw.one_of(&counts), draw.one_of(&counts));
    let quorum = Quorum::of(n, r, w);
    let Asked { withheld, say, ask, script, others, after } = match limit {
        Limit::SmallestR | Limit::SmallestW => smallest(limit, quorum, nodes),
        Limit::SpareForGets => spare(limit, Requests::Reads, quorum, nodes),
        Limit::SpareForPuts => spare(limit, Requests::Writes, quorum, nodes),
        Limit::SpareForBoth => spare(limit, Requests::Both, quorum, nodes),
    };
    Draft {
        withheld,
        // The key lands just before the first node's token, so its replicas are the first N by name.
        cluster: json!({
            "nodes": NODES[..nodes.into()],
            "ring": {"from": 0, "to": 119},
            "positions": {KEY: 119},
            "quorum": {"n": n, "r": r, "w": w},
            "quorum_mode": "strict",
            "hinted_handoff": false,
            "read_repair": "none",
        }),
        clients: &CLIENTS,
        script: Vec::new(),
        step: json!({
            "view": "quorum",
            "say": say,
            "ask": ask,
            "do": script,
            "measure": {"quorum": limit},
            "others": others,
            "after": after,
        }),
    }
}

/// Asks for the smallest R or W. The script plays the worst case: the write reaches only the first W replicas,
/// and the read asks the last R.
fn smallest(limit: Limit, quorum: Quorum, nodes: u8) -> Asked {
    let n = quorum.n;
    let (withheld, letters, given) = match limit {
        Limit::SmallestR => (Withheld::R, ['R', 'W'], quorum.writes()),
        _ => (Withheld::W, ['W', 'R'], quorum.reads()),
    };
    let with = |count| match withheld {
        Withheld::R => Quorum::of(n, count, given),
        _ => Quorum::of(n, given, count),
    };
    let safe = with(limit.of(quorum));
    let (missed, asked) = (last(n, n - safe.writes()), last(n, safe.reads()));
    // The first replica still suspects the nodes that crashed, and might refuse the read.
    let via = NODES[usize::from(n - 1)];
    let mut script =
        vec![json!({"set": {"quorum": {"n": n, "r": safe.reads(), "w": safe.writes()}}})];
    script.extend(to_nodes("crash", missed));
    script.extend([put(), until_idle()]);
    script.extend(to_nodes("restart", missed));
    script.push(json!({"get": {"client": CLIENTS[1], "key": KEY, "via": via, "contact": asked}}));
    let too_small_or_large = |count| match with(count).overlap() {
        0 => mistake(count, &words::too_small(count, given, n)),
        _ => mistake(count, &words::not_smallest(letters[0])),
    };
    let by_nodes = mistake(nodes - given + 1, words::COUNTS_NODES);
    Asked {
        withheld,
        say: words::say(nodes, n, &[(letters[1], given)]),
        ask: words::ask_smallest(letters[0]),
        script,
        others: [by_nodes].into_iter().chain((1..=n).map(too_small_or_large)).collect(),
        after: words::after_smallest(letters),
    }
}

/// Asks how many replicas can be down. The script crashes that many, and then sends the requests.
fn spare(limit: Limit, requests: Requests, quorum: Quorum, nodes: u8) -> Asked {
    let (n, r, w) = (quorum.n, quorum.reads(), quorum.writes());
    let most = limit.of(quorum);
    let get = json!({"get": {"client": CLIENTS[1], "key": KEY, "via": NODES[0]}});
    let crash = to_nodes("crash", last(n, most)).into_iter();
    let script = match requests {
        Requests::Reads => {
            let seed = json!({"seed": {"key": KEY, "value": ["milk"]}});
            [seed].into_iter().chain(crash).chain([get]).collect()
        }
        Requests::Writes => crash.chain([put()]).collect(),
        Requests::Both => crash.chain([put(), until_idle(), get]).collect(),
    };
    let mut others = vec![
        mistake(Limit::SpareForGets.of(quorum), words::LIMIT_OF_READS),
        mistake(Limit::SpareForPuts.of(quorum), words::LIMIT_OF_WRITES),
        mistake(most + (nodes - n), words::COUNTS_NODES),
    ];
    others.extend((0..=n).map(|down| match down > most {
        true => mistake(down, &words::too_many_down(n - down)),
        false => mistake(down, words::MORE_CAN_FAIL),
    }));
    Asked {
        withheld: Withheld::Failures,
        say: words::say(nodes, n, &[('R', r), ('W', w)]),
        ask: words::ask_spare(requests),
        script,
        others,
        after: words::after_spare(requests, r.max(w), most),
    }
}

/// Returns the last `count` of the `n` replicas.
fn last(n: u8, count: u8) -> &'static [&'static str] {
    &NODES[usize::from(n - count)..n.into()]
}

/// Returns a step such as `crash`, unless it has no nodes.
fn to_nodes(action: &str, nodes: &[&str]) -> Option<Value> {
    (!nodes.is_empty()).then(|| json!({action: nodes}))
}

fn put() -> Value {
    json!({"put": {"client": CLIENTS[0], "key": KEY, "value": ["milk"], "via": NODES[0]}})
}
