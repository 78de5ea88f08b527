//! Labels for the lesson player. Lesson content is in `lessons/`.

use super::labels;
use crate::depiction::{LessonEnd, LessonProgress, Onward, Pad, PadButton, ReviewRow, ValueKind};
use crate::dynamo::message::Outcome;
use crate::dynamo::quorum::level::Level;
use crate::sim::client::OpKind;
use crate::sim::command::ClientOp;
use crate::sim::names::isolated;
use crate::text::log;
use crate::time::SimDuration;

pub const WORKBENCH: &str = "Workbench";
pub const LESSONS: &str = "Lessons";
pub const TABS: &str = "Pages";
pub const ABOUT: &str =
    "Make a prediction, watch what happens, and find out why. Then solve a puzzle.";
pub const COMING: &str = "Loading the lessons…";
pub const LIST_FAILED: &str = "Couldn't load the lessons. Check your connection.";
pub const TRY_AGAIN: &str = "Try again";
#[cfg(target_arch = "wasm32")]
pub(crate) const RELOAD: &str = "Reload";
#[cfg(target_arch = "wasm32")]
pub(crate) const NOT_STORED: &str =
    "This browser can't store your answers. You'll lose them if you reload or close the page.";

pub const CARD: &str = "Lesson";
pub const BACK: &str = "Back";
pub const BACK_TIP: &str = "Previous step (PageUp)";
pub const AGAIN: &str = "Again";
pub const AGAIN_TIP: &str = "Restarts this step (R)";
pub const GO_FREELY: &str = "Explore";
pub const GO_FREELY_TIP: &str =
    "Copies this run into the workbench. You can resume the lesson from the Lessons tab.";
pub const NOTE: &str = "Speaker notes:";
pub const SPEAK: &str = "Notes";
pub const SPEAK_TIP: &str = "Speaker notes and a vote counter";

/// Shown when the learner tries to continue without answering.
const NUDGE_ANSWER: &str = "Guess first, or press again to see the answer.";
/// Shown when the learner tries to skip a task.
const NUDGE_ACT: &str = "Try it yourself first. Or press again to see how.";
pub const SAID: &str = "your guess";
pub const WAS: &str = "what happened";
pub const GUESSED: &str = "you guessed it";
#[cfg(target_arch = "wasm32")]
pub(crate) const TABLE: &str = "Summary";
pub(crate) const MORE: &str = "More";
pub(crate) const MORE_TIP: &str = "Shows the playback controls and the other tools";
pub const TIMELINE: &str = "Timeline";
pub const WATCH: &str = "Watch…";
pub const WHY: &str = "Why?";
pub const WHY_TIP: &str = "Highlights the events that led to this answer";
pub const NUMBER: &str = "Your number";
pub(crate) const WHOLE_NUMBER: &str = "Type a whole number, such as 0, 1 or 2.";
pub const CLOCK: &str = "Set a counter for each node";
pub const NODES: &str = "Pick them here, or in the picture";
pub const ANSWERS_GIVEN: &str = "Answers";
pub const ANSWERS: &str = "Your answer";

pub const BEFORE: &str = "Before";
pub const AFTER: &str = "After";
pub const EQUAL: &str = "They're the same";
pub const CONCURRENT: &str = "Neither: they're concurrent";

pub(crate) const TWIST: &str = "An optional twist";
pub(crate) const SKIP_TWIST: &str = "Skip it";
pub(crate) const STEP: &str = "Step";
pub(crate) const TIME_STOPPED: &str = "Time has stopped.";
pub(crate) const MOVE_OR_PLAY: &str = "Make your next move, or play on.";
pub(crate) const MOVE_OR_TEST: &str = "Make your next move, or test what you have.";
pub(crate) const READY_FOR_TEST: &str = "Test what you have, or undo a move.";
pub(crate) const CUT: &str = "Split";
pub(crate) const CUT_NODES: &str = "The nodes on one side of the split";
pub const PUZZLE: &str = "puzzle";
pub(crate) const GO_TO_STEP: &str = "Go to a step";
pub(crate) const TO_PUZZLE: &str = "Puzzle";
pub(crate) const TO_END: &str = "Summary";
pub(crate) const NEXT_LESSON: &str = "Next lesson";
pub const HINT: &str = "Hint";
pub const MISSED: &str = "That's not it yet.";
pub const DONE: &str = "Well done.";
pub const TASK_SHOWN: &str = "That's how it's done.";
pub(crate) const OFF_SCRIPT: &str =
    "Your own moves changed the result. Press Again to see this step without them.";
