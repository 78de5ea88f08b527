//! What the page says where a lesson is made of a run.

/// The button that opens the editor, at the end of the list.
pub const BEGIN: &str = "Turn your run into a lesson";
/// What that does.
pub const BEGIN_MEANING: &str =
    "What you did in the workbench becomes the steps. You add the words.";
/// The title of the page.
pub const HEADING: &str = "Your lesson";
/// What to do there.
pub const ABOUT: &str = "Describe each step, and choose where learners guess first. The run supplies the right answers.";
/// The field for the lesson's title.
pub const TITLE: &str = "Title";
/// The field for the lesson's question.
pub const ANSWERS: &str = "The question your lesson answers";
/// That field's default.
pub const QUESTION: &str = "What happens here?";
/// The field for a step's text.
pub const SAY: &str = "Text";
/// The menu that turns a step's question on.
pub const GUESS: &str = "Before this step plays";
/// Its entry for no question.
pub const ASK_NOTHING: &str = "Don't ask anything";
/// Its entry for a question about a write.
pub const ASK_OUTCOME: &str = "Ask how the write ends";
/// Its entry for a question about a read.
pub const ASK_VALUES: &str = "Ask what the read returns";
/// The field for the wording of the question.
pub const ASK: &str = "Question";
/// The menu of wrong answers about a write.
pub const WRONG_OUTCOME: &str = "Wrong outcome to offer";
/// The menu of wrong answers about a read.
pub const WRONG_VALUES: &str = "Wrong value to offer";
/// The field that explains the wrong answer.
pub const BECAUSE: &str = "Why it's wrong";
/// The wrong answer that nothing is read.
pub const NOTHING: &str = "nothing";
/// The item of a wrong cart, where the run has none.
pub const SOME_ITEM: &str = "milk";
/// Opens it.
pub const TRY: &str = "Try it";
/// Offers it as a file.
pub const SAVE: &str = "Save as a file";
/// Back to the list.
pub const CLOSE: &str = "Discard";
/// In front of what is wrong with it.
pub const FAULTS: &str = "Please fix:";
/// A step has neither a text nor a question.
pub const NO_TEXT: &str = "Write a text.";
/// A question has no wording.
pub const NO_QUESTION: &str = "Write the question.";
/// A question has no wrong answer.
pub const NO_WRONG_ANSWER: &str = "Choose a wrong answer.";
/// A wrong answer has no explanation.
pub const NO_REASON: &str = "Explain why the wrong answer is wrong.";
/// The name of the file.
pub const FILE: &str = "lesson.json";
/// There is nothing to make it of.
pub const NOTHING_DONE: &str = "Your run is empty. Put something in the workbench, then come back.";

/// Suggests a question about a write.
#[must_use]
pub fn ask_heard(client: &str) -> String {
    format!("What does {client} hear?")
}

/// Suggests a question about a read.
#[must_use]
pub fn ask_read(client: &str) -> String {
    format!("What does {client} read?")
}

/// Shows the answer that the run gives.
#[must_use]
pub fn right(answer: &str) -> String {
    format!("Right answer: {answer}")
}

/// Says which step a problem is in, from 1.
#[must_use]
pub fn at_step(number: usize, sentence: &str) -> String {
    format!("Step {number}: {sentence}")
}

/// Two deeds of one step.
#[must_use]
pub fn and(one: &str, other: &str) -> String {
    if one.is_empty() { other.to_owned() } else { format!("{one}, and {other}") }
}

/// What a step tells as long as nobody has written anything else.
#[must_use]
pub fn say(deed: &str) -> String {
    format!("Watch {deed}.")
}

/// The heading of a step.
#[must_use]
pub fn step(number: usize, deed: &str) -> String {
    format!("{number}. {deed}")
}

/// What is wrong, and at which step.
#[must_use]
pub fn fault(place: &str, sentence: &str) -> String {
    let step = place.split_once("steps[").and_then(|(_, rest)| rest.split_once(']'));
    match step.and_then(|(number, _)| number.parse::<usize>().ok()) {
        Some(number) => at_step(number + 1, sentence),
        None => sentence.to_owned(),
    }
}

/// There was no room for the last steps.
#[must_use]
pub fn left_out(steps: usize) -> String {
    let steps = if steps == 1 { "step".to_owned() } else { format!("{steps} steps") };
    format!("Your run is too long for one lesson. The last {steps} didn't fit.")
}
