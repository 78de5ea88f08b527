//! Checks that current output still contains every recorded field and value.

use serde_json::Value;

/// The fields whose values may change between releases: sentences, and numbers that depend on the engine version. Only
/// their presence and JSON type are checked.
const ONLY_THERE: [&str; 5] = ["events", "fingerprint", "found", "sentence", "warnings"];

/// The released results that were wrong, and so may differ now. They can come from commands, links, receipts, marks,
/// lessons and stored runs. Each row has the end of the result's label and the JSON paths that now differ, as a test
/// failure prints them: `("modulo", &[".right[1]"])`. A path covers everything inside it. Give each row's reason in a
/// comment.
const CORRECTED: &[(&str, &[&str])] = &[
    // The first question's answer depended on equal latencies, so it's retired and no longer graded.
    ("regions", &[".right"]),
    // Marking succeeded although it couldn't mark anything.
    ("marks mistakes/odd.json --assignment #lesson=quorum", &[".code"]),
    ("marks mistakes/odd.json --assignment lessons/a-dead-replica.json", &[".code"]),
    // Paxos skipped the queues. Each of its phases is a job.
    (
        "busy-seats.json --json",
        &[
            ".prints.ops[0].completed_us",
            ".prints.ops[1].completed_us",
            ".prints.ops[2].completed_us",
        ],
    ),
];

/// Asserts that `now` contains everything in `recorded`, except what `CORRECTED` lists for the label `what`.
pub fn hold(what: &str, recorded: &Value, now: &Value) {
    let mut faults = Vec::new();
    compare("", recorded, now, &mut faults);
    let faults = uncorrected(CORRECTED, what, faults);
    assert!(faults.is_empty(), "{what}:\n{}", faults.join("\n"));
}

/// Returns `faults` without the known exceptions, which `corrected` lists for the label `what`. An exception that matches
/// no fault is reported as a new fault, so that the list can't go stale.
fn uncorrected(corrected: &[(&str, &[&str])], what: &str, mut faults: Vec<String>) -> Vec<String> {
    let rows = corrected.iter().filter(|(label, _)| what.ends_with(label));
    for place in rows.flat_map(|(_, places)| *places) {
        let before = faults.len();
        faults.retain(|fault| {
            !fault.strip_prefix(place).is_some_and(|rest| rest.starts_with([' ', '.', '[']))
        });
        if faults.len() == before {
            faults.push(format!("CORRECTED lists {place}, but it still holds"));
        }
    }
    faults
}

fn compare(place: &str, recorded: &Value, now: &Value, faults: &mut Vec<String>) {
    match (recorded, now) {
        (Value::Object(recorded), Value::Object(now)) => {
            for (name, recorded) in recorded {
                let place = format!("{place}.{name}");
                match now.get(name) {
                    None => faults.push(format!("{place} is missing")),
                    Some(now) if ONLY_THERE.contains(&name.as_str()) => {
                        if std::mem::discriminant(recorded) != std::mem::discriminant(now) {
                            faults.push(format!("{place} was {recorded}, and is {now}"));
                        }
                    }
                    Some(now) => compare(&place, recorded, now, faults),
                }
            }
        }
        (Value::Array(recorded), Value::Array(now)) if recorded.len() == now.len() => {
            for (at, (recorded, now)) in recorded.iter().zip(now).enumerate() {
                compare(&format!("{place}[{at}]"), recorded, now, faults);
            }
        }
        _ if recorded == now => {}
        _ => faults.push(format!("{place} was {recorded}, and is {now}")),
    }
}

#[cfg(test)]
mod tests {
    use super::{compare, uncorrected};
    use serde_json::json;

    #[test]
    fn only_what_was_recorded_counts() {
        let recorded = json!({"ops": [{"id": "p", "acks": ["A"]}], "fingerprint": "12"});
        let faults = |now| {
            let mut faults = Vec::new();
            compare("", &recorded, &now, &mut faults);
            faults.len()
        };
        let more =
            json!({"ops": [{"id": "p", "acks": ["A"], "r": 2}], "fingerprint": "34", "n": 1});
        assert_eq!(faults(more), 0);
        assert_eq!(faults(json!({"ops": [{"id": "p", "acks": ["B"]}], "fingerprint": "12"})), 1);
        assert_eq!(faults(json!({"ops": [{"id": "q"}], "fingerprint": 12})), 3);
        assert_eq!(faults(json!({"ops": [], "fingerprint": "12"})), 1);
    }

    #[test]
    fn a_correction_excuses_only_its_own_place() {
        let recorded = json!({"put": {"ms": [1, 2]}, "puts": 2});
        let faults = |what, now| {
            let mut faults = Vec::new();
            compare("", &recorded, &now, &mut faults);
            uncorrected(&[("shop.json", &[".put"])], what, faults).len()
        };
        assert_eq!(faults("run shop.json", json!({"put": {"ms": [3, 4]}, "puts": 2})), 0);
        assert_eq!(faults("run shop.json", json!({"put": {"ms": [3, 4]}, "puts": 3})), 1);
        assert_eq!(faults("run ring.json", json!({"put": {"ms": [3, 4]}, "puts": 2})), 2);
        assert_eq!(faults("run shop.json", recorded.clone()), 1);
    }
}
