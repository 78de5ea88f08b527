//! What `marks` may replace: its earlier sheet, or the gradebook.

use super::Options;
use crate::cli::output::{OldFile, OutputFile, Replaceable};
use crate::homework::gradebook::is_earlier_copy;
use crate::homework::inbox::Submission;
use crate::homework::marking::Marking;
use crate::text::program::output as words;
use std::fs;
use std::path::{Path, PathBuf};

/// Fails unless it's safe to overwrite the output file with `sheet`. `inputs` are the files that were graded. Also returns
/// a warning if the output file is one of them and is itself a sheet.
pub(super) fn check<'a>(
    output: OutputFile<'a>,
    sheet: &[u8],
    inputs: &[PathBuf],
    options: &Options,
) -> Result<(Replaceable<'a>, Option<String>), String> {
    let (path, is_input) = (output.path, inputs.iter().any(|it| output.is(it)));
    let mut warning = is_input.then(|| words::among_hand_ins(path));
    let file = output.guard(|OldFile { output, size, bytes }| {
        if options.assignment.as_ref().is_some_and(|it| output.is(Path::new(it))) {
            return Err(words::the_assignment(path));
        }
        let refusal = || if is_input { words::a_hand_in(path) } else { words::not_our_sheet(path) };
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if Submission::if_too_large(&name, *size).is_some() {
            return Err(refusal());
        }
        let is_filled_in = options.gradebook.as_deref().is_some_and(|gradebook| {
            output.is(gradebook)
                || fs::read(gradebook).is_ok_and(|it| is_earlier_copy(bytes, &it, sheet))
        });
        let found = Submission::read(&name, bytes);
        // A form's sheet can be its own gradebook, and then keeps its links.
        if found.iter().any(Submission::is_work) {
            warning = None;
            let is_kept =
                is_filled_in && Submission::keeps_work(&found, &Submission::read(&name, sheet));
            return if is_kept { Ok(()) } else { Err(words::a_hand_in(path)) };
        }
        if is_filled_in || Marking::has_titles(titles(bytes)) { Ok(()) } else { Err(refusal()) }
    })?;
    Ok((file, warning))
}

fn titles(sheet: &[u8]) -> &[u8] {
    sheet.trim_ascii_start().split(|it| matches!(it, b'\r' | b'\n')).next().unwrap_or_default()
}
