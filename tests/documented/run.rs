//! Calls every method of `Run`, and reads every field of its replies.

use quorumscope::dynamo::message::RequestOutcome;
use quorumscope::scenario::Problem;
use quorumscope::{Reply, Run, Sibling};
use std::collections::BTreeMap;
use std::time::Duration;

#[test]
fn a_partition_makes_siblings_and_a_merge_ends_them() -> Result<(), Problem> {
    let mut run = Run::new(&["A", "B", "C", "D"], &["Alice", "Bob"])?;
    run.partition(&[&["A", "B", "Alice"], &["C", "D", "Bob"]])?;
    assert!(run.put("Alice", "cart", &["milk"])?.is_ok());
    assert!(run.put("Bob", "cart", &["eggs"])?.is_ok());
    run.heal()?;
    run.wait(Duration::from_secs(60))?;
    let read: Reply = run.get("Alice", "cart")?;
    assert_eq!(read.siblings.len(), 2);
    assert!(run.why(&read)?.contains("Bob"));
    assert!(run.svg("cart", "versions")?.contains("eggs"));
    run.merge("Alice", "cart")?;
    run.wait(Duration::from_secs(1))?;
    for replica in run.replicas("cart") {
        assert_eq!(run.stored(&replica, "cart")?.len(), 1);
        assert_eq!(run.hints(&replica)?, Vec::<String>::new());
    }
    assert!(run.verdict("cart")?.lost_acknowledged_writes.is_empty());
    let again = Run::from_json(&run.to_json()?)?;
    assert_eq!(again.history().trace(), run.history().trace());
    let warnings: &[Problem] = again.warnings();
    assert_eq!(warnings, []);
    Ok(())
}

#[test]
fn a_kill_lets_the_copies_in_flight_arrive() -> Result<(), Problem> {
    let mut run = Run::from_json(
        r#"{"version": 1, "cluster": {"nodes": 3}, "clients": ["Alice"], "script": [],
            "network": {"latency": {"fixed": "10ms"}, "client_latency": {"fixed": "5ms"}}}"#,
    )?;
    run.step(r#"{"put": {"id": "write", "key": "cart", "value": ["tea"], "via": "A"}}"#)?;
    run.wait(Duration::from_millis(10))?;
    run.kill("A")?;
    run.wait(Duration::from_secs(5))?;
    assert_eq!(run.request("write")?.outcome, RequestOutcome::Unknown);
    assert_eq!(run.stored("B", "cart")?.len(), 1);
    assert!(run.svg("cart", "sequence")?.contains("tea"));
    Ok(())
}

#[test]
fn a_crash_loses_the_copies_in_flight_and_keeps_the_disk() -> Result<(), Problem> {
    let mut run = Run::from_json(
        r#"{"version": 1, "cluster": {"nodes": 3}, "clients": ["Alice"], "script": [],
            "network": {"latency": {"fixed": "10ms"}, "client_latency": {"fixed": "5ms"}}}"#,
    )?;
    run.step(r#"{"put": {"id": "write", "key": "cart", "value": ["tea"], "via": "A"}}"#)?;
    run.wait(Duration::from_millis(10))?;
    run.crash("A")?;
    run.wait(Duration::from_secs(5))?;
    assert_eq!(run.request("write")?.outcome, RequestOutcome::Unknown);
    assert_eq!(run.stored("B", "cart")?, []);
    run.restart("A")?;
    run.connect("Alice", "A")?;
    let Reply { siblings, coordinator, answered, latency, .. } = run.get("Alice", "cart")?;
    assert_eq!((coordinator, answered.len()), (Some("A".to_owned()), 2));
    assert_eq!(latency, Some(Duration::from_millis(30)));
    let Sibling { value, clock, .. } = &siblings[0];
    assert_eq!((value.to_string(), siblings[0].items()), ("[tea]".to_owned(), vec!["tea"]));
    assert_eq!(*clock, BTreeMap::from([("A".to_owned(), 1_u64)]));
    Ok(())
}

#[test]
fn a_story_is_played_or_names_its_bad_line() -> Result<(), Problem> {
    let mut run =
        Run::from_story("3 nodes, W = 3, R = 1, strict\nAlice puts milk, eggs via A\nKill C")?;
    assert!(!run.put("Alice", "cart:42", &["jam"])?.is_ok());
    assert_eq!(Run::from_story("Heal\nKill Z").expect_err("there is no Z").line(), 2);
    Ok(())
}
