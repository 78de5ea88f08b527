//! Runs clippy and rustdoc, and finds dead code.
//!
//! The page and the program each use only a part of the library, so `src/lib.rs` allows dead code. Clippy is told to
//! report it anyway, and an item is really dead if both builds report it.

use super::{Effort, WASM_TESTS};
use crate::{rust, workspace};
use anyhow::{Result, ensure};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::fmt;
use std::path::{Path, PathBuf};

/// The packages to check. Only the benchmarks need criterion, turmoil and the library's feature `workloads`.
const WITHOUT_BENCHES: [&str; 2] = ["--workspace", "--exclude=benches"];

/// The place of an unused item's name.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Item {
    file: PathBuf,
    line: u32,
    column: u32,
    /// The source line.
    code: String,
}

impl fmt::Display for Item {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{}:{}:{}: {}", self.file.display(), self.line, self.column, self.code)
    }
}

/// One of Cargo's JSON messages from the compiler.
#[derive(Deserialize)]
struct Message {
    target: Target,
    message: Diagnostic,
}

#[derive(Deserialize)]
struct Target {
    kind: Vec<String>,
}

#[derive(Deserialize)]
struct Diagnostic {
    code: Option<Code>,
    rendered: String,
    spans: Vec<Span>,
}

#[derive(Deserialize)]
struct Code {
    code: String,
}

#[derive(Deserialize)]
struct Span {
    file_name: PathBuf,
    line_start: u32,
    column_start: u32,
    is_primary: bool,
    text: Vec<Line>,
}

#[derive(Deserialize)]
struct Line {
    text: String,
}

/// What clippy said about one build.
#[derive(Default)]
struct Findings {
    /// The text of every message that isn't about dead code.
    messages: BTreeSet<String>,
    /// The unused items that the other build may use.
    unused_here: BTreeSet<Item>,
    /// The unused items that the other build doesn't have.
    dead: BTreeSet<Item>,
}

impl Findings {
    fn read(output: &str) -> Self {
        let mut findings = Self::default();
        // Cargo's other messages have no `message`.
        for Message { target, message } in output.lines().flat_map(serde_json::from_str) {
            if message.code.is_none_or(|it| it.code != "dead_code") {
                findings.messages.insert(message.rendered);
                continue;
            }
            for span in message.spans.into_iter().filter(|it| it.is_primary) {
                let code = span.text.first().map_or("", |it| it.text.trim()).to_owned();
                let (line, column) = (span.line_start, span.column_start);
                findings
                    .add(Item { file: normalized(&span.file_name), line, column, code }, &target);
            }
        }
        findings
    }

    fn add(&mut self, item: Item, target: &Target) {
        // A derive macro's unused code is reported at an attribute or a doc comment. A test harness replaces `main`.
        if ["#[", "///", "fn main("].iter().any(|start| item.code.starts_with(start)) {
            return;
        }
        let file = item.file.with_extension("");
        let is_one_end = ["src/cli", "src/ui"].iter().any(|end| file.starts_with(end));
        let is_test = file.iter().any(|name| name == "tests");
        if is_one_end || is_test || !file.starts_with("src") {
            self.dead.insert(item);
        } else if target.kind == ["lib"] {
            self.unused_here.insert(item);
        }
    }
}

/// Resolves the `..` that a `#[path]` attribute leaves in a file's path.
fn normalized(file: &Path) -> PathBuf {
    let mut path = PathBuf::new();
    for name in file {
        if name == ".." {
            path.pop();
        } else {
            path.push(name);
        }
    }
    path
}

/// Returns true if the file excuses dead code with an attribute, which `--force-warn` overrides.
fn excuses_dead_code(file: &Path) -> bool {
    let source = std::fs::read_to_string(workspace::root().join(file));
    source.is_ok_and(|it| {
        it.lines().any(|it| it.trim().starts_with('#') && it.contains("(dead_code,"))
    })
}

/// Lints the native build, and returns the items that only the page may use.
pub fn native(effort: Effort) -> Result<BTreeSet<Item>> {
    if effort == Effort::Thorough {
        return clippy(&["--workspace", "--all-targets"]);
    }
    clippy(&[&WITHOUT_BENCHES[..], &["--lib", "--bins", "--tests", "--examples"]].concat())
}

