//! Capacities, checked against arithmetic and queueing theory.

#[cfg(test)]
mod tests {
    use super::super::{PRESETS, file, play, totals};
    use crate::dynamo::ids::{ClientId, NodeId};
    use crate::dynamo::quorum::level::Needed;
    use crate::scenario::{self, Played, scale::ScalePlan};
    use crate::sim::command::{ClientOp, Command, Invocation};
    use crate::sim::job::JobStep;
    use crate::sim::random::{Stream, StreamPurpose};
    use crate::sim::trace::{Trace, TraceKind};
    use crate::sim::world::World;
    use crate::time::SimTime;
    use serde_json::Value;
    use std::collections::BTreeMap;
    use std::rc::Rc;

    const INSTANT: &str = r#""latency": {"fixed": "0ms"}, "client_latency": {"fixed": "0ms"}"#;

    fn even(preset: &str, nodes: u32) -> String {
        format!(
            r#""preset": "{preset}", "nodes": {nodes}, "ring": {{"from": 0, "to": 35999}}, "capacity": 100"#
        )
    }

    /// Returns the total number of jobs that the nodes get from one shopper's read, put and reload.
    fn jobs(preset: &str, nodes: u32) -> u32 {
        match preset {
            "cassandra" => 2 + 3 + 2,
            "dynamodb" => 1 + 3 + 1,
            "mysql" => 1 + nodes + 1,
            _ => 3 + 3 + 3,
        }
    }

    fn traffic_report(played: &Played) -> Value {
        serde_json::to_value(scenario::report(played)).expect("JSON")["traffic"].take()
    }

    fn shares(busy: &Value) -> Vec<f64> {
        busy.as_object().expect("shares").values().filter_map(Value::as_f64).collect()
    }

    #[test]
    fn at_seventy_percent_of_the_ceiling_the_nodes_are_seventy_percent_busy() {
        for (preset, nodes) in
            PRESETS.into_iter().flat_map(|it| [3, 6, 12].map(|nodes| (it, nodes)))
        {
            let rate = 70 * nodes / jobs(preset, nodes);
            let steps = format!(
                r#"{{"traffic": {{"visits_per_second": {rate}, "keys": 1000}}}}, {{"advance": "4s"}}"#
            );
            let report = traffic_report(&play(&file(1, &even(preset, nodes), "", &steps)));
            let mean = shares(&report["busy"]).iter().sum::<f64>() / f64::from(nodes);
            let expected = f64::from(rate * jobs(preset, nodes)) / f64::from(100 * nodes);
            assert!(
                (mean - expected).abs() < 0.05,
                "{preset}, {nodes} nodes: {mean}, not {expected}"
            );
            assert_eq!(report["not_saved"], 0, "{preset}, {nodes} nodes");
            assert_eq!(shares(&report["seconds"][2]["busy"]).len(), nodes as usize);
        }
    }

