//! `cargo xtask finish`: Trunk's hook, which adds what Trunk can't build itself.

use crate::article::{self, Article};
use crate::{assemble, hashed, styles, workspace};
use anyhow::{Context, Result};
use std::path::{Path, PathBuf};
use std::{env, fs};

/// Joins the style sheets in Trunk's output, and adds the guide and the license notices.
///
/// # Errors
/// Fails unless Trunk has started it, or if a file can't be read or written.
pub fn run() -> Result<()> {
    let folder = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let folder = folder.context("only Trunk runs this task; use `trunk build`")?;
    styles::join(&folder).context("cannot join the style sheets")?;
    for name in article::NAMES {
        write_article(&folder, name).with_context(|| format!("cannot render {name}.md"))?;
    }
    Ok(fs::write(folder.join("licenses.html"), assemble::licenses(&workspace::root())?)?)
}

fn write_article(folder: &Path, name: &str) -> Result<()> {
    let article = Article::read(&workspace::root(), name)?;
    let styles = fs::read_to_string(workspace::root().join("www/tokens.css"))? + &article.styles;
    let styles = hashed::write(folder, name, ".css", styles.as_bytes())?;
    let script = hashed::write(folder, name, ".js", article.script.as_bytes())?;
    let head = format!(
        "<script src=\"{script}\" async></script><link rel=\"stylesheet\" href=\"{styles}\">"
    );
    Ok(fs::write(folder.join(format!("{name}.html")), article.page(&head))?)
}

#[cfg(test)]
mod tests {
    use crate::workspace;
    use duct::cmd;
    use std::fs;

    /// Trunk stops at once if an ignored path doesn't exist, as `target` doesn't in a fresh clone.
    #[test]
    fn every_path_that_trunk_ignores_is_tracked() {
        let config = fs::read_to_string(workspace::root().join("Trunk.toml")).unwrap();
        let (_, list) = config.split_once("\nignore = ").unwrap();
        let paths: Vec<String> = serde_json::from_str(list.lines().next().unwrap()).unwrap();
        assert!(!paths.is_empty());
        for path in paths {
            let tracked = cmd!("git", "ls-files", &path).dir(workspace::root()).read().unwrap();
            assert!(!tracked.is_empty(), "{path} isn't tracked");
        }
    }
}
