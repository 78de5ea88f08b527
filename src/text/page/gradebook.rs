//! Text for filling in a gradebook, on the page and in `quorumscope marks`.

use super::homework::counted;

pub(crate) const TITLE: &str = "Fill in the gradebook";
pub(crate) const ABOUT: &str = "Export your gradebook as CSV, and drop it on this card. You get the same sheet back, with the marks.";
pub(crate) const CHOOSE: &str = "Choose the gradebook";
pub(crate) const COLUMN: &str = "Column for the marks";
pub(crate) const NO_COLUMN: &str = "Pick a column";
pub(crate) const SAVE: &str = "Save the gradebook";
pub(crate) const SCALE: &str = "Scale of the marks";
pub(crate) const AS_MARKED: &str = "Don't scale";
pub(crate) const KEPT: &str = "Marks kept as they were";
pub(crate) const REPLACED: &str = "Marks replaced";
pub(crate) const REPLACE: &str = "Replace them";
pub(crate) const KEEP: &str = "Keep the old marks";
pub(crate) const TOO_HIGH: &str = "Marks above the column's maximum, which Moodle's import skips";
pub(crate) const UNMATCHED: &str = "Hand-ins left out";
pub(crate) const UNMARKED: &str = "Students without a new mark";

pub(crate) const NOT_CSV: &str =
    "This isn't a gradebook in CSV. Export or save it as CSV, of at most 10 MB.";
pub(crate) const DAMAGED: &str =
    "Some characters in this sheet can't be read. Export it again, or save it as CSV in UTF-8.";
pub(crate) const NO_NAMES: &str =
    "No column of this sheet names the students. Call one Name, Student ID, Username or Email.";
pub(crate) const NO_FREE_COLUMN: &str =
    "This sheet has no column for marks. Add one with a title, such as Week 3.";
pub(crate) const TOO_MANY_CELLS: &str =
    "This sheet has too many cells. Export fewer columns, to stay well under a million cells.";
pub(crate) const NEEDS_ASSIGNMENT: &str =
    "These totals leave out your own problems and lessons. Paste the assignment's link above.";
pub(crate) const WAITS_FOR_ASSIGNMENT: &str =
    "No mark is filled in until you paste the assignment's link.";
pub(crate) const TAKES_LABELS: &str = "This column takes the labels of a Moodle scale, not numbers. Set its grade type to Point, and export it again.";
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
    format!("The column's maximum is {theirs}, but hand-ins are marked out of {ours}.")
}

pub(crate) fn scale_to(maximum: &str) -> String {
    format!("Scale to {maximum}")
}

pub(crate) fn different(student: &str, old: &str, new: &str) -> String {
    format!("{student}: {old} in the gradebook, {new} for the hand-in")
}

pub(crate) fn too_high(student: &str, mark: &str) -> String {
    format!("{student}: {mark}")
}

pub(crate) fn lacks_parts(note: &str) -> String {
    format!("Its total leaves out part of the assignment. Enter this mark yourself. {note}")
        .trim_end()
        .to_owned()
}

pub(crate) fn other_id(student: &str) -> String {
    format!("The name matches {student}, but the id or address doesn't. Enter this mark yourself.")
}

pub(crate) fn other_name(student: &str, name: &str) -> String {
    format!("It matches {student}, but also names {name}. Check whose work it is.")
}

/// Warns that some submissions match a student only by id. `students` lists them as (student, path of the submission).
pub(crate) fn only_by_id(students: &[(String, &str)]) -> String {
    let each =
        Vec::from_iter(students.iter().map(|(student, file)| format!("{student} for {file}")));
    format!("These match by id, with a nickname or without a name: {}.", each.join("; "))
}

pub(crate) fn file_name(original: &str) -> String {
    format!("marked-{original}")
}

#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod program {
    pub(crate) const GRADEBOOK: &str =
        "A gradebook exported as CSV: print it with the marks filled in";
    pub(crate) const COLUMN: &str = "The gradebook's column for the marks";
    pub(crate) const REPLACE: &str = "Replace different marks that the column already has";
    pub(crate) const SCALE: &str = "Scale the marks to the column's maximum";
    pub(crate) const NO_SCALE: &str = "Enter the marks unscaled, whatever the column's maximum";
    pub(crate) const NO_MAXIMUM: &str = "the gradebook states no maximum above 0 for this column; leave out --scale, set its points, or end a plain sheet's title with them, such as (10 points)";
    pub(crate) const NEEDS_ASSIGNMENT: &str =
        "the totals would leave out your own problems and lessons; give the assignment's link";
    pub(crate) const KEPT: &str = "Marks kept as they were (--replace replaces them)";

    pub(crate) fn choose_scale(theirs: &str, ours: usize) -> String {
        format!(
            "the column's maximum is {theirs}, but hand-ins are marked out of {ours}; add --scale or --no-scale"
        )
    }

    pub(crate) fn no_column(name: &str, columns: &[&str]) -> String {
        format!(
            "\"{name}\" doesn't name exactly one column for marks; the gradebook has \"{}\"",
            columns.join("\", \"")
        )
    }
}
