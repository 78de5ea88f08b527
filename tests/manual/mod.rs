//! The checks of the docs that need private items. The others are in `tests/docs`.

mod examples;
#[path = "../docs/pages.rs"]
mod pages;
mod tables;