pub const UNDO: &str = "Undo";
pub const BOARD_AGAIN: &str = TRY_AGAIN;
pub(crate) const TO_MOVES: &str = "Back to my moves";
/// Shown while messages in flight could still change the result.
pub const CHECKING: &str = "Checking…";
pub const STILL: &str = "Not yet:";
pub const NO_MOVE_LEFT: &str = "No moves left. Undo one, or try again.";
pub const BOARD_STAYS: &str =
    "You can't change what happened before your first move. Go to a later moment.";
pub const CLUSTER_STAYS: &str = "This lesson needs its own cluster. To change it, press Explore.";
/// Replaces the buttons in the menu of a node that has no allowed move.
#[cfg(target_arch = "wasm32")]
pub(crate) const NO_MOVE_HERE: &str = "No move here. Try another node or the panel.";
pub const SOLVED: &str = "Solved! Any solution counts.";

pub const SOLUTION_SHOWN: &str = "That's one solution. Try again to find your own.";

pub const ENDED: &str = "Done!";
pub(crate) const PUZZLE_LEFT: &str = "Solve the puzzle yourself to finish.";
#[cfg(target_arch = "wasm32")]
pub(crate) const WHOSE_ANSWERS: &str = "Were you here before? Continue with your answers:";
#[cfg(target_arch = "wasm32")]
pub(crate) const NOT_MINE: &str = "Not mine";
pub const RECEIPT: &str = "Copy a link to your results";
pub const RECEIPT_OPEN: &str = "receipt";
pub const RECEIPT_TIP: &str =
    "The link shows your answers and your solution. Nothing is sent anywhere.";

pub const NO_RECEIPT: &str =
    "Can't read this receipt: part of the link is missing. Copy the whole link again.";

/// Lists a learner's recorded answers to questions that have since changed. Returns `None` if there are none.
pub fn outdated<T: ToString>(answers: &[T]) -> Option<String> {
    let answers: Vec<String> = answers.iter().map(ToString::to_string).collect();
    let told = || {
        let answers = answers.join("; ");
        format!("Answer in this receipt: {answers}. The lesson has changed, so it isn't graded.")
    };
    (!answers.is_empty()).then(told)
}

pub fn minutes(minutes: u32) -> String {
    match minutes {
        1 => "1 minute".to_owned(),
        _ => format!("{minutes} minutes"),
    }
}

/// Lists a lesson's prerequisites.
pub fn after(titles: &[std::rc::Rc<str>]) -> String {
    format!("builds on {}", titles.join(", "))
}

/// Describes a request's outcome from the client's point of view.
pub fn outcome(outcome: Option<Outcome>, kind: OpKind, client: &str) -> String {
    match (outcome, kind) {
        (None, _) => "Still waiting".to_owned(),
        (Some(Outcome::Ok), OpKind::Get) => "An answer".to_owned(),
        (Some(Outcome::Ok), OpKind::Delete) => "Deleted".to_owned(),
        (Some(Outcome::Ok), _) => "Saved".to_owned(),
        (Some(Outcome::Unavailable), OpKind::Get) => "Refused: try again later".to_owned(),
        (Some(Outcome::Unavailable), OpKind::Delete) => "Not deleted: try again later".to_owned(),
        (Some(Outcome::Unavailable), _) => "Not saved: try again later".to_owned(),
        (Some(Outcome::Refused), _) => "Not saved: condition failed".to_owned(),
        (Some(Outcome::NotLeader), _) => "Ask the leader".to_owned(),
        (Some(Outcome::Unknown), OpKind::Get) => "No answer".to_owned(),
        (Some(Outcome::Unknown), _) => format!("No confirmation: {client} can't tell"),
    }
}

/// Describes how much time is being fast-forwarded.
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

pub fn progress(progress: LessonProgress) -> Option<String> {
    match progress {
        LessonProgress::New => None,
        LessonProgress::Begun(step) => Some(format!("at step {step}")),
        LessonProgress::Done => Some("done".to_owned()),
    }
}

pub fn step(step: u32, steps: u32) -> String {
    if step > steps { "finished".to_owned() } else { format!("step {step} of {steps}") }
}

/// Names a step in a menu by its question, or else its first sentence.
pub(crate) fn step_title(step: usize, text: &str) -> String {
    let first = text.split_inclusive(". ").next().filter(|_| !text.ends_with('?'));
    format!("{step}. {}", isolated(first.unwrap_or(text).trim_end()))
}

pub fn onward(onward: Onward) -> &'static str {
    match onward {
        Onward::Next => "Next",
        Onward::Play => "Play",
        Onward::PlayOn => "Play on",
        Onward::SkipAhead => "Skip ahead",
        Onward::Reveal => "See what happens",
        Onward::ShowMe => "Show me",
        Onward::ToList => "All lessons",
    }
}

