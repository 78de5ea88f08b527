//! Benchmarks the engine against turmoil, across cluster sizes, and when seeking in a long run: `cargo bench
//! -p benches --bench engine`.
//!
//! Both simulators run the same quorum writes (`puts`), measured in messages per second. Ours records a full
//! trace; turmoil records none. Turmoil runs every host on each 1 ms tick, so its rate depends on latency: 10
//! ms is the mean in the lessons, and 1 ms is its best case, with a message on every tick. The final
//! comparison alternates between the two, so machine load affects both equally. Another compares the
//! shop's traffic with the quorum writes in the same way. To run only those: `cargo bench -p benches --bench engine -- none`.

mod hosts;

use std::time::{Duration, Instant};

use criterion::{BatchSize, BenchmarkId, Criterion, Throughput, criterion_group};
use quorumscope::workloads::puts::{Engine, MESSAGES_PER_PUT};
use quorumscope::workloads::seek::LongRun;
use quorumscope::workloads::traffic;

/// Puts per measured run.
const PUTS: u32 = 2_000;
const MESSAGES: u64 = PUTS as u64 * MESSAGES_PER_PUT;
const LATENCIES_MS: [u64; 2] = [10, 1];
const NODES: [u16; 3] = [5, 50, 1_000];
/// Length of the run in the seek benchmark.
const EVENTS: u64 = 100_000;
/// Rounds in the final comparison.
const ROUNDS: u32 = 15;

fn quorum_writes(criterion: &mut Criterion) {
    for latency in LATENCIES_MS {
        check_both(latency);
        let mut group =
            criterion.benchmark_group(format!("quorum writes, {latency} ms per message"));
        group.throughput(Throughput::Elements(MESSAGES));
        group.bench_function("engine", |bencher| {
            let make = || Engine::new(5, latency);
            bencher.iter_batched(make, run_engine, BatchSize::PerIteration);
        });
        group.sample_size(10);
        group.bench_function("turmoil", |bencher| {
            let make = || hosts::simulation(PUTS, latency);
            bencher.iter_batched(make, run_turmoil, BatchSize::PerIteration);
        });
        group.finish();
    }
}

fn growth(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("growth");
    group.throughput(Throughput::Elements(MESSAGES));
    for nodes in NODES {
        group.bench_with_input(BenchmarkId::from_parameter(nodes), &nodes, |bencher, nodes| {
            let make = || Engine::new(*nodes, LATENCIES_MS[0]);
            bencher.iter_batched(make, run_engine, BatchSize::PerIteration);
        });
    }
    group.finish();
}

fn seek(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("seek");
    for nodes in NODES {
        let mut run = LongRun::new(nodes, LATENCIES_MS[0], EVENTS);
        let end = run.events();
        assert!(end >= EVENTS, "a run of {nodes} nodes can't hold {EVENTS} events");
        for (name, to) in [("one event back", end - 1), ("the middle", end / 2)] {
            let id = BenchmarkId::new(name, nodes);
            group.bench_function(id, |bencher| {
                bencher.iter(|| run.there_and_back(to));
            });
        }
    }
    group.finish();
}

fn run_engine(mut engine: Engine) -> Engine {
    engine.run(u64::from(PUTS));
    engine
}

fn run_turmoil(mut simulation: turmoil::Sim<'static>) -> turmoil::Sim<'static> {
    simulation.run().expect("no host fails");
    simulation
}

/// Checks that both simulators do the expected work: six messages and four hops per put.
fn check_both(latency_ms: u64) {
    let engine = run_engine(Engine::new(5, latency_ms));
    assert_eq!(engine.delivered(), MESSAGES);
    let simulation = run_turmoil(hosts::simulation(PUTS, latency_ms));
    let expected = u128::from(PUTS) * 4 * u128::from(latency_ms);
    assert!(simulation.elapsed().as_millis().abs_diff(expected) <= 4);
}

/// Benchmarks the engine and turmoil in alternating rounds. Prints each one's median messages a second, and the median
/// ratio between them.
fn compare(latency_ms: u64) {
    let mut rows = Vec::new();
    for _ in 0..ROUNDS {
        let mut engine = Engine::new(5, latency_ms);
        let ours = timed(&mut || engine.run(u64::from(PUTS)));
        let mut simulation = hosts::simulation(PUTS, latency_ms);
        let theirs = timed(&mut || simulation.run().expect("no host fails"));
        rows.push((rate(ours), rate(theirs), theirs.as_secs_f64() / ours.as_secs_f64()));
    }
    println!(
        "quorum writes, {latency_ms} ms per message, medians of {ROUNDS}: \
         engine {:.0} messages/s, turmoil {:.0} messages/s, ratio {:.1}",
        median(rows.iter().map(|row| row.0)),
        median(rows.iter().map(|row| row.1)),
        median(rows.iter().map(|row| row.2)),
    );
}

/// Benchmarks quorum writes and the shop's traffic in alternating rounds. Prints each one's median messages a second, and
/// the median ratio between them.
fn compare_traffic(shop: &traffic::Shop, latency_ms: u64) {
    let (name, messages) = (shop.name, shop.messages() as f64);
    let mut rows = Vec::new();
    for _ in 0..ROUNDS {
        let mut engine = Engine::new(5, latency_ms);
        let writes = rate(timed(&mut || engine.run(u64::from(PUTS))));
        let mut open = shop.open();
        let visits = messages / timed(&mut || open.run()).as_secs_f64();
        rows.push((visits, writes, visits / writes));
    }
    println!(
        "{name}, {latency_ms} ms per message, medians of {ROUNDS}: \
         traffic {:.0} messages/s, quorum writes {:.0} messages/s, ratio {:.2}",
        median(rows.iter().map(|row| row.0)),
        median(rows.iter().map(|row| row.1)),
        median(rows.iter().map(|row| row.2)),
    );
}

fn timed(run: &mut dyn FnMut()) -> Duration {
    let start = Instant::now();
    run();
    start.elapsed()
}

fn rate(time: Duration) -> f64 {
    MESSAGES as f64 / time.as_secs_f64()
}

fn median(values: impl Iterator<Item = f64>) -> f64 {
    let mut values: Vec<f64> = values.collect();
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

criterion_group!(benches, quorum_writes, growth, seek);

fn main() {
    benches();
    Criterion::default().configure_from_args().final_summary();
    let arguments: Vec<String> = std::env::args().collect();
    let has = |wanted: &str| arguments.iter().any(|argument| argument == wanted);
    if has("--bench") && !has("--list") && !has("--test") {
        LATENCIES_MS.into_iter().for_each(compare);
        for shop in [traffic::Shop::usual, traffic::Shop::overloaded] {
            compare_traffic(&shop(LATENCIES_MS[0]), LATENCIES_MS[0]);
        }
    }
}
