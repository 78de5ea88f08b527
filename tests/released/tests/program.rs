//! Runs the commands in `commands.json`, and the example, as a script would.

use crate::fixtures::{entries_of, path, read, read_json};
use crate::held::hold;
use crate::shape::hold_shape;
use serde_json::{Value, json};
use std::io::Write;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

/// Cargo's messages about the programs, which `cargo test` has already built. This package
/// can't have binaries of its own, because `cargo install --git` would find two candidates.
static BUILT: LazyLock<Vec<Value>> = LazyLock::new(|| {
    let build = ["build", "--profile=test", "--message-format=json"];
    // With the same packages as `cargo test`, Cargo picks the same features and builds nothing again.
    let packages = ["--package=quorumscope", "--package=released"];
    let words = [&build[..], &packages, &["--bin=quorumscope", "--examples"]].concat();
    let cargo = ended(env!("CARGO"), &words, "");
    assert_eq!(cargo.code, 0, "{}", cargo.complaints);
    cargo.output.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
});

fn executable(name: &str) -> &'static str {
    let mut targets = BUILT.iter().filter(|message| message["target"]["name"] == name);
    targets.find_map(|message| message["executable"].as_str()).expect("a built program")
}

pub struct Ended {
    pub code: i32,
    pub output: String,
    pub complaints: String,
}

impl Ended {
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.output)
            .unwrap_or_else(|error| panic!("{error}: {}{}", self.output, self.complaints))
    }
}

/// Runs `quorumscope` in this package's folder with `input` on standard input.
pub fn quorumscope(words: &[&str], input: &str) -> Ended {
    ended(executable("quorumscope"), words, input)
}

fn ended(program: &str, words: &[&str], input: &str) -> Ended {
    let mut program = Command::new(program)
        .args(words)
        .current_dir(path(""))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    // The program may already have exited if it reads no input.
    let _ = program.stdin.take().expect("a pipe").write_all(input.as_bytes());
    let ended = program.wait_with_output().expect("the program ends");
    Ended {
        code: ended.status.code().expect("an exit code"),
        output: String::from_utf8(ended.stdout).expect("a text"),
        complaints: String::from_utf8(ended.stderr).expect("a text"),
    }
}

/// Returns a recorded value. A string names the file that contains it.
fn recorded(value: &Value) -> Value {
    value.as_str().map_or_else(|| value.clone(), read_json)
}

#[test]
fn each_command_ends_and_prints_as_it_did() {
    for command in entries_of("commands.json") {
        let words: Vec<&str> = command["words"].as_str().expect("words").split(' ').collect();
        let words = if words == [""] { &[][..] } else { &words[..] };
        let input = command["input"].as_str().map(read).unwrap_or_default();
        let ended = quorumscope(words, &input);
        let what = format!("quorumscope {}", words.join(" "));
        let complains = command["complains"].as_bool().unwrap_or_default();
        assert_eq!(!ended.complaints.is_empty(), complains, "{what}: {}", ended.complaints);
        let (mut was, mut now) = (json!({"code": command["code"]}), json!({"code": ended.code}));
        match &command["prints"] {
            Value::Null => assert_eq!(ended.output, "", "{what}"),
            Value::Bool(_) => assert!(!ended.output.trim().is_empty(), "{what} prints nothing"),
            output => (was["prints"], now["prints"]) = (recorded(output), ended.json()),
        }
        hold(&what, &was, &now);
        if let Some(shape) = command.get("shape") {
            hold_shape(&what, &recorded(shape), &ended.json());
        }
    }
}

#[test]
fn why_explains_the_chosen_request() {
    let file = "0.2.0/scenarios/two-regions.json";
    let question =
        |op| quorumscope(&["why", file, "--json", "--op", op], "").json()["question"].take();
    assert_ne!(question("save"), question("reload"));
}

/// Browsers store runs and progress per port, so another default would hide them.
#[test]
fn the_default_port_stays_the_same() {
    for command in ["serve", "open"] {
        assert!(quorumscope(&[command, "--help"], "").output.contains("8321"), "{command}");
    }
}

#[test]
fn the_example_prints_what_run_does() {
    let replay = executable("replay");
    let carts = "two-carts-at-a-fixed-pace.json";
    let ended_well = ended(replay, &[&format!("scenarios/{carts}")], "");
    hold("replay", &read_json(&format!("results/{carts}")), &ended_well.json());
    assert_eq!(ended_well.code, 0);
    for (words, code) in
        [(&["mistakes/fails.json"][..], 1), (&["mistakes/faults.json"], 2), (&[], 2)]
    {
        assert_eq!(ended(replay, words, "").code, code, "replay {words:?}");
    }
}
