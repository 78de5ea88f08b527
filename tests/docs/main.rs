//! Checks the README, ARCHITECTURE.md, CHANGELOG.md and `docs/` against the code.

mod commands;
mod examples;
mod pages;
mod references;
#[path = "../../build/systems_page.rs"]
mod systems_page;
mod tables;
