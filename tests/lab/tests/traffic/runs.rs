//! Traffic next to everything else that a run does.

use super::{PRESETS, file, play, shop};
use crate::check::durability::lost_writes;
use crate::check::judge::has_converged;
use crate::check::staleness::missed_by;
use crate::check::why::{Inquiry, Question};
use crate::dynamo::ids::{NodeId, OpId};
use crate::scenario;
use crate::sim::command::Command;
use crate::sim::history::Cursor;
use crate::sim::ledger::Ledger;
use crate::sim::trace::{Summary, Trace};
use crate::sim::traffic::Fate;
use crate::sim::world::World;
use crate::time::SimTime;

const BACKGROUND: &str = r#""gossip": {"every": "20ms"}, "anti_entropy": {"every": "500ms"}"#;
const BAD_DAY: &str = r#"{"traffic": {"keys": 20, "pause": "3ms", "hot_percent": 30}},
    {"at": "1s", "put": {"client": "Alice", "key": "cart", "value": ["milk"]}},
    {"at": "2s", "crash": ["B"]}, {"at": "3s", "restart": ["B"]},
    {"at": "4s", "get": {"client": "Bob", "key": "cart"}},
    {"at": "5s", "heal": true}"#;

#[test]
fn time_travel_and_saving_keep_the_same_run() {
    for preset in PRESETS {
        let cluster = format!(r#""preset": "{preset}", "gossip": {{"every": "200ms"}}"#);
        let text = file(1, &cluster, "", BAD_DAY);
        let mut run = play(&text).history;
        let (end, print) = (World::clone(run.world()), run.fingerprint());
        let saved = scenario::save(&scenario::parse(&text).expect("a scenario"), &run);
        let reopened = play(&saved).history;
        assert!(**reopened.world() == end && reopened.fingerprint() == print, "{preset}: reopened");

        run.seek(Cursor(run.edge().0 / 3));
        let future = run.commands()[run.done().len()..].to_vec();
        assert!(future.iter().all(|logged| run.act(logged.at, Command::clone(&logged.command))));
        assert!(**run.world() == end && run.fingerprint() == print, "{preset}: the same branch");

        run.act(end.now(), Command::Crash(vec![NodeId(0)]));
        assert_ne!(run.fingerprint(), print);
        run.take_back().expect("a command");
        assert!(**run.world() == end && run.fingerprint() == print, "{preset}: undone");

        let sample = end.shop().and_then(|shop| shop.seconds()[2].sample(Fate::Saved));
        run.watch(sample.expect("a saved visit"));
        assert!(Ledger::of(run.whole_trace()).get(sample.expect("a visit").op).is_some());
        assert!(**run.world() == end && run.fingerprint() == print, "{preset}: watched");
    }
}

#[test]
fn thinning_drops_only_background_events_and_keeps_the_fingerprint() {
    let run = play(&file(1, BACKGROUND, "", BAD_DAY)).history;
    let (mut world, mut whole) = (World::clone(run.beginning()), Trace::new());
    for logged in run.commands() {
        while world.steps() < logged.after.0 {
            world.step(&mut whole);
        }
        world.apply(logged.at, &logged.command, &mut whole);
    }
    assert!(run.trace().len() * 2 < whole.events().len(), "most of the gossip is gone");
    assert_eq!(
        Ledger::of(run.trace()).iter().collect::<Vec<_>>(),
        Ledger::of(whole.events()).iter().collect::<Vec<_>>()
    );
    let unthinned = Summary::default().and_then(whole.events()).with_traffic(world.shop());
    assert_eq!(unthinned.fingerprint(), run.fingerprint());
}

#[test]
fn named_clients_keep_their_verdicts_and_explanations() {
    let steps = r#"{"traffic": true}, {"at": "1s", "partition": [["A"], ["B", "C"]]},
        {"put": {"client": "Alice", "key": "cart", "value": ["milk"], "via": "A"}},
        {"at": "2s", "get": {"client": "Bob", "key": "cart", "via": "B"}}, {"advance": "1s"},
        {"expect": {"verdict": {"key": "cart", "stale_reads": 1, "lost_acknowledged_writes": 0}}}"#;
    let cluster = r#""nodes": 3, "quorum": {"n": 3, "r": 1, "w": 1}"#;
    let played = play(&file(1, cluster, "", steps));
    let why = Inquiry::explain(&played.history, played.ended_at, Question::Reply(OpId(1)));
    let why = why.expect("an explanation");
    assert_eq!(why.write(), Some(OpId(0)));
    assert!(why.steps().is_some_and(|steps| !steps.is_empty()));
}

#[test]
fn a_named_client_gets_no_verdict_on_a_cart_of_the_shop() {
    let put = r#"{"put": {"client": "Alice", "key": "shop:1", "value": ["pen"]}}"#;
    let steps = format!(
        r#"{put}, {{"at": "1s", "traffic": {{"keys": 1}}}}, {{"advance": "1s"}}, {put},
        {{"at": "3s", "get": {{"client": "Bob"}}}}, {{"advance": "1s"}}"#
    );
    for preset in PRESETS {
        let text = file(1, &format!(r#""preset": "{preset}""#), "", &steps);
        let played = play(&text);
        let (ledger, world) = (Ledger::of(played.history.trace()), played.history.world());
        let key = shop(&played).carts().next().expect("a cart");
        assert_eq!(ledger.iter().filter(|op| op.is_acknowledged()).count(), 3, "{preset}");
        assert_eq!(lost_writes(&ledger, world, played.ended_at, key), [], "{preset}");
        assert_eq!(missed_by(&ledger, OpId(2), None), None, "{preset}");
    }
    let steps =
        r#"{"traffic": true}, {"expect": {"verdict": {"key": "shop:1", "stale_reads": 0}}}"#;
    let scenario = scenario::parse(&file(1, "", "", steps)).expect("a scenario");
    assert!(!scenario::play(&scenario).held());
}

#[test]
fn changes_of_members_finish_under_traffic() {
    for preset in PRESETS {
        let steps = r#"{"traffic": {"keys": 40}}, {"at": "1s", "join": ["F"]}, {"leave": ["C"]},
            {"at": "6s", "crash": ["D"]}, {"replace": {"node": "D", "by": "G"}}, {"at": "12s",
            "expect": {"members": ["A", "B", "E", "F", "G"]}}"#;
        let played = play(&file(1, &format!(r#""preset": "{preset}""#), "", steps));
        assert!(played.history.world().cluster().view.change.is_none(), "{preset}");
        assert_eq!(super::totals(&played, 11..12).not_saved, 0, "{preset}");
    }
}

#[test]
fn a_node_that_missed_many_writes_catches_up_under_traffic() {
    for preset in ["cassandra", "dynamodb", "mysql"] {
        // The long time-out stores the first hints out of log order.
        let cluster = format!(r#""preset": "{preset}", "nodes": 3, "replica_timeout": "400ms""#);
        let steps = r#"{"traffic": {"visits_per_second": 250}}, {"crash": ["B"]},
            {"at": "3s", "restart": ["B"]}, {"at": "4s", "traffic": false}, {"advance": "4s"}"#;
        let played = play(&file(1, &cluster, "", steps));
        let (run, world) = (&played.history, played.history.world());
        let hints =
            |world: &World| world.hosts().iter().map(|it| it.node.store().hints().len()).sum();
        let (before, after): (usize, usize) =
            (hints(&run.world_at_time(SimTime(2_999_000))), hints(world));
        assert!(before > 300 && after == 0, "{preset}: {before} hints, then {after}");
        assert!(shop(&played).carts().all(|key| has_converged(world, key)), "{preset}");
    }
}
