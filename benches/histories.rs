//! Times the consistency checker: `cargo bench -p benches --bench histories [-- FILE...]`.
//!
//! Without files, it types random histories into the page's model, and times the verdicts with their picture.
//! Each file is judged by `quorumscope history`, and by stateright's linearizability tester. Both run as child
//! processes of this program, so that a search can be stopped.

use quorumscope::workloads::page::Page;
use rand_core::{RngCore, SeedableRng};
use rand_pcg::Pcg64;
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};
use std::collections::BTreeMap;
use std::hint::black_box;
use std::process::{Command, ExitCode, Stdio};
use std::time::{Duration, Instant};

const FRAME: Duration = Duration::from_millis(16);
const FILE_BUDGET: Duration = Duration::from_secs(1);
const BASELINE_LIMIT: Duration = Duration::from_secs(10);

fn main() -> ExitCode {
    let args = Vec::from_iter(std::env::args().skip(1).filter(|it| it != "--bench"));
    let is_in_budget = match args.first().map(String::as_str) {
        Some("history") => return quorumscope::cli::main(),
        Some("stateright") => return ExitCode::from(u8::from(!is_linearizable(&args[1]))),
        Some(_) => time_files(&args),
        None => {
            time_typed(200, 100);
            time_typed(12, 5_000) <= FRAME
        }
    };
    ExitCode::from(u8::from(!is_in_budget))
}

/// Prints the median and the worst time, and returns the worst.
fn report(what: &str, mut times: Vec<Duration>) -> Duration {
    times.sort();
    let [median, worst] = [times.len() / 2, times.len() - 1].map(|rank| times[rank]);
    println!("{} {what}: median {median:.1?}, worst {worst:.1?}", times.len());
    worst
}

/// Generates a random history as text. It has few distinct values and long requests, because that gives a checker the most
/// orders to try.
fn random_history(requests: usize, seed: u64) -> String {
    let mut dice = Pcg64::seed_from_u64(seed);
    let mut below = |bound: u64| dice.next_u64() % bound;
    let (clients, keys, values, length) =
        (2 + below(11), 1 + below(2), 2 + below(5), 1 + below(40));
    let mut lanes = BTreeMap::<u64, (String, u64)>::new();
    for _ in 0..requests {
        let (lane, free) = lanes.entry(below(clients)).or_default();
        let call = *free + 1 + below(3);
        *free = call + below(length);
        let (verb, key) = (if below(2) == 0 { 'W' } else { 'R' }, below(keys));
        let value =
            if verb == 'R' && below(6) == 0 { "?".to_owned() } else { below(values).to_string() };
        *lane = format!("{lane} {verb}(k{key}){value}@{call}-{free}");
    }
    Vec::from_iter(lanes.iter().map(|(client, (lane, _))| format!("P{client}:{lane}"))).join("\n")
}

fn time_typed(requests: usize, histories: u64) -> Duration {
    let mut page = Page::default();
    let time = |seed| {
        let link = format!("history={}", random_history(requests, seed));
        // The least of three leaves out the machine's own pauses.
        let once = |_| {
            black_box(page.open("history=A:W(x)1"));
            let start = Instant::now();
            assert!(page.open(&link).contains("(k"), "{link}");
            start.elapsed()
        };
        (0..3).map(once).min().expect("three times")
    };
    report(&format!("histories of {requests} requests"), (0..histories).map(time).collect())
}

fn this_program() -> Command {
    Command::new(std::env::current_exe().expect("this program's path"))
}

