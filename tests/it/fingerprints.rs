//! The same scenario gives the same fingerprint everywhere; `tests/browser` reads the same file.

use crate::tests::snapshot;

#[path = "../shared/fingerprints.rs"]
mod shared;

#[test]
fn runs_have_the_fingerprints_that_the_browser_is_held_to() {
    let computed = shared::computed();
    snapshot::file(snapshot::Kind::Data, "shared/fingerprints.txt", &computed);
    assert_eq!(computed.lines().count() as u64, shared::SEEDS);
}
