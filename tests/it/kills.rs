//! A kill and a crash differ only in the messages that the node has sent, and the headline says when they do.

use crate::Run;
use crate::projection::{DepictionCache, Selection, View};
use crate::tests::snapshot;
use crate::text::log;
use serde_json::{Value, json};

const VIEWS: [&str; 9] =
    ["ring", "sequence", "quorum", "versions", "keys", "repair", "gossip", "load", "history"];

fn run(preset: &str, script: &Value) -> Run {
    let latency = json!({"fixed": "10ms"});
    let file = json!({"version": 1, "cluster": {"preset": preset, "nodes": 3}, "clients": ["Alice"],
        "network": {"latency": latency, "client_latency": latency}, "script": script});
    Run::from_json(&file.to_string()).expect("a run")
}

#[test]
fn the_headline_says_so_only_if_a_crash_lost_what_the_node_was_sending() {
    let plain = log::crashed(&["A"]);
    for (step, at, loses) in
        [("crash", "15ms", true), ("kill", "15ms", false), ("crash", "25ms", false)]
    {
        let script = json!([{"put": {"value": "tea", "via": "A"}}, {"at": at, step: ["A"]}]);
        let run = run("dynamo", &script);
        let (history, selection) = (run.history(), &Selection::default());
        let depiction = DepictionCache::default().depiction(&View {
            history,
            time: history.world().now(),
            selection,
        });
        let text = depiction.headline.expect("a headline").text;
        assert_eq!(*text != plain, loses, "{step} at {at}");
        if loses {
            snapshot::sentence("headlines: a crash loses copies in flight", &text, &["A"]);
        }
    }
}

/// Catches a `match` that handles only kills or only crashes, which the compiler wouldn't notice.
#[test]
fn an_idle_node_looks_the_same_after_a_kill_and_after_a_crash() {
    for preset in ["dynamo", "cassandra", "mysql"] {
        let script = json!([{"put": {"key": "cart", "value": ["tea"]}}, {"run_until": "idle"}]);
        let [killed, crashed] = [Run::kill, Run::crash].map(|take_down| {
            let mut run = run(preset, &script);
            let mut shown = Vec::new();
            for node in ["A", "B"] {
                take_down(&mut run, node).expect("a node");
                shown.extend(VIEWS.map(|view| run.svg("cart", view).ok()));
                let reply = run.put("Alice", "cart", &["jam"]).expect("a put");
                shown.push(Some(run.why(&reply).expect("an explanation")));
            }
            shown
        });
        assert!(killed[0].is_some() && killed == crashed, "{preset}");
    }
}
