//! Text for filling in a gradebook, on the page and in `quorumscope marks`.

use super::homework::counted;

pub(crate) const TITLE: &str = "Fill in the gradebook";
pub(crate) const ABOUT: &str = "Export your gradebook as CSV, and drop it on this card. You get the same sheet back, with the marks.";
pub(crate) const CHOOSE: &str = "Choose the gradebook";
pub(crate) const COLUMN: &str = "Column for the marks";
pub(crate) const NO_COLUMN: &str = "Pick a column";
pub(crate) const SAVE: &str = "Save the gradebook";
pub(crate) const UNMATCHED: &str = "Hand-ins left out";
pub(crate) const UNMARKED: &str = "Students without a new mark";

pub(crate) const NOT_CSV: &str =
    "This isn't a gradebook in CSV. Export or save it as CSV, of at most 10 MB.";
pub(crate) const NO_NAMES: &str =
    "No column of this sheet names the students. Call one Name, Student ID, Username or Email.";
pub(crate) const NO_FREE_COLUMN: &str =
    "This sheet has no column for marks. Add one with a title, such as Week 3.";
pub(crate) const TOO_MANY_CELLS: &str =
    "This sheet has too many cells. Export fewer columns, to stay well under a million cells.";
pub(crate) const CONFLICT: &str =
    "Its ids and names don't point to the same student. Enter this mark yourself.";
pub(crate) const NOBODY: &str = "Nobody in the gradebook matches.";
pub(crate) const NAMESAKES: &str = "Several students in the gradebook match.";
pub(crate) const SEVERAL: &str =
    "This student has hand-ins with different marks. Enter the one that counts.";

pub(crate) fn unmatched(student: &str, file: &str, why: &str) -> String {
    format!("{student} ({file}): {why}")
}

pub(crate) fn student(name: &str, line: usize) -> String {
    format!("{name} (line {line})").trim_start().to_owned()
}

pub(crate) fn filled(marked: usize, students: usize) -> String {
    format!("Filled in marks for {marked} of {}.", counted(students, "student"))
}

pub(crate) fn other_maximum(theirs: &str, ours: usize) -> String {
    format!(
        "The column's maximum is {theirs}, but these marks are out of {ours}. Set it to {ours} in your learning system, and export again."
    )
}

/// Warns that the new marks overwrite values in the gradebook. `cells` lists them as (student, old value).
pub(crate) fn replaced(cells: &[(String, &str)]) -> String {
    let each = Vec::from_iter(cells.iter().map(|(student, old)| format!("{student} had {old}")));
    format!("This replaces another value in {}: {}.", counted(cells.len(), "cell"), each.join("; "))
}

/// Warns that some submissions match a student only by name. `students` lists them as (student, path of the submission).
pub(crate) fn only_by_name(students: &[(String, &str)]) -> String {
    format!("These match by name, but not by id or address. {}", check(students))
}

pub(crate) fn only_by_id(students: &[(String, &str)]) -> String {
    format!("These match by id, but not by name. {}", check(students))
}

fn check(students: &[(String, &str)]) -> String {
    let each =
        Vec::from_iter(students.iter().map(|(student, file)| format!("{student} for {file}")));
    format!("Check them: {}.", each.join("; "))
}

pub(crate) fn file_name(original: &str) -> String {
    format!("marked-{original}")
}

#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod program {
    pub(crate) const GRADEBOOK: &str =
        "A gradebook exported as CSV: print it with the marks filled in";
    pub(crate) const COLUMN: &str = "The gradebook's column for the marks";

    pub(crate) fn no_column(name: &str, columns: &[&str]) -> String {
        format!(
            "\"{name}\" doesn't name exactly one column for marks; the gradebook has \"{}\"",
            columns.join("\", \"")
        )
    }
}
