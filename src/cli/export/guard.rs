//! What `export` may replace: an earlier log, or a file with its format's extension that isn't anyone's work.

use crate::cli::output::OldFile;
use crate::export::is_log;
use crate::homework::gradebook::Gradebook;
use crate::homework::inbox::Submission;
use crate::load::FileKind;
use crate::scenario::{self, Encoding};
use crate::text::program::output as words;
use std::path::Path;

/// Fails unless an export of the file `input` may replace `old`. `format` is a name such as `log.txt`.
pub(super) fn check(old: &OldFile<'_>, input: &Path, format: &str) -> Result<(), String> {
    let path = old.output.path;
    if old.output.is(input) {
        return Err(words::the_scenario(path, format));
    }
    let extension = format.rsplit('.').next().unwrap_or_default();
    let text = scenario::decode(&old.bytes, Encoding::Utf8).text;
    let is_text = !text.contains('\0');
    // A log's lines can read like steps.
    if matches!(extension, "txt" | "csv") && is_log(&text) {
        return Ok(());
    }
    if is_text && is_story(&text) {
        return Err(words::a_story(path, format));
    }
    if !old.has_extension(extension) {
        return Err(words::another_format(path, format));
    }
    // Classes are handed in as zips too.
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let has_work = || Submission::read(&name, &old.bytes).iter().any(Submission::is_work);
    if matches!(extension, "txt" | "csv" | "zip")
        && (has_work() || Gradebook::read(&old.bytes).is_ok())
    {
        return Err(words::a_class(path, format));
    }
    Ok(())
}

/// Returns true if the text is a story, or another form of one: a scenario, a link, a lesson, a lecture or course notes.
fn is_story(text: &str) -> bool {
    FileKind::of(text) != FileKind::Scenario
        || text.trim_start().starts_with('{')
        || scenario::first_field(text, &["version"]).is_some()
}
