//! Text for setting and doing homework.

use super::practice;
use crate::depiction::PracticeKind;
use crate::sim::names::{isolated, without_overrides};

pub(crate) const HOMEWORK: &str = "Homework";
pub(crate) const ENTRY: &str = "Set it with one link, print it, and mark the class at once.";
pub(crate) const SET: &str = "Set homework";
pub(crate) const SET_ABOUT: &str =
    "Choose the parts, then give your students the link. Nobody needs an account.";
pub(crate) const TITLE: &str = "Title";
pub(crate) const TITLE_EXAMPLE: &str = "Week 3: quorums";
pub(crate) const LESSONS: &str = "Lessons";
pub(crate) const ADD_OWN: &str = "Add a story, notes or a lesson…";
pub(crate) const PRACTICE: &str = "Practice questions";
pub(crate) const PRACTICE_ABOUT: &str = "Each student's name picks their questions.";
pub(crate) const EARLIER: &str = "Earlier homework";
pub(crate) const EARLIER_ABOUT: &str =
    "It stays here until you close this tab. Copy its link to keep it.";
pub(crate) const REOPEN: &str = "Open";
pub(crate) const BEGUN: &str = "This is new homework. The last one is under Earlier homework.";
pub(crate) const FORM_NOT_KEPT: &str = "This browser can't keep earlier homework or unticked problems. Copy your links before you reload.";
pub(crate) const LINK: &str = "Link for your students";
pub(crate) const NOTHING_SET: &str = "Tick a lesson or add a question, and the link appears here.";
pub(crate) const KEEP_LINK: &str =
    "Keep this link for marking. Other steps, questions or parts make a new assignment.";
pub(crate) const COPY: &str = "Copy link";
pub(crate) const TRY: &str = "Try it as a student";
pub(crate) const HONESTY: &str =
    "Names aren't verified, and the page can show any answer. Give this homework a low weight.";
pub(crate) const TOO_LONG_FOR_A_LINK: &str =
    "it doesn't fit in the link; remove another lesson first";
pub(crate) const DAMAGED_ASSIGNMENT: &str =
    "This assignment's link is cut off, or from a newer version. Copy the whole link again.";
pub(crate) const NO_ASSIGNMENT: &str =
    "That isn't an assignment's link. Paste the whole link that your students got.";

pub(crate) const NOT_COPIED: &str =
    "The browser blocked copying. Select the link and copy it yourself.";
pub(crate) const NOT_STORED: &str =
    "This browser can't store your work. Hand it in before you reload or close the page.";

pub(crate) const STUDENT: &str = "Your name or student number";
pub(crate) const OTHER_STUDENT: &str = "Someone else? Your name or student number";
pub(crate) const OPEN_HAND_IN: &str = "Continue from your saved file…";
pub(crate) const START: &str = "Start";
pub(crate) const CONTINUE: &str = "Continue";
pub(crate) const AGAIN: &str = "Look again";
pub(crate) const CHANGE_STUDENT: &str = "Change name";
pub(crate) const STUDENT_ABOUT: &str =
    "Check the spelling: another name starts afresh, with other questions.";
pub(crate) const RULES: &str =
    "Your first answer counts. If you ask to see an answer or a solution, it counts as no answer.";
pub(crate) const KEPT_HERE: &str =
    "Your work is stored only in this browser. If you do more, hand it in again.";
pub(crate) const HAND_IN: &str = "Hand in";
pub(crate) const HAND_IN_ABOUT: &str =
    "Give your teacher the file or the link. The page sends nothing itself.";
pub(crate) const HAND_IN_FILE: &str =
    "Give your teacher the file. Forms and email can cut off a link this long.";
pub(crate) const FRAMED: &str =
    "Do this homework in its own tab. Inside another page, your browser may lose your answers.";
