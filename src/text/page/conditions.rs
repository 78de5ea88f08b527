//! Text for conditional puts: the client's controls, and the picture of a transaction.

use super::Texts;
use crate::dynamo::intent::Condition;
use crate::dynamo::paxos::Phase;
use crate::dynamo::value::Value;
use crate::text::log::{self, conditions::state};
use crate::time::SimDuration;

pub(crate) const SWITCH: &str = "Put only if unchanged";
pub(crate) const LOCAL_SWITCH: &str = "Check in one region only";
pub(crate) const PUT_IF: &str = "Put if";
pub(crate) const TRY_AGAIN: &str = "Try again";
pub(crate) const TRY_AGAIN_TIP: &str = "Make the same change to the current value, and put that";
pub(crate) const SERIAL_GET: &str = "Serial get";
pub(crate) const SERIAL_GET_TIP: &str = "Read through Paxos, which finishes any unfinished put";
pub(crate) const CURE: &str = "The cure: put only if";
pub(crate) const CURE_LESSON: &str = "Lesson: how to prevent it";
pub(crate) const REJECTED: &str = "rejected";

pub(crate) fn switch_meaning(key: &str, condition: &Condition) -> String {
    format!("Saves only if {key} {}.", state(condition.expected()))
}

pub(crate) fn cure(title: &str) -> String {
    format!("The cure: {title}")
}

pub(crate) fn failed() -> Texts {
    vec!["condition failed".to_owned(), "not saved".to_owned()]
}

/// Says what the key holds, after a put's condition has failed.
pub(crate) fn current(value: Option<&Value>) -> Texts {
    let Some(value) = value else { return vec!["the key is absent".to_owned()] };
    vec![format!("it holds {}", log::quoted(value)), format!("now {}", log::quoted(value))]
}

pub(crate) fn needs_majority(needed: u8) -> Texts {
    vec![format!("Paxos needs {needed} replicas up"), format!("needs {needed} up")]
}

pub(crate) fn replicas_move() -> Texts {
    vec!["several replicas are moving".to_owned(), "replicas moving".to_owned()]
}

pub(crate) fn uncommitted() -> Texts {
    vec!["too few up to commit".to_owned(), "no commit".to_owned()]
}

pub(crate) fn no_majority() -> Texts {
    vec!["no majority agreed".to_owned(), "no majority".to_owned()]
}

/// Returns the verb for a replica that has answered in a Paxos phase, such as "promised".
pub(crate) const fn done(phase: Phase) -> &'static str {
    match phase {
        Phase::Prepare => "promised",
        Phase::Read => "read",
        Phase::Propose => "accepted",
        Phase::Commit => "committed",
    }
}

pub(crate) fn count(phase: Phase, filled: u8, needed: u8) -> String {
    format!("{} of {needed} {}", filled.min(needed), done(phase))
}

pub(crate) fn heading(phase: Phase) -> [String; 2] {
    [phase.name(), ["prep.", "read", "prop.", "com."][phase as usize]].map(str::to_owned)
}

/// The state of one Paxos attempt: the round trips that share a ballot.
#[derive(Clone, Copy)]
pub(crate) enum AttemptEnd<'a> {
    Open,
    Rejected,
    /// The attempt completes this client's unfinished put.
    Finishes(&'a str),
    /// The attempt proposes no change.
    Empty,
    Wins,
}

pub(crate) fn ballot(number: usize, end: AttemptEnd<'_>) -> Texts {
    let ends = match end {
        AttemptEnd::Open => Vec::new(),
        AttemptEnd::Rejected => vec![" is overtaken".to_owned(), " loses".to_owned()],
        AttemptEnd::Finishes(writer) => {
            vec![format!(" finishes {writer}'s put"), format!(": {writer}'s put")]
        }
        AttemptEnd::Empty => {
            vec![" changes nothing".to_owned(), ": no change".to_owned()]
        }
        AttemptEnd::Wins => vec![" wins".to_owned()],
    };
    let whole = ends.iter().map(|end| format!("ballot {number}{end}"));
    let short = ends.last().map(|end| format!("{number}{end}"));
    whole.chain(short).chain([format!("ballot {number}"), number.to_string()]).collect()
}

