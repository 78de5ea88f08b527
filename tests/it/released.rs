//! Opens what each release wrote, from `tests/released`. That package's own tests run the program on the same fixtures.

mod files;
#[path = "../shared/fixtures.rs"]
mod fixtures;
#[path = "../shared/held.rs"]
mod held;
mod lectures;
mod lessons;
mod links;
mod practice;
mod receipts;
mod storage;

const FIXTURES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released");
