//! Keeps `--output` from replacing what a student handed in.

use super::Options;
use crate::cli::output::{OutputFile, folder_of};
use crate::homework::inbox::Submission;
use crate::homework::marking::Marking;
use crate::text::program::output as words;
use std::fs;
use std::path::{Path, PathBuf};

/// Fails unless it's safe to overwrite the output file with `sheet`. `inputs` are the files that were graded. Returns a
/// warning if the output file is one of them and is itself a sheet.
pub(super) fn check(
    output: &OutputFile<'_>,
    sheet: &[u8],
    inputs: &[PathBuf],
    options: &Options,
) -> Result<Option<String>, String> {
    let path = output.path;
    let Some(about) = fs::metadata(path).ok().filter(fs::Metadata::is_file) else {
        return Ok(None);
    };
    if options.assignment.as_ref().is_some_and(|it| output.is(Path::new(it))) {
        return Err(words::the_assignment(path));
    }
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let (old, found) = match Submission::if_too_large(&name, about.len()) {
        Some(unread) => (None, vec![unread]),
        None => {
            let old = fs::read(path).unwrap_or_default();
            let found = Submission::read(&name, &old);
            (Some(old), found)
        }
    };
    // A form's sheet can be its own gradebook, and then keeps its links.
    if found.iter().any(Submission::is_work) {
        let is_kept = options.gradebook.is_some()
            && Submission::keeps_work(&found, &Submission::read(&name, sheet));
        return if is_kept { Ok(None) } else { Err(words::a_hand_in(path)) };
    }
    let is_input = inputs.iter().any(|it| output.is(it));
    let is_sheet = |old: &[u8]| titles(old) == titles(sheet) || Marking::has_titles(titles(old));
    if old.is_some_and(|old| old.trim_ascii().is_empty() || is_sheet(&old)) {
        return Ok(is_input.then(|| words::among_hand_ins(path)));
    }
    if is_input {
        return Err(words::a_hand_in(path));
    }
    if !found.iter().all(Submission::is_blank) || is_sibling(path, &options.paths) {
        return Err(words::like_a_hand_in(path));
    }
    Ok(None)
}

fn titles(sheet: &[u8]) -> &[u8] {
    sheet.trim_ascii_start().split(|it| matches!(it, b'\r' | b'\n')).next().unwrap_or_default()
}

/// Returns true if one shell pattern could have matched both `path` and one of the `given` inputs. This guards against `-o
/// *.txt`, where the shell's first match becomes the output file. That would overwrite a student's submission. Checking the
/// contents isn't enough, because the student may have forgotten to include the link.
fn is_sibling(path: &Path, given: &[PathBuf]) -> bool {
    let is_alike = |it: &PathBuf| {
        it.is_file() && folder_of(it) == folder_of(path) && it.extension() == path.extension()
    };
    path.extension().is_some_and(|it| !it.eq_ignore_ascii_case("csv")) && given.iter().any(is_alike)
}
