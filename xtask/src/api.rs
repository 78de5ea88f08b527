//! `cargo xtask api`: compares the library's public paths with the list in `tests/released`.

mod paths;
pub mod rustdoc;

use crate::workspace;
use anyhow::{Context, Result, ensure};
use clap::Args;
use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs;

const LIST: &str = "tests/released/api.txt";

type Paths = BTreeSet<String>;

#[derive(Args, Default)]
pub struct Options {
    /// Add new public paths to the list; this never removes a path
    #[arg(long)]
    add: bool,
}

/// Checks the list, after extending it if asked to.
///
/// # Errors
/// Fails if a listed path is gone or a public path isn't listed.
pub fn run(options: &Options) -> Result<()> {
    let file = workspace::root().join(LIST);
    let text = fs::read_to_string(&file).with_context(|| format!("cannot read {LIST}"))?;
    let mut listed: Paths = text.lines().map(str::to_owned).collect();
    let public = public_paths()?;
    if options.add {
        public.difference(&listed).for_each(|path| println!("Added {path}"));
        listed.extend(public.iter().cloned());
        let text: String = listed.iter().flat_map(|path| [path, "\n"]).collect();
        fs::write(&file, text).with_context(|| format!("cannot write {LIST}"))?;
    }
    compare(&listed, &public)?;
    println!("The library has exactly the {} listed paths.", listed.len());
    Ok(())
}

fn public_paths() -> Result<Paths> {
    let library = rustdoc::document()?;
    paths::of(&library).with_context(|| {
        let version = &library["format_version"];
        format!("cannot read rustdoc's JSON (format {version}); update xtask/src/api/paths.rs")
    })
}

fn compare(listed: &Paths, public: &Paths) -> Result<()> {
    let gone = "These paths are gone, and programs may use them. Restore them, with \
        #[deprecated] and #[doc(hidden)] if they're obsolete";
    let new = "These public paths aren't listed. Make them pub(crate), or run \
        `cargo xtask api --add` if library users need them";
    let mut problems = String::new();
    for (advice, paths) in [(gone, listed - public), (new, public - listed)] {
        if !paths.is_empty() {
            write!(problems, "\n{advice}:")?;
            paths.iter().try_for_each(|path| write!(problems, "\n  {path}"))?;
        }
    }
    ensure!(problems.is_empty(), "the library doesn't match {LIST}{problems}");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{Paths, compare};

    fn paths(names: &[&str]) -> Paths {
        names.iter().map(|name| (*name).to_owned()).collect()
    }

    #[test]
    fn equal_lists_pass() {
        assert!(compare(&paths(&["q::a", "q::b"]), &paths(&["q::a", "q::b"])).is_ok());
    }

    #[test]
    fn a_path_that_disappears_fails() {
        let error = compare(&paths(&["q::a", "q::b"]), &paths(&["q::a"])).unwrap_err().to_string();
        assert!(error.contains("are gone") && error.ends_with(":\n  q::b"), "{error}");
        assert!(!error.contains("--add"), "{error}");
    }

    #[test]
    fn a_path_that_is_not_listed_fails() {
        let error = compare(&paths(&["q::a"]), &paths(&["q::a", "q::b"])).unwrap_err().to_string();
        assert!(error.contains("--add") && error.ends_with(":\n  q::b"), "{error}");
        assert!(!error.contains("are gone"), "{error}");
    }
}
