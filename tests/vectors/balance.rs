//! Load balance of the three strategies in section 6.2 of the Dynamo paper (figure 8).
//!
//! Keys are uniform, so a node's load is the total length of the arcs it replicates. Efficiency is mean load
//! divided by maximum load. The engine builds the rings from seeds.

use crate::dynamo::ids::{Key, KeyId, Position};
use crate::dynamo::policy::{Placement, Policy};
use crate::dynamo::ring::{Ring, placement};
use crate::sim::random::{Stream, StreamPurpose};

use crate::tests::vectors::data::{Case, each, number};
use serde_json::Value;

/// The number of nodes in the cluster of the paper's figure 8, unless a test case overrides it. That cluster has three
/// replicas per key.
const NODES: u16 = 30;
const COPIES: u8 = 3;
/// The minimum number of rings sampled per data point. Rings with few tokens vary more and need more samples.
const RINGS_MIN: u64 = 16;
const RINGS_MAX: u64 = 256;
const TOLERANCE: f64 = 0.025;

/// A cluster configuration to measure.
#[derive(Clone, Copy)]
struct Figure {
    placement: Placement,
    nodes: u16,
    copies: u8,
}

impl Figure {
    fn of(placement: Placement) -> Self {
        Self { placement, nodes: NODES, copies: COPIES }
    }

    fn read(case: &Case) -> Self {
        let placement = match case.number("strategy") {
            1 => Placement::RandomTokens,
            2 => Placement::RandomTokensEqualPartitions,
            3 => Placement::EqualPartitions,
            _ => case.unknown(),
        };
        let nodes = case.get("s").as_u64().map_or(NODES, |nodes| u16::try_from(nodes).unwrap());
        let copies = case.get("n").as_u64().map_or(COPIES, |copies| u8::try_from(copies).unwrap());
        Self { placement, nodes, copies }
    }

    fn ring(self, virtual_nodes: u16, stream: &mut Stream) -> Ring {
        let policy = Policy { placement: self.placement, virtual_nodes, ..Policy::default() };
        placement::ring(&policy, self.nodes, || stream.next_u128())
    }

    /// Returns the mean load divided by the maximum load.
    fn efficiency(self, ring: &Ring) -> f64 {
        let tokens = ring.tokens();
        let mut loads = vec![0_u128; usize::from(self.nodes)];
        let mut before = tokens[tokens.len() - 1].position.0;
        for token in tokens {
            let end = token.position.0;
            let length = end.wrapping_sub(before) >> 32;
            before = end;
            if length > 0 {
                let key = Key { id: KeyId(0), position: Position(end.wrapping_sub(1)) };
                for node in ring.walk(key).take(usize::from(self.copies)) {
                    loads[usize::from(node.0)] += length;
                }
            }
        }
        let mean = loads.iter().sum::<u128>() as f64 / f64::from(self.nodes);
        mean / *loads.iter().max().unwrap() as f64
    }

    /// Returns the mean efficiency (mean load divided by maximum load) of random rings with `x` tokens in total.
    fn mean_efficiency(self, x: u64, make: impl Fn(u16, &mut Stream) -> Ring) -> f64 {
        let rings = (30_720 / x).clamp(RINGS_MIN, RINGS_MAX);
        let each = u16::try_from(x / u64::from(self.nodes)).unwrap();
        let of_seed =
            |seed| self.efficiency(&make(each, &mut Stream::new(seed, StreamPurpose::Tokens)));
        (0..rings).map(of_seed).sum::<f64>() / rings as f64
    }
}

fn check(x: u64, found: f64, expected: f64) {
    assert!((found - expected).abs() <= TOLERANCE, "{found} instead of {expected} at {x}");
}

/// Compares the rings' measured efficiency with the values read off the paper's figure 8, and with a model's values if the
/// test case has them.
#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn fig8() {
    each("fig8", |case: &Case| {
        let figure = Figure::read(case);
        let partitions = case.get("q").as_u64().map(|count| u32::try_from(count).unwrap().ilog2());
        let model = case.get("model").as_array().map_or(&[][..], Vec::as_slice);
        let expected = |curve: &[Value], place: usize| curve.get(place).and_then(Value::as_f64);
        for (place, x) in case.list("x").iter().enumerate() {
            let x = number(x);
            let found = figure.mean_efficiency(x, |each, stream| match partitions {
                Some(bits) => Figure { placement: Placement::RandomTokens, ..figure }
                    .ring(each, stream)
                    .in_partitions(bits),
                None => figure.ring(each, stream),
            });
            check(x, found, expected(case.list("y"), place).unwrap());
            if let Some(expected) = expected(model, place) {
                check(x, found, expected);
            }
        }
    });
}

/// Checks the curve for strategy 2 in figure 8. The test vectors omit it, because the paper doesn't give that strategy's
/// partition count. A fixed count of 1024, which the engine uses for up to 1024 tokens, reproduces the curve.
#[test]
fn fig8_of_strategy_2() {
    let curve = [0.53, 0.61, 0.70, 0.76, 0.82, 0.85, 0.88, 0.87, 0.85, 0.84];
    let (figure, bits) = (Figure::of(Placement::RandomTokens), placement::PARTITIONS.ilog2());
    for (doublings, y) in curve.into_iter().enumerate() {
        let in_partitions =
            |each, stream: &mut Stream| figure.ring(each, stream).in_partitions(bits);
        check(60 << doublings, figure.mean_efficiency(60 << doublings, in_partitions), y);
    }
}

#[test]
fn strategy_2_has_1024_partitions_until_tokens_demand_more() {
    let starts = |each| {
        let mut stream = Stream::new(1, StreamPurpose::Tokens);
        let ring = Figure::of(Placement::RandomTokensEqualPartitions).ring(each, &mut stream);
        let places = ring.tokens().iter().map(|token| token.position.0.trailing_zeros().min(128));
        128 - places.min().unwrap()
    };
    assert_eq!(starts(8), 10);
    assert_eq!(starts(34), 10);
    assert_eq!(starts(35), 11);
    assert_eq!(starts(512), 14);
}
