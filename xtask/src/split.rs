//! Splits the Wasm binary in two: the functions that the intro needs, and the rest. See docs/first-load.md.

mod binaryen;
mod lessons;
mod page;

pub use lessons::LESSON_PART;
pub use page::{SECOND_PART, is_split};

use crate::node::Node;
use crate::server::Site;
use crate::{browser, e2e, workspace};
use anyhow::Result;
use binaryen::Binaryen;
use std::fs;
use std::path::{Path, PathBuf};

/// The tools for splitting, and a folder for intermediate files.
pub struct Splitter {
    binaryen: Binaryen,
    folder: PathBuf,
}

impl Splitter {
    /// Finds or installs the tools.
    ///
    /// # Errors
    /// Fails if wasm-split, Node or Chromium is missing.
    pub fn ready() -> Result<Self> {
        let binaryen = Binaryen::ready()?;
        Node::find()?;
        browser::program()?;
        Ok(Self { binaryen, folder: workspace::scratch()?.join("split") })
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
        println!("Rehearsing first visits in Chromium.");
        self.profile()?;
        println!("Splitting the program and optimizing its parts.");
        let input = ["whole.wasm", "--profile=merged", "--placeholdermap"];
        self.wasm_split(&[&input[..], &["-o1", "first.wasm", "-o2", "second.wasm"]].concat())?;
        let whole_second = fs::read(self.folder.join("second.wasm"))?;
        self.wasm_split(&["--instrument", "second.wasm", "-o", "instrumented.wasm"])?;
        let (first, second) = (self.optimized("first.wasm")?, self.optimized("second.wasm")?);
        let served = page::install(&workspace::dist(), &first, &second)?;
        println!("Rehearsing the lessons' first steps.");
        self.rehearse("lesson_rehearsal.mjs", &served)?;
        fs::write(served, second)?;
        let pictures = fs::read_to_string(self.folder.join("pictures.html"))?;
        page::add_pictures(&workspace::dist(), &(pictures + &self.lesson_parts(&whole_second)?))
    }

    /// Runs a script against `dist/`, with the file `instrumented.wasm` in place of `served`.
    fn rehearse(&self, script: &str, served: &Path) -> Result<()> {
        fs::copy(self.folder.join("instrumented.wasm"), served)?;
        let arguments = vec![std::path::absolute(&self.folder)?.into()];
        let (rehearsal, _server) = e2e::script(script, arguments, Site::of(workspace::dist()))?;
        rehearsal.run()?;
        Ok(())
    }

    /// Runs `rehearsal.mjs` and writes a profile of the called functions to the file `merged`.
    fn profile(&self) -> Result<()> {
        let served = page::wasm(&workspace::dist())?;
        fs::copy(&served, self.folder.join("whole.wasm"))?;
        self.wasm_split(&["--instrument", "whole.wasm", "-o", "instrumented.wasm"])?;
        self.rehearse("rehearsal.mjs", &served)?;
        let profiles = page::names(&self.folder, ".profile")?;
        let mut words = vec!["--merge-profiles", "--quiet", "-o", "merged"];
        words.extend(profiles.iter().map(String::as_str));
        self.wasm_split(&words)
    }

    fn optimized(&self, part: &str) -> Result<Vec<u8>> {
        // Large functions compress better if they aren't inlined.
        let limit = "--one-caller-inline-max-function-size=20";
        self.binaryen.run("wasm-opt", &self.folder, &["-Os", limit, part, "-o", part])?;
        Ok(fs::read(self.folder.join(part))?)
    }

    fn wasm_split(&self, words: &[&str]) -> Result<()> {
        self.binaryen.run("wasm-split", &self.folder, words)
    }
}
