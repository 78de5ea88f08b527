//! Text for marking homework, on the page and in `quorumscope marks`.

use super::homework::counted;
use crate::sim::names::isolated;

pub(crate) const MARK: &str = "Mark hand-ins";
pub(crate) const ABOUT: &str = "Marks are recomputed from each student's answers and moves. Nothing leaves your browser. If a student sent a link, paste it below.";
pub(crate) const DROP: &str = "Drop files, a folder or a zip here";
pub(crate) const CHOOSE_FILES: &str = "Choose files";
pub(crate) const CHOOSE_FOLDER: &str = "Choose a folder";
pub(crate) const CLEAR: &str = "Remove all";
pub(crate) const ASSIGNMENT: &str = "The assignment's link, or a student's";
pub(crate) const ASSIGNMENT_HINT: &str = "Optional, unless you set your own problems or lessons";
pub(crate) const READING: &str = "Reading the files…";
pub(crate) const SAVE: &str = "Save as CSV";
pub(crate) const TABLE: &str = "Marks";
pub(crate) const STUDENT: &str = "Student";
pub(crate) const TOTAL: &str = "Total";
pub(crate) const MOST_MISSED: &str = "Most missed";
pub(crate) const ALL_QUESTIONS: &str = "All questions of this kind";
pub(crate) const PUZZLE: &str = "The puzzle";
pub(crate) const TO_TABLE: &str = "Back to the marks";
pub(crate) const REPLAY: &str = "Replay in a new tab";
pub(crate) const ONLY_RECEIPTS: &str = "Each receipt is marked for its own lesson.";
/// Shown instead of a file name for a hand-in that was opened as a link.
pub(crate) const LINK: &str = "link";
pub(crate) const FILE_NAME: &str = "marks";

pub(crate) fn column(title: &str, out_of: usize) -> String {
    format!("{title} (of\u{a0}{out_of})")
}

pub(crate) fn assignment(title: &str, contents: &str, is_given: bool) -> String {
    let source = if is_given { "" } else { " That's what most hand-ins name." };
    format!("Marking \"{}\": {contents}.{source}", isolated(title))
}

pub(crate) fn progress(done: usize, of: usize) -> String {
    format!("Marked {done} of {}…", counted(of, "row"))
}

pub(crate) fn summary(marked: usize, skipped: usize, unread: usize, noted: usize) -> String {
    let items = counted(marked + skipped + unread, "item");
    let skipped = counted(skipped, "side file");
    let counts = format!("{items}: {marked} marked, {skipped} skipped, {unread} unread.");
    match noted {
        0 => counts,
        _ => format!("{counts} {} with a note.", counted(noted, "row")),
    }
}

pub(crate) fn message(number: usize) -> String {
    format!("message {number}")
}

pub(crate) fn sheet(number: usize) -> String {
    format!("sheet {number}")
}

pub(crate) fn score(marks: usize, out_of: usize) -> String {
    format!("{marks} of {out_of}")
}

pub(crate) fn missed(wrong: usize, unanswered: usize, of: usize) -> String {
    match (wrong, unanswered) {
        (_, 0) => format!("{wrong} of {of} wrong"),
        (0, _) => format!("{unanswered} of {of} unanswered"),
        _ => format!("{wrong} of {of} wrong, {unanswered}\u{a0}unanswered"),
    }
}

pub(crate) fn commonest((answer, students): (&str, usize)) -> String {
    format!("Commonest wrong answer, from {}: {answer}", counted(students, "student"))
}

pub(crate) fn place(file: &str, line: Option<usize>) -> String {
    line.map_or_else(|| file.to_owned(), |line| format!("{file}:{line}"))
}

pub(crate) fn line(line: usize) -> String {
    format!("line {line}")
}

pub(crate) const fn puzzle(is_solved: bool) -> &'static str {
    if is_solved { "Solved." } else { "Not solved." }
}

/// The notes in the last column of the table of grades. They're ASCII, so the CSV needs a byte order mark only if a name
/// isn't ASCII.
pub(crate) mod notes {
    use super::counted;
    use crate::limits::{
        ARCHIVE_BYTES_MAX, ARCHIVE_DEPTH_MAX, ARCHIVE_FILES_MAX, CELL_BYTES_MAX, DECODED_BYTES_MAX,
        HAND_IN_BYTES_MAX, LINKS_PER_FILE_MAX, MAIL_DEPTH_MAX, MAIL_PARTS_MAX, PACKED_BYTES_MAX,
    };

    pub(crate) const NO_LINK: &str = "Unreadable: no hand-in or receipt link in this file.";
    pub(crate) const EMPTY: &str = "Unreadable: the file is empty.";
    pub(crate) const DAMAGED: &str = "Unreadable: the link is cut off, damaged or from a newer version. Ask for the file under Hand in.";
    pub(crate) const ASSIGNMENT_LINK: &str = "Unreadable: this is the assignment's link, without answers. Ask for the file under Hand in.";
    pub(crate) const LESSON_LINK: &str = "Unreadable: this is a lesson's link, without answers. Ask for the link to the results, at the lesson's end.";
    pub(crate) const RUN_LINK: &str =
        "Not marked: this links to a run in the workbench. Open it to see the student's work.";
    pub(crate) const PICTURE: &str =
        "Not marked: pictures aren't read. Ask for the file under Hand in.";
    pub(crate) const NOT_READ: &str = "Unreadable: couldn't open the file.";
    pub(crate) const DAMAGED_ZIP: &str = "Unreadable: the zip is damaged. Download it again.";
    pub(crate) const NOT_UNPACKED: &str =
        "Unreadable: damaged, locked or packed in an unusual way. Unpack the zip yourself.";
    pub(crate) const DAMAGED_MAIL: &str =
        "Unreadable: part of this email is cut off or damaged. Save it again.";
    pub(crate) const DAMAGED_DOCUMENT: &str =
        "Unreadable: part of this document is cut off or damaged. Save it again.";
    pub(crate) const OTHER_FORMAT: &str = "Unreadable: PDFs and old or locked Office files aren't read. Ask for the file under Hand in.";
    pub(crate) const SEVERAL: &str = "The file has several attempts. Only the first is marked.";
    pub(crate) const NEEDS_COPY: &str =
        "Your own lesson or problem is marked only against your copy. Give the assignment's link.";
    pub(crate) const OTHER_COPY: &str = "Not marked: the receipt's lesson differs from your copy.";
    pub(crate) const ONLY_RECEIPTS: &str = "Receipts cover only part of the assignment.";

