//! The verdicts card agrees with the full checkers, and follows the cursor.

use crate::app::{BranchMsg, ClientMsg, FileMsg, Model, Msg, TimeMsg, update};
use crate::check::findings::{Finding, Findings};
use crate::check::judge::{initial, judge};
use crate::effort;
use crate::scenario;
use crate::sim::ledger::Ledger;
use crate::tests::scenarios;
use std::collections::BTreeSet;

fn kinds(model: &Model) -> Vec<&'static str> {
    model.verdicts().iter().map(|line| line.kind).collect()
}

fn at_end(text: &str) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(text.to_owned()));
    update(&mut model, TimeMsg::JumpToEnd);
    model
}

#[test]
fn the_full_checkers_confirm_every_finding() {
    let mut seen = BTreeSet::<&str>::new();
    for path in effort::thinned(scenarios::files_of(scenarios::SCHEDULES), 20) {
        let scenario = scenario::parse(&scenarios::read(&path)).expect("a valid file");
        let history = scenario::play(&scenario).history;
        let (ledger, world) = (Ledger::of(history.trace()), history.world());
        for (name, key) in world.names().keys() {
            let initial = initial(history.commands(), name);
            let full =
                judge(&ledger, world, world.now(), key, initial.as_ref()).expect("a verdict");
            let found = Findings::default().newest(&history, &ledger, key.id, &[]);
            assert!(full.stale_reads.is_empty() || !found.is_empty(), "{}", path.display());
            for (op, finding) in found {
                let is_confirmed = match finding {
                    // The swarm checks the findings for sets and counters.
                    Finding::Merging(..) => true,
                    Finding::StaleRead { .. } => {
                        full.stale_reads.iter().any(|it| it.read.0 == op.0)
                    }
                    Finding::BackwardRead { .. } => {
                        full.sessions.monotonic_reads.iter().any(|it| it.later.0 == op.0)
                    }
                    Finding::ReturnedKey { .. } => {
                        full.resurrected_deletes.iter().any(|it| it.read.0 == op.0)
                    }
                    Finding::ImpossibleOrder(_) => !full.linearizability.holds(),
                    Finding::ReturnedItems(_) | Finding::LostWrite | Finding::LostUpdate { .. } => {
                        continue;
                    }
                };
                assert!(is_confirmed, "{}: {finding:?}", path.display());
                seen.insert(finding.into());
            }
        }
    }
    assert!(
        effort::is_small()
            || seen.is_superset(&["stale-read", "backward-read", "returned-key"].into()),
        "{seen:?}"
    );
}

#[test]
fn each_quorum_example_shows_its_finding_and_undo_restores_the_run() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    let own = model.saved_run();
    for (link, kind) in [
        ("example=stale-read&at=145000", "stale-read"),
        ("example=new-then-old&at=156000", "impossible-order"),
        ("example=sloppy-read&at=248000", "stale-read"),
    ] {
        update(&mut model, FileMsg::OpenText(link.to_owned()));
        assert_eq!(kinds(&model), [kind]);
        update(&mut model, TimeMsg::StepBack);
        assert!(kinds(&model).is_empty());
    }
    update(&mut model, BranchMsg::Undo);
    assert_eq!(model.saved_run(), own);
}

#[test]
fn an_impossible_order_draws_only_the_requests_that_matter() {
    let lines = at_end("example=new-then-old").verdicts();
    let bars: Vec<_> = lines[0].intervals.iter().map(|bar| (bar.start, bar.end)).collect();
    assert_eq!(bars, [(0, Some(14)), (28, None), (42, Some(57)), (71, Some(85))]);
    assert_eq!(lines[0].intervals[3].op, lines[0].op);
}

#[test]
fn lost_writes_and_returned_items_are_findings_but_siblings_are_not() {
    let carts = include_str!("../../runs/two-carts.json");
    assert!(kinds(&at_end(carts)).is_empty());
    assert_eq!(kinds(&at_end(&carts.replace(r#""milk", "jam""#, r#""jam""#))), ["returned-items"]);
    assert!(kinds(&at_end("example=fast-clock")).contains(&"lost-write"));
}

#[test]
fn a_hint_that_would_lose_saves_no_write() {
    let (depiction, bob) = (include_str!("../../runs/fast-clock.json"), r#"{"at": "100ms", "put""#);
    let with_dead_node = depiction
        .replace(bob, &format!(r#"{{"at": "90ms", "crash": "A"}}, {bob}"#))
        .replace(r#"{"run_until": {"op": "put"}}"#, r#"{"advance": "5s"}"#);
    let model = at_end(&with_dead_node);
    assert_eq!(kinds(&model), ["lost-write"]);
    let question = model.depiction().headline.as_ref().and_then(|it| it.question);
    assert_eq!(question, Some(model.verdicts()[0].question));
}
