//! Tests that the program still reads what each release wrote, and still takes its commands.
//! `tests/it/released` opens the same fixtures in the page's model.
//!
//! The fixtures were written by or for a release, and must not change. Each folder has its release's version as its name.
//! Those outside such a folder are from 0.1.0. Later versions may add fields and reword sentences, but must keep
//! every recorded field and value (`tests/shared/held.rs`). For `why` and `compare`, only names and types count (`shape.rs`).
//! If a recorded result was wrong, list it in `CORRECTED`: in `tests/it/released/files.rs` for a scenario file's
//! expectations, and in `tests/shared/held.rs` for all others.
//!
//! Run the tests with `cargo test --test released`. `tests/e2e/installed/released.mjs` runs `serve` and `open`.

#[path = "../../shared/effort.rs"]
mod effort;
mod export;
#[path = "../../shared/fixtures.rs"]
mod fixtures;
#[path = "../../shared/held.rs"]
mod held;
mod links;
mod marks;
#[path = "../../shared/packed.rs"]
mod packed;
mod program;
mod schema;
mod shape;

const FIXTURES: &str = env!("CARGO_MANIFEST_DIR");
