//! Arranges the measured rates as the lines of a plot.

use crate::check::scale::{SIZES, Scaling};
use crate::depiction::{ScaleLine, ScalePlot, ScalePoint};
use crate::dynamo::policy::Topology;

pub(crate) fn plot(scaling: &Scaling, presets: [&'static str; 2], capacity: u32) -> ScalePlot {
    let line = |number: usize| {
        let first = number * SIZES.len();
        let point =
            |(index, nodes)| ScalePoint { index, nodes, visits: scaling.rates.get(index).copied() };
        let candidate = &scaling.candidates[first];
        ScaleLine {
            preset: presets[number % presets.len()],
            has_leader: candidate.setup.policy.topology == Topology::SingleLeader,
            is_hot: candidate.is_hot,
            points: (first..).zip(SIZES).map(point).collect(),
        }
    };
    ScalePlot { lines: (0..scaling.candidates.len() / SIZES.len()).map(line).collect(), capacity }
}
