//! Mostly idle runs that last hours or days. Events with no effect are thinned out of the history, and
//! nothing else changes as a result.

use crate::app::{ClientMsg, FileMsg, Model, Msg, Request, TimeMsg, update};
use crate::depiction::{RequestKind, RequestOutcome};
use crate::dynamo::ids::{ClientId, NodeId};
use crate::dynamo::node::Timer;
use crate::dynamo::quorum::level::Needed;
use crate::dynamo::value::Value;
use crate::projection::{DepictionCache, Selection, TimeWindow, View, depiction, whole_log};
use crate::scenario::{self, Player, Scenario};
use crate::sim::command::{ClientOp, Command, Invocation, WriteContext};
use crate::sim::history::{Cursor, History};
use crate::sim::ledger::Ledger;
use crate::sim::summary::fingerprint;
use crate::sim::trace::{Trace, TraceKind, find};
use crate::sim::world::World;
use crate::tests::it::wording::count_lines;
use crate::tests::scenarios::{files_of, read};
use crate::tests::snapshot;
use crate::text::log;
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Scenarios that are too long to check step by step.
const FOLDER: &str = "tests/long";
const CASSANDRA: &str = r#"{"version": 1, "seed": 3, "clients": ["Ann"],
    "cluster": {"preset": "cassandra", "nodes": ["A", "B", "C", "D", "E"],
        "preference": {"*": ["C", "A", "B", "D", "E"]}}}"#;
const RIAK: &str = r#"{"version": 1, "seed": 3, "clients": ["Ann"],
    "cluster": {"preset": "riak", "nodes": ["A", "B", "C", "D", "E"],
        "preference": {"*": ["C", "A", "B", "D", "E"]}}}"#;
const DYNAMO: &str = r#"{"version": 1, "seed": 3, "clients": ["Ann"],
    "cluster": {"preset": "dynamo", "nodes": ["A", "B", "C", "D", "E"],
        "preference": {"*": ["C", "A", "B", "D", "E"]}}}"#;
/// A memory budget small enough to force the history to drop snapshots.
const BYTES_FEW: u64 = 16 << 20;

fn parsed(text: &str) -> Scenario {
    scenario::parse(text).expect("a well-formed file")
}

fn at_s(s: u64) -> SimTime {
    SimTime(s * 1_000_000)
}

fn put(item: &str) -> Command {
    let value = Value::cart([item]);
    let operation = ClientOp::put(value, WriteContext::Last);
    let (client, key) = (ClientId(0), Rc::from("k"));
    Command::Invoke(Invocation {
        client,
        key,
        via: None,
        fails_over: false,
        operation,
        needed: Needed::default(),
    })
}

/// Returns timed commands for a run of `until_s` seconds: a put every five minutes, and a crash and restart that keep one
/// node down for most of the run.
fn commands(until_s: u64) -> Vec<(SimTime, Command)> {
    let writes = (0..until_s / 300).map(|number| (at_s(number * 300), put(&format!("{number}"))));
    let mut commands: Vec<_> = writes.collect();
    commands.push((at_s(100), Command::Crash(vec![NodeId(2)])));
    commands.push((at_s(until_s - 400), Command::Restart(vec![NodeId(2)])));
    commands.sort_by_key(|(at, _)| *at);
    commands
}

fn run_to(history: &mut History, until: SimTime) {
    while history.next_at().is_some_and(|next| next <= until) && history.step() {}
}

