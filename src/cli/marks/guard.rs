//! Keeps `--output` from replacing anything but our earlier sheet, or the gradebook.

use super::Options;
use crate::cli::output::OutputFile;
use crate::homework::gradebook::is_earlier_copy;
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
    let is_input = inputs.iter().any(|it| output.is(it));
    let refusal = || if is_input { words::a_hand_in(path) } else { words::not_our_sheet(path) };
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let old = match Submission::if_too_large(&name, about.len()) {
        Some(_) => return Err(refusal()),
        None if about.len() == 0 => Vec::new(),
        None => fs::read(path).map_err(|_| refusal())?,
    };
    let is_filled_in = options.gradebook.as_deref().is_some_and(|gradebook| {
        output.is(gradebook)
            || fs::read(gradebook).is_ok_and(|it| is_earlier_copy(&old, &it, sheet))
    });
    let found = Submission::read(&name, &old);
    // A form's sheet can be its own gradebook, and then keeps its links.
    if found.iter().any(Submission::is_work) {
        let is_kept =
            is_filled_in && Submission::keeps_work(&found, &Submission::read(&name, sheet));
        return if is_kept { Ok(None) } else { Err(words::a_hand_in(path)) };
    }
    if is_filled_in || old.trim_ascii().is_empty() || Marking::has_titles(titles(&old)) {
        return Ok(is_input.then(|| words::among_hand_ins(path)));
    }
    Err(refusal())
}

fn titles(sheet: &[u8]) -> &[u8] {
    sheet.trim_ascii_start().split(|it| matches!(it, b'\r' | b'\n')).next().unwrap_or_default()
}
