//! Runs the `quorumscope` commands in the docs. Cargo commands take too long to run, so only their
//! tasks, flags and targets are checked.

use crate::pages::{Page, ROOT, check, exists, read, sources};
use std::process::Command;

/// Substituted for `FILE` in a command.
const SAMPLE: &str = "runs/quorum.json";
const SAMPLE_HISTORY: &str = "examples/history.txt";
const SAMPLE_HAND_IN: &str = "tests/released/0.4.0/homework/hand-ins/right.txt";

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn commands_work() {
    let bad = [
        "`quorumscope run FILE --missing`",
        "`cargo xtask missing`",
        "`cargo xtask dist --missing`",
        "`cargo test --test missing`",
        "`cargo test --lib no_such_test`",
        "```sh\nmissing\n```",
    ];
    check(&bad, |page| {
        let errors = commands(page).filter_map(|line| Some((line, verify(line).err()?)));
        errors.map(|(line, error)| format!("{line}: {error}")).collect()
    });
}

fn commands(page: &Page) -> impl Iterator<Item = &str> {
    let starts = ["cargo ", "quorumscope ", "UPDATE_EXPECTED=1 "];
    let spans = page.spans.iter().map(|span| span.code.as_str());
    let inline = spans.filter(move |code| starts.iter().any(|start| code.starts_with(start)));
    let blocks = page.blocks.iter().filter(|block| block.language == "sh");
    inline.chain(blocks.flat_map(|block| block.code.lines()))
}

fn verify(line: &str) -> Result<(), String> {
    let sample = match line.split_whitespace().nth(1) {
        Some("history") => SAMPLE_HISTORY,
        Some("marks") => SAMPLE_HAND_IN,
        _ => SAMPLE,
    };
    let line = line.replace("FILE...", sample).replace("FILE", sample);
    let words = line.split_whitespace().skip_while(|word| word.contains('='));
    let words: Vec<&str> = words.take_while(|word| *word != "#").collect();
    let is_known = match words.as_slice() {
        // A server never exits, so check only its arguments.
        ["quorumscope", "serve" | "open", ..] => {
            return quorumscope(&[&words[1..], &["--help"]].concat());
        }
        ["quorumscope", arguments @ ..] => return quorumscope(arguments),
        ["cargo", "xtask", task, arguments @ ..] => is_task(task, arguments),
        ["cargo", "test" | "bench" | "run", arguments @ ..] => targets_exist(arguments, ""),
        ["cargo", "install", "--locked", "--path", ".", "--features", name] => {
            read("Cargo.toml").contains(&format!("\n{name} = ["))
        }
        // `cargo xtask installed` runs these.
        ["cargo", "install", "--locked", "--git", "URL"]
        | ["cargo", "package"]
        | ["rustup", "target", "add", "wasm32-unknown-unknown"] => true,
        [] | ["cargo", "install", "--locked", "--path", "."] => true,
        ["cargo", "doc", "--no-deps", "--open"] => true,
        _ => false,
    };
    if is_known { Ok(()) } else { Err("unknown command, flag or target".to_owned()) }
}

/// Runs the program. If it fails, returns its output as the error.
pub fn quorumscope(arguments: &[&str]) -> Result<(), String> {
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    let output = program.args(arguments).current_dir(ROOT).output().unwrap();
    if output.status.success() {
        return Ok(());
    }
    Err(String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

/// Returns true if the task exists and each flag is one of its options or appears in their help.
fn is_task(task: &str, arguments: &[&str]) -> bool {
    let tasks = read("xtask/src/main.rs");
    if !tasks.contains(&format!("({task}::Options)")) {
        return arguments.is_empty() && tasks.to_lowercase().contains(&format!("\n    {task},\n"));
    }
    let source = read(&format!("xtask/src/{task}.rs"));
    let (_, options) = source.split_once("struct Options").unwrap();
    let (options, _) = options.split_once("\n}").unwrap();
    arguments.iter().filter_map(|word| word.strip_prefix("--")).all(|flag| {
        options.contains(&format!(" {}:", flag.replace('-', "_")))
            || options
                .split([' ', ',', '`', '\n'])
                .any(|word| word.strip_prefix("--") == Some(flag))
    })
}

/// Returns true if the targets and test filters in Cargo's `arguments` exist. A test filter must be the start of the name
/// of a module or function in `target`.
fn targets_exist(arguments: &[&str], target: &str) -> bool {
    let (target, rest) = match arguments {
        [] | ["--", ..] => return true,
        ["--release" | "--workspace" | "--doc", rest @ ..] => return targets_exist(rest, target),
        ["-p", "benches", rest @ ..] => return targets_exist(rest, target),
        ["--features", name, rest @ ..] => {
            return read("Cargo.toml").contains(&format!("\n{name} = ["))
                && targets_exist(rest, target);
        }
        // The library's tests are in both `src` and `tests`.
        ["--lib", rest @ ..] => return targets_exist(rest, ""),
        ["--test", name, rest @ ..] => (format!("tests/{name}"), rest),
        ["--bench", name, rest @ ..] => (format!("benches/{name}"), rest),
        ["--example", name, rest @ ..] => (format!("examples/{name}"), rest),
        [filter, rest @ ..] => {
            let code = sources(target);
            return ["mod", "fn"].iter().any(|item| code.contains(&format!("{item} {filter}")))
                && targets_exist(rest, target);
        }
    };
    [".rs", "/main.rs", "/Cargo.toml"].iter().any(|end| exists(&format!("{target}{end}")))
        && targets_exist(rest, &target)
}
