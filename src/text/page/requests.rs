//! Labels for requests, replies and messages in flight.

use super::{conditions, milliseconds, ordinal, time};
use crate::depiction::conditions::Undecided;
use crate::depiction::{
    Activity, AfterWait, AskedPart, CoordinationPanel, Counted, FlightLabel, FlightStatus, Hop,
    HopEnd, MessageEnd, NodeState, ReplicaAnswer, ReplicaProgress, RequestEnding, RequestKind,
    RequestOutcome, RequestPanel, StaleReadPanel, Unheard, Wait,
};
use crate::dynamo::message::{MessageKind, Part};
use crate::sim::flight::Loss;
use crate::text::log;
use crate::time::SimTime;
use std::borrow::Cow;

pub fn request_kind(kind: RequestKind) -> &'static str {
    match kind {
        RequestKind::Get => "Get",
        RequestKind::Put => "Put",
        RequestKind::Delete => "Delete",
        RequestKind::Add => "Add",
        RequestKind::Remove => "Remove",
        RequestKind::Increment => "Increment",
    }
}

pub fn activity(activity: Activity) -> Cow<'static, str> {
    match activity {
        Activity::Idle => Cow::Borrowed("idle"),
        Activity::Stale => Cow::Borrowed("Get: stale"),
        Activity::Waiting(RequestKind::Get) => Cow::Borrowed("getting…"),
        Activity::Waiting(RequestKind::Put) => Cow::Borrowed("putting…"),
        Activity::Waiting(RequestKind::Add | RequestKind::Remove | RequestKind::Increment) => {
            Cow::Borrowed("saving…")
        }
        Activity::Waiting(RequestKind::Delete) => Cow::Borrowed("deleting…"),
        Activity::Ended(kind, how) => {
            Cow::Owned(format!("{}: {}", request_kind(kind), outcome(how)))
        }
    }
}

pub fn stale(read: &StaleReadPanel) -> String {
    log::stale(&read.what, read.before)
}

pub fn look_at_node(name: &str) -> String {
    format!("Show node {name}")
}

pub fn outcome(outcome: RequestOutcome) -> &'static str {
    outcome.label()
}

/// Explains an outcome, or returns an empty string if it needs no explanation.
pub fn outcome_meaning(
    outcome: RequestOutcome,
    ending: RequestEnding,
    kind: RequestKind,
) -> &'static str {
    let is_get = kind == RequestKind::Get;
    match (outcome, ending) {
        (_, RequestEnding::NoConnection) => "Couldn't connect, so nothing was sent or changed.",
        (RequestOutcome::Unavailable, _) => "Refused before anything was sent: nothing changed.",
        (RequestOutcome::Refused, _) if kind.is_update() => {
            "The remove had no context, and the coordinator didn't have the item."
        }
        (RequestOutcome::Refused, _) => "The key didn't hold what the client expected.",
        (RequestOutcome::NotLeader, _) => "This node isn't the key's leader.",
        (_, RequestEnding::NoLeader) => "No leader was elected in time, so nothing changed.",
        (_, RequestEnding::NotRead) => {
            "Timed out before writing: too few replicas answered the initial read."
        }
        (_, RequestEnding::TooFew) if is_get => "Timed out: too few replicas answered.",
        (_, RequestEnding::TooFew) => {
            "Timed out: too few answers. Nodes that stored the write keep it."
        }
        (_, RequestEnding::NotMended) => "Timed out: too few replicas were repaired.",
        (_, RequestEnding::AnswerMissed) => {
            "Enough replicas answered, but the client timed out waiting for the reply."
        }
        (_, RequestEnding::NoAnswer) if is_get => "The client got no reply and timed out.",
        (_, RequestEnding::NoAnswer) => {
            "The client got no reply and timed out. Nodes that stored the write keep it."
        }
        (_, RequestEnding::Undecided(Undecided::Outvoted)) if !is_get => {
            "Only a minority accepted. The next transaction may still finish it."
        }
        (_, RequestEnding::Undecided(Undecided::Outvoted)) => "Only a minority accepted.",
        (_, RequestEnding::Undecided(Undecided::NoMajority)) => "Timed out: no majority agreed.",
        (_, RequestEnding::Undecided(Undecided::Queued)) => {
            "Timed out: the write before it was never acknowledged."
        }
        (_, RequestEnding::Undecided(Undecided::Uncommitted)) => {
            "Too few replicas seemed up to commit. The next transaction may finish the proposal."
        }
        (_, RequestEnding::Plain) => "",
    }
}

