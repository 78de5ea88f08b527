//! Checks every fact of "Why?" against the replayed world and the raw trace. Nothing here uses the explainer's
//! helpers. Each match is exhaustive, so a new kind of fact doesn't compile without its check.

mod details;
mod facts;
mod forks;
mod quorums;
mod witness;

use crate::check::durability::lost_writes;
use crate::check::why::{Deciding, Fact, Inquiry, MergingFact, Obstacle, Question, Step};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::effort;
use crate::lab::swarm;
use crate::scenario;
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use std::collections::BTreeMap;
use strum::VariantNames;
use witness::Run;

/// How many seeds a thorough run checks, shared among the swarm's six seed ranges. The environment variable `SWARM_SEEDS`
/// overrides it.
const SEEDS: u64 = 5_000;
const SAMPLE: u64 = 120;
/// Extra seeds that produce rare kinds of fact, which the sampled seeds and the scenario files lack. In the first seed's
/// run, a node joins and is then replaced.
const RARE_SEEDS: &[u64] = &[4_000_000_123, 5_000_000_022, 5_000_000_044, 5_000_000_142];
/// Only one question in this many has its explanation tested by replays, because replays are slow.
const FORKED: usize = 61;

#[derive(Default)]
struct Tally {
    /// Maps each kind of fact to the number of times it was checked, and the first run that checked it.
    met: BTreeMap<String, (u64, String)>,
    wrong: Vec<String>,
}

fn kind(fact: &Fact) -> String {
    let (group, name): (_, &str) = match fact {
        Fact::Unreached { obstacle, .. } => ("unreached", obstacle.into()),
        Fact::Decided(it) => ("decided", it.into()),
        Fact::Merging(it) => ("merging", it.into()),
        _ => ("fact", fact.into()),
    };
    format!("{group}/{name}")
}

/// Lists the names of all kinds of fact that **Why?** can produce.
fn kinds() -> Vec<String> {
    let groups = [
        ("fact", Fact::VARIANTS),
        ("unreached", Obstacle::VARIANTS),
        ("decided", Deciding::VARIANTS),
        ("merging", MergingFact::VARIANTS),
    ];
    let all = groups.iter().flat_map(|(group, names)| names.iter().map(move |name| (group, name)));
    let leaves = all.filter(|(_, name)| groups.iter().all(|it| it.0 != **name));
    leaves.map(|(group, name)| format!("{group}/{name}")).collect()
}

fn questions(history: &History) -> Vec<Question> {
    let (world, ledger) = (history.world(), Ledger::of(history.trace()));
    let mut all: Vec<_> = ledger.iter().map(|request| Question::Reply(request.op)).collect();
    for write in ledger.iter().filter(|it| it.made.is_some()).step_by(4) {
        all.extend(
            write
                .dot
                .filter(|_| !world.cluster().policy.has_leaders())
                .map(|_| Question::Clock(write.op)),
        );
        all.extend(
            write.stores.last().map(|it| Question::CatchUp { node: it.node, write: write.op }),
        );
    }
    for (_, key) in world.names().keys().take(1) {
        all.extend(
            lost_writes(&ledger, world, world.now(), key).into_iter().map(Question::LostWrite),
        );
        all.push(Question::Replica { node: NodeId(0), key });
        for host in world.hosts() {
            all.extend(Question::about(host.node.id(), key, &ledger, world, world.now()));
        }
    }
    all
}

impl Tally {
    /// Checks every fact that the trace suggests, even those that the explanation wouldn't show. `plant` may falsify a
    /// fact first, to test the checks.
    fn check(&mut self, name: &str, history: &History, plant: fn(&mut Step)) {
        let (run, now) = (Run::new(history), history.world().now());
        for (number, question) in (history.commands().len()..).zip(questions(history)) {
            let Some(facts) = Inquiry::new(history, now, question) else { continue };
            let forked = (number % FORKED == 0)
                .then(|| Inquiry::new(history, now, question))
                .flatten()
                .map(|mut inquiry| {
                    while !inquiry.is_done() {
                        inquiry.advance(history, u32::MAX);
                    }
                    inquiry
                });
            let mut report = |what: &str, inquiry: &Inquiry| {
                self.wrong.push(format!("{what}: {name}, {question:?}\n{inquiry}"))
            };
            forked.iter().for_each(|it| forks::faults(&run, it).for_each(|what| report(what, it)));
            for inquiry in forked.into_iter().chain([facts.unranked()]) {
                run.foreign_words(&inquiry.to_string()).for_each(|word| report(word, &inquiry));
                for (number, mut step) in (1..).zip(inquiry.steps().unwrap().to_vec()) {
                    plant(&mut step);
                    self.met.entry(kind(&step.fact)).or_insert_with(|| (0, name.to_owned())).0 += 1;
                    if let Some((place, event)) = run.refute(&inquiry, &step) {
                        report(
                            &format!(
                                "{} in step {number}, {place} at event {event}",
                                kind(&step.fact)
                            ),
                            &inquiry,
                        );
                    }
                }
            }
        }
    }

