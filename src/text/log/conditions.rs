//! Log lines for conditional puts and Paxos.

use super::{RequestSubject, list, many, quoted};
use crate::dynamo::intent::Condition;
use crate::dynamo::paxos::{PaxosStep, Phase};
use crate::dynamo::value::Value;
use crate::dynamo::version::Record;

/// Says what a key has, as in "holds “milk”".
pub(crate) fn state(value: Option<&Value>) -> String {
    value.map_or_else(|| "is absent".to_owned(), |value| format!("holds {}", quoted(value)))
}

pub(crate) fn state_of(copy: Option<&Record>) -> String {
    state(copy.and_then(|copy| copy.values().next()))
}

/// Appends ", only if it ..." to the log line that announces a conditional put.
pub(crate) fn only_if(invoked: &str, condition: &Condition) -> String {
    format!("{}, only if it {}.", invoked.trim_end_matches('.'), state(condition.expected()))
}

pub(crate) fn serial_invoked(ask: RequestSubject<'_>, node: &str) -> String {
    format!("{} asks {node} for a serial read of {}.", ask.client, ask.key)
}

pub(crate) fn queues(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{node} holds {} back until the write before it is acknowledged.", ask.of())
}

pub(crate) fn leaves_queue(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{} times out at {node}: the write before it is still unacknowledged.", ask.of())
}

pub(crate) fn still_locked(ask: RequestSubject<'_>) -> String {
    format!("Timed out: an earlier write still locks {}. {} may run later.", ask.key, ask.of())
}

pub(crate) const TOO_MANY_PENDING: &str =
    "Paxos allows only one of a key's replicas to move at a time";

pub(crate) fn refused_while_moving(ask: RequestSubject<'_>) -> String {
    format!("Refused: {TOO_MANY_PENDING}. {} changed nothing.", ask.of())
}

pub(crate) fn sends_no_commit(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{node} sends no commit for {}: it sees too few replicas up for W.", ask.of())
}

pub(crate) fn uncommitted(ask: RequestSubject<'_>) -> String {
    format!("Unknown: too few replicas seem up to commit. {} may or may not be saved.", ask.of())
}

pub(crate) fn skips_commit_wait(node: &str, ask: RequestSubject<'_>) -> String {
    format!("At level ANY, nobody waits for the commit: {node} can answer {}.", ask.client)
}

/// Says which regions vote in Paxos, for a cluster that has several. At `LOCAL_SERIAL`, `local` names the only one that
/// does.
pub(crate) fn voters(regions: usize, local: Option<&str>) -> String {
    match (local, regions) {
        (Some(region), _) => format!("LOCAL_SERIAL counts only {region}."),
        (None, 2) => "SERIAL counts both regions.".to_owned(),
        (None, _) => format!("SERIAL counts all {regions} regions."),
    }
}

/// Reports the value that a Paxos coordinator found, and whether the condition `holds`. `holds` is `None` for a serial
/// read.
pub(crate) fn checks(
    node: &str,
    ask: RequestSubject<'_>,
    found: Option<&Record>,
    holds: Option<bool>,
) -> String {
    let start = format!("{node} finds that {} {}", ask.key, state_of(found));
    match holds {
        Some(true) => format!("{start}. {}'s condition holds.", ask.client),
        Some(false) => format!("{start}. {}'s condition fails.", ask.client),
        None => format!("{start}."),
    }
}

pub(crate) fn confirms_first(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{node} asks whether it still leads, before it tells {} the value.", ask.client)
}

/// Reports the start of a Paxos phase. `update` names the change to propose or commit, or is `None` if there's no
/// change.
pub(crate) fn begins(
    node: &str,
    ask: RequestSubject<'_>,
    phase: Phase,
    (update, needed): (Option<&str>, u8),
) -> String {
    match (phase, update) {
        (Phase::Prepare, _) => {
            format!("Prepare: {node} asks for a turn for {}. It needs {needed} promises.", ask.of())
        }
        (Phase::Read, _) => format!("Read: a majority promised, so {node} reads {}.", ask.key),
        (Phase::Propose, Some(update)) => {
            format!("Propose: {node} asks the replicas to accept {update}.")
        }
        (Phase::Propose, None) => format!(
            "Propose: {node} proposes no change for {}. That cancels any older proposal.",
            ask.client
        ),
        (Phase::Commit, update) => format!(
            "Commit: a majority accepted, so {node} tells the replicas to store {}.",
            update.unwrap_or_default()
        ),
    }
}

pub(crate) fn update(writer: &str, value: &Value, is_inherited: bool) -> String {
    format!("{writer}'s {}{}", if is_inherited { "unfinished " } else { "" }, quoted(value))
}

pub(crate) fn counts(node: &str, from: &str, ask: RequestSubject<'_>, count: (u8, u8)) -> String {
    format!("{node} counts {from} for {}: {} of {}.", ask.of(), count.0, count.1)
}

