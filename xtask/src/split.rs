//! Splits the Wasm binary in two ways. Three parts hold what the intro needs, what the lessons' first steps
//! need, and the rest. Two parts hold what the workbench needs, and the rest.
//! See docs/contributing/performance.md.

mod binaryen;
mod entities;
mod page;
mod posters;

pub use page::{CARD, LESSON_PART, PROGRAM, TWO_PARTS, add_meta_to, is_split};
pub use posters::add_posters;

use crate::node::Node;
use crate::server::Site;
use crate::{browser, e2e, workspace};
use anyhow::Result;
use binaryen::Binaryen;
use entities::Entities;
use std::fs;
use std::path::{Path, PathBuf};

/// The `wasm-split` option that sets the function table's size. The parts of the split binary share one table, so each has
/// to declare the table's final size.
const TABLE: &str = "--initial-table=12000";

/// The name prefixes of functions that run only once a collection reaches some size. The build's trial run of the page,
/// which finds the code to load first, can't grow every collection that far.
const COLLECTION_INTERNALS: [&str; 5] = [
    "alloc::collections::btree::fix::",
    "alloc::collections::btree::node::",
    "alloc::collections::btree::remove::",
    "alloc::raw_vec::",
    "hashbrown::raw::",
];

/// Returns the functions in a placeholder map that match `COLLECTION_INTERNALS`. The map's lines have the form `SLOT:NAME`.
fn collection_internals(placeholders: &str) -> impl Iterator<Item = &str> {
    let names = placeholders.lines().filter_map(|line| Some(line.split_once(':')?.1));
    names.filter(|name| COLLECTION_INTERNALS.iter().any(|start| name.starts_with(start)))
}

/// The tools for splitting, and a folder for intermediate files.
pub struct Splitter {
    binaryen: Binaryen,
    node: Node,
    folder: PathBuf,
}

impl Splitter {
    /// Finds or installs the tools.
    ///
    /// # Errors
    /// Fails if wasm-split, Node or Chromium is missing.
    pub fn ready() -> Result<Self> {
        let binaryen = Binaryen::ready()?;
        let node = Node::find()?;
        browser::program()?;
        Ok(Self { binaryen, node, folder: workspace::scratch()?.join("split") })
    }

    /// Splits the Wasm binary in `dist/`. Run this before wasm-opt, which inlines rarely used functions into
    /// their callers.
    ///
    /// # Errors
    /// Fails if a tool or the profiling run fails.
    pub fn split(&self) -> Result<()> {
        if self.folder.exists() {
            fs::remove_dir_all(&self.folder)?;
        }
        fs::create_dir_all(&self.folder)?;
        let dist = workspace::dist();
        let served = page::wasm(&dist)?;
        fs::copy(&served, self.folder.join("whole.wasm"))?;
        // The instances of a generic function compress better as neighbors. `-g` keeps the names.
        let sort = ["--reorder-functions-by-name", "-g", "whole.wasm", "-o", "whole.wasm"];
        self.binaryen.run("wasm-opt", &self.folder, &sort)?;
        let mut whole = fs::read(self.folder.join("whole.wasm"))?;
        let entities = Entities::take(&mut whole)?;
        fs::write(self.folder.join("whole.wasm"), whole)?;
        println!("Rehearsing the workbench in Chromium.");
        let two_parts = ["whole.wasm", "workbench.wasm", "beyond-workbench.wasm"];
        self.split_by("workbench_rehearsal.mjs", &served, two_parts)?;
        self.keep_collections_whole(two_parts)?;
        println!("Rehearsing first visits.");
        self.split_by("rehearsal.mjs", &served, ["whole.wasm", "first.wasm", "rest.wasm"])?;
        println!("Rehearsing the lessons' first steps.");
        // A second round saves 2 KB, which is worth its time only in the part that every new visitor waits for.
        self.optimized("first.wasm", &[])?;
        let last_round =
            ["--skip-pass=reorder-functions", "--strip-producers", "--strip-target-features"];
        let served = page::install_first(&dist, &self.optimized("first.wasm", &last_round)?)?;
        self.split_by(
            "lesson_rehearsal.mjs",
            &served,
            ["rest.wasm", "lesson.wasm", "second.wasm"],
        )?;
        page::install_rest(
            &dist,
            &self.optimized("lesson.wasm", &[])?,
            &entities.added_to(&self.optimized("second.wasm", &[])?),
        )?;
        page::install_two_parts(
            &dist,
            &self.optimized("workbench.wasm", &[])?,
            &entities.added_to(&self.optimized("beyond-workbench.wasm", &[])?),
        )?;
        page::minify(&dist, &self.node)?;
        page::add_pictures(&dist, &self.folder)
    }

    /// Splits the Wasm file `whole` in two: the functions that a browser script runs go to `called`, and the others to
    /// `rest`. The script runs against `dist/`, with an instrumented `whole` in place of the file `served`.
    fn split_by(
        &self,
        script: &str,
        served: &Path,
        [whole, called, rest]: [&str; 3],
    ) -> Result<()> {
        self.wasm_split(&["--instrument", whole, "-o", "instrumented.wasm"])?;
        fs::copy(self.folder.join("instrumented.wasm"), served)?;
        let arguments = vec![std::path::absolute(&self.folder)?.into()];
        let (rehearsal, _server) = e2e::script(script, arguments, Site::of(workspace::dist()))?;
        rehearsal.run()?;
        let (profiles, merged) =
            (page::names(&self.folder, ".profile")?, format!("{called}.merged"));
        let mut words = vec!["--merge-profiles", "--quiet", "-o", &merged];
        words.extend(profiles.iter().map(String::as_str));
        self.wasm_split(&words)?;
        profiles.iter().try_for_each(|name| fs::remove_file(self.folder.join(name)))?;
        let profile = format!("--profile={merged}");
        self.wasm_split(&[whole, &profile, TABLE, "--placeholdermap", "-o1", called, "-o2", rest])
    }

    /// Repeats the split until the file `called` has all the [`COLLECTION_INTERNALS`] functions that it needs.
    fn keep_collections_whole(&self, [whole, called, rest]: [&str; 3]) -> Result<()> {
        let print = [whole, &format!("--print-profile={called}.merged")];
        let profile = self.binaryen.command("wasm-split", &self.folder, &print).read()?;
        let mut kept = Vec::from_iter(
            profile.lines().filter_map(|line| line.strip_prefix("+ ")).map(str::to_owned),
        );
        loop {
            let placeholders =
                fs::read_to_string(self.folder.join(format!("{called}.placeholders")))?;
            let missing = Vec::from_iter(collection_internals(&placeholders).map(str::to_owned));
            if missing.is_empty() {
                return Ok(());
            }
            kept.extend(missing);
            fs::write(self.folder.join("kept.txt"), kept.join("\n"))?;
            let keep = "--keep-funcs=@kept.txt";
            self.wasm_split(&[whole, keep, TABLE, "--placeholdermap", "-o1", called, "-o2", rest])?;
        }
    }

    fn optimized(&self, part: &str, options: &[&str]) -> Result<Vec<u8>> {
        // Large functions compress better if they aren't inlined.
        let limit = "--one-caller-inline-max-function-size=20";
        self.binaryen.run(
            "wasm-opt",
            &self.folder,
            &[&["-Os", limit, part, "-o", part], options].concat(),
        )?;
        Ok(fs::read(self.folder.join(part))?)
    }

    fn wasm_split(&self, words: &[&str]) -> Result<()> {
        self.binaryen.run("wasm-split", &self.folder, words)
    }
}
