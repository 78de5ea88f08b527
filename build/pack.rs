//! Turns the compiler's wasm into the single-file page. The build script runs this in the package's root.

mod article;
mod assemble;

use anyhow::{Result, bail};
use std::path::{Path, PathBuf};
use std::{env, fs};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let arguments: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [wasm, page] = arguments.as_slice() else { bail!("usage: pack WASM PAGE") };
    let bindings = page.with_file_name("bindings");
    let mut bindgen = Bindgen::new();
    bindgen.input_path(wasm).web(true)?.demangle(false).remove_name_section(true);
    bindgen.generate(&bindings)?;
    Ok(fs::write(page, assemble::page(Path::new("."), &bindings)?)?)
}
