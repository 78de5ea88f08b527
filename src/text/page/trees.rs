//! Labels for the Merkle tree inspector.

pub use crate::text::released::{
    tree_cell, tree_key, tree_level, tree_meaning, tree_progress, tree_title,
};

pub fn compare_with(peer: &str) -> String {
    format!("Compare with {peer}")
}
