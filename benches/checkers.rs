//! Compares our linearizability checker with stateright's on the same single-register histories: `cargo bench
//! -p benches --bench checkers`.
//!
//! The histories are built in advance from a sequential order, so both checkers find a linearization.
//! Stateright doesn't memoize interleavings and can only handle histories with little overlap. Ours is also
//! measured on longer, more concurrent ones.

use std::hint::black_box;

use criterion::{Criterion, criterion_group, criterion_main};
use quorumscope::workloads::checkers::{Access, Plan};
use stateright::semantics::register::{Register, RegisterOp, RegisterRet};
use stateright::semantics::{ConsistencyTester, LinearizabilityTester};

type Tester = LinearizabilityTester<u32, Register<Option<u32>>>;

/// Low-concurrency histories, in which clients are mostly idle.
const SIDE_BY_SIDE: [Plan; 2] = [
    Plan {
        name: "1000 operations, distinct values",
        operations: 1_000,
        clients: 5,
        pause: 60,
        values: None,
    },
    Plan {
        name: "1000 operations, four values",
        operations: 1_000,
        clients: 5,
        pause: 60,
        values: Some(4),
    },
];

const ALONE: [Plan; 4] = [
    Plan {
        name: "10000 operations, distinct values",
        operations: 10_000,
        clients: 5,
        pause: 60,
        values: None,
    },
    Plan {
        name: "10000 operations, four values",
        operations: 10_000,
        clients: 5,
        pause: 60,
        values: Some(4),
    },
    Plan {
        name: "1000 crowded operations, distinct values",
        operations: 1_000,
        clients: 20,
        pause: 2,
        values: None,
    },
    Plan {
        name: "1000 crowded operations, four values",
        operations: 1_000,
        clients: 8,
        pause: 2,
        values: Some(4),
    },
];

/// Feeds the history to stateright. On a tie, requests come before replies.
fn tester(accesses: &[Access]) -> Tester {
    let mut events: Vec<(u64, bool, &Access)> = Vec::new();
    for access in accesses {
        events.push((access.invoked, false, access));
        events.push((access.completed, true, access));
    }
    events.sort_by_key(|&(sequence, is_reply, _)| (sequence, is_reply));
    let mut tester = Tester::new(Register(None));
    for (_, is_reply, &Access { client, is_write, value, .. }) in events {
        let told = match (is_write, is_reply) {
            (true, false) => tester.on_invoke(client, RegisterOp::Write(value)),
            (true, true) => tester.on_return(client, RegisterRet::WriteOk),
            (false, false) => tester.on_invoke(client, RegisterOp::Read),
            (false, true) => tester.on_return(client, RegisterRet::ReadOk(value)),
        };
        told.expect("each client's operations are sequential");
    }
    tester
}

fn side_by_side(criterion: &mut Criterion) {
    for plan in &SIDE_BY_SIDE {
        let (is_linearizable, tester) = (plan.linearizability(), tester(&plan.accesses()));
        assert!(is_linearizable() && tester.is_consistent());
        let mut group = criterion.benchmark_group(plan.name);
        group.bench_function("quorumscope", |bencher| bencher.iter(&is_linearizable));
        group.sample_size(10).bench_function("stateright", |bencher| {
            bencher.iter(|| black_box(&tester).serialized_history());
        });
        group.finish();
    }
}

fn alone(criterion: &mut Criterion) {
    for plan in &ALONE {
        let is_linearizable = plan.linearizability();
        assert!(is_linearizable());
        criterion.bench_function(plan.name, |bencher| bencher.iter(&is_linearizable));
    }
}

fn whole_verdict(criterion: &mut Criterion) {
    for (order, is_causal) in [("Causal", true), ("LastWriteWins", false)] {
        let judge = ALONE[1].whole_verdict(is_causal);
        let name = format!("full verdict on 10000 operations, {order}");
        criterion.bench_function(&name, |bencher| bencher.iter(&judge));
    }
}

criterion_group!(benches, side_by_side, alone, whole_verdict);
criterion_main!(benches);
