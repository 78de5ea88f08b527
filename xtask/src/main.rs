//! Development tasks: `cargo xtask COMMAND`.

#[path = "../../build/article.rs"]
mod article;
#[path = "../../build/assemble.rs"]
mod assemble;
mod bench;
mod browser;
mod browsers;
mod budget;
mod cache;
mod conda;
mod dist;
mod e2e;
mod finish;
mod hashed;
mod installed;
mod javascript;
mod licenses;
mod look;
mod monkey;
mod mutants;
mod node;
mod offline;
mod pins;
mod process;
mod progress;
mod quick;
mod rate;
mod rerun;
mod rust;
mod screens;
mod sentences;
mod serve;
mod server;
#[path = "../../build/single_file.rs"]
mod single_file;
mod sources;
mod split;
mod stages;
mod styles;
mod swarm;
mod system;
mod test;
mod tools;
mod workspace;

use clap::{Parser, Subcommand};
use std::process::ExitCode;

/// Build, test and benchmark Quorumscope
#[derive(Parser)]
#[command(bin_name = "cargo xtask")]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

/// To add a task, write its module and list it here and in [`run`].
#[derive(Subcommand)]
enum Command {
    /// Build the page, serve it locally, and rebuild it after each edit
    Serve(serve::Options),
    /// Rebuild the page and take a screenshot of a link
    Look(look::Options),
    /// Run the lints and the fast tests that your changes can affect, and stop at the first failure
    Quick(quick::Options),
    /// Run the lints and the tests, natively and in a browser
    Test(test::Options),
    /// Repeat only what failed in the last `quick`, `test` or `rerun`
    Rerun,
    /// Run the end-to-end tests against dist/, unless it's stale
    E2e(e2e::Options),
    /// Update the sentence snapshot after a wording change
    Sentences(sentences::Options),
    /// Rewrite the license notices that ship with the page
    Licenses,
    /// Test the main flows in Firefox and WebKit against dist/
    Browsers(browsers::Options),
    /// Install the program from a git URL and from its package, and test both
    Installed(installed::Options),
    /// Test the page in dist/ with random input
    Monkey(monkey::Options),
    /// Build the folder dist/, ready for any static host
    Dist(dist::Options),
    /// Add the guide and the license notices to Trunk's output; Trunk.toml runs this
    Finish,
    /// Measure the engine natively and as wasm, and the page in a browser
    Bench(bench::Options),
    /// Simulate random clusters and stop at the first invariant violation
    Swarm(swarm::Options),
    /// Run mutation tests on the protocol and checkers (takes hours)
    Mutants(mutants::Options),
    /// Take screenshots of the page in every size and theme
    Screens(screens::Options),
}

fn main() -> ExitCode {
    match run(Arguments::parse().command) {
        Ok(passed) => ExitCode::from(u8::from(!passed)),
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Runs the command. Returns false if it failed and has already reported why.
fn run(command: Command) -> anyhow::Result<bool> {
    match command {
        Command::Serve(options) => serve::run(&options)?,
        Command::Look(options) => look::run(&options)?,
        Command::Quick(options) => return quick::run(&options),
        Command::Test(options) => return test::run(&options),
        Command::Rerun => return rerun::run(),
        Command::E2e(options) => e2e::run(&options)?,
        Command::Sentences(options) => sentences::run(&options)?,
        Command::Licenses => licenses::write()?,
        Command::Browsers(options) => browsers::run(&options)?,
        Command::Installed(options) => installed::run(&options)?,
        Command::Monkey(options) => monkey::run(&options)?,
        Command::Dist(options) => dist::run(&options)?,
        Command::Finish => finish::run()?,
        Command::Bench(options) => bench::run(&options)?,
        Command::Swarm(options) => swarm::run(&options)?,
        Command::Mutants(options) => mutants::run(&options)?,
        Command::Screens(options) => screens::run(&options)?,
    }
    Ok(true)
}

#[cfg(test)]
mod tests {
    // No test calls `main`, so the check for dead code would report everything that it uses.
    const _: fn() -> std::process::ExitCode = super::main;

    use super::{Arguments, Command};
    use clap::{CommandFactory, Parser};

    #[test]
    fn clap_definition_is_valid() {
        Arguments::command().debug_assert();
    }

    #[test]
    fn e2e_forwards_its_arguments() {
        let given = |words: &[&str]| Arguments::parse_from([&["xtask"], words].concat()).command;
        let Command::E2e(options) = given(&["e2e", "--grep", "boot", "--workers=1"]) else {
            panic!("parsed as the wrong command");
        };
        assert_eq!(options.arguments, ["--grep", "boot", "--workers=1"]);
    }

    #[test]
    fn invalid_arguments_are_rejected() {
        for words in [&["dist", "--fast"][..], &["serve", "--port"], &["serve", "--port", "x"]] {
            assert!(Arguments::try_parse_from([&["xtask"], words].concat()).is_err(), "{words:?}");
        }
        let both = ["xtask", "test", "--native", "--skip-browser"];
        assert!(Arguments::try_parse_from(both).is_err());
    }
}