fn time_files(files: &[String]) -> bool {
    let (mut all, mut ours, mut theirs) = (Vec::new(), Vec::new(), Vec::new());
    for file in files {
        let start = Instant::now();
        let output = this_program().args(["history", "--json", file]).output().expect("a process");
        let time = start.elapsed();
        all.push(time);
        let verdicts = serde_json::from_slice::<serde_json::Value>(&output.stdout).expect(file);
        let holds = verdicts["linearizable"]["holds"].as_bool();
        let Some((verdict, baseline)) = ask_stateright(&verdicts["requests"]) else { continue };
        assert_eq!(holds, Some(verdict), "{file}");
        ours.push(time);
        theirs.push(baseline);
    }
    if !theirs.is_empty() {
        report(&format!("that stateright finishes in {BASELINE_LIMIT:?}"), theirs);
        report("of the same, all four models", ours);
    }
    report("files, all four models", all) <= FILE_BUDGET
}

/// Checks the requests with Stateright in a child process. Returns whether they're linearizable, and how long the check
/// took. Returns `None` if the check runs out of time, or if the requests have no start and end times.
fn ask_stateright(requests: &serde_json::Value) -> Option<(bool, Duration)> {
    let requests = Some(requests.to_string()).filter(|it| it.contains('@'))?;
    let start = Instant::now();
    let mut child =
        this_program().args(["stateright", &requests]).stdout(Stdio::null()).spawn().ok()?;
    while start.elapsed() < BASELINE_LIMIT {
        if let Some(status) = child.try_wait().expect("a child") {
            assert!(matches!(status.code(), Some(0 | 1)), "{status}");
            return Some((status.success(), start.elapsed()));
        }
        std::thread::sleep(Duration::from_micros(500));
    }
    child.kill().and_then(|()| child.wait()).expect("a child");
    None
}

/// Maps each key to its current value, both given as numbers. A key that nobody has written has no entry.
#[derive(Clone, Default)]
struct Registers(BTreeMap<usize, usize>);

#[derive(Clone, Debug)]
enum Op {
    Write(usize, usize),
    /// Compares a key with a value. A read is a comparison that has to succeed.
    Compare {
        key: usize,
        with: Option<usize>,
        then: Option<usize>,
    },
}

impl SequentialSpec for Registers {
    type Op = Op;
    type Ret = bool;

    fn invoke(&mut self, op: &Op) -> bool {
        let (key, value) = match *op {
            Op::Compare { key, with, .. } if self.0.get(&key).copied() != with => return false,
            Op::Compare { key, then, .. } => (key, then),
            Op::Write(key, value) => (key, Some(value)),
        };
        self.0.extend(value.map(|value| (key, value)));
        true
    }
}

/// Returns true if Stateright finds the history linearizable. `json` is the `requests` field of `quorumscope history
/// --json`. The initial value has to be `nil`.
fn is_linearizable(json: &str) -> bool {
    let requests: Vec<BTreeMap<String, String>> = serde_json::from_str(json).expect("requests");
    let mut names = BTreeMap::new();
    let mut number = |name: &str| {
        let next = names.len();
        *names.entry(name.to_owned()).or_insert(next)
    };
    let mut events = Vec::new();
    for request in &requests {
        let (access, span) = request["request"].split_once('@').expect("times");
        let parts = Vec::from_iter(access.split(['(', ',', ')']));
        let (key, value) = (number(parts[1]), number(parts[2]));
        let with = (parts[2] != "nil").then_some(value);
        let op = match parts[0] {
            "W" => Op::Write(key, value),
            "R" => Op::Compare { key, with, then: None },
            _ => Op::Compare { key, with, then: Some(number(parts[3])) },
        };
        let (call, reply) = span.split_once('-').unwrap_or((span, span));
        let client = number(&request["client"]);
        events.push((call.parse::<u64>().expect("a time"), None, client, op.clone()));
        let result = Some(!access.ends_with("false"));
        events.extend(reply.parse().map(|reply| (reply, result, client, op)));
    }
    events.sort_by_key(|(time, result, ..)| (*time, result.is_some()));
    let mut tester = LinearizabilityTester::new(Registers::default());
    for (_, result, client, op) in events {
        let told = match result {
            None => tester.on_invoke(client, op),
            Some(result) => tester.on_return(client, result),
        };
        told.expect("each client's requests follow each other");
    }
    tester.is_consistent()
}
