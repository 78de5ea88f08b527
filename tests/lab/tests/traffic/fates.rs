//! Compares the fate that the shop counted for each visit with what the checkers find in the cart's events.

use super::{PRESETS, file, play, shop};
use crate::check::durability::lost_writes;
use crate::check::lost_updates::lost_updates_of;
use crate::check::staleness::missed_in_history;
use crate::dynamo::ids::Key;
use crate::scenario::Played;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::traffic::{Fate, Phase, Sample, missed_own_put, visit_of};
use std::rc::Rc;

const CLUSTERS: [&str; 6] = [
    r#""quorum": {"n": 3, "r": 1, "w": 1}"#,
    r#""quorum": {"n": 3, "r": 1, "w": 1}, "versioning": "vector-clock""#,
    r#""quorum": {"n": 3, "r": 1, "w": 1}, "versioning": "last-write-wins""#,
    r#""quorum": {"n": 3, "r": 1, "w": 1}, "versioning": "last-arrival-wins""#,
    r#""actor": "client""#,
    r#""preset": "cassandra", "client_retry": "silent""#,
];
const FAULTS: [&str; 6] = [
    r#"{"at": "1s", "network": {"loss": "1/20", "duplicate": "1/20"}}"#,
    r#"{"at": "500ms", "partition": [["A", "B"], ["C", "D"]]}, {"at": "1500ms", "heal": true}"#,
    r#"{"at": "1s", "wipe": {"nodes": ["A", "B", "C", "D"]}}"#,
    r#"{"at": "500ms", "crash": ["A"]}, {"at": "1s", "wipe": {"nodes": ["B"]}}, {"at": "1500ms", "restart": ["A"]}"#,
    r#"{"at": "500ms", "skew": {"node": "A", "offset": "300ms"}}"#,
    r#"{"at": "500ms", "pause": ["B"]}, {"at": "1500ms", "resume": ["B"]}"#,
];
const FAILOVER: &str = r#"{"at": "500ms", "partition": [["A"], ["B", "C", "D"]]},
    {"at": "1s", "promote": {"node": "B"}}, {"at": "1500ms", "heal": true},
    {"at": "1700ms", "follow": {"node": "A", "leader": "B"}}"#;
const REGIONS: &str = r#""preset": "cassandra", "data_centers": {
    "east": {"n": 3, "racks": {"r1": ["A"], "r2": ["B"], "r3": ["C"]}},
    "west": {"n": 3, "racks": {"r1": ["D", "E", "F"]}}}"#;
/// Scripts for three faults: a data center crashes, a rack crashes, and the link between data centers is cut.
const REGION_FAULTS: [&str; 3] = [
    r#"{"at": "500ms", "crash": ["D", "E", "F"]}, {"at": "1500ms", "restart": ["D", "E", "F"]}"#,
    r#"{"at": "500ms", "crash": ["A"]}, {"at": "1500ms", "restart": ["A"]}"#,
    r#"{"at": "500ms", "partition": [["A", "B", "C"], ["D", "E", "F"]]}, {"at": "1500ms", "heal": true}"#,
];
const NETWORK: &str = r#""latency": {"exponential": {"min": "1ms", "mean": "12ms"}},
    "client_latency": {"fixed": "1ms"}"#;

/// A run with one cart, and all of its requests.
struct Cart {
    played: Played,
    key: Key,
    ledger: Ledger,
}

impl Cart {
    fn of(text: &str) -> Self {
        let mut played = play(text);
        let key = shop(&played).carts().next().expect("a cart");
        let (op, began) = (Phase::Read.op(0), played.ended_at);
        played.history.watch(Sample { op, key: key.id, first_visit: 0, began, ended: began });
        Self { ledger: Ledger::of(played.history.whole_trace()), played, key }
    }

    fn samples(&self, fate: Fate) -> Vec<Sample> {
        let all = shop(&self.played).seconds().iter().flat_map(|second| &second.all_samples);
        all.filter(|(other, _)| *other == fate).map(|(_, sample)| *sample).collect()
    }

