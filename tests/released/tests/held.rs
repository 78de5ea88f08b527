//! Checks that current output still contains every recorded field and value.

use serde_json::Value;

/// Fields whose values may change: sentences, and numbers that depend on the engine version.
const ONLY_THERE: [&str; 5] = ["events", "fingerprint", "found", "sentence", "warnings"];

/// Asserts that `now` contains everything in `recorded`. `what` labels the failure message.
pub fn hold(what: &str, recorded: &Value, now: &Value) {
    let mut faults = Vec::new();
    compare("", recorded, now, &mut faults);
    assert!(faults.is_empty(), "{what}:\n{}", faults.join("\n"));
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
    use super::compare;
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
}
