//! Checks the README, ARCHITECTURE.md, CHANGELOG.md and `docs/` against the code. The checks that need private items are in
//! `tests/manual`.

#[path = "../../build/article.rs"]
mod article;
mod commands;
mod examples;
mod pages;
mod readme;
mod references;
mod rendered;
