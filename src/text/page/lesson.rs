//! What the page says around a lesson. What the lesson itself says stands in its file.

use crate::dynamo::message::Outcome;
use crate::dynamo::quorum::level::Level;
use crate::scene::{LessonEnd, LessonPath, LessonProgress, Onward, ReviewRow};
use crate::sim::client::OpKind;
use crate::time::SimDuration;

/// The tab of the run that a user has for themselves.
pub const WORKBENCH: &str = "Workbench";
/// The title of the default run.
pub const SANDBOX: &str = "Sandbox";
/// The tab of the lessons, and the title of their list.
pub const LESSONS: &str = "Lessons";
/// Landmark name of both tabs.
pub const TABS: &str = "Pages";
/// Under the title of the list.
pub const ABOUT: &str =
    "Make a prediction, watch what happens, and find out why. Then solve a puzzle.";
/// Group label of the paths.
pub const PATHS: &str = "How much time you have";
/// While the list or a lesson is being fetched.
pub const COMING: &str = "Loading the lessons…";
/// Where the list could not be fetched.
pub const LIST_FAILED: &str = "Couldn't load the lessons. Check your connection.";
/// Fetches again.
pub const TRY_AGAIN: &str = "Try again";

/// Landmark name of the card.
pub const CARD: &str = "Lesson";
/// To the step before.
pub const BACK: &str = "Back";
/// What Back does.
pub const BACK_TIP: &str = "The step before (PageUp)";
/// The step from its beginning.
pub const AGAIN: &str = "Again";
/// What Again does.
pub const AGAIN_TIP: &str = "Starts this step again (R)";
/// Into the sandbox with the run of the lesson.
pub const GO_FREELY: &str = "Explore";
/// What that does.
pub const GO_FREELY_TIP: &str =
    "Copies this run into the workbench. The lesson stays under Lessons.";
/// In front of the speaker's note.
pub const NOTE: &str = "Speaker notes:";
/// Shows or hides what is for the speaker.
pub const SPEAK: &str = "Notes";
/// What that does.
pub const SPEAK_TIP: &str = "Speaker notes, and a count of raised hands";

/// Where the button that leads on was pressed before an answer was given.
const NUDGE_ANSWER: &str = "Guess first, or press again to see the answer.";
/// The same where the learner is to act.
const NUDGE_ACT: &str = "Try it yourself first. Or press again to see how.";
/// In front of what the learner said.
pub const SAID: &str = "your guess";
/// In front of what has happened.
pub const WAS: &str = "what happened";
/// Beside an answer that is both.
pub const GUESSED: &str = "you guessed it";
/// Unfolds the lanes of the timeline.
pub const TIMELINE: &str = "Timeline";
/// While that is still being played.
pub const WATCH: &str = "Watch…";
/// Lights the events that led to it.
pub const WHY: &str = "Why?";
/// What Why does.
pub const WHY_TIP: &str = "Highlights the events that led to this answer";
/// The number that is asked for.
pub const NUMBER: &str = "Your number";
/// How a clock is filled in.
pub const CLOCK: &str = "Set a counter for each node";
/// How nodes are chosen.
pub const NODES: &str = "Pick them here, or click them in the picture";
/// The list of answers in a receipt.
pub const ANSWERS_GIVEN: &str = "Answers";
/// The answers that can be chosen.
pub const ANSWERS: &str = "Your answer";

/// One version is an ancestor of the other.
pub const BEFORE: &str = "Before";
/// The other way round.
pub const AFTER: &str = "After";
/// They are the same.
pub const EQUAL: &str = "They're the same";
/// Neither is an ancestor of the other.
pub const CONCURRENT: &str = "Neither: they're concurrent";

/// In the place of the step at a puzzle.
pub const PUZZLE: &str = "puzzle";
/// Shows a hint.
pub const HINT: &str = "Hint";
/// The learner has done something else.
pub const MISSED: &str = "Not done yet. Go on, or start this step again (R).";
/// The learner has done what was asked.
pub const DONE: &str = "Well done.";
/// The page has shown how it is done.
pub const TASK_SHOWN: &str = "That's how it's done.";
/// Takes a move back.
pub const UNDO: &str = "Undo";
/// The board as it was.
pub const BOARD_AGAIN: &str = "Start over";
/// While messages are under way that can still change the answer.
pub const CHECKING: &str = "Checking…";
/// In front of what keeps a goal from being reached.
pub const STILL: &str = "Not yet:";
/// A move is made that is none.
pub const NO_MOVE_LEFT: &str = "No moves left. Undo one, or start over.";
/// A move is made before the puzzle has begun.
pub const BOARD_STAYS: &str =
    "You can't change what happened before your first move. Go to a later moment.";
