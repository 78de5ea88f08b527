//! Merkle trees.

use crate::dynamo::ids::{Key, KeyId};
use crate::dynamo::merkle::{Difference, Exchange, MerkleTree, Shape};
use crate::dynamo::policy::KeyHash;
use crate::dynamo::ring::position_of;
use serde_json::{Value, json};

use crate::tests::vectors::data::{each, text};

/// Riak's shape: 1024 * 1024 leaves in three levels of hashes.
const RIAK: Shape = Shape::new(1024, 3).unwrap();

/// Builds a tree from a JSON map of keys to placeholder hashes. A key's id is its index in `names`, which
/// covers both replicas.
fn tree(keys: &Value, names: &[&String]) -> MerkleTree {
    let keys = keys.as_object().unwrap();
    let objects = (0..).zip(names).filter_map(|(id, name)| {
        let bytes = text(keys.get(*name)?).bytes();
        let hash = bytes.fold(0, |hash, byte| hash * 256 + u64::from(byte));
        Some((Key { id: KeyId(id), position: position_of(KeyHash::Md5, name) }, hash))
    });
    MerkleTree::of(RIAK, objects)
}

fn compared(here: &Value, there: &Value) -> Vec<Value> {
    let both = [here, there].map(|keys| keys.as_object().unwrap());
    let mut names: Vec<&String> = both.iter().flat_map(|keys| keys.keys()).collect();
    names.sort();
    names.dedup();
    let remote = tree(there, &names);
    let mut exchange = Exchange::new(tree(here, &names));
    while let Some(ask) = exchange.ask() {
        assert!(exchange.take(ask, &remote.answer(ask)));
    }
    let mut differences: Vec<Value> = exchange
        .differences()
        .iter()
        .map(|difference| {
            let kind = match difference {
                Difference::Missing(_) => "missing",
                Difference::RemoteMissing(_) => "remote_missing",
                Difference::Different(_) => "different",
            };
            json!([kind, names[difference.key().id.0 as usize]])
        })
        .collect();
    differences.sort_by_key(Value::to_string);
    differences
}

#[test]
fn merkle() {
    each("merkle", |case| match case.text("fn") {
        "riak_defaults" => {
            let shape = RIAK;
            let nodes = (0..shape.levels()).map(|level| u64::from(shape.nodes_on(level)));
            assert_eq!(u64::from(shape.leaves()), case.number("segments"), "{case:?}");
            assert_eq!(shape.width(), case.small("width"), "{case:?}");
            assert_eq!(u64::from(shape.levels()), case.number("levels"), "{case:?}");
            assert_eq!(nodes.sum::<u64>(), case.number("hashes"), "{case:?}");
        }
        "compare" => {
            let found = compared(case.get("a"), case.get("b"));
            assert_eq!(&json!(found), case.get("expect"), "{case:?}");
        }
        _ => case.unknown(),
    });
}