fn how(state: NodeState) -> &'static str {
    match state {
        NodeState::Up => "",
        NodeState::Down => " (down)",
        NodeState::Paused => " (paused)",
    }
}

fn then(then: AfterWait) -> &'static str {
    match then {
        AfterWait::GivesUp => "gives up",
        AfterWait::Suspects => "times out",
        AfterWait::AsksOthers => "moves on",
        AfterWait::TriesAnother => "tries another",
    }
}

pub fn wait(wait: &Wait) -> String {
    let whom: Vec<String> =
        wait.whom.iter().map(|(name, state)| format!("{name}{}", how(*state))).collect();
    let mut text = match whom.is_empty() {
        true => format!("{} still waits", wait.who),
        false => format!("{} waits for {}", wait.who, log::list(&whom)),
    };
    if let Some(until) = wait.until {
        text.push_str(&format!(", {} at {}", then(wait.then), time(until)));
    }
    text.push('.');
    text
}

/// Returns the status line's text for clients and nodes that are waiting. It names them, and says what the first will do
/// next and when.
pub fn waits(waits: &[Wait]) -> String {
    let Some(first) = waits.first() else { return in_flight(0).into_owned() };
    let mut text = match waits.len() - 1 {
        0 => format!("{} waits", first.who),
        more => format!("{} and {more} more wait", first.who),
    };
    if let Some(until) = first.until {
        text.push_str(&format!(", {} at {}", then(first.then), time(until)));
    }
    text
}

pub fn quorum_letter(kind: RequestKind) -> &'static str {
    match kind {
        RequestKind::Get => "R",
        RequestKind::Put
        | RequestKind::Delete
        | RequestKind::Add
        | RequestKind::Remove
        | RequestKind::Increment => "W",
    }
}

/// Formats quorum progress, capping `filled` at `needed`.
pub fn quorum_count(kind: RequestKind, filled: u8, needed: u8) -> String {
    if needed == 0 {
        return "no answer needed".to_owned();
    }
    format!("{} {} of {needed}", quorum_letter(kind), filled.min(needed))
}

/// Describes a node's role in a request.
pub fn asked_part(part: &AskedPart, counts: bool) -> String {
    let mut text = match part {
        AskedPart::OwnCopy => "coordinator".to_owned(),
        AskedPart::Replica { place, still: true } => format!("{} replica", ordinal(*place)),
        AskedPart::Replica { place, still: false } => format!("was {} replica", ordinal(*place)),
        AskedPart::Change => "for a ring change".to_owned(),
        AskedPart::StandsInFor(primary) => format!("stands in for {primary}"),
    };
    if !counts {
        text.push_str(", doesn't count");
    }
    text
}

/// Describes a node's role in a request. Returns "not waited for" instead if the node is an ordinary replica and the quorum
/// was met without it.
pub fn replica_part(replica: &ReplicaProgress) -> String {
    match replica.part {
        AskedPart::Replica { still: true, .. } if replica.is_late => "not waited for".to_owned(),
        _ => asked_part(&replica.part, replica.counts),
    }
}

pub fn answer(answer: ReplicaAnswer) -> Cow<'static, str> {
    match answer {
        ReplicaAnswer::Agreed(phase, us) => {
            Cow::Owned(format!("{}, {}", conditions::done(phase), milliseconds(us)))
        }
        ReplicaAnswer::Rejected => Cow::Borrowed(conditions::REJECTED),
        ReplicaAnswer::Awaited => Cow::Borrowed("not yet"),
        ReplicaAnswer::Stored(us) => Cow::Owned(format!("stored, {}", milliseconds(us))),
        ReplicaAnswer::KeptItsOwn(us) => Cow::Owned(format!("kept its own, {}", milliseconds(us))),
        ReplicaAnswer::Sent(0, us) => Cow::Owned(format!("no copy, {}", milliseconds(us))),
        ReplicaAnswer::Sent(1, us) => Cow::Owned(format!("sent, {}", milliseconds(us))),
        ReplicaAnswer::Sent(count, us) => {
            Cow::Owned(format!("{count} siblings, {}", milliseconds(us)))
        }
        ReplicaAnswer::Digest(us) => Cow::Owned(format!("digest, {}", milliseconds(us))),
        ReplicaAnswer::Unheard(Unheard::Stored) => Cow::Borrowed("stored anyway"),
        ReplicaAnswer::Silent | ReplicaAnswer::Unheard(Unheard::Unchanged) => {
            Cow::Borrowed("no answer")
        }
        ReplicaAnswer::Refused => Cow::Borrowed("refused"),
    }
}

