//! Times explanations in runs of at least 10,000 events:
//! `cargo test --release --features workloads --lib why_time -- --nocapture`. It's a test because `lab` is test code.

use crate::check::why::{Inquiry, Question};
use crate::lab::swarm;
use crate::scenario;
use crate::sim::ledger::Ledger;
use std::hint::black_box;
use std::time::Instant;

const EVENTS: std::ops::Range<u32> = 10_000..15_000;
const RUNS: usize = 20;
const ELEVEN_DAYS: &str = include_str!("scenarios/a-delete-comes-back-after-a-wait.json");

#[test]
fn explanations_are_fast() {
    let runs =
        (0..).map(swarm::history_of).filter(|run| EVENTS.contains(&run.world().trace_length()));
    let mut times = Vec::new();
    for run in runs.take(RUNS) {
        for request in Ledger::of(run.trace()).iter() {
            let start = Instant::now();
            black_box(Inquiry::explain(&run, run.world().now(), Question::Reply(request.op)));
            times.push(start.elapsed());
        }
    }
    times.sort();
    let [median, p95, worst] = [50, 95, 100].map(|rank| times[(times.len() - 1) * rank / 100]);
    println!("{} explanations in {RUNS} random runs of {EVENTS:?} events", times.len());
    println!("median {median:.1?}, 95th percentile {p95:.1?}, worst {worst:.1?}");
    explain_after_wait();
}

fn explain_after_wait() {
    let run = scenario::play(&scenario::parse(ELEVEN_DAYS).expect("a valid scenario")).history;
    let read = Ledger::of(run.trace()).iter().last().expect("the read").op;
    let start = Instant::now();
    black_box(Inquiry::explain(&run, run.world().now(), Question::Reply(read)));
    let (took, events) = (start.elapsed(), run.world().trace_length());
    println!("a read after a wait of eleven days, in {events} events: {took:.1?}");
    assert!(took.as_secs() < 1, "it should take under a second");
}