pub(crate) const OWN_TAB: &str = "Open in a new tab";
pub(crate) const SAVE: &str = "Save the file";
pub(crate) const HAND_IN_LINK: &str = "Link to hand in";
pub(crate) const CHECKLIST: &str = "Checklist";
pub(crate) const TO_CHECKLIST: &str = "Back to the checklist";
pub(crate) const ANSWER_COUNTS: &str = "Your first answer counts.";
pub(crate) const ANSWER_KEPT: &str = "Your first try is recorded.";
pub(crate) const PUZZLE_COUNTS: &str = "Show me counts as unsolved.";
pub(crate) const SHOW_ME_COSTS: &str =
    "This costs the puzzle's mark. Press again to see the solution.";
pub(crate) const NO_ANSWER_COSTS: &str = "Answer first. If you press again, you lose this mark.";
pub(crate) const MARK_RECEIPT: &str = "Mark";
pub(crate) const RECEIPT_ABOUT: &str =
    "If this is your work, you can continue it on this device. Teachers can mark it.";
pub(crate) const DAMAGED_HAND_IN: &str =
    "This hand-in's link is cut off, or from a newer version. Copy the whole link again.";
pub(crate) const NEEDS_ASSIGNMENT: &str =
    "Your answers are on this device now. Open your teacher's link to continue.";
pub(crate) const PUZZLE_KEPT: &str = "Your result is recorded.";

pub(crate) const MARKING_NOT_KEPT: &str =
    "This browser can't keep these hand-ins. Save the marks before you reload.";

pub(crate) fn continue_as(student: &str) -> String {
    format!("Continue as {}", isolated(student))
}

pub(crate) fn not_added(why: &str) -> String {
    format!("Can't add this to the homework: {why}")
}

pub(crate) fn same_questions(new: &str, old: &str) -> String {
    let [new, old] = [new, old].map(isolated);
    format!("“{new}” has the same steps and questions as “{old}”, and takes its place.")
}

pub(crate) fn same_title(title: &str) -> String {
    format!(
        "Another part is called “{}” too. If this one replaces it, untick the first.",
        isolated(title)
    )
}

/// Returns an assignment's title, or a default if it's blank.
pub(crate) fn title(title: &str) -> &str {
    if title.trim().is_empty() { HOMEWORK } else { title }
}

pub(crate) fn practice_title(kind: PracticeKind) -> String {
    format!("{}: {}", practice::PRACTICE, practice::kind(kind))
}

pub(crate) fn question_title(kind: PracticeKind, number: u8) -> String {
    format!("{}, question {number}", practice::kind(kind))
}

pub(super) fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

pub(crate) fn questions(count: usize) -> String {
    counted(count, "question")
}

pub(crate) fn contents(lessons: usize, problems: usize, practice: usize) -> String {
    let parts = [(lessons, "lesson"), (problems, "problem"), (practice, "practice question")];
    let parts = parts.iter().filter(|(count, _)| *count > 0);
    crate::text::log::list(&Vec::from_iter(parts.map(|(count, noun)| counted(*count, noun))))
}

pub(crate) fn progress(done: usize, of: usize) -> String {
    if done < of { format!("{done} of {of} done") } else { "Done".to_owned() }
}

pub(crate) fn unfinished(parts: usize) -> String {
    match parts {
        0 => "You've done every part.".to_owned(),
        _ => format!("{} left to do.", counted(parts, "part")),
    }
}

/// Joins the words of `title` and `last` with hyphens, to make a file name that every file system accepts.
pub(crate) fn file_name(title: &str, last: &str, extension: &str) -> String {
    let name = format!("{} {last}", self::title(title));
    let words = name.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty());
    format!("{}.{extension}", words.collect::<Vec<_>>().join("-"))
}

pub(crate) fn hand_in_file(title: &str, student: &str, link: &str) -> String {
    let title = self::title(title);
    format!(
        "{title}\n{student}\n\nHand in this file. The link holds your answers.\n\
         To continue, choose this file under Open a file in Quorumscope.\n\n{link}\n"
    )
}

pub(crate) fn receipt(student: &str) -> String {
    format!("A receipt of {}'s work", without_overrides(student))
}

pub(crate) fn recorded(answers: usize, has_solution: bool) -> String {
    counted(answers, "answer") + if has_solution { " and the puzzle's moves" } else { "" }
}