pub(crate) fn later(pause: SimDuration) -> String {
    if pause == SimDuration::ZERO {
        "afterward".to_owned()
    } else {
        format!("{} later", log::length(pause))
    }
}

/// What one round trip of a Paxos transaction is about.
#[derive(Clone, Copy)]
pub(crate) enum Topic<'a> {
    /// The round trip hasn't begun.
    Planned,
    Own(Option<&'a Value>),
    /// The round trip finishes an earlier proposal by the named client.
    Inherited(&'a str),
    /// This round trip was ended by a higher ballot from the named client.
    Overtaken(&'a str),
    Skipped,
}

/// Returns wordings of what the coordinator says in one Paxos round trip, longest first.
pub(crate) fn gist(phase: Phase, topic: Topic<'_>) -> Texts {
    let all = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect();
    match (phase, topic) {
        (_, Topic::Overtaken(rival)) => {
            all(&[&format!("overtaken by {rival}"), "overtaken", REJECTED])
        }
        (_, Topic::Skipped) => all(&["not needed", "none"]),
        (_, Topic::Inherited(writer)) => {
            all(&[&format!("{writer}'s unfinished put"), &format!("{writer}'s put"), writer])
        }
        (Phase::Prepare, _) => all(&["“My turn?”", "“Turn?”"]),
        (Phase::Read, _) => all(&["“What's there?”", "“Value?”"]),
        (Phase::Propose, Topic::Own(Some(value))) => {
            all(&[&format!("“Accept {}?”", log::value(value)), "“Accept?”", "“OK?”"])
        }
        (Phase::Propose, Topic::Own(None)) => all(&["“Change nothing?”", "no change", "empty"]),
        (Phase::Propose, _) => all(&["“Accept?”", "“OK?”"]),
        (Phase::Commit, _) => all(&["“Store it.”"]),
    }
}

pub(crate) fn result(word: &str, took: SimDuration) -> Texts {
    vec![format!("{word}: {}", log::length(took)), word.to_owned()]
}

pub(crate) const SAVED: &str = "saved";
pub(crate) const NOT_SAVED: &str = "not saved";
pub(crate) const MAYBE_SAVED: &str = "maybe saved";
pub(crate) const READ: &str = "read";
pub(crate) const NO_ANSWER: &str = "no answer";
pub(crate) const REFUSED: &str = "refused";

pub(crate) fn kill(node: &str) -> [String; 2] {
    [format!("Kill {node} here"), format!("Kill {node}")]
}

pub(crate) fn kill_before(node: &str, phase: Phase) -> String {
    format!("Go back and kill {node} before it begins to {}", phase.name())
}

pub(crate) const RULE: &str = "No leader decides, so a majority has to agree first.";
pub(crate) const NO_MAJORITY: &str = "Paxos needs a majority of the replicas up, whatever W is.";
pub(crate) const COMMIT_AT_ANY: &str = "At level ANY, nobody waits for the commit.";
pub(crate) const NO_COMMIT: &str = "Nothing changes, so there's nothing to commit.";

/// Says how many round trips a conditional put needed and how long it `took`, compared with a plain put. `plain` estimates
/// a plain put's time: the conditional put's commit plus the messages to and from the client.
pub(crate) fn cost(round_trips: usize, took: SimDuration, plain: SimDuration) -> String {
    let (took, plain) = (log::length(took), log::length(plain));
    format!(
        "A majority had to agree: {round_trips} round trips, {took}. A plain put makes one, and takes {plain}."
    )
}

pub(crate) fn unfinished(writer: &str) -> String {
    format!("{writer}'s put is accepted but not committed. The next transaction may finish it.")
}

pub(crate) fn finished(client: &str, writer: &str) -> String {
    format!("{client}'s request found {writer}'s unfinished put, and had to finish that first.")
}

pub(crate) fn overtook(rival: &str, client: &str) -> String {
    format!("{rival}'s higher ballot overtook {client}'s. Only one proposal at a time can win.")
}

/// Describes one Paxos round trip for screen readers.
pub(crate) fn spoken(client: &str, node: &str, phase: Phase, count: (u8, u8)) -> String {
    format!("{client}'s {} at {node}: {}.", phase.name(), self::count(phase, count.0, count.1))
}
