//! Names for the user's actions, and notices about undo, redo and branches.

use super::{list, message};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::flight::{Flight, Handling, MessageName};
use crate::sim::names::Names;

/// Names a command with a noun phrase, such as "B's crash". `flight` is the message it acts on, if any.
pub fn command_name(names: &Names, command: &Command, flight: Option<&Flight>) -> String {
    step_name(names, command, flight.map(Flight::name))
}

pub(crate) fn step_name(names: &Names, command: &Command, message: Option<MessageName>) -> String {
    let name = |end: Endpoint| names.endpoint(end);
    let node = |node: NodeId| names.node(node);
    let nodes = |nodes: &[NodeId]| list(&nodes.iter().map(|one| node(*one)).collect::<Vec<_>>());
    let which = which_message(names, message);
    match command {
        Command::Invoke(invocation) => request(names, invocation),
        Command::Seed(seed) => format!("the initial value of {}", seed.key),
        Command::Fill(_) => "storing the carts".to_owned(),
        Command::Traffic(Some(_)) => "the shop's traffic".to_owned(),
        Command::Traffic(None) => "closing the shop".to_owned(),
        Command::Capacity(of, _) => format!("the change in {}'s capacity", node(*of)),
        Command::Crash(of) | Command::Kill(of) => format!("{}'s crash", nodes(of)),
        Command::Restart(of) => format!("{}'s restart", nodes(of)),
        Command::Pause(of) => format!("{}'s pause", nodes(of)),
        Command::Resume(of) => format!("{} resuming", nodes(of)),
        Command::Wipe(of, _) => format!("{}'s wipe", nodes(of)),
        Command::Restore(disks) => format!("the restore of {}", nodes(&disks.nodes())),
        Command::Partition(_) => "the partition".to_owned(),
        Command::Cut(..) => "the one-way partition".to_owned(),
        Command::Heal | Command::HealEnds(_) => "the heal".to_owned(),
        Command::Link(rule) => {
            format!("the link change from {} to {}", name(rule.from), name(rule.to))
        }
        Command::ClearLink(from, to) => {
            format!("the link reset from {} to {}", name(*from), name(*to))
        }
        Command::HoldAll => "the switch to manual delivery".to_owned(),
        Command::ReleaseAll => "the switch to automatic delivery".to_owned(),
        Command::Network(_) => "the network change".to_owned(),
        Command::Suspect(of, peer) | Command::Trust(of, peer) => {
            format!("the change in {}'s view of {}", node(*of), node(*peer))
        }
        Command::Skew(of, _) => format!("{}'s clock change", name(*of)),
        Command::Join(joined) => format!("{} joining", list(joined)),
        Command::Leave(of) => format!("{} leaving", nodes(of)),
        Command::Replace(of, _) => format!("the replacement of {}", node(*of)),
        Command::Wait(length) => format!("the wait of {}", super::length(*length)),
        Command::Set(_) => "the rule change".to_owned(),
        Command::Deliver(_) => format!("the delivery of {which}"),
        Command::Drop(_) => format!("the loss of {which}"),
        Command::Handle(_, handling) => format!("{} of {which}", handled(*handling)),
        Command::TimeOut(_) | Command::Finish(_) => "the forced end of a request".to_owned(),
        Command::HandOff(from, _) => format!("the handoff from {}", node(*from)),
        Command::Promote(of, _) => format!("{}'s promotion", node(*of)),
        Command::Follow(of, leader) => {
            format!("the rebuild of {} from {}", node(*of), node(*leader))
        }
        Command::AntiEntropy(from, to) => {
            format!("anti-entropy between {} and {}", node(*from), node(*to))
        }
        Command::Cleanup(of) => format!("the cleanup of {}", nodes(of)),
        Command::Compact(of) => format!("the compaction of {}", nodes(of)),
    }
}

pub fn the_message(names: &Names, flight: &Flight) -> String {
    the_named_message(names, flight, message(flight.envelope.message.kind()))
}

pub(crate) fn the_named_message(names: &Names, flight: &Flight, noun: &str) -> String {
    between_ends(names, flight.name(), noun)
}

pub(crate) fn which_message(names: &Names, name: Option<MessageName>) -> String {
    name.map_or_else(|| "a message".to_owned(), |it| between_ends(names, it, message(it.kind)))
}

fn between_ends(names: &Names, name: MessageName, noun: &str) -> String {
    format!("the {noun} from {} to {}", names.endpoint(name.from), names.endpoint(name.to))
}

fn request(names: &Names, invocation: &Invocation) -> String {
    let verb = match &invocation.operation {
        ClientOp::Get { .. } => "get",
        ClientOp::Put { value, .. } if value.is_tombstone() => "delete",
        ClientOp::Put { .. } => "put",
        ClientOp::PutIf { .. } => "conditional put",
        ClientOp::SerialGet { .. } => "serial get",
        ClientOp::Merge(_) => "merge",
        ClientOp::Update(update) => {
            return super::whose_update(names.client(invocation.client), update);
        }
    };
    format!("{}'s {verb}", names.client(invocation.client))
}

const fn handled(handling: Handling) -> &'static str {
    match handling {
        Handling::Hold => "the hold",
        Handling::Release => "the release",
        Handling::Duplicate => "the duplicate",
        Handling::Delay(_) => "the delay",
    }
}

pub const fn first_branch() -> &'static str {
    "the original"
}

pub fn branch_with(action: &str) -> String {
    format!("with {action}")
}

pub fn branch_without(action: &str) -> String {
    format!("without {action}")
}

/// Appends a number to a branch name that is already taken.
pub fn branch_again(name: &str, number: usize) -> String {
    format!("{name}, {number}")
}

pub fn branched(branch: &str, parent: Option<&str>) -> String {
    match parent {
        Some(parent) => format!(
            "You changed the past, so this is a new branch: “{branch}”. The old one is “{parent}”."
        ),
        None => format!("You changed the past, so this is a new branch: “{branch}”."),
    }
}

pub fn undone(action: &str, at: &str, branch: &str) -> String {
    format!("Undone: {action} at {at}. The branch “{branch}” keeps the run as it was.")
}

pub fn redone(action: &str) -> String {
    format!("Redone: {action}.")
}

/// Announces a branch in which a past message is dropped as soon as it's sent.
pub fn never_came(message: &str, at: &str, parent: &str) -> String {
    format!(
        "In this branch, {message} is dropped at {at}. The old one is “{parent}”. Press Play to see what changes."
    )
}

pub fn switched(branch: &str) -> String {
    format!("Switched to the end of the branch “{branch}”.")
}

pub fn renamed(branch: &str) -> String {
    format!("Renamed the branch to “{branch}”.")
}

pub fn branch_deleted(branch: &str, shown: &str) -> String {
    format!("Deleted the branch “{branch}”. Now showing “{shown}”.")
}

pub const fn nothing_to_undo() -> &'static str {
    "There's nothing to undo before this point."
}

/// Names the undo step that returns to the previous run.
pub const fn new_run() -> &'static str {
    "the new run"
}

pub const fn run_brought_back() -> &'static str {
    "The earlier run is back, with everything you did in it."
}

pub const fn nothing_to_redo() -> &'static str {
    "There's nothing to redo."
}

pub fn no_more_branches(most: u32) -> String {
    format!(
        "This run has reached its limit of {most} branches. Delete one, or continue from the end of this one."
    )
}