    fn check_seed(&mut self, seed: u64, plant: fn(&mut Step)) {
        self.check(&format!("seed {seed}"), &swarm::history_of(seed), plant);
    }
}

fn seeds(count: u64) -> impl Iterator<Item = u64> {
    (0..count).map(|number| number % 6 * 1_000_000_000 + number / 6)
}

#[test]
fn facts_hold_when_messages_outlive_their_senders() {
    let mut tally = Tally::default();
    let count = std::env::var("SWARM_SEEDS")
        .map_or(effort::small_or(1, 24), |it| it.parse().expect("a number"));
    seeds(count).for_each(|seed| tally.check_seed(swarm::KILL_SEEDS.start + seed, |_| ()));
    assert!(tally.wrong.is_empty(), "{:#?}", tally.wrong);
}

#[test]
fn facts_hold_when_clocks_drift() {
    let mut tally = Tally::default();
    let count = std::env::var("SWARM_SEEDS")
        .map_or(effort::small_or(1, 24), |it| it.parse().expect("a number"));
    seeds(count).for_each(|seed| tally.check_seed(swarm::DRIFT_SEEDS.start + seed, |_| ()));
    // This run coordinates a put twice.
    tally.check_seed(swarm::DRIFT_SEEDS.start + 16, |_| ());
    let depiction = scenario::parse(include_str!("../../../runs/drift.json")).unwrap();
    tally.check("the scene", &scenario::play(&depiction).history, |_| ());
    assert!(tally.wrong.is_empty(), "{:#?}", tally.wrong);
    assert!(tally.met.contains_key("fact/drifted"));
}

#[test]
fn facts_hold_when_clients_ask_the_replicas() {
    let mut tally = Tally::default();
    let count = std::env::var("SWARM_SEEDS")
        .map_or(effort::small_or(4, 40), |it| it.parse().expect("a number"));
    (0..count).for_each(|seed| tally.check_seed(swarm::DIRECT_SEEDS.start + seed, |_| ()));
    assert!(tally.wrong.is_empty(), "{}", tally.wrong.join("\n\n"));
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn every_kind_of_fact_is_met_and_true() {
    let mut tally = Tally::default();
    for folder in ["runs", "tests/scenarios", "tests/explained"] {
        for entry in std::fs::read_dir(format!("{}/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap()
        {
            let path = entry.unwrap().path();
            if path.extension().is_some_and(|it| it == "json") {
                let file = scenario::parse(&std::fs::read_to_string(&path).unwrap()).unwrap();
                tally.check(&path.display().to_string(), &scenario::play(&file).history, |_| ());
            }
        }
    }
    seeds(SAMPLE).chain(RARE_SEEDS.iter().copied()).for_each(|seed| tally.check_seed(seed, |_| ()));
    let unmet = Vec::from_iter(kinds().into_iter().filter(|kind| !tally.met.contains_key(kind)));
    assert!(
        tally.wrong.is_empty() && unmet.is_empty(),
        "never met: {unmet:?}\n\n{}",
        tally.wrong.join("\n\n")
    );
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn every_fact_of_further_seeds_is_true() {
    let usual = if effort::is_thorough() { SEEDS } else { SAMPLE + 24 };
    let count =
        std::env::var("SWARM_SEEDS").map_or(usual, |it| it.parse().expect("a count of seeds"));
    let half = |parity| {
        let mut tally = Tally::default();
        seeds(count)
            .skip(SAMPLE as usize)
            .filter(|seed| seed % 2 == parity)
            .for_each(|seed| tally.check_seed(seed, |_| ()));
        println!("{:?}", tally.met);
        tally.wrong
    };
    let wrong = std::thread::scope(|scope| {
        [0, 1].map(|parity| scope.spawn(move || half(parity))).map(|it| it.join().unwrap())
    })
    .concat();
    assert!(wrong.is_empty(), "\n\n{}", wrong.join("\n\n"));
}

fn is_caught(kind: &str, plant: fn(&mut Step)) -> bool {
    seeds(SAMPLE).any(|seed| {
        let mut tally = Tally::default();
        tally.check_seed(seed, plant);
        tally.wrong.iter().any(|it| it.starts_with(kind))
    })
}

#[test]
fn a_wrong_node_is_caught() {
    assert!(is_caught("fact/answered", |step| {
        for end in step.places.iter_mut().chain(step.moments.iter_mut().map(|it| &mut it.0)) {
            if let Endpoint::Node(node) = end {
                node.0 = node.0.saturating_sub(1);
            }
        }
    }));
}

#[test]
fn a_wrong_count_is_caught() {
    assert!(is_caught("fact/stored", |step| {
        if let Fact::Stored { needed } = &mut step.fact {
            *needed -= 1;
        }
    }));
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_crash_told_as_a_partition_is_caught() {
    assert!(is_caught("unreached/partition", |step| {
        if let Fact::Unreached { obstacle: obstacle @ Obstacle::Down, .. } = &mut step.fact {
            *obstacle = Obstacle::Partition;
        }
    }));
}