    #[test]
    fn a_run_without_a_capacity_reports_no_shares() {
        let report =
            traffic_report(&play(&file(1, "", "", r#"{"traffic": true}, {"advance": "1s"}"#)));
        assert_eq!((report.get("busy"), report["seconds"][0].get("busy")), (None, None));
    }

    /// Pollaczek and Khinchine: with random arrivals and a fixed service time, the mean wait is
    /// ρ / (2 (1 − ρ)) service times. The wait is measured at the client, on a network without latency.
    #[test]
    #[ignore = "slow: `cargo xtask test --native` runs it"]
    fn one_node_with_random_arrivals_waits_like_an_m_d_1_queue() {
        const JOBS: u32 = 50_000;
        const SERVICE_US: f64 = 1_000.0;
        let setup = scenario::parse(&file(1, r#""nodes": 1, "capacity": 1000"#, INSTANT, ""))
            .expect("valid");
        let get = Rc::new(Command::Invoke(Invocation {
            client: ClientId(0),
            key: "cart".into(),
            via: Some(NodeId(0)),
            fails_over: false,
            operation: ClientOp::GET,
            needed: Needed::default(),
        }));
        for busy in [0.5, 0.8] {
            let (mut world, mut trace) = (World::new(setup.setup()), Trace::new());
            let (mut dice, mut at) = (Stream::new(7, StreamPurpose::Practice), 0.0);
            let (mut asked, mut waits) = (BTreeMap::new(), Vec::new());
            for job in 0..=JOBS {
                at -= SERVICE_US / busy
                    * ((dice.below(1 << 52) + 1) as f64 / (1_u64 << 52) as f64).ln();
                let until = if job < JOBS {
                    SimTime(crate::checked::truncate(at))
                } else {
                    SimTime(u64::MAX)
                };
                while world.next_event_at().is_some_and(|next| next <= until) {
                    world.step(&mut trace);
                }
                for event in trace.events() {
                    if let TraceKind::Answered(_, reply, true) = &event.kind {
                        let took = event.at.since(asked.remove(&reply.op).expect("a request"));
                        waits.push(took.as_us() as f64 / SERVICE_US - 1.0);
                    }
                }
                trace.clear();
                asked.insert(world.next_op(), until);
                (job < JOBS).then(|| world.apply(until, &get, &mut trace));
            }
            assert_eq!(waits.len(), JOBS as usize);
            let (mean, expected) =
                (waits.iter().sum::<f64>() / f64::from(JOBS), busy / (2.0 * (1.0 - busy)));
            assert!((mean / expected - 1.0).abs() < 0.15, "at {busy}: {mean}, not {expected}");
        }
    }

    /// Returns the times, in milliseconds, at which a job reached `step` in the given scenario.
    fn times(cluster: &str, steps: &str, step: JobStep) -> Vec<u64> {
        let played = play(&file(1, cluster, INSTANT, &format!(r#"{steps}, {{"advance": "5s"}}"#)));
        let events = played.history.trace().iter();
        let events = events.filter(|it| matches!(it.kind, TraceKind::Job(_, of) if of == step));
        events.map(|event| event.at.as_us() / 1_000).collect()
    }

    #[test]
    fn a_queue_holds_a_quarter_second_and_a_pause_freezes_it_and_a_crash_empties_it() {
        let cluster = r#""nodes": 1, "capacity": 10"#;
        let burst = [r#"{"get": {"client": "Alice", "key": "cart"}}"#; 5].join(",");
        assert_eq!(times(cluster, &burst, JobStep::Served), [100, 200, 300]);
        assert_eq!(times(cluster, &burst, JobStep::Dropped), [0, 0]);
        let paused = format!(
            r#"{burst}, {{"at": "130ms", "pause": ["A"]}}, {{"at": "1130ms", "resume": ["A"]}}"#
        );
        assert_eq!(times(cluster, &paused, JobStep::Served), [100, 1_200, 1_300]);
        let crashed =
            format!(r#"{burst}, {{"at": "130ms", "crash": ["A"]}}, {{"restart": ["A"]}}"#);
        assert_eq!(times(cluster, &crashed, JobStep::Served), [100]);
        assert_eq!(times(cluster, &crashed, JobStep::Wiped), [130, 130]);
    }

    #[test]
    fn a_slow_follower_goes_stale_and_catches_up_while_the_shop_stays_open() {
        let steps = r#"{"traffic": {"visits_per_second": 37, "keys": 1000}},
        {"at": "1s", "capacity": {"node": "B", "per_second": 30}},
        {"at": "6s", "capacity": {"node": "B", "per_second": null}}, {"at": "16s", "traffic": false}"#;
        let played = play(&file(1, &even("mysql", 6), "", steps));
        // A sixth of the reloads go to B. A few overtake a write even at a follower that keeps up.
        let stale = [4..8, 12..16].map(|seconds| totals(&played, seconds).stale);
        assert!(stale[0] >= 10 && stale[1] <= 3, "{stale:?} of 148");
    }

    #[test]
    fn a_saved_run_keeps_its_capacities_and_time_outs() {
        let steps = r#"{"traffic": true}, {"at": "300ms", "capacity": {"node": "B", "per_second": 20}},
        {"at": "600ms", "set": {"capacity": 50}}, {"at": "900ms", "set": {"capacity": null}},
        {"at": "1s", "capacity": {"node": "B", "per_second": null}}, {"advance": "300ms"}"#;
        let text = file(1, r#""capacity": 100, "replica_timeout": "60ms""#, "", steps);
        let (scenario, played) = (scenario::parse(&text).expect("valid"), play(&text));
        let again = play(&scenario::save(&scenario, &played.history));
        assert_eq!(again.history.summary().fingerprint(), played.history.summary().fingerprint());
        let policy = Some(&scenario.setup().policy);
        let blank = scenario.edited(scenario::SetupEdit::Cluster(scenario::NewCluster {
            policy,
            ..Default::default()
        }));
        assert_eq!(blank.expect("valid").setup().policy, scenario.setup().policy);
    }

    #[test]
    fn a_capacity_is_rejected_where_it_has_no_meaning() {
        let own = |fields: &str| format!(r#""script": [{{"capacity": {{{fields}}}}}]"#);
        for (fields, place) in [
            (r#""cluster": {"capacity": 0}"#.to_owned(), "cluster.capacity"),
            (r#""cluster": {"capacity": 1000001}"#.to_owned(), "cluster.capacity"),
            (r#""cluster": {"capacity": 100}, "network": "manual""#.to_owned(), "cluster.capacity"),
            (
                r#""network": "manual", "script": [{"set": {"capacity": 5}}]"#.to_owned(),
                "set.capacity",
            ),
            (
                own(r#""node": "B", "per_second": 5"#) + r#", "network": "manual""#,
                "script[0].capacity",
            ),
            (own(r#""node": "Z", "per_second": 5"#), "capacity.node"),
            (own(r#""node": "B""#), "per_second"),
        ] {
            let problem =
                scenario::parse(&format!(r#"{{"version": 1, {fields}}}"#)).expect_err(&fields);
            assert!(problem.to_string().contains(place), "{problem}");
        }
    }

    #[test]
    #[ignore = "slow: `cargo xtask test --native` runs it"]
    fn the_measured_rates_are_near_the_ceilings_and_a_hot_cart_gains_nothing() {
        let scenario = scenario::parse(&file(1, &even("dynamo", 6), "", "")).expect("valid");
        let mut scaling =
            ScalePlan::new(&scenario, &scenario.setup().policy).expect("a plan").scaling();
        while !scaling.is_done() {
            scaling.advance(777);
        }
        let ceilings =
            ["dynamo", "mysql"].map(|it| [3, 6, 9, 12].map(|nodes| 100 * nodes / jobs(it, nodes)));
        for (rate, ceiling) in scaling.rates.iter().zip(ceilings.as_flattened()) {
            assert!(
                u32::from(*rate).abs_diff(*ceiling) * 100 <= 15 * ceiling,
                "{:?}",
                scaling.rates
            );
        }
        assert!(
            scaling.rates[8..12].iter().all(|rate| (15..=36).contains(rate)),
            "{:?}",
            scaling.rates
        );
    }
}
