//! Lints and type-checks the JavaScript. `tests/e2e/unlinted.txt` lists the older files that are exempt.

use crate::node::Node;
use crate::workspace;
use anyhow::{Context, Result};

/// Runs ESLint on the whole repository, and TypeScript on the page's scripts and the minifier.
///
/// # Errors
/// Fails if Node is missing, or either tool reports a problem.
pub fn check() -> Result<()> {
    let node = Node::find()?;
    node.packages()?;
    let packages = workspace::end_to_end().join("node_modules");
    let run =
        |script: &str, words: &[&str]| node.script_in_root(packages.join(script), words).run();
    let lint = ["--config", "tests/e2e/eslint.config.mjs", "--max-warnings", "0"];
    run("eslint/bin/eslint.js", &lint).context("ESLint found problems")?;
    for project in ["www", "www/tsconfig.worker.json", "tests/e2e/tsconfig.build.json"] {
        run("typescript/bin/tsc", &["--project", project]).context("TypeScript found problems")?;
    }
    Ok(())
}
