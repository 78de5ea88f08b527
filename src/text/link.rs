//! Advice on the parts of a link that weren't understood.

use crate::depiction::StageView;

const REASON_LETTERS_MAX: usize = 240;

pub(crate) const ONE_TARGET: &str = "A link opens one example, lesson or run.";
pub(crate) const SETTINGS_ALONE: &str =
    "Settings such as r=1 only work in a link without an example, lesson or run.";
pub(crate) const VIEW_IN_LESSON: &str = "A lesson chooses its own views, so view= was ignored.";
pub(crate) const PRACTICE_KINDS: &str =
    "After practice=, write ring, clocks, quorum, partition, merkle, lww or consistency.";
pub(crate) const PRACTICE_SEED: &str = "Write seed= once, with up to nine digits, such as seed=17.";
pub(crate) const TOO_MANY: &str = "The link has too many parts.";
pub(crate) const COPIED_LOCAL: &str = "Link copied, but it only works on this computer. \
    To share links, host the page. A run can go as a file.";
pub(crate) const FROM_FILE: &str = "This page is a file on your computer, so the link has only the part from the #. \
    To open it, paste it at the end of any Quorumscope page's address.";
pub(crate) const HAS_NOTES: &str = "This link has your speaker notes and comments.";
pub(crate) const COPY_WITHOUT_NOTES: &str = "Copy it without them";
pub(crate) const FILE_HAS_NOTES: &str = "This file has your speaker notes and comments.";
pub(crate) const SAVE_WITHOUT_NOTES: &str = "Save it without them";
pub(crate) const FOR_STUDENTS: &str =
    "This is the students' link, without speaker notes or comments.";
pub(crate) const NOT_COPIED: &str =
    "Couldn't copy the link. Show its QR code and copy the link from there.";

/// Returns advice on how to write the link option `name`, or `None` if there's no such option.
pub(crate) fn option(name: &str) -> Option<String> {
    let advice = match name {
        "view" => return Some(views()),
        "embed" => "Write embed=1 for a figure in an article or a slide.",
        "at" => "Write at= once, in microseconds, such as at=1500000.",
        "step" => "Write step= once, with a lesson and a number from 1.",
        "theme" => "Write theme=light, theme=dark or theme=system.",
        "present" => "Write present=1 for the presenter view.",
        "values" => "Write values=numbers or values=carts, once.",
        "fp" => "Leave out fp=, which only Share needs.",
        _ => return None,
    };
    Some(advice.to_owned())
}

fn views() -> String {
    let parts: Vec<String> =
        StageView::ALL.iter().map(|view| format!("view={}", view.name())).collect();
    let (others, last) = parts.split_at(parts.len() - 1);
    format!("Write {} or {}.", others.join(", "), last.concat())
}

/// Returns advice about an unknown option in a link. `suggestion` is appended to propose a known option. It's either empty
/// or a question that starts with a semicolon.
pub(crate) fn unknown(name: &str, suggestion: &str) -> String {
    match suggestion {
        "" => {
            "A link can set preset, nodes, n, r, w, clients, tokens, seed, sloppy and other rules."
                .into()
        }
        _ => format!("\"{name}\" is unknown{suggestion}"),
    }
}

pub(crate) fn no_lesson(why: &str) -> String {
    format!("Couldn't open this link. {}", invalid(why))
}

/// Reports an unknown lesson, and appends `meant`: a suggestion of the closest name, or nothing. A list of all names would
/// be too long for a notice.
pub(crate) fn unknown_lesson(name: &str, meant: &str) -> String {
    let advice = if meant.is_empty() { "; choose one from the list" } else { meant };
    format!("unknown lesson \"{name}\"{advice}")
}

pub(crate) fn past_the_end(step: u32, steps: usize) -> String {
    let steps = super::log::many(steps, "step");
    format!("The link asks for step {step}, but this lesson has {steps}. This is its end.")
}

pub(crate) fn repeated(name: &str) -> String {
    format!("Set {name} only once.")
}

/// Turns `why`, the reason that a link's value is invalid, into a sentence: capitalizes it, shortens it if needed, and ends
/// it with punctuation.
pub(crate) fn invalid(why: &str) -> String {
    // The reason may quote a value of any length.
    let mut letters = why.chars();
    let first = letters.next().unwrap_or_default().to_ascii_uppercase();
    let why: String = letters.by_ref().take(REASON_LETTERS_MAX).collect();
    let end = match letters.next() {
        Some(_) => "...",
        None if why.ends_with('?') => "",
        None => ".",
    };
    format!("{first}{why}{end}")
}

/// Says that the page understood nothing in the link.
pub(crate) fn not_understood(parts: &str, advice: &str) -> String {
    format!("no part of the link was understood ({parts}). {}", advice.trim_end_matches('.'))
}

pub(crate) fn stops_before(line: &str) -> String {
    format!("The link has all your text, but its run stops before “{line}”.")
}