/// A lesson is on the stage, and its cluster is to be another one.
pub const CLUSTER_STAYS: &str = "This lesson needs its own cluster. To change it, press Explore.";
/// The goal of a puzzle is reached.
pub const SOLVED: &str = "Solved! Any solution counts.";

/// The page has shown a solution.
pub const SOLUTION_SHOWN: &str = "That's one solution. Start over to find your own.";

/// The lesson is over.
pub const ENDED: &str = "Done!";
/// Copies a link that replays what was answered and done.
pub const RECEIPT: &str = "Copy a link to your results";
/// In the place of the step while a receipt is shown.
pub const RECEIPT_OPEN: &str = "receipt";
/// What a receipt is.
pub const RECEIPT_TIP: &str =
    "A link that shows your answers and your solution. Nothing is sent anywhere.";

/// A link that holds no receipt.
pub const NO_RECEIPT: &str =
    "Can't read this receipt: a part of the link is missing. Copy the whole link again.";

/// Shows answers of a receipt that no longer fit the lesson; nothing where all do.
#[must_use]
pub fn outdated<T: ToString>(answers: &[T]) -> Option<String> {
    let answers: Vec<String> = answers.iter().map(ToString::to_string).collect();
    let told = || {
        let answers = answers.join("; ");
        format!("Answer in this receipt: {answers}. The lesson has changed, so it isn't judged.")
    };
    (!answers.is_empty()).then(told)
}

/// A path.
#[must_use]
pub fn path(path: LessonPath) -> &'static str {
    match path {
        LessonPath::FiveMinutes => "Five minutes",
        LessonPath::OneLecture => "One lecture",
        LessonPath::Everything => "Everything",
    }
}

/// How long a lesson takes.
#[must_use]
pub fn minutes(minutes: u32) -> String {
    match minutes {
        1 => "1 minute".to_owned(),
        _ => format!("{minutes} minutes"),
    }
}

/// The lessons that one builds upon.
#[must_use]
pub fn after(titles: &[std::rc::Rc<str>]) -> String {
    format!("after {}", titles.join(", "))
}

/// Says how a request ended, as a client hears it.
#[must_use]
pub fn outcome(outcome: Option<Outcome>, kind: OpKind, client: &str) -> String {
    match (outcome, kind) {
        (None, _) => "Still waiting".to_owned(),
        (Some(Outcome::Ok), OpKind::Get) => "An answer".to_owned(),
        (Some(Outcome::Ok), OpKind::Put) => "Saved".to_owned(),
        (Some(Outcome::Ok), OpKind::Delete) => "Deleted".to_owned(),
        (Some(Outcome::Unavailable), _) => "Try again later".to_owned(),
        (Some(Outcome::NotLeader), _) => "Ask the leader".to_owned(),
        (Some(Outcome::Unknown), OpKind::Get) => "No answer".to_owned(),
        (Some(Outcome::Unknown), _) => format!("{client} can't tell"),
    }
}

/// Says how much time passes while the page runs fast.
#[must_use]
pub fn passes(length: SimDuration) -> String {
    let ms = (length.as_us() + 5_000) / 10_000 * 10;
    let of = |count: u64, unit: &str| match count {
        1 => format!("1 {unit} passes"),
        _ => format!("{count} {unit}s pass"),
    };
    match ms {
        0..950 => format!("{ms} ms pass"),
        950..59_500 => of((ms + 500) / 1_000, "second"),
        59_500..3_570_000 => of((ms + 30_000) / 60_000, "minute"),
        _ => of((ms + 1_800_000) / 3_600_000, "hour"),
    }
}

/// How far a learner has come; nothing where they have not begun.
#[must_use]
pub fn progress(progress: LessonProgress) -> Option<String> {
    match progress {
        LessonProgress::New => None,
        LessonProgress::Begun(step) => Some(format!("at step {step}")),
        LessonProgress::Done => Some("done".to_owned()),
    }
}

/// The place in a lesson. Behind its last step is its end.
#[must_use]
pub fn step(step: u32, steps: u32) -> String {
    if step > steps { "finished".to_owned() } else { format!("step {step} of {steps}") }
}

/// What the button that leads on says.
#[must_use]
pub fn onward(onward: Onward) -> &'static str {
    match onward {
        Onward::Next => "Next",
        Onward::Play => "Play",
        Onward::SkipAhead => "Skip ahead",
        Onward::Reveal => "See what happens",
        Onward::ShowMe => "Show me",
        Onward::ToList => "All lessons",
    }
}

/// What somebody is told who would be shown something before they have tried.
#[must_use]
pub fn nudge(onward: Onward) -> &'static str {
    match onward {
        Onward::ShowMe => NUDGE_ACT,
        _ => NUDGE_ANSWER,
    }
}

