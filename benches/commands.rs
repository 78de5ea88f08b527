//! Times every command and export of the program, on a small and a large input: `cargo bench -p benches --bench commands`.
//!
//! Each command runs as a child process of this program. To time another build beside it, name its program after `--`.

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::time::{Duration, Instant};
use std::{env, fs};

/// Set in a child process, which then acts as the program.
const AS_PROGRAM: &str = "QUORUMSCOPE_BENCH_CHILD";
const RUNS: usize = 3;

/// 20 steps on six nodes, and 200 steps on 64.
const STORIES: [&str; 2] = [include_str!("stories/small.txt"), include_str!("stories/large.txt")];
const WAITS: [&str; 2] = [
    "Cassandra\nNetwork: rain\nInes puts 1\nWait 1 min\nInes gets",
    "Cassandra\nNetwork: rain\nInes puts 1\nWait 1 h\nInes gets",
];
const IDLE_DAYS: [&str; 2] = [
    "Cassandra, 6 nodes\nInes puts 1\nWait 11 days\nInes gets",
    "Cassandra, 64 nodes\nInes puts 1\nWait 11 days\nInes gets",
];
const FORMATS: [&str; 12] = [
    "stage.svg",
    "stage.png",
    "figure.svg",
    "figure.png",
    "timeline.svg",
    "timeline.png",
    "log.txt",
    "log.csv",
    "request.gif",
    "run.gif",
    "steps.zip",
    "rounds.zip",
];

fn main() -> ExitCode {
    if env::var_os(AS_PROGRAM).is_some() {
        return quorumscope::cli::main();
    }
    let mut programs = vec![env::current_exe().expect("this program's path")];
    programs.extend(env::args().skip(1).filter(|it| !it.starts_with('-')).map(PathBuf::from));
    let row = |name: &str, words: &[&str], inputs: [&str; 2]| {
        let times =
            programs.iter().flat_map(|program| inputs.map(|input| time(program, words, input)));
        println!("{name:22}{}", String::from_iter(times.map(|it| format!("{it:>10}"))));
    };
    println!("{:22}{}", "fastest of three, ms", "     small     large".repeat(programs.len()));
    for command in ["run", "story", "check", "link", "why", "risks"] {
        row(command, &[command], STORIES);
    }
    row("run, a wait in rain", &["run"], WAITS);
    row("run, 11 idle days", &["run"], IDLE_DAYS);
    row("history", &["history"], [history(3), history(30)].each_ref().map(String::as_str));
    let shop = include_str!("../runs/shop.json");
    let shops = [shop, &shop.replace("\"visits_per_second\": 50", "\"visits_per_second\": 500")];
    row("compare", &["compare"], shops);
    row("scale", &["scale"], shops);
    for format in FORMATS {
        // An animation may last a minute at most, and a zip may have 200 rounds.
        let is_limited = ["run.gif", "rounds.zip"].contains(&format);
        let steps: &[&str] = if is_limited { &["--steps", "1-6"] } else { &[] };
        row(format, &[&["export", "--to", format, "-o", format], steps].concat(), STORIES);
    }
    ExitCode::SUCCESS
}

/// Returns a history in which three clients each write and read `rounds` times.
fn history(rounds: usize) -> String {
    let lane = |client: usize| {
        let requests =
            (0..rounds).map(|round| format!(" W(x)v{client}_{round} R(x)v{client}_{round}"));
        format!("P{client}:{}\n", String::from_iter(requests))
    };
    (1..=3).map(lane).collect()
}

/// Returns the milliseconds of the fastest run, or says that the program refused the input.
fn time(program: &Path, words: &[&str], input: &str) -> String {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    fs::write(folder.join("timed-input"), input).expect("a file");
    let mut command = Command::new(program);
    command.current_dir(folder).env(AS_PROGRAM, "1").args(words).arg("timed-input");
    let mut fastest = Duration::MAX;
    for _ in 0..RUNS {
        let start = Instant::now();
        if !command.output().expect("a process").status.success() {
            return "refused".to_owned();
        }
        fastest = fastest.min(start.elapsed());
    }
    fastest.as_millis().to_string()
}
