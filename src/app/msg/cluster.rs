//! Messages that change the nodes, the network or the policy.

#[cfg(any(target_arch = "wasm32", test))]
use crate::app::actions::faults::{endpoint, skew};
use crate::app::forms::partition::Sides;
use crate::depiction::{Chance, Classic, End, LinkChange, Route};
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::{Knob, KnobValue, QuorumCount};
use crate::dynamo::quorum::level::Level;
use crate::sim::command::Command;
use crate::sim::latency::LatencyKind;
use crate::sim::network_preset::NetworkPreset;

/// A change to the nodes, network or policy. Nodes are identified by ID.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClusterMsg {
    /// Applies a command as it is, unless it would have no effect. Build it with a function such as [`Self::restart`].
    Do(Box<Command>),
    /// Kills the node: memory and timers are lost, stored data stays. In a lesson, its messages in flight are lost too.
    Crash(u16),
    /// Replaces the node with an empty one that has the same name and tokens.
    Replace(u16),
    /// Restores a crashed node's disk to an earlier state.
    Restore {
        node: u16,
        /// The time to restore, as a duration since the start of the run.
        text: String,
    },
    AddNode,
    /// Applies the Keys view's preview to the cluster.
    UsePreview,
    /// Writes a new value to the key shown in the Repair view.
    ChangeShownKey,
    /// Wipes the Repair view's key from the replica shown on the right.
    WipeShownKey,
    /// Stores the carts from `cart:1` up to this number as initial data.
    Fill(u16),
    /// Removes the node permanently.
    Leave(u16),
    /// Rebuilds the node: discards its data and copies the leader's.
    Follow(u16),
    /// Isolates these nodes from all other nodes and all clients.
    CutOff(Vec<u16>),
    /// Kills, restarts or cuts off a whole rack or data center.
    AtPlace(crate::depiction::PlaceAction),
    /// Runs anti-entropy between a node and a peer.
    Compare {
        node: u16,
        peer: u16,
    },
    Partition {
        groups: Vec<Vec<End>>,
        /// Whether to cut only traffic from the first group to the second.
        one_way: bool,
    },
    /// Replaces all network partitions with one partition into these sides.
    Sides(Sides),
    /// Applies a network preset.
    ChooseWeather(NetworkPreset),
    /// Switches the latency distribution, keeping its minimum and mean.
    ChooseLaw(Route, LatencyKind),
    /// Sets one latency parameter from user input.
    TypeLatency {
        route: Route,
        /// Which parameter to set, as an index into the distribution's bounds.
        place: usize,
        /// The latency as the user typed it: a duration with its unit.
        text: String,
    },
    /// Sets the rule for one link.
    ChangeLink {
        from: End,
        to: End,
        change: LinkChange,
        /// A duration or a percentage, if `change` needs one.
        text: String,
    },
    /// Sets the loss or duplication rate from a typed percentage.
    TypeShare(Chance, String),
    /// Sets a wall clock's offset from user input.
    TypeClock {
        of: End,
        /// The clock's offset as the user typed it: a duration with its unit.
        text: String,
    },
    /// Delivers the oldest held message.
    DeliverNext,
    SetQuorum {
        /// The number of replicas per key.
        n: u8,
        /// The number of replies that a get waits for.
        r: u8,
        /// The number of acknowledgments that a put waits for.
        w: u8,
    },
    Classic(Classic),
    /// Sets one quorum count. `None` removes the requirement.
    SetCount(QuorumCount, Option<Level>),
    /// Sets whether stand-ins count toward a quorum.
    SetSloppy(bool),
    /// Changes one protocol setting. Starts a new run if that setting can't change at run time.
    SetKnob(Knob, KnobValue),
    /// Resets the protocol settings, including N, R and W, to the preset's values.
    ResetKnobs,
    /// Sets the drift rate of a node's or client's clock from the text that the user typed.
    TypeDrift(End, String),
    RestartAll,
    /// Partitions the network into two sides that the page chooses.
    Split,
    CrashAt(crate::depiction::conditions::CrashAt),
}

impl From<Command> for ClusterMsg {
    fn from(command: Command) -> Self {
        Self::Do(Box::new(command))
    }
}

/// The commands that components send. A component knows nodes and clients only by the numbers in a depiction.
impl ClusterMsg {
    pub(crate) fn restart(node: u16) -> Self {
        Command::Restart(vec![NodeId(node)]).into()
    }

    pub(crate) fn pause(node: u16) -> Self {
        Command::Pause(vec![NodeId(node)]).into()
    }

    pub(crate) fn resume(node: u16) -> Self {
        Command::Resume(vec![NodeId(node)]).into()
    }

    pub(crate) fn wipe(node: u16) -> Self {
        Command::Wipe(vec![NodeId(node)], None).into()
    }

    pub(crate) fn clean_up(node: u16) -> Self {
        Command::Cleanup(vec![NodeId(node)]).into()
    }

    pub(crate) fn promote(node: u16, fence: bool) -> Self {
        Command::Promote(NodeId(node), fence).into()
    }

    pub(crate) fn heal() -> Self {
        Command::Heal.into()
    }

    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn heal_ends(ends: Vec<End>) -> Self {
        Command::HealEnds(ends.into_iter().map(endpoint).collect()).into()
    }

    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn clear_link(from: End, to: End) -> Self {
        Command::ClearLink(endpoint(from), endpoint(to)).into()
    }

    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn hold_all(holds: bool) -> Self {
        if holds { Command::HoldAll.into() } else { Command::ReleaseAll.into() }
    }

    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn set_clock(of: End, offset_us: i64) -> Self {
        skew(of, offset_us).into()
    }
}

/// An action on one network message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageMsg {
    Deliver,
    Drop,
    /// Holds the message until it is released or delivered.
    Hold,
    Release,
    Duplicate,
    /// Sets the arrival time from user input: an absolute time, or an extra delay prefixed with `+`.
    TypeArrival(String),
    /// Creates a branch in which this past message is dropped as soon as it is sent.
    NeverHappened,
}