/// Keeps formulas such as "R + W > N" on one line.
#[must_use]
pub fn unbroken(text: &str) -> String {
    let glue =
        |text: String, sign| text.replace(&format!(" {sign} "), &format!("\u{a0}{sign}\u{a0}"));
    ['=', '+', '>'].into_iter().fold(text.to_owned(), glue)
}

/// Returns N, R and W for the header of a lesson.
#[must_use]
pub fn quorum((n, r, w): (u8, Level, Level)) -> String {
    format!("N = {n} · R = {} · W = {}", super::level(r), super::level(w))
}

/// The buttons that count hands.
#[must_use]
pub fn hand(option: &str, is_more: bool) -> String {
    format!("{option}: one hand {}", if is_more { "more" } else { "less" })
}

/// How many hands were raised.
#[must_use]
pub fn hands(count: u32) -> String {
    match count {
        1 => "1 hand".to_owned(),
        _ => format!("{count} hands"),
    }
}

/// How the counter of an actor is named.
#[must_use]
pub fn counter(actor: &str) -> String {
    format!("Counter of {actor}")
}

/// How many moves were made.
#[must_use]
pub fn moves(made: u32, most: u32) -> String {
    match most.saturating_sub(made) {
        0 => "no moves left".to_owned(),
        1 => "1 move left".to_owned(),
        left => format!("{left} moves left"),
    }
}

/// Sums up a lesson: answers, how many were right, and the puzzle, if there is one.
#[must_use]
pub fn summary(end: &LessonEnd) -> String {
    let LessonEnd { questions, predictions, as_predicted, .. } = end;
    let answered = match questions {
        0 => None,
        _ => Some(format!("Answered {predictions} of {questions}, {as_predicted} right")),
    };
    let puzzle = end.is_solved.map(|is_solved| match (is_solved, &answered) {
        (true, None) => "Puzzle solved",
        (false, None) => "Puzzle not solved",
        (true, Some(_)) => "puzzle solved",
        (false, Some(_)) => "puzzle not solved",
    });
    let parts: Vec<String> = answered.into_iter().chain(puzzle.map(str::to_owned)).collect();
    if parts.is_empty() { String::new() } else { format!("{}.", parts.join(", ")) }
}

/// Sums up guesses alone. Part of the released library; the page uses [`summary`].
#[must_use]
pub fn predicted(predictions: u32, as_predicted: u32) -> String {
    format!("{as_predicted} of {predictions} right.")
}

/// Says what a receipt has answered to a question, and what was right.
#[must_use]
pub fn reviewed(row: &ReviewRow) -> String {
    match (&row.said, row.is_right) {
        (None, _) => "No answer.".to_owned(),
        (Some(said), Some(true)) => format!("{said}. Right."),
        (Some(said), Some(false)) => format!("{said}. It was: {}.", row.was),
        (Some(said), None) => format!("{said}. The question has changed, so it isn't judged."),
    }
}

/// The lesson after this one.
#[must_use]
pub fn next_lesson(title: &str) -> String {
    format!("Next: {title}")
}

/// Where a lesson could not be fetched.
#[must_use]
pub fn not_fetched(name: &str) -> String {
    format!("Couldn't load the lesson \"{name}\". Check your connection.")
}

/// The address of a lesson.
#[must_use]
pub fn address(name: &str) -> String {
    format!("#lesson={name}")
}

/// Where a file came that is no lesson.
#[must_use]
pub fn not_a_lesson(name: &str, problem: &str) -> String {
    format!("Can't open the lesson \"{name}\": {problem}")
}

/// A move, by the name of its step.
fn move_name(step: &str) -> String {
    match step {
        "set" => "choose N, R and W".to_owned(),
        "crash" => "kill".to_owned(),
        "pause" => "pause a node".to_owned(),
        "partition" => "cut the network".to_owned(),
        "join" => "add a node".to_owned(),
        "skew" => "set a clock".to_owned(),
        "link" => "change a link".to_owned(),
        _ => step.replace('_', " "),
    }
}

/// What may be done in a puzzle, by the names of the steps.
#[must_use]
pub fn allowed<'a>(moves: impl Iterator<Item = &'a str>) -> String {
    let moves: Vec<String> = moves.map(move_name).collect();
    format!("Moves: {}", moves.join(", "))
}

/// Where something else was tried.
#[must_use]
pub fn not_allowed<'a>(moves: impl Iterator<Item = &'a str>) -> String {
    format!("This puzzle doesn't allow that. {}.", allowed(moves))
}

/// What a screen reader hears of what was said, and of what came.
#[must_use]
pub fn told(said: Option<&str>, was: &str) -> String {
    match said {
        Some(said) => format!("{SAID}: {said}. {WAS}: {was}."),
        None => format!("{WAS}: {was}."),
    }
}