pub(crate) const fn start_test(is_solved: bool) -> &'static str {
    if is_solved { "Watch the test" } else { "Test it" }
}

/// Labels the button that sends a step's request.
pub(crate) fn send(operation: &ClientOp) -> String {
    match operation {
        ClientOp::Put { value, .. } if value.is_tombstone() => labels::DELETE.to_owned(),
        ClientOp::Put { value, .. } => {
            format!("Put {}", log::value(value))
        }
        ClientOp::Get { .. } => labels::GET.to_owned(),
        ClientOp::Merge(_) => labels::MERGE_UNION.to_owned(),
        ClientOp::Update(_) => "Update".to_owned(),
    }
}

pub(crate) fn switch(node: &str, turns_on: bool) -> String {
    format!("{} {node}", if turns_on { labels::RESTART } else { labels::KILL })
}

pub(crate) fn press_as(client: &str, button: &str) -> String {
    format!("You're {client}. Press “{button}”.")
}

pub(crate) fn press_power(node: &str) -> String {
    format!("Your turn: press {node}'s power button.")
}

pub(crate) fn see(title: &str) -> String {
    format!("More on this: {title}")
}

pub(crate) fn switch_key(key: &str, next: &str) -> String {
    format!("{key}: switch to {next}")
}

pub fn nudge(onward: Onward) -> &'static str {
    match onward {
        Onward::ShowMe => NUDGE_ACT,
        _ => NUDGE_ANSWER,
    }
}

/// Returns `text` changed so that formulas such as "R + W > N", and clocks in square brackets, don't break across lines.
pub fn unbroken(text: &str) -> String {
    let glue =
        |text: String, sign| text.replace(&format!(" {sign} "), &format!("\u{a0}{sign}\u{a0}"));
    let mut is_clock = false;
    let clocks = text.chars().map(|letter| {
        is_clock = letter == '[' || is_clock && letter != ']';
        if is_clock && letter == ' ' { '\u{a0}' } else { letter }
    });
    ['=', '+', '>', '<'].into_iter().fold(clocks.collect(), glue)
}

/// Keeps each range, such as "3–4", on one line. U+2060 is the word joiner.
pub(crate) fn whole_ranges(text: &str) -> String {
    text.replace('–', "–\u{2060}")
}

pub fn quorum((n, r, w): (u8, Level, Level)) -> String {
    counts((n, r, w), [true; 3])
}

/// Formats N, R and W as in "N = 3 · R = 2 · W = 2". The three flags in `shown` say whether to include N, R and W.
pub(crate) fn counts((n, r, w): (u8, Level, Level), shown: [bool; 3]) -> String {
    let (r, w) = super::levels(r, w);
    let all = [format!("N = {n}"), format!("R = {r}"), format!("W = {w}")];
    let all = all.into_iter().zip(shown).filter_map(|(text, is_shown)| is_shown.then_some(text));
    all.collect::<Vec<_>>().join(" · ")
}

/// Praises a solution, and says what it shows if the lesson has a sentence for that.
pub(crate) fn solved(after: Option<&str>) -> String {
    after.map_or_else(|| SOLVED.to_owned(), |after| format!("Solved! {}", isolated(after)))
}

pub fn hand(option: &str, is_more: bool) -> String {
    format!("{option}: {} a vote", if is_more { "add" } else { "remove" })
}

pub fn hands(count: u32) -> String {
    match count {
        1 => "1 vote".to_owned(),
        _ => format!("{count} votes"),
    }
}

pub fn counter(actor: &str) -> String {
    format!("Counter for {actor}")
}

/// Returns the heading of one of a puzzle's tests, as in "Test 2 of 3", with its title. `number` starts at 1.
pub(crate) fn test(number: usize, of: usize, title: Option<&str>) -> String {
    let test = if of == 1 { "Test".to_owned() } else { format!("Test {number} of {of}") };
    format!("{test}: {}", isolated(title.unwrap_or("Watch how your moves hold up.")))
}

pub(crate) fn ended(counted_from: Option<usize>, is_puzzle_left: bool) -> String {
    let ended = if is_puzzle_left { PUZZLE_LEFT } else { ENDED };
    counted_from.map_or_else(
        || ended.to_owned(),
        |step| format!("{ended} Your score counts from step {step}, where this page was loaded."),
    )
}

/// Describes an earlier attempt at a lesson, so that a learner can tell if it's theirs. `when` may be empty.
#[cfg(target_arch = "wasm32")]
pub(crate) fn attempt(answers: usize, has_solution: bool, when: &str) -> String {
    let mut parts = Vec::new();
    if answers > 0 {
        parts.push(super::homework::counted(answers, "answer"));
    }
    if has_solution {
        parts.push("puzzle solved".to_owned());
    }
    if !when.is_empty() {
        parts.push(when.to_owned());
    }
    parts.join(" · ")
}

