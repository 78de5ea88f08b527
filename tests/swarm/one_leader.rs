//! Single-leader rules that need longer waits, more writes or more servers than the swarm generates.

use crate::scenario;
use serde_json::{Value, json};

fn file(nodes: u8, w: u8, script: &[Value]) -> String {
    let cluster = json!({"preset": "mysql", "nodes": nodes, "leader": "A", "request_timeout": "30s",
        "quorum": {"n": nodes, "r": 1, "w": w}});
    json!({"version": 1, "cluster": cluster, "clients": ["Ann"], "script": script}).to_string()
}

fn assert_holds(file: &str) {
    assert!(scenario::play(&scenario::parse(file).expect("a scenario")).held(), "{file}");
}

fn put(id: &str) -> Value {
    json!({"put": {"id": id, "client": "Ann", "value": id}})
}

#[test]
fn a_semi_sync_write_succeeds_once_a_follower_has_it_or_the_time_is_up() {
    let outages = [
        (json!({"crash": ["B"]}), json!({"restart": ["B"]})),
        (json!({"pause": ["B"]}), json!({"resume": ["B"]})),
        (json!({"partition": [["A"], ["B"]]}), json!({"heal": true})),
        (json!({"crash": ["B"]}), json!({"join": ["C"]})),
        (json!({"leave": ["B"]}), json!({"join": ["C"]})),
        (
            json!({"promote": {"node": "B", "fence": true}}),
            json!({"follow": {"node": "A", "leader": "B"}}),
        ),
    ];
    let at = |ms: u32| json!({"run_until": {"time": format!("{ms}ms")}});
    let is = |outcome| json!({"expect": {"op": "milk", "outcome": outcome}});
    for (begins, ends) in outages {
        for ms in [30, 300, 3_000, 9_000] {
            let waits = [begins.clone(), put("milk"), at(ms), is("pending")];
            let succeeds = [ends.clone(), at(ms + 950), is("ok")];
            assert_holds(&file(2, 2, &[&waits[..], &succeeds].concat()));
        }
        assert_holds(&file(
            2,
            2,
            &[begins, put("milk"), at(9_900), is("pending"), at(10_100), is("ok")],
        ));
    }
}

#[test]
fn a_follower_keeps_what_its_leader_lacks_however_many_writes_it_missed() {
    for (missed, is_ahead) in [(1, true), (63, true), (64, true), (130, true), (130, false)] {
        let delay = if is_ahead { "1h" } else { "1ms" };
        let mut script = vec![
            json!({"link": {"from": "A", "to": "B", "delay": delay}}),
            put("milk"),
            json!({"after": "1s", "crash": ["A", "C"]}),
            json!({"promote": {"node": "B", "fence": true}}),
        ];
        for number in 1..=missed {
            script.extend([put(&format!("v{number}")), json!({"advance": "50ms"})]);
        }
        let kept = if is_ahead { "milk".to_owned() } else { format!("v{missed}") };
        script.push(json!({"restart": ["C"]}));
        script.push(json!({"after": "5s", "expect": {"node": "C", "values": [kept]}}));
        assert_holds(&file(3, 1, &script));
    }
}

/// Returns expectations that none of `nodes` ever has the key `line` without the key `order`, and that all end up with
/// both.
fn expect_log_order(nodes: &[&str]) -> Vec<Value> {
    let has = |node, key| json!({"node": node, "key": key, "values": [key]});
    let in_order = |node| {
        let no_line = json!({"node": node, "key": "line", "absent": true});
        json!({"expect": {"always": {"any": [no_line, has(node, "order")]}}})
    };
    let complete = nodes.iter().map(|node| json!({"expect": has(*node, "line")}));
    nodes.iter().copied().map(in_order).chain(complete).collect()
}

fn put_key(key: &str) -> Value {
    json!({"put": {"id": key, "key": key, "value": key}})
}

#[test]
fn a_follower_never_has_a_later_write_without_an_earlier_one() {
    let link = |name: &str, effect: Value| json!({"link": {"from": "A", "to": "B", name: effect}});
    let faults = [
        (json!({"crash": ["B"]}), json!({"restart": ["B"]})),
        (json!({"partition": [["A", "C"], ["B"]]}), json!({"heal": true})),
        (link("drop", true.into()), link("clear", true.into())),
        (link("delay", "300ms".into()), link("clear", true.into())),
    ];
    let meanwhile = [
        vec![],
        vec![json!({"wipe": {"nodes": ["B"]}})],
        vec![json!({"crash": ["A"]}), json!({"restart": ["A"]})],
        vec![json!({"promote": {"node": "C", "fence": true}})],
    ];
    for (begins, ends) in &faults {
        for (steps, w) in meanwhile.iter().flat_map(|steps| [(steps, 1), (steps, 2)]) {
            for ms in [45, 100, 700] {
                let wait = json!({"advance": format!("{ms}ms")});
                let first = [begins.clone(), put_key("order"), wait, ends.clone()];
                let second = [put_key("line"), json!({"advance": "5s"})];
                let expected = expect_log_order(&["B", "C"]);
                assert_holds(&file(3, w, &[&first[..], steps, &second, &expected].concat()));
            }
        }
    }
}

#[test]
fn a_follower_that_missed_many_writes_gets_all_keys_as_of_one_moment() {
    let mut script =
        vec![json!({"crash": ["A", "C"]}), json!({"promote": {"node": "B", "fence": true}})];
    for number in 0..70 {
        script.push(json!({"after": "50ms", "put": {"key": "order", "value": number.to_string()}}));
    }
    script.extend([json!({"advance": "50ms"}), put_key("order"), json!({"advance": "50ms"})]);
    script.extend([
        put_key("line"),
        json!({"after": "1s", "restart": ["C"]}),
        json!({"advance": "5s"}),
    ]);
    script.extend(expect_log_order(&["C"]));
    assert_holds(&file(3, 1, &script));
}

#[test]
fn w_is_at_most_16_however_many_servers_there_are() {
    assert_holds(&file(20, 16, &[]));
    let problem = scenario::parse(&file(20, 17, &[])).expect_err("too large");
    assert!(problem.sentence().contains("16"), "{problem}");
}