pub fn flight(label: &FlightLabel) -> Cow<'static, str> {
    match label {
        FlightLabel::Client(
            kind @ (RequestKind::Add | RequestKind::Remove | RequestKind::Increment),
        ) => Cow::Borrowed(log::verb(*kind)),
        FlightLabel::Forward(
            kind @ (RequestKind::Add | RequestKind::Remove | RequestKind::Increment),
        ) => Cow::Owned(format!("forward {}", log::verb(*kind))),
        FlightLabel::Client(RequestKind::Get) => Cow::Borrowed("get"),
        FlightLabel::Client(RequestKind::Put) => Cow::Borrowed("put"),
        FlightLabel::Client(RequestKind::Delete) => Cow::Borrowed("delete"),
        FlightLabel::ClientReply(RequestKind::Get, RequestOutcome::Ok) => Cow::Borrowed("value"),
        FlightLabel::ClientReply(_, how) => Cow::Borrowed(outcome(*how)),
        FlightLabel::Forward(RequestKind::Get) => Cow::Borrowed("forward get"),
        FlightLabel::Forward(RequestKind::Put) => Cow::Borrowed("forward put"),
        FlightLabel::Forward(RequestKind::Delete) => Cow::Borrowed("forward delete"),
        FlightLabel::HintedPut(primary) => Cow::Owned(format!("put, hint {primary}")),
        FlightLabel::ReplicaGet => Cow::Borrowed(MessageKind::Get.label()),
        FlightLabel::ReplicaPut => Cow::Borrowed(MessageKind::Put.label()),
        FlightLabel::Stored => Cow::Borrowed(MessageKind::PutAck.label()),
        FlightLabel::Copy(0) => Cow::Borrowed("nothing"),
        FlightLabel::Copy(1) => Cow::Borrowed(MessageKind::GetReply.label()),
        FlightLabel::Copy(count) => Cow::Owned(format!("{count} siblings")),
        FlightLabel::Handoff => Cow::Borrowed(MessageKind::Handoff.label()),
        FlightLabel::Repair => Cow::Borrowed(MessageKind::Repair.label()),
        FlightLabel::Other(name) => Cow::Owned(name.to_string()),
    }
}

pub fn request_times(invoked: SimTime, completed: Option<SimTime>, how: RequestOutcome) -> String {
    let ended = match how {
        RequestOutcome::Unknown => "timed out",
        // The client may have reached nobody.
        RequestOutcome::Unavailable => "failed",
        _ => "answered",
    };
    match completed {
        Some(end) => format!(
            "sent at {}, {ended} after {}",
            time(invoked),
            milliseconds(end.since(invoked).as_us())
        ),
        None => format!("sent at {}", time(invoked)),
    }
}

pub const ARROW: &str = "→";

/// Marks a node that ends up coordinating a request it had forwarded.
pub const COORDINATES_ITSELF: &str = "takes over";

/// Returns the status shown after a node in a request's path.
pub fn hop(hop: &Hop) -> &'static str {
    match (hop.end, hop.left_out) {
        (HopEnd::UnderWay, false) => "in flight",
        (HopEnd::UnderWay, true) => "in flight, timed out",
        (HopEnd::Arrived, false) if hop.coordinates => "coordinates",
        (HopEnd::Arrived, true) if hop.coordinates => "coordinates, timed out",
        (HopEnd::Arrived, false) => "",
        (HopEnd::Arrived, true) => "timed out",
        (HopEnd::Waits, false) => "paused, not read yet",
        (HopEnd::Waits, true) => "paused, timed out",
        (HopEnd::Lost, false) => "dropped",
        (HopEnd::Lost, true) => "dropped, timed out",
        (HopEnd::Connecting, _) => "connecting",
        (HopEnd::NoConnection, _) => "no connection",
    }
}

