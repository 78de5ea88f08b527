//! Tests that need a browser. wasm-bindgen-test runs them in headless Chromium.
//!
//! This crate is empty on other targets. `cargo xtask test --thorough` runs it.
#![cfg(target_arch = "wasm32")]

#[path = "../shared/composed.rs"]
mod composed;
#[path = "../shared/fingerprints.rs"]
mod fingerprints;

use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test]
fn runs_inside_a_document() {
    let document = web_sys::window().and_then(|window| window.document());
    assert!(
        document.is_some_and(|document| document.body().is_some()),
        "the tests of this crate need a page around them"
    );
}

#[wasm_bindgen_test]
fn names_have_one_form_as_natively() {
    composed::assert_composed();
}

#[wasm_bindgen_test]
fn runs_have_the_same_fingerprints_as_natively() {
    let expected = include_str!("../shared/fingerprints.txt");
    assert_eq!(fingerprints::computed(), expected);
    assert_eq!(expected.lines().count() as u64, fingerprints::SEEDS);
}
