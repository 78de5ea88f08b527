//! What was done as a noun, as it is undone by name and as branches are named after it.

use super::{list, message};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::flight::{Flight, Handling};
use crate::sim::names::Names;

/// What was done; `flight`: the message that it was done to.
#[must_use]
pub fn deed(names: &Names, command: &Command, flight: Option<&Flight>) -> String {
    let name = |end: Endpoint| names.endpoint(end);
    let node = |node: NodeId| names.node(node);
    let nodes = |nodes: &[NodeId]| list(&nodes.iter().map(|one| node(*one)).collect::<Vec<_>>());
    let which = flight.map_or_else(|| "a message".to_owned(), |flight| the_message(names, flight));
    match command {
        Command::Invoke(invocation) => request(names, invocation),
        Command::Seed(seed) => format!("the first value of {}", seed.key),
        Command::Crash(of) => format!("{}'s crash", nodes(of)),
        Command::Restart(of) => format!("{}'s restart", nodes(of)),
        Command::Pause(of) => format!("{}'s pause", nodes(of)),
        Command::Resume(of) => format!("{} resuming", nodes(of)),
        Command::Wipe(of, _) => format!("{}'s wipe", nodes(of)),
        Command::Restore(disks) => format!("the backup of {}", nodes(&disks.nodes())),
        Command::Partition(_) => "the partition".to_owned(),
        Command::Cut(..) => "the one-way partition".to_owned(),
        Command::Heal | Command::HealEnds(_) => "the heal".to_owned(),
        Command::Link(rule) => {
            format!("the rule from {} to {}", name(rule.from), name(rule.to))
        }
        Command::ClearLink(from, to) => {
            format!("the end of the rule from {} to {}", name(*from), name(*to))
        }
        Command::HoldAll => "your turn as the network".to_owned(),
        Command::ReleaseAll => "the end of your turn as the network".to_owned(),
        Command::Network(_) => "the network change".to_owned(),
        Command::Suspect(of, peer) | Command::Trust(of, peer) => {
            format!("what {} was told of {}", node(*of), node(*peer))
        }
        Command::Skew(of, _) => format!("{}'s clock change", name(*of)),
        Command::Join(joined) => format!("{} joining", list(joined)),
        Command::Leave(of) => format!("{} leaving", nodes(of)),
        Command::Replace(of, _) => format!("the replacement of {}", node(*of)),
        Command::Set(_) => "the rule change".to_owned(),
        Command::Deliver(_) => format!("the delivery of {which}"),
        Command::Drop(_) => format!("the loss of {which}"),
        Command::Handle(_, handling) => format!("{} of {which}", handled(*handling)),
        Command::TimeOut(_) | Command::Finish(_) => "the end of a wait".to_owned(),
        Command::HandOff(from, _) => format!("the handoff of {}", node(*from)),
        Command::Promote(of, _) => format!("{}'s promotion", node(*of)),
        Command::Follow(of, leader) => format!("{}'s change to {}", node(*of), node(*leader)),
        Command::AntiEntropy(from, to) => {
            format!("the comparison of {} and {}", node(*from), node(*to))
        }
        Command::Compact(of) => format!("the compaction of {}", nodes(of)),
    }
}

/// A message as a noun.
#[must_use]
pub fn the_message(names: &Names, flight: &Flight) -> String {
    let envelope = &flight.envelope;
    let (from, to) = (names.endpoint(envelope.from), names.endpoint(envelope.to));
    format!("the {} from {from} to {to}", message(envelope.message.kind()))
}

fn request(names: &Names, invocation: &Invocation) -> String {
    let verb = match &invocation.operation {
        ClientOp::Get { .. } => "get",
        ClientOp::Put { value, .. } if value.is_tombstone() => "delete",
        ClientOp::Put { .. } => "put",
        ClientOp::Merge(_) => "merge",
    };
    format!("{}'s {verb}", names.client(invocation.client))
}

const fn handled(handling: Handling) -> &'static str {
    match handling {
        Handling::Hold => "the hold",
        Handling::Release => "the release",
        Handling::Duplicate => "the second copy",
        Handling::Delay(_) => "the delay",
    }
}

/// The branch on which a run begins.
#[must_use]
pub const fn first_branch() -> &'static str {
    "the original"
}

/// A branch on which this was done.
#[must_use]
pub fn branch_with(deed: &str) -> String {
    format!("with {deed}")
}

/// A branch on which this was not done, or never came about.
#[must_use]
pub fn branch_without(deed: &str) -> String {
    format!("without {deed}")
}

/// A branch of a name that another one has already.
#[must_use]
pub fn branch_again(name: &str, number: usize) -> String {
    format!("{name}, {number}")
}

/// The user acted in the past.
#[must_use]
pub fn branched(branch: &str, parent: Option<&str>) -> String {
    match parent {
        Some(parent) => format!(
            "You changed the past, so this is a new branch: “{branch}”. The old one is “{parent}”."
        ),
        None => format!("You changed the past, so this is a new branch: “{branch}”."),
    }
}

/// Something was taken back.
#[must_use]
pub fn undone(deed: &str, at: &str, branch: &str) -> String {
    format!("Undone: {deed} at {at}. The branch “{branch}” still has it.")
}

/// Something was done again.
#[must_use]
pub fn redone(deed: &str) -> String {
    format!("Redone: {deed}.")
}

/// A message of the past is lost as soon as it is sent.
#[must_use]
pub fn never_came(message: &str, at: &str, parent: &str) -> String {
    format!(
        "In this branch {message} is lost where it was sent, at {at}. What came after that stays in “{parent}”. Play to see what happens instead."
    )
}

/// Another branch is shown.
#[must_use]
pub fn switched(branch: &str) -> String {
    format!("This is the branch “{branch}”, at its end.")
}

/// A branch has another name.
#[must_use]
pub fn renamed(branch: &str) -> String {
    format!("The branch is called “{branch}” now.")
}

/// A branch is gone.
#[must_use]
pub fn branch_deleted(branch: &str, shown: &str) -> String {
    format!("The branch “{branch}” is deleted. “{shown}” is shown.")
}

/// Nothing was done that could be taken back.
#[must_use]
pub const fn nothing_to_undo() -> &'static str {
    "Nothing was done before this moment that could be taken back."
}

/// Another run has begun: what is taken back where nothing was done in it.
#[must_use]
pub const fn new_run() -> &'static str {
    "the new run"
}

/// The run of before is on the stage again.
#[must_use]
pub const fn run_brought_back() -> &'static str {
    "The earlier run is back, with everything you did in it."
}

/// Nothing was taken back.
#[must_use]
pub const fn nothing_to_redo() -> &'static str {
    "Nothing is taken back that could be done again."
}

/// There is no room for another branch.
#[must_use]
pub fn no_more_branches(most: u32) -> String {
    format!(
        "This run has {most} branches, and can have no more: delete one that you no longer need, or go to the end of this one and act there."
    )
}
