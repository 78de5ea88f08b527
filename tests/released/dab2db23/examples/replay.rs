//! Runs a scenario file and prints one JSON object, like `quorumscope run FILE --json`.
//!
//! Exits with code 0 if every expectation holds, 1 if any fails, and 2 if the file is malformed or
//! unreadable. Errors go to stderr with their location.

use std::process::ExitCode;

fn main() -> ExitCode {
    let Some(file) = std::env::args().nth(1) else {
        eprintln!("usage: replay FILE");
        return ExitCode::from(2);
    };
    quorumscope::cli::replay(&file)
}
