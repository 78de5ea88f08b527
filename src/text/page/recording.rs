//! Labels for the editor that turns a run into a lesson.

pub const BEGIN: &str = "Turn your run into a lesson";
pub const BEGIN_MEANING: &str = "Your actions in the workbench become the steps. You add the text.";
pub const HEADING: &str = "Your lesson";
pub const ABOUT: &str = "Describe each step, and choose where learners guess first. The run supplies the right answers.";
pub const TITLE: &str = "Title";
pub const ANSWERS: &str = "The question your lesson answers";
/// The default question for a new lesson.
pub const QUESTION: &str = "What happens here?";
pub const SAY: &str = "Text";
pub const GUESS: &str = "Before this step plays";
pub const ASK_NOTHING: &str = "Don't ask anything";
pub const ASK_OUTCOME: &str = "Ask about the outcome";
pub const ASK_VALUES: &str = "Ask what the read returns";
pub const ASK: &str = "Question";
pub const BECAUSE: &str = "Why it's wrong";
pub(crate) const ASK_OWN: &str = "Ask the lesson's question";
pub(crate) const WRONG: &str = "Wrong answer to offer";
pub(crate) const ADD_OPTION: &str = "Add a wrong answer";
pub(crate) const TASK: &str = "Task";
pub(crate) const AFTER: &str = "Explanation, shown after the step";
pub(crate) const APPEND: &str = "Add the workbench's new steps";
pub(crate) const OTHER_RUN: &str =
    "The workbench's run doesn't begin with this lesson's steps, so nothing was added.";
pub(crate) const NO_NEW_STEPS: &str =
    "The workbench has no new steps. Do more there, and come back through Lessons.";
pub(crate) const USE_IN_HOMEWORK: &str = "Add to homework";
/// The item to use in a wrong answer if the run has no items.
pub const SOME_ITEM: &str = "milk";
pub const TRY: &str = "Try it";
pub const SAVE: &str = "Save as a file";
pub const CLOSE: &str = "Discard";
pub const FAULTS: &str = "Please fix:";
pub const NO_TEXT: &str = "Add some text.";
pub const NO_QUESTION: &str = "Write the question.";
pub const NO_WRONG_ANSWER: &str = "Choose a wrong answer.";
pub const NO_REASON: &str = "Explain why the wrong answer is wrong.";
pub const FILE: &str = "lesson.json";
pub const NOTHING_DONE: &str = "Your run is empty. Try a put in the workbench, then come back.";

pub fn ask_heard(client: &str) -> String {
    format!("What does {client} hear?")
}

pub fn ask_read(client: &str) -> String {
    format!("What does {client} read?")
}

pub fn right(answer: &str) -> String {
    format!("Right answer: {answer}")
}

/// Prefixes a problem with its one-based step number.
pub fn at_step(number: usize, sentence: &str) -> String {
    format!("Step {number}: {sentence}")
}

/// Joins the descriptions of two actions in the same lesson step with ", and".
pub fn and(one: &str, other: &str) -> String {
    if one.is_empty() { other.to_owned() } else { format!("{one}, and {other}") }
}

/// Returns the default text of a recorded lesson step: "Watch", followed by `action`.
pub fn say(action: &str) -> String {
    format!("Watch {action}.")
}

pub fn step(number: usize, action: &str) -> String {
    if action.is_empty() { format!("Step {number}") } else { format!("Step {number}: {action}") }
}

/// Prefixes an error with the step number in the path `place`, if there is one.
pub fn fault(place: &str, sentence: &str) -> String {
    let step = place.split_once("steps[").and_then(|(_, rest)| rest.split_once(']'));
    match step.and_then(|(number, _)| number.parse::<usize>().ok()) {
        Some(number) => at_step(number + 1, sentence),
        None => sentence.to_owned(),
    }
}

pub fn left_out(steps: usize) -> String {
    let steps = if steps == 1 { "step".to_owned() } else { format!("{steps} steps") };
    format!("Your run is too long for one lesson. The last {steps} didn't fit.")
}
