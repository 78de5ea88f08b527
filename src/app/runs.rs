//! Runs as links, exports and entries in the browser's storage.

#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod earlier;
mod export;
pub(super) mod figure;
pub(super) mod labels;
pub(super) mod open;
pub(super) mod place;