    pub(crate) fn archive_too_large() -> String {
        let megabytes = ARCHIVE_BYTES_MAX / 1_000_000;
        format!(
            "Refused: too large. The limit for a zip is {megabytes} MB unpacked and {ARCHIVE_FILES_MAX} files. Unpack it, and give its folder."
        )
    }

    pub(crate) fn too_large_to_open() -> String {
        let megabytes = PACKED_BYTES_MAX / 1_000_000;
        format!(
            "Refused: too large. The limit for a zip or a mailbox is {megabytes} MB. Unpack or split it."
        )
    }

    pub(crate) fn too_much_to_decode() -> String {
        let megabytes = DECODED_BYTES_MAX / 1_000_000;
        format!(
            "Refused: too large. The limit for one file's documents and emails is {megabytes} MB unpacked. Split it."
        )
    }

    pub(crate) fn too_many_cells() -> String {
        let megabytes = CELL_BYTES_MAX / 1_000_000;
        format!(
            "Refused: too many cells. The limit for one file's sheets is {megabytes} MB in memory. Split it."
        )
    }

    pub(crate) fn too_many_links() -> String {
        let megabytes = ARCHIVE_BYTES_MAX / 1_000_000;
        format!(
            "Not read from here on: the limit for one file is {LINKS_PER_FILE_MAX} links, with {megabytes} MB unpacked. Split it."
        )
    }

    pub(crate) fn too_many_mail_parts() -> String {
        format!(
            "Refused: the limit for one file is {MAIL_PARTS_MAX} emails and parts of them. Split it."
        )
    }

    pub(crate) fn zip_too_deep() -> String {
        format!(
            "Unreadable: too many zips inside each other. The limit is {ARCHIVE_DEPTH_MAX}. Unpack this one yourself."
        )
    }

    pub(crate) fn mail_too_deep() -> String {
        format!(
            "Unreadable: this email is nested too deeply. The limit is {MAIL_DEPTH_MAX} levels. Save its attachment yourself."
        )
    }

    pub(crate) fn file_too_large() -> String {
        format!(
            "Refused: too large. The limit for a hand-in is {} MB.",
            HAND_IN_BYTES_MAX / 1_000_000
        )
    }

    pub(crate) fn same_student(file: &str) -> String {
        format!("Duplicate: same student as {file}.")
    }

    pub(crate) fn same_work(file: &str) -> String {
        format!("Duplicate: same receipt as {file}.")
    }

    pub(crate) fn other_assignment(title: &str) -> String {
        format!(
            "Another assignment, or another version of it: {}.",
            super::super::homework::title(title)
        )
    }

    pub(crate) fn other_lesson(name: &str) -> String {
        format!("Another assignment: the lesson {name} wasn't set.")
    }

    pub(crate) fn unknown_lesson(name: &str) -> String {
        format!("Not marked: this version has no lesson called {name}.")
    }

    pub(crate) fn retired(title: &str, questions: usize, has_puzzle: bool) -> String {
        let what = match (questions, has_puzzle) {
            (0, _) => "the puzzle".to_owned(),
            (_, true) => format!("{} and the puzzle", counted(questions, "question")),
            (_, false) => counted(questions, "question"),
        };
        format!("Retired and not counted: {what} of \"{title}\".")
    }

    pub(crate) fn answer_not_offered(title: &str, step: u32) -> String {
        format!("Step {step} of \"{title}\" doesn't offer this answer, so it counts as wrong.")
    }
}

#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod program {
    pub(crate) const ABOUT: &str =
        "Mark homework hand-ins and lesson receipts, and print the marks as CSV";
    pub(crate) const AFTER_HELP: &str = "Each hand-in gets a row, and so does anything unread. Names aren't verified, and the page can show any answer.\n\
        A zip may hold 10000 files and 100 MB unpacked besides pictures, and a hand-in 10 MB.";
    pub(crate) const PATHS: &str = "Files, folders or zips";
    pub(crate) const ASSIGNMENT: &str = "What was set: the assignment's link, or one lesson's link or file [default: what most hand-ins name]";
    pub(crate) const NO_PATH: &str = "no such file or folder";
    pub(crate) const NOTHING_MARKED: &str = "Nothing could be marked.";
    pub(crate) const NO_FILES: &str = "The folder has no files.";
    pub(crate) const NO_ASSIGNMENT: &str = "this isn't an assignment or a lesson; pass the whole link that your students got, in quotes";

    pub(crate) fn no_lesson(name: &str, suggestion: &str) -> String {
        format!("there's no built-in lesson called {name}{suggestion}")
    }
}
