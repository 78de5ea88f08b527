//! Asks for the strongest model that a history meets. The answer is drawn first. Its history then takes random
//! changes that keep the answer, so all five are equally likely, and all histories have the same size.

use super::draw::{CLIENTS, Draft, Draw, mistake};
use crate::check::consistency::notation::{ClientName, Start, TypedHistory};
use crate::check::consistency::{
    Access, Consistency, INITIAL, PAGE_STEPS_MAX, Request, Rung, Span, judge, strongest,
};
use crate::depiction::Withheld;
use crate::text::history;
use crate::text::page::practice::consistency as words;
use serde_json::json;

const CHANGES: usize = 40;
const LANES: usize = 3;
const VALUES: [&str; 3] = ["0", "a", "b"];

/// One request of a history. Requests begin in the order in which they're listed.
#[derive(Clone, Copy)]
struct Turn {
    client: usize,
    /// Which of the history's two writes this request makes or reads. `None` for a read of the initial value.
    write: Option<usize>,
    is_write: bool,
    /// The key that the request uses. A read that returns one of the writes ignores this field, and uses that write's key.
    key: usize,
    /// Whether this request overlaps the next one. The flag has no effect if the same client sends both requests.
    is_slow: bool,
}

const fn writes(client: usize, write: usize) -> Turn {
    Turn { client, write: Some(write), is_write: true, key: write, is_slow: false }
}

const fn sees(client: usize, write: usize) -> Turn {
    Turn { is_write: false, ..writes(client, write) }
}

const fn misses(client: usize, write: usize) -> Turn {
    Turn { write: None, ..sees(client, write) }
}

/// One starting history for each possible answer. Each entry has the answer's consistency model, the model's name in a
/// lesson file, and a history with that answer.
const STARTS: [(Option<Consistency>, &str, [Turn; 6]); 5] = [
    (
        Some(Consistency::Linearizable),
        "linearizable",
        [writes(0, 0), sees(1, 0), writes(1, 1), sees(2, 1), sees(2, 0), sees(0, 1)],
    ),
    (
        Some(Consistency::Sequential),
        "sequential",
        [writes(0, 0), misses(1, 0), writes(1, 1), sees(2, 1), sees(2, 0), sees(0, 1)],
    ),
    (
        Some(Consistency::Causal),
        "causal",
        [writes(0, 0), writes(1, 1), misses(0, 1), misses(1, 0), sees(2, 0), sees(2, 1)],
    ),
    (
        Some(Consistency::Pram),
        "pram",
        [writes(0, 0), sees(1, 0), writes(1, 1), sees(2, 1), misses(2, 0), sees(0, 1)],
    ),
    (None, "none", [writes(0, 0), writes(0, 1), sees(1, 1), misses(1, 0), sees(2, 0), sees(2, 1)]),
];

pub(super) fn question(draw: &mut Draw) -> Draft {
    let (right, _, mut turns) = draw.one_of(&STARTS);
    let mut clients = [0, 1, 2];
    draw.shuffle(&mut clients);
    turns.iter_mut().for_each(|turn| turn.client = clients[turn.client]);
    for _ in 0..CHANGES {
        let changed = changed(draw, turns);
        if requests(&changed).is_some_and(|it| strongest(&judge(&it, PAGE_STEPS_MAX)) == right) {
            turns = changed;
        }
    }
    let typed = TypedHistory {
        requests: requests(&turns).unwrap_or_default(),
        clients: (1..=LANES).map(|number| ClientName::Given(format!("P{number}"))).collect(),
        keys: ["x", "y"].map(str::to_owned).into(),
        values: VALUES.map(str::to_owned).into(),
        starts: vec![Start { value: VALUES[INITIAL].to_owned(), is_stated: true }; 2],
        unused: Vec::new(),
        assumptions: Vec::new(),
    };
    let order = match &judge(&typed.requests, PAGE_STEPS_MAX)[Consistency::Sequential as usize] {
        Rung::Holds(orders) => orders[0].requests.clone(),
        Rung::Clash(_) | Rung::Undecided(_) => Vec::new(),
    };
    let named = |at: usize| {
        let request = &typed.requests[at];
        format!("{} {}", history::client(&typed, request.client), history::access(&typed, request))
    };
    let lanes = history::lanes(&typed, &|_| true);
    Draft {
        withheld: Withheld::Order,
        cluster: json!({"nodes": 3}),
        clients: &CLIENTS,
        script: Vec::new(),
        step: json!({
            "view": "history",
            "say": words::say(&lanes),
            "ask": words::ASK,
            "measure": {"consistency": {"history": format!("initial: 0\n{}", lanes.join("\n"))}},
            "others": STARTS.map(|(answer, word, _)| mistake(word, &words::because(answer, right))),
            "after": words::after(right, &Vec::from_iter(order.into_iter().map(named))),
        }),
    }
}

fn changed(draw: &mut Draw, mut turns: [Turn; 6]) -> [Turn; 6] {
    let (at, last) = (draw.between(0, turns.len() - 1), turns.len() - 1);
    match draw.between(0, 4) {
        0 => turns.swap(at, (at + 1).min(last)),
        1 => turns[at].client = draw.between(0, LANES - 1),
        2 => turns[at].key = 1 - turns[at].key,
        3 if !turns[at].is_write => turns[at].write = draw.one_of(&[None, Some(0), Some(1)]),
        _ => turns[at].is_slow = !turns[at].is_slow,
    }
    turns
}

/// Assigns times to `turns`, and returns them as requests. Returns `None` if a client has no request, or if a read would
/// begin before its write.
fn requests(turns: &[Turn]) -> Option<Vec<Request>> {
    let request = |(at, turn): (usize, &Turn)| {
        let is_source = |it: &&Turn| it.is_write && it.write == turn.write;
        let key =
            if turn.write.is_some() { turns[..=at].iter().find(is_source)?.key } else { turn.key };
        let value = turn.write.map_or(INITIAL, |write| write + 1);
        let access = if turn.is_write { Access::Write(value) } else { Access::Read(value) };
        let overlaps = turn.is_slow && turns.get(at + 1).is_some_and(|it| it.client != turn.client);
        let call = 3 * at as u64 + 1;
        let span = Span { call, reply: Some(call + if overlaps { 4 } else { 2 }) };
        Some(Request { client: turn.client, key, access, span: Some(span) })
    };
    let has_all = (0..LANES).all(|client| turns.iter().any(|it| it.client == client));
    turns.iter().enumerate().map(request).collect::<Option<Vec<_>>>().filter(|_| has_all)
}
