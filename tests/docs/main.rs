//! Checks the README, ARCHITECTURE.md, CHANGELOG.md and `docs/` against the code.

#[path = "../../build/article.rs"]
mod article;
mod commands;
mod examples;
mod pages;
mod readme;
mod references;
mod rendered;
mod tables;
