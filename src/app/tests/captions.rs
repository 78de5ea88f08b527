//! Captions, announcements and playback while nodes are down. B, C and D are the cart's replicas.

use super::live::{ALICE, BOB, click, request, workbench};
use crate::app::time_travel::announcement::announcement;
use crate::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, Speed, TimeMsg, update};
use crate::depiction::Importance;
use crate::dynamo::note::Note;
use crate::effort;
use crate::sim::trace::{TraceKind, find};
use crate::text::log;

const SLOPPY: &str = "preset=dynamo";
const STRICT: &str = "preset=dynamo&sloppy=off";

/// Opens `link` and kills `count` nodes, starting at B. Alice puts before each kill.
fn with_dead(link: &str, count: u16) -> Model {
    let mut model = workbench(link);
    for node in 1..=count {
        request(&mut model, ALICE, ClientMsg::Put);
        click(&mut model, ClusterMsg::Crash(node));
    }
    model
}

fn via(node: u16, msg: ClientMsg) -> ClientMsg {
    ClientMsg::AskOnce(node, Box::new(msg))
}

fn logged(model: &Model) -> String {
    Vec::from_iter(model.depiction().account.iter().map(|line| &*line.text)).join("\n")
}

fn headline(model: &Model) -> String {
    model.depiction().headline.as_ref().expect("a headline").text.to_string()
}

fn is_pending(model: &Model) -> bool {
    model.history().world().clients().iter().any(|client| !client.pending.is_empty())
}

/// Sends the message from `step` repeatedly until the requests have ended. Returns the headline shown before each one.
fn headlines(model: &mut Model, step: fn() -> TimeMsg) -> Vec<String> {
    let mut seen = Vec::new();
    while is_pending(model) {
        seen.push(headline(model));
        update(model, step());
        assert!(seen.len() < 1_000, "the request never ends");
    }
    seen
}

#[test]
fn a_dead_node_neither_suspects_nor_trusts() {
    let mut model = workbench(
        r#"{"version": 1, "network": "manual", "script": [],
            "cluster": {"preset": "cassandra", "nodes": ["A", "B", "C"]}}"#,
    );
    for msg in [ClusterMsg::Crash(2), ClusterMsg::Crash(1), ClusterMsg::restart(1)] {
        click(&mut model, msg);
    }
    let lines = logged(&model);
    for sentence in [log::suspects, log::trusts] {
        assert!(lines.contains(&sentence("A", "B")), "{lines}");
        assert!(!lines.contains(&sentence("C", "B")), "{lines}");
    }
}

#[test]
fn a_refusal_after_forwarding_says_that_nothing_was_stored() {
    let mut model = with_dead(STRICT, 3);
    request(&mut model, ALICE, via(0, ClientMsg::Put));
    let lines = logged(&model);
    assert!(lines.contains("forwards") && lines.contains("Nothing was stored"), "{lines}");
    assert!(!lines.contains("was sent"), "{lines}");
}

#[test]
fn a_coordinator_stands_in_itself_and_has_no_stale_data() {
    let mut model = with_dead(SLOPPY, 1);
    request(&mut model, BOB, via(4, ClientMsg::Get));
    let lines = logged(&model);
    assert!(lines.contains("stands in itself") && lines.contains("had no copy"), "{lines}");
    assert!(!lines.contains("stale"), "{lines}");
}

#[test]
fn a_cart_keeps_its_order_beside_a_stale_copy() {
    let mut model = with_dead(STRICT, 1);
    update(&mut model, Msg::Client(ALICE, ClientMsg::AddItem("eggs".to_owned())));
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::restart(1));
    assert_eq!(model.depiction().stage.nodes[2].holds[0].items.join(", "), "milk, eggs");
}

/// Kills every node but A, and then starts Alice's request at the default speed. If the quorum is sloppy, A holds a
/// hint.
fn searching(link: &str, msg: ClientMsg) -> Model {
    let mut model = workbench(link);
    for node in 2..=5 {
        click(&mut model, ClusterMsg::Crash(node));
    }
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::Crash(1));
    update(&mut model, TimeMsg::SetSpeed(Speed::COMMON));
    update(&mut model, Msg::Client(ALICE, msg));
    model
}

