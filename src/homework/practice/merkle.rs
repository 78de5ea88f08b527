//! Asks which hashes two replicas compare to find the carts that differ.

use super::draw::{Draft, Draw, NODES, mistake};
use crate::checked::narrow;
use crate::depiction::Withheld;
use crate::dynamo::ids::{Key, KeyId};
use crate::dynamo::merkle::Shape;
use crate::dynamo::policy::{Boundary, KeyHash};
use crate::dynamo::ring::{given::GivenRing, position_of};
use crate::sort::Sorted;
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
    differing.order();
    let key = |cart: usize| format!("cart:{cart}");
    let place = |cart| (key(cart), json!(position_in_leaf(&key(cart), cart - 1, leaves)));
    let positions: Map<String, Value> = (1..=leaves).map(place).collect();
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

/// Returns a position on the default ring that puts `key` into this `leaf` of the Merkle tree. Only the positions below
/// `leaves` are tried. That's enough, because consecutive positions differ in the bits that choose the leaf.
fn position_in_leaf(key: &str, leaf: usize, leaves: usize) -> Option<i64> {
    let shape = Shape::new(2, narrow(leaves.ilog2() + 1))?;
    (0..).take(leaves).find(|number| {
        let (tokens, positions) = (Vec::new(), vec![(key.into(), *number)]);
        let ring =
            GivenRing { from: i64::MIN, to: i64::MAX, boundary: Boundary::Next, tokens, positions };
        let position = ring.key_position(key, position_of(KeyHash::Md5, key));
        shape.index_above(Key { id: KeyId(0), position }, shape.levels() - 1) as usize == leaf
    })
}

/// Returns all hashes of a binary tree, level by level.
fn tree(leaves: usize) -> impl Iterator<Item = Hash> {
    let widths = (0..=leaves.ilog2()).map(move |level| leaves >> level);
    widths.flat_map(move |width| (1..=leaves).step_by(width).map(move |at| (at, at + width - 1)))
}
