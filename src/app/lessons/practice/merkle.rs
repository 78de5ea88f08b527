//! Asks which hashes two replicas compare to find the carts that differ.

use super::draw::{Draft, Draw, NODES, mistake};
use crate::scene::Withheld;
use crate::text::page::practice::merkle as words;
use serde_json::{Map, Value, json};

/// A hash, named by the first and the last cart that it covers. Carts count from 1.
type Hash = (usize, usize);

pub(super) fn question(draw: &mut Draw) -> Draft {
    let leaves = draw.one_of(&[4, 8, 8, 8, 8, 8]);
    let mut differing: Vec<usize> = (1..=leaves).collect();
    draw.shuffle(&mut differing);
    // With a difference in every pair of leaves, the trees would skip nothing.
    differing.truncate(if leaves == 4 { 1 } else { draw.between(1, 3) });
    differing.sort_unstable();
    let key = |cart: usize| format!("cart:{cart}");
    // On the default ring, a key's leaf is its position modulo the number of leaves.
    let positions: Map<String, Value> =
        (1..=leaves).map(|cart| (key(cart), json!(cart - 1))).collect();
    let stored = (1..=leaves).map(|cart| json!({"seed": {"key": key(cart), "value": ["milk"]}}));
    let newer = differing.iter().map(|cart| {
        json!({"seed": {"key": key(*cart), "value": ["eggs"], "on": [NODES[0]], "clock": {"seed": 2}}})
    });
    let covers = |(first, last): Hash| differing.iter().any(|cart| (first..=last).contains(cart));
    let those = |keeps: &dyn Fn(Hash) -> bool| -> Vec<Hash> {
        tree(leaves).filter(|hash| keeps(*hash)).collect()
    };
    let is_leaf = |(first, last): Hash| first == last;
    let wrong =
        [those(&covers), those(&|hash| hash == (1, leaves) || is_leaf(hash)), those(&|_| true)];
    let others = wrong.iter().zip(words::BECAUSE).map(|(hashes, why)| mistake(json!(hashes), why));
    Draft {
        withheld: Withheld::Hashes,
        cluster: json!({
            "nodes": NODES[..2],
            "quorum": {"n": 2, "r": 1, "w": 1},
            "positions": positions,
            "merkle_tree": format!("binary-{leaves}"),
        }),
        clients: &[],
        script: stored.chain(newer).collect(),
        step: json!({
            "view": "repair",
            "say": words::say(leaves, &differing),
            "ask": words::ASK,
            "do": [{"anti_entropy": {"between": NODES[..2]}}],
            "measure": {"compared": "hashes"},
            "others": others.collect::<Vec<Value>>(),
            "after": words::after(&those(&|hash| covers(hash) && !is_leaf(hash))),
        }),
    }
}

/// Returns all hashes of a binary tree, level by level.
fn tree(leaves: usize) -> impl Iterator<Item = Hash> {
    let widths = (0..=leaves.ilog2()).map(move |level| leaves >> level);
    widths.flat_map(move |width| (1..=leaves).step_by(width).map(move |at| (at, at + width - 1)))
}
