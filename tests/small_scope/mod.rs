//! Exhaustive small-scope tests. Two clients write one key on three replicas, one of them reads it, and any
//! one node may crash at any point. The search tries every delivery order, checks the swarm invariants in
//! every state, and checks convergence from every state with no messages left. Most protocol bugs show up
//! with few nodes and steps (Jackson, "Software Abstractions", 2006), so this complements the swarm's long
//! random runs.
//!
//! Equal states are explored once. To bound the search:
//! - each operation has a fixed coordinator;
//! - a client has one request at a time;
//! - a crashed node restarts when no messages are left;
//! - an acknowledgment for a completed request arrives immediately, since its timing has no effect.
//!
//! The state counts are pinned. If one changes, the engine's behavior has changed.

mod explore;
mod handed_on;

use explore::{Explored, Scope, Sends, explore};
use handed_on::{Found, Pace};

fn check(scope: &Scope, expected: Explored) {
    let explored = explore(scope).unwrap_or_else(|fault| panic!("{fault}"));
    assert_eq!(explored, expected, "{scope:?}");
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn two_blind_writes_and_then_a_read_with_vector_clocks() {
    let scope = Scope { versioning: "vector-clock", then: Sends::Nothing };
    check(&scope, Explored { states: 56_125, endings: 5_823 });
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_read_then_an_overwrite_with_dots() {
    let scope = Scope { versioning: "dotted-version-vector", then: Sends::WhatItRead };
    check(&scope, Explored { states: 55_720, endings: 6_732 });
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_forwarded_write_with_early_time_outs() {
    let found = handed_on::explore(Pace::Early(2)).unwrap_or_else(|fault| panic!("{fault}"));
    assert_eq!(found, Found { states: 23_621, ok: 22, unknown: 16, unavailable: 0, twice: 31 });
}

#[test]
fn a_forwarded_write_with_messages_faster_than_time_outs() {
    let found = handed_on::explore(Pace::Prompt).unwrap_or_else(|fault| panic!("{fault}"));
    assert_eq!(found, Found { states: 2_507, ok: 23, unknown: 5, unavailable: 0, twice: 6 });
}
