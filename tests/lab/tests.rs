//! Tests over whole runs that need the engine's private items.

mod frontier;
mod ladder;
mod traffic;
#[cfg(not(target_arch = "wasm32"))]
mod truth;
mod why;
