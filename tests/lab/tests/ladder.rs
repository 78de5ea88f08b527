//! Compares the History view's verdicts with those of the checkers for one key, in random runs.

use crate::check::consistency::{Consistency, RunHistory};
use crate::check::findings::{Finding, Findings};
use crate::effort;
use crate::lab::swarm;
use crate::sim::ledger::Ledger;
use std::collections::BTreeMap;

#[test]
fn the_ladder_never_says_yes_to_a_finding_of_the_verdicts_card() {
    let mut met = BTreeMap::<&str, usize>::new();
    for seed in effort::thinned(0..150, 20) {
        let history = swarm::history_of(seed);
        let ledger = Ledger::of(history.trace());
        for (_, key) in history.world().names().keys() {
            let run = RunHistory::of(&history, &|it| it == key.id, None);
            let linearizable =
                run.rungs.as_ref().ok().map(|it| &it[Consistency::Linearizable as usize]);
            let is_monotonic = run.sessions.is_some_and(|[_, backward]| backward.is_none());
            for (op, finding) in Findings::default().newest(&history, &ledger, key.id, &[]) {
                let is_backward = match finding {
                    Finding::BackwardRead { .. } => true,
                    Finding::StaleRead { .. }
                    | Finding::ImpossibleOrder(_)
                    | Finding::ReturnedKey { .. } => false,
                    _ => continue,
                };
                if !run.ops.iter().any(|it| it.op == op) {
                    continue;
                }
                let holds = linearizable.and_then(|it| it.holds());
                assert_ne!(holds, Some(true), "seed {seed}, {op:?}: {finding:?}");
                assert!(!(is_backward && is_monotonic), "seed {seed}, {op:?}: {finding:?}");
                *met.entry((&finding).into()).or_default() += usize::from(holds.is_some());
            }
        }
    }
    assert!(
        effort::is_small() || met.get("stale-read").is_some_and(|count| *count >= 5),
        "{met:?}"
    );
}
