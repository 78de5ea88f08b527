//! `cargo xtask licenses`: writes the license notices that ship with the page.
//!
//! The file is committed, so that `cargo install` and `cargo xtask serve` don't need cargo-about. A test fails
//! if it no longer matches the page's crates.

use crate::{rust, tools, workspace};
use anyhow::Result;
use duct::cmd;
use std::fs;

const NOTICES: &str = "www/licenses.txt";

/// Writes our own license, followed by cargo-about's notices.
///
/// # Errors
/// Fails if cargo-about can't be installed, or a crate's license isn't accepted in `xtask/about.toml`.
pub fn write() -> Result<()> {
    let root = workspace::root();
    let about = tools::CARGO_ABOUT.ready()?.join("cargo-about");
    // It runs offline, so that its output depends only on the lock file.
    rust::cargo(["fetch", "--locked"]).run()?;
    // cargo-about refuses to write to a pipe under PowerShell.
    let crates = std::path::absolute(workspace::scratch()?.join("crates.txt"))?;
    let config =
        ["generate", "--frozen", "--fail", "--config", "xtask/about.toml", "xtask/about.hbs"];
    let words = config.map(Into::into).into_iter().chain(["--output-file".into(), crates.clone()]);
    cmd(about, words).dir(&root).run()?;
    let notices = fs::read_to_string(root.join("LICENSE"))? + &fs::read_to_string(crates)?;
    fs::write(root.join(NOTICES), notices.replace('\r', ""))?;
    println!("Wrote {NOTICES}.");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::NOTICES;
    use crate::{rust, workspace};
    use std::fs;

    #[test]
    fn the_notices_cover_our_code_and_every_crate_in_the_page() {
        let read =
            |file| fs::read_to_string(workspace::root().join(file)).expect("the file exists");
        let notices = read(NOTICES);
        assert!(notices.starts_with(&read("LICENSE")), "run `cargo xtask licenses`");
        let tree = ["tree", "--package=quorumscope", "--edges=normal", "--prefix=none", "--target"];
        let tree =
            rust::cargo([&tree[..], &[rust::WASM]].concat()).read().expect("lists the crates");
        let crates = tree.lines().skip(1).filter_map(|line| line.split_once(" v"));
        let crates: Vec<_> = crates.map(|(name, rest)| (name, rest.split(' ').next())).collect();
        assert!(crates.iter().any(|(name, _)| *name == "yew"), "{tree}");
        for (name, version) in crates {
            let entry = format!("- {name} {} (", version.expect("has a version"));
            assert!(notices.contains(&entry), "{entry} is missing; run `cargo xtask licenses`");
        }
    }
}