/// Plays the same run twice: in a `History` and in a bare `World`. Returns the history, the world's full trace, and a
/// snapshot of the world every `apart` steps.
fn twice(text: &str, until_s: u64, apart: u64) -> (History, Trace, Vec<World>) {
    let scenario = parsed(text);
    let mut history = History::new(scenario.setup()).within(BYTES_FEW);
    let mut world = World::new(scenario.setup());
    let (mut trace, mut worlds) = (Trace::new(), vec![world.clone()]);
    let mut look = |world: &World| {
        if world.steps().is_multiple_of(apart) {
            worlds.push(world.clone());
        }
    };
    for (at, command) in commands(until_s) {
        while world.next_event_at().is_some_and(|next| next <= at) {
            world.step(&mut trace);
            look(&world);
        }
        world.apply(at, &Rc::new(command.clone()), &mut trace);
        look(&world);
        assert!(history.act(at, command), "there is room");
    }
    while world.next_event_at().is_some_and(|next| next <= at_s(until_s)) {
        world.step(&mut trace);
        look(&world);
    }
    run_to(&mut history, at_s(until_s));
    assert_eq!(**history.world(), world);
    (history, trace, worlds)
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn runs_of_hours_and_days_hold_what_they_claim() {
    for path in files_of(FOLDER) {
        let played = scenario::play(&parsed(&read(&path)));
        for checked in &played.checked {
            let (step, found) = (checked.step, &checked.finding.found);
            assert!(checked.finding.held, "{}: script[{step}]: {found}", path.display());
        }
        let kept = played.history.whole_trace().len();
        let events = played.history.edge_world().trace_length();
        assert!(kept < 7_000 && events > 200_000, "{}: {kept} of {events}", path.display());
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn thinned_events_stay_in_the_fingerprint_and_the_counts() {
    for text in [CASSANDRA, RIAK, DYNAMO] {
        let (history, trace, _) = twice(text, 4_000, 10_000);
        let (kept, all) = (history.whole_trace().len(), trace.events().len());
        assert!(kept + 1_000 < all, "{text}: {kept} of {all}");
        assert_eq!(history.fingerprint(), fingerprint(trace.events()), "{text}");
        let mut sent = BTreeMap::new();
        for event in trace.events() {
            if let TraceKind::Sent(flight) = &event.kind {
                *sent.entry(flight.envelope.message.kind()).or_insert(0) += 1;
            }
        }
        assert_eq!(history.summary().sent(), &sent, "{text}");
        // All client requests and replies remain, with the same numbers.
        let (kept, all) = (Ledger::of(history.whole_trace()), Ledger::of(trace.events()));
        assert!(kept.iter().eq(all.iter()) && kept.iter().count() > 10, "{text}");
        for event in history.whole_trace() {
            assert_eq!(Some(event), find(trace.events(), event.number), "{text}");
            // Retained events keep their causes, back to the initial timer. The newest events haven't been
            // thinned yet, so their causes may be gone.
            let begins = matches!(
                event.kind,
                TraceKind::Fired(_, Timer::Gossip | Timer::AntiEntropy | Timer::Handoff)
            );
            let is_old = event.number < history.whole_from();
            let cause = event.cause.filter(|_| is_old && !begins);
            let is_there = |cause| find(history.whole_trace(), cause).is_some();
            assert!(cause.is_none_or(is_there), "{text}: {event}");
        }
    }
}

#[test]
fn a_quiet_run_grows_no_larger() {
    for text in [CASSANDRA, RIAK, DYNAMO] {
        let mut history = History::new(parsed(text).setup()).within(BYTES_FEW);
        for (at, command) in commands(1_200).into_iter().take(3) {
            history.act(at, command);
        }
        // The heartbeat window is full after 1,000 samples.
        run_to(&mut history, at_s(2_000));
        let (kept, bytes) = (history.whole_trace().len(), history.bytes());
        let mut most = (kept, bytes);
        for round in 1..=10 {
            run_to(&mut history, at_s(2_000 + round * 200));
            most = (most.0.max(history.whole_trace().len()), most.1.max(history.bytes()));
        }
        assert!(most.0 < kept + 4_600, "{text}: {kept} events are {}", most.0);
        assert!(most.1 < BYTES_FEW * 3 / 4, "{text}: {bytes} bytes are {}", most.1);
        assert!(!history.is_full());
    }
}

#[test]
fn many_gossiping_nodes_take_fewer_checkpoints_and_still_rewind_exactly() {
    let scenario = parsed(
        r#"{"version": 1, "cluster": {"preset": "cassandra", "nodes": 20, "virtual_nodes": 1}}"#,
    );
    let mut history = History::new(scenario.setup());
    let mut worlds = Vec::new();
    while history.edge().0 < 640 && history.step() {
        if history.edge().0.is_multiple_of(97) {
            worlds.push(World::clone(history.world()));
        }
    }
    assert_eq!(history.copies(), 1 + 640 / 128);
    for world in worlds.iter().rev() {
        history.seek(Cursor(world.steps()));
        assert_eq!(**history.world(), *world);
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn every_moment_of_a_thinned_stretch_is_found_again() {
    let (mut history, trace, worlds) = twice(CASSANDRA, 4_000, 937);
    assert!(history.copies() < history.edge().0 as usize / 64, "copies became fewer");
    for world in worlds.iter().chain(worlds.iter().rev()) {
        history.seek(Cursor(world.steps()));
        assert_eq!(**history.world(), *world);
        // Step back to a point that has no snapshot, then forward again.
        if let Some(before) = world.steps().checked_sub(1) {
            history.seek(Cursor(before));
            assert_eq!((history.world().steps(), history.next_at()), (before, Some(world.now())));
        }
        history.seek(Cursor(world.steps()));
        assert_eq!(**history.world(), *world);
    }
    for world in &worlds {
        history.seek_time(world.now());
        assert_eq!(history.world().now(), world.now());
        assert!(history.world().steps() >= world.steps());
        assert!(history.next_at().is_none_or(|next| next > world.now()));
    }
    for number in (0..trace.events().len() as u32).step_by(4_999) {
        history.seek_event(number);
        assert!(history.world().trace_length() > number);
        history.seek(Cursor(history.cursor().0 - 1));
        assert!(history.world().trace_length() <= number);
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn acting_in_a_thinned_stretch_matches_a_fresh_run() {
    let (mut history, ..) = twice(CASSANDRA, 4_000, 10_000);
    let before = history.fingerprint();
    let at = SimTime(at_s(1_234).0 + 567);
    history.seek_time(at);
    assert!(history.act(at, put("now")), "there is room");
    run_to(&mut history, at_s(3_000));
    let scenario = parsed(CASSANDRA);
    let mut straight = History::new(scenario.setup());
    for (then, command) in commands(4_000) {
        if then <= at {
            straight.act(then, command);
        }
    }
    straight.act(at, put("now"));
    run_to(&mut straight, at_s(3_000));
    assert_eq!(history.world(), straight.world());
    assert_eq!(history.fingerprint(), straight.fingerprint());
    assert_eq!(history.summary().sent(), straight.summary().sent());
    let saved = parsed(&scenario::save(&scenario, &history));
    assert_eq!(scenario::play(&saved).history.fingerprint(), history.fingerprint());
    history.switch(crate::sim::history::BranchId(0));
    assert_eq!(history.fingerprint(), before, "the other branch is unchanged");
}

#[test]
fn the_picture_beside_a_thinned_stretch_is_the_same_whenever_it_was_begun() {
    let scenario = parsed(CASSANDRA);
    let mut history = History::new(scenario.setup()).within(BYTES_FEW);
    let selection = Selection { key: Rc::from("k"), show_background: true, ..Selection::default() };
    let mut cache = DepictionCache::default();
    let mut look = |history: &History| {
        let view = View { history, time: history.world().now(), selection: &selection };
        let (grown, anew) = (cache.depiction(&view), depiction(&view));
        assert_eq!(grown, anew, "at {}", history.world().now());
        anew
    };
    for (at, command) in commands(2_000) {
        history.act(at, command);
        look(&history);
        run_to(&mut history, at + crate::time::SimDuration::from_s(60));
        look(&history);
    }
    run_to(&mut history, at_s(2_000));
    look(&history);
    let lines = whole_log(&history);
    let ask = log::RequestSubject { client: "*", kind: RequestKind::Put, key: "k" };
    let tally = log::Tally { filled: 2, needed: 2, mends: false, reads_first: false };
    let acknowledged = log::ended(ask, RequestOutcome::Ok, tally);
    assert_eq!(count_lines(&lines, &acknowledged), 6, "every write is reported");
    assert_eq!(count_lines(&lines, &log::restarted(&["*"])), 1, "{lines:#?}");
    let whole = Selection { window: TimeWindow::Whole, ..selection.clone() };
    let whole =
        depiction(&View { history: &history, time: history.world().now(), selection: &whole });
    assert_eq!(whole.timeline.lanes.iter().map(|lane| lane.outages.len()).sum::<usize>(), 1);
    // Inside a thinned stretch, messages in flight are still drawn and described.
    for number in 0..40 {
        history.seek_time(SimTime(at_s(400).0 + number * 100_000));
        let shown = look(&history);
        let under_way = history.world().messages().count();
        assert_eq!(
            shown.stage.flights.iter().filter(|one| one.status.is_in_flight()).count(),
            shown.in_flight
        );
        assert!(shown.in_flight <= under_way);
        for flight in history.world().messages() {
            let selection = Selection { message: Some(flight.id.0), ..selection.clone() };
            let view =
                View { history: &history, time: history.world().now(), selection: &selection };
            assert!(depiction(&view).message.is_some_and(|panel| panel.sent == flight.sent_at));
        }
    }
}

#[test]
fn a_limit_names_what_lets_the_run_last_longer() {
    let script = r#""script": [{"advance": "1h"}]}"#;
    let long = CASSANDRA.trim_end_matches('}').to_owned() + "}}, " + script;
    let last = |played: &scenario::Played| {
        let checked = played.checked.last().expect("a finding");
        assert!(!checked.finding.held);
        checked.finding.found.clone()
    };
    // Where a run stops depends on the size of the engine's types.
    let without_numbers = |text: &str| {
        let words = text.split(' ');
        let words = words.map(|word| if word.contains(char::is_numeric) { "#" } else { word });
        words.collect::<Vec<_>>().join(" ")
    };
    let found = last(&scenario::play_at_most(&parsed(&long), 1_000));
    snapshot::sentence("runs: too many steps", &without_numbers(&found), &["gossip"]);
    assert!(found.contains("1000"), "{found}");
    let found = last(&scenario::play_within(&parsed(&long), 64 << 10));
    snapshot::sentence("runs: too much memory", &without_numbers(&found), &[]);
    assert!(scenario::play(&parsed(&long)).checked.is_empty(), "an hour is no limit");
}

#[test]
fn a_script_that_is_played_in_pieces_is_the_same_run() {
    for path in files_of("tests/scenarios").iter().step_by(3) {
        let scenario = parsed(&read(path));
        let whole = scenario::play(&scenario);
        let mut player = Player::new(&scenario, scenario::RunLimits::of_bytes(48 << 20));
        while !player.go_on(&scenario, 7) {}
        let pieces = player.played(&scenario);
        let findings = |played: &scenario::Played| -> Vec<(usize, bool, String)> {
            let found = |one: &scenario::CheckedExpectation| {
                (one.step, one.finding.held, one.finding.found.clone())
            };
            played.checked.iter().map(found).collect()
        };
        assert_eq!(findings(&whole), findings(&pieces), "{}", path.display());
        assert_eq!(whole.ended_at, pieces.ended_at, "{}", path.display());
        assert_eq!(whole.history.fingerprint(), pieces.history.fingerprint(), "{}", path.display());
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_long_run_is_opened_between_frames() {
    let text = read(&files_of(FOLDER)[0]);
    let whole = scenario::play(&parsed(&text));
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    update(&mut model, Msg::Time(TimeMsg::Pause));
    let before = model.depiction();
    update(&mut model, Msg::File(FileMsg::OpenText(text.clone())));
    assert!(model.run().is_opening() && model.is_moving(), "it is too long for one go");
    assert!(model.notices().last().is_some_and(|notice| &*notice.text == log::opening()));
    assert_eq!(model.depiction().account, before.account, "the run on screen stays meanwhile");
    let mut frames = 0;
    while model.run().is_opening() {
        update(&mut model, Msg::Time(TimeMsg::Frame(16_000)));
        frames += 1;
    }
    assert!((2..40).contains(&frames), "{frames} frames");
    assert!(!model.is_moving());
    update(&mut model, Msg::Time(TimeMsg::JumpToEnd));
    assert_eq!(model.position().now, whole.history.edge_world().now());
    let Some(Request::CopyLink(link)) = update(&mut model, Msg::File(FileMsg::Share)).pop() else {
        panic!("a link")
    };
    assert!(link.contains(&format!("{:016x}", whole.history.fingerprint())), "{link}");
    // Acting on the current run cancels the pending open.
    let mut other = Model::new();
    update(&mut other, Msg::File(FileMsg::OpenText(text)));
    update(&mut other, Msg::Client(0, ClientMsg::Put));
    assert!(!other.run().is_opening());
    assert!(other.notices().iter().any(|notice| &*notice.text == log::not_opened_after_all()));
}
