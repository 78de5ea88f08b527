//! Tests `quorumscope history`.

use super::piped;
use serde_json::{Value, json};

const MODELS: [&str; 4] = ["linearizable", "sequential", "causal", "pram"];

fn judged(history: &str) -> Value {
    let ended = piped(&["history", "--json", "-"], history);
    assert_eq!(ended.code, 0, "{ended:?}");
    serde_json::from_str(&ended.output).expect("JSON")
}

#[test]
fn histories_step_down_the_ladder() {
    for (history, holds) in [
        ("A: Wx1@0-2\nB: Rx0@2-3", json!([true, true, true, true])),
        ("A: Wx1\nB: Rx0", json!([null, true, true, true])),
        ("A: Wx1@0-1\nB: Rx0@2-3", json!([false, true, true, true])),
        ("A: Wx1 Ry0\nB: Wy1 Rx0", json!([false, false, true, true])),
        ("A: Wx1\nB: Rx1 Wy1\nC: Ry1 Rx0", json!([false, false, false, true])),
        ("A: Wx1@0-2 Rx0@2-3", json!([false, false, false, false])),
        ("initially x=1, y=2\nR1(x)1 ->\nR2(y)2", json!([null, true, true, true])),
        ("initially x=1, y=2\nR1(x)2 R1(y)2", json!([false, false, false, false])),
        ("A: CAS(x,0,1)true\nB: CAS(x,0,2)true", json!([false, false, null, null])),
    ] {
        let report = judged(history);
        assert_eq!(json!(MODELS.map(|it| &report[it]["holds"])), holds, "{history}");
        let printed = piped(&["history", "-"], history).output;
        assert_eq!(judged(printed.split_once("\n\n").expect("what was understood").0), report);
    }
}

#[test]
fn a_verdict_has_its_proof() {
    let report = judged("A: Wy7@0 Wx1@1\nB: Rx0@2");
    assert_eq!(report["linearizable"]["clash"], json!([1, 2]));
    assert_eq!(report["sequential"]["order"], json!([0, 2, 1]));
}

#[test]
fn an_open_read_lists_what_each_model_allows() {
    let report = judged("A: Wx1@0 Wx2@1\nB: Rx1@1 Rx?@5");
    let allowed = MODELS.map(|it| &report[it]["open_reads"][0]["allowed"]);
    assert_eq!(json!(allowed), json!([["2"], ["1", "2"], ["1", "2"], ["1", "2"]]));
}

#[test]
fn a_doubt_about_the_text_is_noted() {
    assert!(judged("A: WX1 Rx0")["notes"].to_string().contains('X'));
    for history in ["A: W1(x)a R2(x)a", "W1(x)a -> R2(x)a", "A: Wx1\n  Rx1"] {
        assert!(judged(history)["notes"][0].is_string(), "{history}");
    }
    let history = "initial: lamb=off\nA: R(lamp)off";
    let report = judged(history);
    assert_eq!(report["initial"], json!({"lamp": "nil"}));
    for said in [report["notes"].to_string(), piped(&["history", "-"], history).output] {
        assert!(said.contains("initial: off") && said.contains("lamb"), "{said}");
    }
}

#[test]
fn bad_input_is_refused_with_its_line() {
    let ended = piped(&["history", "-"], "A: Wx1\nB: R(x");
    assert!(
        ended.code == 2 && ended.output.is_empty() && ended.complaints.contains("line 2"),
        "{ended:?}"
    );
}
