//! Asks which nodes store a key on a given ring.

use super::draw::{CLIENTS, Draft, Draw, KEY, NODES, mistake};
use crate::depiction::Withheld;
use crate::text::page::practice::ring::{self as words, Mistake, Start};
use serde_json::{Map, Value, json};

/// The ring sizes that exams typically use, as (lowest position, number of positions).
const RINGS: [(i64, usize); 5] = [(0, 100), (0, 100), (0, 64), (0, 360), (-16, 32)];
/// The rings that a question can use. Each lists how many tokens each node has. More than eight tokens in all would crowd a
/// phone.
const SHARES: [&[usize]; 6] = [&[1; 4], &[1; 5], &[1; 6], &[2; 3], &[2; 4], &[1, 2, 2, 3]];

/// A token's position, counted from the ring's lowest position, and the index of its node.
type Token = (usize, usize);

pub(super) fn question(draw: &mut Draw) -> Draft {
    let ((from, size), shares) = (draw.one_of(&RINGS), draw.one_of(&SHARES));
    let names = &NODES[..shares.len()];
    let tokens = tokens(draw, size, shares);
    let n = draw.one_of(&[1, 2, 2, 2, 3, 3, 3]).min(names.len() - 1);
    let (key, start) = key(draw, size, &tokens);
    let number = |position: usize| from.saturating_add_unsigned(position as u64);
    let owned = |(node, name): (usize, &&'static str)| {
        let own = tokens.iter().filter(|(_, owner)| *owner == node);
        (*name, own.map(|(position, _)| number(*position)).collect::<Vec<i64>>())
    };
    let owned: Vec<(&str, Vec<i64>)> = names.iter().enumerate().map(owned).collect();
    let given: Map<String, Value> =
        owned.iter().map(|(name, numbers)| ((*name).to_owned(), json!(numbers))).collect();
    let range = (from, number(size - 1));
    let others = mistakes(&tokens, key, n, names.len()).map(|(kind, nodes)| {
        let nodes: Vec<&str> = nodes.into_iter().map(|node| names[node]).collect();
        mistake(nodes, words::because(kind))
    });
    let walk = walk(&tokens, key, n).into_iter().map(|(at, node)| (number(at), names[node]));
    let walk: Vec<(i64, &str)> = walk.collect();
    Draft {
        withheld: Withheld::Replicas,
        cluster: json!({
            "nodes": names,
            "quorum": {"n": n, "r": 1, "w": n},
            "quorum_mode": "strict",
            "boundary": "own",
            "ring": {"from": range.0, "to": range.1},
            "tokens": given,
            "positions": {KEY: number(key)},
        }),
        clients: &CLIENTS[..1],
        script: Vec::new(),
        step: json!({
            "view": "ring",
            "say": words::say(range, &owned),
            "ask": words::ask(number(key), n),
            "do": [{"put": {"key": KEY, "value": ["milk"]}}],
            "measure": {"preference_list": KEY},
            "others": others.collect::<Vec<Value>>(),
            "after": words::after(start, number(key), &walk, n),
        }),
    }
}

/// Returns the tokens in ring order. Each falls in the middle part of its own sector, so labels have room.
fn tokens(draw: &mut Draw, size: usize, shares: &[usize]) -> Vec<Token> {
    let owners = shares.iter().enumerate().flat_map(|(node, share)| vec![node; *share]);
    let mut owners: Vec<usize> = owners.collect();
    draw.shuffle(&mut owners);
    let sector = size / owners.len();
    let place = |(at, owner): (usize, &usize)| {
        (at * size / owners.len() + draw.between(sector / 8, sector * 5 / 8), *owner)
    };
    owners.iter().enumerate().map(place).collect()
}

/// Picks the key's position, and says where it falls among the tokens. Exams often put the key exactly on a token, or past
/// the last one. Each of those cases gets a fifth of the questions.
fn key(draw: &mut Draw, size: usize, tokens: &[Token]) -> (usize, Start) {
    let last = tokens[tokens.len() - 1].0;
    let key = match draw.between(1, 5) {
        1 => draw.one_of(tokens).0,
        2 => draw.between(last + 1, size - 1),
        _ => draw.between(0, last),
    };
    match tokens.iter().any(|(position, _)| *position == key) {
        true => (key, Start::OnToken),
        false if key > last => (key, Start::PastLastToken),
        false => (key, Start::BetweenTokens),
    }
}

/// Walks clockwise from the key, and returns the tokens that it meets until they belong to `n` different nodes.
fn walk(tokens: &[Token], key: usize, n: usize) -> Vec<Token> {
    let mut walk = tokens.to_vec();
    walk.rotate_left(tokens.partition_point(|(position, _)| *position < key));
    let is_enough = |count: &usize| distinct(walk[..*count].iter().map(|it| it.1), n).len() == n;
    walk.truncate((n..walk.len()).find(is_enough).unwrap_or(walk.len()));
    walk
}

/// Returns each common mistake with the wrong list of nodes that it produces. The likeliest mistake comes first.
fn mistakes(
    tokens: &[Token],
    key: usize,
    n: usize,
    nodes: usize,
) -> impl Iterator<Item = (Mistake, Vec<usize>)> {
    let owners_from = |first: usize| -> Vec<usize> {
        tokens[first..].iter().chain(&tokens[..first]).map(|(_, owner)| *owner).collect()
    };
    let at_key = owners_from(tokens.partition_point(|(position, _)| *position < key));
    let past_key = owners_from(tokens.partition_point(|(position, _)| *position <= key));
    let before = past_key[past_key.len() - 1];
    let all = [
        (Mistake::PassesOwnToken, distinct(past_key.iter().copied(), n)),
        (Mistake::CountsNodeTwice, distinct(at_key.iter().copied().take(n), n)),
        (Mistake::StartsBehind, distinct([before].into_iter().chain(past_key.clone()), n)),
        (Mistake::Counterclockwise, distinct(past_key.iter().copied().rev(), n)),
        (Mistake::OneTooMany, distinct(at_key.iter().copied(), n + 1)),
        (Mistake::FollowsNames, distinct((at_key[0]..nodes).chain(0..nodes), n)),
    ];
    all.into_iter()
}

/// Returns the first `count` different nodes.
fn distinct(nodes: impl Iterator<Item = usize>, count: usize) -> Vec<usize> {
    let mut found = Vec::new();
    for node in nodes {
        if found.len() < count && !found.contains(&node) {
            found.push(node);
        }
    }
    found
}
