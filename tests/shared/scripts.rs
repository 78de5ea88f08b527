//! Builds the scenarios whose pictures are tested both on the stage and in exports.

use serde_json::{Value, json};

/// Returns a scenario file with the clients Alice and Bob, in which each step has a second to finish. Alice sends every
/// request that names no client.
pub fn run(cluster: &Value, steps: &[Value]) -> String {
    let mut script = Vec::new();
    for mut step in steps.iter().cloned() {
        for verb in ["put", "get"] {
            if let Some(request) = step.get_mut(verb).and_then(Value::as_object_mut) {
                request.entry("client").or_insert("Alice".into());
            }
        }
        script.extend([step, json!({"advance": "1s"})]);
    }
    json!({"version": 1, "cluster": cluster, "clients": ["Alice", "Bob"], "script": script})
        .to_string()
}

pub fn two_keys() -> String {
    let steps = [
        json!({"put": {"client": "Alice", "key": "apples", "value": "7"}}),
        json!({"get": {"client": "Bob", "key": "pears"}}),
    ];
    run(&json!({"nodes": 3}), &steps)
}

/// Returns a scenario in which a put reaches only B. Then the client `reader` gets from B, and Bob gets from the node
/// `second`.
pub fn two_reads(reader: &str, second: &str) -> String {
    let cluster = json!({"nodes": 3, "versioning": "last-write-wins", "read_repair": "none",
        "quorum": {"n": 3, "r": 1, "w": 3}});
    let script = json!([
        {"seed": {"key": "x", "value": "old"}},
        {"put": {"id": "w", "client": "Alice", "key": "x", "via": "B", "value": "new"}},
        {"deliver": {"op": "w", "to": ["B"]}},
        {"get": {"id": "first", "client": reader, "key": "x", "via": "B"}},
        {"deliver": {"op": "first", "to": ["B"]}},
        {"get": {"id": "second", "client": "Bob", "key": "x", "via": second}},
        {"deliver": {"op": "second", "to": [second]}}
    ]);
    json!({"version": 1, "cluster": cluster, "network": "manual",
        "clients": ["Alice", "Bob", "Carol"], "script": script})
    .to_string()
}
