//! Labels for the Merkle tree inspector.

pub fn compare_with(peer: &str) -> String {
    format!("Compare with {peer}")
}
