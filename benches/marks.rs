//! Times `quorumscope marks --gradebook` where no name matches: `cargo bench -p benches --bench marks`.
//!
//! The command runs as a child process of this program. It fails if ten times the students cost over 15 times as much.

#[path = "../tests/shared/packed.rs"]
mod packed;

use serde_json::json;
use std::path::Path;
use std::process::{Command, ExitCode};
use std::time::{Duration, Instant};

const FEW: usize = 200;
const MANY: usize = 2_000;
const RATIO_MAX: f64 = 15.0;

fn main() -> ExitCode {
    if std::env::args().any(|it| it == "--gradebook") {
        return quorumscope::cli::main();
    }
    let [few, many] = [FEW, MANY].map(time);
    let ratio = many.div_duration_f64(few);
    println!("{FEW} unmatched students: {few:.1?}; {MANY}: {many:.1?}; {ratio:.1} times as long");
    ExitCode::from(u8::from(ratio > RATIO_MAX))
}

/// Times the marking of `students` hand-ins that match nobody in the gradebook. Returns the fastest of five runs, to leave
/// out the machine's own pauses.
fn time(students: usize) -> Duration {
    let mut form = "Name,Link\n".to_owned();
    let mut book = "Name,Email,Mark\n".to_owned();
    for number in 0..students {
        let name = format!("Zoë Guest{number}");
        let hand_in =
            json!({"assignment": {"lessons": [{"key": "quorum"}]}, "work": {"student": name}});
        form += &format!("{name},#handin={}\n", packed::pack(&hand_in.to_string()));
        book += &format!("José Member{number},s{number}@example.org,\n");
    }
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(folder.join("unmatched-form.csv"), form).expect("a file");
    std::fs::write(folder.join("unmatched-book.csv"), &book).expect("a file");
    let mut command = Command::new(std::env::current_exe().expect("this program's path"));
    command.current_dir(folder).args(["marks", "unmatched-form.csv"]);
    command.args(["--gradebook", "unmatched-book.csv", "--column", "Mark"]);
    let once = |_| {
        let start = Instant::now();
        let ended = command.output().expect("a process");
        assert_eq!(ended.stdout, book.as_bytes());
        start.elapsed()
    };
    (0..5).map(once).min().expect("five times")
}