/// Lints the page, and returns the items that only the native build may use.
pub fn wasm(effort: Effort) -> Result<BTreeSet<Item>> {
    rust::ready_for_wasm()?;
    // Each profile shares its macros with a build of the page. Only the preview is incremental.
    let profile = if effort == Effort::Quick { "preview" } else { "page" };
    clippy(&[&["--lib", "--bins", "--profile", profile], &WASM_TESTS[..]].concat())
}

fn clippy(targets: &[&str]) -> Result<BTreeSet<Item>> {
    rust::ready_for_lints()?;
    let levels = ["--", "-D", "warnings", "--force-warn", "dead_code"];
    let command = rust::cargo([&["clippy", "--message-format=json"], targets, &levels].concat());
    let ended = command.stdout_capture().unchecked().run()?;
    let mut findings = Findings::read(&String::from_utf8_lossy(&ended.stdout));
    findings.messages.iter().for_each(|message| eprint!("{message}"));
    ensure!(ended.status.success(), "clippy failed");
    findings.dead.retain(|item| !excuses_dead_code(&item.file));
    refuse(findings.dead.iter())?;
    Ok(findings.unused_here)
}

/// Fails if neither build uses an item. After the clippy stages, Cargo repeats their messages and compiles nothing.
pub fn dead_code(effort: Effort) -> Result<()> {
    refuse(native(effort)?.intersection(&wasm(effort)?))
}

fn refuse<'a>(dead: impl Iterator<Item = &'a Item>) -> Result<()> {
    let dead = Vec::from_iter(dead);
    dead.iter().for_each(|item| eprintln!("never used: {item}"));
    ensure!(
        dead.is_empty(),
        "unused items: {}; delete them, or move them to the tests",
        dead.len()
    );
    Ok(())
}

/// Builds the documentation, and fails if rustdoc warns.
pub fn rustdoc() -> Result<()> {
    // With an example, Cargo picks the same features as for clippy and reuses its checked dependencies.
    let words = [&["doc", "--no-deps", "--lib", "--example=xtask"], &WITHOUT_BENCHES[..]].concat();
    rust::cargo(words).env("CARGO_ENCODED_RUSTDOCFLAGS", "-Dwarnings").run()?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{Findings, Item};
    use duct::cmd;
    use std::collections::BTreeSet;
    use std::fs;

    const LIBRARY: &str = "#![allow(dead_code)]
mod cli;
fn for_one() {}
fn for_nobody() {}
pub fn entry() {
    let unread = 1;
    #[cfg(feature = \"one\")]
    for_one();
}";

    #[test]
    fn an_item_is_dead_if_both_builds_say_so() {
        let folder = std::env::temp_dir().join(format!("xtask-lints-{}", std::process::id()));
        fs::create_dir_all(folder.join("src")).unwrap();
        let manifest =
            "[package]\nname = 'sample'\nedition = '2024'\n[features]\none = []\n[workspace]";
        for (name, text) in
            [("Cargo.toml", manifest), ("src/lib.rs", LIBRARY), ("src/cli.rs", "fn command() {}")]
        {
            fs::write(folder.join(name), text).unwrap();
        }
        let [one, other] = ["--features=one", "--features="].map(|features| {
            let words = [
                "rustc",
                "--profile=check",
                "--message-format=json",
                "--target-dir=target",
                features,
            ];
            let cargo =
                cmd(env!("CARGO"), [&words[..], &["--", "--force-warn", "dead_code"]].concat());
            Findings::read(&cargo.dir(&folder).stderr_null().read().unwrap())
        });
        fs::remove_dir_all(folder).unwrap();
        let code = |items: BTreeSet<&Item>| Vec::from_iter(items.iter().map(|it| it.code.clone()));
        assert_eq!(
            code(one.unused_here.intersection(&other.unused_here).collect()),
            ["fn for_nobody() {}"]
        );
        assert_eq!(other.unused_here.len(), 2);
        assert_eq!(code(one.dead.iter().collect()), ["fn command() {}"]);
        assert!(one.messages.iter().any(|it| it.contains("unread")));
        assert!(one.messages.iter().all(|it| !it.contains("for_nobody")));
    }
}