    fn requests(&self, phase: Phase) -> impl Iterator<Item = (u32, &OpRecord)> {
        self.ledger
            .iter()
            .filter_map(move |op| Some((visit_of(op.op).filter(|it| it.1 == phase)?.0, op)))
    }

    fn check_saved(&self) -> Vec<String> {
        let saved = self.requests(Phase::Save).filter(|(_, put)| put.is_acknowledged()).count();
        let reloads = self.requests(Phase::Reload).filter(|(_, get)| get.is_acknowledged()).count();
        let (visits, totals) = (self.requests(Phase::Read).count(), shop(&self.played).totals());
        let counted = [totals.visits, totals.saved, totals.not_saved, totals.reloads];
        assert_eq!(counted.map(|it| it as usize), [visits, saved, visits - saved, reloads]);
        let failed = self.samples(Fate::NotSaved).into_iter();
        let wrong =
            failed.filter(|it| self.ledger.get(it.op).is_none_or(OpRecord::is_acknowledged));
        wrong.map(|sample| format!("{sample:?} didn't fail")).collect()
    }

    /// Checks that the shop and the staleness checker agree on which reloads miss the shopper's own put. Reloads that miss
    /// another shopper's put aren't compared, because only the checker reports them.
    fn check_stale(&self) -> Vec<String> {
        let stale = self.samples(Fate::Stale);
        let wrong = self.requests(Phase::Reload).filter_map(|(visit, reload)| {
            let answered = reload.completed_event.filter(|_| reload.is_acknowledged())?;
            let missed = missed_in_history(&self.ledger, reload, answered, None);
            let is_stale = stale.iter().any(|sample| sample.op == reload.op);
            assert_eq!(missed_own_put(&self.ledger, reload).is_some(), is_stale, "visit {visit}");
            match is_stale {
                true => missed.is_none().then(|| format!("visit {visit} isn't stale")),
                false => (missed == Some(Phase::Save.op(visit)))
                    .then(|| format!("visit {visit} is stale")),
            }
        });
        wrong.collect()
    }

    /// Checks the shop's samples of lost visits against the checkers. They must report each sample's put as a lost write or
    /// a lost update.
    fn check_samples_of_losses(&self) -> Vec<String> {
        let wrong = self.samples(Fate::Lost).into_iter().filter(|sample| {
            let put = self.ledger.get(sample.op).expect("a put");
            // The put may have been overwritten before its acknowledgment arrived.
            let at = put.completed_at.map_or(sample.ended, |end| end.max(sample.ended));
            let world = self.played.history.world_at_time(at);
            let mut updates = lost_updates_of(&self.ledger, put, world.trace_length());
            !updates.any(|update| update.write == put.op)
                && !lost_writes(&self.ledger, &world, at, self.key).contains(&put.op)
        });
        wrong
            .map(|sample| format!("{:?} isn't lost at {:?}", visit_of(sample.op), sample.ended))
            .collect()
    }