pub(crate) fn rejected(from: &str, ask: RequestSubject<'_>, rival: &str) -> String {
    format!("{from} rejects {}: it has promised {rival}'s higher ballot.", ask.of())
}

pub(crate) fn accepts(node: &str, update: &str) -> String {
    format!("{node} accepts {update}. Plain reads don't see it yet.")
}

pub(crate) fn overtaken(node: &str, ask: RequestSubject<'_>, rival: &str) -> String {
    format!("{rival}'s ballot overtook {}. {node} starts over with a higher one.", ask.of())
}

pub(crate) fn finished(node: &str, ask: RequestSubject<'_>, writer: &str) -> String {
    format!("{node} has finished {writer}'s put. It starts over with {}.", ask.of())
}

pub(crate) fn lagging<T: AsRef<str>>(node: &str, behind: &[T]) -> String {
    format!("{} missed the last commit. {node} sends it, and starts over.", list(behind))
}

pub(crate) fn can_answer(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{node} can tell {} what it found.", ask.client)
}

pub(crate) fn no_majority_up(node: &str, ask: RequestSubject<'_>, needed: u8) -> String {
    let needed = many(needed.into(), "replica");
    format!("{node} refuses {}: Paxos needs {needed}, and it sees fewer up.", ask.of())
}

pub(crate) fn gives_up(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{node} gives up on {}: it didn't hear a majority agree.", ask.of())
}

pub(crate) fn saved(ask: RequestSubject<'_>, round_trips: usize) -> String {
    match round_trips {
        0 => format!("Saved: the leader checked the condition. {} is acknowledged.", ask.of()),
        count => format!("Saved after {count} round trips. {} is acknowledged.", ask.of()),
    }
}

pub(crate) fn failed(ask: RequestSubject<'_>, found: Option<&Record>, note: Earlier) -> String {
    let RequestSubject { client, key, .. } = ask;
    let rest = match note {
        Earlier::None => format!("{client}'s put wasn't saved."),
        Earlier::Unknown => format!("{client}'s earlier attempt may have been saved."),
        Earlier::Found => format!("{client}'s own earlier attempt wrote that."),
    };
    format!("Condition failed: {key} {}. {rest}", state_of(found))
}

/// What happened to the earlier attempts of a conditional put whose last attempt failed its condition.
#[derive(Clone, Copy)]
pub(crate) enum Earlier {
    None,
    Unknown,
    Found,
}

pub(crate) fn refused(ask: RequestSubject<'_>) -> String {
    format!("Refused: Paxos needs a majority of the replicas up. {} changed nothing.", ask.of())
}

pub(crate) fn unknown(ask: RequestSubject<'_>, is_put: bool, is_outvoted: bool) -> String {
    let start = match is_outvoted {
        true => "Unknown: only a minority accepted",
        false => "Timed out: too few votes arrived",
    };
    format!("{start}. {} {}.", ask.of(), if is_put { "may or may not be saved" } else { "failed" })
}

pub(crate) fn gives_up_repair(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{node} gives up on {}: too few replicas confirmed its read repair.", ask.of())
}

pub(crate) fn unrepaired(ask: RequestSubject<'_>) -> String {
    format!("Timed out: too few replicas were repaired. {} stopped at its read.", ask.of())
}

pub(crate) fn unchecked(ask: RequestSubject<'_>) -> String {
    format!("Timed out: the leader couldn't settle the condition of {}.", ask.of())
}

/// Returns a sentence that says what the Paxos message `step` asks or tells its receiver.
pub(crate) fn why(step: &PaxosStep, from: &str, to: &str) -> String {
    match step {
        PaxosStep::Prepare => format!("{from} asks {to} to reject every lower ballot from now on."),
        PaxosStep::Prepared(Ok(_)) => {
            format!("{from} promises, and tells {to} what it last accepted.")
        }
        PaxosStep::Prepared(Err(_)) | PaxosStep::Proposed(Err(_)) => {
            format!("{from} has promised a higher ballot, so it rejects {to}'s.")
        }
        PaxosStep::Read { .. } => format!("{from} has its promises, and asks {to} for the value."),
        PaxosStep::Copy(_) => format!("{from} sends {to} its copy."),
        PaxosStep::Propose(Some(_)) => {
            format!("{from} asks {to} to accept this value, not yet to store it.")
        }
        PaxosStep::Propose(None) => {
            format!("{from} proposes no change, to cancel older proposals.")
        }
        PaxosStep::Proposed(Ok(())) => format!("{from} tells {to} that it accepted the proposal."),
    }
}

pub(crate) fn why_commit(from: &str, to: &str) -> String {
    format!("A majority accepted this value, so {from} tells {to} to store it.")
}
