//! Checks that the cost of judging a fresh read doesn't grow with its key's history.

use crate::scenario;
use crate::sim::ledger::Ledger;
use serde_json::json;

#[test]
fn a_frontier_keeps_only_the_writes_that_nobody_replaced() {
    for preset in ["dynamo", "riak"] {
        let mut script = Vec::new();
        for client in ["Alice", "Bob"].repeat(20) {
            script.push(json!({"after": "100ms", "get": {"client": client}}));
            script.push(json!({"after": "100ms", "put": {"client": client, "value": "tea"}}));
        }
        script.push(json!({"after": "100ms", "put": {"client": "Alice", "value": "jam", "context": "none"}}));
        script.push(json!({"advance": "100ms"}));
        let file = json!({"version": 1, "cluster": {"preset": preset}, "clients": ["Alice", "Bob"], "script": script});
        let played = scenario::play(&scenario::parse(&file.to_string()).unwrap());
        let ledger = Ledger::of(played.history.trace());
        let key = ledger.iter().next().unwrap().key;
        let frontier: Vec<_> = ledger.frontier(key).map(|write| write.op.0).collect();
        assert_eq!(frontier, [79, 80], "{preset}");
    }
}
