//! `cargo xtask api`: compares the library's public paths and structs with the lists in `tests/released`.

mod paths;
pub mod rustdoc;

use crate::workspace;
use anyhow::{Context, Result, ensure};
use clap::Args;
use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs;

const LIST: &str = "tests/released/api.txt";
const LITERALS: &str = "tests/released/literals.txt";

/// The number of public paths in hidden modules. They stay public because they were released. Raise this number only for a
/// new variant: one without fields in a released enum, or any in a re-exported library enum. Checking the count also
/// catches any other path that was listed by hand.
const HIDDEN: usize = 3563;

const KEEP_PRIVATE: &str = "see \"Page internals\" in docs/contributing/extending.md";

type Paths = BTreeSet<String>;

/// The library's public paths.
#[derive(Default)]
struct Public {
    all: Paths,
    /// The paths of hidden modules and of everything in them.
    hidden: Paths,
    /// The documented structs that programs can write as literals, each as `path { field, field }`.
    literals: Paths,
}

#[derive(Args, Default)]
pub struct Options {
    /// Add new public paths to the list, except in hidden modules; this never changes an entry
    #[arg(long)]
    add: bool,
}

/// Checks the lists, after adding new paths if asked to.
///
/// # Errors
/// Fails if a listed path is gone, a public path isn't listed, a struct's literal no longer compiles, or a new struct
/// can't gain a field.
pub fn run(options: &Options) -> Result<()> {
    let (mut listed, public) = (read(LIST)?, public_paths()?);
    compare_literals(&read(LITERALS)?, &public)?;
    if options.add {
        extend(addable(&listed, &public), &mut listed)?;
    }
    compare(&listed, &public)?;
    let hidden = public.hidden.len();
    ensure!(hidden == HIDDEN, "hidden modules have {hidden} paths, not {HIDDEN}; {KEEP_PRIVATE}");
    println!("The library has exactly the {} listed paths.", listed.len());
    Ok(())
}

fn read(list: &str) -> Result<Paths> {
    let text = fs::read_to_string(workspace::root().join(list));
    Ok(text.with_context(|| format!("cannot read {list}"))?.lines().map(str::to_owned).collect())
}

fn extend(added: Paths, listed: &mut Paths) -> Result<()> {
    added.iter().for_each(|path| println!("Added {path}"));
    listed.extend(added);
    let text: String = listed.iter().flat_map(|path| [path, "\n"]).collect();
    fs::write(workspace::root().join(LIST), text).with_context(|| format!("cannot write {LIST}"))
}

fn public_paths() -> Result<Public> {
    let library = rustdoc::document()?;
    paths::of(&library).with_context(|| {
        let version = &library["format_version"];
        format!("cannot read rustdoc's JSON (format {version}); update xtask/src/api/paths.rs")
    })
}

fn addable(listed: &Paths, public: &Public) -> Paths {
    &(&public.all - &public.hidden) - listed
}

/// Fails if a struct in `listed` has changed its fields. Also fails if other crates could build an unlisted struct with a
/// struct literal. Such a struct could never gain a field without breaking them.
fn compare_literals(listed: &Paths, public: &Public) -> Result<()> {
    let broken = Vec::from_iter(listed - &public.literals);
    ensure!(
        broken.is_empty(),
        "programs may write these structs as literals, so each must keep exactly these fields. \
        Put new data in a new type or variant:\n  {}",
        broken.join("\n  ")
    );
    let frozen = Vec::from_iter(&public.literals - listed);
    ensure!(
        frozen.is_empty(),
        "programs could write these new structs as literals, so they could never gain a field. \
        Mark each #[non_exhaustive], give it a private field, or make it pub(crate):\n  {}",
        frozen.join("\n  ")
    );
    Ok(())
}

fn compare(listed: &Paths, public: &Public) -> Result<()> {
    let gone = "These paths are gone, and programs may use them. Restore them, with \
        #[deprecated] and #[doc(hidden)] if they're obsolete";
    let new = "These public paths aren't listed. Make them pub(crate), or run \
        `cargo xtask api --add` if library users need them";
    let hidden = &format!(
        "Hidden modules take no new public paths. Make these pub(crate), or {KEEP_PRIVATE}"
    );
    let mut problems = String::new();
    for (advice, paths) in [
        (gone, listed - &public.all),
        (new, addable(listed, public)),
        (hidden, &public.hidden - listed),
    ] {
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
    use super::{Paths, Public, addable, compare};

    fn paths(names: &[&str]) -> Paths {
        names.iter().map(|name| (*name).to_owned()).collect()
    }

    fn visible(names: &[&str]) -> Public {
        Public { all: paths(names), ..Public::default() }
    }

    #[test]
    fn a_new_path_in_a_hidden_module_fails_and_cannot_be_added() {
        let hidden = paths(&["q::app", "q::app::new"]);
        let public = Public { hidden, ..visible(&["q::a", "q::app", "q::app::new"]) };
        assert_eq!(addable(&paths(&["q::app"]), &public), paths(&["q::a"]));
        let error = compare(&paths(&["q::a", "q::app"]), &public).unwrap_err().to_string();
        assert!(!error.contains("--add") && error.ends_with(":\n  q::app::new"), "{error}");
    }

    #[test]
    fn equal_lists_pass() {
        assert!(compare(&paths(&["q::a", "q::b"]), &visible(&["q::a", "q::b"])).is_ok());
    }

    #[test]
    fn a_path_that_disappears_fails() {
        let error =
            compare(&paths(&["q::a", "q::b"]), &visible(&["q::a"])).unwrap_err().to_string();
        assert!(error.contains("are gone") && error.ends_with(":\n  q::b"), "{error}");
        assert!(!error.contains("--add"), "{error}");
    }

    #[test]
    fn a_path_that_is_not_listed_fails() {
        let error =
            compare(&paths(&["q::a"]), &visible(&["q::a", "q::b"])).unwrap_err().to_string();
        assert!(error.contains("--add") && error.ends_with(":\n  q::b"), "{error}");
        assert!(!error.contains("are gone"), "{error}");
    }
}
