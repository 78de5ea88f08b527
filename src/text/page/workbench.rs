//! Text for the workbench's header, headline and panels.

use crate::check::findings::Finding;
use crate::depiction::{FlightRole, KnobRow, SystemPanel};
use crate::dynamo::ids::OpId;
use crate::sim::ledger::OpRecord;
use crate::sim::world::World;
use crate::text::log;
use crate::text::why::{Wording, moment};

pub const FIRST_STEP: &str = "Put a cart, or kill a node.";
pub const MORE: &str = "More";
pub const DETAILS: &str = "Details";
pub const SHOW: &str = "Show";
pub const MERGE: &str = "Merge";
pub(crate) const STANDS_IN_TWICE: &str = "So few nodes are up that one can count twice. A put that is saved now survives fewer wiped disks.";
pub(crate) const RIAK_LOWERS_DW: &str =
    "At W = 1, DW is 1 here too. Real Riak waits for a majority unless you lower DW.";
pub(crate) const FOLLOWERS_CAN_LAG: &str =
    "Real MySQL followers can lag even at W = N. They confirm a write before applying it.";
pub const LINKS: &str = "Delays and losses";
pub const HIDE: &str = "Hide one kind of message";
pub const HIDDEN: [(Option<FlightRole>, &str); 6] = [
    (None, "All messages"),
    (Some(FlightRole::Request), "Hide requests"),
    (Some(FlightRole::Reply), "Hide replies"),
    (Some(FlightRole::Hint), "Hide hints"),
    (Some(FlightRole::Repair), "Hide repairs"),
    (Some(FlightRole::Gossip), "Hide gossip"),
];

/// Labels the control that hides a leader's log entries. In a cluster with leaders, it replaces the label for hinted
/// handoff in [`HIDDEN`].
#[cfg(target_arch = "wasm32")]
pub(crate) const HIDE_LOG: &str = "Hide log entries";

/// Splits a headline into its first sentence and the rest.
pub fn split(text: &str) -> (&str, &str) {
    text.split_at(text.find(". ").map_or(text.len(), |end| end + 1))
}

/// Returns the accessible name of the button that opens a client's panel.
pub fn client_panel(name: &str) -> String {
    format!("{name}: key, coordinator and context")
}

pub fn system(preset: &str) -> String {
    let (name, about) = super::preset(preset);
    format!("This cluster works like {name}. {about}")
}

/// Describes a new cluster with its preset's description. If any rules were changed, that description may be false, so the
/// text names the preset and one changed rule instead.
pub(crate) fn cluster(panel: &SystemPanel) -> String {
    let rule = |row: &KnobRow| {
        format!("“{}” is “{}”", super::knob(row.knob).0, super::knob_value(row.knob, row.value))
    };
    let changed = Vec::from_iter(panel.knobs.iter().filter(|row| row.is_changed));
    let name = super::preset(panel.preset).0;
    match changed[..] {
        [] => system(panel.preset),
        [only] => format!("This cluster works like {name}, with one other rule. {}.", rule(only)),
        [first, ..] => format!(
            "This cluster works like {name}, with {} other rules. For example, {}.",
            changed.len(),
            rule(first)
        ),
    }
}

pub const VERDICTS: &str = "Verdicts";

/// The Steps list's remark on a put that caused a lost update. "Lost update" alone would suggest that this put was the lost
/// one.
pub(crate) const CAUSED_LOSS: &str = "Caused a lost update";

/// Returns a title and a sentence for a problem with request `op`, such as a stale read.
pub fn finding(
    op: OpId,
    finding: &Finding,
    words: Wording<'_>,
    world: &World,
) -> (&'static str, String) {
    let act = |op| interval(op, true, words, world);
    match finding {
        Finding::StaleRead { missed } => {
            let at = words.ledger.get(op).map(|read| format!(" at {}", moment(read.invoked_at)));
            let (read, missed) =
                (words.request(op) + &at.unwrap_or_default(), words.written(*missed));
            ("Stale read", format!("{read} missed {missed}."))
        }
        Finding::Merging(fault) => words.fault(op, fault),
        Finding::LostWrite => {
            ("Lost write", format!("{} was acknowledged, but it's gone.", words.written(op)))
        }
        Finding::LostUpdate { write, items } => ("Lost update", words.dropped(op, *write, items)),
        Finding::BackwardRead { earlier } => {
            ("Back in time", format!("{}, then {}.", act(*earlier), result(op, words, world)))
        }
        Finding::ReturnedKey { delete } => {
            ("Deleted, but back", format!("{} after {}.", act(op), words.request(*delete)))
        }
        Finding::ReturnedItems(items) => (
            "Deleted, but back",
            format!("{}'s merge brought back “{}”.", client_of(op, words), items.join(", ")),
        ),
        Finding::ImpossibleOrder(_) => {
            ("Not linearizable", format!("{}. No single machine would do that.", act(op)))
        }
    }
}

/// Says what a request did, as in "Bob got “milk”".
pub fn interval(op: OpId, has_ended: bool, words: Wording<'_>, world: &World) -> String {
    let (client, note) = (client_of(op, words), if has_ended { "" } else { " (unconfirmed)" });
    let write = words.ledger.get(op).filter(|request| request.is_write());
    match write.map(|write| write.value.as_ref()?.living()) {
        Some(Some(value)) => format!("{client} put “{}”{note}", log::value(value)),
        Some(None) => format!("{client} deleted the key{note}"),
        None => format!("{client} got {}", result(op, words, world)),
    }
}

fn client_of(op: OpId, words: Wording<'_>) -> &str {
    words.ledger.get(op).map_or("", |request| words.names.client(request.client))
}

/// Names what a read returned. A delete counts as a read if it found nothing.
fn result(op: OpId, words: Wording<'_>, world: &World) -> String {
    let is_delete = words.ledger.get(op).is_some_and(OpRecord::is_delete);
    if is_delete { "nothing".to_owned() } else { words.outcome(op, world) }
}

pub(crate) const EARLIER_RUNS: &str = "Earlier runs";
pub(crate) const UNREADABLE_RUN: &str = "A run that didn't open";
pub(crate) const STOP_LOADING: &str = "Stop loading";
pub(crate) const RUN_KEPT: &str =
    "Your last run is kept: find it under “Earlier runs” in the top right menu.";
pub(crate) const OPENING_CLUSTER: &str = "Opening cluster";
pub(crate) const RESTART_ALL: &str = "Restart all";
pub(crate) const RESTART_ALL_TIP: &str = "Restarts every node that is down";

pub(crate) fn earlier_run(
    title: Option<&str>,
    preset: &str,
    nodes: usize,
    actions: usize,
) -> String {
    let name = title.map_or_else(
        || format!("{}, {}", super::preset(preset).0, log::many(nodes, "node")),
        str::to_owned,
    );
    format!("{name}, {actions} {}", if actions == 1 { "action" } else { "actions" })
}

/// Appends a detail in parentheses, to distinguish two runs with the same label.
pub(crate) fn with_detail(label: &str, detail: &str) -> String {
    format!("{label} ({detail})")
}

/// Labels the button that shows a client's coordinator.
pub(crate) fn via(node: Option<&str>) -> String {
    format!("via {}", node.unwrap_or("any"))
}

pub(crate) fn switch_coordinator(via: &str, next: &str) -> String {
    format!("{via}. Switch to {next}")
}

pub(crate) const DIRECTLY: &str = "directly";
