//! Published test vectors for Dynamo-style stores.
//!
//! `vectors.json` has cases from the systems' own test suites and papers, and each suite names its source. A
//! case with an unknown `fn` fails, so new cases can't be skipped silently.

mod balance;
mod clocks;
mod coordinators;
mod cores;
mod coverage;
mod data;
mod engine_centers;
mod engine_levels;
mod engine_rings;
mod engine_siblings;
mod histories;
mod oracles;
mod placement;
mod races;
mod riak_clocks;
mod rings;
mod staleness;
mod trees;
mod winners;
