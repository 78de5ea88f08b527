//! Each limit closes the shop and gives its reason.

use super::{file, play, shop};
use crate::sim::traffic::Closing;

#[test]
fn a_limit_closes_the_shop_with_its_reason() {
    let one_node = r#""nodes": 1, "actor": "client""#;
    let sixteen_replicas =
        r#""nodes": 16, "quorum": {"n": 16, "r": 9, "w": 9}, "suspicion": "1ms""#;
    let cases = [
        (
            Closing::Shoppers,
            r#""nodes": 1"#,
            r#"{"traffic": {"visits_per_second": 1000, "pause": "1m"}}"#,
        ),
        (
            Closing::Siblings,
            r#""nodes": 1, "versioning": "vector-clock""#,
            r#"{"traffic": {"visits_per_second": 500, "keys": 1}}"#,
        ),
        (
            Closing::Clock,
            one_node,
            r#"{"network": {"client_latency": {"fixed": "1ms"}}}, {"traffic": {"visits_per_second": 100, "keys": 1}}"#,
        ),
        (
            Closing::Backlog,
            sixteen_replicas,
            r#"{"hold": "all"}, {"traffic": {"visits_per_second": 1000}}"#,
        ),
    ];
    for (limit, cluster, steps) in cases {
        let steps = format!(r#"{steps}, {{"advance": "8s"}}, {{"traffic": false}}"#);
        let played = play(&file(1, cluster, "", &steps));
        let (at, why) = shop(&played).closed().expect("the shop closed");
        assert_eq!((why, shop(&played).closed_at_limit()), (limit, Some((at, limit))));
        assert!(shop(&played).seconds().iter().all(|it| it.number * 1_000_000 <= at.as_us()));
    }
}

/// The cluster's only node is down in this test, so that each visit takes just two simulator steps.
#[test]
fn a_run_has_a_limited_number_of_visits_and_of_seconds() {
    for (limit, rate, visits) in [(Closing::Visits, 1_000, 200_000), (Closing::Seconds, 1, 14_401)]
    {
        let steps = format!(
            r#"{{"crash": ["A"]}}, {{"traffic": {{"visits_per_second": {rate}}}}}, {{"advance": "1d"}}"#
        );
        let played = play(&file(1, r#""nodes": 1"#, "", &steps));
        let why = shop(&played).closed().map(|(_, why)| why);
        assert_eq!((why, shop(&played).totals().not_saved), (Some(limit), visits));
    }
}