/// Explains a request's outcome. A failed condition gets its own text, because it also ends with a Paxos proposal,
/// which could look like a success.
#[cfg(target_arch = "wasm32")]
pub(crate) fn request_meaning(panel: &RequestPanel) -> &'static str {
    let phase = panel.coordinations.last().and_then(|one| one.phase);
    match (panel.outcome, phase) {
        (RequestOutcome::Refused, Some(_)) => "The replicas only agreed to change nothing.",
        _ => outcome_meaning(panel.outcome, panel.ending, panel.kind),
    }
}

/// Returns true if a coordinator needs a status line: it's one of several (`is_one` is false), or it's in an unusual
/// phase.
pub fn says_who(one: &CoordinationPanel, is_one: bool) -> bool {
    !is_one || one.forgotten || one.counted == Counted::Holders || one.part.is_read_of_delete()
}

fn progress(one: &CoordinationPanel) -> String {
    match one.phase {
        Some(phase) => conditions::count(phase, one.filled, one.needed),
        None => quorum_count(one.kind, one.filled, one.needed),
    }
}

pub fn coordination(one: &CoordinationPanel) -> String {
    let name = &one.node;
    let count = progress(one);
    match one.outcome {
        _ if one.forgotten => format!("{name} abandoned this request"),
        _ if one.counted == Counted::Holders => {
            format!("{name} repairs first: {count} up to date")
        }
        _ if one.part == Part::ReadsFirst => format!("{name} reads before deleting: {count}"),
        _ if one.part == Part::ReadsBack => {
            format!("{name} checks replicas for the tombstone: {count}")
        }
        RequestOutcome::Pending => format!("{name}: {count}"),
        how => format!("{name}: {}", outcome(how)),
    }
}

/// Returns a request's outcome, or its quorum progress while it's pending.
pub fn request_outcome(request: &RequestPanel) -> Cow<'static, str> {
    let last = request.coordinations.last().filter(|_| request.outcome == RequestOutcome::Pending);
    match last.filter(|last| !last.forgotten) {
        _ if request.stale.is_some() => Cow::Borrowed(super::labels::STALE),
        _ if request.ending == RequestEnding::NoConnection => Cow::Borrowed("no connection"),
        Some(last) => Cow::Owned(progress(last)),
        None => Cow::Borrowed(outcome(request.outcome)),
    }
}

pub fn drop_reason(loss: Loss, to: &str) -> String {
    match loss {
        Loss::Chance => "never: dropped in transit".to_owned(),
        Loss::Partition => "never: a partition blocks it".to_owned(),
        Loss::Down => format!("never: {to} is down"),
        Loss::Dropped => "never: this link drops it".to_owned(),
        Loss::Overload => format!("never: {to}'s queue is full"),
    }
}

/// Returns the label and value of a message's arrival row.
pub fn message_end(end: MessageEnd, to: &str) -> (&'static str, String) {
    let arrives = super::labels::ARRIVES;
    match end {
        MessageEnd::Arrives(at) => (arrives, time(at)),
        MessageEnd::Arrived(at) => ("arrived", time(at)),
        MessageEnd::Held => (arrives, "when released".to_owned()),
        MessageEnd::Waits => (arrives, format!("it waits at {to}, not read yet")),
        MessageEnd::Doomed(loss) => (arrives, drop_reason(loss, to)),
        MessageEnd::Lost(loss) => (arrives, lost(loss).to_owned()),
    }
}

fn lost(loss: Loss) -> &'static str {
    match loss {
        Loss::Chance => "dropped in transit, won't arrive",
        Loss::Partition => "blocked by a partition, never arrives",
        Loss::Down => "dropped in a crash, never arrives",
        Loss::Dropped => "dropped, never arrives",
        Loss::Overload => "dropped: the queue had no room",
    }
}

pub fn status(status: FlightStatus) -> &'static str {
    match status {
        FlightStatus::Flying => "",
        FlightStatus::Doomed => "won't arrive",
        FlightStatus::Waiting => "not read yet",
        FlightStatus::Lost => "dropped",
        FlightStatus::Held => "held",
    }
}

pub fn in_flight(count: usize) -> Cow<'static, str> {
    match count {
        0 => Cow::Borrowed("idle"),
        1 => Cow::Borrowed("1 message in flight"),
        _ => Cow::Owned(format!("{count} messages in flight")),
    }
}