    /// Checks that each saved item is still in a copy, was removed on purpose, or counts as lost.
    fn check_items(&self) -> Vec<String> {
        let (world, lost) = (self.played.history.edge_world(), self.samples(Fate::Lost));
        let items =
            |op: &OpRecord| op.value.iter().flat_map(|it| it.items()).cloned().collect::<Vec<_>>();
        let has_read = |visit: u32, item: &Rc<str>| {
            let copy = self.ledger.get(Phase::Read.op(visit)).and_then(|read| read.record.as_ref());
            copy.is_some_and(|copy| copy.values().any(|value| value.items().contains(item)))
        };
        let wrong = self.requests(Phase::Save).filter(|(visit, put)| {
            let item = items(put).pop().expect("a new item");
            let began = self.ledger.get(Phase::Read.op(*visit)).map(|read| read.invoked_at);
            let mut copies = world.surviving_copies(self.key.id, self.played.ended_at);
            let is_removed = self.requests(Phase::Save).any(|(other, later)| {
                later.invoked_event > put.invoked_event
                    && has_read(other, &item)
                    && !items(later).contains(&item)
            });
            put.is_acknowledged()
                && !is_removed
                && !copies.any(|copy| copy.values().any(|value| value.items().contains(&item)))
                && !lost.iter().any(|sample| Some(sample.began) == began)
        });
        wrong.map(|(visit, _)| format!("visit {visit} lost its item")).collect()
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn every_visit_has_the_fate_that_the_checkers_find() {
    let presets = PRESETS.map(|preset| format!(r#""preset": "{preset}""#));
    let clusters = presets.iter().map(String::as_str).chain(CLUSTERS);
    let cases = clusters.flat_map(|cluster| FAULTS.map(|fault| (cluster, fault)));
    let (mut wrong, mut unblamed, mut stale, mut lost) = (Vec::new(), Vec::new(), 0, 0);
    for (seed, (cluster, fault)) in (0..).zip(cases.chain([(r#""preset": "mysql""#, FAILOVER)])) {
        let steps = format!(
            r#"{{"traffic": {{"visits_per_second": 25, "keys": 1}}}}, {fault},
            {{"at": "2s", "traffic": false}}, {{"advance": "4s"}}"#
        );
        let cart = Cart::of(&file(seed, &format!(r#""nodes": 4, {cluster}"#), NETWORK, &steps));
        let found = [cart.check_saved(), cart.check_stale(), cart.check_items()].concat();
        wrong.extend((!found.is_empty()).then(|| format!("{seed}, {cluster}, {fault}: {found:?}")));
        let others = cart.check_samples_of_losses();
        // Only replicas that each pick a winner can overwrite several carts with one put.
        let policy = &cart.played.history.world().cluster().policy;
        match policy.has_clocks() || policy.has_leaders() {
            true => wrong.extend(others.iter().map(|it| format!("{seed}, {cluster}: {it}"))),
            false => unblamed.extend(others),
        }
        stale += cart.samples(Fate::Stale).len();
        lost += cart.samples(Fate::Lost).len();
    }
    assert!(wrong.is_empty(), "of {stale} stale and {lost} lost:\n{}", wrong.join("\n"));
    // The checker names only one of the carts that such a put overwrites.
    assert!(unblamed.len() * 25 < lost, "of {lost} lost: {unblamed:?}");
    assert!(stale > 50 && lost > 50, "only {stale} stale and {lost} lost");
}

#[test]
fn visits_have_the_checkers_fates_with_data_centers_too() {
    for level in ["local_one", "local_quorum", "quorum"] {
        for fault in REGION_FAULTS {
            let cluster = format!(r#"{REGIONS}, "quorum": {{"r": "{level}", "w": "{level}"}}"#);
            let steps = format!(
                r#"{{"traffic": {{"visits_per_second": 25, "keys": 1}}}}, {fault},
                {{"at": "2s", "traffic": false}}, {{"advance": "4s"}}"#
            );
            let cart = Cart::of(&file(1, &cluster, NETWORK, &steps));
            let wrong = [cart.check_saved(), cart.check_stale(), cart.check_items()].concat();
            assert!(wrong.is_empty(), "{level}, {fault}: {wrong:?}");
            let stale = cart.samples(Fate::Stale).len();
            assert!(stale == 0 || level == "local_one", "{level}, {fault}: {stale} stale");
        }
    }
}

#[test]
fn a_hot_cart_loses_items_only_without_siblings() {
    for preset in PRESETS {
        let steps =
            r#"{"traffic": {"visits_per_second": 100, "hot_percent": 50}}, {"advance": "3s"}"#;
        let played = play(&file(1, &format!(r#""preset": "{preset}""#), "", steps));
        let lost = shop(&played).totals().lost;
        assert_eq!(lost == 0, matches!(preset, "dynamo" | "riak"), "{preset} lost {lost}");
    }
}