pub(crate) fn met(count: usize, of: usize) -> String {
    if count == 1 { format!("First of {of} done.") } else { format!("First {count} of {of} done.") }
}

pub fn moves(made: u32, most: u32) -> String {
    match most.saturating_sub(made) {
        0 => "no moves left".to_owned(),
        1 => "1 move left".to_owned(),
        left => format!("{left} moves left"),
    }
}

/// Summarizes the learner's answers and puzzle result.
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

/// Formats the student's answer to one question on a receipt. Adds the right answer if the student's was wrong.
pub fn reviewed(row: &ReviewRow) -> String {
    match (&row.said, row.is_right) {
        (None, _) => "Skipped.".to_owned(),
        (Some(said), Some(true)) => format!("{said}. Right."),
        (Some(said), Some(false)) => format!("{said}. Right answer: {}.", row.was),
        (Some(said), None) => format!("{said}. The question has changed, so it isn't graded."),
    }
}

pub fn next_lesson(title: &str) -> String {
    format!("Next: {title}")
}

pub fn not_fetched(name: &str) -> String {
    format!("Couldn't load the lesson \"{name}\". Check your connection.")
}

pub(crate) fn needs_reload(name: &str) -> String {
    format!("The lesson \"{name}\" may be newer than this page. Reload to get the latest version.")
}

pub fn address(name: &str) -> String {
    format!("#lesson={name}")
}

pub fn not_a_lesson(name: &str, problem: &str) -> String {
    format!("Can't open the lesson \"{name}\": {problem}")
}

fn move_name(step: &str) -> String {
    match step {
        "set" => "change the settings".to_owned(),
        "crash" => "kill a node".to_owned(),
        "leave" => "make a node leave".to_owned(),
        "partition" => "cut the network".to_owned(),
        "heal" => "heal the network".to_owned(),
        "network" => "change the network".to_owned(),
        "join" => "add a node".to_owned(),
        "add" | "remove" => format!("{step} an item"),
        "skew" => "set a clock".to_owned(),
        "follow" => "rebuild a node".to_owned(),
        "link" => "change a link".to_owned(),
        "handoff" => "hand off a hint".to_owned(),
        "anti_entropy" => "compare two replicas".to_owned(),
        "restart" | "pause" | "resume" | "promote" | "wipe" | "restore" | "replace" | "suspect"
        | "trust" | "compact" => format!("{step} a node"),
        "deliver" | "drop" | "hold" | "release" | "duplicate" | "delay" => {
            format!("{step} a message")
        }
        _ => step.to_owned(),
    }
}

/// Lists a puzzle's allowed moves, given their scenario step names.
pub fn allowed<'a>(moves: impl Iterator<Item = &'a str>) -> String {
    format!("You can: {}", move_names(moves).join(" · "))
}

pub(crate) fn in_menu<'a>(
    moves: impl Iterator<Item = &'a str>,
    pad: &Pad,
    values: ValueKind,
) -> String {
    let names = move_names(moves).join(", or to ").replace(" a node", " it");
    let mut sentences = Vec::new();
    if !names.is_empty() {
        sentences.push(format!("Tap a node to {names}."));
    }
    if pad.has_cut {
        sentences.push(format!(
            "Pick one side's nodes, and press {CUT}. Clients can still reach both sides."
        ));
    }
    if pad.buttons.contains(&PadButton::Forget) {
        sentences.push(
            values
                .about_value("Forget drops a client's context, as if it had never read the cart."),
        );
    }
    sentences.join(" ")
}

fn move_names<'a>(moves: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut moves: Vec<String> = moves.map(move_name).collect();
    // Neighbors share their object, as in "kill or restart a node".
    moves.dedup_by(|next, before| {
        let object = [" a node", " an item", " a message", " the network"]
            .into_iter()
            .find(|it| next.ends_with(it));
        let Some(verbs) = object.and_then(|object| before.strip_suffix(object)) else {
            return false;
        };
        *before = format!("{} or {next}", verbs.replace(" or ", ", "));
        true
    });
    moves
}

pub(crate) fn anti_entropy(node: &str, peer: &str) -> String {
    format!("Run anti-entropy: {node} with {peer}")
}

pub fn not_allowed<'a>(moves: impl Iterator<Item = &'a str>) -> String {
    format!("That move isn't allowed here. {}.", allowed(moves))
}

/// Announces the guess and the actual result to screen readers.
pub fn told(said: Option<&str>, was: &str) -> String {
    match said {
        Some(said) => format!("{SAID}: {said}. {WAS}: {was}."),
        None => format!("{WAS}: {was}."),
    }
}
