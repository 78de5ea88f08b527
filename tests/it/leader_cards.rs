//! Clusters with leaders have a log. Their cards show no siblings, vector clocks, contexts or hints.

use crate::depiction::{Depiction, FlightLabel, NodeStatus, Order, VersionClock};
use crate::effort;
use crate::projection::{DepictionCache, Selection, View};
use crate::scenario;
use crate::sim::history::Cursor;
use crate::tests::scenarios::{files, files_of, read};
use std::collections::BTreeSet;
use std::rc::Rc;

fn check(depiction: &Depiction, place: &str, seen: &mut BTreeSet<&'static str>) {
    let Depiction { stage, versions, replicas, clients, .. } = depiction;
    for node in stage.nodes.iter() {
        assert!(node.holds.iter().all(|value| value.letter.is_none()), "{place}");
        assert!(node.hints_for.is_empty(), "{place}");
        assert!(!matches!(node.status, Some(NodeStatus::KeepsFor(_))), "{place}");
        seen.extend(matches!(node.status, Some(NodeStatus::LogsFor(_))).then_some("log"));
    }
    for flight in stage.flights.iter() {
        let is_hint = matches!(flight.label, FlightLabel::Handoff | FlightLabel::HintedPut(_));
        assert!(!is_hint && flight.versions.is_empty(), "{place}");
        assert!(!matches!(flight.label, FlightLabel::Copy(2..)), "{place}");
    }
    assert!(versions.order == Order::Leader && versions.shared_clock.is_empty(), "{place}");
    assert!(versions.versions.iter().all(|version| version.letter.is_none()), "{place}");
    seen.extend((versions.live > 1).then_some("diverged"));
    let stored = replicas.rows.iter().flat_map(|row| &row.siblings);
    let held = stored.chain(clients.iter().flat_map(|client| &client.siblings));
    let mut clocks =
        held.map(|one| &one.clock).chain(versions.versions.iter().map(|one| &one.clock));
    assert!(clocks.all(|clock| *clock == VersionClock::default()), "{place}");
    assert!(clients.iter().all(|client| client.context.is_empty()), "{place}");
    assert!(depiction.node.as_ref().is_some_and(|node| node.has_log), "{place}");
    assert_eq!(!stage.is_ring, depiction.quorum.is_n_fixed, "{place}");
}

#[test]
fn no_step_of_any_file_shows_another_systems_marks() {
    let mut seen = BTreeSet::new();
    for path in effort::thinned(files().chain(files_of("runs")), 31) {
        let file = scenario::parse(&read(&path)).expect("a well-formed file");
        if !file.setup().policy.has_leaders() {
            continue;
        }
        let mut history = scenario::play(&file).history;
        let key = history.edge_world().names().keys().next().map(|(name, _)| Rc::clone(name));
        let selection =
            Selection { key: key.unwrap_or_default(), node: Some(0), ..Selection::default() };
        let mut cache = DepictionCache::default();
        for step in 0..=history.edge().0 {
            history.seek(Cursor(step));
            let view =
                View { history: &history, time: history.world().now(), selection: &selection };
            check(&cache.depiction(&view), &format!("{}, step {step}", path.display()), &mut seen);
        }
    }
    assert!(effort::is_small() || seen == ["diverged", "log"].into(), "{seen:?}");
}