#[test]
fn failed_connections_share_a_caption_and_a_beat() {
    let seen = headlines(&mut searching(SLOPPY, ClientMsg::Get), || TimeMsg::Tick);
    assert!(seen[1].contains("connect to 5 nodes"), "{seen:#?}");
    let seen = headlines(&mut searching(SLOPPY, ClientMsg::Put), || TimeMsg::StepForward);
    for start in ["Alice couldn't connect to B, C and D", "A couldn't connect to B"] {
        assert!(seen.iter().any(|text| text.starts_with(start)), "{seen:#?}");
    }
}

#[test]
fn playback_does_not_dwell_on_dead_nodes() {
    let mut tenths = Vec::new();
    for link in [SLOPPY, STRICT] {
        for msg in [ClientMsg::Get, ClientMsg::Put] {
            tenths.push(headlines(&mut searching(link, msg), || TimeMsg::Frame(100_000)).len());
        }
    }
    assert!(tenths.iter().all(|tenths| *tenths < 65), "{tenths:?}");
}

#[test]
fn a_delivered_hint_leaves_the_headline_to_a_pending_request() {
    let mut model = with_dead(SLOPPY, 1);
    request(&mut model, ALICE, ClientMsg::Put);
    update(&mut model, ClusterMsg::restart(1));
    while model
        .history()
        .world()
        .flights()
        .all(|flight| flight.envelope.message.kind().is_background())
    {
        update(&mut model, TimeMsg::StepForward);
    }
    update(&mut model, Msg::Client(ALICE, via(0, ClientMsg::Put)));
    let seen = headlines(&mut model, || TimeMsg::StepForward);
    assert!(logged(&model).contains("hint is delivered"), "{}", logged(&model));
    assert!(seen.iter().all(|text| text.contains("Alice")), "{seen:#?}");
}

#[test]
fn a_result_is_announced_with_its_quorum() {
    for (dead, expected) in
        [(1, "needed 2, and D and C counted"), (2, "needed 2, and only D counted")]
    {
        for msg in [ClientMsg::Get, ClientMsg::Put] {
            let mut model = with_dead(STRICT, dead);
            request(&mut model, ALICE, via(3, msg));
            let depiction = model.depiction();
            let result =
                depiction.account.iter().rfind(|line| line.importance == Importance::Outcome);
            let heard = announcement(model.run(), result.expect("a result"));
            assert!(heard.contains(expected), "{heard}");
        }
    }
}

#[test]
fn announcements_name_as_many_nodes_as_the_engine_counted() {
    let mut checked = 0;
    let mut wrong = Vec::new();
    for file in effort::thinned(std::fs::read_dir("tests/scenarios").expect("the scenarios"), 31) {
        let path = file.expect("a file").path();
        let Ok(text) = std::fs::read_to_string(&path) else { continue };
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(text));
        let trace = model.history().whole_trace();
        let mut cache = model.run.caches.depiction.borrow_mut();
        let index = cache.index(model.history());
        for request in index.ledger.iter() {
            let Some(end) = request.completed_event else { continue };
            let mut reported = None;
            for event in index.operations[&request.op].events.iter().filter(|event| **event < end) {
                match find(trace, *event).map(|event| &event.kind) {
                    Some(TraceKind::Noted(_, Note::QuorumFailed { filled, .. })) => {
                        reported = Some(*filled)
                    }
                    Some(TraceKind::Noted(_, Note::QuorumMet { filled, .. })) => {
                        reported = Some(*filled);
                        break;
                    }
                    _ => {}
                }
            }
            let Some(filled) = reported else { continue };
            let named =
                index.final_count(model.history(), request.op).expect("a count").counted.len();
            checked += 1;
            if named != usize::from(filled) {
                wrong.push(format!("{}, {}: {named}, not {filled}", path.display(), request.op));
            }
        }
    }
    assert!(checked > effort::small_or(0, 100) && wrong.is_empty(), "of {checked}: {wrong:#?}");
}
