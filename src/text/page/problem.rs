//! A teacher's story as a problem: how it's set, and what students read.

use super::homework::counted;

pub(crate) const NO_ANSWERS: &str = "this story has no question to mark; add a line such as “Ask: What does Bob read?”, and below it “Answer: what Bob reads”";
pub(crate) const NO_ANSWERS_IN_NOTES: &str = "these notes have no question to mark; in a story block, add a line such as “Ask: What does Bob read?”, and below it “Answer: what Bob reads”";
pub(crate) const UNTITLED: &str = "Problem";
pub(crate) const OWN: &str = "Your own problems";
pub(crate) const OWN_ABOUT: &str = "A story becomes a problem once it has an Ask: line with an Answer: line. The simulator works out what is right.";
pub(crate) const ADD_SHOWN: &str = "Add the workbench's story";
pub(crate) const TO_HOMEWORK: &str = "Add to homework";
pub(crate) const SHARE: &str = "Share it as a problem…";
pub(crate) const LINK: &str = "The problem's link";
pub(crate) const NOT_A_STORY: &str =
    "a story can't say all that this run does; type the problem under Text";
pub(crate) const DAMAGED: &str =
    "This problem's link is damaged or cut off. Copy the whole link again.";
pub(crate) const STATEMENT: &str = "What happens";
pub(crate) const NODES: &str = "Pick all that apply.";
pub(crate) const NO_NODE: &str = "No node";
pub(crate) const CLOCK: &str = "Type each counter. An empty one counts as 0.";
pub(crate) const NEXT: &str = "Next question";
pub(crate) const FINISH: &str = "See what happens";
pub(crate) const SKIP: &str = "Skip, for no mark";
pub(crate) const SKIP_COSTS: &str =
    "You can't come back to this question. Press Skip again to give up its mark.";
pub(crate) const WATCH: &str = "Watch the run, and ask why";
pub(crate) const YOUR_ANSWER: &str = "Your answer: ";
pub(crate) const RIGHT_ANSWER: &str = "Right answer: ";
pub(crate) const SKIPPED: &str = "Skipped";
pub(crate) const RIGHT: &str = "Right";
pub(crate) const WRONG: &str = "Wrong";

pub(crate) fn title(own: &str) -> &str {
    if own.trim().is_empty() { UNTITLED } else { own }
}

/// Names the moment after `step`, which has its number and its words. `None` stands for the story's start.
pub(crate) fn moment(step: Option<(usize, &str)>) -> String {
    step.map_or_else(
        || "at the start".to_owned(),
        |(number, text)| format!("after step {number} ({text})"),
    )
}

pub(crate) fn go_back(moment: &str) -> String {
    format!("The next question is about the moment {moment}.")
}

pub(crate) const OPEN_QUESTION: &str = "Open question.";
pub(crate) const OPEN_ON_SCREEN: &str = "To think about, for no mark: ";
pub(crate) const UNMARKED: &str = "Open question, for you to mark.";
pub(crate) const KEY: &str = "Check the key";
pub(crate) const DOUBTS: &str = "These questions keep their key, but check them";

/// Returns what follows a question in a key, up to its answer.
pub(crate) fn answered(moment: &str) -> String {
    format!("Answered {moment}:")
}

pub(crate) fn doubt(number: usize, asks: &str, answer: &str, now: &str) -> String {
    format!("question {number}, “{asks}”, has the key “{answer}”. {now}")
}

pub(crate) fn now_answered(answer: &str) -> String {
    format!("Today its answer would be “{answer}”.")
}

pub(crate) fn now_refused(cause: &str) -> String {
    format!("Today it would be refused: {cause}.")
}

pub(crate) fn doubt_in(title: &str, doubt: &str) -> String {
    format!("In {title}, {doubt}")
}

pub(crate) fn progress(number: usize, of: usize) -> String {
    format!("Question {number} of {of}")
}

pub(crate) fn score(right: usize, of: usize) -> String {
    format!("You got {right} of {} right.", counted(of, "question"))
}

pub(crate) fn not_opened(why: &str) -> String {
    format!("Can't open this as a problem: {why}")
}

pub(crate) fn notes_not_opened(why: &str) -> String {
    format!("Couldn't open these notes: {why}")
}

pub(crate) fn step(number: usize, text: &str) -> String {
    format!("Step {number}: {text}")
}
