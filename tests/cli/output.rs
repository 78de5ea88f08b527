//! How the CLI handles errors when writing its output.

use std::process::{Command, Output, Stdio};

fn schema_into(output: impl Into<Stdio>) -> Output {
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    program.arg("schema").stdout(output).output().expect("the program runs")
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_an_error() {
    let full = std::fs::File::options().write(true).open("/dev/full").expect("a full device");
    let ended = schema_into(full);
    assert_eq!(ended.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&ended.stderr).contains("os error 28"), "{ended:?}");
}

#[test]
fn a_closed_pipe_is_fine() {
    let (reader, writer) = std::io::pipe().expect("a pipe");
    drop(reader);
    let ended = schema_into(writer);
    assert!(ended.status.success() && ended.stderr.is_empty(), "{ended:?}");
}
