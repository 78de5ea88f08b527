//! The list of actions under "Add a step", and the everyday words that find them.

use crate::depiction::{Action, ActionGroup};
use crate::dynamo::policy::Knob;

pub(crate) const TITLE: &str = "Add a step";
pub(crate) const SEARCH: &str = "Type a step, or find an action or a rule";
pub(crate) const EXAMPLES: &str = "kill B, Bob puts 5, clock…";
pub(crate) const IN_SETUP: &str = "In Setup";
pub(crate) const WHOSE_CLOCK: &str = "Whose clock";
pub(crate) const FROM_NOW_ON: &str = "A change here holds from now on.";

pub(crate) const fn group(group: ActionGroup) -> &'static str {
    match group {
        ActionGroup::Requests => "Requests",
        ActionGroup::Nodes => "Nodes",
        ActionGroup::Network => "Network",
        ActionGroup::Cluster => "Cluster",
        ActionGroup::Other => "Time, rules and data",
    }
}

/// Returns an action's title, and further search words for it.
pub(crate) const fn entry(action: Action) -> (&'static str, &'static str) {
    match action {
        Action::AskClass => {
            ("Ask the class", "question quiz guess predict teacher students homework")
        }
        Action::Put => ("Put", "write save set store update insert"),
        Action::Get => ("Get", "read fetch load query select"),
        Action::Delete => ("Delete the key", "tombstone erase remove"),
        Action::Merge => ("Merge siblings", "resolve reconcile conflict union"),
        Action::Kill => {
            ("Kill a node", "crash fail failure down die dead stop power outage server")
        }
        Action::Restart => ("Restart a node", "reboot recover revive start up back server"),
        Action::Pause => ("Pause a node", "freeze hang stall gc garbage sleep"),
        Action::Resume => ("Resume a node", "unfreeze unpause wake continue"),
        Action::Slow => ("Slow a node, or end that", "down straggler capacity overloaded busy"),
        Action::Wipe => ("Wipe a disk", "erase lose loss data amnesia format empty"),
        Action::Restore => ("Restore a backup", "disk snapshot old rollback"),
        Action::Clock => ("Set a clock", "ntp skew drift time timestamp wrong fast ahead behind"),
        Action::Split => ("Split the network in two", "partition brain netsplit half"),
        Action::CutOff => ("Cut off a node", "isolate unplug disconnect partition unreachable"),
        Action::Partition => {
            ("Choose a partition's sides", "split groups one-way asymmetric bridge")
        }
        Action::Heal => ("Heal the network", "reconnect fix end partition"),
        Action::Link => ("Slow down or break one link", "delay latency lag drop lose loss cable"),
        Action::Network => {
            ("Change the whole network", "slow delay latency lag packet loss lossy duplicate storm")
        }
        Action::Messages => {
            ("Hold, drop or delay messages", "deliver manual hand reorder lose packet")
        }
        Action::Join => ("Add a node", "join grow scale bootstrap new server"),
        Action::Leave => ("Let a node leave", "remove decommission shrink retire"),
        Action::Replace => ("Replace a dead node", "swap new empty"),
        Action::Compare => ("Run anti-entropy", "repair merkle sync compare trees"),
        Action::CleanUp => ("Clean up moved keys", "cleanup nodetool leftovers"),
        Action::Promote => ("Promote a follower", "failover leader primary master elect"),
        Action::Follow => ("Rebuild from the leader", "resync follower rejoin"),
        Action::Place => {
            ("Fail a rack or a region", "data center datacenter zone kill crash outage restart")
        }
        Action::Wait => ("Wait", "time pass later sleep second minute hour day expire"),
        Action::Rule => {
            ("Change a rule", "setting read repair hinted handoff gossip conflicts timeout")
        }
        Action::StoreCarts => ("Store 300 carts", "fill many keys data"),
        Action::Shop => ("Open or close the shop", "traffic load shoppers workload"),
        Action::AddClient => ("Add a client", "third user reader writer"),
    }
}

pub(crate) const fn title(action: Action) -> &'static str {
    entry(action).0
}

/// Says why an action has nothing to choose from.
pub(crate) const fn unavailable(action: Action) -> &'static str {
    match action {
        Action::Put | Action::Get | Action::Delete => "This run has no client. Add one first.",
        Action::Merge => "No client has read siblings. Get them first.",
        Action::Restart | Action::Restore | Action::Replace => "No node is down.",
        Action::Resume => "No node is paused.",
        Action::AskClass => "This needs a run whose steps can be edited.",
        Action::Kill | Action::Pause | Action::CleanUp => "No node is running.",
        Action::Heal => "The network isn't split.",
        Action::Split => "The network is split already, or has only one node.",
        Action::Promote | Action::Follow => {
            "This needs a single leader, as in MySQL, and a running follower."
        }
        Action::Compare => "This needs two running replicas that compare their copies.",
        Action::Place => "This cluster has no racks or regions. Choose them in Setup.",
        _ => "This isn't possible now.",
    }
}

pub(crate) fn pair(one: &str, other: &str) -> String {
    format!("{one} with {other}")
}

/// A control in the Setup panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rule {
    System,
    Tokens,
    Copies,
    Answers,
    Places,
    Knob(Knob),
}

impl Rule {
    pub fn all() -> impl Iterator<Item = Self> {
        let own = [Self::System, Self::Tokens, Self::Copies, Self::Answers, Self::Places];
        own.into_iter().chain(Knob::ALL.iter().copied().map(Self::Knob))
    }

    /// Returns the control's title, and further search words for it.
    pub const fn entry(self) -> (&'static str, &'static str) {
        match self {
            Self::System => ("System", "preset dynamo riak cassandra dynamodb mysql"),
            Self::Tokens => {
                ("Tokens for each node", "virtual nodes vnodes num_tokens ring_size partitions")
            }
            Self::Copies => ("N, the number of replicas", "replication factor rf n_val copies"),
            Self::Answers => ("W and R", "consistency level cl quorum acks answers"),
            Self::Places => (super::setup::NAMES, "data center datacenter region seed rename"),
            Self::Knob(knob @ Knob::Versioning) => (
                super::knob(knob).0,
                "vector clocks siblings concurrent last write wins lww allow_mult",
            ),
            Self::Knob(knob @ Knob::QuorumMode) => (super::knob(knob).0, "sloppy strict"),
            Self::Knob(knob @ Knob::Detector) => {
                (super::knob(knob).0, "phi accrual failure heartbeats net_ticktime")
            }
            Self::Knob(knob @ Knob::Topology) => (
                super::knob(knob).0,
                "leaderless masterless single leader client coordinator directly ask replicas",
            ),
            Self::Knob(knob) => (super::knob(knob).0, ""),
        }
    }

    pub const fn title(self) -> &'static str {
        self.entry().0
    }
}
